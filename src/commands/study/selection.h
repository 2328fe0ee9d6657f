/* One page of the studies that match a filter, in the order of a sort key or of a search. */
#ifndef EVIDENCED_SRC_COMMANDS_STUDY_SELECTION_H
#define EVIDENCED_SRC_COMMANDS_STUDY_SELECTION_H

#include "commands/search/search.h"
#include "commands/study/filter.h"
#include "evidenced/domain/search/query.h"

extern const struct evd_parameter evd_parameter_sort, evd_parameter_descending, evd_parameter_query;

#define EVD_SELECTION_PARAMETERS                                                                                       \
    EVD_FILTER_PARAMETERS, &evd_parameter_sort, &evd_parameter_descending, &evd_parameter_query

struct evd_selection {
    struct evd_outcome refusal; /* unless it is OK, the rest is empty */
    const struct evd_study **studies;
    size_t count;
    struct evd_text next;
    bool indexing;  /* some matches may be missing */
    bool has_total; /* on the first page of a request with `query` */
    int64_t total;
    struct evd_texts warnings;            /* about the total */
    const struct evd_search_query *query; /* NULL: none */
};

/* What `query` selects: the studies that match the tree, and those whose identifier, title or reference it is. */
struct evd_text_filter {
    bool is_given;                       /* if not, every study */
    const struct evd_search_query *tree; /* NULL if it names studies but is no valid query */
    struct evd_uuids identified;
    struct evd_text text;
    const struct evd_search_query *candidates; /* the studies whose title or reference it may be; NULL: none */
    bool is_pasted;                            /* some of these are named by title, and do not match the tree */
    bool has_unread_candidates;
};

/** Malformed for a syntax error. Fetches. */
struct evd_outcome evd_text_filter_read(struct evd_call *call, struct evd_text_filter *ret_filter);

/** Tests the study itself, so that an index that lags cannot leave it out. */
bool evd_text_filter_matches(const struct evd_text_filter *filter, const struct evd_study *study,
                             struct evd_arena *scratch);

/** Does the request have one of these parameters, or `stage` without `state`? */
bool evd_selection_is_wanted(const struct evd_call *call);

/** For a command's parse. */
struct evd_outcome evd_selection_check(struct evd_call *call);

/** Fetches. */
struct evd_selection evd_selection_read(struct evd_call *call, const struct evd_workflow *workflow);

#endif
