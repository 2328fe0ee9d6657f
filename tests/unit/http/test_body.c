/* Chunked request bodies, and bodies that outgrow memory. */
#include "../../../src/http/body.h"
#include "../../support/http_application.h"
#include "../../support/raw_client.h"
#include "evidenced/base/limits.h"

#define CHUNKED(path) "POST " path " HTTP/1.1\r\nHost: x\r\nTransfer-Encoding: chunked\r\n\r\n"

static struct evd_app app;
static struct evd_raw_client client;
static struct evd_raw_response response;

static struct evd_spool *spool_of(size_t max_bytes) {
    char error[EVD_SPOOL_ERROR_BYTES];
    struct evd_spool *spool = evd_spool_open(&(struct evd_spool_options){evd_test_directory(), max_bytes, 0}, error);
    ck_assert_msg(spool != NULL, "%s", error);
    return spool;
}

static void start(void) {
    evd_app_init(&app);
    app.options.spool = spool_of(EVD_MIB);
    evd_app_open(&app);
    evd_raw_open(&client, app.port);
}

static void stop(void) {
    evd_raw_close(&client);
    evd_app_close(&app);
    evd_spool_close(app.options.spool);
}

static void expect(int status, const char *text) {
    ck_assert(evd_raw_receive(&client, true, &response));
    ck_assert_int_eq(response.status, status);
    ck_assert_msg(strstr(response.body, text) != NULL, "%s", response.body);
}

START_TEST(chunks_are_joined_and_the_connection_is_reused) {
    start();
    ck_assert(
        evd_raw_say(&client, CHUNKED("/now") "2\r\nhe\r\n3\r\nllo\r\n0\r\nX: y\r\n\r\n" CHUNKED("/none") "0\r\n\r\n"));
    expect(200, "POST /now hello");
    expect(200, "POST /none ");
    stop();
}
END_TEST

START_TEST(a_chunked_body_may_reach_the_limit_but_not_exceed_it) {
    char request[2 * EVD_APP_BODY_BYTES];
    (void)snprintf(request, sizeof request, CHUNKED("/now") "%x\r\n%0*d\r\n", EVD_APP_BODY_BYTES, EVD_APP_BODY_BYTES,
                   7);
    start();
    ck_assert(evd_raw_say(&client, request) && evd_raw_say(&client, "0\r\n\r\n"));
    expect(200, "007");
    ck_assert(evd_raw_say(&client, request) && evd_raw_say(&client, "1\r\nx\r\n0\r\n\r\n"));
    expect(413, "exceeds the limit of 1000 bytes");
    stop();
    ck_assert_uint_eq(app.wholes, 1);
}
END_TEST

START_TEST(a_chunked_body_that_never_ends_times_out) {
    start();
    ck_assert(evd_raw_say(&client, CHUNKED("/none") "1\r\nx\r\n"));
    evd_app_wait(&app, &app.refusals, 1);
    evd_app_pass_ms(&app, 15001);
    ck_assert(evd_raw_is_closed(&client));
    stop();
    ck_assert_uint_eq(app.wholes, 0);
}
END_TEST

START_TEST(an_http_1_0_stream_that_does_not_fit_the_spool_is_refused) {
    static char piece[2 * EVD_MIB];
    start();
    ck_assert(evd_raw_say(&client, "GET /stream HTTP/1.0\r\n\r\n"));
    evd_app_give(&app, (struct evd_text){piece, sizeof piece}, true);
    expect(409, "Use HTTP/1.1");
    stop();
}
END_TEST

static long resident_kib(const void *mapping) {
    char line[512];
    bool found = false;
    FILE *maps = fopen("/proc/self/smaps", "re");
    ck_assert_ptr_nonnull(maps);
    while (fgets(line, sizeof line, maps) != NULL && !(found && strncmp(line, "Rss:", 4) == 0))
        found = found || strtoull(line, NULL, 16) == (uintptr_t)mapping;
    (void)fclose(maps);
    ck_assert(found);
    return strtol(line + 4, NULL, 10);
}

START_TEST(a_large_body_moves_to_the_spool_intact_and_does_not_stay_resident) {
    static char block[100000];
    enum { BLOCKS = 120 };
    struct evd_http_body body = {.spool = spool_of(16 * EVD_MIB)};
    for (int i = 0; i < BLOCKS; i++) {
        memset(block, i + 1, sizeof block);
        ck_assert_uint_eq(evd_http_body_append(&body, (struct evd_text){block, sizeof block}).status, 0);
        if (i == BLOCKS / 4) ck_assert_uint_eq(evd_http_body_reserve(&body, BLOCKS * sizeof block).status, 0);
    }
    ck_assert_int_le(resident_kib(body.bytes), 4096);
    for (size_t i = 0; i < BLOCKS; i++) {
        ck_assert_uint_eq(evd_http_body_read(&body, i * sizeof block, block, sizeof block), sizeof block);
        ck_assert(block[0] == (char)(i + 1) && memcmp(block, block + 1, sizeof block - 1) == 0);
    }
    ck_assert_int_le(resident_kib(body.bytes), 4096);
    evd_http_body_done(&body);
    evd_spool_close(body.spool);
}
END_TEST

START_TEST(on_a_full_disk_a_response_uses_memory_until_the_budget_ends) {
    static char piece[EVD_MIB];
    static struct evd_budget budget = {.limit_bytes = 8 * EVD_MIB};
    char error[EVD_SPOOL_ERROR_BYTES];
    const struct evd_spool_options full = {evd_test_directory(), 64 * EVD_MIB, UINT64_MAX};
    struct evd_budget_account account = {.budget = &budget};
    struct evd_http_body body = {.spool = evd_spool_open(&full, error), .account = &account, .may_replace_disk = true};
    for (int i = 0; i < 5; i++)
        ck_assert_uint_eq(evd_http_body_append(&body, (struct evd_text){piece, sizeof piece}).status, 0);
    ck_assert_uint_eq(evd_http_body_append(&body, (struct evd_text){piece, sizeof piece}).status, 507);
    ck_assert_uint_eq(body.size_bytes, 5 * EVD_MIB);
    evd_http_body_done(&body);
    ck_assert_uint_eq(account.held_bytes, 0);
    evd_spool_close(body.spool);
}
END_TEST

EVD_TEST_MAIN("http: bodies", chunks_are_joined_and_the_connection_is_reused,
              a_chunked_body_may_reach_the_limit_but_not_exceed_it, a_chunked_body_that_never_ends_times_out,
              an_http_1_0_stream_that_does_not_fit_the_spool_is_refused,
              a_large_body_moves_to_the_spool_intact_and_does_not_stay_resident,
              on_a_full_disk_a_response_uses_memory_until_the_budget_ends)
