/* The stored home map, shared by the lock commands. */
#ifndef EVIDENCED_SRC_COMMANDS_LOCK_HOMES_H
#define EVIDENCED_SRC_COMMANDS_LOCK_HOMES_H

#include "commands/support.h"
#include "evidenced/locks/service.h"

/** Reads the record. Returns a copy that may be changed, nodes included; an empty one if none is stored. */
struct evd_lock_homes *evd_lock_homes_read(struct evd_call *call);
void evd_lock_homes_write(struct evd_call *call, struct evd_lock_homes *homes);

/** Issues the next incarnation. It is at least the time in seconds, so tokens also increase after a restore. */
int64_t evd_lock_homes_next_incarnation(const struct evd_call *call, struct evd_lock_homes *homes);

#endif
