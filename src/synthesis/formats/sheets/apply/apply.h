/*
 * From recipes and cells to the model. Nothing here reads a heading.
 *
 * passes.c gives the recipes their columns, and rows.c walks the rows. It builds the model through studies.c, results.c
 * and arms.c. sources.c and qualifiers.c read the slots that say what a row's numbers mean.
 */
#ifndef SYNTHESIS_FORMATS_SHEETS_APPLY_APPLY_H
#define SYNTHESIS_FORMATS_SHEETS_APPLY_APPLY_H

#include "synthesis/formats/sheets/sheets.h"

/* A recipe with its columns. Group 0 has what belongs to no arm, or to the row's own. */
struct evd_sheet_block {
    struct evd_recipe *recipe;
    size_t group_count;
    struct evd_sheet_group groups[EVD_SHEET_GROUPS + 1]; /* without keys */
    const struct evd_recipe_slots *slots[EVD_SHEET_GROUPS + 1];
    const struct evd_sheet_column *columns[EVD_SHEET_GROUPS + 1][EVD_COLUMN_ROLES]; /* each slot's first */
    struct evd_compound cells[EVD_SHEET_GROUPS + 1][EVD_COLUMN_ROLES]; /* what the column's compound cells hold */
};

/* What the model does not keep of an arm. */
struct evd_sheet_arm {
    struct evd_text name; /* as the file has it, without its experiment or the number of a repeat */
    enum evd_side side;
    size_t partner;    /* the other arm of its first row, or EVD_IMPORTED_NONE */
    size_t experiment; /* 0: the sheet has none */
    struct evd_text experiment_name;
    size_t repeat;
    bool has_own_rows; /* its numbers do not stand beside another arm's */
};

/* What the model does not keep of a study. */
struct evd_sheet_study {
    struct evd_sheet_arm *arms; /* parallel to its arms */
    struct evd_sheet_experiment *experiments;
    size_t experiment_count, latest_experiment;
    struct evd_sheet_described_row *rows;
    size_t row_count;
    size_t *given; /* the results that its rows gave, row after row */
    size_t given_count;
};

/* The row being read, with what it inherits from those above. */
struct evd_sheet_place {
    struct evd_result_sheet *sheet;
    const struct evd_sheet_row *row;
    const struct evd_sheet_row *lead; /* the latest row that names a study, an outcome or a time */
    struct evd_text label, outcome, time, arm;
    struct evd_text suffix;              /* the words after the year, where they name one of a study's results */
    struct evd_text labelled_experiment; /* the same, where they name an experiment */
    size_t pair;           /* from 1, where descriptions say which of a study's rows belong together; otherwise 0 */
    struct evd_text title; /* the last lone text above */
    /* By part of these slots: the row that has its text. See evd_sheet_outline. */
    const struct evd_sheet_row *study_rows[EVD_RECIPE_PARTS], *outcome_rows[EVD_RECIPE_PARTS];
    int64_t year;
    size_t experiment; /* of its study, from 1; 0: the sheet has none */
    bool rows_are_experiments;
    bool names_exposures; /* its column of arms names what each estimate is of */
    bool continues;       /* it names no study of its own */
    bool is_lenient;      /* a cell that cannot be read is only listed */
};

/* passes.c */

struct evd_sheet_passes {
    struct evd_result_sheet *items;
    size_t count;
};

/**
 * Add a copy of the table for each run of recipes that take the same rows and name them alike, so that a row is read
 * once for all of them.
 */
void evd_sheet_add_passes(struct evd_sheet_reader *reader, const struct evd_result_sheet *table,
                          struct evd_recipes recipes, struct evd_sheet_passes *passes);

/** The marks of the slot's column. */
unsigned evd_sheet_marks(const struct evd_sheet_block *block, size_t group, enum evd_column_role role);

/* sources.c */

/** The row's text in a column, as the part's map has it, or the part's own text, or the title. */
struct evd_text evd_sheet_part_text(const struct evd_sheet_place *place, const struct evd_recipe_part *part);

