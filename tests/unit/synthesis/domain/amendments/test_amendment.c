#include "../../../../support/test.h"

#include "evidenced/base/arena.h"
#include "evidenced/synthesis/domain/amendments/net_changes.h"
#include "synthesis/domain/amendments/change_text.h"

static struct evd_arena *arena(void) {
    static struct evd_arena shared;
    if (shared.cap_bytes == 0) evd_arena_init(&shared, 1 << 22);
    return &shared;
}

static const char *string(struct evd_text text) {
    return text.size_bytes == 0 ? "" : evd_text_copy(arena(), text).bytes;
}

static struct evd_amendment population_change(const char *was, const char *is, unsigned *stated) {
    struct evd_protocol_statements before = {.population = evd_text_from(was), .funding = EVD_TEXT("None")};
    struct evd_protocol_statements after = {.population = evd_text_from(is)};
    return evd_question_change(&(struct evd_protocol_entry){.statements = &before},
                               &(struct evd_protocol_entry){.statements = &after}, stated, arena())
        .amendment;
}

START_TEST(stating_the_question_is_no_change_but_clearing_and_restating_it_is) {
    unsigned stated = 0;
    ck_assert_str_eq(string(population_change("", "Adults", &stated).summary), "");
    ck_assert_str_eq(string(population_change("Adults", "Adults ", &stated).summary), "");
    ck_assert_str_eq(string(population_change("Adults", "", &stated).before), "Population: Adults");
    const struct evd_amendment restated = population_change("", "Children", &stated);
    ck_assert_str_eq(string(restated.summary), "The review's population was changed.");
    ck_assert_str_eq(string(restated.after), "Population: Children");
}
END_TEST

static struct evd_amendment kind_change(int was, int is) {
    struct evd_protocol_statements before = {.kind.value = was}, after = {.kind.value = is};
    unsigned stated = 0;
    return evd_question_change(&(struct evd_protocol_entry){.statements = &before},
                               &(struct evd_protocol_entry){.statements = &after}, &stated, arena())
        .amendment;
}

START_TEST(the_kind_of_question_changes_only_if_it_was_stated) {
    ck_assert_str_eq(string(kind_change(0, EVD_REVIEW_OF_ASSOCIATION).summary), "");
    const struct evd_amendment change = kind_change(EVD_REVIEW_OF_INTERVENTION, EVD_REVIEW_OF_ASSOCIATION);
    ck_assert_str_eq(string(change.summary), "The review's kind of question was changed.");
    ck_assert_str_eq(string(change.after), "Kind of question: an association");
}
END_TEST

static struct evd_amendment meaning_change(struct evd_listed_outcome was, struct evd_listed_outcome is) {
    struct evd_question_option options[] = {{.id = EVD_TEXT("os"), .label = EVD_TEXT("Survival"), .outcome = &was},
                                            {.id = EVD_TEXT("os"), .label = EVD_TEXT("Survival"), .outcome = &is}};
    struct evd_question before = {.measures = evd_name_of(EVD_MEASURE_LISTED_OUTCOME), .options = {&options[0], 1}};
    struct evd_question after = {.measures = before.measures, .options = {&options[1], 1}};
    return evd_outcomes_change(&(struct evd_form_version){.questions = {&before, 1}},
                               &(struct evd_form_version){.questions = {&after, 1}}, EVD_TEXT("Data"),
                               (struct evd_imported_labels){0}, arena())
        .amendment;
}

