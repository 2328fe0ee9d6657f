/*
 * Runs a query on a study index.
 *
 * The text was matched before (match.c); SQL reads that as matched(number). If the text or a facet selects few
 * studies, those are looked up and sorted. Otherwise the page comes from a walk along the index of the sort key.
 * Only numbers and fixed names are printed into statements; the user's text is bound.
 */
#include "index/database.h"

#include <assert.h>
#include <string.h>

enum { FEW = 1000 };
enum { ENTRIES_PER_LOOKUP = 10 }; /* a walk passes this many in the time that it takes to look up and sort one match */

struct plan {
    struct evd_sql *sql;
    const struct evd_index_query *query;
    bool has_text, has_few_matches;
    const struct evd_facet_condition *rare; /* NULL: none is */
};

/* A walk passes about studies / matches entries for each row of the page. Filters could make it pass them all. */
static bool has_few_matches(const struct evd_index_query *query, const struct evd_sql_matches *matches) {
    if (matches->total >= FEW) return false;
    return query->condition_count > 0 ||
           matches->total * matches->total * ENTRIES_PER_LOOKUP < (int64_t)(matches->count * query->limit);
}

static int64_t count_up_to_few(const struct plan *plan, evd_uuid facet) {
    return evd_sql_run(plan->sql, "SELECT count(*) FROM (SELECT 1 FROM facet WHERE facet = ? LIMIT ?)",
                       (const int64_t[]){evd_sql_hash(facet), FEW});
}

static const struct evd_facet_condition *find_rare(const struct plan *plan) {
    for (size_t i = 0; i < plan->query->condition_count; i++) {
        const struct evd_facet_condition *condition = &plan->query->conditions[i];
        if (condition->is_negated) continue;
        int64_t studies = count_up_to_few(plan, condition->facet);
        for (size_t at = 0; at < condition->alternatives.count && studies < FEW; at++)
            studies += count_up_to_few(plan, condition->alternatives.items[at]);
        if (studies < FEW) return condition;
    }
    return NULL;
}

static void add_facets(sqlite3_str *out, const char *before, const struct evd_facet_condition *condition) {
    sqlite3_str_appendf(out, "%s f.facet IN (%lld", before, (long long)evd_sql_hash(condition->facet));
    for (size_t i = 0; i < condition->alternatives.count; i++)
        sqlite3_str_appendf(out, ", %lld", (long long)evd_sql_hash(condition->alternatives.items[i]));
    sqlite3_str_appendall(out, ")");
}

static void add_candidates(sqlite3_str *out, const struct plan *plan) {
    sqlite3_str_appendall(out, " AND s.number IN (");
    if (plan->has_few_matches) {
        sqlite3_str_appendall(out, "0");
        for (size_t number = 0; number < plan->sql->matches->count; number++)
            if (plan->sql->matches->by_number[number] != 0) sqlite3_str_appendf(out, ",%d", (int)number);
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
    if (plan->has_text) sqlite3_str_appendall(out, " AND matched(s.number)");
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

/* Nearly every study is present, so it is cheaper to subtract the others. */
static int64_t count_unfiltered(const struct plan *plan) {
    if (!plan->has_text)
        return evd_sql_run(
            plan->sql, "SELECT (SELECT max(number) FROM study) - count(*) FROM study WHERE presence IN (0, 2)", NULL);
    return plan->sql->matches->total -
           evd_sql_run(plan->sql, "SELECT count(*) FROM study WHERE presence IN (0, 2) AND matched(number)", NULL);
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

void evd_sql_query(struct evd_sql *sql, const struct evd_index_query *query, const struct evd_sql_matches *matches,
                   int64_t deadline_ms, struct evd_index_result *result) {
    assert(query->condition_count <= EVD_INDEX_CONDITIONS && sql->matches == NULL);
    if (sql->error != SQLITE_OK) return;
    struct plan plan = {.sql = sql, .query = query, .has_text = query->match.bytes != NULL};
    sql->matches = matches;
    evd_sql_set_deadline(sql, deadline_ms);
    plan.has_few_matches = plan.has_text && has_few_matches(query, matches);
    if (!plan.has_few_matches) plan.rare = find_rare(&plan);
    read_page(&plan, result);
    bool is_whole = evd_uuid_is_nil(query->after.id) && result->count < query->limit;
    if (query->counts) result->total = is_whole ? (int64_t)result->count : count(&plan);
    evd_sql_set_deadline(sql, 0);
    sql->matches = NULL;
}
