/*
 * Reads the lineage of published gold: the keys and outcome ids that its instances keep from one publication to the
 * next (domain/identity/lineage.h). The functions fetch from the store, and borrow no cached definition.
 */
#ifndef EVIDENCED_WORKFLOW_LINEAGE_H
#define EVIDENCED_WORKFLOW_LINEAGE_H

#include "evidenced/domain/identity/lineage.h"
#include "evidenced/workflow/answers.h"

/**
 * Rebuild the comparison of reviewers' answers that this gold was published from. It tells which reviewer's instance
 * became which instance of the gold. False if a record that it needs is missing.
 */
bool evd_gold_comparison_read(struct evd_call *call, const struct evd_gold_snapshot *gold,
                              struct evd_comparison *ret_comparison);

/**
 * The lineage of the newest gold with answers, going back from `latest`, which may be a retraction. Empty if there is
 * none, or `latest` is NULL.
 */
struct evd_lineage evd_lineage_read(struct evd_call *call, const struct evd_gold_snapshot *latest);

#endif
