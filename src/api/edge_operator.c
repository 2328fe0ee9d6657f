/*
 * The operator's backup route, on the control socket only. A worker makes the backup, without a deadline. Only one runs
 * at a time, because a second would only slow the first.
 */
#include "edge_private.h"

#include "evidenced/base/array.h"
#include "evidenced/base/buffer.h"
#include "evidenced/base/clock.h"
#include "evidenced/base/log.h"
#include "evidenced/metrics/backups.h"
#include "evidenced/records/json.h"
#include "evidenced/store/backup.h"
#include "evidenced/store/purge.h"

#include <errno.h>
#include <sys/stat.h>
#include <unistd.h>

#define EVD_SCHEMA_FILE "api/operator.def"
#include "evidenced/records/schema_declare.h"
#include "evidenced/records/schema_define.h"
#undef EVD_SCHEMA_FILE

#define BACKUP_PATH  "/v1/operator/backup"
#define BACKUP_ALLOW "POST, OPTIONS"

enum { PURGE_WAIT_MS = 300000 };

static struct evd_edge_reply *refuse_head(struct evd_edge_request *request) {
    static const struct evd_text alone = EVD_TEXT_INIT("Only the operator can create backups: send no token.");
    struct evd_edge_reply *refusal = evd_edge_require_credentials(request);
    struct evd_outcome refused = evd_refused(EVD_REASON_PERMISSION, alone);
    struct evd_outcome elsewhere =
        evd_refused(EVD_REASON_NOT_YET_AVAILABLE, EVD_TEXT("The store is MongoDB; back it up with mongodump --oplog."));
    if (refusal != NULL) return refusal;
    if (request->token.size_bytes > 0) return evd_edge_problem(request, &refused, 0);
    if (atomic_load(&request->edge->runtime) == NULL)
        return evd_edge_refuse(request, EVD_STORE_IS_UNAVAILABLE, EVD_TEXT("This instance is still starting."));
    if (atomic_load(&request->edge->store) == NULL) return evd_edge_problem(request, &elsewhere, 0);
    return evd_edge_refuse_json(request);
}

bool evd_edge_operator(struct evd_edge_request *request, struct evd_edge_reply **ret_reply) {
    struct evd_http_exchange *exchange = request->exchange;
    if (request->door != EVD_DOOR_CONTROL || !evd_text_equal(exchange->path, EVD_TEXT(BACKUP_PATH))) return false;
    request->route = BACKUP_PATH;
    request->is_backup = true;
    if (exchange->method == EVD_HTTP_OPTIONS) {
        *ret_reply = evd_edge_options(request, BACKUP_ALLOW);
    } else if (exchange->method != EVD_HTTP_POST) {
        *ret_reply = evd_edge_problem_of(request, EVD_METHOD_NOT_ALLOWED);
        evd_edge_reply_header(*ret_reply, "Allow", EVD_TEXT(BACKUP_ALLOW));
    } else {
        *ret_reply = refuse_head(request);
    }
    return true;
}

/* The part that runs on a worker. */

struct backup {
    struct evd_edge_request *request;
    struct evd_backup_request *asked;
    struct evd_edge_reply *reply;
    int64_t duration_ms;
    bool may_hold_erased_data;
    struct evd_damage damage;
    char failure[EVD_BACKUP_FAILURE_BYTES]; /* empty: the backup is complete */
};

static struct evd_edge_reply *refuse_directory_member(struct evd_edge_request *request, struct evd_text detail) {
    return evd_edge_malformed(request, detail, EVD_TEXT("\"pointer\":\"/directory\""));
}

/* The parent of `directory`, with its trailing slash. */
static const char *parent_of(struct evd_arena *arena, struct evd_text directory) {
    size_t size = directory.size_bytes;
    while (size > 1 && directory.bytes[size - 1] == '/')
        size--;
    while (size > 0 && directory.bytes[size - 1] != '/')
        size--;
    return evd_text_copy(arena, (struct evd_text){directory.bytes, size}).bytes;
}

