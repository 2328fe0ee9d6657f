/*
 * Asking the daemon one thing, and waiting for the answer.
 */
#include "connection.h"

#include <jansson.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

static void ask_once(const struct bench_process *process, unsigned who, const struct bench_request *request,
                     char **ret_answer) {
    struct bench_connection *connection = bench_alloc(sizeof *connection);
    bench_connection_open(connection, process, who);
    bench_connection_ask(connection, request);
    while (!bench_connection_receive(connection, 0)) {
    }
    if (bench_connection_status(connection) / 100 != 2) bench_fail("%s answered %s", request->path, connection->answer);
    struct evd_text answer = bench_connection_body(connection);
    *ret_answer = strndup(answer.bytes, answer.size_bytes);
    if (*ret_answer == NULL) bench_fail("out of memory");
    bench_connection_close(connection);
    free(connection);
}

static void ask(void *self, unsigned who, const char *path, const char *condition, const char *body,
                char **ret_answer) {
    struct bench_request request = {.path = path, .condition = condition, .key = bench_key()};
    if (body != NULL) request.body = evd_text_from(body);
    ask_once(self, who, &request, ret_answer);
}

void bench_http_send_file(struct bench_process *process, const char *path, struct evd_text csv, char **ret_answer) {
    struct bench_request request = {
        .path = path, .headers = "Content-Type: text/csv\r\nPrefer: wait=30\r\n", .key = bench_key(), .body = csv};
    ask_once(process, 0, &request, ret_answer);
}

struct bench_asker bench_http_asker(struct bench_process *process) {
    return (struct bench_asker){.self = process, .ask = ask};
}

char *bench_await_operation(struct bench_asker asker, const char *project, char *response) {
    enum { POLL_US = 20000 }; /* spinning would take a core from the daemon */
    char path[BENCH_PATH_BYTES];
    json_t *started = json_loads(response, 0, NULL), *id = json_object_get(started, "operationId");
    (void)snprintf(path, sizeof path, "/v1/projects/%s/operations/%s", project,
                   json_string_value(id != NULL ? id : json_object_get(started, "id")));
    for (bool is_receipt = id != NULL; is_receipt || strstr(response, "\"running\"") != NULL; is_receipt = false) {
        free(response);
        (void)usleep(POLL_US);
        asker.ask(asker.self, 0, path, NULL, NULL, &response);
    }
    json_decref(started);
    if (strstr(response, "\"succeeded\"") == NULL) bench_fail("an operation failed: %s", response);
    return response;
}
