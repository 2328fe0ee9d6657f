/* The sections that follow the results: registration, amendments, funding, interests, AI and data. Pure. */
#ifndef EVIDENCED_SYNTHESIS_DOMAIN_MANUSCRIPT_DECLARATIONS_H
#define EVIDENCED_SYNTHESIS_DOMAIN_MANUSCRIPT_DECLARATIONS_H

#include "evidenced/domain/protocol/views.h"
#include "evidenced/synthesis/domain/manuscript/builder.h"

void evd_declarations_write(const struct evd_protocol *protocol, bool has_imported_analyses,
                            struct evd_builder *builder);

#endif
