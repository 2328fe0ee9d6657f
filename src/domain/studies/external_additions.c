#include "evidenced/domain/studies/external_additions.h"

#include "domain/forms/condition.h"
#include "evidenced/base/uuid_map.h"
#include "evidenced/domain/forms/late_items.h"
#include "evidenced/domain/forms/measure.h"
#include "evidenced/domain/forms/result_name.h"
#include "evidenced/domain/studies/external.h"

#include <string.h>

static evd_uuid context_of(const struct evd_answer *answer) {
    return evd_answer_context(answer->question, answer->path, answer->path_count);
}

static bool is_instance(const struct evd_answer *answer) {
    return evd_answer_is_element(answer->question, answer->path, answer->path_count);
}

/* The same for all instances of one unit in one parent. */
static evd_uuid siblings_of(const struct evd_answer *instance) {
    return evd_answer_context(instance->question, instance->path, instance->path_count - 1);
}

const struct evd_answer *evd_loaded_change_find(struct evd_answer_set own, struct evd_answer_set loaded,
                                                struct evd_arena *arena) {
    struct evd_uuid_map answers, units;
    evd_uuid_map_init(&answers, arena, own.count + 1);
    evd_uuid_map_init(&units, arena, own.count + 1);
    for (size_t i = 0; i < own.count; i++) {
        evd_uuid_map_put(&answers, context_of(&own.items[i]), &own.items[i]);
        if (is_instance(&own.items[i])) evd_uuid_map_put(&units, siblings_of(&own.items[i]), &own.items[i]);
    }
    for (size_t i = 0; i < loaded.count; i++) {
        const struct evd_answer *answer = &loaded.items[i], *given = evd_uuid_map_get(&answers, context_of(answer));
        if (is_instance(answer) ? given == NULL && evd_uuid_map_get(&units, siblings_of(answer)) != NULL
                                : given != NULL && !evd_uuid_equal(evd_external_digest(given->value),
                                                                   evd_external_digest(answer->value)))
            // cppcheck-suppress returnDanglingLifetime ; items points outside the struct
            return answer;
    }
    return NULL;
}

/* Empty unless the answer's question has this measure. */
static struct evd_text name_in(const struct evd_definition *form, const struct evd_answer *answer,
                               enum evd_measure measure) {
    const struct evd_question *question = evd_definition_question(form, answer->question);
    if (question == NULL || evd_question_measure(question) != measure || answer->value->kind != EVD_ANSWER_TEXT)
        return EVD_TEXT("");
    const struct evd_question_option *option = evd_question_find_option(question, answer->value->text);
    return option != NULL ? option->label : answer->value->text;
}

static bool is_within(const struct evd_answer *inner, const struct evd_answer *outer) {
    return inner->path_count >= outer->path_count &&
           evd_uuid_equal(context_of(outer), evd_answer_context(outer->question, inner->path, outer->path_count));
}

bool evd_answers_have_outcome(const struct evd_definition *form, struct evd_answer_set answers, struct evd_text label,
                              struct evd_arena *scratch) {
    const struct evd_arena_mark mark = evd_arena_mark(scratch);
    const evd_uuid wanted = evd_result_name_id(EVD_MEASURE_OUTCOME, label, scratch);
    const bool may_be_subgroup = memchr(label.bytes, ':', label.size_bytes) != NULL;
    bool is_found = false;
    for (size_t i = 0; i < answers.count && !is_found; i++) {
        struct evd_text name = name_in(form, &answers.items[i], EVD_MEASURE_OUTCOME);
        if (name.size_bytes == 0) name = name_in(form, &answers.items[i], EVD_MEASURE_LISTED_OUTCOME);
        if (name.size_bytes == 0) continue;
        is_found = evd_uuid_equal(wanted, evd_result_name_id(EVD_MEASURE_OUTCOME, name, scratch));
        for (size_t at = 0; may_be_subgroup && at < answers.count && !is_found; at++) {
            const struct evd_text subgroup = name_in(form, &answers.items[at], EVD_MEASURE_SUBGROUP);
            if (subgroup.size_bytes == 0 || !is_within(&answers.items[at], &answers.items[i])) continue;
            const struct evd_text both =
                evd_text_print(scratch, EVD_TEXT_FMT ": " EVD_TEXT_FMT, EVD_TEXT_ARG(name), EVD_TEXT_ARG(subgroup));
            is_found = evd_uuid_equal(wanted, evd_result_name_id(EVD_MEASURE_OUTCOME, both, scratch));
        }
    }
    evd_arena_rewind(scratch, mark);
    return is_found;
}

static bool has_answer(struct evd_answer_set answers, struct evd_text question) {
    for (size_t i = 0; i < answers.count; i++)
        if (evd_text_equal(answers.items[i].question, question)) return true;
    return false;
}

static bool is_asked(const struct evd_question *question, struct evd_answer_set answers) {
    if (question->unit.size_bytes > 0 && !has_answer(answers, question->unit)) return false;
    for (size_t i = 0; question->parent != NULL && i < answers.count; i++)
        if (evd_text_equal(answers.items[i].question, question->parent->question) &&
            evd_condition_is_met_at(question->parent, answers.items[i].value, answers.items[i].path,
                                    answers.items[i].path_count))
            return true;
    return question->parent == NULL;
}

static bool is_left_open(const struct evd_question *question, struct evd_answer_set answers) {
    return !question->required && question->tool_id.size_bytes == 0 && !has_answer(answers, question->id) &&
           is_asked(question, answers);
}

bool evd_answers_lack_late_question(const struct evd_definition *form, const struct evd_form_version *completed,
                                    struct evd_answer_set answers) {
    const struct evd_form_version *version = evd_definition_version(form);
    for (size_t i = 0; i < version->questions.count; i++) {
        const struct evd_question *question = &version->questions.items[i];
        if (evd_question_is_added(completed, question) && is_left_open(question, answers)) return true;
    }
    return false;
}

static bool has_gap(const struct evd_form_version *version, struct evd_answer_set answers) {
    for (size_t i = 0; i < version->questions.count; i++) {
        const struct evd_question *question = &version->questions.items[i];
        const bool is_part = question->unit.size_bytes > 0 && evd_question_measure(question) != EVD_NONE_OF_measure;
        if (!is_part && is_left_open(question, answers)) return true;
    }
    return false;
}

bool evd_answers_complete_with_gap(const struct evd_definition *form, struct evd_answer_set answers,
                                   struct evd_arena *arena) {
    if (!has_gap(evd_definition_version(form), answers)) return false;
    struct evd_errors errors;
    evd_errors_init(&errors, arena);
    evd_answers_check_complete(form, answers.items, answers.count, &errors);
    return errors.total == 0;
}

bool evd_loaded_answers_are_partial(const struct evd_definition *form, struct evd_answer_set loaded) {
    const struct evd_form_version *version = evd_definition_version(form);
    bool asks_results = false, asks_more = false, has_results = false, has_more = false;
    for (size_t i = 0; i < version->questions.count; i++) {
        asks_results |= evd_question_measure(&version->questions.items[i]) == EVD_MEASURE_OUTCOME;
        asks_more |= !evd_question_judges_bias(&version->questions.items[i]);
    }
    for (size_t i = 0; i < loaded.count; i++) {
        const struct evd_question *question = evd_definition_question(form, loaded.items[i].question);
        has_results |= question != NULL && evd_question_measure(question) == EVD_MEASURE_OUTCOME;
        has_more |= question == NULL || !evd_question_judges_bias(question);
    }
    return (asks_results && !has_results) || (asks_more && !has_more);
}
