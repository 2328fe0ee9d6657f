/*
 * A listening socket: TCP, AF_UNIX or inherited.
 */
#ifndef EVIDENCED_HTTP_LISTEN_H
#define EVIDENCED_HTTP_LISTEN_H

#include <stdint.h>
#include <sys/stat.h>
#include <sys/un.h>

enum { EVD_LISTEN_ERROR_BYTES = 256 };

struct evd_listener {
    int fd;                                               /* non-blocking, closed on exec; -1: closed */
    uint16_t port;                                        /* 0 for AF_UNIX */
    char path[sizeof((struct sockaddr_un *)0)->sun_path]; /* the socket file, if this process created one; else empty */
    dev_t device;
    ino_t inode;
};

/** `where` has the syntax of evd_http_server_options.listen. On failure returns false, with a message in ret_error. */
bool evd_listener_open(const char *where, struct evd_listener *ret_listener, char ret_error[EVD_LISTEN_ERROR_BYTES]);

/** Closes the socket, and removes its file unless another process has replaced that. Safe to call twice. */
void evd_listener_close(struct evd_listener *listener);

#endif
