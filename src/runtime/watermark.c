/*
 * Stamps, seals and the feed.
 *
 * The problem. The change feed and the study index ask what has changed since a position, and an export asks for the
 * project as of one moment. A commit counter would answer both, but every command would have to write it, and so all
 * would conflict. Instead each record has a stamp (base/stamp.h), which exceeds the daemon's clock and every stamp that
 * its command read. But a stamp is chosen before the commit, and clocks differ, so commits do not arrive in stamp
 * order. A reader that has passed stamp 105 would never see a commit that arrives later with 103.
 *
 * The idea. A reader first seals a stamp S, which makes sure that no further commit can have a stamp at or below S:
 *
 *   1. Store S as the watermark, in the service's record. An attempt's stamp exceeds the watermark that its daemon
 *      knows.
 *   2. Wait for the attempts in flight, which may have chosen their stamps earlier (inflight.h).
 *   3. Open a new snapshot, and take only the records up to S.
 *
 * Every attempt that step 2 does not wait for knows the watermark. Other daemons read it together with the epoch that
 * the wait uses (src/fleet/fleet.c), and a restarted daemon reads it before it writes. So no two clocks are compared.
 *
 * The feed then needs no log. It lists the records themselves by stamp, and ends each page at a sealed stamp, so
 * nothing can arrive behind its cursor. A record that changes again gets a higher stamp, and is listed again. See
 * workflow/change_feed.h, and workflow/study_feed.h for the index.
 *
 * An example, with small numbers for stamps. A follower's cursor is at 100.
 *
 *   1. Ada's Save of study A gets stamp 103, and its commit is slow. Ben's Save of study B gets 105, and commits.
 *   2. The follower asks for a page, and the snapshot shows only B. To return B now would move the cursor past A. So
 *      the feed seals 105: it stores that watermark, and waits for Ada's attempt.
 *   3. Cy saves study C on a daemon whose clock says 102. If that daemon has read the watermark, C gets 106. If not, C
 *      gets a stamp below 105, but then its attempt is one of those that the seal waits for.
 *   4. Ada's commit lands, and the wait ends. The new snapshot has A and B, and the cursor moves to 105. C is on this
 *      page if its stamp is below 105, and otherwise on the next.
 *
 * With a fleet, the wait takes about a second and needs every daemon, so two shortcuts avoid it. A finished seal is
 * stored in the project's known_project record, and no daemon waits for that stamp or an earlier one again. And a stamp
 * that is older than LAG_MS plus the longest transaction is final by its age. Only this second shortcut trusts the
 * clock.
 *
 * A clock that is set back. A watermark that is EVD_LIMIT_CLOCK_AHEAD_MS or more ahead of the clock is ignored.
 * Otherwise one export under a wrong date would stop all writes in all projects. New stamps can then fall below an
 * earlier seal. So the set-back is recorded in the store before any such stamp is made, and before the watermark is
 * lowered. The feed reads that record, and refuses the cursors that may have missed a change.
 *
 * What it assumes.
 *
 *   - Every attempt that writes is registered as in flight until its commit can no longer land. The exception is a long
 *     read, which may commit below a seal. So it must write nothing that belongs to an export's cut (long_read.c).
 *   - The store bounds how late a commit can land (evd_store_lands_within_ms), and the write lease bounds how long a
 *     silent daemon can write.
 *   - For finality by age, the daemons' clocks differ by less than LAG_MS. A daemon that the fleet finds skewed does
 *     not use that shortcut.
 *   - A seal holds only until a further set-back is recorded. Old stores may lack the record of one.
 */
#include "evidenced/runtime/watermark.h"

#include "evidenced/base/clock.h"
#include "evidenced/base/crash.h"
#include "evidenced/domain/as_of.h"
#include "evidenced/records/bson.h"
#include "evidenced/records/keys.h"
#include "evidenced/records/level.h"
#include "evidenced/runtime/seal.h"
#include "runtime/private.h"

#include <assert.h>
#include <stdatomic.h>

/* Well above any permitted clock skew. A stamp older than this plus the longest transaction needs no seal. */
enum { LAG_MS = 5 * EVD_LIMIT_CLOCK_AHEAD_MS };

static const struct evd_text set_backs_name = EVD_TEXT_INIT("Watermark");

static bool is_plausible(evd_stamp stamp, int64_t now_ms) {
    return !evd_stamp_is_future(stamp, now_ms);
}

