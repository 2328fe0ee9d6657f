/*
 * The daemon as a service of systemd: what it tells, and sockets that are handed over. The manager's side is the
 * test's.
 */
#include "../support/daemon.h"
#include "../support/manager.h"
#include "../support/raw_client.h"
#include "../support/test.h"

#include <arpa/inet.h>
#include <netinet/in.h>
#include <signal.h>
#include <sys/socket.h>
#include <unistd.h>

static struct evd_daemon_process process;
static struct evd_manager manager;

static void prepare(void) {
    evd_daemon_process_init(&process);
    evd_manager_open(&manager, process.directory);
    process.variables[0] = manager.variable;
}

static void finish(void) {
    evd_daemon_process_done(&process);
    evd_manager_close(&manager);
}

static int status_of(uint16_t port, const char *path) {
    struct evd_raw_client raw;
    static struct evd_raw_response answer;
    evd_raw_open(&raw, port);
    int status = evd_raw_get(&raw, path, &answer);
    evd_raw_close(&raw);
    return status;
}

START_TEST(it_tells_when_it_serves_reloads_and_stops) {
    prepare();
    evd_daemon_process_start(&process);
    evd_manager_expect(&manager, "STATUS=Opening the store.");
    evd_manager_expect(&manager, "STATUS=Serving.");
    evd_manager_expect(&manager, "READY=1");
    ck_assert_int_eq(status_of(process.api_port, "/readyz"), 200);
    evd_daemon_process_signal(&process, SIGHUP);
    evd_manager_expect(&manager, "RELOADING=1\nMONOTONIC_USEC=");
    evd_manager_expect(&manager, "READY=1");
    evd_daemon_process_signal(&process, SIGTERM);
    evd_manager_expect(&manager, "STOPPING=1");
    ck_assert_int_eq(evd_daemon_process_wait(&process), 0);
    finish();
}
END_TEST

START_TEST(what_cannot_start_is_never_ready) {
    prepare();
    process.arguments[0] = "--listen";
    process.arguments[1] = "192.0.2.1:1";
    ck_assert_int_eq(evd_daemon_process_fail(&process), 1);
    char state[64];
    ck_assert_int_lt(recv(manager.fd, state, sizeof state, MSG_DONTWAIT), 0);
    finish();
}
END_TEST

/* Whether the signal finds the store being opened or the loop: nothing is lost, and no service manager sees a failure.
 */
START_TEST(a_stop_before_it_serves_is_a_clean_end) {
    prepare();
    evd_daemon_process_launch(&process);
    evd_manager_expect(&manager, "STATUS=Opening the store.");
    ck_assert_int_eq(evd_daemon_process_stop(&process), 0);
    finish();
}
END_TEST

START_TEST(it_tells_that_it_lives_as_long_as_somebody_waits_for_it) {
    prepare();
    process.variables[1] = "WATCHDOG_USEC=20000";
    evd_daemon_process_start(&process);
    evd_manager_await(&manager, "READY=1");
    evd_manager_expect(&manager, "WATCHDOG=1");
    evd_manager_expect(&manager, "WATCHDOG=1");
    evd_daemon_process_stop(&process);
    finish();
}
END_TEST

START_TEST(a_watchdog_for_another_process_is_not_fed) {
    prepare();
    process.variables[1] = "WATCHDOG_USEC=2000";
    process.variables[2] = "WATCHDOG_PID=1";
    evd_daemon_process_start(&process);
    evd_manager_await(&manager, "READY=1");
    ck_assert_int_eq(status_of(process.api_port, "/livez"), 200);
    evd_daemon_process_signal(&process, SIGTERM);
    evd_manager_expect(&manager, "STOPPING=1");
    ck_assert_int_eq(evd_daemon_process_wait(&process), 0);
    finish();
}
END_TEST

START_TEST(a_manager_that_does_not_listen_is_logged_and_served_without) {
    prepare();
    process.variables[0] = "NOTIFY_SOCKET=/nowhere/notify";
    evd_daemon_process_start(&process);
    evd_daemon_process_await_log(&process, "\"event\":\"systemd-not-told\"");
    ck_assert_int_eq(status_of(process.api_port, "/readyz"), 200);
    ck_assert_int_eq(evd_daemon_process_stop(&process), 0);
    finish();
}
END_TEST

