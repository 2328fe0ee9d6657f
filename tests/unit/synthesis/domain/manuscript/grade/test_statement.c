/* The sentence follows from direction, size and certainty. */
#include "../../grade/evidence.h"
#include "evidenced/base/array.h"
#include "evidenced/synthesis/domain/manuscript/conclusion_text.h"
#include "evidenced/synthesis/domain/manuscript/grade/contradictions.h"
#include "evidenced/synthesis/domain/manuscript/grade/statement.h"

enum {
    HIGH = EVD_CERTAINTY_HIGH,
    MODERATE = EVD_CERTAINTY_MODERATE,
    LOW = EVD_CERTAINTY_LOW,
    VERY_LOW = EVD_CERTAINTY_VERY_LOW
};
enum { TRIVIAL = EVD_SIZE_TRIVIAL, SMALL = EVD_SIZE_SMALL, MEDIUM = EVD_SIZE_MODERATE, LARGE = EVD_SIZE_LARGE };
enum { LOWER = EVD_BENEFIT_LOWER, HIGHER = EVD_BENEFIT_HIGHER };

static const struct evd_grade_row pain = {.outcome = TEXT("Pain")}, death = {.outcome = TEXT("Death")};

static const struct evd_conclusion_heading no_heading;

#define SIDES " (Exercise versus Rest): "
#define AGENT "the intervention "

static struct evd_pooling *result_of(enum evd_meta_measure measure, double estimate, int better, const char *event) {
    struct evd_pooling *pooling = pooled_as(measure, (double[]){estimate, estimate - 0.04, estimate + 0.04});
    pooling->better = better;
    pooling->event = evd_text_from(event);
    return pooling;
}

static const char *said(const struct evd_grade_row *row, const struct evd_pooling *pooling, int certainty, int size) {
    const struct evd_evidence evidence = evd_evidence_of(row, pooling, test_arena());
    return string_of(evd_evidence_statement(&evidence, certainty, size, no_heading, test_arena()));
}

START_TEST(size_and_certainty_choose_the_words_and_the_interval_does_not) {
    static const struct {
        int certainty, size;
        const char *claim;
    } cases[] = {
        {HIGH, MEDIUM, AGENT "reduces the risk of death."},
        {MODERATE, SMALL, AGENT "probably reduces the risk of death slightly."},
        {LOW, LARGE, AGENT "may result in a large reduction in the risk of death."},
        {HIGH, TRIVIAL, AGENT "makes little or no difference to the risk of death."},
        {VERY_LOW, LARGE, "the evidence is very uncertain about the effect of " AGENT "on the risk of death."},
        {LOW, 0, "the risk ratio may be about 0.69, which favours the intervention."},
    };
    const struct evd_meta_data trial = counts(40, 500, 58, 500);
    struct evd_pooling *wide = pooling_of(EVD_META_RR, &trial, 1);
    wide->better = LOWER;
    wide->event = EVD_TEXT("death");
    ck_assert_double_gt(wide->meta.overall.shown.upper, 1);
    for (size_t i = 0; i < EVD_COUNT_OF(cases); i++)
        ck_assert_str_eq(said(&death, wide, cases[i].certainty, cases[i].size) + strlen("Death" SIDES), cases[i].claim);
}
END_TEST

START_TEST(a_ratio_of_one_is_neither_a_reduction_nor_a_harm) {
    const struct evd_pooling *none = result_of(EVD_META_RR, 1, LOWER, "death"),
                             *tiny = result_of(EVD_META_RR, 1.002, LOWER, "death");
    ck_assert_str_eq(said(&death, tiny, HIGH, 0), "Death" SIDES "the risk ratio is about 1.00.");
    ck_assert_str_eq(said(&death, none, LOW, LARGE), "Death" SIDES "the risk ratio may be about 1.00.");
    ck_assert_str_eq(said(&death, none, LOW, TRIVIAL),
                     "Death" SIDES AGENT "may make little or no difference to the risk of death.");
}
END_TEST

