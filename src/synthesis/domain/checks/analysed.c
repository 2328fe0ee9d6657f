#include "evidenced/synthesis/domain/checks/analysed.h"

#include "evidenced/base/arena.h"
#include "evidenced/synthesis/domain/analysis/sorted_names.h"
#include "synthesis/domain/results/arm_results.h"

struct evd_analysed evd_analysed_of(struct evd_checks *checks, const struct evd_analysis_plan *plan, evd_uuid form) {
    struct evd_analysed analysed = {.arms = evd_sorted_arms_of(plan, plan->sorting, checks->arena)};
    evd_uuid_map_init(&analysed.outcomes, checks->arena, plan->analyses.count + 1);
    evd_uuid_map_init(&analysed.outcomes_of_other_forms, checks->arena, plan->analyses.count + 1);
    struct evd_sorted_names sorted = {0};
    for (size_t i = 0; i < plan->analyses.count; i++) {
        const struct evd_analysis_definition *definition = plan->analyses.items[i].definition;
        struct evd_uuid_map *outcomes =
            evd_uuid_equal(definition->form, form) ? &analysed.outcomes : &analysed.outcomes_of_other_forms;
        evd_sorted_names_for(&sorted, plan, definition->form, checks->scratch);
        const struct evd_texts names = evd_analysis_outcome_names(&sorted, definition, checks->scratch);
        for (size_t at = 0; at < names.count; at++) {
            const evd_uuid key = evd_term_of(names.items[at], checks->scratch).key;
            const struct evd_outcome_analysis entry = {
                .definition = definition, .at = i, .next = evd_uuid_map_get(outcomes, key)};
            evd_uuid_map_put(outcomes, key, evd_arena_copy(checks->arena, &entry, sizeof entry));
        }
    }
    return analysed;
}

const struct evd_outcome_analysis *evd_analysed_find(const struct evd_analysed *analysed, struct evd_text outcome,
                                                     struct evd_arena *scratch) {
    return evd_uuid_map_get(&analysed->outcomes, evd_term_of(outcome, scratch).key);
}

static struct evd_arm_identity identity_of(const struct evd_result_study *study, struct evd_text arm,
                                           struct evd_arena *scratch) {
    for (size_t i = 0; i < study->elements.count; i++)
        if (evd_element_is_arm(&study->elements.items[i]) && evd_text_equal(study->elements.items[i].name, arm))
            return evd_arm_identity_of(&study->elements, &study->elements.items[i], scratch, scratch);
    return (struct evd_arm_identity){0};
}

static const struct evd_arm_assignment *assignment_of(const struct evd_analysed *analysed,
                                                      const struct evd_result_study *study, struct evd_text arm,
                                                      struct evd_arena *scratch) {
    if (arm.size_bytes == 0) return NULL;
    const struct evd_arm_identity identity = identity_of(study, arm, scratch);
    return evd_arm_assignment_of(&analysed->arms, study->labelled->id, evd_term_of(arm, scratch), &identity);
}

bool evd_analysed_is_sorted(const struct evd_analysed *analysed, const struct evd_result_study *study,
                            struct evd_text arm, struct evd_arena *scratch) {
    return assignment_of(analysed, study, arm, scratch) != NULL;
}

struct evd_text evd_analysed_intervention(const struct evd_analysed *analysed, const struct evd_result_study *study,
                                          struct evd_text arm, struct evd_arena *scratch) {
    const struct evd_arm_assignment *sorted = assignment_of(analysed, study, arm, scratch);
    return sorted == NULL ? EVD_TEXT("") : sorted->intervention;
}
