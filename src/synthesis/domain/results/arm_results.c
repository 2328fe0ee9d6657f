#include "synthesis/domain/results/arm_results.h"

#include "domain/forms/answer_bound.h"
#include "domain/reconciliation/alignment.h"
#include "evidenced/base/arena.h"
#include "evidenced/base/array.h"
#include "evidenced/base/buffer.h"
#include "evidenced/domain/forms/measure.h"
#include "evidenced/domain/forms/result_name.h"
#include "evidenced/records/list.h"
#include "evidenced/synthesis/domain/identity/gold.h"
#include "synthesis/domain/results/descriptions.h"
#include "synthesis/domain/results/reported.h"

#include <assert.h>

#define ASKS_RESULT (EVD_ARM_RESULTS | EVD_STUDY_RESULTS | EVD_MEASURES(SD) | EVD_MEASURES(SE))
#define NAMING      (EVD_MEASURES(OUTCOME) | EVD_MEASURES(TIME) | EVD_MEASURES(SUBGROUP))

/*
 * The question's measure, as a set. It is empty for a question that makes elements, and for a `control` question that
 * is not boolean.
 */
static uint64_t what_it_asks(enum evd_measure measure, int kind, bool is_split) {
    if (kind == EVD_QUESTION_UNIT || is_split) return 0;
    return measure == EVD_MEASURE_CONTROL && kind != EVD_QUESTION_BOOLEAN ? 0 : EVD_MEASURE_BIT(measure);
}

struct evd_effect_form evd_effect_form_of(const struct evd_definition *newest, struct evd_arena *arena) {
    const struct evd_question *questions = evd_definition_version(newest)->questions.items;
    size_t count = evd_definition_version(newest)->questions.count;
    struct evd_effect_form form = {.definition = newest, .asked_in = EVD_NEW_ARRAY(arena, uint64_t, count + 1)};
    for (size_t i = 0; i < count; i++) {
        const struct evd_question *within = evd_question_within(newest, &questions[i]);
        uint64_t asked = what_it_asks(evd_question_measure(&questions[i]), questions[i].kind.value, questions[i].split);
        form.asked_in[within == NULL ? count : (size_t)(within - questions)] |= asked;
        form.has_results |= (asked & ASKS_RESULT) != 0;
    }
    evd_effect_form_find_descriptions(&form, arena);
    return form;
}

/* In the newest version, or in the one that was answered. */
static bool asks(const struct evd_effect_form *form, const struct evd_element *element, uint64_t what) {
    for (size_t i = 0; i < element->answer_count; i++) {
        const struct evd_dataset_question *answered = element->answers[i].question;
        if ((what_it_asks(answered->measure, (int)answered->kind, answered->split) & what) != 0) return true;
    }
    const struct evd_form_version *version = evd_definition_version(form->definition);
    if (element->question == NULL) return (form->asked_in[version->questions.count] & what) != 0;
    const struct evd_question *question = evd_definition_question(form->definition, element->question->id);
    return question != NULL && (form->asked_in[question - version->questions.items] & what) != 0;
}

static enum evd_measure measure_of(const struct evd_dataset_question *question) {
    return question == NULL ? EVD_NONE_OF_measure : question->measure;
}

bool evd_element_is_arm(const struct evd_element *element) {
    return measure_of(element->question) == EVD_MEASURE_ARM;
}

bool evd_element_is_control(const struct evd_element *arm) {
    const struct evd_answer_value *value = NULL;
    return evd_element_measured(arm, EVD_MEASURE_CONTROL, EVD_ANSWER_BOOLEAN, &value) == 1 && value->boolean;
}

struct evd_texts evd_element_sham_ids(const struct evd_element *arm) {
    const struct evd_answer_value *value = NULL;
    if (evd_element_measured(arm, EVD_MEASURE_SHAM, EVD_ANSWER_TEXTS, &value) == 0) return (struct evd_texts){0};
    return (struct evd_texts){value->texts.items, value->texts.count};
}

const struct evd_element *evd_element_sham(const struct evd_elements *elements, const struct evd_element *arm,
                                           struct evd_text id) {
    const struct evd_element *named = evd_elements_find(elements, id);
    return named != NULL && named != arm && evd_element_is_arm(named) ? named : NULL;
}

bool evd_element_asks_if_control(const struct evd_effect_form *form, const struct evd_element *element) {
    return asks(form, element, EVD_MEASURES(CONTROL));
}