START_TEST(without_a_size_the_smallest_important_effect_decides) {
    struct evd_assumed_risk risks[] = {{.label = TEXT("Low risk"), .per_1000 = TEXT("10")}, {.label = TEXT("Trials")}};
    struct evd_grade_row row = {.outcome = TEXT("HIV"), .important_per_1000 = TEXT("150")};
    const struct evd_pooling *half = result_of(EVD_META_RR, 0.5, LOWER, "HIV");
    ck_assert_str_eq(said(&row, half, HIGH, 0), "HIV" SIDES AGENT "reduces the risk of [outcome].");
    ck_assert_str_eq(said(&row, result_of(EVD_META_RR, 0.6, LOWER, "HIV"), HIGH, 0),
                     "HIV" SIDES AGENT "makes little or no difference to the risk of [outcome].");
    row.risks.items = risks;
    row.risks.count = EVD_COUNT_OF(risks);
    ck_assert_str_eq(said(&row, half, HIGH, 0), "HIV (assumed risk: Low risk; Exercise versus Rest): " AGENT
                                                "makes little or no difference to the risk of [outcome].");
    ck_assert_str_eq(said(&row, half, HIGH, MEDIUM),
                     "HIV (assumed risk: Trials; Exercise versus Rest): " AGENT "reduces the risk of [outcome].");
}
END_TEST

static const char *contradiction(const struct evd_grade_row *row, const struct evd_pooling *pooling, int size) {
    const struct evd_evidence evidence = evd_evidence_of(row, pooling, test_arena());
    const struct evd_grade_judgement judgement = {.design.value = EVD_GRADE_DESIGN_RANDOMISED, .size.value = size};
    return string_of(evd_rating_contradiction(&evidence, &judgement, test_arena()));
}

START_TEST(a_size_that_the_smallest_important_effect_contradicts_is_not_printed) {
    const struct evd_grade_row row = {.outcome = TEXT("Death"), .important_per_1000 = TEXT("50")};
    const struct evd_pooling *nine_fewer = result_of(EVD_META_RR, 0.97, LOWER, "death"),
                             *half = result_of(EVD_META_RR, 0.5, LOWER, "death");
    ck_assert_str_eq(said(&row, nine_fewer, HIGH, LARGE),
                     "Death" SIDES "the risk ratio is about 0.97, which favours the intervention.");
    ck_assert_str_eq(
        contradiction(&row, nine_fewer, LARGE),
        "The effect is rated as large, but it is below the smallest important one (50 per 1,000). Change either.");
    ck_assert_ptr_nonnull(strstr(contradiction(&row, half, TRIVIAL), "rated as trivial, but it reaches"));
    ck_assert_ptr_nonnull(strstr(said(&row, half, HIGH, TRIVIAL), "is about 0.50"));
    ck_assert_str_eq(contradiction(&row, nine_fewer, TRIVIAL), "");
    ck_assert_str_eq(contradiction(&death, nine_fewer, LARGE), "");
}
END_TEST

