#ifndef EVIDENCED_RECORDS_ERASURE_H
#define EVIDENCED_RECORDS_ERASURE_H

#include "evidenced/store/store.h"

/** The catalogue's `erases`: true for the erasure of a person, and for the last step of a project's deletion. */
bool evd_write_erases(const struct evd_write *write, evd_uuid *ret_project);

#endif
