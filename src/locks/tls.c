#include "tls.h"

#include <openssl/err.h>
#include <openssl/x509v3.h>

static bool names_node(X509 *certificate, const char *name) {
    return certificate != NULL && X509_check_host(certificate, name, 0, X509_CHECK_FLAG_NO_WILDCARDS, NULL) == 1;
}

const char *evd_peer_tls_error(void) {
    unsigned long error = ERR_SYSTEM_ERROR(ERR_peek_error()) ? ERR_peek_error() : ERR_peek_last_error();
    const char *reason =
        ERR_SYSTEM_ERROR(error) ? strerrordesc_np(ERR_GET_REASON(error)) : ERR_reason_error_string(error);
    ERR_clear_error();
    return reason == NULL ? "the TLS session ended" : reason;
}

/* Returns NULL, or the option whose file is unusable. */
static const char *load_files(SSL_CTX *context, const struct evd_peers_options *options) {
    if (SSL_CTX_use_certificate_chain_file(context, options->certificate_file) != 1) return "lock-cert-file";
    if (SSL_CTX_use_PrivateKey_file(context, options->key_file, SSL_FILETYPE_PEM) != 1 ||
        SSL_CTX_check_private_key(context) != 1)
        return "lock-key-file";
    return SSL_CTX_load_verify_file(context, options->ca_file) == 1 ? NULL : "lock-ca-file";
}

SSL_CTX *evd_peer_tls_new(const struct evd_peers_options *options, char ret_error[EVD_PEERS_ERROR_BYTES]) {
    SSL_CTX *context = SSL_CTX_new(TLS_method());
    if (context == NULL || SSL_CTX_set_min_proto_version(context, TLS1_3_VERSION) != 1) abort();
    SSL_CTX_set_verify(context, SSL_VERIFY_PEER | SSL_VERIFY_FAIL_IF_NO_PEER_CERT, NULL);
    (void)SSL_CTX_set_num_tickets(context, 0);
    const char *option = load_files(context, options);
    if (option != NULL)
        (void)snprintf(ret_error, EVD_PEERS_ERROR_BYTES, "%s cannot be used: %s.", option, evd_peer_tls_error());
    else if (!names_node(SSL_CTX_get0_certificate(context), options->node))
        (void)snprintf(ret_error, EVD_PEERS_ERROR_BYTES,
                       "The certificate in lock-cert-file does not have the DNS name %.63s.", options->node);
    else
        return context;
    SSL_CTX_free(context);
    return NULL;
}

int evd_peer_tls_identify(const SSL *tls, const struct evd_home_map *map) {
    int found = -1;
    for (int i = 0; i < map->count; i++) {
        if (!names_node(SSL_get0_peer_certificate(tls), map->nodes[i].name)) continue;
        if (found >= 0) return -1;
        found = i;
    }
    return found;
}
