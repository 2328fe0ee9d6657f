/* A file is stored in several transactions: conflicts, interruptions and abandoned uploads. */
#include "../support/behind.h"
#include "../support/imports.h"
#include "../support/scripted_store.h"

#include "evidenced/commands/plans.h"
#include "evidenced/records/keys.h"

enum { ROWS = 2 * EVD_LIMIT_IMPORT_BATCH + 1, HOUR_MS = 3600 * 1000 };

static struct house house;
static struct imports imports;
static char *csv;
static unsigned commits;

/* Three commits outlast one deadline. One after the first fails with the status in `self`. */
static void on_commit(void *self, const struct evd_write *writes, size_t count) {
    size_t batches = 0;
    for (size_t i = 0; i < count; i++)
        batches += writes[i].key.in == EVD_IN_IMPORT_BATCH;
    ck_assert_uint_eq(batches, 1);
    evd_test_clock_advance(&house.clock, EVD_LIMIT_DEADLINE_MS * 2 / 5);
    if (++commits == 2) scripted_answer(house.script, SCRIPTED_COMMIT, *(const enum evd_store_status *)self, 1);
}

static void upload(unsigned key, const char *content, enum evd_outcome_code expected) {
    struct reply reply = imports_ask(&imports, house.admin, key, &(struct import_file){.content = content});
    ck_assert_int_eq(reply.code, expected);
    reply_done(&reply);
}

static void begin_with_failure(enum evd_store_status status, enum evd_outcome_code expected) {
    house_open_scripted(&house, 0);
    house_furnish(&house, 1, 2);
    imports_open(&imports, &house);
    csv = imports_csv(0, ROWS);
    commits = 0;
    scripted_before_commit(house.script, on_commit, &status);
    upload(1, csv, expected);
    scripted_before_commit(house.script, NULL, NULL);
}

static void end_with_all_rows(unsigned key) {
    imports_run(&imports);
    json_t *rows = imports_rows(&imports, evd_operation_id(house.project, house.admin, command_id(key)), "added");
    ck_assert_uint_eq(json_array_size(rows), ROWS);
    ck_assert_uint_eq(behind_count(&house, EVD_INDEX_staged_uploads, NULL, 0), 0);
    json_decref(rows);
    free(csv);
    imports_close(&imports);
    house_close(&house);
}

START_TEST(a_part_that_conflicts_is_retried_within_its_own_deadline) {
    begin_with_failure(EVD_STORE_CONFLICT, EVD_OK);
    end_with_all_rows(1);
}
END_TEST

START_TEST(an_interrupted_upload_is_invisible_and_resumes_with_the_same_file) {
    begin_with_failure(EVD_STORE_UNAVAILABLE, EVD_STORE_IS_UNAVAILABLE);
    ck_assert_uint_eq(behind_count(&house, EVD_INDEX_operations, NULL, 0), 0);
    upload(1, "title\nOther\n", EVD_COMMAND_DIGEST_MISMATCH);
    upload(1, csv, EVD_OK);
    end_with_all_rows(1);
}
END_TEST

static void expire_uploads(void) {
    for (int chunk = 0; chunk < 3; chunk++) {
        struct asked *job = asked_new(&house, evd_job_expire_uploads.command,
                                      (struct evd_ids){.project = house.project}, house.admin, command_id(0), NULL);
        asked_go(job);
        asked_await(job);
        asked_drop(job);
    }
}

START_TEST(a_job_deletes_an_upload_after_an_idle_hour) {
    struct evd_arena arena;
    evd_arena_init(&arena, 16 * EVD_MIB);
    begin_with_failure(EVD_STORE_UNAVAILABLE, EVD_STORE_IS_UNAVAILABLE);
    evd_uuid chunk = evd_import_batch_id(evd_operation_id(house.project, house.admin, command_id(1)), 0);
    expire_uploads();
    ck_assert_ptr_nonnull(BEHIND_READ(&house, import_batch, chunk, &arena));
    evd_test_clock_advance(&house.clock, HOUR_MS);
    expire_uploads();
    ck_assert_ptr_null(BEHIND_READ(&house, import_batch, chunk, &arena));
    upload(1, csv, EVD_OK);
    end_with_all_rows(1);
    evd_arena_done(&arena);
}
END_TEST

EVD_TEST_MAIN("commands: import staging", a_part_that_conflicts_is_retried_within_its_own_deadline,
              an_interrupted_upload_is_invisible_and_resumes_with_the_same_file,
              a_job_deletes_an_upload_after_an_idle_hour)
