/* Claims: a reviewer's temporary hold on a slot of a study's form or profile (its scope). Pure. */
#ifndef EVIDENCED_DOMAIN_CLAIM_H
#define EVIDENCED_DOMAIN_CLAIM_H

#include "evidenced/base/arena.h"
#include "evidenced/records/dictionary.h"

enum { EVD_MINUTE_MS = 60000 };

/** The reviewer's stored claim on that scope, expired or not; NULL when there is none. */
const struct evd_claim *evd_claim_find(const struct evd_study *study, evd_uuid scope, evd_uuid reviewer);

/** Add a claim to a mutable copy of a study, replacing the one with the same scope and reviewer. */
void evd_claim_put(struct evd_study *study, const struct evd_claim *claim, struct evd_arena *arena);

/** Remove the claim, if there is one. */
void evd_claim_release(struct evd_study *study, evd_uuid scope, evd_uuid reviewer, struct evd_arena *arena);

/** Start a new lease and register the page (nil: none). At the page limit the oldest page is dropped. */
void evd_claim_renew(struct evd_claim *claim, evd_uuid page, int64_t now_ms, struct evd_arena *arena);

/** End the claim, unless `draft` (may be NULL) has content written within the lease: then it lasts as that does. */
void evd_claim_lapse(struct evd_study *study, const struct evd_claim *claim, const struct evd_session_draft *draft,
                     int64_t now_ms, struct evd_arena *arena);

/** The reviewer's skip of the study in this stage, or NULL. Borrowed from the study. */
const struct evd_stage_reviewer *evd_skip_find(const struct evd_study *study, evd_uuid stage, evd_uuid reviewer);

#endif
