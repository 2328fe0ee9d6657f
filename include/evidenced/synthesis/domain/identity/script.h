/* The outcomes of a script's inputs, with their ids and present labels. See plan.h. Pure. */
#ifndef EVIDENCED_SYNTHESIS_DOMAIN_IDENTITY_SCRIPT_H
#define EVIDENCED_SYNTHESIS_DOMAIN_IDENTITY_SCRIPT_H

#include "evidenced/domain/identity/glossary.h"

/* Both return a copy in the arena that borrows from the script and the glossary. */

/**
 * Gives ids to the outcomes that a request's inputs name. An input keeps the id that it gives, unless its name never
 * was that outcome's.
 */
struct evd_script_definition *evd_script_identify(const struct evd_script_definition *request,
                                                  const struct evd_glossary *glossary, struct evd_arena *arena);

/** For a script that was stored at `stored_ms`. An input whose outcome the glossary lacks stays as it is. */
struct evd_script_definition *evd_script_labelled(const struct evd_script_definition *stored, int64_t stored_ms,
                                                  const struct evd_glossary *glossary, struct evd_arena *arena);

#endif
