#include "evidenced/verify/views.h"

#define EVD_SCHEMA_FILE "verify/views.def"
#include "evidenced/records/schema_define.h"
#undef EVD_SCHEMA_FILE