size_t evd_element_measured(const struct evd_element *element, enum evd_measure measure, enum evd_answer_kind kind,
                            const struct evd_answer_value **ret_value) {
    size_t count = 0;
    for (size_t i = 0; i < element->answer_count; i++) {
        const struct evd_answer_value *value = &element->answers[i].revision->value;
        if (value->kind != kind || measure_of(element->answers[i].question) != measure) continue;
        *ret_value = value;
        count++;
    }
    return count;
}

struct search {
    const struct evd_effect_form *form;
    const struct evd_elements *elements;
    struct evd_arena *arena;
    struct evd_found_result *results;
    size_t count;
};

/* What the results of an element are about. */

struct context {
    const struct evd_element *holder, *arm; /* the holder is the arm, or refers to it */
    struct evd_buffer outcome, time, subgroup, key;
    struct evd_texts subgroups;
    evd_uuid outcome_id;
    bool asks_outcome;
    bool is_part_of_arm; /* a subgroup lies within the arm, and not around it as an experiment does */
};

static void add_to_key(const struct search *search, struct context *context, enum evd_measure measure,
                       struct evd_text name) {
    evd_buffer_add_text(&context->key, evd_result_name_key(measure, name, search->arena));
    evd_buffer_print(&context->key, "%c%d%c", 0, (int)measure, 0);
}

static void add_name(const struct search *search, struct context *context, enum evd_measure measure,
                     struct evd_text name, evd_uuid outcome) {
    if (measure == EVD_MEASURE_OUTCOME)
        context->outcome_id = context->outcome.size_bytes == 0 ? outcome : evd_uuid_nil();
    struct evd_buffer *part = measure == EVD_MEASURE_OUTCOME ? &context->outcome
                              : measure == EVD_MEASURE_TIME  ? &context->time
                                                             : &context->subgroup;
    name = evd_text_trim(name);
    evd_buffer_add_item(part, ", ", name);
    if (part == &context->subgroup) *EVD_LIST_APPEND(search->arena, context->subgroups) = name;
    add_to_key(search, context, measure, name);
}

static evd_uuid outcome_of(const struct evd_dataset_answer *answer) {
    const struct evd_answer_value *value = &answer->revision->value;
    const struct evd_dataset_option *option =
        value->kind == EVD_ANSWER_TEXT ? evd_dataset_option(answer->question, value->text) : NULL;
    return option == NULL ? answer->outcome : option->outcome;
}

static void add_answers(const struct search *search, struct context *context, const struct evd_element *element,
                        bool follows_references) {
    for (size_t i = 0; i < element->answer_count; i++) {
        const struct evd_dataset_answer *answer = &element->answers[i];
        const struct evd_answer_value *value = &answer->revision->value;
        enum evd_measure measure = measure_of(answer->question);
        bool is_element = answer->question == element->question || answer->depth < answer->revision->path.count;
        if (is_element || !evd_measure_is_in(measure, NAMING)) continue;
        add_name(search, context, measure, evd_elements_answer_text(search->elements, answer, search->arena),
                 outcome_of(answer));
        if (value->kind != EVD_ANSWER_TEXTS || value->texts.count == 0) continue;
        /* Two instances may share a name. */
        evd_buffer_add_text(&context->key, evd_dataset_value_text(value, search->arena));
        const struct evd_element *target = evd_elements_find(search->elements, value->texts.items[0]);
        if (follows_references && value->texts.count == 1 && target != NULL)
            add_answers(search, context, target, false);
    }
}

static bool encloses(const struct evd_element *outer, const struct evd_element *inner) {
    while (inner != NULL && inner != outer)
        inner = inner->parent;
    return inner != NULL;
}

/* The element and those above it, outermost first, except those that enclose `done`. */
static void add_chain(const struct search *search, struct context *context, const struct evd_element *element,
                      const struct evd_element *done) {
    const struct evd_element *chain[EVD_LIMIT_QUESTION_DEPTH + 1];
    size_t length = 0;
    for (; element != NULL && !encloses(element, done); element = element->parent)
        chain[length++] = element;
    while (length > 0) {
        element = chain[--length];
        enum evd_measure measure = measure_of(element->question);
        bool is_declared = evd_measure_is_in(measure, NAMING);
        const struct evd_dataset_option *listed = evd_element_listed_outcome(element);
        if (is_declared || (element->parent != NULL && element != context->holder && element != context->arm))
            add_name(search, context, measure, listed == NULL ? element->name : listed->label,
                     element->identity == NULL ? evd_uuid_nil() : element->identity->outcome);
        add_answers(search, context, element, true);
        context->asks_outcome |= asks(search->form, element, EVD_MEASURES(OUTCOME));
    }
}

