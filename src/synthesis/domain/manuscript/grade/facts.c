/* The facts that bear on each GRADE domain. They judge nothing. */
#include "evidenced/base/array.h"
#include "evidenced/synthesis/domain/grade/certainty.h"
#include "evidenced/synthesis/domain/grade/conclusion.h"
#include "evidenced/synthesis/domain/manuscript/meta_correlated.h"
#include "evidenced/synthesis/domain/manuscript/results/plot_notes.h"
#include "evidenced/synthesis/domain/manuscript/results/small_studies.h"
#include "evidenced/synthesis/domain/wording/counts.h"
#include "evidenced/synthesis/domain/wording/name_list.h"
#include "evidenced/synthesis/domain/wording/review_words.h"
#include "synthesis/domain/manuscript/grade/text.h"

#include <assert.h>
#include <string.h>

enum { MOST_FACTS = 20 };

struct facts {
    const struct evd_grade_format *format;
    const struct evd_evidence *evidence;
    const struct evd_protocol_statements *protocol;
    struct evd_arena *arena;
    struct evd_meta_result alone; /* the row's studies as an analysis of their own, for their weights */
    struct evd_grade_facts *domain;
};

#define ADD(facts, ...) add((facts), evd_text_print((facts)->arena, __VA_ARGS__))

static void add(struct facts *facts, struct evd_text fact) {
    assert(facts->domain->facts.count < MOST_FACTS);
    facts->domain->facts.items[facts->domain->facts.count++] = fact;
}

static bool is_fitted(const struct facts *facts) {
    return facts->evidence->fit->status == EVD_META_FITTED;
}

static bool compares(const struct facts *facts) {
    return evd_meta_measure_info(facts->evidence->measure)->has_comparator;
}

static void add_names(struct facts *facts, const char *heading, const struct evd_name_list *names) {
    const struct evd_text listed = evd_text_from(evd_name_list_text(names, facts->arena));
    if (names->count > 0) ADD(facts, "%s: %s", heading, evd_grade_sentence(listed, facts->arena).bytes);
}

static bool is_high(enum evd_judgement risk) {
    return risk == EVD_JUDGEMENT_HIGH || risk == EVD_JUDGEMENT_SERIOUS || risk == EVD_JUDGEMENT_CRITICAL;
}

static struct evd_meta_result analyse(const struct evd_evidence *evidence, bool omits_high_risk,
                                      struct evd_arena *arena) {
    const struct evd_meta_settings *applied = &evidence->pooling->meta.settings;
    struct evd_meta_settings settings = evd_meta_settings_for_total(applied);
    settings.requests_funnel = applied->requests_funnel;
    settings.asymmetry = applied->asymmetry;
    settings.omits_leave_one_out = true;
    struct evd_meta_row *rows = EVD_NEW_ARRAY(arena, struct evd_meta_row, evidence->row_count);
    size_t count = 0;
    for (size_t i = 0; i < evidence->row_count; i++)
        if (!omits_high_risk || !is_high(evidence->rows[i].risk)) rows[count++] = *evidence->rows[i].row;
    return evd_meta_analyse(settings, rows, count, arena);
}

static void add_without_high_risk(struct facts *facts) {
    const struct evd_meta_fit fit = analyse(facts->evidence, true, facts->arena).overall;
    if (fit.status != EVD_META_FITTED) {
        ADD(facts, "Without the results at high risk there is no estimate.");
        return;
    }
    const struct evd_grade_phrase pooled = evd_grade_pooled(facts->format, fit.shown);
    ADD(facts, "Without the results at high risk: %s (%s), from %s.", pooled.estimate, pooled.interval,
        evd_count_studies(fit.study_count, facts->arena));
}

