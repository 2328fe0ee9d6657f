/* The structs of src/domain/analysis/views.def. */
#ifndef EVIDENCED_DOMAIN_ANALYSIS_VIEWS_H
#define EVIDENCED_DOMAIN_ANALYSIS_VIEWS_H

#include "evidenced/records/dictionary.h"

/* The studies, arms and results that one request reads, together. */
enum { EVD_MOST_ANALYSED_ITEMS = 100000 };

#define EVD_SCHEMA_FILE "domain/analysis/views.def"
#include "evidenced/records/schema_declare.h"
#undef EVD_SCHEMA_FILE

#endif
