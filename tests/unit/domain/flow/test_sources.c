#include "../../../support/test.h"

#include "evidenced/base/array.h"
#include "evidenced/domain/flow/sources.h"

START_TEST(an_import_is_a_search_until_its_undo_begins) {
    const struct evd_operation import = {.source = EVD_TEXT(" Embase "), .undone_by = {{1}}};
    struct evd_operation undo = {.requested_at = 20, .status.value = EVD_OPERATION_SUCCEEDED};
    const struct evd_source_import before = evd_source_import_of(&import, NULL, &undo, 19),
                                   after = evd_source_import_of(&import, NULL, &undo, 20);
    ck_assert(before.is_search && !before.has_lost_records);
    ck_assert(evd_text_equal(before.name, EVD_TEXT("Embase")));
    ck_assert(!after.is_search && after.has_lost_records);
    ck_assert(!evd_source_import_may_count(&after));
    undo.stayed = 1;
    ck_assert_ptr_eq(evd_source_import_of(&import, NULL, &undo, 20).kept_by, &undo);
}
END_TEST

START_TEST(an_undo_that_was_stopped_may_be_later_than_any_earlier_time) {
    const struct evd_operation whole = {0}, import = {.is_partly_undone = true}, rest = {.requested_at = 20};
    ck_assert(!evd_import_is_undone_since(&whole, NULL, 19));
    ck_assert(evd_import_is_undone_since(&import, NULL, 19));
    ck_assert(!evd_import_is_undone_since(&import, NULL, INT64_MAX));
    ck_assert(evd_import_is_undone_since(&import, &rest, 19));
    ck_assert(!evd_import_is_undone_since(&import, &rest, 20));
}
END_TEST

START_TEST(a_rolled_back_import_lists_what_it_kept_itself) {
    const struct evd_operation import = {.status.value = EVD_OPERATION_REFUSED, .stayed = 1};
    const struct evd_source_import source = evd_source_import_of(&import, NULL, NULL, INT64_MAX);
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

EVD_TEST_MAIN("domain: sources of a study", an_import_is_a_search_until_its_undo_begins,
              an_undo_that_was_stopped_may_be_later_than_any_earlier_time,
              a_rolled_back_import_lists_what_it_kept_itself,
              the_record_that_added_a_study_counts_if_no_search_found_it)
