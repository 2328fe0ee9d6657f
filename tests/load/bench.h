/*
 * The bench: the daemon over HTTP.
 *
 * Where a row compares two sides, they take turns, round by round, so that what the machine does meanwhile hits
 * both. What goes wrong ends the program: a bench that answers anyway measures nothing.
 *
 *   main       what is asked for: one of the jobs below
 *   measure    the job of `make bench`: every kind of work
 *   soak       the job of `make soak`: reviewers work, the daemon stays as it was, and nothing is lost
 *   reviewer   such a day: what is written, read, and asked again
 *   recount    what the daemon says of it afterwards
 *   overload   the jobs of `make overload`, `crowded-project` and `slow-clients`: what others do to a reviewer's work
 *   slow_store the job of `make slow-store`
 *   peer_saves our side of the comparisons on MongoDB in `make bench-peers`
 *   slow       clients that take their time
 *
 *   author     one reviewer: makes the bodies, keeps what the receipts say
 *   furnish    a project to work in, through whatever answers
 *   process    the daemon, on free ports and in a fresh directory
 *   connection a connection to it
 *   http       asking it one thing
 *   fleet      clients on one thread, at their own pace or at a given one
 *   parts      what clients of a fleet do: write, or read
 *   import     files of references
 *   compare    rounds, medians, ratios
 *   report     the tables and results.json
 */
#ifndef EVIDENCED_TESTS_LOAD_BENCH_H
#define EVIDENCED_TESTS_LOAD_BENCH_H

#include "evidenced/base/text.h"
#include "evidenced/base/uuid.h"

#include <pthread.h>
#include <stdatomic.h>
#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>
#include <time.h>

enum {
    BENCH_QUESTIONS = 200, /* unless --questions says otherwise */
    BENCH_MOST_QUESTIONS = 2000,
    BENCH_CHANGED = 10, /* answers of a Save */
    BENCH_MOST_CLIENTS = 64,
    BENCH_STUDIES = 500,
    BENCH_MOST_ROUNDS = 32,
    BENCH_BODY_BYTES = 256 * 1024,
    BENCH_PATH_BYTES = 320,
    BENCH_TEXT_BYTES = EVD_UUID_TEXT_BYTES + 1,
    BENCH_ETAG_BYTES = 24,
    BENCH_VALUE_BYTES = 32,
    BENCH_IMPORT_ROWS = 10000,
    BENCH_IMPORT_BATCH = 1000,
    BENCH_DIRECTORY_BYTES = 256,
    BENCH_ADDRESS_BYTES = 1024,
    BENCH_WORKERS = 8,        /* the daemon's default */
    BENCH_MOST_WORKERS = 256, /* more than there are clients, but for a crowd */
};

/* What a job was asked for. */
struct bench_setting {
    const char *binary;                    /* the daemon */
    const char *out;                       /* of the rows */
    const char *only;                      /* prefixes of rows, separated by commas */
    char directory[BENCH_DIRECTORY_BYTES]; /* fresh, and removed at the end */
    double seconds;
    unsigned rounds;
    uint64_t commands;
    bool untimed; /* a soak that is too short to say whether anything grows, or slows down */
};

/* The size of the form, a multiple of BENCH_CHANGED. Set before any thread starts. */
extern unsigned bench_questions;

/** Has the name one of the prefixes that were asked for? */
bool bench_wants(const struct bench_setting *setting, const char *name);

/* The jobs. False: what is to be reached was not. */
bool bench_measure(const struct bench_setting *setting);
void bench_measure_locks(const struct bench_setting *setting);
void bench_review(const struct bench_setting *setting);
void bench_streams(const struct bench_setting *setting);
bool bench_soak(const struct bench_setting *setting);
bool bench_overload(const struct bench_setting *setting);
bool bench_crowded_project(const struct bench_setting *setting);
bool bench_slow_store(const struct bench_setting *setting);
bool bench_slow_clients(const struct bench_setting *setting);
bool bench_peer_saves(const struct bench_setting *setting);

/** Say what is wrong and exit; what was begun is cleaned up. */
_Noreturn void bench_fail(const char *format, ...) __attribute__((format(printf, 1, 2)));

