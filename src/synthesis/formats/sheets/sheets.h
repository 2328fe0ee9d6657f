/*
 * The state of the reader of result tables. docs/api/recipes.md has its rules.
 *
 *   cells ► propose/ ► recipes (recipe.h) ► apply/ ► the model
 *
 * propose/ reads the headings. apply/ may print one, but takes every result from the recipes, whether they were
 * proposed or sent. read.c leads from one to the other.
 */
#ifndef SYNTHESIS_FORMATS_SHEETS_SHEETS_H
#define SYNTHESIS_FORMATS_SHEETS_SHEETS_H

#include "evidenced/base/array.h"
#include "evidenced/base/uuid_map.h"
#include "evidenced/formats/tables/decimal_mark.h"
#include "evidenced/records/list.h"
#include "evidenced/synthesis/domain/imported/names.h"
#include "evidenced/synthesis/formats/input/imported_review.h"
#include "formats/input/source.h"
#include "synthesis/formats/sheets/recipe.h"

enum {
    EVD_SHEET_CELLS = 1000000,                       /* of a file, up to the last one with text in each row */
    EVD_SHEET_ROWS = 100000,                         /* of a file */
    EVD_SHEET_COLUMNS = 2000,                        /* of a file */
    EVD_SHEET_NAME_BYTES = EVD_LIMIT_NAME_BYTES - 40 /* of any name; leaves room for what makes it distinct */
};

struct evd_sheet_row {
    int64_t number;
    struct evd_table_cell *cells;  /* trimmed */
    struct evd_text *marked_texts; /* by cell: its text with the footnote marks that it lacks. NULL if none does */
    size_t count, filled;
    bool is_hidden;
    bool is_filtered; /* its recipe does not take it */
};

/** Case is ignored. */
bool evd_sheet_rows_are_same(const struct evd_sheet_row *a, const struct evd_sheet_row *b);

struct evd_sheet_column {
    size_t index;
    struct evd_text name;
    size_t filled, shapes[EVD_SHAPES]; /* of its data cells; filled: not missing */
    enum evd_shape shape;              /* the commonest but for missing */
    enum evd_column_role role;
    struct evd_text question; /* the id of the question about its meaning */
    bool is_hidden;
    bool is_chosen;          /* a person gave its role */
    bool is_beside_estimate; /* an arm's size, where the arms have no results */
    bool is_lone_judgement;  /* a risk of bias that may be mere text, such as a sheet's only one */
    bool describes_design;   /* a description in which a design may be noticed */
    struct {
        const char *yes, *no, *empty;
    } likely; /* the meanings to propose for such values; NULL: none */

    /* For propose/. */
    struct evd_heading *heading;
    size_t group;              /* its arm in the sheet's groups; 0: none */
    bool has_unclear_fraction; /* its heading does not call the second number of `5/95` the participants */
    bool is_unclear;           /* the heading above it may be another arm's, so a person must give its role */
    bool is_rating_in_doubt;   /* the question `ratings` asks about it */
    bool is_estimate_in_doubt; /* the question `spreadOwner` asks about it */
    bool is_stray;             /* a person chose it, and its heading names none of the outcomes */

    /* For apply/. */
    bool has_percent_first;
    size_t item;                    /* its characteristic or bias domain in the model, or EVD_IMPORTED_NONE */
    size_t trait;                   /* see the sheet's `traits` */
    struct evd_recipe_pair *values; /* what its values mean, for a role such as the direction */
    size_t value_count;
    struct evd_text other_values;
    double largest;                        /* of its proportions; 0 until that is needed */
    const struct evd_sheet_row *last_used; /* the latest row whose cell was taken or listed */
    size_t unused_count;
    int64_t first_unused; /* a row's number */
};

/* One of the arms in a row. */
struct evd_sheet_group {
    struct evd_text key, name; /* key: "treatment", "control", a digit or the name */
    enum evd_side side;
};