/** The text of the source's first part that has one. */
struct evd_text evd_sheet_first_text(const struct evd_sheet_place *place, struct evd_recipe_source source);

/** A further arm's row may leave out what the first arm's row says. Without the map. */
struct evd_text evd_sheet_inherited_text(const struct evd_sheet_place *place, const struct evd_sheet_column *column);

/** The names that the row gives a source, joined by commas. Its fixed texts are left out. */
struct evd_text evd_sheet_row_name(const struct evd_sheet_reader *reader, const struct evd_sheet_place *place,
                                   struct evd_recipe_source source, bool inherits);

/**
 * As in an outline, a row may leave out the first parts of a name, which it shares with the rows above. Updates `rows`,
 * by part, with the place's row. A row without any part changes nothing, and gives false.
 */
bool evd_sheet_outline(const struct evd_sheet_place *place, struct evd_recipe_source source, bool inherits,
                       const struct evd_sheet_row *rows[EVD_RECIPE_PARTS]);

/** The names in these rows, joined by commas. */
struct evd_text evd_sheet_outlined_name(const struct evd_sheet_reader *reader, const struct evd_sheet_place *place,
                                        struct evd_recipe_source source,
                                        const struct evd_sheet_row *const rows[EVD_RECIPE_PARTS]);

/** Adds the source's fixed texts to a name from evd_sheet_outlined_name. */
struct evd_text evd_sheet_whole_name(const struct evd_sheet_reader *reader, struct evd_recipe_source source,
                                     struct evd_text name);

/** The row's whole name for a unit, subgroup or experiment. */
struct evd_text evd_sheet_joined(const struct evd_sheet_reader *reader, const struct evd_sheet_place *place,
                                 enum evd_column_role role);

/* yields.c: what each recipe took. */

void evd_sheet_count_filtered(struct evd_sheet_reader *reader, const struct evd_sheet_place *place);

struct evd_sheet_result;

/** `is_left_out`: its results were not stored, for example because they repeat others. */
void evd_sheet_count_row(struct evd_sheet_reader *reader, const struct evd_sheet_place *place,
                         const struct evd_sheet_block *block, const struct evd_sheet_result *results, size_t count,
                         bool is_left_out);

/** Note that the row has numbers for an outcome. It has no results while a question about them is open. */
void evd_sheet_enter(struct evd_sheet_reader *reader, const struct evd_sheet_place *place,
                     const struct evd_sheet_block *block, struct evd_text outcome,
                     const struct evd_sheet_result *results, size_t count);

/* twins.c: does another study have the same numbers, and has a person said that they were entered twice? */
bool evd_sheet_was_entered_twice(struct evd_sheet_reader *reader, const struct evd_sheet_place *place, size_t study,
                                 const struct evd_sheet_result *results, size_t count);

/** Has an earlier recipe made this result of the same cells? The first recipes that do are listed. */
bool evd_sheet_was_read_before(struct evd_sheet_reader *reader, const struct evd_sheet_place *place,
                               const struct evd_sheet_block *block, const struct evd_sheet_result *result);

/* fillers.c: takes out zeros that only fill a cell, and totals that stand above their rows. Needs the blocks. */
void evd_sheet_remove_fillers(struct evd_sheet_reader *reader, struct evd_result_sheet *sheet);

/* codes.c: empties the cells whose number a person has called a code for a missing value. */
void evd_sheet_remove_codes(struct evd_sheet_reader *reader, struct evd_result_sheet *sheet);

/* unused.c */

/** Leave a cell out. Nothing is imported until a person agrees. `problem` completes a sentence about its text. */
void evd_sheet_reject(struct evd_sheet_reader *reader, const struct evd_sheet_place *place,
                      const struct evd_sheet_column *column, const char *problem);

/** The row's cell in this column is accounted for. The column may be NULL. */
void evd_sheet_use(const struct evd_sheet_place *place, const struct evd_sheet_column *column);

