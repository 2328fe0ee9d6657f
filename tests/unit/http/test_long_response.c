/* A whole response that its client does not read must not hold up the shutdown. */
#include "../../../src/http/internal.h"
#include "../../support/http_application.h"
#include "../../support/raw_client.h"

#include <sys/socket.h>

START_TEST(a_stalled_response_is_cut_with_the_streams) {
    static struct evd_app app;
    static struct evd_raw_client client;
    static struct evd_raw_response response;
    const int buffer_bytes = 4096;
    char first;
    evd_app_init(&app);
    app.options.idle_seconds = 3600;
    evd_app_open(&app);
    evd_raw_open(&client, app.port);
    ck_assert_int_eq(evd_raw_get(&client, "/now", &response), 200);
    evd_app_wait(&app, &app.ended_sent, 1);
    ck_assert_int_eq(setsockopt(app.server->connections->fd, SOL_SOCKET, SO_SNDBUF, &buffer_bytes, sizeof buffer_bytes),
                     0);
    ck_assert(evd_raw_say(&client, "GET /large HTTP/1.1\r\nHost: x\r\n\r\n"));
    ck_assert_int_eq(recv(client.fd, &first, 1, 0), 1);

    evd_http_server_cut_streams(app.server);
    evd_app_wait(&app, &app.ended_unsent, 1);
    ck_assert_uint_eq(evd_app_count(&app, &app.ended_sent), 1);
    evd_raw_close(&client);
    evd_app_close(&app);
}
END_TEST

EVD_TEST_MAIN("http: long responses", a_stalled_response_is_cut_with_the_streams)
