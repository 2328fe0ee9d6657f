#include "evidenced/synthesis/domain/analysis/form_data.h"

#include "evidenced/base/array.h"
#include "evidenced/base/uuid_map_digest.h"
#include "evidenced/domain/studies/chart.h"
#include "evidenced/records/bson.h"
#include "evidenced/records/list.h"
#include "evidenced/synthesis/domain/analysis/data_digest.h"
#include "evidenced/synthesis/domain/analysis/sorted_names.h"
#include "evidenced/synthesis/domain/analysis/study_summary.h"
#include "evidenced/synthesis/domain/identity/printed.h"
#include "evidenced/synthesis/domain/imported/names.h"
#include "evidenced/synthesis/domain/results/effect_measure.h"
#include "evidenced/synthesis/domain/results/printed_result.h"
#include "evidenced/synthesis/domain/results/unstated_option.h"
#include "evidenced/synthesis/migrations/readers/composed.h"
#include "synthesis/domain/analysis/form_questions.h"
#include "synthesis/domain/analysis/namesakes.h"
#include "synthesis/domain/analysis/risk.h"
#include "synthesis/domain/results/arm_results.h"
#include "synthesis/domain/results/reported.h"
#include "synthesis/domain/selection/judged.h"

#include <assert.h>
#include <math.h>
#include <stdlib.h>

enum { EXPECTED_STUDIES = 1024, UNNAMED_ARM_COUNT = 2 };

#define NAMING (EVD_MEASURES(OUTCOME) | EVD_MEASURES(TIME) | EVD_MEASURES(SUBGROUP))

struct copying {
    const struct evd_review_data *data;
    const struct evd_form_data *form;
    const struct evd_elements *elements;
    struct evd_found_result *found; /* all of its results */
    size_t found_count;
    struct evd_study_data *study;
    struct evd_study_arm **arm_of; /* by element; NULL for one that is no arm */
    bool has_whole_names;          /* as its gold */
    struct evd_uuid_map *shared;   /* the texts and paths that its numbers have so far, by their digests */
    struct evd_arena *arena, *scratch;
};

static struct evd_term copy_term(const struct copying *copying, struct evd_term term) {
    if (!evd_term_is_empty(term)) term.name = evd_text_copy(copying->arena, term.name);
    return term;
}

static struct evd_term copy_name(const struct copying *copying, struct evd_text name) {
    return copy_term(copying, evd_term_of(name, copying->scratch));
}

static struct evd_group copy_group(const struct copying *copying, struct evd_texts names) {
    const struct evd_group group = evd_group_of(names, copying->arena, copying->scratch);
    return copying->has_whole_names ? group : evd_old_group_of(group.term, copying->arena, copying->scratch);
}

static void add_traits(const struct copying *copying, const struct evd_element *element, struct evd_trait *traits) {
    const struct evd_form_data *form = copying->form;
    for (size_t at = 0; at < element->answer_count; at++)
        for (size_t i = 0; i < form->moderator_count; i++) {
            const struct evd_dataset_answer *answer = &element->answers[at];
            const struct evd_answer_value *value = &answer->revision->value;
            if (!evd_text_equal(form->moderators[i].id, answer->question->id)) continue;
            if (value->kind == EVD_ANSWER_TEXT && evd_option_id_is_unstated(value->text)) continue;
            traits[i].value = evd_text_copy(copying->arena, evd_dataset_value_text(value, copying->scratch));
            if (value->kind == EVD_ANSWER_BOOLEAN)
                traits[i].name = value->boolean ? EVD_TEXT("Yes") : EVD_TEXT("No");
            else
                traits[i].name =
                    copy_name(copying, evd_elements_answer_text(copying->elements, answer, copying->scratch)).name;
        }
}

/* The answers in the element and in those that enclose it, apart from the study. */
static struct evd_trait *traits_of(const struct copying *copying, const struct evd_element *element) {
    struct evd_trait *traits = EVD_NEW_ARRAY(copying->arena, struct evd_trait, copying->form->moderator_count);
    do {
        add_traits(copying, element, traits);
        element = element->parent;
    } while (element != NULL && element->parent != NULL);
    return traits;
}

/* Arms. */

/* Arms that are listed again for each outcome, time or subgroup may hold the same participants. */
static bool is_experiment(const struct evd_element *element) {
    for (size_t i = 0; i < element->answer_count; i++)
        if (evd_measure_is_in(element->answers[i].question->measure, NAMING)) return false;
    return element->question->measure == EVD_NONE_OF_measure;
}