/** Marks a column as unused again. */
void evd_sheet_forget_use(const struct evd_sheet_place *place, const struct evd_sheet_column *column);

/** After a row is read: count its cells that were not taken. */
void evd_sheet_count_unused(const struct evd_sheet_reader *reader, const struct evd_sheet_place *place, size_t study);

void evd_sheet_list_unused(struct evd_sheet_reader *reader, const struct evd_result_sheet *sheet);

/* rows.c */

#define EVD_SHEET_NO_RESULT "The row has no result."

/** Empty if the row names no study. */
struct evd_text evd_sheet_row_label(const struct evd_sheet_reader *reader, const struct evd_sheet_place *place);

/** Does any row name a study that has results? */
bool evd_sheet_names_known_study(struct evd_sheet_reader *reader, struct evd_result_sheet *sheet);

/** Before several passes over a table are read, so that none lists a row that another takes. */
void evd_sheet_note_taken_rows(struct evd_sheet_reader *reader, const struct evd_result_sheet *sheet);

void evd_sheet_read_rows(struct evd_sheet_reader *reader, struct evd_result_sheet *sheet, bool adds_studies);

/** Does any row of the file have this label? */
bool evd_sheet_is_written_label(struct evd_sheet_reader *reader, struct evd_text label);

/* sums.c */

/* The counts of some rows, added up by column. */
struct evd_sheet_sums {
    const struct evd_sheet_reader *reader;
    struct evd_sheet_column_sum *columns;
    size_t row_count;
};

struct evd_sheet_sums evd_sheet_sums_new(const struct evd_sheet_reader *reader, const struct evd_result_sheet *sheet);
void evd_sheet_sums_add(struct evd_sheet_sums *sums, const struct evd_sheet_place *place);
void evd_sheet_sums_clear(struct evd_sheet_sums *sums, const struct evd_result_sheet *sheet);

/** Is each count of the row the sum of its column, and more surely than by chance? */
bool evd_sheet_sums_match(const struct evd_sheet_sums *sums, const struct evd_sheet_place *place);

/** False if the sizes of two rows add up by chance: a mean of the row is neither their average nor their sum. */
bool evd_sheet_sums_allow_means(const struct evd_sheet_sums *sums, const struct evd_sheet_place *place);

/* numbers.c */

/* The numbers of one arm, or of one estimate, by role. */
struct evd_sheet_numbers {
    struct evd_text of[EVD_COLUMN_ROLES];
    const struct evd_sheet_column *from[EVD_COLUMN_ROLES];
    uint64_t fallbacks; /* the roles whose columns have that mark */
};

/** Add what the sheet's numbers show to the file's decimal mark. */
void evd_sheet_find_mark(struct evd_sheet_reader *reader, const struct evd_result_sheet *sheet);

/** Why a text could not be read as a number, for evd_sheet_reject. */
const char *evd_sheet_number_problem(const struct evd_sheet_reader *reader, struct evd_text text);

/** Read a group's cells. Numbers that share a cell get their own roles. False if a cell was rejected. */
bool evd_sheet_read_numbers(struct evd_sheet_reader *reader, const struct evd_sheet_place *place,
                            const struct evd_sheet_block *block, size_t group, struct evd_text outcome,
                            struct evd_sheet_numbers *ret_numbers);

/** A computed number with 12 digits; empty if it is out of range. */
struct evd_text evd_sheet_print(const struct evd_sheet_reader *reader, double number);

/* proportions.c: turns a proportion into events. False if it is rejected, or has to wait for an answer. */
bool evd_sheet_count_proportion(struct evd_sheet_reader *reader, const struct evd_sheet_place *place,
                                struct evd_text outcome, struct evd_sheet_numbers *numbers);

/* results.c */

/* A result before it has a study. */
struct evd_sheet_result {
    struct evd_imported_outcome outcome;
    struct evd_imported_result result;
    struct evd_text arm, comparator; /* names; empty: none */
    enum evd_side side;
    size_t experiment; /* of its arms; 0: none */
    struct evd_text experiment_name;
    bool is_of_arm_row;      /* each arm has a row of its own */
    bool has_stated_repeats; /* a person has said what repeated rows are */
};

