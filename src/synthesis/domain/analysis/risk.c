#include "synthesis/domain/analysis/risk.h"

#include "synthesis/domain/selection/judged.h"

#include <assert.h>

/* Is the assessed outcome, at this time or at any (NULL), that of a pooled result? */
static bool is_pooled(const struct evd_analysis_rules *rules, evd_uuid study, struct evd_term outcome,
                      const struct evd_analysed_time *time, struct evd_candidates pooled) {
    if (!evd_analysis_has_outcome(rules, study, outcome) || (time != NULL && time->status != EVD_TIME_COUNTS))
        return false;
    const struct evd_name_index *sorting = &rules->names.outcomes;
    /* Otherwise the analysis's outcomes are names of one thing. */
    bool is_by_outcome = rules->has_row_per_result || rules->definition->subgroups_within.value == EVD_WITHIN_OUTCOME;
    for (size_t i = 0; i < pooled.count; i++) {
        const struct evd_candidate *each = pooled.items[i];
        if (time != NULL && !evd_terms_equal(time->term, each->time.term)) continue;
        if (!is_by_outcome || evd_terms_equal(evd_sorted_name_find(sorting, study, outcome).term,
                                              evd_sorted_name_find(sorting, study, each->first->outcome).term))
            return true;
    }
    return pooled.count == 0;
}

static bool is_in_table(const struct evd_appraised_result *row, const struct evd_study_result *result) {
    return result->element >= row->first_element && result->element < row->end_element;
}

/* Has its table a pooled result or, if there are none, one that the analysis might pool? */
static bool is_table_pooled(const struct evd_analysis_rules *rules, const struct evd_study_data *study,
                            const struct evd_appraised_result *row, struct evd_candidates pooled) {
    for (size_t i = 0; i < pooled.count; i++)
        for (const struct evd_candidate_member *each = pooled.items[i]->members; each != NULL; each = each->next)
            if (is_in_table(row, each->result)) return true;
    for (size_t i = 0; pooled.count == 0 && i < study->result_count; i++)
        if (is_in_table(row, &study->results[i]) &&
            evd_study_result_is_of_outcome(rules, study->id, &study->results[i]))
            return true;
    return false;
}

static bool names_pooled(const struct evd_analysis_rules *rules, evd_uuid study, const struct evd_appraised_result *row,
                         struct evd_candidates pooled) {
    struct evd_judged_subject subject;
    for (size_t at = 0; evd_judged_subject_next(rules, row, &at, &subject);) {
        const struct evd_analysed_time time = evd_analysis_time(rules, study, subject.time);
        if (is_pooled(rules, study, subject.outcome, subject.has_time ? &time : NULL, pooled)) return true;
    }
    return false;
}

/* An assessment is of the study, of the table that it is in, or of the result that it names. */
static bool applies(const struct evd_analysis_rules *rules, const struct evd_form_data *bias_form,
                    const struct evd_study_data *study, const struct evd_appraised_result *row,
                    struct evd_candidates pooled) {
    if (row->name.size_bytes == 0 ||
        evd_uuid_map_get(&rules->bias_results, evd_term_of(row->name, rules->arena).key) != NULL)
        return true;
    if (bias_form == rules->form && row->end_element > 0) {
        if (!is_table_pooled(rules, study, row, pooled)) return false;
        if (row->is_of_table) return true;
    }
    return names_pooled(rules, study->id, row, pooled);
}

struct evd_risk evd_risk_of(const struct evd_analysis_rules *rules, const struct evd_form_data *bias_form,
                            evd_uuid study, struct evd_candidates pooled) {
    const struct evd_study_data *judged = bias_form == NULL ? NULL : evd_uuid_map_get(&bias_form->by_study, study);
    struct evd_risk worst = {0};
    for (size_t i = 0; judged != NULL && i < judged->bias_count; i++) {
        const struct evd_appraised_result *row = &judged->bias_rows[i];
        const struct evd_risk earlier = worst,
                              own = {.judgements = row->judgements, .overall = row->risk, .is_appraised = true};
        if (applies(rules, bias_form, judged, row, pooled)) worst = evd_risk_worse(earlier, own);
    }
    return worst;
}

bool evd_candidate_is_critical(const struct evd_analysis_rules *rules, struct evd_candidate *candidate) {
    const struct evd_candidates alone = {.items = &candidate, .count = 1};
    for (const struct evd_form_data *form = rules->all_forms; form != NULL; form = form->next) {
        /* The list may also have the whole of a form, behind the part of it that is analysed. */
        if (form->tool_count == 0 || (form != rules->form && evd_uuid_equal(form->id, rules->form->id))) continue;
        const struct evd_study_data *judged = evd_uuid_map_get(&form->by_study, candidate->study);
        for (size_t i = 0; judged != NULL && i < judged->critical_count; i++)
            if (applies(rules, form, judged, &judged->critical_rows[i], alone)) return true;
    }
    return false;
}

