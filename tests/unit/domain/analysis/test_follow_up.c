#include "../../../support/test.h"
#include "evidenced/domain/analysis/follow_up.h"

static struct evd_follow_up of(const char *name) {
    return evd_follow_up_of(evd_text_from(name));
}

START_TEST(a_length_of_time_is_read_as_papers_print_it) {
    static const struct {
        const char *name;
        double days;
    } cases[] = {{"8 weeks", 56},
                 {"Week 8", 56},
                 {"week-8", 56},
                 {"8wk", 56},
                 {"At 8 weeks (end of treatment)", 56},
                 {"eight weeks", 56},
                 {"7th day", 7},
                 {"8 weeks after randomisation", 56},
                 {"48 h", 2},
                 {"1.5 years", 547.875},
                 {"12-month follow-up", 365.25}};
    for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
        ck_assert_msg(of(cases[i].name).kind == EVD_FOLLOW_UP_DAYS, "%s", cases[i].name);
        ck_assert_double_eq_tol(of(cases[i].name).length, cases[i].days, 1e-9);
    }
    ck_assert_int_eq(of("14").kind, EVD_FOLLOW_UP_NUMBER);
}
END_TEST

START_TEST(a_baseline_has_many_names) {
    static const char *const names[] = {"Baseline",
                                        "At baseline",
                                        "Pre-treatment",
                                        "pretest",
                                        "Before surgery",
                                        "Week 0",
                                        "Day -1",
                                        "T0",
                                        "0",
                                        "Baseline (week 0)",
                                        "Start of study",
                                        "At randomisation",
                                        "Visit 1 (baseline)",
                                        "Base line",
                                        "Screening",
                                        "Run-in",
                                        "Initial",
                                        "Admission"};
    for (size_t i = 0; i < sizeof names / sizeof *names; i++)
        ck_assert_msg(of(names[i]).kind == EVD_FOLLOW_UP_BASELINE, "%s", names[i]);
}
END_TEST

START_TEST(a_name_that_leaves_a_doubt_is_unknown) {
    static const char *const names[] = {"",
                                        "End of treatment",
                                        "Post-treatment",
                                        "8-12 weeks",
                                        "6m",
                                        "1,5 years",
                                        ".5 years",
                                        "Visit 2",
                                        "T1",
                                        "Before discharge",
                                        "After randomisation",
                                        "Initial follow-up",
                                        "Baseline to 12 weeks",
                                        "2 weeks before surgery",
                                        "3 months after treatment",
                                        "1 year 6 months",
                                        "9999999999999 days",
                                        "("};
    for (size_t i = 0; i < sizeof names / sizeof *names; i++)
        ck_assert_msg(of(names[i]).kind == EVD_FOLLOW_UP_UNKNOWN, "%s", names[i]);
}
END_TEST

EVD_TEST_MAIN("domain: lengths of follow-up", a_length_of_time_is_read_as_papers_print_it, a_baseline_has_many_names,
              a_name_that_leaves_a_doubt_is_unknown)
