/*
 * Records that a search or an import joined automatically, and that today's rules would keep apart. They are found by
 * applying the rules again, so nothing has to be recorded when a rule changes or a study is corrected.
 */
#ifndef EVIDENCED_WORKFLOW_DOUBTFUL_MERGES_H
#define EVIDENCED_WORKFLOW_DOUBTFUL_MERGES_H

#include "evidenced/runtime/reader.h"

struct evd_doubtful_merge {
    evd_uuid id;    /* of the merge's event, or of the citation */
    evd_uuid study; /* the study in the review that holds the record */
    evd_uuid alias; /* the study to split off; nil for a match at import */
    struct evd_study_row kept, hidden;
};

/* Zero at the start. The walk visits the merged studies, then the citations. */
struct evd_merge_walk {
    bool is_at_citations, is_done;
    evd_uuid after_event, after_id;
};

struct evd_doubtful_merges {
    struct evd_doubtful_merge *items; /* in the attempt's arena */
    size_t count;
    struct evd_merge_walk next;
};

/** Fetch one page of the walk. Omits approved merges and removed studies, so it may be empty before the end. */
struct evd_doubtful_merges evd_doubtful_merges_read(struct evd_call *call, struct evd_merge_walk walk);

/** The doubtful matches among citations that the caller has read. Fetches; `next` is not set. */
struct evd_doubtful_merges evd_doubtful_matches_read(struct evd_call *call, const struct evd_citation *const *citations,
                                                     size_t count);

#endif
