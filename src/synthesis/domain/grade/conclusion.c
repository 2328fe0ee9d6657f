#include "evidenced/synthesis/domain/grade/conclusion.h"

#include "evidenced/synthesis/domain/analysis/time_words.h"

#include <assert.h>
#include <math.h>

/* A ratio that is nearer to 1 is printed as 1.000. A difference has a unit, so any size may matter. */
static const double LEAST_RATIO_DISTANCE = 5e-4, LEAST_DIFFERENCE = 1e-12;

int evd_conclusion_value(const struct evd_conclusion *conclusion) {
    if (conclusion->subject.better == 0) return 0;
    return conclusion->subject.better == EVD_BENEFIT_LOWER ? -conclusion->direction : conclusion->direction;
}

bool evd_result_has_reversed_scale(const struct evd_meta_result *result) {
    for (size_t i = 0; i < result->row_count; i++)
        if (result->rows[i].data.is_reversed) return true;
    return false;
}

static enum evd_quantity quantity_of(const struct evd_meta_result *result, int better) {
    const struct evd_meta_measure_info *measure = evd_meta_measure_info(result->settings.measure);
    const bool has_reversed_scale = evd_result_has_reversed_scale(result);
    bool has_only_changes = result->row_count > 0;
    for (size_t i = 0; i < result->row_count; i++)
        has_only_changes &= result->rows[i].data.is_change;
    if (measure->is_normalised) return better == 0 ? EVD_QUANTITY_REVERSED : EVD_QUANTITY_OUTCOME;
    if (better == 0 && has_reversed_scale) return EVD_QUANTITY_REVERSED;
    if (measure->is_of_odds) return EVD_QUANTITY_ODDS;
    if (measure->kind == EVD_META_EVENTS) return EVD_QUANTITY_RISK;
    if (measure->kind == EVD_META_PERSON_TIME) return EVD_QUANTITY_RATE;
    if (measure->assumption == EVD_ASSUMES_RISK_AT_TIME) return EVD_QUANTITY_HAZARD;
    /* A lower change score may be a larger change. */
    if (has_reversed_scale || (has_only_changes && better != 0)) return EVD_QUANTITY_OUTCOME;
    if (has_only_changes) return EVD_QUANTITY_CHANGES;
    return measure->is_standardised ? EVD_QUANTITY_STANDARDISED : EVD_QUANTITY_VALUES;
}

struct evd_conclusion evd_conclusion_of(struct evd_conclusion_subject subject, const struct evd_meta_result *result,
                                        const struct evd_meta_fit *fit) {
    const struct evd_meta_measure_info *measure = evd_meta_measure_info(result->settings.measure);
    struct evd_conclusion conclusion = {.subject = subject,
                                        .quantity = quantity_of(result, subject.better),
                                        .is_correlation = measure->kind == EVD_META_R};
    if (!evd_quantity_is_of_events(conclusion.quantity)) conclusion.subject.event = EVD_TEXT("");
    if (fit->status != EVD_META_FITTED) return conclusion;
    if (measure->has_comparator && fit->is_inconclusive) {
        conclusion.kind = EVD_CONCLUSION_INCONCLUSIVE;
        return conclusion;
    }
    conclusion.kind = measure->has_comparator ? EVD_CONCLUSION_UNSIZED : EVD_CONCLUSION_ONE_GROUP;
    const double distance = fit->shown.estimate - evd_meta_to_natural(measure->id, 0);
    if (measure->has_comparator && fabs(distance) > (measure->is_ratio ? LEAST_RATIO_DISTANCE : LEAST_DIFFERENCE))
        conclusion.direction = distance < 0 ? -1 : 1;
    return conclusion;
}

/* Rows of findings. */

static bool is_eventless(const struct evd_evidence *evidence) {
    for (size_t i = 0; i < evidence->row_count; i++) {
        const struct evd_meta_data *data = &evidence->rows[i].row->data;
        if (data->kind != EVD_META_EVENTS || data->intervention.events != 0 || data->comparator.events != 0)
            return false;
    }
    return evd_meta_measure_info(evidence->measure)->has_comparator;
}

/* By the smallest important effect. */
static enum evd_conclusion_kind kind_at(const struct evd_evidence *evidence, size_t effect) {
    const struct evd_meta_shown *difference = evd_evidence_difference(evidence, effect);
    if (evidence->important == 0 || difference == NULL) return EVD_CONCLUSION_UNSIZED;
    return fabs(difference->estimate) >= evidence->important * (1 - 1e-9) ? EVD_CONCLUSION_IMPORTANT
                                                                          : EVD_CONCLUSION_TRIVIAL;
}

