/* An effect estimate: its type, and whether the sheet has it as a logarithm. */
#include "evidenced/base/array.h"
#include "evidenced/synthesis/domain/results/effect_measure.h"
#include "evidenced/synthesis/domain/results/hints.h"
#include "synthesis/formats/sheets/apply/apply.h"

#include <math.h>

static bool is_ratio(struct evd_scale scale) {
    return scale.is_ratio_of_means || evd_effect_measure_is_ratio(scale.measure);
}

/* What the recipe says of all rows. */
static struct evd_scale stated_scale(const struct evd_sheet_block *block) {
    const struct evd_recipe_part *part = evd_recipe_part_of(block->slots[0]->of[EVD_HOLDS_MEASURE], EVD_PART_TEXT);
    return part == NULL ? ((struct evd_scale){0}) : evd_scale_named(part->text);
}

/* Does the block's recipe say that all its ratios are logarithms, whatever their measure? */
static bool says_log(const struct evd_sheet_block *block) {
    const struct evd_recipe_source source = block->slots[0]->of[EVD_HOLDS_MEASURE];
    for (size_t i = 0; i < source.count; i++)
        if (source.parts[i].kind == EVD_PART_TEXT && equals(source.parts[i].text, "log")) return true;
    return false;
}

bool evd_sheet_states_measure(const struct evd_sheet_block *block) {
    return stated_scale(block).measure != 0;
}

static struct evd_text ask(struct evd_sheet_reader *reader, const char *topic, struct evd_text outcome,
                           const char *wording, const struct evd_sheet_column *column,
                           struct evd_imported_question question) {
    question.id = evd_sheet_question_id(reader, topic, outcome);
    return evd_sheet_askf(reader, question, EVD_TEXT_FMT ": %s the column “" EVD_TEXT_FMT "” hold?",
                          EVD_TEXT_ARG(outcome), wording, EVD_TEXT_ARG(column->name));
}

static bool is_of_means(struct evd_sheet_reader *reader, const struct evd_sheet_block *block, struct evd_text outcome) {
    static struct evd_imported_option options[] = {OPTION("risks", "Ratios of risks"),
                                                   OPTION("means", "Ratios of means (response ratios)")};
    if ((evd_sheet_marks(block, 0, EVD_HOLDS_MEASURE) & EVD_PART_MAYBE_OF_MEANS) == 0 ||
        !reader->file->takes_ratios_of_means)
        return false;
    const struct evd_imported_question question = {.options = options,
                                                   .option_count = EVD_COUNT_OF(options),
                                                   .answer = options[0].value,
                                                   .is_doubt = true,
                                                   .outcome = outcome};
    return equals(ask(reader, "ratio", outcome, "which ratios does", block->columns[0][EVD_HOLDS_ESTIMATE], question),
                  "means");
}

