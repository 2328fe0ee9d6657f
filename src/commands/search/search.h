/* The search, for lists that take `q`. */
#ifndef EVIDENCED_SRC_COMMANDS_SEARCH_SEARCH_H
#define EVIDENCED_SRC_COMMANDS_SEARCH_SEARCH_H

#include "evidenced/runtime/call.h"
#include "evidenced/runtime/parameter.h"

extern const struct evd_parameter evd_parameter_search;

struct evd_found_studies {
    struct evd_uuids ids; /* at most the page's limit; a study may be removed or missing */
    struct evd_text next; /* bytes NULL: this is the last page */
    bool indexing;        /* some matches may be missing */
};

/** Is the request's cursor one that a search gave? */
struct evd_outcome evd_search_check(struct evd_call *call);

/** The page of matches that the request asks for. Fetches. */
struct evd_found_studies evd_search_read(struct evd_call *call);

#endif
