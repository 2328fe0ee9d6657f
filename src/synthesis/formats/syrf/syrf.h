/*
 * The reader of SyRF's quantitative export, which has a row for each reviewer, experiment, cohort, outcome and time.
 *
 *   table.c         finds SyRF's columns, and keeps the rows
 *   extractions.c   takes one reviewer's rows of each study
 *   descriptions.c  keeps the team's own questions, each for the study, the arm or the result
 *   arms.c          makes each cohort an arm, linked to its control and its sham
 *   last_times.c    finds the last time of each comparison
 *   results.c       makes each row a result
 *
 * Questions, omissions and numbers work as in the reader of sheets, whose state this one embeds.
 */
#ifndef SYNTHESIS_FORMATS_SYRF_SYRF_H
#define SYNTHESIS_FORMATS_SYRF_SYRF_H

#include "evidenced/synthesis/domain/imported/cohorts.h"
#include "synthesis/formats/sheets/sheets.h"

#include <math.h>

enum evd_syrf_field {
#define EVD_SYRF_FIELD(name, headings, is_required) EVD_SYRF_##name,
#include "synthesis/formats/syrf/fields.def"
#undef EVD_SYRF_FIELD
    EVD_SYRF_FIELDS
};

/* The interventions. An arm without a comparator gets the last, because it would otherwise join any control. */
#define EVD_SYRF_TREATED         "Treatment"
#define EVD_SYRF_CONTROL         "Control"
#define EVD_SYRF_SHAM            "Sham"
#define EVD_SYRF_HEALTHY_TREATED "Treatment in healthy animals"
#define EVD_SYRF_UNPAIRED        "Not compared"

enum { EVD_SYRF_COHORTS = 500 }; /* of a study */

struct evd_syrf_row {
    int64_t number;
    struct evd_text *cells; /* trimmed; empty for R's NA */
    struct evd_text time;   /* a number without needless zeros */
    size_t arm;
    size_t last_time; /* which of its series' last times it is pooled at, from 1; 0: none */
};

struct evd_syrf_rows {
    struct evd_syrf_row **items;
    size_t count;
};

/* Rows in the order of the file, by some of their cells. */
struct evd_syrf_groups {
    struct evd_syrf_rows *items;
    size_t count;
};

struct evd_syrf_description {
    size_t column;
    bool is_taken; /* false if the form of a load has no question for it */
};

struct evd_syrf {
    struct evd_sheet_reader reader;
    const struct evd_table_header *header;
    size_t columns[EVD_SYRF_FIELDS]; /* EVD_IMPORTED_NONE: the file lacks it */
    size_t *questions;               /* the team's own columns */
    size_t question_count;
    size_t *cohort_questions; /* those with one answer for each cohort, but not for each study */
    size_t cohort_question_count;
    struct evd_syrf_rows rows;
    struct evd_syrf_groups studies;            /* parallel to the review's, with the rows that are taken */
    struct evd_syrf_description *descriptions; /* parallel to the review's characteristics */
    size_t grouping;                           /* the column that names the outcomes */
    bool *has_missing_codes;                   /* by column: 999 stands for a missing value */
    bool takes_all_times;
    bool takes_shams; /* the form asks for an arm's */
    struct evd_sheet_names outcomes, procedures, labels;
    size_t procedure_count;
    struct evd_text unread_flag;           /* the first that is neither true nor false */
    struct evd_imported_omission *choices; /* which extraction was taken, for each study with several */
    size_t choice_count;
};

/** Empty if the file lacks the column. */
static inline struct evd_text evd_syrf_cell(const struct evd_syrf *syrf, const struct evd_syrf_row *row,
                                            enum evd_syrf_field field) {
    return syrf->columns[field] == EVD_IMPORTED_NONE ? EVD_TEXT("") : row->cells[syrf->columns[field]];
}

/** A spreadsheet program saves the flags in its own language. */
static inline bool evd_syrf_is_true(struct evd_text text) {
    return is_listed(text, "true|yes|1|wahr|vrai|verdadero|verdadeiro|vero|waar|sant|sann|sand");
}

