/*
 * The secondary identities that one transaction reads and adds to: want, fetch, read_holders, add, write.
 *
 * A holder counts only while its citation and study exist, so undo, correction and bulk update need not change it.
 */
#ifndef EVIDENCED_WORKFLOW_SECONDARY_IDENTITIES_H
#define EVIDENCED_WORKFLOW_SECONDARY_IDENTITIES_H

#include "evidenced/domain/references/study_match.h"
#include "evidenced/workflow/outcomes.h"

struct evd_secondary_identities {
    struct evd_call *call;
    struct evd_uuid_map by_id;
    struct evd_secondary_entry *entries;
    bool has_notices; /* false: no entry has any */
};

void evd_secondary_identities_init(struct evd_secondary_identities *identities, struct evd_call *call, size_t count);

/** Request one by the key of its identifier. Nil is fine. */
void evd_secondary_identities_want(struct evd_secondary_identities *identities, evd_uuid id);

/** After the fetch of what was requested: read the holders, and drop those that no longer count. */
void evd_secondary_identities_read_holders(struct evd_secondary_identities *identities);

/** A requested identity with the holders that count. */
const struct evd_secondary_identity *evd_secondary_identities_get(const struct evd_secondary_identities *identities,
                                                                  evd_uuid id);

void evd_secondary_identities_load(const struct evd_secondary_identities *identities, struct evd_matcher *matcher);

/** Add a holder to a requested identity. At the limit the oldest is forgotten. */
void evd_secondary_identities_add(struct evd_secondary_identities *identities, evd_uuid id,
                                  struct evd_secondary_holder holder);

/** Likewise for a notice. */
void evd_secondary_identities_add_notice(struct evd_secondary_identities *identities, evd_uuid id,
                                         struct evd_paper_notice notice);

void evd_secondary_identities_remove_notices(struct evd_secondary_identities *identities, evd_uuid id,
                                             evd_uuid citation);

/** Write the changes. Call it once, in derive. */
void evd_secondary_identities_write(const struct evd_secondary_identities *identities);

/** The key of the study's DOI in normal form, when the stored one is damaged; otherwise nil. */
evd_uuid evd_repaired_doi_id(struct evd_call *call, const struct evd_study *study);

#endif