/** What --store says: embedded, false; or a database on the MongoDB that MONGODB_URI names, true. */
bool bench_store_address(const char *whose, char ret_address[BENCH_ADDRESS_BYTES]);

/** As malloc, but never NULL. */
void *bench_alloc(size_t size_bytes);

int64_t bench_now_ns(void);

/* Compare. */

/* Latencies of one client in one round. */
struct bench_samples {
    uint32_t *ns; /* longer ones are cut to 4 s */
    size_t count, capacity;
    uint64_t exhausted, shed, refused; /* answers RetryableConflict, 429, and every other that was not expected */
};

void bench_sample(struct bench_samples *samples, int64_t ns);

struct bench_round {
    double answers, rate; /* rate: answers a second */
    double p50_us, p95_us, p99_us, slowest_us;
    double cpu_us; /* processor time for one answer, of the side's process; set by bench_compare */
    uint64_t exhausted, shed, refused;
    uint64_t left_out; /* requests whose time came when no client was idle */
};

static inline uint64_t bench_round_failures(const struct bench_round *round) {
    return round->exhausted + round->shed + round->refused;
}

/** One round out of all clients' samples, which are emptied. */
void bench_round_make(struct bench_samples *samples, size_t clients, double seconds, struct bench_round *ret_round);

/** Sorts them. */
double bench_median(double *numbers, unsigned count);

/* One way to do the work. */
struct bench_side {
    void *self;
    clockid_t processor; /* the processor time of the process that does the work */
    void (*run)(void *self, double seconds, struct bench_round *ret_round);
};

enum { BENCH_SIDES = 3, BENCH_BASELINE = 0 };

/* Medians over the rounds; the slowest and the counts are over all of them. Ratios are medians of each round's own, to
 * the side BENCH_BASELINE. */
struct bench_result {
    struct bench_round round;
    double ratio, p99_ratio;
};

/** Run the sides in turn, `rounds` times, in alternating order, after a short one each to warm up. */
void bench_compare(const struct bench_side *sides, size_t count, unsigned rounds, double seconds,
                   struct bench_result ret_results[BENCH_SIDES]);

/* Report. A number that does not apply is NAN. */

void bench_row(const char *name, double value, const char *unit, double floor, double ratio, double p99_ratio);
void bench_rows_print(void);
void bench_rows_write(const char *path);

/** Of the rows that have one, what is to be reached and what was, as a Markdown table. */
void bench_targets_print(void);

/* Authors. */

struct bench_author {
    unsigned number;  /* the person, from 1 */
    unsigned changed; /* answers in a body, in turn through the questions */
    const char *stage;
    unsigned first, turn;
    bool types;                     /* it autosaves, with PATCH */
    bool saves_typed;               /* autosaves stay on the answers of the next Save, which takes up their draft */
    bool has_typed;                 /* and there is one */
    unsigned writes;                /* autosaves so far */
    long long etag;                 /* of the draft */
    char version[BENCH_TEXT_BYTES]; /* the base; empty: none yet */
    char revisions[BENCH_MOST_QUESTIONS][BENCH_TEXT_BYTES];
    char body[BENCH_BODY_BYTES];
    size_t body_bytes;
};

/** The body of the next Save or Complete, or of the next autosave, in `body`. */
void bench_author_write(struct bench_author *author);

/** The If-Match of an autosave; NULL for what is a POST under a key. In `etag`. */
const char *bench_author_condition(struct bench_author *author, char etag[BENCH_ETAG_BYTES]);

/** What it answers to every question of that turn's body. */
void bench_author_value(const struct bench_author *author, unsigned turn, char ret_value[BENCH_VALUE_BYTES]);

/** Keep what the receipt of that body says. */
void bench_author_keep(struct bench_author *author, struct evd_text receipt);

/** The id of a person: 0 the administrator, from 1 the authors. */
evd_uuid bench_person(unsigned number);

/** A fresh Idempotency-Key. */
evd_uuid bench_key(void);

/** The one of the command that makes this version of the client's session: its versions then say what was lost or
 * doubled. */
evd_uuid bench_version_key(unsigned client, int64_t version);

/* Furnish. */

/* Whatever answers: *ret_answer is malloc'd and NUL-terminated. Anything but success ends the program. condition NULL:
 * a POST under a fresh key; else a PATCH with this If-Match. */
