/* Reads a project's syntheses. Both functions fetch, and return an empty set if there is none and NULL for damage. */
#ifndef EVIDENCED_WORKFLOW_SYNTHESIS_SET_H
#define EVIDENCED_WORKFLOW_SYNTHESIS_SET_H

#include "evidenced/domain/synthesis/set.h"
#include "evidenced/runtime/reader.h"

/** The set at `cut`. `head` may be NULL. */
const struct evd_synthesis_set *evd_synthesis_set_at(struct evd_call *call, const struct evd_synthesis_head *head,
                                                     evd_stamp cut);

const struct evd_synthesis_set *evd_synthesis_set_read(struct evd_call *call, evd_stamp cut);

#endif
