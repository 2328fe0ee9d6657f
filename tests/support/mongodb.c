/*
 * Talks to the server in MONGODB_URI for scripts and TypeScript tests.
 *
 *   mongodb version              wait for a primary and print its version
 *   mongodb run DATABASE JSON    run a command and print the reply
 *   mongodb dump DATABASE FILE   write the commands that make its collections, indexes and documents, as BSON
 *   mongodb load DATABASE FILE   run those commands
 *   mongodb lease PID            print the URI of an empty database, reserved until that process exits
 *   mongodb clean                drop the test databases
 */
#include "mongo_client.h"

static int fail(const bson_error_t *error) {
    (void)fprintf(stderr, "mongodb: %s\n", error->message);
    return EXIT_FAILURE;
}

static int fail_on(const char *path) {
    perror(path);
    return EXIT_FAILURE;
}

static int show(mongoc_client_t *client) {
    bson_t command = BSON_INITIALIZER, reply;
    bson_error_t error;
    bson_iter_t version;
    BSON_APPEND_INT32(&command, "buildInfo", 1);
    bool answered = mongoc_client_command_simple(client, "admin", &command, NULL, &reply, &error);
    if (answered && bson_iter_init_find(&version, &reply, "version") && BSON_ITER_HOLDS_UTF8(&version))
        (void)printf("on MongoDB %s at %s\n", bson_iter_utf8(&version, NULL),
                     mongoc_uri_get_hosts(mongoc_client_get_uri(client))->host_and_port);
    bson_destroy(&reply);
    bson_destroy(&command);
    return answered ? EXIT_SUCCESS : fail(&error);
}

static int clean(mongoc_client_t *client) {
    const char *ours = mongo_database_prefix();
    bson_error_t error;
    bool done = true;
    char **names = mongoc_client_get_database_names_with_opts(client, NULL, &error);
    if (names == NULL) return fail(&error);
    for (char **name = names; done && *name != NULL; name++) {
        if (strncmp(*name, ours, strlen(ours)) != 0) continue;
        mongoc_database_t *database = mongoc_client_get_database(client, *name);
        done = mongoc_database_drop(database, &error);
        mongoc_database_destroy(database);
    }
    bson_strfreev(names);
    return done ? EXIT_SUCCESS : fail(&error);
}

static int run(mongoc_client_t *client, const char *database, const char *command) {
    bson_t reply;
    bson_error_t error;
    bool done = mongo_client_run(client, database, command, &reply, &error);
    char *json = bson_as_relaxed_extended_json(&reply, NULL);
    (void)puts(json);
    bson_free(json);
    bson_destroy(&reply);
    return done ? EXIT_SUCCESS : fail(&error);
}

/* Writes one command for each of the cursor's documents, and destroys the cursor. */
static bool write_commands(FILE *file, const char *verb, const char *collection, const char *list,
                           mongoc_cursor_t *cursor, bson_error_t *ret_error) {
    const bson_t *document;
    while (mongoc_cursor_next(cursor, &document)) {
        bson_t *command = BCON_NEW(verb, BCON_UTF8(collection), list, "[", BCON_DOCUMENT(document), "]");
        (void)fwrite(bson_get_data(command), command->len, 1, file); /* the caller checks ferror */
        bson_destroy(command);
    }
    bool is_read = !mongoc_cursor_error(cursor, ret_error);
    mongoc_cursor_destroy(cursor);
    return is_read;
}

static int dump(mongoc_client_t *client, const char *name, const char *path) {
    FILE *file = fopen(path, "wbe");
    if (file == NULL) return fail_on(path);
    const bson_t all = BSON_INITIALIZER;
    bson_error_t error;
    mongoc_database_t *database = mongoc_client_get_database(client, name);
    char **names = mongoc_database_get_collection_names_with_opts(database, NULL, &error);
    bool done = names != NULL;
    for (char **each = names; done && *each != NULL; each++) {
        mongoc_collection_t *collection = mongoc_database_get_collection(database, *each);
        done = write_commands(file, "createIndexes", *each, "indexes",
                              mongoc_collection_find_indexes_with_opts(collection, NULL), &error) &&
               write_commands(file, "insert", *each, "documents",
                              mongoc_collection_find_with_opts(collection, &all, NULL, NULL), &error);
        mongoc_collection_destroy(collection);
    }
    bson_strfreev(names);
    mongoc_database_destroy(database);
    bool has_failed = ferror(file) != 0;
    if (fclose(file) != 0 || has_failed) return fail_on(path);
    return done ? EXIT_SUCCESS : fail(&error);
}

static int load(mongoc_client_t *client, const char *database, const char *path) {
    bson_error_t error;
    bson_reader_t *reader = bson_reader_new_from_file(path, &error);
    if (reader == NULL) return fail(&error);
    bool done = true, is_at_end = false;
    for (const bson_t *command; done && (command = bson_reader_read(reader, &is_at_end)) != NULL;) {
        bson_t reply;
        done = mongoc_client_command_simple(client, database, command, NULL, &reply, &error);
        if (done && bson_has_field(&reply, "writeErrors")) {
            bson_set_error(&error, 0, 0, "a document of %s was refused", path);
            done = false;
        }
        bson_destroy(&reply);
    }
    bson_reader_destroy(reader);
    if (done && !is_at_end) bson_set_error(&error, 0, 0, "%s is cut short", path);
    return done && is_at_end ? EXIT_SUCCESS : fail(&error);
}

static int lease(const char *server, const char *holder) {
    char address[MONGO_ADDRESS_BYTES];
    bson_error_t error;
    if (!mongo_database_lease(server, (pid_t)strtol(holder, NULL, 10), address, &error)) return fail(&error);
    (void)puts(address);
    return EXIT_SUCCESS;
}

static int usage(void) {
    (void)fputs(
        "usage: MONGODB_URI=URI mongodb version | run DATABASE JSON | dump|load DATABASE FILE | lease PID | clean\n",
        stderr);
    return 2;
}

static int dispatch(mongoc_client_t *client, const char *uri, int argc, char *argv[]) {
    if (argc == 2 && strcmp(argv[1], "version") == 0) return show(client);
    if (argc == 4 && strcmp(argv[1], "run") == 0) return run(client, argv[2], argv[3]);
    if (argc == 4 && strcmp(argv[1], "dump") == 0) return dump(client, argv[2], argv[3]);
    if (argc == 4 && strcmp(argv[1], "load") == 0) return load(client, argv[2], argv[3]);
    if (argc == 3 && strcmp(argv[1], "lease") == 0) return lease(uri, argv[2]);
    if (argc == 2 && strcmp(argv[1], "clean") == 0) return clean(client);
    return usage();
}

int main(int argc, char *argv[]) {
    const char *uri = getenv("MONGODB_URI");
    if (uri == NULL) return usage();
    mongoc_client_t *client = mongo_client_new(uri);
    int status = dispatch(client, uri, argc, argv);
    mongoc_client_destroy(client);
    mongoc_cleanup();
    return status;
}
