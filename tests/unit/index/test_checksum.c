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

EVD_TEST_MAIN("index: checksum", a_part_of_a_page_is_read_and_checked_with_the_whole_page)
