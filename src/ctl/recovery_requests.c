/* The requests of a recovery. */
#include "operation.h"
#include "recovery.h"

#include "evidenced/base/random.h"

enum { STAGING_SECONDS = 900 };

static void release(void *json) {
    json_decref(json);
}

json_t *evd_recovery_own(struct evd_recovery *run, json_t *json) {
    evd_arena_defer(&run->ctl->arena, release, json);
    return json;
}

static struct evd_ctl_call call_of(struct evd_ctl *ctl, enum evd_ctl_path path, const char *id, const char *suffix) {
    struct evd_ctl_call call = evd_ctl_call_of(ctl, path, id, NULL);
    call.path = evd_text_print(&ctl->arena, "%s%s", call.path, suffix).bytes;
    return call;
}

json_t *evd_recovery_request(struct evd_recovery *run, enum evd_ctl_path path, const char *id, const char *suffix,
                             struct evd_text body) {
    if (run->status != EVD_CTL_DONE) return NULL;
    struct evd_ctl_call call = call_of(run->ctl, path, id, suffix);
    struct evd_ctl_answer response;
    char key[EVD_UUID_TEXT_BYTES + 1];
    /* Always a new key: a rerun must see the project as it is now, not a replayed response. */
    evd_uuid_format(evd_uuid_random(evd_random_system()), key);
    if (strcmp(call.method, "POST") == 0) call.key = key;
    if (body.size_bytes > 0) {
        call.content_type = path == EVD_CTL_PATH_CREATE_STAGE ? "application/json" : "text/csv";
        call.body = body;
        call.silence_s = STAGING_SECONDS;
    }
    run->status = evd_ctl_operation_run(run->ctl, &call, "Recovering", &response);
    if (run->status != EVD_CTL_DONE) return NULL;
    json_t *json = json_incref(response.json);
    evd_ctl_answer_done(&response);
    return evd_recovery_own(run, json);
}

json_t *evd_recovery_list(struct evd_recovery *run, enum evd_ctl_path path, const char *id, const char *suffix) {
    json_t *items = NULL;
    if (run->status == EVD_CTL_DONE)
        run->status = evd_ctl_ask_pages(run->ctl, call_of(run->ctl, path, id, suffix), &items);
    return evd_recovery_own(run, items);
}

static bool take(void *stream, const char *bytes, size_t size_bytes) {
    return fwrite(bytes, 1, size_bytes, stream) == size_bytes;
}

struct evd_text evd_recovery_download(struct evd_recovery *run, enum evd_ctl_path path, const char *query) {
    if (run->status != EVD_CTL_DONE) return EVD_TEXT("");
    struct evd_ctl_call call = call_of(run->ctl, path, run->form_id, query);
    struct evd_ctl_answer response = {0};
    char *bytes = NULL;
    size_t size_bytes = 0;
    FILE *stream = open_memstream(&bytes, &size_bytes);
    if (stream == NULL) evd_arena_exhausted(&run->ctl->arena);
    call.sink = &(struct evd_ctl_sink){take, stream};
    run->status = evd_ctl_ask(run->ctl, &call, &response);
    evd_ctl_answer_done(&response);
    if (fclose(stream) != 0) run->status = EVD_CTL_FAIL(run->ctl, "Out of memory.");
    evd_arena_defer(&run->ctl->arena, free, bytes);
    return run->status == EVD_CTL_DONE ? (struct evd_text){bytes, size_bytes} : EVD_TEXT("");
}
