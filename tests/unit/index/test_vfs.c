#include "../../support/test.h"
#include "index/database.h"

#include <fcntl.h>
#include <stdio.h>
#include <string.h>
#include <unistd.h>

/* SQLite reads parts of pages from version 3.45 on, so this calls the methods as it would. */
START_TEST(a_part_of_a_page_is_read_and_checked_with_the_whole_page) {
    char path[512], page[EVD_SQL_PAGE_BYTES], part[1000];
    sqlite3_file *file = NULL;
    struct evd_sql sql = {0};
    ck_assert_int_gt(snprintf(path, sizeof path, "%s/index.sqlite", evd_test_directory()), 0);
    evd_sql_open(&sql, path, true);
    ck_assert_int_eq(sqlite3_wal_checkpoint(sql.connection, NULL), SQLITE_OK);
    ck_assert_int_eq(sqlite3_file_control(sql.connection, "main", SQLITE_FCNTL_FILE_POINTER, (void *)&file), SQLITE_OK);
    ck_assert_int_eq(file->pMethods->xRead(file, page, sizeof page, 0), SQLITE_OK);
    ck_assert_int_eq(file->pMethods->xRead(file, part, sizeof part, 2500), SQLITE_OK);
    ck_assert_mem_eq(part, page + 2500, sizeof part);

    int descriptor = open(path, O_WRONLY | O_CLOEXEC);
    const unsigned char changed = (unsigned char)page[200] ^ 1U;
    ck_assert_int_eq(pwrite(descriptor, &changed, 1, 200), 1);
    ck_assert_int_eq(close(descriptor), 0);
    ck_assert_int_eq(file->pMethods->xRead(file, part, sizeof part, 2500), SQLITE_CORRUPT);
    evd_sql_close(&sql);
}
END_TEST

static int sync_count;

/* SQLite calls one of these two, depending on its build. */
int fsync(int descriptor) {
    (void)descriptor;
    sync_count++;
    return 0;
}

int fdatasync(int descriptor) {
    return fsync(descriptor);
}

/* Writes 8 MiB to the log, and from there to the file. */
static int syncs_of_a_large_commit(struct evd_sql *sql) {
    sync_count = 0;
    evd_sql_run(sql, "INSERT INTO progress VALUES (randomblob(8 << 20))", NULL);
    ck_assert_int_eq(sql->error, SQLITE_OK);
    ck_assert_int_eq(sqlite3_wal_checkpoint(sql->connection, NULL), SQLITE_OK);
    return sync_count;
}

START_TEST(only_paced_writes_are_synced_in_steps) {
    enum { STEPS = 2 * (8 << 20) / EVD_SQL_PACED_BYTES, USUAL_SYNCS = 6 };
    char path[512];
    struct evd_sql sql = {0};
    ck_assert_int_gt(snprintf(path, sizeof path, "%s/paced.sqlite", evd_test_directory()), 0);
    evd_sql_open(&sql, path, true);
    evd_sql_pace_writes(true);
    int paced_count = syncs_of_a_large_commit(&sql);
    evd_sql_pace_writes(false);
    ck_assert_int_ge(paced_count, STEPS);
    ck_assert_int_le(paced_count, STEPS + USUAL_SYNCS);
    ck_assert_int_le(syncs_of_a_large_commit(&sql), USUAL_SYNCS);
    evd_sql_close(&sql);
}
END_TEST

EVD_TEST_MAIN("index: vfs", a_part_of_a_page_is_read_and_checked_with_the_whole_page,
              only_paced_writes_are_synced_in_steps)
