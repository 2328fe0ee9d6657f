/* The structs of src/domain/appraisal_tools/views.def. */
#ifndef EVIDENCED_DOMAIN_APPRAISAL_TOOLS_VIEWS_H
#define EVIDENCED_DOMAIN_APPRAISAL_TOOLS_VIEWS_H

#include "evidenced/records/dictionary.h"
#include "evidenced/records/manuscript.h"

#define EVD_SCHEMA_FILE "domain/appraisal_tools/views.def"
#include "evidenced/records/schema_declare.h"
#undef EVD_SCHEMA_FILE

#endif
