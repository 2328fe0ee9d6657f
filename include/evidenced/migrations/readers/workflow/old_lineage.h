/* The lineage of gold that stores none, inferred from the publications before it. Fetches from the store. */
#ifndef EVIDENCED_MIGRATIONS_READERS_WORKFLOW_OLD_LINEAGE_H
#define EVIDENCED_MIGRATIONS_READERS_WORKFLOW_OLD_LINEAGE_H

#include "evidenced/workflow/lineage.h"

/**
 * Infer the lineage of gold that 0.7.0 or earlier published, which stored none. Its typed names have no outcome ids
 * yet: call evd_lineage_identify.
 *
 * With `is_exact`, it reads the reviewers' answers to find out who typed each name, and when. Otherwise it reads them
 * only if an arm may have been renamed.
 */
struct evd_lineage evd_old_lineage_read(struct evd_call *call, const struct evd_gold_snapshot *gold,
                                        const struct evd_answers *answers, const struct evd_definition *definition,
                                        bool is_exact);

#endif
