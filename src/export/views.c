#include "evidenced/export/views.h"

#define EVD_SCHEMA_FILE "export/views.def"
#include "evidenced/records/schema_define.h"
#undef EVD_SCHEMA_FILE