/* The experiments that enclose the element, outermost first. */
static struct evd_texts experiments_around(const struct evd_element *element, struct evd_arena *arena) {
    const struct evd_element *above = element->parent;
    if (above->parent == NULL) return (struct evd_texts){0};
    struct evd_texts names = experiments_around(above, arena);
    if (is_experiment(above) && above->name.size_bytes > 0) *EVD_LIST_APPEND(arena, names) = above->name;
    return names;
}

static struct evd_study_arm *arm_of(const struct copying *copying, const struct evd_element *element) {
    return element == NULL ? NULL : copying->arm_of[element - copying->elements->items];
}

static const struct evd_study_arm *referenced_arm(const struct copying *copying, const struct evd_answer_value *value) {
    if (value->kind != EVD_ANSWER_TEXTS || value->texts.count != 1) return NULL;
    return arm_of(copying, evd_elements_find(copying->elements, value->texts.items[0]));
}

static void copy_shams(const struct copying *copying, const struct evd_element *element, struct evd_study_arm *arm) {
    const struct evd_texts ids = evd_element_sham_ids(element);
    size_t count = 0;
    for (size_t i = 0; i < ids.count; i++) {
        struct evd_study_arm *sham = arm_of(copying, evd_element_sham(copying->elements, element, ids.items[i]));
        if (sham == NULL) continue;
        sham->is_sham = true;
        arm->sham = ++count == 1 ? sham : NULL;
    }
    arm->has_several_shams = count > 1;
}

static void copy_arms(struct copying *copying) {
    const struct evd_elements *elements = copying->elements;
    struct evd_study_data *study = copying->study;
    size_t count = 0;
    for (size_t i = 0; i < elements->count; i++)
        count += evd_element_is_arm(&elements->items[i]);
    study->arms = EVD_NEW_ARRAY(copying->arena, struct evd_study_arm, count + UNNAMED_ARM_COUNT);
    copying->arm_of = EVD_NEW_ARRAY(copying->scratch, struct evd_study_arm *, elements->count);
    for (size_t i = 0; i < elements->count; i++)
        if (evd_element_is_arm(&elements->items[i])) copying->arm_of[i] = &study->arms[study->arm_count++];
    for (const struct evd_element *element = elements->items; element < elements->items + elements->count; element++) {
        struct evd_study_arm *arm = arm_of(copying, element);
        const struct evd_answer_value *value = NULL;
        if (arm == NULL) continue;
        arm->name = copy_name(copying, element->name);
        arm->identity = evd_arm_identity_of(elements, element, copying->arena, copying->scratch);
        arm->experiment = copy_group(copying, experiments_around(element, copying->scratch));
        arm->list = (size_t)(element->parent - elements->items);
        if (copying->form->has_arm_moderators) arm->traits = traits_of(copying, element);
        if (evd_element_measured(element, EVD_MEASURE_CONTROL, EVD_ANSWER_BOOLEAN, &value) == 1)
            arm->is_control = value->boolean;
        if (evd_element_measured(element, EVD_MEASURE_CONTROL, EVD_ANSWER_TEXTS, &value) == 1)
            arm->control = referenced_arm(copying, value);
        copy_shams(copying, element, arm);
    }
}

/* RevMan's import gives a trial's further rows copies of its arms. */
static void find_originals(const struct copying *copying) {
    const struct evd_study_data *study = copying->study;
    for (struct evd_study_arm *arm = study->arms; arm < study->arms + study->arm_count; arm++)
        for (const struct evd_study_arm *other = study->arms; other < study->arms + study->arm_count; other++)
            if (evd_imported_name_is_copy(arm->name.name, other->name.name, copying->scratch)) arm->original = other;
}

/* The study's only control, or its only other arm. If there is no such one, an arm for the lead to sort. */
static const struct evd_study_arm *implied_arm(const struct copying *copying, bool is_control) {
    struct evd_study_data *study = copying->study;
    const struct evd_study_arm *found = NULL;
    size_t count = 0;
    for (size_t i = 0; i < study->arm_count; i++) {
        if (study->arms[i].is_control != is_control || study->arms[i].is_sham) continue;
        found = &study->arms[i];
        if (found->list == EVD_UNNAMED_ARMS) return found;
        count++;
    }
    if (count == 1) return found;
    study->arms[study->arm_count] = (struct evd_study_arm){
        .name = copy_name(copying, is_control ? EVD_TEXT("Unnamed control") : EVD_TEXT("Unnamed treatment")),
        .list = EVD_UNNAMED_ARMS,
        .is_control = is_control};
    return &study->arms[study->arm_count++];
}