evd_stamp evd_watermark_get(const struct evd_runtime *runtime, int64_t now_ms) {
    evd_stamp stamp = runtime->watermark;
    return is_plausible(stamp, now_ms) ? stamp : 0;
}

void evd_watermark_raise(struct evd_runtime *runtime, evd_stamp stamp, int64_t now_ms) {
    evd_stamp known = runtime->watermark;
    while (known < stamp || !is_plausible(known, now_ms))
        if (atomic_compare_exchange_weak(&runtime->watermark, &known, stamp)) return;
}

evd_stamp evd_watermark_stored(const struct evd_service *service, int64_t now_ms) {
    return service != NULL && is_plausible(service->watermark, now_ms) ? service->watermark : 0;
}

bool evd_watermark_allows(const struct evd_runtime *runtime, int64_t now_ms) {
    const evd_stamp stamp = runtime->watermark;
    return is_plausible(stamp, now_ms) || (runtime->set_back.watermark == stamp && runtime->set_back.to_ms <= now_ms);
}

evd_uuid evd_watermark_set_backs_id(void) {
    return evd_uuid_derive("jobCheckpoint", &set_backs_name, 1);
}

evd_stamp evd_watermark_final_by_age(const struct evd_call *call) {
    int64_t final_ms = call->now_ms - LAG_MS - evd_store_lands_within_ms(call->runtime->options.store) - 1;
    return final_ms > 0 && evd_seal_check_clock(call).code == EVD_OK ? evd_as_of_time(final_ms) : 0;
}

/* The project's stored seal, or 0. A seal made under a wrong date is void once its watermark is ignored or lowered. */
static evd_stamp stored_seal(const struct evd_service *service, const struct evd_known_project *project,
                             int64_t now_ms) {
    if (service == NULL || project == NULL) return 0;
    return project->sealed <= service->watermark && is_plausible(project->sealed, now_ms) ? project->sealed : 0;
}

evd_stamp evd_call_sealed(const struct evd_call *call, const struct evd_service *service,
                          const struct evd_known_project *project) {
    if (call->runtime->options.fleet == NULL) return 0;
    evd_stamp stored = stored_seal(service, project, call->now_ms), aged = evd_watermark_final_by_age(call);
    return stored > aged ? stored : aged;
}

/* One compare-and-set, outside any attempt. */
struct swap {
    enum evd_store_status (*write)(struct swap *swap);
    struct evd_runtime *runtime;
    evd_uuid project_id; /* nil: its seal is not read */
    evd_stamp stamp;
    int64_t deadline_ms;
    bool may_write, is_lease_late;

    struct evd_arena arena;
    struct evd_txn *txn;
    struct evd_image service_image, project_image;
    struct evd_service service;
    struct evd_known_project project;
    int64_t now_ms;
    bool was_sealed, needs_lease;
};

static bool decode(struct swap *swap, const struct evd_type *type, struct evd_image image, void *ret_record) {
    memset(ret_record, 0, type->size_bytes);
    return image.size_bytes == 0 ||
           evd_bson_decode(type, image.bson, image.size_bytes, &swap->arena, ret_record) == EVD_DECODED;
}

static enum evd_store_status read_images(struct swap *swap, const struct evd_key *keys, size_t count,
                                         struct evd_image *ret_images) {
    struct evd_store *store = swap->runtime->options.store;
    enum evd_store_status status =
        evd_txn_open(store, EVD_READ_LATEST, swap->deadline_ms, &swap->arena, &swap->txn).status;
    if (status == EVD_STORE_OK) status = evd_txn_get(swap->txn, keys, count, ret_images).status;
    evd_txn_close(swap->txn);
    swap->txn = NULL;
    return status;
}

static enum evd_store_status read_records(struct swap *swap) {
    const struct evd_runtime_options *options = &swap->runtime->options;
    const struct evd_key keys[] = {{.id = evd_service_id(), .in = EVD_IN_SERVICE},
                                   {.id = swap->project_id, .in = EVD_IN_KNOWN_PROJECT}};
    struct evd_image images[2] = {0};
    enum evd_store_status status = read_images(swap, keys, evd_uuid_is_nil(swap->project_id) ? 1 : 2, images);
    if (status != EVD_STORE_OK) return status;
    swap->service_image = images[0];
    swap->project_image = images[1];
    if (!decode(swap, &evd_type_service, images[0], &swap->service) ||
        !decode(swap, &evd_type_known_project, images[1], &swap->project))
        return EVD_STORE_CORRUPT;
    swap->now_ms = evd_clock_wall_ms(options->clock);
    swap->was_sealed = swap->stamp <= stored_seal(&swap->service, &swap->project, swap->now_ms);
    return EVD_STORE_OK;
}

