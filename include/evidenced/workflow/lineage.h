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
 * How a new comparison of these session versions lines up their arms. `gold_id` names the task's gold, or is nil.
 * Controls line up unless that gold was made without the rule: its ids would move, and its queries and corrections
 * with them. NULL before the activation, because the last release would compare the gold again by names.
 */
struct evd_arm_lineup *evd_arm_lineup_read(struct evd_call *call, evd_uuid gold_id, struct evd_uuids inputs);

/**
 * The lineage of the newest gold with answers, going back from `latest`, which may be a retraction. Empty if there is
 * none, or `latest` is NULL.
 */
struct evd_lineage evd_lineage_read(struct evd_call *call, const struct evd_gold_snapshot *latest);

#endif
