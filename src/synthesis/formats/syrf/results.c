/*
 * A series is the rows of one outcome in one experiment. Several series of a study may have one outcome of the review,
 * so each gets an effect number, by which an arm's result finds its comparator's.
 */
#include "synthesis/formats/syrf/syrf.h"

#include "evidenced/domain/studies/origin.h"
#include "evidenced/synthesis/domain/analysis/follow_up.h"

#include <assert.h>
#include <math.h>

/*
 * Every study's result gets this one time, so that an analysis also takes studies that are loaded later. The time's
 * number stays as a description.
 */
#define LAST_TIME "Last time point"

enum { SHOWN_BYTES = 40 };

/* The review's outcome: by the grouping, or else by the label. */
static struct evd_text outcome_name(const struct evd_syrf *syrf, const struct evd_syrf_row *row) {
    struct evd_text name = evd_sheet_name(&syrf->reader, row->cells[syrf->grouping]);
    if (name.size_bytes == 0) name = evd_syrf_label(syrf, row, EVD_SYRF_OUTCOME_LABEL);
    return name.size_bytes > 0 ? name : EVD_TEXT(EVD_UNNAMED_OUTCOME);
}

/* Usable rows. */

static struct evd_text describe_cell(const struct evd_syrf *syrf, const struct evd_syrf_row *row,
                                     enum evd_syrf_field field, const char *fault) {
    const struct evd_text heading = syrf->header->names[syrf->columns[field]], text = evd_syrf_cell(syrf, row, field);
    if (text.size_bytes == 0)
        return evd_text_print(syrf->reader.arena, "It has no " EVD_TEXT_FMT ".", EVD_TEXT_ARG(heading));
    return evd_text_print(syrf->reader.arena, "Its " EVD_TEXT_FMT " “" EVD_TEXT_FMT "” is %s.", EVD_TEXT_ARG(heading),
                          EVD_TEXT_ARG(evd_text_cut(text, SHOWN_BYTES)), fault);
}

/* Why it gives no result. Empty if it does. */
static struct evd_text fault_of(const struct evd_syrf *syrf, const struct evd_syrf_row *row) {
    static const enum evd_syrf_field optional[] = {EVD_SYRF_TIME, EVD_SYRF_ANIMALS, EVD_SYRF_ERROR};
    if (!is_listed(evd_syrf_cell(syrf, row, EVD_SYRF_AVERAGE_TYPE), "mean|median"))
        return describe_cell(syrf, row, EVD_SYRF_AVERAGE_TYPE, "neither a mean nor a median");
    if (evd_syrf_number(syrf, row, EVD_SYRF_AVERAGE).size_bytes == 0)
        return describe_cell(syrf, row, EVD_SYRF_AVERAGE, "not read as a number");
    for (size_t i = 0; i < EVD_COUNT_OF(optional); i++) {
        const struct evd_text text = evd_syrf_cell(syrf, row, optional[i]);
        if (text.size_bytes > 0 && !evd_syrf_is_missing_code(text) &&
            evd_syrf_number(syrf, row, optional[i]).size_bytes == 0)
            return describe_cell(syrf, row, optional[i], "not read as a number");
    }
    return EVD_TEXT("");
}

static void leave_out(struct evd_syrf *syrf, struct evd_imported_study *study, const struct evd_syrf_row *row,
                      struct evd_text reason) {
    evd_syrf_omit_row(syrf, row, reason);
    *EVD_SHEET_APPEND(&syrf->reader, study->unread_outcomes, study->unread_outcome_count) = outcome_name(syrf, row);
}

static bool have_same_numbers(const struct evd_syrf *syrf, struct evd_syrf_rows rows) {
    for (size_t i = 1; i < rows.count; i++)
        if (!evd_text_equal(evd_syrf_cell(syrf, rows.items[i], EVD_SYRF_AVERAGE),
                            evd_syrf_cell(syrf, rows.items[0], EVD_SYRF_AVERAGE)) ||
            !evd_text_equal(evd_syrf_cell(syrf, rows.items[i], EVD_SYRF_ERROR),
                            evd_syrf_cell(syrf, rows.items[0], EVD_SYRF_ERROR)))
            return false;
    return true;
}

