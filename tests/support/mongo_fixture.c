#include "mongo_fixture.h"

#include "mongo_client.h"
#include "test.h"

#include <unistd.h>

enum { MAX_DATABASES = 64 };

const char *evd_mongo_fixture_new(void) {
    static char addresses[MAX_DATABASES][MONGO_ADDRESS_BYTES];
    static unsigned count;
    bson_error_t error;
    ck_assert_uint_lt(count, MAX_DATABASES);
    ck_assert_msg(mongo_database_lease(getenv("MONGODB_URI"), getpid(), addresses[count], &error), "%s", error.message);
    return addresses[count++];
}