START_TEST(an_event_or_a_rank_changes_only_if_it_was_stated) {
    struct evd_outcome_event death = {.name = EVD_TEXT("death"), .is.value = EVD_EVENT_UNWANTED},
                             nameless = {.is.value = EVD_EVENT_UNWANTED}, wanted = {.is.value = EVD_EVENT_WANTED};
    const struct evd_listed_outcome released = {.direction.value = EVD_BENEFIT_HIGHER},
                                    primary = {.event = &death, .rank.value = EVD_RANK_PRIMARY},
                                    secondary = {.event = &death, .rank.value = EVD_RANK_SECONDARY};
    ck_assert_str_eq(string(meaning_change(released, primary).summary), "");
    ck_assert_str_eq(string(meaning_change((struct evd_listed_outcome){.event = &nameless}, primary).summary), "");
    ck_assert_str_eq(string(meaning_change(primary, secondary).before),
                     "Survival; primary outcome; unwanted event: death");
    ck_assert_str_eq(string(meaning_change(primary, secondary).after),
                     "Survival; secondary outcome; unwanted event: death");
    ck_assert_str_eq(string(meaning_change((struct evd_listed_outcome){.event = &wanted}, primary).before),
                     "Survival; wanted event");
}
END_TEST

START_TEST(a_first_event_is_a_change_only_if_it_reverses_the_sides_of_counts) {
    struct evd_outcome_event unwanted = {.is.value = EVD_EVENT_UNWANTED};
    const struct evd_listed_outcome plain = {.type.value = EVD_REPORTED_AS_EVENTS};
    struct evd_listed_outcome lower = plain, higher = plain;
    lower.direction.value = EVD_BENEFIT_LOWER;
    higher.direction.value = EVD_BENEFIT_HIGHER;
    struct evd_listed_outcome copied = lower, reversed = higher;
    copied.event = reversed.event = &unwanted;
    ck_assert_str_eq(string(meaning_change(plain, copied).summary), "");
    ck_assert_str_eq(string(meaning_change(lower, copied).summary), "");
    ck_assert_str_eq(string(meaning_change(higher, copied).after), "Survival; lower is better; unwanted event");
    ck_assert_str_eq(string(meaning_change(higher, reversed).after), "Survival; unwanted event");
}
END_TEST

static struct evd_amendment criteria_change(const char *was, const char *is, size_t added_reasons) {
    struct evd_exclusion_reason reason = {.label = EVD_TEXT("Animals")};
    struct evd_profile_definition before = {.criteria = evd_text_from(was)};
    struct evd_profile_definition after = {.criteria = evd_text_from(is), .reasons = {&reason, added_reasons}};
    return evd_criteria_change(&(struct evd_profile_version){.definition = &before},
                               &(struct evd_profile_version){.definition = &after}, EVD_TEXT("Full text"), arena())
        .amendment;
}

START_TEST(criteria_are_compared_by_line) {
    ck_assert_str_eq(string(criteria_change("Adults\nTrials", " Trials\r\n\nAdults\n", 0).summary), "");
    const struct evd_amendment change = criteria_change("Adults\nTrials", "Adults\nCohorts", 1);
    ck_assert_str_eq(string(change.summary), "The criteria and reasons for exclusion of “Full text” were changed.");
    ck_assert_str_eq(string(change.before), "Trials");
    ck_assert_str_eq(string(change.after), "Cohorts\nReason for exclusion: Animals");
}
END_TEST

START_TEST(a_long_change_is_cut_between_characters) {
    char *text = evd_arena_alloc(arena(), 3001);
    for (size_t i = 0; i < 3000; i++)
        text[i] = "語"[i % 3];
    const struct evd_text after = criteria_change("", text, 0).after;
    ck_assert_uint_eq(after.size_bytes, 1998 + strlen("…"));
    ck_assert(evd_text_is_utf8(after));
}
END_TEST

static const char *outcomes_change(size_t was, size_t is, enum evd_measure measure) {
    struct evd_question_option options[] = {{.id = EVD_TEXT("a"), .label = EVD_TEXT("Pain")},
                                            {.id = EVD_TEXT("b"), .label = EVD_TEXT("Death")}};
    struct evd_question before = {.measures = evd_name_of(measure), .options = {options, was}};
    struct evd_question after = {.measures = evd_name_of(measure), .options = {options, is}};
    return string(evd_outcomes_change(&(struct evd_form_version){.questions = {&before, 1}},
                                      &(struct evd_form_version){.questions = {&after, 1}}, EVD_TEXT("Data"),
                                      (struct evd_imported_labels){0}, arena())
                      .amendment.summary);
}

