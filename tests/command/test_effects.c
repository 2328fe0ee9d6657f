/* The dispatcher and the statistics under crashes, races and an injected clock. */
#include "../support/behind.h"
#include "../support/imports.h"
#include "../support/publishing.h"
#include "../support/review.h"
#include "../support/scripted_store.h"

#include "evidenced/commands/plans.h"
#include "evidenced/effects/dispatch.h"
#include "evidenced/effects/notice.h"
#include "evidenced/effects/statistics.h"
#include "evidenced/effects/ticket.h"
#include "evidenced/operation/phase.h"
#include "evidenced/records/keys.h"
#include "evidenced/runtime/job.h"
#include "evidenced/runtime/writes.h"

enum { CROWD = EVD_INLINE_RECIPIENTS + 5, DAY_MS = 86400000 };

static struct house house;
static struct reply last;
static unsigned key = 5000;

static void begin(void) {
    house_open_scripted(&house, 0);
    house_furnish(&house, 1, 1);
}

static void end(void) {
    reply_done(&last);
    house_close(&house);
}

static const struct reply *request(const struct evd_command *command, unsigned who, const char *body) {
    struct evd_ids ids = {.project = house.project, .stage = house.stage};
    struct reply reply = ask_ok(&house, command, ids, person(who), command_id(key++), body);
    reply_done(&last);
    last = reply;
    return &last;
}

static void run_job(const struct evd_job *job, unsigned times) {
    for (unsigned i = 0; i < times; i++)
        request(job->command, 0, NULL);
}

static size_t inbox_total(void) {
    return behind_count(&house, EVD_INDEX_inbox, NULL, 0);
}

/* Notifies that many reviewers; with 0, every reviewer. Each twice, which must make no difference. */
static unsigned recipients;

static void notify_derive(struct evd_call *call) {
    const struct evd_notice notice = {.kind = EVD_NOTICE_PUBLISHED, .subject = house.form};
    evd_uuid people[CROWD];
    for (unsigned i = 0; i < CROWD; i++)
        people[i] = person(i + 1);
    for (unsigned round = 0; round < 2; round++) {
        evd_notify_each(call, notice, (struct evd_uuids){people, recipients});
        if (recipients == 0) evd_notify_members(call, notice, EVD_CAN_EXTRACT);
    }
    call->receipt = EVD_TEXT("{}");
}

static void notify(unsigned count) {
    static const struct evd_command command = {
        .name = "Notify", .needs = EVD_CAN_READ, .scope = EVD_WRITES_DEFINITIONS, .derive = notify_derive};
    recipients = count;
    request(&command, 0, NULL);
}

START_TEST(notices_are_inline_up_to_the_limit_and_a_retry_or_replay_adds_none) {
    begin();
    scripted_unknown(house.script, SCRIPTED_LOST, 1);
    notify(EVD_INLINE_RECIPIENTS);
    key--;
    notify(EVD_INLINE_RECIPIENTS);
    ck_assert(last.replayed);
    notify(CROWD);
    ck_assert_uint_eq(inbox_total(), EVD_INLINE_RECIPIENTS);
    run_job(&evd_job_fan_out, 4);
    ck_assert_uint_eq(inbox_total(), EVD_INLINE_RECIPIENTS + CROWD);
    end();
}
END_TEST

static void (*rival)(void);

static void run_rival(void *self, const struct evd_write *writes, size_t count) {
    (void)self, (void)writes, (void)count;
    scripted_before_commit(house.script, NULL, NULL);
    rival();
}

static void before_next_commit(void (*action)(void)) {
    rival = action;
    scripted_before_commit(house.script, run_rival, NULL);
}

static void fan_out(void) {
    run_job(&evd_job_fan_out, 1);
}

