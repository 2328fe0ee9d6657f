/*
 * Several experiments of one study. Each gets arms of its own, named after the experiment and linked to its control,
 * which any form with outcome tables can hold. A result without arms becomes a subgroup, and names its experiment.
 */
#include "evidenced/base/array.h"
#include "evidenced/synthesis/domain/analysis/plan.h"
#include "evidenced/synthesis/domain/imported/names.h"
#include "synthesis/formats/sheets/apply/apply.h"
#include "synthesis/formats/sheets/apply/spellings.h"

enum { MOST_EXPERIMENTS = 200, WORD_BITS = 64 };

struct evd_sheet_experiment {
    struct evd_text name;
    const struct evd_result_sheet *sheet;
    const struct evd_sheet_row *row; /* its first */
    bool has_further_rows;
};

/* The experiments of a study that have a row for one outcome, time and subgroup. */
struct evd_sheet_experiment_set {
    uint64_t bits[MOST_EXPERIMENTS / WORD_BITS + 1];
};

bool evd_sheet_rows_may_be_experiments(const struct evd_result_sheet *sheet) {
    return sheet->by_role[EVD_HOLDS_EXPERIMENT] == NULL && sheet->by_role[EVD_HOLDS_ARM] == NULL &&
           sheet->by_role[EVD_HOLDS_IS_CONTROL] == NULL;
}

/* Returns its number, or 0 if there is no room. */
static size_t add_experiment(struct evd_sheet_reader *reader, const struct evd_sheet_place *place,
                             struct evd_sheet_study *own, struct evd_text name) {
    if (!evd_sheet_has_room(reader, own->experiment_count, MOST_EXPERIMENTS, "experiments in a study")) return 0;
    *EVD_SHEET_APPEND(reader, own->experiments, own->experiment_count) =
        (struct evd_sheet_experiment){.name = name, .sheet = place->sheet, .row = place->row};
    return own->experiment_count;
}

/* A row that names none continues the study's latest. */
static size_t named_experiment(struct evd_sheet_reader *reader, const struct evd_sheet_place *place,
                               struct evd_sheet_study *own) {
    const struct evd_text of_column = evd_sheet_joined(reader, place, EVD_HOLDS_EXPERIMENT);
    struct evd_text names[] = {place->label,
                               evd_names_join(place->labelled_experiment, ", ", of_column, reader->arena)};
    if (names[1].size_bytes == 0 && own->latest_experiment > 0) return own->latest_experiment;
    if (names[1].size_bytes == 0) names[1] = EVD_TEXT("unnamed");
    size_t *number = evd_sheet_position(reader, &reader->positions.experiment, names, 2);
    if (*number == EVD_IMPORTED_NONE) *number = add_experiment(reader, place, own, names[1]);
    return own->latest_experiment = *number;
}

/*
 * Adds an experiment that the sheet does not name. It is named by the first number that no experiment of this study
 * has, in any sheet.
 */
static size_t add_unnamed_experiment(struct evd_sheet_reader *reader, const struct evd_sheet_place *place,
                                     struct evd_sheet_study *own) {
    for (size_t count = own->experiment_count + 1;; count++) {
        const struct evd_text names[] = {place->label, evd_text_print(reader->arena, "%zu", count)};
        size_t *number = evd_sheet_position(reader, &reader->positions.experiment, names, 2);
        if (*number == EVD_IMPORTED_NONE) return *number = add_experiment(reader, place, own, names[1]);
    }
}

static bool is_trait(const struct evd_sheet_column *column) {
    return column->role == EVD_HOLDS_CHARACTERISTIC || column->role == EVD_HOLDS_ARM;
}

static void number_traits(struct evd_sheet_reader *reader, struct evd_result_sheet *sheet) {
    if (sheet->traits != NULL) return;
    sheet->trait_count = reader->trait_count + sheet->column_count;
    sheet->traits = EVD_NEW_ARRAY(reader->arena, const struct evd_sheet_column *, sheet->trait_count);
    EACH_COLUMN(column, sheet) {
        if (!is_trait(column)) continue;
        size_t *trait = evd_sheet_position(reader, &reader->positions.trait, &column->name, 1);
        if (*trait == EVD_IMPORTED_NONE || sheet->traits[*trait] != NULL) *trait = reader->trait_count++;
        column->trait = *trait;
        sheet->traits[*trait] = column;
    }
}

/* An empty cell says nothing against it. Nor does a column that the experiment's sheet lacks. */
static bool shares_traits(const struct evd_sheet_place *place, const struct evd_sheet_experiment *experiment) {
    for (size_t i = 0; i < place->row->count; i++) {
        const struct evd_sheet_column *column = &place->sheet->columns[i];
        if (!is_trait(column) || column->trait >= experiment->sheet->trait_count) continue;
        const struct evd_sheet_column *theirs = experiment->sheet->traits[column->trait];
        const struct evd_text text = evd_sheet_text(place->row, column);
        if (theirs != NULL && !evd_text_equal_ignoring_case(text, evd_sheet_text(experiment->row, theirs)) &&
            !evd_sheet_cell_is_missing(text))
            return false;
    }
    return true;
}

