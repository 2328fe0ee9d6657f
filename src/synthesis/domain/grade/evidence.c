#include "evidenced/synthesis/domain/grade/evidence.h"

#include "evidenced/base/array.h"
#include "evidenced/domain/overview/checklist.h"
#include "evidenced/records/list.h"
#include "evidenced/synthesis/domain/correlated/head_count.h"
#include "evidenced/synthesis/domain/identity/findings.h"
#include "evidenced/synthesis/domain/results/result.h"

#include <assert.h>
#include <math.h>
#include <stdlib.h>

/* The rows. */

static enum evd_judgement judgement_named(struct evd_text name) {
    for (int each = EVD_JUDGEMENT_LOW; each < EVD_JUDGEMENTS; each++)
        if (evd_text_equal(name, evd_text_from(evd_judgement_name((enum evd_judgement)each))))
            return (enum evd_judgement)each;
    return EVD_JUDGEMENT_NONE;
}

/* The index of the study's first shown row, or their count. */
static size_t first_shown(const struct evd_pooling *pooling, evd_uuid study) {
    size_t at = 0;
    while (at < pooling->meta.row_count && !evd_uuid_equal(pooling->meta.rows[at].study_id, study))
        at++;
    return at;
}

/* A row that is only in the total has the risk and the details of its study's first shown row. */
static struct evd_evidence_row row_at(const struct evd_pooling *pooling, const struct evd_meta_row *rows,
                                      const struct evd_meta_row_result *results, size_t at) {
    const size_t shown = rows == pooling->meta.rows ? at : first_shown(pooling, rows[at].study_id);
    struct evd_evidence_row row = {.row = &rows[at], .result = &results[at]};
    if (shown == pooling->meta.row_count) return row;
    row.risk = judgement_named(pooling->view.rows.items[shown].risk);

    row.shown = &pooling->details[shown];
    return row;
}

/* The row may be from before the review said who was studied. */
static bool is_subgroup_of(const struct evd_evidence *evidence, struct evd_text name, struct evd_arena *arena) {
    const struct evd_text stored = evidence->row->subgroup;
    return evd_text_equal(name, stored) ||
           (evd_text_equal(stored, EVD_TEXT("All participants")) &&
            evd_text_equal(name, evd_text_from(evd_review_everybody(evidence->pooling->scope, arena))));
}

static size_t subgroup_index(const struct evd_evidence *evidence, struct evd_arena *arena) {
    const struct evd_meta_result *meta = &evidence->pooling->meta;
    size_t at = 0;
    while (at < meta->subgroup_count && !is_subgroup_of(evidence, meta->subgroups[at].name, arena))
        at++;
    return at;
}

/* A row of an arm whose name was corrected follows that arm, unless a subgroup still has the old name. */
static void follow_renamed_arm(struct evd_evidence *evidence, struct evd_arena *arena) {
    const struct evd_renamed_subgroup *each = evidence->pooling->renamed_subgroups;
    while (each != NULL && !evd_text_equal_ignoring_case(each->former, evidence->row->subgroup))
        each = each->next;
    if (each == NULL || subgroup_index(evidence, arena) < evidence->pooling->meta.subgroup_count) return;
    evidence->row = evd_row_with_subgroup(evidence->row, each->name, arena);
}

/* Returns the problem, or NULL. */
static const char *select_rows(struct evd_evidence *evidence, struct evd_arena *arena) {
    const struct evd_meta_result *meta = &evidence->pooling->meta;
    bool is_total = evidence->row->subgroup.size_bytes == 0;
    const size_t subgroup = subgroup_index(evidence, arena);
    if (meta->row_count == 0) return "No study has a result in this analysis.";
    if (!is_total && subgroup == meta->subgroup_count) return "The analysis has no such subgroup.";
    if (meta->settings.totals == EVD_META_NO_TOTALS) return "The analysis does not pool its studies.";
    if (is_total && meta->settings.totals != EVD_META_ALL_TOTALS) return "The analysis pools only within subgroups.";
    const struct evd_meta_fit *fit = is_total ? &meta->overall : &meta->subgroups[subgroup].fit;
    if (fit->status == EVD_META_NOT_CONVERGED) return "The model of the analysis did not converge.";
    const struct evd_meta_row *rows = is_total ? meta->total_rows : meta->rows;
    const struct evd_meta_row_result *results = is_total ? meta->total_row_results : meta->row_results;
    size_t count = is_total ? meta->total_row_count : meta->row_count;
    evidence->fit = fit;
    evidence->rows = EVD_NEW_ARRAY(arena, struct evd_evidence_row, count);
    for (size_t i = 0; i < count; i++)
        if (is_total || results[i].subgroup == subgroup)
            evidence->rows[evidence->row_count++] = row_at(evidence->pooling, rows, results, i);
    return NULL;
}