/* A table of a file. apply/ gets a copy for each pass over its rows: see evd_sheet_add_passes. */
struct evd_result_sheet {
    struct evd_text name;  /* empty outside a workbook */
    struct evd_text outer; /* the name of the workbook's sheet that it stands in */
    bool is_cut_off;       /* another table follows it there */
    const bool *is_hidden; /* by column; NULL outside a workbook */
    struct evd_sheet_row *rows;
    size_t row_count, first_data_row;
    struct evd_sheet_column *columns;
    size_t column_count;
    const struct evd_sheet_column *by_role[EVD_COLUMN_ROLES]; /* the first that belongs to no arm */
    bool has_bias;

    /* For propose/. */
    struct evd_sheet_group groups[EVD_SHEET_GROUPS + 1];
    size_t group_count; /* they start at 1 */
    struct evd_sheet_draft *drafts;
    size_t draft_count;

    /* For apply/. */
    size_t table;                          /* the same for all passes over it */
    const struct evd_recipe *recipe;       /* the first of the pass; one without numbers if it has no results */
    const struct evd_recipe_slots *naming; /* its slots, with those of the arm if each arm has a row */
    struct evd_sheet_block *blocks;
    size_t block_count;
    struct evd_sheet_entry *entries; /* its rows with numbers, once for each outcome */
    size_t entry_count;
    /* Where rows are experiments: the columns that describe one, by a number that a heading has in all sheets. */
    const struct evd_sheet_column **traits;
    size_t trait_count;
};

/* A row with numbers for an outcome. */
struct evd_sheet_entry {
    const struct evd_sheet_row *row, *lead;
    struct evd_text outcome, label, arm;
    size_t outcome_number;
    int effect; /* its sign; 0 if there is none */
};

/* Positions by names, ignoring case: see evd_sheet_position. Starts zeroed. */
struct evd_sheet_names {
    struct evd_uuid_map positions;
};

/* What the reader has met so far. Each leads to an index or a count, or only marks its names as seen. */
struct evd_sheet_positions {
    struct evd_sheet_names outcome_name, paired_by_order, question, row_with_result, study;
    /* Each of these belongs to one file. */
    struct evd_sheet_names arm, control_option, outcome, result;                              /* arms.c */
    struct evd_sheet_names compared_in;                                                       /* controls.c */
    struct evd_sheet_names characteristic;                                                    /* descriptions.c */
    struct evd_sheet_names arm_effect, last_effect;                                           /* effects.c */
    struct evd_sheet_names experiment, experiment_arm, experiment_rows, first_stratum, trait; /* experiments.c */
    struct evd_sheet_names study_row;                                                         /* groups.c */
    struct evd_sheet_names heading_unit;                                                      /* heading_units.c */
    struct evd_sheet_names arm_kind, comparison, control_stem;                                /* interventions.c */
    struct evd_sheet_names first_paper, last_paper, latest_paper, paper, paper_column;        /* namesakes.c */
    struct evd_sheet_names arm_turn, gap, score, series, stray_baseline, turns;               /* pairs.c */
    struct evd_sheet_names omission;                                                          /* read.c */
    struct evd_sheet_names fixed_outcome, shared_outcome;                                     /* recipes.c */
    struct evd_sheet_names taker, written_label;                                              /* rows.c */
    struct evd_sheet_names bare_spelling, plain_name, spelling, written_name;                 /* spellings.c */
    struct evd_sheet_names domain, judgement;                                                 /* studies.c */
    struct evd_sheet_names family, family_label;                                              /* suffixes.c */
    struct evd_sheet_names cell_reader, same_numbers;                                         /* twins.c */
    struct evd_sheet_names negative_variance, zero_variance;                                  /* variances.c */
    struct evd_sheet_names entered_outcome, yield;                                            /* yields.c */
};

