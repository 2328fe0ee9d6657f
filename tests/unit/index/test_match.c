/* What others can do with a project's index while one query matches its text. */
#include "../../support/test.h"
#include "index/database.h"

#include <stdlib.h>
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

static uint64_t size_on_disk(void) {
    (void)evd_study_index_list(project.index, 0, NULL);
    return evd_study_index_metrics(project.index).size_bytes;
}

/* With `count` new studies that only the query brings. */
static void expect_no_write(size_t count) {
    struct evd_study *studies = calloc(count, sizeof *studies);
    struct evd_index_changes changes = {
        .base = progress, .items = calloc(count, sizeof *changes.items), .count = count};
    struct evd_index_hit hit;
    struct evd_index_result result = {.hits = &hit};
    const struct evd_index_query query = {.counts = true, .limit = 1};
    ck_assert(studies != NULL && changes.items != NULL);
    for (size_t i = 0; i < count; i++) {
        studies[i].base.id = evd_uuid_derive("study", &(struct evd_text){(const char *)&i, sizeof i}, 1);
        studies[i].title = EVD_TEXT("Zinc and iron for the common cold in children of school age: a randomised trial");
        changes.items[i] =
            (struct evd_index_change){.feed = EVD_FEED_STUDIES, .id = studies[i].base.id, .study = &studies[i]};
    }
    uint64_t before = size_on_disk();
    ck_assert_int_eq(evd_study_index_find(project, &changes, &query, &result), EVD_INDEXED_OK);
    ck_assert_int_eq(result.total, 2 + (int64_t)count);
    ck_assert_uint_eq(size_on_disk(), before);
    free(changes.items);
    free(studies);
}

START_TEST(a_query_writes_nothing_to_the_disk) {
    enum { MORE_THAN_THE_CACHE = 30000 };
    begin(NULL);
    expect_no_write(MORE_THAN_THE_CACHE); /* inside the transaction of the updates */
    ck_assert_int_eq(evd_study_index_commit(project), EVD_INDEXED_OK);
    expect_no_write(1);
    expect_no_write(MORE_THAN_THE_CACHE);
    expect(NULL, EVD_INDEXED_OK, 2);
    evd_study_index_close(project.index);
}
END_TEST

EVD_TEST_MAIN("index: matching", a_query_writes_nothing_to_the_disk, a_match_blocks_no_list_search_or_update,
              a_match_does_not_apply_to_a_rebuilt_file)