bool evd_evidence_contradicts_size(const struct evd_evidence *evidence, int size) {
    const enum evd_conclusion_kind chosen =
        size == EVD_SIZE_TRIVIAL ? EVD_CONCLUSION_TRIVIAL : EVD_CONCLUSION_IMPORTANT;
    bool has_other = false;
    for (size_t i = 0; size != 0 && i < evidence->effect_count; i++) {
        if (kind_at(evidence, i) == chosen) return false;
        has_other |= kind_at(evidence, i) != EVD_CONCLUSION_UNSIZED;
    }
    return has_other;
}

static enum evd_conclusion_kind kind_of(const struct evd_evidence *evidence, int size, bool has_direction) {
    if (evd_evidence_contradicts_size(evidence, size)) return EVD_CONCLUSION_UNSIZED;
    if (size == EVD_SIZE_TRIVIAL) return EVD_CONCLUSION_TRIVIAL;
    if (size != 0) return has_direction ? EVD_CONCLUSION_IMPORTANT : EVD_CONCLUSION_UNSIZED;
    for (size_t i = 0; i < evidence->effect_count; i++)
        if (kind_at(evidence, i) != EVD_CONCLUSION_UNSIZED) return kind_at(evidence, i);
    return EVD_CONCLUSION_UNSIZED;
}

static struct evd_text only_risk(const struct evd_evidence *evidence, enum evd_conclusion_kind kind) {
    struct evd_text agreeing = {0};
    bool has_other = false;
    for (size_t i = 0; i < evidence->effect_count; i++) {
        const enum evd_conclusion_kind own = kind_at(evidence, i);
        if (own == EVD_CONCLUSION_UNSIZED) continue;
        has_other |= own != kind;
        if (own == kind && agreeing.size_bytes == 0) agreeing = evidence->effects[i].label;
    }
    return has_other ? agreeing : ((struct evd_text){0});
}

static struct evd_conclusion_subject subject_of(const struct evd_evidence *evidence, struct evd_arena *arena) {
    const struct evd_grade_row *row = evidence->row;
    const struct evd_pooling *pooling = evidence->pooling;
    const struct evd_timed_name timed = evd_finding_timed(row->outcome, pooling, row->subgroup, arena);
    struct evd_conclusion_subject subject = {
        .scope = pooling->scope,
        .intervention = pooling->view.intervention,
        .comparator = pooling->view.comparator,
        .outcome = evd_text_trim(timed.name),
        .event = pooling->event,
        .time = timed.times.size_bytes > 0 ? timed.times : evd_text_trim(row->follow_up),
        .last_time = timed.last_time,
        .subgroup = row->subgroup.size_bytes > 0 ? row->subgroup : pooling->only_subgroup,
        .restriction = pooling->restricted_to,
        .outcome_states_time = timed.states_times,
        .is_event_free = evidence->is_event_free,
        .better = pooling->better,
        .phrases.outcome = evd_text_trim(row->phrase)};
    if (evidence->table != NULL) {
        subject.phrases.intervention = evd_text_trim(evidence->table->intervention_phrase);
        subject.phrases.comparator = evd_text_trim(evidence->table->comparator_phrase);
    }
    return subject;
}

struct evd_conclusion evd_evidence_conclusion(const struct evd_evidence *evidence, int certainty, int size,
                                              struct evd_arena *arena) {
    assert(evidence->problem == NULL && size >= 0 && size < EVD_END_OF_effect_size);
    struct evd_conclusion conclusion =
        evd_conclusion_of(subject_of(evidence, arena), &evidence->pooling->meta, evidence->fit);
    conclusion.certainty = certainty;
    if (is_eventless(evidence)) conclusion.kind = EVD_CONCLUSION_NO_EVENTS;
    if (conclusion.kind != EVD_CONCLUSION_UNSIZED) return conclusion;
    conclusion.kind = kind_of(evidence, size, conclusion.direction != 0);
    if (conclusion.kind == EVD_CONCLUSION_IMPORTANT) conclusion.size = size;
    if (certainty != EVD_CERTAINTY_VERY_LOW) conclusion.risk = only_risk(evidence, conclusion.kind);
    return conclusion;
}
