#include "evidenced/domain/protocol/views.h"

#define EVD_SCHEMA_FILE "domain/protocol/views.def"
#include "evidenced/records/schema_define.h"
#undef EVD_SCHEMA_FILE