/* The measure is 0 while a question is open. */
static struct evd_scale find_scale(struct evd_sheet_reader *reader, const struct evd_sheet_place *place,
                                   const struct evd_sheet_block *block, bool has_limits, struct evd_text outcome) {
    static struct evd_imported_option measures[] = {
        OPTION("MD", "Mean differences"),
        OPTION("SMD", "Standardised mean differences"),
        OPTION("RD", "Risk differences"),
        OPTION("OR", "Odds ratios"),
        OPTION("RR", "Risk ratios"),
        OPTION("HR", "Hazard ratios"),
        OPTION("IRR", "Rate ratios"),
        OPTION("logOR", "Logarithms of odds ratios"),
        OPTION("logRR", "Logarithms of risk ratios"),
        OPTION("logHR", "Logarithms of hazard ratios"),
        OPTION("logIRR", "Logarithms of rate ratios"),
        OPTION("ZCOR", "Correlations as Fisher’s z"),
        OPTION("ROM", "Ratios of means"),
        OPTION("logROM", "Logarithms of ratios of means (response ratios)")};
    enum { OF_MEANS = 2 };
    static struct evd_imported_option scales[] = {OPTION("ratio", "The ratios themselves"),
                                                  OPTION("log", "Their natural logarithms")};
    const struct evd_sheet_column *column = block->columns[0][EVD_HOLDS_ESTIMATE];
    const struct evd_scale stated = stated_scale(block);
    const struct evd_text named = evd_sheet_first_text(place, block->slots[0]->of[EVD_HOLDS_MEASURE]);
    struct evd_scale scale = evd_scale_named(named);
    const bool is_unknown = scale.measure == 0 ? named.size_bytes > 0 && !(scale.is_log && says_log(block))
                                               : scale.is_ratio_of_means && !reader->file->takes_ratios_of_means;
    if (is_unknown) {
        evd_sheet_reject(reader, place, block->columns[0][EVD_HOLDS_MEASURE],
                         "is none of OR, RR, HR, IRR, RD, MD and SMD");
        return (struct evd_scale){0};
    }
    if (scale.measure == EVD_EFFECT_RR && is_of_means(reader, block, outcome))
        scale = evd_scale_named(scale.is_log ? EVD_TEXT("logROM") : EVD_TEXT("ROM"));
    if (scale.measure == 0) {
        struct evd_imported_question question = {OPTIONS(measures)};
        if (!reader->file->takes_ratios_of_means) question.option_count -= OF_MEANS;
        scale = evd_scale_named(ask(reader, "measure", outcome, "what does", column, question));
    } else if (is_ratio(scale) && !scale.is_log && !says_log(block) &&
               ((evd_sheet_marks(block, 0, EVD_HOLDS_ESTIMATE) & EVD_PART_MAYBE_LOG) != 0 ||
                (stated.measure == 0 && !has_limits))) {
        const struct evd_text answer =
            ask(reader, "scale", outcome, "what does", column, (struct evd_imported_question){OPTIONS(scales)});
        scale.is_log = equals(answer, "log");
        return answer.size_bytes > 0 ? scale : (struct evd_scale){0};
    }
    scale.is_log |= says_log(block) && is_ratio(scale);
    return scale;
}

static bool disagrees(const struct evd_sheet_reader *reader, const struct evd_sheet_place *place,
                      const struct evd_sheet_block *block, const struct evd_sheet_result arms[2]) {
    const struct evd_sheet_cell cell =
        evd_sheet_cell_parse(evd_sheet_text(place->row, block->columns[0][EVD_HOLDS_ESTIMATE]));
    struct evd_scale scale = evd_scale_named(evd_sheet_first_text(place, block->slots[0]->of[EVD_HOLDS_MEASURE]));
    struct evd_sheet_arm_numbers numbers[2];
    if (cell.shape <= EVD_SHAPE_TEXT || (evd_sheet_marks(block, 0, EVD_HOLDS_ESTIMATE) & EVD_PART_MAYBE_LOG) != 0)
        return false;
    scale.is_log |= says_log(block);
    for (size_t i = 0; i < 2; i++) {
        const struct evd_text *of = arms[i].result.numbers;
        numbers[i] = (struct evd_sheet_arm_numbers){.events = evd_sheet_double(of[EVD_MEASURE_EVENTS]),
                                                    .mean = evd_sheet_double(of[EVD_MEASURE_MEAN]),
                                                    .sd = evd_sheet_double(of[EVD_MEASURE_SD]),
                                                    .size = evd_sheet_double(of[EVD_MEASURE_PARTICIPANTS])};
    }
    return evd_sheet_estimate_excess(scale, evd_sheet_double(evd_sheet_plain_number(reader, cell.numbers[0])),
                                     numbers) > 0;
}

/* `what` follows the row's label. */
static bool ask_for_estimate(struct evd_sheet_reader *reader, const struct evd_sheet_place *place,
                             struct evd_text outcome, bool is_needed, const char *what) {
    static struct evd_imported_option options[] = {OPTION("arms", "The arms’ numbers"),
                                                   OPTION("estimates", "The estimates")};
    const struct evd_text id = evd_sheet_question_id(reader, "both", outcome), *asked = evd_sheet_asked(reader, id);
    if (asked != NULL) return equals(*asked, "estimates");
    if (!is_needed && evd_sheet_choice(reader, id).size_bytes == 0) return false;
    const struct evd_imported_question question = {.id = id, DOUBT(options, 0), .outcome = outcome};
    const struct evd_text answer = evd_sheet_ask_at(reader, place->sheet, place->row, NULL, question,
                                                    ": " EVD_TEXT_FMT " has %s. Which are pooled where a row has both?",
                                                    EVD_TEXT_ARG(place->label), what);
    return equals(answer, "estimates");
}