static enum evd_store_status write_record(struct swap *swap, const struct evd_type *type, struct evd_image before,
                                          struct evd_record *record) {
    record->version++;
    const struct evd_write write = {.kind = before.size_bytes == 0 ? EVD_INSERT : EVD_REPLACE,
                                    .key = {.id = record->id, .in = type->in},
                                    .before = before,
                                    .after = evd_bson_encode(type, record, &swap->arena)};
    return evd_store_swap(swap->runtime->options.store, &write, swap->deadline_ms).status;
}

/*
 * Sets the watermark that will be stored. Replacing a future-dated one lowers it, but only to the present, so that it
 * still covers what was final before. False: the set-back of the clock is not recorded yet.
 */
static bool move_watermark(struct swap *swap) {
    evd_stamp stamp = swap->stamp;
    if (!is_plausible(swap->service.watermark, swap->now_ms)) {
        evd_watermark_raise(swap->runtime, swap->service.watermark, swap->now_ms);
        if (!evd_watermark_allows(swap->runtime, swap->now_ms)) return false;
        if (stamp < evd_as_of_time(swap->now_ms)) stamp = evd_as_of_time(swap->now_ms);
    }
    swap->service.watermark = stamp;
    return true;
}

static enum evd_store_status write_watermark(struct swap *swap) {
    struct evd_service *service = &swap->service;
    if (!swap->was_sealed && !swap->may_write && !swap->is_lease_late) return EVD_STORE_UNAVAILABLE;
    if (swap->service_image.size_bytes == 0)
        *service = (struct evd_service){.base = {.id = evd_service_id(), .stamp = swap->stamp},
                                        .floor = evd_runtime_level(swap->runtime),
                                        .epoch = 1};
    bool is_covered =
        swap->was_sealed || (service->watermark >= swap->stamp && is_plausible(service->watermark, swap->now_ms));
    swap->needs_lease = !is_covered && !swap->may_write;
    if (swap->needs_lease) return EVD_STORE_UNAVAILABLE;
    if (!is_covered && !move_watermark(swap)) return EVD_STORE_UNAVAILABLE;
    evd_watermark_raise(swap->runtime, service->watermark, swap->now_ms);
    return is_covered ? EVD_STORE_OK : write_record(swap, &evd_type_service, swap->service_image, &service->base);
}

static enum evd_store_status write_seal(struct swap *swap) {
    if (swap->was_sealed || swap->project_image.size_bytes == 0) return EVD_STORE_OK;
    swap->project.sealed = swap->stamp;
    return write_record(swap, &evd_type_known_project, swap->project_image, &swap->project.base);
}

static enum evd_store_status write_set_back(struct swap *swap) {
    const struct evd_key key = {.id = evd_watermark_set_backs_id(), .in = EVD_IN_JOB_CHECKPOINT};
    struct evd_image image = {0};
    struct evd_job_checkpoint record;
    enum evd_store_status status = read_images(swap, &key, 1, &image);
    if (status != EVD_STORE_OK) return status;
    if (!decode(swap, &evd_type_job_checkpoint, image, &record)) return EVD_STORE_CORRUPT;
    record.base.id = key.id;
    record.base.stamp = swap->stamp;
    record.job = set_backs_name;
    record.since = evd_stamp_ms(swap->stamp);
    return write_record(swap, &evd_type_job_checkpoint, image, &record.base);
}

static enum evd_store_status swap_guarded(struct swap *swap) {
    jmp_buf escape;
    volatile enum evd_store_status status = EVD_STORE_UNAVAILABLE;
    swap->arena.escape = &escape;
    if (setjmp(escape) == 0) {
        enum evd_store_status read = read_records(swap);
        status = read == EVD_STORE_OK ? swap->write(swap) : read;
    }
    swap->arena.escape = NULL;
    return status;
}

static bool store(struct swap *swap) {
    for (unsigned attempt = 0; attempt < EVD_LIMIT_ATTEMPTS; attempt++) {
        swap->txn = NULL;
        evd_arena_init(&swap->arena, EVD_MIB);
        evd_crash_points_mute(true);
        enum evd_store_status status = swap_guarded(swap);
        evd_crash_points_mute(false);
        evd_txn_close(swap->txn);
        evd_arena_done(&swap->arena);
        if (status != EVD_STORE_CONFLICT && status != EVD_STORE_DUPLICATE) return status == EVD_STORE_OK;
    }
    return false;
}

