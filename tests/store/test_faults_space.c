/*
 * A disk that is full: said so in time where it can be seen coming, survived where it cannot.
 */
#include "disk_suite.h"

#include "store/embedded/files.h"

#include <sys/wait.h>

START_TEST(a_full_disk_is_full_until_space_returns) {
    struct evd_test_clock still;
    evd_test_clock_init(&still, 1000);
    disk_setup();
    evd_store_close(store);
    store_clock = &still.clock; /* the gate needs no clock that moves */
    atomic_store(&disk.free_bytes, 65 * EVD_MIB);
    disk_open();
    struct evd_write fits = inserting(thing_key(1), IMAGE(.rank = 1));
    struct evd_write large = inserting(thing_key(2), IMAGE(.rank = 2, .pad_bytes = 2 * EVD_MIB));
    ck_assert_int_eq(WRITE(fits), EVD_STORE_OK);
    ck_assert_int_eq(WRITE(large), EVD_STORE_FULL);
    atomic_store(&disk.free_bytes, 64 * EVD_MIB - 4096);
    ck_assert_int_eq(evd_store_probe(store, 0).status, EVD_STORE_FULL);
    struct evd_write write = inserting(thing_key(3), IMAGE(.rank = 3));
    ck_assert_int_eq(WRITE(write), EVD_STORE_FULL);
    ck_assert_int_eq(evd_store_swap(store, &write, INT64_MAX).status, EVD_STORE_FULL);
    char backup[PATH_MAX];
    (void)snprintf(backup, sizeof backup, "%s/backup", evd_test_directory());
    ck_assert_int_eq(evd_store_back_up(store, backup, NULL).status, EVD_STORE_FULL);
    ck_assert_int_ne(access(backup, F_OK), 0);
    ck_assert_uint_ne(latest(thing_key(1)).size_bytes, 0);
    ck_assert_uint_eq(ranks_found(), 1);
    ck_assert_uint_le(figures().free_bytes, 64 * EVD_MIB - 4096);
    ck_assert(figures().open);
    atomic_store(&disk.free_bytes, 80 * EVD_MIB);
    ck_assert_int_eq(WRITE(write), EVD_STORE_OK);
    ck_assert_int_eq(WRITE(large), EVD_STORE_OK);
    ck_assert_int_eq(evd_store_probe(store, 0).status, EVD_STORE_OK);
    ck_assert_uint_eq(figures().recoveries, 0);
    expect_after_restart((const unsigned[]){1, 2, 3}, 3);
}
END_TEST

START_TEST(a_disk_that_fills_up_unnoticed_is_noticed_by_time_commits_or_bytes) {
    struct evd_test_clock still;
    evd_test_clock_init(&still, 1000);
    disk_setup();
    evd_store_close(store);
    store_clock = &still.clock;
    atomic_store(&disk.free_bytes, 200 * EVD_MIB);
    disk_open();
    for (int how = 0; how < 3; how++) {
        unsigned commits = 0;
        atomic_store(&disk.free_bytes, 200 * EVD_MIB);
        ck_assert_int_eq(evd_store_probe(store, 0).status, EVD_STORE_OK); /* looks: counting starts here */
        atomic_store(&disk.free_bytes, EVD_MIB);
        if (how == 0) evd_test_clock_advance(&still, 100);
        for (enum evd_store_status status = EVD_STORE_OK; status == EVD_STORE_OK; commits++) {
            struct evd_write write = inserting(thing_key((unsigned)how * 1000 + commits),
                                               IMAGE(.rank = 1, .pad_bytes = how == 2 ? EVD_MIB : 10));
            status = WRITE(write);
            ck_assert(status == EVD_STORE_OK || status == EVD_STORE_FULL);
        }
        const unsigned most[] = {1, 64, 9};
        ck_assert_uint_le(commits, most[how]);
    }
    suite_close();
}
END_TEST

START_TEST(a_disk_too_full_to_open_is_said_so) {
    char error[EVD_EMBEDDED_ERROR_BYTES] = "";
    disk_setup();
    evd_store_close(store);
    const struct evd_embedded_options options = {
        .directory = directory, .catalogue = &catalogue, .clock = store_clock, .free_bytes_floor = 64 * EVD_MIB};
    atomic_store(&disk.free_bytes, EVD_MIB);
    ck_assert_ptr_null(evd_embedded_open(&options, error));
    ck_assert_ptr_nonnull(strstr(error, "too little space"));
    evd_arena_done(&arena);
}
END_TEST

