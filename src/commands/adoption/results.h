/*
 * A load whose file is a table of results, as teams keep them, rather than one with a column for each question.
 *
 * The reader of result tables reads the whole file at once. Each of its studies then stands for one row of the load.
 */
#ifndef EVIDENCED_SRC_COMMANDS_ADOPTION_RESULTS_H
#define EVIDENCED_SRC_COMMANDS_ADOPTION_RESULTS_H

#include "commands/support.h"
#include "evidenced/formats/table.h"
#include "evidenced/workflow/import_line.h"

extern const struct evd_parameter evd_parameter_load_answer, evd_parameter_ask_doubts;

struct evd_imported_answers;
struct evd_imported_question;
struct evd_load;
struct evd_review_file;

enum { EVD_LOAD_REVIEWERS = 20 }; /* whose work one table of results can have */

/* One reviewer's work on one study. */
struct evd_loaded_study {
    const struct evd_imported_review *review;
    const struct evd_imported_study *study;
    struct evd_text reviewer; /* as the file names them; may be empty */
    int64_t row;              /* its first; unique, also where several sheets have one of that number */
};

struct evd_load_results {
    struct evd_import_line given;     /* with the answers in the address */
    struct evd_kept_recipes *recipes; /* in force; NULL: none */
    struct evd_loaded_study *items;
    size_t count, next; /* no items: the file is not read this way */
    /* Of the current attempt. */
    const struct evd_imported_review *mapped;
    const struct evd_imported_mapping *mapping;
    const struct evd_load_recipes *kept; /* NULL: the project has none */
};

/** For parse: sets `given`. Malformed for a wrong line, or an `answer` that is not ID=VALUE. */
struct evd_outcome evd_load_results_parse(struct evd_load *load);

/** Malformed if the request has recipes, and the stage has no form for their results. */
struct evd_outcome evd_load_results_refuse_formless(const struct evd_load *load);

/** False if the request, the form or the columns say that the file is to be loaded by its columns. */
bool evd_load_may_be_results(const struct evd_load *load);

/** Does the request say how to read a table of results? The load then never falls back on the columns. */
bool evd_load_demands_results(const struct evd_load *load);

/** The file with what the request and the form say about it. */
struct evd_review_file evd_load_results_file(const struct evd_load *load);

/**
 * The distinct names in the column of reviewers, up to one more than EVD_LOAD_REVIEWERS. One empty name and an empty
 * heading without such a column.
 */
struct evd_texts evd_load_results_reviewers(struct evd_load *load, struct evd_text *ret_heading);

/** With the questions that the form raises. It lives as long as the call. NULL if the file is refused. */
struct evd_imported_review *evd_load_results_read(struct evd_load *load, const struct evd_review_file *file,
                                                  struct evd_table_refusal *ret_refusal);

/** The same for the rows of the reviewer at `at`, in the file's `only_column`. */
struct evd_imported_review *evd_load_results_read_reviewer(struct evd_load *load, const struct evd_review_file *file,
                                                           struct evd_texts reviewers, size_t at,
                                                           struct evd_table_refusal *ret_refusal);

/** A load plans no analysis, so it asks for no measure. An answer that it is given shapes its preview. */
bool evd_load_asks(const struct evd_imported_question *question);

/** Must the question be answered before the load stores anything? */
bool evd_load_waits_for(const struct evd_imported_question *question);

/**
 * Read the file as a table of results, if it is one and its columns cannot be loaded as the form's questions. Needs the
 * load's columns, if it has found a header. False if the file is to be loaded by its columns. Otherwise it sets the
 * results, or else the file's refusal, which lists the open questions.
 */
bool evd_load_results_open(struct evd_load *load);

/** Sets the results if the file is a table of results, only to name its studies. Open questions do not matter. */
bool evd_load_results_open_names(struct evd_load *load);

/** What the file says about the study, for the finder. Borrows from it. */
struct evd_study evd_loaded_study_cited(const struct evd_loaded_study *loaded, struct evd_arena *arena);

/**
 * The study's answers to the stage's form, in the attempt's arena. The omissions leave out the columns that the form
 * has no question for, which the report lists as ignored.
 */
struct evd_imported_answers evd_loaded_study_answers(struct evd_load *load, const struct evd_loaded_study *loaded);

/** The request's answer to the question with this id; empty if it has none. */
struct evd_text evd_load_answer(const struct evd_load *load, const char *id);

/** Adds the open question whether a number stands for a missing value. */
void evd_load_ask_about_code(struct evd_errors *errors, struct evd_text id, struct evd_text text);

/** Has the request said to leave out what cannot be loaded? */
bool evd_load_skips_unreadable(const struct evd_call *call);

/* kept_recipes.c */

/** For the read step of a load that may keep its recipes. */
void evd_load_recipes_want(struct evd_load *load);

/** For the part that begins the load's operation: puts its recipes first among those that the project keeps. */
void evd_load_recipes_keep(const struct evd_load *load);

#endif
