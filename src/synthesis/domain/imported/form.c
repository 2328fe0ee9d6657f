#include "domain/forms/answer_bound.h"
#include "evidenced/base/array.h"
#include "evidenced/synthesis/domain/imported/names.h"
#include "evidenced/synthesis/domain/imported/spelling.h"
#include "evidenced/synthesis/domain/results/unstated_option.h"
#include "synthesis/domain/imported/mapping.h"
#include "synthesis/domain/imported/parts.h"

#include <assert.h>
#include <string.h>

struct draft {
    const struct evd_imported_review *review;
    struct evd_arena *arena;
    struct evd_question *questions;
    struct evd_question_option *titles; /* of the listed outcomes */
    size_t count, title_count;
    struct evd_text section; /* for the next question */
};

static struct evd_question *add(struct draft *draft, struct evd_question question) {
    question.section = draft->section;
    draft->section = (struct evd_text){0};
    draft->questions[draft->count] = question;
    return &draft->questions[draft->count++];
}

static struct evd_text label_of(struct evd_text name) {
    name = evd_text_trim(name);
    return name.size_bytes == 0 ? EVD_TEXT("Unnamed") : evd_text_cut(name, EVD_LIMIT_RESULT_NAME_BYTES);
}

/* Characteristics. */

struct column {
    bool is_used, is_text;
    struct evd_question_option *options;
    size_t option_count;
};

static void add_choice(struct draft *draft, struct column *column, struct evd_uuid_map *seen,
                       const struct evd_imported_value *value) {
    const struct evd_term term = evd_term_of(value->text, draft->arena);
    const struct evd_text parts[] = {{(const char *)&value->characteristic, sizeof value->characteristic},
                                     evd_uuid_part(&term.key)};
    const evd_uuid key = evd_uuid_derive("choice", parts, 2);
    if (evd_uuid_map_get(seen, key) != NULL) return;
    column->is_text = column->option_count == EVD_LIMIT_OPTIONS || term.name.size_bytes > EVD_LIMIT_NAME_BYTES;
    if (column->is_text) return;
    if (column->options == NULL)
        column->options = EVD_NEW_ARRAY(draft->arena, struct evd_question_option, EVD_LIMIT_OPTIONS);
    evd_uuid_map_put(seen, key, column);
    const char *stem = evd_imported_value_is_unstated(draft->review, value) ? EVD_UNSTATED_OPTION : "option";
    column->options[column->option_count] = (struct evd_question_option){
        .id = evd_text_print(draft->arena, "%s%zu", stem, column->option_count + 1), .label = term.name};
    column->option_count++;
}

/* Ratings are listed from best to worst, and other values in the order of the file. */
static void order_ratings(struct column *column) {
    static const char *const ratings[] = {"excellent", "very good", "good", "fair", "moderate", "poor", "very poor"};
    enum { RATINGS = EVD_COUNT_OF(ratings) };
    struct evd_question_option ordered[EVD_LIMIT_OPTIONS];
    size_t count = 0;
    for (size_t rank = 0; rank < RATINGS; rank++)
        for (size_t i = 0; i < column->option_count; i++)
            if (evd_text_equal_ignoring_case(column->options[i].label, evd_text_from(ratings[rank])))
                ordered[count++] = column->options[i];
    for (size_t i = 0; i < column->option_count; i++)
        if (evd_option_id_is_unstated(column->options[i].id)) ordered[count++] = column->options[i];
    for (size_t i = 0; count == column->option_count && i < count; i++)
        // cppcheck-suppress uninitvar ; the first `count` are set
        column->options[i] = ordered[i];
}

/* A later study may fit none of the file's values. */
static void add_other(struct draft *draft, struct column *column, struct evd_uuid_map *seen, size_t characteristic) {
    if (column->option_count > 0 && column->option_count < EVD_LIMIT_OPTIONS && !column->is_text)
        add_choice(draft, column, seen,
                   &(struct evd_imported_value){.characteristic = characteristic, .text = EVD_TEXT("Other")});
}

