/* The names that we and other databases give to fields. */
#ifndef EVIDENCED_DOMAIN_SEARCH_FIELDS_H
#define EVIDENCED_DOMAIN_SEARCH_FIELDS_H

#include "domain/search/tree.h"

/* title:a, a[ti], a.ti., a:ti (Embase too), TITLE(a) and TI=a. */
enum evd_search_dialect { OURS, PUBMED, OVID, COCHRANE, SCOPUS, WEB_OF_SCIENCE };

/* Where and how a term is sought. */
struct evd_search_scope {
    unsigned fields;       /* 0: none is named, or the name is unknown */
    unsigned whole_fields; /* those in which the term must be a whole heading or type, not some of its words */
    enum evd_search_dialect dialect;
};

struct evd_search_scope evd_search_scope_named(struct evd_text name, enum evd_search_dialect dialect);

/** Does any database have a field of this name, whether it is supported or not? */
bool evd_search_is_field_name(struct evd_text name);

/** The publication type for one of Scopus's codes, such as `ar`. Other text is returned unchanged. */
struct evd_text evd_search_scopus_type(struct evd_text code);

/** `names` are separated by bars. Ignores case. */
bool evd_search_is_among(struct evd_text name, const char *names);

#endif