static size_t shown_count(const struct evd_pooling *pooling, evd_uuid study) {
    size_t count = 0;
    for (size_t i = 0; i < pooling->meta.row_count; i++)
        count += evd_uuid_equal(pooling->meta.rows[i].study_id, study);
    return count;
}

/* The n beside a reported estimate, or 0. In a total, the sizes of estimates with one control cannot be added. */
static double stated_size_of(const struct evd_evidence *evidence, const struct evd_evidence_row *row) {
    const struct evd_meta_result *meta = &evidence->pooling->meta;
    if (row->shown == NULL) return 0;
    bool may_overlap =
        evidence->fit == &meta->overall && (row->shown->shares_control || meta->total_rows != meta->rows);
    return may_overlap && shown_count(evidence->pooling, row->row->study_id) > 1 ? 0 : row->shown->stated_size;
}

static void count_studies(struct evd_evidence *evidence, struct evd_arena *arena) {
    bool compares = evd_meta_measure_info(evidence->measure)->has_comparator;
    struct evd_uuid_map all, unsized;
    evd_uuid_map_init(&all, arena, evidence->row_count + 1);
    evd_uuid_map_init(&unsized, arena, evidence->row_count + 1);
    for (size_t i = 0; i < evidence->row_count; i++) {
        const struct evd_meta_row *row = evidence->rows[i].row;
        const bool is_new = evd_uuid_map_add(&all, row->study_id);
        const enum evd_study_design design =
            evidence->rows[i].shown == NULL ? EVD_DESIGN_UNSTATED : evidence->rows[i].shown->design;
        evidence->study_count += is_new;
        evidence->other_design_count += is_new && design == EVD_DESIGN_OTHER;
        evidence->unstated_design_count += is_new && design == EVD_DESIGN_UNSTATED;
        evidence->observational_count += is_new && evd_design_is_observational(design);
        evidence->retracted_count += is_new && evd_uuids_contain(evidence->pooling->retracted, row->study_id);
        /* A converted row is an estimate that keeps its effective sizes. */
        evidence->has_clusters |=
            row->data.design_effect > 1 && (row->data.kind != EVD_META_ESTIMATE || row->data.intervention.n > 0);
        if (row->data.intervention.n > 0 && (!compares || row->data.comparator.n > 0))
            evidence->participants += row->data.intervention.n + (compares ? row->data.comparator.n : 0);
        else if (stated_size_of(evidence, &evidence->rows[i]) > 0)
            evidence->participants += stated_size_of(evidence, &evidence->rows[i]);
        else
            evidence->unsized_count += evd_uuid_map_add(&unsized, row->study_id);
    }
    assert(evidence->fit->study_count <= evidence->study_count);
    evidence->unestimated_count = evidence->study_count - evidence->fit->study_count;
}

static bool is_correlated(const struct evd_evidence *evidence) {
    return evd_meta_model_of(&evidence->pooling->meta.settings)->is_correlated;
}

static void count_heads(struct evd_evidence *evidence, struct evd_arena *arena) {
    const struct evd_meta_row **rows = EVD_NEW_ARRAY(arena, const struct evd_meta_row *, evidence->row_count);
    for (size_t i = 0; i < evidence->row_count; i++)
        rows[i] = evidence->rows[i].row;
    const struct evd_head_count heads = evd_head_count_of(rows, evidence->row_count, arena);
    evidence->participants = heads.total;
    evidence->unsized_count = heads.unsized_count;
}

