/*
 * A change request as it is shown, without the change itself.
 */
#ifndef EVIDENCED_READ_CHANGE_REQUEST_H
#define EVIDENCED_READ_CHANGE_REQUEST_H

#include "evidenced/read/views.h"

/** Borrows the record's texts. */
struct evd_change_request_view evd_change_request_view_of(const struct evd_change_request *request);

#endif
