/* Temporary files of a call, in call->temporary. */
#ifndef EVIDENCED_RUNTIME_TEMPORARY_H
#define EVIDENCED_RUNTIME_TEMPORARY_H

#include "evidenced/runtime/call.h"

#include <stdio.h>

const char *evd_temporary_directory(const struct evd_call *call);

/** A new file without a name, for the caller to close. NULL if it cannot be created. */
FILE *evd_temporary_open(struct evd_call *call);

/** Do so many more bytes fit above the store's reserve? */
bool evd_temporary_has_room(const struct evd_call *call, uint64_t size_bytes);

#endif
