/*
 * The project that an imported review becomes: its form, its analyses, and what they will show. Pure.
 *
 * The totals are pooled from the very answers that the import stores, so a preview shows what the plots will.
 */
#ifndef EVIDENCED_SYNTHESIS_DOMAIN_IMPORTED_PROJECT_H
#define EVIDENCED_SYNTHESIS_DOMAIN_IMPORTED_PROJECT_H

#include "evidenced/synthesis/domain/analysis/form_data.h"
#include "evidenced/synthesis/domain/imported/answers.h"

enum { EVD_IMPORTED_LISTED_OMISSIONS = 1000 };

struct evd_compared_total {
    struct evd_text subgroup; /* empty: the overall total */
    struct evd_imported_total computed, published;
};

/** Does the file give a total that is not computed, or one that is off by more than 0.1 % of its interval's width? */
bool evd_compared_total_differs(const struct evd_compared_total *total);

struct evd_planned_analysis {
    struct evd_text number; /* the file's */
    size_t study_count, row_count;
    struct evd_compared_total *totals;
    size_t total_count;
};

struct evd_imported_project {
    const struct evd_imported_review *review;
    evd_uuid form;
    struct evd_form_version version; /* only its questions and seq */
    const struct evd_imported_mapping *mapping;
    const struct evd_review_data *data;                                    /* what the analyses pool */
    size_t *answer_counts;                                                 /* by study */
    struct evd_analysis_plan plan;                                         /* without its key, actors and times */
    struct evd_planned_analysis *analyses;                                 /* parallel to the plan's */
    struct evd_imported_omission omissions[EVD_IMPORTED_LISTED_OMISSIONS]; /* its size, then the reader's */
    size_t omission_count;                                                 /* also those that are not listed */
    bool has_version;         /* the published review is to be saved as a version */
    struct evd_text obstacle; /* why it cannot be imported, apart from open questions; empty: nothing */
};

/**
 * Borrows the review and the template, and lives in `arena`. Resets `scratch`.
 *
 * tables   the questions of the template for outcome tables
 * form     the id that the form will have
 */
struct evd_imported_project *evd_imported_project_plan(const struct evd_imported_review *review,
                                                       const struct evd_question *tables, size_t table_count,
                                                       evd_uuid form, struct evd_arena *arena,
                                                       struct evd_arena *scratch);

/** The id of a study's report. Report 0 is the main one, and stands for the study. */
evd_uuid evd_imported_report_id(const struct evd_imported_project *project, size_t study, size_t report);

/** How many records the study becomes: one for each reference that can be linked, and at least one. */
size_t evd_imported_report_count(const struct evd_imported_study *study);

/** The fields of a report, with normalised identifiers. A study without references gets its label as the title. */
struct evd_study_row evd_imported_report_row(const struct evd_imported_study *study, size_t report,
                                             struct evd_arena *arena);

/** The complete answers of an included study. */
struct evd_imported_answers evd_imported_project_answers(const struct evd_imported_project *project, size_t study,
                                                         struct evd_arena *arena);

/**
 * The questions of the outcome tables, with participants as a decimal if a result needs that. Otherwise `tables`
 * itself.
 */
const struct evd_question *evd_imported_tables_fit_sizes(const struct evd_imported_review *review,
                                                         const struct evd_question *tables, size_t count,
                                                         struct evd_arena *arena);

#endif
