/*
 * Indexes that are added, changed or removed between two opens, and the audit that compares them with the records.
 */
#include "embedded_suite.h"
#include "evidenced/store/adapter.h"
#include "store/embedded/internal.h"

#include <signal.h>
#include <sys/wait.h>
#include <unistd.h>

enum { GROUP = 100 };

static uint64_t indexed_records;
static bool kill_at_checkpoint;

static void on_progress(void *self, const char *index, uint64_t records, bool complete) {
    (void)self;
    (void)index;
    if (kill_at_checkpoint) (void)raise(SIGKILL);
    if (complete) indexed_records += records;
}

static void open_with(const struct evd_index *list, size_t count) {
    static struct evd_catalogue chosen;
    chosen = catalogue;
    chosen.indexes = list;
    chosen.index_count = count;
    indexed_records = 0;
    const struct evd_embedded_options options = {.directory = directory,
                                                 .catalogue = &chosen,
                                                 .clock = evd_clock_system(),
                                                 .free_bytes_floor = 1,
                                                 .progress = on_progress};
    store = evd_embedded_open(&options, sentence);
    ck_assert_msg(store != NULL, "%s", sentence);
}

static void reopen_with(const struct evd_index *list, size_t count) {
    evd_store_close(store);
    open_with(list, count);
}

/* Ranks are 1 to count, which is a multiple of GROUP. */
static void insert(evd_collection in, unsigned project, unsigned count) {
    struct evd_write writes[GROUP];
    for (unsigned i = 0; i < count; i++) {
        writes[i % GROUP] = inserting(key_in(in, project, i), IMAGE(.rank = i + 1));
        if (i % GROUP == GROUP - 1) ck_assert_int_eq(write_all(writes, GROUP), EVD_STORE_OK);
    }
}

static size_t scanned(const struct evd_index *index, unsigned project) {
    const struct evd_range range = {.index = index, .project = key_in(THINGS, project, 0).project, .limit = 20000};
    struct evd_key *keys = EVD_NEW_ARRAY(&arena, struct evd_key, range.limit);
    struct evd_image *images = EVD_NEW_ARRAY(&arena, struct evd_image, range.limit);
    size_t count = 0;
    struct evd_txn *txn = begin();
    ck_assert_int_eq(evd_txn_scan(txn, &range, keys, images, &count).status, EVD_STORE_OK);
    evd_txn_close(txn);
    return count;
}

static void expect_audit(unsigned project, size_t missing, size_t stale) {
    size_t found[2] = {0};
    struct evd_audit_key keys[70]; /* so that most projects need several listings */
    for (struct evd_index_audit audit = {.keys = keys, .key_capacity = 70}; !audit.complete;) {
        struct evd_txn *txn = begin();
        ck_assert_int_eq(evd_txn_audit_indexes(txn, key_in(THINGS, project, 0).project, &audit).status, EVD_STORE_OK);
        evd_txn_close(txn);
        for (size_t i = 0; i < audit.mismatch_count; i++)
            found[audit.mismatches[i].missing]++;
        if (missing + stale == 0) ck_assert(!audit.is_locating); /* no lookup for each entry */
    }
    ck_assert_uint_eq(found[true], missing);
    ck_assert_uint_eq(found[false], stale);
}

START_TEST(a_new_index_covers_old_records_of_every_project_and_is_built_once) {
    prepare();
    open_with(NULL, 0);
    for (unsigned project = 1; project <= 3; project++) {
        insert(NOTES, project, GROUP);
        insert(THINGS, project, project == 2 ? 0 : 200);
        insert(LEDGER, project, GROUP);
    }
    reopen_with(indexes, 1);
    ck_assert_uint_eq(indexed_records, 400);
    reopen_with(indexes, 1);
    ck_assert_uint_eq(indexed_records, 0);
    for (unsigned project = 1; project <= 3; project++)
        ck_assert_uint_eq(scanned(&indexes[BY_RANK], project), project == 2 ? 0 : 200);
    suite_close();
}
END_TEST

START_TEST(a_removed_index_leaves_no_keys) {
    prepare();
    open_with(indexes, 1);
    insert(THINGS, 1, GROUP);
    reopen_with(NULL, 0);
    const struct evd_database *database = &((struct evd_embedded *)store)->database;
    rocksdb_readoptions_t *options = rocksdb_readoptions_create();
    rocksdb_iterator_t *keys =
        rocksdb_create_iterator_cf(database->base, options, database->families[EVD_FAMILY_INDEX]);
    rocksdb_iter_seek_to_first(keys);
    ck_assert(!rocksdb_iter_valid(keys));
    rocksdb_iter_destroy(keys);
    rocksdb_readoptions_destroy(options);
    suite_close();
}
END_TEST

START_TEST(an_index_is_rebuilt_after_a_downgrade_or_a_change_of_definition) {
    static const struct evd_index changed = {"by_rank", THINGS, 1, 1, {"version"}};
    const struct evd_key key = key_in(THINGS, 1, 0);
    prepare();
    open_with(indexes, 1);
    insert(THINGS, 1, GROUP);
    reopen_with(NULL, 0);
    ck_assert_int_eq(WRITE(deleting(key, latest(key))), EVD_STORE_OK);
    reopen_with(indexes, 1);
    ck_assert_uint_eq(scanned(&indexes[BY_RANK], 1), GROUP - 1);
    reopen_with(&changed, 1);
    ck_assert_uint_eq(scanned(&changed, 1), GROUP - 1);
    expect_audit(1, 0, 0);
    suite_close();
}
END_TEST