struct bench_asker {
    void *self;
    void (*ask)(void *self, unsigned who, const char *path, const char *condition, const char *body, char **ret_answer);
};

struct bench_project {
    char project[BENCH_TEXT_BYTES], form[BENCH_TEXT_BYTES], stage[BENCH_TEXT_BYTES];
    char studies[BENCH_STUDIES][BENCH_TEXT_BYTES];
    unsigned studies_used;
};

void bench_furnish(const struct bench_asker *asker, struct bench_project *ret_project);

/** Waits until its studies are in the search index, so that their indexing is no part of a measurement. */
void bench_await_indexing(const struct bench_asker *asker, const struct bench_project *project);

/** A study nobody has worked on yet. */
const char *bench_project_study(struct bench_project *project);

enum bench_verb { BENCH_SAVE, BENCH_COMPLETE, BENCH_AUTOSAVE };

void bench_session_path(const struct bench_project *project, const char *study, enum bench_verb verb,
                        char ret_path[BENCH_PATH_BYTES]);

/** New authors, `changed` answers a body, each with a first version of all answers on its study. */
struct bench_author *bench_authors_new(const struct bench_asker *asker, const struct bench_project *project,
                                       const char *const *studies, unsigned count, unsigned changed);

/* Process. */

struct bench_process;

/** Start the daemon in the directory and wait until it listens. */
struct bench_process *bench_process_start(const char *binary, const char *directory, unsigned workers);

/** The same with the embedded store on faultfs. *ret_disk lives until the stop, and is NULL on MongoDB. */
struct faultfs_control;
struct bench_process *bench_process_start_on_faultfs(const char *binary, const char *directory, unsigned workers,
                                                     struct faultfs_control **ret_disk);

/** SIGTERM, and wait; it must have ended well. */
void bench_process_stop(struct bench_process *process);

/** Suspends the daemon for so long, which must be under a second. */
void bench_process_pause(const struct bench_process *process, long duration_ms);

/** A copy, to be freed, whose clients have the daemon's tokens but connect to another port. */
struct bench_process *bench_process_at_port(const struct bench_process *process, uint16_t port);

uint16_t bench_process_port(const struct bench_process *process);
clockid_t bench_process_processor(const struct bench_process *process);

struct bench_figures {
    double resident_mib, peak_mib;
    unsigned threads, descriptors; /* without the store's files, of which more data needs more */
};
struct bench_figures bench_process_figures(const struct bench_process *process);

/** Let evidencectl, which stands beside the daemon, have the project verified; it says what it finds. */
bool bench_process_verify(const struct bench_process *process, const char *project);

/** As bench_furnish, then imports so many more records. */
void bench_furnish_imported(struct bench_process *process, unsigned rows, struct bench_project *ret_project);

/** Makes a backup beside the daemon's data, under a number not used before. */
void bench_process_back_up(const struct bench_process *process, unsigned number);

void bench_process_load_retractions(const struct bench_process *process, const char *file);

/** A person's token. To be freed. */
char *bench_process_token(const struct bench_process *process, unsigned who);

/* Http. */

/** An asker over one connection to the daemon. */
struct bench_asker bench_http_asker(struct bench_process *process);

/** POST a CSV as the administrator under a fresh key, and wait for what comes of it; *ret_answer as above. */
void bench_http_send_file(struct bench_process *process, const char *path, struct evd_text csv, char **ret_answer);

/** Polls an operation, starting from `response`, which it takes. Returns the last response, which must be a success. */
char *bench_await_operation(struct bench_asker asker, const char *project, char *response);

/* Fleets. */

struct bench_connection;
struct bench_request;

enum bench_verdict { BENCH_TAKEN, BENCH_SHED, BENCH_EXHAUSTED, BENCH_REFUSED };

/* What the clients of a fleet do; the number of a client is its place in the fleet. */
struct bench_part {
    void *self; /* freed with the fleet */
    void (*ask)(void *self, unsigned client, struct bench_request *ret_request);
    enum bench_verdict (*take)(void *self, unsigned client, const struct bench_connection *answered);
};

/* Until one of the first two is reached; 0: it does not matter. */
struct bench_pace {
    double seconds;
    uint64_t requests;
    double per_second; /* of all clients; 0: each asks again as soon as it is answered */
    bool each_once;    /* instead of all that; who is turned away asks again until it is not */
};