static struct evd_edge_reply *refuse_directory(struct evd_edge_request *request, struct evd_text directory) {
    struct stat there;
    if (directory.size_bytes == 0 || directory.bytes[0] != '/')
        return refuse_directory_member(request, EVD_TEXT("The directory must be an absolute path."));
    if (lstat(directory.bytes, &there) == 0)
        return refuse_directory_member(request,
                                       EVD_TEXT("The directory already exists; a backup needs a new directory."));
    struct evd_text cause =
        EVD_TEXT("The directory cannot be created: its parent does not exist, or the service may not write to it.");
    if (errno != ENOENT)
        cause = evd_text_from(strerrordesc_np(errno));
    else if (access(parent_of(&request->exchange->arena, directory), W_OK | X_OK) == 0)
        return NULL;
    /* The backup disk may be unmounted, so this counts as a failed backup. */
    (void)evd_backup_history_record(request->edge->options.temporary_directory, cause);
    return refuse_directory_member(request, cause);
}

static struct evd_edge_reply *refuse_fault(struct evd_edge_request *request, const struct evd_json_fault *fault) {
    struct evd_buffer members;
    evd_buffer_init(&members, &request->exchange->arena, 128);
    evd_buffer_add_text(&members, EVD_TEXT("\"pointer\":"));
    evd_json_write_string(fault->pointer, &members);
    return evd_edge_malformed(request, fault->message, evd_buffer_text(&members));
}

static void read_request(void *self) {
    struct backup *backup = self;
    struct evd_edge_request *request = backup->request;
    struct evd_arena *arena = &request->exchange->arena;
    struct evd_json_fault fault = {0};
    backup->asked = EVD_NEW(arena, struct evd_backup_request);
    const struct json_t *json = evd_json_parse(request->exchange->body, arena, &fault);
    if (json == NULL || !evd_json_read(&evd_type_backup_request, json, arena, backup->asked, &fault)) {
        backup->reply = refuse_fault(request, &fault);
        return;
    }
    backup->asked->directory = evd_text_copy(arena, backup->asked->directory); /* the copy is NUL-terminated */
    backup->reply = refuse_directory(request, backup->asked->directory);
}

static void make_receipt(void *self) {
    struct backup *backup = self;
    struct evd_backup_receipt receipt = {.directory = backup->asked->directory,
                                         .duration_ms = backup->duration_ms,
                                         .may_hold_erased_data = backup->may_hold_erased_data,
                                         .damaged_files = (int64_t)backup->damage.file_count};
    if (receipt.damaged_files > 0) receipt.damage = evd_text_from(backup->damage.message);
    struct evd_buffer body;
    evd_buffer_init(&body, &backup->request->exchange->arena, 256);
    evd_json_write(&evd_type_backup_receipt, &receipt, &body);
    backup->reply = evd_edge_reply_new(backup->request, 200);
    evd_edge_reply_header(backup->reply, "Cache-Control", EVD_TEXT("no-store"));
    backup->reply->response.content_type = "application/json";
    backup->reply->response.body = evd_buffer_text(&body);
}

static void make_failure(void *self) {
    struct backup *backup = self;
    backup->reply = evd_edge_refuse(backup->request, backup->request->outcome, evd_text_from(backup->failure));
}

static enum evd_outcome_code outcome_of(enum evd_store_status status) {
    if (status == EVD_STORE_OK) return EVD_OK;
    if (status == EVD_STORE_CORRUPT) return EVD_STORE_IS_CORRUPT;
    return status == EVD_STORE_FULL ? EVD_STORE_IS_FULL : EVD_STORE_IS_UNAVAILABLE;
}

