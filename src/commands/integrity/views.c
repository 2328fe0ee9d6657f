/* A project's audit log, and the state of its integrity check. */
#include "commands/support.h"
#include "evidenced/workflow/discontinuity.h"

enum { AUDIT_PAGE = 40, SHOWN_RESPONSE_BYTES = 2048 };
static_assert((AUDIT_PAGE + 4) * EVD_LIMIT_RECEIPT_BYTES < EVD_LIMIT_CALL_ARENA_BYTES, "each entry holds a receipt");

static void show_entry(struct evd_call *call, const struct evd_record *record, size_t at, void *ret_item) {
    const struct evd_command_ledger *ledger = (const struct evd_command_ledger *)record;
    struct evd_audit_entry *entry = ret_item;
    (void)call, (void)at;
    *entry = (struct evd_audit_entry){.at = ledger->audited_at,
                                      .stamp = record->stamp,
                                      .command = ledger->command,
                                      .actor = ledger->caller,
                                      .by_operator = ledger->by_operator,
                                      .path = ledger->path,
                                      .request = ledger->request};
    if (ledger->receipt.size_bytes <= SHOWN_RESPONSE_BYTES) entry->response = ledger->receipt;
}

static const struct evd_list_view audit_log = {
    .index = EVD_INDEX_audit_log, .descending = true, .answer = &evd_type_audit_page, .show = show_entry};

static struct evd_outcome audit_parse(struct evd_call *call) {
    return evd_list_check(call, &audit_log);
}

static void audit_read(struct evd_call *call) {
    size_t limit = call->page.limit < AUDIT_PAGE ? call->page.limit : AUDIT_PAGE;
    evd_reader_fetch(call);
    evd_list_read(call, &audit_log, NULL, limit, EVD_CALL_STATE(call, evd_page_scan));
}

static void audit_derive(struct evd_call *call) {
    evd_list_answer(call, &audit_log, call->state);
}

const struct evd_command evd_command_list_audit_log = {
    EVD_VIEW("ListAuditLog", "/v1/projects/{project}/audit-log", EVD_CAN_ADMINISTER),
    .operator_may = true,
    .answer = &evd_type_audit_page,
    .query = EVD_QUERY_PAGE,
    .parse = audit_parse,
    .read = audit_read,
    .derive = audit_derive,
};

static void integrity_read(struct evd_call *call) {
    static const struct evd_project_check never;
    const struct evd_project_check *check;
    EVD_WANT(call, PROJECT_CHECK, call->ids.project, &check);
    evd_reader_fetch(call);
    if (check == NULL) check = &never;
    struct evd_discontinuities restores = evd_discontinuities_read(call);
    *EVD_CALL_STATE(call, evd_integrity_view) =
        (struct evd_integrity_view){.writable = evd_uuid_is_nil(check->closed_by),
                                    .checked_at = check->checked_at,
                                    .findings = check->findings,
                                    .overdue = check->overdue,
                                    .discontinuities = {restores.items, restores.count}};
}

static void integrity_derive(struct evd_call *call) {
    evd_call_receipt(call, &evd_type_integrity_view, call->state);
}

const struct evd_command evd_command_get_integrity = {
    EVD_VIEW("GetIntegrity", "/v1/projects/{project}/integrity", EVD_CAN_READ),
    .operator_may = true,
    .answer = &evd_type_integrity_view,
    .read = integrity_read,
    .derive = integrity_derive,
};
