/* Claims under an injected clock, and pools under races. The lease and the grace period are 120 minutes. */
#include "../support/behind.h"
#include "../support/calls.h"
#include "../support/extraction.h"
#include "../support/imports.h"
#include "../support/review.h"
#include "../support/screening.h"
#include "../support/scripted_store.h"

#include "evidenced/commands/plans.h"
#include "evidenced/domain/admission.h"
#include "evidenced/operation/job.h"

static struct house house;
static struct imports imports;
static struct reply last;
static unsigned key = 5000;

static void begin(void) {
    house_open_scripted(&house, 0);
    house_furnish(&house, 1, 1);
    imports_open(&imports, &house);
}

static void end(void) {
    reply_done(&last);
    imports_close(&imports);
    house_close(&house);
}

static enum evd_outcome_code request(const struct evd_command *command, unsigned who, const char *body) {
    struct evd_ids ids = {.project = house.project, .study = house.study, .stage = house.stage};
    struct reply reply = ask(&house, command, ids, person(who), command_id(key++), body);
    reply_done(&last);
    last = reply;
    return last.code;
}

static enum evd_outcome_code claim(unsigned who) {
    return request(&evd_command_claim_study, who, "{}");
}

/* The reason, or "found". */
static const char *next(unsigned who) {
    ck_assert_int_eq(request(&evd_command_next_study, who, "{}"), EVD_OK);
    return json_is_null(json_object_get(last.body, "study")) ? text_of(&last, "reason") : "found";
}

static void pass_minutes(int64_t minutes) {
    evd_test_clock_advance(&house.clock, minutes * 60000);
}

static void run_operations(void) {
    evd_driver_inherit(imports.driver);
    (void)evd_driver_step(imports.driver);
    (void)evd_driver_step(imports.driver);
    imports_run(&imports);
}

static size_t pool_size(void) {
    return behind_count(&house, EVD_INDEX_pool_entries,
                        &(struct evd_value){.kind = EVD_VALUE_UUID, .uuid = house.stage}, 1);
}

static void complete(unsigned who, evd_uuid study) {
    (void)review_complete(&house, who, study, "[{'question':'q1','value':'a'}]");
}

START_TEST(heartbeats_write_rarely_and_an_expired_claim_is_free) {
    begin();
    ck_assert_int_eq(claim(1), EVD_OK);
    unsigned commits = scripted_counts(house.script).landed;
    for (int beat = 0; beat < 3; beat++) {
        pass_minutes(20);
        ck_assert_int_eq(request(&evd_command_renew_claim, 1, "{}"), EVD_OK);
    }
    ck_assert_uint_eq(scripted_counts(house.script).landed, commits + 1);
    pass_minutes(99);
    ck_assert_int_eq(claim(2), EVD_AT_CAPACITY);
    pass_minutes(1);
    ck_assert_int_eq(claim(2), EVD_OK);
    ck_assert_int_eq(request(&evd_command_renew_claim, 1, "{}"), EVD_OK);
    ck_assert(json_is_null(json_object_get(last.body, "claim")));
    end();
}
END_TEST

static void autosave(unsigned who) {
    char stage[EVD_UUID_TEXT_BYTES + 1];
    evd_uuid_format(house.stage, stage);
    char *body = json_of("{'stage':'%s','holder':'%s','writeSeq':1,'baseVersion':null,'formVersion':1,"
                         "'content':{'answers':[{'question':'q1','value':'a','baseRevision':null}]}}",
                         stage, stage);
    struct asked *put =
        asked_new(&house, &evd_command_put_draft, session_ids(&house), person(who), evd_uuid_nil(), body);
    asked_call(put)->conditions.if_none_match = EVD_TEXT("*");
    asked_go(put);
    reply_done(&last);
    last = asked_end(put);
    ck_assert_int_eq(last.code, EVD_OK);
    free(body);
}

START_TEST(an_active_draft_keeps_its_claim_through_expiry_and_leaving) {
    begin();
    ck_assert_int_eq(claim(1), EVD_OK);
    pass_minutes(100);
    autosave(1);
    pass_minutes(119);
    ck_assert_int_eq(claim(2), EVD_AT_CAPACITY);
    ck_assert_int_eq(request(&evd_command_leave_claim, 1, "{}"), EVD_OK);
    ck_assert_int_eq(claim(2), EVD_AT_CAPACITY);
    pass_minutes(1);
    ck_assert_int_eq(claim(2), EVD_OK);
    end();
}
END_TEST

START_TEST(the_job_removes_a_suspended_claim_after_its_grace_period) {
    begin();
    ck_assert_int_eq(claim(1), EVD_OK);
    pass_minutes(100);
    ck_assert_int_eq(request(&evd_command_leave_claim, 1, "{\"suspend\":true}"), EVD_OK);
    for (size_t hour = 1; hour <= 2; hour++) {
        pass_minutes(60);
        ck_assert_int_eq(request(evd_job_expire_claims.command, 0, NULL), EVD_OK);
        ck_assert_uint_eq(behind_count(&house, EVD_INDEX_claim_expiries, NULL, 0), 2 - hour);
    }
    end();
}
END_TEST

