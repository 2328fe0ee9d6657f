#include "domain/analysis/risk.h"

static int severity(enum evd_judgement judgement) {
    return (int)(judgement == EVD_JUDGEMENT_NO_INFORMATION ? EVD_JUDGEMENT_UNCLEAR : judgement);
}

/* An assessment is of the study, or of a result such as "Pain", "Pain at 6 weeks" or "Pain, 6 weeks". */
static bool applies(const struct evd_analysis_rules *rules, evd_uuid study, struct evd_text name) {
    for (size_t at = 1; at < name.size_bytes; at++) {
        const struct evd_text outcome = {name.bytes, at}, rest = {name.bytes + at, name.size_bytes - at};
        size_t skipped = evd_text_starts_with(rest, EVD_TEXT(" at ")) ? 4 : rest.bytes[0] == ',';
        const struct evd_text time = {rest.bytes + skipped, rest.size_bytes - skipped};
        if (skipped > 0 && evd_analysis_has_outcome(rules, study, evd_term_of(outcome, rules->arena)) &&
            evd_analysis_time(rules, study, evd_term_of_time(time, rules->arena)).status == EVD_TIME_COUNTS)
            return true;
    }
    const struct evd_term whole = evd_term_of(name, rules->arena);
    return name.size_bytes == 0 || evd_analysis_has_outcome(rules, study, whole) ||
           evd_uuid_map_get(&rules->bias_results, whole.key) != NULL;
}

struct evd_risk evd_risk_of(const struct evd_analysis_rules *rules, const struct evd_form_data *bias_form,
                            evd_uuid study) {
    const struct evd_study_data *judged = bias_form == NULL ? NULL : evd_uuid_map_get(&bias_form->by_study, study);
    struct evd_risk worst = {0};
    for (size_t i = 0; judged != NULL && i < judged->bias_count; i++) {
        const struct evd_bias_row *row = &judged->bias_rows[i];
        size_t count = bias_form->bias_column_count;
        if (!applies(rules, study, row->name)) continue;
        for (size_t at = bias_form->has_overall_bias ? count - 1 : 0; at < count; at++)
            if (severity(row->judgements[at]) > severity(worst.overall))
                worst = (struct evd_risk){.judgements = row->judgements, .overall = row->judgements[at]};
    }
    return worst;
}

bool evd_risk_is_high(struct evd_risk risk) {
    return severity(risk.overall) >= EVD_JUDGEMENT_HIGH;
}
