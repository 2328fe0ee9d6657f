/* The structs of src/domain/versions/views.def. */
#ifndef EVIDENCED_DOMAIN_VERSIONS_VIEWS_H
#define EVIDENCED_DOMAIN_VERSIONS_VIEWS_H

#include "evidenced/domain/analysis/views.h"
#include "evidenced/domain/grade/views.h"
#include "evidenced/domain/protocol/views.h"
#include "evidenced/domain/synthesis/views.h"
#include "evidenced/records/manuscript.h"

#define EVD_SCHEMA_FILE "domain/versions/views.def"
#include "evidenced/records/schema_declare.h"
#undef EVD_SCHEMA_FILE

#endif
