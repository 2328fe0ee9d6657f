#include "evidenced/workflow/source.h"

#include "evidenced/records/keys.h"
#include "evidenced/runtime/writes.h"

const struct evd_parameter evd_parameter_source_type = {
    .name = "sourceType",
    .kind = EVD_PARAMETER_CHOICE,
    .values =
        (const char *const[]){"database", "register", "website", "organisation", "citationSearch", "update", NULL}};

void evd_source_record_import(struct evd_call *call) {
    struct evd_argument type = evd_call_argument(call, &evd_parameter_source_type);
    if (type.count == 0) return;
    struct evd_import_source source = {.base.id = call->made,
                                       .type = evd_name_of(evd_names_find(&evd_names_source_type, type.texts[0])),
                                       .at = call->now_ms};
    EVD_INSERT_RECORD(call, import_source, &source);
}

void evd_source_record_batch(struct evd_call *call, int64_t skipped) {
    struct evd_import_source source = {.base.id = evd_made_id("batchSource", call->ids.project, call->command_id, 0),
                                       .type = evd_name_of(EVD_FROM_DATABASE),
                                       .skipped = skipped,
                                       .at = call->now_ms};
    if (skipped > 0) EVD_INSERT_RECORD(call, import_source, &source);
}
