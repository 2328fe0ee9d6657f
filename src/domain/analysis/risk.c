#include "domain/analysis/risk.h"

static int severity(enum evd_judgement judgement) {
    return (int)(judgement == EVD_JUDGEMENT_NO_INFORMATION ? EVD_JUDGEMENT_UNCLEAR : judgement);
}

/* Is the assessed outcome, at this time or at any (NULL), that of a pooled result? */
static bool is_pooled(const struct evd_analysis_rules *rules, evd_uuid study, struct evd_term outcome,
                      const struct evd_analysed_time *time, struct evd_candidates pooled) {
    if (!evd_analysis_has_outcome(rules, study, outcome) || (time != NULL && time->status != EVD_TIME_COUNTS))
        return false;
    const struct evd_name_index *sorting = &rules->names.outcomes;
    /* Otherwise the analysis's outcomes are names of one thing. */
    bool is_by_outcome = rules->definition->subgroups_within.value == EVD_WITHIN_OUTCOME;
    for (size_t i = 0; i < pooled.count; i++) {
        const struct evd_candidate *each = pooled.items[i];
        if (time != NULL && !evd_terms_equal(time->term, each->time.term)) continue;
        if (!is_by_outcome || evd_terms_equal(evd_sorted_name_find(sorting, study, outcome).term,
                                              evd_sorted_name_find(sorting, study, each->first->outcome).term))
            return true;
    }
    return pooled.count == 0;
}

/* An assessment is of the study, or of a result such as "Pain", "Pain at 6 weeks" or "Pain, 6 weeks". */
static bool applies(const struct evd_analysis_rules *rules, evd_uuid study, struct evd_text name,
                    struct evd_candidates pooled) {
    for (size_t at = 1; at < name.size_bytes; at++) {
        const struct evd_text outcome = {name.bytes, at}, rest = {name.bytes + at, name.size_bytes - at};
        size_t skipped = evd_text_starts_with(rest, EVD_TEXT(" at ")) ? 4 : rest.bytes[0] == ',';
        const struct evd_text time = {rest.bytes + skipped, rest.size_bytes - skipped};
        if (skipped == 0) continue;
        const struct evd_analysed_time assessed = evd_analysis_time(rules, study, evd_term_of_time(time, rules->arena));
        if (is_pooled(rules, study, evd_term_of(outcome, rules->arena), &assessed, pooled)) return true;
    }
    const struct evd_term whole = evd_term_of(name, rules->arena);
    return name.size_bytes == 0 || is_pooled(rules, study, whole, NULL, pooled) ||
           evd_uuid_map_get(&rules->bias_results, whole.key) != NULL;
}

struct evd_risk evd_risk_of(const struct evd_analysis_rules *rules, const struct evd_form_data *bias_form,
                            evd_uuid study, struct evd_candidates pooled) {
    const struct evd_study_data *judged = bias_form == NULL ? NULL : evd_uuid_map_get(&bias_form->by_study, study);
    struct evd_risk worst = {0};
    for (size_t i = 0; judged != NULL && i < judged->bias_count; i++) {
        const struct evd_bias_row *row = &judged->bias_rows[i];
        size_t count = bias_form->bias_column_count;
        if (!applies(rules, study, row->name, pooled)) continue;
        for (size_t at = bias_form->has_overall_bias ? count - 1 : 0; at < count; at++)
            worst =
                evd_risk_worse(worst, (struct evd_risk){.judgements = row->judgements, .overall = row->judgements[at]});
    }
    return worst;
}

struct evd_risk evd_risk_worse(struct evd_risk a, struct evd_risk b) {
    return severity(b.overall) > severity(a.overall) ? b : a;
}

bool evd_risk_is_high(struct evd_risk risk) {
    return severity(risk.overall) >= EVD_JUDGEMENT_HIGH;
}
