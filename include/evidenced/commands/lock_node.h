/*
 * The internal command with which a lock node follows the stored home map.
 */
#ifndef EVIDENCED_COMMANDS_LOCK_NODE_H
#define EVIDENCED_COMMANDS_LOCK_NODE_H

#include "evidenced/runtime/command.h"

/* The command's request. Reuse it for every call of a process, one call at a time. */
struct evd_lock_node_state {
    struct evd_text name;
    struct evd_lock_map initial; /* stored if there is no map yet, unless `homes` is empty */

    /* Maintained by the command; start at zero. */
    int64_t incarnation;
    int64_t suspended_for; /* the staged generation that the node may acknowledge */
    bool first_start;      /* no earlier process of this name has used a map */
};

/** Registers the process, acknowledges a staged map and adopts an activated one. Run it periodically. */
extern const struct evd_command evd_command_sync_lock_node;

#endif
