/* Reminding a colleague of open work. It reads none of that work, so neither its response nor its notice reveals any.
 */
#include "commands/support.h"
#include "evidenced/effects/notice.h"
#include "evidenced/records/keys.h"
#include "evidenced/workflow/definition.h"

struct reminder {
    const struct evd_membership *member;
    const struct evd_inbox_item *today, *yesterday;
};

static void remind_read(struct evd_call *call) {
    const struct evd_reminder_request *request = call->request;
    struct reminder *state = EVD_CALL_STATE(call, reminder);
    const evd_uuid project = call->ids.project;
    EVD_WANT(call, MEMBERSHIP, evd_membership_id(project, request->member), &state->member);
    EVD_WANT(call, INBOX_ITEM, evd_reminder_id(project, request->member, call->now_ms), &state->today);
    EVD_WANT(call, INBOX_ITEM, evd_reminder_id(project, request->member, call->now_ms - EVD_REMINDER_PAUSE_MS),
             &state->yesterday);
}

static struct evd_outcome remind_refuse(struct evd_call *call) {
    const struct evd_reminder_request *request = call->request;
    const struct reminder *state = call->state;
    const struct evd_inbox_item *last = state->today != NULL ? state->today : state->yesterday;
    if (!evd_authority_is_member(state->member)) return evd_outcome_of(EVD_NOT_FOUND);
    if (evd_uuid_equal(request->member, call->caller))
        return evd_refused(EVD_REASON_ADMISSION, EVD_TEXT("You cannot remind yourself."));
    if (last != NULL && call->now_ms - last->at < EVD_REMINDER_PAUSE_MS)
        return evd_refused(EVD_REASON_ADMISSION, EVD_TEXT("This colleague was already reminded in the last 24 hours."));
    return evd_ok();
}

static void remind_derive(struct evd_call *call) {
    const struct evd_reminder_request *request = call->request;
    const struct evd_record_receipt receipt = {.command_id = call->command_id,
                                               .stamp = call->stamp,
                                               .id = evd_reminder_id(call->ids.project, request->member, call->now_ms),
                                               .version = 1};
    evd_notify_reminder(call, request->member);
    evd_call_receipt(call, &evd_type_record_receipt, &receipt);
}

const struct evd_command evd_command_remind_member = {
    EVD_DEFINITION_COMMAND("RemindMember", "/reminders", reminder_request, record_receipt),
    .commit = EVD_COMMIT_TXN,
    .read = remind_read,
    .refuse = remind_refuse,
    .derive = remind_derive,
};