START_TEST(only_the_listed_outcomes_of_a_form_count) {
    ck_assert_str_eq(outcomes_change(1, 2, EVD_MEASURE_LISTED_OUTCOME), "Outcomes were added to the form “Data”.");
    ck_assert_str_eq(outcomes_change(2, 1, EVD_MEASURE_LISTED_OUTCOME), "Outcomes were removed from the form “Data”.");
    ck_assert_str_eq(outcomes_change(1, 2, EVD_NONE_OF_measure), "");
}
END_TEST

START_TEST(a_renamed_outcome_is_neither_removed_nor_added) {
    struct evd_question_option was[] = {{.id = EVD_TEXT("a"), .label = EVD_TEXT("Pain")}},
                               is[] = {{.id = EVD_TEXT("a"), .label = EVD_TEXT("Knee pain")},
                                       {.id = EVD_TEXT("b"), .label = EVD_TEXT("Death")}};
    struct evd_question before = {.measures = evd_name_of(EVD_MEASURE_LISTED_OUTCOME), .options = {was, 1}};
    struct evd_question after = {.measures = before.measures, .options = {is, 2}};
    const struct evd_form_version versions[] = {{.questions = {&before, 1}}, {.questions = {&after, 1}}};
    struct evd_protocol_change change =
        evd_outcomes_change(&versions[0], &versions[1], EVD_TEXT("Data"), (struct evd_imported_labels){0}, arena());
    ck_assert_str_eq(string(change.amendment.summary),
                     "Outcomes were added to the form “Data”. The outcome “Pain” was renamed “Knee pain”.");
    ck_assert_str_eq(string(change.amendment.before), "");
    ck_assert_str_eq(string(change.amendment.after), "Death");

    after.options.count = 1;
    change =
        evd_outcomes_change(&versions[0], &versions[1], EVD_TEXT("Data"), (struct evd_imported_labels){0}, arena());
    ck_assert_str_eq(string(change.amendment.summary), "The outcome “Pain” was renamed “Knee pain”.");
    ck_assert_uint_eq(change.settings, 1);
    ck_assert(!evd_uuid_equal(change.finds, change.leaves));

    struct evd_uuid_map imported;
    evd_uuid_map_init(&imported, arena(), 1);
    evd_imported_labels_add(&imported, &versions[0]);
    change = evd_outcomes_change(&versions[0], &versions[1], EVD_TEXT("Data"),
                                 (struct evd_imported_labels){.keys = &imported}, arena());
    ck_assert_str_eq(string(change.amendment.summary), "");
    change = evd_outcomes_change(&versions[1], &versions[0], EVD_TEXT("Data"),
                                 (struct evd_imported_labels){.keys = &imported}, arena());
    ck_assert_str_eq(string(change.amendment.summary), "");
    change = evd_outcomes_change(&versions[1], &versions[0], EVD_TEXT("Data"),
                                 (struct evd_imported_labels){.keys = &imported, .is_explained = true}, arena());
    ck_assert_str_eq(string(change.amendment.summary), "The outcome “Knee pain” was renamed “Pain”.");
}
END_TEST

START_TEST(a_removal_is_reported_although_another_outcome_takes_the_label) {
    struct evd_question_option was[] = {{.id = EVD_TEXT("a"), .label = EVD_TEXT("Pain")},
                                        {.id = EVD_TEXT("b"), .label = EVD_TEXT("Knee pain")}},
                               is[] = {{.id = EVD_TEXT("b"), .label = EVD_TEXT("Pain")}};
    struct evd_question before = {.measures = evd_name_of(EVD_MEASURE_LISTED_OUTCOME), .options = {was, 2}};
    struct evd_question after = {.measures = before.measures, .options = {is, 1}};
    const struct evd_form_version versions[] = {{.questions = {&before, 1}}, {.questions = {&after, 1}}};
    const struct evd_protocol_change change =
        evd_outcomes_change(&versions[0], &versions[1], EVD_TEXT("Data"), (struct evd_imported_labels){0}, arena());
    ck_assert_str_eq(string(change.amendment.summary),
                     "Outcomes were removed from the form “Data”. The outcome “Knee pain” was renamed “Pain”.");
    ck_assert_str_eq(string(change.amendment.before), "Pain (removed)");
    ck_assert_str_eq(string(change.amendment.after), "");
}
END_TEST

