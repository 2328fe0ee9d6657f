/* Checks for corrections that stopped short of gold: in a reviewer's draft, or in a reconciler's draft or Save. */
#include "evidenced/domain/people/authority.h"
#include "evidenced/domain/reconciliation/task.h"
#include "evidenced/domain/sessions/draft.h"
#include "evidenced/domain/stages/summary.h"
#include "evidenced/domain/studies/study.h"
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
    const char *deed;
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
        .detail = evd_text_print(arena, EVD_TEXT_FMT " %s.", EVD_TEXT_ARG(correction.author), correction.deed),
        .facts = correction.record};
    evd_checklist_add_fact(&observed.facts, evd_text_print(arena, "%lld", (long long)correction.version));
    evd_checks_note(checks, observed);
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
    for (size_t i = 0; i < summary->members.count; i++)
        if (drafts[i] != NULL && evd_draft_places(drafts[i]->content) > 0)
            note(call, checks, gold,
                 (struct correction){.author = name_of(call, members[i].reviewer, EVD_TEXT("A reviewer")),
                                     .deed = "changed a completed form, and has not chosen Complete or Discard",
                                     .record = drafts[i]->base.id,
                                     .version = drafts[i]->etag});
}

static void note_reconcilers(struct evd_call *call, struct evd_checks *checks, const struct evd_study *study,
                             const struct evd_gold_snapshot *gold) {
    static const char deed[] = "changed the comparison, and has not chosen Publish";
    const struct evd_uuids reconcilers = checks->reconcilers;
    const struct evd_text anybody = EVD_TEXT("A reconciler");
    const struct evd_gold_task *task = evd_task_find(study, gold->form);
    const struct evd_reconciliation_draft **drafts =
        EVD_NEW_ARRAY(evd_call_arena(call), const struct evd_reconciliation_draft *, reconcilers.count);
    for (size_t i = 0; i < reconcilers.count; i++)
        EVD_WANT(call, RECONCILIATION_DRAFT, evd_reconciliation_draft_id(gold->study, gold->form, reconcilers.items[i]),
                 &drafts[i]);
    evd_reader_fetch(call);
    if (!evd_uuid_equal(task->saved, gold->saved))
        note(call, checks, gold, (struct correction){.author = anybody, .deed = deed, .record = task->saved});
    for (size_t i = 0; i < reconcilers.count; i++)
        if (evd_task_draft_is_current(task, drafts[i]))
            note(call, checks, gold,
                 (struct correction){.author = name_of(call, reconcilers.items[i], anybody),
                                     .deed = deed,
                                     .record = drafts[i]->base.id,
                                     .version = drafts[i]->base.version});
}

void evd_checks_note_corrections(struct evd_call *call, struct evd_checks *checks, const struct evd_study *study,
                                 const struct evd_gold_snapshot *gold) {
    note_reviewers(call, checks, study, gold);
    note_reconcilers(call, checks, study, gold);
}
