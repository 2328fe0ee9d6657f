#include "evidenced/domain/reconciliation/correction.h"

#include "evidenced/base/arena.h"

#include <assert.h>
#include <stdlib.h>

static int by_context(const void *left, const void *right) {
    const struct evd_gold_correction *a = left, *b = right;
    return evd_uuid_compare(a->context, b->context);
}

evd_uuid evd_gold_explained_in(const struct evd_gold_snapshot *gold, evd_uuid context) {
    if (gold->corrections.count == 0) return evd_uuid_nil();
    const struct evd_gold_correction wanted = {.context = context};
    const struct evd_gold_correction *found =
        bsearch(&wanted, gold->corrections.items, gold->corrections.count, sizeof wanted, by_context);
    return found == NULL ? evd_uuid_nil() : found->snapshot;
}

void evd_gold_explain(struct evd_gold_snapshot *snapshot, const struct evd_gold_snapshot *previous,
                      const struct evd_published_answer *answers, size_t count, struct evd_arena *arena) {
    assert(!evd_uuid_is_nil(snapshot->base.id) && snapshot->corrections.count == 0);
    struct evd_gold_correction *found = EVD_NEW_ARRAY(arena, struct evd_gold_correction, count);
    size_t found_count = 0;
    for (size_t i = 0; i < count; i++) {
        evd_uuid source = evd_uuid_nil();
        if (previous != NULL && !answers[i].is_changed) source = evd_gold_explained_in(previous, answers[i].context);
        if (evd_uuid_is_nil(source) && snapshot->reason.size_bytes > 0 &&
            (answers[i].is_changed || answers[i].overrules))
            source = snapshot->base.id;
        if (!evd_uuid_is_nil(source))
            found[found_count++] = (struct evd_gold_correction){.context = answers[i].context, .snapshot = source};
    }
    if (found_count == 0) return;
    qsort(found, found_count, sizeof *found, by_context);
    snapshot->corrections.items = found;
    snapshot->corrections.count = found_count;
}
