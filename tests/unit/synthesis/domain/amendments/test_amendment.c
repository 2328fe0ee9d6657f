#include "../../../../support/test.h"

#include "evidenced/base/arena.h"
#include "evidenced/synthesis/domain/amendments/net_changes.h"
#include "synthesis/domain/amendments/change_text.h"

#include <ctype.h>

static struct evd_arena *arena(void) {
    static struct evd_arena shared;
    if (shared.cap_bytes == 0) evd_arena_init(&shared, 1 << 22);
    return &shared;
}

static const char *string(struct evd_text text) {
    return text.size_bytes == 0 ? "" : evd_text_copy(arena(), text).bytes;
}

static struct evd_amendment population_change(const char *was, const char *is, enum evd_compared_parts parts) {
    struct evd_protocol_statements before = {.population = evd_text_from(was), .funding = EVD_TEXT("None")};
    struct evd_protocol_statements after = {.population = evd_text_from(is)};
    return evd_question_change(&(struct evd_protocol_entry){.statements = &before},
                               &(struct evd_protocol_entry){.statements = &after}, parts, arena())
        .amendment;
}

START_TEST(stating_the_question_changes_nothing_stated_but_clearing_it_does) {
    ck_assert_str_eq(string(population_change("", "Adults", EVD_STATED_PARTS).summary), "");
    ck_assert_str_eq(string(population_change("", "Adults", EVD_ALL_PARTS).summary),
                     "The review's population was stated.");
    ck_assert_str_eq(string(population_change("Adults", "Adults ", EVD_ALL_PARTS).summary), "");
    const struct evd_amendment cleared = population_change("Adults", "", EVD_STATED_PARTS);
    ck_assert_str_eq(string(cleared.summary), "The review's population was changed.");
    ck_assert_str_eq(string(cleared.before), "Population: Adults");
}
END_TEST

static struct evd_amendment kind_change(int was, int is) {
    struct evd_protocol_statements before = {.kind.value = was}, after = {.kind.value = is};
    return evd_question_change(&(struct evd_protocol_entry){.statements = &before},
                               &(struct evd_protocol_entry){.statements = &after}, EVD_STATED_PARTS, arena())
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
                               &(struct evd_form_version){.questions = {&after, 1}}, EVD_TEXT("Data"), EVD_STATED_PARTS,
                               arena())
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
                               &(struct evd_profile_version){.definition = &after}, EVD_TEXT("Full text"),
                               EVD_STATED_PARTS, arena())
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

START_TEST(the_first_criteria_change_nothing_stated_even_with_other_reasons) {
    ck_assert_str_eq(string(criteria_change("", "Adults", 1).summary), "");
    ck_assert_str_eq(string(criteria_change("Adults", "", 0).before), "Adults");
}
END_TEST

START_TEST(a_long_change_is_cut_between_characters) {
    char *text = evd_arena_alloc(arena(), 3001);
    for (size_t i = 0; i < 3000; i++)
        text[i] = "語"[i % 3];
    const struct evd_text after = criteria_change("Adults", text, 0).after;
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
                                      EVD_STATED_PARTS, arena())
                      .amendment.summary);
}

START_TEST(only_the_listed_outcomes_of_a_form_count) {
    ck_assert_str_eq(outcomes_change(1, 2, EVD_MEASURE_LISTED_OUTCOME), "Outcomes were added to the form “Data”.");
    ck_assert_str_eq(outcomes_change(2, 1, EVD_MEASURE_LISTED_OUTCOME), "Outcomes were removed from the form “Data”.");
    ck_assert_str_eq(outcomes_change(0, 2, EVD_MEASURE_LISTED_OUTCOME), "");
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
        evd_outcomes_change(&versions[0], &versions[1], EVD_TEXT("Data"), EVD_STATED_PARTS, arena());
    ck_assert_str_eq(string(change.amendment.summary),
                     "Outcomes were added to the form “Data”. The outcome “Pain” was renamed “Knee pain”.");
    ck_assert_str_eq(string(change.amendment.before), "");
    ck_assert_str_eq(string(change.amendment.after), "Death");

    after.options.count = 1;
    change = evd_outcomes_change(&versions[0], &versions[1], EVD_TEXT("Data"), EVD_STATED_PARTS, arena());
    ck_assert_str_eq(string(change.amendment.summary), "The outcome “Pain” was renamed “Knee pain”.");
    ck_assert_uint_eq(change.settings, 1);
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
        evd_outcomes_change(&versions[0], &versions[1], EVD_TEXT("Data"), EVD_STATED_PARTS, arena());
    ck_assert_str_eq(string(change.amendment.summary),
                     "Outcomes were removed from the form “Data”. The outcome “Knee pain” was renamed “Pain”.");
    ck_assert_str_eq(string(change.amendment.before), "Pain (removed)");
    ck_assert_str_eq(string(change.amendment.after), "");
}
END_TEST

