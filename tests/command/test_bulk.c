/* Bulk updates, driven one step at a time so that other things can happen in between. */
#include "../support/behind.h"
#include "../support/imports.h"

#include "evidenced/base/buffer.h"
#include "evidenced/commands/plans.h"
#include "evidenced/domain/studies/study_patch.h"
#include "evidenced/records/keys.h"
#include "evidenced/runtime/job.h"
#include "evidenced/runtime/reader.h"
#include "evidenced/runtime/writes.h"

enum { STUDIES = 110, LAST = STUDIES - 1, MINUTE_MS = 60000 }; /* two batches */

static struct house house;
static struct imports driver;
static struct evd_arena arena;
static evd_uuid import, update, studies[STUDIES];
static struct evd_text hashes[STUDIES], first_doi;
static unsigned next_key = 1000;

#define PRINT(...) evd_text_print(&arena, __VA_ARGS__).bytes

static const char *id_text(evd_uuid id) {
    char text[EVD_UUID_TEXT_BYTES + 1];
    evd_uuid_format(id, text);
    return PRINT("%s", text);
}

static struct evd_study *study(size_t at) {
    return BEHIND_READ(&house, study, studies[at], &arena);
}

static const struct evd_operation *operation(void) {
    return BEHIND_READ(&house, operation, update, &arena);
}

static const struct evd_bulk_report *report(void) {
    return operation()->result->bulk;
}

static size_t count_locks(void) {
    return behind_count(&house, EVD_INDEX_bulk_locks, NULL, 0);
}

static void expect(enum evd_outcome_code code, const struct evd_command *command, size_t at, evd_uuid caller,
                   const char *body) {
    struct evd_ids ids = {.project = house.project,
                          .study = studies[at],
                          .stage = house.stage,
                          .form = house.form,
                          .operation = command == &evd_command_undo_import ? import : update};
    struct reply reply = ask(&house, command, ids, caller, command_id(next_key++), body);
    ck_assert_msg(reply.code == code, "%s: %s", command->name, evd_outcome_entry_of(reply.code)->name);
    if (code == EVD_LOCKED) ck_assert_str_eq(text_of(&reply, "reason"), "bulkUpdate");
    reply_done(&reply);
}

static void correct(size_t at, const char *change) {
    expect(EVD_OK, &evd_command_correct_study, at, house.admin, PRINT("{\"metadataVersion\":0,%s}", change));
    hashes[at] = evd_study_content_hash(study(at), &arena);
}

static void set_role(evd_uuid member, const char *role) {
    expect(EVD_OK, &evd_command_set_member, 0, house.admin,
           PRINT("{\"investigatorId\":\"%s\",\"roles\":[\"%s\"]}", id_text(member), role));
}

/* Clears every title and gives each study the DOI of the next. */
static void upload(struct imports *executor) {
    struct evd_buffer csv;
    evd_buffer_init(&csv, &arena, 0);
    evd_buffer_add_text(&csv, EVD_TEXT("studyId,title,doi,customId\n"));
    for (size_t i = 0; i < STUDIES; i++)
        evd_buffer_print(&csv, "%s,<clear>,10.1/%zu,C%zu\n", id_text(studies[i]), (i + 1) % STUDIES, i);
    struct reply begun = ask_ok(&house, &evd_command_create_bulk_update, (struct evd_ids){.project = house.project},
                                person(9), command_id(next_key++), evd_text_copy(&arena, evd_buffer_text(&csv)).bytes);
    update = imports_id(&begun, "id");
    evd_driver_poke(executor->driver, house.project, update);
    reply_done(&begun);
}

static void run_to(enum evd_operation_phase phase) {
    while (operation()->phase.value != (int)phase)
        ck_assert(imports_step(&driver));
}

/* Stops before the first lock. */
static void begin(void) {
    evd_arena_init(&arena, EVD_LIMIT_CALL_ARENA_BYTES);
    house_open(&house, 0);
    house_furnish(&house, 1, 2);
    imports_open(&driver, &house);
    char *csv = imports_csv(0, STUDIES);
    import = imports_begin(&driver, next_key++, &(struct import_file){.content = csv});
    free(csv);
    imports_run(&driver);
    json_t *rows = imports_rows(&driver, import, "added");
    for (size_t i = 0; i < STUDIES; i++) {
        ck_assert(evd_uuid_parse(evd_text_from(json_string_value(json_object_get(json_array_get(rows, i), "studyId"))),
                                 &studies[i]));
        hashes[i] = evd_study_content_hash(study(i), &arena);
    }
    json_decref(rows);
    first_doi = study(0)->doi;
    set_role(person(9), "admin");
    upload(&driver);
    run_to(EVD_PHASE_LOCKING);
}