/** The name of the row's outcome in one block. */
struct evd_text evd_sheet_outcome_name(struct evd_sheet_reader *reader, const struct evd_sheet_place *place,
                                       const struct evd_sheet_block *block);

/** The row's results in one block. Returns their number. */
size_t evd_sheet_read_block(struct evd_sheet_reader *reader, const struct evd_sheet_place *place,
                            const struct evd_sheet_block *block, struct evd_sheet_result ret_results[EVD_SHEET_GROUPS]);

/** The slot whose column names the treated arm of a block that has only estimates. NULL unless it has just one such. */
const struct evd_recipe_source *evd_sheet_exposure_source(const struct evd_sheet_block *block);

/* experiments.c */

/** Does no column name experiments or arms? */
bool evd_sheet_rows_may_be_experiments(const struct evd_result_sheet *sheet);

/** Has a person said that each row is one? */
bool evd_sheet_rows_are_experiments(const struct evd_sheet_reader *reader, const struct evd_result_sheet *sheet);

/** The number of the row's experiment in its study, or 0. Call it once for a row. */
size_t evd_sheet_experiment(struct evd_sheet_reader *reader, const struct evd_sheet_place *place, size_t study);

void evd_sheet_place_in_experiment(struct evd_sheet_reader *reader, const struct evd_sheet_place *place, size_t study,
                                   struct evd_sheet_result *results, size_t count);

/** After all rows: ask once whether the subgroups of a study share participants. */
void evd_sheet_ask_about_strata(struct evd_sheet_reader *reader);

/* namesakes.c */

/** The row's label, with a letter from b on if its paper is not the first of that label. */
struct evd_text evd_sheet_paper_label(struct evd_sheet_reader *reader, const struct evd_sheet_place *place);

/** After all rows: the first of several papers gets its letter too, and a proposal that breaks up a trial is withdrawn.
 */
void evd_sheet_finish_papers(struct evd_sheet_reader *reader);

/* suffixes.c */

/** Before any row is read: ask whether labels with the same first author and year are one study. */
void evd_sheet_find_suffixes(struct evd_sheet_reader *reader);

/** If they are, give the row that study's label, and take what follows the year as its suffix or experiment. */
void evd_sheet_take_suffix(struct evd_sheet_reader *reader, struct evd_sheet_place *place);

/* described_pairs.c */

/* A row of one arm, as evd_sheet_find_pairs needs it. */
struct evd_sheet_arm_row {
    const struct evd_sheet_row *row;
    size_t group; /* equal for the rows of a study that no slot but the arm tells apart */
    size_t arm;   /* equal for those of one arm in one group. Both are below the number of rows */
};

/** By the index of the sheet's rows: the `pair` of their place. NULL if a person says that no column pairs. */
const size_t *evd_sheet_find_pairs(struct evd_sheet_reader *reader, const struct evd_result_sheet *sheet,
                                   const struct evd_sheet_arm_row *rows, size_t count);

/* qualifiers.c */

/** Give a result the row's unit, subgroup, time, direction and kind of score. */
void evd_sheet_qualify(struct evd_sheet_reader *reader, const struct evd_sheet_place *place,
                       const struct evd_sheet_block *block, struct evd_sheet_result *result);

/** What the column that marks the control says of the row's arm. */
enum evd_side evd_sheet_side(struct evd_sheet_reader *reader, const struct evd_sheet_place *place);

/** The number, from 1, of the first column that marks the row as left out; 0 if none does. */
size_t evd_sheet_excluding_column(struct evd_sheet_reader *reader, const struct evd_sheet_place *place);

/** Is the row marked as left out? Then it is listed. */
bool evd_sheet_leaves_out(struct evd_sheet_reader *reader, const struct evd_sheet_place *place);

/** What the row calls its spread: sd, se, variance, halfCi, fullCi, other or heading. Empty while a question is open.
 */
