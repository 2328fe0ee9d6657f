#include "evidenced/effects/dispatch.h"

#include "evidenced/domain/studies/discussion.h"
#include "evidenced/effects/notice.h"
#include "evidenced/records/keys.h"
#include "evidenced/runtime/job.h"
#include "evidenced/runtime/reader.h"
#include "evidenced/runtime/writes.h"

enum { FAN_OUT_PERIOD_MS = 1000, EXPIRY_PERIOD_MS = 3600000, ABANDONED_KEPT_MS = 14 * 86400000 };

/* A mutable copy of the queue's first intent, if it is due. The call continues in that intent's project. */
static struct evd_intent *next_due(struct evd_call *call, enum evd_intent_queue queue) {
    const struct evd_value equal = {.kind = EVD_VALUE_TEXT,
                                    .text = evd_name_text(&evd_names_intent_queue, evd_name_of(queue))};
    struct evd_job_run *run = evd_job_run_of(call);
    run->is_queue = true;
    const struct evd_scan scan = {
        .index = EVD_INDEX_intents, .equal = &equal, .equal_count = 1, .limit = run->skipped + 1, .skip = run->skipped};
    const struct evd_intent *const *found;
    size_t count;
    evd_reader_fetch(call);
    evd_reader_scan(call, &scan, &found, &count);
    if (count == 0 || found[0]->due_at > call->now_ms) return NULL;
    call->ids.project = found[0]->project;
    return EVD_CHANGE(call, intent, found[0]);
}

struct fan_out {
    struct evd_intent *intent;
    struct evd_uuids people;
    const struct evd_person *persons[EVD_INLINE_RECIPIENTS];
    const struct evd_inbox_item *earlier[EVD_INLINE_RECIPIENTS]; /* many commands cause one notice of arrivals */
    const struct evd_study_message *message;                     /* this and the next: of a discussion's notice */
    const struct evd_study *study;
    bool more;
};

static bool has_any_role(const struct evd_membership *member, struct evd_texts roles) {
    for (size_t i = 0; i < roles.count; i++)
        for (size_t at = 0; at < member->roles.count; at++)
            if (evd_text_equal(roles.items[i], member->roles.items[at])) return true;
    return false;
}

static bool is_recipient(const struct fan_out *state, const struct evd_membership *member) {
    const struct evd_intent *intent = state->intent;
    if (!has_any_role(member, intent->roles) || evd_uuid_equal(member->investigator, intent->except)) return false;
    if (!intent->content->is_discussion) return true;
    return state->message != NULL && state->study != NULL &&
           evd_message_is_visible(member, state->study, state->message);
}

static void read_members(struct evd_call *call, struct fan_out *state) {
    struct evd_intent *intent = state->intent;
    const struct evd_value after = {.kind = EVD_VALUE_UUID, .uuid = intent->after};
    const struct evd_scan scan = {.index = EVD_INDEX_memberships,
                                  .after = &after,
                                  .after_id = evd_membership_id(intent->project, intent->after),
                                  .limit = EVD_INLINE_RECIPIENTS};
    const struct evd_membership *const *members;
    size_t count;
    evd_reader_scan(call, &scan, &members, &count);
    state->more = count == scan.limit;
    state->people.items = EVD_NEW_ARRAY(evd_call_arena(call), evd_uuid, count);
    for (size_t i = 0; i < count; i++) {
        intent->after = members[i]->investigator;
        if (is_recipient(state, members[i])) state->people.items[state->people.count++] = intent->after;
    }
}

static bool is_running(struct evd_call *call, evd_uuid id) {
    const struct evd_operation *operation;
    EVD_WANT(call, OPERATION, id, &operation);
    evd_reader_fetch(call);
    return operation != NULL && operation->status.value == EVD_OPERATION_RUNNING;
}

static bool is_project_deleted(struct evd_call *call) {
    const struct evd_project_deletion *deletion;
    EVD_WANT(call, PROJECT_DELETION, call->ids.project, &deletion);
    evd_reader_fetch(call);
    return deletion != NULL;
}

/* An intent that ends up without recipients is dropped. */
static void fan_out_read(struct evd_call *call) {
    struct fan_out *state = EVD_CALL_STATE(call, fan_out);
    state->intent = next_due(call, EVD_INTENT_FAN_OUT);
    if (state->intent == NULL || is_project_deleted(call)) return;
    const struct evd_notice_content *content = state->intent->content;
    if (content->kind.value == EVD_NOTICE_OPERATION_STALLED && !is_running(call, content->subject)) return;
    if (content->is_discussion) {
        EVD_WANT(call, STUDY_MESSAGE, content->subject, &state->message);
        EVD_WANT(call, STUDY, content->study, &state->study);
        evd_reader_fetch(call);
    }
    state->people = state->intent->recipients;
    if (state->people.count == 0) read_members(call, state);
    if (content->kind.value == EVD_NOTICE_OPERATION_FINISHED) return; /* not worth a mail */
    if (content->consensus != NULL) return; /* a pair settles hundreds of conflicts in one sitting */
    for (size_t i = 0; i < state->people.count; i++)
        evd_reader_want_person(call, state->people.items[i], &state->persons[i]);
    for (size_t i = 0; content->is_arrival && i < state->people.count; i++)
        EVD_WANT(call, INBOX_ITEM, evd_inbox_item_id(content, state->people.items[i]), &state->earlier[i]);
}

