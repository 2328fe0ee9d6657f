#include "evidenced/domain/checks/analysed.h"

#include "evidenced/base/arena.h"
#include "evidenced/domain/analysis/sorted_names.h"

struct evd_analysed evd_analysed_of(struct evd_checks *checks, const struct evd_analysis_plan *plan, evd_uuid form) {
    struct evd_analysed analysed = {.arms = evd_arm_sorting_index(plan->sorting, checks->arena)};
    evd_uuid_map_init(&analysed.outcomes, checks->arena, plan->analyses.count + 1);
    const struct evd_sorted_names sorted = evd_sorted_names_of(plan, checks->scratch);
    for (size_t i = 0; i < plan->analyses.count; i++) {
        const struct evd_analysis_definition *definition = plan->analyses.items[i].definition;
        if (!evd_uuid_equal(definition->form, form)) continue;
        const struct evd_texts names = evd_analysis_outcome_names(&sorted, definition, checks->scratch);
        for (size_t at = 0; at < names.count; at++) {
            const evd_uuid key = evd_term_of(names.items[at], checks->scratch).key;
            const struct evd_outcome_analysis entry = {.definition = definition,
                                                       .next = evd_uuid_map_get(&analysed.outcomes, key)};
            evd_uuid_map_put(&analysed.outcomes, key, evd_arena_copy(checks->arena, &entry, sizeof entry));
        }
    }
    return analysed;
}

const struct evd_outcome_analysis *evd_analysed_find(const struct evd_analysed *analysed, struct evd_text outcome,
                                                     struct evd_arena *scratch) {
    return evd_uuid_map_get(&analysed->outcomes, evd_term_of(outcome, scratch).key);
}

struct evd_text evd_analysed_intervention(const struct evd_analysed *analysed, evd_uuid study, struct evd_text arm,
                                          struct evd_arena *scratch) {
    const struct evd_arm_assignment *sorted =
        evd_arm_assignment_find(&analysed->arms, study, evd_term_of(arm, scratch));
    return sorted == NULL ? EVD_TEXT("") : sorted->intervention;
}
