/*
 * The write lease, and how a revocation waits for every daemon.
 *
 * The problem. An administrator removes Ben from a project, and is told that it is done. On another daemon, a Save of
 * Ben's has already read his membership. That daemon may then be paused for any length of time. The Save must not
 * commit after the administrator's response, and it must not cost a further round trip to make sure. Fences, seals and
 * upgrades have the same problem.
 *
 * The idea. Each daemon has a record in the store. Once a second, its heartbeat reads all these records and changes its
 * own, in one transaction. A heartbeat that commits grants a write lease of 5 seconds, counted on the daemon's
 * monotonic clock from before the heartbeat's snapshot. An attempt first takes its snapshot, and then checks the lease
 * in memory. The store has aborted every transaction that is older than L (evd_store_lands_within_ms), which is its
 * limit plus the interval at which it enforces that. So a daemon whose record has not changed for lease + L + a margin
 * cannot commit anything, and another may delete the record.
 *
 * A revocation commits, and then takes the next epoch, a counter in the service's record. Each daemon reports in its
 * record the epoch before which all of its attempts have ended. The revocation responds when every record reports its
 * epoch, or has expired.
 *
 * An example, with MongoDB's defaults, which give L = 90 s:
 *
 *      0 s   Daemon B's heartbeat commits. Its lease runs until 5 s.
 *      1 s   Ben's Save on B takes its snapshot and finds the lease. Then B is paused.
 *      2 s   Daemon A commits the revocation, takes epoch 8 and waits. B's record still reports epoch 7.
 *
 *   - B resumes at 30 s. The Save can still commit, which is right: the administrator has had no response. B's next
 *     heartbeat learns of epoch 8, and B reports it once the Save has ended. Only then does A respond.
 *   - Or B stays paused. When A has seen its record unchanged for 96 s, A deletes it and responds. If B resumes now,
 *     the Save's transaction is too old to commit. A new attempt finds no lease, and the next heartbeat finds no
 *     record. B joins again as a new daemon, and its attempts read the revocation.
 *
 * A request's deadline is shorter than such a wait. Its retry continues the same wait: see 5.
 *
 * Assumptions. Monotonic clocks keep running while a process or its host is paused, and two of them drift apart by less
 * than the margin during one expiry. The store enforces L. Wall clocks may say anything. Reads need no lease, so a
 * paused daemon can still send a response that it made before the pause.
 *
 * The guarantees, and why they hold:
 *
 * 1. Once a daemon's record is gone, none of its writes can commit.
 *
 * A daemon that leaves gives up its lease first. It deletes its record only if no attempt is running and no commit has
 * an unknown outcome. A record expires if another daemon has seen one version of it from a time t, after a read, until
 * t + lease + L + margin, before a later read. The heartbeat that wrote this version had committed by t, so its lease
 * ended by t + lease. An attempt that found the lease had its snapshot by then, so it committed by t + lease + L, or
 * never. No later heartbeat grants a lease: either it commits first, and the deletion fails because it names the
 * version, or it finds no record.
 *
 * 2. After a daemon that needs floor F has committed, no daemon below level F commits.
 *
 * A daemon writes only after reading that the store's floor is at least F, and the floor never falls. Joining and
 * raising the floor both write the service's record, so the later one sees the earlier. If the old daemon joined first,
 * the floor is not raised until its record is gone, and then 1 applies. If it comes later, it finds the floor and does
 * not join. An activation raises the floor in the same way (commands/server/upgrade.c).
 *
 * 3. A daemon that has a lease and has seen no other is the only writer.
 *
 * A newcomer is admitted only when every other daemon reports that it has read the records since the join, or when a
 * lease and the margin have passed. By then, a daemon that has not read them has no lease. An attempt writes only if it
 * began after its daemon's current admission. So every write elsewhere has a later snapshot than the lone daemon's
 * check, which therefore need not ask the store.
 *
 * 4. A call that waits for earlier attempts waits for those of every daemon.
 *
 * The epoch is issued after the call's commit. Each attempt carries the newest epoch that its daemon knew when it began
 * (runtime/inflight.h). So an attempt with this epoch or a later one has a snapshot that includes the commit. The call
 * reads the records after the epoch was issued, and ends when each reports that epoch or is gone, as in 1. A silent
 * daemon therefore delays it for the whole expiry, and no shorter wait would be safe.
 *
 * 5. A slow store delays commands, but weakens none of this.
 *
 * The lease counts from before the heartbeat's snapshot, never from its commit. So a slow heartbeat grants a shorter
 * lease, or none. What a heartbeat read takes effect after its commit, which proves that no failover can undo it, and
 * before its lease is granted. So a lease still implies a read within its length, as 3 needs. The epochs that a
 * heartbeat reports were fixed before it began.
 *
 * An attempt that finds no lease ends, and leaves the registry of running attempts. Its call waits, and then makes a
 * new attempt with a new snapshot and epoch. Nothing that was read before the wait is written after it, so 4 need not
 * wait for such a call: it will see the revocation or the fence. The same holds for a call that pauses to give other
 * daemons a turn on a study (runtime/delay.h). A commit that is abandoned at its deadline has an unknown outcome. It
 * stays registered for L, which also covers a repeat that the driver sends afterwards.
 *
 * A wait in 4 is remembered from its start, which is after its commit or watermark. It gets the next epoch that is
 * requested after that, even if its call has timed out. A retry that replays the command, or seals no later stamp,
 * waits for the same epoch, so it only lengthens the first wait.
 *
 * A seal needs the lease only to raise the watermark. If the lease is late, the seal waits outside the registry, and
 * then reads the service's record again. If the watermark is high enough by then, it writes nothing. Its epoch still
 * follows that watermark, as it would follow its own.
 *
 * 6. All this holds beside daemons that read the records and change their own in two transactions.
 *
 * A daemon relies only on the others' records, whose meaning has not changed: a lease ends at most its length after the
 * version that granted it was committed, and `seen` and `settled` were true before they were written.
 */
