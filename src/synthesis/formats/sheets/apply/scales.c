/* An outcome's measure: asks about the scale and the baselines of its means, and offers the measures of its counts. */
#include "synthesis/formats/sheets/apply/apply.h"

#include "evidenced/synthesis/domain/analysis/follow_up.h"

#include <math.h>

/* Studies on one scale seldom differ more in their SDs. */
#define WIDEST_SD_RATIO 3

/* The means of the outcomes with one name. */
struct survey {
    const struct evd_imported_outcome *first;
    size_t study_count, last_study;
    double least_sd, greatest_sd;
    struct evd_text unit;                    /* the first that a row names */
    bool lacks_unit;                         /* in some row */
    bool has_units, has_directions, has_smd; /* several; both; an SMD among its estimates */
    bool has_estimates;                      /* odds ratios or risk differences, which decide its measure */
    bool converts_counts;                    /* so its means are SMDs too */
    bool has_baselines, has_final_scores, pools_changes;
    enum evd_benefit_direction better;
    enum evd_effect_measure chosen;
};

static bool has_means(const struct evd_imported_outcome *outcome) {
    return outcome->format >= EVD_REPORTED_AS_MEAN_SD && outcome->format <= EVD_REPORTED_AS_MEAN_CI;
}

static void add_result(struct survey *survey, size_t study, const struct evd_imported_outcome *outcome,
                       const struct evd_imported_result *result) {
    survey->has_smd |= outcome->estimate_type == EVD_EFFECT_SMD && !outcome->is_ratio_of_means;
    survey->has_estimates |= outcome->estimate_type == EVD_EFFECT_OR || outcome->estimate_type == EVD_EFFECT_RD;
    survey->converts_counts |= evd_imported_outcome_converts_counts(outcome);
    if (!has_means(outcome)) return;
    if (survey->first == NULL) {
        survey->first = outcome;
        survey->least_sd = survey->greatest_sd = NAN;
    }
    survey->study_count += survey->study_count == 0 || survey->last_study != study;
    survey->last_study = study;
    const bool is_baseline = evd_time_is_baseline(result->time);
    survey->has_baselines |= is_baseline;
    survey->has_final_scores |= !is_baseline && outcome->score != EVD_SCORE_CHANGE;
    if (survey->unit.size_bytes == 0) survey->unit = outcome->unit;
    survey->lacks_unit |= outcome->unit.size_bytes == 0;
    survey->has_units |= outcome->unit.size_bytes > 0 && !evd_text_equal_ignoring_case(outcome->unit, survey->unit);
    if (survey->better == 0) survey->better = outcome->better;
    survey->has_directions |= outcome->better != 0 && outcome->better != survey->better;
    const struct evd_text *numbers = result->numbers;
    const double sd =
        outcome->format == EVD_REPORTED_AS_MEAN_SD
            ? evd_sheet_double(numbers[EVD_MEASURE_SD])
            : evd_sheet_double(numbers[EVD_MEASURE_SE]) * sqrt(evd_sheet_double(numbers[EVD_MEASURE_PARTICIPANTS]));
    if (!(sd > 0)) return;
    survey->least_sd = fmin(survey->least_sd, sd);
    survey->greatest_sd = fmax(survey->greatest_sd, sd);
}

/* Is a column of the outcome in doubt, with one of these proposals, or with none if they are ""? */
static bool has_doubted_column(const struct evd_imported_review *review, struct evd_text outcome,
                               const char *proposals) {
    for (size_t i = 0; i < review->question_count; i++) {
        const struct evd_imported_question *question = &review->questions[i];
        if (question->is_doubt && question->topic == EVD_IMPORTED_ASKS_COLUMN &&
            (question->proposal.size_bytes == 0 ? *proposals == '\0' : is_listed(question->proposal, proposals)) &&
            (question->outcome.size_bytes == 0 || evd_text_equal_ignoring_case(question->outcome, outcome)))
            return true;
    }
    return false;
}

static bool has_far_sds(const struct survey *survey) {
    return survey->greatest_sd > WIDEST_SD_RATIO * survey->least_sd;
}

/* An empty cell is no second unit, unless the SDs say so. */
static bool has_several_scales(const struct survey *survey) {
    return survey->has_units || survey->has_directions ||
           (survey->unit.size_bytes > 0 && survey->lacks_unit && has_far_sds(survey));
}

/* Mean differences need one unit, so the rows that name none are in that of the others. */
static void complete_unit(const struct survey *survey, struct evd_imported_outcome *outcome) {
    const bool is_one_scale = outcome->measure == 0 ? !has_several_scales(survey) : outcome->measure == EVD_EFFECT_MD;
    if (has_means(outcome) && outcome->unit.size_bytes == 0 && !survey->has_units && is_one_scale)
        outcome->unit = survey->unit;
}