START_TEST(the_event_and_its_direction_choose_the_verb) {
    static const struct {
        enum evd_meta_measure measure;
        int better;
        double estimate;
        const char *event, *predicate;
    } cases[] = {
        {EVD_META_RR, LOWER, 1.5, "death", "increases the risk of [outcome] (event: death)."},
        {EVD_META_OR, HIGHER, 1.5, "remission", "increases the chance of [outcome] (event: remission)."},
        {EVD_META_RD, HIGHER, -0.1, "remission", "reduces the chance of [outcome] (event: remission)."},
        {EVD_META_IRR, LOWER, 0.5, "falls", "reduces the rate of [outcome] (event: falls)."},
        {EVD_META_HR, LOWER, 0.74, "death", "reduces the hazard of [outcome] (event: death)."},
        {EVD_META_HR, LOWER, 0.74, "", "reduces the hazard of [outcome]."},
        {EVD_META_HR, HIGHER, 0.74, "recovery", "reduces the hazard of [outcome] (event: recovery), which is a harm."},
        {EVD_META_HR, 0, 0.74, "", "reduces the hazard of [outcome]."},
        {EVD_META_RR, LOWER, 0.5, "", "reduces the risk of [outcome]."},
        {EVD_META_RR, 0, 0.5, "death", "reduces the frequency of [outcome] (event: death)."},
        {EVD_META_MD, HIGHER, 6, "", "increases (improves) measures of [outcome]."},
        {EVD_META_MD, 0, -6, "", "reduces the values."},
        {EVD_META_SMD, HIGHER, -0.5, "", "reduces (worsens) measures of [outcome]."},
        {EVD_META_SMD, 0, -0.5, "", "reduces the standardised scores."},
    };
    const struct evd_grade_row row = {.outcome = TEXT("Overall survival")};
    for (size_t i = 0; i < EVD_COUNT_OF(cases); i++) {
        const struct evd_pooling *pooling =
            result_of(cases[i].measure, cases[i].estimate, cases[i].better, cases[i].event);
        ck_assert_str_eq(said(&row, pooling, HIGH, MEDIUM) + strlen("Overall survival" SIDES AGENT),
                         cases[i].predicate);
    }
}
END_TEST

START_TEST(an_unconfirmed_direction_is_never_a_benefit_or_a_harm) {
    static const char *const words[] = {"benefi", "harm", "improv", "wors", "better", "favour"};
    struct evd_pooling *pooling = result_of(EVD_META_HR, 0.74, 0, "");
    for (pooling->scope.kind = 0; pooling->scope.kind < EVD_END_OF_question_type; pooling->scope.kind++)
        for (int size = 0; size <= LARGE; size++)
            for (size_t i = 0; i < EVD_COUNT_OF(words); i++)
                ck_assert_ptr_null(strstr(said(&pain, pooling, MODERATE, size), words[i]));
}
END_TEST

START_TEST(a_row_of_those_without_the_event_agrees_with_its_absolute_effect) {
    const struct evd_grade_row alive = {.outcome = TEXT("Survival"), .is_event_free = true};
    const struct evd_pooling *deaths = result_of(EVD_META_RR, 0.5, LOWER, "death");
    ck_assert_double_eq_tol(evd_evidence_of(&alive, deaths, test_arena()).effects[0].absolute.difference.estimate, 0.15,
                            1e-12);
    ck_assert_str_eq(said(&alive, deaths, HIGH, MEDIUM),
                     "Survival" SIDES AGENT "reduces the risk of [outcome] (event: death), which is a benefit.");
    ck_assert_str_eq(said(&alive, result_of(EVD_META_RR, 0.5, LOWER, ""), HIGH, 0),
                     "Survival" SIDES "the risk ratio for the event is about 0.50, which "
                     "favours the intervention.");
}
END_TEST

START_TEST(only_a_review_of_an_intervention_claims_a_cause) {
    struct evd_pooling *pooling = result_of(EVD_META_OR, 1.5, LOWER, "death");
    pooling->scope.kind = EVD_REVIEW_OF_ASSOCIATION;
    ck_assert_str_eq(said(&death, pooling, LOW, SMALL), "Death" SIDES "the exposure may be associated with "
                                                        "slightly higher odds of death.");
    ck_assert_ptr_nonnull(strstr(said(&death, pooling, MODERATE, TRIVIAL), "is probably associated with little or no"));
    ck_assert_ptr_nonnull(strstr(said(&death, pooling, HIGH, 0), ", which means a worse outcome with the exposure."));
    ck_assert_ptr_nonnull(strstr(said(&death, pooling, VERY_LOW, 0), "about the association of the exposure"));
    pooling->scope.kind = 0;
    ck_assert_ptr_nonnull(
        strstr(said(&death, pooling, MODERATE, LARGE), AGENT "is probably associated with much higher"));
    ck_assert_ptr_nonnull(strstr(said(&death, pooling, HIGH, 0), ", which favours the comparator."));
}
END_TEST

