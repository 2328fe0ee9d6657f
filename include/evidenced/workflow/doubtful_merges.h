/*
 * Finds doubtful merges: records that a duplicate search or an import joined automatically, but that the current rules
 * would keep apart. They are found by applying the rules again, so nothing has to be stored when a rule changes or a
 * study is corrected.
 */
#ifndef EVIDENCED_WORKFLOW_DOUBTFUL_MERGES_H
#define EVIDENCED_WORKFLOW_DOUBTFUL_MERGES_H

#include "evidenced/runtime/reader.h"

struct evd_doubtful_merge {
    evd_uuid id;    /* of the merge's event, or of the citation */
    evd_uuid study; /* the study that the record is now part of */
    evd_uuid alias; /* the study to split off; nil for a match at import */
    struct evd_study_row kept, hidden;
};

/* The position in a walk over all merged studies, and then all citations. Starts zeroed. */
struct evd_merge_walk {
    bool is_at_citations, is_done;
    evd_uuid after_event, after_id;
};

struct evd_doubtful_merges {
    struct evd_doubtful_merge *items; /* in the attempt's arena */
    size_t count;
    struct evd_merge_walk next;
};

/**
 * Fetch the next page of doubtful merges. Approved merges and removed studies are left out, so a page may be empty
 * although the walk is not done.
 */
struct evd_doubtful_merges evd_doubtful_merges_read(struct evd_call *call, struct evd_merge_walk walk);

/**
 * Which of these citations did an import match to a study with which they share only a DOI? Reads from the store. The
 * result's `next` is not set. `copy` is the evd_copy_walk_id of their walk, or nil.
 */
struct evd_doubtful_merges evd_doubtful_matches_read(struct evd_call *call, const struct evd_citation *const *citations,
                                                     size_t count, evd_uuid copy);

#endif