static void find_compared_arms(const struct copying *copying, const struct evd_result *from,
                               struct evd_study_result *result) {
    const struct evd_dataset_answer *treatment = from->reported->answers[EVD_MEASURE_TREATMENT],
                                    *comparator = from->reported->answers[EVD_MEASURE_COMPARATOR];
    if (treatment != NULL) result->arm = referenced_arm(copying, &treatment->revision->value);
    if (comparator != NULL) result->comparator = referenced_arm(copying, &comparator->revision->value);
    /* An estimate may be asked in its arm. */
    for (size_t i = 0; treatment == NULL && result->arm == NULL && i < copying->study->arm_count; i++)
        if (evd_text_equal(copying->study->arms[i].name.name, evd_text_trim(from->subject.arm)))
            result->arm = &copying->study->arms[i];
    if (result->arm == NULL) result->arm = implied_arm(copying, false);
    if (result->comparator == NULL) result->comparator = result->arm->control;
    if (result->comparator == NULL) result->comparator = implied_arm(copying, true);
    if (result->arm != result->comparator) return;
    result->arm = result->comparator = NULL;
    result->reason = EVD_OMITTED_NO_CONTROL;
}

/* Results. */

/* A study's numbers repeat a few labels and ids, and those of one result have one path. Each is copied once. */

static struct evd_text shared_text(const struct copying *copying, struct evd_text text) {
    struct evd_text *copy = EVD_UUID_MAP_ENSURE(copying->shared, evd_uuid_derive("text", &text, 1), struct evd_text);
    if (copy->bytes == NULL) *copy = evd_text_copy(copying->arena, text);
    return *copy;
}

static struct evd_path_step *shared_path(const struct copying *copying,
                                         const struct evd_annotation_revision *revision) {
    const struct evd_path_step *steps = revision->path.items;
    const evd_uuid id = evd_answer_context(EVD_TEXT(""), steps, revision->path.count);
    struct evd_path_step *copy = evd_uuid_map_get(copying->shared, id);
    if (copy != NULL) return copy;
    copy = EVD_NEW_ARRAY(copying->arena, struct evd_path_step, revision->path.count);
    for (size_t i = 0; i < revision->path.count; i++)
        copy[i] = (struct evd_path_step){.question = shared_text(copying, steps[i].question),
                                         .element = shared_text(copying, steps[i].element)};
    evd_uuid_map_put(copying->shared, id, copy);
    return copy;
}

static void add_number(const struct copying *copying, const struct evd_dataset_answer *answer,
                       struct evd_answer_number number, struct evd_analysis_number *ret_number) {
    const struct evd_annotation_revision *revision = answer->revision;
    const struct evd_quotes quotes = evd_quotes_of_number(EVD_QUOTES(revision->quotes), number, copying->scratch);
    struct evd_quote *copies = EVD_NEW_ARRAY(copying->arena, struct evd_quote, quotes.count);
    for (size_t i = 0; i < quotes.count; i++)
        copies[i] = *(struct evd_quote *)evd_bson_copy(&evd_type_quote, &quotes.items[i], copying->arena);
    *ret_number = (struct evd_analysis_number){.label = shared_text(copying, answer->question->label),
                                               .value = evd_text_copy(copying->arena, number.text),
                                               .question = shared_text(copying, revision->question),
                                               .path = {shared_path(copying, revision), revision->path.count},
                                               .quotes = {copies, quotes.count}};
}

static void copy_numbers(const struct copying *copying, const struct evd_result *from,
                         struct evd_study_result *result) {
    static const enum evd_measure beside[] = {
        EVD_MEASURE_SD,           EVD_MEASURE_SE,          EVD_MEASURE_CI_LOWER,     EVD_MEASURE_CI_UPPER,
        EVD_MEASURE_PARTICIPANTS, EVD_MEASURE_PERSON_TIME, EVD_MEASURE_CLUSTER_SIZE, EVD_MEASURE_ICC,
        EVD_MEASURE_Q1,           EVD_MEASURE_Q3,          EVD_MEASURE_MINIMUM,      EVD_MEASURE_MAXIMUM,
        EVD_MEASURE_P_VALUE,      EVD_MEASURE_T_VALUE};
    struct evd_analysis_number numbers[1 + EVD_COUNT_OF(beside)] = {0};
    assert(from->answer != NULL);
    add_number(copying, from->answer, (struct evd_answer_number){.text = from->value, .time = from->point_time},
               &numbers[result->number_count++]);
    for (size_t i = 0; i < EVD_COUNT_OF(beside); i++) {
        bool is_of_point = beside[i] == from->point_measure;
        struct evd_answer_number value = {.text = evd_result_reported(from, beside[i]), .is_error = is_of_point};
        if (value.text.size_bytes == 0) continue;
        if (is_of_point) value.time = from->point_time;
        struct evd_analysis_number *number = &numbers[result->number_count++];
        add_number(copying, is_of_point ? from->answer : from->reported->answers[beside[i]], value, number);
        if (is_of_point) number->label = beside[i] == EVD_MEASURE_SD ? EVD_TEXT("SD") : EVD_TEXT("SE");
    }
    result->numbers = evd_arena_copy(copying->arena, numbers, result->number_count * sizeof *numbers);
}