static void begin_half_applied(void) {
    begin();
    while (report()->applied == 0)
        ck_assert(imports_step(&driver));
    ck_assert_int_eq(report()->applied, 100);
}

static void end(void) {
    ck_assert_uint_eq(count_locks(), 0);
    imports_expect_sound(&driver);
    imports_close(&driver);
    house_close(&house);
    evd_arena_done(&arena);
}

static void expect_rollback(enum evd_bulk_stop reason) {
    imports_run(&driver);
    ck_assert_int_eq(operation()->status.value, EVD_OPERATION_REFUSED);
    ck_assert_int_eq(report()->reason.value, reason);
    for (size_t i = 0; i < STUDIES; i++)
        ck_assert(evd_text_equal(hashes[i], evd_study_content_hash(study(i), &arena)));
}

static void expect_commit(void) {
    imports_run(&driver);
    ck_assert_int_eq(operation()->status.value, EVD_OPERATION_SUCCEEDED);
    for (size_t i = 0; i < STUDIES; i++)
        ck_assert(evd_text_equal(study(i)->doi, evd_text_print(&arena, "10.1/%zu", (i + 1) % STUDIES)));
}

START_TEST(cancel_rolls_back_and_leaves_the_import_undoable) {
    begin_half_applied();
    expect(EVD_OK, &evd_command_cancel_operation, 0, house.admin, NULL);
    expect_rollback(EVD_STOP_CANCELLED);
    struct reply undo = imports_undo(&driver, house.admin, next_key++, import);
    reply_done(&undo);
    imports_run(&driver);
    ck_assert(study(0)->removed != NULL && study(LAST)->removed != NULL);
    end();
}
END_TEST

START_TEST(losing_the_admin_role_rolls_back) {
    begin_half_applied();
    set_role(person(9), "reviewer");
    expect_rollback(EVD_STOP_DENIED);
    end();
}
END_TEST

START_TEST(time_unlocks_nothing_and_the_ceiling_rolls_back) {
    begin_half_applied();
    evd_test_clock_advance(&house.clock, INT64_C(30) * MINUTE_MS);
    expect(EVD_LOCKED, &evd_command_claim_study, 0, person(1), "{}");
    expect_rollback(EVD_STOP_TIME_LIMIT);
    end();
}
END_TEST

START_TEST(a_paused_executor_cannot_write_after_a_takeover) {
    struct imports successor;
    begin_half_applied();
    imports_open(&successor, &house);
    while (operation()->generation == 1)
        ck_assert(imports_step(&successor));
    int64_t version = operation()->base.version;
    imports_run(&driver);
    ck_assert_int_eq(driver.last_code, EVD_STALE_BASE);
    ck_assert_int_eq(operation()->base.version, version);
    imports_run(&successor);
    imports_close(&successor);
    expect_rollback(EVD_STOP_INTERRUPTED);
    end();
}
END_TEST

static void write_out_of_band(size_t at) {
    struct evd_study *changed = study(at);
    changed->journal = EVD_TEXT("Written by a script");
    BEHIND_REPLACE(&house, study, changed);
    hashes[at] = evd_study_content_hash(changed, &arena);
}

START_TEST(an_out_of_band_write_is_quarantined_until_released) {
    struct evd_driver_figures metrics;
    begin_half_applied();
    write_out_of_band(5);
    write_out_of_band(LAST);
    run_to(EVD_PHASE_QUARANTINED);
    imports_close(&driver);
    house_restart(&house);
    imports_open(&driver, &house);
    while (driver.steps < 2)
        ck_assert(imports_step(&driver));
    evd_driver_figures(driver.driver, &metrics);
    ck_assert_uint_eq(metrics.quarantined, 1);
    ck_assert_uint_eq(count_locks(), STUDIES);
    ck_assert_int_eq(report()->quarantined, 2);
    expect(EVD_OK, &evd_command_release_bulk_update, 0, house.admin, "{\"reason\":\"Checked\"}");
    expect_rollback(EVD_STOP_HASH_MISMATCH);
    ck_assert(evd_uuid_equal(report()->released_by, house.admin) &&
              evd_text_equal(report()->release_reason, EVD_TEXT("Checked")));
    end();
}
END_TEST

