/*
 * Moves the embedded store into an unused MongoDB database. Both hold the same bytes under the same keys, so records
 * are copied without being decoded.
 *
 * Each batch commits together with the cursor in the target's origin record, so any interruption can be resumed. A
 * digest of the source ties that cursor to it. At most one copy can be served at any time: the source is marked as
 * moved before the target stops being marked as incomplete. That mark is the move's first write, even before the
 * collections are created. Otherwise a daemon would take the database of a failed move for a new one, and serve it
 * empty.
 */
#include "daemon_integrity.h"

#include "evidenced/base/clock.h"
#include "evidenced/records/bson.h"
#include "evidenced/records/keys.h"
#include "evidenced/store/embedded.h"
#include "evidenced/store/level.h"
#include "evidenced/store/mongo.h"
#include "evidenced/store/transfer.h"

#include <errno.h>
#include <fcntl.h>
#include <inttypes.h>
#include <unistd.h>

enum { ATTEMPTS = 30, RETRY_SECONDS = 1, STEP_MS = 60000, PROGRESS_MS = 2000 };

struct move {
    struct evd_store *source, *target;
    FILE *out;
    char *error;
    bool was_moved; /* the source had its marker before this run */
    struct evd_sha256 digest;
    int64_t total, done, reported_ms;
    struct evd_key after; /* the last record handled in this pass */

    /* Of one step. */
    struct evd_arena arena;
    struct evd_txn *txn;
    struct evd_store_origin origin;
    struct evd_image stored_origin, stored_service;
    struct evd_record_batch batch;
    struct evd_write writes[EVD_RECORD_BATCH + 1];
};

/* One read of the target's origin, and what follows from it. A step that fails for good sets move->error. */
typedef enum evd_store_status move_step(struct move *move);

#define FAIL(move, ...) ((void)evd_daemon_fail((move)->error, __VA_ARGS__), EVD_STORE_CORRUPT)

static void report(struct move *move, const char *verb) {
    int64_t now_ms = evd_clock_monotonic_ms(evd_clock_system());
    if (now_ms - move->reported_ms < PROGRESS_MS && move->done < move->total) return;
    move->reported_ms = now_ms;
    (void)fprintf(move->out, "%s %" PRId64 " of %" PRId64 " records.\n", verb, move->done, move->total);
    (void)fflush(move->out);
}

static bool read_batch(struct move *move) {
    enum evd_store_status status = evd_embedded_list(move->source, move->after, &move->arena, &move->batch).status;
    return status == EVD_STORE_OK ||
           evd_daemon_fail(move->error, "The embedded store cannot be read: %s.", evd_store_status_name(status));
}

static void pass_batch(struct move *move) {
    if (move->batch.count > 0) move->after = move->batch.keys[move->batch.count - 1];
    move->done += (int64_t)move->batch.count;
}

/* The store reads a chunk whose bytes are lost as an empty one. */
static bool is_damaged_chunk(struct move *move, size_t at) {
    const struct evd_image *image = &move->batch.images[at];
    struct evd_file_chunk chunk = {0};
    return move->batch.keys[at].in == EVD_IN_FILE_CHUNK &&
           evd_bson_decode(&evd_type_file_chunk, image->bson, image->size_bytes, &move->arena, &chunk) == EVD_DECODED &&
           chunk.bytes.size_bytes == 0;
}

static bool survey_source(struct move *move) {
    struct evd_sha256_running digest;
    bool has_damaged_file = false;
    evd_sha256_begin(&digest);
    (void)fputs("Reading the embedded store.\n", move->out);
    do {
        evd_arena_reset(&move->arena);
        if (!read_batch(move)) return false;
        for (size_t i = 0; i < move->batch.count; i++) {
            if (evd_type_of_collection(move->batch.keys[i].in) == NULL)
                return evd_daemon_fail(move->error, "A newer version wrote this store. Move it with that version.");
            has_damaged_file |= is_damaged_chunk(move, i);
            evd_sha256_add(&digest, &move->batch.keys[i], sizeof(struct evd_key));
            evd_sha256_add(&digest, move->batch.images[i].bson, move->batch.images[i].size_bytes);
        }
        pass_batch(move);
    } while (move->batch.count > 0);
    if (has_damaged_file)
        (void)fputs("Some full texts are damaged or missing. After the move, `evidencectl verify` names them.\n",
                    move->out);
    move->digest = evd_sha256_so_far(&digest);
    move->total = move->done;
    return true;
}

