#include "daemon_call.h"

#include "evidenced/base/clock.h"
#include "evidenced/base/random.h"
#include "evidenced/records/level.h"

static void on_done(struct evd_call *call) {
    (void)sem_post(call->owner);
}

void evd_daemon_call_init(struct evd_daemon_call *own, const struct evd_command *command, evd_uuid project,
                          void *request) {
    own->call = (struct evd_call){.command = command,
                                  .arena = &own->arena,
                                  .ids.project = project,
                                  .is_operator = true,
                                  .is_background = true,
                                  .page.limit = EVD_LIMIT_PAGE_DEFAULT,
                                  .request = request,
                                  .done = on_done,
                                  .owner = &own->finished};
    evd_arena_init(&own->arena, EVD_LIMIT_CALL_ARENA_BYTES);
    evd_arena_init(&own->call.attempt_arena, EVD_LIMIT_CALL_ARENA_BYTES);
    own->account = (struct evd_budget_account){0};
    own->arena.account = &own->account;
    (void)sem_init(&own->finished, 0, 0);
}

enum evd_outcome_code evd_daemon_call_run(struct evd_daemon_call *own, struct evd_runtime *runtime) {
    own->account.budget = evd_runtime_budget(runtime);
    own->call.deadline_ms = evd_clock_monotonic_ms(evd_clock_system()) + EVD_LIMIT_DEADLINE_MS;
    (own->call.stream.more ? evd_runtime_run_again : evd_runtime_run)(runtime, &own->call);
    while (sem_wait(&own->finished) != 0) { /* interrupted by a signal */
    }
    return own->call.outcome.code;
}

void evd_daemon_call_done(struct evd_daemon_call *own) {
    (void)sem_destroy(&own->finished);
    evd_arena_done(&own->call.attempt_arena);
    evd_arena_done(&own->arena);
}

enum evd_outcome_code evd_daemon_call(struct evd_runtime *runtime, const struct evd_command *command, evd_uuid project,
                                      void *request) {
    struct evd_daemon_call own;
    evd_daemon_call_init(&own, command, project, request);
    enum evd_outcome_code code = evd_daemon_call_run(&own, runtime);
    evd_daemon_call_done(&own);
    return code;
}

struct evd_runtime *evd_daemon_open_lone_runtime(struct evd_store *store) {
    return evd_runtime_open(&(struct evd_runtime_options){.store = store,
                                                          .clock = evd_clock_system(),
                                                          .random = evd_random_system(),
                                                          .workers = 1,
                                                          .queue = 1,
                                                          .level = EVD_RECORDS_FLOOR});
}
