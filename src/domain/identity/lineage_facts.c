/* The instances of one publication, from its own answers. */
#include "domain/identity/lineage_facts.h"

#include "domain/reconciliation/picked_outcomes.h"
#include "evidenced/base/arena.h"
#include "evidenced/domain/forms/measure.h"
#include "evidenced/domain/reconciliation/equality.h"
#include "evidenced/records/list.h"

struct survey {
    const struct evd_published_gold *gold;
    struct evd_lineage lineage;
    struct evd_uuid_map by_context, by_element; /* to facts */
    struct evd_uuid_map arm_of;                 /* by context: the facts of the arm that an instance refers to */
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

static evd_uuid element_key(struct evd_text element) {
    return evd_uuid_derive("element", &element, 1);
}

/* Of the element at this depth of the answer's path. */
static evd_uuid context_at(const struct evd_answer *answer, size_t depth) {
    return evd_answer_context(answer->path[depth - 1].question, answer->path, depth);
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
    if (facts->is_arm) facts->arm_name = name;
    if ((facts->is_outcome || facts->is_judged) && name.size_bytes > 0) {
        instance->name = name;
        instance->named_at =
            survey->gold->written_ms == NULL ? survey->gold->published_ms : survey->gold->written_ms[at];
        facts->is_open = true;
    }
    evd_uuid_map_put(&survey->by_context, instance->context, facts);
    if (is_unit)
        evd_uuid_map_put(&survey->by_element, element_key(answer->path[answer->path_count - 1].element), facts);
}

/* Of the instance that the answer is in. */
static void describe(struct survey *survey, const struct evd_question *question, const struct evd_answer *answer) {
    const enum evd_measure measure = evd_question_measure(question);
    const struct evd_answer_value *value = answer->value;
    const bool is_control = measure == EVD_MEASURE_CONTROL && value->kind == EVD_ANSWER_BOOLEAN && value->boolean,
               names_arm = evd_measure_is_in(measure, EVD_MEASURES(ARM) | EVD_MEASURES(TREATMENT)) &&
                           value->kind == EVD_ANSWER_TEXTS && value->texts.count == 1;
    if (answer->path_count == 0 || !(is_control || names_arm || evd_answer_picks_outcome(question, value))) return;
    const evd_uuid context = context_at(answer, answer->path_count);
    struct evd_instance_facts *facts = evd_uuid_map_get(&survey->by_context, context);
    if (names_arm) {
        evd_uuid_map_put(&survey->arm_of, context,
                         evd_uuid_map_get(&survey->by_element, element_key(value->texts.items[0])));
    } else if (facts != NULL && is_control) {
        facts->is_control = true;
    } else if (facts != NULL) {
        struct evd_gold_instance *instance = &survey->lineage.instances[facts - survey->lineage.facts];
        *instance = (struct evd_gold_instance){.context = instance->context};
        facts->is_open = false;
    }
}

static void add_result(struct survey *survey, const struct evd_question *question, const struct evd_answer *answer) {
    if (!evd_measure_is_in(evd_question_measure(question), EVD_ARM_RESULTS | EVD_STUDY_RESULTS) &&
        answer->value->kind != EVD_ANSWER_POINTS)
        return;
    for (size_t depth = answer->path_count; depth > 0; depth--) {
        const evd_uuid context = context_at(answer, depth);
        struct evd_instance_facts *arm = evd_uuid_map_get(&survey->arm_of, context);
        if (arm == NULL) arm = evd_uuid_map_get(&survey->by_context, context);
        if (arm == NULL || !arm->is_arm) continue;
        const struct evd_sha256 value = evd_value_digest(question, answer->value, survey->arena);
        const evd_uuid digest =
            evd_uuid_derive("result", &(struct evd_text){(const char *)value.bytes, sizeof value.bytes}, 1);
        if (arm->results.count < EVD_MOST_COMPARED_RESULTS) EVD_LIST_PUT(survey->arena, arm->results, NULL, &digest);
        return;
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
    evd_uuid_map_init(&survey.by_element, arena, most + 1);
    evd_uuid_map_init(&survey.arm_of, arena, most + 1);
    for (size_t i = 0; i < gold->count; i++)
        if (questions[i] != NULL) add_instance(&survey, questions[i], i);
    for (size_t i = 0; i < gold->count; i++)
        if (questions[i] != NULL) describe(&survey, questions[i], &gold->answers[i]);
    for (size_t i = 0; gold->needs_results && i < gold->count; i++)
        if (questions[i] != NULL) add_result(&survey, questions[i], &gold->answers[i]);
    for (size_t i = 0; i < survey.lineage.count; i++)
        if (survey.lineage.facts[i].results.count > 1) evd_uuids_sort(survey.lineage.facts[i].results);
    return survey.lineage;
}
