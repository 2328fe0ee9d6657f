/*
 * Lingering close: a client that is refused while it is still sending must be able to read the response.
 *
 * libmicrohttpd closes a connection once the refusal is written. Further input then makes the kernel send a TCP reset,
 * which discards the response if the client has not read it yet. So a duplicate descriptor keeps the socket open for a
 * while, and its input is read and dropped.
 */
#include "internal.h"

#include "evidenced/base/clock.h"

#include <errno.h>
#include <fcntl.h>
#include <sys/socket.h>
#include <unistd.h>

enum { LINGER_US = 2000000, READS_A_ROUND = 64 };

void evd_http_linger(struct evd_http_server *server, int fd) {
    int64_t until_us = evd_clock_monotonic_us(server->options.clock) + LINGER_US;
    pthread_mutex_lock(&server->mutex);
    if (server->lingerer_count == EVD_HTTP_LINGERERS) { /* the oldest has had the most time to read its response */
        (void)close(server->lingerers[0].fd);
        server->lingerer_count--;
        memmove(server->lingerers, server->lingerers + 1, server->lingerer_count * sizeof *server->lingerers);
    }
    int copy = fcntl(fd, F_DUPFD_CLOEXEC, 0);
    if (copy >= 0)
        server->lingerers[server->lingerer_count++] = (struct evd_http_lingerer){.fd = copy, .until_us = until_us};
    pthread_mutex_unlock(&server->mutex);
}

/* Reads and discards pending input. Returns true once the client has closed the connection, or it has failed. */
static bool drop_what_came(int fd) {
    static thread_local char unwanted[16384];
    for (int i = 0; i < READS_A_ROUND; i++) {
        ssize_t got = recv(fd, unwanted, sizeof unwanted, MSG_DONTWAIT);
        if (got == 0) return true;
        if (got < 0) return errno != EAGAIN && errno != EINTR;
    }
    return false;
}

void evd_http_linger_reap(struct evd_http_server *server, int64_t now_us, bool all) {
    size_t kept = 0;
    for (size_t i = 0; i < server->lingerer_count; i++) {
        struct evd_http_lingerer each = server->lingerers[i];
        if (drop_what_came(each.fd) || all || each.until_us < now_us)
            (void)close(each.fd);
        else
            server->lingerers[kept++] = each;
    }
    server->lingerer_count = kept;
}
