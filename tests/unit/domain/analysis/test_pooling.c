#include "../../../support/test.h"
#include "evidenced/base/buffer.h"
#include "evidenced/domain/analysis/pooling.h"
#include "evidenced/records/json.h"

#include <math.h>

enum { MOST = 12 };

/* An arm whose name begins with D is the drug, with P the placebo, and with S in no intervention. Others are unsorted.
 */
struct arm {
    const char *name, *experiment;
    size_t list, control; /* the second counts from 1 */
};

/* Pain at week 1, as a mean with an SD of 10 in 10 participants, unless it says otherwise. Arms count from 1. */
struct result {
    size_t arm, comparator;
    double value, design_effect, n;
    const char *time, *subgroup, *unit;
    int score, better;
    enum evd_omission_reason reason;
    bool is_crossover, is_median;
};

struct example {
    const char *settings; /* members of the definition, with ' for " */
    struct arm arms[MOST];
    struct result results[MOST];
    const char *expected; /* the reason, or each row's effect and sizes; then ! for a finding */
};

static struct evd_arena arena;

static struct evd_term term(const char *name) {
    return evd_term_of(evd_text_from(name), &arena);
}

static struct evd_analysis_definition *definition_of(const char *settings) {
    struct evd_analysis_definition *definition = EVD_NEW(&arena, struct evd_analysis_definition);
    struct evd_json_fault fault;
    struct evd_buffer json;
    evd_buffer_init(&json, &arena, 0);
    evd_buffer_print(
        &json,
        "{'name':'A','formId':'00000000-0000-4000-8000-000000000001','interventionId':'D','comparatorId':'P',"
        "'outcomes':['pain'],'times':['Week 1','week 2'],%s}",
        settings);
    for (size_t i = 0; i < json.size_bytes; i++)
        if (json.bytes[i] == '\'') json.bytes[i] = '"';
    ck_assert(evd_json_read(&evd_type_analysis_definition, evd_json_parse(evd_buffer_text(&json), &arena, &fault),
                            &arena, definition, &fault));
    return definition;
}

static struct evd_study_result result_of(const struct result *from, const struct evd_study_arm *arms) {
    return (struct evd_study_result){
        .type = from->comparator > 0 ? EVD_RESULT_ESTIMATE
                : from->is_median    ? EVD_RESULT_MEDIAN
                                     : EVD_RESULT_CONTINUOUS,
        .reason = from->reason,
        .arm = &arms[from->arm - 1],
        .comparator = from->comparator > 0 ? &arms[from->comparator - 1] : NULL,
        .outcome = term("Pain"),
        .time = evd_term_of_time(evd_text_from(from->time == NULL ? "week 1" : from->time), &arena),
        .subgroup = term(from->subgroup),
        .unit = term(from->unit),
        .estimate_type = from->comparator > 0 ? EVD_EFFECT_MD : 0,
        .score = from->score,
        .better = from->better,
        .states_better = from->better != 0,
        .is_crossover = from->is_crossover,
        .design_effect = from->design_effect == 0 ? 1 : from->design_effect,
        .value = from->value,
        .spread = 10,
        .participants = from->n == 0 ? 10 : from->n};
}

static const struct evd_pooling *pool(const struct example *example) {
    const struct evd_analysis analysis = {.definition = definition_of(example->settings)};
    struct evd_study_arm arms[MOST];
    struct evd_study_result results[MOST];
    struct evd_arm_assignment assignments[MOST];
    struct evd_arm_sorting sorting = {.arms.items = assignments};
    struct evd_study_data study = {
        .id = analysis.definition->form, .label = EVD_TEXT("Lee"), .arms = arms, .results = results};
    struct evd_form_data form = {.id = analysis.definition->form, .studies = &study, .study_count = 1};
    for (const struct arm *arm = example->arms; arm->name != NULL; arm++) {
        arms[study.arm_count++] = (struct evd_study_arm){.name = term(arm->name),
                                                         .experiment = term(arm->experiment),
                                                         .list = arm->list,
                                                         .is_control = arm->name[0] == 'P',
                                                         .control = arm->control == 0 ? NULL : &arms[arm->control - 1]};
        if (strchr("DPS", arm->name[0]) != NULL)
            assignments[sorting.arms.count++] = (struct evd_arm_assignment){
                .arm = evd_text_from(arm->name), .intervention = {arm->name, arm->name[0] != 'S'}};
    }
    for (const struct result *result = example->results; result->arm != 0; result++)
        results[study.result_count++] = result_of(result, arms);
    struct evd_review_data unpacked = {.arena = &arena};
    evd_review_data_unpack(&unpacked, evd_review_data_pack(&(struct evd_review_data){.forms = &form}, &arena));
    return evd_analysis_pool(&analysis, &sorting, &unpacked, &arena);
}

