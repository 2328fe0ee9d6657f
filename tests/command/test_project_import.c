/* What a failing import of a project leaves in the store. What it stores is in tests/http/project_import.test.ts. */
#include "../support/imports.h"
#include "../support/publishing.h"
#include "../support/scripted_store.h"

#include "evidenced/commands/plans.h"
#include "evidenced/records/keys.h"

static const char review[] =
    "<COCHRANE_REVIEW REVMAN_VERSION='5' TYPE='INTERVENTION'><STUDIES_AND_REFERENCES><STUDIES><INCLUDED_STUDIES>"
    "<STUDY ID='S1' NAME='Lund 2020' YEAR='2020'/></INCLUDED_STUDIES></STUDIES></STUDIES_AND_REFERENCES>"
    "<ANALYSES_AND_DATA><COMPARISON NO='1'><NAME>Zinc</NAME>"
    "<DICH_OUTCOME NO='1' EFFECT_MEASURE='RR' METHOD='MH' RANDOM='NO' TOTALS='YES'><NAME>Colds</NAME>"
    "<GROUP_LABEL_1>Zinc</GROUP_LABEL_1><GROUP_LABEL_2>Placebo</GROUP_LABEL_2>"
    "<DICH_DATA STUDY_ID='S1' EVENTS_1='10' TOTAL_1='50' EVENTS_2='20' TOTAL_2='48'/>"
    "</DICH_OUTCOME></COMPARISON></ANALYSES_AND_DATA></COCHRANE_REVIEW>";

static struct house house;

static struct asked *sending(const struct evd_command *command, unsigned key) {
    struct asked *asked = asked_new(&house, command, (struct evd_ids){0}, person(0), command_id(key), NULL);
    asked_call(asked)->body = evd_text_from(review);
    asked_call(asked)->media = EVD_MEDIA_FILE;
    return asked;
}

static enum evd_outcome_code outcome_of(struct asked *asked) {
    asked_go(asked);
    struct reply reply = asked_end(asked);
    const enum evd_outcome_code code = reply.code;
    reply_done(&reply);
    return code;
}

static enum evd_outcome_code import(unsigned key) {
    return outcome_of(sending(&evd_command_import_project, key));
}

static size_t listed_projects(void) {
    struct reply list =
        ask_ok(&house, &evd_command_list_projects, (struct evd_ids){0}, person(0), evd_uuid_nil(), NULL);
    const size_t count = json_array_size(json_object_get(list.body, "items"));
    reply_done(&list);
    return count;
}

static size_t stored_records(unsigned key) {
    enum { MOST = 100 };
    struct evd_key keys[MOST];
    struct evd_image images[MOST];
    struct evd_arena arena;
    struct evd_txn *txn;
    size_t count, total = 0;
    evd_arena_init(&arena, 64 * EVD_MIB);
    ck_assert_int_eq(evd_txn_open(house.store, EVD_READ_SNAPSHOT, INT64_MAX, &arena, &txn).status, EVD_STORE_OK);
    for (evd_collection in = 1; in < (evd_collection)EVD_COLLECTION_OUTSIDE; in++) {
        const struct evd_range range = {.index = &(struct evd_index){.on = in},
                                        .project = evd_project_id(person(0), command_id(key)),
                                        .limit = MOST};
        if (evd_type_of_collection(in) == NULL) continue;
        ck_assert_int_eq(evd_txn_scan(txn, &range, keys, images, &count).status, EVD_STORE_OK);
        total += count;
    }
    evd_txn_close(txn);
    evd_arena_done(&arena);
    return total;
}

/* Lets so many commits pass, and fails the next. */
static void count_down(void *self, const struct evd_write *writes, size_t count) {
    unsigned *left = self;
    (void)writes;
    (void)count;
    if (--*left == 0) scripted_answer(house.script, SCRIPTED_OPEN, EVD_STORE_FULL, 1);
}

static enum evd_outcome_code import_until(unsigned key, unsigned commits) {
    scripted_before_commit(house.script, count_down, &commits);
    const enum evd_outcome_code code = import(key);
    scripted_before_commit(house.script, NULL, NULL);
    scripted_answer(house.script, SCRIPTED_OPEN, EVD_STORE_OK, 0);
    return code;
}

START_TEST(a_preview_writes_nothing) {
    house_open_scripted(&house, 0);
    ck_assert_int_eq(outcome_of(sending(&evd_command_preview_project_import, 1)), EVD_OK);
    ck_assert_uint_eq(scripted_counts(house.script).calls[SCRIPTED_COMMIT], 0);
    house_close(&house);
}
END_TEST

