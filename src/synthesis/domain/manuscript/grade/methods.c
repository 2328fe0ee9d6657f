/* The methods of the summary of findings. Each sentence needs a row that makes it true. */
#include "evidenced/synthesis/domain/manuscript/grade/section.h"
#include "evidenced/synthesis/domain/manuscript/sentences.h"
#include "synthesis/domain/manuscript/grade/text.h"

#include <assert.h>
#include <string.h>

enum { MOST_THRESHOLD_BYTES = 600 };

struct survey {
    size_t row_count, rated_count, confirmed_count;
    bool has_design[EVD_END_OF_grade_design];
    bool has_high_single_group, has_low_single_group; /* to which randomisation does not apply */
    bool has_median_risk, has_stated_risk, has_overall_risk, has_replaced_median, has_converted_smd, has_size,
        has_number_needed;
    bool has_comparison;
    bool has_statement;     /* that the authors did not write */
    const char *thresholds; /* "; 5 mm (Pain); 30 per 1,000 (Death)" */
};

static void add_threshold(struct survey *survey, const struct evd_grade_row_view *row, struct evd_arena *arena) {
    if (row->important.size_bytes == 0 || strlen(survey->thresholds) > MOST_THRESHOLD_BYTES) return;
    survey->thresholds = EVD_META_PRINT(arena, "%s; " EVD_TEXT_FMT " (" EVD_TEXT_FMT ")", survey->thresholds,
                                        EVD_TEXT_ARG(row->important), EVD_TEXT_ARG(row->outcome));
}

static const char *thresholds(const char *listed, size_t table_count, struct evd_arena *arena) {
    if (listed[0] == '\0') return "";
    if (table_count > 1 || strlen(listed) > MOST_THRESHOLD_BYTES)
        return "The smallest effects that we took to be important are given with the table.";
    return EVD_META_PRINT(arena, "We took the smallest important effect to be %s.", listed + 2);
}

static void add_row(struct survey *survey, const struct evd_grade_row *stored, const struct evd_grade_row_view *row) {
    const struct evd_meta_measure_info *measure = evd_meta_measure_named(row->measure);
    survey->row_count++;
    for (size_t i = 0; i < row->effects.count; i++) {
        const struct evd_grade_effect *effect = &row->effects.items[i];
        bool is_stated = false, is_overall = false;
        survey->has_number_needed |= effect->number_needed != NULL;
        survey->has_converted_smd |=
            effect->per == 0 && effect->comparator.size_bytes == 0 && measure != NULL && measure->is_standardised;
        if (effect->per == 0 || effect->comparator.size_bytes == 0) continue;
        for (size_t at = 0; at < stored->risks.count; at++) {
            const struct evd_assumed_risk *risk = &stored->risks.items[at];
            if (!evd_text_equal(evd_text_trim(risk->label), effect->label)) continue;
            is_stated = risk->per_1000.size_bytes > 0;
            is_overall = !is_stated && risk->is_overall;
        }
        survey->has_stated_risk |= is_stated;
        survey->has_overall_risk |= is_overall;
        survey->has_median_risk |= !is_stated && !is_overall;
        survey->has_replaced_median |= effect->is_overall_risk && !is_overall;
    }
    if (row->rating == NULL) return; /* an outdated one was made in the same way */
    survey->rated_count++;
    survey->has_comparison |= measure == NULL || measure->has_comparator || measure->kind == EVD_META_R;
    survey->has_statement |=
        row->conclusion != NULL && row->statement.size_bytes > 0 && !row->conclusion->is_by_authors;
    survey->has_size |= row->rating->judgement->size.value != 0 && row->certainty.value != EVD_CERTAINTY_VERY_LOW;
    const int design = row->rating->judgement->design.value;
    if (measure == NULL || measure->has_comparator ||
        (measure->kind == EVD_META_R && design == EVD_GRADE_DESIGN_NON_RANDOMISED))
        survey->has_design[design] = true;
    else
        *(design == EVD_GRADE_DESIGN_NON_RANDOMISED ? &survey->has_low_single_group : &survey->has_high_single_group) =
            true;
    survey->confirmed_count += !evd_uuid_is_nil(row->rating->confirmer);
}