/* 0 until a person answers. */
static enum evd_effect_measure ask_for_measure(struct evd_sheet_reader *reader, const struct survey *survey) {
    static struct evd_imported_option options[] = {OPTION("MD", "One scale: pool mean differences"),
                                                   OPTION("SMD", "Several scales: pool standardised mean differences")};
    const struct evd_text name = survey->first->name, id = evd_sheet_question_id(reader, "scales", name);
    const bool are_several = has_several_scales(survey), are_far_apart = has_far_sds(survey);
    const struct evd_text evidence =
        survey->has_units        ? EVD_TEXT("The rows name different units or scales.")
        : survey->has_directions ? EVD_TEXT("Higher is better in some rows, and lower in others.")
        : survey->unit.size_bytes > 0
            ? evd_text_print(reader->arena, "Some rows name no unit, and the others “" EVD_TEXT_FMT "”.",
                             EVD_TEXT_ARG(survey->unit))
        : are_far_apart
            ? evd_text_print(reader->arena, "No column is read as the unit, and the SDs run from %.3g to %.3g.",
                             survey->least_sd, survey->greatest_sd)
            : EVD_TEXT("No column is read as the unit.");
    const bool proposes_smd =
        are_several || survey->has_smd || has_doubted_column(&reader->review, name, "unit|direction");
    /* Lengths of stay can have such SDs on one scale. */
    const bool is_unclear = !proposes_smd && (are_far_apart || has_doubted_column(&reader->review, name, ""));
    const struct evd_imported_question question = {.id = id,
                                                   DOUBT(options, are_several),
                                                   .outcome = name,
                                                   .proposal = is_unclear ? EVD_TEXT("") : options[proposes_smd].value};
    const struct evd_text answer =
        evd_sheet_askf(reader, question, EVD_TEXT_FMT ": did all studies use one scale? " EVD_TEXT_FMT,
                       EVD_TEXT_ARG(name), EVD_TEXT_ARG(evidence));
    if (answer.size_bytes == 0 || evd_sheet_choice(reader, id).size_bytes == 0) return 0;
    return equals(answer, "MD") ? EVD_EFFECT_MD : EVD_EFFECT_SMD;
}

/* A load plans no analysis, so it is not asked. */
static bool ask_for_changes(struct evd_sheet_reader *reader, const struct survey *survey) {
    static struct evd_imported_option options[] = {OPTION("final", "The final scores: the baselines change no number"),
                                                   OPTION("change", "The changes, calculated from the baselines")};
    const struct evd_text name = survey->first->name, id = evd_sheet_question_id(reader, "baselines", name);
    const bool is_asked = !reader->file->needs_outcome_names;
    if (!is_asked && evd_sheet_choice(reader, id).size_bytes == 0) return false;
    const struct evd_imported_question question = {.id = id, DOUBT(options, 0), .outcome = name};
    const struct evd_text answer = evd_sheet_askf(
        reader, question, EVD_TEXT_FMT " has baselines and final scores. What is pooled?", EVD_TEXT_ARG(name));
    return equals(answer, "change");
}

static void offer_measures(struct evd_sheet_reader *reader, struct evd_imported_outcome *outcome) {
    static struct evd_imported_option options[] = {OPTION("RR", "Risk ratio"), OPTION("OR", "Odds ratio"),
                                                   OPTION("RD", "Risk difference")};
    const struct evd_text id = evd_sheet_question_id(reader, "effect", outcome->name);
    const struct evd_imported_question question = {.id = id, OPTIONS(options), .answer = options[0].value};
    const struct evd_text answer =
        evd_sheet_askf(reader, question, EVD_TEXT_FMT ": as what are its counts pooled?", EVD_TEXT_ARG(outcome->name));
    if (answer.size_bytes > 0 && evd_sheet_choice(reader, id).size_bytes > 0)
        outcome->measure = equals(answer, "OR") ? EVD_EFFECT_OR : equals(answer, "RD") ? EVD_EFFECT_RD : EVD_EFFECT_RR;
}

void evd_sheet_ask_about_scales(struct evd_sheet_reader *reader) {
    struct evd_imported_review *review = &reader->review;
    struct survey *surveys = EVD_NEW_ARRAY(reader->arena, struct survey, review->outcome_count);
    size_t *named = EVD_NEW_ARRAY(reader->arena, size_t, review->outcome_count); /* the first outcome of its name */
    for (size_t at = 0; at < review->outcome_count; at++)
        named[at] = *evd_sheet_position(reader, &reader->positions.outcome_name, &review->outcomes[at].name, 1);
    for (size_t at = 0; at < review->study_count; at++) {
        const struct evd_imported_study *study = &review->studies[at];
        for (size_t i = 0; i < study->result_count && study->arm_count != 1; i++) {
            const size_t outcome = study->results[i].outcome;
            add_result(&surveys[named[outcome]], at, &review->outcomes[outcome], &study->results[i]);
        }
    }
    for (struct survey *survey = surveys; survey < surveys + review->outcome_count; survey++)
        if (survey->converts_counts)
            survey->chosen = EVD_EFFECT_SMD;
        else if (survey->study_count > 1 && survey->first->measure == 0 &&
                 (survey->lacks_unit || survey->has_units || survey->has_directions))
            survey->chosen = ask_for_measure(reader, survey);
    for (struct survey *survey = surveys; survey < surveys + review->outcome_count; survey++)
        if (survey->first != NULL && survey->has_baselines && survey->has_final_scores &&
            !survey->first->pools_ratio_of_means)
            survey->pools_changes = ask_for_changes(reader, survey);
    for (size_t at = 0; at < review->outcome_count; at++) {
        struct evd_imported_outcome *outcome = &review->outcomes[at];
        outcome->pools_changes = surveys[named[at]].pools_changes;
        if (outcome->measure != 0) continue; /* its recipe says how it is pooled */
        if (has_means(outcome))
            outcome->measure = surveys[named[at]].chosen;
        else if (outcome->format == EVD_REPORTED_AS_EVENTS && !surveys[named[at]].has_estimates)
            offer_measures(reader, outcome);
    }
    for (size_t at = 0; at < review->outcome_count; at++)
        complete_unit(&surveys[named[at]], &review->outcomes[at]);
}
