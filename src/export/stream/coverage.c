#include "export/stream/coverage.h"

#include "evidenced/domain/studies/external.h"
#include "evidenced/records/list.h"

enum { LISTED_OVERFLOWS = 1000 }; /* there can be one for each study */

struct evd_coverage_gaps evd_coverage_gaps_read(struct evd_call *call) {
    struct evd_arena *arena = evd_call_arena(call);
    struct evd_coverage_gaps gaps = {0};
    const struct evd_stage *const *stages;
    const struct evd_ownership *const *adopted;
    const struct evd_external_write *const *overflows;
    evd_reader_fetch(call);
    size_t count =
        evd_reader_scan_all(call, (struct evd_scan){.index = EVD_INDEX_stages, .limit = EVD_LIMIT_PAGE}, &stages);
    for (size_t i = 0; i < count; i++)
        if (stages[i]->source.value == EVD_SOURCE_EXTERNAL || stages[i]->is_being_adopted)
            *EVD_LIST_APPEND(arena, gaps) =
                (struct evd_coverage_gap){.kind = evd_name_of(EVD_GAP_NOT_ADOPTED), .stage = stages[i]->base.id};
    count =
        evd_reader_scan_all(call, (struct evd_scan){.index = EVD_INDEX_ownership, .limit = EVD_LIMIT_PAGE}, &adopted);
    for (size_t i = 0; i < count; i++)
        *EVD_LIST_APPEND(arena, gaps) = (struct evd_coverage_gap){.kind = evd_name_of(EVD_GAP_BEFORE_ADOPTION),
                                                                  .stage = adopted[i]->base.id,
                                                                  .until = adopted[i]->base.stamp};
    if (gaps.count == 0) return gaps;
    evd_reader_scan(call, &(struct evd_scan){.index = EVD_INDEX_capture_gaps, .limit = LISTED_OVERFLOWS}, &overflows,
                    &count);
    for (size_t i = 0; i < count; i++)
        *EVD_LIST_APPEND(arena, gaps) = *overflows[i]->gap;
    return gaps;
}
