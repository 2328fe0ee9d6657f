#include "proxy.h"

#include "server.h"

#include <netinet/in.h>
#include <poll.h>
#include <pthread.h>
#include <sys/socket.h>
#include <unistd.h>

static atomic_int countdown, planned_loss, delay_ms;

void proxy_drop(enum proxy_loss loss, unsigned nth) {
    atomic_store(&planned_loss, (int)loss);
    atomic_store(&countdown, (int)nth);
}

void proxy_delay(unsigned nth, int duration_ms) {
    atomic_store(&delay_ms, duration_ms);
    proxy_drop(PROXY_RESPONSE, nth);
}

bool proxy_stop_dropping(void) {
    return atomic_exchange(&countdown, 0) <= 0;
}

static struct sockaddr_in loopback(unsigned port) {
    return (struct sockaddr_in){
        .sin_family = AF_INET, .sin_port = htons((uint16_t)port), .sin_addr.s_addr = htonl(INADDR_LOOPBACK)};
}

/* Forward one message, which starts with its length. ret_is_chosen is NULL for responses. False closes the connection.
 */
static bool forward(int from, int to, bool *ret_is_chosen) {
    static const char transaction_field[] = "autocommit";
    uint32_t size;
    if (recv(from, &size, sizeof size, MSG_PEEK | MSG_WAITALL) != sizeof size) return false;
    size = BSON_UINT32_FROM_LE(size);
    char *message = bson_malloc(size);
    bool is_open = recv(from, message, size, MSG_WAITALL) == size;
    if (is_open && ret_is_chosen != NULL &&
        memmem(message, size, transaction_field, sizeof transaction_field) != NULL) {
        *ret_is_chosen = atomic_fetch_sub(&countdown, 1) == 1;
        is_open = !*ret_is_chosen || atomic_load(&planned_loss) == PROXY_RESPONSE;
    }
    is_open = is_open && send(to, message, size, MSG_NOSIGNAL) == size;
    bson_free(message);
    return is_open;
}

static bool forward_response(int server, int client, bool *is_chosen) {
    if (*is_chosen) {
        int wait_ms = atomic_exchange(&delay_ms, 0);
        if (wait_ms == 0) return false;
        (void)poll(NULL, 0, wait_ms);
        *is_chosen = false;
    }
    return forward(server, client, NULL);
}

static void *relay(void *argument) {
    int client = (int)(intptr_t)argument, server = socket(AF_INET, SOCK_STREAM | SOCK_CLOEXEC, 0);
    const struct sockaddr_in address = loopback(server_port());
    struct pollfd ends[] = {{.fd = client, .events = POLLIN}, {.fd = server, .events = POLLIN}};
    if (server < 0) abort();
    bool is_chosen = false, is_open = connect(server, (const struct sockaddr *)&address, sizeof address) == 0;
    while (is_open && poll(ends, 2, -1) > 0)
        is_open =
            ends[0].revents != 0 ? forward(client, server, &is_chosen) : forward_response(server, client, &is_chosen);
    (void)close(client);
    (void)close(server);
    return NULL;
}

static void start_thread(void *(*run)(void *), int fd) {
    pthread_t thread;
    if (pthread_create(&thread, NULL, run, (void *)(intptr_t)fd) != 0) abort();
    (void)pthread_detach(thread);
}

static void *accept_clients(void *listener) {
    for (int client; (client = accept4((int)(intptr_t)listener, NULL, NULL, SOCK_CLOEXEC)) >= 0;)
        start_thread(relay, client);
    return NULL;
}

void proxy_start(void) {
    char uri[MONGO_ADDRESS_BYTES];
    struct sockaddr_in address = loopback(0);
    socklen_t size = sizeof address;
    int listener = socket(AF_INET, SOCK_STREAM | SOCK_CLOEXEC, 0);
    ck_assert_int_ge(listener, 0);
    ck_assert_int_eq(bind(listener, (struct sockaddr *)&address, size), 0);
    ck_assert_int_eq(listen(listener, SOMAXCONN), 0);
    ck_assert_int_eq(getsockname(listener, (struct sockaddr *)&address, &size), 0);
    start_thread(accept_clients, listener);
    (void)snprintf(uri, sizeof uri, "mongodb://127.0.0.1:%d/?directConnection=true", ntohs(address.sin_port));
    ck_assert_int_eq(setenv("MONGODB_URI", uri, 1), 0);
}