START_TEST(work_done_after_planning_survives_commit) {
    begin();
    correct(0, "\"set\":{\"year\":1999}");
    char *body = save_body(&house, NULL, 1, 1, "x");
    expect(EVD_OK, &evd_command_save, 1, person(1), body);
    free(body);
    run_to(EVD_PHASE_COMMITTED);
    expect(EVD_ALREADY_DECIDED, &evd_command_cancel_operation, 0, house.admin, NULL);
    expect_commit();
    ck_assert(study(0)->year == 1999 && study(0)->metadata_seq == 2 && study(1)->summary != NULL);
    end();
}
END_TEST

START_TEST(an_identifier_taken_after_planning_rolls_back_to_the_state_at_locking) {
    begin();
    correct(0, "\"set\":{\"title\":\"Corrected\"}");
    expect(EVD_OK, &evd_command_add_studies, 0, house.admin, "{\"studies\":[{\"customId\":\"C105\"}]}");
    expect_rollback(EVD_STOP_INVALID_ROWS);
    ck_assert_int_eq(report()->restored, 105);
    end();
}
END_TEST

START_TEST(an_old_identifier_stays_taken_until_the_release) {
    begin_half_applied();
    const char *doi = PRINT(EVD_TEXT_FMT, EVD_TEXT_ARG(first_doi));
    size_t count = behind_count(&house, EVD_INDEX_studies, NULL, 0);
    expect(EVD_OK, &evd_command_add_studies, 0, house.admin, PRINT("{\"studies\":[{\"doi\":\"%s\"}]}", doi));
    ck_assert_uint_eq(behind_count(&house, EVD_INDEX_studies, NULL, 0), count);
    imports_expect_sound(&driver);
    expect(EVD_OK, &evd_command_cancel_operation, 0, house.admin, NULL);
    expect_rollback(EVD_STOP_CANCELLED);
    end();
}
END_TEST

START_TEST(a_late_claim_releases_the_locks_and_an_expired_one_is_ignored) {
    begin();
    expect(EVD_OK, &evd_command_claim_study, LAST, person(1), "{}");
    hashes[LAST] = evd_study_content_hash(study(LAST), &arena);
    expect_rollback(EVD_STOP_BUSY);
    evd_test_clock_advance(&house.clock, INT64_C(121) * MINUTE_MS);
    upload(&driver);
    run_to(EVD_PHASE_APPLYING);
    expect(EVD_OK, evd_job_expire_claims.command, 0, house.admin, NULL);
    expect_commit();
    end();
}
END_TEST

START_TEST(an_overlapping_update_is_refused_and_names_the_first) {
    begin_half_applied();
    evd_uuid first = update;
    upload(&driver);
    imports_run(&driver);
    ck_assert_int_eq(report()->reason.value, EVD_STOP_BUSY);
    ck_assert_uint_eq(report()->busy_studies.count, 50);
    ck_assert(evd_uuid_equal(report()->busy_studies.items[0].locked_by, first));
    update = first;
    expect_commit();
    end();
}
END_TEST

START_TEST(a_running_project_wide_operation_refuses_the_update) {
    begin();
    expect(EVD_OK, &evd_command_undo_import, 0, house.admin, NULL);
    expect_rollback(EVD_STOP_OTHER_OPERATION);
    end();
}
END_TEST

START_TEST(an_update_waits_for_a_duplicate_search) {
    begin();
    struct reply search = ask_ok(&house, &evd_command_find_duplicates, (struct evd_ids){.project = house.project},
                                 house.admin, command_id(next_key++), "{}");
    for (int i = 0; i < 3; i++)
        ck_assert(imports_step(&driver));
    ck_assert_int_eq(operation()->phase.value, EVD_PHASE_LOCKING);
    ck_assert_uint_eq(count_locks(), 0);
    evd_driver_poke(driver.driver, house.project, imports_id(&search, "id"));
    reply_done(&search);
    expect_commit();
    end();
}
END_TEST

static void careless_read(struct evd_call *call) {
    EVD_WANT(call, STUDY, call->ids.study, &call->state);
}

static void careless_derive(struct evd_call *call) {
    struct evd_study *changed = EVD_CHANGE(call, study, call->state);
    changed->bulk_lock = NULL;
    EVD_REPLACE_RECORD(call, study, changed);
}

