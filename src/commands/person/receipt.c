/* Whether one of the caller's commands took effect, without running it. */
#include "commands/support.h"
#include "evidenced/records/keys.h"

#include <assert.h>

static const struct evd_parameter key_parameter = {.name = "key", .kind = EVD_PARAMETER_UUID};
static const struct evd_parameter project_parameter = {.name = "project", .kind = EVD_PARAMETER_UUID};

struct receipt_lookup {
    const struct evd_command_ledger *entry;
};

static struct evd_outcome lookup_parse(struct evd_call *call) {
    evd_uuid project = evd_call_argument(call, &project_parameter).id;
    evd_uuid key = evd_call_argument(call, &key_parameter).id;
    call->ids.project = evd_uuid_is_nil(project) ? evd_project_id(call->caller, key) : project;
    return evd_ok();
}

static void lookup_read(struct evd_call *call) {
    struct receipt_lookup *state = EVD_CALL_STATE(call, receipt_lookup);
    assert(!evd_uuid_is_nil(call->ids.project)); /* lookup_parse set it */
    EVD_WANT(call, COMMAND_LEDGER, evd_ledger_id(call->ids.project, evd_call_argument(call, &key_parameter).id),
             &state->entry);
}

static void lookup_derive(struct evd_call *call) {
    const struct receipt_lookup *state = call->state;
    const struct evd_command_ledger *entry = state->entry;
    const struct evd_receipt_status status = {
        .found = entry != NULL &&
                 evd_uuid_equal(evd_uuid_is_nil(entry->account) ? entry->caller : entry->account, call->caller)};
    evd_call_receipt(call, &evd_type_receipt_status, &status);
}

const struct evd_command evd_command_find_receipt = {
    EVD_VIEW("FindReceipt", "/v1/me/receipt", EVD_CAN_READ),
    .outside = true, /* the command may have ended the caller's membership, so the receipt's content is not shown */
    .query = EVD_QUERY(&key_parameter, &project_parameter),
    .answer = &evd_type_receipt_status,
    .parse = lookup_parse,
    .read = lookup_read,
    .derive = lookup_derive,
};
