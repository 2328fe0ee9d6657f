/*
 * bench JOB --daemon BINARY --directory DIR --out FILE [--seconds S] [--rounds N] [--only PREFIX,…] [--commands N]
 *           [--untimed] [--questions N]
 *
 * DIR must be on the disk that matters: a memory file system has no durability to pay for.
 */
#include "bench.h"

#include <errno.h>
#include <ftw.h>
#include <getopt.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

static const struct job {
    const char *name;
    bool (*run)(const struct bench_setting *setting);
    bool judges; /* it says whether what is to be reached was */
} jobs[] = {{"measure", bench_measure, false},      {"soak", bench_soak, true},
            {"overload", bench_overload, true},     {"crowded-project", bench_crowded_project, true},
            {"slow-store", bench_slow_store, true}, {"slow-clients", bench_slow_clients, true},
            {"peer-saves", bench_peer_saves, true}};

unsigned bench_questions = BENCH_QUESTIONS;

_Noreturn void bench_fail(const char *format, ...) {
    va_list arguments;
    va_start(arguments, format);
    (void)fprintf(stderr, "bench: ");
    (void)vfprintf(stderr, format, arguments);
    (void)fprintf(stderr, "\n");
    va_end(arguments);
    exit(EXIT_FAILURE);
}

void *bench_alloc(size_t size_bytes) {
    void *memory = malloc(size_bytes);
    if (memory == NULL) bench_fail("out of memory");
    return memory;
}

int64_t bench_now_ns(void) {
    struct timespec now;
    (void)clock_gettime(CLOCK_MONOTONIC, &now);
    return (int64_t)now.tv_sec * 1000000000 + now.tv_nsec;
}

bool bench_wants(const struct bench_setting *setting, const char *name) {
    for (const char *at = setting->only; at != NULL; at = strchr(at, ',')) {
        at += *at == ',';
        if (strncmp(name, at, strcspn(at, ",")) == 0) return true;
    }
    return false;
}

/* The directory. */

static char made[BENCH_DIRECTORY_BYTES];

static int remove_entry(const char *path, const struct stat *status, int kind, struct FTW *walk) {
    (void)status;
    (void)kind;
    (void)walk;
    return remove(path);
}

static void remove_made(void) {
    (void)nftw(made, remove_entry, 16, FTW_DEPTH | FTW_PHYS);
}

static void make_directory(const char *parent, char ret_directory[BENCH_DIRECTORY_BYTES]) {
    int size = snprintf(ret_directory, BENCH_DIRECTORY_BYTES, "%s/data.XXXXXX", parent);
    if (size < 0 || size >= BENCH_DIRECTORY_BYTES || mkdtemp(ret_directory) == NULL)
        bench_fail("%s: no directory can be made in it: %s", parent, strerrordesc_np(errno));
    memcpy(made, ret_directory, sizeof made);
    (void)atexit(remove_made);
}

/* What was asked for. */

static double positive(const char *text) {
    char *end;
    double number = strtod(text, &end);
    if (*end != '\0' || !(number > 0)) bench_fail("%s is no positive number", text);
    return number;
}

static const struct job *job_named(const char *name) {
    for (size_t i = 0; i < sizeof jobs / sizeof *jobs; i++)
        if (name != NULL && strcmp(jobs[i].name, name) == 0) return &jobs[i];
    bench_fail("it needs a job: measure, soak, overload, crowded-project, slow-store, slow-clients, peer-saves");
}

static const char *take_options(int argc, char *argv[], struct bench_setting *setting) {
    static const struct option options[] = {
        {"daemon", required_argument, NULL, 'd'},   {"directory", required_argument, NULL, 'i'},
        {"out", required_argument, NULL, 'o'},      {"seconds", required_argument, NULL, 's'},
        {"rounds", required_argument, NULL, 'r'},   {"only", required_argument, NULL, 'n'},
        {"commands", required_argument, NULL, 'c'}, {"questions", required_argument, NULL, 'q'},
        {"untimed", no_argument, NULL, 'u'},        {NULL, 0, NULL, 0}};
    const char *parent = NULL;
    for (int option; (option = getopt_long(argc, argv, "", options, NULL)) != -1;) {
        switch (option) {
        case 'd': setting->binary = optarg; break;
        case 'i': parent = optarg; break;
        case 'o': setting->out = optarg; break;
        case 's': setting->seconds = positive(optarg); break;
        case 'r': setting->rounds = (unsigned)positive(optarg); break;
        case 'n': setting->only = optarg; break;
        case 'c': setting->commands = (uint64_t)positive(optarg); break;
        case 'q': bench_questions = (unsigned)positive(optarg); break;
        case 'u': setting->untimed = true; break;
        default: exit(EXIT_FAILURE);
        }
    }
    if (setting->binary == NULL || parent == NULL || setting->out == NULL)
        bench_fail("it needs --daemon, --directory and --out");
    if (setting->rounds > BENCH_MOST_ROUNDS) bench_fail("at most %d rounds", BENCH_MOST_ROUNDS);
    if (bench_questions == 0 || bench_questions > BENCH_MOST_QUESTIONS || bench_questions % BENCH_CHANGED != 0)
        bench_fail("--questions takes a multiple of %d, at most %d", BENCH_CHANGED, BENCH_MOST_QUESTIONS);
    return parent;
}

int main(int argc, char *argv[]) {
    struct bench_setting setting = {.only = "", .seconds = 1, .rounds = 7, .commands = 1000};
    const char *parent = take_options(argc, argv, &setting);
    const struct job *job = job_named(argv[optind]);
    if (job->run != bench_measure && bench_questions != BENCH_QUESTIONS) bench_fail("only measure takes --questions");
    make_directory(parent, setting.directory);
    bool reached = job->run(&setting);
    bench_rows_print();
    bench_rows_write(setting.out);
    if (job->run == bench_measure) bench_targets_print();
    if (job->judges) (void)printf("%s: %s\n", job->name, reached ? "passed" : "failed");
    return reached ? EXIT_SUCCESS : EXIT_FAILURE;
}
