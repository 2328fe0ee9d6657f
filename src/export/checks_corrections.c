/* Checks for corrections that stopped short of gold: in a draft, a conflict copy, a change request or a Save. */
#include "evidenced/domain/people/authority.h"
#include "evidenced/domain/reconciliation/task.h"
#include "evidenced/domain/sessions/draft.h"
#include "evidenced/domain/stages/summary.h"
#include "evidenced/domain/studies/study.h"
#include "evidenced/records/keys.h"
#include "evidenced/workflow/answers.h"
#include "export/checks.h"

/* Only administrators get the name: a reconciler must not learn who the candidates are. */
static struct evd_text name_of(struct evd_call *call, evd_uuid id, struct evd_text otherwise) {
    const struct evd_person *person;
    if (!evd_authority_has(call->membership, EVD_CAN_ADMINISTER)) return otherwise;
    EVD_WANT(call, PERSON, id, &person);
    evd_reader_fetch(call);
    return person == NULL || person->name.size_bytes == 0 ? otherwise : evd_text_trim(person->name);
}

struct correction {
    struct evd_text author;
    const char *action;
    evd_uuid record;
    int64_t version;
};

static void note(struct evd_call *call, struct evd_checks *checks, const struct evd_gold_snapshot *gold,
                 struct correction correction) {
    struct evd_arena *arena = evd_call_arena(call);
    struct evd_checklist_case observed = {
        .kind = EVD_CHECKLIST_UNFINISHED_CORRECTION,
        .form = gold->form,
        .study = gold->study,
        .detail = evd_text_print(arena, EVD_TEXT_FMT " %s.", EVD_TEXT_ARG(correction.author), correction.action),
        .is_detail_by_role = true,
        .facts = correction.record};
    evd_checklist_add_fact(&observed.facts, evd_text_print(arena, "%lld", (long long)correction.version));
    evd_checks_note(checks, observed);
}

/* Change requests. */

struct evd_open_changes evd_checks_read_open_changes(struct evd_call *call, const struct evd_workflow *workflow) {
    struct evd_open_changes all = {0};
    for (size_t i = 0; i < workflow->count; i++) {
        const struct evd_settings_version *settings = workflow->stages[i].settings;
        if (evd_uuid_is_nil(settings->form)) continue;
        const struct evd_value stage = {.kind = EVD_VALUE_UUID, .uuid = workflow->stages[i].stage->base.id};
        const struct evd_scan scan = {
            .index = EVD_INDEX_open_change_requests, .equal = &stage, .equal_count = 1, .limit = EVD_LIMIT_PAGE};
        const struct evd_change_request *const *found;
        size_t count;
        evd_reader_scan(call, &scan, &found, &count);
        const struct evd_change_request **items =
            EVD_NEW_ARRAY(evd_call_arena(call), const struct evd_change_request *, all.count + count);
        for (size_t at = 0; at < all.count + count; at++)
            items[at] = at < all.count ? all.items[at] : found[at - all.count];
        all = (struct evd_open_changes){.items = items, .count = all.count + count};
    }
    return all;
}

static bool concerns(const struct evd_change_request *request, const struct evd_gold_snapshot *gold) {
    return evd_uuid_equal(request->study, gold->study) && evd_uuid_equal(request->form, gold->form);
}

static void note_requests(struct evd_call *call, struct evd_checks *checks, const struct evd_gold_snapshot *gold,
                          struct evd_open_changes requests) {
    for (size_t i = 0; i < requests.count; i++)
        if (concerns(requests.items[i], gold))
            note(call, checks, gold,
                 (struct correction){.author = name_of(call, requests.items[i]->requested_by, EVD_TEXT("A reviewer")),
                                     .action = "sent a change request, which waits for an administrator’s approval",
                                     .record = requests.items[i]->base.id});
}

/* Reviewers. */

struct completed_form {
    const struct evd_gold_snapshot *gold;
    evd_uuid reviewer;
    const struct evd_session_draft *draft;
};

static void note_draft(struct evd_call *call, struct evd_checks *checks, struct completed_form form,
                       struct evd_open_changes requests) {
    if (evd_draft_places(form.draft->content) == 0) return;
    for (size_t i = 0; i < requests.count; i++)
        if (concerns(requests.items[i], form.gold) && evd_draft_waits_for(form.draft, form.reviewer, requests.items[i]))
            return;
    note(call, checks, form.gold,
         (struct correction){.author = name_of(call, form.reviewer, EVD_TEXT("A reviewer")),
                             .action = "changed a completed form, and has not chosen Complete or Discard",
                             .record = form.draft->base.id,
                             .version = form.draft->etag});
}

