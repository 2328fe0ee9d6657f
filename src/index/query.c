/*
 * Runs a query on a study index.
 *
 * The text is matched once, into an array that SQL reads as matched(number). If the text or a facet selects few
 * studies, those are looked up and sorted. Otherwise the page comes from a walk along the index of the sort key.
 * Only numbers and fixed names are printed into statements; the user's text is bound.
 */
#include "evidenced/base/clock.h"
#include "index/database.h"

#include <assert.h>
#include <stdlib.h>
#include <string.h>

enum { FEW = 1000, STEPS_PER_CLOCK_CHECK = 10000, MOST_STUDIES = 1 << 26 };
enum { ENTRIES_PER_LOOKUP = 10 }; /* a walk passes this many in the time that it takes to look up and sort one match */

struct plan {
    struct evd_sql *sql;
    const struct evd_index_query *query;
    bool has_text, has_few_matches;
    int64_t matches;                        /* studies of which any revision matches */
    const struct evd_facet_condition *rare; /* NULL: none is */
};

static void add_match(struct plan *plan, uint32_t number, uint32_t revision) {
    struct evd_sql *sql = plan->sql;
    if (!evd_sql_check(sql, number < sql->matched_count ? SQLITE_OK : SQLITE_CORRUPT)) return;
    if (revision <= sql->matched[number]) return;
    plan->matches += sql->matched[number] == 0;
    sql->matched[number] = revision;
}

/* A walk passes about studies / matches entries for each row of the page. Filters could make it pass them all. */
static bool has_few_matches(const struct plan *plan, int64_t studies) {
    if (plan->matches >= FEW) return false;
    return plan->query->condition_count > 0 ||
           plan->matches * plan->matches * ENTRIES_PER_LOOKUP < studies * (int64_t)plan->query->limit;
}

static void match_text(struct plan *plan) {
    struct evd_sql *sql = plan->sql;
    uint64_t last = (uint64_t)evd_sql_run(sql, "SELECT max(number) FROM study", NULL);
    if (!evd_sql_check(sql, last < MOST_STUDIES ? SQLITE_OK : SQLITE_CORRUPT)) return;
    sql->matched = calloc(last + 1, sizeof *sql->matched);
    if (sql->matched == NULL) abort();
    sql->matched_count = last + 1;
    sqlite3_stmt *select = evd_sql_statement(sql, "SELECT rowid FROM words WHERE words MATCH ?");
    evd_sql_bind_text(sql, select, 1, plan->query->match);
    while (plan->query->match.size_bytes > 0 && evd_sql_step(sql, select)) {
        uint64_t rowid = (uint64_t)sqlite3_column_int64(select, 0);
        add_match(plan, (uint32_t)rowid, (uint32_t)(rowid >> EVD_SQL_REVISION_SHIFT));
    }
    (void)sqlite3_reset(select);
    for (size_t i = 0; i < plan->query->also.count; i++) {
        struct evd_sql_study row = evd_sql_study_read(sql, plan->query->also.items[i]);
        add_match(plan, (uint32_t)row.number, (uint32_t)row.revision);
    }
    plan->has_few_matches = has_few_matches(plan, (int64_t)last);
}

static const struct evd_facet_condition *find_rare(const struct plan *plan) {
    for (size_t i = 0; i < plan->query->condition_count; i++) {
        const struct evd_facet_condition *condition = &plan->query->conditions[i];
        const int64_t numbers[] = {evd_sql_hash(condition->facet), evd_sql_hash(condition->alternative), FEW};
        if (!condition->is_negated &&
            evd_sql_run(plan->sql, "SELECT count(*) FROM (SELECT 1 FROM facet WHERE facet IN (?, ?) LIMIT ?)",
                        numbers) < FEW)
            return condition;
    }
    return NULL;
}

