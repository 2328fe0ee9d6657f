/* Spreadsheet cells as answers. The description of LoadExternalData has the notation. Pure. */
#ifndef EVIDENCED_DOMAIN_CELL_H
#define EVIDENCED_DOMAIN_CELL_H

#include "evidenced/domain/forms/answer.h"

struct evd_cell {
    const struct evd_question *question;
    struct evd_text text; /* trimmed, not empty */
};

/* One reviewer's cells in one row. */
struct evd_cells {
    const struct evd_definition *definition;
    struct evd_cell *items;
    size_t count;
};

struct evd_cell_answers {
    struct evd_answer *items;
    size_t count;
};

/** Is the text one of the words, which are separated by semicolons? Ignores case. */
bool evd_cell_is(struct evd_text text, const char *words);

/** Removes the text up to the next separator from *rest, and returns it trimmed. */
struct evd_text evd_cell_next_part(struct evd_text *rest, char separator);

/**
 * The cell that the row implies for the review's list of outcomes: the listed outcome of its outcome's name, or else
 * the option for any other. The console answers that as it adds an outcome. Without a question if none is implied.
 */
struct evd_cell evd_cells_listed_outcome(const struct evd_cells *row);

/**
 * The answers in one of the row's cells: one, or one per option of a split question. `<clear>` gives answers without
 * a value. A unit instance's id derives from its name. Errors are those of a Save. Memory comes from their arena, and
 * values borrow only from the cell.
 */
struct evd_cell_answers evd_cell_parse(const struct evd_cells *row, struct evd_cell cell, struct evd_errors *errors);

#endif
