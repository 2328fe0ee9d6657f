#include "bench.h"

#include "../support/daemon.h"
#include "../support/faulty_disk.h"
#include "../support/mongo_address.h"

#include <dirent.h>
#include <errno.h>
#include <fcntl.h>
#include <pthread.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/wait.h>
#include <unistd.h>

enum { FILE_BYTES = 512 };

struct bench_process {
    struct evd_daemon_process daemon;
    char store[BENCH_ADDRESS_BYTES], workers[16];
    struct faultfs_control *disk; /* NULL: the real one */
};

/* For the end of a bench that fails. */
static struct bench_process *running;

static void kill_running(void) {
    if (running != NULL) (void)kill(running->daemon.pid, SIGKILL);
}

bool bench_store_address(const char *whose, char ret_address[BENCH_ADDRESS_BYTES]) {
    const char *server = getenv("MONGODB_URI");
    char name[64];
    (void)snprintf(name, sizeof name, "bench_%s_%d", whose, (int)getpid());
    (void)snprintf(ret_address, BENCH_ADDRESS_BYTES, "embedded");
    if (server == NULL || server[0] == '\0') return false;
    if (!mongo_address_of(server, name, ret_address)) bench_fail("MONGODB_URI is no address");
    return true;
}

static struct bench_process *start(const char *binary, const char *directory, unsigned workers, bool uses_faultfs) {
    struct bench_process *process = bench_alloc(sizeof *process);
    struct evd_daemon_process *daemon = &process->daemon;
    evd_daemon_process_init_in(daemon, directory);
    bool is_mongodb = bench_store_address("daemon", process->store);
    process->disk = uses_faultfs && !is_mongodb ? faulty_disk_open(daemon) : NULL;
    (void)snprintf(process->workers, sizeof process->workers, "%u", workers);
    daemon->binary = binary;
    daemon->store = process->store;
    daemon->arguments[0] = "--workers";
    daemon->arguments[1] = process->workers;
    daemon->is_benchmarked = true;
    evd_daemon_process_start(daemon);
    running = process;
    (void)atexit(kill_running);
    return process;
}

struct bench_process *bench_process_start(const char *binary, const char *directory, unsigned workers) {
    return start(binary, directory, workers, false);
}

struct bench_process *bench_process_start_on_faultfs(const char *binary, const char *directory, unsigned workers,
                                                     struct faultfs_control **ret_disk) {
    struct bench_process *process = start(binary, directory, workers, true);
    *ret_disk = process->disk;
    return process;
}

void bench_process_stop(struct bench_process *process) {
    running = NULL;
    if (evd_daemon_process_stop(&process->daemon) != 0) bench_fail("the daemon ended badly");
    evd_daemon_process_done(&process->daemon);
    faulty_disk_close(process->disk);
    free(process);
}

void bench_process_pause(const struct bench_process *process, long duration_ms) {
    if (kill(process->daemon.pid, SIGSTOP) != 0) bench_fail("the daemon cannot be suspended");
    (void)nanosleep(&(struct timespec){.tv_nsec = duration_ms * 1000000}, NULL);
    if (kill(process->daemon.pid, SIGCONT) != 0) bench_fail("the daemon cannot be resumed");
}

struct bench_process *bench_process_at_port(const struct bench_process *process, uint16_t port) {
    struct bench_process *copy = bench_alloc(sizeof *copy);
    *copy = *process;
    copy->daemon.api_port = port;
    return copy;
}

uint16_t bench_process_port(const struct bench_process *process) {
    return process->daemon.api_port;
}

clockid_t bench_process_processor(const struct bench_process *process) {
    clockid_t clock;
    if (clock_getcpuclockid(process->daemon.pid, &clock) != 0) bench_fail("the daemon's processor time cannot be read");
    return clock;
}

/* The number behind that name in the process's status. */
static double status_of(const struct bench_process *process, const char *name) {
    char path[64], line[256];
    double number = -1;
    (void)snprintf(path, sizeof path, "/proc/%d/status", (int)process->daemon.pid);
    FILE *file = fopen(path, "re");
    if (file == NULL) bench_fail("%s cannot be read", path);
    while (number < 0 && fgets(line, sizeof line, file) != NULL)
        if (strncmp(line, name, strlen(name)) == 0) number = strtod(line + strlen(name), NULL);
    (void)fclose(file);
    return number;
}

static bool is_of_store(int directory, const char *name) {
    char target[FILE_BYTES];
    ssize_t size = readlinkat(directory, name, target, sizeof target - 1);
    if (size <= 0) return false; /* closed meanwhile */
    target[size] = '\0';
    return target[0] == '/' && strstr(target, "/data/") != NULL;
}

static unsigned count_descriptors(const struct bench_process *process) {
    char path[64];
    unsigned count = 0;
    (void)snprintf(path, sizeof path, "/proc/%d/fd", (int)process->daemon.pid);
    DIR *directory = opendir(path);
    if (directory == NULL) bench_fail("%s cannot be read", path);
    for (const struct dirent *entry; (entry = readdir(directory)) != NULL;)
        count += entry->d_name[0] != '.' && !is_of_store(dirfd(directory), entry->d_name);
    (void)closedir(directory);
    return count;
}

struct bench_figures bench_process_figures(const struct bench_process *process) {
    return (struct bench_figures){.resident_mib = status_of(process, "VmRSS:") / 1024,
                                  .peak_mib = status_of(process, "VmHWM:") / 1024,
                                  .threads = (unsigned)status_of(process, "Threads:"),
                                  .descriptors = count_descriptors(process)};
}

static bool run_ctl(const struct bench_process *process, const char *verb, const char *first, const char *second) {
    char program[FILE_BYTES];
    int status = 0;
    const char *name = strrchr(process->daemon.binary, '/');
    int folder = name == NULL ? 0 : (int)(name - process->daemon.binary) + 1;
    (void)snprintf(program, sizeof program, "%.*sevidencectl", folder, process->daemon.binary);
    pid_t pid = fork();
    if (pid < 0) bench_fail("no process: %s", strerrordesc_np(errno));
    if (pid == 0) {
        (void)execl(program, program, verb, first, second, "--control", process->daemon.control, (char *)NULL);
        _exit(127);
    }
    while (waitpid(pid, &status, 0) < 0)
        if (errno != EINTR) bench_fail("%s is gone", program);
    return WIFEXITED(status) && WEXITSTATUS(status) == 0;
}

bool bench_process_verify(const struct bench_process *process, const char *project) {
    return run_ctl(process, "verify", "--project", project);
}

void bench_process_back_up(const struct bench_process *process, unsigned number) {
    char directory[FILE_BYTES];
    (void)snprintf(directory, sizeof directory, "%s/backup-%u", process->daemon.directory, number);
    if (!run_ctl(process, "backup", directory, "--json")) bench_fail("the backup failed");
}

void bench_process_load_retractions(const struct bench_process *process, const char *file) {
    if (!run_ctl(process, "retractions", "load", file)) bench_fail("the list of retractions was not loaded");
}

char *bench_process_token(const struct bench_process *process, unsigned who) {
    char subject[BENCH_TEXT_BYTES], *token = bench_alloc(DAEMON_TOKEN_BYTES + 1);
    evd_uuid_format(bench_person(who), subject);
    evd_daemon_process_token(&process->daemon, subject, who == 0 ? "evidenced:create-project" : "", token);
    return token;
}
