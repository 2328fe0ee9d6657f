#include "evidenced/domain/grade/views.h"

#define EVD_SCHEMA_FILE "domain/grade/views.def"
#include "evidenced/records/schema_define.h"
#undef EVD_SCHEMA_FILE
