#include "evidenced/synthesis/domain/analysis/pooling.h"

#include "evidenced/domain/studies/origin.h"
#include "evidenced/records/keys.h"
#include "evidenced/records/list.h"
#include "evidenced/synthesis/domain/analysis/method.h"
#include "evidenced/synthesis/domain/analysis/review_methods.h"
#include "evidenced/synthesis/domain/conversion/unconverted.h"
#include "evidenced/synthesis/domain/imported/doubts.h"
#include "evidenced/synthesis/domain/versions/retracted_pooling.h"
#include "synthesis/domain/conversion/candidates.h"
#include "synthesis/domain/conversion/donors.h"
#include "synthesis/domain/conversion/offers.h"
#include "synthesis/domain/pooling/run.h"
#include "synthesis/domain/selection/placement.h"
#include "synthesis/domain/selection/unclear_names.h"

#include <assert.h>
#include <math.h>

static bool is_ineligible(const struct evd_pooling_run *run, const struct evd_study_data *study) {
    return run->rules.restrictions.count > 0 && study->reason == EVD_NOT_OMITTED &&
           evd_placements_of(&run->rules, study).eligibility == EVD_INELIGIBLE;
}

static struct evd_candidates candidates_of(const struct evd_pooling_run *run, const struct evd_study_data *study,
                                           struct evd_risk risk) {
    const struct evd_study_exclusion *exclusion = evd_uuid_map_get(&run->exclusions, study->id);
    if (exclusion != NULL && !is_ineligible(run, study))
        return (struct evd_candidates){.obstacle = {.reason = EVD_UNPOOLED_EXCLUDED, .detail = exclusion->reason}};
    if (study->reason != EVD_NOT_OMITTED)
        return (struct evd_candidates){.obstacle = evd_obstacle_of_gold(&run->rules, study->reason)};
    struct evd_candidates found = evd_candidates_find(&run->rules, study, NULL);
    if (found.count == 0 || !run->rules.definition->without_high_risk) return found;
    if (risk.judgements == NULL)
        return (struct evd_candidates){.obstacle.reason =
                                           risk.is_appraised ? EVD_UNPOOLED_NOT_RATED : EVD_UNPOOLED_NOT_JUDGED};
    return evd_risk_is_high(risk) ? ((struct evd_candidates){.obstacle.reason = EVD_UNPOOLED_HIGH_RISK}) : found;
}

/* For subgroups between studies. */
static struct evd_subgroup subgroup_of(const struct evd_pooling_run *run, const struct evd_study_data *study,
                                       struct evd_risk risk) {
    const struct evd_analysis_rules *rules = &run->rules;
    if (rules->question != EVD_NO_QUESTION)
        return evd_subgroup_of_answer(rules, evd_study_trait(&rules->moderators, study, rules->question).name);
    struct evd_subgroup subgroup =
        evd_subgroup_named(rules, evd_term_of(evd_text_from(evd_judgement_name(risk.overall)), rules->arena));
    subgroup.size = risk.overall;
    return subgroup;
}

static void note_scores(struct evd_pooling_run *run, struct evd_candidates selected) {
    for (size_t i = 0; i < selected.count; i++) {
        const struct evd_candidate *each = selected.items[i];
        run->has_final_scores |= !each->data.is_change || each->is_calculated_change;
        run->has_unknown_change |= each->is_unknown_change;
        run->has_aligned |= !each->is_opposed;
        run->has_opposed |= each->is_opposed;
        run->rises += evd_candidate_change_sign(each) > 0;
        run->falls += evd_candidate_change_sign(each) < 0;
    }
}

static void note_unstated(const struct evd_pooling_run *run, const struct evd_study_part *part,
                          struct evd_analysis_study *view) {
    if (run->rules.definition->subgroups_within.value != 0 ||
        !evd_text_equal(part->subgroup.term.name, EVD_TEXT("Not stated")))
        return;
    evd_analysis_study_warn(view, "unstatedSubgroup", evd_uuid_nil(), "Its subgroup is", EVD_TEXT("not stated"),
                            run->rules.arena);
}

