/* Stores results with their outcomes and arms, and finds the controls. */
#include "synthesis/formats/sheets/apply/apply.h"

#include "evidenced/base/array.h"
#include "evidenced/synthesis/domain/analysis/meta.h"
#include "evidenced/synthesis/domain/results/arm_name.h"
#include "evidenced/synthesis/domain/results/control_name.h"

#include <assert.h>

enum { MOST_REPEATS = EVD_META_MOST_CORRELATED_ROWS, MOST_ARMS = 2 * MOST_REPEATS };

/* Recipes with one outcome share its analysis. */
static void take_pool(struct evd_sheet_reader *reader, const struct evd_imported_outcome *given,
                      struct evd_imported_outcome *stored) {
    if (stored->measure != 0 &&
        (stored->measure != given->measure || stored->pools_ratio_of_means != given->pools_ratio_of_means))
        (void)evd_source_failf(reader->source, EVD_ERROR_UNUSABLE_COLUMN,
                               "Two recipes pool “" EVD_TEXT_FMT
                               "” differently. Give them the same measure, or other outcomes.",
                               EVD_TEXT_ARG(evd_text_cut(given->name, EVD_LIMIT_ID_BYTES)));
    stored->measure = given->measure;
    stored->pools_ratio_of_means = given->pools_ratio_of_means;
}

static size_t outcome_of(struct evd_sheet_reader *reader, const struct evd_imported_outcome *outcome) {
    struct evd_imported_review *review = &reader->review;
    const char kind[] = {(char)('a' + outcome->format), (char)('a' + outcome->score), (char)('a' + outcome->better),
                         (char)('a' + outcome->estimate_type), (char)('a' + outcome->is_ratio_of_means)};
    const struct evd_text names[] = {outcome->name, outcome->unit, outcome->ci_level, {kind, sizeof kind}};
    size_t *at = evd_sheet_position(reader, &reader->positions.outcome, names, EVD_COUNT_OF(names));
    if (*at == EVD_IMPORTED_NONE &&
        evd_sheet_has_room(reader, review->outcome_count, EVD_IMPORTED_OUTCOMES, "outcomes")) {
        *at = review->outcome_count;
        *EVD_SHEET_APPEND(reader, review->outcomes, review->outcome_count) = *outcome;
    }
    if (*at == EVD_IMPORTED_NONE) return *at;
    review->outcomes[*at].has_correlated_rows |= outcome->has_correlated_rows;
    if (outcome->measure != 0) take_pool(reader, outcome, &review->outcomes[*at]);
    return *at;
}

static struct evd_text numbered(const struct evd_sheet_reader *reader, struct evd_text name, size_t repeat) {
    if (repeat == 1 || name.size_bytes == 0) return name;
    return evd_text_print(reader->arena, EVD_TEXT_FMT " (%zu)", EVD_TEXT_ARG(name), repeat);
}

static struct evd_text in_experiment(const struct evd_sheet_reader *reader, struct evd_text name,
                                     const struct evd_sheet_result *result) {
    if (result->experiment == 0) return name;
    return evd_sheet_name(reader, evd_text_print(reader->arena, EVD_TEXT_FMT " (" EVD_TEXT_FMT ")", EVD_TEXT_ARG(name),
                                                 EVD_TEXT_ARG(result->experiment_name)));
}

