/*
 * A real mongod that belongs to one test program, and ways to make it fail. Commands are JSON with ' for ".
 */
#ifndef EVIDENCED_TESTS_MONGODB_SERVER_H
#define EVIDENCED_TESTS_MONGODB_SERVER_H

#include "../support/mongo_client.h"
#include "../support/test.h"

#define REPLICA_SET   "--replSet rs0 --oplogSize 64"
#define INSERTS       "insert', 'bulkWrite" /* for server_fail */
#define NOT_CONFIRMED "'writeConcernError': {'code': 64, 'errmsg': 'waiting for replication timed out'}"

/** Run the tests against a new one-member replica set. They are skipped if mongod is not on the PATH. */
int server_run_tests(const char *suite, const TTest *const *tests, size_t count);

#define MONGODB_TEST_MAIN(suite, ...) EVD_TEST_MAIN_WITH(server_run_tests, suite, __VA_ARGS__)

/** Start another mongod for this test only. The other functions and MONGODB_URI refer to it from now on. */
void server_start(const char *options);
void server_start_replica_set(void);
/** Send SIGKILL and wait for the exit. */
void server_kill(void);
void server_restart_replica_set(void);

/** Is it MongoDB 8.0 or later? */
bool server_has_bulk_write(void);

unsigned server_port(void);
/** mongodb://127.0.0.1:PORT/ followed by `rest`. Valid until the next call. */
const char *server_uri(const char *rest);

/** Authenticate later commands. user_info is "user:password@", borrowed. */
void server_log_in(const char *user_info);

/** Run an admin command, which must succeed. Returns the reply's `count`, or 0. */
int64_t server_run(const char *format, ...) __attribute__((format(printf, 1, 2)));

/** Make the store's next `times` uses of `command` fail as `failure`, the data of the failCommand fail point, says. */
enum { ALWAYS = 1000000 };
void server_fail(const char *command, unsigned times, const char *failure);
/** Turn that off. Returns how many commands it affected. */
int64_t server_stop_failing(void);

void server_step_down(unsigned seconds);
/** End a step-down early, and wait for the election. */
void server_step_up(void);
void server_await_primary(void);

#endif
