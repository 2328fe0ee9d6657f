/*
 * A log that is damaged: what a crash leaves is opened, what would cost acknowledged commits is not.
 */
#include "../../src/store/embedded/internal.h"
#include "embedded_suite.h"

#include <dirent.h>
#include <fcntl.h>
#include <sys/stat.h>
#include <unistd.h>

enum { COMMITS = 24, MOST_BYTES = 1 << 20, PATH_BYTES = PATH_MAX + 256 };

static char log_path[PATH_BYTES];
static uint8_t kept[MOST_BYTES];
static off_t ends[COMMITS + 1]; /* of the log, after so many commits */

static off_t size_of_log(void) {
    struct stat is;
    ck_assert_int_eq(stat(log_path, &is), 0);
    return is.st_size;
}

/* The newest log that RocksDB writes. */
static void find_log(void) {
    DIR *stream = opendir(directory);
    log_path[0] = '\0';
    for (const struct dirent *entry; (entry = readdir(stream)) != NULL;) {
        char path[PATH_BYTES];
        const char *end = strrchr(entry->d_name, '.');
        (void)snprintf(path, sizeof path, "%s/%s", directory, entry->d_name);
        if (end != NULL && strcmp(end, ".log") == 0 && strcmp(path, log_path) > 0) memcpy(log_path, path, sizeof path);
    }
    (void)closedir(stream);
    ck_assert_str_ne(log_path, "");
}

/* Leaves the files as a killed process does. */
static void close_without_flush(void) {
    evd_database_close(&((struct evd_embedded *)store)->database);
    evd_store_close(store);
}

/* Commits of 3 KB each, so that the log has several blocks; closed as a killed process leaves it. */
static void write_log(void) {
    prepare();
    open_here();
    evd_store_close(store);
    open_here(); /* the first log begins with what makes the directory ours */
    find_log();
    ends[0] = size_of_log();
    for (unsigned i = 0; i < COMMITS; i++) {
        ck_assert_int_eq(WRITE(inserting(thing_key(i), IMAGE(.rank = i + 1, .pad_bytes = 3000))), EVD_STORE_OK);
        ends[i + 1] = size_of_log();
        ck_assert_int_gt(ends[i + 1], ends[i]);
    }
    close_without_flush();
    int file = open(log_path, O_RDONLY | O_CLOEXEC);
    ck_assert_int_eq(read(file, kept, sizeof kept), ends[COMMITS]);
    (void)close(file);
}

/* The log as it was, but for this byte (when it is one of it), up to here. */
static void put_log(off_t bad, off_t size) {
    int file = open(log_path, O_WRONLY | O_TRUNC | O_CREAT | O_CLOEXEC, 0600);
    if (bad >= 0) kept[bad] ^= 0x10;
    ck_assert_int_eq(write(file, kept, (size_t)size), size);
    if (bad >= 0) kept[bad] ^= 0x10;
    (void)close(file);
}

static unsigned records_there(void) {
    unsigned count = 0;
    while (count < COMMITS && latest(thing_key(count)).size_bytes > 0)
        count++;
    for (unsigned i = count; i < COMMITS; i++)
        ck_assert_uint_eq(latest(thing_key(i)).size_bytes, 0);
    return count;
}

/* Every byte of a head and some of a payload. */
static const off_t places[] = {0, 3, 4, 5, 6, 7, 100, 2900};

START_TEST(damage_with_commits_behind_it_is_refused_with_the_place_and_what_to_do) {
    write_log();
    for (unsigned commit = 0; commit + 1 < COMMITS; commit += 6)
        for (size_t i = 0; i < sizeof places / sizeof *places; i++) {
            put_log(ends[commit] + places[i], ends[COMMITS]);
            ck_assert_msg(open_at(directory) == NULL, "commit %u, byte %jd", commit, (intmax_t)places[i]);
            ck_assert_msg(strstr(sentence, strrchr(log_path, '/') + 1) != NULL && strstr(sentence, "--restore") != NULL,
                          "%s", sentence);
        }
    put_log(-1, ends[COMMITS]);
    open_here();
    ck_assert_uint_eq(records_there(), COMMITS);
    suite_close();
}
END_TEST

