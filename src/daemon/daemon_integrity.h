/* The daemon's integrity checker, and its handling of a restored or moved store. */
#ifndef EVIDENCED_SRC_DAEMON_INTEGRITY_H
#define EVIDENCED_SRC_DAEMON_INTEGRITY_H

#include "daemon_private.h"

struct evd_restore;

/* A file in the data directory. While it exists, no daemon serves the embedded store beside it. */
#define EVD_MOVED_MARKER "store-moved"
/* The name of a restored store until it is whole. */
#define EVD_RESTORING_STORE "store.restoring"
/* In the data directory: the store as it was before an upgrade raised its format. */
#define EVD_UPGRADE_CHECKPOINT "upgrade-checkpoint"

/** Before the runtime opens: refuses a store that was moved away or is half copied, and records a MongoDB restore. */
bool evd_daemon_check_origin(const struct evd_daemon *daemon, char ret_error[EVD_DAEMON_ERROR_BYTES]);

/** Before the runtime opens: disables and logs the people whose loss of access the store lacks, and finds a hold. */
bool evd_daemon_check_access(struct evd_daemon *daemon, char ret_error[EVD_DAEMON_ERROR_BYTES]);

/** For a restore that a starting daemon has detected. evd_daemon_check_access does the rest. */
bool evd_daemon_require_confirmation(struct evd_runtime *runtime, struct evd_restore *restore,
                                     char ret_error[EVD_DAEMON_ERROR_BYTES]);

/**
 * Both, for the operator's restore: requires a confirmation unless the log has every loss, disables those people, and
 * tells the operator on `out`. `backup` is NULL unless an embedded backup was restored from there.
 */
bool evd_daemon_restore_access(struct evd_runtime *runtime, const struct evd_config *config, const char *backup,
                               struct evd_restore *restore, FILE *out, char ret_error[EVD_DAEMON_ERROR_BYTES]);

/** Moves all that is dated in the future to the present, in a copy of an embedded store that nobody else has open. */
bool evd_daemon_redate(struct evd_store *store, FILE *out, char ret_error[EVD_DAEMON_ERROR_BYTES]);

/** Starts the checker's thread. Waits a few seconds for it, so that a small restored store is writable when ready. */
void evd_daemon_open_checker(struct evd_daemon *daemon);

/** Abandons the running check. Call it before the runtime closes; fine when none was opened. */
void evd_daemon_close_checker(struct evd_daemon *daemon);

#endif