START_TEST(a_fan_out_survives_restarts_and_a_second_dispatcher) {
    begin();
    for (unsigned who = 10; who <= CROWD; who++)
        review_roles(&house, who, "['reviewer']");
    review_roles(&house, 1, "['observer']");
    fan_out(); /* the notice of that role is the only one that person 1 gets */
    notify(0);
    house_restart(&house);
    fan_out();
    ck_assert(inbox_total() > 1 && inbox_total() <= 1 + EVD_INLINE_RECIPIENTS);
    house_restart(&house);
    before_next_commit(fan_out);
    run_job(&evd_job_fan_out, 2);
    ck_assert_uint_eq(inbox_total(), CROWD);
    for (unsigned who = 0; who <= CROWD; who++)
        ck_assert_int_eq(number_of(request(&evd_command_list_inbox, who, NULL), "unread"), who > 0);
    end();
}
END_TEST

START_TEST(a_deleted_projects_notice_is_dropped_and_later_ones_are_delivered) {
    begin();
    notify(CROWD);
    request(&evd_command_set_enrolment, 0, "{\"enrolled\":false}");
    request(&evd_command_delete_project, 0, NULL);
    operations_finish(&house);
    evd_test_clock_advance(&house.clock, 1);
    house.project = imports_id(request(&evd_command_create_project, 0, "{\"name\":\"Other\"}"), "id");
    notify(CROWD);
    run_job(&evd_job_fan_out, 4);
    ck_assert_uint_eq(inbox_total(), CROWD);
    end();
}
END_TEST

static void start_derive(struct evd_call *call) {
    for (unsigned i = 0; i < 2; i++) {
        struct evd_operation operation = {.base.id = command_id(i + 1),
                                          .kind = evd_name_of(EVD_OPERATION_POOL_FILL),
                                          .status =
                                              evd_name_of(i == 0 ? EVD_OPERATION_RUNNING : EVD_OPERATION_SUCCEEDED),
                                          .phase = evd_name_of(EVD_PHASE_SWEEPING),
                                          .generation = 1,
                                          .requested_by = call->caller,
                                          .stalls_at = call->now_ms + DAY_MS};
        EVD_INSERT_RECORD(call, operation, &operation);
        evd_notify_if_stalled(call, &operation);
    }
    call->receipt = EVD_TEXT("{}");
}

START_TEST(only_an_operation_still_running_at_its_limit_is_reported_as_stalled) {
    begin();
    request(&(struct evd_command){EVD_JOB_COMMAND("Start"), .derive = start_derive}, 0, NULL);
    run_job(&evd_job_fan_out, 2);
    ck_assert_uint_eq(inbox_total(), 0);
    evd_test_clock_advance(&house.clock, DAY_MS);
    run_job(&evd_job_fan_out, 3);
    ck_assert_int_eq(number_of(request(&evd_command_list_inbox, 0, NULL), "unread"), 1);
    end();
}
END_TEST

static struct asked *run_with(const struct evd_command *command, void *argument, const char *body) {
    struct asked *asked = asked_new(&house, command, (struct evd_ids){0}, person(1), evd_uuid_nil(), body);
    asked_call(asked)->request = argument;
    asked_call(asked)->sends_mail = true;
    asked_call(asked)->email = EVD_TEXT("ada@example.org");
    asked_go(asked);
    asked_await(asked);
    ck_assert_int_eq(asked_call(asked)->outcome.code, EVD_OK);
    return asked;
}

static void queue_mail(void) {
    asked_drop(run_with(&evd_command_set_mail_preference, NULL, "{\"enabled\":true}"));
    notify(2);
    fan_out();
}

/* Zero attempts: there is nothing to send. */
static struct evd_intent lease_after(int64_t wait_ms) {
    evd_test_clock_advance(&house.clock, wait_ms);
    struct asked *asked = run_with(&evd_lease_mail, NULL, NULL);
    const struct evd_mail *mail = asked_call(asked)->state;
    struct evd_intent intent = mail->address.size_bytes == 0 ? ((struct evd_intent){0}) : *mail->intent;
    asked_drop(asked);
    return intent;
}

static enum evd_mail_result settle(struct evd_intent intent, enum evd_mail_result result) {
    struct evd_mail mail = {.intent = &intent, .result = result};
    asked_drop(run_with(&evd_settle_mail, &mail, NULL));
    return mail.result;
}