static size_t arm_of(struct evd_sheet_reader *reader, size_t study_at, struct evd_text name,
                     const struct evd_sheet_result *result, size_t repeat, enum evd_side side) {
    struct evd_imported_study *study = &reader->review.studies[study_at];
    struct evd_sheet_study *own = &reader->studies[study_at];
    if (name.size_bytes == 0) return EVD_IMPORTED_NONE;
    const struct evd_text names[] = {study->label, numbered(reader, in_experiment(reader, name, result), repeat)};
    size_t *at = evd_sheet_position(reader, &reader->positions.arm, names, 2), count = study->arm_count;
    if (*at == EVD_IMPORTED_NONE) {
        if (!evd_sheet_has_room(reader, count, MOST_ARMS, "arms in a study")) return EVD_IMPORTED_NONE;
        *at = count;
        *EVD_SHEET_APPEND(reader, own->arms, count) = (struct evd_sheet_arm){.name = name,
                                                                             .partner = EVD_IMPORTED_NONE,
                                                                             .experiment = result->experiment,
                                                                             .experiment_name = result->experiment_name,
                                                                             .has_own_rows = result->is_of_arm_row,
                                                                             .repeat = repeat};
        *EVD_SHEET_APPEND(reader, study->arms, study->arm_count) =
            (struct evd_imported_arm){.name = names[1], .control = EVD_IMPORTED_NONE};
    }
    if (side > own->arms[*at].side) own->arms[*at].side = side;
    return *at;
}

/* Where the study's result of this outcome, time, subgroup, arm and covariates is. */
static size_t *position_of(struct evd_sheet_reader *reader, size_t study, const struct evd_sheet_result *result,
                           size_t repeat) {
    const size_t numbers[] = {result->result.outcome, result->experiment, repeat,
                              result->result.effect > 1 ? result->result.effect : 1};
    struct evd_text covariates = result->result.adjusted_for;
    /* A person's answer about repeated rows holds for those that differ in their covariates too. */
    if (!reader->file->takes_covariates || result->has_stated_repeats) covariates = EVD_TEXT("");
    const struct evd_text names[] = {reader->review.studies[study].label,
                                     result->result.time,
                                     result->result.subgroup,
                                     result->arm,
                                     result->comparator,
                                     covariates};
    return evd_sheet_numbered_position(reader, &reader->positions.result, numbers, EVD_COUNT_OF(numbers), names,
                                       EVD_COUNT_OF(names));
}

enum fit { FREE, SAME, TAKEN };

static enum fit fit_of(struct evd_sheet_reader *reader, size_t study, const struct evd_sheet_result *result,
                       size_t repeat) {
    size_t at = *position_of(reader, study, result, repeat);
    if (at == EVD_IMPORTED_NONE) return FREE;
    const struct evd_imported_result *stored = &reader->review.studies[study].results[at];
    for (size_t i = 0; i < EVD_IMPORTED_NUMBERS; i++)
        if (!evd_text_equal(stored->numbers[i], result->result.numbers[i])) return TAKEN;
    return SAME;
}

static size_t count_fits(struct evd_sheet_reader *reader, size_t study, const struct evd_sheet_result *results,
                         size_t count, enum fit fit) {
    size_t found = 0;
    for (size_t i = 0; i < count; i++)
        found += fit_of(reader, study, &results[i], 1) == fit;
    return found;
}

/* Returns its index, or EVD_IMPORTED_NONE. An arm that has other numbers already gets a number after its name. */
static size_t store_result(struct evd_sheet_reader *reader, size_t study_at, const struct evd_sheet_result *result) {
    struct evd_imported_study *study = &reader->review.studies[study_at];
    size_t repeat = 1;
    while (fit_of(reader, study_at, result, repeat) == TAKEN)
        repeat++;
    size_t *at = position_of(reader, study_at, result, repeat);
    if (*at != EVD_IMPORTED_NONE) return *at;
    if (!evd_sheet_has_room(reader, reader->result_count++, EVD_IMPORTED_RESULTS, "results")) return EVD_IMPORTED_NONE;
    *at = study->result_count;
    struct evd_imported_result *stored = EVD_SHEET_APPEND(reader, study->results, study->result_count);
    *stored = result->result;
    stored->arm = arm_of(reader, study_at, result->arm, result, repeat, result->side);
    stored->comparator = arm_of(reader, study_at, result->comparator, result, 1, EVD_SIDE_CONTROL);
    return *at;
}

