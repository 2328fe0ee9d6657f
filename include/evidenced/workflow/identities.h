/*
 * The identity records that one transaction reads and changes. Every change to a study's bibliographic fields goes
 * through here: want, fetch, move, write.
 *
 * All holders of an identifier are in one record, so two commands that take it at once conflict and one runs again.
 */
#ifndef EVIDENCED_WORKFLOW_IDENTITIES_H
#define EVIDENCED_WORKFLOW_IDENTITIES_H

#include "evidenced/domain/references/study_match.h"
#include "evidenced/workflow/outcomes.h"

struct evd_identities {
    struct evd_call *call;
    struct evd_uuid_map by_id;
    struct evd_identity_entry *entries;
};

void evd_identities_init(struct evd_identities *identities, struct evd_call *call, size_t study_count);

/** Request the identities of a normalised row. */
void evd_identities_want(struct evd_identities *identities, const struct evd_study_row *row);

/** Request the identities of a study. NULL is fine. */
void evd_identities_want_study(struct evd_identities *identities, const struct evd_study *study);

/** Fetch what was requested, in at most two store calls. */
void evd_identities_fetch(struct evd_identities *identities);

/** A fetched identity as changed so far, with every holder listed. */
const struct evd_study_identity *evd_identities_get(const struct evd_identities *identities, evd_uuid id);

/** Load all fetched identities into a matcher. */
void evd_identities_load(const struct evd_identities *identities, struct evd_matcher *matcher);

/**
 * The holder that prevents `study` from taking its identifier in `field`: one that may be the same work, or any when
 * the identifier is at its limit. Nil when there is none, or when the study already holds the identifier.
 */
evd_uuid evd_identities_conflict(const struct evd_identities *identities, const struct evd_study *study, size_t field);

/**
 * Record that a study changes. `before` is NULL for a new study and `after` for a removed one. The identities of both
 * must have been fetched. All are rewritten even when nothing changes, so a match conflicts with a concurrent removal.
 */
void evd_identities_move(struct evd_identities *identities, const struct evd_study *before,
                         const struct evd_study *after);

/**
 * The first release recorded matches on the identity instead of in citations. Do the study's identities have one
 * that is not of `import`?
 */
bool evd_identities_has_other_match(const struct evd_identities *identities, const struct evd_study *study,
                                    evd_uuid import);

/** Drop those of `import`. */
void evd_identities_release_match(struct evd_identities *identities, const struct evd_study *study, evd_uuid import);

/** Write the changes. Call it once, in derive. */
void evd_identities_write(const struct evd_identities *identities);

#endif