START_TEST(an_expired_mail_lease_is_taken_over_and_sent_mail_is_not_repeated) {
    begin();
    queue_mail();
    struct evd_intent first = lease_after(0);
    house_restart(&house);
    ck_assert_int_eq(lease_after(EVD_MAIL_LEASE_MS - 1).attempts, 0);
    struct evd_intent second = lease_after(1);
    ck_assert_int_eq(second.attempts, 2);
    settle(second, EVD_MAIL_SENT);
    settle(first, EVD_MAIL_FAILED);
    ck_assert_int_eq(lease_after(DAY_MS).attempts, 0);
    end();
}
END_TEST

static bool is_stored(evd_uuid intent) {
    struct evd_arena arena;
    evd_uuid project = house.project;
    evd_arena_init(&arena, EVD_MIB);
    house.project = evd_uuid_nil();
    bool found = BEHIND_READ(&house, intent, intent, &arena) != NULL;
    house.project = project;
    evd_arena_done(&arena);
    return found;
}

START_TEST(failing_mail_backs_off_is_abandoned_and_then_expires) {
    begin();
    queue_mail();
    struct evd_intent intent = lease_after(0);
    for (int64_t attempt = 1, wait_ms = 60000; attempt < 10; attempt++, wait_ms *= 2) {
        ck_assert_int_eq(settle(intent, EVD_MAIL_FAILED), EVD_MAIL_FAILED);
        ck_assert_int_eq(lease_after(wait_ms - 1).attempts, 0);
        intent = lease_after(1);
        ck_assert_int_eq(intent.attempts, attempt + 1);
    }
    ck_assert_int_eq(settle(intent, EVD_MAIL_FAILED), EVD_MAIL_ABANDONED);
    for (int day = 1; day <= 14; day++) {
        ck_assert_int_eq(lease_after(DAY_MS).attempts, 0);
        run_job(&evd_job_expire_intents, 1);
        ck_assert_int_eq(is_stored(intent.base.id), day < 14);
    }
    end();
}
END_TEST

START_TEST(rejected_mail_is_not_retried) {
    begin();
    queue_mail();
    ck_assert_int_eq(settle(lease_after(0), EVD_MAIL_ABANDONED), EVD_MAIL_ABANDONED);
    ck_assert_int_eq(lease_after(DAY_MS).attempts, 0);
    end();
}
END_TEST

START_TEST(queued_mail_is_dropped_after_opting_out_or_leaving_the_project) {
    begin();
    queue_mail();
    request(&evd_command_set_mail_preference, 1, "{\"enabled\":false}");
    ck_assert_int_eq(lease_after(0).attempts, 0);
    queue_mail();
    review_roles(&house, 1, "[]");
    ck_assert_int_eq(lease_after(0).attempts, 0);
    end();
}
END_TEST

enum { STUDIES = 2 * EVD_RECOUNT_STUDIES + 100 };
static evd_uuid *studies;
static long long completed;

static void fold(void) {
    run_job(&evd_job_fold_statistics, 1);
}

static void complete_some(void) {
    for (unsigned who = 1; who <= 4; who++)
        (void)review_complete(&house, who, studies[completed++], "[{'question':'q1','value':'a'}]");
}

/* False while the progress says that it is incomplete. */
static bool check_progress(void) {
    const json_t *view = request(&evd_command_get_progress, 0, NULL)->body;
    const struct reply extraction = {.body = json_object_get(view, "extraction")};
    const struct reply reviewer = {.body = json_array_get(json_object_get(view, "reviewers"), 3)};
    if (json_is_false(json_object_get(view, "complete"))) return false;
    ck_assert_int_eq(number_of(&extraction, "ready"), completed);
    ck_assert_int_eq(number_of(&extraction, "untouched"), STUDIES + 2 - completed);
    ck_assert_int_eq(number_of(&reviewer, "completed"), completed / 4);
    return true;
}

static bool verify_reports_statistics(void) {
    struct streamed report = ask_streamed(&house, &evd_command_verify_project, session_ids(&house), house.admin, 500);
    bool found = strstr(report.bytes, "\"statistics\"") != NULL;
    streamed_done(&report);
    return found;
}

