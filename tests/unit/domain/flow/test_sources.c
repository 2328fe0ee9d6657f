#include "../../../support/test.h"

#include "evidenced/base/array.h"
#include "evidenced/domain/flow/repeated_files.h"
#include "evidenced/domain/flow/sources.h"

static struct evd_operation undo_of(uint8_t id, enum evd_operation_status status, int64_t from_ms, int64_t to_ms) {
    return (struct evd_operation){
        .base.id = {{id}}, .status = evd_name_of(status), .requested_at = from_ms, .finished_at = to_ms};
}

static struct evd_source_import source_at(const struct evd_operation *undo, int64_t end_ms) {
    const struct evd_operation import = {.source = EVD_TEXT(" Embase "), .undone_by = undo->base.id};
    return evd_source_import_of(&import, NULL, evd_undo_state_at(&import, &undo, 1, end_ms));
}

START_TEST(an_import_is_a_search_until_its_undo_begins) {
    struct evd_operation undo = undo_of(1, EVD_OPERATION_SUCCEEDED, 20, 30);
    const struct evd_source_import before = source_at(&undo, 19), during = source_at(&undo, 20),
                                   after = source_at(&undo, 30);
    ck_assert(before.is_search && !before.has_lost_records);
    ck_assert(evd_text_equal(before.name, EVD_TEXT("Embase")));
    ck_assert(!during.is_search && during.is_being_undone);
    ck_assert(evd_source_import_may_count(&during));
    ck_assert(!after.is_search && after.has_lost_records);
    ck_assert(!evd_source_import_may_count(&after));
    undo.stayed = 1;
    ck_assert_ptr_eq(source_at(&undo, 30).kept_by, &undo);
}
END_TEST

START_TEST(an_import_is_undone_while_an_undo_runs_and_after_one_has_succeeded) {
    const struct evd_operation stopped = undo_of(1, EVD_OPERATION_REFUSED, 10, 20),
                               rest = undo_of(2, EVD_OPERATION_SUCCEEDED, 30, 40),
                               repeat = undo_of(3, EVD_OPERATION_REFUSED, 50, 60),
                               import = {.undone_by = rest.base.id, .is_partly_undone = true};
    const struct evd_operation *const orders[][3] = {{&stopped, &rest, &repeat}, {&repeat, &rest, &stopped}};
    const struct {
        int64_t end_ms;
        struct evd_undo_state state;
    } rows[] = {
        {9, {.is_undone_since = true}},
        {10, {.undo = &stopped, .is_running = true}},
        {19, {.undo = &stopped, .is_running = true}},
        {20, {.was_stopped = true, .is_undone_since = true}},
        {30, {.undo = &rest, .is_running = true, .was_stopped = true}},
        {40, {.undo = &rest, .was_stopped = true}},
        {55, {.undo = &rest, .was_stopped = true}},
        {INT64_MAX, {.undo = &rest, .was_stopped = true}},
    };
    for (size_t order = 0; order < EVD_COUNT_OF(orders); order++)
        for (size_t i = 0; i < EVD_COUNT_OF(rows); i++) {
            const struct evd_undo_state state = evd_undo_state_at(&import, orders[order], 3, rows[i].end_ms);
            ck_assert_msg(state.undo == rows[i].state.undo, "row %zu", i);
            ck_assert_msg(state.is_running == rows[i].state.is_running, "row %zu", i);
            ck_assert_msg(state.was_stopped == rows[i].state.was_stopped, "row %zu", i);
            ck_assert_msg(state.is_undone_since == rows[i].state.is_undone_since, "row %zu", i);
        }
}
END_TEST

START_TEST(a_rolled_back_import_lists_what_it_kept_itself) {
    const struct evd_operation import = {.status.value = EVD_OPERATION_REFUSED, .stayed = 1};
    const struct evd_source_import source = evd_source_import_of(&import, NULL, (struct evd_undo_state){0});
    ck_assert(!source.is_search && !source.is_named);
    ck_assert_ptr_eq(source.kept_by, &import);
}
END_TEST

