#include "evidenced/domain/analysis/pooling.h"

#include "domain/analysis/candidate.h"

#include <assert.h>

static const enum evd_meta_measure measures[EVD_END_OF_effect_measure] = {
    [EVD_EFFECT_RR] = EVD_META_RR,     [EVD_EFFECT_OR] = EVD_META_OR,
    [EVD_EFFECT_RD] = EVD_META_RD,     [EVD_EFFECT_MD] = EVD_META_MD,
    [EVD_EFFECT_SMD] = EVD_META_SMD,   [EVD_EFFECT_HR] = EVD_META_HR,
    [EVD_EFFECT_IRR] = EVD_META_IRR,   [EVD_EFFECT_PROPORTION] = EVD_META_PROPORTION,
    [EVD_EFFECT_RATE] = EVD_META_RATE, [EVD_EFFECT_CORRELATION] = EVD_META_CORRELATION};

static const enum evd_meta_model models[EVD_END_OF_pooling_model] = {
    [EVD_NONE_OF_pooling_model] = EVD_META_REML,
    [EVD_POOLING_REML] = EVD_META_REML,
    [EVD_POOLING_DERSIMONIAN_LAIRD] = EVD_META_DERSIMONIAN_LAIRD,
    [EVD_POOLING_INVERSE_VARIANCE] = EVD_META_INVERSE_VARIANCE,
    [EVD_POOLING_MANTEL_HAENSZEL] = EVD_META_MANTEL_HAENSZEL};

struct run {
    struct evd_analysis_rules rules;
    const struct evd_form_data *form, *bias_form; /* the second may be NULL */
    struct evd_uuid_map exclusions, bias_results;
    const struct evd_subgroup_question *question;
    struct evd_meta_row *rows;
    struct evd_pooling *pooling;
    bool has_too_many_rows;
};

/* The first of equal names wins. */
static struct evd_uuid_map index_of(struct evd_text *names, size_t count,
                                    struct evd_term (*term_of)(struct evd_text, struct evd_arena *),
                                    struct evd_arena *arena) {
    struct evd_uuid_map index;
    evd_uuid_map_init(&index, arena, count + 1);
    while (count-- > 0)
        evd_uuid_map_put(&index, term_of(names[count], arena).key, &names[count]);
    return index;
}

/* An SMD takes results on its own scale as they are, so another scale gives the direction only if there are none. */
static int first_direction(const struct evd_analysis_rules *rules, const struct evd_form_data *form) {
    bool has_own_scale = false;
    int of_other_scale = 0;
    for (const struct evd_study_data *study = form->studies; study != NULL; study = study->next)
        for (size_t i = 0; i < study->result_count; i++) {
            const struct evd_study_result *result = &study->results[i];
            if (!evd_study_result_gives(result, rules->definition->measure.value) ||
                evd_uuid_map_get(&rules->outcomes, result->outcome.key) == NULL)
                continue;
            bool is_own = rules->measure != EVD_META_SMD || evd_terms_equal(result->unit, rules->unit);
            if (is_own && result->better != 0) return result->better;
            has_own_scale |= is_own;
            if (of_other_scale == 0) of_other_scale = result->better;
        }
    return has_own_scale ? 0 : of_other_scale;
}

static struct evd_analysis_rules rules_of(const struct evd_analysis_definition *definition,
                                          const struct evd_arm_sorting *sorting, const struct evd_form_data *form,
                                          struct evd_arena *arena) {
    struct evd_analysis_rules rules = {
        .definition = definition,
        .arms = evd_arm_sorting_index(sorting, arena),
        .outcomes = index_of(definition->outcomes.items, definition->outcomes.count, evd_term_of, arena),
        .times = index_of(definition->times.items, definition->times.count, evd_term_of_time, arena),
        .unit = evd_term_of(definition->unit, arena),
        .measure = measures[definition->measure.value],
        .better = definition->better.value,
        .arena = arena};
    evd_uuid_map_init(&rules.scales, arena, definition->scales.count + 1);
    for (size_t i = 0; i < definition->scales.count; i++)
        evd_uuid_map_put(&rules.scales, evd_term_of(definition->scales.items[i].unit, arena).key,
                         &definition->scales.items[i]);
    if (rules.better == 0) rules.better = first_direction(&rules, form);
    return rules;
}

/* Risk of bias. */

