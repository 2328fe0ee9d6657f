/*
 * Marks the papers that a retraction notice or an expression of concern names, whichever is imported first.
 *
 * A notice is stored with the secondary identities of the paper's DOI and PMID, which every import reads anyway.
 * In read: init, want, fetch both kinds of identities, add or remove notices, offer, read. In derive: apply.
 */
#ifndef EVIDENCED_WORKFLOW_NOTICE_MARKS_H
#define EVIDENCED_WORKFLOW_NOTICE_MARKS_H

#include "evidenced/workflow/identities.h"
#include "evidenced/workflow/secondary_identities.h"

struct evd_named_study {
    evd_uuid id;
    const struct evd_study *stored; /* NULL: this transaction adds it */
    struct evd_study_row marks;     /* the `retraction` and `concern` that notices give */
    unsigned withdrawn;             /* its fields that came from a removed notice */
    bool is_own;                    /* false: the notices name only a study that was merged into it */
    struct evd_named_study *next;
};

struct evd_notice_marks {
    struct evd_identities *identities;
    struct evd_secondary_identities *secondary;
    struct evd_uuid_map by_identifier, by_study, offered_dois;
    struct evd_named_identifier *identifiers;
    struct evd_named_study *studies; /* after reading */
};

/** Borrows both. The caller fetches and writes them. */
void evd_notice_marks_init(struct evd_notice_marks *marks, struct evd_identities *identities,
                           struct evd_secondary_identities *secondary);

/* Request the identities of one paper, or of those that a citation names. */
void evd_notice_marks_want_paper(struct evd_notice_marks *marks, struct evd_text doi, struct evd_text pmid);
void evd_notice_marks_want(struct evd_notice_marks *marks, const struct evd_citation *notice);

void evd_notice_marks_add(struct evd_notice_marks *marks, const struct evd_citation *notice);
void evd_notice_marks_remove(struct evd_notice_marks *marks, const struct evd_citation *notice);

/**
 * Make the `retraction` and `concern` of `listed` all that the server's list says about a wanted identifier. Nothing
 * changes if it said the same before, so a mark that an administrator has cleared stays cleared. With a `doi`, they
 * mark no study that has another.
 */
void evd_notice_marks_set_listed(struct evd_notice_marks *marks, const struct evd_study_row *paper, size_t field,
                                 const struct evd_study_row *listed);

/** The study has, or is about to get, the identifiers of `record`, whose identities of both kinds were fetched. */
void evd_notice_marks_offer(struct evd_notice_marks *marks, const struct evd_study_row *record, evd_uuid study);

/** List the studies, and fetch their identities. A DOI that several studies share names none of them. */
void evd_notice_marks_read(struct evd_notice_marks *marks);

/** Does a bulk lock keep this notice from marking a study? */
bool evd_notice_marks_is_blocked(const struct evd_notice_marks *marks, const struct evd_citation *notice);

/** Fill in the study's empty `retraction` and `concern`, unless it is locked. True if it changed. */
bool evd_notice_marks_apply(const struct evd_notice_marks *marks, struct evd_study *study);

/**
 * All of the above for one study that is about to get the identifiers of `record`: its `retraction` and `concern`, as
 * notices give them. Fetches.
 */
struct evd_study_row evd_notice_marks_for(struct evd_identities *identities, const struct evd_study_row *record,
                                          evd_uuid study);

#endif
