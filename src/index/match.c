/*
 * Matches a query's text. That can take seconds, so it reads a snapshot on a connection of its own. Texts that the
 * snapshot lacks go into a temporary table of that connection. A committed study keeps its number, so the result also
 * applies to later states of the same file.
 */
#include "evidenced/base/arena.h"
#include "evidenced/domain/search/words.h"
#include "index/database.h"

#include <assert.h>
#include <stdlib.h>
#include <string.h>

enum { MOST_STUDIES = 1 << 26 };

static void cover_all_studies(struct evd_sql *sql, struct evd_sql_matches *matches) {
    uint64_t last = (uint64_t)evd_sql_run(sql, "SELECT max(number) FROM study", NULL);
    if (!evd_sql_check(sql, last < MOST_STUDIES ? SQLITE_OK : SQLITE_CORRUPT) || last < matches->count) return;
    uint32_t *grown = reallocarray(matches->by_number, last + 1, sizeof *grown);
    if (grown == NULL) abort();
    memset(grown + matches->count, 0, (last + 1 - matches->count) * sizeof *grown);
    matches->by_number = grown;
    matches->count = last + 1;
}

static uint32_t get(const struct evd_sql_matches *matches, int64_t number) {
    return (uint64_t)number < matches->count ? matches->by_number[number] : 0;
}

static void set(struct evd_sql *sql, struct evd_sql_matches *matches, int64_t number, uint32_t value) {
    if (number == 0) return;
    if ((uint64_t)number >= matches->count) {
        evd_sql_check(sql, SQLITE_CORRUPT);
        return;
    }
    matches->total += (value != 0) - (matches->by_number[number] != 0);
    matches->by_number[number] = value;
}

void evd_sql_match_begin(struct evd_sql *sql, struct evd_sql_matches *matches) {
    assert(matches->count == 0);
    evd_sql_run(sql, "BEGIN", NULL);
    cover_all_studies(sql, matches);
}

/* Notes the newest revision of each study that matches, and then drops those that have a later one. */
static void match_stored(struct evd_sql *sql, struct evd_text expression, struct evd_sql_matches *matches) {
    sqlite3_stmt *select = evd_sql_statement(sql, "SELECT rowid FROM words WHERE words MATCH ? ORDER BY rowid");
    evd_sql_bind_text(sql, select, 1, expression);
    while (evd_sql_step(sql, select)) {
        uint64_t rowid = (uint64_t)sqlite3_column_int64(select, 0);
        set(sql, matches, (uint32_t)rowid, (uint32_t)(rowid >> EVD_SQL_REVISION_SHIFT));
    }
    select = evd_sql_statement(sql, "SELECT number, revision FROM study INDEXED BY irregular"
                                    " WHERE presence IN (0, 1, 2) AND revision > 1");
    while (evd_sql_step(sql, select)) {
        int64_t number = sqlite3_column_int64(select, 0);
        if (get(matches, number) != sqlite3_column_int64(select, 1)) set(sql, matches, number, 0);
    }
}

static void match_changes(struct evd_sql *sql, const struct evd_index_changes *changes, struct evd_text expression,
                          struct evd_sql_matches *matches) {
    struct evd_arena scratch;
    matches->by_change = calloc(changes->count, sizeof *matches->by_change);
    if (matches->by_change == NULL) abort();
    evd_arena_init(&scratch, EVD_LIMIT_CALL_ARENA_BYTES);
    for (size_t i = 0; i < changes->count; i++) {
        const struct evd_study *study = changes->items[i].study;
        if (study == NULL) continue;
        const struct evd_sql_study stored = evd_sql_study_read(sql, study->base.id);
        if (stored.text_hash == evd_sql_text_hash(study, &scratch))
            matches->by_change[i] = get(matches, stored.number) != 0;
        else
            evd_sql_words_write(sql, "INSERT INTO recent " EVD_SQL_WORDS_ROW, (int64_t)i, study, &scratch);
        evd_arena_reset(&scratch);
    }
    evd_arena_done(&scratch);
    sqlite3_stmt *select = evd_sql_statement(sql, "SELECT rowid FROM recent WHERE recent MATCH ?");
    evd_sql_bind_text(sql, select, 1, expression);
    while (evd_sql_step(sql, select)) {
        size_t at = (size_t)sqlite3_column_int64(select, 0);
        assert(at < changes->count);
        matches->by_change[at] = true;
    }
}

void evd_sql_match(struct evd_sql *sql, const struct evd_index_changes *changes, struct evd_text expression,
                   int64_t deadline_ms, struct evd_sql_matches *matches) {
    assert(expression.size_bytes > 0 && matches->by_change == NULL);
    if (sql->error != SQLITE_OK) return;
    evd_sql_set_deadline(sql, deadline_ms);
    match_stored(sql, expression, matches);
    if (changes->count > 0) match_changes(sql, changes, expression, matches);
    evd_sql_set_deadline(sql, 0);
    evd_sql_run(sql, "ROLLBACK", NULL);
}

void evd_sql_matches_resolve(struct evd_sql *sql, const struct evd_index_changes *changes, struct evd_uuids also,
                             struct evd_sql_matches *matches) {
    cover_all_studies(sql, matches);
    for (size_t i = 0; matches->by_change != NULL && i < changes->count; i++)
        if (changes->items[i].study != NULL)
            set(sql, matches, evd_sql_study_read(sql, changes->items[i].id).number, matches->by_change[i]);
    for (size_t i = 0; i < also.count; i++)
        set(sql, matches, evd_sql_study_read(sql, also.items[i]).number, 1);
}

void evd_sql_matches_done(struct evd_sql_matches *matches) {
    free(matches->by_number);
    free(matches->by_change);
}
