/* Whether a reviewer's loaded answers can be converted, in words for the report of a load. */
#include "commands/adoption/session_content.h"
#include "evidenced/domain/reconciliation/task.h"
#include "evidenced/domain/sessions/additions.h"
#include "evidenced/domain/sessions/session.h"
#include "evidenced/domain/stages/summary.h"
#include "evidenced/domain/studies/external_additions.h"
#include "evidenced/domain/studies/study.h"

static struct evd_adoption_fit refused(const char *message) {
    return (struct evd_adoption_fit){.refusal = evd_text_from(message)};
}

static struct evd_adoption_fit refused_at(const struct evd_adoption *adoption, struct evd_text id,
                                          const char *message) {
    enum { LABEL_BYTES = 100 };
    const struct evd_question *question = evd_definition_question(adoption->definition, id);
    const struct evd_text label = evd_text_cut(question == NULL ? id : question->label, LABEL_BYTES);
    return (struct evd_adoption_fit){.refusal = evd_text_print(evd_call_arena(adoption->call), "“" EVD_TEXT_FMT "”: %s",
                                                               EVD_TEXT_ARG(label), message)};
}

/* A further candidate leaves the final answers in the results, but makes a new comparison due. */
static struct evd_adoption_fit fit_of_new_reviewer(const struct evd_adoption *adoption, const struct evd_study *study,
                                                   const struct evd_adopted_session *session) {
    if (evd_uuid_is_nil(evd_task_find(study, adoption->state->form)->gold)) return (struct evd_adoption_fit){0};
    if (evd_loaded_answers_are_partial(adoption->definition,
                                       evd_adopted_loaded_answers(session, evd_call_arena(adoption->call))))
        return (struct evd_adoption_fit){
            .caution = "Rows that add a second extraction without results, which will differ from the final "
                       "answers. To add to a form instead, load them as the work of the member who filled it in"};
    return (struct evd_adoption_fit){.caution = "Rows that add a second extraction, so that their study must be "
                                                "compared again. Its final answers count until then"};
}

static bool has_code(const struct evd_error *error, enum evd_error_code code) {
    return strcmp(error->code, evd_error_code_name(code)) == 0;
}

/* The refusal names the question if a Save would refuse its answer too. */
static struct evd_adoption_fit refused_as_invalid(const struct evd_adoption *adoption,
                                                  const struct evd_adopted_content *content, struct evd_text reason) {
    static const char format[] = EVD_TEXT_FMT " This reviewer's completed form would not fit the form's current "
                                              "version. Leave the row out, and enter its answers in the form.";
    struct evd_arena *arena = evd_call_arena(adoption->call);
    struct evd_errors errors;
    evd_errors_init(&errors, arena);
    for (size_t i = 0; i < content->all.count; i++) {
        evd_answer_check(adoption->definition, &content->all.items[i], content->all_pins, &errors);
        if (errors.count > 0)
            return refused_at(adoption, content->all.items[i].question,
                              evd_text_print(arena, format, EVD_TEXT_ARG(errors.items->message)).bytes);
    }
    return (struct evd_adoption_fit){.refusal = evd_text_print(arena, format, EVD_TEXT_ARG(reason))};
}

/* A further load can give a missing answer, or the one that shows a hidden question. It can settle nothing else. */
static struct evd_adoption_fit fit_of_incomplete(const struct evd_adoption *adoption,
                                                 const struct evd_adopted_content *content) {
    bool has_hidden = false;
    for (size_t i = 0; i < content->errors.count; i++) {
        const struct evd_error *error = &content->errors.items[i];
        if (has_code(error, EVD_ERROR_NOT_APPLICABLE))
            has_hidden = true;
        else if (!has_code(error, EVD_ERROR_REQUIRED))
            return refused_as_invalid(adoption, content, error->message);
    }
    if (has_hidden)
        return (struct evd_adoption_fit){
            .refusal = EVD_TEXT("This reviewer's completed form would answer a question that it hides, and no longer "
                                "count. Load the answer that shows the question, or undo the load."),
            .caution =
                "Rows that leave a completed form with an answer to a hidden question, so that you cannot finish"};
    return (struct evd_adoption_fit){
        .refusal = EVD_TEXT("This reviewer's completed form would lack a required answer, and no longer count. Load "
                            "the missing answers too, or undo the load."),
        .caution = "Rows that leave a completed form without a required answer, which you must load before you finish"};
}

