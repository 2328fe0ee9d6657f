#include "export/stream/coverage.h"

#include "evidenced/domain/studies/external.h"

enum { GAPS = 1000 };

struct evd_coverage_gaps evd_coverage_gaps_read(struct evd_call *call) {
    struct evd_coverage_gaps gaps = {EVD_NEW_ARRAY(evd_call_arena(call), struct evd_coverage_gap, GAPS), 0};
    const struct evd_stage *const *stages;
    const struct evd_ownership *const *adopted;
    const struct evd_external_write *const *overflows;
    size_t count;
    evd_reader_fetch(call);
    evd_reader_scan(call, &(struct evd_scan){.index = EVD_INDEX_stages, .limit = EVD_LIMIT_PAGE}, &stages, &count);
    for (size_t i = 0; i < count; i++)
        if (stages[i]->source.value == EVD_SOURCE_EXTERNAL || stages[i]->is_being_adopted)
            gaps.items[gaps.count++] =
                (struct evd_coverage_gap){.kind = evd_name_of(EVD_GAP_NOT_ADOPTED), .stage = stages[i]->base.id};
    evd_reader_scan(call, &(struct evd_scan){.index = EVD_INDEX_ownership, .limit = EVD_ADOPTED_STAGES}, &adopted,
                    &count);
    for (size_t i = 0; i < count; i++)
        gaps.items[gaps.count++] = (struct evd_coverage_gap){.kind = evd_name_of(EVD_GAP_BEFORE_ADOPTION),
                                                             .stage = adopted[i]->base.id,
                                                             .until = adopted[i]->base.stamp};
    if (gaps.count == 0) return (struct evd_coverage_gaps){0};
    evd_reader_scan(call, &(struct evd_scan){.index = EVD_INDEX_capture_gaps, .limit = GAPS - gaps.count}, &overflows,
                    &count);
    for (size_t i = 0; i < count; i++)
        gaps.items[gaps.count++] = *overflows[i]->gap;
    return gaps;
}