void evd_syrf_keep_usable_rows(struct evd_syrf *syrf, size_t at) {
    struct evd_imported_study *study = &syrf->reader.review.studies[at];
    struct evd_syrf_rows *rows = &syrf->studies.items[at], usable = {rows->items, 0};
    for (size_t i = 0; i < rows->count; i++) {
        struct evd_syrf_row *row = rows->items[i];
        const struct evd_text fault = fault_of(syrf, row), time = evd_syrf_number(syrf, row, EVD_SYRF_TIME);
        row->time =
            time.size_bytes == 0 ? EVD_TEXT("0") : evd_text_print(syrf->reader.arena, "%.15g", evd_sheet_double(time));
        if (fault.size_bytes > 0)
            leave_out(syrf, study, row, fault);
        else
            usable.items[usable.count++] = row;
    }
    const struct evd_syrf_groups repeats =
        EVD_SYRF_GROUP(syrf, usable, EVD_SYRF_EXPERIMENT, EVD_SYRF_OUTCOME, EVD_SYRF_COHORT, EVD_SYRF_TIME);
    rows->count = 0;
    for (size_t i = 0; i < repeats.count; i++) {
        const struct evd_syrf_rows same = repeats.items[i];
        const bool agree = have_same_numbers(syrf, same);
        if (agree) rows->items[rows->count++] = same.items[0];
        for (size_t each = agree; each < same.count; each++)
            if (agree)
                evd_syrf_omit_row(syrf, same.items[each], EVD_TEXT("It repeats an earlier row."));
            else
                leave_out(syrf, study, same.items[each],
                          EVD_TEXT("Another row has other numbers for the same cohort, outcome and time."));
    }
}

/* Times. */

static struct evd_syrf_groups series_of(struct evd_syrf *syrf, size_t study) {
    return EVD_SYRF_GROUP(syrf, syrf->studies.items[study], EVD_SYRF_EXPERIMENT, EVD_SYRF_OUTCOME);
}

static bool has_several_times(struct evd_syrf_rows series) {
    for (size_t i = 1; i < series.count; i++)
        if (!evd_text_equal(series.items[i]->time, series.items[0]->time)) return true;
    return false;
}

void evd_syrf_ask_about_times(struct evd_syrf *syrf) {
    static struct evd_imported_option options[] = {OPTION("last", "The last that each cohort shares with its control"),
                                                   OPTION("all", "All, as correlated results")};
    struct evd_imported_question question = {.id = EVD_TEXT("times"), DOUBT(options, 0), .proposal = options[0].value};
    question.is_doubt = false;
    for (size_t at = 0; at < syrf->studies.count && !question.is_doubt; at++) {
        const struct evd_syrf_groups series = series_of(syrf, at);
        for (size_t i = 0; i < series.count; i++)
            question.is_doubt |= has_several_times(series.items[i]);
    }
    syrf->takes_all_times =
        equals(evd_sheet_askf(&syrf->reader, question, "Which time points are pooled? All are imported."), "all");
    syrf->reader.review.syrf->takes_last_times = !syrf->takes_all_times;
    if (!syrf->takes_all_times) syrf->reader.review.pooled_time = EVD_TEXT(LAST_TIME);
}

/* Reviewers enter 0 for a time that they do not know, so no time becomes a baseline. */
static struct evd_text time_name(struct evd_syrf *syrf, struct evd_text time) {
    static struct evd_imported_option units[] = {OPTION("unknown", "It differs, or is not known"),
                                                 OPTION("minutes", "Minutes"), OPTION("hours", "Hours"),
                                                 OPTION("days", "Days"), OPTION("weeks", "Weeks")};
    const struct evd_imported_question question = {
        .id = EVD_TEXT("timeUnit"), OPTIONS(units), .answer = units[0].value};
    const struct evd_text unit = evd_sheet_askf(
        &syrf->reader, question, "In which unit did the reviewers enter times? SyRF calls them minutes.");
    if (unit.size_bytes == 0 || equals(unit, "unknown") || evd_sheet_double(time) <= 0)
        return evd_text_print(syrf->reader.arena, "SyRF time " EVD_TEXT_FMT, EVD_TEXT_ARG(time));
    return evd_text_print(syrf->reader.arena, EVD_TEXT_FMT " " EVD_TEXT_FMT, EVD_TEXT_ARG(time),
                          EVD_TEXT_ARG(head(unit, unit.size_bytes - equals(time, "1"))));
}

