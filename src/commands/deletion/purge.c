/*
 * Removing deleted data from this daemon's disk. A job deletes the index files of projects that no longer exist, and
 * closes idle ones. The store purges its own files. The operator can start both at once, and follow them.
 */
#include "evidenced/runtime/purge.h"
#include "commands/support.h"
#include "evidenced/runtime/job.h"
#include "evidenced/runtime/study_index.h"

enum { PERIOD_MS = 60000, RECENT_MS = 2 * PERIOD_MS, KEYS_PER_FETCH = 100 };

struct sweep {
    evd_uuid *projects;
    const struct evd_known_project **known;
    size_t count;
    int64_t unfinished; /* deletions that still erase records */
    bool has_stale_file;
};

static struct sweep *list_files(struct evd_call *call) {
    struct sweep *sweep = EVD_CALL_STATE(call, sweep);
    struct evd_study_index *index = evd_call_index(call).index;
    size_t most = evd_study_index_list(index, 0, NULL);
    sweep->projects = EVD_NEW_ARRAY(evd_call_arena(call), evd_uuid, most);
    size_t count = evd_study_index_list(index, most, sweep->projects);
    sweep->count = count < most ? count : most;
    return sweep;
}

static void want_projects(struct evd_call *call, struct sweep *sweep) {
    sweep->known = EVD_NEW_ARRAY(evd_call_arena(call), const struct evd_known_project *, sweep->count);
    for (size_t i = 0; i < sweep->count; i++) {
        EVD_WANT(call, KNOWN_PROJECT, sweep->projects[i], &sweep->known[i]);
        if ((i + 1) % KEYS_PER_FETCH == 0) evd_reader_fetch(call);
    }
}

static void read_all_files(struct evd_call *call) {
    want_projects(call, list_files(call));
}

/* A deletion shows as activity, also in heartbeats. In case those were missed, the other files take turns. */
static void read_some_files(struct evd_call *call) {
    struct sweep *sweep = list_files(call);
    size_t pages = sweep->count / KEYS_PER_FETCH + 1, page = (size_t)(call->now_ms / PERIOD_MS) % pages, kept = 0;
    for (size_t i = 0; i < sweep->count; i++)
        if (i / KEYS_PER_FETCH == page || evd_activity_is_recent(call, sweep->projects[i], RECENT_MS))
            sweep->projects[kept++] = sweep->projects[i];
    sweep->count = kept;
    want_projects(call, sweep);
}

static void remove_stale_files(struct evd_call *call) {
    const struct sweep *sweep = call->state;
    struct evd_index_access access = evd_call_index(call);
    for (size_t i = 0; i < sweep->count; i++) {
        access.project = sweep->projects[i];
        if (sweep->known[i] == NULL) evd_study_index_remove(access);
    }
}

static void sweep_derive(struct evd_call *call) {
    call->receipt = EVD_TEXT("{}");
    remove_stale_files(call);
    evd_study_index_close_idle(evd_call_index(call).index);
}

static const struct evd_command sweep_index_files = {.name = "SweepIndexFiles",
                                                     .commit = EVD_COMMIT_READ,
                                                     .of_service = true,
                                                     .read = read_some_files,
                                                     .derive = sweep_derive};

const struct evd_job evd_job_sweep_index_files = {.command = &sweep_index_files, .period_ms = PERIOD_MS};

static const struct evd_command check_index_files = {.name = "CheckIndexFiles",
                                                     .commit = EVD_COMMIT_READ,
                                                     .of_service = true,
                                                     .read = read_all_files,
                                                     .derive = sweep_derive};

/* For the projects that were deleted while this daemon was down. */
const struct evd_job evd_job_check_index_files = {.command = &check_index_files};

/* The operator's requests. */

static struct evd_outcome purge_parse(struct evd_call *call) {
    return evd_outcome_of(call->is_operator ? EVD_OK : EVD_NOT_FOUND);
}

static void purge_read(struct evd_call *call) {
    const struct evd_project_deletion *const *deletions;
    read_all_files(call);
    evd_reader_fetch(call);
    struct sweep *sweep = call->state;
    const struct evd_scan scan = {.all_of = EVD_IN_PROJECT_DELETION, .limit = KEYS_PER_FETCH};
    for (size_t i = 0, count = evd_reader_scan_all(call, scan, &deletions); i < count; i++)
        sweep->unfinished += deletions[i]->finished_at == 0;
    for (size_t i = 0; i < sweep->count; i++)
        sweep->has_stale_file |= sweep->known[i] == NULL;
}

static const char *status_name(enum evd_purge_status status) {
    switch (status) {
    case EVD_PURGE_UNSUPPORTED: return "unsupported";
    case EVD_PURGE_DONE: return "done";
    case EVD_PURGE_RUNNING: return "running";
    case EVD_PURGE_AWAITS_READERS: return "awaitsReaders";
    case EVD_PURGE_AWAITS_SPACE: return "awaitsSpace";
    case EVD_PURGE_FAILED: return "failed";
    }
    abort();
}

/* The store is asked after the snapshot was taken, so a deletion that ends meanwhile is not missed. */
static void show_purge(struct evd_call *call) {
    const struct sweep *sweep = call->state;
    struct evd_purge_state state = evd_call_purge_state(call);
    if (state.status == EVD_PURGE_DONE && (sweep->unfinished > 0 || sweep->has_stale_file))
        state.status = EVD_PURGE_RUNNING;
    const struct evd_purge_view view = {.status = evd_text_from(status_name(state.status)),
                                        .pending = (int64_t)state.pending + sweep->unfinished,
                                        .needed_bytes = (int64_t)state.needed_bytes};
    evd_call_receipt(call, &evd_type_purge_view, &view);
}

static void start_purge(struct evd_call *call) {
    remove_stale_files(call);
    evd_call_start_purge(call);
    show_purge(call);
}

#define PURGE_COMMAND                                                                                                  \
    .path = "/v1/operator/purge", .outside = true, .operator_may = true, .commit = EVD_COMMIT_READ,                    \
    .answer = &evd_type_purge_view, .parse = purge_parse, .read = purge_read

const struct evd_command evd_command_get_purge = {PURGE_COMMAND, .name = "GetPurge", .derive = show_purge};

const struct evd_command evd_command_start_purge = {PURGE_COMMAND, .name = "StartPurge", .method = EVD_COMMAND_POST,
                                                    .derive = start_purge};
