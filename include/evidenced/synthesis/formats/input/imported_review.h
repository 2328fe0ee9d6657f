/*
 * The readers of reviews and of result tables. The same content and choices always give the same model.
 *
 * They borrow the content, and all their memory is in the arena. They return false and *ret_refusal when the file is
 * refused whole. Open questions are no refusal: the model then has what could be read without their answers.
 */
#ifndef EVIDENCED_SYNTHESIS_FORMATS_INPUT_IMPORTED_REVIEW_H
#define EVIDENCED_SYNTHESIS_FORMATS_INPUT_IMPORTED_REVIEW_H

#include "evidenced/formats/table.h"
#include "evidenced/synthesis/domain/imported/review.h"

struct evd_definition;
struct json_t;

struct evd_review_file {
    struct evd_text content;
    struct evd_text name, encoding; /* may be empty */
    const struct evd_imported_choice *choices;
    size_t choice_count;
    const struct json_t *recipes; /* as they were sent, unchecked. NULL: the headings propose them */
    /* A person can correct the reading. So the tables have their cells, and what a recipe can mend is no refusal. */
    bool shows_cells;
    bool takes_fractional_sizes;      /* of an arm with a mean, as where a shared control was divided */
    bool states_events;               /* the project can store whether an outcome's event is wanted */
    bool takes_observational_designs; /* otherwise a cohort, case-control or cross-sectional study is `other` */
    bool takes_covariates;            /* the form asks what an estimate is adjusted for */
    bool takes_ratios_of_means;       /* as a type of estimate; otherwise their logarithms are mean differences */
    bool takes_inapplicable;          /* a domain of bias can be judged "Not applicable" */
    bool takes_effect_numbers;        /* a result's row can state one; otherwise it goes into the time */
    bool takes_experiments;           /* a result's row can name its experiment */
    /* For tables that go into an existing form. */
    const struct evd_definition *form;       /* says what each description is asked about; NULL: the values show it */
    bool needs_design;                       /* ask for the studies' design, unless the table gives it */
    bool needs_outcome_names;                /* ask for an outcome's name, rather than calling it unnamed */
    struct evd_text only_column, only_value; /* in a sheet with this heading, read only the rows with this value */
};

/** CSV, TSV or XLSX. */
bool evd_result_sheets_read(const struct evd_review_file *file, struct evd_arena *arena,
                            struct evd_imported_review *ret_review, struct evd_table_refusal *ret_refusal)
    __attribute__((warn_unused_result));

/** Is it SyRF's quantitative export? Judged by the headings. One that comes with recipes is read as a sheet. */
bool evd_syrf_detect(const struct evd_review_file *file, struct evd_arena *arena);

bool evd_syrf_read(const struct evd_review_file *file, struct evd_arena *arena, struct evd_imported_review *ret_review,
                   struct evd_table_refusal *ret_refusal) __attribute__((warn_unused_result));

/** Is it a RevMan 5 file, its table of data or a RevMan data package? Judged by the content. */
bool evd_revman_detect(struct evd_text content, struct evd_arena *scratch);

bool evd_revman_read(const struct evd_review_file *file, struct evd_arena *arena,
                     struct evd_imported_review *ret_review, struct evd_table_refusal *ret_refusal)
    __attribute__((warn_unused_result));

#endif
