#include "evidenced/synthesis/domain/checks/left_out.h"

#include "evidenced/records/list.h"

#include <assert.h>

void evd_left_out_hold(struct evd_checks *checks, struct evd_held_case held) {
    assert(held.results.count > 0);
    held.observed.detail = evd_text_copy(checks->arena, held.observed.detail);
    held.results.items = EVD_ARRAY_COPY(checks->arena, held.results.items, held.results.count, 0);
    *EVD_LIST_APPEND(checks->arena, checks->held) = held;
}

static bool are_all_in(const struct evd_uuid_map *set, struct evd_uuids ids) {
    for (size_t i = 0; i < ids.count; i++)
        if (evd_uuid_map_get(set, ids.items[i]) == NULL) return false;
    return true;
}

void evd_left_out_finish(struct evd_checks *checks) {
    struct evd_uuid_map reported;
    evd_uuid_map_init(&reported, checks->scratch, checks->reported_results.count + 1);
    for (size_t i = 0; i < checks->reported_results.count; i++)
        (void)evd_uuid_map_add(&reported, checks->reported_results.items[i]);
    for (size_t i = 0; i < checks->held.count; i++)
        if (!are_all_in(&reported, checks->held.items[i].results))
            evd_checklist_add(checks->checklist, checks->held.items[i].observed);
}