struct evd_text evd_sheet_stated_repeats(const struct evd_sheet_reader *reader, const struct evd_result_sheet *sheet) {
    if (sheet->recipe->repeats.size_bytes > 0) return sheet->recipe->repeats;
    return evd_sheet_choice(reader, evd_sheet_question_id(reader, "repeats", sheet->name));
}

struct evd_text evd_sheet_ask_about_repeats(struct evd_sheet_reader *reader, const struct evd_sheet_place *place,
                                            bool may_be_arms) {
    static const struct evd_imported_option all[] = {
        OPTION("studies", "Each is a study of its own, with its own participants"),
        OPTION("first", "Take the first, and leave out the others"),
        OPTION("arms", "They are further arms of the one study"),
        OPTION("experiments", "Each is an experiment of the one study, with its own control"),
        OPTION("effects", "Each is an effect of the one study, perhaps in the same participants")};
    if (place->sheet->recipe->repeats.size_bytes > 0) return place->sheet->recipe->repeats;
    const struct evd_text id = evd_sheet_question_id(reader, "repeats", place->sheet->name),
                          *asked = evd_sheet_asked(reader, id);
    if (asked != NULL) return *asked;
    const bool is_offered[] = {true, true, may_be_arms, evd_sheet_rows_may_be_experiments(place->sheet), true};
    struct evd_imported_option *options = NULL;
    size_t count = 0;
    for (size_t i = 0; i < EVD_COUNT_OF(all); i++)
        if (is_offered[i]) *EVD_SHEET_APPEND(reader, options, count) = all[i];
    const struct evd_imported_question question = {.id = id, .options = options, .option_count = count};
    return evd_sheet_ask_at(
        reader, place->sheet, place->row, NULL, question,
        ": " EVD_TEXT_FMT
        " has other numbers for the same result in an earlier row. If a column tells such rows apart, have it read as "
        "the outcome, time point, subgroup or experiment. Otherwise, what are they?",
        EVD_TEXT_ARG(place->label));
}

bool evd_sheet_may_repeat(struct evd_sheet_reader *reader, const struct evd_sheet_place *place, size_t number) {
    return number <= MOST_REPEATS ||
           evd_source_failf(reader->source, EVD_ERROR_TOO_MANY_ROWS,
                            EVD_TEXT_FMT " has more than %d rows for one outcome, which is the limit. Keep fewer of "
                                         "them with a filter, or combine them in the sheet.",
                            EVD_TEXT_ARG(place->label), MOST_REPEATS);
}

/* The study that takes a row which repeats a result; EVD_IMPORTED_NONE if it is left out. */
static size_t place_repeat(struct evd_sheet_reader *reader, const struct evd_sheet_place *place, size_t study,
                           const struct evd_sheet_result *results, size_t count) {
    bool has_arms = results[0].arm.size_bytes > 0;
    const struct evd_text answer = evd_sheet_ask_about_repeats(reader, place, has_arms);
    if (equals(answer, "arms") && has_arms) return study;
    if (is_listed(answer, "arms|experiments")) {
        evd_sheet_reject(reader, place, place->sheet->by_role[EVD_HOLDS_STUDY],
                         "has this result in an earlier row, and the recipe does not tell repeats apart");
        return EVD_IMPORTED_NONE;
    }
    if (!equals(answer, "studies")) {
        if (answer.size_bytes > 0) evd_sheet_omit(reader, place->sheet, place->row, "An earlier row has this result.");
        return EVD_IMPORTED_NONE;
    }
    for (size_t repeat = 2; evd_sheet_may_repeat(reader, place, repeat); repeat++) {
        study = evd_sheet_study(reader, place, numbered(reader, place->label, repeat), true);
        if (study == EVD_IMPORTED_NONE || count_fits(reader, study, results, count, FREE) == count) return study;
    }
    return EVD_IMPORTED_NONE;
}

