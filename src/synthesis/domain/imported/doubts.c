#include "evidenced/synthesis/domain/imported/doubts.h"

#include "evidenced/base/buffer.h"
#include "evidenced/records/list.h"

#include <assert.h>

const struct evd_import_doubt *evd_import_doubt_find(const struct evd_analysis_plan *plan, struct evd_text id) {
    return EVD_LIST_FIND(plan->doubts, id, id);
}

void evd_import_doubts_confirm(struct evd_analysis_plan *plan, struct evd_texts ids, evd_uuid actor, int64_t now_ms,
                               struct evd_arena *arena) {
    assert(now_ms > 0);
    if (plan->doubts.count == 0) return;
    plan->doubts.items = evd_arena_copy(arena, plan->doubts.items, plan->doubts.count * sizeof *plan->doubts.items);
    for (struct evd_import_doubt *doubt = plan->doubts.items; doubt < plan->doubts.items + plan->doubts.count; doubt++)
        for (size_t i = 0; i < ids.count && evd_import_doubt_is_open(doubt); i++) {
            if (!evd_text_equal(doubt->id, ids.items[i])) continue;
            doubt->confirmed_by = actor;
            doubt->confirmed_at = now_ms;
        }
}

struct evd_text evd_import_doubt_text(const struct evd_import_doubt *doubt, struct evd_arena *arena) {
    struct evd_buffer out;
    evd_buffer_init(&out, arena, EVD_KIB);
    evd_buffer_add_text(&out, doubt->text);
    if (doubt->assumed.size_bytes > 0)
        evd_buffer_print(&out, " The import assumed “" EVD_TEXT_FMT "”.", EVD_TEXT_ARG(doubt->assumed));
    if (doubt->proposed.size_bytes > 0)
        evd_buffer_print(&out, " The file suggests “" EVD_TEXT_FMT "”.", EVD_TEXT_ARG(doubt->proposed));
    return evd_buffer_text(&out);
}