/* NULL: the plan has no analysis. */
static struct evd_protocol_change change_at(enum evd_plan_basis basis, struct evd_analysis_definition *was,
                                            struct evd_analysis_definition *is) {
    struct evd_analysis before = {.id = {{1}}, .version = 1, .definition = was};
    struct evd_analysis after = {.id = {{1}}, .version = 2, .definition = is};
    return evd_plan_change(
        (struct evd_plan_ends){.basis = basis,
                               .before = &(struct evd_analysis_plan){.analyses = {&before, was != NULL}},
                               .after =
                                   &(struct evd_analysis_plan){.base.stamp = 20, .analyses = {&after, is != NULL}}},
        before.id, arena());
}

static struct evd_protocol_change analysis_change(struct evd_analysis_definition *was,
                                                  struct evd_analysis_definition *is) {
    return change_at(EVD_BASIS_EXPLAINED, was, is);
}

START_TEST(an_analysis_changes_with_its_method_and_not_with_its_name_or_layout) {
    struct evd_analysis_definition was = {.name = EVD_TEXT("Pain"), .measure = evd_name_of(EVD_EFFECT_MD)}, is = was;
    is.name = EVD_TEXT("Ache");
    is.axis_to = EVD_TEXT("5");
    is.model = evd_name_of(EVD_POOLING_REML);
    ck_assert_str_eq(string(analysis_change(&was, &is).amendment.summary), "");
    is.model = evd_name_of(EVD_POOLING_INVERSE_VARIANCE);
    is.measure = evd_name_of(EVD_EFFECT_SMD);
    const struct evd_amendment change = analysis_change(&was, &is).amendment;
    ck_assert_str_eq(string(change.summary),
                     "The analysis “Ache” was changed in its effect measure and statistical model.");
    ck_assert_str_eq(string(change.before), "Measure: MD\nModel: random effects (REML)");
    is = was;
    is.score = evd_name_of(EVD_SCORE_CHANGE);
    const struct evd_amendment scores = analysis_change(&was, &is).amendment;
    ck_assert_str_eq(string(scores.summary),
                     "The analysis “Pain” was changed in its choice of final or change scores.");
    ck_assert_str_eq(string(scores.after), "Scores: changes from baseline");
    is = was;
    is.hartung_knapp = true;
    ck_assert_str_eq(string(analysis_change(&was, &is).amendment.before), "Interval: Wald");
    struct evd_analysis_definition logit = {.name = EVD_TEXT("Pain"), .measure.value = EVD_EFFECT_PROPORTION};
    is = logit;
    is.freeman_tukey = true;
    ck_assert_str_eq(string(analysis_change(&logit, &is).amendment.summary),
                     "The analysis “Pain” was changed in its transformation.");
    is = was;
    is.without_high_risk = true;
    ck_assert_str_eq(string(analysis_change(&was, &is).amendment.before), "Studies at high risk of bias: included");
    is = was;
    is.conversions = &(struct evd_analysis_conversions){0};
    ck_assert_str_eq(string(analysis_change(&was, &is).amendment.summary), "");
    is.conversions->medians = true;
    ck_assert_str_eq(string(analysis_change(&was, &is).amendment.after), "Converted: medians to means");
    is = was;
    is.experiments_apart = true;
    is.trim_fill_estimator = evd_name_of(EVD_ESTIMATOR_R0);
    is.restrictions.items = &(struct evd_analysis_restriction){.question = EVD_TEXT("dose"), .to = EVD_TEXT("20")};
    is.restrictions.count = 1;
    ck_assert_str_eq(
        string(analysis_change(&was, &is).amendment.after),
        "Rows: one for each experiment\nEstimator of trim and fill: R0\nRestricted by “dose” to: at most 20");
}
END_TEST

