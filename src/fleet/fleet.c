/*
 * Why no interleaving lets a command through that must not be, although a command asks memory and never the store.
 *
 * A round begins with a beat: one transaction that looks at the fleet's records and changes one's own. A beat that is
 * known to have landed gives the instance a licence to write, the write lease, for so long after the round began, on
 * its own monotonic clock. An attempt asks for the licence behind its snapshot. L is how long after a transaction was
 * opened its commit may land (evd_store_lands_within_ms).
 *
 * 1. When an instance's record is gone, nothing it had begun to write lands any more.
 *
 * It left: its licence was taken away first, and it left only when no attempt was under way, nor a commit whose fate
 * it did not know. Or it was buried: another one had seen the record in one version from an instant a, behind a look,
 * to an instant b, before a look, and b − a was the lease: licence + L + margin. The beat that made the version had
 * landed at a, so the licence it gave was over at a + licence; what asked in time had its snapshot then, and landed
 * by a + licence + L, or never. And no later beat gives a licence: it either landed first, and the burial, which
 * names the version, fails; or it finds no record.
 *
 * 2. What a version with floor F writes, and what an instance below F writes, never meet: once the first has landed,
 * nothing of the second lands.
 *
 * An instance writes only when it has read that the store's floor is F or more. The floor never sinks. Both who joins
 * and who raises it write the service's record, so one of them saw the other. If the instance below F came first,
 * whoever raised the floor found its record, and did not; unless it was gone: see 1. If it came later, it found the
 * floor, and did not join. An activation raises the floor in the same way (commands/server/upgrade.c).
 *
 * 3. An instance that finds itself alone, with a licence, is: whoever is there beside it writes only later.
 *
 * A newcomer joins, and has a place only when each of the others says in its record that it has looked since, or when
 * as much time as a licence lasts has passed: whoever had not looked since has no licence by then. An attempt writes
 * only if it began in the place the instance still has. So one that is alone need not ask the store about the others:
 * all that writes elsewhere has its snapshot later.
 *
 * 4. Who awaits the attempts before it awaits those of every instance.
 *
 * Its commit has landed; then an epoch is given out: a number in the service's record, larger each time. Each
 * instance that looks learns of the epoch, and its attempts carry the last one they know of (runtime/inflight.h):
 * those that carry this one or a later one have snapshots behind the commit. An instance says in its record up to
 * which epoch all others have ended. Who waits looks at the records behind its epoch, and is done when each says that
 * epoch or more; or is gone: see 1. So a silent one costs its lease, and nothing less would do.
 *
 * 5. A slow store delays commands, and weakens none of the above.
 *
 * The lease counts from before the beat's snapshot, never from its commit. So a slow beat grants a shorter lease, or
 * none, and how soon the next beat follows plays no part in 1 to 4. A beat's look takes effect only after its commit,
 * which proves that no failover can undo what it read, and before its lease is granted. So a lease still implies a look
 * within its length, as 3 needs. The epochs that a beat reports were fixed before it began, from earlier looks.
 *
 * An attempt that finds no lease ends, and leaves the registry. Its call waits, and then makes a new attempt, with a
 * new snapshot and the epoch known then. So nothing that was read before the wait is written after it, and 4 need not
 * wait for such a call: it will see the revocation or the fence. The same holds for a call that pauses to give other
 * instances a turn on a study (runtime/delay.h). A commit that is given up at its deadline has an unknown fate. It
 * stays registered for L, which also covers a repeat that the driver sends afterwards.
 *
 * A wait in 4 is recorded when it begins, which is after its commit or watermark has landed. The record gets the next
 * epoch whose giving out begins after that, whether or not the call is still there. A retry that replays the command,
 * or seals no later stamp, waits for that epoch. That is the first call's wait, made longer.
 *
 * A seal needs the lease only to raise the watermark. If the lease is late, it waits outside the registry, and then
 * reads the service's record again. If that already holds a high enough watermark, the seal writes nothing, and its
 * epoch is behind that watermark as it would be behind its own.
 *
 * 6. All this holds beside releases up to 0.7.0, which look and beat in two transactions.
 *
 * An instance relies only on the others' records, and those mean what they did: a lease ends at most its length after
 * the version that granted it landed, and `seen` and `settled` were true before they were written.
 *
 * What is assumed: monotonic clocks go on while a process or its host stands still, and two of them differ by less
 * than the margin in the time of a lease. Wall clocks may say anything. Reads need no licence: an answer of an
 * instance that was buried may be as old as it is slow.
 */
