/*
 * The structs of the types that features share, from src/workflow/views.def.
 */
#ifndef EVIDENCED_WORKFLOW_VIEWS_H
#define EVIDENCED_WORKFLOW_VIEWS_H

#include "evidenced/records/dictionary.h"

#define EVD_SCHEMA_FILE "workflow/views.def"
#include "evidenced/records/schema_declare.h"
#undef EVD_SCHEMA_FILE

#endif
