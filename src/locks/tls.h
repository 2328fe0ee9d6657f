/*
 * Mutual TLS between lock nodes.
 */
#ifndef EVIDENCED_SRC_LOCKS_TLS_H
#define EVIDENCED_SRC_LOCKS_TLS_H

#include "evidenced/locks/peers.h"

#include <openssl/ssl.h>

/** A context for both ends of a connection, from the PEM files. Returns NULL and a message on failure. */
SSL_CTX *evd_peer_tls_new(const struct evd_peers_options *options, char ret_error[EVD_PEERS_ERROR_BYTES]);

/** The index of the node that the verified peer certificate names; -1 unless it names exactly one. */
int evd_peer_tls_identify(const SSL *tls, const struct evd_home_map *map);

/** The reason for this thread's last OpenSSL error. Static. */
const char *evd_peer_tls_error(void);

#endif