/* Is an arm's result there already with other numbers, but for the same number of participants? */
static bool repeats_size(struct evd_sheet_reader *reader, size_t study, const struct evd_sheet_result *results,
                         size_t count) {
    for (size_t i = 0; i < count; i++) {
        if (fit_of(reader, study, &results[i], 1) != TAKEN) continue;
        const struct evd_imported_result *stored =
            &reader->review.studies[study].results[*position_of(reader, study, &results[i], 1)];
        if (evd_text_equal(stored->numbers[EVD_MEASURE_PARTICIPANTS],
                           results[i].result.numbers[EVD_MEASURE_PARTICIPANTS]))
            return true;
    }
    return false;
}

/* Two outcomes can have equal counts in the control arm by chance. As further arms, their people would count twice. */
static bool is_further_arm(struct evd_sheet_reader *reader, const struct evd_sheet_place *place) {
    static struct evd_imported_option options[] = {OPTION("arms", "They are further arms, with other participants"),
                                                   OPTION("first", "Take the first, and leave out the others")};
    const struct evd_imported_question question = {
        .id = evd_sheet_question_id(reader, "sharedControl", place->sheet->name), DOUBT(options, 0)};
    const struct evd_text answer = evd_sheet_ask_at(
        reader, place->sheet, place->row, NULL, question,
        ": " EVD_TEXT_FMT
        " repeats one arm’s numbers and the other arm’s size. If these are the same people, have the column that tells "
        "such rows apart read as the outcome or time point. Otherwise, what are they?",
        EVD_TEXT_ARG(place->label));
    return !equals(answer, "first");
}

/* Where a study's rows are different samples, two of them can have equal numbers. */
static bool keeps_equal_rows(struct evd_sheet_reader *reader, const struct evd_sheet_place *place) {
    static struct evd_imported_option options[] = {OPTION("skip", "They were entered twice: leave them out"),
                                                   OPTION("keep", "Each is a study of its own")};
    const struct evd_text name = place->sheet->name, id = evd_sheet_question_id(reader, "equalRows", name),
                          *asked = evd_sheet_asked(reader, id);
    if (asked != NULL) return equals(*asked, "keep");
    if (!equals(evd_sheet_stated_repeats(reader, place->sheet), "studies")) return false;
    const struct evd_imported_question question = {.id = id, DOUBT(options, 0)};
    const struct evd_text answer = evd_sheet_ask_at(
        reader, place->sheet, place->row, NULL, question,
        ": " EVD_TEXT_FMT " has the same numbers in an earlier row. What are such rows?", EVD_TEXT_ARG(place->label));
    return equals(answer, "keep");
}

static bool has_namesakes(const struct evd_sheet_result *results, size_t count) {
    for (size_t i = 0; i < count; i++)
        for (size_t at = 0; at < i; at++)
            if (evd_text_equal_ignoring_case(results[i].arm, results[at].arm)) return true;
    return false;
}

