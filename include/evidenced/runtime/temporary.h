/* Temporary files, in a call's `temporary` space or in memory. */
#ifndef EVIDENCED_RUNTIME_TEMPORARY_H
#define EVIDENCED_RUNTIME_TEMPORARY_H

#include "evidenced/runtime/call.h"

#include <stdio.h>

/** For when the disk is full: the system's shared memory, half of which stays free. */
struct evd_temporary_space evd_temporary_memory(void);

const char *evd_temporary_directory(struct evd_temporary_space space);

/** A new file without a name, for the caller to close. NULL if it cannot be created. */
FILE *evd_temporary_open(struct evd_temporary_space space);

/** Do so many more bytes fit above the space's floor? */
bool evd_temporary_has_room(struct evd_temporary_space space, uint64_t size_bytes);

#endif
