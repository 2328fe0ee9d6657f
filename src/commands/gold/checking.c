/* Who may confirm answers, and the items that a comparison shows. */
#include "commands/gold/gold.h"

struct evd_outcome evd_task_refuse_checker(const struct evd_call *call, const struct evd_task_reads *read,
                                           struct evd_uuids checked) {
    if (checked.count == 0) return evd_ok();
    if (evd_call_uses_token(call))
        return evd_refused(EVD_REASON_PERMISSION,
                           EVD_TEXT("A check says that a person confirmed the answers, so a personal token cannot "
                                    "send one. Sign in to check them."));
    if (evd_task_reviewer(read->study, read->task->form, call->caller)->version_seq > 0)
        return evd_refused(EVD_REASON_REVIEWED_THE_STUDY,
                           EVD_TEXT("You extracted this study, so somebody else has to check it."));
    if (evd_form_has_asked_checks(read->form, UINT64_MAX)) return evd_ok();
    return evd_refused(EVD_REASON_ADMISSION,
                       EVD_TEXT("This form does not ask for checks. Turn on `checking` in the settings of its stage."));
}

struct evd_checkables evd_checkables_read(struct evd_call *call, const struct evd_gold_task *task,
                                          const struct evd_comparison *comparison,
                                          const struct evd_resolution *resolution) {
    struct evd_arena *arena = evd_call_arena(call);
    const struct evd_gold_snapshot *previous;
    struct evd_errors ignored; /* a draft may be unfinished */
    if (comparison->candidate_count == 0) return (struct evd_checkables){0};
    EVD_WANT(call, GOLD_SNAPSHOT, task->gold, &previous);
    evd_reader_fetch(call);
    evd_errors_init(&ignored, arena);
    const struct evd_gold_answers gold = evd_resolve(comparison, resolution, true, &ignored);
    const struct evd_checkables items = evd_checkables_of(comparison, gold.answers, gold.count, arena);
    evd_checkables_match(items, comparison, previous, (struct evd_confirmation){0}, arena);
    return items;
}

void evd_checkables_show(struct evd_checkables items, struct evd_comparison_view *view, struct evd_arena *arena) {
    for (const struct evd_checkable *item = items.items; item < items.items + items.count; item++) {
        if (item->is_removed || view->items.count == EVD_LIMIT_CHECKS) continue;
        *EVD_LIST_APPEND(arena, view->items) = (struct evd_check_item){.question = item->question,
                                                                       .outcome = item->outcome,
                                                                       .is_listed = item->is_listed,
                                                                       .instances = item->instances,
                                                                       .digest = item->digest,
                                                                       .checker = item->checker};
    }
}
