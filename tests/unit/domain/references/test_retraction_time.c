#include "../../../support/test.h"

#include "evidenced/domain/references/retraction.h"

START_TEST(a_mark_counts_from_the_change_that_set_it) {
    const struct evd_study unmarked = {.title = EVD_TEXT("A trial")};
    struct evd_study study = {.title = EVD_TEXT("RETRACTED: A trial")};
    evd_study_note_retraction(&study, &unmarked, 100);
    const struct evd_study marked = study;
    study.retraction = EVD_TEXT("A second notice");
    evd_study_note_retraction(&study, &marked, 200);
    ck_assert(!evd_study_was_retracted(&study, 99));
    ck_assert(evd_study_was_retracted(&study, 100));
}
END_TEST

START_TEST(a_cleared_mark_never_counts) {
    const struct evd_study study = {.title = EVD_TEXT("A trial"), .retracted_at = 100};
    ck_assert(!evd_study_was_retracted(&study, 200));
}
END_TEST

START_TEST(a_mark_without_a_time_counts_from_when_it_was_filled_in) {
    const struct evd_study filled = {.retraction = EVD_TEXT("From PubMed"), .extended_at = 100},
                           created = {.retraction = EVD_TEXT("From PubMed")};
    ck_assert(!evd_study_was_retracted(&filled, 99));
    ck_assert(evd_study_was_retracted(&filled, 100));
    ck_assert(evd_study_was_retracted(&created, 1));
}
END_TEST

EVD_TEST_MAIN("domain: when a study was marked as retracted", a_mark_counts_from_the_change_that_set_it,
              a_cleared_mark_never_counts, a_mark_without_a_time_counts_from_when_it_was_filled_in)
