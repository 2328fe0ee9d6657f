#include "evidenced/workflow/views.h"

#define EVD_SCHEMA_FILE "workflow/views.def"
#include "evidenced/records/schema_define.h"
#undef EVD_SCHEMA_FILE