static void fan_out_derive(struct evd_call *call) {
    const struct fan_out *state = call->state;
    struct evd_intent *intent = state->intent;
    call->receipt = EVD_TEXT("{}");
    evd_job_run_of(call)->again = intent != NULL;
    if (intent == NULL) return;
    for (size_t i = 0; i < state->people.count; i++) {
        if (state->earlier[i] != NULL) continue;
        evd_inbox_item_write(call, intent->content, state->people.items[i]);
        if (state->persons[i] == NULL || state->persons[i]->address.size_bytes == 0) continue;
        struct evd_intent mail = {.base.id = evd_inbox_item_id(intent->content, state->people.items[i]),
                                  .project = intent->project,
                                  .queue = evd_name_of(EVD_INTENT_MAIL),
                                  .due_at = call->now_ms,
                                  .content = intent->content,
                                  .recipients = {&state->people.items[i], 1}};
        EVD_INSERT_ONCE(call, intent, &mail);
    }
    if (state->more)
        EVD_REPLACE_RECORD(call, intent, intent);
    else
        EVD_DELETE_RECORD(call, intent, intent);
}

static const struct evd_command fan_out = {EVD_JOB_COMMAND("FanOutNotices"), .read = fan_out_read,
                                           .derive = fan_out_derive};
const struct evd_job evd_job_fan_out = {.command = &fan_out, .period_ms = FAN_OUT_PERIOD_MS};

static void expire_read(struct evd_call *call) {
    call->state = next_due(call, EVD_INTENT_ABANDONED);
}

static void expire_derive(struct evd_call *call) {
    const struct evd_intent *intent = call->state;
    call->receipt = EVD_TEXT("{}");
    evd_job_run_of(call)->again = intent != NULL;
    if (intent != NULL) EVD_DELETE_RECORD(call, intent, intent);
}

static const struct evd_command expire = {EVD_JOB_COMMAND("ExpireIntents"), .read = expire_read,
                                          .derive = expire_derive};
const struct evd_job evd_job_expire_intents = {.command = &expire, .period_ms = EXPIRY_PERIOD_MS};

/* Mail is dropped once the person has opted out, left the project, or no longer needs the notice. */
static void lease_read(struct evd_call *call) {
    struct evd_mail *mail = EVD_CALL_STATE(call, evd_mail);
    const struct evd_intent *intent = mail->intent = next_due(call, EVD_INTENT_MAIL);
    if (intent == NULL || intent->recipients.count == 0) return;
    const struct evd_person *person;
    const struct evd_membership *member;
    const struct evd_project *project;
    const struct evd_inbox_item *item;
    struct evd_notice_subject subject;
    evd_reader_want_person(call, intent->recipients.items[0], &person);
    EVD_WANT(call, MEMBERSHIP, evd_membership_id(intent->project, intent->recipients.items[0]), &member);
    EVD_WANT(call, PROJECT, intent->project, &project);
    EVD_WANT(call, INBOX_ITEM, intent->base.id, &item);
    evd_notice_subject_want(call, intent->content, &subject);
    evd_reader_fetch(call);
    if (person == NULL || project == NULL || !evd_authority_is_member(member)) return;
    if (item == NULL || evd_uuid_is_nil(item->unread_by) || evd_notice_is_resolved(item, &subject)) return;
    mail->address = person->address;
    mail->project_name = project->name;
}

static void lease_derive(struct evd_call *call) {
    const struct evd_mail *mail = call->state;
    call->receipt = EVD_TEXT("{}");
    if (mail->intent == NULL) return;
    mail->intent->attempts++;
    mail->intent->due_at = call->now_ms + EVD_MAIL_LEASE_MS;
    if (mail->address.size_bytes == 0)
        EVD_DELETE_RECORD(call, intent, mail->intent);
    else
        EVD_REPLACE_RECORD(call, intent, mail->intent);
}

const struct evd_command evd_lease_mail = {EVD_JOB_COMMAND("LeaseMail"), .read = lease_read, .derive = lease_derive};

static void settle_read(struct evd_call *call) {
    const struct evd_mail *mail = call->request;
    EVD_WANT(call, INTENT, mail->intent->base.id, &call->state);
}

static void settle_derive(struct evd_call *call) {
    struct evd_mail *mail = call->request;
    const struct evd_intent *stored = call->state;
    call->receipt = EVD_TEXT("{}");
    if (stored == NULL) return;
    if (mail->result == EVD_MAIL_SENT) {
        EVD_DELETE_RECORD(call, intent, stored);
        return;
    }
    if (stored->attempts != mail->intent->attempts) return; /* another daemon took the lease over */
    struct evd_intent *intent = EVD_CHANGE(call, intent, stored);
    if (mail->result == EVD_MAIL_FAILED && intent->attempts < EVD_MAIL_ATTEMPTS) {
        intent->due_at = call->now_ms + ((int64_t)EVD_MAIL_FIRST_RETRY_MS << (intent->attempts - 1));
    } else {
        mail->result = EVD_MAIL_ABANDONED;
        intent->queue = evd_name_of(EVD_INTENT_ABANDONED);
        intent->due_at = call->now_ms + ABANDONED_KEPT_MS;
    }
    EVD_REPLACE_RECORD(call, intent, intent);
}

const struct evd_command evd_settle_mail = {EVD_JOB_COMMAND("SettleMail"), .read = settle_read,
                                            .derive = settle_derive};