START_TEST(progress_is_exact_through_racing_folds_and_a_recount_repairs_damage) {
    struct evd_arena arena;
    begin();
    studies = review_studies(&house, STUDIES);
    ck_assert(!check_progress());
    for (unsigned round = 0; round < 8; round++) {
        complete_some();
        before_next_commit(round % 3 == 2 ? fold : complete_some);
        fold();
        (void)check_progress();
    }
    review_withdraw(&house, 5, house.study, review_complete(&house, 5, house.study, "[{'question':'q1','value':'a'}]"));
    ck_assert(check_progress() && !verify_reports_statistics());
    fold();
    ck_assert_uint_eq(behind_count(&house, EVD_INDEX_pending_progress, NULL, 0), 0);

    evd_arena_init(&arena, EVD_MIB);
    struct evd_stage_totals *totals = BEHIND_READ(&house, stage_totals, house.stage, &arena);
    totals->reviewers.items[3].completed++;
    BEHIND_REPLACE(&house, stage_totals, totals);
    ck_assert(verify_reports_statistics());
    request(&evd_command_rebuild_progress, 0, NULL);
    run_job(&evd_job_fold_statistics, 3);
    ck_assert(check_progress() && !verify_reports_statistics());
    evd_arena_done(&arena);
    free(studies);
    end();
}
END_TEST

static void turn_fold_on(void) {
    request(&evd_command_set_statistics_mode, 0, "{\"fold\":true}");
    run_job(&evd_job_fold_statistics, 6);
}

START_TEST(with_the_fold_off_nothing_is_pending_and_progress_stays_exact_through_both_switches) {
    begin();
    completed = 0;
    studies = review_studies(&house, STUDIES);
    run_job(&evd_job_fold_statistics, 6);
    request(&evd_command_set_statistics_mode, 0, "{\"fold\":false}");
    operations_finish(&house);
    request(&evd_command_create_stage, 0, "{\"name\":\"Later\"}");
    complete_some();
    ck_assert_uint_eq(behind_count(&house, EVD_INDEX_pending_progress, NULL, 0), 0);
    ck_assert(check_progress() && json_is_true(json_object_get(last.body, "foldOff")));
    before_next_commit(turn_fold_on);
    complete_some();
    ck_assert(check_progress());
    operations_finish(&house);
    run_job(&evd_job_fold_statistics, 9);
    complete_some();
    ck_assert_uint_eq(behind_count(&house, EVD_INDEX_pending_progress, NULL, 0), 4);
    ck_assert(check_progress() && !json_is_true(json_object_get(last.body, "foldOff")));
    free(studies);
    end();
}
END_TEST

START_TEST(a_corrupt_intent_does_not_hold_up_later_ones) {
    const struct evd_job *const jobs[] = {&evd_job_fan_out, NULL};
    struct evd_notice_content content = {.kind = evd_name_of(EVD_NOTICE_PUBLISHED)};
    struct evd_intent intent = {
        .base.id = person(1), .queue = evd_name_of(EVD_INTENT_FAN_OUT), .due_at = 1, .content = &content};
    begin();
    evd_uuid project = house.project;
    house.project = evd_uuid_nil();
    BEHIND_INSERT(&house, intent, &intent);
    behind_damage(&house, EVD_IN_INTENT, intent.base.id, "content");
    house.project = project;
    struct evd_driver *driver =
        evd_driver_open(&(struct evd_driver_options){.runtime = house.runtime, .clock = house.time, .jobs = jobs});
    for (size_t round = 1; round <= 2; round++) {
        notify(CROWD);
        evd_test_clock_advance(&house.clock, evd_job_fan_out.period_ms);
        while (evd_driver_step(driver)) {
        }
        ck_assert_uint_eq(inbox_total(), round * CROWD);
    }
    evd_driver_close(driver);
    end();
}
END_TEST

static enum evd_outcome_code check_ticket_after(int64_t wait_ms, struct evd_ticket_check *check) {
    evd_test_clock_advance(&house.clock, wait_ms);
    struct asked *asked =
        asked_new(&house, &evd_check_ticket, session_ids(&house), evd_uuid_nil(), evd_uuid_nil(), NULL);
    asked_call(asked)->request = check;
    asked_go(asked);
    asked_await(asked);
    enum evd_outcome_code code = asked_call(asked)->outcome.code;
    asked_drop(asked);
    return code;
}

