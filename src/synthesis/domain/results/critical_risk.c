/* Which assessments fall under ROBINS-I's rule on results at critical risk of bias. */
#include "evidenced/synthesis/domain/results/bias_table.h"

static bool offers(const struct evd_bias_tool *tool, enum evd_judgement judgement) {
    for (size_t at = 0; at < tool->count; at++)
        for (size_t i = 0; i < tool->columns[at]->options.count; i++)
            if (evd_judgement_of(&tool->columns[at]->options.items[i]) == judgement) return true;
    return false;
}

bool evd_bias_tool_has_critical_rule(const struct evd_bias_tool *tool) {
    return evd_bias_aspect(tool) == EVD_RATES_BIAS && offers(tool, EVD_JUDGEMENT_CRITICAL) &&
           offers(tool, EVD_JUDGEMENT_SERIOUS);
}

bool evd_bias_form_has_critical_rule(const struct evd_bias_form *form) {
    for (size_t i = 0; i < form->count; i++)
        if (evd_bias_tool_has_critical_rule(&form->tools[i])) return true;
    return false;
}

/* An overall judgement decides. Without one, any domain does. */
static bool is_judged_critical(const struct evd_bias_tool *tool, const struct evd_bias_row *row) {
    if (row->is_complete) return row->risk == EVD_JUDGEMENT_CRITICAL;
    if (tool->has_overall && evd_judgement_severity(row->judgements[tool->count - 1]) > 0)
        return row->judgements[tool->count - 1] == EVD_JUDGEMENT_CRITICAL;
    for (size_t i = 0; i < tool->count; i++)
        if (row->judgements[i] == EVD_JUDGEMENT_CRITICAL) return true;
    return false;
}

bool evd_bias_row_is_critical(const struct evd_bias_tool *tool, const struct evd_bias_row *row) {
    return is_judged_critical(tool, row) && evd_bias_tool_has_critical_rule(tool);
}
