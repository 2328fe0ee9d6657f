/* Imported studies that no duplicate search has compared with the others. Pure. */
#ifndef EVIDENCED_DOMAIN_UNSEARCHED_H
#define EVIDENCED_DOMAIN_UNSEARCHED_H

#include "evidenced/records/dictionary.h"

struct evd_unsearched {
    int64_t searched_at; /* when the latest successful search began; 0: never */
    int64_t all_count;   /* the studies that were added and not undone, searched or not */
    int64_t study_count; /* added by the imports that ended after `searched_at` */
    evd_uuid digest;     /* of those imports */
};

/** Count a search or an import into a zeroed struct: first the searches, then the imports in a stable order. */
void evd_unsearched_add(struct evd_unsearched *unsearched, const struct evd_operation *operation);

/** Then count each citation, in a stable order. A batch of studies is no operation, but counts like an import. */
void evd_unsearched_add_citation(struct evd_unsearched *unsearched, const struct evd_citation *citation);

/** Do the checks report it? Not for a project's only study. */
bool evd_unsearched_is_finding(const struct evd_unsearched *unsearched);

#endif