#include "evidenced/base/clock.h"
#include "evidenced/base/condition.h"
#include "evidenced/store/store.h"
#include "private.h"

#include <assert.h>

/* What attempts ask. */

static bool has_licence(const struct evd_fleet *fleet) {
    return evd_clock_monotonic_ms(fleet->options.clock) < atomic_load(&fleet->licence_ms);
}

enum evd_lease_state evd_fleet_lease(const struct evd_fleet *fleet) {
    if (atomic_load(&fleet->has_ended)) return EVD_LEASE_ENDED;
    if (has_licence(fleet)) return EVD_LEASE_HELD;
    bool is_renewed = evd_clock_monotonic_ms(fleet->options.clock) < atomic_load(&fleet->renewed_until_ms);
    return is_renewed ? EVD_LEASE_LATE : EVD_LEASE_LOST;
}

static enum evd_lease_state lease(void *self) {
    return evd_fleet_lease(self);
}

static int64_t place(void *self) {
    return atomic_load(&((const struct evd_fleet *)self)->place);
}

static struct evd_outcome may_write(void *self, int64_t began_in) {
    static const struct evd_text older =
        EVD_TEXT_INIT("An older version of the service is still running. Nothing was changed. Try "
                      "again when the upgrade is complete.");
    const struct evd_fleet *fleet = self;
    bool has_place = began_in != 0 && began_in == atomic_load(&fleet->place);
    if (!has_place || evd_fleet_lease(fleet) == EVD_LEASE_LOST) return evd_outcome_of(EVD_STORE_IS_UNAVAILABLE);
    if (evd_fleet_is_skewed(fleet)) return evd_outcome_of(EVD_CLOCK_DRIFT);
    if (!has_licence(fleet)) return evd_outcome_of(EVD_STORE_IS_UNAVAILABLE);
    if (atomic_load(&fleet->holds_floor)) return evd_ok();
    struct evd_outcome refused = evd_refused(EVD_REASON_WRITER_FLOOR, older);
    refused.for_now = true;
    return refused;
}

bool evd_fleet_is_skewed(const struct evd_fleet *fleet) {
    return atomic_load(&fleet->is_skewed);
}

/* The lease first: a beat stores its count before it grants one, so the count is then no older than the lease. */
static bool is_alone(void *self) {
    const struct evd_fleet *fleet = self;
    return has_licence(fleet) && atomic_load(&fleet->other_count) == 0;
}

/* The threads. */

static void *thread_main(void *self) {
    struct evd_fleet *fleet = self;
    evd_fleet_lock(fleet);
    while (!fleet->closing || fleet->is_busy) {
        fleet->news = false;
        evd_fleet_unlock(fleet);
        int64_t rest_ms = evd_fleet_step(fleet) ? 0 : evd_fleet_rests_ms(fleet);
        evd_fleet_lock(fleet);
        if (rest_ms > 0 && !fleet->news && (!fleet->closing || fleet->is_busy))
            evd_condition_wait(&fleet->changed, &fleet->mutex, rest_ms);
    }
    evd_fleet_unlock(fleet);
    return NULL;
}

/* The other thread can be in a heartbeat for seconds, which no call's deadline may wait for. */
static void *expiry_main(void *self) {
    struct evd_fleet *fleet = self;
    evd_fleet_lock(fleet);
    while (!fleet->closing) {
        evd_condition_wait(&fleet->changed, &fleet->mutex,
                           fleet->waiting == NULL ? EVD_FLEET_LICENCE_MS : EVD_FLEET_SOON_MS);
        evd_fleet_unlock(fleet);
        evd_fleet_expire(fleet);
        evd_fleet_lock(fleet);
    }
    evd_fleet_unlock(fleet);
    return NULL;
}

/* Its life. */

struct evd_fleet *evd_fleet_new(const struct evd_fleet_options *options) {
    struct evd_fleet *fleet = calloc(1, sizeof *fleet);
    if (fleet == NULL) abort();
    fleet->options = *options;
    fleet->hooks = (struct evd_runtime_fleet){.self = fleet,
                                              .place = place,
                                              .may_write = may_write,
                                              .lease = lease,
                                              .is_alone = is_alone,
                                              .await = evd_fleet_await_others,
                                              .begun_seal = evd_fleet_begun_seal};
    (void)pthread_mutex_init(&fleet->mutex, NULL);
    evd_condition_init(&fleet->changed);
    return fleet;
}

