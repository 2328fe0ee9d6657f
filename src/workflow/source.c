#include "evidenced/workflow/source.h"

#include "evidenced/base/clock.h"
#include "evidenced/domain/flow/flow.h"
#include "evidenced/domain/flow/repeated_files.h"
#include "evidenced/records/keys.h"
#include "evidenced/runtime/body.h"
#include "evidenced/runtime/reader.h"
#include "evidenced/runtime/writes.h"

const struct evd_parameter evd_parameter_source_type = {
    .name = "sourceType",
    .kind = EVD_PARAMETER_CHOICE,
    .values =
        (const char *const[]){"database", "register", "website", "organisation", "citationSearch", "update", NULL}};

enum { MOST_EARLIER_IMPORTS = 100, DATE_BYTES = 10 };

evd_uuid evd_source_file_digest(const struct evd_call *call, struct evd_text sheet) {
    struct evd_sha256 digest = evd_call_body_sha256(call);
    const struct evd_text parts[] = {{(const char *)digest.bytes, sizeof digest.bytes}, sheet};
    return evd_uuid_derive("importedFile", parts, sheet.size_bytes > 0 ? 2 : 1);
}

static struct evd_name requested_type(const struct evd_call *call) {
    const struct evd_argument type = evd_call_argument(call, &evd_parameter_source_type);
    return evd_name_of(type.count == 0 ? 0 : evd_names_find(&evd_names_source_type, type.texts[0]));
}

static bool has_requested_source(struct evd_call *call, const struct evd_operation *import,
                                 const struct evd_import_source *source) {
    const struct evd_searched_file requested = {.source = call->options.source, .type = requested_type(call)};
    const struct evd_searched_file earlier = {.source = source != NULL && source->name.size_bytes > 0 ? source->name
                                                                                                      : import->source,
                                              .type = source == NULL ? evd_name_of(0) : source->type};
    return evd_uuid_equal(evd_searched_file_key(requested, evd_call_arena(call)),
                          evd_searched_file_key(earlier, evd_call_arena(call)));
}

/* Each import refers to the previous one of its file. An old one refers only to the one that counted when it began. */
void evd_file_history_read(struct evd_call *call, struct evd_file_history *history) {
    evd_uuid id = history->latest == NULL ? evd_uuid_nil() : history->latest->operation;
    for (size_t i = 0; i < MOST_EARLIER_IMPORTS && !evd_uuid_is_nil(id); i++) {
        const struct evd_operation *import;
        const struct evd_import_source *source;
        EVD_WANT(call, OPERATION, id, &import);
        EVD_WANT(call, IMPORT_SOURCE, id, &source);
        evd_reader_fetch(call);
        if (import == NULL || import->report == NULL) return;
        const bool is_search = evd_flow_counts_import(import) && evd_flow_counts_source(source);
        const bool is_same = is_search && has_requested_source(call, import, source);
        if (is_same || (is_search && history->counted == NULL)) history->counted = import;
        history->has_same_source |= is_same;
        id = import->previous_of_file;
        if (evd_uuid_is_nil(id) && import->report->repeats != NULL) id = import->report->repeats->operation;
    }
}

static struct evd_earlier_import *describe(const struct evd_operation *import, bool is_counted_once, bool is_update,
                                           struct evd_arena *arena) {
    const char *const consequence =
        is_counted_once ? " It has the same source, so the PRISMA flow counts its records once."
        : is_update     ? ""
                        : " With both imports, the PRISMA flow counts its records twice. Keep one of them, or give one "
                          "the source type \"update\".";
    char time[EVD_TIME_TEXT_BYTES + 1];
    evd_time_format(import->requested_at, time);
    const struct evd_earlier_import earlier = {
        .operation = import->base.id,
        .requested_at = import->requested_at,
        .sentence =
            evd_text_print(arena, "The same file was already imported on %.*s.%s", DATE_BYTES, time, consequence),
        .is_counted_once = is_counted_once};
    return evd_arena_copy(arena, &earlier, sizeof earlier);
}

void evd_source_record_import(struct evd_call *call, const struct evd_file_history *history,
                              struct evd_operation *import) {
    struct evd_import_source source = {.base.id = call->made, .type = requested_type(call), .at = call->now_ms};
    if (source.type.value != 0) EVD_INSERT_RECORD(call, import_source, &source);
    import->report->file_digest = history->digest;
    if (history->latest != NULL) import->previous_of_file = history->latest->operation;
    if (history->counted != NULL)
        import->report->repeats = describe(history->counted, history->has_same_source && import->counts_file_once,
                                           !evd_flow_counts_source(&source), evd_call_arena(call));
    if (call->options.dry_run) return;
    struct evd_imported_file file = {.base.id = history->digest};
    if (history->latest != NULL) file = *history->latest;
    file.operation = call->made;
    EVD_PUT_RECORD(call, imported_file, &file);
}

void evd_source_record_batch(struct evd_call *call, int64_t skipped) {
    struct evd_import_source source = {.base.id = evd_made_id("batchSource", call->ids.project, call->command_id, 0),
                                       .type = evd_name_of(EVD_FROM_DATABASE),
                                       .skipped = skipped,
                                       .at = call->now_ms};
    if (skipped > 0) EVD_INSERT_RECORD(call, import_source, &source);
}
