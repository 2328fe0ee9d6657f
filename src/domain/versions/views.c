#include "evidenced/domain/versions/views.h"

#define EVD_SCHEMA_FILE "domain/versions/views.def"
#include "evidenced/records/schema_define.h"
#undef EVD_SCHEMA_FILE
