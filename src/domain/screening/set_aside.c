#include "evidenced/domain/screening/set_aside.h"

#include "evidenced/domain/screening/screening.h"

static bool is_set_aside_in(const struct evd_stage_rules *rules, const struct evd_study *study,
                            struct evd_arena *arena) {
    return rules->settings->closure != NULL && evd_study_stage_position(rules, study, arena) == EVD_POSITION_SET_ASIDE;
}

bool evd_study_is_set_aside(const struct evd_workflow *workflow, const struct evd_study *study,
                            struct evd_arena *arena) {
    for (size_t i = 0; i < workflow->count; i++)
        if (is_set_aside_in(&workflow->stages[i], study, arena)) return true;
    return false;
}

void evd_study_return_to_screening(const struct evd_workflow *workflow, struct evd_study *study,
                                   struct evd_arena *arena) {
    for (size_t i = 0; i < workflow->count; i++)
        if (is_set_aside_in(&workflow->stages[i], study, arena))
            evd_screening_apply(study, workflow->stages[i].profile, NULL, arena);
}