static void add_risk_of_bias(struct facts *facts) {
    const struct evd_evidence *evidence = facts->evidence;
    double weights[EVD_JUDGEMENTS] = {0};
    size_t counts[EVD_JUDGEMENTS] = {0}, high_count = 0;
    if (evidence->retracted_count > 0) ADD(facts, "%s", evd_grade_without_retracted(facts->format));
    for (size_t i = 0; i < evidence->row_count; i++) {
        weights[evidence->rows[i].risk] += facts->alone.row_results[i].weight;
        counts[evidence->rows[i].risk]++;
        high_count += is_high(evidence->rows[i].risk);
    }
    if (counts[EVD_JUDGEMENT_NONE] == evidence->row_count) {
        bool has_form = !evd_uuid_is_nil(evidence->pooling->view.analysis->definition->bias_form);
        ADD(facts, "%s",
            has_form ? "None of these results has a complete judgement of bias, or a checklist with an overall rating."
                     : "The analysis names no form that judges the risk of bias.");
        return;
    }
    const bool has_weights = is_fitted(facts) && !evd_meta_model_of(&facts->alone.settings)->fits_counts;
    for (size_t pass = EVD_JUDGEMENT_LOW; pass <= EVD_JUDGEMENTS; pass++) {
        size_t risk = pass % EVD_JUDGEMENTS;
        if (counts[risk] == 0) continue;
        const char *name = risk == EVD_JUDGEMENT_NONE ? "Not determined" : evd_judgement_name((enum evd_judgement)risk);
        const char *share =
            EVD_META_PRINT(facts->arena, ", with %s%% of the weight", evd_meta_fixed(weights[risk], 0, facts->arena));
        ADD(facts, "%s: %zu of %zu results%s.", name, counts[risk], evidence->row_count, has_weights ? share : "");
    }
    if (high_count > 0 && is_fitted(facts)) add_without_high_risk(facts);
}

static void add_inconsistency(struct facts *facts) {
    const struct evd_evidence *evidence = facts->evidence;
    const struct evd_meta_fit *fit = evidence->fit;
    const struct evd_meta_q_test between = evidence->pooling->meta.subgroup_test;
    if (!is_fitted(facts) || fit->heterogeneity.df == 0)
        ADD(facts, "%s",
            fit->row_count < 2 ? "There are fewer than two estimates to compare." : "I² is not defined here.");
    else
        ADD(facts, "I² = %s%% (%s).", evd_meta_fixed(fit->i2, 0, facts->arena),
            evd_meta_test("Q", fit->heterogeneity, facts->arena));
    if (fit->has_prediction)
        ADD(facts, "The 95%% prediction interval is %s.",
            evd_grade_pooled(facts->format, fit->shown_prediction).interval);
    if (evd_meta_prediction_note(fit)[0] != '\0') ADD(facts, "%s", evd_meta_prediction_note(fit));
    if (between.df > 0)
        ADD(facts, "Between the subgroups (%s): %s.", evd_meta_name(evidence->pooling->subgroup_by, "", facts->arena),
            evd_meta_test("Q", between, facts->arena));
}

static void add_question(struct facts *facts) {
    const struct {
        const char *name;
        struct evd_text text;
    } parts[] = {{"question", facts->protocol->question},
                 {"population", facts->protocol->population},
                 {facts->format->words.review.elements[0], facts->protocol->intervention},
                 {facts->format->words.review.elements[1], facts->protocol->comparator}};
    for (size_t i = 0; i < EVD_COUNT_OF(parts); i++) {
        const struct evd_text text = evd_text_from(evd_meta_name(evd_text_trim(parts[i].text), "", facts->arena));
        if (text.size_bytes > 0)
            ADD(facts, "The protocol's %s: %s", parts[i].name, evd_grade_sentence(text, facts->arena).bytes);
    }
    if (facts->domain->facts.count == 0) ADD(facts, "The protocol does not state the review's question yet.");
}

static void add_indirectness(struct facts *facts) {
    const struct evd_pooling *pooling = facts->evidence->pooling;
    const struct evd_text subgroup = facts->evidence->row->subgroup;
    const struct evd_text times = evd_finding_timed(EVD_TEXT(""), pooling, subgroup, facts->arena).times;
    struct evd_name_list arms[2] = {0}, results = {0};
    for (size_t i = 0; i < pooling->view.rows.count; i++) {
        const struct evd_analysis_row *row = &pooling->view.rows.items[i];
        if (subgroup.size_bytes > 0 && !evd_text_equal(row->subgroup, subgroup)) continue;
        for (size_t side = 0; side < 2; side++)
            for (size_t at = 0; at < pooling->details[i].arms[side].count; at++)
                evd_name_list_add(&arms[side], pooling->details[i].arms[side].items[at], facts->arena);
        for (size_t at = 0; at < row->sources.count; at++)
            evd_name_list_add(&results, row->sources.items[at].shown_as, facts->arena);
    }
    add_question(facts);
    add_names(facts, compares(facts) ? facts->format->words.treated_arms : "Groups", &arms[0]);
    add_names(facts, facts->format->words.untreated_arms, &arms[1]);
    if (times.size_bytes > 0) ADD(facts, "Times: %s", evd_grade_sentence(times, facts->arena).bytes);
    add_names(facts, "Reported as", &results);
}

