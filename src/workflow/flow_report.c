#include "evidenced/workflow/flow_report.h"

#include "evidenced/base/buffer.h"

struct evd_flow_reads evd_flow_report_read(struct evd_call *call, const struct evd_flow_report *report) {
    struct evd_arena *arena = evd_call_arena(call);
    struct evd_flow_reads reads = {
        .outcome = evd_outcome_of(EVD_STORE_IS_CORRUPT), .flow = report->flow, .report = report};
    struct evd_buffer entries;
    if (report->chunk_count > 1) evd_reader_begin_long(call);
    evd_buffer_init(&entries, arena, EVD_KIB);
    for (int64_t i = 0; i < report->chunk_count; i++) {
        const struct evd_flow_chunk *chunk;
        EVD_WANT(call, FLOW_CHUNK, evd_flow_chunk_id(call, report->base.id, i), &chunk);
        evd_reader_fetch(call);
        if (chunk == NULL) return reads;
        evd_buffer_add_text(&entries, chunk->entries);
    }
    reads.entries = evd_buffer_text(&entries);
    if (report->flow != NULL && evd_text_equal(report->digest, evd_flow_digest(report->flow, arena)) &&
        evd_text_equal(report->flow->studies_digest, evd_flow_entries_digest(reads.entries, arena)))
        reads.outcome = evd_ok();
    return reads;
}
