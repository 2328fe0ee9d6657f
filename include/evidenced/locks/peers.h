/*
 * The transport between lock nodes: one mutually authenticated TLS connection per pair, on a thread of its own.
 * It follows the coordinator's home map. A node is identified by the DNS name in its certificate.
 */
#ifndef EVIDENCED_LOCKS_PEERS_H
#define EVIDENCED_LOCKS_PEERS_H

#include "evidenced/locks/service.h"

struct evd_log;
struct evd_peers;

enum { EVD_PEERS_ERROR_BYTES = 400 };

/* All borrowed until the transport is closed. The PEM files are read again every minute. */
struct evd_peers_options {
    const char *node, *listen, *certificate_file, *key_file, *ca_file;
    struct evd_locks *locks;
    struct evd_log *log;
};

/** Listens and becomes the coordinator's transport. Returns NULL and a message on failure. */
struct evd_peers *evd_peers_open(const struct evd_peers_options *options, char ret_error[EVD_PEERS_ERROR_BYTES]);
void evd_peers_close(struct evd_peers *peers);

/** Reads the PEM files again, for new connections. Unusable files are logged and change nothing. From any thread. */
void evd_peers_reload(struct evd_peers *peers);

#endif