/* Cochrane Handbook, section 23.1.4. */
static double design_effect_of(const struct evd_text *values, struct evd_arena *scratch) {
    if (!evd_text_equal(values[EVD_MEASURE_DESIGN], EVD_TEXT("cluster"))) return 1;
    double size = evd_result_number(values[EVD_MEASURE_CLUSTER_SIZE], scratch),
           icc = evd_result_number(values[EVD_MEASURE_ICC], scratch);
    return size >= 1 && icc >= 0 && icc <= 1 ? 1 + (size - 1) * icc : NAN;
}

static enum evd_study_design design_of(struct evd_text id) {
    if (id.size_bytes == 0) return EVD_DESIGN_UNSTATED;
    if (evd_text_equal(id, EVD_TEXT("cohort"))) return EVD_DESIGN_COHORT;
    if (evd_text_equal(id, EVD_TEXT("caseControl"))) return EVD_DESIGN_CASE_CONTROL;
    if (evd_text_equal(id, EVD_TEXT("crossSectional"))) return EVD_DESIGN_CROSS_SECTIONAL;
    return evd_text_equal(id, EVD_TEXT("other")) ? EVD_DESIGN_OTHER : EVD_DESIGN_TRIAL;
}

static void describe_estimate(const struct copying *copying, const struct evd_result *from,
                              struct evd_study_result *result) {
    result->printed = evd_text_copy(copying->arena, evd_result_printed(from, copying->scratch));
    result->adjusted_for = copy_name(copying, evd_result_reported(from, EVD_MEASURE_ADJUSTED_FOR)).name;
    result->is_asked_in_arm =
        from->subject.arm.size_bytes > 0 && from->reported->answers[EVD_MEASURE_TREATMENT] == NULL;
}

/* A risk difference without its precision has not been checked for being a percentage. */
static bool is_convertible(const struct evd_result *from, const struct evd_study_result *result) {
    const enum evd_omission_reason reason = result->reason;
    if (result->is_blank) return false;
    if (result->type == EVD_RESULT_MEDIAN) return reason == EVD_NOT_OMITTED || reason == EVD_OMITTED_OUT_OF_ORDER;
    if (reason != EVD_OMITTED_NO_SPREAD && reason != EVD_OMITTED_NO_PRECISION && reason != EVD_OMITTED_NOT_REPORTED)
        return false;
    if (result->type == EVD_RESULT_CONTINUOUS) return result->participants >= 2;
    const struct evd_meta_measure_info *estimated = evd_result_estimated_measure(from);
    return estimated != NULL && !estimated->may_be_percent && !(result->participants < 1);
}

static void copy_convertible(const struct copying *copying, const struct evd_result *from,
                             struct evd_study_result *result) {
    struct evd_arena *scratch = copying->scratch;
    const double value = evd_result_number(from->value, scratch);
    const struct evd_convertible numbers = {
        .five = {.minimum = evd_result_number(evd_result_reported(from, EVD_MEASURE_MINIMUM), scratch),
                 .q1 = evd_result_number(evd_result_reported(from, EVD_MEASURE_Q1), scratch),
                 .median = value,
                 .q3 = evd_result_number(evd_result_reported(from, EVD_MEASURE_Q3), scratch),
                 .maximum = evd_result_number(evd_result_reported(from, EVD_MEASURE_MAXIMUM), scratch)},
        .test = {.p = evd_result_number(evd_result_reported(from, EVD_MEASURE_P_VALUE), scratch),
                 .t = evd_result_number(evd_result_reported(from, EVD_MEASURE_T_VALUE), scratch)}};
    result->convertible = evd_arena_copy(copying->arena, &numbers, sizeof numbers);
    result->value = evd_result_is_ratio(from) ? log(value) : value;
}

bool evd_study_result_has_test(const struct evd_study_result *result) {
    return evd_study_result_lacks_spread(result) &&
           !(isnan(result->convertible->test.p) && isnan(result->convertible->test.t));
}

