#include "internal.h"

#include <unistd.h>

enum { HEARTBEAT_MS = 5000, ON_ITS_WAY_MS = 1000 };

/*
 * Sets the pool size and the timeouts. The server limits one request to half of a command's deadline, so that another
 * attempt fits. The socket waits a little longer, so that a reply in transit is not lost. Server selection is short,
 * and is repeated until the command's deadline. The driver's retries are off, because only the store may decide to
 * repeat a write of unknown outcome.
 */
static void set_waits(mongoc_uri_t *uri, const struct evd_mongo_options *options) {
    int32_t message_ms = (int32_t)(options->deadline_ms / 2);
    /* An abandoned transaction keeps its connection until the driver gives up, and its retry needs another. */
    (void)mongoc_uri_set_option_as_int32(uri, MONGOC_URI_MAXPOOLSIZE, 2 * (int32_t)options->connections);
    (void)mongoc_uri_set_option_as_int32(uri, MONGOC_URI_WAITQUEUETIMEOUTMS, message_ms);
    (void)mongoc_uri_set_option_as_int32(uri, MONGOC_URI_SOCKETTIMEOUTMS, message_ms + ON_ITS_WAY_MS);
    (void)mongoc_uri_set_option_as_int32(uri, MONGOC_URI_CONNECTTIMEOUTMS, message_ms);
    (void)mongoc_uri_set_option_as_int32(uri, MONGOC_URI_SERVERSELECTIONTIMEOUTMS, EVD_MONGO_SELECTION_MS);
    (void)mongoc_uri_set_option_as_bool(uri, MONGOC_URI_SERVERSELECTIONTRYONCE, false);
    (void)mongoc_uri_set_option_as_int32(uri, MONGOC_URI_HEARTBEATFREQUENCYMS, HEARTBEAT_MS);
    (void)mongoc_uri_set_option_as_bool(uri, MONGOC_URI_RETRYWRITES, false);
    (void)mongoc_uri_set_option_as_bool(uri, MONGOC_URI_RETRYREADS, false);
}

/* Reads from the primary, and resets the read and write concerns to their defaults. Transactions refuse other read
 * preferences and unacknowledged writes. */
static void set_concerns(mongoc_uri_t *uri) {
    mongoc_read_prefs_t *primary = mongoc_read_prefs_new(MONGOC_READ_PRIMARY);
    mongoc_read_concern_t *reads = mongoc_read_concern_new();
    mongoc_write_concern_t *writes = mongoc_write_concern_new();
    mongoc_uri_set_read_prefs_t(uri, primary);
    mongoc_uri_set_read_concern(uri, reads);
    mongoc_uri_set_write_concern(uri, writes);
    mongoc_read_prefs_destroy(primary);
    mongoc_read_concern_destroy(reads);
    mongoc_write_concern_destroy(writes);
}

/* Overrides the URI's settings. A single host is treated as a seed of its replica set, unless the URI sets
 * directConnection. Otherwise the driver would stay with that host after a failover. */
static void set_ours(mongoc_uri_t *uri, const struct evd_mongo_options *options) {
    set_waits(uri, options);
    set_concerns(uri);
    if (!mongoc_uri_has_option(uri, MONGOC_URI_DIRECTCONNECTION))
        (void)mongoc_uri_set_option_as_bool(uri, MONGOC_URI_DIRECTCONNECTION, false);
    (void)mongoc_uri_set_appname(uri, EVD_MONGO_APP_NAME);
}

/* Checks that a TLS file in the URI is readable. The driver would only report, after the whole start-up wait, that it
 * found no server. */
static bool is_readable(const mongoc_uri_t *uri, const char *option, char *ret_error) {
    const char *path = mongoc_uri_get_option_as_utf8(uri, option, NULL);
    return path == NULL || access(path, R_OK) == 0 ||
           EVD_REFUSE(ret_error, "Cannot read %s, the %s of the MongoDB URI.", path, option);
}

/*
 * Version 2 of the driver refuses to parse a URI that names a SCRAM mechanism but no password. So a user without one
 * gets a placeholder, which the caller replaces. The result must be freed with bson_free.
 */
static char *with_placeholder_password(const char *uri) {
    const char *scheme_end = strstr(uri, "://");
    if (scheme_end == NULL) return bson_strdup(uri);
    const char *user = scheme_end + strlen("://"), *user_end = user + strcspn(user, ":@/?");
    if (user_end == user || *user_end != '@') return bson_strdup(uri);
    return bson_strdup_printf("%.*s:placeholder%s", (int)(user_end - uri), uri, user_end);
}

mongoc_uri_t *evd_mongo_uri_new(const struct evd_mongo_options *options, char ret_error[EVD_MONGO_ERROR_BYTES]) {
    bson_error_t error;
    char *text = options->password == NULL ? bson_strdup(options->uri) : with_placeholder_password(options->uri);
    mongoc_uri_t *uri = mongoc_uri_new_with_error(text, &error);
    bson_free(text);
    if (uri == NULL) {
        (void)EVD_REFUSE(ret_error, "The MongoDB URI is invalid: %s.", error.message);
        return NULL;
    }
    if (options->password != NULL && !mongoc_uri_set_password(uri, options->password)) {
        (void)EVD_REFUSE(ret_error, "The MongoDB password is not valid UTF-8.");
        mongoc_uri_destroy(uri);
        return NULL;
    }
    if (!is_readable(uri, MONGOC_URI_TLSCAFILE, ret_error) ||
        !is_readable(uri, MONGOC_URI_TLSCERTIFICATEKEYFILE, ret_error)) {
        mongoc_uri_destroy(uri);
        return NULL;
    }
    set_ours(uri, options);
    return uri;
}
