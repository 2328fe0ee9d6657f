/* Agreement between the independent answers to each question of a form. Each study's ratings are cached. */
#include "commands/report/agreement.h"
#include "commands/report/rated_answers.h"
#include "evidenced/domain/screening/blinding.h"
#include "evidenced/domain/stages/position.h"
#include "evidenced/domain/stages/summary.h"
#include "evidenced/domain/studies/study.h"
#include "evidenced/records/keys.h"
#include "evidenced/runtime/result_cache.h"
#include "evidenced/workflow/form_digest.h"
#include "evidenced/workflow/history.h"
#include "evidenced/workflow/independence.h"
#include "evidenced/workflow/study_update.h"

struct answers {
    struct evd_rated_form form;
    evd_uuid form_digest;
    const struct evd_form_version *published;
    struct evd_agreement_count *agreement;
    enum evd_outcome_code failure;
};

/* Every new version of a session writes its Study. An exposure does not, so it is part of the key. */
static evd_uuid key_of(const struct answers *state, const struct evd_study *study, const struct evd_form_summary *entry,
                       struct evd_arena *scratch) {
    evd_uuid key = evd_digest_with(state->form_digest, &evd_type_study, study, scratch);
    for (size_t i = 0; i < entry->members.count; i++) {
        const evd_uuid session = evd_study_session_id(study, entry->form, entry->members.items[i].reviewer);
        key =
            evd_made_id("ratedAnswers", key, session, (uint64_t)evd_first_exposure_of(&state->form.exposures, session));
    }
    return key;
}

/* The cache holds only what a caller gets who may see all versions. */
static const struct evd_rated_answers *rated_of(struct evd_call *call, const struct answers *state,
                                                const struct evd_study *study, const struct evd_form_summary *entry,
                                                struct evd_arena *holder) {
    if (!evd_result_cache_serves(call) ||
        !evd_answers_are_visible(call->membership, study, entry->form, EVD_ANY_ANSWERS))
        return evd_rated_answers_read(call, &state->form, study, holder);
    const evd_uuid key = key_of(state, study, entry, evd_call_arena(call));
    const struct evd_rated_answers *rated = evd_cached_part_borrow(call, key, holder);
    if (rated != NULL) return rated;
    struct evd_cached_part *part = evd_cached_part_new(call, holder);
    rated = evd_rated_answers_read(call, &state->form, study, evd_cached_part_arena(part));
    if (rated->failure == EVD_OK) evd_cached_part_share(call, key, part, rated);
    return rated;
}

static void count_study(struct evd_call *call, struct answers *state, const struct evd_workflow *workflow,
                        const struct evd_study *study) {
    const struct evd_form_summary *entry = evd_summary_find(study->summary, call->ids.form);
    if (entry == NULL || entry->members.count < 2 ||
        !evd_position_counts(evd_study_form_position(workflow, call->ids.form, study, evd_call_arena(call))) ||
        !evd_answers_are_visible(call->membership, study, call->ids.form, EVD_EARLIER_ANSWERS))
        return;
    struct evd_arena *holder = &call->parts.arenas[1];
    holder->cap_bytes = EVD_LIMIT_IMPORT_ARENA_BYTES;
    const struct evd_rated_answers *rated = rated_of(call, state, study, entry, holder);
    state->failure = rated->failure;
    for (const struct evd_rated_item *item = rated->items; item < rated->items + rated->count; item++)
        evd_rating_table_add(evd_agreement_table(state->agreement, item->question), item->ratings, item->count);
    evd_arena_reset(holder);
}

static void answers_read(struct evd_call *call) {
    struct answers *state = EVD_CALL_STATE(call, answers);
    struct evd_rated_form *form = &state->form;
    EVD_WANT(call, FORM, call->ids.form, &form->head);
    evd_reader_fetch(call);
    if (form->head == NULL) return;
    state->agreement = evd_agreement_begin(call);
    if (state->agreement == NULL) return;
    EVD_WANT(call, FORM_VERSION, evd_form_version_id(call->ids.project, call->ids.form, form->head->published_seq),
             &state->published);
    evd_reader_fetch(call);
    form->history = evd_form_history_read(call, form->head);
    form->exposures = evd_first_exposures_read(call, UINT64_MAX, state->agreement->arena);
    state->form_digest = evd_form_digest(form->head, form->history, evd_call_arena(call));
    const struct evd_workflow *workflow = evd_workflow_read(call);
    for (struct evd_records batch; evd_copy_walk_next(state->agreement->studies, &batch);)
        for (size_t i = 0; i < batch.count && state->failure == EVD_OK; i++)
            count_study(call, state, workflow, batch.items[i]);
}

static struct evd_outcome answers_refuse(struct evd_call *call) {
    const struct answers *state = call->state;
    if (state->failure == EVD_SIZE_LIMIT_EXCEEDED)
        return evd_size_exceeded(evd_call_arena(call), EVD_LIMIT_COMPARED_ANSWERS, "answers compared on one study");
    return evd_outcome_of(state->form.head == NULL ? EVD_NOT_FOUND : state->failure);
}

static void answers_derive(struct evd_call *call) {
    const struct answers *state = call->state;
    const struct evd_form_version *published = state->published;
    size_t count = published == NULL ? 0 : published->questions.count;
    struct evd_form_agreement view = {
        .questions = {EVD_NEW_ARRAY(evd_call_arena(call), struct evd_agreement_view, count), count}};
    for (size_t i = 0; i < count; i++) {
        const struct evd_question *question = &published->questions.items[i];
        view.questions.items[i] = evd_agreement_show(
            evd_agreement_table(state->agreement, evd_rated_question_id(question->id)), evd_call_arena(call));
        view.questions.items[i].question = question->id;
        view.questions.items[i].label = question->label;
    }
    evd_call_receipt(call, &evd_type_form_agreement, &view);
}

/* Not for reconcilers: the pairs could reveal who wrote a candidate. */
const struct evd_command evd_command_get_form_agreement = {
    EVD_VIEW("GetFormAgreement", "/v1/projects/{project}/forms/{form}/agreement", EVD_CAN_ADMINISTER),
    .query = EVD_QUERY(&evd_parameter_uncached),
    .answer = &evd_type_form_agreement,
    .outcomes = EVD_OUTCOMES(EVD_SIZE_LIMIT_EXCEEDED, EVD_FORM_VERSION_NOT_RENDERABLE),
    .read = answers_read,
    .refuse = answers_refuse,
    .derive = answers_derive,
};
