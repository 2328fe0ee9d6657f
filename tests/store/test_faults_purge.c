/*
 * Erased bytes leave the store's files. No four bytes of the secret occur elsewhere, so LZ4 stores them as they are,
 * and each test first finds them in a table.
 */
#include "disk_suite.h"
#include "evidenced/base/random.h"
#include "store/embedded/reclaim.h"

#include <glob.h>
#include <sys/wait.h>

enum { PATIENCE_MS = 20000 };

static const char secret[] = "Zq7#Xw2@Kv9!Jm4$Hy6%";

/* A note outside projects stands for the erasure of the project that its id names. */
static bool erases(const struct evd_write *write, evd_uuid *ret_project) {
    if (write->key.in != NOTES) return false;
    *ret_project = write->key.id;
    return true;
}

static void open_purging(void) {
    static struct evd_catalogue purging;
    char error[EVD_EMBEDDED_ERROR_BYTES] = "";
    purging = catalogue;
    purging.erases = erases;
    const struct evd_embedded_options options = {
        .directory = directory, .catalogue = &purging, .clock = store_clock, .free_bytes_floor = 64 * EVD_MIB};
    store = evd_embedded_open(&options, error);
    ck_assert_msg(store != NULL, "%s", error);
}

/* With `damages`, flips a bit of the secret in each file that holds it. */
static size_t find_secret(const char *names, bool damages) {
    static char bytes[EVD_MIB];
    glob_t files = {0};
    size_t count = 0;
    (void)glob(evd_text_print(&arena, "%s/%s", directory, names).bytes, 0, NULL, &files);
    for (size_t i = 0; i < files.gl_pathc; i++) {
        FILE *file = fopen(files.gl_pathv[i], "r+e");
        if (file == NULL) continue;
        size_t size_bytes = fread(bytes, 1, sizeof bytes, file);
        ck_assert_uint_lt(size_bytes, sizeof bytes);
        const char *found = memmem(bytes, size_bytes, secret + 4, sizeof secret - 8);
        if (found != NULL && damages)
            ck_assert(fseek(file, found - bytes, SEEK_SET) == 0 && fputc(*found ^ 1, file) != EOF);
        count += found != NULL;
        ck_assert_int_eq(fclose(file), 0);
    }
    globfree(&files);
    return count;
}

static void flush(void) {
    char error[EVD_EMBEDDED_ERROR_BYTES];
    ck_assert(evd_database_flush(&((struct evd_embedded *)store)->database, error));
}

static void store_secret(void) {
    ck_assert_int_eq(
        WRITE(inserting(thing_key(1), IMAGE(.name = secret)), inserting(key_in(THINGS, 2, 1), IMAGE(.rank = 7))),
        EVD_STORE_OK);
    flush();
    const struct evd_database *database = &((struct evd_embedded *)store)->database;
    rocksdb_compactoptions_t *options = rocksdb_compactoptions_create();
    rocksdb_compactoptions_set_bottommost_level_compaction(options, FORCE_BOTTOMMOST);
    for (int family = 0; family < EVD_FAMILY_CHUNKS; family++) /* as in disk_setup */
        rocksdb_compact_range_cf_opt(database->base, database->families[family], options, NULL, 0, NULL, 0);
    rocksdb_compactoptions_destroy(options);
    ck_assert_uint_ge(find_secret("*.sst", false), 2);
    ck_assert_uint_gt(find_secret("MANIFEST-*", false), 0);
}

static void erase_secret(void) {
    const struct evd_key note = {.in = NOTES, .id = thing_key(1).project};
    const struct evd_write writes[] = {deleting(thing_key(1), IMAGE(.name = secret)),
                                       inserting(note, IMAGE(.version = 1))};
    struct evd_txn *txn = begin();
    evd_txn_use_reserve(txn);
    ck_assert_int_eq(commit(txn, writes, 2), EVD_STORE_OK);
}

static void await_status(enum evd_purge_status status) {
    while (evd_store_purge_state(store).status != status)
        (void)sched_yield();
}

static void expect_purged(void) {
    evd_store_purge(store, PATIENCE_MS);
    ck_assert_int_eq(evd_store_purge_state(store).status, EVD_PURGE_DONE);
    ck_assert_uint_eq(find_secret("*", false), 0);
    const struct evd_image other = latest(key_in(THINGS, 2, 1));
    ck_assert_int_eq(rank_of(&other), 7);
    suite_close();
}

static void begin_test(void) {
    disk_prepare();
    open_purging();
    store_secret();
}

START_TEST(a_purge_begins_by_itself_and_waits_for_an_older_snapshot) {
    begin_test();
    struct evd_txn *reader = begin_in(&arena, EVD_READ_LONG);
    erase_secret();
    flush();
    await_status(EVD_PURGE_AWAITS_READERS);
    ck_assert_uint_eq(evd_store_purge_state(store).pending, 1);
    ck_assert_uint_gt(get(reader, thing_key(1)).size_bytes, 0);
    evd_txn_close(reader);
    await_status(EVD_PURGE_DONE);
    expect_purged();
}
END_TEST

