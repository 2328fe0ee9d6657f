/* Built-in sign-in under an injected clock. Each call is also run with each of its allocations failing. */
#include "../support/behind.h"
#include "../support/calls.h"
#include "../support/house.h"
#include "../support/scripted_store.h"

#include "evidenced/commands/sign_in.h"
#include "evidenced/domain/people/account.h"
#include "evidenced/effects/host.h"
#include "evidenced/effects/link_mail.h"
#include "evidenced/effects/password_hasher.h"
#include "evidenced/effects/sign_in.h"
#include "evidenced/records/keys.h"

#define MINUTE_MS INT64_C(60000)
#define DAY_MS    (1440 * MINUTE_MS)

enum { TEXT_BYTES = 600 };

struct browser {
    evd_uuid id, session, personal_token;
    char cookie[TEXT_BYTES];
    bool is_operator;
};

static struct house house;
static struct reply last;
static struct evd_link_mail mailed;
static struct evd_ids ids;
static struct browser control = {.is_operator = true};

static struct evd_text mint(void *self, const struct evd_token_grant *grant, struct evd_arena *arena) {
    (void)self, (void)grant;
    return evd_text_copy(arena, EVD_TEXT("token"));
}

/* Replaces the hasher at link time: a real hash for each failed allocation would take minutes. */
struct evd_password_hasher {
    unsigned jobs;
};

bool evd_password_hasher_is_busy(struct evd_password_hasher *hasher) {
    (void)hasher;
    return false;
}

void evd_password_hasher_submit(struct evd_password_hasher *hasher, struct evd_password_job *job) {
    bool is_right = job->guess.bytes == NULL || evd_text_equal(job->guess, evd_text_from(job->stored_hash));
    hasher->jobs++;
    job->result = is_right ? EVD_PASSWORD_ACCEPTED : EVD_PASSWORD_WRONG;
    if (job->chosen.bytes != NULL) memcpy(job->new_hash, job->chosen.bytes, job->chosen.size_bytes);
    job->done(job->owner);
}

static struct evd_password_hasher fake_hasher;
static const struct evd_sign_in_service service = {
    .hasher = &fake_hasher, .origin = EVD_TEXT_INIT("https://reviews.test"), .mint = mint};

static struct evd_host_status host_status(const void *self) {
    (void)self;
    return (struct evd_host_status){.is_embedded = true};
}

static struct evd_text issue_token(const void *self, struct evd_text secret, struct evd_arena *arena) {
    (void)self;
    return evd_text_copy(arena, secret);
}

static const struct evd_host host = {.status = host_status, .issue_token = issue_token};

static struct asked *prepare(const struct browser *browser, const struct evd_command *command, const char *body) {
    struct asked *asked = asked_new(&house, command, ids, browser->id, evd_uuid_nil(), body);
    struct evd_call *call = asked_call(asked);
    call->sign_in = (struct evd_call_sign_in){.service = &service,
                                              .cookie = evd_text_from(browser->cookie),
                                              .session = command->anonymous ? evd_uuid_nil() : browser->session};
    call->is_operator = browser->is_operator;
    call->sends_mail = true;
    call->sign_in.host = &host;
    call->personal_token = browser->personal_token;
    return asked;
}

/* `budget` is the exact number of store calls of a success, as calls_watched counts them. */
static enum evd_outcome_code run(struct browser *browser, const struct evd_command *command, unsigned budget,
                                 const char *body) {
    for (int64_t at = 1;; at++) {
        struct asked *asked = prepare(browser, command, body);
        struct evd_call *call = asked_call(asked);
        unsigned landed = scripted_counts(house.script).landed, calls = 0;
        call->attempt_arena.fail_at = at;
        calls_watch(&house);
        asked_go(asked);
        asked_await(asked);
        bool failed = call->attempt_arena.fail_at == 0, done = call->outcome.code == EVD_OK;
        for (const char *line = done ? calls_watched(&house) : ""; *line != '\0'; line++)
            calls += *line == '\n';
        if (done && call->sign_in.new_cookie.size_bytes > 0)
            (void)snprintf(browser->cookie, TEXT_BYTES, EVD_TEXT_FMT, EVD_TEXT_ARG(call->sign_in.new_cookie));
        if (done && call->effects.mail != NULL) mailed = *call->effects.mail;
        if (call->parts.committed > 0 && ((const struct evd_password_job *)call->parts.state)->guess.bytes != NULL) {
            landed++; /* the guess was counted */
            evd_test_clock_advance(&house.clock, 6 * MINUTE_MS);
        }
        call->attempt_arena.fail_at = 0;
        reply_done(&last);
        last = asked_end(asked);
        ck_assert_msg((last.code == EVD_OUT_OF_MEMORY) == failed, "%s, allocation %d", command->name, (int)at);
        ck_assert(done || scripted_counts(house.script).landed == landed);
        ck_assert_msg(!done || calls == budget, "%s made %u store calls", command->name, calls);
        if (!failed) return last.code;
    }
}