size_t evd_sheet_store(struct evd_sheet_reader *reader, const struct evd_sheet_place *place, size_t study,
                       const struct evd_sheet_result *given, size_t count, bool *ret_is_stored) {
    struct evd_sheet_result results[EVD_SHEET_GROUPS];
    size_t arms[EVD_SHEET_GROUPS];
    assert(count > 0 && count <= EVD_SHEET_GROUPS);
    const struct evd_text repeats = evd_sheet_stated_repeats(reader, place->sheet);
    const bool is_effect = equals(repeats, "effects");
    *ret_is_stored = false;
    if (evd_sheet_was_entered_twice(reader, place, study, given, count)) {
        evd_sheet_omit(reader, place->sheet, place->row, "An earlier row has these numbers under another label.");
        return study;
    }
    if (place->pair > 1 && !is_effect) {
        (void)evd_sheet_ask_about_repeats(reader, place, true); /* it stays listed */
        if (equals(repeats, "first")) {
            evd_sheet_omit(reader, place->sheet, place->row, "An earlier row has this result.");
            return study;
        }
        const size_t own = evd_sheet_study(reader, place, numbered(reader, place->label, place->pair), true);
        if (own == EVD_IMPORTED_NONE) return study;
        study = own;
    }
    for (size_t i = 0; i < count; i++) {
        evd_sheet_note_score(reader, &given[i]);
        results[i] = given[i];
        results[i].has_stated_repeats = repeats.size_bytes > 0;
        results[i].is_of_arm_row =
            place->sheet->by_role[EVD_HOLDS_ARM] != NULL || place->sheet->by_role[EVD_HOLDS_IS_CONTROL] != NULL;
        results[i].outcome.has_correlated_rows = is_effect;
        results[i].result.outcome = outcome_of(reader, &results[i].outcome);
        if (has_namesakes(given, count) && given[i].side == EVD_SIDE_CONTROL) results[i].arm = EVD_TEXT("Control");
    }
    evd_sheet_place_in_experiment(reader, place, study, results, count);
    if (is_effect && !evd_sheet_number_effect(reader, place, study, results, count)) {
        evd_sheet_omit(reader, place->sheet, place->row, "An earlier row has this result.");
        return study;
    }
    size_t same = count_fits(reader, study, results, count, SAME),
           taken = count_fits(reader, study, results, count, TAKEN);
    const bool is_own = same == count && keeps_equal_rows(reader, place);
    if (same == count && !is_own)
        evd_sheet_omit(reader, place->sheet, place->row, "An earlier row has the same numbers.");
    /* Rows that repeat one arm's numbers are the comparisons of a trial with several arms. */
    if (same > 0 && !equals(place->sheet->recipe->repeats, "arms") && repeats_size(reader, study, results, count) &&
        !is_further_arm(reader, place)) {
        evd_sheet_omit(reader, place->sheet, place->row, "An earlier row has this result.");
        return study;
    }
    size_t target = is_own || (taken > 0 && same == 0) ? place_repeat(reader, place, study, results, count) : study;
    if (target == EVD_IMPORTED_NONE || reader->source->failed) return study;
    *ret_is_stored = same < count || is_own;
    for (size_t i = 0; i < count; i++) {
        const size_t at = store_result(reader, target, &results[i]);
        arms[i] = at == EVD_IMPORTED_NONE ? at : reader->review.studies[target].results[at].arm;
        if (at != EVD_IMPORTED_NONE && *ret_is_stored) evd_sheet_note_result(reader, place, target, at);
    }
    for (size_t i = 0; i < count && count == 2 && !reader->source->failed && arms[i] != EVD_IMPORTED_NONE; i++) {
        struct evd_sheet_arm *arm = &reader->studies[target].arms[arms[i]];
        if (arm->partner == EVD_IMPORTED_NONE) arm->partner = arms[1 - i];
    }
    return target;
}

struct evd_text evd_sheet_arm_name(const struct evd_sheet_reader *reader, size_t study, size_t arm) {
    return reader->studies[study].arms[arm].name;
}

static size_t count_controls(const struct evd_imported_study *study) {
    size_t count = 0;
    for (size_t i = 0; i < study->arm_count; i++)
        count += study->arms[i].is_control;
    return count;
}

static bool lacks_control(const struct evd_imported_study *study) {
    return study->arm_count > 1 && count_controls(study) == 0;
}

/* The file names a control by a column, by its recipe, or an arm's name that can mean nothing else. */
static void take_stated_controls(struct evd_imported_study *study, const struct evd_sheet_arm *arms) {
    for (size_t i = 0; i < study->arm_count; i++)
        study->arms[i].is_control = arms[i].side == EVD_SIDE_CONTROL;
    if (!lacks_control(study)) return;
    size_t found = 0, last = 0;
    for (size_t i = 0; i < study->arm_count; i++) {
        if (!evd_name_is_control(arms[i].name, EVD_CONTEXT_ARM_NAME) || arms[i].side != EVD_SIDE_NONE) continue;
        found += found == 0 || !evd_text_equal_ignoring_case(arms[i].name, arms[last].name);
        last = i;
    }
    for (size_t i = 0; i < study->arm_count && found == 1; i++)
        study->arms[i].is_control = evd_text_equal_ignoring_case(arms[i].name, arms[last].name);
}

