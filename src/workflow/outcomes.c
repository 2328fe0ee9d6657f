#include "evidenced/workflow/outcomes.h"

void evd_receipt_of_record(struct evd_call *call, const struct evd_record *record) {
    struct evd_record_receipt receipt = {
        .command_id = call->command_id, .stamp = call->stamp, .id = record->id, .version = record->version};
    evd_call_receipt(call, &evd_type_record_receipt, &receipt);
}

struct evd_outcome evd_invalid(struct evd_call *call, const char *pointer, enum evd_error_code code) {
    struct evd_errors *errors = EVD_NEW(evd_call_arena(call), struct evd_errors);
    evd_errors_init(errors, evd_call_arena(call));
    (void)evd_errors_note(errors, evd_text_from(pointer), code);
    return evd_errors_outcome(errors);
}

struct evd_outcome evd_stale_number(struct evd_call *call, const char *base, int64_t declared, int64_t current) {
    return (struct evd_outcome){.code = EVD_STALE_BASE,
                                .members = evd_text_print(evd_call_arena(call),
                                                          "\"base\":\"%s\",\"declared\":%lld,\"current\":%lld", base,
                                                          (long long)declared, (long long)current)};
}

static struct evd_text uuid_or_null(struct evd_call *call, evd_uuid id) {
    char text[EVD_UUID_TEXT_BYTES + 1];
    if (evd_uuid_is_nil(id)) return EVD_TEXT("null");
    evd_uuid_format(id, text);
    return evd_text_print(evd_call_arena(call), "\"%s\"", text);
}

struct evd_outcome evd_stale_id(struct evd_call *call, const char *base, evd_uuid declared, evd_uuid current) {
    return (struct evd_outcome){
        .code = EVD_STALE_BASE,
        .members = evd_text_print(evd_call_arena(call), "\"base\":\"%s\",\"declared\":%s,\"current\":%s", base,
                                  uuid_or_null(call, declared).bytes, uuid_or_null(call, current).bytes)};
}