/* A study that is entered without a subgroup, or under another name, would otherwise form one of its own unnoticed. */
static void note_unlisted(const struct evd_pooling_run *run, const struct evd_study_part *part,
                          struct evd_analysis_study *view) {
    const struct evd_analysis_definition *definition = run->rules.definition;
    if (definition->subgroups_within.value != EVD_WITHIN_PARTICIPANTS || definition->subgroups.count == 0 ||
        part->subgroup.listed != EVD_NOT_LISTED)
        return;
    evd_analysis_study_warn(view, "unlistedSubgroup", part->subgroup.term.key,
                            "Is in none of the subgroups that this analysis lists, and is shown under:",
                            part->subgroup.term.name, run->rules.arena);
}

static void list_unused(struct evd_pooling_run *run, evd_uuid study, struct evd_candidates selected) {
    for (size_t i = 0; i < selected.unused_count; i++) {
        const struct evd_candidate *each = selected.unused[i];
        struct evd_unused_result unused = {
            .study = study, .effect = each->first->effect, .time = each->first->time.name, .label = each->label};
        if (each->obstacle.reason != EVD_POOLED) unused.why = evd_obstacle_sentence(each->obstacle, &run->rules);
        *run->unused_end = evd_arena_copy(run->rules.arena, &unused, sizeof unused);
        run->unused_end = &(*run->unused_end)->next;
    }
}

/* The labels of the results that are left out for their critical risk. Selecting among `found` reorders it. */
static struct evd_obstacle critical_among(struct evd_candidates found, struct evd_arena *arena) {
    struct evd_obstacle critical = {0};
    for (size_t i = 0; i < found.count; i++)
        if (found.items[i]->obstacle.reason == EVD_UNPOOLED_CRITICAL_RISK)
            evd_obstacle_add_name(&critical, evd_term_of(found.items[i]->shown_as, arena), arena);
    return critical;
}

static void note_critical(const struct evd_pooling_run *run, struct evd_obstacle left_out,
                          const struct evd_study_parts *parts, struct evd_analysis_study *view) {
    view->has_critical_risk = left_out.name_count > 0;
    if (view->has_critical_risk && parts->count > 0)
        evd_analysis_study_note(view,
                                evd_text_print(run->rules.arena,
                                               "Left out for a critical risk of bias: " EVD_TEXT_FMT ".",
                                               EVD_TEXT_ARG(left_out.detail)),
                                run->rules.arena);
    for (size_t at = 0; at < parts->count; at++)
        for (size_t i = 0; i < parts->items[at].selected.count; i++)
            view->has_critical_risk |= evd_candidate_is_critical(&run->rules, parts->items[at].selected.items[i]);
}

static struct evd_analysis_study add_study(struct evd_pooling_run *run, const struct evd_study_data *study,
                                           struct evd_risk risk) {
    struct evd_pooling *pooling = run->pooling;
    struct evd_analysis_study view = {.id = study->id, .label = study->label};
    struct evd_arena_mark mark = evd_arena_mark(run->rules.arena);
    bool is_past_limit = run->rows.count > EVD_LIMIT_ANALYSIS_ROWS;
    struct evd_candidates found = candidates_of(run, study, risk);
    struct evd_subgroup subgroup = {0};
    if (found.count > 0 && run->rules.split == EVD_SPLIT_NONE && pooling->subgroup_by.size_bytes > 0) {
        subgroup = subgroup_of(run, study, risk);
        if (run->rules.definition->only_listed_subgroups && subgroup.listed == EVD_NOT_LISTED)
            found.obstacle.reason = EVD_UNPOOLED_OTHER_SUBGROUP;
    }
    const struct evd_obstacle critical = critical_among(found, run->rules.arena);
    const struct evd_study_parts parts = evd_study_parts_of(&run->rules, study, found, &view);
    note_critical(run, critical, &parts, &view);
    if (found.unanswered.name_count > 0)
        evd_analysis_study_warn(&view, "unansweredArms",
                                evd_made_id("arms", study->id, found.unanswered.subjects, found.unanswered.name_count),
                                "Left out for lack of an answer by which this analysis is restricted:",
                                found.unanswered.detail, run->rules.arena);
    const struct evd_study_exclusion *exclusion = evd_uuid_map_get(&run->exclusions, study->id);
    if (exclusion != NULL) view.excluded_reports = exclusion->reports;
    if (parts.count == 0) return view;
    if (run->rules.split == EVD_SPLIT_NONE) parts.items[0].subgroup = subgroup;
    for (size_t i = 0; i < parts.count; i++) {
        note_scores(run, parts.items[i].selected);
        note_unstated(run, &parts.items[i], &view);
        note_unlisted(run, &parts.items[i], &view);
        if (!is_past_limit) list_unused(run, study->id, parts.items[i].selected);
    }
    if (parts.overlap > pooling->overlap) pooling->overlap = parts.overlap;
    evd_analysis_rows_add(&run->rows, study, risk, &parts);
    if (!is_past_limit) return view;
    evd_arena_rewind(run->rules.arena, mark); /* its rows were only counted */
    return (struct evd_analysis_study){.id = study->id, .label = study->label};
}