/* What is assumed. */

static int compare_numbers(const void *left, const void *right) {
    double a = *(const double *)left, b = *(const double *)right;
    return (a > b) - (a < b);
}

bool evd_evidence_row_is_case_control(const struct evd_evidence_row *row) {
    return row->shown != NULL && row->shown->design == EVD_DESIGN_CASE_CONTROL;
}

/* The control arm's risk or mean. NaN if it has none, or one on a reversed scale. */
static double control_value(const struct evd_evidence_row *each) {
    const struct evd_meta_row *row = each->row;
    const struct evd_meta_data *data = &row->data;
    if (data->kind == EVD_META_EVENTS && data->comparator.n > 0 && !evd_evidence_row_is_case_control(each))
        return data->comparator.events / data->comparator.n;
    if (data->kind == EVD_META_MEANS && !data->is_reversed && row->experiment_count < 2) return data->comparator.mean;
    return NAN;
}

static bool share_sample(const struct evd_evidence_row *a, const struct evd_evidence_row *b) {
    return evd_uuid_equal(a->row->study_id, b->row->study_id) && a->row->sample == b->row->sample;
}

/*
 * Do rows on the same participants have different control values, as they do for several times or outcomes? Then no
 * single value describes those participants.
 */
static bool has_several_control_values(const struct evd_evidence *evidence) {
    if (!is_correlated(evidence)) return false;
    for (const struct evd_evidence_row *own = evidence->rows; own < evidence->rows + evidence->row_count; own++)
        for (const struct evd_evidence_row *each = evidence->rows; each < own; each++)
            if (share_sample(each, own) && fabs(control_value(each) - control_value(own)) >= 1e-12) return true;
    return false;
}

static bool repeats_control(const struct evd_evidence *evidence, size_t row) {
    const struct evd_evidence_row *own = &evidence->rows[row];
    for (const struct evd_evidence_row *each = evidence->rows; each < own; each++)
        if (share_sample(each, own) && fabs(control_value(each) - control_value(own)) < 1e-12) return true;
    return false;
}

/* Rows of one study that share a control arm count it once. NaN without any. */
static double control_median(const struct evd_evidence *evidence, struct evd_arena *arena) {
    double *values = EVD_NEW_ARRAY(arena, double, evidence->row_count);
    size_t count = 0;
    for (size_t i = 0; i < evidence->row_count; i++) {
        const struct evd_meta_row *row = evidence->rows[i].row;
        const double value = control_value(&evidence->rows[i]);
        const bool may_repeat = row->data.has_divided_arm || is_correlated(evidence);
        if (!isnan(value) && !(may_repeat && repeats_control(evidence, i))) values[count++] = value;
    }
    if (count == 0) return NAN;
    qsort(values, count, sizeof *values, compare_numbers);
    return (values[(count - 1) / 2] + values[count / 2]) / 2;
}

/* The risk in all control arms together, or NaN without any. The parts of a divided arm add up to the whole arm. */
static double control_overall_risk(const struct evd_evidence *evidence) {
    double events = 0, participants = 0;
    for (size_t i = 0; i < evidence->row_count; i++) {
        const struct evd_meta_row *row = evidence->rows[i].row;
        if (isnan(control_value(&evidence->rows[i])) || (is_correlated(evidence) && repeats_control(evidence, i)))
            continue;
        events += row->data.comparator.events;
        participants += row->data.comparator.n;
    }
    return participants > 0 ? events / participants : (double)NAN;
}

/* The control arms stand for the evidence only if more than half of its studies give a risk. */
static enum evd_absolute_obstacle control_risk_obstacle(const struct evd_evidence *evidence, struct evd_arena *arena) {
    struct evd_uuid_map counted;
    size_t count = 0;
    bool has_case_control_counts = false;
    evd_uuid_map_init(&counted, arena, evidence->row_count + 1);
    for (const struct evd_evidence_row *each = evidence->rows; each < evidence->rows + evidence->row_count; each++) {
        if (!isnan(control_value(each))) count += evd_uuid_map_add(&counted, each->row->study_id);
        has_case_control_counts |= evd_evidence_row_is_case_control(each) && each->row->data.kind == EVD_META_EVENTS;
    }
    if (count == 0) return has_case_control_counts ? EVD_ABSOLUTE_CASE_CONTROL : EVD_ABSOLUTE_NO_RISK;
    if (has_several_control_values(evidence)) return EVD_ABSOLUTE_SEVERAL_RISKS;
    return 2 * count > evidence->study_count ? EVD_ABSOLUTE_GIVEN : EVD_ABSOLUTE_FEW_COUNTS;
}