struct body {
    char text[TEXT_BYTES];
};

static struct body secret_of(const char *url) {
    struct body body;
    (void)snprintf(body.text, sizeof body.text, "{\"secret\":\"%s\"}", strrchr(url, '/') + 1);
    return body;
}

static struct body link_by(struct browser *browser) {
    ck_assert_int_eq(browser->is_operator ? run(browser, &evd_command_create_operator_link, 4, "{}")
                                          : run(browser, &evd_command_create_device_link, 3, NULL),
                     EVD_OK);
    return secret_of(text_of(&last, "url"));
}

static enum evd_outcome_code fetch_token(struct browser *browser, bool renews) {
    enum evd_outcome_code code = run(browser, &evd_command_create_token, renews ? 3 : 2, NULL);
    if (code != EVD_OK) return code;
    ck_assert(evd_uuid_parse(evd_text_from(text_of(&last, "investigatorId")), &browser->id));
    ck_assert(evd_uuid_parse(evd_text_from(text_of(&last, "sessionId")), &browser->session));
    return code;
}

static struct browser signed_in(struct body link) {
    struct browser browser = {0};
    ck_assert_int_eq(run(&browser, &evd_command_sign_in, 3, link.text), EVD_OK);
    ck_assert_int_eq(fetch_token(&browser, false), EVD_OK);
    return browser;
}

static struct browser begin(void) {
    struct evd_sign_in_seed seed;
    house_open_scripted(&house, 0);
    ids = (struct evd_ids){0};
    struct asked *asked = prepare(&control, &evd_open_sign_in_key, NULL);
    asked_call(asked)->request = &seed;
    asked_go(asked);
    asked_await(asked);
    ck_assert_int_eq(asked_call(asked)->outcome.code, EVD_OK);
    asked_drop(asked);
    return signed_in(link_by(&control));
}

static void end(void) {
    reply_done(&last);
    house_close(&house);
}

static void expires_after(struct body link, int64_t minutes) {
    struct browser browser = {0};
    evd_test_clock_advance(&house.clock, minutes * MINUTE_MS - 1);
    ck_assert_int_eq(run(&browser, &evd_command_preview_sign_in_link, 2, link.text), EVD_OK);
    evd_test_clock_advance(&house.clock, 1);
    ck_assert_int_eq(run(&browser, &evd_command_sign_in, 0, link.text), EVD_REFUSED);
}

START_TEST(links_expire) {
    struct browser ada = begin();
    expires_after(link_by(&ada), 15);
    expires_after(link_by(&control), 60);
    end();
}
END_TEST

START_TEST(a_session_ends_after_90_idle_days_or_a_year) {
    struct browser ada = begin(), idle = signed_in(link_by(&ada));
    for (int i = 0; i < 4; i++) {
        evd_test_clock_advance(&house.clock, 90 * DAY_MS - 1);
        ck_assert_int_eq(fetch_token(&ada, true), EVD_OK);
    }
    ck_assert_int_eq(fetch_token(&idle, false), EVD_UNAUTHENTICATED);
    evd_test_clock_advance(&house.clock, 5 * DAY_MS + 4);
    ck_assert_int_eq(fetch_token(&ada, false), EVD_UNAUTHENTICATED);
    end();
}
END_TEST

