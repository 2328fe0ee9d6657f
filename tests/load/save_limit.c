/*
 * The row limit-save: Saves a second, divided by the rate of a handler that only syncs as many bytes to RocksDB. That
 * handler runs in this process, and gets the same requests from the same clients.
 */
#include "connection.h"

#include <arpa/inet.h>
#include <math.h>
#include <microhttpd.h>
#include <rocksdb/c.h>
#include <stdio.h>
#include <stdlib.h>

enum { SAVE_BYTES = 19 * 1024 }; /* what a Save of ten answers of 200 adds to the write-ahead log */

struct handler {
    rocksdb_t *database;
    rocksdb_writeoptions_t *synced;
    char value[SAVE_BYTES];
};

/* libmicrohttpd calls it for the headers, for each part of the body, and once more to get the response. */
static enum MHD_Result handle(void *self, struct MHD_Connection *connection, const char *url, const char *method,
                              const char *version, const char *body, size_t *body_bytes, void **request) {
    const struct handler *handler = self;
    const bool is_whole = *request != NULL && *body_bytes == 0;
    (void)url, (void)method, (void)version, (void)body;
    *request = self;
    *body_bytes = 0;
    if (!is_whole) return MHD_YES;
    const evd_uuid key = bench_key();
    char *error = NULL;
    rocksdb_put(handler->database, handler->synced, (const char *)key.bytes, sizeof key.bytes, handler->value,
                SAVE_BYTES, &error);
    if (error != NULL) bench_fail("RocksDB: %s", error);
    struct MHD_Response *response = MHD_create_response_from_buffer(0, NULL, MHD_RESPMEM_PERSISTENT);
    const enum MHD_Result result = MHD_queue_response(connection, MHD_HTTP_OK, response);
    MHD_destroy_response(response);
    return result;
}

static struct handler *handler_new(const struct bench_setting *setting) {
    struct handler *handler = bench_alloc(sizeof *handler);
    char directory[BENCH_DIRECTORY_BYTES + 16], *error = NULL;
    (void)snprintf(directory, sizeof directory, "%s/handler", setting->directory);
    rocksdb_options_t *options = rocksdb_options_create();
    rocksdb_options_set_create_if_missing(options, 1);
    *handler =
        (struct handler){.database = rocksdb_open(options, directory, &error), .synced = rocksdb_writeoptions_create()};
    rocksdb_options_destroy(options);
    if (error != NULL) bench_fail("RocksDB: %s", error);
    rocksdb_writeoptions_set_sync(handler->synced, 1);
    return handler;
}

static void handler_free(struct handler *handler) {
    rocksdb_writeoptions_destroy(handler->synced);
    rocksdb_close(handler->database);
    free(handler);
}

static enum bench_verdict take_any_body(void *self, unsigned client, const struct bench_connection *answered) {
    (void)self, (void)client;
    return bench_connection_judge(answered, MHD_HTTP_OK);
}

void bench_save_limit(const struct bench_setting *setting) {
    char address[BENCH_ADDRESS_BYTES];
    if (!bench_wants(setting, "limit-save") || bench_store_address("daemon", address)) return;
    struct bench_savers *savers = bench_savers_new(setting, "limit");
    struct handler *handler = handler_new(setting);
    struct sockaddr_in loopback = {.sin_family = AF_INET, .sin_addr.s_addr = htonl(INADDR_LOOPBACK)};
    struct MHD_Daemon *server =
        MHD_start_daemon(MHD_USE_THREAD_PER_CONNECTION | MHD_USE_INTERNAL_POLLING_THREAD, 0, NULL, NULL, handle,
                         handler, MHD_OPTION_SOCK_ADDR, &loopback, MHD_OPTION_END);
    if (server == NULL) bench_fail("the handler cannot listen");
    struct bench_process *stand_in =
        bench_process_at_port(savers->process, MHD_get_daemon_info(server, MHD_DAEMON_INFO_BIND_PORT)->port);
    struct bench_author *authors = bench_alloc(BENCH_SAVERS * sizeof *authors);
    memcpy(authors, savers->authors, BENCH_SAVERS * sizeof *authors);
    struct bench_part part = bench_writers(&savers->project, authors, savers->studies, BENCH_SAVERS, BENCH_SAVE);
    part.take = take_any_body;
    struct bench_fleet *fleet = bench_fleet_new(stand_in, BENCH_SAVERS, part);

    const struct bench_side sides[] = {[BENCH_BASELINE] = bench_fleet_side(fleet), bench_fleet_side(savers->fleet)};
    struct bench_result results[BENCH_SIDES];
    bench_compare(sides, 2, setting->rounds, setting->seconds, results);
    if (bench_round_failures(&results[0].round) + bench_round_failures(&results[1].round) > 0)
        bench_fail("a request of limit-save failed");
    bench_row("limit-save", results[1].round.rate, "1/s", results[BENCH_BASELINE].round.rate, results[1].ratio, NAN);

    bench_fleet_free(fleet);
    free(authors);
    free(stand_in);
    MHD_stop_daemon(server);
    handler_free(handler);
    bench_savers_free(savers);
}
