/* How a file of results was read, as the import of a project and the load of a table show and keep it. */
#ifndef EVIDENCED_SYNTHESIS_COMMANDS_READING_H
#define EVIDENCED_SYNTHESIS_COMMANDS_READING_H

#include "evidenced/synthesis/commands/bodies.h"
#include "evidenced/synthesis/domain/imported/review.h"

struct evd_call;

/**
 * A preview with the review's questions, tables, differences and recipes; the caller sets the rest. Borrows from the
 * review.
 */
struct evd_results_preview evd_results_preview_of(const struct evd_imported_review *review, struct evd_arena *arena);

struct evd_reviewers_reading {
    const struct evd_imported_review *review;
    struct evd_text reviewer; /* empty if the file names none */
};

/**
 * Adds the analyses and plots that a project made from each reading would have. Adds to the first of
 * call->parts.arenas, and empties the second.
 */
void evd_results_preview_pool(struct evd_call *call, const struct evd_reviewers_reading *readings, size_t count,
                              struct evd_results_preview *view);

/** NULL if it has no recipes, or they are too long to be sent back. Borrows from the review. */
struct evd_kept_recipes *evd_kept_recipes_of(const struct evd_imported_review *review, struct evd_arena *arena);

/** A JSON list as the member `recipes` of a view (EVD_MEMBERS). Empty for an empty text. */
struct evd_text evd_recipes_member(struct evd_text list, struct evd_arena *arena);

#endif
