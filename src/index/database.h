/*
 * One connection to a study index, used by one thread at a time.
 *
 * Errors are sticky: after the first, statements do nothing and return no rows until `error` is cleared.
 */
#ifndef EVIDENCED_SRC_INDEX_DATABASE_H
#define EVIDENCED_SRC_INDEX_DATABASE_H

#include "evidenced/index/study_index.h"

#include <sqlite3.h>

enum { EVD_SQL_STATEMENTS = 32, EVD_SQL_REVISION_SHIFT = 32, EVD_SQL_PAGE_BYTES = 4096, EVD_SQL_CHECKSUM_BYTES = 8 };
enum { EVD_SQL_PACED_BYTES = 512 << 10 };

/* The values of the column `presence`. */
enum evd_sql_presence { EVD_SQL_UNLISTED, EVD_SQL_PRESENT, EVD_SQL_REMOVED };

/* The studies that a query's text matches. Starts zeroed. */
struct evd_sql_matches {
    uint32_t *by_number; /* not 0: it matches */
    size_t count;
    bool *by_change; /* for the query's own changes, whose studies may have no number yet */
    int64_t total;   /* of by_number */
};

struct evd_sql {
    sqlite3 *connection; /* NULL: closed */
    int error;           /* an SQLite result code */
    struct {
        const char *text;
        sqlite3_stmt *statement;
    } prepared[EVD_SQL_STATEMENTS];
    const struct evd_sql_matches *matches; /* during a query */
    int64_t deadline_ms;
};

/** With `creates`, the file must not exist. The struct must not move. Close it after an error too. */
void evd_sql_open(struct evd_sql *sql, const char *path, bool creates);
void evd_sql_close(struct evd_sql *sql);

/** Prepares a new connection for evd_sql_match. */
void evd_sql_use_for_matching(struct evd_sql *sql);

/** Statements end with SQLITE_INTERRUPT at this time of the system's monotonic clock. 0: never. */
void evd_sql_set_deadline(struct evd_sql *sql, int64_t deadline_ms);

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

/** Runs statements without keeping them prepared. A pragma needs this: it takes effect when it is prepared. */
void evd_sql_execute(struct evd_sql *sql, const char *statements);

/** The 64 bits that stand for a facet or a digest. */
int64_t evd_sql_hash(evd_uuid digest);

/* checksum.c */

/** The name of a VFS that gives SQLITE_CORRUPT for a changed page. A new file must reserve the checksum's bytes. */
const char *evd_sql_vfs(void);

/** While this is on, a file that the calling thread writes is synced after every EVD_SQL_PACED_BYTES. */
void evd_sql_pace_writes(bool is_paced);

/* rows.c */

struct evd_sql_study {
    int64_t number; /* 0: there is no row */
    int64_t revision, text_hash, facet_hash;
};

struct evd_sql_study evd_sql_study_read(struct evd_sql *sql, evd_uuid id);
struct evd_feed_progress evd_sql_progress_read(struct evd_sql *sql);
void evd_sql_progress_write(struct evd_sql *sql, const struct evd_feed_progress *progress);

/** Without `has_words`, changed texts are not searchable, and the caller must roll back. */
void evd_sql_changes_write(struct evd_sql *sql, const struct evd_index_changes *changes, bool has_words);

/** The value of the column `text_hash`. */
int64_t evd_sql_text_hash(const struct evd_study *study, struct evd_arena *scratch);

/** Runs an insert that ends with EVD_SQL_WORDS_ROW. */
void evd_sql_words_write(struct evd_sql *sql, const char *literal, int64_t rowid, const struct evd_study *study,
                         struct evd_arena *scratch);
#define EVD_SQL_WORDS_ROW "(rowid, " EVD_SEARCH_COLUMN_NAMES ") VALUES (?, " EVD_SEARCH_COLUMN_VALUES ")"

/* match.c */

/** Takes the snapshot that evd_sql_match reads and ends. */
void evd_sql_match_begin(struct evd_sql *sql, struct evd_sql_matches *matches);

/** Matches an FTS5 expression against the snapshot and the changes. Writes nothing to the file. */
void evd_sql_match(struct evd_sql *sql, const struct evd_index_changes *changes, struct evd_text expression,
                   int64_t deadline_ms, struct evd_sql_matches *matches);

/** Completes by_number, on the connection that has written the changes. The studies in `also` count as matches. */
void evd_sql_matches_resolve(struct evd_sql *sql, const struct evd_index_changes *changes, struct evd_uuids also,
                             struct evd_sql_matches *matches);
void evd_sql_matches_done(struct evd_sql_matches *matches);

/* query.c */

/** `matches` must be resolved if the query has a text. */
void evd_sql_query(struct evd_sql *sql, const struct evd_index_query *query, const struct evd_sql_matches *matches,
                   int64_t deadline_ms, struct evd_index_result *result);

#endif