static void note_copies(struct evd_call *call, struct evd_checks *checks, struct completed_form form) {
    const struct evd_value equal[] = {
        {.kind = EVD_VALUE_UUID, .uuid = form.draft->session},
        {.kind = EVD_VALUE_TEXT, .text = evd_name_text(&evd_names_copy_state, evd_name_of(EVD_COPY_KEPT))}};
    const struct evd_scan scan = {
        .index = EVD_INDEX_draft_copies, .equal = equal, .equal_count = 2, .limit = EVD_LIMIT_DRAFT_COPIES + 1};
    const struct evd_draft_copy *const *copies;
    size_t count;
    evd_reader_scan(call, &scan, &copies, &count);
    if (count == 0) return;
    struct evd_answers saved = {0};
    EVD_WANT(call, PIN_MAP, form.draft->base_version, &saved.map);
    evd_reader_fetch(call);
    evd_answers_read(call, &saved);
    size_t saved_count = evd_answers_are_whole(&saved) ? saved.pins.count : 0;
    evd_uuid differing = evd_uuid_nil();
    for (size_t i = 0; i < count; i++)
        if (evd_draft_changes_values(copies[i]->content, saved.revisions, saved_count, evd_call_arena(call)))
            evd_checklist_add_fact(&differing, evd_uuid_part(&copies[i]->base.id));
    if (evd_uuid_is_nil(differing)) return;
    note(call, checks, form.gold,
         (struct correction){
             .author = name_of(call, form.reviewer, EVD_TEXT("A reviewer")),
             .action = "has other answers set aside in a completed form, and has not chosen Restore or Discard copy",
             .record = differing});
}

/* A reviewer's Save needs no finding here, because it makes the gold outdated. */
static void note_reviewers(struct evd_call *call, struct evd_checks *checks, const struct evd_study *study,
                           const struct evd_gold_snapshot *gold, struct evd_open_changes requests) {
    const struct evd_form_summary *summary = evd_summary_find(evd_summary_of(study), gold->form);
    if (summary == NULL) return;
    const struct evd_summary_member *members = summary->members.items;
    const struct evd_session_draft **drafts =
        EVD_NEW_ARRAY(evd_call_arena(call), const struct evd_session_draft *, summary->members.count);
    for (size_t i = 0; i < summary->members.count; i++)
        if (members[i].state.value == EVD_SESSION_COMPLETED)
            EVD_WANT(call, SESSION_DRAFT, evd_study_session_id(study, gold->form, members[i].reviewer), &drafts[i]);
    evd_reader_fetch(call);
    for (size_t i = 0; i < summary->members.count; i++) {
        if (drafts[i] == NULL) continue;
        const struct completed_form form = {.gold = gold, .reviewer = members[i].reviewer, .draft = drafts[i]};
        note_draft(call, checks, form, requests);
        note_copies(call, checks, form);
    }
}

/* Reconcilers. */

static bool may_reconcile(struct evd_call *call, evd_uuid member) {
    const struct evd_membership *membership;
    EVD_WANT(call, MEMBERSHIP, evd_membership_id(call->ids.project, member), &membership);
    evd_reader_fetch(call);
    return evd_authority_has(membership, EVD_CAN_SEE_OTHERS);
}

static void note_reconcilers(struct evd_call *call, struct evd_checks *checks, const struct evd_study *study,
                             const struct evd_gold_snapshot *gold) {
    static const char saved[] = "changed the comparison, and has not chosen Publish";
    static const char typed[] = "changed the comparison, and has not chosen Publish or Discard";
    static const char orphaned[] =
        "changed the comparison, and can no longer publish it. Check the final answers and publish them again";
    const struct evd_uuids members = checks->members;
    const struct evd_text anybody = EVD_TEXT("A reconciler");
    const struct evd_gold_task *task = evd_task_find(study, gold->form);
    if (!evd_uuid_equal(task->saved, gold->saved))
        note(call, checks, gold, (struct correction){.author = anybody, .action = saved, .record = task->saved});
    if (task->generation == 0) return; /* never started, so it has no drafts */
    const struct evd_reconciliation_draft **drafts =
        EVD_NEW_ARRAY(evd_call_arena(call), const struct evd_reconciliation_draft *, members.count);
    for (size_t i = 0; i < members.count; i++)
        EVD_WANT(call, RECONCILIATION_DRAFT, evd_reconciliation_draft_id(gold->study, gold->form, members.items[i]),
                 &drafts[i]);
    evd_reader_fetch(call);
    for (size_t i = 0; i < members.count; i++) {
        if (!evd_task_draft_is_current(task, drafts[i])) continue;
        const char *action = may_reconcile(call, members.items[i]) ? typed : orphaned;
        note(call, checks, gold,
             (struct correction){.author = name_of(call, members.items[i], anybody),
                                 .action = action,
                                 .record = drafts[i]->base.id,
                                 .version = drafts[i]->base.version});
    }
}

void evd_checks_note_corrections(struct evd_call *call, struct evd_checks *checks, const struct evd_study *study,
                                 const struct evd_gold_snapshot *gold, struct evd_open_changes requests) {
    note_requests(call, checks, gold, requests);
    note_reviewers(call, checks, study, gold, requests);
    note_reconcilers(call, checks, study, gold);
}
