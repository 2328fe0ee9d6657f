#include "mongo_address.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

const char *mongo_database_prefix(void) {
    const char *prefix = getenv("EVIDENCED_TEST_MONGODB_PREFIX");
    return prefix == NULL ? "evidenced_test_" : prefix;
}

bool mongo_address_of(const char *server, const char *name, char ret_address[MONGO_ADDRESS_BYTES]) {
    const char *hosts = strstr(server, "://"), *options = strchr(server, '?');
    if (hosts == NULL) return false;
    hosts += strlen("://");
    int head_bytes = (int)(hosts - server) + (int)strcspn(hosts, "/?");
    int size = snprintf(ret_address, MONGO_ADDRESS_BYTES, "%.*s/%s%s%s", head_bytes, server, mongo_database_prefix(),
                        name, options == NULL ? "" : options);
    return size > 0 && size < MONGO_ADDRESS_BYTES;
}
