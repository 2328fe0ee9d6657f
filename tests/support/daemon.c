#include "daemon.h"

#include "evidenced/auth/token_mint.h"
#include "evidenced/base/clock.h"
#include "evidenced/base/random.h"
#include "mongo_fixture.h"
#include "store_fixture.h"
#include "test.h"

#include <check.h>
#include <err.h>
#include <errno.h>
#include <fcntl.h>
#include <signal.h>
#include <sys/wait.h>
#include <unistd.h>

#define ISSUER   "https://issuer.test"
#define AUDIENCE "evidenced-test"

enum { ARGUMENTS = 64, ENVIRONMENT = 256, DIRECTORY_BYTES = 512, PATH_BYTES = 640, LINE_BYTES = 4096 };

enum { HANDED = 3 };

/* Everything a child needs, made before the fork: after it, only exec is safe. */
struct launch {
    char binary[EVD_TEST_PROGRAM_BYTES], data[PATH_BYTES], jwks[PATH_BYTES];
    const char *arguments[ARGUMENTS];
    const char *environment[ENVIRONMENT];
    size_t argument_count, variable_count;
};

/* Not Check's assertions, because the benchmarks start daemons outside a test. */
#define REQUIRE(condition, ...) ((condition) ? (void)0 : errx(EXIT_FAILURE, __VA_ARGS__))

void evd_daemon_process_init(struct evd_daemon_process *process) {
    evd_daemon_process_init_in(process, evd_test_directory());
    if (evd_store_fixture_is_mongo()) process->store = evd_mongo_fixture_new();
}

void evd_daemon_process_init_in(struct evd_daemon_process *process, const char *directory) {
    char private_path[PATH_BYTES], jwks_path[PATH_BYTES], error[256] = "";
    *process = (struct evd_daemon_process){.log_fd = -1, .store = "embedded"};
    (void)snprintf(process->directory, sizeof process->directory, "%s", directory);
    (void)snprintf(process->control, sizeof process->control, "%s/data/control.sock", process->directory);
    (void)snprintf(private_path, sizeof private_path, "%s/key.json", process->directory);
    (void)snprintf(jwks_path, sizeof jwks_path, "%s/jwks.json", process->directory);
    REQUIRE(access(private_path, F_OK) == 0 || evd_mint_key_create(private_path, jwks_path, error), "%s", error);
    process->key = evd_mint_key_open(private_path, error);
    REQUIRE(process->key != NULL, "%s", error);
    (void)pthread_mutex_init(&process->mutex, NULL);
    (void)pthread_cond_init(&process->changed, NULL);
}

/* build/<profile>/tests/http/test_x ► build/<profile>/evidenced */
void evd_test_program(const char *name, char ret_path[EVD_TEST_PROGRAM_BYTES]) {
    const char *directory = getenv("EVIDENCED_BIN");
    char self[DIRECTORY_BYTES];
    if (directory == NULL) {
        ssize_t self_bytes = readlink("/proc/self/exe", self, sizeof self - 1);
        REQUIRE(self_bytes > 0, "%s failed", __func__);
        self[self_bytes] = '\0';
        char *tests = strstr(self, "/tests/");
        REQUIRE(tests != NULL, "set EVIDENCED_BIN to the directory the programs are in");
        *tests = '\0';
        directory = self;
    }
    int size = snprintf(ret_path, EVD_TEST_PROGRAM_BYTES, "%s/%s", directory, name);
    REQUIRE(size < EVD_TEST_PROGRAM_BYTES, "%s failed", __func__);
    REQUIRE(access(ret_path, X_OK) == 0, "%s is missing", ret_path);
}

static void add_argument(struct launch *launch, const char *text) {
    REQUIRE(launch->argument_count < ARGUMENTS - 1, "%s failed", __func__);
    launch->arguments[launch->argument_count++] = text;
}

static void add_variable(struct launch *launch, const char *text) {
    REQUIRE(launch->variable_count < ENVIRONMENT - 1, "%s failed", __func__);
    launch->environment[launch->variable_count++] = text;
}

/* Only the process itself knows its LISTEN_PID, so a shell that becomes it says it. */
static void add_program(struct launch *launch, const struct evd_daemon_process *process) {
    if (process->binary == NULL) evd_test_program("evidenced", launch->binary);
    if (process->handed > 0) {
        add_argument(launch, "/bin/sh");
        add_argument(launch, "-c");
        add_argument(launch, "LISTEN_PID=$$ exec \"$0\" \"$@\"");
    }
    add_argument(launch, process->binary == NULL ? launch->binary : process->binary);
}