static struct evd_key singleton_key(evd_collection in) {
    return (struct evd_key){.id = evd_service_id(), .in = in};
}

static enum evd_store_status read_origin(struct move *move) {
    const struct evd_key keys[] = {singleton_key(EVD_IN_STORE_ORIGIN), singleton_key(EVD_IN_SERVICE)};
    struct evd_image found[2];
    enum evd_store_status status = evd_txn_get(move->txn, keys, 2, found).status;
    if (status != EVD_STORE_OK) return status;
    move->stored_origin = found[0];
    move->stored_service = found[1]; /* every daemon leaves one */
    move->origin = (struct evd_store_origin){0};
    if (found[0].size_bytes > 0 && evd_bson_decode(&evd_type_store_origin, found[0].bson, found[0].size_bytes,
                                                   &move->arena, &move->origin) != EVD_DECODED)
        return EVD_STORE_CORRUPT;
    return EVD_STORE_OK;
}

static enum evd_store_status refuse_second_move(struct move *move) {
    if (!move->was_moved) return EVD_STORE_OK;
    return FAIL(move, "This store was already moved to another database, and lacks all work done there. To move it "
                      "again anyway, delete " EVD_MOVED_MARKER " in the data directory.");
}

/* A target that is marked but holds no record yet accepts any source. */
static enum evd_store_status check_source(struct move *move) {
    const struct evd_text digest = {(const char *)move->digest.bytes, sizeof move->digest.bytes};
    if (move->origin.is_moving && move->origin.copied == 0) {
        move->origin.source_digest = digest;
        return refuse_second_move(move);
    }
    if (evd_text_equal(move->origin.source_digest, digest)) return EVD_STORE_OK;
    if (!move->origin.is_moving) return FAIL(move, "This MongoDB database is already in use. Name a new one.");
    return FAIL(move, "This MongoDB database holds part of another store, or the embedded store has changed since the "
                      "move began. Name a new database.");
}

static struct evd_write put(struct move *move, const struct evd_type *type, struct evd_record *record,
                            struct evd_image before) {
    record->version++;
    return (struct evd_write){.kind = before.size_bytes == 0 ? EVD_INSERT : EVD_REPLACE,
                              .key = singleton_key(type->in),
                              .before = before,
                              .after = evd_bson_encode(type, record, &move->arena)};
}

/* Commits `count` writes and the origin record. */
static enum evd_store_status commit(struct move *move, size_t count) {
    move->writes[count] = put(move, &evd_type_store_origin, &move->origin.base, move->stored_origin);
    return evd_txn_commit(move->txn, move->writes, count + 1).status;
}

/* Outside a transaction, which could not create the origin's collection. */
static enum evd_store_status mark_target(struct move *move) {
    if (move->stored_origin.size_bytes > 0 || move->stored_service.size_bytes > 0) return EVD_STORE_OK;
    const enum evd_store_status status = refuse_second_move(move);
    if (status != EVD_STORE_OK) return status;
    move->origin = (struct evd_store_origin){.base.id = evd_service_id(), .is_moving = true};
    const struct evd_write write = put(move, &evd_type_store_origin, &move->origin.base, move->stored_origin);
    evd_txn_close(move->txn);
    move->txn = NULL;
    return evd_store_swap(move->target, &write, evd_clock_monotonic_ms(evd_clock_system()) + STEP_MS).status;
}