static void log_backup(const struct backup *backup, enum evd_log_level level, const char *event,
                       const char *status_name) {
    const struct evd_log_field fields[] = {
        EVD_LOG_FIELD_TEXT("request_id", backup->request->exchange->request_id),
        EVD_LOG_FIELD_TEXT("status", evd_text_from(status_name)),
        EVD_LOG_FIELD_I64("duration_ms", backup->duration_ms),
        EVD_LOG_FIELD_TEXT("directory", backup->asked->directory),
        EVD_LOG_FIELD_TEXT("detail", evd_text_from(backup->failure)),
    };
    evd_log_event(backup->request->edge->options.log, level, event, fields, EVD_COUNT_OF(fields));
}

/* A purge that cannot finish must not prevent backups: a full or failing disk is when they matter most. */
static bool await_purge(struct evd_store *store) {
    evd_store_purge(store, PURGE_WAIT_MS);
    enum evd_purge_status status = evd_store_purge_state(store).status;
    return status == EVD_PURGE_DONE || status == EVD_PURGE_UNSUPPORTED;
}

static void make_backup(struct backup *backup) {
    struct evd_edge *edge = backup->request->edge;
    int64_t begun_ms = evd_clock_monotonic_ms(edge->options.clock);
    log_backup(backup, EVD_LOG_INFO, "backup-begun", "ok");
    struct evd_store *store = atomic_load(&edge->store);
    backup->may_hold_erased_data = !await_purge(store);
    struct evd_store_result made = evd_store_back_up(store, backup->asked->directory.bytes, &backup->damage);
    backup->duration_ms = evd_clock_monotonic_ms(edge->options.clock) - begun_ms;
    backup->request->outcome = outcome_of(made.status);
    if (made.status != EVD_STORE_OK)
        (void)snprintf(backup->failure, sizeof backup->failure, "No backup was made. %s.", backup->damage.message);
    else if (backup->damage.file_count > 0)
        (void)snprintf(backup->failure, sizeof backup->failure, "The backup lacks %zu of the full texts: %s.",
                       backup->damage.file_count, backup->damage.message);
    if (made.status == EVD_STORE_OK && backup->may_hold_erased_data)
        log_backup(backup, EVD_LOG_WARN, "backup-before-purge", "ok");
    if (!evd_backup_history_record(edge->options.temporary_directory, evd_text_from(backup->failure)))
        log_backup(backup, EVD_LOG_WARN, "backup-time-not-recorded", "ok");
    log_backup(backup, backup->failure[0] == '\0' ? EVD_LOG_INFO : EVD_LOG_ERROR, "backup-ended",
               evd_store_status_name(made.status));
}

static struct evd_edge_reply *one_at_a_time(struct evd_edge_request *request) {
    return evd_edge_refuse(request, EVD_BUSY, EVD_TEXT("A backup is already in progress."));
}

static void answer(struct backup *backup, bool within) {
    struct evd_edge_request *request = backup->request;
    struct evd_http_response response;
    if (within)
        response = backup->reply->response;
    else
        evd_edge_out_of_memory(request, &response);
    request->body_bytes = response.body.size_bytes;
    evd_edge_record_metrics(request);
    evd_http_exchange_answer(request->exchange, &response);
}

static void run(struct evd_task *task) {
    struct evd_edge_request *request =
        (struct evd_edge_request *)((char *)task - offsetof(struct evd_edge_request, task));
    struct evd_edge *edge = request->edge;
    struct evd_arena *arena = &request->exchange->arena;
    struct backup backup = {.request = request};
    bool within = evd_edge_within(arena, read_request, &backup);
    if (!within || backup.reply != NULL) {
        answer(&backup, within);
        return;
    }
    if (atomic_exchange(&edge->backs_up, true)) {
        evd_edge_answer_with(request, one_at_a_time);
        return;
    }
    make_backup(&backup);
    atomic_store(&edge->backs_up, false);
    answer(&backup, evd_edge_within(arena, request->outcome == EVD_OK ? make_receipt : make_failure, &backup));
}

void evd_edge_back_up(struct evd_edge_request *request) {
    request->task.run = run;
    evd_edge_post(request);
}