static bool is_grouped_as_control(struct evd_sheet_reader *reader, const struct evd_sheet_arm *arm) {
    const struct evd_text id = evd_sheet_question_id(reader, "arm", evd_arm_without_dose(arm->name, reader->arena));
    return equals(evd_sheet_choice(reader, id), "Control");
}

/*
 * A person who has pooled an arm with the controls is not asked which arm is the control. An answer to that question
 * may name a further one, but not the only arm that is left.
 */
static void take_grouped_controls(struct evd_sheet_reader *reader, struct evd_imported_study *study,
                                  const struct evd_sheet_arm *arms) {
    if (!lacks_control(study)) return;
    size_t others = 0;
    for (size_t i = 0; i < study->arm_count; i++)
        others += !is_grouped_as_control(reader, &arms[i]);
    if (others != 1 && evd_sheet_choice(reader, EVD_TEXT("control")).size_bytes > 0) return;
    for (size_t i = 0; i < study->arm_count; i++)
        study->arms[i].is_control = is_grouped_as_control(reader, &arms[i]);
}

/* Offers the arms of the studies that have no control yet. Empty if there are none, or no answer. */
static struct evd_text ask_for_control(struct evd_sheet_reader *reader, size_t round) {
    enum { MOST_OPTIONS = 200 };
    struct evd_imported_question question = {.id = round == 1 ? EVD_TEXT("control")
                                                              : evd_text_print(reader->arena, "control%zu", round),
                                             .topic = EVD_IMPORTED_ASKS_CONTROL};
    struct evd_text first = {0};
    size_t lacking = 0;
    for (size_t at = 0; at < reader->review.study_count; at++) {
        const struct evd_imported_study *study = &reader->review.studies[at];
        if (!lacks_control(study)) continue;
        if (lacking++ == 0) first = study->label;
        for (size_t i = 0; i < study->arm_count && question.option_count < MOST_OPTIONS; i++) {
            const struct evd_text names[] = {question.id, reader->studies[at].arms[i].name};
            size_t *offered = evd_sheet_position(reader, &reader->positions.control_option, names, 2);
            if (*offered != EVD_IMPORTED_NONE) continue;
            *offered = question.option_count;
            *EVD_SHEET_APPEND(reader, question.options, question.option_count) =
                (struct evd_imported_option){names[1], names[1]};
        }
    }
    if (lacking == 0) return EVD_TEXT("");
    const struct evd_text given = evd_sheet_choice(reader, question.id);
    if (question.option_count > 2 || equals(given, "(first)") || equals(given, "(last)")) {
        *EVD_SHEET_APPEND(reader, question.options, question.option_count) =
            (struct evd_imported_option){EVD_TEXT("(first)"), EVD_TEXT("The first arm of each study")};
        *EVD_SHEET_APPEND(reader, question.options, question.option_count) =
            (struct evd_imported_option){EVD_TEXT("(last)"), EVD_TEXT("The last arm of each study")};
    }
    question.text = round == 1 ? EVD_TEXT("Which arm is the control?")
                               : evd_text_print(reader->arena,
                                                "Studies without that arm: %zu, such as " EVD_TEXT_FMT
                                                ". Which arm is the control there?",
                                                lacking, EVD_TEXT_ARG(first));
    return evd_sheet_ask(reader, question);
}

static void take_chosen_control(struct evd_imported_study *study, const struct evd_sheet_arm *arms,
                                struct evd_text name) {
    if (!lacks_control(study)) return;
    if (equals(name, "(first)")) name = arms[0].name;
    if (equals(name, "(last)")) name = arms[study->arm_count - 1].name;
    for (size_t i = 0; i < study->arm_count; i++)
        study->arms[i].is_control = evd_text_equal_ignoring_case(arms[i].name, name);
}

