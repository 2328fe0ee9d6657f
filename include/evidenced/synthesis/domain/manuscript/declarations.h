/* The sections that follow the results: registration, amendments, funding, interests, AI and data. Pure. */
#ifndef EVIDENCED_SYNTHESIS_DOMAIN_MANUSCRIPT_DECLARATIONS_H
#define EVIDENCED_SYNTHESIS_DOMAIN_MANUSCRIPT_DECLARATIONS_H

#include "evidenced/synthesis/domain/manuscript/builder.h"
#include "evidenced/synthesis/domain/results/methods.h"

void evd_declarations_write(const struct evd_methods *methods, struct evd_builder *builder);

#endif
