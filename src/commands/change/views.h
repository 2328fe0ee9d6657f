/*
 * A change request as it is shown, without the change itself.
 */
#ifndef EVIDENCED_SRC_COMMANDS_CHANGE_VIEWS_H
#define EVIDENCED_SRC_COMMANDS_CHANGE_VIEWS_H

#include "commands/support.h"

/** Borrows the record's texts. */
struct evd_change_request_view evd_change_request_view_of(const struct evd_change_request *request);

#endif