/* test_fates.c walks the commands that have a lane. */
START_TEST(commands_without_a_lane_honour_the_lock) {
    static const struct evd_command careless = {.name = "Careless",
                                                .commit = EVD_COMMIT_SWAP,
                                                .scope = EVD_WRITES_OPERATION,
                                                .read = careless_read,
                                                .derive = careless_derive};
    begin_half_applied();
    expect(EVD_LOCKED, &careless, 0, house.admin, NULL);
    expect(EVD_LOCKED, &evd_command_undo_import, 0, house.admin, NULL);
    expect(EVD_LOCKED, &evd_command_complete_stage, 0, house.admin, "{}");
    expect(EVD_LOCKED, &evd_command_publish_stage_settings, 0, house.admin, "{\"baseVersion\":1}");
    expect(EVD_LOCKED, &evd_command_publish_form, 0, house.admin,
           PRINT("{\"baseVersion\":%lld}", (long long)BEHIND_READ(&house, form, house.form, &arena)->base.version));
    struct evd_ids ids = {.project = house.project, .stage = house.stage, .study = studies[0]};
    struct reply view = ask_ok(&house, &evd_command_get_study, ids, person(1), command_id(0), NULL);
    ck_assert_ptr_nonnull(json_object_get(view.body, "bulkUpdateLock"));
    reply_done(&view);
    struct reply next = ask_ok(&house, &evd_command_next_study, ids, person(1), command_id(next_key++), "{}");
    while (strstr(next.text, "searching") != NULL) {
        reply_done(&next);
        next = ask_ok(&house, &evd_command_next_study, ids, person(1), command_id(next_key++), "{}");
    }
    ck_assert_msg(strstr(next.text, id_text(house.study)) != NULL ||
                      strstr(next.text, id_text(house.other_study)) != NULL,
                  "%s", next.text);
    reply_done(&next);
    expect_commit();
    end();
}
END_TEST

START_TEST(values_are_purged_after_thirty_days) {
    begin();
    expect_commit();
    evd_uuid reserved = evd_study_row_identity(&(struct evd_study_row){.custom_id = EVD_TEXT("C7")}, update, 0);
    for (int period = 1; period <= 2; period++) {
        evd_test_clock_advance(&house.clock, INT64_C(15) * 24 * 60 * MINUTE_MS);
        for (int i = 0; i < 2; i++)
            expect(EVD_OK, evd_job_purge_bulk_updates.command, 0, house.admin, NULL);
        struct reply history = ask_ok(&house, &evd_command_list_study_bulk_updates,
                                      (struct evd_ids){.project = house.project, .study = studies[7]}, house.admin,
                                      command_id(next_key++), NULL);
        const json_t *items = json_object_get(history.body, "items");
        ck_assert_uint_eq(json_array_size(items), 1);
        ck_assert((json_object_get(json_array_get(items, 0), "fields") != NULL) == (period == 1));
        reply_done(&history);
        ck_assert_uint_eq(behind_count(&house, EVD_INDEX_bulk_changes, NULL, 0), period == 1 ? STUDIES : 0);
        ck_assert((BEHIND_READ(&house, bulk_identifier, reserved, &arena) != NULL) == (period == 1));
        ck_assert((BEHIND_READ(&house, bulk_chunk, evd_import_batch_id(update, 0), &arena) != NULL) == (period == 1));
    }
    ck_assert(report()->expired && report()->changed == STUDIES && report()->retained_until == 0);
    expect(EVD_VALIDATION_FAILED, &evd_command_undo_bulk_update, 0, house.admin, NULL);
    end();
}
END_TEST

START_TEST(verification_reports_a_lock_whose_operation_has_ended) {
    begin();
    expect_commit();
    struct evd_study *orphan = study(0);
    orphan->bulk_lock = &(struct evd_bulk_lock){.operation = update, .since = 1};
    BEHIND_REPLACE(&house, study, orphan);
    struct streamed findings = ask_streamed(&house, &evd_command_verify_project,
                                            (struct evd_ids){.project = house.project}, house.admin, EVD_LIMIT_PAGE);
    ck_assert_ptr_nonnull(strstr(findings.bytes, "a bulk lock of a running operation"));
    streamed_done(&findings);
    orphan->bulk_lock = NULL;
    BEHIND_REPLACE(&house, study, orphan);
    end();
}
END_TEST

EVD_TEST_MAIN("bulk", verification_reports_a_lock_whose_operation_has_ended,
              an_old_identifier_stays_taken_until_the_release, cancel_rolls_back_and_leaves_the_import_undoable,
              losing_the_admin_role_rolls_back, time_unlocks_nothing_and_the_ceiling_rolls_back,
              a_paused_executor_cannot_write_after_a_takeover, an_out_of_band_write_is_quarantined_until_released,
              work_done_after_planning_survives_commit,
              an_identifier_taken_after_planning_rolls_back_to_the_state_at_locking,
              a_late_claim_releases_the_locks_and_an_expired_one_is_ignored,
              an_overlapping_update_is_refused_and_names_the_first, a_running_project_wide_operation_refuses_the_update,
              an_update_waits_for_a_duplicate_search, commands_without_a_lane_honour_the_lock,
              values_are_purged_after_thirty_days)