START_TEST(recovery_waits_for_space) {
    disk_setup();
    log_only();
    disk_fails(FAULTFS_SYNC, 0, 1, EIO);
    atomic_store(&disk.free_bytes, 0);
    struct evd_txn *holder = begin(), *txn = begin_until(evd_store_fixture_in(SHORT_MS));
    struct evd_write write = inserting(thing_key(2), IMAGE(.rank = 2));
    ck_assert_int_eq(evd_txn_commit(txn, &write, 1).status, EVD_STORE_UNKNOWN);
    atomic_store(&disk.free_bytes, EVD_MIB);
    evd_txn_close(holder); /* recovery begins, on a full disk */
    ck_assert_int_eq(evd_txn_commit_again(txn, evd_store_fixture_in(SHORT_MS)).status, EVD_STORE_UNKNOWN);
    atomic_store(&disk.free_bytes, 0);
    ck_assert_int_eq(evd_txn_commit_again(txn, evd_store_fixture_far()).status, EVD_STORE_OK);
    evd_txn_close(txn);
    expect_after_restart((const unsigned[]){2}, 1);
}
END_TEST

static void fill_disk(void) {
    atomic_store(&disk.free_bytes, 1); /* less than a block */
    disk_fails(FAULTFS_WRITE, 0, -1, ENOSPC);
}

/* Made on another file system. The copy must have these many things. */
static void expect_backup(size_t count) {
    char in_memory[] = "/dev/shm/evidenced-XXXXXX", on_disk[] = "/var/tmp/evidenced-XXXXXX";
    char error[EVD_EMBEDDED_ERROR_BYTES] = "";
    struct stat here, there;
    struct evd_damage damage;
    struct evd_store *live = store;
    ck_assert(stat(directory, &here) == 0 && stat("/dev/shm", &there) == 0);
    const char *backup = mkdtemp(here.st_dev == there.st_dev ? on_disk : in_memory);
    ck_assert(backup != NULL && rmdir(backup) == 0);
    ck_assert_msg(evd_store_back_up(store, backup, &damage).status == EVD_STORE_OK, "%s", damage.message);
    const struct evd_embedded_options options = {
        .directory = backup, .catalogue = &catalogue, .clock = store_clock, .free_bytes_floor = 1};
    store = evd_embedded_open(&options, error);
    ck_assert_msg(store != NULL, "%s", error);
    ck_assert_uint_eq(ranks_found(), count);
    evd_store_close(store);
    ck_assert(evd_directory_discard(backup, error));
    store = live;
}

START_TEST(backups_of_a_full_disk_write_nothing_to_it) {
    disk_setup();
    ck_assert_int_eq(WRITE(inserting(thing_key(1), IMAGE(.rank = 1))), EVD_STORE_OK);
    fill_disk();
    for (int i = 0; i < 8; i++)
        expect_backup(1);
    ck_assert_uint_eq(ranks_found(), 1);
    disk_heals();
    atomic_store(&disk.free_bytes, 0);
    evd_store_close(store);
    ck_assert_int_eq(failures(FAULTFS_WRITE), 0);
    evd_arena_done(&arena);
}
END_TEST

static struct evd_store *open_as_the_daemon(char ret_error[EVD_EMBEDDED_ERROR_BYTES]) {
    const struct evd_embedded_options options = {.directory = directory,
                                                 .catalogue = &catalogue,
                                                 .clock = store_clock,
                                                 .free_bytes_floor = 64 * EVD_MIB,
                                                 .may_start_read_only = true};
    return evd_embedded_open(&options, ret_error);
}

static void await_writable(void) {
    while (evd_store_probe(store, 0).status != EVD_STORE_OK)
        (void)sched_yield();
}

/* With thing 1 stored, and the disk full. */
static void expect_read_only_until_space_returns(void) {
    const struct evd_write write = inserting(thing_key(2), IMAGE(.rank = 2));
    ck_assert_uint_ne(latest(thing_key(1)).size_bytes, 0);
    ck_assert_uint_eq(ranks_found(), 1);
    ck_assert_int_eq(evd_store_probe(store, 0).status, EVD_STORE_FULL);
    ck_assert_int_eq(WRITE(write), EVD_STORE_FULL);
    expect_backup(1);
    disk_heals();
    atomic_store(&disk.free_bytes, 0);
    await_writable();
    ck_assert_int_eq(WRITE(write), EVD_STORE_OK);
    expect_after_restart((const unsigned[]){1, 2}, 2);
}

