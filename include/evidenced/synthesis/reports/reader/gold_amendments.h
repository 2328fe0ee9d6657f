/* What the reviewers have changed since a study's gold was published. Read from history alone; fetches. */
#ifndef EVIDENCED_SYNTHESIS_REPORTS_READER_GOLD_AMENDMENTS_H
#define EVIDENCED_SYNTHESIS_REPORTS_READER_GOLD_AMENDMENTS_H

#include "evidenced/synthesis/domain/identity/gold.h"
#include "evidenced/synthesis/domain/results/waiting.h"
#include "evidenced/workflow/gold_state.h"

/** Wants the first records of the comparison that the gold came from. */
void evd_gold_sources_want(struct evd_call *call, const struct evd_gold_snapshot *gold);

/** Name the small records that evd_gold_waiting_read needs, so that one fetch serves many studies. */
void evd_gold_waiting_want(struct evd_call *call, const struct evd_gold_subject *subject,
                           const struct evd_gold_trust *trust);

/**
 * Mark what each reviewer's changes affect. Reads in a scope of its own, so the caller must hold no definition.
 *
 * subject   with its revisions
 * trust     has `versions`
 *
 * False if the effect of the changes is unknown, so that everything waits.
 */
bool evd_gold_waiting_read(struct evd_call *call, const struct evd_gold_subject *subject,
                           const struct evd_gold_trust *trust, const struct evd_study_naming *naming,
                           struct evd_waiting *waiting);

#endif
