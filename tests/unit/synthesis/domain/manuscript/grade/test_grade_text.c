/* The words of the summary of findings, for each measure. */
#include "../../grade/evidence.h"
#include "evidenced/base/array.h"
#include "synthesis/domain/manuscript/grade/text.h"

static struct evd_assumed_risk stated = {.per_1000 = TEXT("400"), .source = TEXT("A registry")},
                               rare = {.per_1000 = TEXT("0.2"), .source = TEXT("A registry")};
static struct evd_familiar_scale
    scale = {.unit = TEXT("mm"), .sd = TEXT("20"), .mean = TEXT("50"), .source = TEXT("Lee")},
    turned = {.unit = TEXT("points"), .sd = TEXT("20"), .source = TEXT("Lee"), .better.value = EVD_BENEFIT_HIGHER};

/* The cells from the pooled effect to the difference, then the last footnote, and any request in brackets. */
static const char *cells_of(const struct evd_grade_row *stored, const struct evd_pooling *pooling) {
    struct evd_arena *arena = test_arena();
    struct evd_grade_footnote notes[EVD_GRADE_ROW_FOOTNOTES];
    struct evd_grade_cell items[EVD_GRADE_COLUMNS] = {0};
    struct evd_grade_row_view row = {.cells = {items, EVD_GRADE_COLUMNS}};
    struct evd_grade_table_view table = {.rows = {&row, 1}, .footnotes.items = notes};
    const struct evd_evidence evidence = evd_evidence_of(stored, pooling, arena);
    const struct evd_grade_format format = evd_grade_format_of(&evidence, arena);
    const char *text = "";
    evd_grade_show_effects(&(struct evd_grade_cells){.table = &table, .row = &row, .arena = arena}, &format);
    for (size_t column = EVD_GRADE_COLUMN_RELATIVE; column <= EVD_GRADE_COLUMN_DIFFERENCE; column++) {
        for (size_t i = 0; i < items[column].lines.count; i++)
            text = EVD_META_PRINT(arena, "%s%s%s", text, i == 0 ? "" : " ", items[column].lines.items[i].bytes);
        text = EVD_META_PRINT(arena, "%s|", text);
    }
    if (table.footnotes.count > 0)
        text = EVD_META_PRINT(arena, "%s%s", text, notes[table.footnotes.count - 1].text.bytes);
    return row.request.size_bytes == 0 ? text : EVD_META_PRINT(arena, "%s [%s]", text, row.request.bytes);
}

