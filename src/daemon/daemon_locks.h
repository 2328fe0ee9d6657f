/*
 * The daemon as a node of the lock cluster.
 */
#ifndef EVIDENCED_SRC_DAEMON_LOCKS_H
#define EVIDENCED_SRC_DAEMON_LOCKS_H

#include "evidenced/daemon/daemon.h"

struct evd_daemon;

/** After the runtime is open: checks the options and listens for peers. Does nothing without `lock-node`. */
bool evd_daemon_open_locks(struct evd_daemon *daemon, char ret_error[EVD_DAEMON_ERROR_BYTES]);

/** Once the daemon may write: reads the home map now, and then periodically on the event loop. */
void evd_daemon_follow_home_map(struct evd_daemon *daemon);

void evd_daemon_reload_lock_certificates(struct evd_daemon *daemon);

/** Ends all lock waits, so that shutdown need not wait for them, and returns idle delegations. */
void evd_daemon_stop_locks(struct evd_daemon *daemon);

/** After the event loop has ended, and before the runtime is closed. */
void evd_daemon_close_locks(struct evd_daemon *daemon);

#endif
