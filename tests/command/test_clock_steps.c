/* Commands while the host's clock jumps, and sweeps over a study that a wrong clock has dated in the future. */
#include "../support/behind.h"
#include "../support/extraction.h"
#include "../support/imports.h"
#include "../support/review.h"

#include "evidenced/base/clock_guard.h"
#include "evidenced/base/limits.h"
#include "evidenced/records/keys.h"
#include "evidenced/records/level.h"

enum { HOUR_MS = 3600000 };

static struct house house;
static struct imports driver;
static struct evd_clock_guard *guard;
static struct evd_arena arena;
static unsigned key = 500;

static const struct evd_study *study_of(evd_uuid id) {
    return BEHIND_READ(&house, study, id, &arena);
}

static void pass(int64_t time_ms) {
    house_run(&house);
    evd_test_clock_advance(&house.clock, time_ms);
    evd_runtime_tick(house.runtime);
    house_run(&house);
}

/* A guarded clock. */

static void begin_guarded(void) {
    evd_arena_init(&arena, EVD_MIB);
    house_open(&house, 0);
    house_furnish(&house, 1, 2);
    guard = evd_clock_guard_new(&(struct evd_clock_guard_options){.host = house.time});
    evd_runtime_close(house.runtime);
    house.runtime = evd_runtime_open(&(struct evd_runtime_options){.store = house.store,
                                                                   .clock = evd_clock_guard_clock(guard),
                                                                   .clock_guard = guard,
                                                                   .random = &house.random.random,
                                                                   .queue = 100,
                                                                   .conformance = true});
}

static void end_guarded(void) {
    house_close(&house);
    evd_clock_guard_free(guard);
    evd_arena_done(&arena);
}

static struct asked *begin_save(void) {
    char *body = save_body(&house, NULL, 1, 1, "a");
    struct asked *asked = asked_new(&house, &evd_command_save, session_ids(&house), person(1), command_id(key++), body);
    free(body);
    asked_go(asked);
    return asked;
}

static void expect_outcome(struct reply reply, enum evd_outcome_code code) {
    ck_assert_int_eq(reply.code, code);
    reply_done(&reply);
}

static void expect_saved_now(struct asked *save) {
    ck_assert_uint_ne(asked_order(save), 0);
    expect_outcome(asked_end(save), EVD_OK);
    ck_assert_int_eq(evd_stamp_ms(study_of(house.study)->base.stamp), house.clock.wall_ms);
}

START_TEST(a_Save_waits_until_a_step_is_undone_and_a_read_does_not) {
    begin_guarded();
    house.clock.wall_ms += 3 * HOUR_MS;
    struct asked *save = begin_save();
    pass(1000);
    ck_assert_uint_eq(asked_order(save), 0);
    expect_outcome(ask(&house, &evd_command_get_project, session_ids(&house), house.admin, evd_uuid_nil(), NULL),
                   EVD_OK);
    ck_assert_uint_eq(asked_order(save), 0);
    house.clock.wall_ms -= 3 * HOUR_MS;
    pass(0);
    expect_saved_now(save);
    end_guarded();
}
END_TEST

START_TEST(a_Save_waits_until_a_step_has_lasted_and_takes_the_new_time) {
    begin_guarded();
    house.clock.wall_ms += 3 * HOUR_MS;
    struct asked *save = begin_save();
    pass(EVD_CLOCK_STEP_WAIT_MS - 1);
    ck_assert_uint_eq(asked_order(save), 0);
    pass(1);
    expect_saved_now(save);
    end_guarded();
}
END_TEST

START_TEST(a_clock_that_keeps_jumping_gives_ClockDrift_at_the_deadline) {
    begin_guarded();
    house.clock.wall_ms += HOUR_MS;
    struct asked *save = begin_save();
    for (int64_t waited_ms = 0; waited_ms < EVD_LIMIT_DEADLINE_MS; waited_ms += 1000, house.clock.wall_ms += HOUR_MS)
        pass(1000);
    expect_outcome(asked_end(save), EVD_CLOCK_DRIFT);
    end_guarded();
}
END_TEST

/* A study in the future. */

#define OPTIONS(second)                                                                                                \
    "[{'id':'design','label':'Design','kind':'choice','options':[{'id':'rct','label':'RCT'},{'id':'" second            \
    "','label':'Other'}]}]"

