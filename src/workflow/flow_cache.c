#include "evidenced/workflow/flow_cache.h"

#include "evidenced/base/array.h"
#include "evidenced/base/buffer.h"
#include "evidenced/base/limits.h"
#include "evidenced/records/bson.h"
#include "evidenced/runtime/result_cache.h"
#include "evidenced/workflow/flow_profiles.h"

#include <assert.h>

/* The start of a cached flow. It is followed by the flow's entries, and then by the flow as BSON. */
struct header {
    int64_t previous_end_ms;
    size_t entries_bytes, keys_bytes;
};

static struct evd_text part_of(const struct evd_argument *argument) {
    return argument->count == 0 ? EVD_TEXT("") : evd_uuid_part(&argument->id);
}

evd_uuid evd_flow_cache_id(const struct evd_call *call, const char *kind, struct evd_text inputs) {
    const struct evd_argument screening = evd_call_argument(call, &evd_parameter_screening),
                              eligibility = evd_call_argument(call, &evd_parameter_eligibility),
                              previous = evd_call_argument(call, &evd_parameter_previous);
    const struct evd_text parts[] = {part_of(&screening), part_of(&eligibility), part_of(&previous), inputs};
    return evd_uuid_derive(kind, parts, EVD_COUNT_OF(parts));
}

static evd_uuid id_of(const struct evd_call *call, struct evd_flow_time time) {
    return evd_flow_cache_id(call, "countedFlow", (struct evd_text){(const char *)&time, sizeof time});
}

void evd_flow_cache_put(struct evd_call *call, struct evd_flow_time time, const struct evd_flow_reads *counted,
                        struct evd_arena *scratch) {
    assert(counted->outcome.code == EVD_OK && counted->report == NULL);
    if (evd_call_revision(call) == 0 || counted->entries.size_bytes > EVD_LIMIT_RESULT_CACHE_BYTES) return;
    const struct header header = {.previous_end_ms = counted->previous_end_ms,
                                  .entries_bytes = counted->entries.size_bytes,
                                  .keys_bytes = counted->flow->warnings.count * sizeof *counted->flow->warning_keys};
    const struct evd_image flow = evd_bson_encode(&evd_type_flow, counted->flow, scratch);
    struct evd_buffer packed;
    evd_buffer_init(&packed, scratch, sizeof header + header.entries_bytes + flow.size_bytes);
    evd_buffer_add(&packed, &header, sizeof header);
    evd_buffer_add_text(&packed, counted->entries);
    if (header.keys_bytes > 0) evd_buffer_add(&packed, counted->flow->warning_keys, header.keys_bytes);
    evd_buffer_add(&packed, flow.bson, flow.size_bytes);
    evd_result_cache_put_current(call, id_of(call, time), evd_buffer_text(&packed));
}

bool evd_flow_cache_get(struct evd_call *call, struct evd_flow_time time, struct evd_arena *arena,
                        struct evd_flow_reads *ret_reads) {
    const struct evd_text packed = evd_result_cache_get_current(call, id_of(call, time), arena);
    struct header header;
    if (packed.size_bytes == 0) return false;
    memcpy(&header, packed.bytes, sizeof header);
    const size_t keys_at = sizeof header + header.entries_bytes, flow_at = keys_at + header.keys_bytes;
    assert(flow_at < packed.size_bytes);
    struct evd_flow *flow = EVD_NEW(arena, struct evd_flow);
    enum evd_decoded decoded = evd_bson_decode(&evd_type_flow, (const uint8_t *)packed.bytes + flow_at,
                                               packed.size_bytes - flow_at, arena, flow);
    if (decoded != EVD_DECODED) return false;
    if (header.keys_bytes > 0) flow->warning_keys = evd_arena_copy(arena, packed.bytes + keys_at, header.keys_bytes);
    *ret_reads = (struct evd_flow_reads){.flow = flow,
                                         .entries = {packed.bytes + sizeof header, header.entries_bytes},
                                         .previous_end_ms = header.previous_end_ms};
    return true;
}