START_TEST(each_measure_has_its_absolute_effect_or_says_why_not) {
    static const struct {
        enum evd_meta_measure measure;
        double effect[3];
        struct evd_grade_row row;
        const char *cells;
    } cases[] = {
        {EVD_META_RR,
         {0.92, 0.8, 1.05},
         {.is_event_free = false},
         "RR 0.92 (0.80 to 1.05)|300 per 1,000|276 per 1,000 (240 to 315)|24 fewer per 1,000 (60 fewer to 15 "
         "more)|This is the value in the study's control arm."},
        {EVD_META_RR,
         {0.92, 0.8, 1.05},
         {.is_event_free = true},
         "RR 0.92 (0.80 to 1.05)|700 per 1,000|724 per 1,000 (685 to 760)|24 more per 1,000 (15 fewer to 60 more)|This "
         "is the value in the study's control arm."},
        {EVD_META_RR,
         {0.9, 0.5, 2},
         {.risks = {&rare, 1}},
         "RR 0.90 (0.50 to 2.00)|2 per 10,000|2 per 10,000 (1 to 4)|0.2 fewer per 10,000 (1 fewer to 2 "
         "more)|Source: A registry."},
        {EVD_META_OR,
         {0.73, 0.54, 1},
         {.is_event_free = false},
         "OR 0.73 (0.54 to 1.00)|300 per 1,000|238 per 1,000 (188 to 300)|62 fewer per 1,000 (112 fewer to 0)|This is "
         "the value in the study's control arm."},
        {EVD_META_RD,
         {-0.2, -0.35, -0.05},
         {.is_event_free = false},
         "RD −0.20 (−0.35 to −0.05)|300 per 1,000|100 per 1,000 (0 to 250)|200 fewer per 1,000 (300 fewer to 50 "
         "fewer)|The confidence interval is truncated where the risk would be below 0 or above 100%."},
        {EVD_META_HR,
         {0.7, 0.5, 1.2},
         {.risks = {&stated, 1}, .follow_up = TEXT("5 years")},
         "HR 0.70 (0.50 to 1.20)|400 per 1,000|301 per 1,000 (225 to 458)|99 fewer per 1,000 (175 fewer to 58 "
         "more)|Source: A registry."},
        {EVD_META_HR,
         {0.7, 0.5, 1.2},
         {.risks = {&stated, 1}},
         "HR 0.70 (0.50 to 1.20)||||The absolute effect was not calculated, because a hazard ratio needs a stated risk "
         "and its "
         "follow-up time."},
        {EVD_META_IRR,
         {3, 2, 4},
         {.risks = {&stated, 1}},
         "Rate ratio 3.00 (2.00 to 4.00)|400 per 1,000 person-years|1,200 per 1,000 person-years (800 to 1,600)|800 "
         "more per 1,000 person-years (400 more to 1,200 more)|Source: A registry."},
        {EVD_META_IRR,
         {3, 2, 4},
         {.is_event_free = false},
         "Rate ratio 3.00 (2.00 to 4.00)||||The absolute effect was not calculated, because no rate with the "
         "comparator is "
         "stated."},
        {EVD_META_MD,
         {-2, -5, 1},
         {.is_event_free = true},
         "MD −2.00 (−5.00 to 1.00)|40.00||2.00 lower (5.00 lower to 1.00 higher)|This is the value in the study's "
         "control arm."},
        {EVD_META_SMD,
         {-0.5, -0.8, -0.2},
         {.is_event_free = false},
         "SMD −0.50 (−0.80 to −0.20)|||0.50 standard deviations lower (0.80 lower to 0.20 lower)|The difference is in "
         "standard deviations, and was not converted to the units of a scale."},
        {EVD_META_SMD,
         {-0.5, -0.8, -0.2},
         {.scale = &turned},
         "SMD −0.50 (−0.80 to −0.20)|||10.00 points higher (4.00 higher to 16.00 higher)|The SMD times an SD of 20 "
         "points, where higher is better. Source: Lee."},
        {EVD_META_ROM,
         {0.8, 0.7, 0.9},
         {.scale = &scale},
         "Ratio of means 0.800 (0.700 to 0.900)|50.00 mm|40.00 mm (35.00 to 45.00)|10.00 mm lower (15.00 lower to 5.00 "
         "lower)|Source: Lee."},
        {EVD_META_PROPORTION, {0.2, 0.13, 0.29}, {.is_event_free = false}, "Proportion 20.0% (13.0% to 29.0%)||||"},
        {EVD_META_RATE, {0.2, 0.13, 0.29}, {.is_event_free = false}, "Rate 0.20 (0.13 to 0.29)||||"},
        {EVD_META_CORRELATION, {0.2, 0.13, 0.29}, {.is_event_free = false}, "Correlation 0.20 (0.13 to 0.29)||||"},
    };
    for (size_t i = 0; i < EVD_COUNT_OF(cases); i++) {
        struct evd_pooling *pooling = pooled_as(cases[i].measure, cases[i].effect);
        pooling->better = evd_measure_is_of_risk(cases[i].measure) ? 0 : EVD_BENEFIT_LOWER;
        ck_assert_str_eq(cells_of(&cases[i].row, pooling), cases[i].cells);
    }
    /* With a better side, a risk also has a number needed to treat, whichever people the row counts. */
    for (int is_event_free = 0; is_event_free < 2; is_event_free++) {
        struct evd_pooling *pooling = pooled_as(cases[0].measure, cases[0].effect);
        struct evd_grade_row row = cases[0].row;
        row.is_event_free = is_event_free;
        pooling->better = EVD_BENEFIT_LOWER;
        ck_assert_ptr_nonnull(strstr(cells_of(&row, pooling), "NNTB 42 (NNTB 17 to ∞ to NNTH 67)"));
    }
}
END_TEST

START_TEST(a_median_risk_of_zero_gives_way_to_the_overall_risk_or_asks_for_one) {
    const struct evd_meta_data trials[] = {counts(3, 50, 0, 50), counts(0, 50, 0, 50), counts(2, 100, 8, 100)};
    struct evd_pooling *pooling = pooling_of(EVD_META_RR, trials, 3);
    pooling->meta.overall.shown = (struct evd_meta_shown){.estimate = 0.5, .lower = 0.25, .upper = 0.75};
    ck_assert_str_eq(cells_of(&(struct evd_grade_row){0}, pooling),
                     "RR 0.50 (0.25 to 0.75)|40 per 1,000|20 per 1,000 (10 to 30)|20 fewer per 1,000 (30 fewer to 10 "
                     "fewer)|This is the risk in all control arms together, because their median is 0 or 100%.");
    ck_assert_ptr_nonnull(strstr(
        cells_of(&(struct evd_grade_row){0}, pooling_of(EVD_META_RR, trials, 1)),
        "||||The absolute effect was not calculated, because the assumed risk is 0 or 100%. [State an assumed risk"));
}
END_TEST

