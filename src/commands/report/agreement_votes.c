/* Agreement between the independent votes of a screening profile. */
#include "commands/report/agreement.h"
#include "evidenced/domain/screening/blinding.h"
#include "evidenced/domain/screening/screening.h"
#include "evidenced/domain/stages/position.h"
#include "evidenced/runtime/result_cache.h"
#include "evidenced/workflow/decision_copy.h"
#include "evidenced/workflow/screening_history.h"
#include "evidenced/workflow/study_update.h"

struct votes {
    const struct evd_profile *profile; /* first, for evd_view_refuse_missing */
    struct evd_rating_table *table;
    int64_t token_votes;
};

static void count_study(struct evd_call *call, struct votes *state, const struct evd_study *study) {
    struct evd_arena *arena = evd_call_arena(call);
    const struct evd_uuids rated = evd_screening_rated_decisions(evd_screening_find(study, call->ids.profile), arena);
    const struct evd_decision **votes = EVD_NEW_ARRAY(arena, const struct evd_decision *, rated.count);
    struct evd_rating *ratings;
    for (size_t i = 0; i < rated.count; i++)
        EVD_WANT(call, DECISION, rated.items[i], &votes[i]);
    evd_reader_fetch(call);
    const size_t count = evd_vote_ratings_read(call, state->profile, votes, rated.count, &ratings, NULL);
    evd_rating_table_add(state->table, ratings, count);
    for (size_t i = 0; count > 1 && i < count; i++) /* a single vote is in no statistic, and may be hidden */
        state->token_votes += ratings[i].with_token;
}

static bool counts(struct evd_call *call, const struct evd_workflow *workflow, const struct evd_study *study) {
    const bool is_hidden =
        evd_blinding_is_strict(call->membership) && evd_screening_blinds(call->membership, study, call->ids.profile);
    return !is_hidden &&
           evd_position_counts(evd_study_profile_position(workflow, call->ids.profile, study, evd_call_arena(call)));
}

static void votes_read(struct evd_call *call) {
    struct votes *state = EVD_CALL_STATE(call, votes);
    EVD_WANT(call, PROFILE, call->ids.profile, &state->profile);
    evd_reader_fetch(call);
    struct evd_agreement_count *agreement = state->profile == NULL ? NULL : evd_agreement_begin(call);
    if (agreement == NULL) return;
    const struct evd_workflow *workflow = evd_workflow_read(call);
    struct evd_decision_copy *decisions =
        evd_decision_copy_new(call, evd_copy_walk_id(agreement->studies), call->ids.profile, agreement->arena);
    state->table = evd_agreement_table(agreement, call->ids.profile);
    for (struct evd_records batch; evd_copy_walk_next(agreement->studies, &batch);) {
        const struct evd_study *const *studies = (const struct evd_study *const *)batch.items;
        evd_decision_copy_prefetch(decisions, studies, batch.count);
        for (size_t i = 0; i < batch.count; i++)
            if (counts(call, workflow, studies[i])) count_study(call, state, studies[i]);
    }
    evd_decision_copy_finish(decisions);
}

static void votes_derive(struct evd_call *call) {
    const struct votes *state = call->state;
    struct evd_agreement_view view = evd_agreement_show(state->table, evd_call_arena(call));
    view.token_votes = state->token_votes;
    evd_call_receipt(call, &evd_type_agreement_view, &view);
}

const struct evd_command evd_command_get_profile_agreement = {
    EVD_VIEW("GetProfileAgreement", "/v1/projects/{project}/profiles/{profile}/agreement", EVD_CAN_EXPORT),
    .query = EVD_QUERY(&evd_parameter_uncached),
    .answer = &evd_type_agreement_view,
    .read = votes_read,
    .refuse = evd_view_refuse_missing,
    .derive = votes_derive,
};
