/* Deletes this daemon's index files of projects that no longer exist, and closes idle ones. */
#include "commands/support.h"
#include "evidenced/runtime/job.h"
#include "evidenced/runtime/study_index.h"

enum { PERIOD_MS = 60000, KEYS_PER_FETCH = 100 };

struct sweep {
    evd_uuid *projects;
    const struct evd_known_project **known;
    size_t count;
};

static void sweep_read(struct evd_call *call) {
    struct sweep *sweep = EVD_CALL_STATE(call, sweep);
    struct evd_study_index *index = evd_call_index(call).index;
    size_t most = evd_study_index_list(index, 0, NULL);
    sweep->projects = EVD_NEW_ARRAY(evd_call_arena(call), evd_uuid, most);
    sweep->known = EVD_NEW_ARRAY(evd_call_arena(call), const struct evd_known_project *, most);
    size_t count = evd_study_index_list(index, most, sweep->projects);
    sweep->count = count < most ? count : most;
    for (size_t i = 0; i < sweep->count; i++) {
        EVD_WANT(call, KNOWN_PROJECT, sweep->projects[i], &sweep->known[i]);
        if ((i + 1) % KEYS_PER_FETCH == 0) evd_reader_fetch(call);
    }
}

static void sweep_derive(struct evd_call *call) {
    const struct sweep *sweep = call->state;
    struct evd_index_access access = evd_call_index(call);
    call->receipt = EVD_TEXT("{}");
    for (size_t i = 0; i < sweep->count; i++) {
        access.project = sweep->projects[i];
        if (sweep->known[i] == NULL) evd_study_index_remove(access);
    }
    evd_study_index_close_idle(access.index);
}

static const struct evd_command sweep_index_files = {.name = "SweepIndexFiles",
                                                     .commit = EVD_COMMIT_READ,
                                                     .of_service = true,
                                                     .read = sweep_read,
                                                     .derive = sweep_derive};

const struct evd_job evd_job_sweep_index_files = {.command = &sweep_index_files, .period_ms = PERIOD_MS};
