/* Agreement between the independent votes of a screening profile. */
#include "commands/report/agreement.h"
#include "evidenced/domain/screening/blinding.h"
#include "evidenced/domain/screening/screening.h"
#include "evidenced/domain/stages/position.h"
#include "evidenced/workflow/screening_history.h"
#include "evidenced/workflow/study_update.h"

static const struct evd_text table_name = EVD_TEXT_INIT("votes");

static void count_study(struct evd_call *call, const struct evd_profile *profile,
                        const struct evd_decision *const *votes, size_t vote_count) {
    struct evd_rating *ratings;
    size_t count = evd_vote_ratings_read(call, profile, votes, vote_count, &ratings, NULL);
    struct evd_agreement_table *table = evd_agreement_table(call, table_name);
    evd_rating_table_add(&table->ratings, ratings, count);
    for (size_t i = 0; count > 1 && i < count; i++) /* a single vote is in no statistic, and may be hidden */
        table->token_votes += ratings[i].with_token;
}

struct votes {
    const struct evd_profile *profile;
    const struct evd_decision **current[EVD_AGREEMENT_PAGE];
    size_t counts[EVD_AGREEMENT_PAGE];
};

static void votes_read(struct evd_call *call) {
    struct votes *state = EVD_CALL_STATE(call, votes);
    const struct evd_study *const *studies;
    EVD_WANT(call, PROFILE, call->ids.profile, &state->profile);
    evd_reader_fetch(call);
    if (state->profile == NULL) return;
    const struct evd_workflow *workflow = evd_workflow_read(call);
    size_t count = evd_agreement_page(call, &studies);
    for (size_t i = 0, keys = 0; i < count; i++) {
        const struct evd_uuids rated =
            evd_screening_rated_decisions(evd_screening_find(studies[i], call->ids.profile), evd_call_arena(call));
        state->counts[i] = rated.count;
        state->current[i] = EVD_NEW_ARRAY(evd_call_arena(call), const struct evd_decision *, rated.count);
        for (size_t at = 0; at < rated.count; at++) {
            EVD_WANT(call, DECISION, rated.items[at], &state->current[i][at]);
            if (++keys % EVD_LIMIT_READ_KEYS == 0) evd_reader_fetch(call);
        }
    }
    evd_reader_fetch(call);
    for (size_t i = 0; i < count; i++) {
        bool is_hidden = evd_blinding_is_strict(call->membership) &&
                         evd_screening_blinds(call->membership, studies[i], call->ids.profile);
        if (!is_hidden && evd_position_counts(evd_study_profile_position(workflow, call->ids.profile, studies[i],
                                                                         evd_call_arena(call))))
            count_study(call, state->profile, state->current[i], state->counts[i]);
        evd_agreement_pass(call, studies[i]);
    }
}

static void votes_derive(struct evd_call *call) {
    if (evd_agreement_continues(call)) return;
    struct evd_agreement_view view = evd_agreement_show(call, table_name);
    view.token_votes = evd_agreement_table(call, table_name)->token_votes;
    evd_call_receipt(call, &evd_type_agreement_view, &view);
}

const struct evd_command evd_command_get_profile_agreement = {
    EVD_VIEW("GetProfileAgreement", "/v1/projects/{project}/profiles/{profile}/agreement", EVD_CAN_EXPORT),
    .answer = &evd_type_agreement_view,
    .read = votes_read,
    .refuse = evd_view_refuse_missing,
    .derive = votes_derive,
};
