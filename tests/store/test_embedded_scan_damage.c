/* Scans and compactions that step from an intact table into a damaged one of the same level. */
#include "../../src/store/embedded/internal.h"
#include "embedded_suite.h"

#include "evidenced/store/transfer.h"

#include <fcntl.h>
#include <unistd.h>

enum { TABLES = 3 }; /* of each family. A table has one note, so its first block is also its last */

static const struct evd_index by_id = {.name = "by_id", .on = NOTES};
static const char *record_tables[TABLES], *index_tables[TABLES];

static void compact(void) {
    const struct evd_database *database = &((struct evd_embedded *)store)->database;
    for (enum evd_family family = EVD_FAMILY_RECORDS; family <= EVD_FAMILY_INDEX; family++)
        rocksdb_compact_range_cf(database->base, database->families[family], NULL, 0, NULL, 0);
}

/* RocksDB has one thread for compactions, so this one runs after any that it has scheduled itself. */
static void await_compactions(void) {
    enum { FORCE_BOTTOMMOST = 2 };
    rocksdb_compactoptions_t *options = rocksdb_compactoptions_create();
    rocksdb_compactoptions_set_exclusive_manual_compaction(options, 0);
    rocksdb_compactoptions_set_bottommost_level_compaction(options, FORCE_BOTTOMMOST);
    for (int family = EVD_FAMILY_META; family <= EVD_FAMILY_INDEX; family++) /* one turn for each */
        rocksdb_compact_range_opt(((struct evd_embedded *)store)->database.base, options, NULL, 0, NULL, 0);
    rocksdb_compactoptions_destroy(options);
}

/* Otherwise the listed names would not last. Nothing is due for compaction before the first snapshot ends. */
static void open_keeping_tables(void) {
    static const char *const option[] = {"disable_auto_compactions"}, *const value[] = {"true"};
    char *error = NULL;
    open_here();
    const struct evd_database *database = &((struct evd_embedded *)store)->database;
    for (enum evd_family family = EVD_FAMILY_RECORDS; family <= EVD_FAMILY_INDEX; family++) {
        rocksdb_set_options_cf(database->base, database->families[family], 1, option, value, &error);
        ck_assert_msg(error == NULL, "%s", error);
    }
}

static void fill_store(void) {
    size_t found = 0;
    prepare();
    open_keeping_tables();
    struct evd_txn *reader = begin(); /* when it ends, RocksDB wants to rewrite every table that is listed here */
    for (unsigned i = 0; i < TABLES; i++) {
        ck_assert_int_eq(WRITE(inserting(key_in(NOTES, 1, i), IMAGE(.rank = i + 1))), EVD_STORE_OK);
        compact();
    }
    const rocksdb_livefiles_t *files = rocksdb_livefiles(((struct evd_embedded *)store)->database.base);
    for (int i = 0; i < rocksdb_livefiles_count(files); i++) {
        size_t key_bytes = 0;
        const uint8_t *key = (const uint8_t *)rocksdb_livefiles_smallestkey(files, i, &key_bytes);
        if (key_bytes < EVD_RECORD_KEY_BYTES) continue;
        const char **tables = key_bytes == EVD_RECORD_KEY_BYTES ? record_tables : index_tables;
        ck_assert(rocksdb_livefiles_level(files, i) > 0 && key[key_bytes - 1] < TABLES);
        tables[key[key_bytes - 1]] = evd_text_print(&arena, "%s%s", directory, rocksdb_livefiles_name(files, i)).bytes;
        found++;
    }
    rocksdb_livefiles_destroy(files);
    ck_assert_uint_eq(found, (size_t)2 * TABLES);
    evd_txn_close(reader);
}

/* Reopening empties the cache. */
static void flip_and_reopen(const char *table) {
    uint8_t byte = 0;
    await_compactions(); /* so that losing a table does not depend on timing */
    evd_store_close(store);
    int file = open(table, O_RDWR | O_CLOEXEC);
    ck_assert_msg(file >= 0, "%s is gone", table);
    ck_assert_int_eq(pread(file, &byte, 1, 10), 1);
    byte ^= 1;
    ck_assert_int_eq(pwrite(file, &byte, 1, 10), 1);
    (void)close(file);
    open_keeping_tables();
}

static void expect_scan(const struct evd_index *index, bool descending, enum evd_store_status expected) {
    struct evd_key keys[TABLES];
    struct evd_image images[TABLES];
    size_t count = 0;
    const struct evd_range range = {
        .index = index, .project = thing_key(0).project, .descending = descending, .limit = TABLES};
    struct evd_txn *txn = begin();
    enum evd_store_status status = evd_txn_scan(txn, &range, keys, images, &count).status;
    evd_txn_close(txn);
    ck_assert_msg(status == expected && (status != EVD_STORE_OK || count == TABLES), "%s with %zu of %d notes",
                  evd_store_status_name(status), count, TABLES);
}

static void scan_with_each_damaged(const char *const *tables, const struct evd_index *index, bool descending) {
    fill_store();
    for (size_t i = 0; i < TABLES; i++) {
        flip_and_reopen(tables[i]);
        expect_scan(index, descending, EVD_STORE_CORRUPT);
        flip_and_reopen(tables[i]);
    }
    expect_scan(index, descending, EVD_STORE_OK);
    suite_close();
}

START_TEST(a_scan_of_records_fails) {
    scan_with_each_damaged(record_tables, &by_id, false);
}
END_TEST

START_TEST(an_ascending_index_scan_fails) {
    scan_with_each_damaged(index_tables, &indexes[NOTES_BY_RANK], false);
}
END_TEST

START_TEST(a_descending_index_scan_fails) {
    scan_with_each_damaged(index_tables, &indexes[NOTES_BY_RANK], true);
}
END_TEST

START_TEST(the_listing_for_a_move_fails) {
    static struct evd_record_batch batch;
    fill_store();
    flip_and_reopen(record_tables[1]);
    ck_assert_int_eq(evd_embedded_list(store, (struct evd_key){0}, &arena, &batch).status, EVD_STORE_CORRUPT);
    suite_close();
}
END_TEST

/* Read options do not reach a compaction, so this tests the RocksDB in use. */
START_TEST(a_compaction_drops_no_records) {
    fill_store();
    flip_and_reopen(record_tables[1]);
    ck_assert_int_eq(
        WRITE(inserting(key_in(NOTES, 0, 0), IMAGE(.rank = 1)), inserting(key_in(NOTES, 2, 0), IMAGE(.rank = 1))),
        EVD_STORE_OK);
    compact();
    flip_and_reopen(record_tables[1]);
    expect_scan(&by_id, false, EVD_STORE_OK);
    suite_close();
}
END_TEST

EVD_TEST_MAIN("store: scans of damaged tables", a_scan_of_records_fails, an_ascending_index_scan_fails,
              a_descending_index_scan_fails, the_listing_for_a_move_fails, a_compaction_drops_no_records)