/* Where it decides about the whole study: the worst risk of the results that it would give. */
static struct evd_risk risk_of_study(const struct evd_pooling_run *run, const struct evd_study_data *study) {
    const struct evd_analysis_rules *rules = &run->rules;
    if (!rules->definition->without_high_risk && !rules->definition->subgroups_by_bias) return (struct evd_risk){0};
    struct evd_risk risk = evd_risk_of(rules, run->bias_form, study->id, (struct evd_candidates){0});
    if (risk.judgements == NULL || study->reason != EVD_NOT_OMITTED) return risk;
    struct evd_arena_mark mark = evd_arena_mark(rules->arena);
    const struct evd_study_parts parts = evd_study_parts_of(rules, study, evd_candidates_find(rules, study, NULL),
                                                            &(struct evd_analysis_study){.id = study->id});
    if (parts.count > 0) risk = (struct evd_risk){0};
    for (size_t i = 0; i < parts.count; i++)
        risk = evd_risk_worse(risk, evd_risk_of(rules, run->bias_form, study->id, parts.items[i].selected));
    evd_arena_rewind(rules->arena, mark);
    return risk;
}

/* By risk of bias the rows come from low to high, with the unjudged last. */
static void add_studies(struct evd_pooling_run *run) {
    bool is_by_bias = run->rules.definition->subgroups_by_bias;
    struct evd_risk *risks = EVD_NEW_ARRAY(run->rules.arena, struct evd_risk, run->form->study_count);
    size_t at = 0;
    run->rows = evd_analysis_rows_new(&run->rules, run->form, run->bias_form);
    run->pooling->overlap = EVD_OVERLAP_NONE;
    run->pooling->unused = NULL;
    run->unused_end = &run->pooling->unused;
    run->has_unknown_change = run->has_aligned = run->has_opposed = false;
    for (const struct evd_study_data *study = run->form->studies; study != NULL; study = study->next)
        risks[at++] = risk_of_study(run, study);
    for (size_t pass = is_by_bias ? EVD_JUDGEMENT_LOW : (size_t)EVD_JUDGEMENTS; pass <= EVD_JUDGEMENTS; pass++) {
        at = 0;
        for (const struct evd_study_data *study = run->form->studies; study != NULL; study = study->next, at++)
            if (!is_by_bias || risks[at].overall == pass % EVD_JUDGEMENTS)
                run->pooling->view.studies.items[at] = add_study(run, study, risks[at]);
    }
}

/* Whether a change needs its direction depends on the other rows, so the studies may have to be added again. */
static void find_rows(struct evd_pooling_run *run) {
    if (evd_analysis_converts(&run->rules, EVD_CONVERTS_FROM_OTHERS)) {
        add_studies(run); /* a first pass, which finds the studies that report their SDs */
        run->pooling->donors = run->rules.donors = evd_sd_donors_of(&run->rows);
    }
    struct evd_arena_mark mark = evd_arena_mark(run->rules.arena);
    add_studies(run);
    bool may_cancel =
        run->has_final_scores || run->rules.definition->changes.count > 0 || (run->rises > 0 && run->falls > 0);
    run->rules.asks_change = run->has_unknown_change && may_cancel;
    if (!run->rules.asks_change) return;
    evd_arena_rewind(run->rules.arena, mark);
    add_studies(run);
}

/* Pooling only the first rows would give a wrong result. */
static void drop_rows(struct evd_pooling_run *run) {
    struct evd_analysis_result *view = &run->pooling->view;
    run->pooling->excess_row_count = run->rows.count;
    run->pooling->overlap = EVD_OVERLAP_NONE;
    run->pooling->unused = NULL;
    run->rows = evd_analysis_rows_new(&run->rules, run->form, run->bias_form);
    for (size_t i = 0; i < view->studies.count; i++)
        if (view->studies.items[i].reason.size_bytes == 0)
            evd_analysis_study_omit(&view->studies.items[i], (struct evd_obstacle){.reason = EVD_UNPOOLED_TOO_MANY},
                                    &run->rules);
}

