/*
 * One connection to a study index, used by one thread at a time.
 *
 * Errors are sticky: after the first, statements do nothing and return no rows until `error` is cleared.
 */
#ifndef EVIDENCED_SRC_INDEX_DATABASE_H
#define EVIDENCED_SRC_INDEX_DATABASE_H

#include "evidenced/index/study_index.h"

#include <sqlite3.h>

enum { EVD_SQL_STATEMENTS = 24, EVD_SQL_REVISION_SHIFT = 32, EVD_SQL_PAGE_BYTES = 4096, EVD_SQL_CHECKSUM_BYTES = 8 };

/* The values of the column `presence`. */
enum evd_sql_presence { EVD_SQL_UNLISTED, EVD_SQL_PRESENT, EVD_SQL_REMOVED };

struct evd_sql {
    sqlite3 *connection; /* NULL: closed */
    int error;           /* an SQLite result code */
    struct {
        const char *text;
        sqlite3_stmt *statement;
    } prepared[EVD_SQL_STATEMENTS];
    uint32_t *matched; /* during a query, by study number: the newest revision that matches, or 0 */
    size_t matched_count;
};

/** With `creates`, the file must not exist. The struct must not move. Close it after an error too. */
void evd_sql_open(struct evd_sql *sql, const char *path, bool creates);
void evd_sql_close(struct evd_sql *sql);

/** Records a result code if it is the first error. False if there has been any. */
bool evd_sql_check(struct evd_sql *sql, int code);

/** The statement for a string literal, reset and owned by the connection. NULL after an error. */
sqlite3_stmt *evd_sql_statement(struct evd_sql *sql, const char *literal);

/** These borrow the value until the statement has run. Parameters count from 1. */
void evd_sql_bind_number(struct evd_sql *sql, sqlite3_stmt *statement, int parameter, int64_t number);
void evd_sql_bind_text(struct evd_sql *sql, sqlite3_stmt *statement, int parameter, struct evd_text text);
void evd_sql_bind_bytes(struct evd_sql *sql, sqlite3_stmt *statement, int parameter, struct evd_text bytes);

/** True: there is a row. */
bool evd_sql_step(struct evd_sql *sql, sqlite3_stmt *statement);

/** Runs a literal whose parameters are numbers. Returns the first value of its first row, or 0. */
int64_t evd_sql_run(struct evd_sql *sql, const char *literal, const int64_t *numbers);

/** The 64 bits that stand for a facet or a digest. */
int64_t evd_sql_hash(evd_uuid digest);

/* checksum.c */

/** The name of a VFS that gives SQLITE_CORRUPT for a changed page. A new file must reserve the checksum's bytes. */
const char *evd_sql_checksum_vfs(void);

/* rows.c */

struct evd_sql_study {
    int64_t number; /* 0: there is no row */
    int64_t revision, text_hash, facet_hash;
};

struct evd_sql_study evd_sql_study_read(struct evd_sql *sql, evd_uuid id);
struct evd_feed_progress evd_sql_progress_read(struct evd_sql *sql);
void evd_sql_progress_write(struct evd_sql *sql, const struct evd_feed_progress *progress);
void evd_sql_changes_write(struct evd_sql *sql, const struct evd_index_changes *changes);

/* query.c */

/** Ends with the error SQLITE_INTERRUPT at the deadline, which is on the system's monotonic clock. */
void evd_sql_query(struct evd_sql *sql, const struct evd_index_query *query, int64_t deadline_ms,
                   struct evd_index_result *result);

#endif
