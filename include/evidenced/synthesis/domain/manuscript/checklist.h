/* The items of PRISMA 2020, or for a scoping review of PRISMA-ScR, in our own words, and whether a manuscript has them.
 * Pure. */
#ifndef EVIDENCED_SYNTHESIS_DOMAIN_MANUSCRIPT_CHECKLIST_H
#define EVIDENCED_SYNTHESIS_DOMAIN_MANUSCRIPT_CHECKLIST_H

#include "evidenced/synthesis/domain/manuscript/builder.h"

/* Work that a review may leave undone, and that has no section of its own. */
enum evd_checklist_work { EVD_EXPLORED_HETEROGENEITY = 1, EVD_TESTED_SENSITIVITY = 2 };

/**
 * Set the manuscript's checklist, and add it as a section. Call it after the sections that it judges. An item is filled
 * if the sections that the manuscript has for it have content and no gap.
 *
 * done   the bits of evd_checklist_work
 */
void evd_checklist_write(unsigned done, struct evd_builder *builder);

/** Updates the statuses and the checklist's table, after a block of a finished manuscript was replaced. */
void evd_checklist_refresh(struct evd_manuscript *manuscript, struct evd_arena *arena);

#endif