bool evd_sheet_prefers_estimate(struct evd_sheet_reader *reader, const struct evd_sheet_place *place,
                                const struct evd_sheet_block *block, const struct evd_sheet_result arms[2]) {
    if (evd_sheet_cell_is_missing(evd_sheet_text(place->row, block->columns[0][EVD_HOLDS_ESTIMATE]))) return false;
    const bool differs = disagrees(reader, place, block, arms);
    /* Without its measure, nothing shows that a person's estimate follows from the arms. */
    const bool is_unchecked =

        evd_scale_named(evd_sheet_first_text(place, block->slots[0]->of[EVD_HOLDS_MEASURE])).measure == 0;
    return ask_for_estimate(reader, place, arms->outcome.name, differs || is_unchecked,
                            differs ? "both arms’ numbers and an estimate that does not follow from them"
                                    : "both arms’ numbers and an estimate");
}

bool evd_sheet_prefers_estimate_to_group(struct evd_sheet_reader *reader, const struct evd_sheet_place *place,
                                         const struct evd_sheet_numbers *numbers, struct evd_text outcome) {
    return place->arm.size_bytes == 0 && numbers->of[EVD_HOLDS_ESTIMATE].size_bytes > 0 &&
           ask_for_estimate(reader, place, outcome, true, "one group’s numbers and an estimate");
}

/* Papers give a ratio's SE on either scale. Empty while the question is open. */
static struct evd_text se_of_logarithm(struct evd_sheet_reader *reader, const struct evd_sheet_column *column,
                                       struct evd_text outcome, struct evd_text estimate, struct evd_text se) {
    static struct evd_imported_option options[] = {OPTION("log", "That of the ratio’s logarithm"),
                                                   OPTION("ratio", "That of the ratio itself")};
    const struct evd_text answer = ask(reader, "error", outcome, "which standard error does", column,
                                       (struct evd_imported_question){OPTIONS(options)});
    if (answer.size_bytes == 0) return answer;
    return equals(answer, "log") ? se : evd_sheet_print(reader, evd_sheet_double(se) / evd_sheet_double(estimate));
}

/* The variance of z is 1 / (n - 3). */
static void take_correlation(const struct evd_sheet_reader *reader, struct evd_sheet_result *result) {
    struct evd_text *numbers = result->result.numbers;
    const double z = evd_sheet_double(numbers[EVD_MEASURE_ESTIMATE]), se = evd_sheet_double(numbers[EVD_MEASURE_SE]);
    const struct evd_text size = numbers[EVD_MEASURE_PARTICIPANTS];
    memset(result->result.numbers, 0, sizeof result->result.numbers);
    result->outcome.format = EVD_REPORTED_AS_CORRELATION;
    numbers[EVD_MEASURE_CORRELATION] = evd_sheet_print(reader, tanh(z));
    numbers[EVD_MEASURE_PARTICIPANTS] = size.size_bytes > 0 ? size : evd_sheet_print(reader, round(1 / (se * se)) + 3);
}

/* Beside a logarithm and its SE, sheets give the limits on either scale, so the SE is used. */
static bool take_logarithms(struct evd_sheet_reader *reader, const struct evd_sheet_place *place,
                            const struct evd_sheet_column *column, struct evd_text *numbers) {
    static const enum evd_measure logged[] = {EVD_MEASURE_ESTIMATE, EVD_MEASURE_CI_LOWER, EVD_MEASURE_CI_UPPER};
    if (numbers[EVD_MEASURE_SE].size_bytes > 0)
        numbers[EVD_MEASURE_CI_LOWER] = numbers[EVD_MEASURE_CI_UPPER] = EVD_TEXT("");
    for (size_t i = 0; i < EVD_COUNT_OF(logged); i++) {
        if (numbers[logged[i]].size_bytes == 0) continue;
        const double ratio = exp(evd_sheet_double(numbers[logged[i]]));
        numbers[logged[i]] = evd_sheet_print(reader, ratio);
        if (ratio > 0 && numbers[logged[i]].size_bytes > 0) continue;
        evd_sheet_reject(reader, place, column, "is too large or too small for the logarithm of a ratio");
        return false;
    }
    return true;
}

static bool has_equal_arms(struct evd_sheet_reader *reader, struct evd_text outcome) {
    static struct evd_imported_option options[] = {OPTION("none", "No: these SMDs cannot be pooled"),
                                                   OPTION("equal", "Yes: take each arm as half of them")};
    const struct evd_imported_question question = {
        .id = evd_sheet_question_id(reader, "sizes", outcome), DOUBT(options, 0), .outcome = outcome};
    const struct evd_text answer = evd_sheet_askf(
        reader, question,
        EVD_TEXT_FMT
        ": the SMDs have no standard error. Can it be calculated from all participants, as two arms of equal size?",
        EVD_TEXT_ARG(outcome));
    return equals(answer, "equal");
}

