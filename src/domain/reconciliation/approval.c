#include "evidenced/domain/reconciliation/approval.h"

#include "evidenced/domain/reconciliation/dispute.h"
#include "evidenced/domain/reconciliation/equality.h"

static size_t count_needed(const struct evd_comparison *comparison, int64_t target) {
    size_t whole = 0;
    for (size_t i = 0; i < comparison->candidate_count; i++)
        whole += comparison->candidates[i].coverage.after_seq == 0;
    return (int64_t)whole < target ? whole : (size_t)target;
}

static struct evd_uuid_map index_by_context(struct evd_gold_answers gold, struct evd_arena *arena) {
    struct evd_uuid_map map;
    evd_uuid_map_init(&map, arena, gold.count);
    for (size_t i = 0; i < gold.count; i++)
        evd_uuid_map_put(&map, evd_context_of(&gold.answers[i]), &gold.answers[i]);
    return map;
}

static size_t count_blanks(const struct evd_comparison *comparison, const struct evd_item *item) {
    const int64_t item_seq = evd_item_seq(comparison->definition, item, comparison->versions);
    size_t count = 0;
    for (size_t i = 0; i < comparison->candidate_count; i++)
        count += evd_duty_is_answered(comparison->candidates[i].coverage, item_seq, false);
    return count;
}

bool evd_approval_has_enough_reviewers(const struct evd_comparison *comparison, struct evd_gold_answers gold,
                                       struct evd_gold_answers earlier, int64_t target, struct evd_arena *arena) {
    if (!comparison->by_duty) return true;
    const size_t needed = count_needed(comparison, target);
    const struct evd_uuid_map before = index_by_context(earlier, arena), after = index_by_context(gold, arena);
    for (const struct evd_compared *row = comparison->rows; row < comparison->rows + comparison->row_count; row++) {
        const struct evd_answer *old = evd_uuid_map_get(&before, row->context),
                                *next = evd_uuid_map_get(&after, row->context);
        if (row->answerer_count < needed && next != NULL &&
            (old == NULL || !evd_values_agree(row->question, old->value, next->value, arena)))
            return false;
    }
    const struct evd_item_index items =
        evd_item_index_of(comparison->definition, earlier.answers, earlier.count, arena);
    for (size_t i = 0; i < earlier.count; i++) {
        const struct evd_item item = evd_item_of(&items, &earlier.answers[i]);
        if (evd_uuid_map_get(&after, evd_context_of(&earlier.answers[i])) == NULL &&
            !evd_item_is_removed(comparison->definition, &item) && count_blanks(comparison, &item) < needed)
            return false;
    }
    return true;
}

bool evd_approval_overrides_reconciler(const struct evd_comparison *comparison, struct evd_gold_answers gold,
                                       struct evd_gold_answers earlier, struct evd_arena *arena) {
    if (earlier.count == 0) return false;
    const struct evd_uuid_map after = index_by_context(gold, arena);
    const struct evd_item_index items =
        evd_item_index_of(comparison->definition, earlier.answers, earlier.count, arena);
    for (size_t i = 0; i < earlier.count; i++) {
        const struct evd_item item = evd_item_of(&items, &earlier.answers[i]);
        if (earlier.origins[i] != EVD_ORIGIN_RECONCILED || evd_item_is_removed(comparison->definition, &item)) continue;
        const struct evd_answer *next = evd_uuid_map_get(&after, evd_context_of(&earlier.answers[i]));
        if (next == NULL || !evd_values_agree(evd_definition_question(comparison->definition, item.question),
                                              earlier.answers[i].value, next->value, arena))
            return true;
    }
    return false;
}

bool evd_approval_hides_dispute(const struct evd_comparison *comparison, struct evd_gold_answers gold,
                                const struct evd_comparison *compared, int64_t sought_seq, struct evd_arena *arena) {
    struct evd_candidate final = {.form_version_seq = comparison->mapped_seq,
                                  .coverage.sought_seq = sought_seq,
                                  .revisions = EVD_NEW_ARRAY(arena, const struct evd_annotation_revision *, gold.count),
                                  .count = gold.count};
    for (size_t i = 0; i < gold.count; i++) {
        const struct evd_answer *answer = &gold.answers[i];
        struct evd_annotation_revision revision = {
            .question = answer->question, .path.count = answer->path_count, .value = *answer->value};
        if (answer->path_count > 0)
            revision.path.items = evd_arena_copy(arena, answer->path, answer->path_count * sizeof *answer->path);
        final.revisions[i] = evd_arena_copy(arena, &revision, sizeof revision);
    }
    return evd_disputes_find(&final, compared, comparison, arena).count > 0;
}

bool evd_approval_is_allowed(const struct evd_membership *member, const struct evd_form *form) {
    return evd_authority_has(member, form->consensus ? EVD_CAN_SEE_OTHERS : EVD_CAN_ADMINISTER);
}
