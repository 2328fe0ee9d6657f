/* Validates a synthesis by the rules of its kind. Pointers begin with `/definition`. */
#ifndef EVIDENCED_SYNTHESIS_REPORTS_COUNTS_THEMES_OUTSIDE_CHECK_H
#define EVIDENCED_SYNTHESIS_REPORTS_COUNTS_THEMES_OUTSIDE_CHECK_H

#include "evidenced/runtime/call.h"
#include "evidenced/synthesis/domain/counts_themes_outside/set.h"

/** What needs no other record. */
void evd_synthesis_check(const struct evd_synthesis_definition *definition, struct evd_errors *errors);

/**
 * Runs evd_synthesis_check, and then checks that what the definition refers to exists. `stored` is NULL for a new
 * synthesis. Fetches.
 */
void evd_synthesis_check_edit(struct evd_call *call, const struct evd_synthesis_definition *definition,
                              const struct evd_synthesis_definition *stored, struct evd_errors *errors);

#endif