static enum evd_store_status copy_batch(struct move *move) {
    move->done = move->origin.copied;
    move->after = (struct evd_key){0};
    if (move->origin.last_key.size_bytes == sizeof move->after)
        memcpy(&move->after, move->origin.last_key.bytes, sizeof move->after);
    if (!read_batch(move)) return EVD_STORE_CORRUPT;
    if (move->batch.count == 0) return EVD_STORE_OK;
    for (size_t i = 0; i < move->batch.count; i++)
        move->writes[i] =
            (struct evd_write){.kind = EVD_INSERT, .key = move->batch.keys[i], .after = move->batch.images[i]};
    pass_batch(move);
    move->origin.copied = move->done;
    move->origin.last_key = (struct evd_text){(const char *)&move->after, sizeof move->after};
    return commit(move, move->batch.count);
}

static enum evd_store_status compare_batch(struct move *move) {
    struct evd_image copies[EVD_RECORD_BATCH];
    if (!read_batch(move)) return EVD_STORE_CORRUPT;
    if (move->batch.count == 0) return EVD_STORE_OK;
    enum evd_store_status status = evd_txn_get(move->txn, move->batch.keys, move->batch.count, copies).status;
    if (status != EVD_STORE_OK) return status;
    for (size_t i = 0; i < move->batch.count; i++) {
        const struct evd_image *original = &move->batch.images[i];
        char id[EVD_UUID_TEXT_BYTES + 1];
        if (copies[i].size_bytes == original->size_bytes &&
            memcmp(copies[i].bson, original->bson, original->size_bytes) == 0)
            continue;
        evd_uuid_format(move->batch.keys[i].id, id);
        return FAIL(move, "The copy of %s %s is missing or differs. Repeat the move into a new database.",
                    evd_catalogue_stored()->collection_names[move->batch.keys[i].in], id);
    }
    pass_batch(move);
    return EVD_STORE_OK;
}

/* The writer floor keeps out the older daemons that the embedded store's format number kept out. */
static enum evd_store_status open_target(struct move *move) {
    const struct evd_image stored = move->stored_service;
    struct evd_service service = {0};
    if (stored.size_bytes == 0)
        service = (struct evd_service){.base.id = evd_service_id(), .epoch = 1};
    else if (evd_bson_decode(&evd_type_service, stored.bson, stored.size_bytes, &move->arena, &service) != EVD_DECODED)
        return EVD_STORE_CORRUPT;
    const int level = evd_store_format_level(move->source);
    if (service.floor < level) service.floor = level;
    move->writes[0] = put(move, &evd_type_service, &service.base, stored);
    move->origin.is_moving = false;
    return commit(move, 1);
}

static bool run_step(struct move *move, move_step *step) {
    enum evd_store_status status = EVD_STORE_OK;
    char complaint[EVD_STORE_COMPLAINT_BYTES];
    for (unsigned attempt = 0; attempt < ATTEMPTS; attempt++) {
        int64_t deadline_ms = evd_clock_monotonic_ms(evd_clock_system()) + STEP_MS;
        evd_arena_reset(&move->arena);
        move->txn = NULL;
        status = evd_txn_open(move->target, EVD_READ_SNAPSHOT, deadline_ms, &move->arena, &move->txn).status;
        if (status == EVD_STORE_OK) status = read_origin(move);
        if (status == EVD_STORE_OK && step != mark_target) status = check_source(move);
        if (status == EVD_STORE_OK) status = step(move);
        evd_txn_close(move->txn);
        if (status != EVD_STORE_CONFLICT && status != EVD_STORE_UNKNOWN && status != EVD_STORE_UNAVAILABLE) break;
        /* A probe also aborts the transaction that a killed move left open. */
        bool is_up = evd_store_probe(move->target, deadline_ms).status == EVD_STORE_OK;
        if (attempt == 0) (void)fprintf(move->out, "MongoDB is %s. Retrying.\n", is_up ? "busy" : "unavailable");
        (void)fflush(move->out);
        (void)nanosleep(&(struct timespec){.tv_sec = RETRY_SECONDS}, NULL);
    }
    if (status == EVD_STORE_OK || move->error[0] != '\0') return status == EVD_STORE_OK;
    evd_store_complaint(move->target, complaint);
    return evd_daemon_fail(move->error, "The move stopped (MongoDB: %s). Run it again to resume. %s",
                           evd_store_status_name(status), complaint);
}

