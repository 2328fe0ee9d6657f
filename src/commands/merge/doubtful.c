/* Listing the automatic merges that today's rules would not make, and approving one. */
#include "commands/support.h"
#include "evidenced/workflow/definition.h"
#include "evidenced/workflow/doubtful_merges.h"

enum { MOST_LISTED = 20 };

static struct evd_doubtful_merge_view show_doubt(struct evd_doubtful_merge *doubt) {
    return (struct evd_doubtful_merge_view){
        .id = doubt->id, .study = doubt->study, .alias = doubt->alias, .kept = &doubt->kept, .hidden = &doubt->hidden};
}

static void list_read(struct evd_call *call) {
    struct evd_doubtful_merge_list *list = EVD_CALL_STATE(call, evd_doubtful_merge_list);
    evd_reader_fetch(call);
    if (!evd_authority_has(call->membership, call->command->needs)) return;
    evd_reader_begin_long(call);
    list->items.items = EVD_NEW_ARRAY(evd_call_arena(call), struct evd_doubtful_merge_view, MOST_LISTED);
    for (struct evd_merge_walk walk = {.is_done = false}; !walk.is_done;) {
        struct evd_reader_scope scope = evd_reader_scope_begin(call);
        struct evd_doubtful_merges page = evd_doubtful_merges_read(call, walk);
        evd_reader_scope_end(call, &scope);
        /* Only the few pages that are shown stay in memory. */
        if (page.count > 0 && list->items.count < MOST_LISTED) page = evd_doubtful_merges_read(call, walk);
        for (size_t i = 0; i < page.count && list->items.count < MOST_LISTED; i++)
            list->items.items[list->items.count++] = show_doubt(&page.items[i]);
        list->total += (int64_t)page.count;
        walk = page.next;
    }
}

static void list_derive(struct evd_call *call) {
    evd_call_receipt(call, &evd_type_doubtful_merge_list, call->state);
}

const struct evd_command evd_command_list_doubtful_merges = {
    EVD_VIEW("ListDoubtfulMerges", "/v1/projects/{project}/doubtful-merges", EVD_CAN_ADMINISTER),
    .answer = &evd_type_doubtful_merge_list,
    .read = list_read,
    .derive = list_derive,
};

struct approving {
    const struct evd_study_event *event;
    const struct evd_citation *citation;
    const struct evd_merge_approval *stored;
};

static void approve_read(struct evd_call *call) {
    const struct evd_merge_approval_request *request = call->request;
    struct approving *state = EVD_CALL_STATE(call, approving);
    EVD_WANT(call, STUDY_EVENT, request->merge, &state->event);
    EVD_WANT(call, CITATION, request->merge, &state->citation);
    EVD_WANT(call, MERGE_APPROVAL, request->merge, &state->stored);
}

static struct evd_outcome approve_refuse(struct evd_call *call) {
    const struct approving *state = call->state;
    if (state->event != NULL || state->citation != NULL) return evd_ok();
    return (struct evd_outcome){.code = EVD_NOT_FOUND, .detail = EVD_TEXT("This project has no such merge.")};
}

static void approve_derive(struct evd_call *call) {
    const struct evd_merge_approval_request *request = call->request;
    const struct approving *state = call->state;
    struct evd_merge_approval approval = {.base.id = request->merge, .actor = call->caller};
    if (state->stored != NULL) approval.base = state->stored->base;
    EVD_PUT_RECORD(call, merge_approval, &approval);
    evd_receipt_of_record(call, &approval.base);
}

const struct evd_command evd_command_approve_merge = {
    EVD_DEFINITION_COMMAND("ApproveMerge", "/doubtful-merges/approval", merge_approval_request, record_receipt),
    .commit = EVD_COMMIT_TXN,
    .read = approve_read,
    .refuse = approve_refuse,
    .derive = approve_derive,
};
