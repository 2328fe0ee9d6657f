/*
 * Clients that say all they have to say and end their side of the connection with it. The reaper runs as fast as it can
 * until the server has ended its own; the server's clock stands still, so no patience ends.
 */
#include "../../support/http_application.h"
#include "../../support/raw_client.h"

#include <errno.h>
#include <sys/socket.h>

static const struct {
    const char *what, *bytes;
    int status; /* 0: the connection ends without an answer */
} clients[] = {
    {"nothing", "", 0},
    {"an empty line", "\r\n", 0},
    {"a request", "GET /now HTTP/1.1\r\nHost: x\r\n\r\n", 200},
    {"a request for a worker", "GET /worker HTTP/1.1\r\nHost: x\r\n\r\n", 200},
    {"a request and its body", "POST /now HTTP/1.1\r\nHost: x\r\nContent-Length: 2\r\n\r\nhi", 200},
    {"half a request line", "GET /now HTT", 0},
    {"half a head", "GET /now HTTP/1.1\r\nHost: x\r\n", 0},
    {"half a body", "POST /now HTTP/1.1\r\nHost: x\r\nContent-Length: 5\r\n\r\nhi", 0},
};

/* All that the server says, until it ends the connection. */
static size_t hear(struct evd_app *app, const struct evd_raw_client *client, char *ret_said, size_t room_bytes) {
    size_t size_bytes = 0;
    ssize_t got;
    do {
        evd_http_server_reap(app->server);
        got = recv(client->fd, ret_said + size_bytes, room_bytes - 1 - size_bytes, MSG_DONTWAIT);
        if (got > 0) size_bytes += (size_t)got;
    } while (got > 0 || (got < 0 && (errno == EAGAIN || errno == EINTR)));
    ret_said[size_bytes] = '\0';
    return size_bytes;
}

static void connect_to(struct evd_app *app, struct evd_raw_client *client) {
    const char *path = app->options.listen + strlen("unix:");
    if (app->port == 0)
        evd_raw_open_unix(client, path);
    else
        evd_raw_open(client, app->port);
}

static void try(size_t i, const char *listen) {
    struct evd_app app;
    struct evd_raw_client client;
    char said[4096];
    evd_app_init(&app);
    app.options.listen = listen;
    evd_app_open(&app);
    connect_to(&app, &client);
    ck_assert(evd_raw_say(&client, clients[i].bytes));
    ck_assert_int_eq(shutdown(client.fd, SHUT_WR), 0);
    size_t size_bytes = hear(&app, &client, said, sizeof said);
    int status = size_bytes == 0 ? 0 : (int)strtol(said + strlen("HTTP/1.1 "), NULL, 10);
    ck_assert_msg(status == clients[i].status, "%s: %d: %s", clients[i].what, status, said);
    evd_raw_close(&client);
    evd_app_close(&app);
}

START_TEST(a_client_that_ends_its_side_is_answered_or_let_go_at_once) {
    char unix_socket[300];
    (void)snprintf(unix_socket, sizeof unix_socket, "unix:%s/socket", evd_test_directory());
    for (size_t i = 0; i < sizeof clients / sizeof *clients; i++)
        for (int again = 0; again < 10; again++)
            try(i, again % 2 == 0 ? "127.0.0.1:0" : unix_socket);
}
END_TEST

EVD_TEST_MAIN("http: clients that end their side", a_client_that_ends_its_side_is_answered_or_let_go_at_once)
