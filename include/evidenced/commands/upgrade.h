/* The daemon's own calls on the activation of an upgrade (records/level.h). */
#ifndef EVIDENCED_COMMANDS_UPGRADE_H
#define EVIDENCED_COMMANDS_UPGRADE_H

#include "evidenced/fleet/activation.h"
#include "evidenced/runtime/command.h"

/* The request and result of all these calls. The result is as of the snapshot, before any write. */
struct evd_upgrade_status {
    struct evd_activation_facts facts;
    int level;
    int64_t held_at_ms; /* 0: not held */
    bool is_new_store;  /* only evd_inspect_new_store: no daemon has used it */
};

extern const struct evd_command evd_inspect_upgrade, evd_inspect_new_store;

/** Stores a hold, unless there is one or the level is active. */
extern const struct evd_command evd_hold_upgrade;

/** Activates, unless it is held or an older daemon runs. Finishes an activation that was interrupted. */
extern const struct evd_command evd_activate_upgrade;

#endif
