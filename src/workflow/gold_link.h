/* The chain of a study's publications, which lineage.c and the reader of old lineage follow. */
#ifndef EVIDENCED_SRC_WORKFLOW_GOLD_LINK_H
#define EVIDENCED_SRC_WORKFLOW_GOLD_LINK_H

#include "evidenced/workflow/lineage.h"

/* One gold snapshot with its answers: a link in the chain of a study's publications. */
struct evd_gold_link {
    const struct evd_gold_snapshot *snapshot;
    const struct evd_pin_map *map;
    struct evd_published_gold gold;
    evd_stamp arms_named; /* when an arm's name was last written */
};

/** Borrows its arguments. */
struct evd_gold_link evd_gold_link_of(const struct evd_gold_snapshot *snapshot, const struct evd_answers *stored,
                                      const struct evd_definition *definition, struct evd_arena *arena);

/** Reads a snapshot's answers and form version. False if any are missing or damaged. */
bool evd_gold_link_read(struct evd_call *call, const struct evd_gold_snapshot *snapshot,
                        struct evd_gold_link *ret_link);

/**
 * Going back from `snapshot` (may be NULL), finds the first that has answers, and that either stores its instances or
 * is older than `before`.
 */
const struct evd_gold_snapshot *evd_gold_find_earlier(struct evd_call *call, const struct evd_gold_snapshot *snapshot,
                                                      evd_stamp before);

/** Like evd_old_lineage_read, for gold whose answers are read. */
struct evd_lineage evd_old_lineage_infer(struct evd_call *call, struct evd_gold_link last, bool is_exact);

#endif