/* Empty if the recipe has a column of spreads or limits, or the sizes of the two arms are not known. */
static struct evd_text se_of_sizes(struct evd_sheet_reader *reader, const struct evd_sheet_place *place,
                                   const struct evd_sheet_block *block, const struct evd_sheet_result *result) {
    const double smd = evd_sheet_double(result->result.numbers[EVD_MEASURE_ESTIMATE]),
                 all = evd_sheet_double(result->result.numbers[EVD_MEASURE_PARTICIPANTS]);
    double inverses = 0, sum = 0;
    size_t count = 0;
    for (int role = EVD_HOLDS_SE; role <= EVD_HOLDS_INTERVAL; role++)
        if (block->columns[0][role] != NULL) return EVD_TEXT("");
    for (size_t group = 1; group <= block->group_count; group++) {
        const struct evd_sheet_column *column = block->columns[group][EVD_HOLDS_PARTICIPANTS];
        if (column == NULL) continue;
        const double size = evd_sheet_double(evd_sheet_plain_number(reader, evd_sheet_text(place->row, column)));
        inverses += size > 1 ? 1 / size : NAN;
        sum += size;
        count++;
    }
    if (count == 0 && all > 2 && has_equal_arms(reader, result->outcome.name))
        return evd_sheet_print(reader, sqrt(4 / all + smd * smd / (2 * all)));
    return count == 2 ? evd_sheet_print(reader, sqrt(inverses + smd * smd / (2 * sum))) : EVD_TEXT("");
}

bool evd_sheet_read_estimate(struct evd_sheet_reader *reader, const struct evd_sheet_place *place,
                             const struct evd_sheet_block *block, const struct evd_sheet_numbers *numbers,
                             struct evd_sheet_result *result) {
    const struct evd_sheet_column *const *columns = block->columns[0];
    const struct evd_sheet_column *column = columns[EVD_HOLDS_ESTIMATE];
    struct evd_text *taken = result->result.numbers;
    bool has_limits = numbers->of[EVD_HOLDS_LOWER].size_bytes > 0 && numbers->of[EVD_HOLDS_UPPER].size_bytes > 0;
    const struct evd_scale scale = find_scale(reader, place, block, has_limits, result->outcome.name);
    if (scale.measure == 0) return false;
    taken[EVD_MEASURE_ESTIMATE] = numbers->of[EVD_HOLDS_ESTIMATE];
    taken[EVD_MEASURE_CI_LOWER] = numbers->of[EVD_HOLDS_LOWER];
    taken[EVD_MEASURE_CI_UPPER] = numbers->of[EVD_HOLDS_UPPER];
    taken[EVD_MEASURE_PARTICIPANTS] = numbers->of[EVD_HOLDS_PARTICIPANTS];
    taken[EVD_MEASURE_SE] = numbers->of[EVD_HOLDS_SE].size_bytes > 0
                                ? numbers->of[EVD_HOLDS_SE]
                                : evd_sheet_print(reader, sqrt(evd_sheet_double(numbers->of[EVD_HOLDS_VARIANCE])));
    if (scale.measure == EVD_EFFECT_CORRELATION) {
        take_correlation(reader, result);
        return true;
    }
    result->outcome.format = EVD_REPORTED_AS_ESTIMATE;
    result->outcome.estimate_type = scale.measure;
    result->outcome.is_ratio_of_means = scale.is_ratio_of_means;
    if (scale.measure == EVD_EFFECT_SMD && !is_ratio(scale) && !has_limits && taken[EVD_MEASURE_SE].size_bytes == 0 &&
        column->shape == EVD_SHAPE_NUMBER)
        taken[EVD_MEASURE_SE] = se_of_sizes(reader, place, block, result);
    if (!is_ratio(scale)) return true;
    if (scale.is_log) return take_logarithms(reader, place, column, taken);
    if (evd_sheet_double(taken[EVD_MEASURE_ESTIMATE]) <= 0 || begins(taken[EVD_MEASURE_CI_LOWER], "-")) {
        evd_sheet_reject(reader, place, column,
                         "cannot be a ratio with these limits. If it is a logarithm, choose a measure such as logOR");
        return false;
    }
    if (has_limits) taken[EVD_MEASURE_SE] = EVD_TEXT("");
    if (taken[EVD_MEASURE_SE].size_bytes == 0) return true;
    const enum evd_column_role error = columns[EVD_HOLDS_SE] != NULL         ? EVD_HOLDS_SE
                                       : columns[EVD_HOLDS_VARIANCE] != NULL ? EVD_HOLDS_VARIANCE
                                                                             : EVD_HOLDS_ESTIMATE;
    if ((evd_sheet_marks(block, 0, error) & EVD_PART_OF_LOG) != 0) return true;
    taken[EVD_MEASURE_SE] = se_of_logarithm(reader, columns[error], result->outcome.name, taken[EVD_MEASURE_ESTIMATE],
                                            taken[EVD_MEASURE_SE]);
    return taken[EVD_MEASURE_SE].size_bytes > 0;
}

