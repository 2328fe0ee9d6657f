#ifndef EVIDENCED_RECORDS_ERASURE_H
#define EVIDENCED_RECORDS_ERASURE_H

#include "evidenced/store/store.h"

/**
 * The catalogue's `erases`: true for the erasure of a person, for the last step of a project's deletion, and for a
 * write that clears personal data inside a project.
 */
bool evd_write_erases(const struct evd_write *write, evd_uuid *ret_project);

#endif