/* An outcome that is put together from several answers has no id of its own, but may spell out a listed one. */
static struct evd_term outcome_of(const struct copying *copying, const struct evd_result_subject *subject) {
    const struct evd_glossary *glossary = copying->data->glossary;
    const struct evd_glossary_entry *spelt =
        glossary == NULL || !evd_uuid_is_nil(subject->outcome_id)
            ? NULL
            : evd_glossary_holder(glossary, evd_outcome_scope(copying->form->id), subject->outcome, copying->scratch);
    return evd_outcome_term(spelt == NULL ? subject->outcome_id : spelt->id, subject->outcome, copying->scratch);
}

static void identify_result(const struct copying *copying, const struct evd_found_result *found,
                            struct evd_study_result *result) {
    const struct evd_result *from = &found->result;
    result->element = (size_t)(found->element - copying->elements->items);
    if (found->element->identity == NULL || from->answer == NULL) return;
    result->key = evd_glossary_id(found->element->identity->key, from->answer->question->id,
                                  from->point_time.size_bytes > 0 ? from->point_time : EVD_TEXT(""));
    for (const struct evd_element *each = found->element; each != NULL; each = each->parent)
        result->is_doubtful |= each->identity->is_doubtful;
}

static void copy_descriptions(const struct copying *copying, const struct evd_found_result *found,
                              struct evd_study_result *result) {
    const struct evd_text *values = found->result.reported->values;
    result->variant = found->result.variant;
    result->description = copy_name(copying, found->result.description).name;
    result->experiment = evd_term_of(values[EVD_MEASURE_EXPERIMENT], copying->scratch).key;
    if (!evd_text_to_i64(values[EVD_MEASURE_EFFECT], &result->effect)) result->effect = 0;
    if (copying->form->has_result_moderators) result->traits = traits_of(copying, found->element);
}

/* A sheet's result without arms states its experiment, and its import calls all of that experiment by this name. */
static void place_in_experiment(const struct copying *copying, struct evd_text experiment, struct evd_group *group) {
    const struct evd_group whole = {.term =
                                        copy_name(copying, evd_imported_experiment_name(experiment, copying->scratch))};
    if (!evd_terms_equal(whole.term, group->term)) group->outer = evd_arena_copy(copying->arena, &whole, sizeof whole);
}

/* The arm of a result that needs no control is its innermost subgroup. */
static struct evd_group subgroup_of(const struct copying *copying, const struct evd_found_result *found) {
    const struct evd_result *result = &found->result;
    const struct evd_text experiment = result->reported->values[EVD_MEASURE_EXPERIMENT];
    struct evd_texts names = found->subgroups;
    if (result->type > EVD_RESULT_ESTIMATE && result->subject.arm.size_bytes > 0)
        EVD_LIST_PUT(copying->scratch, names, NULL, &result->subject.arm);
    struct evd_group group = copy_group(copying, names);
    if (copying->has_whole_names && names.count == 1 && experiment.size_bytes > 0 &&
        result->subject.arm.size_bytes == 0)
        place_in_experiment(copying, experiment, &group);
    return group;
}

static struct evd_study_result copy_result(const struct copying *copying, const struct evd_found_result *found) {
    const struct evd_result *from = &found->result;
    const struct evd_text *values = from->reported->values;
    struct evd_arena *scratch = copying->scratch;
    bool is_estimate = from->type == EVD_RESULT_ESTIMATE;
    const struct evd_meta_measure_info *estimated = evd_result_estimated_measure(from);
    struct evd_study_result result = {
        .type = from->type,
        .reason = found->reason,
        .is_blank = from->value.size_bytes == 0,
        .arm = arm_of(copying, found->arm),
        .outcome = copy_term(copying, outcome_of(copying, &from->subject)),
        .time = copy_term(copying, evd_term_of_time(from->subject.time, scratch)),
        .subgroup = subgroup_of(copying, found),
        .unit = copy_name(copying, values[EVD_MEASURE_SCALE]),
        .estimate_type = estimated == NULL ? 0 : (int)estimated->stored,
        .estimate_flag = estimated == NULL ? NULL : estimated->flag,
        .score = evd_names_find(&evd_names_score_type, values[EVD_MEASURE_SCORE]),
        .better = evd_names_find(&evd_names_benefit_direction, evd_result_reported(from, EVD_MEASURE_DIRECTION)),
        .states_better = from->reported->answers[EVD_MEASURE_DIRECTION] != NULL,
        .is_crossover = evd_text_equal(values[EVD_MEASURE_DESIGN], EVD_TEXT("crossover")),
        .is_from_figure = evd_result_from_figures(from) != 0,
        .is_percent = from->is_percent,
        .design = design_of(values[EVD_MEASURE_DESIGN]),
        .spread_method = from->method,
        .design_effect = design_effect_of(values, scratch),
        .value = evd_result_number(is_estimate ? from->effect : from->value, scratch),
        .spread = evd_result_number(from->spread, scratch),
        .participants = evd_result_number(values[EVD_MEASURE_PARTICIPANTS], scratch),
        .person_time = evd_result_number(values[EVD_MEASURE_PERSON_TIME], scratch)};
    result.order = found->order;
    identify_result(copying, found, &result);
    copy_descriptions(copying, found, &result);
    if (is_estimate) describe_estimate(copying, from, &result);
    if (is_estimate) find_compared_arms(copying, from, &result);
    if (is_convertible(from, &result)) copy_convertible(copying, from, &result);
    if (copying->data->keeps_sources && (result.reason == EVD_NOT_OMITTED || evd_study_result_lacks_spread(&result)))
        copy_numbers(copying, from, &result);
    return result;
}