static const char *summary_of(const struct evd_pooling *pooling) {
    const struct evd_analysis_study *study = &pooling->view.studies.items[0];
    struct evd_text text = study->reason;
    for (size_t i = 0; i < pooling->meta.row_count; i++) {
        const struct evd_meta_data *data = &pooling->meta.rows[i].data;
        text = evd_names_join(text, "; ",
                              evd_text_print(&arena, "%.3g %g/%g", pooling->meta.row_results[i].effect.estimate,
                                             data->intervention.n, data->comparator.n),
                              &arena);
    }
    return evd_text_print(&arena, EVD_TEXT_FMT "%s", EVD_TEXT_ARG(text), study->is_finding ? "!" : "").bytes;
}

/* clang-format off */
#define MD           "'measure':'MD'"
#define APART        MD ",'experimentsApart':true"
#define SMD          "'measure':'SMD','better':'lower'"
#define CHOOSE(list) MD ",'choices':[{'studyId':'00000000-0000-4000-8000-000000000001','results':[" list "]}]"
#define A(n, ...)    {.name = n, __VA_ARGS__}
#define R(a, v, ...) {.arm = a, .value = v, __VA_ARGS__}
#define TWO          {A("D"), A("P")}
#define DOSES        {A("D1"), A("P"), A("D2")}
#define PAIR(d, ...) R(1, d, __VA_ARGS__), R(2, 0, __VA_ARGS__)
#define FOUR         {R(1, 30), R(2, 40), R(3, 130), R(4, 150)}
#define EXPERIMENTS  {A("D", .experiment = "1"), A("P", .experiment = "1"), A("D", .experiment = "2", .list = 1), A("P", .experiment = "2", .list = 1)}
#define SEXES        {PAIR(1), PAIR(2, .subgroup = "men"), PAIR(4, .subgroup = "women")}

