/* The values of an imported record that a study has no field for, and who may see them. Pure. */
#ifndef EVIDENCED_DOMAIN_OTHER_FIELDS_H
#define EVIDENCED_DOMAIN_OTHER_FIELDS_H

#include "evidenced/records/dictionary.h"

/* The stored kinds. */
#define EVD_OTHER_ISSN          "issn"
#define EVD_OTHER_ACCESSION     "accession"
#define EVD_OTHER_AFFILIATION   "affiliation"
#define EVD_OTHER_DATABASE      "database"
#define EVD_OTHER_BIBLIOGRAPHIC "bibliographic"
#define EVD_OTHER_NOTE          "note"

struct evd_other_fields {
    struct evd_other_field *items;
    size_t count;
};

/**
 * The other fields of a citation, which may be NULL, in the arena. Notes and unknown fields may hold a decision from
 * another tool, and are left out unless `with_decisions`.
 */
struct evd_other_fields evd_other_fields_of(const struct evd_citation *citation, bool with_decisions,
                                            struct evd_arena *arena);

/** Shorten the longest values in place until all fit in `limit_bytes`. */
void evd_other_fields_fit(struct evd_other_fields fields, size_t limit_bytes);

#endif
