/*
 * The daemon's own verification, piece by piece: in the middle of everything, where it must not find what is only on
 * its way, and in the end.
 */
#include "sim.h"

#include "evidenced/base/arena.h"
#include "evidenced/base/limits.h"

#include <string.h>

enum { VERIFY_ARENA_BYTES = 16 * 1024 * 1024, MOST_SMALL_PIECES = 1000 };

struct verifying {
    struct sim_host *host;
    bool is_answered;
};

static void on_piece(struct evd_call *call) {
    struct verifying *verifying = call->owner;
    verifying->host->calls--;
    verifying->is_answered = true;
}

/*
 * Only the workflow scenario delivers notices. In the other they really are overdue after an hour. And when clocks
 * differ by a minute, one host's records really are in another's future.
 */
static bool is_expected(const struct sim *sim, const char *finding) {
    static const char undelivered[] = "\"check\":\"overdue\",\"record\":\"intent\"";
    static const char future[] = "\"a stamp that is not in the future\"";
    if (!sim->workflow && strncmp(finding, undelivered, strlen(undelivered)) == 0) return true;
    return memmem(finding, strcspn(finding, "\n"), future, strlen(future)) != NULL;
}

static void look_for_findings(struct sim *sim, const struct evd_call *call) {
    static const char finding[] = "\"check\"";
    enum evd_outcome_code code = call->outcome.code;
    const char *found = NULL;
    if (code == EVD_OK && call->receipt.size_bytes > 0)
        found = memmem(call->receipt.bytes, call->receipt.size_bytes, finding, strlen(finding));
    while (found != NULL && is_expected(sim, found))
        found = memmem(found + 1, call->receipt.size_bytes - (size_t)(found + 1 - call->receipt.bytes), finding,
                       strlen(finding));
    if (code != EVD_OK && !sim_asks_again(code))
        sim_fail(sim, "verification answered %s", evd_outcome_entry_of(code)->name);
    if (found != NULL) sim_fail(sim, "verification found %.*s", (int)strcspn(found, "\n"), found);
}

/* False: the host crashed meanwhile. */
static bool run_piece(struct verifying *verifying, struct evd_call *call, bool first) {
    struct sim_host *host = verifying->host;
    unsigned crashes = host->sim->crashes;
    verifying->is_answered = false;
    host->sim->let_in = 0; /* a piece is a step of its own */
    call->deadline_ms = evd_clock_monotonic_ms(&host->clock.clock) + EVD_LIMIT_DEADLINE_MS;
    host->calls++;
    if (first)
        evd_runtime_run(host->runtime, call);
    else
        evd_runtime_run_again(host->runtime, call);
    while (!verifying->is_answered && host->sim->crashes == crashes) { /* its snapshot was lost */
        sim_pass(host->sim, 1);
        sim_host_run(host);
    }
    if (!verifying->is_answered) return false;
    sim_digest(host->sim, call->receipt.bytes, call->receipt.size_bytes);
    sim_say(host->sim, "host %u verifies: %s, " EVD_TEXT_FMT, host->number,
            evd_outcome_entry_of(call->outcome.code)->name, EVD_TEXT_ARG(call->receipt));
    return true;
}

void sim_verify(struct sim *sim, size_t page, unsigned steps) {
    struct verifying verifying = {.host = &sim->hosts[0]};
    struct evd_arena arena;
    struct evd_call call = {.command = &evd_command_verify_project,
                            .arena = &arena,
                            .ids = {.project = sim->project},
                            .caller = sim->admin_id,
                            .page.limit = page,
                            .done = on_piece,
                            .owner = &verifying};
    unsigned crashes = sim->crashes;
    evd_arena_init(&arena, VERIFY_ARENA_BYTES);
    evd_arena_init(&call.attempt_arena, VERIFY_ARENA_BYTES);
    bool more = verifying.host->runtime != NULL;
    for (unsigned pieces = 0; more; pieces++) {
        /* A busy world writes records faster than small pieces read them. */
        if (pieces == MOST_SMALL_PIECES) call.page.limit = EVD_LIMIT_PAGE_DEFAULT;
        if (!run_piece(&verifying, &call, pieces == 0)) break;
        look_for_findings(sim, &call);
        for (unsigned i = 0; i < steps && !sim->failed; i++) {
            sim->step++;
            sim_world_step(sim, false);
        }
        more = call.outcome.code == EVD_OK && call.stream.more && !sim->failed && crashes == sim->crashes;
    }
    evd_arena_done(&call.attempt_arena);
    evd_arena_done(&arena);
}
