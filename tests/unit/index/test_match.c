/* What others can do with a project's index while one query matches its text. */
#include "../../support/test.h"
#include "index/database.h"

#include <string.h>

static const struct evd_feed_progress progress = {.generation = {{1}}};
static struct evd_index_access project;
static void (*during_match)(void);

static int trace(unsigned event, void *self, void *statement, void *text) {
    (void)event, (void)self, (void)statement;
    void (*run)(void) = during_match;
    if (run == NULL || strstr(text, "words MATCH") == NULL) return 0;
    during_match = NULL;
    run();
    return 0;
}

static int trace_connection(sqlite3 *connection, char **ret_error, const sqlite3_api_routines *api) {
    (void)ret_error, (void)api;
    return sqlite3_trace_v2(connection, SQLITE_TRACE_STMT, trace, NULL);
}

/* A zeroed base starts a new file. */
static void store(struct evd_feed_progress base, uint8_t id, const char *title) {
    const struct evd_study study = {.base.id = {{id}}, .title = evd_text_from(title)};
    struct evd_index_change change = {.feed = EVD_FEED_STUDIES, .id = study.base.id, .study = &study};
    const struct evd_index_changes changes = {.base = base, .items = &change, .count = 1};
    ck_assert_int_eq(evd_study_index_update(project, &changes, &progress), EVD_INDEXED_OK);
}

static void expect(const char *text, enum evd_index_status status, int64_t total) {
    struct evd_index_hit hit;
    struct evd_index_result result = {.hits = &hit};
    struct evd_index_query query = {.counts = true, .limit = 1};
    if (text != NULL) query.match = evd_text_from(text);
    ck_assert_int_eq(evd_study_index_find(project, &(struct evd_index_changes){.base = progress}, &query, &result),
                     status);
    ck_assert_int_eq(result.total, total);
}

static void begin(void (*meanwhile)(void)) {
    ck_assert_int_eq(sqlite3_auto_extension((void (*)(void))trace_connection), SQLITE_OK);
    project = (struct evd_index_access){
        .index = evd_study_index_open(evd_test_directory(), 0), .project = {{2}}, .timeout_ms = 10000};
    store((struct evd_feed_progress){0}, 1, "zinc");
    store(progress, 2, "iron");
    during_match = meanwhile;
}

static void list_search_and_update(void) {
    expect(NULL, EVD_INDEXED_OK, 2);
    store(progress, 1, "zinc and iron");
    store(progress, 3, "zinc");
    expect("iron", EVD_INDEXED_OK, 2);
}

START_TEST(a_match_blocks_no_list_search_or_update) {
    begin(list_search_and_update);
    expect("zinc", EVD_INDEXED_OK, 1);
    expect("zinc", EVD_INDEXED_OK, 2);
    evd_study_index_close(project.index);
}
END_TEST

static void rebuild_in_another_order(void) {
    store((struct evd_feed_progress){0}, 2, "iron");
    store(progress, 1, "zinc");
}

START_TEST(a_match_does_not_apply_to_a_rebuilt_file) {
    begin(rebuild_in_another_order);
    expect("zinc", EVD_INDEXED_OUTDATED, 0);
    expect("zinc", EVD_INDEXED_OK, 1);
    evd_study_index_close(project.index);
}
END_TEST

EVD_TEST_MAIN("index: matching", a_match_blocks_no_list_search_or_update, a_match_does_not_apply_to_a_rebuilt_file)
