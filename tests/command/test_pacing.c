/* An import beside Saves, on the test's clock. */
#include "../support/behind.h"
#include "../support/imports.h"
#include "../support/scripted_store.h"

#include "evidenced/base/pacer.h"
#include "evidenced/records/keys.h"
#include "evidenced/runtime/pacing.h"

enum { ROWS = EVD_LIMIT_IMPORT_BATCH + 1, COMMIT_MS = 10, SMALL_BATCHES = EVD_PACED_BATCH_DIVISOR + 1 };

static struct house house;
static struct imports imports;
static char *csv;
static unsigned commits, rests, failing_commit;
static int64_t last_end_ms;

static void on_commit(void *self, const struct evd_write *writes, size_t count) {
    (void)self, (void)writes, (void)count;
    rests += commits > 0 && evd_clock_monotonic_ms(house.time) - last_end_ms >= COMMIT_MS;
    evd_test_clock_advance(&house.clock, COMMIT_MS);
    last_end_ms = evd_clock_monotonic_ms(house.time);
    if (++commits == failing_commit) scripted_answer(house.script, SCRIPTED_COMMIT, EVD_STORE_UNAVAILABLE, 1);
}

static void save(void) {
    char *body = save_body(&house, NULL, 1, 1, "a");
    scripted_before_commit(house.script, NULL, NULL);
    struct reply reply = ask_ok(&house, &evd_command_save, session_ids(&house), person(1), command_id(50), body);
    scripted_before_commit(house.script, on_commit, NULL);
    reply_done(&reply);
    free(body);
}

static void become_idle(void) {
    evd_test_clock_advance(&house.clock, EVD_PACER_ACTIVE_US / 1000);
}

static void begin(void) {
    house_open_scripted(&house, 0);
    house_furnish(&house, 1, 2);
    house.paces_background = true;
    house_restart(&house);
    imports_open(&imports, &house);
    csv = imports_csv(0, ROWS);
    commits = rests = failing_commit = 0;
    scripted_before_commit(house.script, on_commit, NULL);
}

static void upload(enum evd_outcome_code expected) {
    struct reply reply =
        imports_ask(&imports, house.admin, 1, &(struct import_file){.content = csv, .options.skip_refused = true});
    ck_assert_int_eq(reply.code, expected);
    reply_done(&reply);
}

static void end_with_all_rows(void) {
    imports_run(&imports);
    struct reply operation = imports_look(&imports, evd_operation_id(house.project, house.admin, command_id(1)));
    ck_assert_str_eq(text_of(&operation, "status"), "succeeded");
    ck_assert_uint_eq(behind_count(&house, EVD_INDEX_studies, NULL, 0), ROWS + 2);
    reply_done(&operation);
    free(csv);
    imports_close(&imports);
    house_close(&house);
}

START_TEST(on_an_idle_daemon_an_import_has_large_commits_and_no_rests) {
    begin();
    upload(EVD_OK);
    end_with_all_rows();
    ck_assert_uint_eq(commits, 2 * 2);
    ck_assert_uint_eq(rests, 0);
}
END_TEST

START_TEST(after_a_save_an_import_has_small_commits_and_no_rests) {
    begin();
    save();
    upload(EVD_OK);
    end_with_all_rows();
    ck_assert_uint_eq(commits, 2 * SMALL_BATCHES);
    ck_assert_uint_eq(rests, 0);
}
END_TEST

static void resume(bool begins_paced) {
    begin();
    if (begins_paced) save();
    failing_commit = 2;
    upload(EVD_STORE_IS_UNAVAILABLE);
    become_idle();
    if (!begins_paced) save();
    upload(EVD_OK);
    end_with_all_rows();
    ck_assert_uint_eq(commits, 1 + 2 * (begins_paced ? SMALL_BATCHES : 2));
}

START_TEST(a_resumed_upload_keeps_its_batch_size) {
    resume(true);
    resume(false);
}
END_TEST

EVD_TEST_MAIN("commands: pacing", on_an_idle_daemon_an_import_has_large_commits_and_no_rests,
              after_a_save_an_import_has_small_commits_and_no_rests, a_resumed_upload_keeps_its_batch_size)
