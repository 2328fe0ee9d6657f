/* Results that belong together only by their rows: an arm and its control, or final scores and their baseline. */
#include "evidenced/base/array.h"
#include "evidenced/synthesis/domain/analysis/follow_up.h"
#include "evidenced/synthesis/domain/identity/gold.h"
#include "evidenced/synthesis/migrations/readers/composed.h"
#include "synthesis/formats/sheets/apply/apply.h"

/* The rows of one study that no slot tells apart, but for their arm. */
struct evd_sheet_turns {
    struct evd_text label, outcome; /* as the rows have them */
    size_t row_count, arm_count, most_turns;
};

size_t evd_sheet_take_turn(struct evd_sheet_reader *reader, const struct evd_sheet_place *place,
                           const struct evd_text names[EVD_SHEET_TURN_NAMES]) {
    size_t *turn = evd_sheet_position(reader, &reader->positions.arm_turn, names, EVD_SHEET_TURN_NAMES),
           *at = evd_sheet_position(reader, &reader->positions.turns, names, EVD_SHEET_TURN_NAMES - 1);
    if (*at == EVD_IMPORTED_NONE) {
        *at = reader->turns_count;
        *EVD_SHEET_APPEND(reader, reader->turns, reader->turns_count) =
            (struct evd_sheet_turns){.label = place->label, .outcome = place->outcome};
    }
    struct evd_sheet_turns *turns = &reader->turns[*at];
    *turn = *turn == EVD_IMPORTED_NONE ? 1 : *turn + 1;
    turns->row_count++;
    turns->arm_count += *turn == 1;
    if (*turn > turns->most_turns) turns->most_turns = *turn;
    return *turn;
}

void evd_sheet_note_gap(struct evd_sheet_reader *reader, const struct evd_sheet_place *place) {
    *evd_sheet_position(reader, &reader->positions.gap, (struct evd_text[]){place->label, place->outcome}, 2) = 0;
}

void evd_sheet_check_turns(struct evd_sheet_reader *reader) {
    for (size_t i = 0; i < reader->turns_count && !reader->source->failed; i++) {
        const struct evd_sheet_turns *each = &reader->turns[i];
        if (each->most_turns < 2 ||
            *evd_sheet_position(reader, &reader->positions.paired_by_order, &each->label, 1) == EVD_IMPORTED_NONE)
            continue;
        const bool has_gap =
            *evd_sheet_position(reader, &reader->positions.gap, (struct evd_text[]){each->label, each->outcome}, 2) !=
            EVD_IMPORTED_NONE;
        if (has_gap || each->row_count != each->arm_count * each->most_turns)
            (void)evd_source_failf(reader->source, EVD_ERROR_UNUSABLE_COLUMN,
                                   "The order cannot pair the rows of " EVD_TEXT_FMT
                                   ", because %s. Read the column that pairs them as the "
                                   "time, scale, subgroup or experiment, or leave rows out.",
                                   EVD_TEXT_ARG(each->label),
                                   has_gap ? "one has no result" : "an arm has fewer than another");
    }
}

/* `study` is NULL for any study and arm. */
static size_t *score_in_row(struct evd_sheet_reader *reader, struct evd_text outcome,
                            const struct evd_imported_result *result, const struct evd_imported_study *study) {
    const size_t numbers[] = {(size_t)result->row, study == NULL ? 0 : result->arm};
    const struct evd_text names[] = {outcome, result->sheet, study == NULL ? EVD_TEXT("") : study->label};
    return evd_sheet_numbered_position(reader, &reader->positions.score, numbers, EVD_COUNT_OF(numbers), names,
                                       EVD_COUNT_OF(names));
}

void evd_sheet_note_score(struct evd_sheet_reader *reader, const struct evd_sheet_result *result) {
    if (!evd_time_is_baseline(result->result.time))
        *score_in_row(reader, result->outcome.name, &result->result, NULL) = 0;
}

static void drop_strays(struct evd_sheet_reader *reader, struct evd_imported_study *study) {
    const struct evd_imported_outcome *outcomes = reader->review.outcomes;
    size_t kept = 0;
    if (study->result_count == 0) return;
    for (const struct evd_imported_result *each = study->results; each < study->results + study->result_count; each++)
        if (outcomes[each->outcome].pools_changes && !evd_time_is_baseline(each->time))
            *score_in_row(reader, outcomes[each->outcome].name, each, study) = 0;
    for (const struct evd_imported_result *each = study->results; each < study->results + study->result_count; each++) {
        const struct evd_text name = outcomes[each->outcome].name;
        if (!outcomes[each->outcome].pools_changes || *score_in_row(reader, name, each, NULL) == EVD_IMPORTED_NONE ||
            *score_in_row(reader, name, each, study) != EVD_IMPORTED_NONE) {
            study->results[kept++] = *each;
            continue;
        }
        const struct evd_text reason =
            evd_text_print(reader->arena,
                           "A baseline of " EVD_TEXT_FMT
                           " in row %lld is not taken, because its arm has the final scores of another row.",
                           EVD_TEXT_ARG(study->label), (long long)each->row);
        size_t *listed =
            evd_sheet_position(reader, &reader->positions.stray_baseline, (struct evd_text[]){name, reason}, 2);
        struct evd_imported_omission *omission = *listed == EVD_IMPORTED_NONE ? evd_sheet_add_omission(reader) : NULL;
        if (omission != NULL) *omission = (struct evd_imported_omission){.where = name, .reason = reason};
        *listed = 0;
    }
    study->result_count = kept;
}