struct evd_text evd_sheet_spread_kind(struct evd_sheet_reader *reader, const struct evd_sheet_place *place,
                                      struct evd_recipe_source source);

/* pairs.c: results that belong together only by their rows. */

enum { EVD_SHEET_TURN_NAMES = 7 };

/** Which of its arm's rows this is, from 1. The last name is the arm's, and the others say what its rows share. */
size_t evd_sheet_take_turn(struct evd_sheet_reader *reader, const struct evd_sheet_place *place,
                           const struct evd_text names[EVD_SHEET_TURN_NAMES]);

/** The row gave no result, so the order of its study's rows pairs nothing. */
void evd_sheet_note_gap(struct evd_sheet_reader *reader, const struct evd_sheet_place *place);

/** After all rows: refuse the file if rows are paired by their order, and an arm has fewer than another. */
void evd_sheet_check_turns(struct evd_sheet_reader *reader);

/** Call it for each result that a row gives, whether it is stored or not. */
void evd_sheet_note_score(struct evd_sheet_reader *reader, const struct evd_sheet_result *result);

/** Where changes are calculated, take out each baseline that went to another study or arm than its row's scores. */
void evd_sheet_drop_stray_baselines(struct evd_sheet_reader *reader);

/** Where a study has several effects, names each baseline for the final scores in its row. */
void evd_sheet_tie_baselines(struct evd_sheet_reader *reader);

/* scales.c: after the studies are finished. */
void evd_sheet_ask_about_scales(struct evd_sheet_reader *reader);

/* interventions.c: after the controls are known. */
void evd_sheet_group_arms(struct evd_sheet_reader *reader);

/* estimates.c: fills in the type and numbers of an estimate. False if it has to wait for an answer, or is rejected. */
bool evd_sheet_read_estimate(struct evd_sheet_reader *reader, const struct evd_sheet_place *place,
                             const struct evd_sheet_block *block, const struct evd_sheet_numbers *numbers,
                             struct evd_sheet_result *result);

/** Where a row has two arms' results and an estimate, has a person chosen that? She is asked if they disagree. */
bool evd_sheet_prefers_estimate(struct evd_sheet_reader *reader, const struct evd_sheet_place *place,
                                const struct evd_sheet_block *block, const struct evd_sheet_result arms[2]);

/** The same for a row that has the numbers of one group, and names no arm. Only a sent recipe is asked about. */
bool evd_sheet_prefers_estimate_to_group(struct evd_sheet_reader *reader, const struct evd_sheet_place *place,
                                         const struct evd_sheet_numbers *numbers, struct evd_text outcome);

/** Is it a ratio of exactly 1 without a precision, as a table gives for the category that the others are compared with?
 */
bool evd_sheet_is_reference_category(const struct evd_sheet_result *result);

/** After all rows: asks about each outcome in which most estimates are far from the middle of their interval. */
void evd_sheet_doubt_intervals(struct evd_sheet_reader *reader);

/** Does the recipe itself say what the estimates are? */
bool evd_sheet_states_measure(const struct evd_sheet_block *block);

/* studies.c */

/** The study with this label, which is added if `adds`. EVD_IMPORTED_NONE if there is none. */
size_t evd_sheet_study(struct evd_sheet_reader *reader, const struct evd_sheet_place *place, struct evd_text label,
                       bool adds);

/** Take what the row says about the study itself: its reference, characteristics and risk of bias. */
void evd_sheet_describe_study(struct evd_sheet_reader *reader, const struct evd_sheet_place *place, size_t study);

/** After all rows: find what each judgement is of. */
void evd_sheet_finish_studies(struct evd_sheet_reader *reader);

/** The label of a column's question. */
struct evd_text evd_sheet_column_label(const struct evd_sheet_reader *reader, const struct evd_sheet_place *place,
                                       const struct evd_sheet_column *column);

/* descriptions.c */

/** Does an empty cell of this column mean the value above it? `where` names one. `is_likely` is assumed meanwhile. */
bool evd_sheet_ask_if_repeated(struct evd_sheet_reader *reader, struct evd_text heading, struct evd_text where,
                               bool is_likely);