#define DEFINED(...)                                                                                                   \
    { .name = EVD_TEXT_INIT("Pain"), .measure.value = EVD_EFFECT_OR, __VA_ARGS__ }
#define CORRELATED(rho) DEFINED(.three_level = true, .experiments_apart = true, .row_correlation = EVD_TEXT_INIT(rho))

START_TEST(each_method_has_its_own_name_and_lines) {
    static struct evd_text year = EVD_TEXT_INIT("$year");
    static struct {
        struct evd_analysis_definition was, is;
        const char *aspects, *lines;
    } cases[] = {
        {DEFINED(), DEFINED(.hartung_knapp = true), "confidence interval", "Interval: Hartung-Knapp"},
        {DEFINED(), DEFINED(.prediction.value = EVD_PREDICTION_T), "prediction interval",
         "Prediction interval: by t, from five studies"},
        {DEFINED(), DEFINED(.asymmetry_test.value = EVD_ASYMMETRY_PETERS), "test of asymmetry",
         "Test of asymmetry: Peters'"},
        {DEFINED(), DEFINED(.mantel_haenszel_random = true), "statistical model",
         "Model: random effects (Mantel-Haenszel)"},
        {DEFINED(), DEFINED(.conventions.value = EVD_CONVENTIONS_REVMAN5), "statistical model",
         "Conventions: RevMan 5's"},
        {DEFINED(), DEFINED(.experiments_apart = true), "unit of analysis", "Rows: one for each experiment"},
        {DEFINED(), DEFINED(.shared_control.value = EVD_SHARED_CONTROL_COMBINED), "unit of analysis",
         "Arms that share a control: combined in the total"},
        {DEFINED(), DEFINED(.moderators = {&year, 1}), "meta-regression", "Meta-regression on: “Year of publication”"},
        {DEFINED(.experiments_apart = true), DEFINED(.experiments_apart = true, .three_level = true),
         "statistical model", "Model: random effects in three levels (REML)"},
        {DEFINED(), CORRELATED("0.5"), "statistical model and unit of analysis",
         "Model: random effects for correlated results (REML)\nCorrelation of results that share participants: 0.5\n"
         "Rows: one for each result\nInterval: cluster-robust"},
        {CORRELATED("0.5"), CORRELATED("0.8"), "assumed correlation",
         "Correlation of results that share participants: 0.8"},
    };
    for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
        const struct evd_amendment change = analysis_change(&cases[i].was, &cases[i].is).amendment;
        ck_assert_str_eq(string(change.summary),
                         evd_text_print(arena(), "The analysis “Pain” was changed in its %s.", cases[i].aspects).bytes);
        ck_assert_str_eq(string(change.after), cases[i].lines);
    }
}
END_TEST

