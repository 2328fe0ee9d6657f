#include "evidenced/domain/stages/arrival.h"

#include "evidenced/domain/reconciliation/task.h"
#include "evidenced/domain/screening/screening.h"
#include "evidenced/domain/stages/position.h"

bool evd_arrival_brings_work(const struct evd_stage_rules *rules, const struct evd_study *study,
                             struct evd_arena *arena) {
    if (evd_stage_needs_work(rules, study, arena)) return true;
    struct evd_position_facts facts = evd_position_facts_of(rules->workflow, study, arena);
    if (!evd_position_counts(evd_position_in_stage(rules->workflow, rules, &facts, arena))) return false;
    const struct evd_screening_outcome *outcome = evd_screening_find(study, rules->settings->profile)->outcome;
    if (outcome != NULL && outcome->final.value == EVD_SCREENING_CONFLICT) return true;
    return evd_position_counts(evd_position_in_stage_form(rules->workflow, rules, &facts, arena)) &&
           evd_task_blocks_completion(study, rules->settings->form);
}
