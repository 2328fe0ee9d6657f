/* The structs of src/verify/views.def. */
#ifndef EVIDENCED_VERIFY_VIEWS_H
#define EVIDENCED_VERIFY_VIEWS_H

#include "evidenced/workflow/views.h"

#define EVD_SCHEMA_FILE "verify/views.def"
#include "evidenced/records/schema_declare.h"
#undef EVD_SCHEMA_FILE

#endif