static void copy_results(const struct copying *copying) {
    const struct evd_uuid_map *outcomes = &copying->data->outcomes;
    struct evd_study_data *study = copying->study;
    struct evd_found_result *found = copying->found;
    const size_t count = copying->found_count;
    struct evd_term *typed = EVD_NEW_ARRAY(copying->scratch, struct evd_term, count);
    const struct evd_glossary *glossary = copying->data->glossary;
    struct evd_uuid_map seen;
    evd_uuid_map_init(&seen, copying->scratch, count + 1);
    for (size_t i = 0; i < count; i++) {
        const struct evd_result *result = &found[i].result;
        const struct evd_term outcome = outcome_of(copying, &result->subject);
        bool is_typed =
            result->value.size_bytes > 0 && !evd_term_is_empty(outcome) &&
            evd_glossary_find(glossary, outcome.key) == NULL &&
            evd_uuid_map_get(&copying->form->offered_outcomes, evd_term_of(outcome.name, copying->scratch).key) == NULL;
        if (is_typed && evd_uuid_map_add(&seen, outcome.key))
            typed[study->typed_outcome_count++] = copy_term(copying, outcome);
        if (outcomes->arena == NULL || evd_uuid_map_get(outcomes, outcome.key) != NULL ||
            (!study->is_imported &&
             evd_uuid_map_get(outcomes, evd_namesake_key(glossary, outcome, copying->scratch)) != NULL))
            found[study->result_count++] = found[i];
    }
    if (study->typed_outcome_count > 0)
        study->typed_outcomes = evd_arena_copy(copying->arena, typed, study->typed_outcome_count * sizeof *typed);
    if (study->result_count > EVD_MOST_ANALYSED_ITEMS) return;
    assert(found != NULL || study->result_count == 0);
    study->results = EVD_NEW_ARRAY(copying->arena, struct evd_study_result, study->result_count);
    for (size_t i = 0; i < study->result_count; i++)
        study->results[i] = copy_result(copying, &found[i]);
}

/* Studies and forms. */

static void copy_bias(const struct copying *copying, const struct evd_result_study *from,
                      const struct evd_result_form *form) {
    struct evd_study_data *study = copying->study;
    study->bias_rows = EVD_NEW_ARRAY(copying->arena, struct evd_appraised_result, from->bias_count);
    for (size_t i = 0; i < from->bias_count; i++) {
        const struct evd_bias_row *row = &from->bias_rows[i];
        const struct evd_bias_tool *tool = &form->bias.tools[row->tool];
        const bool is_critical = evd_bias_row_is_critical(tool, row);
        if (!row->is_complete && !is_critical) continue;
        struct evd_appraised_result *kept = &study->bias_rows[study->bias_count];
        study->bias_count += row->is_complete;
        *kept = evd_appraised_result_of(tool, row, copying->data->keeps_sources && row->is_complete, copying->arena);
        kept->name =
            copy_name(copying, evd_bias_row_title(row)).name; /* every judgement of a repeated result applies */
        kept->subjects = evd_judged_subjects_of(kept->name, copying->arena, copying->scratch);
        evd_appraised_result_locate(kept, copying->elements, row->element, copying->found, copying->found_count,
                                    copying->arena);
        if (is_critical) *EVD_ARRAY_APPEND(copying->arena, study->critical_rows, study->critical_count) = *kept;
    }
}

static struct evd_form_data *find_or_add_form(struct evd_review_data *data, const struct evd_result_form *from) {
    struct evd_arena *arena = data->arena;
    struct evd_form_data *form = evd_review_data_form(data, from->id);
    if (form != NULL) return form;
    form = EVD_NEW(arena, struct evd_form_data);
    *form = (struct evd_form_data){.next = data->forms,
                                   .id = from->id,
                                   .name = evd_text_copy(arena, from->name),
                                   .tools = evd_analysed_tools_of(&from->bias, arena),
                                   .tool_count = from->bias.count,
                                   .has_results = from->effects.has_results};
    evd_uuid_map_init(&form->by_study, arena, EXPECTED_STUDIES);
    if (form->has_results) evd_form_data_add_questions(form, from, arena);
    data->forms = form;
    return form;
}

