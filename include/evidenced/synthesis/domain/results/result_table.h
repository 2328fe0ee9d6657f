/*
 * The results table: a row for each point of a series, and for each innermost element that has no points. A row
 * repeats the answers of the elements that enclose it, and of the instances that those refer to. Pure.
 */
#ifndef EVIDENCED_SYNTHESIS_DOMAIN_RESULTS_RESULT_TABLE_H
#define EVIDENCED_SYNTHESIS_DOMAIN_RESULTS_RESULT_TABLE_H

#include "evidenced/domain/forms/elements.h"

/* The columns before those of the questions. No question's column has one of these names. */
#define EVD_RESULT_FIXED_COLUMNS "study,year,study_id,gold_state,level,series,series_time,series_average,series_error"

struct evd_result_column {
    struct evd_text name; /* valid in R, Stata and SPSS; unique; at most 32 bytes */
    const struct evd_dataset_question *question;
    const struct evd_dataset_option *option;      /* whether this option is chosen; or NULL */
    const struct evd_dataset_question *reference; /* the answer of the instances that this refers to; or NULL */
};

struct evd_result_columns {
    struct evd_result_column *items;
    size_t count;
};

/**
 * The columns of a complete dataset, in its arena. `newest` decides which questions follow a reference. A name comes
 * from the ids alone; it gets a hash of them where it would be too long or collide with another.
 *
 * False when there would be more than EVD_LIMIT_EXPORT_COLUMNS.
 */
bool evd_result_columns(const struct evd_dataset *dataset, const struct evd_definition *newest,
                        struct evd_result_columns *ret_columns);

/** The name of a column such as `from_figure`, with as many underscores after it as keep it apart from the questions'
 * columns. */
struct evd_text evd_result_extra_column(const struct evd_result_columns *columns, const char *wanted,
                                        struct evd_arena *arena);

struct evd_result_cell {
    struct evd_text text;
    bool is_number, is_from_figure;
};

/** The cell of every row in this element. Values of several referenced instances are joined by `; `. */
struct evd_result_cell evd_result_cell(const struct evd_elements *elements, const struct evd_element *element,
                                       const struct evd_result_column *column, struct evd_arena *arena);

/** The listed outcome that is picked in the element, above it, or in an instance that one of those refers to. Or NULL.
 */
const struct evd_dataset_option *evd_result_picked_outcome(const struct evd_elements *elements,
                                                           const struct evd_element *element);

#endif