START_TEST(after_a_failure_at_any_step_there_is_no_project_and_the_retry_stores_the_same) {
    house_open_scripted(&house, 0);
    ck_assert_int_eq(import(0), EVD_OK);
    const unsigned commits = scripted_counts(house.script).landed;
    ck_assert_uint_ge(commits, 6);
    for (unsigned step = 1; step < commits; step++) {
        ck_assert_int_eq(import_until(step, step), EVD_STORE_IS_FULL);
        const bool lacks_only_version = step == commits - 1;
        ck_assert_uint_eq(listed_projects(), step + lacks_only_version);
        house_restart(&house);
        ck_assert_int_eq(import(step), EVD_OK);
        ck_assert_int_eq(import(step), EVD_OK);
        ck_assert_uint_eq(listed_projects(), step + 1);
        ck_assert_uint_eq(stored_records(step), stored_records(0));
    }
    house_close(&house);
}
END_TEST

static void expire_loads_after(int64_t minutes) {
    evd_test_clock_advance(&house.clock, minutes * 60000);
    struct asked *job =
        asked_new(&house, evd_job_expire_loads.command, (struct evd_ids){0}, evd_uuid_nil(), evd_uuid_nil(), NULL);
    asked_go(job);
    asked_await(job);
    asked_drop(job);
    operations_finish(&house);
}

START_TEST(an_abandoned_import_is_erased_after_an_hour_and_a_finished_one_stays) {
    house_open_scripted(&house, 0);
    ck_assert_int_eq(import_until(1, 3), EVD_STORE_IS_FULL);
    ck_assert_int_eq(import(2), EVD_OK);
    expire_loads_after(59);
    ck_assert_uint_gt(stored_records(1), 0);
    expire_loads_after(1);
    expire_loads_after(1);
    ck_assert_uint_eq(stored_records(1), 0);
    ck_assert_int_eq(import(1), EVD_REFUSED);
    ck_assert_uint_gt(stored_records(2), 0);
    ck_assert_uint_eq(listed_projects(), 1);
    house_close(&house);
}
END_TEST

static enum evd_outcome_code outcome_without_memory(const struct evd_command *command, int64_t allocation) {
    struct asked *asked = sending(command, 1);
    asked_call(asked)->attempt_arena.fail_at = allocation;
    return outcome_of(asked);
}

START_TEST(without_memory_at_any_point_the_retry_makes_one_project) {
    enum evd_outcome_code code = EVD_OUT_OF_MEMORY;
    house_open(&house, 0);
    for (int64_t at = 1; code == EVD_OUT_OF_MEMORY; at++)
        code = outcome_without_memory(&evd_command_preview_project_import, at);
    ck_assert_int_eq(code, EVD_OK);
    for (int64_t at = 1; listed_projects() == 0; at += 3) {
        code = outcome_without_memory(&evd_command_import_project, at);
        ck_assert(code == EVD_OUT_OF_MEMORY || (code == EVD_OK && listed_projects() == 1));
    }
    ck_assert_int_eq(import(1), EVD_OK);
    ck_assert_uint_eq(listed_projects(), 1);
    house_close(&house);
}
END_TEST

START_TEST(a_version_that_runs_out_of_memory_is_left_out_and_the_import_says_so) {
    struct reply reply = {.code = EVD_OUT_OF_MEMORY};
    house_open_scripted(&house, 0);
    ck_assert_int_eq(import(0), EVD_OK);
    ck_assert_int_eq(import_until(1, scripted_counts(house.script).landed - 1), EVD_STORE_IS_FULL);
    for (int64_t at = 1; reply.code == EVD_OUT_OF_MEMORY; at++) {
        struct asked *asked = sending(&evd_command_import_project, 1);
        asked_call(asked)->attempt_arena.fail_at = at;
        asked_go(asked);
        reply_done(&reply);
        reply = asked_end(asked);
    }
    const json_t *first = json_array_get(json_object_get(json_object_get(reply.body, "report"), "notTaken"), 0);
    ck_assert_int_eq(reply.code, EVD_OK);
    ck_assert_ptr_null(json_object_get(reply.body, "versionId"));
    ck_assert_str_eq(json_string_value(json_object_get(first, "where")), "The published version");
    ck_assert_ptr_nonnull(strstr(json_string_value(json_object_get(first, "reason")), "raise memory-mib"));
    reply_done(&reply);
    ck_assert_int_eq(import(1), EVD_OK);
    ck_assert_uint_eq(listed_projects(), 2);
    house_close(&house);
}
END_TEST

EVD_TEST_MAIN("commands: importing a project", a_version_that_runs_out_of_memory_is_left_out_and_the_import_says_so,
              a_preview_writes_nothing, after_a_failure_at_any_step_there_is_no_project_and_the_retry_stores_the_same,
              an_abandoned_import_is_erased_after_an_hour_and_a_finished_one_stays,
              without_memory_at_any_point_the_retry_makes_one_project)
