/* The structs of src/domain/synthesis/views.def. */
#ifndef EVIDENCED_DOMAIN_SYNTHESIS_VIEWS_H
#define EVIDENCED_DOMAIN_SYNTHESIS_VIEWS_H

#include "evidenced/records/dictionary.h"

#define EVD_SCHEMA_FILE "domain/synthesis/views.def"
#include "evidenced/records/schema_declare.h"
#undef EVD_SCHEMA_FILE

struct evd_synthesis_results {
    const struct evd_synthesis_result *items;
    size_t count;
};

#endif
