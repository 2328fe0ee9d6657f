#include "evidenced/effects/notice.h"

#include "evidenced/base/array.h"
#include "evidenced/base/uuid_map.h"
#include "evidenced/domain/people/notice.h"
#include "evidenced/domain/reconciliation/task.h"
#include "evidenced/records/keys.h"
#include "evidenced/records/list.h"
#include "evidenced/runtime/reader.h"
#include "evidenced/runtime/writes.h"

#include <assert.h>

enum { DAY_MS = 86400000 };

/* A commit may name each key only once. */
static bool is_first_use(struct evd_call *call, evd_uuid id) {
    if (call->effects.written == NULL) {
        call->effects.written = EVD_NEW(evd_call_arena(call), struct evd_uuid_map);
        evd_uuid_map_init(call->effects.written, evd_call_arena(call), EVD_INLINE_RECIPIENTS);
    }
    if (evd_uuid_map_get(call->effects.written, id) != NULL) return false;
    evd_uuid_map_put(call->effects.written, id, call);
    return true;
}

static evd_uuid occurrence_of(struct evd_notice notice, evd_uuid cause) {
    const struct evd_text parts[] = {evd_name_text(&evd_names_notice_kind, evd_name_of(notice.kind)),
                                     evd_uuid_part(&notice.subject), evd_uuid_part(&notice.study),
                                     evd_uuid_part(&cause)};
    return evd_uuid_derive("notice", parts, EVD_COUNT_OF(parts));
}

static struct evd_intent intent_of(struct evd_call *call, struct evd_notice notice) {
    struct evd_notice_content *content = EVD_NEW(evd_call_arena(call), struct evd_notice_content);
    evd_uuid cause = evd_made_id("cause", call->ids.project, call->command_id,
                                 evd_command_is_ledgered(call->command) ? 0 : (uint64_t)call->stamp);
    *content = (struct evd_notice_content){.kind = evd_name_of(notice.kind),
                                           .subject = notice.subject,
                                           .study = notice.study,
                                           .occurrence = occurrence_of(notice, cause),
                                           .caused = call->stamp};
    return (struct evd_intent){.base.id = content->occurrence,
                               .project = call->ids.project,
                               .queue = evd_name_of(EVD_INTENT_FAN_OUT),
                               .due_at = call->now_ms,
                               .content = content};
}

evd_uuid evd_inbox_item_id(const struct evd_notice_content *content, evd_uuid recipient) {
    return evd_made_id("inboxItem", content->occurrence, recipient, 0);
}

void evd_inbox_item_write(struct evd_call *call, struct evd_notice_content *content, evd_uuid recipient) {
    struct evd_inbox_item item = {.base.id = evd_inbox_item_id(content, recipient),
                                  .recipient = recipient,
                                  .unread_by = recipient,
                                  .at = call->now_ms,
                                  .content = content};
    EVD_INSERT_ONCE(call, inbox_item, &item);
}

static void notify_people(struct evd_call *call, struct evd_intent intent, struct evd_uuids people) {
    bool includes_caller = intent.content->kind.value == EVD_NOTICE_OPERATION_FINISHED;
    evd_uuid batch[EVD_INLINE_RECIPIENTS];
    for (size_t next = 0; next < people.count;) {
        intent.recipients = (struct evd_uuids){batch, 0};
        while (next < people.count && intent.recipients.count < EVD_INLINE_RECIPIENTS) {
            evd_uuid person = people.items[next++];
            if (evd_uuid_equal(person, call->caller) && !includes_caller) continue;
            if (evd_uuid_is_nil(person) || !is_first_use(call, evd_inbox_item_id(intent.content, person))) continue;
            batch[intent.recipients.count++] = person;
            if (people.count <= EVD_INLINE_RECIPIENTS) evd_inbox_item_write(call, intent.content, person);
        }
        if (intent.recipients.count == 0) return;
        /* Inline items need the intent too: the dispatcher queues their mail. */
        intent.base.id = evd_made_id("fanOut", intent.content->occurrence, batch[0], 0);
        EVD_INSERT_ONCE(call, intent, &intent);
    }
}

void evd_notify_each(struct evd_call *call, struct evd_notice notice, struct evd_uuids people) {
    notify_people(call, intent_of(call, notice), people);
}

