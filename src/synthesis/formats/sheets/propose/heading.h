/* What a column's heading says, read word by word: `Pain_Ctrl_SD` is an SD of the control arm, and leaves `Pain`. */
#ifndef SYNTHESIS_FORMATS_SHEETS_PROPOSE_HEADING_H
#define SYNTHESIS_FORMATS_SHEETS_PROPOSE_HEADING_H

#include "evidenced/synthesis/domain/imported/review.h"
#include "synthesis/formats/sheets/cell.h"

struct evd_heading {
    enum evd_column_role role; /* that the whole heading names, such as the study or the year; or 0 */
    uint64_t numbers;          /* the roles of the numbers that its words name */
    uint64_t squares;          /* those of them that have a raised 2, as in "SD²" */
    enum evd_side side;
    struct evd_text digit;           /* as in `mean1` */
    struct evd_text rest;            /* its other words */
    struct evd_text side_after_rest; /* the word for its side, if that may end a name, as in "Tight control" */
    struct evd_text side_names[EVD_SIDE_CONTROL + 1]; /* by side, a word that also names the arm, as Placebo does */
    struct evd_text event; /* a word that names both the number and the outcome, as "Deaths" does */
    struct evd_text level; /* of an interval, unless it is 95 */
    enum evd_effect_measure measure;
    enum evd_score_type score;
    bool is_log;
    bool is_analysis_scale; /* metafor's yi or meta's TE, which hold a ratio as its logarithm */
    bool is_percent;
    bool has_percent_first; /* as in "% (n)" */
    bool names_arm;         /* as "Group" and "Drug" do */
    bool describes_sample;  /* as "Mean age" and "Baseline SD" do */
    bool is_about_bias;
    bool drops_mark;         /* it has a superscript that is taken for a footnote mark, as in "Mean¹" */
    unsigned measured_words; /* the set of words such as Weight and Rate that it has beside a mean or an arm */
};

/* What the other headings of a sheet decide. */
struct evd_heading_context {
    bool has_metafor_table;    /* a column `ai`, so that `ci` is no confidence interval */
    bool has_arm_b;            /* so C and E are further letters, and not the control and the experimental arm */
    bool has_control;          /* so "N I" is the intervention's N, and not metafor's `ni` */
    bool has_numbered_control; /* so the digits in headings do not number the arms */
    unsigned measured_words;   /* so these name an outcome, and not a study's weight or a percentage */
};

/** The result borrows from the text and the arena. */
struct evd_heading evd_heading_read(struct evd_text text, struct evd_heading_context context, struct evd_arena *arena);

/**
 * The SD or SE that a raised 2 after this text may square, or 0. That is the last word, as in "Pain SD". After a
 * bracket or a digit it is the first number named, as in "SE(log OR)" and "SD1", but not in "Mean (SD)".
 */
enum evd_column_role evd_heading_squared_role(struct evd_text before);

/** Does it say anything that a heading of results would? */
bool evd_heading_is_known(const struct evd_heading *heading);

#endif
