/*
 * Databases of a test's own on the MongoDB that MONGODB_URI names.
 */
#ifndef EVIDENCED_TESTS_SUPPORT_MONGO_FIXTURE_H
#define EVIDENCED_TESTS_SUPPORT_MONGO_FIXTURE_H

/** The URI of a database without documents, reserved until this process exits. It may already have collections. */
const char *evd_mongo_fixture_new(void);

#endif