static const struct example examples[] = {
    {MD, {A("D"), A("P"), A("Sham")}, {R(1, 30), R(2, 40), R(3, 2)}, "-10 10/10"},
    {MD, {A("D"), A("P"), A("New")}, {R(1, 30), R(2, 40), R(3, 2)}, "unsortedArm!"},
    {MD, {A("D"), A("Sham")}, {PAIR(1)}, "otherComparison"},
    {MD, TWO, {{0}}, "notReported"},
    {MD, TWO, {R(1, 30)}, "oneSide!"},
    {MD, TWO, {PAIR(1), R(1, 2)}, "unusable!"},
    {MD, DOSES, {R(1, 30), R(2, 40), R(3, 10, .n = 30)}, "-25 40/10"},
    {MD, DOSES, {PAIR(1), R(3, 9, .reason = EVD_OMITTED_NO_SPREAD)}, "1 10/10!"},
    /* Times. */
    {MD, TWO, {PAIR(2, .time = "week 2"), PAIR(1), PAIR(3, .time = "week 3")}, "1 10/10"},
    {MD, TWO, {PAIR(2, .time = "week 2"), PAIR(1, .is_median = true)}, "2 10/10!"},
    {MD, TWO, {PAIR(3, .time = "week 3")}, "otherTime!"},
    {MD, TWO, {R(1, 1), R(2, 0, .time = "week 2")}, "oneSide!"},
    /* Experiments. */
    {MD, EXPERIMENTS, FOUR, "-15 20/20"},
    {APART, EXPERIMENTS, FOUR, "-10 10/10; -20 10/10"},
    {MD, EXPERIMENTS, {PAIR(1), R(3, 1, .time = "day 1"), R(4, 1, .time = "day 1")}, "1 10/10!"},
    {APART, {A("D1", .control = 2), A("P1"), A("D2", .control = 4), A("P2")}, FOUR, "-10 10/10; -20 10/10"},
    {MD, {A("D1", .control = 2), A("P1"), A("Sham", .control = 4), A("P2")}, FOUR, "-10 10/10"},
    {MD, {A("D1", .control = 2), A("P1"), A("D2", .control = 4), A("Sham")}, FOUR, "-10 10/10!"},
    {MD, {A("D", .control = 2), A("P1"), A("P2")}, {R(1, 30), R(2, 40), R(3, 2)}, "-10 10/10!"},
    {MD, {A("D"), A("P1"), A("P2")}, {R(1, 30), R(2, 40), R(3, 50)}, "-15 10/20!"},
    {MD, {A("D1", .control = 2), A("P"), A("D2")}, {R(1, 30), R(2, 40), R(3, 20)}, "-15 20/10"},
    {MD, {A("D", .control = 2), A("P", .control = 3), A("Sham")}, {R(1, 30), R(2, 40), R(3, 2)}, "-10 10/10"},
    {MD, {A("D"), A("P"), A("D", .list = 1), A("P", .list = 1)}, FOUR, "needsChoice!"},
    /* The same participants. */
    {MD, TWO, SEXES, "needsChoice!"},
    {CHOOSE("'Pain, week 1, means'"), TWO, SEXES, "1 10/10"},
    {CHOOSE("'Pain, week 1, men, means','Pain, week 1, women, means'"), TWO, SEXES, "3 20/20"},
    {CHOOSE("'Pain, week 1, men, means','Pain, week 1, means'"), TWO, SEXES, "needsChoice!"},
    {CHOOSE("'Pain, week 1, men, means'"), TWO, {PAIR(1)}, "1 10/10!"},
    {CHOOSE("'Pain, week 1, all, means','Pain, week 1, men, means','Pain, week 1, women, means'"), TWO,
     {PAIR(3, .subgroup = "all", .n = 20), PAIR(2, .subgroup = "men"), PAIR(4, .subgroup = "women")}, "3 40/40!"},
    {MD, DOSES, {R(1, 5, .comparator = 2), R(3, 6, .comparator = 2)}, "needsChoice!"},
    {CHOOSE("'Pain, week 1, reported MD, D2 v P'"), DOSES, {R(1, 5, .comparator = 2), R(3, 6, .comparator = 2)}, "6 0/0"},
    {MD, TWO, {PAIR(1), R(1, 5, .comparator = 2)}, "needsChoice!"},
    {MD, TWO, {R(2, 5, .comparator = 1)}, "-5 0/0"},
    /* Units, scales and scores. */
    {MD, TWO, {PAIR(2, .unit = "weeks")}, "otherUnit!"},
    {MD ",'unit':'days','scales':[{'unit':'Weeks','factor':'7'}]", TWO, {PAIR(2, .unit = "weeks")}, "14 10/10"},
    {MD ",'better':'lower'", TWO, {PAIR(2, .better = EVD_BENEFIT_HIGHER)}, "otherDirection!"},
    {SMD, TWO, {PAIR(10, .unit = "ease")}, "unknownDirection!"},
    {SMD, TWO, {PAIR(10, .unit = "ease", .better = EVD_BENEFIT_HIGHER)}, "-0.958 10/10"},
    {SMD ",'scales':[{'unit':'ease','better':'higher'}]", TWO, {PAIR(10, .unit = "ease")}, "-0.958 10/10"},
    {"'measure':'SMD'", TWO, {PAIR(10, .unit = "ease", .better = EVD_BENEFIT_HIGHER)}, "0.958 10/10"},
    {SMD, TWO, {PAIR(10, .score = EVD_SCORE_CHANGE)}, "otherScore!"},
    {SMD, TWO, {R(1, 5, .comparator = 2)}, "otherMeasure!"},
    {MD ",'score':'change'", TWO, {PAIR(1, .score = EVD_SCORE_FINAL), PAIR(2, .score = EVD_SCORE_CHANGE)}, "2 10/10"},
    /* Designs. */
    {MD, TWO, {PAIR(1, .design_effect = 2)}, "1 5/5"},
    {MD, TWO, {PAIR(1, .design_effect = NAN)}, "cluster!"},
    {MD, TWO, {PAIR(1, .is_crossover = true)}, "crossover!"},
    {MD, TWO, {PAIR(1, .is_crossover = true), R(1, 5, .comparator = 2, .is_crossover = true)}, "5 0/0"},
};
/* clang-format on */