/* What is left when the last commit's log is bad, or ends, at each of the places. */
static void loses_the_last_commit(bool ends_there) {
    for (size_t i = 0; i < sizeof places / sizeof *places; i++) {
        write_log();
        off_t at = ends[COMMITS - 1] + places[i];
        put_log(ends_there ? -1 : at, ends_there ? at : ends[COMMITS]);
        open_here();
        ck_assert_uint_eq(records_there(), COMMITS - 1);
        suite_close();
    }
}

START_TEST(a_last_commit_that_is_bad_is_what_a_crash_leaves) {
    loses_the_last_commit(false);
}
END_TEST

START_TEST(a_log_that_ends_in_the_middle_of_a_commit_is_what_a_crash_leaves) {
    loses_the_last_commit(true);
}
END_TEST

/* Wherever the damage is, also in the first record: then RocksDB reads nothing of that log. */
START_TEST(whoever_leaves_out_what_is_damaged_is_told_and_the_next_opening_finds_nothing) {
    static const unsigned damaged[] = {0, 9};
    for (size_t i = 0; i < sizeof damaged / sizeof *damaged; i++) {
        write_log();
        put_log(ends[damaged[i]] + 100, ends[COMMITS]);
        const struct evd_embedded_options options = {.directory = directory,
                                                     .catalogue = &catalogue,
                                                     .clock = evd_clock_system(),
                                                     .free_bytes_floor = 1,
                                                     .leaves_out_damaged = true};
        store = evd_embedded_open(&options, sentence);
        ck_assert_msg(store != NULL, "%s", sentence);
        ck_assert_msg(strstr(sentence, "left out") != NULL, "%s", sentence);
        ck_assert_uint_eq(records_there(), damaged[i]);
        evd_store_close(store);
        open_here();
        ck_assert_uint_eq(records_there(), damaged[i]);
        suite_close();
    }
}
END_TEST

static void insert_things(unsigned first, unsigned end) {
    for (unsigned i = first; i < end; i++)
        ck_assert_int_eq(WRITE(inserting(thing_key(i), IMAGE(.rank = i + 1, .pad_bytes = 3000))), EVD_STORE_OK);
}

/* As RocksDB does by itself with the family whose buffer is full. */
static void write_out(enum evd_family family) {
    const struct evd_database *database = &((struct evd_embedded *)store)->database;
    rocksdb_flushoptions_t *options = rocksdb_flushoptions_create();
    char *said = NULL;
    rocksdb_flush_cf(database->base, options, database->families[family], &said);
    ck_assert_msg(said == NULL, "%s", said);
    rocksdb_flushoptions_destroy(options);
}

static void turn_bit(const char *path, off_t at) {
    uint8_t byte;
    int file = open(path, O_RDWR | O_CLOEXEC);
    ck_assert_int_eq(pread(file, &byte, 1, at), 1);
    byte ^= 0x10;
    ck_assert_int_eq(pwrite(file, &byte, 1, at), 1);
    (void)close(file);
}

static unsigned things_in_index(void) {
    struct evd_key keys[COMMITS];
    struct evd_image images[COMMITS];
    size_t count = 0;
    const struct evd_range range = {.index = &indexes[BY_RANK], .project = thing_key(0).project, .limit = COMMITS};
    struct evd_txn *txn = begin();
    ck_assert_int_eq(evd_txn_scan(txn, &range, keys, images, &count).status, EVD_STORE_OK);
    evd_txn_close(txn);
    return (unsigned)count;
}

enum { BEFORE_DAMAGE = 5, OLDER = 12 };

/* Two logs, the older one damaged behind the first commits, and one family written out between them. What is left of
 * the records. */
static unsigned restored_when_written_out(enum evd_family family) {
    char restored[PATH_BYTES];
    prepare();
    open_here();
    find_log();
    insert_things(0, BEFORE_DAMAGE);
    off_t damage = size_of_log() + 100;
    insert_things(BEFORE_DAMAGE, OLDER);
    write_out(family);
    insert_things(OLDER, COMMITS);
    close_without_flush();
    turn_bit(log_path, damage);
    ck_assert_ptr_null(open_at(directory));
    (void)snprintf(restored, sizeof restored, "%s.restored", directory);
    const struct evd_embedded_options options = {
        .directory = restored, .catalogue = &catalogue, .clock = evd_clock_system(), .free_bytes_floor = 1};
    ck_assert_msg(evd_embedded_restore(&options, directory, sentence), "%s", sentence);
    ck_assert_msg(strstr(sentence, "damaged") != NULL, "%s", sentence);
    store = open_at(restored);
    ck_assert_msg(store != NULL, "%s", sentence);
    unsigned there = records_there();
    ck_assert_uint_eq(things_in_index(), there);
    suite_close();
    return there;
}

