#include "systemd.h"

#include "evidenced/base/text.h"

#include <errno.h>
#include <stdarg.h>
#include <stddef.h>
#include <sys/socket.h>
#include <sys/un.h>
#include <unistd.h>

enum { FIRST_SOCKET = 3 };

/* 0 when it is not set, or is no number. */
static uint64_t number_in(const char *variable) {
    const char *text = getenv(variable);
    uint64_t number = 0;
    return text != NULL && evd_text_to_u64(evd_text_from(text), &number) ? number : 0;
}

static bool is_for_us(const char *variable) {
    return number_in(variable) == (uint64_t)getpid();
}

bool evd_systemd_socket(char ret_where[EVD_SYSTEMD_WHERE_BYTES]) {
    uint64_t count = is_for_us("LISTEN_PID") ? number_in("LISTEN_FDS") : 0;
    if (count > 1) return false;
    ret_where[0] = '\0';
    if (count == 1) (void)snprintf(ret_where, EVD_SYSTEMD_WHERE_BYTES, "fd:%d", FIRST_SOCKET);
    return true;
}

/* A path, or with @ in front a name that has no file. */
static bool address_of(const char *where, struct sockaddr_un *ret_address, socklen_t *ret_size) {
    size_t size = strlen(where);
    if ((where[0] != '/' && where[0] != '@') || size >= sizeof ret_address->sun_path) {
        errno = EAFNOSUPPORT;
        return false;
    }
    *ret_address = (struct sockaddr_un){.sun_family = AF_UNIX};
    memcpy(ret_address->sun_path, where, size);
    if (where[0] == '@') ret_address->sun_path[0] = '\0';
    *ret_size = (socklen_t)(offsetof(struct sockaddr_un, sun_path) + size);
    return true;
}

static bool send_to(const char *where, const char *state) {
    static const struct timeval patience = {.tv_sec = 1};
    struct sockaddr_un address;
    socklen_t size;
    if (!address_of(where, &address, &size)) return false;
    int fd = socket(AF_UNIX, SOCK_DGRAM | SOCK_CLOEXEC, 0);
    if (fd < 0) return false;
    bool sent = setsockopt(fd, SOL_SOCKET, SO_SNDTIMEO, &patience, sizeof patience) == 0 &&
                sendto(fd, state, strlen(state), MSG_NOSIGNAL, (const struct sockaddr *)&address, size) >= 0;
    int error = errno;
    (void)close(fd);
    errno = error;
    return sent;
}

bool evd_systemd_tell(const char *format, ...) {
    const char *where = getenv("NOTIFY_SOCKET");
    char state[EVD_SYSTEMD_STATE_BYTES];
    va_list arguments;
    if (where == NULL || where[0] == '\0') return true;
    va_start(arguments, format);
    (void)vsnprintf(state, sizeof state, format, arguments);
    va_end(arguments);
    return send_to(where, state);
}

uint64_t evd_systemd_watchdog_ms(void) {
    bool concerns_us = getenv("WATCHDOG_PID") == NULL || is_for_us("WATCHDOG_PID");
    return concerns_us ? number_in("WATCHDOG_USEC") / 1000 : 0;
}