static void doubt_order(struct evd_sheet_reader *reader, const struct evd_sheet_place *place) {
    static struct evd_imported_option options[] = {
        OPTION("order", "Each outcome and time lists the experiments in the same order")};
    const struct evd_imported_question question = {
        .id = evd_sheet_question_id(reader, "experiments", place->sheet->name), DOUBT(options, 0)};
    (void)evd_sheet_ask_at(reader, place->sheet, place->row, NULL, question,
                           ": no column says which rows of " EVD_TEXT_FMT
                           " are one experiment. Add a column that names the experiments, or confirm their order.",
                           EVD_TEXT_ARG(place->label));
}

static uint64_t *experiments_with_result(struct evd_sheet_reader *reader, const struct evd_sheet_place *place) {
    const struct evd_text names[] = {
        place->label, evd_sheet_outcome_spelling(reader, place->outcome),
        evd_sheet_first_spelling(reader, "time", place->time), place->suffix,
        evd_sheet_first_spelling(reader, "subgroup", evd_sheet_joined(reader, place, EVD_HOLDS_SUBGROUP))};
    const size_t numbers[] = {(size_t)(place->sheet - reader->sheets)};
    size_t *at = evd_sheet_numbered_position(reader, &reader->positions.experiment_rows, numbers, EVD_COUNT_OF(numbers),
                                             names, EVD_COUNT_OF(names));
    if (*at == EVD_IMPORTED_NONE) {
        *at = reader->experiment_set_count;
        (void)EVD_SHEET_APPEND(reader, reader->experiment_sets, reader->experiment_set_count);
    }
    return reader->experiment_sets[*at].bits;
}

/* The first experiment that has the row's characteristics and lacks its result, or else a new one. */
static size_t matching_experiment(struct evd_sheet_reader *reader, const struct evd_sheet_place *place,
                                  struct evd_sheet_study *own) {
    uint64_t *taken = experiments_with_result(reader, place);
    size_t found = 0, alike = 0;
    bool was_joined = false;
    for (size_t number = own->experiment_count; number > 0; number--) {
        if (!shares_traits(place, &own->experiments[number - 1])) continue;
        alike++;
        was_joined |= own->experiments[number - 1].has_further_rows;
        if (((taken[number / WORD_BITS] >> (number % WORD_BITS)) & 1U) == 0) found = number;
    }
    /* A row that joined an experiment earlier may as well belong to this new one. */
    if (found > 0 ? alike > 1 : was_joined) doubt_order(reader, place);
    if (found > 0)
        own->experiments[found - 1].has_further_rows = true;
    else
        found = add_unnamed_experiment(reader, place, own);
    taken[found / WORD_BITS] |= UINT64_C(1) << (found % WORD_BITS);
    if (found > 1) (void)evd_sheet_ask_about_repeats(reader, place, place->sheet->blocks->group_count > 0);
    return found;
}

size_t evd_sheet_experiment(struct evd_sheet_reader *reader, const struct evd_sheet_place *place, size_t study) {
    const bool is_named = place->sheet->by_role[EVD_HOLDS_EXPERIMENT] != NULL ||
                          (place->labelled_experiment.size_bytes > 0 && !place->rows_are_experiments);
    if (!is_named && !place->rows_are_experiments) return 0;
    number_traits(reader, place->sheet);
    return is_named ? named_experiment(reader, place, &reader->studies[study])
                    : matching_experiment(reader, place, &reader->studies[study]);
}

bool evd_sheet_rows_are_experiments(const struct evd_sheet_reader *reader, const struct evd_result_sheet *sheet) {
    return evd_sheet_rows_may_be_experiments(sheet) && equals(evd_sheet_stated_repeats(reader, sheet), "experiments");
}

static bool shares_equal_controls(struct evd_sheet_reader *reader, const struct evd_sheet_place *place) {
    static struct evd_imported_option options[] = {
        OPTION("own", "Each has a control of its own, or the sheet has divided the control"),
        OPTION("shared", "They are one experiment, whose control counts once")};
    const struct evd_imported_question question = {
        .id = evd_sheet_question_id(reader, "equalControls", place->sheet->name), DOUBT(options, 0)};
    const struct evd_text answer = evd_sheet_ask_at(reader, place->sheet, place->row, NULL, question,
                                                    ": two experiments of " EVD_TEXT_FMT
                                                    " have the same numbers in one arm. What are such experiments?",
                                                    EVD_TEXT_ARG(place->label));
    return equals(answer, "shared");
}

