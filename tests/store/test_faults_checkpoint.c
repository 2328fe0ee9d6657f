/* The checkpoint before an old format rises, on a disk that fails and with a clock that steps. */
#include "disk_suite.h"

#include "store/embedded/files.h"

#include <semaphore.h>
#include <sys/stat.h>
#include <unistd.h>

enum { OLD_FORMAT = EVD_EMBEDDED_FLOOR_FORMAT - 1, WEEK_SECONDS = 7 * 24 * 60 * 60, PATIENCE_MS = 20000 };

static char checkpoint[FAULTFS_TEXT_BYTES], refusal[EVD_EMBEDDED_ERROR_BYTES];
static _Atomic int64_t announced_ms;
static sem_t attempts; /* to delete it */

static void note(void *self, enum evd_checkpoint_event event, const char *path, int64_t delete_at_ms) {
    (void)self;
    (void)path;
    if (event == EVD_CHECKPOINT_KEPT)
        announced_ms = delete_at_ms;
    else
        (void)sem_post(&attempts);
}

static bool erases(const struct evd_write *write, evd_uuid *ret_project) {
    *ret_project = write->key.project;
    return write->key.in == NOTES && write->kind == EVD_DELETE;
}

static bool opens(void) {
    static struct evd_catalogue purging;
    purging = catalogue;
    purging.erases = erases;
    const struct evd_embedded_options options = {.directory = directory,
                                                 .catalogue = &purging,
                                                 .clock = store_clock,
                                                 .free_bytes_floor = 64 * EVD_MIB,
                                                 .checkpoint = checkpoint,
                                                 .report_checkpoint = note};
    store = evd_embedded_open(&options, refusal);
    return store != NULL;
}

static const char *checkpoint_with(const char *suffix) {
    return evd_text_print(&arena, "%s%s", checkpoint, suffix).bytes;
}

static bool exists(const char *suffix) {
    return access(checkpoint_with(suffix), F_OK) == 0;
}

static int format_in(const char *path) {
    struct evd_database_options options;
    struct evd_database database;
    char error[EVD_EMBEDDED_ERROR_BYTES] = "";
    int format = 0;
    evd_database_options_init(&options, EVD_MIB, EVD_MIB);
    ck_assert_msg(evd_database_open_family(&database, &options, path, EVD_FAMILY_RECORDS, error), "%s", error);
    ck_assert(evd_database_read_format(&database, path, &format, error));
    evd_database_close(&database);
    evd_database_options_done(&options);
    return format;
}

/* Leaves a closed store of an old format, with one thing. */
static void make_old_store(void) {
    disk_setup();
    struct evd_embedded *embedded = (struct evd_embedded *)store;
    (void)snprintf(checkpoint, sizeof checkpoint, "%s/checkpoint", evd_test_directory());
    ck_assert_int_eq(sem_init(&attempts, 0, 0), 0);
    ck_assert_int_eq(WRITE(inserting(thing_key(1), IMAGE(.rank = 1))), EVD_STORE_OK);
    ck_assert(evd_database_write_format(&embedded->database, &embedded->options, OLD_FORMAT, directory, refusal));
    evd_store_close(store);
}

/* Closes the store, and opens it with a checkpoint that was made this long ago. */
static void reopen_with_age(int64_t age_ms) {
    const int64_t made_ms = evd_clock_wall_ms(store_clock) - age_ms;
    const struct timespec made = {.tv_sec = made_ms / 1000, .tv_nsec = made_ms % 1000 * 1000000};
    evd_store_close(store);
    ck_assert_int_eq(utimensat(AT_FDCWD, checkpoint_with("/CURRENT"), (struct timespec[]){made, made}, 0), 0);
    ck_assert_msg(opens(), "%s", refusal);
}

static enum evd_purge_status purge_checkpoint(void) {
    evd_store_purge_checkpoint(store);
    ck_assert_int_eq(sem_wait(&attempts), 0);
    enum evd_purge_status status;
    while ((status = evd_store_purge_state(store).status) == EVD_PURGE_RUNNING)
        (void)sched_yield();
    return status;
}