/* Says who looks for the late items that the load leaves open. */
static struct evd_adoption_fit fit_of_unsought(const struct evd_adoption *adoption,
                                               const struct evd_adopted_session *session) {
    const struct evd_lacked_additions lacked = evd_session_lacked_additions(adoption->form, session->stored);
    if (lacked.seq == 0)
        return (struct evd_adoption_fit){.caution = "Rows that lack an outcome or question that was added later, which "
                                                    "counts as not sought until the reviewer completes the form again"};
    if (lacked.is_excused)
        return (struct evd_adoption_fit){.caution = "Rows that lack an outcome or question that was added later, which "
                                                    "is left to the study's other reviewers or to its reconciler"};
    return (struct evd_adoption_fit){
        .caution = "Rows that lack an outcome or question that was added later, which counts as not sought. Their "
                   "answers can become final only after the reviewer has looked for it and completed the form"};
}

struct evd_adoption_fit evd_adopted_session_fit(const struct evd_adoption *adoption, const struct evd_study *study,
                                                const struct evd_adopted_session *session) {
    struct evd_arena *arena = evd_call_arena(adoption->call);
    if (evd_load_is_for_successor(study, adoption->state->form, session->values->reviewer))
        return refused("This reviewer succeeds one who left, and a file cannot answer for a successor. Leave the row "
                       "out, and enter its answers in the form.");
    if (!evd_adopted_session_has_version(session)) return fit_of_new_reviewer(adoption, study, session);
    const struct evd_form_session *stored = session->stored;
    if (!evd_session_has_place(stored) || stored->is_set_aside || stored->conflicts.count > 0 ||
        !evd_uuid_equal(stored->study, study->base.id))
        return refused("This reviewer's form for this study is withdrawn, has conflicting answers, or came from a "
                       "duplicate. Leave the row out, and enter its answers in the form.");
    if (session->base == NULL || session->own.map == NULL || !evd_answers_are_whole(&session->own))
        return refused("This reviewer's stored answers are damaged.");
    const struct evd_answer_set own = {
        evd_adopted_own_answers(session, EVD_NEW_ARRAY(arena, struct evd_answer, session->own.pins.count)),
        session->own.pins.count};
    const struct evd_answer_set loaded = evd_adopted_loaded_answers(session, arena);
    const struct evd_answer *change = evd_loaded_change_find(adoption->definition, own, loaded, arena);
    if (change != NULL && evd_answer_is_element(change->question, change->path, change->path_count))
        return refused_at(adoption, change->question,
                          "This reviewer has entered some of these, and a file cannot add another. "
                          "Leave this out, and add it in the form.");
    if (change != NULL)
        return refused_at(adoption, change->question,
                          "This reviewer has answered this differently here. A file can only add to their answers. "
                          "Leave this out, and make any correction in the form.");
    const struct evd_adopted_content content = evd_adopted_content_of(adoption, session);
    if (content.conflict_count > 0)
        return refused_at(adoption, content.conflicts->question, "This reviewer would have two different answers.");
    if (content.all_pins.count > EVD_LIMIT_PINS) return refused("This reviewer's form would have too many answers.");
    if (content.count > 0 && !content.is_complete && evd_adopted_session_counts(adoption, session))
        return fit_of_incomplete(adoption, &content);
    if (evd_loaded_answers_add_unlisted_outcome(adoption->definition, own, loaded, arena))
        return (struct evd_adoption_fit){.caution = "Rows that add an outcome which the form does not list. Check that "
                                                    "the study does not have it already under another name"};
    return session->sought != NULL ? fit_of_unsought(adoption, session) : ((struct evd_adoption_fit){0});
}