static void add_facets(sqlite3_str *out, const char *before, const struct evd_facet_condition *condition) {
    sqlite3_str_appendf(out, "%s f.facet IN (%lld", before, (long long)evd_sql_hash(condition->facet));
    if (!evd_uuid_is_nil(condition->alternative))
        sqlite3_str_appendf(out, ", %lld", (long long)evd_sql_hash(condition->alternative));
    sqlite3_str_appendall(out, ")");
}

static void add_candidates(sqlite3_str *out, const struct plan *plan) {
    sqlite3_str_appendall(out, " AND s.number IN (");
    if (plan->has_few_matches) {
        sqlite3_str_appendall(out, "0");
        for (size_t number = 0; number < plan->sql->matched_count; number++)
            if (plan->sql->matched[number] != 0) sqlite3_str_appendf(out, ",%d", (int)number);
    } else {
        add_facets(out, "SELECT number FROM facet f WHERE", plan->rare);
        add_facets(out, " UNION ALL SELECT a.number FROM facet f CROSS JOIN alias a WHERE a.alias = f.number AND",
                   plan->rare);
    }
    sqlite3_str_appendall(out, ")");
}

/* FROM and WHERE. `order` names the index to walk; NULL: any order will do. */
static void add_selection(sqlite3_str *out, const struct plan *plan, const char *order) {
    bool has_candidates = plan->has_few_matches || plan->rare != NULL;
    if (has_candidates || order == NULL)
        sqlite3_str_appendall(out, " FROM study s NOT INDEXED");
    else
        sqlite3_str_appendf(out, " FROM study s INDEXED BY by_%s", order);
    sqlite3_str_appendf(out, " WHERE presence = %d", plan->query->is_removed ? EVD_SQL_REMOVED : EVD_SQL_PRESENT);
    if (has_candidates) add_candidates(out, plan);
    if (plan->has_text) sqlite3_str_appendall(out, " AND matched(s.number) = revision");
    for (size_t i = 0; i < plan->query->condition_count; i++) {
        const struct evd_facet_condition *condition = &plan->query->conditions[i];
        sqlite3_str_appendall(out, condition->is_negated ? " AND NOT" : " AND");
        add_facets(out, " (EXISTS (SELECT 1 FROM facet f WHERE f.number = s.number AND", condition);
        add_facets(out,
                   ") OR EXISTS (SELECT 1 FROM alias a CROSS JOIN facet f"
                   " WHERE a.number = s.number AND f.number = a.alias AND",
                   condition);
        sqlite3_str_appendall(out, "))");
    }
}

/* Takes `text`. The caller finalises the result. */
static sqlite3_stmt *prepare(struct evd_sql *sql, sqlite3_str *text) {
    sqlite3_stmt *statement = NULL;
    if (evd_sql_check(sql, sqlite3_str_errcode(text)))
        evd_sql_check(sql, sqlite3_prepare_v2(sql->connection, sqlite3_str_value(text), -1, &statement, NULL));
    sqlite3_free(sqlite3_str_finish(text));
    return statement;
}

/* Nearly every study is present and in its first revision, so it is cheaper to subtract the others. */
static int64_t count_unfiltered(const struct plan *plan) {
    if (!plan->has_text)
        return evd_sql_run(
            plan->sql, "SELECT (SELECT max(number) FROM study) - count(*) FROM study WHERE presence IN (0, 2)", NULL);
    return plan->matches - evd_sql_run(plan->sql,
                                       "SELECT count(*) FROM study INDEXED BY irregular"
                                       " WHERE (presence <> 1 OR revision > 1) AND matched(number) > 0"
                                       " AND NOT (presence = 1 AND matched(number) = revision)",
                                       NULL);
}

static int64_t count(const struct plan *plan) {
    if (plan->query->condition_count == 0 && !plan->query->is_removed) return count_unfiltered(plan);
    sqlite3_str *text = sqlite3_str_new(plan->sql->connection);
    sqlite3_str_appendall(text, "SELECT count(*)");
    add_selection(text, plan, NULL);
    sqlite3_stmt *select = prepare(plan->sql, text);
    int64_t total = evd_sql_step(plan->sql, select) ? sqlite3_column_int64(select, 0) : 0;
    (void)sqlite3_finalize(select);
    return total;
}