static void expire_token_in_90_s(struct asked *asked) {
    asked_call(asked)->token_expires_ms = evd_clock_wall_ms(house.time) + 90000;
}

START_TEST(a_ticket_lasts_a_minute_and_its_stream_ends_with_the_token) {
    begin();
    house.before = expire_token_in_90_s;
    struct evd_ticket_check check = {
        .ticket = evd_text_from(text_of(request(&evd_command_create_stream_ticket, 1, NULL), "ticket"))};
    ck_assert_int_eq(check_ticket_after(59999, &check), EVD_OK);
    ck_assert_int_eq(check.stream_ends_ms - evd_clock_wall_ms(house.time), 30001);
    ck_assert_int_eq(check_ticket_after(1, &check), EVD_NOT_FOUND);
    end();
}
END_TEST

START_TEST(an_import_notifies_its_requester_once) {
    struct imports imports;
    begin();
    imports_open(&imports, &house);
    (void)imports_begin(&imports, 1, &(struct import_file){.content = "title\nA\n"});
    imports_run(&imports);
    fan_out();
    ck_assert_ptr_nonnull(strstr(request(&evd_command_list_inbox, 0, NULL)->text, "operationFinished"));
    ck_assert_uint_eq(inbox_total(), 1);
    imports_close(&imports);
    end();
}
END_TEST

static unsigned visits;

static void count_visit(struct evd_call *call) {
    visits++;
    evd_job_fold_statistics.command->read(call);
}

static unsigned visits_in(struct evd_driver *driver, unsigned rounds) {
    visits = 0;
    for (unsigned i = 0; i < rounds; i++) {
        evd_test_clock_advance(&house.clock, evd_job_fold_statistics.period_ms);
        while (evd_driver_step(driver)) {
        }
    }
    return visits;
}

START_TEST(the_fold_skips_an_idle_project_and_returns_after_a_commit) {
    struct evd_job job = evd_job_fold_statistics;
    struct evd_command counted = *job.command;
    const struct evd_job *const jobs[] = {&job, NULL};
    counted.read = count_visit;
    job.command = &counted;
    begin();
    struct evd_driver *driver =
        evd_driver_open(&(struct evd_driver_options){.runtime = house.runtime, .clock = house.time, .jobs = jobs});
    ck_assert_uint_gt(visits_in(driver, 3), 0);
    ck_assert_uint_eq(visits_in(driver, 150), 0);
    (void)review_complete(&house, 1, house.study, "[{'question':'q1','value':'a'}]");
    ck_assert_uint_eq(visits_in(driver, 1), 1);
    ck_assert_uint_eq(behind_count(&house, EVD_INDEX_pending_progress, NULL, 0), 0);
    evd_driver_close(driver);
    end();
}
END_TEST

enum { STAGE_BATCH = 1000 };
static unsigned stages_to_add;

static void add_stages_derive(struct evd_call *call) {
    for (unsigned i = 0; i < stages_to_add; i++) {
        evd_uuid id = evd_made_id("stage", house.project, call->command_id, i);
        struct evd_stage stage = {
            .base.id = id, .name = EVD_TEXT("S"), .status = evd_name_of(EVD_STAGE_STATUS_ACTIVE), .settings_seq = 1};
        struct evd_settings_version settings = {.base.id = evd_settings_version_id(house.project, id, 1),
                                                .stage = id,
                                                .seq = 1,
                                                .session_timeout_minutes = 1,
                                                .suspended_grace_minutes = 1};
        EVD_INSERT_RECORD(call, stage, &stage);
        EVD_INSERT_RECORD(call, settings_version, &settings);
    }
    call->receipt = EVD_TEXT("{}");
}

static void add_stages(unsigned count) {
    static const struct evd_command command = {
        .name = "AddStages", .needs = EVD_CAN_READ, .scope = EVD_WRITES_DEFINITIONS, .derive = add_stages_derive};
    stages_to_add = count;
    request(&command, 0, NULL);
}

