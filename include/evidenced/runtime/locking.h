/*
 * Record locks in the life of a call: fenced writes, lanes held by delegation, and the commands that operate on locks.
 */
#ifndef EVIDENCED_RUNTIME_LOCKING_H
#define EVIDENCED_RUNTIME_LOCKING_H

#include "evidenced/domain/outcome.h"
#include "evidenced/locks/lock.h"

struct evd_call;
struct evd_command;
struct evd_locks;
struct evd_runtime;
struct evd_study;

/* What the runtime does after a command's `then`. */
enum evd_next_step {
    EVD_NEXT_RESPOND,
    EVD_NEXT_SUBMIT_LOCK, /* submit call->locking.lock without holding a worker, and call `then` again */
    EVD_NEXT_ATTEMPT      /* run another attempt, and call `then` again if it succeeds */
};

struct evd_call_locking {
    bool fenced; /* the request named a token: lock.handle.token */
    struct evd_lock_request lock;
    int phase; /* for a command with `then`; starts at 0 */

    /* Private to the runtime. */
    struct evd_lock_request lane;
    bool checked, lane_requested, writing;
};

/** Borrowed until the runtime is closed. */
struct evd_locks *evd_runtime_locks(const struct evd_runtime *runtime);

/** Can other nodes lock the same studies? If not, a node-scoped lock is as strong as a cluster lock. */
bool evd_runtime_is_clustered(const struct evd_runtime *runtime);

/** Does the command accept a Lock-Token? True if it writes the study or the file that its path names. */
bool evd_command_is_fenceable(const struct evd_command *command);

/** Has the study been written under a later token than call->locking.lock's? */
bool evd_locking_is_superseded(const struct evd_call *call, const struct evd_study *study);

/** The text of call->locking.lock's token, in the attempt arena. */
struct evd_text evd_locking_token_text(struct evd_call *call);

/** The remaining lease of call->locking.lock; 0 if it has expired. */
int64_t evd_locking_remaining_ms(const struct evd_call *call);

struct evd_outcome evd_lock_outcome(enum evd_lock_status status);

#endif