static bool has_ratios(const struct evd_imported_outcome *outcome) {
    return outcome->format == EVD_REPORTED_AS_ESTIMATE &&
           (outcome->is_ratio_of_means || evd_effect_measure_is_ratio(outcome->estimate_type));
}

bool evd_sheet_is_reference_category(const struct evd_sheet_result *result) {
    static const enum evd_measure limits[] = {EVD_MEASURE_CI_LOWER, EVD_MEASURE_CI_UPPER};
    const struct evd_text *numbers = result->result.numbers;
    for (size_t i = 0; i < EVD_COUNT_OF(limits); i++)
        if (numbers[limits[i]].size_bytes > 0 && evd_sheet_double(numbers[limits[i]]) != 1) return false;
    return has_ratios(&result->outcome) && evd_sheet_double(numbers[EVD_MEASURE_ESTIMATE]) == 1 &&
           !(evd_sheet_double(numbers[EVD_MEASURE_SE]) > 0);
}

/* The intervals of one outcome. */
struct intervals {
    size_t count, off_centre;
    const struct evd_imported_study *example;
};

static void ask_about_intervals(struct evd_sheet_reader *reader, struct evd_text outcome,
                                const struct intervals *found) {
    static struct evd_imported_option options[] = {OPTION("right", "They are the limits of these estimates")};
    const struct evd_imported_question question = {
        .id = evd_sheet_question_id(reader, "intervals", outcome), DOUBT(options, 0), .outcome = outcome};
    (void)evd_sheet_askf(reader, question,
                         EVD_TEXT_FMT
                         ": %zu of %zu estimates are far from the middle of their interval, as in " EVD_TEXT_FMT
                         ". If the limits are another estimate’s, such as the crude one’s, correct the columns.",
                         EVD_TEXT_ARG(outcome), found->off_centre, found->count, EVD_TEXT_ARG(found->example->label));
}

/* Single slips are left to the checks. */
void evd_sheet_doubt_intervals(struct evd_sheet_reader *reader) {
    const struct evd_imported_review *review = &reader->review;
    struct intervals *all = EVD_NEW_ARRAY(reader->arena, struct intervals, review->outcome_count);
    for (size_t at = 0; at < review->study_count; at++)
        for (size_t i = 0; i < review->studies[at].result_count; i++) {
            const struct evd_imported_result *result = &review->studies[at].results[i];
            const struct evd_imported_outcome *outcome = &review->outcomes[result->outcome];
            const struct evd_text lower = result->numbers[EVD_MEASURE_CI_LOWER],
                                  upper = result->numbers[EVD_MEASURE_CI_UPPER];
            if (outcome->format != EVD_REPORTED_AS_ESTIMATE || lower.size_bytes == 0 || upper.size_bytes == 0) continue;
            const struct evd_arena_mark mark = evd_arena_mark(reader->arena);
            struct intervals *own = &all[result->outcome];
            const bool is_off = evd_interval_is_off_centre(result->numbers[EVD_MEASURE_ESTIMATE], lower, upper,
                                                           has_ratios(outcome), reader->arena);
            evd_arena_rewind(reader->arena, mark);
            own->count++;
            if (is_off && own->off_centre++ == 0) own->example = &review->studies[at];
        }
    for (size_t at = 0; at < review->outcome_count; at++)
        if (all[at].off_centre > 1 && 2 * all[at].off_centre > all[at].count)
            ask_about_intervals(reader, review->outcomes[at].name, &all[at]);
}
