#include "index/database.h"

#include "evidenced/base/clock.h"
#include "evidenced/domain/search/words.h"

#include <assert.h>
#include <string.h>

/* A crash may lose the last commits, each together with its progress. */
static const char settings[] = "PRAGMA page_size = 4096; PRAGMA journal_mode = WAL;"
                               "PRAGMA synchronous = NORMAL; PRAGMA journal_size_limit = 0;"
                               "PRAGMA cache_size = -8192; PRAGMA temp_store = MEMORY;"
                               "PRAGMA secure_delete = OFF; PRAGMA cell_size_check = ON;";

#define WORDS_TABLE "fts5 (" EVD_SEARCH_COLUMN_NAMES ", content = '', columnsize = 0, tokenize = 'ascii')"

/*
 * After a change of a table or an index, change EVD_LISTING_RULES.
 *
 * `words` stores no text, and before SQLite 3.43 such a table cannot delete a row. A changed text is therefore added as
 * the study's next revision, with the rowid (revision << 32 | number), and matches of earlier revisions are ignored.
 */
static const char schema[] =
    "BEGIN;"
    "CREATE TABLE progress (bytes BLOB);"
    "CREATE TABLE study (number INTEGER PRIMARY KEY, id BLOB, presence INTEGER, revision INTEGER,"
    "  text_hash INTEGER, facet_hash INTEGER, title BLOB, author BLOB, year BLOB, added BLOB);"
    "CREATE UNIQUE INDEX by_id ON study (id);"
    "CREATE INDEX by_title ON study (presence, title, id);"
    "CREATE INDEX by_author ON study (presence, author, id);"
    "CREATE INDEX by_year ON study (presence, year, id);"
    "CREATE INDEX by_added ON study (presence, added, id);"
    "CREATE INDEX irregular ON study (presence, revision) WHERE presence <> 1 OR revision > 1;"
    "CREATE TABLE facet (facet INTEGER, number INTEGER, feed INTEGER, PRIMARY KEY (facet, number)) WITHOUT ROWID;"
    "CREATE INDEX facets_of_study ON facet (number, feed);"
    "CREATE TABLE alias (number INTEGER, alias INTEGER, PRIMARY KEY (number, alias)) WITHOUT ROWID;"
    "CREATE INDEX by_alias ON alias (alias);"
    "CREATE VIRTUAL TABLE words USING " WORDS_TABLE ";"
    "INSERT INTO words (words, rank) VALUES ('automerge', 8);"       /* batches are small: rewrite them less often */
    "INSERT INTO words (words, rank) VALUES ('hashsize', 16777216);" /* one segment for a batch */
    "COMMIT;";

/* The SQL function matched(number). */
static void is_matched(sqlite3_context *context, int count, sqlite3_value **arguments) {
    const struct evd_sql *sql = sqlite3_user_data(context);
    assert(count == 1 && sql->matches != NULL);
    uint64_t number = (uint64_t)sqlite3_value_int64(arguments[0]);
    sqlite3_result_int64(context, number < sql->matches->count && sql->matches->by_number[number] != 0);
}

bool evd_sql_check(struct evd_sql *sql, int code) {
    if (sql->error == SQLITE_OK && code != SQLITE_ROW && code != SQLITE_DONE) sql->error = code;
    return sql->error == SQLITE_OK;
}

/* Our own statements are valid, so a generic error means that the schema is not ours. */
static int as_damage(int code) {
    return code == SQLITE_ERROR ? SQLITE_CORRUPT : code;
}

void evd_sql_open(struct evd_sql *sql, const char *path, bool creates) {
    int flags = SQLITE_OPEN_READWRITE | SQLITE_OPEN_NOMUTEX | (creates ? SQLITE_OPEN_CREATE : 0);
    assert(sql->connection == NULL);
    int code = sqlite3_open_v2(path, &sql->connection, flags, evd_sql_vfs());
    if (code == SQLITE_OK && creates)
        code =
            sqlite3_file_control(sql->connection, "main", SQLITE_FCNTL_RESERVE_BYTES, &(int){EVD_SQL_CHECKSUM_BYTES});
    if (code == SQLITE_OK) code = sqlite3_exec(sql->connection, settings, NULL, NULL, NULL);
    if (code == SQLITE_OK && creates) code = sqlite3_exec(sql->connection, schema, NULL, NULL, NULL);
    if (code == SQLITE_OK)
        code = sqlite3_create_function(sql->connection, "matched", 1, SQLITE_UTF8, sql, is_matched, NULL, NULL);
    sql->error = as_damage(code);
}

