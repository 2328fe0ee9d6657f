#include "../../../../support/test.h"
#include "evidenced/base/array.h"
#include "evidenced/base/buffer.h"
#include "evidenced/records/json.h"
#include "evidenced/synthesis/domain/analysis/data_digest.h"
#include "evidenced/synthesis/domain/analysis/pooling.h"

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
    const char *outcome, *time, *subgroup, *unit;
    int score, better;
    enum evd_omission_reason reason;
    bool is_crossover, is_median;
};

struct example {
    const char *settings; /* members of the definition, with ' for ". After a |, those of the outcome sorting */
    struct arm arms[MOST];
    struct result results[MOST];
    /* The reason, or each row's subgroup, effect and sizes. With subgroups, the total's or why there is none. Then !
     * for a finding. */
    const char *expected;
};

static struct evd_arena arena;

static struct evd_term term(const char *name) {
    return evd_term_of(evd_text_from(name), &arena);
}

/* A slash stands between a group and one that the form nests in it. Accepts NULL. */
static struct evd_group group(const char *path) {
    const struct evd_text whole = evd_text_from(path);
    const size_t outer_bytes = path == NULL ? 0 : strcspn(path, "/");
    struct evd_text names[] = {{whole.bytes, outer_bytes}, {0}};
    if (outer_bytes < whole.size_bytes) names[1] = evd_text_from(path + outer_bytes + 1);
    return evd_group_of((struct evd_texts){names, outer_bytes < whole.size_bytes ? 2 : 1}, &arena, &arena);
}

static void *read_json(const struct evd_type *type, const char *start, const char *members) {
    void *read = EVD_NEW_ARRAY(&arena, char, type->size_bytes);
    struct evd_json_fault fault;
    struct evd_buffer json;
    evd_buffer_init(&json, &arena, 0);
    evd_buffer_print(&json, "%s,%.*s}", start, (int)strcspn(members, "|"), members);
    for (size_t i = 0; i < json.size_bytes; i++)
        if (json.bytes[i] == '\'') json.bytes[i] = '"';
    ck_assert(evd_json_read(type, evd_json_parse(evd_buffer_text(&json), &arena, &fault), &arena, read, &fault));
    return read;
}

#define ID "'00000000-0000-4000-8000-000000000001'"

static struct evd_analysis_definition *definition_of(const char *settings) {
    return read_json(&evd_type_analysis_definition,
                     "{'name':'A','formId':" ID ",'interventionId':'D','comparatorId':'P',"
                     "'outcomes':['pain'],'times':['Week 1','week 2']",
                     settings);
}

