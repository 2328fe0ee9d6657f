#include "evidenced/synthesis/domain/checks/corrections.h"

#include "evidenced/domain/people/authority.h"
#include "evidenced/domain/reconciliation/comparison.h"
#include "evidenced/domain/reconciliation/task.h"
#include "evidenced/domain/sessions/draft.h"

#include <assert.h>

struct correction {
    evd_uuid author;     /* nil: unknown */
    bool is_for_anybody; /* its author cannot settle it any more */
    const char *role, *action;
    bool is_in_form; /* or else in the comparison */
    evd_uuid record;
    int64_t version;
};

/* Only administrators get the name: a resolver must not learn who the candidates are. */
static void note(struct evd_checks *checks, const struct evd_gold_snapshot *gold, struct correction correction) {
    struct evd_text author = evd_checks_name(checks, correction.author).text;
    if (author.size_bytes == 0 || !evd_authority_has(checks->viewer, EVD_CAN_ADMINISTER))
        author = evd_text_from(correction.role);
    struct evd_checklist_case observed = {
        .kind = EVD_CHECKLIST_UNFINISHED_CORRECTION,
        .cause = correction.is_in_form ? "inForm" : "inComparison",
        .form = gold->form,
        .study = gold->study,
        .detail = evd_text_print(checks->scratch, EVD_TEXT_FMT " %s.", EVD_TEXT_ARG(author), correction.action),
        .waits_for = correction.is_for_anybody ? evd_uuid_nil() : correction.author,
        .is_detail_by_role = true,
        .facts = correction.record};
    evd_checklist_add_fact(&observed.facts, evd_text_print(checks->scratch, "%lld", (long long)correction.version));
    evd_checklist_add(checks->checklist, observed);
}

static bool awaits_approval(const struct evd_gold_snapshot *gold, const struct evd_completed_form *form) {
    for (size_t i = 0; i < form->request_count; i++) {
        const struct evd_change_request *request = form->requests[i];
        if (evd_uuid_equal(request->study, gold->study) && evd_uuid_equal(request->form, gold->form) &&
            evd_draft_waits_for(form->draft, form->reviewer, request))
            return true;
    }
    return false;
}

void evd_check_completed_form(struct evd_checks *checks, const struct evd_gold_snapshot *gold,
                              const struct evd_completed_form *form) {
    static const char left[] = "left changes in a completed form, and is no longer a reviewer. "
                               "Check the final answers, and dismiss this if they are right";
    assert(form->draft != NULL);
    if (evd_draft_places(form->draft->content) > 0 && !awaits_approval(gold, form))
        note(checks, gold,
             (struct correction){
                 .author = form->reviewer,
                 .role = "A reviewer",
                 .is_in_form = true,
                 .is_for_anybody = form->is_former,
                 .action = form->is_former ? left : "changed a completed form, and has not chosen Complete or Discard",
                 .record = form->draft->base.id,
                 .version = form->draft->etag});
    /* Nobody can restore or discard the copies of a former reviewer, and a leaver's draft becomes one. */
    if (form->is_former) return;
    evd_uuid differing = evd_uuid_nil();
    for (size_t i = 0; i < form->copy_count; i++)
        if (evd_draft_changes_values(form->copies[i]->content, form->saved.items, form->saved.count, checks->scratch))
            evd_checklist_add_fact(&differing, evd_uuid_part(&form->copies[i]->base.id));
    if (evd_uuid_is_nil(differing)) return;
    note(checks, gold,
         (struct correction){
             .author = form->reviewer,
             .role = "A reviewer",
             .is_in_form = true,
             .action = "has other answers set aside in a completed form, and has not chosen Restore or Discard copy",
             .record = differing});
}

/* NULL: the draft holds nothing that gold lacks, or nobody can settle it any more. */
static const char *draft_action(const struct evd_reconciled_task *reconciled, size_t member,
                                struct evd_arena *scratch) {
    const struct evd_reconciliation_draft *draft = reconciled->drafts[member];
    if (draft == NULL || draft->resolution == NULL) return NULL;
    bool is_reconciler = evd_authority_has(reconciled->members[member], EVD_CAN_SEE_OTHERS);
    if (evd_task_draft_is_current(reconciled->task, draft))
        return is_reconciler ? "changed the comparison, and has not chosen Finalise or Discard"
                             : "changed the comparison, and can no longer finalise it. Check the final answers and "
                               "finalise them again";
    const struct evd_draft_content content = evd_resolution_content(draft->resolution);
    const struct evd_saved_answers gold = reconciled->gold_answers;
    if (!is_reconciler || !evd_draft_changes_values(&content, gold.items, gold.count, scratch)) return NULL;
    return "has other choices set aside in the comparison, and can restore or discard them under Compare again";
}

void evd_check_reconciled_task(struct evd_checks *checks, const struct evd_gold_snapshot *gold,
                               const struct evd_reconciled_task *reconciled) {
    if (!evd_uuid_equal(reconciled->task->saved, gold->saved))
        note(checks, gold,
             (struct correction){.role = "A resolver",
                                 .action = "changed the comparison, and has not chosen Finalise",
                                 .record = reconciled->task->saved});
    for (size_t i = 0; i < reconciled->member_count; i++) {
        const char *action = draft_action(reconciled, i, checks->scratch);
        if (action == NULL) continue;
        note(checks, gold,
             (struct correction){.author = reconciled->members[i]->investigator,
                                 .is_for_anybody = !evd_authority_has(reconciled->members[i], EVD_CAN_SEE_OTHERS),
                                 .role = "A resolver",
                                 .action = action,
                                 .record = reconciled->drafts[i]->base.id,
                                 .version = reconciled->drafts[i]->base.version});
    }
}
