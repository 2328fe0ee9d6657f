/* The daemon's part in an upgrade: it stores the hold that its options ask for, and activates when that is due. */
#ifndef EVIDENCED_SRC_DAEMON_UPGRADE_H
#define EVIDENCED_SRC_DAEMON_UPGRADE_H

#include "evidenced/commands/upgrade.h"

#include <uv.h>

struct evd_daemon;

struct evd_daemon_upgrade {
    struct evd_upgrade_status status; /* as last read */
    struct evd_activation_timer timer;
    uv_timer_t tick;
    uv_work_t review;
    bool is_reviewing, is_new_store;
};

/** Notes whether the store is new. Call it before anything is written. */
void evd_daemon_inspect_store(struct evd_daemon *daemon);

/** Stores the hold, or activates a new store. Returns the level for the runtime. */
int evd_daemon_open_upgrade(struct evd_daemon *daemon);

/** On the loop: reviews the activation at intervals, until it has happened. */
void evd_daemon_watch_upgrade(struct evd_daemon *daemon);

#endif