#include "evidenced/base/clock.h"
#include "evidenced/base/condition.h"
#include "evidenced/store/store.h"
#include "private.h"

#include <assert.h>

/* The checks that each attempt makes. They take no lock. */

static bool has_lease(const struct evd_fleet *fleet) {
    return evd_clock_monotonic_ms(fleet->options.clock) < atomic_load(&fleet->licence_ms);
}

enum evd_lease_state evd_fleet_lease(const struct evd_fleet *fleet) {
    if (atomic_load(&fleet->has_ended)) return EVD_LEASE_ENDED;
    if (has_lease(fleet)) return EVD_LEASE_HELD;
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
    if (!has_lease(fleet)) return evd_outcome_of(EVD_STORE_IS_UNAVAILABLE);
    if (atomic_load(&fleet->holds_floor)) return evd_ok();
    struct evd_outcome refused = evd_refused(EVD_REASON_WRITER_FLOOR, older);
    refused.for_now = true;
    return refused;
}

bool evd_fleet_is_skewed(const struct evd_fleet *fleet) {
    return atomic_load(&fleet->is_skewed);
}

/* A heartbeat stores the count before it grants the lease. Read in the opposite order, the count is no older. */
static bool is_alone(void *self) {
    const struct evd_fleet *fleet = self;
    return has_lease(fleet) && atomic_load(&fleet->other_count) == 0;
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

/* Ends waiting calls at their deadlines. The main thread cannot, because a heartbeat may block it for seconds. */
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

/* Starting and stopping. */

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
    fleet->request.floor = options->floor;
    fleet->request.own = (struct evd_instance){.base.id = incarnation,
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
    evd_fleet_wake(fleet);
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
    evd_fleet_wake(fleet);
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