static void survey_values(struct draft *draft, struct column *columns, struct evd_uuid_map *seen,
                          struct evd_imported_values values) {
    for (size_t i = 0; i < values.count; i++) {
        const struct evd_imported_value *value = &values.items[i];
        struct column *column = &columns[value->characteristic];
        if (evd_text_trim(value->text).size_bytes == 0) continue;
        column->is_used = true;
        if (draft->review->characteristics[value->characteristic].kind == EVD_QUESTION_CHOICE && !column->is_text)
            add_choice(draft, column, seen, value);
    }
}

/* `unit` is the id of the list of arms or of results, or empty for the study. */
static void add_characteristics(struct draft *draft, enum evd_described described, struct evd_text unit) {
    const struct evd_imported_review *review = draft->review;
    struct column *columns = EVD_NEW_ARRAY(draft->arena, struct column, review->characteristic_count);
    struct evd_uuid_map seen;
    evd_uuid_map_init(&seen, draft->arena, review->study_count + EVD_LIMIT_OPTIONS);
    for (size_t at = 0; at < review->study_count; at++) {
        const struct evd_imported_study *study = &review->studies[at];
        for (size_t owner = 0; study->status == EVD_IMPORTED_INCLUDED && owner < evd_imported_owner_count(study);
             owner++)
            if (evd_imported_owner_kind(study, owner) == described)
                survey_values(draft, columns, &seen, evd_imported_values_of(study, owner));
    }
    for (size_t i = 0; i < review->characteristic_count; i++) {
        if (!columns[i].is_used) continue;
        order_ratings(&columns[i]);
        add_other(draft, &columns[i], &seen, i);
        struct evd_question question = {.id = evd_text_print(draft->arena, "characteristic%zu", i + 1),
                                        .label = label_of(review->characteristics[i].label),
                                        .kind = evd_name_of(review->characteristics[i].kind),
                                        .options = {columns[i].options, columns[i].option_count}};
        if (columns[i].is_text || question.kind.value == 0)
            question = (struct evd_question){
                .id = question.id, .label = question.label, .kind = evd_name_of(EVD_QUESTION_TEXT)};
        question.unit = unit;
        (void)add(draft, question);
    }
}

/* Outcome tables. */

static void list_subgroups(const struct draft *draft, size_t outcome, struct evd_listed_outcome *listed) {
    enum { MOST_LISTED = 100 };
    const struct evd_imported_review *review = draft->review;
    for (size_t at = 0; at < review->analysis_count; at++) {
        const struct evd_imported_analysis *analysis = &review->analyses[at];
        if (analysis->outcome != outcome || analysis->subgroup_count == 0) continue;
        if (listed->subgroups.items == NULL)
            listed->subgroups.items = EVD_NEW_ARRAY(draft->arena, struct evd_text, MOST_LISTED);
        for (size_t i = 0; i < analysis->subgroup_count && listed->subgroups.count < MOST_LISTED; i++) {
            const struct evd_text name = evd_term_of(analysis->subgroups[i].name, draft->arena).name;
            bool is_new = name.size_bytes > 0 && name.size_bytes <= EVD_LIMIT_NAME_BYTES;
            for (size_t each = 0; is_new && each < listed->subgroups.count; each++)
                is_new = !evd_text_equal_ignoring_case(listed->subgroups.items[each], name);
            if (is_new) listed->subgroups.items[listed->subgroups.count++] = name;
        }
    }
}

struct evd_outcome_event *evd_imported_event_of(const struct evd_imported_outcome *outcome, struct evd_arena *arena) {
    const struct evd_outcome_event event = {.is = evd_name_of(outcome->event)};
    return outcome->event == 0 ? NULL : evd_arena_copy(arena, &event, sizeof event);
}

/* The list says only what holds for all outcomes of the name. Each analysis then says the rest. */
static void list_again(const struct draft *draft, const struct evd_imported_outcome *each, struct evd_text unit,
                       struct evd_listed_outcome *listed) {
    if (unit.size_bytes > 0 && !evd_text_equal_ignoring_case(unit, listed->unit)) listed->unit = (struct evd_text){0};
    if (listed->event != NULL && listed->event->is.value != (int)each->event) listed->event = NULL;
    /* An analysis would take the results that follow the list to run like most others of their scale. */
    const bool has_listed_scale = unit.size_bytes == 0 || listed->unit.size_bytes > 0;
    if ((draft->review->analysis_count > 0 || (has_listed_scale && each->better != 0)) &&
        listed->direction.value != (int)each->better)
        listed->direction = evd_name_of(0);
}

