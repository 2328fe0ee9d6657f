/* Checks for corrections that stopped short of gold: in a draft, a conflict copy or a Save. */
#include "evidenced/domain/people/authority.h"
#include "evidenced/domain/reconciliation/comparison.h"
#include "evidenced/domain/reconciliation/task.h"
#include "evidenced/domain/sessions/draft.h"
#include "evidenced/domain/stages/summary.h"
#include "evidenced/domain/studies/study.h"
#include "evidenced/records/keys.h"
#include "evidenced/workflow/answers.h"
#include "evidenced/workflow/draft_copies.h"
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

/* `version` is a session's version or a gold snapshot. */
static bool changes_values(struct evd_call *call, const struct evd_draft_content *content, evd_uuid version) {
    struct evd_answers saved = {0};
    EVD_WANT(call, PIN_MAP, version, &saved.map);
    evd_reader_fetch(call);
    evd_answers_read(call, &saved);
    size_t count = evd_answers_are_whole(&saved) ? saved.pins.count : 0;
    return evd_draft_changes_values(content, saved.revisions, count, evd_call_arena(call));
}

/* Reviewers. */

struct completed_form {
    const struct evd_gold_snapshot *gold;
    evd_uuid reviewer;
    const struct evd_session_draft *draft;
};

static void note_draft(struct evd_call *call, struct evd_checks *checks, struct completed_form form) {
    if (evd_draft_places(form.draft->content) == 0) return;
    for (size_t i = 0; i < checks->requests.count; i++) {
        const struct evd_change_request *request = &checks->requests.items[i];
        if (evd_uuid_equal(request->study, form.gold->study) && evd_uuid_equal(request->form, form.gold->form) &&
            evd_draft_waits_for(form.draft, form.reviewer, request))
            return;
    }
    note(call, checks, form.gold,
         (struct correction){.author = name_of(call, form.reviewer, EVD_TEXT("A reviewer")),
                             .action = "changed a completed form, and has not chosen Complete or Discard",
                             .record = form.draft->base.id,
                             .version = form.draft->etag});
}

static void note_copies(struct evd_call *call, struct evd_checks *checks, struct completed_form form) {
    const struct evd_draft_copy *const *copies;
    size_t count = evd_draft_copies_read(call, form.draft->session, &copies);
    evd_uuid differing = evd_uuid_nil();
    for (size_t i = 0; i < count; i++)
        if (changes_values(call, copies[i]->content, form.draft->base_version))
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
                           const struct evd_gold_snapshot *gold) {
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
        note_draft(call, checks, form);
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

/* NULL: the draft holds nothing that gold lacks, or nobody can settle it any more. */
static const char *draft_action(struct evd_call *call, const struct evd_gold_task *task, evd_uuid author,
                                const struct evd_reconciliation_draft *draft) {
    if (draft == NULL || draft->resolution == NULL) return NULL;
    bool is_reconciler = may_reconcile(call, author);
    if (evd_task_draft_is_current(task, draft))
        return is_reconciler ? "changed the comparison, and has not chosen Publish or Discard"
                             : "changed the comparison, and can no longer publish it. Check the final answers and "
                               "publish them again";
    const struct evd_draft_content content = evd_resolution_content(draft->resolution);
    if (!is_reconciler || !changes_values(call, &content, task->gold)) return NULL;
    return "has other choices set aside in the comparison, and can restore or discard them under Compare again";
}

static void note_reconcilers(struct evd_call *call, struct evd_checks *checks, const struct evd_study *study,
                             const struct evd_gold_snapshot *gold) {
    static const char saved[] = "changed the comparison, and has not chosen Publish";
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
        const char *action = draft_action(call, task, members.items[i], drafts[i]);
        if (action == NULL) continue;
        note(call, checks, gold,
             (struct correction){.author = name_of(call, members.items[i], anybody),
                                 .action = action,
                                 .record = drafts[i]->base.id,
                                 .version = drafts[i]->base.version});
    }
}

void evd_checks_note_corrections(struct evd_call *call, struct evd_checks *checks, const struct evd_study *study,
                                 const struct evd_gold_snapshot *gold) {
    note_reviewers(call, checks, study, gold);
    note_reconcilers(call, checks, study, gold);
}
