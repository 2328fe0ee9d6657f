#include "evidenced/synthesis/domain/results/result.h"

#include "evidenced/base/array.h"
#include "evidenced/domain/results/dataset.h"
#include "evidenced/domain/studies/chart.h"
#include "evidenced/synthesis/domain/results/effect_measure.h"
#include "synthesis/domain/results/quantile.h"

#include <assert.h>
#include <math.h>
#include <stdlib.h>

/* The reported numbers by measure. A missing one is NaN, for which every comparison is false. */
struct numbers {
    double of[EVD_END_OF_measure];
    double value, n;
    double level; /* of the confidence interval, as a fraction */
    uint64_t entered;
    bool is_ratio;
};

#define NUMBER(name) (numbers->of[EVD_MEASURE_##name])

static const double USUAL_LEVEL = 0.95, LOWEST_LEVEL = 0.5;

static struct evd_text printed(double number, struct evd_arena *arena) {
    return evd_text_print(arena, "%.12g", number);
}

/* Missing values are skipped. */
static bool is_ascending(const double *values, size_t count) {
    double highest = -INFINITY;
    for (size_t i = 0; i < count; i++) {
        if (values[i] < highest) return false;
        if (values[i] > highest) highest = values[i];
    }
    return true;
}

static bool has_interval(const struct numbers *numbers) {
    return !isnan(NUMBER(CI_LOWER)) && !isnan(NUMBER(CI_UPPER));
}

static enum evd_omission_reason check_interval(const struct numbers *numbers) {
    if (numbers->level < LOWEST_LEVEL || numbers->level >= 1) return EVD_OMITTED_OUT_OF_RANGE;
    if (NUMBER(CI_LOWER) >= NUMBER(CI_UPPER) || numbers->value < NUMBER(CI_LOWER) || numbers->value > NUMBER(CI_UPPER))
        return EVD_OMITTED_OUT_OF_ORDER;
    return EVD_NOT_OMITTED;
}

static enum evd_omission_reason check_events(const struct numbers *numbers) {
    if (numbers->n < 1) return EVD_OMITTED_TOO_FEW_PARTICIPANTS;
    if (numbers->n > floor(numbers->n)) return EVD_OMITTED_FRACTIONAL_SIZE; /* exact methods count people */
    if (numbers->value < 0) return EVD_OMITTED_NEGATIVE;
    return numbers->value > numbers->n ? EVD_OMITTED_TOO_MANY_EVENTS : EVD_NOT_OMITTED;
}

static enum evd_omission_reason check_mean(const struct numbers *numbers) {
    double spread = isnan(NUMBER(SD)) ? NUMBER(SE) : NUMBER(SD);
    if (isnan(spread) && !has_interval(numbers)) return EVD_OMITTED_NO_SPREAD;
    if (spread < 0) return EVD_OMITTED_NEGATIVE;
    if (numbers->n < 1) return EVD_OMITTED_TOO_FEW_PARTICIPANTS;
    /* A shared control that was divided may have an SD and one participant. A t interval needs a degree of freedom. */
    return isnan(spread) && numbers->n < 2 ? EVD_OMITTED_INTERVAL_OF_ONE : check_interval(numbers);
}

static enum evd_omission_reason check_median(const struct numbers *numbers) {
    const double ordered[] = {NUMBER(MINIMUM), NUMBER(Q1), numbers->value, NUMBER(Q3), NUMBER(MAXIMUM)};
    return is_ascending(ordered, EVD_COUNT_OF(ordered)) ? EVD_NOT_OMITTED : EVD_OMITTED_OUT_OF_ORDER;
}

static enum evd_omission_reason check_rate(const struct numbers *numbers) {
    if (isnan(NUMBER(PERSON_TIME))) return EVD_OMITTED_NO_PERSON_TIME;
    if (numbers->value < 0) return EVD_OMITTED_NEGATIVE;
    return NUMBER(PERSON_TIME) <= 0 ? EVD_OMITTED_OUT_OF_RANGE : EVD_NOT_OMITTED;
}

