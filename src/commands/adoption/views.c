/* The ownership registry, the ledger of external writes, and the other tool's ids. */
#include "commands/support.h"
#include "evidenced/domain/studies/external.h"

static const struct evd_parameter id_parameter = {.name = "externalId", .max = EVD_LIMIT_NAME_BYTES};

static void show_ownership(struct evd_call *call, const struct evd_record *record, size_t at, void *ret_item) {
    const struct evd_ownership *entry = (const struct evd_ownership *)record;
    (void)call;
    (void)at;
    *(struct evd_ownership_view *)ret_item = (struct evd_ownership_view){.stage = record->id,
                                                                         .operation = entry->operation,
                                                                         .actor = entry->actor,
                                                                         .at = entry->at,
                                                                         .form = entry->form,
                                                                         .profile = entry->profile};
}

static void show_write(struct evd_call *call, const struct evd_record *record, size_t at, void *ret_item) {
    const struct evd_external_write *write = (const struct evd_external_write *)record;
    (void)call;
    (void)at;
    *(struct evd_external_write_view *)ret_item =
        (struct evd_external_write_view){.study = write->study, .entry = write->entry, .gap = write->gap};
}

static void show_id(struct evd_call *call, const struct evd_record *record, size_t at, void *ret_item) {
    const struct evd_external_id *id = (const struct evd_external_id *)record;
    (void)call;
    (void)at;
    *(struct evd_external_id_view *)ret_item =
        (struct evd_external_id_view){.value = id->value, .study = id->study, .stage = id->stage};
}

static struct evd_list_view list_of(const struct evd_call *call) {
    const struct evd_type *page = call->command->answer;
    if (page == &evd_type_ownership_page)
        return (struct evd_list_view){.index = EVD_INDEX_ownership, .answer = page, .show = show_ownership};
    if (page == &evd_type_external_write_page)
        return (struct evd_list_view){.index = EVD_INDEX_external_writes, .answer = page, .show = show_write};
    return (struct evd_list_view){.index = EVD_INDEX_external_ids,
                                  .fixed = evd_call_argument(call, &id_parameter).count,
                                  .answer = page,
                                  .show = show_id};
}

static struct evd_outcome list_parse(struct evd_call *call) {
    struct evd_list_view list = list_of(call);
    return evd_list_check(call, &list);
}

static void list_read(struct evd_call *call) {
    struct evd_list_view list = list_of(call);
    struct evd_value digest = {.kind = EVD_VALUE_UUID};
    if (list.fixed > 0) {
        struct evd_answer_value id = {.kind = EVD_ANSWER_TEXT,
                                      .text = evd_text_trim(*evd_call_argument(call, &id_parameter).texts)};
        digest.uuid = evd_external_digest(&id);
    }
    evd_reader_fetch(call);
    evd_list_read(call, &list, &digest, 0, EVD_CALL_STATE(call, evd_page_scan));
}

static void list_derive(struct evd_call *call) {
    struct evd_list_view list = list_of(call);
    evd_list_answer(call, &list, call->state);
}

#define LIST(name, subpath, capability, page)                                                                          \
    EVD_VIEW(name, "/v1/projects/{project}" subpath, capability), .answer = &evd_type_##page, .parse = list_parse,     \
                                                                  .read = list_read, .derive = list_derive

const struct evd_command evd_command_list_ownership = {
    LIST("ListOwnership", "/ownership", EVD_CAN_ADMINISTER, ownership_page), .query = EVD_QUERY_PAGE};

const struct evd_command evd_command_list_external_writes = {
    LIST("ListExternalWrites", "/external-writes", EVD_CAN_ADMINISTER, external_write_page), .query = EVD_QUERY_PAGE};

const struct evd_command evd_command_list_external_ids = {
    LIST("ListExternalIds", "/external-ids", EVD_CAN_READ, external_id_page),
    .query = EVD_QUERY(EVD_PAGE_PARAMETERS, &id_parameter)};
