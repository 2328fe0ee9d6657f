/* Claims under an injected clock, and pools under races. The lease and the grace period are 120 minutes. */
#include "../support/behind.h"
#include "../support/calls.h"
#include "../support/extraction.h"
#include "../support/imports.h"
#include "../support/review.h"
#include "../support/screening.h"
#include "../support/scripted_store.h"

#include "evidenced/commands/plans.h"
#include "evidenced/domain/stages/admission.h"
#include "evidenced/runtime/job.h"

static struct house house;
static struct imports imports;
static struct reply last;
static evd_uuid profile;
static unsigned key = 5000;

static void begin(void) {
    profile = evd_uuid_nil();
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
    struct evd_ids ids = {.project = house.project, .study = house.study, .stage = house.stage, .profile = profile};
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

/* Takes `body`. */
static void succeed(const struct evd_command *command, unsigned who, char *body) {
    ck_assert_int_eq(request(command, who, body), EVD_OK);
    free(body);
}

static json_t *first_of(const json_t *object, const char *list) {
    return json_array_get(json_object_get(object, list), 0);
}

START_TEST(a_large_sample_is_opened_by_an_operation) {
    static const int opened[] = {1001, 11};
    begin();
    free(review_studies(&house, 1010));
    for (int plan = 0; plan < 2; plan++) {
        succeed(&evd_command_open_batch, 0, json_of("{'planVersion':%d,'count':1001}", plan));
        run_operations();
        struct reply operation = imports_look(&imports, imports_id(&last, "operationId"));
        ck_assert_str_eq(text_of(&operation, "status"), "succeeded");
        ck_assert_int_eq(number_of(&(struct reply){.body = json_object_get(operation.body, "result")}, "changed"),
                         opened[plan]);
        reply_done(&operation);
    }
    succeed(&evd_command_list_pool_events, 0, NULL);
    ck_assert_uint_eq(json_array_size(json_object_get(last.body, "items")), 7);
    ck_assert_int_eq(claim(1), EVD_OK);
    end();
}
END_TEST

START_TEST(a_cancelled_batch_keeps_what_it_opened_and_opens_no_more) {
    begin();
    free(review_studies(&house, 208));
    run_operations();
    succeed(&evd_command_open_batch, 0, json_of("{'planVersion':0,'count':1001}"));
    struct evd_ids ids = {.project = house.project, .operation = imports_id(&last, "operationId")};
    evd_driver_poke(imports.driver, house.project, ids.operation);
    do {
        ck_assert(evd_driver_step(imports.driver));
        succeed(&evd_command_list_pool_events, 0, NULL);
    } while (first_of(last.body, "items") == NULL);
    reply_done(&last);
    last = ask_ok(&house, &evd_command_cancel_operation, ids, house.admin, command_id(key++), NULL);
    run_operations();
    reply_done(&last);
    last = imports_look(&imports, ids.operation);
    ck_assert_str_eq(text_of(&last, "refusal"), "Cancelled");
    succeed(&evd_command_open_batch, 0, json_of("{'planVersion':1,'count':1000}"));
    ck_assert_uint_eq(json_array_size(json_object_get(last.body, "studies")), 10); /* one step opened 200 of 210 */
    imports_expect_sound(&imports);
    end();
}
END_TEST

START_TEST(the_copy_of_a_refused_first_save_can_be_adopted_or_discarded) {
    begin();
    ck_assert_int_eq(claim(1), EVD_OK);
    char *save = save_body(&house, NULL, 1, 1, "a");
    for (unsigned who = 2; who <= 3; who++) {
        bool adopts = who == 2;
        struct evd_ids ids = session_ids(&house);
        reply_done(&last);
        last = ask(&house, &evd_command_save, ids, person(who), command_id(key++), save);
        ids.copy = imports_id(&last, "copyId");
        char *body = adopts ? json_of("{'holder':'%s','etag':0}", text_of(&last, "copyId")) : NULL;
        reply_done(&last);
        last = ask_ok(&house, adopts ? &evd_command_adopt_draft_copy : &evd_command_discard_draft_copy, ids,
                      person(who), command_id(key++), body);
        free(body);
        reply_done(&last);
        last = ask(&house, &evd_command_get_draft_copy, ids, person(who), evd_uuid_nil(), NULL);
        ck_assert_str_eq(text_of(&last, "state"), adopts ? "adopted" : "discarded");
        reply_done(&last);
        last = ask(&house, &evd_command_get_draft, ids, person(who), evd_uuid_nil(), NULL);
        ck_assert_int_eq(last.code, adopts ? EVD_OK : EVD_NOT_FOUND);
        ck_assert(adopts == (first_of(json_object_get(last.body, "content"), "answers") != NULL));
    }
    free(save);
    imports_expect_sound(&imports);
    end();
}
END_TEST

static void begin_combined_stage(const char *agreement) {
    char form[EVD_UUID_TEXT_BYTES + 1];
    begin();
    evd_uuid_format(house.form, form);
    succeed(&evd_command_create_profile, 0, json_of("{'name':'P','definition':{'agreement':%s}}", agreement));
    profile = imports_id(&last, "id");
    succeed(&evd_command_publish_profile, 0, json_of("{'baseVersion':1}"));
    succeed(
        &evd_command_create_stage, 0,
        json_of("{'name':'S','formId':'%s','profileId':'%s','maxUnfinishedStudies':1}", form, text_of(&last, "id")));
    house.stage = imports_id(&last, "id");
    run_operations();
}

/* Votes or corrects. Returns whether the vote is marked as unblinded. */
static bool vote(unsigned who, const char *decision) {
    succeed(&evd_command_get_screening, who, NULL);
    const char *base = json_string_value(json_object_get(json_object_get(last.body, "own"), "id"));
    succeed(&evd_command_decide, who,
            base == NULL ? json_of("{'profileVersion':1,'decision':'%s'}", decision)
                         : json_of("{'profileVersion':1,'decision':'%s','baseDecision':'%s'}", decision, base));
    succeed(&evd_command_get_screening, who, NULL);
    return json_is_true(json_object_get(json_object_get(last.body, "own"), "unblinded"));
}

START_TEST(a_vote_is_marked_once_its_author_could_read_the_others) {
    begin_combined_stage("{'mode':'tieBreak'}");
    review_roles(&house, 2, "['reviewer','reconciler']");
    review_roles(&house, 3, "['reviewer','reconciler']");
    ck_assert(!vote(1, "include"));
    ck_assert(!vote(2, "include"));
    ck_assert(!vote(1, "exclude")); /* Pending again */
    ck_assert(vote(3, "include"));
    ck_assert(vote(2, "exclude"));
    imports_expect_sound(&imports);
    end();
}
END_TEST

START_TEST(next_passes_over_a_claimed_study_that_a_correction_excluded) {
    begin_combined_stage("{'mode':'majority','reviewers':3}");
    (void)vote(1, "include");
    (void)vote(2, "include");
    (void)vote(3, "exclude");
    ck_assert_str_eq(next(1), "found");
    ck_assert(evd_uuid_equal(imports_id(&last, "study"), house.study));
    (void)vote(2, "exclude");
    ck_assert_str_eq(next(1), "found");
    ck_assert(evd_uuid_equal(imports_id(&last, "study"), house.other_study));
    end();
}
END_TEST

static void expect_listed_as_pending(bool updating) {
    succeed(&evd_command_list_studies, 0, NULL);
    json_t *entry = first_of(first_of(last.body, "items"), "screening");
    if (entry == NULL) entry = first_of(json_array_get(json_object_get(last.body, "items"), 1), "screening");
    ck_assert(json_equal(json_object_get(entry, "updating"), json_boolean(updating)));
    ck_assert_str_eq(text_of(&(struct reply){.body = json_object_get(entry, "outcome")}, "finalResult"), "Pending");
}

START_TEST(the_study_list_says_when_an_outcome_is_being_reevaluated) {
    begin_combined_stage("{'mode':'single'}");
    (void)vote(1, "exclude");
    succeed(&evd_command_edit_profile, 0, json_of("{'baseVersion':2,'definition':{'agreement':{'mode':'dual'}}}"));
    succeed(&evd_command_publish_profile, 0, json_of("{'baseVersion':3,'policy':{'completed':'keepCounted'}}"));
    expect_listed_as_pending(true);
    run_operations();
    expect_listed_as_pending(false);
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
    struct evd_name *verdict = &study->summary->profiles.items[0].votes.items[0].verdict;
    *verdict = evd_name_of(verdict->value == EVD_VERDICT_INCLUDE ? EVD_VERDICT_EXCLUDE : EVD_VERDICT_INCLUDE);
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
              a_long_search_continues_in_the_next_request, a_large_sample_is_opened_by_an_operation,
              a_cancelled_batch_keeps_what_it_opened_and_opens_no_more,
              the_copy_of_a_refused_first_save_can_be_adopted_or_discarded,
              a_vote_is_marked_once_its_author_could_read_the_others,
              next_passes_over_a_claimed_study_that_a_correction_excluded,
              the_study_list_says_when_an_outcome_is_being_reevaluated,
              verify_finds_a_lost_pool_entry_and_a_changed_vote)