void evd_partner_want(struct evd_call *call, struct evd_partners *partners, evd_uuid reviewer) {
    if (evd_uuid_equal(reviewer, call->caller)) return;
    assert(partners->count < EVD_LIMIT_SUMMARY_MEMBERS);
    const struct evd_membership **member = &partners->members[partners->count++];
    EVD_WANT(call, MEMBERSHIP, evd_membership_id(call->ids.project, reviewer), member);
}

void evd_notify_consensus(struct evd_call *call, const struct evd_partners *partners, evd_uuid stage,
                          struct evd_recorded_consensus consensus) {
    evd_uuid ids[EVD_LIMIT_SUMMARY_MEMBERS];
    struct evd_uuids people = {ids, 0};
    for (size_t i = 0; i < partners->count; i++)
        if (evd_authority_has(partners->members[i], EVD_CAN_SEE_OTHERS))
            ids[people.count++] = partners->members[i]->investigator;
    struct evd_intent intent = intent_of(
        call, (struct evd_notice){.kind = EVD_NOTICE_WORKLOAD_CHANGED, .subject = stage, .study = call->ids.study});
    intent.content->consensus = EVD_NEW(evd_call_arena(call), struct evd_recorded_consensus);
    *intent.content->consensus = consensus;
    notify_people(call, intent, people);
}

void evd_notify(struct evd_call *call, struct evd_notice notice, evd_uuid person) {
    evd_notify_each(call, notice, (struct evd_uuids){&person, 1});
}

void evd_notify_next_day(struct evd_call *call, struct evd_notice notice, evd_uuid person) {
    if (evd_uuid_equal(person, call->caller)) return;
    struct evd_intent intent = intent_of(call, notice);
    intent.due_at = (call->now_ms / DAY_MS + 1) * DAY_MS;
    intent.content->occurrence =
        occurrence_of(notice, evd_made_id("day", call->ids.project, person, (uint64_t)intent.due_at));
    intent.base.id = intent.content->occurrence;
    intent.recipients = (struct evd_uuids){&person, 1};
    if (is_first_use(call, intent.base.id)) EVD_INSERT_ONCE(call, intent, &intent);
}

static void notify_roles(struct evd_call *call, struct evd_intent intent, enum evd_capability capability) {
    intent.base.id = evd_made_id("fanOut", intent.content->occurrence, evd_uuid_nil(), capability);
    if (!is_first_use(call, intent.base.id)) return;
    /* Role names are stable across versions; capability numbers are not. */
    for (size_t i = 0; i < evd_names_role.count; i++) {
        if (evd_names_role.names[i] == NULL) continue;
        struct evd_text role = evd_text_from(evd_names_role.names[i]);
        if (evd_authority_has(&(struct evd_membership){.roles = {&role, 1}}, capability))
            EVD_LIST_PUT(evd_call_arena(call), intent.roles, NULL, &role);
    }
    EVD_INSERT_ONCE(call, intent, &intent);
}

void evd_notify_members(struct evd_call *call, struct evd_notice notice, enum evd_capability capability) {
    struct evd_intent intent = intent_of(call, notice);
    intent.except = call->caller;
    notify_roles(call, intent, capability);
}

void evd_notify_arrivals(struct evd_call *call, const struct evd_stage *stage) {
    struct evd_notice notice = {.kind = EVD_NOTICE_WORKLOAD_CHANGED, .subject = stage->base.id};
    struct evd_intent intent = intent_of(call, notice);
    evd_uuid completion = evd_made_id("arrivals", call->ids.project, stage->base.id, (uint64_t)stage->base.version);
    intent.content->is_arrival = true;
    intent.content->occurrence =
        occurrence_of(notice, evd_made_id("day", call->ids.project, completion, (uint64_t)(call->now_ms / DAY_MS)));
    notify_roles(call, intent, EVD_CAN_ADMINISTER);
}

void evd_notify_departure(struct evd_call *call, const struct evd_stage *stage, evd_uuid study) {
    struct evd_intent intent = intent_of(
        call, (struct evd_notice){.kind = EVD_NOTICE_WORKLOAD_CHANGED, .subject = stage->base.id, .study = study});
    intent.content->is_departure = true;
    intent.except = call->caller;
    notify_roles(call, intent, EVD_CAN_ADMINISTER);
}

void evd_notify_message(struct evd_call *call, const struct evd_study_message *message) {
    struct evd_intent intent = intent_of(
        call,
        (struct evd_notice){.kind = EVD_NOTICE_WORKLOAD_CHANGED, .subject = message->base.id, .study = message->study});
    intent.content->is_discussion = true;
    intent.except = call->caller;
    notify_roles(call, intent, EVD_CAN_READ);
}

