/* Stands in for evidenced and evidencectl in tests/http/faults-test. Its last argument names the fault to commit. */
#include <limits.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

static char *volatile block;
static volatile int number = INT_MAX;
static volatile size_t size_bytes = 8;

static int commit(const char *fault) {
    block = malloc(size_bytes);
    if (block == NULL || strcmp(fault, "abort") == 0) abort();
    if (strcmp(fault, "overrun") == 0) block[size_bytes] = 1;
    if (strcmp(fault, "overflow") == 0) number = number + 1;
    if (strcmp(fault, "kill") == 0) (void)raise(SIGKILL);
    /* Many, because a stale pointer on the stack may hide one. */
    for (int i = 0; i < 100 && strcmp(fault, "leak") == 0; i++)
        block = malloc(size_bytes);
    free(block);
    return strcmp(fault, "status") == 0;
}

static void serve_until_signal(void) {
    sigset_t signals;
    int received;
    (void)sigemptyset(&signals);
    (void)sigaddset(&signals, SIGTERM);
    (void)sigaddset(&signals, SIGHUP);
    (void)sigprocmask(SIG_BLOCK, &signals, NULL);
    (void)fputs("{\"event\":\"listening\"}\n", stderr);
    (void)sigwait(&signals, &received);
}

int main(int argc, char **argv) {
    if (argc > 1 && strcmp(argv[1], "--listen") == 0) serve_until_signal();
    return commit(argv[argc - 1]);
}