static bool has_changes(const struct evd_evidence *evidence) {
    for (size_t i = 0; i < evidence->row_count; i++)
        if (evidence->rows[i].row->data.is_change) return true;
    return false;
}

static struct evd_assumed_effect effect_at(const struct evd_evidence *evidence, double assumed,
                                           enum evd_absolute_obstacle otherwise) {
    struct evd_absolute_effect absolute = evd_absolute_effect_of(evidence->measure, evidence->fit->shown, assumed);
    bool is_given = absolute.has_difference || absolute.has_intervention;
    if (evidence->is_event_free) absolute = evd_absolute_effect_complement(absolute);
    return (struct evd_assumed_effect){
        .obstacle = is_given ? EVD_ABSOLUTE_GIVEN : otherwise, .absolute = absolute, .digested = absolute};
}

static bool is_unsuitable(const struct evd_evidence *evidence, double risk) {
    double estimate = evidence->fit->shown.estimate;
    const struct evd_meta_shown alone = {.estimate = estimate, .lower = estimate, .upper = estimate};
    return evd_absolute_effect_of(evidence->measure, alone, risk).is_capped;
}

/* A cut estimate would look exact, so only the assumed risk is kept, and a risk difference as it was pooled. */
static struct evd_assumed_effect effect_at_unsuitable(const struct evd_evidence *evidence, double risk) {
    struct evd_absolute_effect absolute = evd_absolute_effect_of(evidence->measure, evidence->fit->shown, NAN);
    absolute.has_comparator = true;
    absolute.comparator = risk;
    absolute.per = evd_absolute_effect_of(evidence->measure, evidence->fit->shown, risk).per;
    if (evidence->is_event_free) absolute = evd_absolute_effect_complement(absolute);
    return (struct evd_assumed_effect){
        .obstacle = EVD_ABSOLUTE_UNSUITABLE_RISK, .absolute = absolute, .digested = absolute};
}

static struct evd_assumed_effect effect_at_risk(const struct evd_evidence *evidence, double risk,
                                                enum evd_absolute_obstacle otherwise) {
    return is_unsuitable(evidence, risk) ? effect_at_unsuitable(evidence, risk) : effect_at(evidence, risk, otherwise);
}

static struct evd_assumed_effect effect_at_control_risk(const struct evd_evidence *evidence, bool wants_overall,
                                                        struct evd_arena *arena) {
    const enum evd_absolute_obstacle obstacle = control_risk_obstacle(evidence, arena);
    const double median = control_median(evidence, arena), overall = control_overall_risk(evidence);
    const bool replaces_median = !wants_overall && (median == 0 || median == 1) && overall != median;
    struct evd_assumed_effect effect =
        effect_at_risk(evidence, wants_overall || replaces_median ? overall : median, EVD_ABSOLUTE_EXTREME_RISK);
    if (obstacle != EVD_ABSOLUTE_GIVEN) {
        struct evd_assumed_effect withheld = effect_at(evidence, NAN, obstacle);
        withheld.digested = effect.digested;
        return withheld;
    }
    effect.is_overall_risk = wants_overall || replaces_median;
    effect.replaces_median = replaces_median;
    return effect;
}