START_TEST(only_what_the_protocol_stated_is_amended) {
    enum { PETERS = EVD_ASYMMETRY_PETERS, EGGER = EVD_ASYMMETRY_EGGER, UNTESTED = EVD_ASYMMETRY_UNTESTED };
    static struct evd_text texts[] = {EVD_TEXT_INIT("8 weeks"), EVD_TEXT_INIT("$year")};
    static struct evd_analysis_conversions medians = {.medians = true};
    static struct {
        struct evd_analysis_definition was, is;
        const char *amends; /* if it was entered late, was planned, or follows chosen methods */
    } cases[] = {
        {DEFINED(), DEFINED(.moderators = {&texts[1], 1}), "---"},
        {DEFINED(.moderators = {&texts[1], 1}), DEFINED(), "-p-"},
        {DEFINED(.times = {texts, 1}), DEFINED(.times = {texts, 2}), "---"},
        {DEFINED(.times = {texts, 2}), DEFINED(.times = {texts, 1}), "-p-"},
        {DEFINED(), {.measure.value = EVD_EFFECT_RD}, "-p-"},
        {DEFINED(), DEFINED(.conversions = &medians), "---"},
        {DEFINED(.prediction.value = EVD_PREDICTION_T), DEFINED(), "---"},
        {DEFINED(), DEFINED(.experiments_apart = true), "---"},
        {DEFINED(.asymmetry_test.value = PETERS), DEFINED(.asymmetry_test.value = EGGER), "---"},
        {DEFINED(.asymmetry_test.value = PETERS), DEFINED(.asymmetry_test.value = UNTESTED), "--m"},
        {{.measure.value = EVD_EFFECT_PROPORTION, .glmm = true}, {.measure.value = EVD_EFFECT_PROPORTION}, "---"},
        {{.measure.value = EVD_EFFECT_PROPORTION}, {.measure.value = EVD_EFFECT_PROPORTION, .glmm = true}, "---"},
        {DEFINED(), DEFINED(.hartung_knapp = true), "--m"},
        {DEFINED(.model.value = EVD_POOLING_INVERSE_VARIANCE), DEFINED(), "-p-"},
        {DEFINED(), CORRELATED("0.5"), "--m"},
        {CORRELATED("0.5"), CORRELATED("0.8"), "-p-"},
    };
    struct evd_review_methods chosen = {.model.value = EVD_POOLING_REML, .regression_test = true};
    for (size_t i = 0; i < sizeof cases / sizeof *cases; i++)
        for (const char *each = "lpm", *expected = cases[i].amends; *each != '\0'; each++, expected++) {
            struct evd_review_methods *methods = *each == 'm' ? &chosen : NULL;
            struct evd_analysis before = {.version = 1, .definition = &cases[i].was},
                                after = {.version = 2, .definition = &cases[i].is};
            const struct evd_plan_ends ends = {
                .basis = *each == 'p' ? EVD_BASIS_PLANNED : EVD_BASIS_NONE,
                .before = &(struct evd_analysis_plan){.analyses = {&before, 1}, .methods = methods},
                .after = &(struct evd_analysis_plan){.analyses = {&after, 1}, .methods = methods}};
            const struct evd_protocol_change change = evd_plan_change(ends, before.id, arena());
            ck_assert_msg((change.amendment.summary.size_bytes > 0) == (*expected != '-'), "case %zu, %c", i, *each);
        }
}
END_TEST

START_TEST(a_glmm_that_a_change_of_the_methods_skipped_has_not_changed) {
    struct evd_analysis_definition glmm = {.measure.value = EVD_EFFECT_PROPORTION, .glmm = true};
    struct evd_analysis before = {.version = 1, .definition = &glmm}, renamed = {.version = 2, .definition = &glmm};
    struct evd_review_methods wald = {.model.value = EVD_POOLING_REML}, knapp = wald;
    knapp.hartung_knapp = true;
    const struct evd_plan_ends ends = {
        .basis = EVD_BASIS_EXPLAINED,
        .before = &(struct evd_analysis_plan){.analyses = {&before, 1}, .methods = &wald},
        .after = &(struct evd_analysis_plan){.analyses = {&renamed, 1}, .methods = &knapp}};
    ck_assert_str_eq(string(evd_plan_change(ends, before.id, arena()).amendment.summary), "");
}
END_TEST

/* One analysis after each command, the first of which adds it. Command n has stamp 10 * n + 10. */
struct state {
    bool is_absent, hartung_knapp, without_high_risk, has_reason, is_imported;
    size_t period;
};

enum { BEGUN = 5, PLANNED = 15, NOT_BEGUN = 1000 }; /* when the work begins */

