#include "../../../support/test.h"

#include "evidenced/base/array.h"
#include "evidenced/domain/references/import_undo.h"

START_TEST(only_an_added_study_that_nothing_holds_is_removed) {
    static struct evd_study_removal removal;
    static struct evd_bulk_lock lock;
    static const struct evd_study fresh = {.base.version = 1}, with_file = {.file_count = 1},
                                  gone = {.removed = &removal}, locked = {.bulk_lock = &lock, .file_count = 1};
    static const struct {
        struct evd_undo_facts facts;
        enum evd_undo_action action;
    } rows[] = {
        {{.study = &fresh, .is_added = true}, EVD_UNDO_REMOVE},
        {{.study = &fresh}, EVD_UNDO_UNMATCH},
        {{.study = &with_file}, EVD_UNDO_UNMATCH},
        {{.study = &gone}, EVD_UNDO_UNMATCH},
        {{.study = &gone, .is_added = true}, EVD_UNDO_ALREADY_REMOVED},
        {{.study = NULL, .is_added = true}, EVD_UNDO_ALREADY_REMOVED},
        {{.study = &fresh, .is_added = true, .is_matched = true}, EVD_UNDO_KEEP_MATCHED},
        {{.study = &fresh, .is_added = true, .has_session = true}, EVD_UNDO_KEEP_WORKED_ON},
        {{.study = &with_file, .is_added = true, .is_matched = true}, EVD_UNDO_KEEP_WORKED_ON},
        {{.study = &locked, .is_added = true}, EVD_UNDO_KEEP_LOCKED},
        {{.study = &locked}, EVD_UNDO_KEEP_LOCKED},
        {{.study = &fresh, .is_added = true, .names_locked = true}, EVD_UNDO_KEEP_LOCKED},
    };
    for (size_t i = 0; i < EVD_COUNT_OF(rows); i++)
        ck_assert_msg(evd_import_undo_plan(rows[i].facts) == rows[i].action, "row %zu", i);
}
END_TEST

EVD_TEST_MAIN("domain: undoing an import", only_an_added_study_that_nothing_holds_is_removed)
