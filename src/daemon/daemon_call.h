/* Synchronous internal calls, for threads other than the runtime's workers. */
#ifndef EVIDENCED_SRC_DAEMON_CALL_H
#define EVIDENCED_SRC_DAEMON_CALL_H

#include "evidenced/runtime/memory.h"
#include "evidenced/runtime/runtime.h"

#include <semaphore.h>

struct evd_daemon_call {
    struct evd_call call;
    struct evd_arena arena;
    struct evd_budget_account account;
    sem_t finished;
};

/** For the calls of a start or restore. It is outside the fleet, so it does not wait for dead instances to expire. */
struct evd_runtime *evd_daemon_open_lone_runtime(struct evd_store *store);

/** A background call with the operator's rights. Borrows `request`. */
void evd_daemon_call_init(struct evd_daemon_call *own, const struct evd_command *command, evd_uuid project,
                          void *request);

/** Runs it, or the next page of a streamed view, and waits for the outcome. */
enum evd_outcome_code evd_daemon_call_run(struct evd_daemon_call *own, struct evd_runtime *runtime);

void evd_daemon_call_done(struct evd_daemon_call *own);

/** All three in one. */
enum evd_outcome_code evd_daemon_call(struct evd_runtime *runtime, const struct evd_command *command, evd_uuid project,
                                      void *request);

#endif