struct evd_form_data *evd_review_data_form(const struct evd_review_data *data, evd_uuid form) {
    struct evd_form_data *each = data->forms;
    while (each != NULL && !evd_uuid_equal(each->id, form))
        each = each->next;
    return each;
}

void evd_review_data_restrict(struct evd_review_data *data, const struct evd_analysis_plan *plan,
                              const struct evd_analysis *analyses, size_t count) {
    assert(data->forms == NULL);
    if (data->outcomes.arena == NULL)
        evd_uuid_map_init(&data->outcomes, data->arena, count + evd_outcome_sorting_of(plan)->outcomes.count + 1);
    struct evd_arena *arena = data->outcomes.arena;
    struct evd_sorted_names sorted = {0};
    for (size_t i = 0; i < count; i++) {
        evd_sorted_names_for(&sorted, plan, analyses[i].definition->form, arena);
        const struct evd_terms outcomes = evd_analysis_outcomes(&sorted, analyses[i].definition, arena);
        for (size_t at = 0; at < outcomes.count; at++) {
            evd_uuid_map_put(&data->outcomes, outcomes.items[at].key, data);
            evd_uuid_map_put(&data->outcomes, evd_namesake_key(data->glossary, outcomes.items[at], arena), data);
        }
    }
}

static bool holds_any(const struct evd_uuid_map *reports, struct evd_uuids ids) {
    for (size_t i = 0; i < ids.count; i++)
        if (evd_uuid_map_get(reports, ids.items[i]) != NULL) return true;
    return false;
}

static bool is_new(const struct evd_review_data *data, const struct evd_study *study) {
    const struct evd_uuid_map *previous = &data->previous_reports;
    return study != NULL && previous->arena != NULL && study->added_at > data->previous_until_ms &&
           evd_uuid_map_get(previous, study->base.id) == NULL && !holds_any(previous, study->aliases) &&
           !holds_any(previous, study->linked_reports);
}

evd_uuid evd_review_data_digest(const struct evd_review_data *data) {
    const evd_uuid outcomes = evd_uuid_map_digest(&data->outcomes),
                   labels = data->glossary == NULL ? evd_uuid_nil() : data->glossary->digest;
    const char flags[] = {(char)data->keeps_sources, (char)(data->outcomes.arena == NULL)};
    const struct evd_text parts[] = {evd_uuid_part(&outcomes), evd_uuid_part(&labels), {flags, sizeof flags}};
    return evd_uuid_derive("reviewData", parts, EVD_COUNT_OF(parts));
}

/* An unchanged answer keeps its revision. */
static int64_t first_final_ms(const struct evd_elements *elements) {
    int64_t first_ms = INT64_MAX;
    for (size_t at = 0; at < elements->count; at++)
        for (size_t i = 0; i < elements->items[at].answer_count; i++) {
            const int64_t own_ms = evd_stamp_ms(elements->items[at].answers[i].revision->base.stamp);
            if (own_ms < first_ms) first_ms = own_ms;
        }
    return first_ms;
}

