#include "evidenced/domain/overview/overview.h"

#define EVD_SCHEMA_FILE "domain/overview/views.def"
#include "evidenced/records/schema_define.h"
#undef EVD_SCHEMA_FILE