static const struct state absent = {.is_absent = true}, plain, knapp = {.hartung_knapp = true},
                          low_risk = {.without_high_risk = true},
                          both = {.hartung_knapp = true, .without_high_risk = true};

static struct evd_protocol_change compare_states(const struct state *was, const struct state *is,
                                                 enum evd_plan_basis basis) {
    struct evd_analysis_definition definitions[2];
    for (size_t i = 0; i < 2; i++) {
        const struct state *state = i == 0 ? was : is;
        definitions[i] = (struct evd_analysis_definition){.name = EVD_TEXT("Pain"),
                                                          .measure = evd_name_of(EVD_EFFECT_MD),
                                                          .hartung_knapp = state->hartung_knapp,
                                                          .without_high_risk = state->without_high_risk};
    }
    return change_at(basis, was->is_absent ? NULL : &definitions[0], is->is_absent ? NULL : &definitions[1]);
}

static struct evd_protocol_change compare_ends(void *self, const struct evd_plan_edit *first,
                                               const struct evd_plan_edit *last, enum evd_plan_basis basis) {
    (void)self;
    return compare_states((const struct state *)first->source - 1, last->source, basis);
}

/* "COMMAND: LINES THAT CAME, or the summary; " for each amendment, and then the undone settings. */
static const char *net_of(evd_stamp began, const struct state *states, size_t count) {
    struct evd_plan_edit *edits = EVD_NEW_ARRAY(arena(), struct evd_plan_edit, count);
    for (size_t i = 1; i < count; i++) {
        edits[i] = (struct evd_plan_edit){.change = compare_states(&states[i - 1], &states[i], EVD_BASIS_EXPLAINED),
                                          .began = began,
                                          .period = states[i].period,
                                          .follows_own_version = states[i].period > 0,
                                          .has_reason = states[i].has_reason,
                                          .is_imported = states[i].is_imported,
                                          .source = &states[i]};
        edits[i].change.amendment.id = (evd_uuid){{(uint8_t)i}};
        edits[i].change.amendment.stamp = 10 * i;
    }
    const struct evd_net_changes net = evd_net_changes_of(
        (struct evd_plan_history){.edits = edits + 1, .edit_count = count - 1, .compare = compare_ends}, arena());
    const char *text = "";
    for (const struct evd_amendment *each = net.items; each < net.items + net.count; each++)
        text = evd_text_print(arena(), "%s%d: %s; ", text, (int)each->stamp / 10 - 1,
                              string(each->after.size_bytes > 0 ? each->after : each->summary))
                   .bytes;
    return evd_text_print(arena(), "%s%d undone", text, (int)net.undone_count).bytes;
}

#define NET_OF(began, ...)                                                                                             \
    net_of(began, (struct state[]){absent, __VA_ARGS__},                                                               \
           1 + sizeof((struct state[]){__VA_ARGS__}) / sizeof(struct state))

START_TEST(settings_that_were_undone_are_counted_and_are_no_amendments) {
    ck_assert_str_eq(NET_OF(PLANNED, both, knapp, both, low_risk, both), "2 undone");
    ck_assert_str_eq(NET_OF(PLANNED, knapp, plain, knapp, plain, knapp), "1 undone");
    ck_assert_str_eq(NET_OF(PLANNED, both, low_risk, plain, low_risk), "1: Interval: Wald; 1 undone");
    ck_assert_str_eq(NET_OF(PLANNED, both, knapp, plain),
                     "2: Interval: Wald\nStudies at high risk of bias: included; 0 undone");
    ck_assert_str_eq(NET_OF(BEGUN, plain, knapp, absent), "1 undone");
}
END_TEST