START_TEST(a_recovery_link_lasts_a_day_and_sign_out_ends_sessions) {
    struct browser ada = begin();
    ids.investigator = ada.id;
    ck_assert_int_eq(run(&control, &evd_command_set_server_admin, 3, "{\"granted\":true}"), EVD_OK);
    ck_assert_int_eq(run(&ada, &evd_command_get_server, 2, NULL), EVD_OK);
    ck_assert_int_eq(run(&ada, &evd_command_list_people, 3, NULL), EVD_OK);
    ck_assert_int_eq(run(&ada, &evd_command_set_creator, 3, "{\"granted\":false}"), EVD_OK);
    ck_assert_int_eq(run(&control, &evd_command_create_recovery_link, 3, NULL), EVD_OK);
    expires_after(secret_of(text_of(&last, "url")), 1440);
    ck_assert_int_eq(run(&ada, &evd_command_sign_out_person, 3, NULL), EVD_OK);
    ck_assert_int_eq(fetch_token(&ada, false), EVD_UNAUTHENTICATED);
    end();
}
END_TEST

static enum evd_outcome_code create_mail_link(void) {
    struct evd_link_mail mail = {.address = "ada@example.org"};
    struct asked *asked = prepare(&control, &evd_create_mail_link, NULL);
    asked_call(asked)->request = &mail;
    asked_go(asked);
    asked_await(asked);
    enum evd_outcome_code code = asked_call(asked)->outcome.code;
    asked_drop(asked);
    return code;
}

START_TEST(a_disabled_person_is_mailed_no_link) {
    struct browser ada = begin();
    ids.investigator = ada.id;
    ck_assert_int_eq(run(&ada, &evd_command_set_sign_in_address, 4, "{\"address\":\"ada@example.org\"}"), EVD_OK);
    struct body link = secret_of(mailed.url);
    ck_assert_int_eq(run(&ada, &evd_command_confirm_sign_in_address, 6, link.text), EVD_OK);
    ck_assert_int_eq(run(&control, &evd_command_set_disabled, 5, "{\"disabled\":true}"), EVD_OK);
    ck_assert_int_eq(run(&control, &evd_command_list_external_people, 2, NULL), EVD_OK);
    ck_assert_int_eq(create_mail_link(), EVD_NOT_FOUND);
    ck_assert_int_eq(run(&control, &evd_command_set_disabled, 4, "{\"disabled\":false}"), EVD_OK);
    ck_assert_int_eq(create_mail_link(), EVD_OK);
    end();
}
END_TEST

START_TEST(a_personal_token_expires_and_frees_its_name) {
    struct browser ada = begin(), script = {.id = ada.id};
    char project[EVD_UUID_TEXT_BYTES + 1], request[TEXT_BYTES];
    house_furnish(&house, 1, 1);
    struct evd_own_project own = {.base.id = evd_own_project_id(ada.id, house.project),
                                  .investigator = ada.id,
                                  .project = house.project,
                                  .name = EVD_TEXT("Asthma")};
    BEHIND_INSERT(&house, own_project, &own);
    evd_uuid_format(house.project, project);
    (void)snprintf(request, sizeof request,
                   "{\"name\":\"R\",\"projectId\":\"%s\",\"readOnly\":true,\"expiresInDays\":2}", project);
    ck_assert_int_eq(run(&ada, &evd_command_create_personal_token, 4, request), EVD_OK);
    script.personal_token = evd_secret_digest(evd_text_from(text_of(&last, "token")), EVD_TEXT(""));
    evd_test_clock_advance(&house.clock, 2 * DAY_MS - MINUTE_MS);
    ck_assert_int_eq(run(&script, &evd_command_get_me, 1, NULL), EVD_OK);
    evd_test_clock_advance(&house.clock, MINUTE_MS);
    ck_assert_int_eq(run(&script, &evd_command_get_me, 0, NULL), EVD_UNAUTHENTICATED);
    ck_assert_int_eq(run(&ada, &evd_command_get_access, 2, NULL), EVD_OK);
    ck_assert_uint_eq(json_array_size(json_object_get(last.body, "tokens")), 0);
    ck_assert_int_eq(run(&ada, &evd_command_create_personal_token, 4, request), EVD_OK);
    ck_assert(evd_uuid_parse(evd_text_from(text_of(&last, "id")), &ids.token));
    ck_assert_int_eq(run(&ada, &evd_command_revoke_personal_token, 3, NULL), EVD_OK);
    end();
}
END_TEST