/* A hazard ratio has no control risk. The studies of a rate ratio may count person-time in different units. */
static struct evd_assumed_effect effect_on_risk(const struct evd_evidence *evidence,
                                                const struct evd_assumed_risk *risk, struct evd_arena *arena) {
    const enum evd_meta_assumption assumption = evd_meta_measure_info(evidence->measure)->assumption;
    const bool is_stated = risk->per_1000.size_bytes > 0;
    double assumed = evd_result_number(risk->per_1000, arena) / 1000;
    enum evd_absolute_obstacle otherwise =
        assumption == EVD_ASSUMES_RATE ? EVD_ABSOLUTE_NO_RATE : EVD_ABSOLUTE_EXTREME_RISK;
    if (assumption == EVD_ASSUMES_RISK_AT_TIME &&
        (!is_stated || evd_text_trim(evidence->row->follow_up).size_bytes == 0)) {
        assumed = NAN;
        otherwise = EVD_ABSOLUTE_NO_TIME;
    }
    struct evd_assumed_effect effect = assumption == EVD_ASSUMES_RISK && !is_stated
                                           ? effect_at_control_risk(evidence, risk->is_overall, arena)
                                           : effect_at_risk(evidence, assumed, otherwise);
    effect.label = evd_text_trim(risk->label);
    if (is_stated) effect.source = risk->source;
    return effect;
}

static struct evd_assumed_effect effect_on_scale(const struct evd_evidence *evidence, struct evd_arena *arena) {
    static const struct evd_familiar_scale none;
    const struct evd_familiar_scale *scale = evidence->row->scale == NULL ? &none : evidence->row->scale;
    bool needs_sd = evd_meta_measure_info(evidence->measure)->assumption == EVD_ASSUMES_SCALE_SD;
    bool is_opposed = scale->better.value != 0 && scale->better.value != evidence->pooling->better;
    double assumed = evd_result_number(needs_sd ? scale->sd : scale->mean, arena);
    if (!isnan(assumed) && is_opposed && (!needs_sd || evidence->pooling->better == 0))
        return (struct evd_assumed_effect){.obstacle = EVD_ABSOLUTE_NO_DIRECTION};
    struct evd_assumed_effect effect =
        effect_at(evidence, is_opposed ? -assumed : assumed, needs_sd ? EVD_ABSOLUTE_NO_SD : EVD_ABSOLUTE_NO_MEAN);
    effect.source = scale->source;
    return effect;
}

static void add_effects(struct evd_evidence *evidence, struct evd_arena *arena) {
    static const struct evd_assumed_risk median;
    const struct evd_grade_row *row = evidence->row;
    const struct evd_meta_measure_info *info = evd_meta_measure_info(evidence->measure);
    struct evd_assumed_effect *effects = evidence->effects;
    evidence->effect_count = 1;
    if (!info->has_comparator) {
        effects[0] = effect_at(evidence, NAN, EVD_ABSOLUTE_ONE_GROUP);
        return;
    }
    if (info->kind != EVD_META_MEANS) {
        assert(row->risks.count <= EVD_COUNT_OF(evidence->effects));
        if (row->risks.count > 0) evidence->effect_count = row->risks.count;
        for (size_t i = 0; i < evidence->effect_count; i++)
            effects[i] = effect_on_risk(evidence, row->risks.count == 0 ? &median : &row->risks.items[i], arena);
        evidence->important = fmax(evd_result_number(row->important_per_1000, arena) / 1000, 0);
        return;
    }
    evidence->important = fmax(evd_result_number(row->important_difference, arena), 0);
    if (info->assumption == EVD_ASSUMES_CONTROL_MEAN) {
        double mean = has_changes(evidence) || has_several_control_values(evidence) ? (double)NAN
                                                                                    : control_median(evidence, arena);
        effects[0] = effect_at(evidence, mean, EVD_ABSOLUTE_GIVEN);
        evidence->unit = evidence->pooling->unit;
    } else if (info->is_normalised) {
        effects[0] = effect_at(evidence, NAN, EVD_ABSOLUTE_GIVEN);
        evidence->unit = EVD_TEXT("percentage points of recovery");
    } else {
        effects[0] = effect_on_scale(evidence, arena);
        if (effects[0].obstacle == EVD_ABSOLUTE_GIVEN && row->scale != NULL) evidence->unit = row->scale->unit;
    }
}

void evd_evidence_share_denominator(struct evd_evidence *evidence, const struct evd_evidence *other) {
    for (size_t i = 0; i < evidence->effect_count; i++)
        for (size_t at = 0; at < other->effect_count; at++) {
            int *per = &evidence->effects[i].absolute.per;
            if (*per != 0 && other->effects[at].absolute.per > *per) *per = other->effects[at].absolute.per;
        }
}

