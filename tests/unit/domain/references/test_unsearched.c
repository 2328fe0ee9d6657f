#include "../../../support/test.h"

#include "evidenced/base/array.h"
#include "evidenced/domain/references/unsearched.h"

#define IMPORT(end, ...)                                                                                               \
    { .kind.value = EVD_OPERATION_IMPORT, .status.value = EVD_OPERATION_##end, __VA_ARGS__ }

START_TEST(an_import_that_ended_after_the_search_began_is_a_finding) {
    static const struct evd_operation search = {.kind.value = EVD_OPERATION_DUPLICATE_SEARCH,
                                                .status.value = EVD_OPERATION_SUCCEEDED,
                                                .requested_at = 20,
                                                .finished_at = 30};
    static const struct evd_operation searched = IMPORT(SUCCEEDED, .added = 5, .finished_at = 10);
    static const struct {
        struct evd_operation import;
        int64_t studies;
    } rows[] = {
        {IMPORT(SUCCEEDED, .added = 3, .finished_at = 40), 3},
        {IMPORT(SUCCEEDED, .added = 3, .finished_at = 21), 3},
        {IMPORT(SUCCEEDED, .added = 3, .finished_at = 20), 0},
        {IMPORT(SUCCEEDED, .matched = 3, .finished_at = 40), 0},
        {IMPORT(SUCCEEDED, .added = 3, .finished_at = 40, .dry_run = true), 0},
        {IMPORT(SUCCEEDED, .added = 3, .finished_at = 40, .undone_by = {{1}}), 0},
        {IMPORT(REFUSED, .added = 3, .finished_at = 40), 0},
    };
    for (size_t i = 0; i < EVD_COUNT_OF(rows); i++) {
        struct evd_unsearched unsearched = {0};
        evd_unsearched_add(&unsearched, &search);
        evd_unsearched_add(&unsearched, &rows[i].import);
        ck_assert(evd_unsearched_is_finding(&unsearched) == (rows[i].studies > 0));
        evd_unsearched_add(&unsearched, &searched);
        ck_assert_msg(unsearched.study_count == rows[i].studies, "row %zu", i);
        ck_assert(evd_unsearched_is_finding(&unsearched) == (rows[i].studies > 0));
    }
}
END_TEST

START_TEST(the_only_study_has_no_duplicate) {
    static const struct evd_operation single = IMPORT(SUCCEEDED, .added = 1, .finished_at = 10);
    struct evd_unsearched unsearched = {0};
    evd_unsearched_add(&unsearched, &single);
    ck_assert(!evd_unsearched_is_finding(&unsearched));
}
END_TEST

EVD_TEST_MAIN("domain: unsearched imports", an_import_that_ended_after_the_search_began_is_a_finding,
              the_only_study_has_no_duplicate)