/* The direction that holds for every row as it is shown, or 0. */
static int shown_direction(const struct evd_pooling_run *run, int of_aligned) {
    if (of_aligned == 0 || run->has_unknown_change || evd_pooling_mixes_directions(run)) return 0;
    return run->has_opposed ? evd_direction_reversed(of_aligned) : of_aligned;
}

static void take_direction(const struct evd_pooling_run *run) {
    const struct evd_analysis_rules *rules = &run->rules;
    struct evd_pooling *pooling = run->pooling;
    const int favoured = evd_analysis_favoured_side(rules);
    pooling->better = pooling->view.doubts.count > 0 ? 0 : shown_direction(run, favoured);
    pooling->rated_better = shown_direction(run, favoured != 0 ? favoured : rules->better);
    pooling->view.better = evd_name_of(pooling->better);
    if (rules->event.name.size_bytes > 0) pooling->view.event = pooling->event = rules->event.name;
    pooling->view.lacks_direction = favoured == 0 && run->rows.count > 0 && rules->measure->has_comparator &&
                                    !rules->definition->neither_better &&
                                    evd_review_words_of(pooling->scope).may_favour;
    pooling->view.is_unconfirmed = pooling->view.lacks_direction || pooling->view.doubts.count > 0;
}

static void take_doubts(const struct evd_pooling_run *run, const struct evd_analysis_plan *plan) {
    const struct evd_analysis_rules *rules = &run->rules;
    struct evd_analysis_result *view = &run->pooling->view;
    for (size_t i = 0; i < plan->doubts.count; i++) {
        const struct evd_import_doubt *doubt = &plan->doubts.items[i];
        if (!evd_import_doubt_is_open(doubt) || !evd_uuid_equal(doubt->form, rules->definition->form)) continue;
        if (doubt->outcome.size_bytes > 0 &&
            !evd_analysis_has_outcome(
                rules, evd_uuid_nil(),
                evd_named_outcome(EVD_NAMED_IDS(doubt), doubt->form, doubt->outcome, rules->arena)))
            continue;
        *EVD_LIST_APPEND(rules->arena, view->doubts) = *doubt;
    }
}

static void take_renamed_arms(const struct evd_pooling_run *run, const struct evd_study_data *study) {
    for (const struct evd_study_arm *arm = study->arms; arm < study->arms + study->arm_count; arm++)
        for (size_t i = 1; i < arm->identity.count; i++) {
            if (evd_arm_side(&run->rules, study->id, arm) != EVD_SIDE_INTERVENTION) break;
            const struct evd_renamed_subgroup renamed = {.name = evd_subgroup_of_arm(&run->rules, arm).term.name,
                                                         .former = arm->identity.names[i].term.name,
                                                         .next = run->pooling->renamed_subgroups};
            run->pooling->renamed_subgroups = evd_arena_copy(run->rules.arena, &renamed, sizeof renamed);
        }
}

/*
 * Did the import list the outcome with its stand-in for a name, which it still has? The import publishes the form's
 * first version, so an outcome that a person adds or renames is never unnamed, whatever they call it.
 */
static bool lacks_outcome_name(const struct evd_analysis_rules *rules, struct evd_text outcome) {
    if (!rules->has_imported_study || rules->glossary == NULL) return false;
    const struct evd_glossary_entry *entry =
        evd_glossary_holder(rules->glossary, evd_outcome_scope(rules->definition->form), outcome, rules->arena);
    return entry != NULL && entry->first_seq == 1 && evd_text_equal(entry->label, entry->first_label) &&
           evd_text_equal(entry->first_label, EVD_TEXT(EVD_UNNAMED_OUTCOME));
}

