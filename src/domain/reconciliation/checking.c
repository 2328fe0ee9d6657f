/* Who has checked which item, and when a form asks for that. checkables.c finds the items. */
#include "evidenced/domain/reconciliation/checking.h"

#include "domain/forms/answer_private.h"
#include "evidenced/base/array.h"
#include "evidenced/records/list.h"

#include <assert.h>

static void add_check(struct evd_uuid_map *checkers, const struct evd_comparison *comparison, evd_uuid digest,
                      evd_uuid *checker) {
    if (evd_comparison_candidate(comparison, *checker) == NULL) evd_uuid_map_put(checkers, digest, checker);
}

void evd_checkables_match(struct evd_checkables items, const struct evd_comparison *comparison,
                          const struct evd_gold_snapshot *previous, struct evd_confirmation confirmed,
                          struct evd_arena *arena) {
    assert(confirmed.digests.count == 0 || !evd_uuid_is_nil(confirmed.checker));
    struct evd_uuid_map checkers = evd_uuid_map_of(arena, items.count + 1);
    for (size_t i = 0; i < confirmed.digests.count; i++)
        add_check(&checkers, comparison, confirmed.digests.items[i], &confirmed.checker);
    for (size_t i = 0; previous != NULL && i < previous->checks.count; i++)
        add_check(&checkers, comparison, previous->checks.items[i].digest, &previous->checks.items[i].checker);
    for (struct evd_checkable *item = items.items; item < items.items + items.count; item++) {
        const evd_uuid *checker = evd_uuid_map_get(&checkers, item->digest);
        item->checker = checker == NULL ? evd_uuid_nil() : *checker;
    }
}

void evd_checkables_record(struct evd_checkables items, struct evd_gold_snapshot *snapshot, struct evd_arena *arena) {
    assert(snapshot->checks.count == 0);
    snapshot->is_checked = true;
    for (const struct evd_checkable *item = items.items; item < items.items + items.count; item++) {
        snapshot->is_checked &= !evd_checkable_is_open(item);
        if (item->is_removed && item->has_answers && evd_uuid_is_nil(item->checker))
            *EVD_LIST_APPEND(arena, snapshot->exempt_items) = item->form_key;
        if (evd_uuid_is_nil(item->checker)) continue;
        *EVD_LIST_APPEND(arena, snapshot->checks) = (struct evd_gold_check){
            .question = item->question, .outcome = item->outcome, .digest = item->digest, .checker = item->checker};
    }
}

void evd_checkables_note_open(struct evd_checkables items, struct evd_errors *errors) {
    static const struct evd_text nothing;
    for (const struct evd_checkable *item = items.items; item < items.items + items.count; item++)
        if (evd_checkable_is_open(item))
            evd_answer_note(&(struct evd_answer){.question = item->question}, EVD_TEXT(""), EVD_ERROR_UNCHECKED,
                            "checking", nothing, item->outcome, errors);
}

evd_uuid evd_form_item_key(struct evd_text question, struct evd_text option) {
    const struct evd_text parts[] = {question, option};
    return evd_uuid_derive("formItem", parts, EVD_COUNT_OF(parts));
}

struct evd_uuids evd_form_item_keys(const struct evd_form_version *version, struct evd_arena *arena) {
    struct evd_uuids keys = {0};
    for (size_t at = 0; at < version->questions.count; at++) {
        const struct evd_question *question = &version->questions.items[at];
        *EVD_LIST_APPEND(arena, keys) = evd_form_item_key(question->id, EVD_TEXT(""));
        for (size_t i = 0; i < question->options.count; i++)
            if (question->options.items[i].outcome != NULL)
                *EVD_LIST_APPEND(arena, keys) = evd_form_item_key(question->id, question->options.items[i].id);
    }
    return keys;
}