START_TEST(a_purge_is_not_done_while_an_iterator_keeps_an_old_table) {
    begin_test();
    const struct evd_database *database = &((struct evd_embedded *)store)->database;
    rocksdb_readoptions_t *options = evd_read_options_new();
    rocksdb_iterator_t *at = rocksdb_create_iterator_cf(database->base, options, database->families[EVD_FAMILY_INDEX]);
    erase_secret();
    evd_store_purge(store, 0);
    await_status(EVD_PURGE_AWAITS_READERS);
    ck_assert_uint_gt(find_secret("*.sst", false), 0);
    rocksdb_iter_destroy(at);
    rocksdb_readoptions_destroy(options);
    expect_purged();
}
END_TEST

START_TEST(a_shutdown_ends_the_wait_for_a_purge) {
    begin_test();
    struct evd_txn *reader = begin_in(&arena, EVD_READ_LONG);
    erase_secret();
    evd_store_cancel_backups(store);
    evd_store_purge(store, INT32_MAX);
    ck_assert_uint_eq(evd_store_purge_state(store).pending, 1);
    evd_txn_close(reader);
    suite_close();
}
END_TEST

START_TEST(a_purge_resumes_after_a_kill) {
    int status = 0;
    disk_prepare();
    pid_t child = fork();
    if (child == 0) {
        open_purging();
        store_secret();
        (void)begin_in(&arena, EVD_READ_LONG);
        erase_secret();
        (void)raise(SIGKILL);
    }
    ck_assert(waitpid(child, &status, 0) == child && WIFSIGNALED(status) && WTERMSIG(status) == SIGKILL);
    ck_assert_uint_gt(find_secret("*.log", false), 0);
    open_purging();
    await_status(EVD_PURGE_DONE);
    expect_purged();
}
END_TEST

START_TEST(what_was_erased_without_a_marker_is_purged) {
    disk_setup();
    store_secret();
    erase_secret();
    evd_store_close(store);
    ck_assert_uint_gt(find_secret("*.sst", false), 0);
    open_purging();
    expect_purged();
}
END_TEST

START_TEST(a_purge_uses_half_of_the_reserve_and_else_names_the_space_it_needs) {
    begin_test();
    disk.free_bytes = 32 * EVD_MIB + 64 * EVD_KIB;
    erase_secret();
    evd_store_purge(store, PATIENCE_MS);
    struct evd_purge_state state = evd_store_purge_state(store);
    ck_assert_int_eq(state.status, EVD_PURGE_AWAITS_SPACE);
    ck_assert(state.needed_bytes > disk.free_bytes && state.needed_bytes < 48 * EVD_MIB);
    disk.free_bytes = 48 * EVD_MIB;
    expect_purged();
}
END_TEST

START_TEST(a_small_range_is_not_counted_twice_in_the_space_of_a_purge) {
    ck_assert_uint_eq(evd_purge_space(1000 * EVD_MIB, 0), 1128 * EVD_MIB);
    ck_assert_uint_eq(evd_purge_space(1000 * EVD_MIB, 900 * EVD_MIB), 2000 * EVD_MIB);
    ck_assert_uint_eq(evd_purge_space(10 * EVD_MIB, 0), 20 * EVD_MIB);
}
END_TEST

/* A note inside a project stands for a cleared address. */
static struct evd_key address_key(unsigned project) {
    const evd_uuid id = key_in(NOTES, project, 0).project;
    return (struct evd_key){.in = NOTES, .project = id, .id = id};
}

static _Atomic int64_t wall_ms = 1000;

static int64_t read_wall_ms(void *) {
    return wall_ms;
}

static void clear_an_address(void) {
    static struct evd_clock clock;
    disk_prepare();
    clock = *evd_clock_system();
    clock.wall_ms = read_wall_ms;
    store_clock = &clock;
    open_purging();
    store_secret();
    await_status(EVD_PURGE_DONE);
    ck_assert_int_eq(WRITE(inserting(address_key(1), IMAGE(.version = 1))), EVD_STORE_OK);
    ck_assert(evd_purge_may_wait((struct evd_embedded *)store));
}

START_TEST(erasures_inside_projects_wait_to_share_a_purge) {
    clear_an_address();
    wall_ms += EVD_PURGE_BATCH_MS - 1;
    ck_assert_int_eq(WRITE(inserting(address_key(2), IMAGE(.version = 1))), EVD_STORE_OK);
    ck_assert(evd_purge_may_wait((struct evd_embedded *)store));
    ck_assert_uint_eq(evd_store_purge_state(store).pending, 2);
    wall_ms++;
    await_status(EVD_PURGE_DONE);
    suite_close();
}
END_TEST

START_TEST(a_deletion_does_not_wait_with_them) {
    clear_an_address();
    erase_secret();
    await_status(EVD_PURGE_DONE);
    expect_purged();
}
END_TEST