static void launch_prepare(struct launch *launch, const struct evd_daemon_process *process) {
    static const char *const defaults[] = {
        "--listen",         "127.0.0.1:0", "--admin-listen",      "127.0.0.1:0", "--token-issuer",  ISSUER,
        "--token-audience", AUDIENCE,      "--drain-seconds",     "0",           "--free-mib",      "64",
        "--subject-rate",   "1000000",     "--subject-in-flight", "10000",       "--subject-burst", "1000000"};
    *launch = (struct launch){.argument_count = 0};
    (void)snprintf(launch->data, sizeof launch->data, "%s/data", process->directory);
    (void)snprintf(launch->jwks, sizeof launch->jwks, "%s/jwks.json", process->directory);
    add_program(launch, process);
    for (size_t i = 0; i < sizeof defaults / sizeof *defaults; i++)
        add_argument(launch, defaults[i]);
    add_argument(launch, "--data");
    add_argument(launch, launch->data);
    add_argument(launch, "--store");
    add_argument(launch, process->store);
    add_argument(launch, "--token-jwks");
    add_argument(launch, launch->jwks);
    for (size_t i = 0; process->arguments[i] != NULL; i++)
        add_argument(launch, process->arguments[i]);
    for (char **variable = environ; *variable != NULL; variable++)
        if (process->is_benchmarked || strncmp(*variable, "EVIDENCED_", 10) != 0) add_variable(launch, *variable);
    for (size_t i = 0; process->variables[i] != NULL; i++)
        add_variable(launch, process->variables[i]);
}

/* The log. */

static void keep(struct evd_daemon_process *process, const char *bytes, size_t size_bytes) {
    (void)pthread_mutex_lock(&process->mutex);
    process->log = realloc(process->log, process->log_bytes + size_bytes + 1);
    if (process->log == NULL) abort();
    memcpy(process->log + process->log_bytes, bytes, size_bytes);
    process->log_bytes += size_bytes;
    process->log[process->log_bytes] = '\0';
    (void)pthread_cond_broadcast(&process->changed);
    (void)pthread_mutex_unlock(&process->mutex);
}

static void *read_log(void *self) {
    struct evd_daemon_process *process = self;
    char piece[LINE_BYTES];
    for (;;) {
        ssize_t got = read(process->log_fd, piece, sizeof piece);
        if (got < 0 && errno == EINTR) continue;
        if (got <= 0) break;
        if (process->is_benchmarked && evd_daemon_process_has_logged(process, "\"admin_port\":")) continue;
        keep(process, piece, (size_t)got);
    }
    (void)pthread_mutex_lock(&process->mutex);
    process->log_ended = true;
    (void)pthread_cond_broadcast(&process->changed);
    (void)pthread_mutex_unlock(&process->mutex);
    return NULL;
}

static bool holds(const struct evd_daemon_process *process, const char *text) {
    return process->log != NULL && strstr(process->log, text) != NULL;
}

/* False when it ended without. */
static bool await_log(struct evd_daemon_process *process, const char *text) {
    (void)pthread_mutex_lock(&process->mutex);
    while (!holds(process, text) && !process->log_ended)
        (void)pthread_cond_wait(&process->changed, &process->mutex);
    bool held = holds(process, text);
    (void)pthread_mutex_unlock(&process->mutex);
    return held;
}

void evd_daemon_process_await_log(struct evd_daemon_process *process, const char *text) {
    if (!await_log(process, text)) errx(EXIT_FAILURE, "no %s in: %s", text, process->log);
}

bool evd_daemon_process_has_logged(struct evd_daemon_process *process, const char *text) {
    (void)pthread_mutex_lock(&process->mutex);
    bool held = holds(process, text);
    (void)pthread_mutex_unlock(&process->mutex);
    return held;
}

static uint16_t port_in_log(struct evd_daemon_process *process, const char *member) {
    (void)pthread_mutex_lock(&process->mutex);
    const char *at = strstr(strstr(process->log, "\"event\":\"listening\""), member);
    unsigned long port = at == NULL ? 0 : strtoul(at + strlen(member), NULL, 10);
    (void)pthread_mutex_unlock(&process->mutex);
    REQUIRE(port > 0, "%s failed", __func__);
    return (uint16_t)port;
}

/* Processes. */

static void hand_over(int fd) {
    if (fd == HANDED)
        (void)fcntl(fd, F_SETFD, 0);
    else
        (void)dup2(fd, HANDED);
}