static const char answers[] = "[{'question':'design','value':'obs'}]";

/* Both studies have a completed session. That of house.study is three hours ahead. */
static void begin_with_future_study(void) {
    evd_arena_init(&arena, 16 * EVD_MIB);
    house_open(&house, 0);
    house_furnish(&house, 1, 2);
    review_form(&house, OPTIONS("obs"));
    imports_open(&driver, &house);
    imports_run(&driver);
    (void)review_complete(&house, 1, house.other_study, answers);
    house.clock.wall_ms += 3 * HOUR_MS;
    (void)review_complete(&house, 1, house.study, answers);
    house.clock.wall_ms -= 3 * HOUR_MS;
}

static const struct evd_operation *operation_of(evd_uuid id) {
    return BEHIND_READ(&house, operation, id, &arena);
}

static void catch_up(void) {
    evd_test_clock_advance(&house.clock, (int64_t)3 * HOUR_MS);
    imports_run(&driver);
}

static void end_sound(void) {
    imports_expect_sound(&driver);
    imports_close(&driver);
    house_close(&house);
    evd_arena_done(&arena);
}

static void end_after_catching_up(evd_uuid operation) {
    catch_up();
    ck_assert_int_eq(operation_of(operation)->status.value, EVD_OPERATION_SUCCEEDED);
    end_sound();
}

static const char *id_text(evd_uuid id) {
    char text[EVD_UUID_TEXT_BYTES + 1];
    evd_uuid_format(id, text);
    return evd_text_print(&arena, "%s", text).bytes;
}

static const struct evd_form *form(void) {
    return BEHIND_READ(&house, form, house.form, &arena);
}

/* Takes `body`. Runs any operation that the command begins until it ends or pauses, and returns its id. */
static evd_uuid administer(const struct evd_command *command, char *body) {
    struct evd_ids ids = session_ids(&house);
    ids.stage = house.stage;
    ids.investigator = person(1);
    struct asked *asked = asked_new(&house, command, ids, house.admin, command_id(key++), body);
    asked_go(asked);
    asked_await(asked);
    const evd_uuid operation = asked_call(asked)->made;
    ck_assert_int_eq(asked_call(asked)->outcome.code, EVD_OK);
    asked_drop(asked);
    free(body);
    if (!evd_uuid_is_nil(operation)) evd_driver_poke(driver.driver, house.project, operation);
    while (evd_driver_step(driver.driver) || evd_runtime_work(house.runtime)) {
    }
    return operation;
}

static evd_uuid publish(const char *questions, const char *members) {
    (void)administer(&evd_command_edit_form,
                     json_of("{'baseVersion':%d,'questions':%s}", (int)form()->base.version, questions));
    return administer(&evd_command_publish_form, json_of("{'baseVersion':%d,%s}", (int)form()->base.version, members));
}

static void expect_waiting_for_the_future_study(evd_uuid id) {
    const struct evd_operation *operation = operation_of(id);
    ck_assert_int_eq(operation->status.value, EVD_OPERATION_RUNNING);
    ck_assert_int_gt(operation->result->deferred, 0);
    ck_assert_uint_eq(operation->result->future_studies.count, 1);
    ck_assert(evd_uuid_equal(operation->result->future_studies.items[0], house.study));
    ck_assert(!evd_stamp_is_future(operation->base.stamp, house.clock.wall_ms));
}

START_TEST(a_publication_sweeps_and_admits_the_other_studies_and_then_waits) {
    begin_with_future_study();
    const evd_uuid operation =
        publish("[{'id':'n','label':'N','kind':'integer'}]", "'policy':{'completed':'notCounted'}");
    expect_waiting_for_the_future_study(operation);
    ck_assert_int_eq(form()->paused_until, 0);
    ck_assert_int_eq(study_of(house.other_study)->summary->forms.items[0].qualifying, 0);
    ck_assert_int_eq(study_of(house.study)->summary->forms.items[0].qualifying, 1);
    end_after_catching_up(operation);
}
END_TEST

START_TEST(a_mapping_of_options_waits_only_for_the_future_study) {
    begin_with_future_study();
    const evd_uuid operation =
        publish(OPTIONS("cohort"), "'policy':{'completed':'keepCounted'},"
                                   "'optionMappings':[{'questionId':'design','from':'obs','to':'cohort'}]");
    expect_waiting_for_the_future_study(operation);
    const int64_t changed = operation_of(operation)->result->changed;
    ck_assert_int_eq(changed, 2); /* the other study, and its answer */
    end_after_catching_up(operation);
}
END_TEST

