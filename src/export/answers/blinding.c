/* Which of colleagues' sessions an export leaves out. Strict blinding judges each step as it was at the cut. */
#include "evidenced/domain/screening/independence.h"
#include "evidenced/domain/studies/study.h"
#include "evidenced/workflow/independence.h"
#include "evidenced/workflow/review.h"
#include "evidenced/workflow/screening_history.h"
#include "export/answers/export.h"

static bool sees_all(const struct evd_call *call) {
    return evd_open_work_is_visible(call->membership, EVD_SLOT_PROFILE, evd_uuid_nil());
}

void evd_export_blinding_read(struct evd_call *call, const struct evd_export_part *part, struct evd_export_page *page) {
    if (!evd_blinding_is_strict(call->membership) || sees_all(call) || page->count == 0) return;
    const struct evd_form *form;
    const struct evd_form_session *own;
    EVD_WANT(call, FORM, part->form, &form);
    for (size_t i = 0; i < page->count; i++)
        if (page->entries[i].study != NULL)
            EVD_WANT(call, FORM_SESSION, evd_study_session_id(page->entries[i].study, part->form, call->caller), &own);
    evd_reader_fetch(call);
    const struct evd_form_history history = evd_form_history_read(call, form);
    page->history = evd_arena_copy(evd_call_arena(call), &history, sizeof history);
    page->blinding = evd_screening_workflow_at(call, call->cut.stamp);
}

static bool votes_hide_form(struct evd_call *call, const struct evd_workflow *workflow, const struct evd_study *study,
                            evd_uuid form) {
    for (size_t i = 0; i < workflow->count; i++)
        if (evd_uuid_equal(workflow->stages[i].settings->form, form) && workflow->stages[i].profile != NULL)
            return !evd_view_sees_form_work(call, workflow,
                                            evd_screened_study_at(call, workflow, study, call->cut.stamp), form);
    return false;
}

bool evd_export_is_hidden(struct evd_call *call, struct evd_export_page *page, struct evd_export_entry *entry) {
    evd_uuid form = entry->version->form;
    if (evd_uuid_equal(entry->version->author, call->caller) || sees_all(call)) return false;
    if (!evd_blinding_is_strict(call->membership)) {
        if (page->blinding == NULL) page->blinding = evd_blinding_read(call, entry->study);
        return !evd_view_sees_form_work(call, page->blinding, entry->study, form);
    }
    if (votes_hide_form(call, page->blinding, entry->study, form)) return true;
    const struct evd_own_session own = evd_own_session_read(call, entry->study, form, *page->history, call->cut.stamp,
                                                            entry->version->form_version_seq);
    entry->is_withheld =
        !evd_step_is_visible(call->membership, evd_form_step_with(entry->study, form, call->caller, own));
    return entry->is_withheld;
}