START_TEST(a_store_whose_index_was_written_out_past_the_damage_is_restored_up_to_there) {
    ck_assert_uint_eq(restored_when_written_out(EVD_FAMILY_INDEX), BEFORE_DAMAGE);
}
END_TEST

START_TEST(damage_in_a_log_whose_records_were_written_out_costs_none) {
    ck_assert_uint_eq(restored_when_written_out(EVD_FAMILY_RECORDS), COMMITS);
}
END_TEST

/* As format 4 did. The suite's catalogue has no files, so opening does not migrate the family. */
static void put_chunk(unsigned number) {
    struct evd_embedded *embedded = (struct evd_embedded *)store;
    const struct evd_key key = thing_key(number);
    const struct evd_image image = IMAGE(.rank = 1);
    uint8_t name[EVD_RECORD_KEY_BYTES];
    char *error = NULL;
    ck_assert(evd_database_add_chunks(&embedded->database, &embedded->options, directory, sentence));
    evd_record_key_encode(&key, name);
    rocksdb_put_cf(embedded->database.base, embedded->options.write, embedded->database.families[EVD_FAMILY_CHUNKS],
                   (const char *)name, sizeof name, (const char *)image.bson, image.size_bytes, &error);
    ck_assert_ptr_null(error);
}

static bool has_chunk(unsigned number) {
    const struct evd_key key = thing_key(number);
    struct evd_image image;
    rocksdb_readoptions_t *options = evd_read_options_new();
    ck_assert_int_eq(
        evd_database_get(&((struct evd_embedded *)store)->database, options, EVD_FAMILY_CHUNKS, &key, &image),
        EVD_STORE_OK);
    rocksdb_readoptions_destroy(options);
    evd_image_free(image);
    return image.size_bytes > 0;
}

/* Format 4 had one manifest for each run. */
static void open_with_one_manifest(void) {
    open_here();
    struct evd_embedded *embedded = (struct evd_embedded *)store;
    evd_reclaim_close(embedded);
    evd_database_close(&embedded->database);
    rocksdb_options_set_max_manifest_file_size(embedded->options.all, EVD_MIB);
    ck_assert(evd_database_open(&embedded->database, &embedded->options, directory, false, sentence));
    embedded->reclaim.closing = false;
    ck_assert(evd_reclaim_open(embedded));
}

/* Three chunks: before the damage, behind it, and in a later log. */
START_TEST(a_restore_keeps_every_chunk_that_can_be_read) {
    for (enum evd_family family = EVD_FAMILY_RECORDS; family < EVD_FAMILY_COUNT; family++) {
        char restored[PATH_BYTES];
        prepare();
        open_with_one_manifest();
        find_log();
        put_chunk(0);
        off_t damage = size_of_log() + 100;
        insert_things(0, OLDER);
        put_chunk(1);
        write_out(family);
        put_chunk(2);
        close_without_flush();
        turn_bit(log_path, damage);
        ck_assert_int_eq(mkdir(evd_text_print(&arena, "%s/files", directory).bytes, 0700), 0);
        ck_assert_int_eq(link(log_path, evd_text_print(&arena, "%s/files/any", directory).bytes), 0);
        (void)snprintf(restored, sizeof restored, "%s.restored", directory);
        const struct evd_embedded_options options = {
            .directory = restored, .catalogue = &catalogue, .clock = evd_clock_system(), .free_bytes_floor = 1};
        ck_assert_msg(evd_embedded_restore(&options, directory, sentence), "%s", sentence);
        store = open_at(restored);
        ck_assert_msg(store != NULL, "%s", sentence);
        ck_assert_int_eq(access(evd_text_print(&arena, "%s/files/any", restored).bytes, F_OK), 0);
        ck_assert(has_chunk(0));
        ck_assert_int_eq(has_chunk(1), family == EVD_FAMILY_CHUNKS);
        ck_assert_int_eq(has_chunk(2), family != EVD_FAMILY_INDEX);
        ck_assert_uint_eq(records_there(), family == EVD_FAMILY_RECORDS ? OLDER : 0);
        suite_close();
    }
}
END_TEST