/* The only control of the arm's experiment, or EVD_IMPORTED_NONE. */
static size_t control_in_experiment(const struct evd_imported_study *study, const struct evd_sheet_arm *arms,
                                    size_t arm) {
    size_t found = EVD_IMPORTED_NONE, count = 0;
    for (size_t i = 0; i < study->arm_count && arms[arm].experiment > 0; i++) {
        if (!study->arms[i].is_control || arms[i].experiment != arms[arm].experiment) continue;
        found = i;
        count++;
    }
    return count == 1 ? found : EVD_IMPORTED_NONE;
}

static void unnumber_lone_experiment(struct evd_imported_study *study, const struct evd_sheet_arm *arms) {
    for (size_t i = 0; i < study->arm_count; i++)
        if (arms[i].experiment != arms[0].experiment || arms[i].experiment == 0 || arms[i].repeat > 1) return;
    for (size_t i = 0; i < study->arm_count; i++)
        study->arms[i].name = arms[i].name;
}

void evd_sheet_finish_arms(struct evd_sheet_reader *reader) {
    struct evd_imported_review *review = &reader->review;
    for (size_t at = 0; at < review->study_count; at++) {
        take_stated_controls(&review->studies[at], reader->studies[at].arms);
        if (equals(evd_sheet_choice(reader, EVD_TEXT("arms")), "together"))
            take_grouped_controls(reader, &review->studies[at], reader->studies[at].arms);
    }
    struct evd_text name;
    for (size_t round = 1; (name = ask_for_control(reader, round)).size_bytes > 0; round++)
        for (size_t at = 0; at < review->study_count; at++)
            take_chosen_control(&review->studies[at], reader->studies[at].arms, name);
    for (size_t at = 0; at < review->study_count; at++) {
        struct evd_imported_study *study = &review->studies[at];
        unnumber_lone_experiment(study, reader->studies[at].arms);
        for (size_t i = 0; i < study->arm_count && count_controls(study) > 1; i++) {
            size_t partner = reader->studies[at].arms[i].partner;
            if (partner == EVD_IMPORTED_NONE) partner = control_in_experiment(study, reader->studies[at].arms, i);
            if (!study->arms[i].is_control && partner != EVD_IMPORTED_NONE && study->arms[partner].is_control)
                study->arms[i].control = partner;
        }
    }
}

void evd_sheet_list_lone_arms(struct evd_sheet_reader *reader) {
    const struct evd_imported_review *review = &reader->review;
    struct evd_sheet_names compared = {0};
    for (size_t at = 0; at < review->study_count; at++)
        for (size_t i = 0; review->studies[at].arm_count > 1 && i < review->studies[at].result_count; i++)
            *evd_sheet_position(reader, &compared, &review->outcomes[review->studies[at].results[i].outcome].name, 1) =
                EVD_IMPORTED_STUDIES;
    for (size_t at = 0; at < review->study_count; at++) {
        const struct evd_imported_study *study = &review->studies[at];
        for (size_t i = 0; study->arm_count == 1 && reader->studies[at].arms->has_own_rows && i < study->result_count;
             i++) {
            const struct evd_text outcome = review->outcomes[study->results[i].outcome].name;
            size_t *listed = evd_sheet_position(reader, &compared, &outcome, 1);
            if (*listed == EVD_IMPORTED_NONE || *listed == at || study->results[i].arm == EVD_IMPORTED_NONE) continue;
            *listed = at;
            evd_sheet_omit_summary(
                reader, outcome,
                evd_text_print(reader->arena,
                               EVD_TEXT_FMT " is imported, but not pooled. It has a row only for the arm “" EVD_TEXT_FMT
                                            "”.",
                               EVD_TEXT_ARG(study->label), EVD_TEXT_ARG(study->arms->name)));
        }
    }
}
