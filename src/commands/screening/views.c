/* A study's votes and outcome, the outcome's history, and the conflicts that await adjudication. */
#include "commands/screening/views.h"

#include "evidenced/domain/screening/blinding.h"
#include "evidenced/domain/screening/screening.h"
#include "evidenced/domain/stages/position.h"
#include "evidenced/domain/stages/summary.h"
#include "evidenced/domain/studies/quote.h"
#include "evidenced/domain/studies/study.h"
#include "evidenced/workflow/review.h"
#include "evidenced/workflow/study_update.h"

enum { CONFLICT_PAGE = 100 };
static_assert((EVD_LIMIT_SUMMARY_MEMBERS + 1) * CONFLICT_PAGE <= EVD_LIMIT_READ_KEYS, "a page's decisions fit one get");

struct evd_decision_view *evd_decision_view_of(struct evd_call *call, const struct evd_decision *decision) {
    if (decision == NULL) return NULL;
    struct evd_decision_view view = {.id = decision->base.id,
                                     .author = decision->author,
                                     .verdict = decision->verdict,
                                     .reason = decision->reason,
                                     .sub_reasons = decision->sub_reasons,
                                     .notes = decision->notes,
                                     .quotes = EVD_QUOTES_INIT(decision->quotes),
                                     .profile_version = decision->profile_seq,
                                     .previous = decision->previous,
                                     .inputs = decision->inputs,
                                     .unblinded = decision->unblinded,
                                     .exposure = decision->exposure,
                                     .adopted_by = decision->adopted_by,
                                     .origin = decision->origin,
                                     .overrule_reason = decision->overrule_reason,
                                     .withdrawn = decision->withdrawn,
                                     .cancels = decision->cancels,
                                     .actor = decision->actor,
                                     .unsure = decision->unsure,
                                     .at = decision->decided_at};
    return evd_arena_copy(evd_call_arena(call), &view, sizeof view);
}

struct screening {
    const struct evd_profile *profile; /* NULL also when the path names a study that does not exist */
    const struct evd_study *study;
    struct evd_page_scan page;
    const struct evd_decision **decisions[CONFLICT_PAGE]; /* by study: its votes, then its adjudication */
    const struct evd_decision **causes;
    const struct evd_workflow *workflow;
};

static struct screening *read_path(struct evd_call *call, bool names_study) {
    struct screening *state = EVD_CALL_STATE(call, screening);
    EVD_WANT(call, PROFILE, call->ids.profile, &state->profile);
    EVD_WANT(call, STUDY, call->ids.study, &state->study);
    evd_reader_fetch(call);
    if (names_study && !evd_study_is_there(state->study)) state->profile = NULL;
    return state;
}

static const struct evd_decision **want_decisions(struct evd_call *call, const struct evd_study *study) {
    const struct evd_profile_summary *entry = evd_screening_find(study, call->ids.profile);
    const struct evd_decision **decisions =
        EVD_NEW_ARRAY(evd_call_arena(call), const struct evd_decision *, entry->votes.count + 1);
    for (size_t i = 0; i < entry->votes.count; i++)
        EVD_WANT(call, DECISION, entry->votes.items[i].decision, &decisions[i]);
    if (entry->adjudication != NULL)
        EVD_WANT(call, DECISION, entry->adjudication->decision, &decisions[entry->votes.count]);
    return decisions;
}

static void show_screening(struct evd_call *call, const struct evd_record *record, size_t at, void *ret_item) {
    const struct screening *state = call->state;
    const struct evd_study *study = (const struct evd_study *)record;
    const struct evd_profile_summary *entry = evd_screening_find(study, call->ids.profile);
    struct evd_screening_outcome *outcome = evd_screening_evaluate(entry, state->profile, evd_call_arena(call));
    struct evd_screening_view *view = ret_item;
    *view = (struct evd_screening_view){.study = record->id,
                                        .title = study->title,
                                        .vote_count = (int64_t)outcome->inputs.count,
                                        .updating = !evd_screening_is_current(entry, state->profile)};
    view->is_hidden = evd_view_could_ask(call) && evd_screening_blinds(call->membership, study, call->ids.profile);
    if (state->profile->published_seq > 0 &&
        evd_screening_is_visible(call->membership, study, call->ids.profile, outcome)) {
        view->outcome = outcome;
        view->adjudication = evd_decision_view_of(call, state->decisions[at][entry->votes.count]);
        view->votes.items = EVD_NEW_ARRAY(evd_call_arena(call), struct evd_decision_view, entry->votes.count);
    }
    for (size_t i = 0; i < entry->votes.count; i++) {
        struct evd_decision_view *vote = evd_decision_view_of(call, state->decisions[at][i]);
        if (vote != NULL && evd_uuid_equal(vote->author, call->caller)) view->own = vote;
        if (vote != NULL && view->votes.items != NULL) view->votes.items[view->votes.count++] = *vote;
    }
}

static void get_read(struct evd_call *call) {
    struct screening *state = read_path(call, true);
    if (state->profile != NULL) state->decisions[0] = want_decisions(call, state->study);
}

static void get_derive(struct evd_call *call) {
    struct evd_screening_view view;
    show_screening(call, &((const struct screening *)call->state)->study->base, 0, &view);
    evd_call_receipt(call, &evd_type_screening_view, &view);
}