START_TEST(a_stage_is_completed_without_waiting_for_a_study_that_it_only_reads) {
    begin_with_future_study();
    const evd_uuid operation = administer(&evd_command_complete_stage, json_of("{}"));
    const struct evd_stage *stage = BEHIND_READ(&house, stage, house.stage, &arena);
    ck_assert_int_eq(stage->status.value, EVD_STAGE_STATUS_COMPLETED);
    ck_assert(!evd_stamp_is_future(stage->base.stamp, house.clock.wall_ms));
    end_after_catching_up(operation);
}
END_TEST

static bool shows_future_studies(evd_uuid operation) {
    struct reply reply = imports_look(&driver, operation);
    const bool is_shown = json_array_size(json_object_get(json_object_get(reply.body, "result"), "futureStudyIds")) > 0;
    reply_done(&reply);
    return is_shown;
}

/* Adds a stage in which screening decides who gets the form, and one vote in it. */
static void add_pending_vote(void) {
    struct evd_ids ids = {.project = house.project};
    struct reply profile = ask_ok(&house, &evd_command_create_profile, ids, house.admin, command_id(key++),
                                  "{\"name\":\"P\",\"definition\":{\"agreement\":{\"mode\":\"dual\"}}}");
    ids.profile = imports_id(&profile, "id");
    reply_done(&profile);
    expect_outcome(
        ask(&house, &evd_command_publish_profile, ids, house.admin, command_id(key++), "{\"baseVersion\":1}"), EVD_OK);
    char *body = json_of("{'name':'Both','profileId':'%s','formId':'%s'}", id_text(ids.profile), id_text(house.form));
    struct reply stage = ask_ok(&house, &evd_command_create_stage, ids, house.admin, command_id(key++), body);
    ids.stage = imports_id(&stage, "id");
    ids.study = house.other_study;
    reply_done(&stage);
    free(body);
    expect_outcome(ask(&house, &evd_command_decide, ids, person(2), command_id(key++),
                       "{\"profileVersion\":1,\"decision\":\"include\"}"),
                   EVD_OK);
    evd_driver_inherit(driver.driver); /* the new stage began a re-evaluation */
}

static void set_admin_blinded(bool is_blinded) {
    struct evd_membership *admin =
        BEHIND_READ(&house, membership, evd_membership_id(house.project, house.admin), &arena);
    static struct evd_disclosed_work everything;
    admin->disclosed.items = &everything;
    admin->disclosed.count = !is_blinded;
    BEHIND_REPLACE(&house, membership, admin);
}

START_TEST(a_withdrawal_waits_only_for_the_future_study) {
    begin_with_future_study();
    const evd_uuid operation = administer(&evd_command_withdraw_member_work, json_of("{'reason':'Left.'}"));
    expect_waiting_for_the_future_study(operation);
    ck_assert(shows_future_studies(operation));
    add_pending_vote();
    set_admin_blinded(true);
    ck_assert(!shows_future_studies(operation)); /* they would be those on which the member has a form */
    set_admin_blinded(false);
    ck_assert_int_eq(study_of(house.study)->summary->forms.items[0].qualifying, 1);
    end_after_catching_up(operation);
}
END_TEST

START_TEST(a_member_is_removed_although_her_claim_is_in_the_future) {
    begin_with_future_study();
    const struct evd_ids ids = {.project = house.project, .stage = house.stage, .study = house.study};
    house.clock.wall_ms += 3 * HOUR_MS;
    expect_outcome(ask(&house, &evd_command_claim_study, ids, person(2), command_id(key++), "{}"), EVD_OK);
    house.clock.wall_ms -= 3 * HOUR_MS;
    (void)administer(&evd_command_set_member, json_of("{'investigatorId':'%s','roles':[]}", id_text(person(2))));
    expect_outcome(ask(&house, &evd_command_get_project, ids, person(2), evd_uuid_nil(), NULL), EVD_NOT_FOUND);
    evd_driver_inherit(driver.driver);
    catch_up();
    end_sound();
}
END_TEST