START_TEST(stages_are_limited_and_a_project_above_the_limit_keeps_working) {
    begin();
    add_stages(199 - (unsigned)behind_count(&house, EVD_INDEX_stages, NULL, 0));
    request(&evd_command_create_stage, 0, "{\"name\":\"200\"}");
    reply_done(&last);
    last =
        ask(&house, &evd_command_create_stage, session_ids(&house), person(0), command_id(key++), "{\"name\":\"201\"}");
    ck_assert_int_eq(last.code, EVD_SIZE_LIMIT_EXCEEDED);
    add_stages(10);
    (void)review_complete(&house, 1, house.study, "[{'question':'q1','value':'a'}]");
    ck_assert_int_eq(number_of(request(&evd_command_get_readiness, 0, NULL), "belowTarget"), 1);
    end();
}
END_TEST

START_TEST(a_fold_of_more_stages_than_one_read_holds_is_refused) {
    begin();
    for (unsigned count = 1; count <= EVD_LIMIT_READ_KEYS; count += STAGE_BATCH)
        add_stages(STAGE_BATCH);
    reply_done(&last);
    last = ask(&house, evd_job_fold_statistics.command, (struct evd_ids){.project = house.project}, person(0),
               command_id(key++), NULL);
    ck_assert_int_eq(last.code, EVD_SIZE_LIMIT_EXCEEDED);
    end();
}
END_TEST

static enum evd_outcome_code remind(unsigned who) {
    char id[EVD_UUID_TEXT_BYTES + 1], body[100];
    evd_uuid_format(person(who), id);
    (void)snprintf(body, sizeof body, "{\"investigatorId\":\"%s\"}", id);
    const struct evd_ids ids = {.project = house.project};
    struct reply reply = ask(&house, &evd_command_remind_member, ids, person(0), command_id(key++), body);
    const enum evd_outcome_code code = reply.code;
    reply_done(&reply);
    return code;
}

START_TEST(a_member_is_reminded_once_in_24_hours_wherever_midnight_falls) {
    begin();
    const size_t before = inbox_total();
    ck_assert_int_eq(remind(0), EVD_REFUSED);
    ck_assert_int_eq(remind(77), EVD_NOT_FOUND);
    ck_assert_int_eq(remind(1), EVD_OK);
    ck_assert_int_eq(remind(2), EVD_OK);
    for (unsigned hours = 0; hours < 24; hours++) {
        ck_assert_int_eq(remind(1), EVD_REFUSED);
        evd_test_clock_advance(&house.clock, DAY_MS / 24);
    }
    ck_assert_int_eq(remind(1), EVD_OK);
    ck_assert_uint_eq(inbox_total(), before + 3);
    end();
}
END_TEST

EVD_TEST_MAIN("commands: effects", with_the_fold_off_nothing_is_pending_and_progress_stays_exact_through_both_switches,
              a_corrupt_intent_does_not_hold_up_later_ones, a_ticket_lasts_a_minute_and_its_stream_ends_with_the_token,
              stages_are_limited_and_a_project_above_the_limit_keeps_working,
              notices_are_inline_up_to_the_limit_and_a_retry_or_replay_adds_none,
              a_fan_out_survives_restarts_and_a_second_dispatcher,
              a_deleted_projects_notice_is_dropped_and_later_ones_are_delivered,
              only_an_operation_still_running_at_its_limit_is_reported_as_stalled,
              an_expired_mail_lease_is_taken_over_and_sent_mail_is_not_repeated,
              failing_mail_backs_off_is_abandoned_and_then_expires, rejected_mail_is_not_retried,
              queued_mail_is_dropped_after_opting_out_or_leaving_the_project,
              progress_is_exact_through_racing_folds_and_a_recount_repairs_damage,
              a_member_is_reminded_once_in_24_hours_wherever_midnight_falls, an_import_notifies_its_requester_once,
              the_fold_skips_an_idle_project_and_returns_after_a_commit,
              a_fold_of_more_stages_than_one_read_holds_is_refused)