struct risk {
    const enum evd_judgement *judgements; /* NULL: not judged */
    enum evd_judgement overall;
};

static int severity(enum evd_judgement judgement) {
    return (int)(judgement == EVD_JUDGEMENT_NO_INFORMATION ? EVD_JUDGEMENT_UNCLEAR : judgement);
}

static bool has_name(const struct evd_uuid_map *names, struct evd_text name, struct evd_arena *arena) {
    return evd_uuid_map_get(names, evd_term_of(name, arena).key) != NULL;
}

/* An assessment is of the study, or of a result such as "Pain", "Pain at 6 weeks" or "Pain, 6 weeks". */
static bool applies(const struct run *run, struct evd_text name) {
    const struct evd_analysis_rules *rules = &run->rules;
    for (size_t at = 1; at < name.size_bytes; at++) {
        const struct evd_text outcome = {name.bytes, at}, rest = {name.bytes + at, name.size_bytes - at};
        size_t skipped = evd_text_starts_with(rest, EVD_TEXT(" at ")) ? 4 : rest.bytes[0] == ',';
        const struct evd_text time = {rest.bytes + skipped, rest.size_bytes - skipped};
        if (skipped > 0 && has_name(&rules->outcomes, outcome, rules->arena) &&
            evd_uuid_map_get(&rules->times, evd_term_of_time(time, rules->arena).key) != NULL)
            return true;
    }
    return name.size_bytes == 0 || has_name(&rules->outcomes, name, rules->arena) ||
           has_name(&run->bias_results, name, rules->arena);
}

/* The worst of the assessments that apply. A tool without an overall judgement gives its worst domain. */
static struct risk risk_of(const struct run *run, evd_uuid id) {
    const struct evd_form_data *form = run->bias_form;
    const struct evd_study_data *study = form == NULL ? NULL : evd_uuid_map_get(&form->by_study, id);
    struct risk worst = {0};
    for (size_t i = 0; study != NULL && i < study->bias_count; i++) {
        const struct evd_bias_row *row = &study->bias_rows[i];
        if (!applies(run, row->name)) continue;
        for (size_t at = form->has_overall_bias ? form->bias_column_count - 1 : 0; at < form->bias_column_count; at++)
            if (severity(row->judgements[at]) > severity(worst.overall))
                worst = (struct risk){.judgements = row->judgements, .overall = row->judgements[at]};
    }
    return worst;
}

/* Rows. */

static void add_sources(struct evd_analysis_row *row, struct evd_candidate *const *candidates, size_t count,
                        struct evd_arena *arena) {
    size_t total = 0;
    for (size_t i = 0; i < count; i++)
        for (const struct evd_candidate_member *each = candidates[i]->members; each != NULL; each = each->next)
            total++;
    row->sources.items = EVD_NEW_ARRAY(arena, struct evd_analysis_source, total);
    for (size_t i = 0; i < count; i++)
        for (const struct evd_candidate_member *each = candidates[i]->members; each != NULL; each = each->next) {
            const struct evd_study_result *result = each->result;
            const char *side = each->side == EVD_SIDE_INTERVENTION ? "intervention" : "comparator";
            row->sources.items[row->sources.count++] = (struct evd_analysis_source){
                .part = evd_text_from(result->type == EVD_RESULT_ESTIMATE ? "effect" : side),
                .arm = result->arm == NULL ? ((struct evd_text){0}) : result->arm->name.name,
                .result = candidates[i]->label,
                .numbers = {result->numbers, result->number_count}};
        }
}

static void add_row(struct run *run, struct evd_meta_row row, enum evd_judgement overall,
                    struct evd_candidate *const *candidates, size_t count) {
    struct evd_arena *arena = run->rules.arena;
    struct evd_analysis_result *view = &run->pooling->view;
    struct evd_meta_row *experiments = EVD_NEW_ARRAY(arena, struct evd_meta_row, count);
    run->has_too_many_rows |= view->rows.count == EVD_LIMIT_ANALYSIS_ROWS;
    if (run->has_too_many_rows) return;
    for (size_t i = 0; i < count; i++) {
        row.conversions |= candidates[i]->conversions;
        for (const struct evd_candidate_member *each = candidates[i]->members; each != NULL; each = each->next)
            row.is_from_figure |= each->result->is_from_figure;
    }
    for (size_t i = 0; i < count; i++) {
        experiments[i] = row;
        experiments[i].data = candidates[i]->data;
    }
    run->rows[view->rows.count] = count == 1 ? experiments[0] : evd_meta_rows_combine(experiments, count, arena);
    struct evd_analysis_row *shown = &view->rows.items[view->rows.count++];
    *shown = (struct evd_analysis_row){.study = row.study_id, .label = row.label, .subgroup = row.subgroup};
    add_sources(shown, candidates, count, arena);
    if (row.judgements == NULL) return;
    shown->risk = evd_text_from(evd_judgement_name(overall));
    run->pooling->bias_columns = run->bias_form->bias_columns;
    run->pooling->bias_column_count = run->bias_form->bias_column_count;
}