START_TEST(the_21st_session_replaces_the_least_recently_used) {
    struct browser ada = begin(), idle = signed_in(link_by(&ada));
    evd_test_clock_advance(&house.clock, DAY_MS);
    ck_assert_int_eq(fetch_token(&ada, true), EVD_OK);
    for (int i = 0; i < 19; i++)
        ids.session = signed_in(link_by(&ada)).session;
    ck_assert_int_eq(fetch_token(&idle, false), EVD_UNAUTHENTICATED);
    ck_assert_int_eq(run(&ada, &evd_command_end_browser_session, 3, NULL), EVD_OK);
    ck_assert_int_eq(run(&ada, &evd_command_get_account, 2, NULL), EVD_OK);
    ck_assert_uint_eq(json_array_size(json_object_get(last.body, "sessions")), 19);
    end();
}
END_TEST

START_TEST(revoking_does_not_lift_the_limit_on_confirmation_mail_but_time_does) {
    static const char address[] = "{\"address\":\"ada@example.org\"}";
    struct browser ada = begin();
    for (int i = 0; i < 3; i++)
        ck_assert_int_eq(run(&ada, &evd_command_set_sign_in_address, 4, address), EVD_OK);
    ck_assert_int_eq(run(&ada, &evd_command_revoke_sign_in_links, 3, NULL), EVD_OK);
    ck_assert_int_eq(run(&ada, &evd_command_set_sign_in_address, 0, address), EVD_REFUSED);
    evd_test_clock_advance(&house.clock, 30 * MINUTE_MS);
    ck_assert_int_eq(run(&ada, &evd_command_set_sign_in_address, 4, address), EVD_OK);
    struct body link = secret_of(mailed.url);
    ck_assert_int_eq(run(&ada, &evd_command_confirm_sign_in_address, 6, link.text), EVD_OK);
    ck_assert_int_eq(run(&ada, &evd_command_request_mail_link, 0, address), EVD_OK); /* it looks nobody up */
    ck_assert_int_eq(run(&ada, &evd_command_remove_sign_in_address, 6, NULL), EVD_OK);
    end();
}
END_TEST

#define CREDENTIALS "\"signInName\":\"ada\",\"password\":\"a few unrelated words\""

START_TEST(a_recovery_link_replaces_a_password_once_and_within_an_hour) {
    struct browser ada = begin();
    ck_assert_int_eq(run(&ada, &evd_command_set_password, 9, "{" CREDENTIALS "}"), EVD_OK);
    ada = signed_in(link_by(&control));
    ck_assert_int_eq(run(&ada, &evd_command_set_password, 8, "{" CREDENTIALS "}"), EVD_OK);
    ck_assert(json_is_true(json_object_get(last.body, "needsCurrentPassword")));
    ada = signed_in(link_by(&control));
    evd_test_clock_advance(&house.clock, 60 * MINUTE_MS);
    ck_assert_int_eq(run(&ada, &evd_command_set_password, 0, "{" CREDENTIALS "}"), EVD_REFUSED);
    ck_assert_int_eq(
        run(&ada, &evd_command_set_password, 12, "{" CREDENTIALS ",\"currentPassword\":\"a few unrelated words\"}"),
        EVD_OK);
    ck_assert_int_eq(run(&ada, &evd_command_sign_in_with_password, 12, "{" CREDENTIALS "}"), EVD_OK);
    end();
}
END_TEST

START_TEST(an_unknown_name_is_hashed_too) {
    struct browser ada = begin();
    unsigned jobs = fake_hasher.jobs;
    ck_assert_int_eq(run(&ada, &evd_command_sign_in_with_password, 0, "{" CREDENTIALS "}"), EVD_REFUSED);
    ck_assert_uint_gt(fake_hasher.jobs, jobs);
    end();
}
END_TEST

