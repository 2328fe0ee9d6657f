/* The types that tests/unit/records/fixture.h declares. */
#include "../unit/records/fixture.h"

#define EVD_SCHEMA_FILE "../tests/unit/records/fixture.def"
#include "evidenced/records/schema_define.h"