static struct evd_text subgroup_of(const struct run *run, const struct evd_study_data *study, struct risk risk,
                                   struct evd_analysis_study *view) {
    if (run->pooling->subgroup_by.size_bytes == 0) return (struct evd_text){0};
    struct evd_text name = run->question == NULL ? evd_text_from(evd_judgement_name(risk.overall))
                                                 : study->traits[run->question - run->form->questions];
    if (name.size_bytes > 0) return name;
    evd_analysis_study_note(view, EVD_TEXT("Its subgroup is not stated."), run->rules.arena);
    view->is_finding = true;
    return EVD_TEXT("Not stated");
}

static struct evd_candidates candidates_of(const struct run *run, const struct evd_study_data *study,
                                           struct risk risk) {
    const struct evd_analysis_exclusion *exclusion = evd_uuid_map_get(&run->exclusions, study->id);
    if (exclusion != NULL)
        return (struct evd_candidates){.obstacle = {.reason = EVD_UNPOOLED_EXCLUDED, .detail = exclusion->reason}};
    if (study->reason != EVD_NOT_OMITTED)
        return (struct evd_candidates){.obstacle = {.reason = EVD_UNPOOLED_NO_GOLD,
                                                    .detail = evd_text_from(evd_omission_sentence(study->reason))}};
    struct evd_candidates found = evd_candidates_find(&run->rules, study);
    if (found.count == 0 || !run->rules.definition->without_high_risk) return found;
    if (risk.judgements == NULL) return (struct evd_candidates){.obstacle.reason = EVD_UNPOOLED_NOT_JUDGED};
    return severity(risk.overall) < EVD_JUDGEMENT_HIGH
               ? found
               : (struct evd_candidates){.obstacle.reason = EVD_UNPOOLED_HIGH_RISK};
}

static struct evd_analysis_study add_study(struct run *run, const struct evd_study_data *study) {
    struct evd_analysis_study view = {.id = study->id, .label = study->label};
    struct risk risk = risk_of(run, study->id);
    struct evd_candidates found = candidates_of(run, study, risk);
    size_t count = 0;
    if (evd_candidates_select(found, &run->rules, &view) == 0) return view;
    for (size_t i = 0; i < found.count; i++)
        if (found.items[i]->is_selected) found.items[count++] = found.items[i];
    struct evd_meta_row row = {.label = study->label,
                               .subgroup = subgroup_of(run, study, risk, &view),
                               .study_id = study->id,
                               .judgements = risk.judgements};
    size_t per_row = run->rules.definition->experiments_apart ? 1 : count;
    for (size_t i = 0; i < count; i += per_row) {
        if (per_row < count) row.label = evd_names_join(study->label, ", ", found.items[i]->name, run->rules.arena);
        add_row(run, row, risk.overall, &found.items[i], per_row);
    }
    return view;
}

/* Subgroups come in the order of their first rows. By risk of bias that is from low to high, with the unjudged last. */
static void add_studies(struct run *run) {
    bool is_by_bias = run->rules.definition->subgroups_by_bias;
    run->pooling->view.studies.count = run->form->study_count;
    for (size_t pass = is_by_bias ? EVD_JUDGEMENT_LOW : (size_t)EVD_JUDGEMENTS; pass <= EVD_JUDGEMENTS; pass++) {
        struct evd_analysis_study *view = run->pooling->view.studies.items;
        for (const struct evd_study_data *study = run->form->studies; study != NULL; study = study->next, view++)
            if (!is_by_bias || risk_of(run, study->id).overall == pass % EVD_JUDGEMENTS) *view = add_study(run, study);
    }
}