const struct evd_study_data *evd_study_data_of(struct evd_review_data *data, const struct evd_result_form *form,
                                               const struct evd_result_study *study, struct evd_arena *arena,
                                               struct evd_arena *scratch) {
    if (!study->is_included || data->item_count > EVD_MOST_ANALYSED_ITEMS) return NULL;
    /* Pass on only the settings that evd_review_data_digest covers. */
    const struct evd_review_data settings = {
        .outcomes = data->outcomes, .glossary = data->glossary, .keeps_sources = data->keeps_sources};
    struct evd_study_data *copy = EVD_NEW(arena, struct evd_study_data);
    struct evd_uuid_map shared = evd_uuid_map_of(scratch, data->keeps_sources ? 2 * study->elements.count + 1 : 1);
    struct copying copying = {.data = &settings,
                              .shared = &shared,
                              .form = find_or_add_form(data, form),
                              .elements = &study->elements,
                              .study = copy,
                              .has_whole_names = study->gold != NULL && study->gold->has_whole_names,
                              .arena = arena,
                              .scratch = scratch};
    copy->id = study->labelled->id;
    copy->label = evd_text_copy(arena, study->labelled->label);
    copy->reason = study->reason;
    copy->form_seq = study->elements.form_seq;
    copy->first_final_ms = first_final_ms(&study->elements);
    const struct evd_study_origin *origin = study->study == NULL ? NULL : study->study->origin;
    copy->is_imported = origin != NULL && origin->has_answers;
    copy->is_corrected = study->gold != NULL && !evd_uuid_is_nil(study->gold->previous);
    if (study->study != NULL) copy->year = (int)study->study->year;
    if (copy->reason == EVD_NOT_OMITTED) {
        if (copying.form->has_results)
            copying.found_count = evd_arm_results_find(&form->effects, &study->elements, scratch, &copying.found);
        copy_bias(&copying, study, form);
        if (evd_reported_is_superseded(form->definition, &study->elements)) copy->reason = EVD_OMITTED_FORM_CHANGED;
    }
    if (copy->reason == EVD_NOT_OMITTED && copying.form->has_results) {
        copy_arms(&copying);
        if (origin != NULL && origin->has_answers && origin->has_analyses) find_originals(&copying);
        copy_results(&copying);
        copy->traits = traits_of(&copying, &study->elements.items[0]);
    }
    /* A study beyond the limit has a count but no results. The whole data are then refused. */
    if (copy->result_count <= EVD_MOST_ANALYSED_ITEMS)
        copy->digests = evd_summary_digests_of(copying.form, copy, arena);
    return copy;
}

static struct evd_term untaken_term(const struct evd_review_data *data, const struct evd_result_form *form,
                                    const struct evd_untaken_outcome *untaken) {
    struct evd_arena *arena = data->arena;
    for (size_t i = 0; i < form->dataset.question_count && untaken->option.size_bytes > 0; i++) {
        const struct evd_dataset_question *question = &form->dataset.questions[i];
        const struct evd_dataset_option *option = evd_dataset_option(question, untaken->option);
        if (option != NULL && question->measure == EVD_MEASURE_LISTED_OUTCOME)
            return evd_outcome_term(option->outcome, evd_text_copy(arena, option->label), arena);
    }
    if (data->glossary == NULL) return evd_term_of(evd_text_copy(arena, untaken->name), arena);
    const evd_uuid scope = evd_outcome_scope(form->id);
    const struct evd_text label = evd_label_now(data->glossary, scope, untaken->name, untaken->adopted_at, arena);
    const struct evd_glossary_entry *entry = evd_glossary_holder(data->glossary, scope, label, arena);
    return evd_outcome_term(entry == NULL ? evd_uuid_nil() : entry->id, evd_text_copy(arena, label), arena);
}

void evd_review_data_append(struct evd_review_data *data, const struct evd_result_form *form,
                            const struct evd_result_study *study, const struct evd_study_data *summary) {
    if (summary == NULL || data->item_count > EVD_MOST_ANALYSED_ITEMS) return;
    struct evd_form_data *to = find_or_add_form(data, form);
    struct evd_study_data *copy = evd_arena_copy(data->arena, summary, sizeof *summary);
    if (is_new(data, study->study)) copy->new_since = evd_text_copy(data->arena, data->previous_name);
    if (study->answered_seq != 0) copy->form_seq = study->answered_seq;
    copy->is_retracted = study->is_retracted;
    copy->disputed_count = study->marks.result_count;
    if (copy->disputed_count > 0)
        copy->disputed = evd_arena_copy(data->arena, study->marks.results, copy->disputed_count * sizeof(bool));
    if (study->untaken_count > 0)
        copy->untaken_outcomes = EVD_NEW_ARRAY(data->arena, struct evd_term, study->untaken_count);
    for (size_t i = 0; i < study->untaken_count; i++)
        copy->untaken_outcomes[copy->untaken_outcome_count++] = untaken_term(data, form, &study->untaken[i]);
    *(to->last_study == NULL ? &to->studies : &to->last_study->next) = copy;
    to->last_study = copy;
    to->study_count++;
    evd_uuid_map_put(&to->by_study, copy->id, copy);
    data->item_count += 1 + copy->arm_count + copy->result_count;
}

void evd_review_data_add(struct evd_review_data *data, const struct evd_result_form *form,
                         const struct evd_result_study *study, struct evd_arena *scratch) {
    evd_review_data_append(data, form, study, evd_study_data_of(data, form, study, data->arena, scratch));
}

struct evd_outcome evd_review_data_refuse(const struct evd_review_data *data, struct evd_arena *arena) {
    if (data->item_count <= EVD_MOST_ANALYSED_ITEMS) return evd_ok();
    return evd_size_exceeded(arena, EVD_MOST_ANALYSED_ITEMS, "studies, arms and results for analysis");
}
