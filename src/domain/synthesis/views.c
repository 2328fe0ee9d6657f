#include "evidenced/domain/synthesis/views.h"

#define EVD_SCHEMA_FILE "domain/synthesis/views.def"
#include "evidenced/records/schema_define.h"
#undef EVD_SCHEMA_FILE
