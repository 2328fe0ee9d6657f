#include "../../../../support/test.h"

#include "evidenced/base/array.h"
#include "evidenced/synthesis/domain/versions/conclusions.h"
#include "evidenced/synthesis/migrations/readers/old_conclusions.h"

static struct evd_arena arena = {.cap_bytes = EVD_MIB};

static struct evd_version_summary summary_of(struct evd_grade_conclusion conclusion) {
    conclusion.certainty = evd_name_of(EVD_CERTAINTY_MODERATE);
    const struct evd_version_rating rating = {.row = EVD_TEXT("r"),
                                              .certainty = EVD_TEXT("Moderate"),
                                              .conclusion = evd_arena_copy(&arena, &conclusion, sizeof conclusion)};
    return (struct evd_version_summary){.ratings = {evd_arena_copy(&arena, &rating, sizeof rating), 1}};
}

/* The first part that differs, or "". */
static const char *changed_part(struct evd_version_summary before, struct evd_version_summary after) {
    struct evd_review_changes changes = {0};
    changes.from = evd_arena_copy(&arena, &(__typeof__(*changes.from)){0}, sizeof *changes.from);
    evd_conclusions_compare(&before, &after, &changes, &arena);
    return changes.conclusions.count == 0 ? "" : changes.conclusions.items[0].parts.items[0].bytes;
}

static struct evd_version_summary benefit_at(const char *time, const char *subgroup) {
    return summary_of((struct evd_grade_conclusion){.direction = evd_name_of(EVD_CONCLUDES_BENEFIT),
                                                    .outcome = EVD_TEXT("Pain"),
                                                    .time = evd_text_from(time),
                                                    .subgroup = evd_text_from(subgroup)});
}

START_TEST(another_time_or_subgroup_is_a_change_and_another_label_is_not) {
    static const char *const cases[][3] = {{"Week 12", "12 weeks", ""},
                                           {"12 months", "1 year", ""},
                                           {"End of treatment", "End of therapy", ""},
                                           {"12 weeks", "12 months", "time"},
                                           {"8 to 12 weeks", "8 to 12 months", "time"},
                                           {"8 weeks", "8 to 36 weeks", "time"}};
    for (size_t i = 0; i < EVD_COUNT_OF(cases); i++)
        ck_assert_str_eq(changed_part(benefit_at(cases[i][0], ""), benefit_at(cases[i][1], "")), cases[i][2]);
    const struct evd_version_summary weeks = benefit_at("12 weeks or discharge", ""),
                                     months = benefit_at("12 months or discharge", "");
    weeks.ratings.items[0].conclusion->last_time = EVD_TEXT("12 weeks");
    months.ratings.items[0].conclusion->last_time = EVD_TEXT("12 months");
    ck_assert_str_eq(changed_part(weeks, months), "time");
    /* A version of 0.8.0 has no last time, and its text ends in another one. */
    const struct evd_version_summary present = benefit_at("1 year or 4 to 6 weeks", "");
    present.ratings.items[0].conclusion->last_time = EVD_TEXT("1 year");
    ck_assert_str_eq(changed_part(benefit_at("1 year or 4 to 6 weeks", ""), present), "");
    ck_assert_str_eq(changed_part(benefit_at("", ""), benefit_at("", "Women")), "subgroup");
    ck_assert_str_eq(changed_part(benefit_at("", "Females"), benefit_at("", "Women")), "");
    evd_arena_done(&arena);
}
END_TEST

static struct evd_version_summary resting_on(const char *key, struct evd_version_summary summary) {
    const struct evd_text text = evd_text_from(key);
    summary.ratings.items[0].conclusion->result_keys =
        (struct evd_texts){evd_arena_copy(&arena, &text, sizeof text), 1};
    return summary;
}

START_TEST(another_name_is_a_change_only_with_other_results) {
    const struct evd_version_summary before = resting_on("a", benefit_at("Discharge", "Men"));
    ck_assert_str_eq(changed_part(before, resting_on("b", benefit_at("End of trial", "Men"))), "time");
    ck_assert_str_eq(changed_part(before, resting_on("b", benefit_at("Discharge", "Women"))), "subgroup");
    ck_assert_str_eq(changed_part(before, resting_on("a", benefit_at("Leaving hospital", "Males"))), "");
    ck_assert_str_eq(changed_part(before, resting_on("b", benefit_at("Discharge", "Men"))), "");
    evd_arena_done(&arena);
}
END_TEST

static struct evd_version_summary prevalence(const char *statement, const char *estimate) {
    return summary_of((struct evd_grade_conclusion){
        .outcome = EVD_TEXT("Relapse"), .statement = evd_text_from(statement), .estimate = evd_text_from(estimate)});
}

START_TEST(the_words_of_an_earlier_release_are_no_change) {
    const struct evd_version_summary same = prevalence("Relapse: the proportion is probably about 12%.", "12%");
    struct evd_version_summary stored = summary_of((struct evd_grade_conclusion){
        .statement = EVD_TEXT("The proportion for relapse is probably about 120 per 1,000.")});
    ck_assert(evd_summary_lacks_conclusions(&stored) && !evd_summary_lacks_conclusions(&same));
    evd_summary_add_conclusions(&stored, &same, &arena);
    ck_assert_str_eq(changed_part(stored, same), "");
    ck_assert_str_eq(
        changed_part(same, prevalence("Relapse: the proportion with type 2 is probably about 12%.", "12%")), "");
    ck_assert_str_eq(changed_part(stored, prevalence("Relapse: the proportion is probably about 20%.", "20%")),
                     "statement");
    evd_arena_done(&arena);
}
END_TEST

EVD_TEST_MAIN("domain: changes of conclusions", another_time_or_subgroup_is_a_change_and_another_label_is_not,
              another_name_is_a_change_only_with_other_results, the_words_of_an_earlier_release_are_no_change)