static void add_size(struct facts *facts, size_t at) {
    const struct evd_evidence *evidence = facts->evidence;
    const struct evd_meta_shown *difference = evd_evidence_difference(evidence, at);
    const char *label = evd_grade_label(&evidence->effects[at], facts->arena);
    if (difference == NULL) {
        if (evidence->effects[at].obstacle != EVD_ABSOLUTE_GIVEN)
            ADD(facts, "%s%s", label, evd_grade_obstacle(facts->format, evidence->effects[at].obstacle));
        return;
    }
    static const char *const reaches[2][2] = {
        {"no important effect", "an important increase, but no important decrease"},
        {"an important decrease, but no important increase", "both an important decrease and an important increase"}};
    const struct evd_grade_phrase phrase =
        evd_grade_difference(facts->format, evidence->effects[at].absolute.per, *difference);
    double important = evidence->important;
    ADD(facts, "%s%s (%s).", label, phrase.estimate, phrase.interval);
    if (important == 0) return;
    if (difference->upper <= -important || difference->lower >= important)
        ADD(facts, "%sAll of this interval is an important effect.", label);
    else
        ADD(facts, "%sThis interval includes %s%s.", label,
            reaches[difference->lower <= -important][difference->upper >= important],
            difference->lower <= -important || difference->upper >= important
                ? ". It also includes effects too small to matter"
                : "");
}

static void add_imprecision(struct facts *facts) {
    const struct evd_evidence *evidence = facts->evidence;
    const struct evd_meta_measure_info *info = evd_meta_measure_info(evidence->measure);
    double events = 0;
    size_t counted = 0;
    struct evd_sentences caution = {.arena = facts->arena};
    evd_correlated_add_caution(evidence->fit, "this result", &caution);
    if (caution.count > 0) {
        add(facts, evd_sentences_text(caution));
    } else if (is_fitted(facts) && info->no_effect != NULL) {
        double null = evd_meta_to_natural(evidence->measure, 0);
        bool holds_null = evidence->fit->shown.lower <= null && null <= evidence->fit->shown.upper;
        ADD(facts, "The confidence interval %s the value of no effect.", holds_null ? "includes" : "excludes");
    }
    if (evidence->important > 0)
        ADD(facts, "The smallest important effect is %s.", evd_grade_important(facts->format));
    else if (is_fitted(facts) && info->has_comparator)
        ADD(facts, "Nobody has stated the smallest important effect.");
    for (size_t i = 0; info->has_comparator && i < evidence->effect_count; i++)
        add_size(facts, i);
    for (size_t i = 0; i < evidence->row_count; i++) {
        const struct evd_meta_data *data = &evidence->rows[i].row->data;
        if (!evd_meta_kind_has_counts(data->kind)) continue;
        events += data->intervention.events + (info->has_comparator ? data->comparator.events : 0);
        counted++;
    }
    if (evidence->participants > 0)
        ADD(facts, "%s: %s%s.", evd_review_capitalised(facts->format->words.review.subjects, facts->arena),
            evidence->unsized_count > 0 ? "at least " : "", evd_count_rounded(evidence->participants, facts->arena));
    if (counted > 0 && !facts->alone.has_shared_samples) /* those would count an event twice */
        ADD(facts, "Events: %s%s.", counted < evidence->row_count ? "at least " : "",
            evd_count_rounded(events, facts->arena));
}

static void add_small_studies(struct facts *facts) {
    const struct evd_small_studies *tests = evd_small_studies_of(&facts->alone, facts->arena);
    const struct evd_text cautions = evd_small_studies_cautions(&facts->alone, facts->arena);
    const struct evd_text results = evd_small_studies_text(&facts->alone, tests, facts->arena);
    if (results.size_bytes > 0) add(facts, results);
    if (cautions.size_bytes > 0) add(facts, cautions);
}

