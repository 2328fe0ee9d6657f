/* Needed for gold of releases up to 0.7.0. */
#include "evidenced/migrations/readers/workflow/old_lineage.h"

#include "workflow/gold_link.h"

/* How many earlier gold snapshots of one study have their answers read. */
enum { MOST_RENAMINGS = 8 };

struct evd_lineage evd_old_lineage_infer(struct evd_call *call, struct evd_gold_link last, bool is_exact) {
    struct evd_arena *arena = evd_call_arena(call);
    struct evd_gold_link chain[MOST_RENAMINGS + 1] = {last};
    size_t count = 1;
    while (count <= MOST_RENAMINGS && chain[count - 1].gold.is_old) {
        const struct evd_gold_snapshot *earlier;
        EVD_WANT(call, GOLD_SNAPSHOT, chain[count - 1].snapshot->previous, &earlier);
        evd_reader_fetch(call);
        earlier = evd_gold_find_earlier(call, earlier, chain[count - 1].arms_named);
        if (earlier == NULL || !evd_gold_link_read(call, earlier, &chain[count])) break;
        count++;
    }
    is_exact |= count > 1;
    struct evd_lineage lineage = {0};
    while (count > 0) {
        struct evd_gold_link *link = &chain[--count];
        struct evd_comparison comparison;
        link->gold.needs_results = is_exact;
        if (link->gold.is_old && is_exact && evd_gold_comparison_read(call, link->snapshot, &comparison))
            link->gold.comparison = &comparison;
        lineage = link->gold.is_old ? evd_lineage_next(&link->gold, &lineage, arena)
                                    : evd_lineage_stored(&link->gold, link->map, arena);
        link->gold.comparison = NULL;
    }
    return lineage;
}

struct evd_lineage evd_old_lineage_read(struct evd_call *call, const struct evd_gold_snapshot *gold,
                                        const struct evd_answers *answers, const struct evd_definition *definition,
                                        bool is_exact) {
    return evd_old_lineage_infer(call, evd_gold_link_of(gold, answers, definition, evd_call_arena(call)), is_exact);
}