static enum evd_omission_reason check_estimate(const struct numbers *numbers) {
    if (isnan(NUMBER(SE)) && !has_interval(numbers)) return EVD_OMITTED_NO_PRECISION;
    if (NUMBER(SE) < 0) return EVD_OMITTED_NEGATIVE;
    if (NUMBER(SE) <= 0) return EVD_OMITTED_ZERO_SE;
    if (numbers->is_ratio && (numbers->value <= 0 || NUMBER(CI_LOWER) <= 0)) return EVD_OMITTED_OUT_OF_RANGE;
    return check_interval(numbers);
}

static enum evd_omission_reason check_correlation(const struct numbers *numbers) {
    return numbers->value < -1 || numbers->value > 1 ? EVD_OMITTED_OUT_OF_RANGE : EVD_NOT_OMITTED;
}

static enum evd_omission_reason check_diagnostic(const struct numbers *numbers) {
    double tp = NUMBER(TRUE_POSITIVES), fp = NUMBER(FALSE_POSITIVES), fn = NUMBER(FALSE_NEGATIVES),
           tn = NUMBER(TRUE_NEGATIVES);
    if (isnan(tp + fp + fn + tn)) return EVD_OMITTED_INCOMPLETE_TABLE;
    if (tp < 0 || fp < 0 || fn < 0 || tn < 0) return EVD_OMITTED_NEGATIVE;
    return tp + fp + fn + tn < 1 ? EVD_OMITTED_TOO_FEW_PARTICIPANTS : EVD_NOT_OMITTED;
}

/* Cochrane Handbook, section 6.5.2.2. A reported SD comes first, then the SE. */
static void derive_sd(struct evd_result *result, const struct numbers *numbers, struct evd_arena *arena) {
    if (!isnan(NUMBER(SD))) {
        result->method = EVD_SPREAD_REPORTED;
        result->spread = evd_result_reported(result, EVD_MEASURE_SD);
        return;
    }
    double se = NUMBER(SE);
    result->method = isnan(se) ? EVD_SPREAD_FROM_T_INTERVAL : EVD_SPREAD_FROM_SE;
    if (isnan(se)) {
        int64_t degrees = numbers->n < INT32_MAX ? (int64_t)numbers->n - 1 : INT32_MAX;
        se = (NUMBER(CI_UPPER) - NUMBER(CI_LOWER)) / (2 * evd_t_critical_value(numbers->level, degrees));
    }
    result->spread = printed(se * sqrt(numbers->n), arena);
}

static bool mentions(struct evd_text text, const char *word) {
    const struct evd_text wanted = evd_text_from(word);
    for (size_t at = 0; at + wanted.size_bytes <= text.size_bytes; at++)
        if (evd_text_equal_ignoring_case((struct evd_text){text.bytes + at, wanted.size_bytes}, wanted)) return true;
    return false;
}

/* A listed outcome's "%" does not say how this paper's −0.08 is meant. "Per 1000" is neither reading. */
static enum evd_omission_reason read_risk_unit(struct evd_result *result, const struct numbers *numbers) {
    const struct evd_text unit = evd_result_reported(result, EVD_MEASURE_SCALE);
    const double entered[] = {numbers->value, NUMBER(CI_LOWER), NUMBER(CI_UPPER), NUMBER(SE)};
    double largest = 0;
    for (size_t i = 0; i < EVD_COUNT_OF(entered); i++)
        if (fabs(entered[i]) > largest) largest = fabs(entered[i]);
    result->is_percent = mentions(unit, "%") || mentions(unit, "percent") || mentions(unit, "per cent");
    if (result->is_percent && largest > 100) return EVD_OMITTED_OUT_OF_RANGE;
    bool is_clear = result->is_percent ? largest > 1 || result->reported->answers[EVD_MEASURE_SCALE] != NULL
                                       : largest <= 1 && !mentions(unit, "00") && !mentions(unit, "‰");
    return is_clear ? EVD_NOT_OMITTED : EVD_OMITTED_UNCLEAR_PERCENT;
}