START_TEST(an_estimate_that_takes_the_risk_past_its_bounds_is_not_cut) {
    const struct evd_grade_row row = {.risks = {&stated, 1}};
    ck_assert_ptr_nonnull(strstr(cells_of(&row, pooled_as(EVD_META_RR, (double[]){3, 2, 4})),
                                 "|400 per 1,000|||The risk with the intervention is not given"));
    ck_assert_str_eq(
        cells_of(&row, pooled_as(EVD_META_RD, (double[]){-0.5, -0.6, -0.45})),
        "RD −0.50 (−0.60 to −0.45)|400 per 1,000||500 fewer per 1,000 (600 fewer to 450 fewer)|The risk with the "
        "intervention is not given, because the pooled effect would take the assumed risk below 0 or above 100%. "
        "[State another assumed risk, because the pooled effect does not suit this one.]");
}
END_TEST

START_TEST(a_mean_difference_has_its_unit_and_a_footnote_gives_the_smallest_important_effect) {
    struct evd_pooling *pooling = pooled_as(EVD_META_MD, (double[]){-2, -5, 1});
    pooling->unit = EVD_TEXT("mm");
    ck_assert_str_eq(cells_of(&(struct evd_grade_row){.important_difference = TEXT("5")}, pooling),
                     "MD −2.00 mm (−5.00 to 1.00)|40.00 mm||2.00 mm lower (5.00 lower to 1.00 higher)|The smallest "
                     "important effect was taken to be 5 mm.");
}
END_TEST

/* One row for each letter: r, n or i for its design, in capitals if it is confirmed; o if outdated; - if unrated. */
static const char *methods_of(const char *letters, struct evd_grade_effect *effect, struct evd_grade_row stored) {
    enum { MOST = 4 };
    struct evd_grade_row definitions[MOST] = {stored};
    struct evd_grade_row_view rows[MOST] = {
        {.effects = {effect, effect != NULL},
         .measure = evd_text_from(evd_meta_measure_info(stored.scale == NULL ? EVD_META_MD : EVD_META_SMD)->name)}};
    struct evd_grade_judgement judgements[MOST] = {0};
    struct evd_grade_rating ratings[MOST] = {0};
    struct evd_grade_table_view table = {.rows = {rows, strlen(letters)},
                                         .definition = &(struct evd_grade_definition){.rows = {definitions, MOST}}};
    struct evd_grade_summary summary = {.tables = {&table, 1}};
    for (size_t i = 0; letters[i] != '\0'; i++) {
        static const char designs[] = "rniRNI";
        const char *found = strchr(designs, letters[i]);
        if (letters[i] == '-') continue;
        judgements[i].design =
            evd_name_of(EVD_GRADE_DESIGN_RANDOMISED + (found == NULL ? 0 : (int)(found - designs) % 3));
        ratings[i] = (struct evd_grade_rating){.judgement = &judgements[i],
                                               .confirmer.bytes = {found == NULL || letters[i] < 'a'}};
        rows[i].rating = &ratings[i];
        rows[i].state = evd_name_of(found == NULL ? EVD_GRADE_STATE_OUTDATED : EVD_GRADE_STATE_CURRENT);
        summary.current_count += found != NULL;
    }
    const struct evd_grade_words words = evd_grade_words_of((struct evd_review_scope){0});
    evd_grade_show_methods(&summary, &words, false, test_arena());
    const char *text = "";
    for (size_t i = 0; i < summary.methods.count; i++)
        text = EVD_META_PRINT(test_arena(), "%s%s ", text, summary.methods.items[i].bytes);
    return text;
}