/* Each attempt leaves an empty log, which the next must copy too. So two more syncs get it one step further. */
START_TEST(the_format_rises_only_once_the_checkpoint_is_whole) {
    int64_t syncs = 0;
    make_old_store();
    memcpy(disk.prefix, checkpoint, sizeof checkpoint);
    for (disk_fails(FAULTFS_SYNC, 0, -1, ENOSPC); !opens(); disk_fails(FAULTFS_SYNC, syncs += 2, -1, ENOSPC)) {
        ck_assert_msg(strstr(refusal, "No space left") != NULL && strstr(refusal, "not upgraded") != NULL, "%s",
                      refusal);
        ck_assert(!exists("") && !exists(".tmp"));
        ck_assert_int_eq(format_in(directory), OLD_FORMAT);
    }
    disk_heals();
    ck_assert_int_gt(syncs, 3);
    ck_assert_int_eq(format_in(checkpoint), OLD_FORMAT);
    ck_assert_int_eq(evd_embedded_check_backup(checkpoint, &catalogue, &(struct evd_backup_report){0}), EVD_STORE_OK);
    ck_assert_int_eq(((struct evd_embedded *)store)->format, EVD_EMBEDDED_FLOOR_FORMAT);
    expect_after_restart((const unsigned[]){1}, 1);
}
END_TEST

START_TEST(a_running_store_deletes_it_after_seven_days) {
    make_old_store();
    ck_assert(opens());
    reopen_with_age(WEEK_SECONDS * 1000LL - 1500);
    ck_assert_int_eq(sem_wait(&attempts), 0);
    ck_assert(!exists("") && !exists(".tmp"));
    expect_after_restart((const unsigned[]){1}, 1);
}
END_TEST

START_TEST(one_that_is_dated_in_the_future_is_kept_no_longer) {
    make_old_store();
    ck_assert(opens());
    reopen_with_age(-WEEK_SECONDS * 1000LL);
    ck_assert_int_le(announced_ms, evd_clock_wall_ms(store_clock) + WEEK_SECONDS * 1000LL);
    ck_assert(exists(""));
    suite_close();
}
END_TEST

START_TEST(a_rename_leaves_it_and_an_erasure_deletes_it) {
    const struct evd_key former = {.in = NOTES, .id = {{1}}}, present = {.in = NOTES, .id = {{2}}};
    make_old_store();
    ck_assert(opens());
    ck_assert_int_eq(WRITE(inserting(former, IMAGE(.version = 1))), EVD_STORE_OK);
    ck_assert_int_eq(WRITE(deleting(former, IMAGE(.version = 1)), inserting(present, IMAGE(.version = 1))),
                     EVD_STORE_OK);
    evd_store_purge(store, PATIENCE_MS);
    ck_assert_int_eq(evd_store_purge_state(store).status, EVD_PURGE_DONE);
    ck_assert(exists(""));
    ck_assert_int_eq(WRITE(deleting(present, IMAGE(.version = 1))), EVD_STORE_OK);
    ck_assert_int_eq(sem_wait(&attempts), 0);
    ck_assert(!exists(""));
    suite_close();
}
END_TEST

START_TEST(an_erasure_inside_a_project_leaves_it) {
    const struct evd_key key = key_in(NOTES, 1, 1);
    make_old_store();
    ck_assert(opens());
    ck_assert_int_eq(WRITE(inserting(key, IMAGE(.version = 1))), EVD_STORE_OK);
    ck_assert_int_eq(WRITE(deleting(key, IMAGE(.version = 1))), EVD_STORE_OK);
    evd_store_purge(store, PATIENCE_MS);
    ck_assert_int_eq(evd_store_purge_state(store).status, EVD_PURGE_DONE);
    ck_assert(exists(""));
    suite_close();
}
END_TEST

START_TEST(a_purge_fails_while_the_checkpoint_cannot_be_deleted) {
    make_old_store();
    ck_assert(opens());
    ck_assert_int_eq(mkdir(checkpoint_with("/notes"), 0700), 0);
    ck_assert_int_eq(purge_checkpoint(), EVD_PURGE_FAILED);
    ck_assert_int_eq(rmdir(checkpoint_with(".tmp/notes")), 0);
    ck_assert_int_eq(purge_checkpoint(), EVD_PURGE_DONE);
    ck_assert(!exists("") && !exists(".tmp"));
    suite_close();
}
END_TEST

START_TEST(a_checkpoint_that_serves_as_the_store_is_not_replaced) {
    make_old_store();
    ck_assert(rename(directory, checkpoint) == 0 && symlink(checkpoint, directory) == 0);
    ck_assert(!opens());
    ck_assert_int_eq(format_in(checkpoint), OLD_FORMAT);
    evd_arena_done(&arena);
}
END_TEST

EVD_TEST_MAIN("store: checkpoint", the_format_rises_only_once_the_checkpoint_is_whole,
              a_running_store_deletes_it_after_seven_days, one_that_is_dated_in_the_future_is_kept_no_longer,
              a_rename_leaves_it_and_an_erasure_deletes_it, an_erasure_inside_a_project_leaves_it,
              a_purge_fails_while_the_checkpoint_cannot_be_deleted,
              a_checkpoint_that_serves_as_the_store_is_not_replaced)