static const char *confirmation(size_t confirmed_count, size_t rated_count, struct evd_arena *arena) {
    if (confirmed_count == 0) return "One author made each rating, and no second author confirmed it.";
    if (confirmed_count == rated_count) return "One author made each rating, and a second author confirmed it.";
    return EVD_META_PRINT(arena, "One author made each rating, and a second author confirmed %zu of the %zu.",
                          confirmed_count, rated_count);
}

static const char *assumed_risks(const struct survey *survey, const char *control, struct evd_arena *arena) {
    const char *overall = EVD_META_PRINT(arena, "the risk in all %ss together", control);
    const char *risks = survey->has_overall_risk ? overall : "assumed risks, whose sources are given with the table";
    if (survey->has_median_risk) risks = EVD_META_PRINT(arena, "the median risk of the %ss", control);
    if (survey->has_median_risk && survey->has_overall_risk)
        risks = EVD_META_PRINT(arena, "%s, or to %s", risks, overall);
    const bool has_both = survey->has_stated_risk && (survey->has_median_risk || survey->has_overall_risk);
    return EVD_META_PRINT(arena, "For absolute effects, we applied the pooled effect to %s%s.", risks,
                          has_both ? ", or to an assumed risk whose source is given with the table" : "");
}

static struct survey survey_of(const struct evd_grade_summary *summary, struct evd_arena *arena) {
    struct survey survey = {.thresholds = ""};
    for (size_t i = 0; i < summary->tables.count; i++) {
        const struct evd_grade_table_view *table = &summary->tables.items[i];
        for (size_t at = 0; at < table->rows.count; at++) {
            add_row(&survey, &table->definition->rows.items[at], &table->rows.items[at]);
            add_threshold(&survey, &table->rows.items[at], arena);
        }
    }
    return survey;
}

