#include "evidenced/synthesis/domain/manuscript/results/not_pooled.h"

#include "evidenced/synthesis/domain/analysis/follow_up.h"
#include "evidenced/synthesis/domain/manuscript/prose.h"
#include "evidenced/synthesis/domain/wording/counts.h"
#include "evidenced/synthesis/domain/wording/numbers.h"

#define TABLE "not-pooled-table"

void evd_not_pooled_write_reference(struct evd_studies_not_pooled studies, struct evd_builder *builder) {
    if (studies.with_row + studies.without_row == 0) return;
    if (studies.without_row > 0)
        evd_builder_print(builder, "Eligible results from %s were not pooled",
                          evd_prose_count(builder, studies.without_row, "other study", "other studies"));
    if (studies.with_row > 0)
        evd_builder_print(builder,
                          studies.without_row > 0 ? ", nor were further results from %s in this analysis"
                                                  : "Further results from %s in this analysis were not pooled",
                          evd_prose_count(builder, studies.with_row, "study", "studies"));
    evd_builder_print(builder, " (");
    evd_builder_refer(builder, TABLE);
    evd_builder_print(builder, "). ");
}

/* "Pain (VAS), change from baseline, 6 weeks, Men" */
static struct evd_text subject_of(const struct evd_result_not_pooled *result, struct evd_arena *arena) {
    struct evd_text subject = result->outcome;
    if (result->unit.size_bytes > 0)
        subject = evd_text_print(arena, EVD_TEXT_FMT " (" EVD_TEXT_FMT ")", EVD_TEXT_ARG(subject),
                                 EVD_TEXT_ARG(result->unit));
    if (result->is_change) subject = evd_names_join(subject, ", ", EVD_TEXT("change from baseline"), arena);
    if (!evd_time_is_unstated(result->time)) subject = evd_names_join(subject, ", ", result->time, arena);
    return evd_names_join(subject, ", ", result->subgroup, arena);
}

struct columns {
    bool has_covariates, has_reasons;
};

static void add_cell(struct evd_text text, struct evd_builder *builder) {
    evd_builder_cell(builder);
    if (text.size_bytes > 0) evd_builder_text(builder, evd_text_cut(text, EVD_LIMIT_TEXT_BYTES));
}

static void add_row(const struct evd_result_not_pooled *result, struct columns columns, struct evd_builder *builder) {
    struct evd_arena *arena = evd_builder_arena(builder);
    evd_builder_row(builder)->study = result->study;
    add_cell(result->label, builder);
    evd_builder_cite_study(builder, result->study);
    add_cell(subject_of(result, arena), builder);
    add_cell(evd_numbers_without_excess_digits(result->numbers, arena), builder);
    add_cell(
        evd_text_from(result->participants > 0 ? evd_count_digits((size_t)result->participants, arena) : "Not stated"),
        builder);
    if (columns.has_covariates) add_cell(result->adjusted_for, builder);
    if (columns.has_reasons) add_cell(result->explanation, builder);
}

/* Returns the number of its rows. */
static size_t add_table(const struct evd_results_not_pooled *list, bool has_analyses, struct evd_builder *builder) {
    struct columns columns = {.has_reasons = has_analyses};
    const char *headings[7] = {"Study", "Outcome", "Result as reported", "n"};
    size_t heading_count = 4, count = 0;
    for (size_t i = 0; i < list->results.count; i++)
        columns.has_covariates |= list->results.items[i].adjusted_for.size_bytes > 0;
    if (columns.has_covariates) headings[heading_count++] = "Adjusted for";
    if (columns.has_reasons) headings[heading_count] = "Why it was not pooled";
    evd_builder_table(builder, TABLE)->is_wide = true;
    evd_builder_print(builder, "%s", has_analyses ? "Results that were not pooled" : "Results of the studies");
    evd_builder_headings(builder, headings);
    const size_t most_bytes = evd_builder_size_bytes(builder) + EVD_MANUSCRIPT_NOT_POOLED_BYTES;
    while (count < list->results.count && count < EVD_MANUSCRIPT_NOT_POOLED_ROWS &&
           evd_builder_size_bytes(builder) < most_bytes)
        add_row(&list->results.items[count++], columns, builder);
    evd_builder_paragraph(builder);
    return count;
}

static int64_t count_with_reason(const struct evd_results_not_pooled *list, struct evd_text reason) {
    int64_t count = 0;
    for (size_t i = 0; i < list->results.count; i++)
        count += evd_text_equal(list->results.items[i].reason, reason);
    return count;
}

/* Equal numbers do not prove that a result is a copy, so the table has it. But it is no missing evidence. */
static void add_counts(const struct evd_results_not_pooled *list, bool has_analyses, struct evd_builder *builder) {
    const int64_t repeated = count_with_reason(list, EVD_TEXT(EVD_REPEATED_RESULT)),
                  count = (int64_t)list->results.count - repeated;
    /* The paper has named these studies with their analyses. */
    if (count_with_reason(list, EVD_TEXT("excluded")) == (int64_t)list->results.count) {
        evd_builder_begin_supplement(builder);
        evd_builder_refer(builder, TABLE);
        evd_builder_print(builder, " gives the %s that we excluded. ", count == 1 ? "result" : "results");
        return;
    }
    if (count > 0) {
        evd_builder_refer(builder, TABLE);
        evd_builder_print(builder, " gives %s%s. ", evd_prose_count(builder, count, "result", "results"),
                          !has_analyses ? " as reported. Nothing was pooled"
                          : count == 1  ? " that was not pooled, with the reason"
                                        : " that were not pooled, with the reasons");
    }
    if (repeated == 0) return;
    evd_builder_begin_supplement(builder);
    evd_builder_refer(builder, TABLE);
    evd_builder_print(builder, " %slists %s whose numbers were pooled under another outcome. ",
                      count > 0 ? "also " : "", evd_prose_count(builder, repeated, "result", "results"));
}

void evd_not_pooled_write_section(const struct evd_results_not_pooled *list, bool has_analyses,
                                  struct evd_builder *builder) {
    if (list->results.count == 0 && list->unread_studies == 0) return;
    evd_prose_section(builder, 2, "not-pooled",
                      has_analyses ? "Results that were not pooled" : "Results of the studies");
    if (list->results.count > 0) {
        add_counts(list, has_analyses, builder);
        if (has_analyses) evd_builder_begin_supplement(builder);
        const size_t rest = list->results.count - add_table(list, has_analyses, builder);
        evd_builder_end_supplement(builder);
        if (rest > 0)
            evd_builder_gap(builder, EVD_PLACE_AUTHORS,
                            "The table has no room for %s. Supply not-pooled.csv, which has all. ",
                            evd_prose_count(builder, (int64_t)rest, "result", "results"));
    }
    if (list->unread_studies > 0)
        evd_builder_gap(builder, EVD_PLACE_AUTHORS,
                        "The review has too many results to list those of %s. Supply effects.csv, which has them.",
                        evd_prose_count(builder, list->unread_studies, "study", "studies"));
}
