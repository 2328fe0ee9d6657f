#include "evidenced/synthesis/domain/identity/exclusions.h"

#include "evidenced/base/buffer.h"
#include "evidenced/records/list.h"

#include <assert.h>

struct evd_uuids evd_plan_excluded(const struct evd_analysis_plan *plan, struct evd_arena *arena) {
    struct evd_uuids ids = {0};
    for (size_t i = 0; i < plan->analyses.count; i++) {
        const struct evd_analysis_definition *definition = plan->analyses.items[i].definition;
        for (size_t at = 0; at < definition->exclusions.count; at++)
            *EVD_LIST_APPEND(arena, ids) = definition->exclusions.items[at].study;
    }
    return ids;
}

struct evd_moved_exclusions evd_moved_exclusions_of(const struct evd_analysis_plan *plan, struct evd_uuids studies,
                                                    struct evd_arena *arena) {
    struct evd_moved_exclusion *moved = NULL;
    size_t count = 0, next = 0;
    for (size_t i = 0; i < plan->analyses.count; i++) {
        const struct evd_analysis *analysis = &plan->analyses.items[i];
        assert(next + analysis->definition->exclusions.count <= studies.count);
        for (size_t at = 0; at < analysis->definition->exclusions.count; at++) {
            const struct evd_moved_exclusion each = {.analysis = analysis->id,
                                                     .report = analysis->definition->exclusions.items[at].study,
                                                     .study = studies.items[next++]};
            if (!evd_uuid_equal(each.report, each.study)) *EVD_ARRAY_APPEND(arena, moved, count) = each;
        }
    }
    return (struct evd_moved_exclusions){moved, count};
}

evd_uuid evd_excluded_study(struct evd_moved_exclusions moved, evd_uuid analysis, evd_uuid report) {
    for (size_t i = 0; i < moved.count; i++)
        if (evd_uuid_equal(moved.items[i].analysis, analysis) && evd_uuid_equal(moved.items[i].report, report))
            return moved.items[i].study;
    return report;
}

struct evd_uuid_map evd_exclusions_by_study(const struct evd_analysis *analysis, struct evd_moved_exclusions moved,
                                            struct evd_arena *arena) {
    const struct evd_analysis_definition *definition = analysis->definition;
    struct evd_uuid_map by_study;
    evd_uuid_map_init(&by_study, arena, definition->exclusions.count + 1);
    for (size_t i = 0; i < definition->exclusions.count; i++) {
        const struct evd_analysis_exclusion *stored = &definition->exclusions.items[i];
        const evd_uuid study = evd_excluded_study(moved, analysis->id, stored->study);
        struct evd_study_exclusion *exclusion = evd_uuid_map_get(&by_study, study);
        if (exclusion == NULL) {
            exclusion = EVD_NEW(arena, struct evd_study_exclusion);
            exclusion->reason = stored->reason;
            evd_uuid_map_put(&by_study, study, exclusion);
        }
        if (evd_uuid_equal(study, stored->study)) {
            exclusion->reason = stored->reason;
            exclusion->is_own = true;
        } else {
            EVD_LIST_PUT(arena, exclusion->reports, NULL, &stored->study);
        }
    }
    return by_study;
}
