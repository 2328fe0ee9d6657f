/* The structs of src/records/manuscript.def. */
#ifndef EVIDENCED_RECORDS_MANUSCRIPT_H
#define EVIDENCED_RECORDS_MANUSCRIPT_H

#include "evidenced/records/names.h"

/* The most bytes of a manuscript's tables and plots with the text before them, and of an id in it. */
#define EVD_MANUSCRIPT_BYTES    (32 * EVD_MIB)
#define EVD_MANUSCRIPT_ID_BYTES 100

#define EVD_SCHEMA_FILE "records/manuscript.def"
#include "evidenced/records/schema_declare.h"
#undef EVD_SCHEMA_FILE

#endif