static void list_outcomes(struct draft *draft, struct evd_question *list) {
    const struct evd_imported_review *review = draft->review;
    struct evd_question_option *options = EVD_NEW_ARRAY(draft->arena, struct evd_question_option, EVD_LIMIT_OPTIONS);
    struct evd_uuid_map seen;
    size_t count = 0;
    draft->titles = EVD_NEW_ARRAY(draft->arena, struct evd_question_option, review->outcome_count);
    evd_uuid_map_init(&seen, draft->arena, review->outcome_count + 1);
    for (size_t i = 0; i < review->outcome_count && count + list->options.count < EVD_LIMIT_OPTIONS; i++) {
        const struct evd_imported_outcome *each = &review->outcomes[i];
        const struct evd_term term = evd_term_of(each->name, draft->arena);
        if (evd_term_is_empty(term) || term.name.size_bytes > EVD_LIMIT_NAME_BYTES || each->format == 0) continue;
        const struct evd_text unit =
            evd_imported_name_fit(evd_text_trim(each->unit), EVD_LIMIT_NAME_BYTES, draft->arena);
        struct evd_listed_outcome *listed = evd_uuid_map_get(&seen, term.key);
        if (listed != NULL) {
            list_again(draft, each, unit, listed);
            list_subgroups(draft, i, listed);
            continue;
        }
        listed = EVD_NEW(draft->arena, struct evd_listed_outcome);
        *listed = (struct evd_listed_outcome){.type = evd_name_of(each->format),
                                              .unit = unit,
                                              .direction = evd_name_of(each->better),
                                              .event = evd_imported_event_of(each, draft->arena)};
        list_subgroups(draft, i, listed);
        evd_uuid_map_put(&seen, term.key, listed);
        const struct evd_text id = evd_text_print(draft->arena, "outcome%zu", i + 1);
        options[count++] = (struct evd_question_option){.id = id, .label = term.name, .outcome = listed};
        draft->titles[count - 1] =
            (struct evd_question_option){.id = id, .label = each->title.size_bytes > 0 ? each->title : term.name};
    }
    draft->title_count = count;
    for (size_t i = 0; i < list->options.count; i++)
        options[count++] = list->options.items[i];
    list->options.items = options;
    list->options.count = count;
}

static bool has_fractional_size(const struct evd_imported_study *study, struct evd_arena *arena) {
    for (size_t i = 0; study->status == EVD_IMPORTED_INCLUDED && i < study->result_count; i++) {
        const struct evd_text size = study->results[i].numbers[EVD_MEASURE_PARTICIPANTS];
        if (size.size_bytes == 0 || memchr(size.bytes, '.', size.size_bytes) == NULL) continue;
        const struct evd_text shortest = evd_decimal_shortest(size, arena);
        if (memchr(shortest.bytes, '.', shortest.size_bytes) != NULL) return true;
    }
    return false;
}

const struct evd_question *evd_imported_tables_fit_sizes(const struct evd_imported_review *review,
                                                         const struct evd_question *tables, size_t count,
                                                         struct evd_arena *arena) {
    size_t at = 0;
    while (at < review->study_count && !has_fractional_size(&review->studies[at], arena))
        at++;
    if (at == review->study_count) return tables;
    struct evd_question *fitted = evd_arena_copy(arena, tables, count * sizeof *tables);
    for (size_t i = 0; i < count; i++)
        if (evd_question_measure(&fitted[i]) == EVD_MEASURE_PARTICIPANTS)
            fitted[i].kind = evd_name_of(EVD_QUESTION_DECIMAL);
    return fitted;
}

static void add_row_questions(struct draft *draft, struct evd_text rows) {
    const struct evd_imported_review *review = draft->review;
    bool has_experiments = false;
    for (const struct evd_imported_study *study = review->studies; study < review->studies + review->study_count;
         study++)
        for (size_t i = 0; i < study->result_count; i++)
            has_experiments |= study->results[i].experiment.size_bytes > 0;
    add_characteristics(draft, EVD_DESCRIBES_RESULT, rows);
    if (has_experiments)
        (void)add(draft, (struct evd_question){.id = EVD_TEXT("experiment"),
                                               .label = EVD_TEXT("In experiment"),
                                               .help = EVD_TEXT("Results of different experiments share nobody."),
                                               .kind = evd_name_of(EVD_QUESTION_TEXT),
                                               .measures = evd_name_of(EVD_MEASURE_EXPERIMENT),
                                               .unit = rows});
    if (review->numbers_effects)
        (void)add(draft, (struct evd_question){
                             .id = EVD_TEXT("effect"),
                             .label = EVD_TEXT("Effect no."),
                             .help = EVD_TEXT("For several effects at one time. An arm and its control have the same."),
                             .kind = evd_name_of(EVD_QUESTION_INTEGER),
                             .measures = evd_name_of(EVD_MEASURE_EFFECT),
                             .unit = rows});
}

