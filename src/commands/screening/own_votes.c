/* The caller's current votes in a stage, newest first. */
#include "commands/screening/views.h"
#include "evidenced/domain/screening/screening.h"
#include "evidenced/domain/stages/position.h"
#include "evidenced/domain/studies/study.h"
#include "evidenced/workflow/merge.h"
#include "evidenced/workflow/study_update.h"

enum choice { INCLUDE, MAYBE, EXCLUDE };

static const struct evd_parameter parameter_choice = {.name = "choice",
                                                      .kind = EVD_PARAMETER_CHOICE,
                                                      .values =
                                                          (const char *const[]){"include", "maybe", "exclude", NULL}};

static const struct evd_list_view newest_first = {
    .index = EVD_INDEX_decisions_of_author, .fixed = 2, .descending = true};

struct own_votes {
    const struct evd_stage_rules *rules;
    struct evd_page_scan page;
    const struct evd_study *studies[EVD_LIMIT_PAGE]; /* NULL for a decision that the filter leaves out */
};

static const struct evd_decision *decision_at(const struct own_votes *state, size_t at) {
    return (const struct evd_decision *)state->page.records[at];
}

static bool is_wanted(const struct evd_call *call, const struct evd_decision *decision) {
    struct evd_argument wanted = evd_call_argument(call, &parameter_choice);
    enum choice choice = decision->unsure ? MAYBE : INCLUDE;
    if (decision->verdict.value == EVD_VERDICT_EXCLUDE) choice = EXCLUDE;
    return wanted.count == 0 || wanted.number == choice;
}

static struct evd_outcome list_parse(struct evd_call *call) {
    return evd_list_check(call, &newest_first);
}

static void list_read(struct evd_call *call) {
    struct own_votes *state = EVD_CALL_STATE(call, own_votes);
    state->rules = evd_workflow_stage(evd_workflow_read(call), call->ids.stage);
    if (state->rules == NULL || state->rules->profile == NULL) return;
    const struct evd_value equal[] = {{.kind = EVD_VALUE_UUID, .uuid = state->rules->profile->base.id},
                                      {.kind = EVD_VALUE_UUID, .uuid = call->caller}};
    evd_list_read(call, &newest_first, equal, 0, &state->page);
    for (size_t i = 0; i < state->page.count; i++)
        if (is_wanted(call, decision_at(state, i)))
            EVD_WANT(call, STUDY, decision_at(state, i)->study, &state->studies[i]);
    evd_reader_fetch(call);
    for (size_t i = 0; i < state->page.count; i++)
        state->studies[i] = evd_study_primary_read(call, state->studies[i]);
}

static void list_derive(struct evd_call *call) {
    const struct own_votes *state = call->state;
    struct evd_arena *arena = evd_call_arena(call);
    struct evd_own_vote_view *items = EVD_NEW_ARRAY(arena, struct evd_own_vote_view, state->page.count);
    size_t shown = 0;
    for (size_t i = 0; i < state->page.count; i++) {
        const struct evd_decision *decision = decision_at(state, i);
        const struct evd_study *study = state->studies[i];
        if (!evd_study_is_there(study) || !evd_position_counts(evd_study_stage_position(state->rules, study, arena)))
            continue;
        const struct evd_vote *current = evd_screening_vote(evd_screening_find(study, decision->profile), call->caller);
        if (current == NULL || !evd_uuid_equal(current->decision, decision->base.id)) continue;
        items[shown++] = (struct evd_own_vote_view){.study = study->base.id,
                                                    .title = study->title,
                                                    .vote = evd_decision_view_of(call, decision),
                                                    .is_outdated = !evd_vote_counts(current, state->rules->profile)};
    }
    evd_view_page(call, &evd_type_own_vote_page, items, shown, evd_list_next(call, &newest_first, &state->page));
}

const struct evd_command evd_command_list_own_votes = {
    EVD_VIEW("ListOwnVotes", "/v1/projects/{project}/stages/{stage}/votes", EVD_CAN_READ),
    .answer = &evd_type_own_vote_page,
    .query = EVD_QUERY(EVD_PAGE_PARAMETERS, &parameter_choice),
    .parse = list_parse,
    .read = list_read,
    .refuse = evd_view_refuse_missing,
    .derive = list_derive,
};