void evd_sheet_drop_stray_baselines(struct evd_sheet_reader *reader) {
    for (size_t at = 0; at < reader->review.study_count; at++)
        drop_strays(reader, &reader->review.studies[at]);
}

enum { SEVERAL = EVD_IMPORTED_RESULTS + 1 }; /* instead of a result's index */

/*
 * The index's entry for an arm's scores on one scale: those at `time` in the result's row, or those of all rows if
 * `time` is NULL.
 */
static size_t *series_position(struct evd_sheet_reader *reader, const struct evd_imported_study *study,
                               const struct evd_imported_result *result, const struct evd_text *time) {
    const struct evd_imported_outcome *outcome = &reader->review.outcomes[result->outcome];
    const size_t numbers[] = {time == NULL ? EVD_IMPORTED_NONE : (size_t)result->row, result->arm};
    const struct evd_text names[] = {study->label,     outcome->name, outcome->unit,
                                     result->subgroup, result->sheet, time == NULL ? EVD_TEXT("") : *time};
    return evd_sheet_numbered_position(reader, &reader->positions.series, numbers, EVD_COUNT_OF(numbers), names,
                                       EVD_COUNT_OF(names));
}

static struct evd_text occasion_of(const struct evd_imported_result *result) {
    return evd_time_is_baseline(result->time) ? EVD_TEXT("Baseline") : evd_time_without_effect(result->time);
}

static bool may_be_tied(const struct evd_sheet_reader *reader, const struct evd_imported_result *result) {
    const struct evd_imported_outcome *outcome = &reader->review.outcomes[result->outcome];
    return outcome->pools_changes && outcome->has_correlated_rows && result->arm != EVD_IMPORTED_NONE &&
           outcome->format >= EVD_REPORTED_AS_MEAN_SD && outcome->format <= EVD_REPORTED_AS_MEDIAN;
}

static bool have_same_numbers(const struct evd_imported_result *a, const struct evd_imported_result *b) {
    for (size_t i = 0; i < EVD_IMPORTED_NUMBERS; i++)
        if (!evd_text_equal(a->numbers[i], b->numbers[i])) return false;
    return true;
}

static void index_series(struct evd_sheet_reader *reader, const struct evd_imported_study *study, size_t at) {
    const struct evd_imported_result *result = &study->results[at];
    const struct evd_text occasion = occasion_of(result);
    size_t *of_row = series_position(reader, study, result, &occasion),
           *of_all = series_position(reader, study, result, NULL);
    if (*of_row == EVD_IMPORTED_NONE) *of_row = at;
    const bool is_first_of_row = *of_row == at;
    if (*of_row != SEVERAL && !have_same_numbers(&study->results[*of_row], result)) *of_row = SEVERAL;
    if (*of_all == EVD_IMPORTED_NONE) *of_all = at;
    if (*of_all != SEVERAL && (study->results[*of_all].row != result->row || !is_first_of_row)) *of_all = SEVERAL;
}

/* A baseline that serves several times of its row is copied for each. */
static void tie_in(struct evd_sheet_reader *reader, struct evd_imported_study *study) {
    const size_t count = study->result_count;
    const struct evd_text at_baseline = EVD_TEXT("Baseline");
    bool *is_tied = NULL;
    for (size_t i = 0; i < count; i++)
        if (may_be_tied(reader, &study->results[i])) index_series(reader, study, i);
    for (size_t i = 0; i < count; i++) {
        const struct evd_imported_result *final = &study->results[i];
        if (!may_be_tied(reader, final) || evd_time_is_baseline(final->time)) continue;
        const struct evd_text occasion = occasion_of(final), time = evd_baseline_for(final->time, reader->arena);
        const size_t effect = final->effect;
        size_t baseline = *series_position(reader, study, final, &at_baseline);
        if (baseline >= count || *series_position(reader, study, final, &occasion) == SEVERAL ||
            *series_position(reader, study, final, NULL) != SEVERAL)
            continue;
        if (is_tied == NULL) is_tied = EVD_NEW_ARRAY(reader->arena, bool, count);
        if (is_tied[baseline]) {
            const struct evd_imported_result copy = study->results[baseline];
            if (!evd_sheet_has_room(reader, reader->result_count++, EVD_IMPORTED_RESULTS, "results")) return;
            baseline = study->result_count;
            *EVD_SHEET_APPEND(reader, study->results, study->result_count) = copy;
        } else {
            is_tied[baseline] = true;
        }
        study->results[baseline].time = time;
        study->results[baseline].effect = effect;
    }
}

void evd_sheet_tie_baselines(struct evd_sheet_reader *reader) {
    for (size_t at = 0; at < reader->review.study_count && !reader->source->failed; at++)
        tie_in(reader, &reader->review.studies[at]);
}