START_TEST(a_store_starts_read_only_on_a_full_disk) {
    char error[EVD_EMBEDDED_ERROR_BYTES] = "";
    disk_setup();
    ck_assert_int_eq(WRITE(inserting(thing_key(1), IMAGE(.rank = 1))), EVD_STORE_OK);
    fill_disk();
    evd_store_close(store); /* the commit is only in the log */
    FILE *leftover = fopen(evd_text_print(&arena, "%s/000999.sst", directory).bytes, "we");
    ck_assert(leftover != NULL && fputs("of a failed flush", leftover) >= 0 && fclose(leftover) == 0);
    store = open_as_the_daemon(error);
    ck_assert_msg(store != NULL, "%s", error);
    ck_assert_ptr_null(open_as_the_daemon(error));
    ck_assert_ptr_nonnull(strstr(error, "in use"));
    expect_read_only_until_space_returns();
}
END_TEST

START_TEST(a_store_is_read_only_after_a_commit_met_a_full_disk) {
    disk_setup();
    evd_store_close(store);
    struct evd_test_clock still; /* so that the space gate does not look again */
    evd_test_clock_init(&still, 1000);
    store_clock = &still.clock;
    disk_open();
    ck_assert_int_eq(WRITE(inserting(thing_key(1), IMAGE(.rank = 1))), EVD_STORE_OK);
    fill_disk();
    ck_assert_int_eq(WRITE(inserting(thing_key(3), IMAGE(.rank = 3))), EVD_STORE_CONFLICT);
    expect_read_only_until_space_returns();
}
END_TEST

/* A disk that is full although statvfs promised space. A restart must find every acknowledged commit and no half one.
 */
static void full_child(int64_t times) {
    const struct evd_write writes[] = {inserting(thing_key(2), IMAGE(.rank = 2)),
                                       inserting(thing_key(3), IMAGE(.rank = 3))};
    disk_open();
    bool fine = WRITE(inserting(thing_key(1), IMAGE(.rank = 1))) == EVD_STORE_OK;
    disk_fails(FAULTFS_WRITE, 0, times, ENOSPC);
    enum evd_store_status hit = commit(begin(), writes, 2);
    fine &= latest(thing_key(1)).size_bytes > 0;
    disk_heals();
    await_writable();
    fine &= hit == EVD_STORE_CONFLICT;
    fine &= WRITE(inserting(thing_key(4), IMAGE(.rank = 4))) == EVD_STORE_OK;
    evd_store_close(store);
    if (!fine) (void)fprintf(stderr, "the commit on the full disk ended as %s\n", evd_store_status_name(hit));
    _exit(fine ? 0 : 1);
}

static void full_disk(int64_t times) {
    int status = 0;
    disk_prepare();            /* RocksDB's threads do not survive a fork: the child is the first to use it */
    if (times > 0) log_only(); /* or a background write could use up the one failure */
    pid_t child = fork();
    ck_assert_int_ge(child, 0);
    if (child == 0) full_child(times);
    ck_assert_int_eq(waitpid(child, &status, 0), child);
    disk_open();
    ck_assert_uint_ne(latest(thing_key(1)).size_bytes, 0);
    ck_assert_int_eq(latest(thing_key(2)).size_bytes > 0, latest(thing_key(3)).size_bytes > 0);
    ck_assert_int_eq(status, 0);
    ck_assert_uint_ne(latest(thing_key(4)).size_bytes, 0);
    ck_assert_uint_eq(latest(thing_key(2)).size_bytes, 0);
    suite_close();
}

START_TEST(an_unannounced_full_disk_loses_nothing) {
    full_disk(1);
}
END_TEST

START_TEST(a_disk_that_stays_full_unannounced_loses_nothing) {
    full_disk(-1);
}
END_TEST

EVD_TEST_MAIN("store: full disk", a_full_disk_is_full_until_space_returns,
              a_disk_that_fills_up_unnoticed_is_noticed_by_time_commits_or_bytes, a_disk_too_full_to_open_is_said_so,
              recovery_waits_for_space, backups_of_a_full_disk_write_nothing_to_it,
              a_store_starts_read_only_on_a_full_disk, a_store_is_read_only_after_a_commit_met_a_full_disk,
              an_unannounced_full_disk_loses_nothing, a_disk_that_stays_full_unannounced_loses_nothing)
