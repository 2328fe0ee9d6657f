/* The items of PRISMA 2020, or for a scoping review of PRISMA-ScR, in our own words, and whether a manuscript has them.
 * Pure. */
#ifndef EVIDENCED_DOMAIN_MANUSCRIPT_CHECKLIST_H
#define EVIDENCED_DOMAIN_MANUSCRIPT_CHECKLIST_H

#include "evidenced/domain/manuscript/builder.h"

/**
 * Set the manuscript's checklist, and add it as a section. Call it after the sections that it judges. An item is filled
 * only if all its sections are there, with content and without a gap.
 */
void evd_checklist_write(struct evd_builder *builder);

#endif