/* Section 6.3. For a ratio the interval comes first, because papers give its SE on either scale. */
static void derive_effect(struct evd_result *result, const struct numbers *numbers, struct evd_arena *arena) {
    double se = NUMBER(SE);
    result->effect = numbers->is_ratio ? printed(log(numbers->value), arena) : result->value;
    result->method = EVD_SPREAD_REPORTED;
    result->spread = evd_result_reported(result, EVD_MEASURE_SE);
    if (has_interval(numbers) && (numbers->is_ratio || isnan(se))) {
        double width =
            numbers->is_ratio ? log(NUMBER(CI_UPPER) / NUMBER(CI_LOWER)) : NUMBER(CI_UPPER) - NUMBER(CI_LOWER);
        se = width / (2 * evd_normal_critical_value(numbers->level));
        result->method = EVD_SPREAD_FROM_NORMAL_INTERVAL;
        result->spread = printed(se, arena);
    }
    if (result->is_percent) {
        se /= 100;
        result->effect = printed(numbers->value / 100, arena);
        result->spread = printed(se, arena);
    }
    result->variance = printed(se * se, arena);
}

#define PRECISION     (EVD_MEASURES(SE) | EVD_INTERVAL_LIMITS | EVD_MEASURES(CI_LEVEL))
#define TESTS         (EVD_MEASURES(P_VALUE) | EVD_MEASURES(T_VALUE))
#define OF_EVERY_TYPE (EVD_RESULT_DESCRIPTIONS | EVD_MEASURES(PARTICIPANTS))

static const struct {
    const char *name;
    enum evd_measure value;
    uint64_t others; /* the further measures that it reads */
    bool needs_participants;
    enum evd_omission_reason (*check)(const struct numbers *numbers);
} types[] = {
    [EVD_RESULT_DICHOTOMOUS] = {.name = "dichotomous",
                                .value = EVD_MEASURE_EVENTS,
                                .needs_participants = true,
                                .check = check_events},
    [EVD_RESULT_CONTINUOUS] = {.name = "continuous",
                               .value = EVD_MEASURE_MEAN,
                               .others = EVD_MEASURES(SD) | PRECISION | TESTS,
                               .needs_participants = true,
                               .check = check_mean},
    [EVD_RESULT_MEDIAN] = {.name = "median",
                           .value = EVD_MEASURE_MEDIAN,
                           .others = EVD_MEDIAN_SPREADS,
                           .needs_participants = true,
                           .check = check_median},
    [EVD_RESULT_RATE] = {.name = "rate",
                         .value = EVD_MEASURE_EVENT_COUNT,
                         .others = EVD_MEASURES(PERSON_TIME),
                         .check = check_rate},
    [EVD_RESULT_ESTIMATE] = {.name = "estimate",
                             .value = EVD_MEASURE_ESTIMATE,
                             .others = PRECISION | TESTS | EVD_MEASURES(ESTIMATE_TYPE) | EVD_MEASURES(TREATMENT) |
                                       EVD_MEASURES(COMPARATOR) | EVD_MEASURES(ADJUSTED_FOR),
                             .check = check_estimate},
    [EVD_RESULT_PROPORTION] = {.name = "proportion",
                               .value = EVD_MEASURE_CASES,
                               .needs_participants = true,
                               .check = check_events},
    [EVD_RESULT_INCIDENCE] = {.name = "incidence",
                              .value = EVD_MEASURE_CASES,
                              .others = EVD_MEASURES(PERSON_TIME),
                              .check = check_rate},
    [EVD_RESULT_CORRELATION] = {.name = "correlation",
                                .value = EVD_MEASURE_CORRELATION,
                                .needs_participants = true,
                                .check = check_correlation},
    [EVD_RESULT_DIAGNOSTIC] = {.name = "diagnostic", .others = EVD_DIAGNOSTIC_COUNTS, .check = check_diagnostic},
};