struct evd_sheet_reader {
    const struct evd_review_file *file;
    struct evd_arena *arena;
    struct evd_source *source; /* holds the refusal */
    struct evd_result_sheet *sheets;
    size_t sheet_count;
    size_t table_count;          /* that are read */
    struct evd_recipes recipes;  /* those that were sent, or else those that are proposed */
    struct evd_text first_sheet; /* which a recipe reads unless it names another */
    bool is_silent;              /* it lists neither questions nor omissions */
    struct evd_imported_review review;
    struct evd_sheet_positions positions;
    enum evd_decimal_mark mark;
    size_t result_count, judgement_count, entry_count, unlisted_omissions;
    struct evd_text renamed_from, renamed_to; /* the latest sheet's outcome, before and after a person named it */
    size_t bad_cells, design_doubts, judgement_doubts, twin_doubts, repeating_recipes, blank_doubts, shown_cells,
        recipe_cells;
    bool names_each_exposure; /* the estimates of one study name several interventions */
    bool names_exposures;     /* a column names each estimate's intervention */
    struct evd_text first_bad_cell;
    struct evd_sheet_study *studies; /* parallel to the review's */
    struct evd_sheet_paper *papers;
    struct evd_sheet_experiment_set *experiment_sets;
    size_t paper_count, experiment_set_count, trait_count;
    struct evd_sheet_family *families; /* of labels */
    size_t family_count;
    struct evd_text suffix_meaning; /* the answer about them; empty if none has several labels */
    bool has_reserved_labels;
    struct evd_text *spellings; /* what each name of an outcome is read as */
    size_t spelling_count;
    struct evd_sheet_turns *turns;
    size_t turns_count;
    struct evd_sheet_bad_variances *bad_variances;
    size_t bad_variance_count;
    bool *is_choice_used; /* parallel to the file's */
    size_t summary_count; /* the first of the omissions */
};

/** Append a zeroed element to an array of the arena, and return it. Earlier pointers into the array become stale. */
#define EVD_SHEET_APPEND(reader, items, count) EVD_ARRAY_APPEND((reader)->arena, items, count)

#define EACH_COLUMN(column, sheet)                                                                                     \
    for (struct evd_sheet_column *column = (sheet)->columns; (column) < (sheet)->columns + (sheet)->column_count;      \
         (column)++)

#define OPTION(value, label)                                                                                           \
    { EVD_TEXT_INIT(value), EVD_TEXT_INIT(label) }

/* Members of a question: its options, and for a doubt also the index of the one that holds until a person answers. */
#define OPTIONS(list)        .options = (list), .option_count = EVD_COUNT_OF(list)
#define DOUBT(list, assumed) OPTIONS(list), .answer = (list)[assumed].value, .is_doubt = true

/** Empty for a NULL column, and past the end of the row. */
static inline struct evd_text evd_sheet_text(const struct evd_sheet_row *row, const struct evd_sheet_column *column) {
    return column != NULL && column->index < row->count ? row->cells[column->index].text : EVD_TEXT("");
}

/* reader.c */

/** The position that is stored under these names, ignoring case. It is EVD_IMPORTED_NONE until the caller sets it. */
size_t *evd_sheet_position(struct evd_sheet_reader *reader, struct evd_sheet_names *index, const struct evd_text *names,
                           size_t count);

/** The same, under these numbers too. */
size_t *evd_sheet_numbered_position(struct evd_sheet_reader *reader, struct evd_sheet_names *index,
                                    const size_t *numbers, size_t number_count, const struct evd_text *names,
                                    size_t count);

/** The person's answer to this id, or else to the part before its colon. No bytes without one. */
struct evd_text evd_sheet_choice(const struct evd_sheet_reader *reader, struct evd_text id);

/**
 * List a question once, and return the value in force. That is the person's if it is among the options, or else
 * `answer`. The question is open if that is empty. Borrows the options.
 */
struct evd_text evd_sheet_ask(struct evd_sheet_reader *reader, struct evd_imported_question question);

/** The same for a question of no special topic. Its text is only printed the first time. */
struct evd_text evd_sheet_askf(struct evd_sheet_reader *reader, struct evd_imported_question question,
                               const char *format, ...) __attribute__((format(printf, 3, 4)));

/** The same, and the text begins with the place, as evd_sheet_where names it. */
struct evd_text evd_sheet_ask_at(struct evd_sheet_reader *reader, const struct evd_result_sheet *sheet,
                                 const struct evd_sheet_row *row, const struct evd_sheet_column *column,
                                 struct evd_imported_question question, const char *format, ...)
    __attribute__((format(printf, 6, 7)));

/** The answer to a question that has been asked; NULL otherwise. It saves building the question for each row. */
const struct evd_text *evd_sheet_asked(struct evd_sheet_reader *reader, struct evd_text id);

/** `topic`, or `topic:name`. */
struct evd_text evd_sheet_question_id(const struct evd_sheet_reader *reader, const char *topic, struct evd_text name);