void evd_notify_namesake(struct evd_call *call) {
    struct evd_intent intent =
        intent_of(call, (struct evd_notice){.kind = EVD_NOTICE_WORKLOAD_CHANGED, .subject = call->caller});
    intent.content->is_namesake = true;
    intent.except = call->caller;
    notify_roles(call, intent, EVD_CAN_ADMINISTER);
}

void evd_notify_roles(struct evd_call *call, evd_uuid member, struct evd_texts roles) {
    assert(roles.count > 0);
    struct evd_intent intent = intent_of(call, (struct evd_notice){.kind = EVD_NOTICE_WORKLOAD_CHANGED});
    intent.content->roles = roles;
    notify_people(call, intent, (struct evd_uuids){&member, 1});
}

void evd_notify_flagged_file(struct evd_call *call, const struct evd_study_file *file) {
    struct evd_intent intent = intent_of(
        call, (struct evd_notice){.kind = EVD_NOTICE_WORKLOAD_CHANGED, .subject = file->base.id, .study = file->study});
    evd_uuid uploader = file->uploaded_by;
    intent.content->is_flagged_file = true;
    notify_people(call, intent, (struct evd_uuids){&uploader, 1});
}

static evd_uuid reminder_occurrence(evd_uuid project, evd_uuid person, int64_t at_ms) {
    return evd_made_id("reminder", project, person, (uint64_t)(at_ms / DAY_MS));
}

evd_uuid evd_reminder_id(evd_uuid project, evd_uuid person, int64_t at_ms) {
    const struct evd_notice_content content = {.occurrence = reminder_occurrence(project, person, at_ms)};
    return evd_inbox_item_id(&content, person);
}

void evd_notify_reminder(struct evd_call *call, evd_uuid person) {
    struct evd_intent intent = intent_of(call, (struct evd_notice){.kind = EVD_NOTICE_WORKLOAD_CHANGED});
    intent.content->is_reminder = true;
    intent.content->occurrence = reminder_occurrence(call->ids.project, person, call->now_ms);
    notify_people(call, intent, (struct evd_uuids){&person, 1});
}

void evd_notify_retraction(struct evd_call *call, evd_uuid study) {
    struct evd_intent intent =
        intent_of(call, (struct evd_notice){.kind = EVD_NOTICE_WORKLOAD_CHANGED, .study = study});
    intent.content->is_retraction = true;
    notify_roles(call, intent, EVD_CAN_ADMINISTER);
}

void evd_notify_if_stalled(struct evd_call *call, const struct evd_operation *operation) {
    struct evd_intent intent =
        intent_of(call, (struct evd_notice){.kind = EVD_NOTICE_OPERATION_STALLED, .subject = operation->base.id});
    evd_uuid requester = operation->requested_by;
    intent.recipients = (struct evd_uuids){&requester, 1};
    intent.due_at = operation->stalls_at;
    EVD_INSERT_ONCE(call, intent, &intent);
}

void evd_notices_resolve(struct evd_call *call, evd_uuid subject) {
    struct evd_notice_resolution resolution = {.base.id = subject, .at = call->now_ms};
    if (is_first_use(call, subject)) EVD_INSERT_ONCE(call, notice_resolution, &resolution);
}

void evd_notice_subject_want(struct evd_call *call, const struct evd_notice_content *content,
                             struct evd_notice_subject *subject) {
    *subject = (struct evd_notice_subject){0};
    if (evd_notice_is_of_task(content) || content->consensus != NULL)
        EVD_WANT(call, STUDY, content->study, &subject->study);
    else if (content->is_flagged_file)
        EVD_WANT(call, STUDY_FILE, content->subject, &subject->file);
    else
        EVD_WANT(call, NOTICE_RESOLUTION, content->subject, &subject->resolution);
}

bool evd_notice_is_resolved(const struct evd_inbox_item *item, const struct evd_notice_subject *subject) {
    if (item->content->consensus != NULL) return evd_consensus_notice_is_over(item->content->consensus, subject->study);
    if (item->content->is_flagged_file) return subject->file == NULL || subject->file->check.value != EVD_FILE_FLAGGED;
    return (subject->resolution != NULL && item->content->caused < subject->resolution->base.stamp) ||
           evd_task_notice_is_over(item->content, subject->study, item->recipient);
}
