/*
 * A Save takes effect once whichever message to or from MongoDB is lost, and works over TLS.
 */
#include "proxy.h"
#include "saves.h"

#include "evidenced/store/mongo.h"

static void drop_request(unsigned nth) {
    proxy_drop(PROXY_REQUEST, nth);
}

static void drop_response(unsigned nth) {
    proxy_drop(PROXY_RESPONSE, nth);
}

START_TEST(a_connection_that_closes_at_any_call_of_a_Save_changes_nothing) {
    proxy_start();
    saves_interrupt_each_call(drop_request, proxy_stop_dropping);
}
END_TEST

START_TEST(a_lost_response_to_any_call_of_a_Save_changes_nothing) {
    proxy_start();
    saves_interrupt_each_call(drop_response, proxy_stop_dropping);
}
END_TEST

/* A new file with a key and its self-signed certificate for 127.0.0.1. */
static char *certificate_new(void) {
    char *path = bson_strdup_printf("%s/identity.pem", evd_test_directory());
    char *command =
        bson_strdup_printf("openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes "
                           "-subj /O=test/CN=test -addext subjectAltName=IP:127.0.0.1 -keyout - >'%s' 2>/dev/null",
                           path);
    // NOLINTNEXTLINE(bugprone-command-processor): the test's own command
    ck_assert_int_eq(system(command), 0);
    bson_free(command);
    return path;
}

static const char *tls_uri(const char *host, const char *authority, const char *identity) {
    static char uri[MONGO_ADDRESS_BYTES];
    (void)snprintf(uri, sizeof uri, "mongodb://%s:%u/?tls=true&tlsCAFile=%s&tlsCertificateKeyFile=%s", host,
                   server_port(), authority, identity);
    return uri;
}

static void assert_refused(const char *uri, const char *reason) {
    char error[EVD_MONGO_ERROR_BYTES];
    const struct evd_mongo_options options = {.uri = uri,
                                              .catalogue = evd_catalogue_stored(),
                                              .clock = evd_clock_system(),
                                              .connections = 1,
                                              .deadline_ms = 10000};
    ck_assert_ptr_null(evd_mongo_open(&options, error));
    ck_assert_msg(strstr(error, reason) != NULL, "%s", error);
}

START_TEST(a_Save_works_over_mutual_TLS_and_wrong_certificates_are_refused) {
    char *trusted = certificate_new(), *other = certificate_new();
    char *flags = bson_strdup_printf(REPLICA_SET " --tlsMode preferTLS --tlsCertificateKeyFile '%s' --tlsCAFile '%s'",
                                     trusted, trusted);
    server_start(flags);
    server_run("{'replSetInitiate': {}}");
    server_await_primary();
    server_run("{'setParameter': 1, 'tlsMode': 'requireTLS'}");
    ck_assert_int_eq(setenv("MONGODB_URI", tls_uri("127.0.0.1", trusted, trusted), 1), 0);
    house_open(&house, 2);
    house_furnish(&house, 3, 2);
    saves_assert_once(0, saves_send(0));
    house_close(&house);
    assert_refused(server_uri(""), "Cannot reach");
    assert_refused(tls_uri("127.0.0.1", trusted, other), "Cannot reach");
    assert_refused(tls_uri("127.0.0.1", other, trusted), "TLS handshake failed");
    assert_refused(tls_uri("localhost", trusted, trusted), "TLS handshake failed");
    assert_refused(tls_uri("127.0.0.1", "/missing.pem", trusted), "tlscafile");
    server_kill();
    bson_free(flags);
    bson_free(other);
    bson_free(trusted);
}
END_TEST

MONGODB_TEST_MAIN("MongoDB: connections", a_Save_works_over_mutual_TLS_and_wrong_certificates_are_refused,
                  a_connection_that_closes_at_any_call_of_a_Save_changes_nothing,
                  a_lost_response_to_any_call_of_a_Save_changes_nothing)