/** "Sheet Pain, row 14, column 3 (SD)". The row and the column may be NULL. */
struct evd_text evd_sheet_where(const struct evd_sheet_reader *reader, const struct evd_result_sheet *sheet,
                                const struct evd_sheet_row *row, const struct evd_sheet_column *column);

void evd_sheet_omit(struct evd_sheet_reader *reader, const struct evd_result_sheet *sheet,
                    const struct evd_sheet_row *row, const char *reason);

void evd_sheet_omit_column(struct evd_sheet_reader *reader, const struct evd_result_sheet *sheet,
                           const struct evd_sheet_column *column, struct evd_text reason);

/** The next line of the list of omissions. NULL if the list is full. */
struct evd_imported_omission *evd_sheet_add_omission(struct evd_sheet_reader *reader);

/** After all rows are read: an omission that comes before those of single rows, which could crowd it out. */
void evd_sheet_omit_summary(struct evd_sheet_reader *reader, struct evd_text where, struct evd_text reason);

/** Refuse the file if `count` has reached the limit. */
bool evd_sheet_has_room(struct evd_sheet_reader *reader, size_t count, size_t limit, const char *what);

/** On one line, and made to fit EVD_SHEET_NAME_BYTES. Empty for a missing value. */
struct evd_text evd_sheet_name(const struct evd_sheet_reader *reader, struct evd_text text);

/** Do the headings propose the recipes, because the request has none? Applying them must not depend on this. */
static inline bool evd_sheet_is_proposing(const struct evd_sheet_reader *reader) {
    return reader->file->recipes == NULL;
}

/* grid.c: fills `sheets`. */
void evd_sheet_load(struct evd_sheet_reader *reader);

/*
 * formatting.c: asks about hidden rows and what is struck out, and lists what else a workbook's cells lost.
 * `names_study` is by column.
 */
void evd_sheet_apply_formatting(struct evd_sheet_reader *reader, struct evd_result_sheet *sheet,
                                const bool *names_study);

/* words.c: what a cell says by itself. */

/** The answer that a value gives in a column with this role, as "SEM" gives "se". Otherwise "". */
const char *evd_sheet_plain_meaning(enum evd_column_role role, struct evd_text text);

/** The judgement of bias in the text, as the imported review spells it; empty if the text is no judgement. */
struct evd_text evd_sheet_judgement(struct evd_text text);

/** For a sign that tables use for a judgement, such as + or ?, the id of the question about it. Otherwise NULL. */
const char *evd_sheet_sign_id(struct evd_text text);

static inline bool evd_sheet_is_sign(struct evd_text text) {
    return evd_sheet_sign_id(text) != NULL;
}

/** Is the text just the name of a trial's design, or `other`? A column with further words stays a question too. */
bool evd_sheet_is_trial_design(struct evd_text text);

/** A number as the model writes it; empty if the text is none. */
struct evd_text evd_sheet_normal_number(const struct evd_sheet_reader *reader, struct evd_text text);

/** The same for a cell that is one number, with the file's decimal mark. Asks nothing. */
struct evd_text evd_sheet_plain_number(const struct evd_sheet_reader *reader, struct evd_text text);

double evd_sheet_double(struct evd_text number);

/* agreement.c */

/* NAN where the row has none. */
struct evd_sheet_arm_numbers {
    double events, mean, sd, size;
};

/** Above 0 if the estimate clearly does not follow from two arms' numbers. NAN if they cannot give its measure. */
double evd_sheet_estimate_excess(struct evd_scale scale, double estimate, const struct evd_sheet_arm_numbers arms[2]);

/* table_view.c */

/** What a report shows of a table, taken before anything is left out of it. */
struct evd_imported_table evd_sheet_view_rows(struct evd_sheet_reader *reader, const struct evd_result_sheet *sheet);

/** Add a column to the view. */
struct evd_imported_column *evd_sheet_view_column(struct evd_sheet_reader *reader, const struct evd_result_sheet *sheet,
                                                  const struct evd_sheet_column *column,
                                                  struct evd_imported_table *table);

/** Add the view to the review. */
void evd_sheet_view_finish(struct evd_sheet_reader *reader, const struct evd_result_sheet *sheet,
                           struct evd_imported_table table);

#endif
