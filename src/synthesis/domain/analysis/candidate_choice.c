/* A choice has the key of its result. One that was made without a key has only the label of that time. */
#include "synthesis/domain/analysis/candidate.h"

#include "evidenced/records/list.h"
#include "synthesis/domain/selection/placement.h"

static size_t name_count(const struct evd_study_arm *arm) {
    return arm == NULL || arm->identity.count == 0 ? 1 : arm->identity.count;
}

static struct evd_term name_at(const struct evd_study_arm *arm, int64_t at_ms) {
    size_t at = 0;
    while (at + 1 < arm->identity.count && arm->identity.names[at].since_ms > at_ms)
        at++;
    return at == 0 ? arm->name : arm->identity.names[at].term;
}

/* Puts a copy under one of its names in the arm's place. False if that name was another arm's at the time. */
static bool rename_arm(const struct evd_study_data *study, const struct evd_study_arm **arm, size_t name, int64_t at_ms,
                       struct evd_study_arm *copy) {
    if (*arm == NULL || (*arm)->identity.count == 0) return true;
    const struct evd_term then = name_at(*arm, at_ms);
    *copy = **arm;
    if (name > 0) copy->name = copy->identity.names[name].term;
    *arm = copy;
    for (size_t i = 0; !evd_terms_equal(then, copy->name) && i < study->arm_count; i++)
        if (study->arms[i].list == copy->list && evd_terms_equal(name_at(&study->arms[i], at_ms), copy->name))
            return false;
    return true;
}

/* Was this its label, with that description? The label may be from before its covariates were entered. */
static bool had_label(const struct evd_candidate *candidate, struct evd_text label, struct evd_text description,
                      int64_t at_ms, struct evd_arena *scratch) {
    const struct evd_study_result *first = candidate->first;
    const struct evd_study_data *study = candidate->of_study;
    const size_t arms = name_count(first->arm), comparators = name_count(first->comparator),
                 count = arms * comparators * name_count(candidate->stratum);
    if (count == 1 && evd_text_equal(description, candidate->description) && evd_text_equal(candidate->label, label))
        return true;
    bool has_label = false;
    for (size_t i = 0; !has_label && i < count; i++) {
        const struct evd_arena_mark mark = evd_arena_mark(scratch);
        struct evd_study_arm copies[3];
        struct evd_study_result result = *first;
        struct evd_candidate earlier = {.first = &result, .stratum = candidate->stratum, .description = description};
        if (!rename_arm(study, &result.arm, i % arms, at_ms, &copies[0]) ||
            !rename_arm(study, &result.comparator, i / arms % comparators, at_ms, &copies[1]) ||
            !rename_arm(study, &earlier.stratum, i / arms / comparators, at_ms, &copies[2]))
            continue;
        evd_candidate_describe(&earlier, scratch);
        has_label = evd_text_equal(evd_names_join(earlier.label, "", candidate->label_end, scratch), label) ||
                    (!candidate->has_twin && evd_text_equal(earlier.label, label));
        evd_arena_rewind(scratch, mark);
    }
    return has_label;
}

static bool holds(const struct evd_candidate *candidate, const struct evd_study_result *result) {
    for (const struct evd_candidate_member *each = candidate->members; each != NULL; each = each->next)
        if (each->result == result) return true;
    return candidate->first == result;
}

/* The key is that of one arm's numbers, and that arm may have left the comparison since. */
static bool is_of_other_arm(const struct evd_candidate *candidate, const struct evd_study_result *result) {
    const struct evd_result_kind own = evd_result_kind_of(candidate->first), other = evd_result_kind_of(result);
    return result->type != EVD_RESULT_ESTIMATE && memcmp(&own, &other, sizeof own) == 0;
}

static bool is_labelled_as(const struct evd_candidate *candidate, const struct evd_analysis_choice *choice, size_t at,
                           struct evd_text description, struct evd_arena *scratch) {
    const int64_t at_ms =
        at < choice->ids.count && choice->ids.items[at].at != 0 ? choice->ids.items[at].at : INT64_MAX;
    return had_label(candidate, choice->results.items[at], description, at_ms, scratch);
}

bool evd_candidate_was_chosen_undescribed(const struct evd_candidate *candidate,
                                          const struct evd_analysis_choice *choice, struct evd_arena *scratch) {
    for (size_t i = 0; candidate->description.size_bytes > 0 && i < choice->results.count; i++)
        if (is_labelled_as(candidate, choice, i, EVD_TEXT(""), scratch)) return true;
    return false;
}

bool evd_candidate_is_choice(const struct evd_candidate *candidate, const struct evd_analysis_choice *choice, size_t at,
                             struct evd_arena *scratch) {
    const struct evd_named_id id = at < choice->ids.count ? choice->ids.items[at] : (struct evd_named_id){0};
    const struct evd_study_data *study = candidate->of_study;
    const struct evd_study_result *result =
        evd_uuid_is_nil(id.id) ? NULL : EVD_ARRAY_FIND(study->results, study->result_count, key, id.id);
    if (result != NULL && holds(candidate, result)) return true;
    if (result != NULL && !is_of_other_arm(candidate, result)) return false;
    if (is_labelled_as(candidate, choice, at, candidate->description, scratch)) return true;
    return candidate->description.size_bytes > 0 && is_labelled_as(candidate, choice, at, EVD_TEXT(""), scratch);
}

bool evd_candidate_is_chosen(const struct evd_candidate *candidate, const struct evd_analysis_choice *choice,
                             struct evd_arena *scratch) {
    for (size_t i = 0; choice != NULL && i < choice->results.count; i++)
        if (evd_candidate_is_choice(candidate, choice, i, scratch)) return true;
    return false;
}
