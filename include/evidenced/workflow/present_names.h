/* The present names of renamed outcomes, for the views that show answers (domain/identity/present_names.h). */
#ifndef EVIDENCED_WORKFLOW_PRESENT_NAMES_H
#define EVIDENCED_WORKFLOW_PRESENT_NAMES_H

#include "evidenced/domain/identity/present_names.h"
#include "evidenced/domain/reconciliation/comparison.h"
#include "evidenced/runtime/call.h"
#include "evidenced/workflow/views.h"

/* A form in which an outcome was renamed. */
struct evd_renames;

/** Fetches the form's recent versions. NULL if they rename no outcome, or `form` is NULL. */
const struct evd_renames *evd_renames_read(struct evd_call *call, const struct evd_form *form);

struct evd_present_names {
    struct evd_present_name *items;
    size_t count;
};

/** These accept NULL for `renames`, and borrow from their arguments. */
struct evd_present_names evd_present_names_show(const struct evd_renames *renames, struct evd_named_answers answers,
                                                struct evd_arena *arena);

/** Of all candidates, at the paths of the comparison's rows. */
struct evd_present_names evd_present_names_show_compared(const struct evd_renames *renames,
                                                         const struct evd_comparison *comparison,
                                                         struct evd_arena *arena);

#endif
