/* The times of an analysis's rows in words, and what its title, which a person typed, already says. */
#include "evidenced/synthesis/domain/manuscript/meta_text.h"
#include "evidenced/synthesis/domain/wording/names.h"

#include <assert.h>

static struct evd_time_set times_of(const struct evd_meta_report *report, bool is_estimable_only) {
    struct evd_time_set set = {0};
    for (size_t i = 0; report->details != NULL && i < report->result->row_count; i++)
        if (!is_estimable_only || report->result->row_results[i].effect.estimability == EVD_META_ESTIMABLE)
            evd_time_set_add(&set, report->details[i].times, report->details[i].time_count);
    return set;
}

bool evd_meta_times_differ(const struct evd_meta_report *report, bool is_estimable_only) {
    const struct evd_time_set set = times_of(report, is_estimable_only);
    return set.earliest != set.latest || (set.earliest != NULL) + set.named_count + set.has_unstated > 1;
}

const char *evd_meta_pooled_times(const struct evd_meta_report *report, struct evd_arena *arena) {
    const struct evd_time_set set = times_of(report, true);
    return evd_time_set_words(&set, arena);
}

const char *evd_meta_shown_times(const struct evd_meta_report *report, struct evd_arena *arena) {
    const struct evd_time_set set = times_of(report, false);
    return evd_time_set_words(&set, arena);
}

const char *evd_meta_row_times(const struct evd_meta_report *report, size_t row, struct evd_arena *arena) {
    assert(row < report->result->row_count);
    struct evd_time_set set = {0};
    if (report->details != NULL) evd_time_set_add(&set, report->details[row].times, report->details[row].time_count);
    return evd_time_set_words(&set, arena);
}

/* The part of the typed title that names the pooled times, or a time of the definition or of a row. May be empty. */
static struct evd_text time_in(const char *title, const char *times, const struct evd_meta_report *report) {
    struct evd_text found = evd_title_find_time(title, evd_text_from(times));
    if (times[0] == '\0') return found;
    for (size_t i = 0; found.size_bytes == 0 && i < report->listed_time_count; i++)
        found = evd_title_find_time(title, report->listed_times[i]);
    for (size_t row = 0; report->details != NULL && row < report->result->row_count; row++)
        for (size_t i = 0; found.size_bytes == 0 && i < report->details[row].time_count; i++)
            found = evd_title_find_time(title, report->details[row].times[i].name);
    return found;
}

static const char *typed_title(const struct evd_meta_report *report, struct evd_arena *arena) {
    return evd_meta_name(report->title.size_bytes > 0 ? report->title : report->outcome, "Meta-analysis", arena);
}

/* Does evd_meta_title put the pooled times into the typed title? */
static bool adds_times(const struct evd_meta_report *report, struct evd_arena *arena) {
    return evd_meta_times_differ(report, true) ||
           time_in(typed_title(report, arena), evd_meta_pooled_times(report, arena), report).size_bytes > 0;
}

const char *evd_meta_title(const struct evd_meta_report *report, struct evd_arena *arena) {
    const char *title = typed_title(report, arena), *times = evd_meta_pooled_times(report, arena);
    const struct evd_text named = time_in(title, times, report);
    if (named.size_bytes > 0)
        title = evd_title_replace_time(title, named, times, arena);
    else if (evd_meta_times_differ(report, true))
        title = strpbrk(title, "0123456789(),:;") == NULL && !evd_title_may_state_time(evd_text_from(title), arena)
                    ? evd_name_with_time(evd_text_from(title), evd_text_from(times), arena).bytes
                    : EVD_META_PRINT(arena, "%s (time points: %s)", title, times);
    return evd_title_restricted(evd_text_from(title), report->restricted_to, arena).bytes;
}

const char *evd_meta_numbered_title(const struct evd_meta_report *report, struct evd_arena *arena) {
    const char *title = evd_meta_title(report, arena);
    if (report->number.size_bytes == 0) return title;
    return EVD_META_PRINT(arena, EVD_TEXT_FMT " %s", EVD_TEXT_ARG(report->number), title);
}

bool evd_meta_title_states_sides(const struct evd_meta_report *report, struct evd_arena *arena) {
    /* An exposure against its absence needs only its own name, unless the title has that as a part of the outcome's. */
    const char *exposure = evd_meta_name(report->intervention, "", arena);
    const bool exposure_suffices = !evd_review_words_of(report->scope).is_causal &&
                                   evd_name_is_absence_of(report->comparator, report->intervention) &&
                                   !evd_title_has_name(evd_meta_name(report->outcome, "", arena), exposure);
    return evd_title_has_name(
        typed_title(report, arena),
        exposure_suffices ? exposure : evd_comparison_name(report->intervention, report->comparator, arena).bytes);
}

bool evd_meta_title_states_times(const struct evd_meta_report *report, struct evd_arena *arena) {
    return adds_times(report, arena) ||
           evd_title_has_name(typed_title(report, arena), evd_meta_pooled_times(report, arena));
}

struct evd_conclusion evd_meta_conclusion(const struct evd_meta_report *report, struct evd_arena *arena) {
    static const int sides[] = {
        [EVD_META_LOWER_IS_BETTER] = EVD_BENEFIT_LOWER, [EVD_META_HIGHER_IS_BETTER] = EVD_BENEFIT_HIGHER};
    const struct evd_text time = evd_text_from(evd_meta_pooled_times(report, arena));
    struct evd_conclusion_subject subject = {.scope = report->scope,
                                             .intervention = report->intervention,
                                             .comparator = report->comparator,
                                             .outcome = report->outcome,
                                             .event = report->event,
                                             .time = time,
                                             .subgroup = report->only_subgroup,
                                             .restriction = report->restricted_to,
                                             .better = sides[report->direction]};
    const char *outcome = evd_meta_name(report->outcome, "", arena);
    subject.outcome_states_time = evd_title_find_time(outcome, time).size_bytes > 0;
    /* A title such as "Primary analysis" cannot stand for the outcome. */
    if (evd_title_has_name(typed_title(report, arena), outcome)) {
        subject.outcome = evd_text_from(evd_meta_title(report, arena));
        subject.restriction = (struct evd_text){0};
        subject.outcome_states_time = adds_times(report, arena);
    }
    return evd_conclusion_of(subject, report->result, &report->result->overall);
}