static const struct evd_element *referenced_arm(const struct search *search, const struct evd_element *holder) {
    const struct evd_answer_value *value = NULL;
    if (evd_element_measured(holder, EVD_MEASURE_ARM, EVD_ANSWER_TEXTS, &value) != 1) return NULL;
    const struct evd_element *arm =
        value->texts.count == 1 ? evd_elements_find(search->elements, value->texts.items[0]) : NULL;
    return arm != NULL && evd_element_is_arm(arm) ? arm : NULL;
}

static struct context context_of(const struct search *search, const struct evd_element *element) {
    struct context context = {.holder = element};
    struct evd_buffer *buffers[] = {&context.outcome, &context.time, &context.subgroup, &context.key};
    for (size_t i = 0; i < EVD_COUNT_OF(buffers); i++)
        evd_buffer_init(buffers[i], search->arena, 32);
    while (context.holder != NULL && !evd_element_is_arm(context.holder) &&
           !asks(search->form, context.holder, EVD_MEASURES(ARM)))
        context.holder = context.holder->parent;
    if (context.holder != NULL)
        context.arm = evd_element_is_arm(context.holder) ? context.holder : referenced_arm(search, context.holder);
    add_chain(search, &context, context.arm, NULL);
    const size_t around_arm = context.subgroups.count;
    add_chain(search, &context, element, context.arm);
    context.is_part_of_arm = context.subgroups.count > around_arm;
    return context;
}

/* Results. */

static struct evd_found_result *add(struct search *search, const struct evd_found_result *model) {
    struct evd_found_result *found = &search->results[search->count];
    *found = *model;
    found->order = search->count++;
    return found;
}

static void add_checked(struct search *search, const struct evd_found_result *model) {
    struct evd_found_result *found = add(search, model);
    if (!evd_result_needs_control(&found->result))
        found->arm = NULL;
    else if (found->arm == NULL)
        found->reason = EVD_OMITTED_NO_ARM;
    if (found->reason == EVD_NOT_OMITTED) found->reason = evd_result_derive(&found->result, search->arena);
}

static void add_points(struct search *search, struct evd_found_result model, const struct evd_answer_points *points) {
    const struct evd_text declared = model.result.subject.time;
    for (size_t i = 0; i < points->count; i++) {
        model.result.point_time = model.result.subject.time = points->items[i].time;
        if (declared.size_bytes > 0)
            model.result.subject.time = evd_text_print(search->arena, EVD_TEXT_FMT ", " EVD_TEXT_FMT,
                                                       EVD_TEXT_ARG(declared), EVD_TEXT_ARG(model.result.point_time));
        model.result.value = points->items[i].average;
        model.result.point_error = points->items[i].error;
        add_checked(search, &model);
    }
}

static enum evd_result_type type_of(enum evd_measure measure, const struct evd_reported *reported) {
    bool has_time = reported->values[EVD_MEASURE_PERSON_TIME].size_bytes > 0 ||
                    evd_measure_is_in(EVD_MEASURE_PERSON_TIME, reported->not_reported);
    if (measure == EVD_MEASURE_EVENTS) return EVD_RESULT_DICHOTOMOUS;
    if (measure == EVD_MEASURE_MEDIAN) return EVD_RESULT_MEDIAN;
    if (measure == EVD_MEASURE_EVENT_COUNT) return EVD_RESULT_RATE;
    if (measure == EVD_MEASURE_ESTIMATE) return EVD_RESULT_ESTIMATE;
    if (measure == EVD_MEASURE_CASES) return has_time ? EVD_RESULT_INCIDENCE : EVD_RESULT_PROPORTION;
    if (measure == EVD_MEASURE_CORRELATION) return EVD_RESULT_CORRELATION;
    return evd_measure_is_in(measure, EVD_DIAGNOSTIC_COUNTS) ? EVD_RESULT_DIAGNOSTIC : EVD_RESULT_CONTINUOUS;
}

