/*
 * Which arm of gold without stored instances continues which, judged by their numbers. Such gold is matched again on
 * each read, so it keeps the rule that gave its totals. Pure. Last needed by 0.7.0.
 */
#ifndef MIGRATIONS_READERS_OLD_ARMS_H
#define MIGRATIONS_READERS_OLD_ARMS_H

#include "evidenced/domain/identity/lineage.h"

/** Fills in the `results` of the arms of this gold's lineage. */
void evd_old_arms_add_results(struct evd_lineage *lineage, const struct evd_published_gold *gold,
                              struct evd_arena *arena);

/** Have two arms the same role, and more than half of their numbers in common? */
bool evd_old_arms_are_alike(const struct evd_instance_facts *a, const struct evd_instance_facts *b);

/** For an arm that was deleted and entered again under another name. NULL unless exactly one free arm is like it. */
const struct evd_gold_instance *evd_old_arm_only_like(const struct evd_instance_facts *arm,
                                                      const struct evd_lineage *previous, const bool *is_taken);

#endif