/* The first experiment of the study in which this arm has these numbers. */
static size_t first_with(struct evd_sheet_reader *reader, const struct evd_sheet_place *place,
                         const struct evd_sheet_result *result) {
    struct evd_buffer numbers;
    evd_buffer_init(&numbers, reader->arena, EVD_IMPORTED_NUMBERS);
    for (size_t i = 0; i < EVD_IMPORTED_NUMBERS; i++) {
        if (result->result.numbers[i].size_bytes > 0) evd_buffer_add_text(&numbers, result->result.numbers[i]);
        evd_buffer_add_byte(&numbers, ' ');
    }
    const struct evd_text names[] = {place->label, result->outcome.name, result->result.time, result->arm,
                                     evd_buffer_text(&numbers)};
    size_t *first = evd_sheet_position(reader, &reader->positions.experiment_arm, names, EVD_COUNT_OF(names));
    if (*first == EVD_IMPORTED_NONE) *first = place->experiment;
    return *first;
}

void evd_sheet_place_in_experiment(struct evd_sheet_reader *reader, const struct evd_sheet_place *place, size_t study,
                                   struct evd_sheet_result *results, size_t count) {
    size_t experiment = place->experiment;
    /* Among correlated rows, the experiments are as the recipe names them. */
    const bool may_share = count > 1 && !results->outcome.has_correlated_rows;
    for (size_t i = 0; i < count && may_share && experiment > 0; i++) {
        const size_t first =
            results[i].side == EVD_SIDE_TREATMENT ? place->experiment : first_with(reader, place, &results[i]);
        if (first != place->experiment && shares_equal_controls(reader, place)) experiment = first;
    }
    for (size_t i = 0; i < count && experiment > 0; i++) {
        const struct evd_text name = reader->studies[study].experiments[experiment - 1].name;
        struct evd_text *subgroup = &results[i].result.subgroup;
        const bool is_compared = results[i].arm.size_bytes > 0 &&
                                 (count > 1 || results[i].is_of_arm_row || results[i].comparator.size_bytes > 0 ||
                                  place->sheet->blocks->group_count > 1);
        if (!is_compared && reader->file->takes_experiments) results[i].result.experiment = name;
        if (results[i].arm.size_bytes > 0) {
            results[i].experiment = experiment;
            results[i].experiment_name = name;
            continue;
        }
        const struct evd_text whole = evd_imported_experiment_name(name, reader->arena);
        *subgroup =
            evd_sheet_name(reader, evd_text_print(reader->arena, EVD_TEXT_FMT "%s" EVD_TEXT_FMT, EVD_TEXT_ARG(whole),
                                                  subgroup->size_bytes > 0 ? ", " : "", EVD_TEXT_ARG(*subgroup)));
        reader->review.has_disjoint_subgroups = true;
    }
}

static bool has_strata(struct evd_sheet_reader *reader, const struct evd_imported_study *study) {
    for (size_t i = 0; i < study->result_count; i++) {
        const struct evd_imported_result *result = &study->results[i];
        if (result->subgroup.size_bytes == 0) continue;
        const struct evd_text names[] = {study->label, reader->review.outcomes[result->outcome].name};
        size_t *first = evd_sheet_position(reader, &reader->positions.first_stratum, names, 2);
        if (*first == EVD_IMPORTED_NONE) *first = i;
        if (!evd_text_equal_ignoring_case(result->subgroup, study->results[*first].subgroup)) return true;
    }
    return false;
}

void evd_sheet_ask_about_strata(struct evd_sheet_reader *reader) {
    static struct evd_imported_option options[] = {OPTION("unknown", "They may: choose the results study by study"),
                                                   OPTION("disjoint", "They share nobody: combine them in each study")};
    struct evd_imported_review *review = &reader->review;
    if (equals(evd_sheet_choice(reader, EVD_TEXT("suffixes")), "same")) {
        review->has_disjoint_subgroups = false; /* the left and the right knee are subgroups now */
        return;
    }
    bool has_column = false;
    for (size_t at = 0; at < reader->sheet_count; at++)
        has_column |= reader->sheets[at].by_role[EVD_HOLDS_SUBGROUP] != NULL;
    size_t at = 0;
    while (has_column && at < review->study_count && !has_strata(reader, &review->studies[at]))
        at++;
    if (!has_column || at == review->study_count) return;
    const struct evd_imported_question question = {.id = EVD_TEXT("subgroups"), DOUBT(options, 0)};
    const struct evd_text answer = evd_sheet_askf(
        reader, question,
        EVD_TEXT_FMT " has results for several subgroups. Do the subgroups of a study share participants?",
        EVD_TEXT_ARG(review->studies[at].label));
    review->has_disjoint_subgroups = equals(answer, "disjoint");
}