START_TEST(reversed_scales_are_better_or_worse_and_never_lower_or_higher) {
    const struct evd_meta_data reversed = {.kind = EVD_META_ESTIMATE, .estimate = 0.5, .se = 0.1, .is_reversed = true};
    struct evd_pooling *pooling = pooling_of(EVD_META_SMD, &reversed, 1);
    pooling->scope.kind = EVD_REVIEW_OF_ASSOCIATION;
    const struct evd_evidence evidence = evd_evidence_of(&pain, pooling, test_arena());
    ck_assert_ptr_nonnull(strstr(said(&pain, pooling, HIGH, MEDIUM), "is associated with a difference in [outcome]."));
    ck_assert_str_eq(
        evd_conclusion_side(evd_evidence_conclusion(&evidence, 0, 0, test_arena()), -1, true, test_arena()), "");
    pooling->better = HIGHER;
    ck_assert_ptr_nonnull(strstr(said(&pain, pooling, HIGH, MEDIUM), "is associated with a worse outcome."));
    ck_assert_str_eq(
        evd_conclusion_side(evd_evidence_conclusion(&evidence, 0, 0, test_arena()), -1, true, test_arena()),
        "Worse outcome with Exercise");
    pooling->scope.kind = EVD_REVIEW_OF_INTERVENTION;
    pooling->view.intervention = EVD_TEXT("Unnamed treatment");
    pooling->view.comparator = EVD_TEXT("Unnamed control");
    ck_assert_str_eq(evd_conclusion_side(evd_evidence_conclusion(&evidence, 0, 0, test_arena()), 1, true, test_arena()),
                     "Favours Intervention");
}
END_TEST

START_TEST(a_missing_estimate_and_one_group_claim_no_direction) {
    const struct evd_meta_data empty = counts(0, 9, 0, 9), full = counts(9, 9, 9, 9);
    struct evd_pooling *rats = pooling_of(EVD_META_RD, &empty, 1), *survey = result_of(EVD_META_PROPORTION, 0.3, 0, "");
    rats->scope.subjects = EVD_SUBJECTS_ANIMALS;
    survey->view.intervention = survey->view.comparator = EVD_TEXT("");
    ck_assert_str_eq(said(&pain, rats, LOW, LARGE), "Pain" SIDES "no events occurred in 1 study with 18 animals.");
    rats->scope = (struct evd_review_scope){.subjects = EVD_SUBJECTS_OTHER, .subjects_name = "{eyes}"};
    ck_assert_ptr_nonnull(strstr(said(&pain, rats, LOW, 0), "in 1 study with 18 {eyes}."));
    ck_assert_str_eq(evd_review_sentence(rats->scope, "{Subjects} of {arms}", test_arena()), "{eyes} of arms");
    ck_assert_str_eq(said(&pain, pooling_of(EVD_META_OR, &full, 1), LOW, 0), "");
    ck_assert_str_eq(said(&pain, survey, MODERATE, 0), "Pain: the proportion is probably about 30%.");
    ck_assert_str_eq(said(&pain, survey, VERY_LOW, 0), "Pain: the evidence is very uncertain about the proportion.");
}
END_TEST