/* Pooling the first thousand would give a wrong result. */
static void drop_rows(struct evd_analysis_result *view, struct evd_arena *arena) {
    view->rows.count = 0;
    for (size_t i = 0; i < view->studies.count; i++)
        if (view->studies.items[i].reason.size_bytes == 0)
            evd_analysis_study_omit(&view->studies.items[i], (struct evd_obstacle){.reason = EVD_UNPOOLED_TOO_MANY},
                                    arena);
}

static struct evd_text warning_of(const struct run *run) {
    const struct evd_meta_result *meta = &run->pooling->meta;
    if (meta->overall.status == EVD_META_NOT_CONVERGED)
        return EVD_TEXT("The model did not converge. Choose DerSimonian-Laird instead.");
    if (meta->overall.status != EVD_META_FITTED) return EVD_TEXT("No study gives an effect that can be pooled.");
    if (meta->is_model_replaced)
        return EVD_TEXT("Mantel-Haenszel needs each arm's counts, and a study gives only an estimate. Inverse variance "
                        "was used instead.");
    if (run->rules.definition->subgroup_question.size_bytes > 0 && run->question == NULL)
        return EVD_TEXT(
            "There are no subgroups, because the form does not ask their question as a choice about the study.");
    return (struct evd_text){0};
}

static struct evd_text name_of(const struct evd_arm_sorting *sorting, struct evd_text id) {
    const struct evd_intervention *intervention = evd_intervention_find(sorting, id);
    return intervention == NULL ? ((struct evd_text){0}) : intervention->name;
}

struct evd_pooling *evd_analysis_pool(const struct evd_analysis *analysis, const struct evd_arm_sorting *sorting,
                                      const struct evd_review_data *data, struct evd_arena *arena) {
    static const struct evd_form_data no_studies;
    const struct evd_analysis_definition *definition = analysis->definition;
    const struct evd_form_data *form = evd_review_data_form(data, definition->form);
    struct evd_pooling *pooling = EVD_NEW(arena, struct evd_pooling);
    assert(data->item_count <= EVD_MOST_ANALYSED_ITEMS);
    if (form == NULL) form = &no_studies;
    size_t most_rows = definition->experiments_apart || form->study_count > EVD_LIMIT_ANALYSIS_ROWS
                           ? EVD_LIMIT_ANALYSIS_ROWS
                           : form->study_count;
    struct run run = {.rules = rules_of(definition, sorting, form, arena),
                      .form = form,
                      .bias_form = evd_review_data_form(data, definition->bias_form),
                      .bias_results =
                          index_of(definition->bias_results.items, definition->bias_results.count, evd_term_of, arena),
                      .rows = EVD_NEW_ARRAY(arena, struct evd_meta_row, most_rows),
                      .pooling = pooling};
    evd_uuid_map_init(&run.exclusions, arena, definition->exclusions.count + 1);
    for (size_t i = 0; i < definition->exclusions.count; i++)
        evd_uuid_map_put(&run.exclusions, definition->exclusions.items[i].study, &definition->exclusions.items[i]);
    for (size_t i = 0; i < form->question_count; i++)
        if (evd_text_equal(form->questions[i].id, definition->subgroup_question)) run.question = &form->questions[i];
    if (run.question != NULL) pooling->subgroup_by = run.question->label;
    if (definition->subgroups_by_bias) pooling->subgroup_by = EVD_TEXT("Overall risk of bias");
    pooling->better = run.rules.better;
    pooling->view = (struct evd_analysis_result){
        .analysis = evd_arena_copy(arena, analysis, sizeof *analysis),
        .title = definition->name,
        .totals = evd_name_of(EVD_TOTALS_ALL),
        .intervention = name_of(sorting, definition->intervention),
        .comparator = name_of(sorting, definition->comparator),
        .studies.items = EVD_NEW_ARRAY(arena, struct evd_analysis_study, form->study_count),
        .rows.items = EVD_NEW_ARRAY(arena, struct evd_analysis_row, most_rows)};
    add_studies(&run);
    if (run.has_too_many_rows) drop_rows(&pooling->view, arena);
    const struct evd_meta_settings settings = {.measure = run.rules.measure,
                                               .model = models[definition->model.value],
                                               .is_hartung_knapp = definition->hartung_knapp,
                                               .has_subgroups = pooling->subgroup_by.size_bytes > 0};
    pooling->meta = evd_meta_analyse(settings, run.rows, pooling->view.rows.count, arena);
    pooling->view.warning = warning_of(&run);
    return pooling;
}
