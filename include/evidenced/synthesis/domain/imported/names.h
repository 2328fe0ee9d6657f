/* The names that an import gives to outcomes, arms, times and subgroups. Pure. */
#ifndef EVIDENCED_SYNTHESIS_DOMAIN_IMPORTED_NAMES_H
#define EVIDENCED_SYNTHESIS_DOMAIN_IMPORTED_NAMES_H

#include "evidenced/base/arena.h"
#include "evidenced/base/text.h"

/**
 * The name itself, if it has at most `max_bytes`. Otherwise its start and a code of the whole, as in "Death fr…
 * #1f0c9a3e", so that two names are the same afterwards only if they were before.
 */
struct evd_text evd_imported_name_fit(struct evd_text name, size_t max_bytes, struct evd_arena *arena);

/** "Placebo #2": the name of the arm that RevMan's import gives to a trial's further row. `number` is from 2. */
struct evd_text evd_imported_copy_name(struct evd_text arm, size_t number, struct evd_arena *arena);

/** Is `name` one that evd_imported_copy_name gives to a copy of `arm`? */
bool evd_imported_name_is_copy(struct evd_text name, struct evd_text arm, struct evd_arena *scratch);

/** "Experiment 2" for "2": the subgroup of a result that has no arms, and is of this experiment as a whole. */
struct evd_text evd_imported_experiment_name(struct evd_text experiment, struct evd_arena *arena);

#endif