const struct evd_appraised_result *evd_lowest_total_of(const struct evd_analysis_rules *rules,
                                                       const struct evd_form_data *bias_form,
                                                       const struct evd_study_data *judged, size_t tool) {
    const struct evd_appraised_result *lowest = NULL;
    for (size_t i = 0; i < judged->bias_count; i++) {
        const struct evd_appraised_result *row = &judged->bias_rows[i];
        if (row->tool != tool || row->most_points <= 0 || (lowest != NULL && lowest->points <= row->points)) continue;
        if (applies(rules, bias_form, judged, row, (struct evd_candidates){0})) lowest = row;
    }
    return lowest;
}

struct evd_risk evd_risk_worse(struct evd_risk a, struct evd_risk b) {
    struct evd_risk worse = evd_judgement_severity(b.overall) > evd_judgement_severity(a.overall) ? b : a;
    worse.is_appraised = a.is_appraised || b.is_appraised;
    return worse;
}

bool evd_risk_is_high(struct evd_risk risk) {
    return evd_judgement_severity(risk.overall) >= EVD_JUDGEMENT_HIGH;
}

/* The assessment whose judgements a row has. NULL if it has none. */
static const struct evd_appraised_result *assessment_of(const struct evd_form_data *form,
                                                        const struct evd_meta_row *row) {
    if (row->judgements == NULL) return NULL;
    const struct evd_study_data *study = evd_uuid_map_get(&form->by_study, row->study_id);
    assert(study != NULL); /* evd_risk_of found the judgements there */
    for (size_t i = 0; i < study->bias_count; i++)
        if (study->bias_rows[i].judgements == row->judgements) return &study->bias_rows[i];
    return NULL;
}

static void show_overall(const struct evd_form_data *form, struct evd_meta_row *rows, size_t count) {
    for (size_t i = 0; i < count; i++) {
        const struct evd_appraised_result *assessment = assessment_of(form, &rows[i]);
        rows[i].judgements = assessment == NULL ? NULL : &assessment->risk;
    }
}

struct evd_texts evd_risk_columns(const struct evd_form_data *bias_form, struct evd_meta_row *rows, size_t count,
                                  struct evd_meta_row *total_rows, size_t total_count) {
    static struct evd_text overall = EVD_TEXT_INIT("Overall");
    const struct evd_analysed_tool *tool = NULL;
    bool has_several = false;
    for (size_t i = 0; i < count + total_count; i++) {
        const struct evd_appraised_result *assessment =
            assessment_of(bias_form, i < count ? &rows[i] : &total_rows[i - count]);
        if (assessment == NULL) continue;
        has_several |= tool != NULL && tool != &bias_form->tools[assessment->tool];
        tool = &bias_form->tools[assessment->tool];
    }
    if (tool == NULL) return (struct evd_texts){0};
    if (!has_several && tool->has_domains)
        return (struct evd_texts){.items = tool->columns, .count = tool->column_count};
    show_overall(bias_form, rows, count);
    show_overall(bias_form, total_rows, total_count);
    return (struct evd_texts){.items = &overall, .count = 1};
}

struct evd_analysed_tool *evd_analysed_tools_of(const struct evd_bias_form *form, struct evd_arena *arena) {
    struct evd_analysed_tool *tools = EVD_NEW_ARRAY(arena, struct evd_analysed_tool, form->count);
    for (size_t at = 0; at < form->count; at++) {
        const struct evd_bias_tool *tool = &form->tools[at];
        tools[at] = (struct evd_analysed_tool){
            .id = evd_text_copy(arena, tool->about == NULL ? EVD_TEXT("") : tool->id),
            .name = evd_text_copy(arena, tool->about == NULL ? EVD_TEXT("Risk of bias") : tool->about->name),
            .cut_offs = evd_bias_cut_offs_text(tool, arena),
            .columns = EVD_NEW_ARRAY(arena, struct evd_text, tool->count),
            .column_count = tool->count,
            .has_overall = tool->has_overall,
            .has_points = tool->has_points,
            .has_domains = evd_bias_has_domains(tool)};
        for (size_t i = 0; i < tool->count; i++)
            tools[at].columns[i] = evd_text_copy(arena, tool->columns[i]->label);
    }
    return tools;
}

struct evd_appraised_result evd_appraised_result_of(const struct evd_bias_tool *tool, const struct evd_bias_row *row,
                                                    bool has_summary, struct evd_arena *arena) {
    struct evd_appraised_result result = {
        .tool = row->tool,
        .judgements = evd_arena_copy(arena, row->judgements, tool->count * sizeof *row->judgements),
        .risk = row->risk,
        .points = row->points,
        .most_points = row->most_points};
    if (!has_summary) return result;
    result.summary = evd_text_copy(arena, tool->has_overall ? evd_bias_cell(row, tool->count - 1)
                                                            : evd_text_from(evd_judgement_name(row->risk)));
    if (tool->has_points)
        result.summary =
            evd_text_print(arena, EVD_TEXT_FMT "%s%lld of %lld points", EVD_TEXT_ARG(result.summary),
                           tool->has_overall ? ", " : "", (long long)row->points, (long long)row->most_points);
    return result;
}