START_TEST(a_study_gives_its_rows_or_a_reason) {
    evd_arena_init(&arena, EVD_LIMIT_CALL_ARENA_BYTES);
    for (size_t i = 0; i < sizeof examples / sizeof *examples; i++) {
        const char *found = summary_of(pool(&examples[i]));
        ck_assert_msg(strcmp(found, examples[i].expected) == 0, "example %zu: %s, not %s", i, found,
                      examples[i].expected);
    }
    evd_arena_done(&arena);
}
END_TEST

START_TEST(combined_arms_have_the_sd_of_all_their_participants) {
    /* 10, 20, 30 and 70, 80, 90 */
    const struct example example = {
        .settings = MD, .arms = DOSES, .results = {R(1, 20, .n = 3), R(2, 0), R(3, 80, .n = 3)}};
    evd_arena_init(&arena, EVD_LIMIT_CALL_ARENA_BYTES);
    ck_assert_double_eq_tol(pool(&example)->meta.rows[0].data.intervention.sd, sqrt(5800.0 / 5), 1e-9);
    evd_arena_done(&arena);
}
END_TEST

static size_t below(uint64_t *state, size_t limit) {
    *state = *state * 6364136223846793005U + 1442695040888963407U;
    return (size_t)(*state >> 33U) % limit;
}

/* Each arm's size is a hexadecimal digit of the total. */
START_TEST(no_arm_counts_twice_whatever_the_controls_and_results) {
    static const char *const names[] = {"D1", "P1", "D2", "P2", "Sham"}, *const times[] = {"week 1", "week 2",
                                                                                           "week 3"};
    uint64_t state = 1;
    size_t pooled = 0;
    for (int round = 0; round < 2000; round++) {
        struct example example = {.settings = APART};
        uint64_t total = 0;
        evd_arena_init(&arena, EVD_LIMIT_CALL_ARENA_BYTES);
        for (size_t i = 0; i < 5; i++)
            example.arms[i] = (struct arm){.name = names[i], .control = below(&state, 6)};
        for (size_t i = 0; i < 10; i++)
            example.results[i] = (struct result){.arm = 1 + i % 5,
                                                 .n = pow(16, (double)(1 + i % 5)),
                                                 .time = times[below(&state, 3)],
                                                 .subgroup = below(&state, 4) == 0 ? "men" : NULL};
        const struct evd_pooling *pooling = pool(&example);
        for (size_t i = 0; i < pooling->meta.row_count; i++)
            total += (uint64_t)(pooling->meta.rows[i].data.intervention.n + pooling->meta.rows[i].data.comparator.n);
        ck_assert_msg((total & ~UINT64_C(0x11110)) == 0, "round %d", round);
        ck_assert_msg((total == 0) == (pooling->view.studies.items[0].reason.size_bytes > 0), "round %d", round);
        pooled += total > 0;
        evd_arena_done(&arena);
    }
    ck_assert_uint_gt(pooled, 500);
}
END_TEST

EVD_TEST_MAIN("domain: from gold to rows", a_study_gives_its_rows_or_a_reason,
              combined_arms_have_the_sd_of_all_their_participants,
              no_arm_counts_twice_whatever_the_controls_and_results)
