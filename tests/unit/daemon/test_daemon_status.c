/*
 * What the log says of readiness.
 */
#include "../../../src/daemon/daemon_private.h"

#include "../../support/test.h"
#include "evidenced/store/adapter.h"

#include <unistd.h>

static const char *complaint;

static void complain(struct evd_store *store, char ret_complaint[EVD_STORE_COMPLAINT_BYTES]) {
    (void)store;
    (void)snprintf(ret_complaint, EVD_STORE_COMPLAINT_BYTES, "%s", complaint);
}

static const struct evd_store_adapter adapter = {.complaint = complain};

static const struct {
    enum evd_outcome_code code;
    const char *complaint, *logged; /* NULL: nothing */
} rows[] = {
    {EVD_OK, "", NULL},
    {EVD_STORE_IS_UNAVAILABLE, "", "not-ready"},
    {EVD_STORE_IS_UNAVAILABLE, "", NULL},
    {EVD_STORE_IS_UNAVAILABLE, "No log.", "No log."},
    {EVD_STORE_IS_UNAVAILABLE, "No log.", NULL},
    {EVD_STORE_IS_UNAVAILABLE, "No disk.", "No disk."},
    {EVD_STORE_IS_UNAVAILABLE, "", NULL},
    {EVD_STORE_IS_FULL, "No disk.", "StoreFull"},
    {EVD_OK, "", "ready"},
    {EVD_STORE_IS_UNAVAILABLE, "No disk.", "No disk."},
};

/* A log for each step, read to its end. */
START_TEST(why_the_store_is_not_ready_is_logged_once_and_when_it_is_known_later) {
    struct evd_store store = {.adapter = &adapter};
    struct evd_daemon daemon = {.clock = evd_clock_system(), .store = &store, .told = EVD_OUTCOME_COUNT};
    for (size_t i = 0; i < sizeof rows / sizeof *rows; i++) {
        char text[2048] = "";
        int ends[2];
        ck_assert_int_eq(pipe(ends), 0);
        daemon.log = evd_log_new(ends[1], EVD_LOG_INFO, daemon.clock);
        complaint = rows[i].complaint;
        evd_daemon_tell_readiness(&daemon, rows[i].code);
        evd_log_free(daemon.log);
        (void)close(ends[1]);
        ck_assert_int_ge(read(ends[0], text, sizeof text - 1), 0);
        (void)close(ends[0]);
        bool as_told = rows[i].logged == NULL ? text[0] == '\0' : strstr(text, rows[i].logged) != NULL;
        ck_assert_msg(as_told, "%zu: %s", i, text);
    }
}
END_TEST

EVD_TEST_MAIN("http: readiness in the log", why_the_store_is_not_ready_is_logged_once_and_when_it_is_known_later)