/* RocksDB's threads do not survive a fork, so the parent opens the store only after the child has died. */
START_TEST(a_killed_build_resumes_at_its_last_checkpoint) {
    int status = 0;
    prepare();
    pid_t child = fork();
    if (child == 0) {
        open_with(NULL, 0);
        insert(THINGS, 1, 10300);
        kill_at_checkpoint = true;
        reopen_with(indexes, 1);
        _exit(1);
    }
    ck_assert_int_eq(waitpid(child, &status, 0), child);
    ck_assert(WIFSIGNALED(status) && WTERMSIG(status) == SIGKILL);
    open_with(indexes, 1);
    ck_assert_uint_eq(indexed_records, 300);
    ck_assert_uint_eq(scanned(&indexes[BY_RANK], 1), 10300);
    suite_close();
}
END_TEST

START_TEST(the_audit_reports_each_missing_and_stale_entry_of_a_project_once) {
    struct evd_catalogue unindexed = catalogue;
    const struct evd_key deleted = key_in(THINGS, 1, 3), changed = key_in(THINGS, 1, 1400);
    unindexed.index_count = 0;
    prepare();
    open_here();
    insert(THINGS, 1, 1500);
    insert(THINGS, 2, GROUP);
    store->catalogue = &unindexed;
    insert(NOTES, 1, GROUP);
    ck_assert_int_eq(WRITE(deleting(deleted, latest(deleted))), EVD_STORE_OK);
    ck_assert_int_eq(WRITE(replacing(changed, latest(changed), IMAGE(.version = 2, .rank = 7))), EVD_STORE_OK);
    store->catalogue = &catalogue;
    expect_audit(1, GROUP + 1, 2);
    expect_audit(2, 0, 0);
    suite_close();
}
END_TEST

static uint64_t records_in_memtable(void) {
    const struct evd_database *database = &((struct evd_embedded *)store)->database;
    uint64_t count = 0;
    ck_assert_int_eq(rocksdb_property_int_cf(database->base, database->families[EVD_FAMILY_RECORDS],
                                             "rocksdb.num-entries-active-mem-table", &count),
                     0);
    return count;
}

START_TEST(the_audit_lists_records_once_and_flushes_nothing) {
    enum { RECORDS = 10300 };
    static struct evd_audit_key keys[RECORDS];
    size_t pages = 0;
    prepare();
    open_with(indexes, 1);
    insert(THINGS, 1, RECORDS);
    for (struct evd_index_audit audit = {.keys = keys, .key_capacity = RECORDS}; !audit.complete; pages++) {
        struct evd_txn *txn = begin();
        ck_assert_int_eq(evd_txn_audit_indexes(txn, key_in(THINGS, 1, 0).project, &audit).status, EVD_STORE_OK);
        evd_txn_close(txn);
        ck_assert_uint_eq(audit.mismatch_count, 0);
        ck_assert_uint_eq(audit.key_count, RECORDS);
    }
    ck_assert_uint_gt(pages, 10);
    ck_assert_uint_eq(records_in_memtable(), RECORDS);
    suite_close();
}
END_TEST

enum { WALKED = 10000 };

/* Counts a project's things in pages. txn: NULL for a new snapshot for each page. */
static size_t walk(struct evd_txn *txn, unsigned project) {
    static const struct evd_index by_id = {.on = THINGS};
    static const struct evd_value no_values;
    struct evd_range range = {.index = &by_id, .project = key_in(THINGS, project, 0).project, .limit = GROUP};
    struct evd_key keys[GROUP];
    struct evd_image images[GROUP];
    for (size_t total = 0, count = 0;; total += count) {
        struct evd_txn *own = txn == NULL ? begin() : NULL;
        ck_assert_int_eq(evd_txn_scan(txn == NULL ? own : txn, &range, keys, images, &count).status, EVD_STORE_OK);
        evd_txn_close(own);
        if (count == 0) return total;
        range.after = &no_values;
        range.after_id = keys[count - 1].id;
    }
}

START_TEST(a_walk_in_one_snapshot_sorts_the_memtable_once) {
    prepare();
    open_with(indexes, 1);
    insert(THINGS, 1, WALKED);
    insert(THINGS, 2, GROUP);
    struct evd_txn *txn = begin();
    ck_assert_uint_eq(walk(txn, 1), WALKED);
    ck_assert_uint_eq(((struct evd_embedded *)store)->sorted_records, WALKED + GROUP);
    ck_assert_uint_eq(records_in_memtable(), WALKED + GROUP);
    insert(THINGS, 3, GROUP);
    ck_assert_uint_eq(walk(txn, 2), GROUP);
    ck_assert_uint_eq(walk(txn, 3), 0);
    evd_txn_close(txn);
    suite_close();
}
END_TEST

START_TEST(a_walk_across_snapshots_flushes_instead_of_sorting_for_each_page) {
    prepare();
    open_with(indexes, 1);
    insert(THINGS, 1, WALKED);
    ck_assert_uint_eq(walk(NULL, 1), WALKED);
    ck_assert_uint_eq(records_in_memtable(), 0);
    suite_close();
}
END_TEST

EVD_TEST_MAIN("store: index backfill", a_walk_in_one_snapshot_sorts_the_memtable_once,
              a_walk_across_snapshots_flushes_instead_of_sorting_for_each_page,
              a_new_index_covers_old_records_of_every_project_and_is_built_once, a_removed_index_leaves_no_keys,
              an_index_is_rebuilt_after_a_downgrade_or_a_change_of_definition,
              a_killed_build_resumes_at_its_last_checkpoint,
              the_audit_reports_each_missing_and_stale_entry_of_a_project_once,
              the_audit_lists_records_once_and_flushes_nothing)