struct bench_fleet;

struct bench_fleet *bench_fleet_new(const struct bench_process *process, unsigned clients, struct bench_part part);
void bench_fleet_free(struct bench_fleet *fleet);
void bench_fleet_run(struct bench_fleet *fleet, const struct bench_pace *pace, struct bench_round *ret_round);
struct bench_side bench_fleet_side(struct bench_fleet *fleet);

/* A fleet's run on a thread of its own. `round` is set after the join. */
struct bench_run {
    struct bench_fleet *fleet;
    struct bench_pace pace;
    struct bench_round round;
    pthread_t thread;
};

void bench_run_start(struct bench_run *run);
void bench_run_join(struct bench_run *run);

/** Clients that each Save or Complete as their author (client i on studies[i]). authors: borrowed. */
struct bench_part bench_writers(const struct bench_project *project, struct bench_author *authors,
                                const char *const *studies, unsigned clients, enum bench_verb verb);

/** Clients that all GET one path and expect this status. */
struct bench_part bench_readers(const char *path, unsigned status);

/* Clients that take their time, each in one of the ways there are. They are there between begin and end. */
struct bench_slow;

struct bench_slow *bench_slow_new(const struct bench_process *process, const struct bench_project *project,
                                  unsigned count);
void bench_slow_free(struct bench_slow *slow);
void bench_slow_begin(struct bench_slow *slow);
void bench_slow_end(struct bench_slow *slow);

/* Import. Rates are in rows. */

struct bench_importer;

/** The administrator, who imports one file after the other and waits for each. */
struct bench_importer *bench_importer_new(struct bench_process *process, const struct bench_project *project);
void bench_importer_free(struct bench_importer *importer);
struct bench_side bench_importer_side(struct bench_importer *importer);

/** A CSV file of distinct records with abstracts. To be freed. */
char *bench_import_csv(unsigned rows);

/** Measure the export-scale rows, on daemons of their own. */
void bench_export_scale(const struct bench_setting *setting);

/** Create a project in which every study has a vote and a completed session. */
void bench_review_finished(struct bench_process *process, unsigned studies, char ret_path[BENCH_PATH_BYTES]);

/* Ten reviewers who save at a steady pace in one project of a new daemon, while other work is measured. */
enum { BENCH_SAVERS = 10 };
struct bench_savers {
    struct bench_process *process;
    struct bench_project project;
    const char *studies[BENCH_SAVERS];
    struct bench_author *authors;
    struct bench_fleet *fleet;
};

struct bench_saves {
    double p99_ms, slowest_ms, failed; /* p99_ms: the mean over all windows, so that a stall shows */
};

/** `name` is that of the daemon's directory. */
struct bench_savers *bench_savers_new(const struct bench_setting *setting, const char *name);
void bench_savers_free(struct bench_savers *savers);

/** Saves run in windows until `is_done`, or, when that is NULL, for the configured rounds on a quiet machine. */
struct bench_saves bench_savers_run(const struct bench_setting *setting, const struct bench_savers *savers,
                                    const atomic_bool *is_done);

/** Measure the row limit-save, on a daemon of its own. Nothing on MongoDB. */
void bench_save_limit(const struct bench_setting *setting);

/** Measure the disk rows, on a daemon of their own. */
void bench_disk(const struct bench_setting *setting);

/** Measure the files rows, on a daemon of their own. */
void bench_files(const struct bench_setting *setting);

/** Measure the report rows, on a daemon of their own. */
void bench_long_reads(const struct bench_setting *setting);

/** Measure the backup rows, on a daemon of their own. Nothing on MongoDB. */
void bench_backups(const struct bench_setting *setting);

/** Measure the retractions rows, on a daemon of their own. */
void bench_retractions(const struct bench_setting *setting);

/** Measure the import-scale and import-beside rows, on a daemon of their own. */
void bench_import_scale(const struct bench_setting *setting);

/** Measure the bulk update rows, on a daemon of their own. */
void bench_bulk(const struct bench_setting *setting);

/** Measure the duplicates rows, on a daemon of their own. */
void bench_duplicates(const struct bench_setting *setting);

#endif