const struct evd_command evd_command_get_screening = {
    EVD_VIEW("GetScreening", "/v1/projects/{project}/studies/{study}/profiles/{profile}", EVD_CAN_READ),
    .answer = &evd_type_screening_view,
    .read = get_read,
    .refuse = evd_view_refuse_missing,
    .derive = get_derive,
};

static void show_outcome(struct evd_call *call, const struct evd_record *record, size_t at, void *ret_item) {
    const struct evd_outcome_version *version = (const struct evd_outcome_version *)record;
    const struct screening *state = call->state;
    *(struct evd_outcome_view *)ret_item =
        (struct evd_outcome_view){.seq = version->seq,
                                  .at = version->recorded_at,
                                  .outcome = version->outcome,
                                  .cause = evd_decision_view_of(call, state->causes[at])};
}

static const struct evd_list_view conflicts = {
    .index = EVD_INDEX_conflicts, .fixed = 1, .answer = &evd_type_screening_page, .show = show_screening};
static const struct evd_list_view history = {
    .index = EVD_INDEX_outcome_versions, .fixed = 2, .answer = &evd_type_outcome_page, .show = show_outcome};

static const struct evd_list_view *list_of(const struct evd_call *call) {
    return call->command->answer == conflicts.answer ? &conflicts : &history;
}

static struct evd_outcome list_parse(struct evd_call *call) {
    return evd_list_check(call, list_of(call));
}

static void list_derive(struct evd_call *call) {
    evd_list_answer(call, list_of(call), &((const struct screening *)call->state)->page);
}

static void conflicts_read(struct evd_call *call) {
    struct screening *state = read_path(call, false);
    const struct evd_value profile = {.kind = EVD_VALUE_UUID, .uuid = call->ids.profile};
    evd_list_read(call, &conflicts, &profile, call->page.limit > CONFLICT_PAGE ? CONFLICT_PAGE : 0, &state->page);
    for (size_t i = 0; i < state->page.count; i++)
        state->decisions[i] = want_decisions(call, (const struct evd_study *)state->page.records[i]);
    if (state->page.count > 0) state->workflow = evd_workflow_read(call);
}

/* Dormant conflicts stay in the index, so that they return with their study. */
static void conflicts_derive(struct evd_call *call) {
    const struct screening *state = call->state;
    struct evd_arena *arena = evd_call_arena(call);
    struct evd_screening_view *items = EVD_NEW_ARRAY(arena, struct evd_screening_view, state->page.count);
    size_t shown = 0;
    for (size_t i = 0; i < state->page.count; i++) {
        const struct evd_study *study = (const struct evd_study *)state->page.records[i];
        if (evd_position_counts(evd_study_profile_position(state->workflow, call->ids.profile, study, arena)))
            show_screening(call, &study->base, i, &items[shown++]);
    }
    evd_view_page(call, conflicts.answer, items, shown, evd_list_next(call, &conflicts, &state->page));
}

const struct evd_command evd_command_list_conflicts = {
    EVD_VIEW("ListConflicts", "/v1/projects/{project}/profiles/{profile}/conflicts", EVD_CAN_SEE_OTHERS),
    .consistency = "projection",
    .answer = &evd_type_screening_page,
    .query = EVD_QUERY_PAGE,
    .parse = list_parse,
    .read = conflicts_read,
    .refuse = evd_view_refuse_missing,
    .derive = conflicts_derive,
};

static void history_read(struct evd_call *call) {
    struct screening *state = read_path(call, true);
    const struct evd_value equal[] = {{.kind = EVD_VALUE_UUID, .uuid = call->ids.study},
                                      {.kind = EVD_VALUE_UUID, .uuid = call->ids.profile}};
    evd_list_read(call, &history, equal, 0, &state->page);
    state->causes = EVD_NEW_ARRAY(evd_call_arena(call), const struct evd_decision *, state->page.count);
    for (size_t i = 0; i < state->page.count; i++)
        EVD_WANT(call, DECISION, ((const struct evd_outcome_version *)state->page.records[i])->decision,
                 &state->causes[i]);
}

static struct evd_outcome history_refuse(struct evd_call *call) {
    const struct screening *state = call->state;
    if (state->profile == NULL) return evd_outcome_of(EVD_NOT_FOUND);
    const struct evd_profile_summary *entry = evd_screening_find(state->study, call->ids.profile);
    if (entry->outcome == NULL) return evd_ok();
    const struct evd_screening_outcome *outcome = evd_screening_evaluate(entry, state->profile, evd_call_arena(call));
    if (evd_screening_is_visible(call->membership, state->study, call->ids.profile, outcome)) return evd_ok();
    if (evd_blinding_is_strict(call->membership)) return evd_blinded();
    return evd_refused(EVD_REASON_PERMISSION, EVD_TEXT("Reviewers cannot read votes while the study still needs one."));
}

const struct evd_command evd_command_list_outcomes = {
    EVD_VIEW("ListOutcomes", "/v1/projects/{project}/studies/{study}/profiles/{profile}/history", EVD_CAN_SEE_OTHERS),
    .answer = &evd_type_outcome_page,
    .query = EVD_QUERY_PAGE,
    .parse = list_parse,
    .read = history_read,
    .refuse = history_refuse,
    .derive = list_derive,
};