START_TEST(a_reviewer_works_on_although_a_study_that_she_has_claimed_is_in_the_future) {
    begin_with_future_study();
    evd_uuid *added = review_studies(&house, 1);
    const evd_uuid claimed = added[0];
    free(added);
    struct evd_ids ids = {.project = house.project, .stage = house.stage, .study = claimed};
    expect_outcome(ask(&house, &evd_command_claim_study, ids, person(2), command_id(key++), "{}"), EVD_OK);
    struct evd_study *study = BEHIND_READ(&house, study, claimed, &arena);
    study->base.stamp = study_of(house.study)->base.stamp;
    BEHIND_REPLACE(&house, study, study);
    ids.study = evd_uuid_nil();
    struct reply next = ask_ok(&house, &evd_command_next_study, ids, person(2), command_id(key++), "{}");
    ck_assert_str_eq(text_of(&next, "study"), id_text(house.other_study));
    reply_done(&next);
    (void)review_complete(&house, 2, house.other_study, answers);
    evd_driver_inherit(driver.driver);
    catch_up();
    end_sound();
}
END_TEST

START_TEST(a_bulk_update_is_refused_and_names_the_future_study) {
    begin_with_future_study();
    const evd_uuid id =
        administer(&evd_command_create_bulk_update,
                   json_of("studyId,title\n%s,A\n%s,B\n", id_text(house.other_study), id_text(house.study)));
    const struct evd_bulk_report *report = operation_of(id)->result->bulk;
    ck_assert_int_eq(operation_of(id)->status.value, EVD_OPERATION_REFUSED);
    ck_assert_int_eq(report->reason.value, EVD_STOP_BUSY);
    ck_assert_uint_eq(report->busy_studies.count, 1);
    ck_assert(evd_uuid_equal(report->busy_studies.items[0].study, house.study));
    ck_assert(evd_text_equal(report->busy_studies.items[0].code, EVD_TEXT("studyInFuture")));
    catch_up();
    end_sound();
}
END_TEST

START_TEST(a_search_for_duplicates_leaves_a_future_pair_to_the_next_one) {
    begin_with_future_study();
    house.clock.wall_ms += 3 * HOUR_MS;
    (void)administer(&evd_command_add_studies,
                     json_of("{'studies':[{'title':'Walking','year':2020},{'title':'Walking'}]}"));
    house.clock.wall_ms -= 3 * HOUR_MS;
    const struct evd_operation *early = operation_of(administer(&evd_command_find_duplicates, json_of("{}")));
    ck_assert_int_eq(early->status.value, EVD_OPERATION_SUCCEEDED);
    ck_assert_uint_eq(early->result->future_studies.count, 2);
    ck_assert_int_eq(early->result->duplicates->queued, 0);
    catch_up();
    const struct evd_operation *late = operation_of(administer(&evd_command_find_duplicates, json_of("{}")));
    ck_assert_int_eq(late->result->duplicates->queued, 1);
    end_sound();
}
END_TEST

/* Each reviewer's walk begins at another place, so some meet the future study first. */
START_TEST(next_passes_over_a_future_study) {
    char other[EVD_UUID_TEXT_BYTES + 1];
    begin_with_future_study();
    evd_uuid_format(house.other_study, other);
    const struct evd_ids ids = {.project = house.project, .stage = house.stage, .study = house.other_study};
    for (unsigned who = 2; who <= 9; who++) {
        struct reply next = ask_ok(&house, &evd_command_next_study, ids, person(who), command_id(key++), "{}");
        ck_assert_str_eq(text_of(&next, "study"), other);
        reply_done(&next);
        expect_outcome(ask(&house, &evd_command_leave_claim, ids, person(who), command_id(key++), "{}"), EVD_OK);
    }
    evd_driver_inherit(driver.driver); /* the first `next` began to fill the pool */
    end_after_catching_up(administer(&evd_command_complete_stage, json_of("{'dryRun':true}")));
}
END_TEST

static void expect_of_admin(const struct evd_command *command, const char *body, enum evd_outcome_code code) {
    const struct evd_ids ids = {.project = house.project};
    expect_outcome(ask(&house, command, ids, house.admin, command_id(key++), body), code);
}

static void create_stage(void) {
    expect_of_admin(&evd_command_create_stage, "{\"name\":\"Unrelated\"}", EVD_OK);
}