START_TEST(an_invitation_signs_up_until_it_expires) {
    struct browser bob = begin();
    char body[TEXT_BYTES];
    struct body links[3];
    house_furnish(&house, 1, 1);
    ids.project = house.project;
    for (unsigned i = 0; i < 3; i++) {
        (void)snprintf(body, sizeof body, "/0c9e7b52-31d4-4f6a-8b27-d1e0f3a4c5b%u", i);
        links[i] = secret_of(body);
        (void)snprintf(body, sizeof body, "{\"roles\":[\"reviewer\"],%.100s", links[i].text + 1);
        reply_done(&last);
        last = ask_ok(&house, &evd_command_create_invitation, ids, house.admin, command_id(900 + i), body);
    }
    ck_assert_int_eq(run(&bob, &evd_command_preview_invitation, 5, links[0].text), EVD_OK);
    ck_assert_int_eq(run(&bob, &evd_command_sign_up, 16, links[0].text), EVD_OK);
    (void)snprintf(body, sizeof body,
                   "{" CREDENTIALS ",\"name\":\"Bob\",\"retrySecret\":\"6f1d2c3b-5a49-4e87-9c06-b5a4d3e2f100\",%.100s",
                   links[2].text + 1);
    ck_assert_int_eq(run(&bob, &evd_command_sign_up, 32, body), EVD_OK);
    evd_test_clock_advance(&house.clock, 60 * MINUTE_MS);
    ck_assert_int_eq(run(&bob, &evd_command_sign_up, 0, body), EVD_REFUSED); /* too late to repeat */
    evd_test_clock_advance(&house.clock, 7 * DAY_MS);
    ck_assert_int_eq(run(&bob, &evd_command_sign_up, 0, links[1].text), EVD_REFUSED);
    end();
}
END_TEST

static bool invitation_is_mailed(void) {
    struct asked *asked = asked_new(&house, &evd_command_create_invitation, ids, house.admin, command_id(900),
                                    "{\"roles\":[\"reviewer\"],\"address\":\"bob@example.org\","
                                    "\"secret\":\"0c9e7b52-31d4-4f6a-8b27-d1e0f3a4c5b0\"}");
    struct evd_call *call = asked_call(asked);
    call->mails_invitations = true;
    asked_go(asked);
    asked_await(asked);
    const bool is_mailed = call->effects.mail != NULL;
    reply_done(&last);
    last = asked_end(asked);
    ck_assert_int_eq(last.code, EVD_OK);
    return is_mailed;
}

static void invite_meanwhile(void *, const struct evd_write *, size_t) {
    scripted_before_commit(house.script, NULL, NULL);
    ck_assert(invitation_is_mailed());
}

START_TEST(an_invitation_that_overlaps_its_retry_is_mailed_once) {
    begin();
    house_furnish(&house, 1, 1);
    ids.project = house.project;
    scripted_before_commit(house.script, invite_meanwhile, NULL);
    ck_assert(!invitation_is_mailed());
    end();
}
END_TEST

START_TEST(verify_finds_a_sign_in_address_that_leads_to_nobody) {
    struct evd_person damaged = {.sign_in_address = EVD_TEXT("ada@example.org")};
    (void)begin();
    house_furnish(&house, 1, 1);
    damaged.base.id = house.admin;
    BEHIND_INSERT(&house, person, &damaged);
    struct evd_account account = {.base.id = house.admin, .sign_in_name = EVD_TEXT("ada")};
    BEHIND_INSERT(&house, account, &account);
    struct streamed report = ask_streamed(&house, &evd_command_verify_project, session_ids(&house), house.admin, 3);
    ck_assert_ptr_nonnull(strstr(report.bytes, "one that leads to nobody"));
    ck_assert_ptr_nonnull(strstr(report.bytes, "a sign-in name that leads"));
    streamed_done(&report);
    end();
}
END_TEST

EVD_TEST_MAIN("commands: built-in sign-in", links_expire, a_session_ends_after_90_idle_days_or_a_year,
              a_recovery_link_lasts_a_day_and_sign_out_ends_sessions, a_disabled_person_is_mailed_no_link,
              a_personal_token_expires_and_frees_its_name, a_recovery_link_replaces_a_password_once_and_within_an_hour,
              an_unknown_name_is_hashed_too, the_21st_session_replaces_the_least_recently_used,
              revoking_does_not_lift_the_limit_on_confirmation_mail_but_time_does,
              an_invitation_signs_up_until_it_expires, an_invitation_that_overlaps_its_retry_is_mailed_once,
              verify_finds_a_sign_in_address_that_leads_to_nobody)