START_TEST(final_scores_are_improved_only_where_scales_were_reversed) {
    const struct evd_grade_row fear = {.outcome = TEXT("Fear"), .phrase = TEXT("fear")},
                               cancer = {.outcome = TEXT("Cancer"), .phrase = TEXT("lung cancer")};
    const struct evd_meta_data reversed = {.kind = EVD_META_ESTIMATE, .estimate = 0.5, .se = 0.1, .is_reversed = true};
    struct evd_pooling *opposed = pooling_of(EVD_META_SMD, &reversed, 1),
                       *odds = result_of(EVD_META_OR, 1.5, LOWER, "");
    opposed->better = LOWER;
    odds->scope.kind = EVD_REVIEW_OF_ASSOCIATION;
    ck_assert_str_eq(said(&fear, result_of(EVD_META_SMD, -0.9, LOWER, ""), HIGH, MEDIUM),
                     "Fear" SIDES AGENT "reduces (improves) measures of fear.");
    ck_assert_str_eq(said(&fear, result_of(EVD_META_SMD, -0.3, LOWER, ""), LOW, SMALL),
                     "Fear" SIDES AGENT "may slightly reduce (improve) measures of fear.");
    ck_assert_str_eq(said(&fear, result_of(EVD_META_MD, 9, HIGHER, ""), HIGH, LARGE),
                     "Fear" SIDES AGENT "results in a large increase (improvement) in measures of fear.");
    ck_assert_str_eq(said(&fear, result_of(EVD_META_SMD, -0.1, LOWER, ""), HIGH, TRIVIAL),
                     "Fear" SIDES AGENT "makes little or no difference to fear.");
    ck_assert_str_eq(said(&fear, opposed, HIGH, MEDIUM), "Fear" SIDES AGENT "improves fear.");
    ck_assert_str_eq(said(&cancer, odds, HIGH, MEDIUM),
                     "Cancer" SIDES "the exposure is associated with higher odds of lung cancer.");
}
END_TEST

START_TEST(a_larger_fall_is_not_called_a_reduced_change) {
    const struct evd_meta_data change = {.kind = EVD_META_ESTIMATE, .estimate = -2, .se = 0.1, .is_change = true};
    struct evd_pooling *pooling = pooling_of(EVD_META_MD, &change, 1);
    pooling->better = LOWER;
    ck_assert_str_eq(said(&pain, pooling, HIGH, MEDIUM), "Pain" SIDES AGENT "improves [outcome].");
}
END_TEST

START_TEST(an_exposure_is_not_compared_with_its_own_absence) {
    const struct evd_grade_definition table = {.intervention_phrase = TEXT("diabetes"),
                                               .comparator_phrase = TEXT("no diabetes")};
    struct evd_pooling *pooling = result_of(EVD_META_MD, -5, 0, "");
    pooling->scope.kind = EVD_REVIEW_OF_ASSOCIATION;
    struct evd_evidence evidence = evd_evidence_of(&pain, pooling, test_arena());
    evidence.table = &table;
    const struct evd_conclusion_heading heading = {.outcome = TEXT("Pain")};
    ck_assert_str_eq(string_of(evd_evidence_statement(&evidence, HIGH, MEDIUM, heading, test_arena())),
                     "Diabetes is associated with lower values.");
    ck_assert_str_eq(string_of(evd_evidence_template(evidence, HIGH, MEDIUM, true, test_arena())),
                     "Pain: {intervention} is associated with lower values for {outcome}.");
}
END_TEST

START_TEST(a_correlation_does_not_take_its_pair_from_the_table) {
    const struct evd_grade_row row = {.outcome = TEXT("Sleep"), .phrase = TEXT("sleep and mood")};
    const struct evd_grade_definition table = {.intervention_phrase = TEXT("exercise")};
    struct evd_evidence evidence = evd_evidence_of(&row, result_of(EVD_META_CORRELATION, 0.3, 0, ""), test_arena());
    evidence.table = &table;
    const char *sentence = string_of(evd_evidence_statement(&evidence, HIGH, 0, no_heading, test_arena()));
    ck_assert_ptr_nonnull(strstr(sentence, "the correlation for sleep and mood is about"));
    evidence.row = &(struct evd_grade_row){.outcome = TEXT("Sleep"), .phrase = TEXT("sleep")};
    sentence = string_of(evd_evidence_statement(&evidence, HIGH, 0, no_heading, test_arena()));
    ck_assert_ptr_nonnull(strstr(sentence, "the correlation with sleep is about"));
}
END_TEST