struct evd_evidence evd_evidence_of(const struct evd_grade_row *row, const struct evd_pooling *pooling,
                                    struct evd_arena *arena) {
    struct evd_evidence evidence = {.row = row, .pooling = pooling, .measure = pooling->meta.settings.measure};
    follow_renamed_arm(&evidence, arena);
    evidence.problem = select_rows(&evidence, arena);
    if (evidence.problem != NULL) return evidence;
    evidence.is_event_free = row->is_event_free && evd_measure_is_of_risk(evidence.measure);
    count_studies(&evidence, arena);
    if (is_correlated(&evidence)) count_heads(&evidence, arena);
    if (evidence.fit->status == EVD_META_FITTED) add_effects(&evidence, arena);
    evd_evidence_share_denominator(&evidence, &evidence);
    return evidence;
}

const struct evd_meta_shown *evd_evidence_difference(const struct evd_evidence *evidence, size_t effect) {
    assert(effect < evidence->effect_count);
    if (evidence->effects[effect].obstacle == EVD_ABSOLUTE_NO_SD) return &evidence->fit->shown;
    return evidence->effects[effect].absolute.has_difference ? &evidence->effects[effect].absolute.difference : NULL;
}

/* Digests. They are stored, so what goes into them must not change. */

/* Six digits, so that another machine's last bits outdate nothing. */
static void add_numbers(evd_uuid *digest, const char *name, const double *numbers, size_t count,
                        struct evd_arena *scratch) {
    struct evd_text fact = evd_text_from(name);
    for (size_t i = 0; i < count; i++)
        fact = evd_text_print(scratch, EVD_TEXT_FMT " %.6g", EVD_TEXT_ARG(fact),
                              fabs(numbers[i]) < 1e-12 ? 0 : numbers[i]);
    evd_checklist_add_fact(digest, fact);
}

evd_uuid evd_evidence_digest(const struct evd_evidence *evidence, struct evd_arena *scratch) {
    assert(evidence->problem == NULL);
    struct evd_arena_mark mark = evd_arena_mark(scratch);
    const struct evd_meta_shown *shown = &evidence->fit->shown;
    const double pooled[] = {shown->estimate,     shown->lower,           shown->upper, evidence->pooling->rated_better,
                             evidence->important, evidence->is_event_free};
    evd_uuid digest = evd_uuid_nil();
    add_numbers(&digest, evd_meta_measure_info(evidence->measure)->metafor, pooled, EVD_COUNT_OF(pooled), scratch);
    for (size_t i = 0; i < evidence->effect_count; i++) {
        const struct evd_absolute_effect *effect = &evidence->effects[i].digested;
        const double numbers[] = {(double)i, effect->comparator, effect->difference.estimate, effect->difference.lower};
        add_numbers(&digest, "effect", numbers, EVD_COUNT_OF(numbers), scratch);
    }
    for (const struct evd_evidence_row *each = evidence->rows; each < evidence->rows + evidence->row_count; each++) {
        const double numbers[] = {each->result->effect.estimate, each->result->effect.variance,
                                  each->row->data.intervention.n, each->row->data.comparator.n};
        add_numbers(&digest, evd_judgement_name(each->risk), numbers, EVD_COUNT_OF(numbers), scratch);
        if (evidence->retracted_count > 0 && evd_uuids_contain(evidence->pooling->retracted, each->row->study_id))
            add_numbers(&digest, "retracted", numbers, EVD_COUNT_OF(numbers), scratch);
    }
    evd_arena_rewind(scratch, mark);
    return digest;
}

evd_uuid evd_narrative_digest(const struct evd_grade_row *row, struct evd_arena *scratch) {
    const struct evd_text parts[] = {
        evd_text_trim(row->narrative),
        evd_text_print(scratch, "%lld %lld", (long long)row->study_count, (long long)row->participants)};
    return evd_uuid_derive("narrative", parts, EVD_COUNT_OF(parts));
}
