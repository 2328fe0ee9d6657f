/* What the search shares with the list of studies. */
#ifndef EVIDENCED_SRC_COMMANDS_SEARCH_SEARCH_H
#define EVIDENCED_SRC_COMMANDS_SEARCH_SEARCH_H

#include "evidenced/runtime/call.h"
#include "evidenced/runtime/parameter.h"
#include "evidenced/workflow/study_feed.h"

struct evd_found_studies {
    struct evd_uuids ids; /* at most the page's limit; a study may be removed or missing */
    struct evd_text next; /* bytes NULL: this is the last page */
    size_t by_identifier; /* how many of the first ids */
};

/** The studies with this id, custom id, DOI, PMID or OpenAlex id, sorted. One may be removed or missing. Fetches. */
struct evd_uuids evd_search_identifiers_read(struct evd_call *call, struct evd_text text);

#endif
