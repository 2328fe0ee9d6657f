/*
 * Exports put values in the wrong column, and databases cite one article in several ways. A volume, issue or page that
 * is implausible beside another record's counts as absent: it neither joins the two nor keeps them apart.
 */
#ifndef EVIDENCED_DOMAIN_REFERENCE_LOCATION_H
#define EVIDENCED_DOMAIN_REFERENCE_LOCATION_H

#include "evidenced/domain/references/reference_features.h"

/** The length of its page range: 1 for a bare number, 0 without pages. */
int32_t evd_page_count(const struct evd_reference_features *record);

/** Clear or move the implausible numbers of both records. Symmetric. */
void evd_locations_align(struct evd_reference_features *a, struct evd_reference_features *b);

#endif