static void read_hit(struct evd_sql *sql, sqlite3_stmt *select, struct evd_index_hit *hit) {
    const void *id = sqlite3_column_blob(select, 0), *key = sqlite3_column_blob(select, 1);
    hit->key_bytes = (size_t)sqlite3_column_bytes(select, 1);
    if (id == NULL || key == NULL || sqlite3_column_bytes(select, 0) != sizeof hit->id ||
        hit->key_bytes > sizeof hit->key) {
        evd_sql_check(sql, SQLITE_CORRUPT);
        return;
    }
    memcpy(&hit->id, id, sizeof hit->id);
    memcpy(hit->key, key, hit->key_bytes);
}

static void read_page(const struct plan *plan, struct evd_index_result *result) {
    static const char *const columns[] = {[EVD_SORT_TITLE] = "title",
                                          [EVD_SORT_AUTHOR] = "author",
                                          [EVD_SORT_YEAR] = "year",
                                          [EVD_SORT_ADDED] = "added",
                                          [EVD_SORT_ID] = "id"};
    const struct evd_index_query *query = plan->query;
    const char *column = columns[query->sort], *direction = query->descending ? "DESC" : "ASC";
    const char *comparison = query->descending ? "<" : ">";
    sqlite3_str *text = sqlite3_str_new(plan->sql->connection);
    sqlite3_str_appendf(text, "SELECT id, %s", column);
    add_selection(text, plan, column);
    if (!evd_uuid_is_nil(query->after.id) && query->sort == EVD_SORT_ID)
        sqlite3_str_appendf(text, " AND id %s ?2", comparison);
    else if (!evd_uuid_is_nil(query->after.id))
        sqlite3_str_appendf(text, " AND (%s, id) %s (?1, ?2)", column, comparison);
    sqlite3_str_appendf(text, " ORDER BY %s %s, id %s LIMIT ?3", column, direction, direction);
    sqlite3_stmt *select = prepare(plan->sql, text);
    evd_sql_bind_bytes(plan->sql, select, 1, (struct evd_text){query->after.key, query->after.key_bytes});
    evd_sql_bind_bytes(plan->sql, select, 2, evd_uuid_part(&query->after.id));
    evd_sql_bind_number(plan->sql, select, 3, (int64_t)query->limit);
    for (result->count = 0; evd_sql_step(plan->sql, select); result->count++) {
        assert(result->count < query->limit);
        read_hit(plan->sql, select, &result->hits[result->count]);
    }
    (void)sqlite3_finalize(select);
}

static int is_late(void *deadline_ms) {
    return evd_clock_monotonic_ms(evd_clock_system()) >= *(const int64_t *)deadline_ms;
}

void evd_sql_query(struct evd_sql *sql, const struct evd_index_query *query, int64_t deadline_ms,
                   struct evd_index_result *result) {
    assert(query->condition_count <= EVD_INDEX_CONDITIONS && sql->matched == NULL);
    if (sql->error != SQLITE_OK) return;
    struct plan plan = {.sql = sql, .query = query, .has_text = query->match.bytes != NULL};
    sqlite3_progress_handler(sql->connection, STEPS_PER_CLOCK_CHECK, is_late, &deadline_ms);
    if (plan.has_text) match_text(&plan);
    if (!plan.has_few_matches) plan.rare = find_rare(&plan);
    read_page(&plan, result);
    bool is_whole = evd_uuid_is_nil(query->after.id) && result->count < query->limit;
    if (query->counts) result->total = is_whole ? (int64_t)result->count : count(&plan);
    sqlite3_progress_handler(sql->connection, 0, NULL, NULL);
    free(sql->matched);
    sql->matched = NULL;
    sql->matched_count = 0;
}
