#include "evidenced/synthesis/domain/identity/exclusions.h"

#include "evidenced/base/buffer.h"
#include "evidenced/records/list.h"

#include <assert.h>

struct evd_uuids evd_plan_excluded(const struct evd_analysis_plan *plan, struct evd_arena *arena) {
    struct evd_buffer ids;
    evd_buffer_init(&ids, arena, sizeof(evd_uuid));
    for (size_t i = 0; i < plan->analyses.count; i++) {
        const struct evd_analysis_definition *definition = plan->analyses.items[i].definition;
        for (size_t at = 0; at < definition->exclusions.count; at++)
            evd_buffer_add(&ids, &definition->exclusions.items[at].study, sizeof(evd_uuid));
    }
    return (struct evd_uuids){(evd_uuid *)ids.bytes, ids.size_bytes / sizeof(evd_uuid)};
}

/* A study that has an exclusion of its own keeps that one. */
static void move(const struct evd_analysis *analysis, const evd_uuid *studies, struct evd_buffer *doubts) {
    struct evd_analysis_definition *definition = analysis->definition;
    const struct evd_analysis_exclusion *stored = definition->exclusions.items;
    const size_t count = definition->exclusions.count;
    struct evd_uuid_map excluded;
    evd_uuid_map_init(&excluded, doubts->arena, count + 1);
    for (size_t i = 0; i < count; i++)
        if (evd_uuid_equal(stored[i].study, studies[i])) evd_uuid_map_put(&excluded, studies[i], definition);
    definition->exclusions.items = EVD_NEW_ARRAY(doubts->arena, struct evd_analysis_exclusion, count);
    definition->exclusions.count = 0;
    for (size_t i = 0; i < count; i++) {
        if (!evd_uuid_equal(stored[i].study, studies[i])) {
            if (evd_uuid_map_get(&excluded, studies[i]) != NULL) continue;
            evd_uuid_map_put(&excluded, studies[i], definition);
            const struct evd_doubtful_name doubt = {.analysis = analysis->id, .study = studies[i]};
            evd_buffer_add(doubts, &doubt, sizeof doubt);
        }
        struct evd_analysis_exclusion *kept = &definition->exclusions.items[definition->exclusions.count++];
        *kept = stored[i];
        kept->study = studies[i];
    }
}

void evd_plan_move_exclusions(struct evd_analysis_plan *plan, struct evd_uuids studies,
                              struct evd_doubtful_names *doubts, struct evd_arena *arena) {
    struct evd_buffer all;
    size_t first = 0;
    evd_buffer_init(&all, arena, (doubts->count + 1) * sizeof *doubts->items);
    if (doubts->count > 0) evd_buffer_add(&all, doubts->items, doubts->count * sizeof *doubts->items);
    for (size_t i = 0; i < plan->analyses.count; i++) {
        const size_t count = plan->analyses.items[i].definition->exclusions.count;
        assert(first + count <= studies.count);
        if (count > 0) move(&plan->analyses.items[i], studies.items + first, &all);
        first += count;
    }
    *doubts = (struct evd_doubtful_names){(const struct evd_doubtful_name *)all.bytes,
                                          all.size_bytes / sizeof *doubts->items};
}

static const struct evd_analysis_exclusion *exclusion_of(const struct evd_analysis_definition *definition,
                                                         evd_uuid study) {
    for (size_t i = 0; i < definition->exclusions.count; i++)
        if (evd_uuid_equal(definition->exclusions.items[i].study, study)) return &definition->exclusions.items[i];
    return NULL;
}

void evd_definition_restore_exclusions(struct evd_analysis_definition *next,
                                       const struct evd_analysis_definition *stored, struct evd_uuids studies,
                                       struct evd_arena *arena) {
    const struct evd_analysis_definition sent = *next;
    assert(studies.count == stored->exclusions.count);
    for (size_t i = 0; i < studies.count; i++) {
        const evd_uuid report = stored->exclusions.items[i].study, study = studies.items[i];
        const struct evd_analysis_exclusion *moved = evd_uuid_equal(report, study) ? NULL : exclusion_of(&sent, study);
        if (moved == NULL || exclusion_of(next, report) != NULL) continue;
        const struct evd_analysis_exclusion own = {.study = report, .reason = moved->reason};
        const struct evd_analysis_exclusion *replaced =
            exclusion_of(stored, study) == NULL ? exclusion_of(next, study) : NULL;
        EVD_LIST_PUT(arena, next->exclusions, replaced, &own);
    }
}