static void add_sham(struct draft *draft, struct evd_text arms) {
    const struct evd_imported_review *review = draft->review;
    bool has_shams = false;
    for (const struct evd_imported_study *study = review->studies; study < review->studies + review->study_count;
         study++)
        for (size_t i = 0; i < study->arm_count; i++)
            has_shams |= study->arms[i].has_sham;
    if (has_shams)
        (void)add(draft, (struct evd_question){.id = EVD_TEXT("sham"),
                                               .label = EVD_TEXT("Its sham"),
                                               .help = EVD_TEXT("The healthy group, for a normalised mean difference."),
                                               .kind = evd_name_of(EVD_QUESTION_REFERENCE),
                                               .measures = evd_name_of(EVD_MEASURE_SHAM),
                                               .target = arms,
                                               .unit = arms});
}

/* Returns the id of the unit of outcomes. */
static struct evd_text add_tables(struct draft *draft, const struct evd_question *tables, size_t count) {
    struct evd_text outcomes = {0}, arms = {0}, rows = {0};
    draft->section = EVD_TEXT("Arms and results");
    for (size_t i = 0; i < count; i++) {
        if (evd_question_measure(&tables[i]) == EVD_MEASURE_OUTCOME && arms.size_bytes > 0) {
            add_sham(draft, arms);
            add_characteristics(draft, EVD_DESCRIBES_ARM, arms);
        }
        struct evd_question *question = add(draft, tables[i]);
        const enum evd_measure measure = evd_question_measure(question);
        if (measure == EVD_MEASURE_DESIGN) question->required = false; /* few files state it */
        if (measure == EVD_MEASURE_LISTED_OUTCOME) list_outcomes(draft, question);
        if (measure == EVD_MEASURE_OUTCOME) outcomes = question->id;
        if (measure == EVD_MEASURE_ARM && question->kind.value == EVD_QUESTION_UNIT) arms = question->id;
        if (measure == EVD_MEASURE_ESTIMATE) rows = question->unit;
        question->max_length = 0;
    }
    assert(outcomes.size_bytes > 0);
    add_row_questions(draft, rows);
    return outcomes;
}

/* Risk of bias. */

#define JUDGEMENT(name) (1U << EVD_JUDGEMENT_##name)

/* The whole scale of the tool that the judgements suggest, so that later studies can be judged on it. */
static unsigned scale_of(unsigned used, bool judges_very_high) {
    const unsigned robins = JUDGEMENT(MODERATE) | JUDGEMENT(SERIOUS) | JUDGEMENT(CRITICAL);
    /* ROBINS-E's "Very high" is read as critical too, but its scale must not bring ROBINS-I's rule on pooling. */
    const unsigned robins_e = JUDGEMENT(SOME_CONCERNS) | JUDGEMENT(HIGH);
    if ((used & robins) == JUDGEMENT(CRITICAL) && (judges_very_high || (used & robins_e) != 0))
        return used | JUDGEMENT(LOW) | robins_e;
    if ((used & robins) != 0) return used | JUDGEMENT(LOW) | robins | JUDGEMENT(NO_INFORMATION);
    if ((used & JUDGEMENT(SOME_CONCERNS)) != 0) return used | JUDGEMENT(LOW) | JUDGEMENT(HIGH);
    return used | JUDGEMENT(LOW) | JUDGEMENT(UNCLEAR) | JUDGEMENT(HIGH);
}