static void take_rows(const struct evd_pooling_run *run) {
    const struct evd_analysis_definition *definition = run->rules.definition;
    const struct evd_analysis_rows *rows = &run->rows;
    struct evd_pooling *pooling = run->pooling;
    pooling->view.rows.items = rows->views;
    pooling->view.rows.count = rows->count;
    pooling->details = rows->details;
    take_direction(run);
    if (definition->subgroups_within.value == EVD_WITHIN_ARM && run->rules.question == EVD_NO_QUESTION)
        for (const struct evd_study_data *study = run->form->studies; study != NULL; study = study->next)
            take_renamed_arms(run, study);
    pooling->subgroup_order = evd_analysis_rows_subgroup_order(rows);
    pooling->unit = run->rules.measure->has_unit && !rows->has_other_unit ? definition->unit : EVD_TEXT("");
    pooling->outcome = rows->outcome;
    for (size_t i = 0; rows->count == 0 && i < definition->outcomes.count; i++)
        pooling->outcome = evd_names_join(pooling->outcome, run->rules.has_row_per_result ? " and " : " or ",
                                          definition->outcomes.items[i], run->rules.arena);
    pooling->lacks_outcome_name = lacks_outcome_name(&run->rules, pooling->outcome);
    const struct evd_texts columns =
        evd_risk_columns(run->bias_form, rows->items, rows->count, rows->total_items, rows->total_count);
    pooling->bias_columns = columns.items;
    pooling->bias_column_count = columns.count;
}

/* The settings of the statistics. */

static enum evd_meta_totals totals_of(const struct evd_pooling_run *run) {
    int wanted = run->rules.definition->totals.value;
    if (wanted == EVD_TOTALS_NONE) return EVD_META_NO_TOTALS;
    if (wanted != EVD_TOTALS_SUBTOTALS && run->pooling->overlap == EVD_OVERLAP_NONE &&
        !evd_pooling_mixes_directions(run))
        return EVD_META_ALL_TOTALS;
    return run->pooling->subgroup_by.size_bytes > 0 ? EVD_META_SUBTOTALS_ONLY : EVD_META_NO_TOTALS;
}

static const struct evd_meta_moderator *moderators_of(const struct evd_pooling_run *run) {
    struct evd_meta_moderator *moderators =
        EVD_NEW_ARRAY(run->rules.arena, struct evd_meta_moderator, run->rows.question_count);
    for (size_t i = 0; i < run->rows.question_count; i++) {
        const struct evd_moderator_question *question = &run->rules.moderators.items[run->rows.questions[i]];
        const bool is_logarithm = evd_moderator_takes_logarithm(run->rules.definition, question);
        moderators[i] =
            (struct evd_meta_moderator){.name = is_logarithm ? evd_text_print(run->rules.arena, "ln(" EVD_TEXT_FMT ")",
                                                                              EVD_TEXT_ARG(question->label))
                                                             : question->label,
                                        .is_logarithm = is_logarithm,
                                        .is_numeric = question->is_numeric,
                                        .choices = question->choices.items,
                                        .choice_count = question->choices.count};
    }
    return moderators;
}

static struct evd_meta_settings settings_of(const struct evd_pooling_run *run, const struct evd_analysis_plan *plan) {
    const struct evd_analysis_definition *definition = run->rules.definition;
    const struct evd_analysis_rows *rows = &run->rows;
    struct evd_meta_settings settings = {
        .measure = run->rules.measure->id,
        .model = evd_analysis_model(definition),
        .conventions = definition->conventions.value == EVD_CONVENTIONS_REVMAN5 ? EVD_META_REVMAN_5 : EVD_META_METAFOR,
        .is_hartung_knapp = definition->hartung_knapp,
        .has_row_per_result = run->rules.has_row_per_result && !run->rules.is_correlated,
        .correlation =
            run->rules.is_correlated ? fabs(evd_result_number(definition->row_correlation, run->rules.arena)) : 0,
        .predicts_by_t = definition->prediction.value == EVD_PREDICTION_T,
        .has_subgroups = run->pooling->subgroup_by.size_bytes > 0,
        .totals = totals_of(run),
        .requests_funnel = definition->small_study_tests,
        .asymmetry = evd_asymmetry_methods_of(definition, plan),
        .omits_subgroup_test = run->pooling->overlap != EVD_OVERLAP_NONE || rows->has_combined_total ||
                               rows->has_other_unit || evd_pooling_mixes_directions(run),
        .moderators = moderators_of(run),
        .moderator_count = rows->question_count};
    if (rows->has_combined_total && settings.totals == EVD_META_ALL_TOTALS) {
        settings.total_rows = rows->total_items;
        settings.total_row_count = rows->total_count;
    }
    return settings;
}