void evd_sql_use_for_matching(struct evd_sql *sql) {
    static const char setup[] = "PRAGMA cache_size = -2048; CREATE VIRTUAL TABLE temp.recent USING " WORDS_TABLE;
    if (sql->error != SQLITE_OK) return;
    /* It may be closed outside a turn, when the log at its path belongs to a new file. */
    evd_sql_check(sql, sqlite3_db_config(sql->connection, SQLITE_DBCONFIG_NO_CKPT_ON_CLOSE, 1, NULL));
    evd_sql_check(sql, as_damage(sqlite3_exec(sql->connection, setup, NULL, NULL, NULL)));
}

static int is_late(void *self) {
    const struct evd_sql *sql = self;
    return evd_clock_monotonic_ms(evd_clock_system()) >= sql->deadline_ms;
}

void evd_sql_set_deadline(struct evd_sql *sql, int64_t deadline_ms) {
    enum { STEPS_PER_CLOCK_CHECK = 10000 };
    sql->deadline_ms = deadline_ms;
    sqlite3_progress_handler(sql->connection, STEPS_PER_CLOCK_CHECK, deadline_ms == 0 ? NULL : is_late, sql);
}

void evd_sql_close(struct evd_sql *sql) {
    for (size_t i = 0; i < EVD_SQL_STATEMENTS; i++)
        (void)sqlite3_finalize(sql->prepared[i].statement);
    (void)sqlite3_close(sql->connection);
    *sql = (struct evd_sql){0};
}

sqlite3_stmt *evd_sql_statement(struct evd_sql *sql, const char *literal) {
    if (sql->error != SQLITE_OK) return NULL;
    size_t at = 0;
    while (sql->prepared[at].statement != NULL && sql->prepared[at].text != literal) {
        at++;
        assert(at < EVD_SQL_STATEMENTS);
    }
    sqlite3_stmt **statement = &sql->prepared[at].statement;
    sql->prepared[at].text = literal;
    if (*statement == NULL)
        evd_sql_check(sql, as_damage(sqlite3_prepare_v2(sql->connection, literal, -1, statement, NULL)));
    (void)sqlite3_reset(*statement);
    return *statement;
}

void evd_sql_bind_number(struct evd_sql *sql, sqlite3_stmt *statement, int parameter, int64_t number) {
    if (sql->error == SQLITE_OK) sql->error = sqlite3_bind_int64(statement, parameter, number);
}

void evd_sql_bind_text(struct evd_sql *sql, sqlite3_stmt *statement, int parameter, struct evd_text text) {
    if (sql->error == SQLITE_OK)
        sql->error = sqlite3_bind_text(statement, parameter, text.bytes, (int)text.size_bytes, SQLITE_STATIC);
}

void evd_sql_bind_bytes(struct evd_sql *sql, sqlite3_stmt *statement, int parameter, struct evd_text bytes) {
    if (sql->error == SQLITE_OK)
        sql->error = sqlite3_bind_blob(statement, parameter, bytes.bytes, (int)bytes.size_bytes, SQLITE_STATIC);
}

bool evd_sql_step(struct evd_sql *sql, sqlite3_stmt *statement) {
    if (sql->error != SQLITE_OK) return false;
    int code = sqlite3_step(statement);
    return evd_sql_check(sql, code) && code == SQLITE_ROW;
}

int64_t evd_sql_run(struct evd_sql *sql, const char *literal, const int64_t *numbers) {
    sqlite3_stmt *statement = evd_sql_statement(sql, literal);
    for (int i = 0; numbers != NULL && i < sqlite3_bind_parameter_count(statement); i++)
        evd_sql_bind_number(sql, statement, i + 1, numbers[i]);
    int64_t value = evd_sql_step(sql, statement) ? sqlite3_column_int64(statement, 0) : 0;
    (void)sqlite3_reset(statement);
    return value;
}

void evd_sql_execute(struct evd_sql *sql, const char *statements) {
    if (sql->error == SQLITE_OK) evd_sql_check(sql, sqlite3_exec(sql->connection, statements, NULL, NULL, NULL));
}

int64_t evd_sql_hash(evd_uuid digest) {
    uint64_t halves[2];
    memcpy(halves, digest.bytes, sizeof halves);
    return (int64_t)(halves[0] ^ halves[1]);
}