START_TEST(a_heading_takes_only_its_own_part_of_the_lead) {
    static const struct {
        struct evd_conclusion_heading heading;
        const char *sentence;
    } cases[] = {
        {{.outcome = TEXT("Death"), .has_sides = true}, "The intervention reduces the risk of death."},
        {{.outcome = TEXT("Death"), .has_sides = false}, "Exercise versus Rest: " AGENT "reduces the risk of death."},
        {{.outcome = TEXT("Dea"), .has_sides = true}, "Death: " AGENT "reduces the risk of death."}};
    const struct evd_evidence evidence =
        evd_evidence_of(&death, result_of(EVD_META_RR, 0.5, LOWER, "death"), test_arena());
    for (size_t i = 0; i < EVD_COUNT_OF(cases); i++)
        ck_assert_str_eq(string_of(evd_evidence_statement(&evidence, HIGH, MEDIUM, cases[i].heading, test_arena())),
                         cases[i].sentence);
}
END_TEST

START_TEST(a_missing_phrase_is_a_gap_that_the_template_shows_filled) {
    const struct evd_grade_definition table = {.intervention_phrase = TEXT("exercise"),
                                               .comparator_phrase = TEXT("rest")};
    struct evd_evidence evidence = evd_evidence_of(&pain, result_of(EVD_META_RR, 0.5, LOWER, ""), test_arena());
    ck_assert_str_eq(string_of(evd_evidence_template(evidence, HIGH, MEDIUM, false, test_arena())),
                     "Pain: compared with {comparator}, {intervention} reduces the risk of {outcome}.");
    for (int given = 0; given < 4; given++) {
        const struct evd_grade_row row = {.outcome = TEXT("Pain"), .phrase = evd_text_from(given & 1 ? "pain" : "")};
        evidence.row = &row;
        evidence.table = given & 2 ? &table : NULL;
        const struct evd_conclusion conclusion = evd_evidence_conclusion(&evidence, HIGH, MEDIUM, test_arena());
        ck_assert_int_eq(evd_conclusion_lacks_outcome(&conclusion, test_arena()), (given & 1) == 0);
        ck_assert_int_eq(evd_conclusion_lacks_phrases(&conclusion, test_arena()), given != 3);
    }
}
END_TEST

/* One part at a time. */

enum part {
    INTERVENTION,
    COMPARATOR,
    OUTCOME,
    EVENT,
    TIME,
    SUBGROUP,
    SIDE,
    DIRECTION,
    SIZE,
    CERTAINTY,
    MEASURE,
    KIND,
    PARTS
};

static const struct evd_text names[SUBGROUP + 1][3] = {
    [INTERVENTION] = {TEXT("Aspirin"), TEXT("Intervention"), TEXT("Statins. High dose")},
    [COMPARATOR] = {TEXT("Warfarin"), TEXT("Control"), TEXT("no treatment")},
    [OUTCOME] = {TEXT("Death"), TEXT("Death from breast cancer"), TEXT("Overall survival")},
    [EVENT] = {TEXT("death"), TEXT("relapse"), TEXT("Death from breast cancer")},
    [TIME] = {TEXT("30 days"), TEXT("5 years"), TEXT("At diagnosis")},
    [SUBGROUP] = {TEXT(""), TEXT("Women"), TEXT("Men")}};
static const enum evd_meta_measure measures[] = {EVD_META_RR,  EVD_META_OR, EVD_META_HR,
                                                 EVD_META_IRR, EVD_META_MD, EVD_META_SMD};
static const unsigned choices[PARTS] = {3, 3, 3, 3, 3, 3, 2, 2, 4, 4, EVD_COUNT_OF(measures), 3};

