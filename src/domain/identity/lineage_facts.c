/* The instances of one publication, from its own answers. */
#include "domain/identity/lineage_facts.h"

#include "domain/reconciliation/picked_outcomes.h"
#include "evidenced/base/arena.h"
#include "evidenced/domain/forms/measure.h"
#include "migrations/readers/old_arms.h"

struct survey {
    const struct evd_published_gold *gold;
    struct evd_lineage lineage;
    struct evd_uuid_map by_context; /* to facts */
    struct evd_arena *arena;
};

bool evd_question_is_judged(const struct evd_definition *definition, struct evd_text question) {
    const struct evd_form_version *version = evd_definition_version(definition);
    for (size_t i = 0; i < version->questions.count; i++) {
        const struct evd_question *frame[EVD_LIMIT_QUESTION_DEPTH];
        if (evd_question_judges_bias(&version->questions.items[i]) &&
            evd_definition_frame(definition, &version->questions.items[i], frame) > 0 &&
            evd_text_equal(frame[0]->id, question))
            return true;
    }
    return false;
}

static void add_instance(struct survey *survey, const struct evd_question *question, size_t at) {
    const struct evd_answer *answer = &survey->gold->answers[at];
    const enum evd_measure measure = evd_question_measure(question);
    const bool is_unit = question->kind.value == EVD_QUESTION_UNIT && answer->path_count > 0;
    if (answer->value->kind != EVD_ANSWER_TEXT) return;
    if (!is_unit && (question->kind.value != EVD_QUESTION_TEXT || measure != EVD_MEASURE_OUTCOME)) return;
    const struct evd_text name = evd_text_trim(evd_text_cut(answer->value->text, EVD_LIMIT_RESULT_NAME_BYTES));
    struct evd_gold_instance *instance = &survey->lineage.instances[survey->lineage.count];
    struct evd_instance_facts *facts = &survey->lineage.facts[survey->lineage.count++];
    *facts = (struct evd_instance_facts){.is_arm = measure == EVD_MEASURE_ARM,
                                         .is_outcome = measure == EVD_MEASURE_OUTCOME,
                                         .is_old = survey->gold->is_old};
    facts->is_judged = is_unit && answer->path_count == 1 && (facts->is_outcome || measure == EVD_NONE_OF_measure) &&
                       evd_question_is_judged(survey->gold->definition, question->id);
    instance->context = evd_answer_context(answer->question, answer->path, answer->path_count);
    if (facts->is_arm) {
        facts->arm_name = name;
        facts->arm_name_key = evd_name_key(name, survey->arena);
        facts->list = evd_answer_context(answer->question, answer->path, answer->path_count - 1);
    }
    if ((facts->is_outcome || facts->is_judged) && name.size_bytes > 0) {
        instance->name = name;
        instance->named_at =
            survey->gold->written_ms == NULL ? survey->gold->published_ms : survey->gold->written_ms[at];
        facts->is_open = true;
    }
    evd_uuid_map_put(&survey->by_context, instance->context, facts);
}

/* Records what the answer says about the instance that it is in: that it is a control, or which outcome it picks. */
static void describe(struct survey *survey, const struct evd_question *question, const struct evd_answer *answer) {
    const enum evd_measure measure = evd_question_measure(question);
    const struct evd_answer_value *value = answer->value;
    const bool is_control = measure == EVD_MEASURE_CONTROL && value->kind == EVD_ANSWER_BOOLEAN && value->boolean;
    if (answer->path_count == 0 || !(is_control || evd_answer_picks_outcome(question, value))) return;
    struct evd_instance_facts *facts =
        evd_uuid_map_get(&survey->by_context, evd_answer_context(answer->path[answer->path_count - 1].question,
                                                                 answer->path, answer->path_count));
    if (facts != NULL && is_control) {
        facts->is_control = true;
    } else if (facts != NULL) {
        struct evd_gold_instance *instance = &survey->lineage.instances[facts - survey->lineage.facts];
        *instance = (struct evd_gold_instance){.context = instance->context};
        facts->is_open = false;
    }
}

struct evd_lineage evd_lineage_facts_of(const struct evd_published_gold *gold, struct evd_arena *arena) {
    const struct evd_question **questions = EVD_NEW_ARRAY(arena, const struct evd_question *, gold->count);
    size_t most = 0;
    for (size_t i = 0; i < gold->count; i++) {
        questions[i] = evd_definition_question(gold->definition, gold->answers[i].question);
        most += questions[i] != NULL && (questions[i]->kind.value == EVD_QUESTION_UNIT ||
                                         evd_question_measure(questions[i]) == EVD_MEASURE_OUTCOME);
    }
    struct survey survey = {.gold = gold,
                            .lineage = {.instances = EVD_NEW_ARRAY(arena, struct evd_gold_instance, most),
                                        .facts = EVD_NEW_ARRAY(arena, struct evd_instance_facts, most)},
                            .arena = arena};
    evd_uuid_map_init(&survey.by_context, arena, most + 1);
    for (size_t i = 0; i < gold->count; i++)
        if (questions[i] != NULL) add_instance(&survey, questions[i], i);
    for (size_t i = 0; i < gold->count; i++)
        if (questions[i] != NULL) describe(&survey, questions[i], &gold->answers[i]);
    if (gold->needs_results) evd_old_arms_add_results(&survey.lineage, gold, arena);
    return survey.lineage;
}
