/*
 * Warns about different questions that share one answer, and about stages that depend on each other. The records are
 * consistent, so these are not findings.
 */
#include "evidenced/domain/stages/position.h"
#include "evidenced/workflow/forms.h"
#include "evidenced/workflow/study_update.h"
#include "verify/verify.h"

struct definitions {
    struct evd_published_forms forms;
    const struct evd_workflow *workflow;
};

static void sharing_read(struct evd_call *call, struct evd_verification *verification) {
    (void)verification;
    struct definitions *state = EVD_CALL_STATE(call, definitions);
    state->forms = evd_published_forms_read(call);
    state->workflow = evd_workflow_read(call);
}

static void warn_about_pair(struct evd_call *call, const struct evd_definition *a, const struct evd_definition *b,
                            struct evd_texts *warnings) {
    const struct evd_form_version *version = evd_definition_version(a);
    for (size_t i = 0; i < version->questions.count && warnings->count < EVD_LIMIT_FINDINGS; i++) {
        const struct evd_question *question = &version->questions.items[i];
        const struct evd_question *other = evd_question_shared_in(a, question->id, b);
        if (other == NULL || evd_question_matches(question, other)) continue;
        warnings->items[warnings->count++] =
            evd_text_print(call->arena, "question " EVD_TEXT_FMT " differs between %s and %s but has one shared answer",
                           EVD_TEXT_ARG(question->id), evd_verify_id_text(call, "form", version->form).bytes,
                           evd_verify_id_text(call, "form", evd_definition_version(b)->form).bytes);
    }
}

static void warn_about_cycles(struct evd_call *call, const struct evd_workflow *workflow, struct evd_texts *warnings) {
    for (size_t i = 0; i < workflow->count && warnings->count < EVD_LIMIT_FINDINGS; i++) {
        const struct evd_settings_version *settings = workflow->stages[i].settings;
        if (!evd_chain_contains(workflow, settings, settings->profile, evd_call_arena(call))) continue;
        warnings->items[warnings->count++] =
            evd_text_print(call->arena, "%s depends on its own profile through other stages: change a requiresInclude",
                           evd_verify_id_text(call, "stage", settings->stage).bytes);
    }
}

static void sharing_judge(struct evd_call *call, struct evd_verification *verification) {
    const struct definitions *state = call->state;
    const struct evd_published_forms *forms = &state->forms;
    struct evd_texts *warnings = &verification->sum.warnings;
    warnings->items = EVD_NEW_ARRAY(call->arena, struct evd_text, EVD_LIMIT_FINDINGS);
    warn_about_cycles(call, state->workflow, warnings);
    for (size_t a = 0; a < forms->count; a++)
        for (size_t b = a + 1; b < forms->count; b++)
            warn_about_pair(call, forms->items[a], forms->items[b], warnings);
    verification->part++;
}

const struct evd_verify_part evd_verify_sharing = {sharing_read, sharing_judge};
