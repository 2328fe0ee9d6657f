#include "evidenced/records/manuscript.h"

#include "evidenced/records/dictionary.h"

#define EVD_SCHEMA_FILE "records/manuscript.def"
#include "evidenced/records/schema_define.h"
#undef EVD_SCHEMA_FILE
