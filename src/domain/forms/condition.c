#include "domain/forms/condition.h"

#include "evidenced/domain/forms/answer.h"

static bool is_or_has(const struct evd_answer_value *value, struct evd_text id) {
    if (value->kind == EVD_ANSWER_BOOLEAN) return evd_text_equal(id, evd_text_from(value->boolean ? "true" : "false"));
    for (size_t i = 0; value->kind == EVD_ANSWER_TEXTS && i < value->texts.count; i++)
        if (evd_text_equal(value->texts.items[i], id)) return true;
    return value->kind == EVD_ANSWER_TEXT && evd_text_equal(value->text, id);
}

bool evd_condition_is_met(const struct evd_question_parent *condition, const struct evd_answer_value *value) {
    for (size_t i = 0; i < condition->any_of.count; i++)
        if (is_or_has(value, condition->any_of.items[i])) return true;
    return condition->any_of.count == 0;
}

bool evd_condition_is_met_at(const struct evd_question_parent *condition, const struct evd_answer_value *value,
                             const struct evd_path_step *path, size_t path_count) {
    if (value->kind != EVD_ANSWER_BOOLEAN || !evd_answer_is_element(condition->question, path, path_count))
        return evd_condition_is_met(condition, value);
    const struct evd_answer_value option = {.kind = EVD_ANSWER_TEXT, .text = path[path_count - 1].element};
    return evd_condition_is_met(condition, &option);
}