const char *evd_result_type_name(enum evd_result_type type) {
    assert((size_t)type < EVD_COUNT_OF(types));
    return types[type].name;
}

/* A point of a series has its own mean and error, whatever is answered beside the series. */
static uint64_t measures_read(const struct evd_result *result) {
    if (result->point_measure != EVD_NONE_OF_measure) return OF_EVERY_TYPE;
    return OF_EVERY_TYPE | EVD_MEASURE_BIT(types[result->type].value) | types[result->type].others;
}

/*
 * A study's own scale may run the other way, so it does not inherit the listed direction. Where the list has no unit,
 * that of a count ("%", "person-years") is not such a scale.
 */
static struct evd_text direction_of(const struct evd_result *result) {
    const struct evd_reported *reported = result->reported;
    const struct evd_text stated = reported->values[EVD_MEASURE_DIRECTION];
    if (stated.size_bytes > 0 || reported->listed == NULL) return stated;
    enum evd_result_type type = evd_result_pooled_type(result);
    bool is_on_scale = type == EVD_RESULT_CONTINUOUS || type == EVD_RESULT_MEDIAN || type == EVD_RESULT_CORRELATION ||
                       reported->listed->unit.size_bytes > 0;
    return is_on_scale && reported->has_own_scale ? EVD_TEXT("") : reported->listed->direction;
}

struct evd_text evd_result_reported(const struct evd_result *result, enum evd_measure measure) {
    assert(measure != EVD_NONE_OF_measure && measure < EVD_END_OF_measure);
    if (measure == types[result->type].value) return result->value;
    if (measure == result->point_measure) return result->point_error;
    if (measure == EVD_MEASURE_DIRECTION) return direction_of(result);
    return evd_measure_is_in(measure, measures_read(result)) ? result->reported->values[measure] : EVD_TEXT("");
}

uint64_t evd_result_from_figures(const struct evd_result *result) {
    uint64_t measures = 0;
    for (enum evd_measure measure = EVD_NONE_OF_measure + 1; measure < EVD_END_OF_measure; measure++) {
        bool is_error = measure == result->point_measure, is_own = is_error || measure == types[result->type].value;
        const struct evd_dataset_answer *answer = is_own ? result->answer : result->reported->answers[measure];
        if (answer == NULL || !evd_quotes_have_figure(EVD_QUOTES(answer->revision->quotes))) continue;
        struct evd_answer_number number = {.text = evd_result_reported(result, measure), .is_error = is_error};
        if (is_own) number.time = result->point_time;
        if (evd_quotes_read_figures(EVD_QUOTES(answer->revision->quotes), number).is_marked)
            measures |= EVD_MEASURE_BIT(measure);
    }
    return measures;
}

const struct evd_meta_measure_info *evd_result_estimated_measure(const struct evd_result *result) {
    return evd_meta_measure_of_estimate(evd_result_reported(result, EVD_MEASURE_ESTIMATE_TYPE));
}

bool evd_result_is_ratio(const struct evd_result *result) {
    const struct evd_meta_measure_info *measure = evd_result_estimated_measure(result);
    return measure != NULL && measure->is_ratio;
}

enum evd_result_type evd_result_pooled_type(const struct evd_result *result) {
    const struct evd_meta_measure_info *measure = evd_result_estimated_measure(result);
    return measure != NULL ? measure->source : result->type;
}

struct evd_text evd_result_effect_unit(const struct evd_result *result) {
    const struct evd_meta_measure_info *measure = evd_result_estimated_measure(result);
    bool has_unit = result->type == EVD_RESULT_CONTINUOUS || result->type == EVD_RESULT_INCIDENCE ||
                    (measure != NULL && measure->has_unit);
    return has_unit ? evd_result_reported(result, EVD_MEASURE_SCALE) : EVD_TEXT("");
}