/* Sockets. */

static int listen_somewhere(uint16_t *ret_port) {
    struct sockaddr_in address = {.sin_family = AF_INET, .sin_addr.s_addr = htonl(INADDR_LOOPBACK)};
    socklen_t size = sizeof address;
    int fd = socket(AF_INET, SOCK_STREAM | SOCK_CLOEXEC, 0);
    ck_assert_int_ge(fd, 0);
    ck_assert_int_eq(bind(fd, (const struct sockaddr *)&address, size), 0);
    ck_assert_int_eq(listen(fd, 8), 0);
    ck_assert_int_eq(getsockname(fd, (struct sockaddr *)&address, &size), 0);
    *ret_port = ntohs(address.sin_port);
    return fd;
}

START_TEST(a_socket_that_is_handed_over_takes_the_place_of_listen) {
    uint16_t port;
    prepare();
    process.handed = listen_somewhere(&port);
    process.variables[1] = "LISTEN_FDS=1";
    evd_daemon_process_start(&process);
    ck_assert_uint_eq(process.api_port, port);
    ck_assert_int_eq(status_of(port, "/readyz"), 200);
    (void)close(process.handed);
    finish();
}
END_TEST

/* Whoever connects between two daemons is answered by the second. */
START_TEST(nobody_is_refused_while_it_restarts) {
    struct evd_raw_client early;
    static struct evd_raw_response answer;
    uint16_t port;
    prepare();
    process.handed = listen_somewhere(&port);
    process.variables[1] = "LISTEN_FDS=1";
    evd_daemon_process_start(&process);
    ck_assert_int_eq(evd_daemon_process_stop(&process), 0);
    evd_raw_open(&early, port);
    evd_daemon_process_start(&process);
    ck_assert_int_eq(evd_raw_get(&early, "/readyz", &answer), 200);
    evd_raw_close(&early);
    (void)close(process.handed);
    finish();
}
END_TEST

START_TEST(a_socket_handed_to_another_process_is_left_alone) {
    prepare();
    process.variables[1] = "LISTEN_FDS=1";
    process.variables[2] = "LISTEN_PID=1";
    evd_daemon_process_start(&process);
    ck_assert_int_eq(status_of(process.api_port, "/readyz"), 200);
    finish();
}
END_TEST

START_TEST(more_than_one_socket_is_refused) {
    uint16_t port;
    prepare();
    process.handed = listen_somewhere(&port);
    process.variables[1] = "LISTEN_FDS=2";
    ck_assert_int_eq(evd_daemon_process_fail(&process), 1);
    ck_assert(evd_daemon_process_has_logged(&process, "passed more than one socket"));
    (void)close(process.handed);
    finish();
}
END_TEST

START_TEST(a_socket_that_is_handed_over_is_not_served_without_keys) {
    static const char *const keyless[] = {"--token-jwks", "", "--token-issuer", "", "--token-audience", ""};
    uint16_t port;
    prepare();
    memcpy(process.arguments, keyless, sizeof keyless);
    process.handed = listen_somewhere(&port);
    process.variables[1] = "LISTEN_FDS=1";
    ck_assert_int_eq(evd_daemon_process_fail(&process), 1);
    ck_assert(evd_daemon_process_has_logged(&process, "needs token-jwks for authentication"));
    (void)close(process.handed);
    finish();
}
END_TEST

EVD_TEST_MAIN("http: systemd", it_tells_when_it_serves_reloads_and_stops, what_cannot_start_is_never_ready,
              a_stop_before_it_serves_is_a_clean_end, it_tells_that_it_lives_as_long_as_somebody_waits_for_it,
              a_watchdog_for_another_process_is_not_fed, a_manager_that_does_not_listen_is_logged_and_served_without,
              a_socket_that_is_handed_over_takes_the_place_of_listen, nobody_is_refused_while_it_restarts,
              a_socket_handed_to_another_process_is_left_alone, more_than_one_socket_is_refused,
              a_socket_that_is_handed_over_is_not_served_without_keys)
