/* The sections that follow the results: registration, amendments, funding, interests and data. Pure. */
#ifndef EVIDENCED_DOMAIN_MANUSCRIPT_DECLARATIONS_H
#define EVIDENCED_DOMAIN_MANUSCRIPT_DECLARATIONS_H

#include "evidenced/domain/manuscript/builder.h"
#include "evidenced/domain/protocol/views.h"

void evd_declarations_write(const struct evd_protocol *protocol, bool has_imported_analyses,
                            struct evd_builder *builder);

#endif