double evd_result_number(struct evd_text text, struct evd_arena *scratch) {
    return text.size_bytes == 0 ? NAN : strtod(evd_text_copy(scratch, text).bytes, NULL);
}

static struct numbers numbers_of(const struct evd_result *result, struct evd_arena *arena) {
    struct numbers numbers = {.is_ratio = evd_result_is_ratio(result)};
    for (enum evd_measure measure = EVD_MEASURE_ARM; measure < EVD_END_OF_measure; measure++) {
        struct evd_text text = evd_result_reported(result, measure);
        bool is_number = text.size_bytes > 0 && evd_measure_allows(measure, EVD_QUESTION_INTEGER);
        numbers.of[measure] = is_number ? evd_result_number(text, arena) : NAN;
        if (is_number) numbers.entered |= EVD_MEASURE_BIT(measure);
    }
    numbers.value = numbers.of[types[result->type].value];
    numbers.n = numbers.of[EVD_MEASURE_PARTICIPANTS];
    numbers.level = isnan(numbers.of[EVD_MEASURE_CI_LEVEL]) ? USUAL_LEVEL : numbers.of[EVD_MEASURE_CI_LEVEL] / 100;
    return numbers;
}

static enum evd_omission_reason check(const struct evd_result *result, const struct numbers *numbers) {
    /* Each question for events is a result of its own, and an SE beside an SD is not used. */
    uint64_t may_repeat = EVD_MEASURES(EVENTS) | (isnan(NUMBER(SD)) ? 0 : EVD_MEASURES(SE));
    if (types[result->type].needs_participants && isnan(numbers->n)) return EVD_OMITTED_NO_PARTICIPANTS;
    if ((result->reported->repeated & measures_read(result) & ~may_repeat) != 0) return EVD_OMITTED_REPEATED;
    if ((result->reported->not_reported & numbers->entered) != 0) return EVD_OMITTED_CONTRADICTORY;
    if (result->type == EVD_RESULT_ESTIMATE && evd_result_reported(result, EVD_MEASURE_ESTIMATE_TYPE).size_bytes == 0)
        return EVD_OMITTED_NO_ESTIMATE_TYPE;
    enum evd_omission_reason reason = types[result->type].check(numbers);
    return reason == EVD_NOT_OMITTED && numbers->n < 1 ? EVD_OMITTED_TOO_FEW_PARTICIPANTS : reason;
}

/* The measures whose absence gives this reason. */
static uint64_t missing_measures(enum evd_omission_reason reason) {
    if (reason == EVD_OMITTED_NO_PARTICIPANTS) return EVD_MEASURES(PARTICIPANTS);
    if (reason == EVD_OMITTED_NO_SPREAD || reason == EVD_OMITTED_NO_PRECISION) return EVD_MEASURES(SD) | PRECISION;
    if (reason == EVD_OMITTED_NO_PERSON_TIME) return EVD_MEASURES(PERSON_TIME);
    return reason == EVD_OMITTED_INCOMPLETE_TABLE ? EVD_DIAGNOSTIC_COUNTS : 0;
}

enum evd_omission_reason evd_result_derive(struct evd_result *result, struct evd_arena *arena) {
    assert(result->reported != NULL);
    const struct numbers numbers = numbers_of(result, arena);
    enum evd_omission_reason reason = check(result, &numbers);
    if ((result->reported->not_reported & missing_measures(reason)) != 0) return EVD_OMITTED_NOT_REPORTED;
    const struct evd_meta_measure_info *measure = evd_result_estimated_measure(result);
    if (reason == EVD_NOT_OMITTED && measure != NULL && measure->may_be_percent)
        reason = read_risk_unit(result, &numbers);
    if (reason != EVD_NOT_OMITTED) return reason;
    if (result->type == EVD_RESULT_CONTINUOUS) derive_sd(result, &numbers, arena);
    if (result->type == EVD_RESULT_ESTIMATE) derive_effect(result, &numbers, arena);
    return EVD_NOT_OMITTED;
}