static const char *sentence_with(const unsigned part[PARTS]) {
    static const int kinds[] = {0, EVD_REVIEW_OF_INTERVENTION, EVD_REVIEW_OF_ASSOCIATION};
    const enum evd_meta_measure measure = measures[part[MEASURE]];
    const double estimate = evd_meta_to_natural(measure, part[DIRECTION] == 0 ? -0.5 : 0.5);
    struct evd_pooling *pooling =
        result_of(measure, estimate, part[SIDE] == 0 ? LOWER : HIGHER, names[EVENT][part[EVENT]].bytes);
    struct evd_text time = names[TIME][part[TIME]];
    const struct evd_pooled_row details = {.times = {&time, 1}};
    struct evd_grade_row row = {.outcome = names[OUTCOME][part[OUTCOME]]};
    pooling->view.intervention = names[INTERVENTION][part[INTERVENTION]];
    pooling->view.comparator = names[COMPARATOR][part[COMPARATOR]];
    pooling->scope.kind = kinds[part[KIND]];
    pooling->details = &details;
    struct evd_meta_row trial = pooling->meta.rows[0];
    pooling->meta.rows = &trial;
    const struct evd_evidence evidence = evd_evidence_of(&row, pooling, test_arena());
    row.subgroup = trial.subgroup = names[SUBGROUP][part[SUBGROUP]];
    return string_of(evd_evidence_statement(&evidence, VERY_LOW + (int)part[CERTAINTY], TRIVIAL + (int)part[SIZE],
                                            no_heading, test_arena()));
}

/* A very uncertain conclusion has no side or size, a trivial one no side, and scores have no event. */
static bool has_part(const unsigned part[PARTS], enum part which) {
    if (which == EVENT) return evd_meta_measure_info(measures[part[MEASURE]])->kind != EVD_META_MEANS;
    if (which == SIZE) return part[CERTAINTY] > 0;
    return (which != SIDE && which != DIRECTION) || (part[CERTAINTY] > 0 && part[SIZE] > 0);
}

START_TEST(a_change_of_any_one_part_changes_the_sentence) {
    unsigned seed = 1;
    (void)sentence_with((unsigned[PARTS]){0}); /* an arena can be marked once it is in use */
    for (int round = 0; round < 400; round++) {
        const struct evd_arena_mark mark = evd_arena_mark(test_arena());
        unsigned part[PARTS];
        for (enum part each = 0; each < PARTS; each++)
            part[each] = (unsigned)rand_r(&seed) % choices[each];
        const char *sentence = sentence_with(part);
        for (enum part each = 0; each <= CERTAINTY; each++) {
            const unsigned kept = part[each];
            if (!has_part(part, each)) continue;
            part[each] = (kept + 1 + (unsigned)rand_r(&seed) % (choices[each] - 1)) % choices[each];
            ck_assert_str_ne(sentence_with(part), sentence);
            part[each] = kept;
        }
        evd_arena_rewind(test_arena(), mark);
    }
}
END_TEST

EVD_TEST_MAIN("domain: the sentence of a finding", size_and_certainty_choose_the_words_and_the_interval_does_not,
              a_ratio_of_one_is_neither_a_reduction_nor_a_harm, without_a_size_the_smallest_important_effect_decides,
              a_size_that_the_smallest_important_effect_contradicts_is_not_printed,
              the_event_and_its_direction_choose_the_verb, an_unconfirmed_direction_is_never_a_benefit_or_a_harm,
              a_row_of_those_without_the_event_agrees_with_its_absolute_effect,
              only_a_review_of_an_intervention_claims_a_cause,
              reversed_scales_are_better_or_worse_and_never_lower_or_higher,
              final_scores_are_improved_only_where_scales_were_reversed, a_larger_fall_is_not_called_a_reduced_change,
              an_exposure_is_not_compared_with_its_own_absence, a_correlation_does_not_take_its_pair_from_the_table,
              a_heading_takes_only_its_own_part_of_the_lead, a_missing_phrase_is_a_gap_that_the_template_shows_filled,
              a_missing_estimate_and_one_group_claim_no_direction, a_change_of_any_one_part_changes_the_sentence)
