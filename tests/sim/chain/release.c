/* Sends the first steps to a build of release 0.2.0, so that the rest run on data that it wrote. */
#include "chain.h"

#include "../../support/daemon.h"
#include "../../support/publishing.h"

#include "evidenced/base/buffer.h"
#include "evidenced/commands/plans.h"
#include "evidenced/runtime/parameter.h"

#include <stdlib.h>

struct release {
    struct evd_daemon_process process;
    struct evd_client people[OBSERVER + 1], control;
    unsigned copies;
    bool has_written; /* since the last copy */
};

void release_start(struct chain *chain, const char *directory) {
    struct release *release = chain->release = calloc(1, sizeof *release);
    ck_assert_ptr_nonnull(release);
    ck_assert_int_eq(setenv("EVIDENCED_BIN", directory, 1), 0);
    evd_daemon_process_init(&release->process);
    release->process.store = "embedded";
    evd_daemon_process_start(&release->process);
    evd_client_init_operator(&release->control, &release->process);
    for (unsigned who = 0; who <= OBSERVER; who++) {
        char subject[EVD_UUID_TEXT_BYTES + 1];
        evd_uuid_format(person(who), subject);
        evd_client_init(&release->people[who], &release->process, subject, true);
    }
}

static const char *path_of(struct chain *chain, const struct evd_call *call) {
    struct evd_buffer path;
    char id[EVD_UUID_TEXT_BYTES + 1] = "";
    evd_buffer_init(&path, &chain->arena, EVD_KIB);
    for (const char *at = call->command->path; *at != '\0'; at++) {
#define FORMAT_IF_NAMED(name)                                                                                          \
    if (strncmp(at, "{" #name "}", sizeof #name + 1) == 0) evd_uuid_format(call->ids.name, id);
        EVD_PATH_IDS(FORMAT_IF_NAMED)
#undef FORMAT_IF_NAMED
        evd_buffer_print(&path, "%.*s", *at == '{' ? EVD_UUID_TEXT_BYTES : 1, *at == '{' ? id : at);
        if (*at == '{') at = strchr(at, '}');
    }
    for (size_t i = 0; call->arguments != NULL && call->command->query[i] != NULL; i++)
        if (call->arguments[i].count > 0) /* these requests have at most one */
            evd_buffer_print(&path, "?%s=%s", call->command->query[i]->name, call->arguments[i].texts[0].bytes);
    return evd_text_print(&chain->arena, EVD_TEXT_FMT, EVD_TEXT_ARG(evd_buffer_text(&path))).bytes;
}

static struct evd_reply send_request(struct chain *chain, struct asked *asked) {
    static const char *const methods[] = {"GET", "POST", "PUT", "PATCH", "DELETE"};
    const struct evd_call *call = asked_call(asked);
    const char *headers = "Prefer: wait=30\r\n", *path = path_of(chain, call);
    char key[EVD_UUID_TEXT_BYTES + 1];
    struct evd_reply reply = {0};
    unsigned who = 0;
    while (!evd_uuid_equal(person(who), call->caller))
        who++;
    if (call->media == EVD_MEDIA_CSV) headers = "Prefer: wait=30\r\nContent-Type: text/csv\r\n";
    if (call->conditions.if_none_match.size_bytes > 0) headers = "If-None-Match: *\r\n";
    bool is_read = call->command->commit == EVD_COMMIT_READ;
    evd_uuid_format(call->command_id, key);
    do {
        evd_reply_done(&reply);
        evd_client_ask(&chain->release->people[who], methods[call->command->method], path,
                       is_read || evd_uuid_is_nil(call->command_id) ? NULL : key,
                       call->body.size_bytes == 0 ? NULL : call->body.bytes, headers, &reply);
    } while (reply.status == 202);
    CHAIN_EXPECT(chain, reply.status >= 200 && reply.status < 500, "0.2.0: %s %s", path, reply.body);
    chain->release->has_written |= !is_read && reply.status < 300;
    asked_drop(asked);
    return reply;
}

struct reply release_ask(struct chain *chain, struct asked *asked) {
    struct evd_reply response = send_request(chain, asked);
    bool succeeded = response.status < 300 && strcmp(evd_reply_text(&response, "status"), "refused") != 0;
    struct reply reply = {.code = succeeded ? EVD_OK : EVD_REFUSED, .body = json_incref(response.json)};
    evd_reply_done(&response);
    return reply;
}

void release_cite(struct chain *chain, struct asked *asked, struct citation *citation) {
    struct evd_reply response = send_request(chain, asked);
    ck_assert_ptr_nonnull(evd_reply_header(&response, "As-Of", citation->as_of, sizeof citation->as_of));
    citation->file = (struct streamed){.bytes = strdup(response.body), .size_bytes = response.body_bytes};
    evd_reply_done(&response);
}

/* The house's clock must not be behind the stamps that the release wrote. */
static void open_data(struct chain *chain, const char *directory) {
    atomic_store(&chain->house.clock.wall_ms, evd_clock_wall_ms(evd_clock_system()));
    chain_open_embedded(chain, directory, NULL);
}

void release_copy(struct chain *chain) {
    struct release *release = chain->release;
    if (release == NULL || !release->has_written) return;
    const char *backup = evd_text_print(&chain->arena, "%s/%u", release->process.directory, release->copies++).bytes;
    struct evd_reply reply;
    evd_client_post(&release->control, "/v1/operator/backup", NULL,
                    evd_text_print(&chain->arena, "{\"directory\":\"%s\"}", backup).bytes, &reply);
    CHAIN_EXPECT(chain, reply.status == 200, "the backup: %s", reply.body);
    evd_reply_done(&reply);
    open_data(chain, backup);
    release->has_written = false;
}

void release_upgrade(struct chain *chain) {
    struct release *release = chain->release;
    for (unsigned who = 0; who <= OBSERVER; who++)
        evd_client_done(&release->people[who]);
    evd_client_done(&release->control);
    ck_assert_int_eq(evd_daemon_process_stop(&release->process), 0);
    (void)snprintf(chain->data, sizeof chain->data, "%.250s/data", release->process.directory);
    evd_daemon_process_done(&release->process);
    free(release);
    chain->release = NULL;
    open_data(chain, evd_text_print(&chain->arena, "%s/store", chain->data).bytes);
    chain_run_job(chain, &evd_job_backfill_outcomes);
    operations_finish(&chain->house);
    house_ask_to_see_all(&chain->house, chain->ids.project, person(OBSERVER));
}
