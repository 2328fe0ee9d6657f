/*
 * Adding to a form completes it on the newest version. A file does not say that anybody looked for what it lacks, so
 * the new version records up to which version of the form everything was sought.
 */
#include "commands/adoption/adoption.h"
#include "evidenced/domain/forms/late_items.h"
#include "evidenced/domain/forms/measure.h"
#include "evidenced/domain/sessions/additions.h"
#include "evidenced/domain/sessions/standing.h"
#include "evidenced/domain/stages/summary.h"
#include "evidenced/domain/studies/external_additions.h"
#include "evidenced/records/keys.h"

enum addition { ADDS_NOTHING, ADDS_OTHER_ANSWERS, ADDS_OUTCOMES };

static enum addition addition_of(const struct evd_adoption *adoption, const struct evd_adopted_session *session) {
    enum addition addition = ADDS_NOTHING;
    for (size_t i = 0; i < session->count; i++) {
        if (evd_pins_find(session->own.pins, session->values[i].context) != NULL) continue;
        const struct evd_question *question =
            evd_definition_question(adoption->definition, session->values[i].question);
        if (question != NULL && evd_question_measure(question) == EVD_MEASURE_OUTCOME) return ADDS_OUTCOMES;
        addition = ADDS_OTHER_ANSWERS;
    }
    return addition;
}

/* What neither the form nor the load has. */
struct missing {
    struct evd_text outcome; /* the first late one; empty if there is none */
    bool has_question;
};

static struct missing read_missing(const struct evd_adoption *adoption, const struct evd_adopted_session *session,
                                   int64_t since_seq) {
    struct evd_arena *arena = evd_call_arena(adoption->call);
    const struct evd_form_version *completed;
    EVD_WANT(adoption->call, FORM_VERSION,
             evd_form_version_id(adoption->call->ids.project, adoption->state->form, since_seq), &completed);
    evd_reader_fetch(adoption->call);
    if (completed == NULL || session->own.map == NULL || !evd_answers_are_whole(&session->own))
        return (struct missing){.outcome = EVD_TEXT("")};
    const struct evd_texts names =
        evd_late_outcomes_between(completed, evd_definition_version(adoption->definition), arena);
    const struct evd_answer_set answers = evd_adopted_session_answers(session, arena);
    for (size_t i = 0; i < names.count; i++)
        if (!evd_answers_have_outcome(adoption->definition, answers, names.items[i], arena))
            return (struct missing){.outcome = names.items[i]};
    return (struct missing){.outcome = EVD_TEXT(""),
                            .has_question = evd_answers_lack_late_question(adoption->definition, completed, answers)};
}

void evd_adopted_late_outcomes_read(const struct evd_adoption *adoption, const struct evd_adopted_study *adopted) {
    enum { NAME_BYTES = 100 };
    struct evd_call *call = adoption->call;
    if (adoption->definition == NULL) return;
    for (struct evd_adopted_session *session = adopted->sessions; session != NULL; session = session->next) {
        if (session->base == NULL) continue;
        const bool is_older =
            evd_session_standing(session->stored, adoption->form) == EVD_STANDING_PINNED_OLDER_COUNTED;
        if (!is_older && session->base->sought_seq == 0) continue;
        const enum addition addition = addition_of(adoption, session);
        if (addition == ADDS_NOTHING) continue;
        const struct missing unsought = read_missing(adoption, session, evd_sought_seq(session->base));
        if (unsought.outcome.size_bytes == 0 && !unsought.has_question) continue;
        session->sought_seq = evd_sought_seq(session->base);
        const bool is_asked = evd_additions_depend_on(evd_session_lacked_additions(adoption->form, session->stored),
                                                      evd_summary_find(adopted->study->summary, adoption->state->form));
        if (addition == ADDS_OUTCOMES || !is_asked) continue;
        /* The load would end the task of adding this outcome, which nobody has begun. */
        const struct evd_text name =
            evd_text_cut(read_missing(adoption, session, session->base->form_version_seq).outcome, NAME_BYTES);
        if (name.size_bytes == 0) continue;
        session->late_outcome_refusal = evd_text_print(
            evd_call_arena(call),
            "“" EVD_TEXT_FMT
            "” was listed after this form was completed, and this load would mark the form as updated without it. "
            "If no study has it yet, remove it from the Protocol, and add it again after "
            "these answers are final. Otherwise give these questions a form of their own.",
            EVD_TEXT_ARG(name));
    }
}

struct evd_adoption_problem *evd_adopted_late_outcomes_check(const struct evd_adoption *adoption,
                                                             const struct evd_adopted_study *adopted) {
    for (const struct evd_adopted_session *session = adopted->sessions; session != NULL; session = session->next) {
        if (session->late_outcome_refusal.size_bytes == 0) continue;
        struct evd_adoption_problem *problem =
            evd_adoption_problem_new(adoption, EVD_ERROR_EXISTING_WORK, session->values->reviewer);
        problem->message = session->late_outcome_refusal;
        return problem;
    }
    return NULL;
}
