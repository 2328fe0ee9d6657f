/* The roles of an experiment's cohorts, and their comparators. */
#include "../../../../support/test.h"

#include "evidenced/base/arena.h"
#include "evidenced/synthesis/domain/imported/cohorts.h"

#include <ctype.h>
#include <string.h>

enum { MOST = 10 };

/* Each letter is a procedure, and a small one is a control. Takes the slash after them. */
static struct evd_procedures take_procedures(const char **design, struct evd_arena *arena) {
    struct evd_procedures found = {EVD_NEW_ARRAY(arena, struct evd_procedure, MOST), 0};
    for (; isalpha((unsigned char)**design); ++*design)
        found.items[found.count++] =
            (struct evd_procedure){.id = (size_t) * *design, .is_control = islower((unsigned char)**design) != 0};
    *design += **design == '/';
    return found;
}

/* "MODELS/TREATMENTS/ANSWER", whose end may be left out. Takes the space after it. */
static struct evd_cohort take_cohort(const char **design, struct evd_arena *arena) {
    struct evd_cohort cohort = {.models = take_procedures(design, arena), .answer_count = 1};
    cohort.treatments = take_procedures(design, arena);
    const struct evd_text answer = {*design, strcspn(*design, " ")};
    cohort.answers = evd_arena_copy(arena, &answer, sizeof answer);
    *design += answer.size_bytes + ((*design)[answer.size_bytes] == ' ');
    return cohort;
}

static const struct {
    const char *design;
    enum evd_cohort_role role;
} roles[] = {{"/", EVD_COHORT_SHAM},
             {"s/v", EVD_COHORT_SHAM},
             {"s/D", EVD_COHORT_HEALTHY_TREATED},
             {"/vD", EVD_COHORT_HEALTHY_TREATED},
             {"M/", EVD_COHORT_CONTROL},
             {"sM/vf", EVD_COHORT_CONTROL},
             {"M/fD", EVD_COHORT_TREATED}};

START_TEST(one_procedure_that_is_no_control_makes_a_cohort_diseased_or_treated) {
    struct evd_arena arena;
    evd_arena_init(&arena, 1 << 20);
    for (size_t i = 0; i < sizeof roles / sizeof *roles; i++) {
        const char *design = roles[i].design;
        const struct evd_cohort cohort = take_cohort(&design, &arena);
        ck_assert_msg(evd_cohort_role(&cohort) == roles[i].role, "%s", roles[i].design);
    }
    evd_arena_done(&arena);
}
END_TEST

/* For each cohort the position of its comparator, "-" if none fits, and "?" if several do. */
static const struct {
    const char *name, *design, *comparators;
} experiments[] = {{"doses share a control", "s/v M/v M/L M/H", "-011"},
                   {"a sham is never a treatment's control", "s/v M/D", "--"},
                   {"healthy animals are compared with the sham", "/v /D M/v M/D", "-002"},
                   {"each model has its control", "M/v MN/v N/v MN/D N/D M/D", "---120"},
                   {"another model's control does not fit", "M/v N/D", "--"},
                   {"a co-treatment is on both sides", "M/r M/f M/E M/Ef", "--01"},
                   {"a control without the co-treatment does not fit", "M/r M/Ef", "--"},
                   {"a control with a further co-treatment does not fit", "M/vc M/Dc M/D", "-0-"},
                   {"a vehicle that others get looks like a co-treatment", "M/rv M/Fr M/Ev M/EF", "----"},
                   {"a co-treatment may be flagged as a treatment", "M/v M/D M/vK M/DK", "-0--"},
                   {"the sham has the control's treatments", "s/r s/f M/r M/f M/", "--01?"},
                   {"control models break a tie", "Ms/v M/v Ms/D M/D", "--01"},
                   {"answers part equal controls", "M/v/male M/v/female M/D/female M/D/male", "--10"},
                   {"answers do not prefer a comparator drug", "M/v/none M/f/oral M/D/oral", "--?"},
                   {"equal controls both fit", "M/v M/v M/D", "--?"}};

START_TEST(a_cohort_is_compared_with_the_one_that_lacks_only_its_treatment_or_its_disease) {
    struct evd_arena arena;
    evd_arena_init(&arena, 1 << 20);
    for (size_t at = 0; at < sizeof experiments / sizeof *experiments; at++) {
        struct evd_cohort cohorts[MOST];
        char found[MOST + 1] = "";
        size_t count = 0;
        for (const char *design = experiments[at].design; *design != '\0'; count++)
            cohorts[count] = take_cohort(&design, &arena);
        const bool *fits = evd_cohorts_pair(cohorts, count, &arena);
        memset(found, '-', count);
        for (size_t i = 0; i < count * count; i++)
            if (fits[i]) found[i / count] = (char)(found[i / count] == '-' ? '0' + i % count : '?');
        ck_assert_msg(strcmp(found, experiments[at].comparators) == 0, "%s: %s", experiments[at].name, found);
    }
    evd_arena_done(&arena);
}
END_TEST

EVD_TEST_MAIN("cohorts", one_procedure_that_is_no_control_makes_a_cohort_diseased_or_treated,
              a_cohort_is_compared_with_the_one_that_lacks_only_its_treatment_or_its_disease)
