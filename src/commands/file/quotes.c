/* How many passages of a file are quoted, in the work that the caller may see. */
#include "commands/support.h"
#include "evidenced/base/uuid_map.h"
#include "evidenced/domain/screening/blinding.h"
#include "evidenced/domain/stages/summary.h"
#include "evidenced/domain/studies/quote.h"
#include "evidenced/records/keys.h"
#include "evidenced/workflow/answers.h"
#include "evidenced/workflow/merge.h"
#include "evidenced/workflow/study_update.h"

enum { EXPECTED_PASSAGES = 64 };

struct counting {
    const struct evd_study_file *file;
    const struct evd_workflow *workflow;
    struct evd_uuid_map passages;
    int64_t count;
};

static void add_quotes(struct counting *state, struct evd_quotes quotes) {
    for (const struct evd_quote *quote = quotes.items; quote != NULL && quote < quotes.items + quotes.count; quote++) {
        const evd_uuid text = evd_uuid_derive("passage", &quote->text, 1);
        const evd_uuid key = evd_made_id("passage", state->file->base.id, text, (uint64_t)quote->page);
        if (!evd_text_equal(quote->sha256, state->file->sha256) || evd_uuid_map_get(&state->passages, key) != NULL)
            continue;
        evd_uuid_map_put(&state->passages, key, state);
        state->count++;
    }
}

/* `version` is a session's version or a gold snapshot. Its answers are released at once, because a form may be large.
 */
static void add_answers(struct evd_call *call, struct counting *state, evd_uuid version) {
    struct evd_answers answers = {0};
    struct evd_reader_scope scope = evd_reader_scope_begin(call);
    EVD_WANT(call, PIN_MAP, version, &answers.map);
    evd_reader_fetch(call);
    evd_answers_read(call, &answers);
    for (size_t i = 0; i < answers.pins.count; i++)
        if (answers.revisions[i] != NULL) add_quotes(state, EVD_QUOTES(answers.revisions[i]->quotes));
    evd_reader_scope_end(call, &scope);
}

static bool sees_colleagues(const struct evd_call *call, const struct evd_study *study, evd_uuid form) {
    const struct counting *state = call->state;
    return evd_form_work_is_visible(call->membership, state->workflow, study, form) &&
           evd_answers_are_visible(call->membership, study, form, EVD_ANY_ANSWERS);
}

static void add_sessions(struct evd_call *call, const struct evd_study *study, const struct evd_form_summary *entry) {
    const struct evd_form_session *sessions[EVD_LIMIT_SUMMARY_MEMBERS] = {0};
    const bool sees_all = sees_colleagues(call, study, entry->form);
    for (size_t i = 0; i < entry->members.count; i++) {
        const evd_uuid author = entry->members.items[i].reviewer;
        if (sees_all || evd_uuid_equal(author, call->caller))
            EVD_WANT(call, FORM_SESSION, evd_form_session_id(call->ids.project, study->base.id, entry->form, author),
                     &sessions[i]);
    }
    evd_reader_fetch(call);
    for (size_t i = 0; i < entry->members.count; i++)
        if (sessions[i] != NULL) add_answers(call, call->state, sessions[i]->current_version);
}

static void add_votes(struct evd_call *call, const struct evd_study *study, const struct evd_profile_summary *entry) {
    const struct evd_decision *decisions[EVD_LIMIT_SUMMARY_MEMBERS + 1] = {0};
    const bool sees_all = evd_screening_is_visible(call->membership, study, entry->profile, entry->outcome);
    for (size_t i = 0; i < entry->votes.count; i++)
        if (sees_all || evd_uuid_equal(entry->votes.items[i].reviewer, call->caller))
            EVD_WANT(call, DECISION, entry->votes.items[i].decision, &decisions[i]);
    if (sees_all) EVD_WANT(call, DECISION, entry->outcome->adjudication, &decisions[entry->votes.count]);
    evd_reader_fetch(call);
    for (size_t i = 0; i <= entry->votes.count; i++)
        if (decisions[i] != NULL) add_quotes(call->state, EVD_QUOTES(decisions[i]->quotes));
}

static void add_study(struct evd_call *call, const struct evd_study *study) {
    const struct evd_canonical_summary *summary = evd_summary_of(study);
    for (size_t i = 0; i < summary->profiles.count; i++)
        add_votes(call, study, &summary->profiles.items[i]);
    for (size_t i = 0; i < summary->forms.count; i++)
        add_sessions(call, study, &summary->forms.items[i]);
    for (size_t i = 0; i < summary->tasks.count; i++)
        if (sees_colleagues(call, study, summary->tasks.items[i].form))
            add_answers(call, call->state, summary->tasks.items[i].gold);
}

static void quotes_read(struct evd_call *call) {
    struct counting *state = EVD_CALL_STATE(call, counting);
    const struct evd_study *study, *main_report;
    EVD_WANT(call, STUDY_FILE, call->ids.file, &state->file);
    state->workflow = evd_workflow_read(call);
    /* The runtime checks the membership only after this hook. */
    if (state->file == NULL || call->membership == NULL) return;
    evd_uuid_map_init(&state->passages, call->arena, EXPECTED_PASSAGES);
    EVD_WANT(call, STUDY, state->file->study, &study);
    evd_reader_fetch(call);
    study = evd_study_primary_read(call, study);
    if (study == NULL) return;
    EVD_WANT(call, STUDY, evd_link_main(study), &main_report);
    evd_reader_fetch(call);
    add_study(call, study);
    if (main_report != NULL) add_study(call, main_report);
}

static void quotes_derive(struct evd_call *call) {
    const struct counting *state = call->state;
    const bool sees_all = evd_open_work_is_visible(call->membership, EVD_SLOT_PROFILE, evd_uuid_nil()) &&
                          evd_open_work_is_visible(call->membership, EVD_SLOT_FORM, evd_uuid_nil());
    const struct evd_file_quotes view = {.count = state->count, .is_blinded = !sees_all};
    evd_call_receipt(call, &evd_type_file_quotes, &view);
}

const struct evd_command evd_command_count_file_quotes = {
    EVD_VIEW("CountFileQuotes", "/v1/projects/{project}/files/{file}/quotes", EVD_CAN_READ),
    .answer = &evd_type_file_quotes,
    .read = quotes_read,
    .refuse = evd_view_refuse_missing,
    .derive = quotes_derive,
};