START_TEST(the_record_that_added_a_study_counts_if_no_search_found_it) {
    static const struct evd_citation own = {.base.id = {{1}}}, other = {.base.id = {{2}}};
    static const struct evd_source_import search = {.id = {{3}}, .is_search = true}, undone = {.id = {{4}}};
    static const struct {
        const struct evd_source_import *of_own, *of_other;
        bool own_counts, other_counts, rests_on_undone;
    } rows[] = {
        {&search, &search, true, true, false},
        {&search, &undone, true, false, false},
        {&undone, &search, false, true, false},
        {&undone, &undone, true, false, true},
    };
    for (size_t i = 0; i < EVD_COUNT_OF(rows); i++) {
        struct evd_found_record items[] = {{.citation = &other, .import = rows[i].of_other},
                                           {.citation = &own, .import = rows[i].of_own}};
        const struct evd_found_records records = {items, EVD_COUNT_OF(items)};
        evd_found_records_mark(records, own.base.id);
        ck_assert_msg(items[1].is_counted == rows[i].own_counts, "row %zu", i);
        ck_assert_msg(items[0].is_counted == rows[i].other_counts, "row %zu", i);
        ck_assert_msg(evd_found_records_rest_on(records, undone.id) == rows[i].rests_on_undone, "row %zu", i);
    }
}
END_TEST

static struct evd_source_import search_of(uint8_t id, uint8_t file, const char *name) {
    return (struct evd_source_import){
        .id = {{id}}, .digest = {{file}}, .name = evd_text_from(name), .is_search = true, .counts_once = true};
}

START_TEST(a_file_counts_once_for_each_source) {
    struct evd_source_import imports[] = {
        search_of(1, 7, "Embase"), search_of(2, 7, "EMBASE "), search_of(3, 7, "Medline"), search_of(4, 8, "Embase"),
        search_of(5, 7, "Embase"), search_of(6, 7, "Embase"),  search_of(7, 0, "Embase"),  search_of(8, 0, "Embase")};
    imports[4].type = evd_name_of(EVD_FROM_REGISTER);
    imports[5].counts_once = false;
    struct evd_arena arena;
    evd_arena_init(&arena, EVD_MIB);
    evd_source_imports_mark_repeats(imports, EVD_COUNT_OF(imports), &arena);
    for (size_t i = 0; i < EVD_COUNT_OF(imports); i++)
        ck_assert_msg(imports[i].is_search == (i != 1), "import %zu", i);
    ck_assert(evd_uuid_equal(imports[1].repeats, imports[0].id));

    evd_source_imports_foresee_undo(imports, EVD_COUNT_OF(imports), imports[0].id);
    ck_assert(!imports[0].is_search && imports[1].is_search);
    evd_arena_done(&arena);
}
END_TEST

START_TEST(an_old_import_counts_once_only_from_its_stored_time) {
    const struct evd_operation old = {0}, recent = {.counts_file_once = true};
    const struct evd_import_source marked = {.counts_once_since = 20};
    ck_assert(!evd_import_counts_once(&old, NULL, INT64_MAX));
    ck_assert(!evd_import_counts_once(&old, &marked, 19));
    ck_assert(evd_import_counts_once(&old, &marked, 20));
    ck_assert(evd_import_counts_once(&recent, NULL, 0));
}
END_TEST

EVD_TEST_MAIN("domain: sources of a study", a_file_counts_once_for_each_source,
              an_old_import_counts_once_only_from_its_stored_time, an_import_is_a_search_until_its_undo_begins,
              an_import_is_undone_while_an_undo_runs_and_after_one_has_succeeded,
              a_rolled_back_import_lists_what_it_kept_itself,
              the_record_that_added_a_study_counts_if_no_search_found_it)