static inline bool evd_syrf_is_false(struct evd_text text) {
    return is_listed(text, "false|no|0|falsch|faux|falso|onwaar|falskt|usann|falsk");
}

/** Is this the code 999 or 9999 for a missing value? It compares values, because a script may write 999.0. */
static inline bool evd_syrf_is_missing_code(struct evd_text text) {
    const bool may_be = count_char(head(text, 6), '9') >= 3 && span(text, "0123456789.eE+-") == text.size_bytes;
    const double value = may_be ? fabs(evd_sheet_double(text)) : 0;
    return value == 999 || value == 9999;
}

/** Has a person said that this cell's number stands for a missing value? */
static inline bool evd_syrf_is_coded_missing(const struct evd_syrf *syrf, const struct evd_syrf_row *row,
                                             size_t column) {
    return syrf->has_missing_codes != NULL && column != EVD_IMPORTED_NONE && syrf->has_missing_codes[column] &&
           evd_syrf_is_missing_code(row->cells[column]);
}

/* table.c */

/** Sets the header, the columns and the rows. Check the source afterwards. */
void evd_syrf_load(struct evd_syrf *syrf);

/** The rows that agree in these fields, ignoring case. EVD_SYRF_TIME stands for the row's `time`. */
struct evd_syrf_groups evd_syrf_group(struct evd_syrf *syrf, struct evd_syrf_rows rows,
                                      const enum evd_syrf_field *fields, size_t count);

#define EVD_SYRF_GROUP(syrf, rows, ...)                                                                                \
    evd_syrf_group((syrf), (rows), (const enum evd_syrf_field[]){__VA_ARGS__},                                         \
                   EVD_COUNT_OF(((const enum evd_syrf_field[]){__VA_ARGS__})))

/** One of SyRF's labels, as a name. "NA" and "NE" are names here, such as those of noradrenaline. */
struct evd_text evd_syrf_label(const struct evd_syrf *syrf, const struct evd_syrf_row *row, enum evd_syrf_field field);

/** The cell as the model writes a number. Empty if it is none, or a code for a missing value. */
struct evd_text evd_syrf_number(const struct evd_syrf *syrf, const struct evd_syrf_row *row, enum evd_syrf_field field);

void evd_syrf_omit_row(struct evd_syrf *syrf, const struct evd_syrf_row *row, struct evd_text reason);

/* extractions.c */

/** Sets `studies`, and adds each to the review with its label and its reference. */
void evd_syrf_choose_extractions(struct evd_syrf *syrf);

/* descriptions.c */

/** Asks which column names the outcomes, and sets `grouping`. */
void evd_syrf_ask_for_grouping(struct evd_syrf *syrf);

/** Sets `descriptions`, `cohort_questions` and the review's characteristics. */
void evd_syrf_find_descriptions(struct evd_syrf *syrf);

/** What the row says about its study, its arm or itself. */
struct evd_imported_values evd_syrf_describe(struct evd_syrf *syrf, const struct evd_syrf_row *row,
                                             enum evd_described described);

/* arms.c */

/** Sets the arms of the study, and the arm of each of its rows. */
void evd_syrf_read_arms(struct evd_syrf *syrf, size_t study);

/* last_times.c */

/** Sets `last_time` in the rows of one outcome in one experiment. Returns how many such times there are, at least 1. */
size_t evd_syrf_mark_last_times(struct evd_syrf *syrf, const struct evd_imported_study *study,
                                struct evd_syrf_rows series);

/* results.c */

/** Removes and lists the rows that give no result, and sets the time of the others. */
void evd_syrf_keep_usable_rows(struct evd_syrf *syrf, size_t study);

/** Asks whether every time is pooled, and sets `takes_all_times` and the review's `pooled_time`. */
void evd_syrf_ask_about_times(struct evd_syrf *syrf);

void evd_syrf_read_results(struct evd_syrf *syrf, size_t study);

#endif
