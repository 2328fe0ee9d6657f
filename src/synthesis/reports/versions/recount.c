#include "synthesis/reports/versions/recount.h"

#include "evidenced/domain/flow/flow.h"
#include "evidenced/runtime/reader.h"
#include "evidenced/workflow/study_sources.h"
#include "evidenced/workflow/version.h"

/* The flow of an update has only the imports after this time. */
static int64_t start_ms_of(struct evd_call *call, const struct evd_flow_report *version) {
    const struct evd_flow_report *previous;
    if (evd_uuid_is_nil(version->flow->previous)) return 0;
    EVD_WANT(call, FLOW_REPORT, version->flow->previous, &previous);
    evd_reader_fetch(call);
    return previous == NULL || previous->flow == NULL ? 0 : evd_flow_report_end_ms(previous);
}

struct evd_text evd_recount_note_read(struct evd_call *call, const struct evd_flow_report *version, evd_stamp later,
                                      struct evd_arena *arena) {
    const struct evd_source_imports *before = evd_source_imports_read_at(call, evd_version_cut(version), arena);
    if (before->count <= 2) return EVD_TEXT(""); /* the first stands for the studies without an import */
    const struct evd_source_imports *after = evd_source_imports_read_at(call, later, arena);
    const int64_t start_ms = start_ms_of(call, version);
    struct evd_text first = {0};
    int64_t file_count = 0, record_count = 0;
    for (size_t i = 1; i < before->count; i++) {
        const struct evd_source_import *then = &before->items[i], *now = evd_source_imports_get(after, then->id);
        if (!then->is_search || then->counts_once || then->requested_at <= start_ms || evd_uuid_is_nil(now->repeats))
            continue;
        if (file_count++ == 0) first = then->name;
        record_count += then->further_records;
    }
    if (file_count == 0) return EVD_TEXT("");
    return evd_text_print(arena,
                          "The current software counts the file of “" EVD_TEXT_FMT "”%s once, although it was imported "
                          "again. The same data therefore give %lld record%s fewer, and no study fewer.",
                          EVD_TEXT_ARG(first), file_count > 1 ? ", like every repeated file," : "",
                          (long long)record_count, record_count == 1 ? "" : "s");
}
