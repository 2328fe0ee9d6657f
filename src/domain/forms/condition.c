#include "domain/forms/condition.h"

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