static struct evd_sentences methods_of(const struct evd_grade_summary *summary, const struct evd_grade_words *words,
                                       bool has_unknown_design, struct evd_arena *arena) {
    const struct survey survey = survey_of(summary, arena);
    size_t rated_count = survey.rated_count;
    const char *rated = rated_count == survey.row_count
                            ? "each outcome"
                            : EVD_META_PRINT(arena, "%zu of the %zu outcomes", rated_count, survey.row_count);
    bool may_raise = survey.has_design[EVD_GRADE_DESIGN_NON_RANDOMISED] || survey.has_design[EVD_GRADE_DESIGN_ROBINS_I];
    const bool is_only_start = has_unknown_design && !survey.has_design[EVD_GRADE_DESIGN_ROBINS_I] &&
                               !survey.has_high_single_group && !survey.has_low_single_group;
    struct evd_sentences methods = {.arena = arena};
    if (rated_count > 0) {
        EVD_SAY(&methods, "We used GRADE");
        evd_meta_cite_here(EVD_WORK_BIT(GRADE), &methods);
        EVD_APPEND(&methods,
                   " to rate the certainty of the evidence for %s in the summary of findings as high, "
                   "moderate, low or very low. We considered risk of bias, inconsistency, indirectness, "
                   "imprecision and publication bias.",
                   rated);
    }
    evd_meta_add_if(survey.has_design[EVD_GRADE_DESIGN_RANDOMISED],
                    EVD_META_PRINT(arena, "Evidence from randomised %s started at high certainty.",
                                   words->are_experiments ? "experiments" : "trials"),
                    &methods);
    evd_meta_add_if(
        survey.has_design[EVD_GRADE_DESIGN_ROBINS_I],
        "Evidence from non-randomised studies that were judged with ROBINS-I started at high certainty, and could be "
        "rated down by up to three levels for risk of bias.",
        &methods);
    evd_meta_add_if(
        survey.has_design[EVD_GRADE_DESIGN_NON_RANDOMISED],
        EVD_META_PRINT(arena, "Evidence from %s%s started at low certainty.",
                       survey.has_design[EVD_GRADE_DESIGN_ROBINS_I] ? "other " : "",
                       has_unknown_design ? "studies that were not known to be randomised" : "non-randomised studies"),
        &methods);
    evd_meta_add_if(survey.has_high_single_group != survey.has_low_single_group,
                    survey.has_low_single_group ? "Evidence from studies of a single group started at low certainty."
                                                : "Evidence from studies of a single group started at high certainty.",
                    &methods);
    evd_meta_add_if(
        survey.has_high_single_group && survey.has_low_single_group,
        "Evidence from studies of a single group started at high certainty, or at low certainty where a footnote says "
        "so.",
        &methods);
    evd_meta_add_if(may_raise,
                    EVD_META_PRINT(arena,
                                   "%s evidence could be rated up for a large effect, a dose-response gradient, or "
                                   "confounding that would have weakened the result.",
                                   is_only_start ? "Such" : "Non-randomised"),
                    &methods);
    evd_meta_add_if(rated_count > 0, confirmation(survey.confirmed_count, rated_count, arena), &methods);
    evd_meta_add_if(survey.has_size, "We judged the size of effects as trivial, small, moderate or large.", &methods);
    if (survey.has_statement) {
        EVD_SAY(&methods, "Conclusions follow GRADE's informative statements");
        evd_meta_cite_here(EVD_WORK_BIT(GRADE_STATEMENTS), &methods);
        EVD_APPEND(&methods,
                   ": “probably” means moderate certainty, “may” low certainty, and “very uncertain” very low "
                   "certainty%s.",
                   survey.has_comparison ? ", whatever the statistical significance" : "");
    }
    evd_meta_add_if(survey.has_median_risk || survey.has_overall_risk || survey.has_stated_risk,
                    assumed_risks(&survey, words->control, arena), &methods);
    evd_meta_add_if(survey.has_replaced_median,
                    EVD_META_PRINT(arena, "Where that median was 0 or 100%%, we used the risk in all %ss together.",
                                   words->control),
                    &methods);
    evd_meta_add_if(survey.has_number_needed,
                    "The number needed to treat is the inverse of the difference in risk, rounded up.", &methods);
    evd_meta_add_if(survey.thresholds[0] != '\0', thresholds(survey.thresholds, summary->tables.count, arena),
                    &methods);
    evd_meta_add_if(survey.has_converted_smd,
                    "To express a standardised mean difference on a familiar scale, we multiplied it by "
                    "that scale's standard deviation.",
                    &methods);
    return methods;
}

void evd_grade_show_methods(struct evd_grade_summary *summary, const struct evd_grade_words *words,
                            bool has_unknown_design, struct evd_arena *arena) {
    const struct evd_sentences methods = methods_of(summary, words, has_unknown_design, arena);
    summary->methods.items = EVD_NEW_ARRAY(arena, struct evd_text, methods.count + 1);
    for (size_t i = 0; i < methods.count; i++)
        summary->methods.items[summary->methods.count++] = methods.items[i].text;
}

void evd_grade_write_methods(const struct evd_grade_summary *summary, struct evd_builder *builder) {
    if (summary->current_count == 0 || summary->outdated_count > 0)
        evd_builder_gap(builder, EVD_PLACE_FINDINGS, "%s ",
                        summary->outdated_count > 0
                            ? "Confirm the outdated ratings of certainty."
                            : "Rate the certainty of the evidence, or say that it was not assessed.");
    /* The view has the texts but not their citations, which depend only on its tables. */
    const struct evd_grade_words words = evd_grade_words_of(*evd_builder_scope(builder));
    const struct evd_sentences methods = methods_of(summary, &words, false, evd_builder_arena(builder));
    assert(methods.count >= summary->methods.count);
    for (size_t i = 0; i < summary->methods.count; i++) {
        methods.items[i].text = summary->methods.items[i];
        evd_sentence_write(methods.items[i], builder);
        evd_builder_print(builder, ". ");
    }
}