START_TEST(a_deleted_project_frees_the_space_that_a_cleared_address_needs) {
    enum { LARGE_COUNT = 64 };
    begin_test();
    const struct evd_random *random = evd_random_system();
    struct evd_image large[LARGE_COUNT];
    for (unsigned i = 0; i < LARGE_COUNT; i++) {
        large[i] = IMAGE(.pad_bytes = 64 * EVD_KIB);
        uint8_t *bson = evd_arena_copy(&arena, large[i].bson, large[i].size_bytes);
        random->fill(random->self, bson + large[i].size_bytes - 60 * EVD_KIB, 59 * EVD_KIB); /* LZ4 shrinks the pad */
        large[i].bson = bson;
        ck_assert_int_eq(WRITE(inserting(key_in(THINGS, 3, i), large[i])), EVD_STORE_OK);
    }
    flush();
    struct evd_txn *reader = begin_in(&arena, EVD_READ_LONG); /* holds the purge back until the disk is full */
    for (unsigned i = 0; i < LARGE_COUNT; i++)
        ck_assert_int_eq(WRITE(deleting(key_in(THINGS, 3, i), large[i])), EVD_STORE_OK);
    const struct evd_key deletion = {.in = NOTES, .id = address_key(3).project};
    ck_assert_int_eq(WRITE(inserting(address_key(1), IMAGE(.version = 1)), inserting(deletion, IMAGE(.version = 1))),
                     EVD_STORE_OK);
    flush();
    await_status(EVD_PURGE_AWAITS_READERS);
    disk.free_bytes = 36 * EVD_MIB;
    evd_txn_close(reader);
    evd_store_purge(store, PATIENCE_MS);
    ck_assert_int_eq(evd_store_purge_state(store).status, EVD_PURGE_DONE);
    suite_close();
}
END_TEST

static void expect_failure_and_a_working_store(void) {
    evd_store_purge(store, PATIENCE_MS);
    struct evd_purge_state state = evd_store_purge_state(store);
    ck_assert(state.status == EVD_PURGE_FAILED && state.pending == 1);
    ck_assert_int_eq(WRITE(inserting(key_in(THINGS, 3, 1), IMAGE(.rank = 1))), EVD_STORE_OK);
}

START_TEST(a_failed_write_is_reported_and_the_purge_can_be_repeated) {
    begin_test();
    (void)snprintf(disk.part, sizeof disk.part, ".sst");
    disk_fails(FAULTFS_WRITE, 1, 1, EIO);
    erase_secret();
    expect_failure_and_a_working_store();
    expect_purged();
}
END_TEST

START_TEST(a_damaged_table_fails_the_purge) {
    begin_test();
    struct evd_txn *reader = begin_in(&arena, EVD_READ_LONG);
    erase_secret();
    ck_assert_uint_ge(find_secret("*.sst", true), 2);
    evd_txn_close(reader);
    expect_failure_and_a_working_store();
    ck_assert_uint_eq(figures().recoveries, 0); /* no compaction met the damage */
    suite_close();
}
END_TEST

START_TEST(the_space_of_large_records_is_returned_after_a_restart) {
    disk_setup();
    const struct evd_image large = IMAGE(.pad_bytes = 2 * EVD_MIB);
    ck_assert_int_eq(WRITE(inserting(thing_key(1), large), inserting(thing_key(2), large)), EVD_STORE_OK);
    flush();
    ck_assert_int_eq(WRITE(deleting(thing_key(1), large), deleting(thing_key(2), large)), EVD_STORE_OK);
    evd_store_close(store);
    disk_open();
    const struct evd_database *database = &((struct evd_embedded *)store)->database;
    for (uint64_t size_bytes = 1; size_bytes > 0; (void)sched_yield())
        ck_assert_int_eq(rocksdb_property_int_cf(database->base, database->families[EVD_FAMILY_RECORDS],
                                                 "rocksdb.live-sst-files-size", &size_bytes),
                         0);
    suite_close();
}
END_TEST

EVD_TEST_MAIN("store: purge", a_purge_begins_by_itself_and_waits_for_an_older_snapshot,
              a_purge_is_not_done_while_an_iterator_keeps_an_old_table, a_purge_resumes_after_a_kill,
              a_shutdown_ends_the_wait_for_a_purge, what_was_erased_without_a_marker_is_purged,
              a_purge_uses_half_of_the_reserve_and_else_names_the_space_it_needs,
              a_small_range_is_not_counted_twice_in_the_space_of_a_purge,
              erasures_inside_projects_wait_to_share_a_purge, a_deletion_does_not_wait_with_them,
              a_deleted_project_frees_the_space_that_a_cleared_address_needs,
              a_failed_write_is_reported_and_the_purge_can_be_repeated, a_damaged_table_fails_the_purge,
              the_space_of_large_records_is_returned_after_a_restart)
