/*
 * A manuscript as a paper and its supplement. Pure.
 *
 * The supplement has the blocks that are marked for it, and the appendices: the sections between the declarations and
 * the references. Every other block is the paper's. Each part numbers its own tables, figures and references.
 */
#ifndef EVIDENCED_SYNTHESIS_DOMAIN_MANUSCRIPT_PARTS_H
#define EVIDENCED_SYNTHESIS_DOMAIN_MANUSCRIPT_PARTS_H

#include "evidenced/base/arena.h"
#include "evidenced/records/manuscript.h"

/** In the arena. Borrows the texts and figures of `whole`, which it leaves unchanged. */
struct evd_manuscript_parts evd_manuscript_split(const struct evd_manuscript *whole, struct evd_arena *arena);

/** Empties the drawing of every page of a split's figures, and their rows' studies. The whole keeps its own. */
void evd_manuscript_parts_omit_drawings(struct evd_manuscript_parts parts);

#endif