static struct evd_study_result result_of(const struct result *from, const struct evd_study_arm *arms) {
    return (struct evd_study_result){
        .type = from->comparator > 0 ? EVD_RESULT_ESTIMATE
                : from->is_median    ? EVD_RESULT_MEDIAN
                                     : EVD_RESULT_CONTINUOUS,
        .reason = from->reason,
        .arm = &arms[from->arm - 1],
        .comparator = from->comparator > 0 ? &arms[from->comparator - 1] : NULL,
        .outcome = term(from->outcome == NULL ? "Pain" : from->outcome),
        .time = evd_term_of_time(evd_text_from(from->time == NULL ? "week 1" : from->time), &arena),
        .subgroup = group(from->subgroup),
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

/* A form in which this many studies are the example. */
static const struct evd_pooling *pool_copies(const struct example *example, size_t count) {
    struct evd_analysis analysis = {.definition = definition_of(example->settings)};
    struct evd_term typed[MOST];
    struct evd_study_arm arms[MOST];
    struct evd_study_result results[MOST];
    struct evd_arm_assignment assignments[MOST];
    struct evd_arm_sorting sorting = {.arms.items = assignments};
    struct evd_study_data study = {
        .id = analysis.definition->form, .label = EVD_TEXT("Lee"), .arms = arms, .results = results};
    struct evd_form_data form = {.id = analysis.definition->form, .studies = &study, .study_count = 1};
    for (const struct arm *arm = example->arms; arm->name != NULL; arm++) {
        arms[study.arm_count++] = (struct evd_study_arm){.name = term(arm->name),
                                                         .experiment = group(arm->experiment),
                                                         .list = arm->list,
                                                         .is_control = arm->name[0] == 'P',
                                                         .control = arm->control == 0 ? NULL : &arms[arm->control - 1]};
        if (strchr("DPS", arm->name[0]) != NULL)
            assignments[sorting.arms.count++] = (struct evd_arm_assignment){
                .arm = evd_text_from(arm->name), .intervention = {arm->name, arm->name[0] != 'S'}};
    }
    for (const struct result *result = example->results; result->arm != 0; result++) {
        results[study.result_count++] = result_of(result, arms);
        if (result->outcome != NULL) typed[study.typed_outcome_count++] = term(result->outcome);
    }
    if (study.typed_outcome_count > 0) study.typed_outcomes = typed;
    for (; form.study_count < count; form.study_count++) {
        struct evd_study_data *copy = evd_arena_copy(&arena, &study, sizeof study);
        copy->next = form.studies;
        form.studies = copy;
    }
    struct evd_analysis_plan plan = {.sorting = &sorting, .analyses = {&analysis, 1}};
    const char *names = strchr(example->settings, '|');
    if (names != NULL) plan.outcome_sorting = read_json(&evd_type_outcome_sorting, "{'version':1", names + 1);
    return evd_analysis_pool(&analysis, &plan, &(struct evd_review_data){.arena = &arena, .forms = &form}, &arena);
}

static const struct evd_pooling *pool(const struct example *example) {
    return pool_copies(example, 1);
}

static struct evd_text total_of(const struct evd_pooling *pooling) {
    static const char *const overlaps[] = {"no total", "control", "undeclared", "participants"};
    const struct evd_meta_fit *total = &pooling->meta.overall;
    if (total->status != EVD_META_FITTED) return evd_text_from(overlaps[pooling->overlap]);
    return evd_text_print(&arena, "%.3g %g/%g", total->estimate, total->sums.intervention.n, total->sums.comparator.n);
}

static const char *summary_of(const struct evd_pooling *pooling) {
    const struct evd_analysis_study *study = &pooling->view.studies.items[0];
    struct evd_text text = study->reason;
    for (size_t i = 0; i < pooling->meta.row_count; i++) {
        const struct evd_meta_data *data = &pooling->meta.rows[i].data;
        const struct evd_text numbers =
            evd_text_print(&arena, "%.3g %g/%g", pooling->meta.row_results[i].effect.estimate, data->intervention.n,
                           data->comparator.n);
        text =
            evd_names_join(text, "; ", evd_names_join(pooling->meta.rows[i].subgroup, ": ", numbers, &arena), &arena);
    }
    if (pooling->meta.subgroup_count > 0) text = evd_names_join(text, " = ", total_of(pooling), &arena);
    return evd_text_print(&arena, EVD_TEXT_FMT "%s", EVD_TEXT_ARG(text), study->is_finding ? "!" : "").bytes;
}

/* clang-format off */
#define MD           "'measure':'MD'"
#define APART        MD ",'experimentsApart':true"
#define SMD          "'measure':'SMD','better':'lower'"
#define CHOOSE(list) MD ",'choices':[{'studyId':" ID ",'results':[" list "]}]"
#define A(n, ...)    {.name = n, __VA_ARGS__}
#define R(a, v, ...) {.arm = a, .value = v, __VA_ARGS__}
#define TWO          {A("D"), A("P")}
#define DOSES        {A("D1"), A("P"), A("D2")}
#define PAIR(d, ...) R(1, d, __VA_ARGS__), R(2, 0, __VA_ARGS__)
#define FOUR         {R(1, 30), R(2, 40), R(3, 130), R(4, 150)}
#define EXPERIMENTS  {A("D", .experiment = "1"), A("P", .experiment = "1"), A("D", .experiment = "2", .list = 1), A("P", .experiment = "2", .list = 1)}
#define SEXES        {PAIR(1), PAIR(2, .subgroup = "men"), PAIR(4, .subgroup = "women")}
#define BY(kind)     MD ",'subgroupsWithin':'" kind "'"
#define WINDOW       MD ",'window':{'from':'3 months','to':'6 months'"
#define CHANGE(d, ...) PAIR(d, .score = EVD_SCORE_CHANGE, __VA_ARGS__)
#define CHANGES(way) ",'better':'lower','changes':[{'studyId':" ID ",'better':'" way "'}]"
#define EASE(way)    MD ",'unit':'pain','better':'lower','scales':[{'unit':'ease','factor':'1'" way "}]"
#define THREE        {R(1, 30), R(2, 40), R(3, 20)}
#define AGES         PAIR(2, .subgroup = "young", .n = 4), PAIR(2, .subgroup = "old", .n = 16)
#define SMOKERS      PAIR(2, .subgroup = "men"), PAIR(2, .subgroup = "women"), PAIR(2, .subgroup = "smokers", .n = 5)
#define OUTCOMES(list) "|'times':[],'outcomes':[" list "]"
#define TIMES(list)  "|'outcomes':[],'times':[" list "]"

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
    {MD TIMES("{'name':'Day 7','sortedAs':'week 1'}"), TWO, {PAIR(3, .time = "day 7")}, "3 10/10"},
    {MD TIMES("{'name':'week 3'}"), TWO, {PAIR(3, .time = "week 3")}, "outsideWindow"},
    {WINDOW "}", TWO, {PAIR(1, .time = "Baseline"), PAIR(2, .time = "16 weeks"), PAIR(3, .time = "Month 6"), PAIR(4, .time = "1 year")}, "3 10/10"},
    {WINDOW ",'preferred':'4 months'}", TWO, {PAIR(2, .time = "16 weeks"), PAIR(3, .time = "Month 6")}, "2 10/10"},
    {WINDOW ",'preferred':'4 months'}", TWO, {PAIR(2, .time = "3 months"), PAIR(3, .time = "5 months")}, "3 10/10"},
    {WINDOW "}", TWO, {PAIR(1), PAIR(2, .time = "16 weeks")}, "1 10/10"},
    {WINDOW "}", TWO, {PAIR(1, .time = "Baseline"), PAIR(2, .time = "2 years")}, "outsideWindow"},
    {WINDOW "}", TWO, {PAIR(2, .time = "12 weeks")}, "otherTime!"},
    {WINDOW "}", TWO, {PAIR(2, .time = "End of trial")}, "unsortedTime!"},
    {WINDOW "}", TWO, {PAIR(2, .time = "End of trial"), PAIR(3, .time = "4 months")}, "3 10/10!"},
    {WINDOW "}" TIMES("{'name':'End of trial','sortedAs':'1 year'},{'name':'End of trial','studyId':" ID ",'sortedAs':'4 months'}"), TWO, {PAIR(2, .time = "End of trial")}, "2 10/10"},
    {MD, TWO, {PAIR(1, .time = "Baseline")}, "outsideWindow"},
    /* Outcomes. */
    {MD, TWO, {PAIR(1, .outcome = "Ache")}, "unsortedOutcome!"},
    {MD OUTCOMES("{'name':'ache','sortedAs':'Pain'}"), TWO, {PAIR(1, .outcome = "Ache")}, "1 10/10"},
    {MD OUTCOMES("{'name':'Ache','sortedAs':'Hurt'},{'name':'Pain','sortedAs':'Hurt'}"), TWO, {PAIR(1, .outcome = "Ache")}, "1 10/10"},
    {MD OUTCOMES("{'name':'Cost','sortedAs':'Cost'}"), TWO, {PAIR(1, .outcome = "Cost")}, "notReported"},
    {MD OUTCOMES("{'name':'Cost'}"), TWO, {PAIR(1, .outcome = "Cost")}, "notReported"},
    {MD OUTCOMES("{'name':'Ache','sortedAs':'Pain'}"), TWO, {PAIR(1), PAIR(2, .outcome = "Ache")}, "needsChoice!"},
    {MD, {A("D"), A("Sham")}, {PAIR(1, .outcome = "Ache")}, "otherComparison"},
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
    {MD, TWO, SEXES, "1 10/10"},
    {MD, TWO, {PAIR(1, .n = 20), AGES}, "1 20/20"},
    {MD, TWO, {AGES}, "needsChoice!"},
    {MD, TWO, {PAIR(1), PAIR(2, .subgroup = "adjusted")}, "needsChoice!"},
    {MD, TWO, {PAIR(2, .subgroup = "Male"), PAIR(4, .subgroup = "Female")}, "3 20/20"},
    {MD, TWO, {SMOKERS}, "needsChoice!"},
    {CHOOSE("'Pain, week 1, men, means'"), TWO, SEXES, "2 10/10"},
    {CHOOSE("'Pain, week 1, men, means','Pain, week 1, women, means','Pain, week 1, smokers, means'"), TWO, {SMOKERS}, "2 25/25!"},
    {CHOOSE("'Pain, week 1, means'"), TWO, SEXES, "1 10/10"},
    {CHOOSE("'Pain, week 1, men, means','Pain, week 1, women, means'"), TWO, SEXES, "3 20/20"},
    {CHOOSE("'Pain, week 1, men, means','Pain, week 1, means'"), TWO, SEXES, "needsChoice!"},
    {CHOOSE("'Pain, week 1, men, means','Pain, week 1, Men, old, means'"), TWO,
     {PAIR(2, .subgroup = "men"), PAIR(4, .subgroup = "Men/old", .n = 4)}, "needsChoice!"},
    {CHOOSE("'Pain, week 1, Grade 1, means','Pain, week 1, Grade 1,5, means'"), TWO,
     {PAIR(2, .subgroup = "Grade 1"), PAIR(4, .subgroup = "Grade 1,5")}, "3 20/20"},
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
    {EASE(""), TWO, {PAIR(8, .unit = "ease")}, "unknownDirection!"},
    {EASE(",'better':'higher'"), TWO, {PAIR(8, .unit = "ease")}, "-8 10/10"},
    {EASE(",'better':'lower'"), TWO, {PAIR(8, .unit = "ease")}, "8 10/10"},
    {MD, EXPERIMENTS, {PAIR(-8), R(3, 20, .score = EVD_SCORE_CHANGE), R(4, 12, .score = EVD_SCORE_CHANGE)}, "unknownChange!"},
    {MD CHANGES("higher"), EXPERIMENTS, {PAIR(-8), R(3, 20, .score = EVD_SCORE_CHANGE), R(4, 12, .score = EVD_SCORE_CHANGE)}, "-8 20/20"},
    {MD CHANGES("lower"), TWO, {CHANGE(-8)}, "-8 10/10"},
    {MD ",'better':'lower'", TWO, {CHANGE(8, .better = EVD_BENEFIT_HIGHER)}, "-8 10/10"},
    {APART, EXPERIMENTS, {R(1, -20, .score = EVD_SCORE_CHANGE), R(2, -12, .score = EVD_SCORE_CHANGE),
                          R(3, 20, .score = EVD_SCORE_CHANGE), R(4, 12, .score = EVD_SCORE_CHANGE)}, "unknownChange!"},
    {MD ",'better':'lower'", TWO, {CHANGE(8)}, "8 10/10!"},
    {MD, TWO, {CHANGE(8)}, "8 10/10"},
    {EASE(",'better':'higher'") ",'changes':[{'better':'lower'}]", TWO, {CHANGE(8, .unit = "ease")}, "unknownChange!"},
    {MD ",'ratioOfMeans':true", TWO, {R(1, 20), R(2, 40)}, "-0.693 10/10"},
    {MD ",'ratioOfMeans':true", TWO, {CHANGE(8)}, "otherScore!"},
    {MD ",'ratioOfMeans':true", TWO, {R(1, 5, .comparator = 2)}, "otherMeasure!"},
    {MD ",'ratioOfMeans':true,'better':'lower'", TWO, {PAIR(8, .unit = "ease", .better = EVD_BENEFIT_HIGHER)}, "otherDirection!"},
    /* Subgroups within a study. */
    {BY("time"), TWO, {PAIR(1), PAIR(2, .time = "week 2"), PAIR(3, .time = "week 3")}, "week 1: 1 10/10; week 2: 2 10/10 = participants"},
    {BY("time"), TWO, {PAIR(1)}, "week 1: 1 10/10 = 1 10/10"},
    {BY("time") ",'totals':'none'", TWO, {PAIR(1)}, "week 1: 1 10/10 = no total"},
    {BY("time"), TWO, {PAIR(3, .time = "week 3")}, "otherTime!"},
    {BY("time"), TWO, {PAIR(1), R(1, 2, .time = "week 2")}, "week 1: 1 10/10 = 1 10/10!"},
    {BY("time") ",'subgroups':[{'name':'Short','window':{'to':'3 months'}},{'name':'Long','window':{'from':'3 months'}}]", TWO,
     {PAIR(1), PAIR(2, .time = "3 months"), PAIR(3, .time = "1 year"), PAIR(9, .time = "Baseline")}, "Short: 2 10/10; Long: 3 10/10 = participants"},
    {BY("outcome"), TWO, {PAIR(1)}, "pain: 1 10/10 = 1 10/10"},
    {BY("arm"), DOSES, THREE, "D1: -10 10/10; D2: -20 10/10 = control"},
    {BY("arm") ",'sharedControl':'divided'", DOSES, THREE, "D1: -10 10/5; D2: -20 10/5 = -15 20/10"},
    {BY("arm") ",'sharedControl':'combined'", DOSES, THREE, "D1: -10 10/10; D2: -20 10/10 = -15 20/10"},
    {BY("arm") ",'subgroups':[{'name':'Any','includes':['D1','D2']}]", DOSES, THREE, "Any: -15 20/10 = -15 20/10"},
    {BY("arm") ",'subgroups':[{'name':'D2'}],'onlyListedSubgroups':true", DOSES, THREE, "D2: -20 10/10 = -20 10/10"},
    {BY("arm") ",'subgroups':[{'name':'D3'}],'onlyListedSubgroups':true", DOSES, THREE, "otherSubgroup"},
    {BY("arm") ",'sharedControl':'divided'", {A("D1", .control = 2), A("P1"), A("D2", .control = 4), A("P2")}, FOUR, "D1: -10 10/10; D2: -20 10/10 = -15 20/20"},
    {BY("arm") ",'sharedControl':'divided'", DOSES, {R(1, 5, .comparator = 2), R(3, 6, .comparator = 2)}, "D1: 5 0/0; D2: 6 0/0 = participants"},
    {BY("scale") ",'unit':'a','totals':'subtotals','better':'lower'", TWO, {PAIR(1, .unit = "a"), PAIR(2, .unit = "b", .better = EVD_BENEFIT_LOWER)},
     "a: 1 10/10; b: 2 10/10 = participants"},
    {BY("scale") ",'unit':'a','totals':'subtotals','better':'lower'", TWO, {PAIR(1, .unit = "a"), PAIR(2, .unit = "b", .better = EVD_BENEFIT_HIGHER)},
     "a: 1 10/10; b: 2 10/10 = participants"},
    {BY("scale") ",'unit':'a','totals':'subtotals','better':'lower'", EXPERIMENTS,
     {PAIR(2, .unit = "b", .better = EVD_BENEFIT_HIGHER), R(3, -2, .unit = "b", .better = EVD_BENEFIT_LOWER), R(4, 0, .unit = "b", .better = EVD_BENEFIT_LOWER)},
     "b: -2 20/20 = no total"},
    {BY("scale") ",'unit':'a','totals':'subtotals'" CHANGES("lower"), TWO, {CHANGE(-8, .unit = "a"), CHANGE(5, .unit = "b", .better = EVD_BENEFIT_HIGHER)},
     "a: -8 10/10; b: 5 10/10 = participants"},
    {BY("scale") ",'unit':'a'", TWO, {PAIR(1, .unit = "a"), PAIR(2, .unit = "b")}, "a: 1 10/10 = 1 10/10!"},
    {BY("participants"), TWO, {PAIR(3, .n = 20), PAIR(2, .subgroup = "men"), PAIR(4, .subgroup = "women")}, "men: 2 10/10; women: 4 10/10 = 3 20/20"},
    {BY("participants"), TWO, SEXES, "men: 2 10/10; women: 4 10/10 = participants"},
    {BY("participants"), TWO, {PAIR(1)}, "All participants: 1 10/10 = 1 10/10"},
    {BY("participants"), TWO, {AGES}, "young: 2 4/4; old: 2 16/16 = undeclared"},
    {BY("participants") ",'totals':'all'", TWO, {AGES}, "young: 2 4/4; old: 2 16/16 = 2 20/20"},
    {BY("participants") ",'totals':'all'", TWO, {AGES, PAIR(2, .subgroup = "men"), PAIR(2, .subgroup = "women")},
     "young: 2 4/4; old: 2 16/16; men: 2 10/10; women: 2 10/10 = participants"},
    {BY("participants") ",'totals':'all'", TWO, {SMOKERS}, "men: 2 10/10; women: 2 10/10; smokers: 2 5/5 = participants"},
    {BY("participants") ",'totals':'all'", TWO, {PAIR(2, .subgroup = "men"), PAIR(2, .subgroup = "women"), PAIR(2, .subgroup = "children", .n = 5)},
     "men: 2 10/10; women: 2 10/10; children: 2 5/5 = 2 25/25"},
    {BY("participants"), EXPERIMENTS, {PAIR(2, .subgroup = "Men"), R(3, 4, .subgroup = "male"), R(4, 0, .subgroup = "male")}, "Men: 3 20/20 = 3 20/20"},
    {BY("participants") ",'subgroups':[{'name':'Females'}]", TWO, {PAIR(2, .subgroup = "women")}, "Females: 2 10/10 = 2 10/10"},
    {BY("arm"), {A("D 10 mg"), A("P"), A("D 10mg")}, THREE, "D 10 mg: -15 20/10 = -15 20/10"},
    {BY("arm") ",'subgroups':[{'name':'D 10 mg'},{'name':'D 10mg'}]", {A("D 10 mg"), A("P"), A("D 10mg")}, THREE, "D 10 mg: -10 10/10; D 10mg: -20 10/10 = control"},
    /* Designs. */
    {MD, TWO, {PAIR(1, .design_effect = 2)}, "1 5/5"},
    {MD, TWO, {PAIR(1, .design_effect = NAN)}, "cluster!"},
    {MD, TWO, {PAIR(1, .is_crossover = true)}, "crossover!"},
    {MD, TWO, {PAIR(1, .is_crossover = true), R(1, 5, .comparator = 2, .is_crossover = true)}, "5 0/0"},
};
/* clang-format on */

START_TEST(a_study_gives_its_rows_or_a_reason) {
    evd_arena_init(&arena, EVD_LIMIT_CALL_ARENA_BYTES);
    for (size_t i = 0; i < EVD_COUNT_OF(examples); i++) {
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

START_TEST(changes_favour_no_arm_until_their_direction_is_stated) {
    struct example example = {.settings = MD ",'better':'lower'", .arms = TWO, .results = {CHANGE(8)}};
    evd_arena_init(&arena, EVD_LIMIT_CALL_ARENA_BYTES);
    ck_assert_int_eq(pool(&example)->better, 0);
    ck_assert_str_eq(pool(&example)->view.studies.items[0].obstacles.items[0].reason.bytes, "unknownChange");
    example.settings = MD CHANGES("higher");
    ck_assert_int_eq(pool(&example)->better, EVD_BENEFIT_LOWER);
    ck_assert_str_eq(summary_of(pool(&example)), "-8 10/10");
    evd_arena_done(&arena);
}
END_TEST

START_TEST(a_label_says_who_is_in_the_row) {
    const struct example cases[] = {
        {MD, TWO, {PAIR(1, .subgroup = "Men")}, "Lee, Men"},
        {MD, TWO, {PAIR(1, .subgroup = "Overall")}, "Lee"},
        {MD, TWO, {PAIR(1, .subgroup = "Men"), PAIR(1, .subgroup = "Women")}, "Lee"},
        {APART, {A("D1", .control = 2), A("P1"), A("D2", .control = 4), A("P2")}, FOUR, "Lee, D1 v P1"}};
    evd_arena_init(&arena, EVD_LIMIT_CALL_ARENA_BYTES);
    for (size_t i = 0; i < EVD_COUNT_OF(cases); i++)
        ck_assert_str_eq(evd_text_copy(&arena, pool(&cases[i])->view.rows.items[0].label).bytes, cases[i].expected);
    evd_arena_done(&arena);
}
END_TEST

START_TEST(an_arm_without_a_dose_is_not_in_the_test_between_doses) {
    const struct example example = {.settings = BY("arm") ",'sharedControl':'divided'",
                                    .arms = {A("D 5 mg"), A("P"), A("D 10 mg"), A("D")},
                                    .results = FOUR};
    evd_arena_init(&arena, EVD_LIMIT_CALL_ARENA_BYTES);
    ck_assert_uint_eq(pool(&example)->meta.subgroup_count, 3);
    ck_assert_uint_eq(pool(&example)->meta.subgroup_test.df, 1);
    evd_arena_done(&arena);
}
END_TEST

START_TEST(subgroups_of_nearly_one_time_are_a_warning) {
    struct example example = {.settings = BY("time") ",'window':{'to':'1 year'}",
                              .arms = TWO,
                              .results = {PAIR(1, .time = "12 weeks"), PAIR(2, .time = "3 months")}};
    evd_arena_init(&arena, EVD_LIMIT_CALL_ARENA_BYTES);
    ck_assert(evd_text_starts_with(pool(&example)->view.warning, EVD_TEXT("“12 weeks” and “3 months” are separate")));
    const evd_uuid subjects = pool(&example)->view.warning_subjects;
    example.results[0].time = example.results[1].time = "13 weeks";
    ck_assert_uint_gt(pool(&example)->view.warning.size_bytes, 0);
    ck_assert(!evd_uuid_equal(pool(&example)->view.warning_subjects, subjects));
    example.results[0].time = example.results[1].time = "12 weeks";
    example.results[2].time = example.results[3].time = "13 weeks";
    ck_assert_uint_eq(pool(&example)->view.warning.size_bytes, 0);
    evd_arena_done(&arena);
}
END_TEST

START_TEST(a_choice_that_counts_twice_is_explained) {
    const struct example example = {
        .settings = CHOOSE("'Pain, week 1, men, means','Pain, week 1, means'"), .arms = TWO, .results = SEXES};
    evd_arena_init(&arena, EVD_LIMIT_CALL_ARENA_BYTES);
    ck_assert_ptr_nonnull(
        strstr(pool(&example)->view.studies.items[0].explanation.bytes, "includes the participants of another"));
    evd_arena_done(&arena);
}
END_TEST

static size_t below(uint64_t *state, size_t limit) {
    *state = *state * 6364136223846793005U + 1442695040888963407U;
    return (size_t)(*state >> 33U) % limit;
}

static struct example random_example(uint64_t *state, const char *settings) {
    static const char *const names[] = {"D1", "P1", "D2", "P2", "D3"}, *const times[] = {"week 1", "week 2", "week 3"},
                             *const sexes[] = {NULL, NULL, "men", "women"}, *const units[] = {NULL, NULL, "ease"};
    struct example example = {.settings = settings};
    for (size_t i = 0; i < 5; i++)
        example.arms[i] =
            (struct arm){.name = i == 4 && below(state, 2) == 0 ? "Sham" : names[i], .control = below(state, 6)};
    for (size_t i = 0; i < 10; i++) {
        struct result *result = &example.results[i];
        /* Mostly like the arm before, so that there is something to compare. */
        if (i % 5 > 0 && below(state, 5) > 0)
            *result = result[-1];
        else
            *result = (struct result){
                .time = times[below(state, 3)], .subgroup = sexes[below(state, 4)], .unit = units[below(state, 3)]};
        result->arm = 1 + i % 5;
        result->value = (double)below(state, 20);
        result->better = EVD_BENEFIT_LOWER;
    }
    return example;
}

/* The share of one arm's men or women that the rows of the total hold. Their sizes say who is in them. */
static double share_in_total(const struct evd_pooling *pooling, size_t arm, size_t sex) {
    double share = 0;
    for (size_t i = 0; i < pooling->meta.total_row_count; i++) {
        const struct evd_meta_data *data = &pooling->meta.total_rows[i].data;
        double size = arm % 2 == 0 ? data->intervention.n : data->comparator.n;
        /* A divided control is a half or a third, and only the whole is a sum of powers of 8. */
        unsigned parts = 1;
        while (parts < 3 && (llround(size * parts) & ~0x49249249LL) != 0)
            parts++;
        ck_assert_int_eq(llround(size * parts) & ~0x49249249LL, 0);
        share += (double)((uint64_t)llround(size * parts) >> (3 * (1 + 2 * arm + sex)) & 1U) / parts;
    }
    return share;
}

/* The men and the women of each arm have an octal digit of its size each. */
START_TEST(no_total_holds_a_participant_twice) {
#define ANY SMD ",'experimentsApart':true"
    static const char *const settings[] = {ANY,
                                           ANY ",'subgroupsWithin':'time','totals':'all'",
                                           ANY ",'subgroupsWithin':'scale','totals':'all'",
                                           ANY ",'subgroupsWithin':'participants','totals':'all'",
                                           ANY ",'subgroupsWithin':'arm','totals':'all'",
                                           ANY ",'subgroupsWithin':'arm','sharedControl':'divided'",
                                           ANY ",'subgroupsWithin':'arm','sharedControl':'combined'"};
    enum { SETTINGS = EVD_COUNT_OF(settings) };
    uint64_t state = 1;
    size_t totals[SETTINGS] = {0};
    for (int round = 0; round < 700 * SETTINGS; round++) {
        evd_arena_init(&arena, EVD_LIMIT_CALL_ARENA_BYTES);
        struct example example = random_example(&state, settings[round % SETTINGS]);
        for (struct result *each = example.results; each->arm != 0; each++) {
            double men = pow(8, (double)(2 * each->arm - 1)), women = 8 * men;
            each->n = each->subgroup == NULL ? men + women : each->subgroup[0] == 'm' ? men : women;
        }
        const struct evd_pooling *pooling = pool(&example);
        bool has_total = pooling->meta.overall.status == EVD_META_FITTED;
        for (size_t i = 0; has_total && i < 10; i++)
            ck_assert_msg(share_in_total(pooling, i / 2, i % 2) < 1.001, "round %d", round);
        ck_assert_msg(has_total || pooling->meta.subgroup_test.df == 0, "round %d", round);
        ck_assert_msg((pooling->meta.row_count == 0) == (pooling->view.studies.items[0].reason.size_bytes > 0),
                      "round %d", round);
        totals[round % SETTINGS] += has_total && pooling->meta.row_count > 1;
        evd_arena_done(&arena);
    }
    for (size_t i = 0; i < SETTINGS; i++)
        ck_assert_msg(totals[i] > 10, "%s: %zu totals", settings[i], totals[i]);
}
END_TEST

START_TEST(swapping_the_arms_or_reversing_the_scale_mirrors_the_result) {
    uint64_t state = 2;
    for (int round = 0; round < 200; round++) {
        evd_arena_init(&arena, EVD_LIMIT_CALL_ARENA_BYTES);
        struct example example = {.settings = EASE(""), .arms = EXPERIMENTS};
        for (size_t i = 0; i < 4; i++)
            example.results[i] = (struct result){.arm = i + 1,
                                                 .value = (double)below(&state, 50),
                                                 .n = 5 + (double)below(&state, 50),
                                                 .unit = "ease",
                                                 .better = EVD_BENEFIT_LOWER};
        struct example swapped = example, reversed = example;
        for (size_t i = 0; i < 4; i++) {
            swapped.results[i].arm = (i ^ 1U) + 1;
            reversed.results[i].better = EVD_BENEFIT_HIGHER;
        }
        const struct evd_meta_fit *fit = &pool(&example)->meta.overall;
        ck_assert_int_eq(fit->status, EVD_META_FITTED);
        ck_assert_double_eq_tol(pool(&swapped)->meta.overall.interval.upper, -fit->interval.lower, 1e-9);
        ck_assert_double_eq_tol(pool(&reversed)->meta.overall.interval.upper, -fit->interval.lower, 1e-9);
        evd_arena_done(&arena);
    }
}
END_TEST

START_TEST(one_row_more_than_the_limit_pools_nothing_and_names_the_limit) {
    const struct example example = {.settings = MD ",'model':'inverseVariance'", .arms = TWO, .results = {PAIR(1)}};
    evd_arena_init(&arena, EVD_LIMIT_CALL_ARENA_BYTES);
    const struct evd_meta_result *largest = &pool_copies(&example, 5000)->meta;
    ck_assert_uint_eq(largest->overall.row_count, 5000);
    ck_assert(largest->is_too_large_to_leave_out && !largest->row_results->has_cook_distance);
    const struct evd_pooling *pooling = pool_copies(&example, 5001);
    ck_assert_str_eq(summary_of(pooling), "tooMany!");
    ck_assert_uint_eq(pooling->excess_row_count, 5001);
    ck_assert_str_eq(pooling->view.warning.bytes,
                     "Nothing is pooled, because the studies give 5001 rows and an analysis is limited to 5,000.");
    evd_arena_done(&arena);
}
END_TEST

static evd_uuid digest_of_pain(double pain, double sleep, bool is_sleep_blank) {
    struct evd_analysis analysis = {.definition = definition_of("'measure':'MD'")};
    const struct evd_analysis_plan plan = {.analyses = {&analysis, 1}};
    struct evd_study_arm arm = {.name = term("Drug")};
    struct evd_study_result results[] = {result_of(&(struct result){1, .value = pain}, &arm),
                                         result_of(&(struct result){1, .value = sleep, .outcome = "Sleep"}, &arm)};
    results[1].is_blank = is_sleep_blank;
    struct evd_study_data study = {.arms = &arm, .arm_count = 1, .results = results, .result_count = 2};
    struct evd_form_data form = {.id = analysis.definition->form, .studies = &study, .study_count = 1};
    const struct evd_review_data data = {.arena = &arena, .forms = &form};
    return evd_analysis_data_digest(evd_data_digests_of(&data, &arena), &plan, &analysis, &arena);
}

START_TEST(a_digest_follows_its_own_numbers_and_whether_other_outcomes_are_reported) {
    evd_arena_init(&arena, EVD_MIB);
    const evd_uuid usual = digest_of_pain(1, 2, false);
    ck_assert(!evd_uuid_equal(usual, digest_of_pain(3, 2, false)));
    ck_assert(!evd_uuid_equal(usual, digest_of_pain(1, 2, true)));
    ck_assert(evd_uuid_equal(usual, digest_of_pain(1, 3, false)));
    evd_arena_done(&arena);
}
END_TEST

EVD_TEST_MAIN("domain: from gold to rows", a_digest_follows_its_own_numbers_and_whether_other_outcomes_are_reported,
              a_study_gives_its_rows_or_a_reason, a_choice_that_counts_twice_is_explained,
              subgroups_of_nearly_one_time_are_a_warning, an_arm_without_a_dose_is_not_in_the_test_between_doses,
              a_label_says_who_is_in_the_row, changes_favour_no_arm_until_their_direction_is_stated,
              combined_arms_have_the_sd_of_all_their_participants, no_total_holds_a_participant_twice,
              swapping_the_arms_or_reversing_the_scale_mirrors_the_result,
              one_row_more_than_the_limit_pools_nothing_and_names_the_limit)
