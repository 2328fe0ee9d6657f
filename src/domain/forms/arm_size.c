#include "evidenced/domain/forms/arm_size.h"

#include "evidenced/domain/forms/elements.h"
#include "evidenced/domain/forms/measure.h"
#include "evidenced/records/list.h"

bool evd_questions_ask_arm_size(const struct evd_question *questions, size_t count) {
    return evd_questions_measure(questions, count, EVD_MEASURES(ARM_SIZE));
}

bool evd_definition_asks_arm_size(const struct evd_definition *definition) {
    if (definition == NULL) return false;
    const struct evd_form_version *version = evd_definition_version(definition);
    return evd_questions_ask_arm_size(version->questions.items, version->questions.count);
}

static const struct evd_question *find_inside(const struct evd_definition *definition, struct evd_text unit,
                                              uint64_t measures) {
    const struct evd_form_version *version = evd_definition_version(definition);
    for (size_t i = 0; i < version->questions.count; i++) {
        const struct evd_question *question = &version->questions.items[i];
        if (!evd_measure_is_in(evd_question_measure(question), measures)) continue;
        const struct evd_question *within = evd_question_within(definition, question);
        if (within != NULL && evd_text_equal(within->id, unit)) return question;
    }
    return NULL;
}

const struct evd_question *evd_arm_size_question(const struct evd_definition *definition, struct evd_text unit) {
    return find_inside(definition, unit, EVD_MEASURES(ARM_SIZE));
}

/* Adding the question. */

static bool is_list_of_arms(const struct evd_question *question) {
    return evd_question_measure(question) == EVD_MEASURE_ARM && question->kind.value == EVD_QUESTION_UNIT;
}

static bool has_results_with_size(const struct evd_definition *definition) {
    const struct evd_form_version *version = evd_definition_version(definition);
    for (size_t i = 0; i < version->questions.count; i++) {
        const struct evd_question *question = &version->questions.items[i];
        if (evd_question_measure(question) == EVD_MEASURE_PARTICIPANTS &&
            question->kind.value == EVD_QUESTION_INTEGER && evd_question_within(definition, question) != NULL)
            return true;
    }
    return false;
}

static struct evd_question size_question_of(const struct evd_question *arms, struct evd_arena *arena) {
    return (struct evd_question){.id = evd_text_print(arena, EVD_TEXT_FMT ".n", EVD_TEXT_ARG(arms->id)),
                                 .label = EVD_TEXT("n"),
                                 .help = EVD_TEXT("Goes into each result of this arm that has no n of its own."),
                                 .kind = evd_name_of(EVD_QUESTION_INTEGER),
                                 .min = EVD_TEXT("1"),
                                 .unit = arms->id,
                                 .measures = evd_name_of(EVD_MEASURE_ARM_SIZE)};
}

static bool can_add(const struct evd_definition *definition, const struct evd_question *arms,
                    const struct evd_question *size) {
    size_t depth = 1;
    for (const struct evd_question *above = arms; above != NULL && depth <= EVD_LIMIT_QUESTION_DEPTH; depth++)
        above = evd_definition_question(definition, above->parent != NULL ? above->parent->question : above->unit);
    return depth <= EVD_LIMIT_QUESTION_DEPTH && size->id.size_bytes <= EVD_LIMIT_ID_BYTES &&
           evd_definition_question(definition, size->id) == NULL &&
           find_inside(definition, arms->id, EVD_MEASURES(ARM_SIZE) | EVD_MEASURES(PARTICIPANTS)) == NULL;
}

struct evd_question *evd_questions_add_arm_sizes(struct evd_question *questions, size_t *count,
                                                 struct evd_arena *arena) {
    size_t lists = 0, added = 0;
    for (size_t i = 0; i < *count; i++)
        lists += is_list_of_arms(&questions[i]);
    if (lists == 0) return questions;
    const struct evd_form_version version = {.questions = {questions, *count}};
    const struct evd_definition *definition = evd_definition_compile(&version, arena);
    if (!has_results_with_size(definition)) return questions;
    struct evd_question *all = EVD_NEW_ARRAY(arena, struct evd_question, *count + lists);
    for (size_t i = 0; i < *count; i++) {
        all[i + added] = questions[i];
        if (!is_list_of_arms(&questions[i]) || *count + added >= EVD_LIMIT_QUESTIONS) continue;
        const struct evd_question size = size_question_of(&questions[i], arena);
        if (can_add(definition, &questions[i], &size)) all[i + ++added] = size;
    }
    *count += added;
    return added == 0 ? questions : all;
}

/* Finding an answer's arm. */

static evd_uuid key_of_instance(struct evd_text id) {
    return evd_uuid_derive("element", &id, 1);
}

static struct evd_uuid_map *map_for(struct evd_arm_index *index, const struct evd_question *question,
                                    const struct evd_answer_value *value) {
    if (is_list_of_arms(question)) return &index->arms;
    if (evd_question_measure(question) == EVD_MEASURE_ARM_SIZE && value->kind == EVD_ANSWER_INTEGER)
        return &index->sizes;
    const bool has_one_target = value->kind == EVD_ANSWER_TEXTS && value->texts.count == 1;
    return evd_question_measure(question) == EVD_MEASURE_ARM && has_one_target ? &index->links : NULL;
}

struct evd_arm_index evd_arm_index_of(const struct evd_definition *definition, const struct evd_answer *answers,
                                      size_t count, struct evd_arena *arena) {
    enum { USUAL_ARMS = 4 };
    struct evd_arm_index index;
    evd_uuid_map_init(&index.arms, arena, USUAL_ARMS);
    evd_uuid_map_init(&index.sizes, arena, USUAL_ARMS);
    evd_uuid_map_init(&index.links, arena, count / 2 + 1);
    for (const struct evd_answer *answer = answers; answer < answers + count; answer++) {
        const struct evd_question *question = evd_definition_question(definition, answer->question);
        if (question == NULL || answer->path_count == 0) continue;
        struct evd_uuid_map *map = map_for(&index, question, answer->value);
        if (map != NULL)
            evd_uuid_map_put(map, key_of_instance(answer->path[answer->path_count - 1].element),
                             evd_arena_copy(arena, answer, sizeof *answer));
    }
    return index;
}

const struct evd_answer *evd_arm_index_find(const struct evd_arm_index *index, const struct evd_answer *answer) {
    for (size_t depth = answer->path_count; depth-- > 0;) {
        const evd_uuid key = key_of_instance(answer->path[depth].element);
        const struct evd_answer *link = evd_uuid_map_get(&index->links, key),
                                *arm = evd_uuid_map_get(&index->arms, key);
        if (link != NULL) return evd_uuid_map_get(&index->arms, key_of_instance(link->value->texts.items[0]));
        if (arm != NULL) return arm;
    }
    return NULL;
}

const struct evd_answer *evd_arm_index_find_size(const struct evd_arm_index *index, const struct evd_answer *answer) {
    const struct evd_answer *arm = evd_arm_index_find(index, answer);
    return arm == NULL ? NULL
                       : evd_uuid_map_get(&index->sizes, key_of_instance(arm->path[arm->path_count - 1].element));
}
