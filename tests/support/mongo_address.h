/*
 * Databases of tests on the server that MONGODB_URI names: evidenced_test_*, which tests/support/with-mongodb drops.
 */
#ifndef EVIDENCED_TESTS_SUPPORT_MONGO_ADDRESS_H
#define EVIDENCED_TESTS_SUPPORT_MONGO_ADDRESS_H

#include <stdbool.h>

enum { MONGO_ADDRESS_BYTES = 1024 };

/** The start of this run's database names, so that concurrent runs can share a server. */
const char *mongo_database_prefix(void);

/** The server's address with another database, <prefix><name>. False: it is none, or too long. */
bool mongo_address_of(const char *server, const char *name, char ret_address[MONGO_ADDRESS_BYTES]);

#endif