/* A stage gets its pool when somebody first asks for a study in it. */
static void give_pool_to_other_stage(void) {
    struct evd_stage_pool pool = {
        .base = {.id = house.other_stage, .stamp = (evd_stamp)house.clock.wall_ms << EVD_STAMP_COUNTER_BITS}};
    BEHIND_INSERT(&house, stage_pool, &pool);
}

static void expect_stopped_by(void (*change_stage)(void)) {
    evd_arena_init(&arena, 16 * EVD_MIB);
    house_open(&house, 0);
    house_furnish(&house, 1, 2);
    house.clock.wall_ms += 3 * HOUR_MS;
    change_stage();
    house.clock.wall_ms -= 3 * HOUR_MS;
    const struct evd_ids ids = {.project = house.project, .stage = house.stage};
    expect_outcome(ask(&house, &evd_command_next_study, ids, person(1), command_id(key++), "{}"), EVD_CLOCK_DRIFT);
    expect_outcome(asked_end(begin_save()), EVD_CLOCK_DRIFT);
    expect_of_admin(&evd_command_add_studies, "{\"studies\":[{\"title\":\"New\"}]}", EVD_CLOCK_DRIFT);
    expect_outcome(ask(&house, &evd_command_get_study, session_ids(&house), person(1), evd_uuid_nil(), NULL), EVD_OK);
    evd_test_clock_advance(&house.clock, (int64_t)3 * HOUR_MS);
    expect_outcome(asked_end(begin_save()), EVD_OK);
    house_close(&house);
    evd_arena_done(&arena);
}

/* A change of a study reads every stage, to find the study's position in each. */
START_TEST(a_future_stage_stops_the_other_stages_and_new_studies_but_no_read) {
    expect_stopped_by(create_stage);
    expect_stopped_by(give_pool_to_other_stage);
}
END_TEST

START_TEST(verify_names_a_future_study_and_does_not_count_it_as_damage) {
    char finding[200], id[EVD_UUID_TEXT_BYTES + 1];
    begin_with_future_study();
    struct streamed found =
        ask_streamed(&house, &evd_command_verify_project, (struct evd_ids){.project = house.project}, house.admin, 100);
    evd_uuid_format(house.study, id);
    (void)snprintf(finding, sizeof finding, "{\"check\":\"stamp\",\"record\":\"study\",\"id\":\"%s\"", id);
    ck_assert_msg(strstr(found.bytes, finding) != NULL, "%s", found.bytes);
    ck_assert_msg(strstr(found.bytes, "\"findings\":2,\"future\":2,") != NULL, "%s", found.bytes); /* and its draft */
    streamed_done(&found);
    set_admin_blinded(true);
    found =
        ask_streamed(&house, &evd_command_verify_project, (struct evd_ids){.project = house.project}, house.admin, 100);
    ck_assert_msg(strstr(found.bytes, id) == NULL && strstr(found.bytes, "sessionDraft") == NULL, "%s", found.bytes);
    ck_assert_msg(strstr(found.bytes, "\"future\":2,") != NULL, "%s", found.bytes);
    streamed_done(&found);
    set_admin_blinded(false);
    end_after_catching_up(administer(&evd_command_complete_stage, json_of("{'dryRun':true}")));
}
END_TEST

EVD_TEST_MAIN("commands: clock steps", a_Save_waits_until_a_step_is_undone_and_a_read_does_not,
              a_Save_waits_until_a_step_has_lasted_and_takes_the_new_time,
              a_clock_that_keeps_jumping_gives_ClockDrift_at_the_deadline,
              a_publication_sweeps_and_admits_the_other_studies_and_then_waits,
              a_mapping_of_options_waits_only_for_the_future_study,
              a_stage_is_completed_without_waiting_for_a_study_that_it_only_reads,
              a_withdrawal_waits_only_for_the_future_study, a_member_is_removed_although_her_claim_is_in_the_future,
              a_reviewer_works_on_although_a_study_that_she_has_claimed_is_in_the_future,
              a_bulk_update_is_refused_and_names_the_future_study,
              a_search_for_duplicates_leaves_a_future_pair_to_the_next_one, next_passes_over_a_future_study,
              a_future_stage_stops_the_other_stages_and_new_studies_but_no_read,
              verify_names_a_future_study_and_does_not_count_it_as_damage)
