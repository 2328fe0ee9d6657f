#include "evidenced/domain/overview/review_facts.h"

#include "evidenced/domain/screening/screening.h"

/* The criteria decide in a stage that has a form too. A tie-break has no fixed number of reviewers. */
static struct evd_stage_facts stage_facts_of(const struct evd_overview_stage *stage, struct evd_arena *arena) {
    const struct evd_stage_rules *rules = stage->rules;
    struct evd_stage_facts facts = {.stage = rules->stage->base.id};
    if (rules->profile != NULL) {
        const struct evd_agreement *agreement = rules->profile->agreement;
        if (agreement->mode.value != EVD_AGREEMENT_TIE_BREAK) facts.reviewers = evd_agreement_quorum(agreement);
        facts.consensus = agreement->consensus;
        const struct evd_screening_progress *decisions = stage->totals == NULL ? NULL : stage->totals->screening;
        if (decisions != NULL) facts.screening = evd_arena_copy(arena, decisions, sizeof *decisions);
    } else if (rules->form != NULL) {
        facts.reviewers = rules->form->capacity->target;
        facts.consensus = rules->form->consensus;
        facts.checking = rules->form->checking;
    }
    return facts;
}

struct evd_review_facts *evd_review_facts_of(const struct evd_overview_facts *facts,
                                             const struct evd_operation *const *imports, size_t count, size_t limit,
                                             struct evd_arena *arena) {
    struct evd_review_facts *review = EVD_NEW(arena, struct evd_review_facts);
    review->stages.items = EVD_NEW_ARRAY(arena, struct evd_stage_facts, facts->stage_count);
    review->stages.count = facts->stage_count;
    for (size_t i = 0; i < facts->stage_count; i++)
        review->stages.items[i] = stage_facts_of(&facts->stages[i], arena);
    for (size_t i = 0; i < count && count < limit; i++) {
        const struct evd_operation *import = imports[i];
        if (import->dry_run || import->status.value != EVD_OPERATION_SUCCEEDED || !evd_uuid_is_nil(import->undone_by))
            continue;
        review->imports++;
        review->skipped_records += import->refused;
    }
    return review;
}
