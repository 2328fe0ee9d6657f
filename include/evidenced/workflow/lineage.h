/* Reading what lasts of published gold. The functions fetch, and borrow no definition. */
#ifndef EVIDENCED_WORKFLOW_LINEAGE_H
#define EVIDENCED_WORKFLOW_LINEAGE_H

#include "evidenced/domain/identity/lineage.h"
#include "evidenced/workflow/answers.h"

/** The comparison that gold was published from, which decides the ids of its instances. False if a part is gone. */
bool evd_gold_comparison_read(struct evd_call *call, const struct evd_gold_snapshot *gold,
                              struct evd_comparison *ret_comparison);

/**
 * Of gold that 0.7.0 or earlier published, as far as its records allow. Its names are still open.
 *
 * is_exact    find out who typed each name, and when. Otherwise only a renamed arm makes it read the reviewers' answers
 */
struct evd_lineage evd_old_lineage_read(struct evd_call *call, const struct evd_gold_snapshot *gold,
                                        const struct evd_answers *answers, const struct evd_definition *definition,
                                        bool is_exact);

/** Of the last publication up to `latest`, which may be NULL or a retraction. */
struct evd_lineage evd_lineage_read(struct evd_call *call, const struct evd_gold_snapshot *latest);

#endif