/* Commit hooks: a rival commits first, once. */
static void rival_claims(void *self, const struct evd_write *writes, size_t count) {
    (void)self, (void)writes, (void)count;
    scripted_before_commit(house.script, NULL, NULL);
    house.stage = house.other_stage;
    ck_assert_int_eq(claim(2), EVD_OK);
}

static void rival_completes(void *self, const struct evd_write *writes, size_t count) {
    if (count == 0 || writes[0].key.in != EVD_IN_POOL_ENTRY) return;
    scripted_before_commit(house.script, NULL, NULL);
    complete(2, *(const evd_uuid *)self);
}

START_TEST(next_loses_the_last_slot_to_a_claim_through_another_stage) {
    begin();
    complete(3, house.other_study);
    scripted_before_commit(house.script, rival_claims, NULL);
    ck_assert_str_eq(next(1), "allTaken");
    end();
}
END_TEST

START_TEST(a_fill_does_not_reopen_a_study_completed_meanwhile) {
    begin();
    ck_assert_str_eq(next(1), "found");
    bool first = evd_uuid_equal(imports_id(&last, "study"), house.study);
    scripted_before_commit(house.script, rival_completes, first ? &house.other_study : &house.study);
    run_operations();
    ck_assert_uint_eq(pool_size(), 1);
    imports_expect_sound(&imports);
    end();
}
END_TEST

START_TEST(a_filled_pool_follows_new_studies_undo_and_expiry) {
    begin();
    ck_assert_str_eq(next(1), "found");
    run_operations();
    calls_watch(&house);
    ck_assert_str_eq(next(2), "found");
    ck_assert_ptr_nonnull(strstr(calls_watched(&house), "scan poolEntry"));
    free(review_studies(&house, 1));
    ck_assert_str_eq(next(3), "found");
    evd_uuid import = imports_begin(&imports, key++, &(struct import_file){.content = "title\nOne\nTwo\n"});
    imports_run(&imports);
    ck_assert_uint_eq(pool_size(), 5);
    reply_done(&last);
    last = imports_undo(&imports, house.admin, key++, import);
    imports_run(&imports);
    ck_assert_uint_eq(pool_size(), 3);
    ck_assert_str_eq(next(4), "allTaken");
    pass_minutes(120);
    ck_assert_str_eq(next(4), "found");
    imports_expect_sound(&imports);
    end();
}
END_TEST

START_TEST(a_long_search_continues_in_the_next_request) {
    begin();
    ck_assert_int_eq(request(&evd_command_open_batch, 0, "{\"planVersion\":0,\"count\":2}"), EVD_OK);
    ck_assert_int_eq(claim(2), EVD_OK);
    complete(2, house.other_study);
    free(review_studies(&house, 1100));
    ck_assert_str_eq(next(1), "searching");
    ck_assert_str_eq(next(1), "allTaken");
    run_operations();
    ck_assert_str_eq(next(1), "allTaken");
    end();
}
END_TEST

static void expect_finding(const char *text) {
    struct streamed report = ask_streamed(&house, &evd_command_verify_project, session_ids(&house), house.admin, 100);
    ck_assert_msg(strstr(report.bytes, text) != NULL, "%s", report.bytes);
    streamed_done(&report);
}

START_TEST(verify_finds_a_lost_pool_entry_and_a_changed_vote) {
    struct evd_arena arena;
    begin();
    ck_assert_str_eq(next(1), "found");
    run_operations();
    behind_lose(&house, EVD_IN_POOL_ENTRY, evd_pool_entry_id(house.stage, house.study));
    expect_finding("a current pool entry");
    struct evd_ids ids = screening_run_all(&house, NULL);
    house.project = ids.project;
    imports_expect_sound(&imports);
    evd_arena_init(&arena, EVD_MIB);
    struct evd_study *study = BEHIND_READ(&house, study, ids.study, &arena);
    study->summary->profiles.items[0].votes.items[0].verdict = evd_name_of(EVD_VERDICT_INCLUDE);
    BEHIND_REPLACE(&house, study, study);
    expect_finding("a vote equal to decision");
    expect_finding("the outcome that the votes give");
    evd_arena_done(&arena);
    end();
}
END_TEST

EVD_TEST_MAIN("commands: claims", heartbeats_write_rarely_and_an_expired_claim_is_free,
              an_active_draft_keeps_its_claim_through_expiry_and_leaving,
              the_job_removes_a_suspended_claim_after_its_grace_period,
              next_loses_the_last_slot_to_a_claim_through_another_stage,
              a_fill_does_not_reopen_a_study_completed_meanwhile, a_filled_pool_follows_new_studies_undo_and_expiry,
              a_long_search_continues_in_the_next_request, verify_finds_a_lost_pool_entry_and_a_changed_vote)
