#include "synthesis/domain/checks/other_comparisons.h"

#include "evidenced/records/list.h"
#include "synthesis/domain/analysis/candidate.h"

#include <assert.h>

struct evd_missed_study {
    evd_uuid key, study, outcome;
    const struct evd_analysis *analysis;
    bool has_one_side;
};

struct evd_other_comparisons evd_other_comparisons_of(const struct evd_analysis_plan *plan,
                                                      const struct evd_review_data *data, struct evd_arena *arena) {
    return (struct evd_other_comparisons){.plan = plan,
                                          .data = data,
                                          .covered = evd_uuid_map_of(arena, 1),
                                          .is_missed = evd_uuid_map_of(arena, 1),
                                          .arena = arena};
}

static bool is_analysed(const struct evd_analysis_rules *rules, evd_uuid study, const struct evd_study_arm *arm) {
    const struct evd_arm_assignment *sorted = evd_study_arm_assignment(&rules->arms, study, arm);
    return sorted == NULL || sorted->intervention.size_bytes > 0;
}

/* Is it an estimate of two arms, or the result of a treated arm whose study has a control? */
static bool has_control(const struct evd_analysis_rules *rules, const struct evd_study_data *study,
                        const struct evd_study_result *result) {
    const struct evd_study_arm *arm = result->arm;
    if (arm == NULL || !is_analysed(rules, study->id, arm)) return false;
    if (result->comparator != NULL) return is_analysed(rules, study->id, result->comparator);
    for (const struct evd_study_arm *other = study->arms; other < study->arms + study->arm_count; other++)
        if (evd_study_arm_has_control(arm, other) && is_analysed(rules, study->id, other)) return true;
    return false;
}

/* An import creates no arm whose numbers are all missing, so such a study has only the other side. */
static bool is_lone_side(const struct evd_analysis_rules *rules, const struct evd_study_data *study,
                         const struct evd_study_result *result) {
    if (study->arm_count != 1 || result->arm == NULL || result->comparator != NULL) return false;
    const enum evd_side side = evd_arm_side(rules, study->id, result->arm);
    return side == EVD_SIDE_INTERVENTION || side == EVD_SIDE_COMPARATOR;
}

static void add_study(struct evd_other_comparisons *others, const struct evd_analysis *analysis,
                      const struct evd_analysis_rules *rules, const struct evd_study_data *study, bool is_other) {
    for (const struct evd_study_result *each = study->results; each < study->results + study->result_count; each++) {
        if (!evd_study_result_is_of_outcome(rules, study->id, each)) continue;
        const struct evd_term outcome = evd_sorted_name_find(&rules->names.outcomes, study->id, each->outcome).term;
        const evd_uuid key = evd_assignment_key(study->id, outcome);
        if (!is_other) evd_uuid_map_add(&others->covered, key);
        if (!is_other || !rules->measure->has_comparator) continue;
        const bool has_one_side = is_lone_side(rules, study, each);
        if ((has_one_side || has_control(rules, study, each)) && evd_uuid_map_add(&others->is_missed, key))
            *EVD_ARRAY_APPEND(others->arena, others->missed, others->missed_count) =
                (struct evd_missed_study){.key = key,
                                          .study = study->id,
                                          .outcome = outcome.key,
                                          .analysis = analysis,
                                          .has_one_side = has_one_side};
    }
}

void evd_other_comparisons_add(struct evd_other_comparisons *others, const struct evd_analysis *analysis,
                               const struct evd_analysis_result *result, struct evd_arena *scratch) {
    const struct evd_form_data *form = evd_review_data_form(others->data, analysis->definition->form);
    if (form == NULL) return;
    const struct evd_analysis_rules rules =
        evd_analysis_rules_of(analysis->definition, others->plan, form, others->data, scratch);
    const struct evd_analysis_study *view = result->studies.items;
    for (const struct evd_study_data *study = form->studies; study != NULL; study = study->next, view++) {
        assert(evd_uuid_equal(view->id, study->id));
        const bool is_other = evd_text_equal(view->reason, evd_unpooled_code(EVD_UNPOOLED_OTHER_COMPARISON));
        /* An analysis of single groups lists every study, and compares none. */
        if (rules.measure->has_comparator || view->reason.size_bytes == 0)
            add_study(others, analysis, &rules, study, is_other);
    }
}

void evd_other_comparisons_check(const struct evd_other_comparisons *others, struct evd_checks *checks) {
    for (size_t i = 0; i < others->missed_count; i++) {
        const struct evd_missed_study *each = &others->missed[i];
        if (evd_uuid_map_get(&others->covered, each->key) != NULL) continue;
        const struct evd_checklist_case observed = {
            .kind = EVD_CHECKLIST_ANALYSIS,
            .form = each->analysis->definition->form,
            .analysis = each->analysis->id,
            .study = each->study,
            .cause = each->has_one_side ? "oneSide" : "otherComparison",
            .subjects = each->outcome,
            .heading = each->analysis->definition->name,
            .detail =
                each->has_one_side
                    ? EVD_TEXT("Has this outcome for only one side of the comparison, so it is not pooled. Enter the "
                               "other arm, or leave the study out.")
                    : EVD_TEXT("Has this outcome and a control, but is in no analysis of it. Group its arms with "
                               "this comparison, or create an analysis of its own.")};
        evd_checklist_add(checks->checklist, observed);
    }
}
