/* Numbers a study's correlated effects of one outcome and time, so that each arm's result finds its control's. */
#include "evidenced/base/array.h"
#include "evidenced/synthesis/domain/analysis/follow_up.h"
#include "synthesis/formats/sheets/apply/apply.h"

/* Empty while the question is open. */
static struct evd_text ask_for_pairing(struct evd_sheet_reader *reader, const struct evd_sheet_place *place,
                                       struct evd_text arm) {
    static struct evd_imported_option options[] = {
        OPTION("order", "By their order: an arm’s second row goes with the control’s second"),
        OPTION("first", "Take each arm’s first row, and leave out the others")};
    const struct evd_imported_question question = {.id = evd_sheet_question_id(reader, "pairing", place->sheet->name),
                                                   OPTIONS(options)};
    return evd_sheet_ask_at(reader, place->sheet, place->row, NULL, question,
                            ": " EVD_TEXT_FMT " has an earlier row for “" EVD_TEXT_FMT
                            "”. If a column pairs such rows with their controls, have it read as the time, scale, "
                            "subgroup or experiment. Otherwise, how are they paired?",
                            EVD_TEXT_ARG(place->label), EVD_TEXT_ARG(arm));
}

size_t evd_sheet_next_effect(struct evd_sheet_reader *reader, size_t study, struct evd_text outcome,
                             struct evd_text time, struct evd_text experiment) {
    const struct evd_text names[] = {reader->review.studies[study].label, outcome, time, experiment};
    size_t *last = evd_sheet_position(reader, &reader->positions.last_effect, names, EVD_COUNT_OF(names));
    return *last = *last == EVD_IMPORTED_NONE ? 1 : *last + 1;
}

/*
 * With a row for each arm, the rows of one scale, subgroup and described pair get one number. An arm's further such row
 * is left out, unless a person has said that the order pairs it with a row of the control.
 */
bool evd_sheet_number_effect(struct evd_sheet_reader *reader, const struct evd_sheet_place *place, size_t study,
                             struct evd_sheet_result *results, size_t count) {
    const bool is_arm_row =
        count == 1 && results->comparator.size_bytes == 0 && results->arm.size_bytes > 0 && results->is_of_arm_row;
    struct evd_text names[EVD_SHEET_TURN_NAMES] = {reader->review.studies[study].label,
                                                   results->outcome.name,
                                                   results->result.time,
                                                   results->experiment_name,
                                                   results->outcome.unit,
                                                   results->result.subgroup,
                                                   results->arm};
    size_t own = EVD_IMPORTED_NONE, *number = &own;
    struct evd_text *subgroup = &names[EVD_SHEET_TURN_NAMES - 2];
    if (place->pair > 0)
        *subgroup = evd_text_print(reader->arena, "%zu: " EVD_TEXT_FMT, place->pair, EVD_TEXT_ARG(*subgroup));
    if (is_arm_row) {
        const size_t turn = evd_sheet_take_turn(reader, place, names);
        if (turn > 1) {
            (void)evd_sheet_ask_about_repeats(reader, place, true); /* it stays listed */
            if (!equals(ask_for_pairing(reader, place, results->arm), "order")) return false;
            *evd_sheet_position(reader, &reader->positions.paired_by_order, &place->label, 1) = 0;
        }
        names[EVD_SHEET_TURN_NAMES - 1] = evd_text_print(reader->arena, "%zu", turn);
        number = evd_sheet_position(reader, &reader->positions.arm_effect, names, EVD_SHEET_TURN_NAMES);
    }
    if (*number == EVD_IMPORTED_NONE)
        *number =
            evd_sheet_next_effect(reader, study, results->outcome.name, results->result.time, results->experiment_name);
    if (!evd_sheet_may_repeat(reader, place, *number)) return true;
    if (*number > 1)
        (void)evd_sheet_ask_about_repeats(reader, place, results->arm.size_bytes > 0); /* it stays listed */
    for (size_t i = 0; i < count; i++)
        results[i].result.effect = *number;
    return true;
}

/* The times of each outcome's effects. */
struct times {
    struct evd_sheet_names seen, counts;
};

/* An analysis lists its times, and would lose the effects at those beyond its limit. */
static void count_time(struct evd_sheet_reader *reader, struct times *times, struct evd_text outcome,
                       struct evd_text time) {
    const struct evd_text names[] = {outcome, time};
    size_t *seen = evd_sheet_position(reader, &times->seen, names, 2),
           *count = evd_sheet_position(reader, &times->counts, names, 1);
    if (*seen != EVD_IMPORTED_NONE || evd_time_is_baseline(time)) return;
    *seen = *count = *count == EVD_IMPORTED_NONE ? 1 : *count + 1;
    if (*count > EVD_LIMIT_ANALYSIS_NAMES)
        (void)evd_source_failf(reader->source, EVD_ERROR_TOO_MANY_ROWS,
                               "“" EVD_TEXT_FMT "” has more than %d times, %swhich is the limit. Read the column of "
                               "times as a description, or split the outcome by it.",
                               EVD_TEXT_ARG(evd_text_cut(outcome, EVD_LIMIT_ID_BYTES)), EVD_LIMIT_ANALYSIS_NAMES,
                               reader->file->takes_effect_numbers ? "" : "counting each effect of one time, ");
}

/* EVD_IMPORTED_NONE unless the study has a second effect of this result's outcome and time. */
static size_t *second_effect(struct evd_sheet_reader *reader, struct evd_sheet_names *seconds,
                             const struct evd_imported_study *study, const struct evd_imported_result *result) {
    const struct evd_text names[] = {study->label, reader->review.outcomes[result->outcome].name, result->time};
    return evd_sheet_position(reader, seconds, names, EVD_COUNT_OF(names));
}

void evd_sheet_finish_effects(struct evd_sheet_reader *reader) {
    struct evd_imported_review *review = &reader->review;
    struct evd_sheet_names seconds = {0};
    struct times times = {0};
    for (size_t at = 0; at < review->study_count; at++) {
        struct evd_imported_study *study = &review->studies[at];
        for (size_t i = 0; i < study->result_count; i++)
            if (study->results[i].effect > 1) *second_effect(reader, &seconds, study, &study->results[i]) = i;
        for (size_t i = 0; i < study->result_count && !reader->source->failed; i++) {
            struct evd_imported_result *result = &study->results[i];
            if (result->effect == 0) continue;
            review->numbers_effects = reader->file->takes_effect_numbers;
            if (!reader->file->takes_effect_numbers) {
                if (result->effect > 1 || result->time.size_bytes == 0)
                    result->time = evd_time_with_effect(result->time, result->effect, reader->arena);
                result->effect = 0;
            } else if (*second_effect(reader, &seconds, study, result) == EVD_IMPORTED_NONE) {
                result->effect = 0;
            }
            count_time(reader, &times, review->outcomes[result->outcome].name, result->time);
        }
    }
}