START_TEST(each_sentence_of_the_methods_needs_a_rating_that_makes_it_true) {
    static const struct {
        const char *phrase, *with, *without;
    } cases[] = {{"We used GRADE", "o-", "--"},
                 {"for each outcome", "rr", "r-"},
                 {"for 1 of the 3 outcomes", "r--", "ro-"},
                 {"from randomised trials started at high", "rn", "n-"},
                 {"from non-randomised studies started at low", "n", "ni"},
                 {"from other non-randomised studies started at low", "ni", "i"},
                 {"ROBINS-I started at high", "i", "rn"},
                 {"could be rated up", "i", "r"},
                 {"no second author confirmed", "r-", "R"},
                 {"and a second author confirmed it", "RN", "Rn"},
                 {"confirmed 1 of the 2", "Rr-", "RR"}};
    for (size_t i = 0; i < EVD_COUNT_OF(cases); i++) {
        const struct evd_grade_row none = {0};
        ck_assert_msg(strstr(methods_of(cases[i].with, NULL, none), cases[i].phrase) != NULL, "%s", cases[i].phrase);
        ck_assert_msg(strstr(methods_of(cases[i].without, NULL, none), cases[i].phrase) == NULL, "%s", cases[i].phrase);
    }
}
END_TEST

START_TEST(the_methods_say_what_was_assumed) {
    struct evd_grade_effect effect = {.per = 1000, .comparator = TEXT("300")};
    struct evd_grade_effect of_means = {.per = 0};
    ck_assert_str_eq(methods_of("-", &of_means, (struct evd_grade_row){0}), "");
    ck_assert_ptr_nonnull(
        strstr(methods_of("-", &of_means, (struct evd_grade_row){.scale = &scale}), "on a familiar scale"));
    ck_assert_str_eq(methods_of("-", NULL, (struct evd_grade_row){0}), "");
    ck_assert_str_eq(methods_of("-", &effect, (struct evd_grade_row){0}),
                     "For absolute effects, we applied the pooled effect to the median risk of the control arms. ");
    ck_assert_str_eq(methods_of("-", &effect, (struct evd_grade_row){.risks = {&stated, 1}}),
                     "For absolute effects, we applied the pooled effect to assumed risks, whose sources are given "
                     "with the table. ");
    effect.is_overall_risk = true;
    ck_assert_ptr_nonnull(
        strstr(methods_of("-", &effect, (struct evd_grade_row){0}), "Where that median was 0 or 100%"));
    struct evd_assumed_risk overall = {.is_overall = true};
    ck_assert_str_eq(methods_of("-", &effect, (struct evd_grade_row){.risks = {&overall, 1}}),
                     "For absolute effects, we applied the pooled effect to the risk in all control arms together. ");
}
END_TEST

START_TEST(only_an_outcome_that_was_not_reported_is_a_missing_result) {
    struct evd_analysis_study studies[] = {{.label = TEXT("Lund"), .reason = TEXT("notReported")},
                                           {.label = TEXT("Berg"), .reason = TEXT("notSought")},
                                           {.label = TEXT("Dahl"), .reason = TEXT("otherComparison")}};
    struct evd_pooling *pooling = pooled_as(EVD_META_RR, (double[]){0.5, 0.4, 0.6});
    const struct evd_grade_row stored = {0};
    struct evd_grade_row_view row = {0};
    pooling->view.studies.items = studies;
    pooling->view.studies.count = EVD_COUNT_OF(studies);
    const struct evd_evidence evidence = evd_evidence_of(&stored, pooling, test_arena());
    const struct evd_grade_format format = evd_grade_format_of(&evidence, test_arena());
    evd_grade_show_facts(&row, &format, &(struct evd_protocol_statements){0});
    const struct evd_grade_facts *bias = &row.domains.items[4];
    ck_assert_uint_eq(bias->facts.count, 3);
    ck_assert_str_eq(string_of(bias->facts.items[1]), "Included studies without a result for this outcome: Lund.");
    ck_assert_ptr_nonnull(strstr(string_of(bias->facts.items[2]), "do not count as missing results: Berg."));
    pooling->has_imported_study = true;
    row = (struct evd_grade_row_view){0};
    evd_grade_show_facts(&row, &format, &(struct evd_protocol_statements){0});
    ck_assert_str_eq(string_of(row.domains.items[4].facts.items[2]),
                     "Studies that do not count as missing results: Berg.");
}
END_TEST

EVD_TEST_MAIN("formats: the summary of findings", only_an_outcome_that_was_not_reported_is_a_missing_result,
              each_measure_has_its_absolute_effect_or_says_why_not,
              a_median_risk_of_zero_gives_way_to_the_overall_risk_or_asks_for_one,
              an_estimate_that_takes_the_risk_past_its_bounds_is_not_cut,
              a_mean_difference_has_its_unit_and_a_footnote_gives_the_smallest_important_effect,
              each_sentence_of_the_methods_needs_a_rating_that_makes_it_true, the_methods_say_what_was_assumed)