static bool run_pass(struct move *move, move_step *step, const char *verb) {
    move->after = (struct evd_key){0};
    move->done = move->reported_ms = 0;
    while (run_step(move, step)) {
        if (move->batch.count == 0) return true;
        report(move, verb);
    }
    return false;
}

static bool mark_source(const struct move *move, int data) {
    int file = openat(data, EVD_MOVED_MARKER, O_WRONLY | O_CREAT | O_CLOEXEC, 0600);
    return (file >= 0 && close(file) == 0 && fsync(data) == 0) ||
           evd_daemon_fail(move->error, "The file " EVD_MOVED_MARKER " cannot be created in the data directory: %s.",
                           strerrordesc_np(errno));
}

static bool run_move(struct move *move, int data) {
    if (!survey_source(move) || !run_pass(move, copy_batch, "Copied")) return false;
    if (!move->origin.is_moving) return fputs("This store was already moved to that database.\n", move->out) >= 0;
    return run_pass(move, compare_batch, "Verified") && mark_source(move, data) && run_step(move, open_target) &&
           fputs("The store was moved. Start the daemon with `store` set to this MongoDB URI.\n", move->out) >= 0;
}

/* No daemon opens this store after the move, so none deletes its checkpoint. */
static void print_checkpoint(void *out, enum evd_checkpoint_event event, const char *directory, int64_t delete_at_ms) {
    (void)delete_at_ms;
    if (event != EVD_CHECKPOINT_DELETED)
        (void)fprintf(out, "%s holds the store from before its upgrade. Delete it together with the store.\n",
                      directory);
}

static bool open_source(struct move *move, const char *path, int data) {
    const struct evd_embedded_options options = {
        .directory = evd_text_print(&move->arena, "%s/store", path).bytes,
        .checkpoint = evd_text_print(&move->arena, "%s/" EVD_UPGRADE_CHECKPOINT, path).bytes,
        .report_checkpoint = print_checkpoint,
        .progress_self = move->out,
        .catalogue = evd_catalogue_stored(),
        .clock = evd_clock_system()};
    if (faccessat(data, "store/CURRENT", F_OK, 0) != 0)
        return evd_daemon_fail(move->error, "The data directory %.300s holds no embedded store.", path);
    move->source = evd_embedded_open(&options, move->error);
    return move->source != NULL;
}

/* Marks the target as incomplete, and only then creates its collections and indexes. */
static bool connect_target(struct move *move, const struct evd_config *config, const struct evd_config_input *input) {
    struct evd_mongo_options options;
    char error[EVD_MONGO_ERROR_BYTES];
    if (!evd_daemon_mongodb(config, input, &move->arena, &options, move->error)) return false;
    options.is_set_up = true;
    move->target = evd_mongo_open(&options, error);
    if (move->target == NULL) return evd_daemon_fail(move->error, "%s", error);
    if (!run_step(move, mark_target)) return false;
    evd_store_close(move->target);
    move->target = evd_daemon_connect(config, input, evd_clock_system(), NULL, move->error);
    return move->target != NULL;
}

int evd_daemon_move_store(const struct evd_config *config, const struct evd_config_input *input, FILE *to,
                          char ret_error[EVD_DAEMON_ERROR_BYTES]) {
    const char *path = evd_config_text(config, EVD_CONFIG_DATA).bytes;
    if (evd_config_store(config) != EVD_CONFIG_STORE_MONGODB)
        return !evd_daemon_fail(ret_error, "--move-store needs the MongoDB URI to move to as --store.");
    int data = evd_daemon_hold_data(path, ret_error);
    if (data < 0) return 1;
    struct move move = {.out = to, .error = ret_error, .was_moved = faccessat(data, EVD_MOVED_MARKER, F_OK, 0) == 0};
    evd_arena_init(&move.arena, EVD_LIMIT_CALL_ARENA_BYTES);
    bool moved = open_source(&move, path, data) && connect_target(&move, config, input) && run_move(&move, data);
    evd_store_close(move.target);
    evd_store_close(move.source);
    evd_arena_done(&move.arena);
    (void)close(data);
    return moved ? 0 : 1;
}