/* Results. */

/* EVD_IMPORTED_NONE if there is no room. */
static size_t outcome_of(struct evd_syrf *syrf, const struct evd_syrf_row *row, enum evd_outcome_format format) {
    struct evd_sheet_reader *reader = &syrf->reader;
    struct evd_imported_review *review = &reader->review;
    const struct evd_text is_worse = evd_syrf_cell(syrf, row, EVD_SYRF_GREATER_IS_WORSE);
    struct evd_imported_outcome outcome = {.name = outcome_name(syrf, row),
                                           .unit = evd_sheet_name(reader, evd_syrf_cell(syrf, row, EVD_SYRF_UNIT)),
                                           .format = format,
                                           .measure = EVD_EFFECT_SMD,
                                           .has_correlated_rows = true};
    if (evd_syrf_is_true(is_worse)) outcome.better = EVD_BENEFIT_LOWER;
    if (evd_syrf_is_false(is_worse)) outcome.better = EVD_BENEFIT_HIGHER;
    size_t *namesake = evd_sheet_position(reader, &syrf->outcomes, &outcome.name, 1);
    size_t *at = evd_sheet_numbered_position(reader, &syrf->outcomes, (const size_t[]){format, outcome.better}, 2,
                                             (const struct evd_text[]){outcome.name, outcome.unit}, 2);
    if (*at != EVD_IMPORTED_NONE ||
        !evd_sheet_has_room(reader, review->outcome_count, EVD_IMPORTED_OUTCOMES, "outcomes"))
        return *at;
    if (*namesake == EVD_IMPORTED_NONE)
        *namesake = review->outcome_count;
    else
        outcome.name = review->outcomes[*namesake].name;
    *EVD_SHEET_APPEND(reader, review->outcomes, review->outcome_count) = outcome;
    return *at = review->outcome_count - 1;
}

/* SyRF has 0 for a size or an error that was not entered. */
static struct evd_text entered_number(const struct evd_syrf *syrf, const struct evd_syrf_row *row,
                                      enum evd_syrf_field field) {
    const struct evd_text number = evd_syrf_number(syrf, row, field);
    return number.size_bytes > 0 && fpclassify(evd_sheet_double(number)) != FP_ZERO ? number : EVD_TEXT("");
}

/* An IQR's width gives no quartiles, and a median has no place for an SD. Such an error stays as a note. */
static struct evd_imported_result result_of(struct evd_syrf *syrf, const struct evd_syrf_row *row) {
    const struct evd_text type = evd_syrf_cell(syrf, row, EVD_SYRF_ERROR_TYPE),
                          error = entered_number(syrf, row, EVD_SYRF_ERROR);
    const struct evd_text spread = evd_text_from(evd_sheet_plain_meaning(EVD_HOLDS_SPREAD_KIND, type));
    const bool is_median = equals(evd_syrf_cell(syrf, row, EVD_SYRF_AVERAGE_TYPE), "median"),
               is_se = equals(spread, "se");
    const struct evd_imported_values values = evd_syrf_describe(syrf, row, EVD_DESCRIBES_RESULT);
    const enum evd_outcome_format of_mean = is_se ? EVD_REPORTED_AS_MEAN_SE : EVD_REPORTED_AS_MEAN_SD;
    struct evd_imported_result result = {.outcome = outcome_of(syrf, row, is_median ? EVD_REPORTED_AS_MEDIAN : of_mean),
                                         .values = values.items,
                                         .value_count = values.count,
                                         .arm = row->arm,
                                         .comparator = EVD_IMPORTED_NONE,
                                         .row = row->number};
    result.numbers[EVD_MEASURE_PARTICIPANTS] = entered_number(syrf, row, EVD_SYRF_ANIMALS);
    result.numbers[is_median ? EVD_MEASURE_MEDIAN : EVD_MEASURE_MEAN] = evd_syrf_number(syrf, row, EVD_SYRF_AVERAGE);
    if (!is_median && is_listed(spread, "sd|se"))
        result.numbers[is_se ? EVD_MEASURE_SE : EVD_MEASURE_SD] = error;
    else if (error.size_bytes > 0)
        result.note = evd_text_print(syrf->reader.arena, "Error in SyRF: " EVD_TEXT_FMT " " EVD_TEXT_FMT,
                                     EVD_TEXT_ARG(error), EVD_TEXT_ARG(evd_text_cut(type, SHOWN_BYTES)));
    return result;
}