/* The stamp 0 is always sealed, so this only reads. */
void evd_watermark_load(struct evd_runtime *runtime) {
    struct swap swap = {.write = write_watermark,
                        .runtime = runtime,
                        .deadline_ms = evd_clock_monotonic_ms(runtime->options.clock) + EVD_LIMIT_DEADLINE_MS};
    if (runtime->options.fleet == NULL && store(&swap)) runtime->finished_seals.at_start = runtime->watermark;
}

static void record_set_back_locked(struct evd_runtime *runtime, int64_t deadline_ms) {
    const evd_stamp watermark = runtime->watermark;
    const int64_t now_ms = evd_clock_wall_ms(runtime->options.clock);
    if (evd_watermark_allows(runtime, now_ms)) return; /* another worker was first */
    struct swap swap = {
        .write = write_set_back, .runtime = runtime, .stamp = evd_as_of_time(now_ms), .deadline_ms = deadline_ms};
    if (!store(&swap)) return;
    evd_finished_seals_forget(&runtime->finished_seals);
    runtime->set_back.to_ms = now_ms;
    runtime->set_back.watermark = watermark;
}

void evd_watermark_record_set_back(const struct evd_call *call) {
    struct evd_runtime *runtime = call->runtime;
    const struct evd_runtime_fleet *fleet = runtime->options.fleet;
    const int64_t now_ms = evd_clock_wall_ms(runtime->options.clock);
    /* Once the clock has caught up, readers rely on the watermark again. */
    if (runtime->set_back.watermark != 0 && is_plausible(runtime->watermark, now_ms)) runtime->set_back.watermark = 0;
    if (evd_watermark_allows(runtime, now_ms) || call->command->scope == EVD_WRITES_INSTANCES) return;
    if (fleet != NULL && fleet->may_write(fleet->self, fleet->place(fleet->self)).code != EVD_OK) return;
    (void)pthread_mutex_lock(&runtime->set_back.mutex);
    record_set_back_locked(runtime, call->deadline_ms);
    (void)pthread_mutex_unlock(&runtime->set_back.mutex);
}

void evd_call_seal(struct evd_call *call, evd_stamp stamp) {
    call->cut = (struct evd_call_cut){.stamp = stamp, .is_requested = true};
}

/* The lease may have been renewed since may_write refused. */
static bool is_lease_late(const struct evd_call *call, struct evd_outcome refusal) {
    const struct evd_runtime_fleet *fleet = call->runtime->options.fleet;
    if (refusal.code != EVD_STORE_IS_UNAVAILABLE || call->place == 0 || call->place != fleet->place(fleet->self))
        return false;
    const enum evd_lease_state lease = fleet->lease(fleet->self);
    return lease == EVD_LEASE_LATE || lease == EVD_LEASE_HELD;
}

/* Covers the cut's whole millisecond, because studies record only the time at which they were added. */
static struct swap swap_of(const struct evd_call *call, enum evd_store_status (*write)(struct swap *swap)) {
    const struct evd_runtime_fleet *fleet = call->runtime->options.fleet;
    const struct evd_outcome allowed = fleet == NULL ? evd_ok() : fleet->may_write(fleet->self, call->place);
    return (struct swap){.write = write,
                         .runtime = call->runtime,
                         .project_id = fleet == NULL ? evd_uuid_nil() : call->ids.project,
                         .stamp = evd_as_of_time(evd_stamp_ms(call->cut.stamp)),
                         .deadline_ms = call->deadline_ms,
                         .may_write = allowed.code == EVD_OK,
                         .is_lease_late = is_lease_late(call, allowed)};
}

bool evd_watermark_finish(struct evd_call *call) {
    struct evd_call_cut *cut = &call->cut;
    if (!cut->is_requested) return false;
    cut->is_requested = false;
    cut->is_sealed = cut->stamp <= evd_watermark_final_by_age(call);
    if (cut->is_sealed) return call->runtime->options.fleet == NULL; /* an embedded commit has no time limit */
    struct swap swap = swap_of(call, write_watermark);
    cut->is_sealed = is_plausible(cut->stamp, call->now_ms) && store(&swap);
    cut->is_requested = swap.needs_lease;
    return cut->is_sealed && !swap.was_sealed;
}

void evd_watermark_store_seal(struct evd_call *call) {
    assert(call->cut.is_sealed && call->runtime->options.fleet != NULL);
    struct swap swap = swap_of(call, write_seal);
    (void)store(&swap);
}