void evd_form_note_added_items(struct evd_form *form, const struct evd_form_version *previous,
                               const struct evd_form_version *next, struct evd_arena *arena) {
    if (!evd_form_has_asked_checks(form, UINT64_MAX)) return;
    const struct evd_uuids before = evd_form_item_keys(previous, arena), after = evd_form_item_keys(next, arena);
    struct evd_uuid_map original = evd_uuid_map_of(arena, before.count + 1);
    struct evd_uuids added = {0};
    for (size_t i = 0; i < before.count; i++)
        evd_uuid_map_put(&original, before.items[i], &before.items[i]);
    for (size_t i = 0; i < form->added_items.count; i++)
        evd_uuid_map_put(&original, form->added_items.items[i], NULL);
    for (size_t i = 0; i < after.count && added.count < EVD_LIMIT_CHECKS; i++)
        if (evd_uuid_map_get(&original, after.items[i]) == NULL) *EVD_LIST_APPEND(arena, added) = after.items[i];
    form->added_items = added;
}

bool evd_exempt_item_is_restored(struct evd_uuids exempt, struct evd_uuids form_items) {
    for (size_t i = 0; i < exempt.count; i++)
        if (evd_uuids_contain(form_items, exempt.items[i])) return true;
    return false;
}

bool evd_gold_is_checked(const struct evd_gold_snapshot *gold, struct evd_uuids form_items) {
    return gold->is_checked && !evd_exempt_item_is_restored(gold->exempt_items, form_items);
}

void evd_task_note_checks(struct evd_gold_task *task, const struct evd_gold_snapshot *gold, const struct evd_form *form,
                          struct evd_arena *arena) {
    task->is_checked = gold->is_checked;
    task->has_restored_item = false;
    task->exempt_items = (struct evd_uuids){0};
    /* An item can be exempt although the form has it, if the extraction's version lacks it. No comparison shows that
     * item until the extraction is updated, so it must not keep the study on a to-do list. */
    for (size_t i = 0; i < gold->exempt_items.count; i++)
        if (!evd_uuids_contain(form->added_items, gold->exempt_items.items[i]))
            *EVD_LIST_APPEND(arena, task->exempt_items) = gold->exempt_items.items[i];
}

struct evd_uuids evd_gold_checkers(const struct evd_gold_snapshot *gold, struct evd_uuids form_items,
                                   struct evd_arena *arena) {
    struct evd_uuids checkers = {0};
    if (!evd_gold_is_checked(gold, form_items)) return checkers;
    for (size_t i = 0; i < gold->checks.count; i++)
        if (!evd_uuids_contain(checkers, gold->checks.items[i].checker))
            *EVD_LIST_APPEND(arena, checkers) = gold->checks.items[i].checker;
    evd_uuids_sort(checkers);
    return checkers;
}

void evd_form_set_checking(struct evd_form *form, bool checking, evd_stamp stamp, struct evd_arena *arena) {
    if (form->checking == checking) return;
    form->checking = checking;
    const size_t count = form->checking_periods.count;
    struct evd_checking_period *periods = EVD_ARRAY_COPY(arena, form->checking_periods.items, count, 1);
    form->checking_periods.items = periods;
    if (!checking) {
        if (count > 0) periods[count - 1].until = stamp;
    } else if (count >= EVD_LIMIT_CHECKING_PERIODS) {
        periods[count - 1].until = 0; /* the list is full, so the last period goes on */
    } else {
        periods[form->checking_periods.count++] = (struct evd_checking_period){.from = stamp};
    }
}

bool evd_form_asks_checks_at(const struct evd_form *form, evd_stamp stamp) {
    for (size_t i = 0; form != NULL && i < form->checking_periods.count; i++) {
        const struct evd_checking_period *period = &form->checking_periods.items[i];
        if (period->from <= stamp && (period->until == 0 || stamp < period->until)) return true;
    }
    return false;
}

bool evd_form_has_asked_checks(const struct evd_form *form, evd_stamp stamp) {
    return form->checking_periods.count > 0 && form->checking_periods.items[0].from <= stamp;
}