/* What a study has of one outcome of the review. */
struct tally {
    size_t series_count, numbered;
    bool repeats_cohort; /* in two of its series */
};

/* A tally for each series. The series of one outcome share a tally. */
static struct tally **tallies_of(struct evd_syrf *syrf, struct evd_syrf_groups series) {
    struct evd_sheet_reader *reader = &syrf->reader;
    struct tally **tallies = EVD_NEW_ARRAY(reader->arena, struct tally *, series.count);
    struct evd_sheet_names firsts = {evd_uuid_map_of(reader->arena, series.count)};
    for (size_t at = 0; at < series.count; at++) {
        const struct evd_text name = outcome_name(syrf, series.items[at].items[0]);
        size_t *first = evd_sheet_position(reader, &firsts, &name, 1);
        if (*first == EVD_IMPORTED_NONE) *first = at;
        tallies[at] = *first == at ? EVD_NEW(reader->arena, struct tally) : tallies[*first];
        tallies[at]->series_count++;
        for (size_t i = 0; i < series.items[at].count && !reader->file->takes_effect_numbers; i++) {
            size_t *of_cohort = evd_sheet_numbered_position(
                reader, &firsts, (const size_t[]){*first, series.items[at].items[i]->arm}, 2, NULL, 0);
            if (*of_cohort == EVD_IMPORTED_NONE) *of_cohort = at;
            tallies[at]->repeats_cohort |= *of_cohort != at;
        }
    }
    return tallies;
}

void evd_syrf_read_results(struct evd_syrf *syrf, size_t at) {
    struct evd_sheet_reader *reader = &syrf->reader;
    struct evd_imported_study *study = &reader->review.studies[at];
    const struct evd_syrf_groups series = series_of(syrf, at);
    struct tally **tallies = tallies_of(syrf, series);
    study->results = EVD_NEW_ARRAY(reader->arena, struct evd_imported_result, syrf->studies.items[at].count);
    for (size_t each = 0; each < series.count && !reader->source->failed; each++) {
        const struct evd_syrf_rows rows = series.items[each];
        const size_t last_count = evd_syrf_mark_last_times(syrf, study, rows),
                     effect_count = syrf->takes_all_times ? 1 : last_count, first = tallies[each]->numbered + 1;
        const bool is_numbered = tallies[each]->series_count > 1 || effect_count > 1;
        tallies[each]->numbered += effect_count;
        for (size_t i = 0; i < rows.count; i++) {
            struct evd_imported_result result = result_of(syrf, rows.items[i]);
            const bool is_last = !syrf->takes_all_times && rows.items[i]->last_time > 0;
            const size_t effect = is_last ? first + rows.items[i]->last_time - 1 : first;
            result.time = is_last ? EVD_TEXT(LAST_TIME) : time_name(syrf, rows.items[i]->time);
            if (reader->file->takes_effect_numbers)
                result.effect = is_numbered ? effect : 0;
            else if (effect > (tallies[each]->repeats_cohort ? 1 : first))
                result.time = evd_time_with_effect(result.time, effect, reader->arena);
            study->results[study->result_count++] = result;
        }
    }
    assert(study->result_count <= syrf->studies.items[at].count);
    reader->result_count += study->result_count;
}