START_TEST(an_analysis_is_a_plan_if_the_team_entered_it_before_the_work_or_published_it) {
    const struct state imported = {.is_imported = true}, removed_later = {.is_absent = true, .period = 1};
    ck_assert_str_eq(NET_OF(PLANNED, plain, knapp, absent), "2: The analysis “Pain” was removed.; 0 undone");
    ck_assert_str_eq(NET_OF(NOT_BEGUN, knapp, plain, absent), "0 undone");
    ck_assert_str_eq(NET_OF(BEGUN, knapp, plain), "0 undone");
    ck_assert_str_eq(NET_OF(PLANNED, imported, absent), "0 undone");
    ck_assert_str_eq(NET_OF(BEGUN, plain, removed_later), "1: The analysis “Pain” was removed.; 0 undone");
}
END_TEST

START_TEST(a_version_or_a_reason_ends_an_amendment) {
    const struct state updated = {.hartung_knapp = true, .period = 1},
                       explained = {.without_high_risk = true, .has_reason = true};
    ck_assert_str_eq(NET_OF(PLANNED, knapp, plain, updated), "1: Interval: Wald; 2: Interval: Hartung-Knapp; 0 undone");
    ck_assert_str_eq(NET_OF(PLANNED, both, explained, plain),
                     "1: Interval: Wald; 2: Studies at high risk of bias: included; 0 undone");
    ck_assert_str_eq(NET_OF(PLANNED, both, explained, both), "1 undone");
}
END_TEST

START_TEST(a_change_that_somebody_explained_stays_an_amendment) {
    const struct state added = {.has_reason = true}, explained = {.without_high_risk = true, .has_reason = true};
    ck_assert_str_eq(NET_OF(BEGUN, added, knapp), "0: The analysis “Pain” was added.; 0 undone");
    ck_assert_str_eq(NET_OF(BEGUN, plain, explained), "1: Studies at high risk of bias: left out; 0 undone");
}
END_TEST

static struct evd_protocol_change leaving_out(const char *summary, const char *reason) {
    struct evd_change_text wording = evd_change_text_new(arena());
    evd_buffer_add_text(&wording.summary, evd_text_from(summary));
    evd_lines_add(&wording.after, "Model: ", EVD_TEXT("REML"));
    evd_lines_add(&wording.after, "Left out: ", evd_text_from(reason));
    return evd_change_of(EVD_AMENDED_CRITERIA, &(struct evd_record){0}, evd_uuid_nil(), &wording);
}

START_TEST(joined_changes_repeat_no_setting_and_keep_each_typed_reason_whole) {
    const struct evd_protocol_change changes[] = {leaving_out("A.", "Small\nSee p. 2"),
                                                  leaving_out("B.", "Old\nSee p. 2")};
    const struct evd_amendment joined = evd_changes_join(changes, 2, arena());
    ck_assert_str_eq(string(joined.summary), "A. B.");
    ck_assert_str_eq(string(joined.before), "");
    ck_assert_str_eq(string(joined.after), "Model: REML\nLeft out: Small\nSee p. 2\nLeft out: Old\nSee p. 2");
}
END_TEST

EVD_TEST_MAIN("domain: amendments", joined_changes_repeat_no_setting_and_keep_each_typed_reason_whole,
              a_change_that_somebody_explained_stays_an_amendment,
              stating_the_question_is_no_change_but_clearing_and_restating_it_is,
              the_kind_of_question_changes_only_if_it_was_stated, an_event_or_a_rank_changes_only_if_it_was_stated,
              a_first_event_is_a_change_only_if_it_reverses_the_sides_of_counts, criteria_are_compared_by_line,
              a_long_change_is_cut_between_characters, only_the_listed_outcomes_of_a_form_count,
              a_renamed_outcome_is_neither_removed_nor_added,
              a_removal_is_reported_although_another_outcome_takes_the_label,
              an_analysis_changes_with_its_method_and_not_with_its_name_or_layout,
              each_method_has_its_own_name_and_lines, only_what_the_protocol_stated_is_amended,
              a_glmm_that_a_change_of_the_methods_skipped_has_not_changed,
              settings_that_were_undone_are_counted_and_are_no_amendments,
              an_analysis_is_a_plan_if_the_team_entered_it_before_the_work_or_published_it,
              a_version_or_a_reason_ends_an_amendment)