bool evd_analysis_study_is_outside(const struct evd_analysis_study *study) {
    return evd_text_equal(study->reason, evd_unpooled_code(EVD_UNPOOLED_OTHER_COMPARISON)) ||
           evd_text_equal(study->reason, evd_unpooled_code(EVD_UNPOOLED_OTHER_ANSWER));
}

static struct evd_text name_of(const struct evd_arm_sorting *sorting, struct evd_text id) {
    const struct evd_intervention *intervention = evd_intervention_find(sorting, id);
    return intervention == NULL ? ((struct evd_text){0}) : intervention->name;
}

enum extent { ONLY_TOTALS, WITH_CHECKS, WITH_LEAVE_ONE_OUT };

static struct evd_pooling *pool(const struct evd_analysis *analysis, const struct evd_analysis_plan *plan,
                                const struct evd_review_data *data, enum extent extent, struct evd_arena *arena) {
    static const struct evd_form_data no_studies;
    const struct evd_analysis_definition *definition = analysis->definition;
    const struct evd_form_data *form = evd_review_data_form(data, definition->form);
    struct evd_pooling *pooling = EVD_NEW(arena, struct evd_pooling);
    assert(data->item_count <= EVD_MOST_ANALYSED_ITEMS);
    if (form == NULL) form = &no_studies;
    struct evd_pooling_run run = {.rules = evd_analysis_rules_of(definition, plan, form, data, arena),
                                  .form = form,
                                  .bias_form = evd_review_data_form(data, definition->bias_form),
                                  .exclusions = evd_exclusions_by_study(analysis, data->moved, arena),
                                  .pooling = pooling};
    pooling->scope = data->scope;
    evd_pooling_name_grouping(&run);
    pooling->has_imported_study = run.rules.has_imported_study;
    pooling->restricted_to = evd_restrictions_words(&run.rules.restrictions, arena);
    pooling->view = (struct evd_analysis_result){
        .analysis = evd_arena_copy(arena, analysis, sizeof *analysis),
        .intervention = name_of(plan->sorting, definition->intervention),
        .comparator = name_of(plan->sorting, definition->comparator),
        .studies = {EVD_NEW_ARRAY(arena, struct evd_analysis_study, form->study_count), form->study_count}};
    find_rows(&run);
    if (run.rows.count > EVD_LIMIT_ANALYSIS_ROWS) drop_rows(&run);
    evd_analysis_rows_mark_unstated_doses(&run.rows);
    if (extent == WITH_LEAVE_ONE_OUT) evd_conversions_offer(&run.rows, pooling->view.studies.items);
    take_doubts(&run, plan);
    take_rows(&run);
    evd_unclear_names_find(&run.rules, data, &run.exclusions, pooling);
    struct evd_meta_settings settings = settings_of(&run, plan);
    evd_unclear_subgroups_find(&run.rows, settings.totals == EVD_META_ALL_TOTALS, &pooling->view);
    settings.omits_leave_one_out = extent < WITH_LEAVE_ONE_OUT;
    settings.omits_checks = extent < WITH_CHECKS;
    settings.memo = data->memo;
    pooling->meta = evd_meta_analyse(settings, run.rows.items, run.rows.count, arena);
    evd_meta_add_unconverted(&pooling->meta, settings, arena);
    evd_pooling_describe_result(&run);
    evd_pooling_add_retractions(pooling, plan, data, arena);
    return pooling;
}

struct evd_pooling *evd_analysis_pool(const struct evd_analysis *analysis, const struct evd_analysis_plan *plan,
                                      const struct evd_review_data *data, struct evd_arena *arena) {
    return pool(analysis, plan, data, WITH_LEAVE_ONE_OUT, arena);
}

struct evd_pooling *evd_analysis_pool_totals(const struct evd_analysis *analysis, const struct evd_analysis_plan *plan,
                                             const struct evd_review_data *data, struct evd_arena *arena) {
    return pool(analysis, plan, data, WITH_CHECKS, arena);
}

struct evd_pooling *evd_analysis_pool_unchecked(const struct evd_analysis *analysis,
                                                const struct evd_analysis_plan *plan,
                                                const struct evd_review_data *data, struct evd_arena *arena) {
    return pool(analysis, plan, data, ONLY_TOTALS, arena);
}
