/* Marking notices as read, and a person's mail preference. Both are safe to repeat, so neither is in the ledger. */
#include "commands/support.h"
#include "evidenced/domain/notice.h"
#include "evidenced/records/list.h"

static void mark_read(struct evd_call *call) {
    const struct evd_mark_read_request *request = call->request;
    const struct evd_inbox_item **items =
        EVD_NEW_ARRAY(evd_call_arena(call), const struct evd_inbox_item *, request->ids.count);
    call->state = items;
    for (size_t i = 0; i < request->ids.count; i++)
        if (!evd_uuids_contain((struct evd_uuids){request->ids.items, i}, request->ids.items[i]))
            EVD_WANT(call, INBOX_ITEM, request->ids.items[i], &items[i]);
}

static void mark_derive(struct evd_call *call) {
    const struct evd_mark_read_request *request = call->request;
    const struct evd_inbox_item *const *items = call->state;
    struct evd_mark_read_receipt receipt = {0};
    for (size_t i = 0; i < request->ids.count; i++) {
        if (items[i] == NULL || !evd_uuid_equal(items[i]->unread_by, call->caller)) continue;
        struct evd_inbox_item item = *items[i];
        item.unread_by = evd_uuid_nil();
        EVD_REPLACE_RECORD(call, inbox_item, &item);
        receipt.marked++;
    }
    evd_call_receipt(call, &evd_type_mark_read_receipt, &receipt);
}

const struct evd_command evd_command_mark_read = {
    .name = "MarkRead",
    .method = EVD_COMMAND_POST,
    .path = "/v1/projects/{project}/inbox/read",
    .needs = EVD_CAN_READ,
    .commit = EVD_COMMIT_SWAP,
    .scope = EVD_WRITES_DEFINITIONS,
    .body_limit_bytes = 64 * 1024,
    .request = &evd_type_mark_read_request,
    .answer = &evd_type_mark_read_receipt,
    .read = mark_read,
    .derive = mark_derive,
};

static void preference_read(struct evd_call *call) {
    EVD_WANT(call, MAIL_ADDRESS, call->caller, &call->state);
}

static void show_preference(struct evd_call *call, const struct evd_mail_address *record) {
    struct evd_mail_preference view = {.available = call->sends_mail, .enabled = record != NULL};
    if (record != NULL) view.address = record->address;
    evd_call_receipt(call, &evd_type_mail_preference, &view);
}

static void get_derive(struct evd_call *call) {
    show_preference(call, call->state);
}

#define PREFERENCE                                                                                                     \
    .path = "/v1/me/mail", .outside = true, .uses_email = true, .answer = &evd_type_mail_preference,                   \
    .read = preference_read

const struct evd_command evd_command_get_mail_preference = {
    .name = "GetMailPreference",
    .method = EVD_COMMAND_GET,
    PREFERENCE,
    .commit = EVD_COMMIT_READ,
    .derive = get_derive,
};

static struct evd_outcome set_refuse(struct evd_call *call) {
    const struct evd_mail_preference_request *request = call->request;
    if (!request->enabled) return evd_ok();
    if (!call->sends_mail)
        return evd_refused(EVD_REASON_NOT_YET_AVAILABLE, EVD_TEXT("The operator has not configured a mail server."));
    if (!evd_mail_address_is_valid(call->email))
        return evd_refused(EVD_REASON_PERMISSION,
                           EVD_TEXT("Your token needs an `email` claim with a verified, plain ASCII address."));
    return evd_ok();
}

static void set_derive(struct evd_call *call) {
    const struct evd_mail_preference_request *request = call->request;
    const struct evd_mail_address *stored = call->state;
    struct evd_mail_address record = stored == NULL ? ((struct evd_mail_address){.base.id = call->caller}) : *stored;
    record.address = call->email;
    if (request->enabled)
        EVD_PUT_RECORD(call, mail_address, &record);
    else if (stored != NULL)
        EVD_DELETE_RECORD(call, mail_address, stored);
    show_preference(call, request->enabled ? &record : NULL);
}

const struct evd_command evd_command_set_mail_preference = {
    .name = "SetMailPreference",
    .method = EVD_COMMAND_PUT,
    PREFERENCE,
    .commit = EVD_COMMIT_SWAP,
    .scope = EVD_WRITES_DEFINITIONS,
    .body_limit_bytes = 64 * 1024,
    .request = &evd_type_mail_preference_request,
    .refuse = set_refuse,
    .derive = set_derive,
};