const struct evd_runtime_fleet *evd_fleet_hooks(struct evd_fleet *fleet) {
    return &fleet->hooks;
}

void evd_fleet_start(struct evd_fleet *fleet, struct evd_runtime *runtime, struct evd_store *store) {
    const struct evd_fleet_options *options = &fleet->options;
    evd_uuid incarnation = evd_uuid_random(options->random);
    int64_t lease_ms = EVD_FLEET_LICENCE_MS + evd_store_lands_within_ms(store) + EVD_FLEET_MARGIN_MS;
    fleet->runtime = runtime;
    fleet->store = store;
    fleet->asked.floor = options->floor;
    fleet->asked.own = (struct evd_instance){.base.id = incarnation,
                                             .incarnation = incarnation,
                                             .service_version = evd_text_from(options->version),
                                             .level = options->level,
                                             .address = evd_text_from(options->address),
                                             .began_at = evd_clock_wall_ms(options->clock),
                                             .lease_ms = lease_ms};
    if (!options->has_thread) return;
    if (pthread_create(&fleet->thread, NULL, thread_main, fleet) != 0) abort();
    if (pthread_create(&fleet->expiry_thread, NULL, expiry_main, fleet) != 0) abort();
}

enum evd_fleet_state evd_fleet_state(struct evd_fleet *fleet) {
    evd_fleet_lock(fleet);
    enum evd_fleet_state state = fleet->state;
    evd_fleet_unlock(fleet);
    return state;
}

enum evd_fleet_state evd_fleet_await(struct evd_fleet *fleet, int64_t most_ms) {
    assert(fleet->options.has_thread);
    int64_t until_ms = evd_clock_monotonic_ms(fleet->options.clock) + most_ms, rest_ms = most_ms;
    evd_fleet_lock(fleet);
    for (; fleet->state == EVD_FLEET_JOINING && rest_ms > 0;
         rest_ms = until_ms - evd_clock_monotonic_ms(fleet->options.clock))
        evd_condition_wait(&fleet->changed, &fleet->mutex, rest_ms);
    enum evd_fleet_state state = fleet->state;
    evd_fleet_unlock(fleet);
    return state;
}

bool evd_fleet_is_idle(const struct evd_fleet *fleet) {
    return !fleet->is_busy;
}

void evd_fleet_leave(struct evd_fleet *fleet) {
    evd_fleet_lock(fleet);
    assert(fleet->waiting == NULL);
    fleet->leaving = true;
    evd_fleet_tell(fleet);
    bool is_running = fleet->options.has_thread && fleet->runtime != NULL; /* start-up may fail before it joins */
    while (is_running && fleet->state != EVD_FLEET_LEFT && fleet->state != EVD_FLEET_TOO_OLD)
        (void)pthread_cond_wait(&fleet->changed, &fleet->mutex);
    evd_fleet_unlock(fleet);
}

void evd_fleet_figures(struct evd_fleet *fleet, struct evd_fleet_figures *ret_figures) {
    struct evd_fleet_figures figures = {.instances = atomic_load(&fleet->other_count) + 1,
                                        .may_write = may_write(fleet, place(fleet)).code == EVD_OK};
    evd_fleet_lock(fleet);
    for (const struct evd_call *call = fleet->waiting; call != NULL; call = call->next_waiting)
        figures.awaited++;
    evd_fleet_unlock(fleet);
    *ret_figures = figures;
}

void evd_fleet_free(struct evd_fleet *fleet) {
    if (fleet == NULL) return;
    evd_fleet_lock(fleet);
    assert(fleet->waiting == NULL);
    fleet->closing = true;
    evd_fleet_tell(fleet);
    evd_fleet_unlock(fleet);
    if (fleet->options.has_thread && fleet->runtime != NULL) {
        (void)pthread_join(fleet->thread, NULL);
        (void)pthread_join(fleet->expiry_thread, NULL);
    }
    assert(!fleet->is_busy);
    (void)pthread_cond_destroy(&fleet->changed);
    (void)pthread_mutex_destroy(&fleet->mutex);
    free(fleet);
}
