/* The MongoDB URI with a password file. Needs no server. */
#include "../support/test.h"

#include "evidenced/base/array.h"
#include "store/mongo/internal.h"

START_TEST(the_password_file_gives_the_password_whatever_the_mechanism) {
    const char *const uris[] = {"mongodb://ada@127.0.0.1:1/", "mongodb://ada:old@127.0.0.1:1/",
                                "mongodb://ada@127.0.0.1:1/?authMechanism=SCRAM-SHA-256",
                                "mongodb://ada@127.0.0.1:1,127.0.0.1:2/db?authMechanism=SCRAM-SHA-1"};
    for (size_t i = 0; i < EVD_COUNT_OF(uris); i++) {
        char error[EVD_MONGO_ERROR_BYTES] = "";
        const struct evd_mongo_options options = {.uri = uris[i], .password = "p@ss:w/rd%", .deadline_ms = 1000};
        mongoc_uri_t *uri = evd_mongo_uri_new(&options, error);
        ck_assert_msg(uri != NULL, "%s", error);
        ck_assert_str_eq(mongoc_uri_get_username(uri), "ada");
        ck_assert_str_eq(mongoc_uri_get_password(uri), options.password);
        /* Version 1 of the driver would also parse it without a password. */
        ck_assert(evd_text_starts_with(evd_text_from(mongoc_uri_get_string(uri)), EVD_TEXT("mongodb://ada:")));
        mongoc_uri_destroy(uri);
    }
}
END_TEST

START_TEST(a_uri_without_a_user_gets_none) {
    char error[EVD_MONGO_ERROR_BYTES];
    const struct evd_mongo_options options = {
        .uri = "mongodb://127.0.0.1/?replicaSet=a@b", .password = "secret", .deadline_ms = 1000};
    mongoc_uri_t *uri = evd_mongo_uri_new(&options, error);
    ck_assert_ptr_nonnull(uri);
    ck_assert_str_eq(mongoc_uri_get_string(uri), options.uri);
    mongoc_uri_destroy(uri);
}
END_TEST

EVD_TEST_MAIN("mongo_uri", the_password_file_gives_the_password_whatever_the_mechanism, a_uri_without_a_user_gets_none)