/* NULL: the plan has no analysis. */
static struct evd_protocol_change analysis_change(struct evd_analysis_definition *was,
                                                  struct evd_analysis_definition *is) {
    struct evd_analysis before = {.id = {{1}}, .version = 1, .definition = was};
    struct evd_analysis after = {.id = {{1}}, .version = 2, .definition = is};
    return evd_plan_change(
        (struct evd_plan_ends){.parts = EVD_ALL_PARTS,
                               .before = &(struct evd_analysis_plan){.analyses = {&before, was != NULL}},
                               .after =
                                   &(struct evd_analysis_plan){.base.stamp = 20, .analyses = {&after, is != NULL}}},
        before.id, arena());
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

static const char *first_choice(size_t analysis_count, enum evd_compared_parts parts) {
    struct evd_analysis_definition definition = DEFINED();
    struct evd_analysis analysis = {.definition = &definition};
    struct evd_review_methods knapp = {.model.value = EVD_POOLING_REML, .hartung_knapp = true, .regression_test = true};
    const struct evd_plan_ends ends = {.parts = parts,
                                       .before = &(struct evd_analysis_plan){.analyses = {&analysis, analysis_count}},
                                       .after = &(struct evd_analysis_plan){.methods = &knapp}};
    return string(evd_plan_change(ends, evd_methods_subject(), arena()).amendment.summary);
}

START_TEST(the_first_methods_change_only_defaults_that_an_analysis_used) {
    ck_assert_str_eq(first_choice(0, EVD_STATED_PARTS), "");
    ck_assert_str_eq(first_choice(1, EVD_STATED_PARTS), "The statistical methods were changed.");
    ck_assert_str_eq(first_choice(1, EVD_ALL_PARTS), "The statistical methods were chosen.");
}
END_TEST

START_TEST(a_glmm_that_a_change_of_the_methods_skipped_has_not_changed) {
    struct evd_analysis_definition glmm = {.measure.value = EVD_EFFECT_PROPORTION, .glmm = true};
    struct evd_analysis before = {.version = 1, .definition = &glmm}, renamed = {.version = 2, .definition = &glmm};
    struct evd_review_methods wald = {.model.value = EVD_POOLING_REML}, knapp = wald;
    knapp.hartung_knapp = true;
    const struct evd_plan_ends ends = {
        .parts = EVD_ALL_PARTS,
        .before = &(struct evd_analysis_plan){.analyses = {&before, 1}, .methods = &wald},
        .after = &(struct evd_analysis_plan){.analyses = {&renamed, 1}, .methods = &knapp}};
    ck_assert_str_eq(string(evd_plan_change(ends, before.id, arena()).amendment.summary), "");
}
END_TEST

/*
 * A history is written as the criteria after each edit, one letter each, or "-" for none. "|" fixes the protocol, "!"
 * gives the edit before it a reason, and "." confirms all before it. A small letter adds a reason for exclusion.
 */
struct criteria_edit {
    char before, after;
};

static struct evd_protocol_change compare_letters(char was, char is, enum evd_compared_parts parts) {
    struct evd_exclusion_reason reason = {.id = EVD_TEXT("r"), .label = EVD_TEXT("R")};
    const char old = (char)toupper(was), new = (char)toupper(is);
    struct evd_profile_definition before = {.criteria = {&old, was != '-'}, .reasons = {&reason, old != was}},
                                  after = {.criteria = {&new, is != '-'}, .reasons = {&reason, new != is}};
    return evd_criteria_change(&(struct evd_profile_version){.definition = &before},
                               &(struct evd_profile_version){.definition = &after}, EVD_TEXT("All"), parts, arena());
}

static struct evd_protocol_change compare_ends(void *self, const struct evd_plan_edit *first,
                                               const struct evd_plan_edit *last, enum evd_compared_parts parts) {
    const struct criteria_edit *start = first->source, *end = last->source;
    (void)self;
    return compare_letters(start->before, end->after, parts);
}

/* "BEFORE>AFTER " for each amendment, and "?" if a confirmation is needed. */
static const char *net_of(const char *story, bool is_marked) {
    enum { MOST_EDITS = 10 };
    struct evd_plan_edit edits[MOST_EDITS];
    struct criteria_edit sources[MOST_EDITS];
    struct evd_plan_history history = {.edits = edits, .is_marked = is_marked, .compare = compare_ends};
    size_t period = 0;
    for (char last = '-'; *story != '\0'; story++) {
        const size_t at = history.edit_count;
        if (*story == '|') period++;
        if (*story == '!') edits[at - 1].has_reason = true;
        if (*story == '.') history.confirmed = at;
        if (strchr("|!.", *story) != NULL) continue;
        sources[at] = (struct criteria_edit){.before = last, .after = *story};
        edits[at] = (struct evd_plan_edit){.change = compare_letters(last, *story, EVD_ALL_PARTS),
                                           .period = period,
                                           .republishes = at > 0,
                                           .source = &sources[at]};
        edits[at].change.amendment.id = (evd_uuid){{(uint8_t)at}};
        edits[at].change.amendment.stamp = ++history.edit_count;
        last = *story;
    }
    const struct evd_net_changes net = evd_net_changes_of(history, arena());
    const char *text = "";
    for (const struct evd_amendment *each = net.amendments.items; each < net.amendments.items + net.amendments.count;
         each++)
        text = evd_text_print(arena(), "%s%s>%s ", text, string(each->before), string(each->after)).bytes;
    return evd_text_print(arena(), "%s%s", text, net.needs_confirmation ? "?" : "").bytes;
}

START_TEST(an_amendment_is_a_net_difference_from_a_fixed_protocol) {
    static const struct {
        const char *story;
        bool is_marked;
        const char *expected;
    } cases[] = {
        {"A", false, ""},
        {"-A", false, "?"},
        {"ABC", false, "?"},
        {"ABC.", false, ""},
        {"AB.C", false, "?"},
        {"AB|CD", true, "B>D "},
        {"AB|CD", false, "B>D ?"},
        {"AB|", true, "?"},
        {"A|BA", true, "?"},
        {"A|B|A", true, "A>B B>A "},
        {"A|-B", true, "A>B "},
        /* What the fixed protocol left empty. */
        {"|A", true, ""},
        {"|AB", true, "?"},
        {"|AB|C", true, "B>C ?"},
        /* Reasons. */
        {"AB|C!D", true, "B>C C>D "},
        {"ABC!D", false, "B>C ?"},
        {"ABC!D.", false, "B>C "},
        {"AB!", false, "A>B "},
        {"AB!|", true, "A>B "},
        {"|A!", true, ">A "},
        {"AB!A", false, "A>B B>A ?"},
        {"AB!A!", false, "A>B B>A "},
        {"AB!C!B", false, "A>B B>C C>B ?"},
        {"AB!CD!C", false, "A>B C>D D>C ?"},
        {"AB!Aa", false, "A>B B>A\nReason for exclusion: R ?"},
        {"A|B!A", true, "A>B B>A "},
        {"A|BA!", true, "?"},
    };
    for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
        const char *found = net_of(cases[i].story, cases[i].is_marked);
        ck_assert_msg(strcmp(found, cases[i].expected) == 0, "%s gives “%s”", cases[i].story, found);
    }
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
              stating_the_question_changes_nothing_stated_but_clearing_it_does,
              the_first_criteria_change_nothing_stated_even_with_other_reasons,
              the_kind_of_question_changes_only_if_it_was_stated, an_event_or_a_rank_changes_only_if_it_was_stated,
              a_first_event_is_a_change_only_if_it_reverses_the_sides_of_counts, criteria_are_compared_by_line,
              a_long_change_is_cut_between_characters, only_the_listed_outcomes_of_a_form_count,
              a_renamed_outcome_is_neither_removed_nor_added,
              a_removal_is_reported_although_another_outcome_takes_the_label,
              an_analysis_changes_with_its_method_and_not_with_its_name_or_layout,
              each_method_has_its_own_name_and_lines, the_first_methods_change_only_defaults_that_an_analysis_used,
              a_glmm_that_a_change_of_the_methods_skipped_has_not_changed,
              an_amendment_is_a_net_difference_from_a_fixed_protocol)
