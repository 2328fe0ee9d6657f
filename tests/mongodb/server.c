#include "server.h"

#include <stdarg.h>

static char directory[512];
static unsigned port;
static const char *credentials = "";
static int64_t failures_before;

/* Not ck_assert, because this also runs outside a test. */
static void require(bool condition, const char *message) {
    if (condition) return;
    (void)fprintf(stderr, "test server: %s\n", message);
    exit(EXIT_FAILURE);
}

/* Returns the number that the script prints. */
static unsigned run_script(const char *action, const char *options) {
    char line[32] = "";
    char *command = bson_strdup_printf("tests/support/mongodb-server %s \"$EVIDENCED_TEST_MONGODB_LEASES\" mongod %s",
                                       action, options);
    // NOLINTNEXTLINE(bugprone-command-processor): the test's own command
    FILE *output = popen(command, "r");
    bool printed = output != NULL && fgets(line, sizeof line, output) != NULL;
    int status = output == NULL ? -1 : pclose(output);
    require(status == 0, command);
    bson_free(command);
    return printed ? (unsigned)strtoul(line, NULL, 10) : 0;
}

unsigned server_port(void) {
    return port;
}

const char *server_uri(const char *rest) {
    static char uri[MONGO_ADDRESS_BYTES];
    (void)snprintf(uri, sizeof uri, "mongodb://127.0.0.1:%u/%s", port, rest);
    return uri;
}

/* Its directory is inside that of with-mongodb, which kills every server left there. */
void server_start(const char *options) {
    const char *parent = getenv("EVIDENCED_TEST_MONGODB_LEASES");
    require(parent != NULL, "run this under tests/support/with-mongodb");
    (void)snprintf(directory, sizeof directory, "%s/../server.XXXXXX", parent);
    require(mkdtemp(directory) != NULL, directory);
    (void)setenv("EVIDENCED_TEST_MONGODB_LEASES", directory, 1);
    port = run_script("start", options);
    (void)setenv("MONGODB_URI", server_uri("?replicaSet=rs0"), 1);
}

void server_start_replica_set(void) {
    server_start(REPLICA_SET);
    server_run("{'replSetInitiate': {}}");
    server_await_primary();
}

void server_kill(void) {
    (void)run_script("kill", "");
}

void server_restart_replica_set(void) {
    (void)run_script("start", REPLICA_SET);
}

void server_log_in(const char *user_info) {
    credentials = user_info;
}

static int64_t run_with(const char *options, const char *json, const char *member) {
    char *uri = bson_strdup_printf("mongodb://%s127.0.0.1:%u/?%s", credentials, port, options);
    mongoc_client_t *client = mongo_client_new(uri);
    bson_t reply;
    bson_error_t error;
    bson_iter_t field;
    require(mongo_client_run(client, "admin", json, &reply, &error), error.message);
    int64_t count = bson_iter_init_find(&field, &reply, member) ? bson_iter_as_int64(&field) : 0;
    bson_destroy(&reply);
    mongoc_client_destroy(client);
    bson_free(uri);
    return count;
}

int64_t server_run(const char *format, ...) {
    va_list arguments;
    va_start(arguments, format);
    char *json = bson_strdupv_printf(format, arguments);
    va_end(arguments);
    for (char *quote = strchr(json, '\''); quote != NULL; quote = strchr(quote, '\''))
        *quote = '"';
    int64_t count = run_with("directConnection=true", json, "count");
    bson_free(json);
    return count;
}

bool server_has_bulk_write(void) {
    return run_with("directConnection=true", "{\"hello\": 1}", "maxWireVersion") >= 25;
}

void server_fail(const char *command, unsigned times, const char *failure) {
    failures_before = server_run("{'configureFailPoint': 'failCommand', 'mode': {'times': %u}, "
                                 "'data': {'appName': 'evidenced', 'failCommands': ['%s'], %s}}",
                                 times, command, failure);
}

int64_t server_stop_failing(void) {
    return server_run("{'configureFailPoint': 'failCommand', 'mode': 'off'}") - failures_before;
}

void server_step_down(unsigned seconds) {
    server_run("{'replSetStepDown': %u, 'force': true}", seconds);
}

void server_await_primary(void) {
    (void)run_with("replicaSet=rs0", "{\"ping\": 1}", "ok");
}

void server_step_up(void) {
    server_run("{'replSetFreeze': 0}");
    server_await_primary();
}

int server_run_tests(const char *suite, const TTest *const *tests, size_t count) {
    // NOLINTNEXTLINE(bugprone-command-processor): the test's own command
    if (system("command -v mongod >/dev/null") != 0) {
        (void)printf("skipped: %s needs mongod on the PATH\n0 passed, 0 failed\n", suite);
        return getenv("EVIDENCED_TEST_REQUIRE_MONGODB") == NULL ? EXIT_SUCCESS : EXIT_FAILURE;
    }
    server_start_replica_set();
    int status = evd_test_run(suite, tests, count);
    server_kill();
    return status;
}