static struct evd_question judgement_question(unsigned scale, struct evd_arena *arena) {
    static const char *const ids[EVD_JUDGEMENTS] = {
        "",     "low",     "someConcerns", "unclear",       "moderate",
        "high", "serious", "critical",     "noInformation", "notApplicable"};
    struct evd_question question = {.kind = evd_name_of(EVD_QUESTION_CHOICE),
                                    .options.items = EVD_NEW_ARRAY(arena, struct evd_question_option, EVD_JUDGEMENTS)};
    for (enum evd_judgement each = EVD_JUDGEMENT_LOW; (size_t)each < EVD_JUDGEMENTS; each++)
        if ((scale & 1U << each) != 0)
            question.options.items[question.options.count++] = (struct evd_question_option){
                .id = evd_text_from(ids[each]), .label = evd_text_from(evd_judgement_name(each))};
    if ((scale & JUDGEMENT(NOT_APPLICABLE)) == 0) return question;
    /* The last option is the only one whose label does not say what it counts as. */
    const struct evd_option_rating rating = {.judgement = evd_name_of(EVD_JUDGEMENT_NOT_APPLICABLE)};
    question.options.items[question.options.count - 1].rating = evd_arena_copy(arena, &rating, sizeof rating);
    return question;
}

static void add_bias(struct draft *draft, struct evd_text outcomes) {
    const struct evd_imported_review *review = draft->review;
    bool *is_used = EVD_NEW_ARRAY(draft->arena, bool, review->bias_domain_count), is_by_outcome = false;
    bool has_overall = false, has_own_results = false;
    unsigned used = 0;
    for (size_t at = 0; at < review->study_count; at++) {
        const struct evd_imported_study *study = &review->studies[at];
        for (size_t i = 0; study->status == EVD_IMPORTED_INCLUDED && i < study->judgement_count; i++) {
            is_used[study->judgements[i].domain] = true;
            is_by_outcome |= study->judgements[i].outcome != EVD_IMPORTED_NONE;
            has_own_results |= study->judgements[i].result.size_bytes > 0;
            used |= 1U << evd_imported_judgement_named(study->judgements[i].judgement);
        }
    }
    struct evd_question question = judgement_question(scale_of(used, review->judges_very_high), draft->arena);
    const struct evd_question assessed = {
        .id = EVD_TEXT("assessed"), .label = EVD_TEXT("Results assessed"), .kind = evd_name_of(EVD_QUESTION_UNIT)};
    draft->section = EVD_TEXT("Risk of bias");
    if (is_by_outcome) question.unit = outcomes;
    if (has_own_results) question.unit = add(draft, assessed)->id;
    for (size_t i = 0; i < review->bias_domain_count; i++) {
        const bool is_overall = review->bias_domains[i].is_overall;
        if (!is_used[i] || (is_overall && has_overall)) continue;
        has_overall |= is_overall;
        question.id = evd_text_print(draft->arena, "bias%zu", i + 1);
        question.label = label_of(review->bias_domains[i].name);
        question.measures = evd_name_of(is_overall ? EVD_MEASURE_BIAS_OVERALL : EVD_MEASURE_BIAS_DOMAIN);
        (void)add(draft, question);
        (void)add(draft, (struct evd_question){.id = evd_text_print(draft->arena, "bias%zu.support", i + 1),
                                               .label = evd_text_print(draft->arena, EVD_TEXT_FMT ": reasons",
                                                                       EVD_TEXT_ARG(question.label)),
                                               .kind = evd_name_of(EVD_QUESTION_TEXT),
                                               .unit = question.unit});
    }
}

struct evd_form_version evd_imported_form(const struct evd_imported_review *review, const struct evd_question *tables,
                                          size_t table_count, struct evd_arena *arena) {
    const size_t most = review->characteristic_count + table_count + 4 + 2 * review->bias_domain_count;
    struct draft draft = {
        .review = review, .arena = arena, .questions = EVD_NEW_ARRAY(arena, struct evd_question, most)};
    assert(most <= EVD_LIMIT_QUESTIONS); /* the readers keep to EVD_IMPORTED_QUESTIONS */
    draft.section = EVD_TEXT("The study");
    add_characteristics(&draft, EVD_DESCRIBES_STUDY, (struct evd_text){0});
    add_bias(&draft, add_tables(&draft, tables, table_count));
    return (struct evd_form_version){
        .seq = 1, .questions = {draft.questions, draft.count}, .imported_titles = {draft.titles, draft.title_count}};
}