/** The row being read has given the study's result with this index, or has repeated it. */
void evd_sheet_note_result(struct evd_sheet_reader *reader, const struct evd_sheet_place *place, size_t study,
                           size_t result);

/** After a row's results. `section` is its answer to the question "Subgroup", or empty. */
void evd_sheet_note_descriptions(struct evd_sheet_reader *reader, const struct evd_sheet_place *place, size_t study,
                                 struct evd_text section);

/** Once the controls are known: gives each description to the studies, the arms or the results. */
void evd_sheet_place_descriptions(struct evd_sheet_reader *reader);

/* question_kinds.c: decides each description's kind of question, once its values are placed. */
void evd_sheet_find_question_kinds(struct evd_sheet_reader *reader);

/* effects.c */

/** Gives the results of a row their effect's number. False if the row is left out. */
bool evd_sheet_number_effect(struct evd_sheet_reader *reader, const struct evd_sheet_place *place, size_t study,
                             struct evd_sheet_result *results, size_t count);

/** The study's next number for an effect of this outcome and time. */
size_t evd_sheet_next_effect(struct evd_sheet_reader *reader, size_t study, struct evd_text outcome,
                             struct evd_text time, struct evd_text experiment);

/** After all effects are known: a lone one loses its number. Where a row cannot state one, it goes into the time. */
void evd_sheet_finish_effects(struct evd_sheet_reader *reader);

/* designs.c */

/** Read the slot of designs. A text that mentions no design is rejected. */
void evd_sheet_take_design(struct evd_sheet_reader *reader, const struct evd_sheet_place *place,
                           struct evd_imported_study *study);

/** After all rows: ask for the design of the studies that have none. */
void evd_sheet_ask_for_design(struct evd_sheet_reader *reader);

/* arms.c */

/** Store the results of one block of a row. Returns their study, which is another if the row repeats a name. */
size_t evd_sheet_store(struct evd_sheet_reader *reader, const struct evd_sheet_place *place, size_t study,
                       const struct evd_sheet_result *results, size_t count, bool *ret_is_stored);

/** What the recipe or a person says that repeated rows are. No bytes if neither does. */
struct evd_text evd_sheet_stated_repeats(const struct evd_sheet_reader *reader, const struct evd_result_sheet *sheet);

/** What rows are that repeat a study's result. Empty while the question is open. */
struct evd_text evd_sheet_ask_about_repeats(struct evd_sheet_reader *reader, const struct evd_sheet_place *place,
                                            bool may_be_arms);

/** Refuses the file if a study has this many rows for one outcome. */
bool evd_sheet_may_repeat(struct evd_sheet_reader *reader, const struct evd_sheet_place *place, size_t number);

/** An arm's name as the file has it, without the number that marks a repeat. */
struct evd_text evd_sheet_arm_name(const struct evd_sheet_reader *reader, size_t study, size_t arm);

/** After all rows: lists the studies that have rows for only one arm, where others compare arms. */
void evd_sheet_list_lone_arms(struct evd_sheet_reader *reader);

/** After all rows: ask which arms are controls, where the file does not say. */
void evd_sheet_finish_arms(struct evd_sheet_reader *reader);

/** The name that a row's outcome is read as: an earlier, nearly equal one if a person says that they are the same. */
struct evd_text evd_sheet_outcome_spelling(struct evd_sheet_reader *reader, struct evd_text name);

/* controls.c: after the arms are grouped. */
void evd_sheet_separate_controls(struct evd_sheet_reader *reader);

/* variances.c */

/** Notes the row if its variance leaves the result without a usable spread. */
void evd_sheet_check_variance(struct evd_sheet_reader *reader, const struct evd_sheet_place *place,
                              const struct evd_sheet_numbers *numbers, const struct evd_sheet_result *result);

void evd_sheet_list_bad_variances(struct evd_sheet_reader *reader);

#endif
