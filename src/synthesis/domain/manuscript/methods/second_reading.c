/* Every run of a language model, as journals require it to be reported. A model is never called a reviewer. */
#include "synthesis/domain/manuscript/methods/parts.h"

#include "evidenced/base/rounding.h"
#include "evidenced/synthesis/domain/wording/counts.h"
#include "evidenced/synthesis/domain/wording/dates.h"

static const char *digits(struct evd_builder *builder, int64_t n) {
    return evd_count_digits((size_t)n, evd_builder_arena(builder));
}

static void add_model(const struct evd_reported_run *run, struct evd_builder *builder) {
    const struct evd_text first = evd_day_in_words(run->started_at, evd_builder_arena(builder));
    evd_builder_print(builder, "(" EVD_TEXT_FMT, EVD_TEXT_ARG(run->model));
    for (size_t i = 0; i < run->returned_models.count; i++)
        evd_builder_print(builder, "%s" EVD_TEXT_FMT, i == 0 ? ", which responded as " : " and ",
                          EVD_TEXT_ARG(run->returned_models.items[i]));
    evd_builder_print(builder, ", through " EVD_TEXT_FMT ", " EVD_TEXT_FMT, EVD_TEXT_ARG(run->origin),
                      EVD_TEXT_ARG(first));
    const struct evd_text last = evd_day_in_words(run->tally.last_at, evd_builder_arena(builder));
    if (run->tally.last_at > run->started_at && !evd_text_equal(first, last))
        evd_builder_print(builder, " to " EVD_TEXT_FMT, EVD_TEXT_ARG(last));
    evd_builder_print(builder, ") ");
}

static void add_agreement(const struct evd_reading_tally *tally, struct evd_builder *builder) {
    struct evd_arena *arena = evd_builder_arena(builder);
    const struct evd_share_interval interval = evd_wilson_interval(tally->retained, tally->inclusions);
    if (tally->inclusions == 0)
        evd_builder_print(builder, "It read no inclusions, ");
    else
        evd_builder_print(builder, "It retained %s of %s (%.0f%%, 95%% CI %.0f to %.0f) ",
                          digits(builder, tally->retained),
                          evd_count_text(tally->inclusions, "inclusion", "inclusions", arena),
                          evd_round(100 * (double)tally->retained / (double)tally->inclusions, 0),
                          evd_round(100 * interval.lower, 0), evd_round(100 * interval.upper, 0));
    evd_builder_print(builder, "and questioned %s of %s. ", digits(builder, tally->questioned),
                      evd_count_text(tally->exclusions, "exclusion", "exclusions", arena));
}

static void add_second_looks(const struct evd_reading_tally *tally, struct evd_builder *builder) {
    const int64_t unsettled = evd_reading_tally_unsettled(tally), reversed = tally->looks[EVD_SECOND_LOOK_REVERSED];
    if (tally->questioned > unsettled) {
        evd_builder_print(builder, "A reviewer looked at ");
        if (unsettled > 0) evd_builder_print(builder, "%s of ", digits(builder, tally->questioned - unsettled));
        evd_builder_print(builder, "%s again, and reversed %s. ", tally->questioned == 1 ? "it" : "these",
                          reversed == 0 ? "none" : digits(builder, reversed));
    }
    evd_prose_counted_gap(builder, EVD_PLACE_CHECKS, "Questioned exclusions await a decision", unsettled,
                          "Look at them again.");
}

static void add_run(const struct evd_reported_run *run, bool is_first, struct evd_builder *builder) {
    const struct evd_reading_tally *tally = &run->tally;
    const int64_t read = tally->inclusions + tally->exclusions;
    evd_builder_paragraph(builder);
    evd_builder_print(builder, is_first ? "A language model " : "In a further run, a language model ");
    add_model(run, builder);
    if (read == 0)
        evd_builder_print(builder, "was tried for a second reading of abstracts%s. ",
                          tally->hidden == 0 ? ", and gave no answers" : "");
    else
        evd_builder_print(builder, "read the titles and abstracts of %s without seeing the decisions. ",
                          evd_count_text(read, "decided record", "decided records", evd_builder_arena(builder)));
    if (tally->failed > 0)
        evd_builder_print(builder, "It could not read %s. ",
                          evd_count_text(tally->failed, "record", "records", evd_builder_arena(builder)));
    if (read > 0 && run->unread > 0)
        evd_builder_print(
            builder, "The run did not cover %s. ",
            evd_count_text(run->unread, "other decided record", "other decided records", evd_builder_arena(builder)));
    if (tally->hidden > 0)
        evd_builder_print(builder, "Not counted here: %s given to it and later merged, removed or reopened. ",
                          evd_count_text(tally->hidden, "record", "records", evd_builder_arena(builder)));
    if (read == 0) return;
    add_agreement(tally, builder);
    add_second_looks(tally, builder);
    evd_builder_print(builder, "The model excluded nothing. ");
}

void evd_methods_add_model_runs(const struct evd_methods *methods, struct evd_builder *builder) {
    for (size_t i = 0; i < methods->model_runs.count; i++)
        add_run(&methods->model_runs.items[i], i == 0, builder);
}

void evd_methods_add_model_declaration(const struct evd_methods *methods, struct evd_builder *builder) {
    if (methods->model_runs.count == 0) return;
    evd_builder_paragraph(builder);
    evd_builder_print(builder, "A language model was used for a second reading of abstracts (see ");
    evd_builder_refer(builder, "selection");
    evd_builder_print(builder, "). The supplement gives the %s. ",
                      methods->model_runs.count == 1 ? "prompt" : "prompts");
    evd_builder_gap(builder, EVD_PLACE_AUTHORS, "Say why this model was suitable for the task. ");
    evd_builder_gap(builder, EVD_PLACE_AUTHORS, "Declare any interests in the model or its provider. ");
    evd_builder_begin_supplement(builder);
    for (size_t i = 0; i < methods->model_runs.count; i++) {
        evd_builder_print(builder, "The language model ");
        add_model(&methods->model_runs.items[i], builder);
        evd_builder_print(builder, "was given this prompt, with one title and abstract at a time%s: ",
                          methods->model_runs.items[i].is_temperature_zero ? ", at temperature 0" : "");
        evd_builder_verbatim(builder, methods->model_runs.items[i].prompt);
    }
    evd_builder_end_supplement(builder);
}