/* Crashes in a row, each in the first commit after a start: their torn logs may stay beside newer ones. */
START_TEST(torn_logs_of_earlier_crashes_keep_nobody_from_opening) {
    enum { CRASHES = 4, LARGE_BYTES = 100000 };
    prepare();
    for (unsigned crash = 0; crash < CRASHES; crash++) {
        open_here();
        find_log();
        off_t before = size_of_log();
        ck_assert_int_eq(WRITE(inserting(thing_key(crash), IMAGE(.rank = 1, .pad_bytes = LARGE_BYTES))), EVD_STORE_OK);
        close_without_flush();
        ck_assert_int_eq(truncate(log_path, before + LARGE_BYTES / 2), 0);
        open_here();
        ck_assert_uint_eq(latest(thing_key(crash)).size_bytes, 0);
        ck_assert_int_eq(WRITE(inserting(thing_key(100 + crash), IMAGE(.rank = 1))), EVD_STORE_OK);
        close_without_flush();
    }
    open_here();
    for (unsigned crash = 0; crash < CRASHES; crash++)
        ck_assert_uint_gt(latest(thing_key(100 + crash)).size_bytes, 0);
    suite_close();
}
END_TEST

START_TEST(a_clean_close_leaves_no_commit_only_in_the_log) {
    prepare();
    open_here();
    insert_things(0, COMMITS);
    evd_store_close(store);
    find_log();
    ck_assert_int_eq(size_of_log(), 0);
    open_here();
    ck_assert_uint_eq(records_there(), COMMITS);
    suite_close();
}
END_TEST

/* The files after ENOSPC in a log write and a kill while RocksDB resumes: a torn log, and only one family flushed. */
static void tear_log_after_flush_of(enum evd_family family, size_t torn_bytes) {
    prepare();
    open_here();
    find_log();
    insert_things(0, OLDER);
    write_out(family);
    close_without_flush();
    int file = open(log_path, O_RDWR | O_APPEND | O_CLOEXEC);
    ck_assert_int_eq(pread(file, kept, torn_bytes, 0), torn_bytes);
    ck_assert_int_eq(write(file, kept, torn_bytes), torn_bytes);
    (void)close(file);
}

START_TEST(a_kill_during_recovery_from_a_full_disk_loses_nothing) {
    for (unsigned i = 0; i < 4; i++) {
        tear_log_after_flush_of(i % 2 == 0 ? EVD_FAMILY_RECORDS : EVD_FAMILY_INDEX, i < 2 ? 3 : 1000);
        open_here();
        ck_assert_uint_eq(records_there(), OLDER);
        insert_things(OLDER, COMMITS);
        close_without_flush();
        open_here();
        ck_assert_uint_eq(records_there(), COMMITS);
        ck_assert_uint_eq(things_in_index(), COMMITS);
        suite_close();
    }
}
END_TEST

START_TEST(a_truncated_log_with_later_commits_is_refused) {
    prepare();
    open_here();
    find_log();
    insert_things(0, OLDER);
    write_out(EVD_FAMILY_INDEX);
    insert_things(OLDER, COMMITS);
    close_without_flush();
    ck_assert_int_eq(truncate(log_path, size_of_log() - 100), 0);
    ck_assert_ptr_null(open_at(directory));
    ck_assert_msg(strstr(sentence, "ahead of WALs") != NULL, "%s", sentence);
    evd_arena_done(&arena);
}
END_TEST

EVD_TEST_MAIN("store: a damaged log", a_clean_close_leaves_no_commit_only_in_the_log,
              a_restore_keeps_every_chunk_that_can_be_read, a_kill_during_recovery_from_a_full_disk_loses_nothing,
              a_truncated_log_with_later_commits_is_refused,
              damage_with_commits_behind_it_is_refused_with_the_place_and_what_to_do,
              a_last_commit_that_is_bad_is_what_a_crash_leaves,
              a_log_that_ends_in_the_middle_of_a_commit_is_what_a_crash_leaves,
              whoever_leaves_out_what_is_damaged_is_told_and_the_next_opening_finds_nothing,
              a_store_whose_index_was_written_out_past_the_damage_is_restored_up_to_there,
              damage_in_a_log_whose_records_were_written_out_costs_none,
              torn_logs_of_earlier_crashes_keep_nobody_from_opening)