void evd_daemon_process_launch(struct evd_daemon_process *process) {
    struct launch launch;
    int pipe_fds[2];
    REQUIRE(process->pid == 0, "%s failed", __func__);
    launch_prepare(&launch, process);
    free(process->log);
    process->log = NULL;
    process->log_bytes = 0;
    process->log_ended = false;
    REQUIRE(pipe2(pipe_fds, O_CLOEXEC) == 0, "%s failed", __func__);
    process->pid = fork();
    REQUIRE(process->pid >= 0, "%s failed", __func__);
    if (process->pid == 0) {
        (void)dup2(pipe_fds[1], STDOUT_FILENO);
        (void)dup2(pipe_fds[1], STDERR_FILENO);
        if (process->handed > 0) hand_over(process->handed);
        (void)execve(launch.arguments[0], (char *const *)(uintptr_t)launch.arguments,
                     (char *const *)(uintptr_t)launch.environment);
        _exit(127);
    }
    (void)close(pipe_fds[1]);
    process->log_fd = pipe_fds[0];
    REQUIRE(pthread_create(&process->reader, NULL, read_log, process) == 0, "%s failed", __func__);
}

int evd_daemon_process_wait(struct evd_daemon_process *process) {
    int status = 0;
    REQUIRE(process->pid > 0, "%s failed", __func__);
    while (waitpid(process->pid, &status, 0) < 0)
        REQUIRE(errno == EINTR, "%s failed", __func__);
    (void)pthread_join(process->reader, NULL);
    (void)close(process->log_fd);
    process->log_fd = -1;
    process->pid = 0;
    return WIFEXITED(status) ? WEXITSTATUS(status) : -WTERMSIG(status);
}

int evd_daemon_process_try(struct evd_daemon_process *process) {
    evd_daemon_process_launch(process);
    if (!await_log(process, "\"event\":\"listening\"")) return evd_daemon_process_wait(process);
    process->api_port = port_in_log(process, "\"api_port\":");
    process->admin_port = port_in_log(process, "\"admin_port\":");
    return 0;
}

void evd_daemon_process_start(struct evd_daemon_process *process) {
    int status = evd_daemon_process_try(process);
    if (status != 0)
        errx(EXIT_FAILURE, "the daemon ended with %d: %s", status, process->log == NULL ? "" : process->log);
}

int evd_daemon_process_fail(struct evd_daemon_process *process) {
    evd_daemon_process_launch(process);
    return evd_daemon_process_wait(process);
}

void evd_daemon_process_signal(struct evd_daemon_process *process, int signal) {
    REQUIRE(process->pid > 0, "%s failed", __func__);
    REQUIRE(kill(process->pid, signal) == 0, "%s failed", __func__);
}

void evd_daemon_process_kill(struct evd_daemon_process *process) {
    evd_daemon_process_signal(process, SIGKILL);
    REQUIRE(evd_daemon_process_wait(process) == -SIGKILL, "%s failed", __func__);
}

int evd_daemon_process_stop(struct evd_daemon_process *process) {
    evd_daemon_process_signal(process, SIGTERM);
    return evd_daemon_process_wait(process);
}

void evd_daemon_process_done(struct evd_daemon_process *process) {
    if (process->pid > 0) evd_daemon_process_kill(process);
    evd_mint_key_close(process->key);
    free(process->log);
    (void)pthread_mutex_destroy(&process->mutex);
    (void)pthread_cond_destroy(&process->changed);
}

void evd_daemon_process_token(const struct evd_daemon_process *process, const char *subject, const char *scope,
                              char ret_token[DAEMON_TOKEN_BYTES + 1]) {
    char error[256] = "";
    struct evd_mint_claims claims = {.issuer = EVD_TEXT(ISSUER),
                                     .audience = EVD_TEXT(AUDIENCE),
                                     .subject = evd_text_from(subject),
                                     .scope = evd_text_from(scope),
                                     .issued_ms = evd_clock_wall_ms(evd_clock_system()),
                                     .life_seconds = process->is_benchmarked ? 86400 : 3600};
    REQUIRE(evd_mint_token(process->key, &claims, ret_token, error), "%s", error);
}

evd_uuid evd_daemon_process_investigator(const char *subject) {
    struct evd_text parts[] = {EVD_TEXT(ISSUER), evd_text_from(subject)};
    evd_uuid id;
    if (evd_uuid_parse(parts[1], &id) && !evd_uuid_is_nil(id) && evd_uuid_version(id) != 8) return id;
    return evd_uuid_derive("investigator", parts, 2);
}

const char *evd_test_uuid(char ret_text[EVD_UUID_TEXT_BYTES + 1]) {
    evd_uuid_format(evd_uuid_random(evd_random_system()), ret_text);
    return ret_text;
}
