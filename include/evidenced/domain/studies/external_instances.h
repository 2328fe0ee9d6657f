/* Which of a reviewer's own arms, outcomes and other instances a file means. Pure. */
#ifndef EVIDENCED_DOMAIN_EXTERNAL_INSTANCES_H
#define EVIDENCED_DOMAIN_EXTERNAL_INSTANCES_H

#include "evidenced/domain/studies/external_additions.h"

/**
 * Gives each loaded instance the id of the own one that has its unit, parent and name, in paths and in references.
 * Of several with that name, it takes the one whose answers differ least, numbers counting last; in a tie, none.
 *
 * Changes the items of `loaded`, whose new parts are in the arena or borrowed from `own`. False if it changes nothing.
 */
bool evd_loaded_instances_match(const struct evd_definition *form, struct evd_answer_set own,
                                struct evd_answer_set loaded, struct evd_arena *arena);

#endif