static void add_publication_bias(struct facts *facts) {
    const struct evd_analysis_result *view = &facts->evidence->pooling->view;
    const struct evd_meta_egger *egger = &facts->alone.egger;
    struct evd_name_list silent = {0}, unsought = {0}, unused = {0};
    if (!facts->alone.has_funnel && facts->evidence->fit->study_count < EVD_META_FUNNEL_MIN_STUDIES)
        ADD(facts, "There is no funnel plot, because fewer than ten studies give an estimate.");
    if (egger->df > 0 && !facts->alone.settings.asymmetry.omits_regression)
        ADD(facts, "%s of the funnel plot's asymmetry: %s.", evd_asymmetry_test_name(egger),
            evd_meta_p(egger->p, facts->arena));
    if (facts->alone.has_funnel) add_small_studies(facts);
    for (size_t i = 0; i < view->studies.count; i++) {
        const struct evd_analysis_study *study = &view->studies.items[i];
        if (evd_text_equal(study->reason, EVD_TEXT("notReported")))
            evd_name_list_add(&silent, study->label, facts->arena);
        else if (evd_text_equal(study->reason, EVD_TEXT("notSought")))
            evd_name_list_add(&unsought, study->label, facts->arena);
        else if (study->reason.size_bytes > 0 && !evd_analysis_study_is_outside(study))
            evd_name_list_add(&unused, study->label, facts->arena);
    }
    if (silent.count + unsought.count + unused.count == 0)
        ADD(facts, "Every included study%s%s is in the analysis.",
            facts->evidence->pooling->restricted_to.size_bytes > 0 ? " within the restriction" : "",
            compares(facts) ? " that makes this comparison" : "");
    add_names(facts, "Included studies without a result for this outcome", &silent);
    /* An imported file does not say what its authors looked for. */
    add_names(facts,
              facts->evidence->pooling->has_imported_study
                  ? "Studies that do not count as missing results"
                  : "Nobody looked for this outcome in these studies, so they do not count as missing results",
              &unsought);
    add_names(facts, "Included studies that the analysis lacks for another reason", &unused);
}

/* The estimate at each assumed risk, and what the smallest important effect proposes. */
static void add_effect_size(struct facts *facts) {
    const struct evd_evidence *evidence = facts->evidence;
    const struct evd_conclusion conclusion = evd_evidence_conclusion(evidence, 0, 0, facts->arena);
    for (size_t i = 0; i < evidence->effect_count; i++) {
        const struct evd_meta_shown *difference = evd_evidence_difference(evidence, i);
        if (difference != NULL)
            ADD(facts, "%sThe estimate is %s.", evd_grade_label(&evidence->effects[i], facts->arena),
                evd_grade_difference(facts->format, evidence->effects[i].absolute.per, *difference).estimate);
    }
    const char *risk = conclusion.risk.size_bytes == 0
                           ? ""
                           : EVD_META_PRINT(facts->arena, " (" EVD_TEXT_FMT ")", EVD_TEXT_ARG(conclusion.risk));
    if (conclusion.kind == EVD_CONCLUSION_INCONCLUSIVE)
        ADD(facts, "%s", "The interval is not reliable, so the conclusion gives no size.");
    else if (conclusion.kind == EVD_CONCLUSION_UNSIZED)
        ADD(facts, "%s",
            evidence->important > 0 ? "There is no absolute effect to compare with the smallest important one."
                                    : "Nobody has stated the smallest important effect.");
    else
        ADD(facts, "The smallest important effect is %s, so this one is %s%s.", evd_grade_important(facts->format),
            conclusion.kind == EVD_CONCLUSION_TRIVIAL ? "trivial" : "at least small", risk);
}

void evd_grade_show_facts(struct evd_grade_row_view *row, const struct evd_grade_format *format,
                          const struct evd_protocol_statements *protocol) {
    static const struct {
        int domain;
        void (*add)(struct facts *facts);
    } domains[] = {{EVD_GRADE_RISK_OF_BIAS, add_risk_of_bias},
                   {EVD_GRADE_INCONSISTENCY, add_inconsistency},
                   {EVD_GRADE_INDIRECTNESS, add_indirectness},
                   {EVD_GRADE_IMPRECISION, add_imprecision},
                   {EVD_GRADE_PUBLICATION_BIAS, add_publication_bias}};
    struct facts facts = {.format = format,
                          .evidence = format->evidence,
                          .protocol = protocol,
                          .arena = format->arena,
                          .alone = analyse(format->evidence, false, format->arena)};
    row->domains.count = EVD_COUNT_OF(domains);
    row->domains.items = EVD_NEW_ARRAY(format->arena, struct evd_grade_facts, row->domains.count);
    for (size_t i = 0; i < row->domains.count; i++) {
        facts.domain = &row->domains.items[i];
        facts.domain->domain = evd_name_of(domains[i].domain);
        facts.domain->facts.items = EVD_NEW_ARRAY(format->arena, struct evd_text, MOST_FACTS);
        domains[i].add(&facts);
    }
    if (row->sized_suggestions.count == 0) return;
    struct evd_grade_facts of_size = {.facts.items = EVD_NEW_ARRAY(format->arena, struct evd_text, MOST_FACTS)};
    facts.domain = &of_size;
    add_effect_size(&facts);
    row->size_facts.items = of_size.facts.items;
    row->size_facts.count = of_size.facts.count;
}