static void add_answer(struct search *search, const struct evd_dataset_answer *answer, struct evd_found_result model) {
    const struct evd_answer_value *value = &answer->revision->value;
    enum evd_measure measure = measure_of(answer->question);
    bool is_series = (measure == EVD_MEASURE_SD || measure == EVD_MEASURE_SE) && value->kind == EVD_ANSWER_POINTS;
    if (evd_measure_is_in(measure, EVD_ARM_RESULTS | EVD_STUDY_RESULTS))
        model.result.value = evd_reported_value(search->elements, answer, search->arena);
    if (!is_series && model.result.value.size_bytes == 0) return;
    model.result.answer = answer;
    model.result.type = type_of(measure, model.result.reported);
    if (model.result.subject.outcome.size_bytes == 0 && model.reason != EVD_OMITTED_NO_OUTCOME) {
        struct evd_buffer key;
        evd_buffer_init(&key, search->arena, model.key.size_bytes + answer->question->id.size_bytes);
        evd_buffer_add_text(&key, model.key);
        evd_buffer_add_text(&key, answer->question->id);
        model.key = evd_buffer_text(&key);
        model.result.subject.outcome = answer->question->label;
        model.result.subject.outcome_id = answer->question->outcome;
    }
    struct evd_text treatment = evd_result_reported(&model.result, EVD_MEASURE_TREATMENT);
    if (treatment.size_bytes > 0) model.result.subject.arm = treatment;
    if (is_series) {
        model.result.point_measure = measure;
        add_points(search, model, &value->points);
    } else {
        add_checked(search, &model);
    }
}

/* A change is never compared with a final score, nor one scale with another. */
static void add_descriptions(const struct search *search, struct context *context,
                             const struct evd_reported *reported) {
    static const enum evd_measure parts[] = {EVD_MEASURE_SCORE, EVD_MEASURE_SCALE, EVD_MEASURE_ESTIMATE_TYPE,
                                             EVD_MEASURE_COMPARATOR};
    for (size_t i = 0; i < EVD_COUNT_OF(parts); i++)
        if (reported->values[parts[i]].size_bytes > 0)
            add_to_key(search, context, parts[i], reported->values[parts[i]]);
}

static void add_element(struct search *search, const struct evd_element *element) {
    struct context context = context_of(search, element);
    struct evd_reported *reported =
        evd_reported_of(search->elements, element, context.holder, context.arm, search->arena);
    if (context.arm != NULL && !context.is_part_of_arm)
        evd_reported_take_arm_size(reported, search->elements, context.arm, search->arena);
    add_descriptions(search, &context, reported);
    struct evd_found_result model = {.result.subject = {.arm = context.arm == NULL ? EVD_TEXT("") : context.arm->name,
                                                        .outcome = evd_buffer_text(&context.outcome),
                                                        .outcome_id = context.outcome_id,
                                                        .time = evd_buffer_text(&context.time),
                                                        .subgroup = evd_buffer_text(&context.subgroup)},
                                     .result.reported = reported,
                                     .element = element,
                                     .arm = context.arm,
                                     .key = evd_buffer_text(&context.key),
                                     .subgroups = context.subgroups};
    if (context.asks_outcome && context.outcome.size_bytes == 0) model.reason = EVD_OMITTED_NO_OUTCOME;
    size_t before = search->count;
    bool has_table = false; /* the four diagnostic counts are one result */
    for (size_t i = 0; i < element->answer_count; i++) {
        bool is_count = evd_measure_is_in(measure_of(element->answers[i].question), EVD_DIAGNOSTIC_COUNTS);
        if (!is_count || !has_table) add_answer(search, &element->answers[i], model);
        has_table |= is_count;
    }
    if (search->count > before || element->has_children) return;
    bool is_not_reported = (reported->not_reported & (EVD_ARM_RESULTS | EVD_STUDY_RESULTS)) != 0;
    add(search, &model)->reason = is_not_reported ? EVD_OMITTED_NOT_REPORTED : EVD_OMITTED_NO_RESULT;
}

size_t evd_arm_results_find(const struct evd_effect_form *form, const struct evd_elements *elements,
                            struct evd_arena *arena, struct evd_found_result **ret_results) {
    struct search search = {.form = form, .elements = elements, .arena = arena};
    const struct evd_element *end = elements->items + elements->count;
    size_t most = elements->count;
    for (const struct evd_element *element = elements->items; element < end; element++)
        for (size_t i = 0; i < element->answer_count; i++) {
            const struct evd_answer_value *value = &element->answers[i].revision->value;
            if (measure_of(element->answers[i].question) == EVD_NONE_OF_measure) continue;
            most += value->kind == EVD_ANSWER_POINTS ? value->points.count : 1;
        }
    search.results = EVD_NEW_ARRAY(arena, struct evd_found_result, most);
    for (const struct evd_element *element = elements->items; element < end; element++)
        if (asks(form, element, ASKS_RESULT)) add_element(&search, element);
    assert(search.count <= most);
    evd_results_tell_apart(form, elements, search.results, search.count, arena);
    *ret_results = search.results;
    return search.count;
}
