#include "domain/results/arm_results.h"

#include "domain/forms/answer_bound.h"
#include "domain/reconciliation/alignment.h"
#include "evidenced/base/arena.h"
#include "evidenced/base/buffer.h"
#include "evidenced/domain/results/measure.h"

#include <assert.h>

enum { ASKS_RESULT = 1, ASKS_ARM = 2, ASKS_OUTCOME = 4, ASKS_IF_CONTROL = 8 };

static uint32_t what_it_asks(const struct evd_question *question) {
    enum evd_measure measure = evd_question_measure(question);
    if (evd_question_makes_elements(question)) return 0;
    if (measure == EVD_MEASURE_EVENTS || measure == EVD_MEASURE_MEAN) return ASKS_RESULT;
    if (measure == EVD_MEASURE_SD || measure == EVD_MEASURE_SE) return ASKS_RESULT;
    if (measure == EVD_MEASURE_ARM) return ASKS_ARM;
    if (measure == EVD_MEASURE_OUTCOME) return ASKS_OUTCOME;
    return measure == EVD_MEASURE_CONTROL && question->kind.value == EVD_QUESTION_BOOLEAN ? ASKS_IF_CONTROL : 0;
}

struct evd_effect_form evd_effect_form_of(const struct evd_definition *newest, struct evd_arena *arena) {
    const struct evd_question *questions = evd_definition_version(newest)->questions.items;
    size_t count = evd_definition_version(newest)->questions.count;
    struct evd_effect_form form = {.definition = newest, .asked_in = EVD_NEW_ARRAY(arena, uint32_t, count + 1)};
    for (size_t i = 0; i < count; i++) {
        const struct evd_question *within = evd_question_within(newest, &questions[i]);
        form.asked_in[within == NULL ? count : (size_t)(within - questions)] |= what_it_asks(&questions[i]);
        form.has_results |= what_it_asks(&questions[i]) == ASKS_RESULT;
    }
    return form;
}

static bool asks(const struct evd_effect_form *form, const struct evd_element *element, uint32_t what) {
    const struct evd_form_version *version = evd_definition_version(form->definition);
    if (element->question == NULL) return (form->asked_in[version->questions.count] & what) != 0;
    const struct evd_question *question = evd_definition_question(form->definition, element->question->id);
    return question != NULL && (form->asked_in[question - version->questions.items] & what) != 0;
}

static enum evd_measure measure_of(const struct evd_effect_form *form, const struct evd_dataset_question *question) {
    const struct evd_question *newest =
        question == NULL ? NULL : evd_definition_question(form->definition, question->id);
    return newest == NULL ? EVD_NONE_OF_measure : evd_question_measure(newest);
}

bool evd_element_is_arm(const struct evd_effect_form *form, const struct evd_element *element) {
    return measure_of(form, element->question) == EVD_MEASURE_ARM;
}

bool evd_element_asks_if_control(const struct evd_effect_form *form, const struct evd_element *element) {
    return asks(form, element, ASKS_IF_CONTROL);
}

size_t evd_element_measured(const struct evd_effect_form *form, const struct evd_element *element,
                            enum evd_measure measure, enum evd_answer_kind kind,
                            const struct evd_answer_value **ret_value) {
    size_t count = 0;
    for (size_t i = 0; i < element->answer_count; i++) {
        const struct evd_answer_value *value = &element->answers[i].revision->value;
        if (value->kind != kind || measure_of(form, element->answers[i].question) != measure) continue;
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
    bool asks_outcome;
};

/* Without the zeros that do not change its value. */
static struct evd_text canonical_decimal(struct evd_text text, struct evd_arena *arena) {
    bool is_negative = text.bytes[0] == '-';
    size_t start = is_negative, end = text.size_bytes;
    if (memchr(text.bytes, '.', end) != NULL) {
        while (text.bytes[end - 1] == '0')
            end--;
        end -= text.bytes[end - 1] == '.';
    }
    while (start < end && text.bytes[start] == '0')
        start++;
    return evd_text_print(arena, "%s%.*s", is_negative && start < end ? "-" : "", (int)(end - start),
                          text.bytes + start);
}

struct evd_text evd_result_name_key(enum evd_measure measure, struct evd_text name, struct evd_arena *arena) {
    bool is_number = measure == EVD_MEASURE_TIME && evd_decimal_is_valid(name);
    return is_number ? canonical_decimal(name, arena) : evd_name_folded(name, arena);
}

static void add_name(const struct search *search, struct context *context, enum evd_measure measure,
                     struct evd_text name) {
    struct evd_buffer *part = measure == EVD_MEASURE_OUTCOME ? &context->outcome
                              : measure == EVD_MEASURE_TIME  ? &context->time
                                                             : &context->subgroup;
    name = evd_text_trim(name);
    if (part->size_bytes > 0) evd_buffer_add_text(part, EVD_TEXT(", "));
    evd_buffer_add_text(part, name);
    evd_buffer_add_text(&context->key, evd_result_name_key(measure, name, search->arena));
    evd_buffer_print(&context->key, "%c%d%c", 0, (int)measure, 0);
}

static void add_answers(const struct search *search, struct context *context, const struct evd_element *element,
                        bool follows_references) {
    for (size_t i = 0; i < element->answer_count; i++) {
        const struct evd_dataset_answer *answer = &element->answers[i];
        const struct evd_answer_value *value = &answer->revision->value;
        enum evd_measure measure = measure_of(search->form, answer->question);
        bool is_element = answer->question == element->question || answer->depth < answer->revision->path.count;
        if (is_element || (measure != EVD_MEASURE_OUTCOME && measure != EVD_MEASURE_TIME)) continue;
        add_name(search, context, measure, evd_elements_answer_text(search->elements, answer, search->arena));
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
        enum evd_measure measure = measure_of(search->form, element->question);
        bool is_declared = measure == EVD_MEASURE_OUTCOME || measure == EVD_MEASURE_TIME;
        if (is_declared || (element->parent != NULL && element != context->holder && element != context->arm))
            add_name(search, context, measure, element->name);
        add_answers(search, context, element, true);
        context->asks_outcome |= asks(search->form, element, ASKS_OUTCOME);
    }
}

static const struct evd_element *referenced_arm(const struct search *search, const struct evd_element *holder) {
    const struct evd_answer_value *value = NULL;
    if (evd_element_measured(search->form, holder, EVD_MEASURE_ARM, EVD_ANSWER_TEXTS, &value) != 1) return NULL;
    const struct evd_element *arm =
        value->texts.count == 1 ? evd_elements_find(search->elements, value->texts.items[0]) : NULL;
    return arm != NULL && evd_element_is_arm(search->form, arm) ? arm : NULL;
}

static struct context context_of(const struct search *search, const struct evd_element *element) {
    struct context context = {.holder = element};
    struct evd_buffer *buffers[] = {&context.outcome, &context.time, &context.subgroup, &context.key};
    for (size_t i = 0; i < sizeof buffers / sizeof buffers[0]; i++)
        evd_buffer_init(buffers[i], search->arena, 32);
    while (context.holder != NULL && !evd_element_is_arm(search->form, context.holder) &&
           !asks(search->form, context.holder, ASKS_ARM))
        context.holder = context.holder->parent;
    if (context.holder != NULL)
        context.arm =
            evd_element_is_arm(search->form, context.holder) ? context.holder : referenced_arm(search, context.holder);
    add_chain(search, &context, context.arm, NULL);
    add_chain(search, &context, element, context.arm);
    return context;
}

/* Numbers. */

static enum evd_omission_reason find_participants(const struct search *search, const struct context *context,
                                                  const struct evd_element *element, int64_t *ret_participants) {
    const struct evd_answer_value *value = NULL;
    size_t count = 0;
    for (; count == 0 && element != context->holder->parent; element = element->parent)
        count = evd_element_measured(search->form, element, EVD_MEASURE_PARTICIPANTS, EVD_ANSWER_INTEGER, &value);
    if (count == 0)
        count = evd_element_measured(search->form, context->arm, EVD_MEASURE_PARTICIPANTS, EVD_ANSWER_INTEGER, &value);
    if (count != 1) return count == 0 ? EVD_OMITTED_NO_PARTICIPANTS : EVD_OMITTED_REPEATED;
    *ret_participants = value->integer;
    return EVD_NOT_OMITTED;
}

/* Empty unless it is a number: an answer from an earlier version may be of another kind. */
static struct evd_text number_of(const struct evd_answer_value *value, struct evd_arena *arena) {
    bool is_number =
        value->kind == EVD_ANSWER_INTEGER || (value->kind == EVD_ANSWER_TEXT && evd_decimal_is_valid(value->text));
    return is_number ? evd_dataset_value_text(value, arena) : EVD_TEXT("");
}

/* Newton's method, which descends to the root from above. Pure rules do not link the maths library. */
static double square_root(double square) {
    assert(square >= 1);
    double root = square, next = (square + 1) / 2;
    while (next < root) {
        root = next;
        next = (root + square / root) / 2;
    }
    return root;
}

static enum evd_omission_reason set_spread(struct evd_arm_result *result, struct evd_text spread, bool is_se,
                                           struct evd_arena *arena) {
    if (spread.size_bytes == 0) return EVD_OMITTED_NO_SPREAD;
    if (evd_decimal_compare(spread, EVD_TEXT("0")) < 0) return EVD_OMITTED_NEGATIVE;
    if (result->participants < 2) return EVD_OMITTED_TOO_FEW_PARTICIPANTS;
    result->sd = spread;
    result->sd_is_from_se = is_se;
    if (is_se) {
        double se = strtod(evd_text_copy(arena, spread).bytes, NULL);
        result->sd = evd_text_print(arena, "%.12g", se * square_root((double)result->participants));
    }
    return EVD_NOT_OMITTED;
}

static size_t count_numbers(const struct search *search, const struct evd_element *element, enum evd_measure measure,
                            const struct evd_answer_value **ret_value) {
    return evd_element_measured(search->form, element, measure, EVD_ANSWER_INTEGER, ret_value) +
           evd_element_measured(search->form, element, measure, EVD_ANSWER_TEXT, ret_value);
}

/* A reported SD is preferred to one from the SE. */
static enum evd_omission_reason find_spread(const struct search *search, const struct evd_element *element,
                                            struct evd_arm_result *result) {
    const struct evd_answer_value *value = NULL;
    if (count_numbers(search, element, EVD_MEASURE_MEAN, &value) > 1) return EVD_OMITTED_REPEATED;
    size_t sds = count_numbers(search, element, EVD_MEASURE_SD, &value);
    size_t count = sds > 0 ? sds : count_numbers(search, element, EVD_MEASURE_SE, &value);
    if (count != 1) return count == 0 ? EVD_OMITTED_NO_SPREAD : EVD_OMITTED_REPEATED;
    return set_spread(result, number_of(value, search->arena), sds == 0, search->arena);
}

static enum evd_omission_reason check_events(const struct evd_arm_result *result) {
    if (result->participants < 1) return EVD_OMITTED_TOO_FEW_PARTICIPANTS;
    if (result->events < 0) return EVD_OMITTED_NEGATIVE;
    return result->events > result->participants ? EVD_OMITTED_TOO_MANY_EVENTS : EVD_NOT_OMITTED;
}

/* Results. */

static struct evd_found_result *add(struct search *search, const struct evd_found_result *model) {
    struct evd_found_result *found = &search->results[search->count];
    *found = *model;
    found->order = search->count++;
    return found;
}

static void add_points(struct search *search, struct evd_found_result model, const struct evd_answer_points *points,
                       bool is_se) {
    model.result.is_continuous = true;
    for (size_t i = 0; i < points->count; i++) {
        struct evd_found_result *found = add(search, &model);
        struct evd_text declared = model.result.subject.time;
        found->point_time = found->result.subject.time = points->items[i].time;
        if (declared.size_bytes > 0)
            found->result.subject.time = evd_text_print(search->arena, EVD_TEXT_FMT ", " EVD_TEXT_FMT,
                                                        EVD_TEXT_ARG(declared), EVD_TEXT_ARG(found->point_time));
        found->result.mean = points->items[i].average;
        if (found->reason == EVD_NOT_OMITTED)
            found->reason = set_spread(&found->result, points->items[i].error, is_se, search->arena);
    }
}

static void add_answer(struct search *search, const struct evd_element *element,
                       const struct evd_dataset_answer *answer, struct evd_found_result model) {
    const struct evd_answer_value *value = &answer->revision->value;
    enum evd_measure measure = measure_of(search->form, answer->question);
    bool is_events = measure == EVD_MEASURE_EVENTS && value->kind == EVD_ANSWER_INTEGER;
    bool is_mean = measure == EVD_MEASURE_MEAN && number_of(value, search->arena).size_bytes > 0;
    bool is_series = (measure == EVD_MEASURE_SD || measure == EVD_MEASURE_SE) && value->kind == EVD_ANSWER_POINTS;
    if (!is_events && !is_mean && !is_series) return;
    if (model.result.subject.outcome.size_bytes == 0 && model.reason != EVD_OMITTED_NO_OUTCOME) {
        struct evd_buffer key;
        evd_buffer_init(&key, search->arena, model.key.size_bytes + answer->question->id.size_bytes);
        evd_buffer_add_text(&key, model.key);
        evd_buffer_add_text(&key, answer->question->id);
        model.key = evd_buffer_text(&key);
        model.result.subject.outcome = answer->question->label;
    }
    if (is_series) {
        add_points(search, model, &value->points, measure == EVD_MEASURE_SE);
        return;
    }
    struct evd_found_result *found = add(search, &model);
    found->result.is_continuous = is_mean;
    if (is_mean) found->result.mean = number_of(value, search->arena);
    if (is_events) found->result.events = value->integer;
    if (found->reason == EVD_NOT_OMITTED)
        found->reason = is_mean ? find_spread(search, element, &found->result) : check_events(&found->result);
}

static void add_element(struct search *search, const struct evd_element *element) {
    struct context context = context_of(search, element);
    struct evd_found_result model = {.result.subject = {.arm = context.arm == NULL ? EVD_TEXT("") : context.arm->name,
                                                        .outcome = evd_buffer_text(&context.outcome),
                                                        .time = evd_buffer_text(&context.time),
                                                        .subgroup = evd_buffer_text(&context.subgroup)},
                                     .arm = context.arm,
                                     .key = evd_buffer_text(&context.key)};
    if (context.arm == NULL)
        model.reason = EVD_OMITTED_NO_ARM;
    else if (context.asks_outcome && context.outcome.size_bytes == 0)
        model.reason = EVD_OMITTED_NO_OUTCOME;
    else
        model.reason = find_participants(search, &context, element, &model.result.participants);
    size_t before = search->count;
    for (size_t i = 0; i < element->answer_count; i++)
        add_answer(search, element, &element->answers[i], model);
    if (search->count == before && !element->has_children) add(search, &model)->reason = EVD_OMITTED_NO_RESULT;
}

size_t evd_arm_results_find(const struct evd_effect_form *form, const struct evd_elements *elements,
                            struct evd_arena *arena, struct evd_found_result **ret_results) {
    struct search search = {.form = form, .elements = elements, .arena = arena};
    const struct evd_element *end = elements->items + elements->count;
    size_t most = elements->count;
    for (const struct evd_element *element = elements->items; element < end; element++)
        for (size_t i = 0; i < element->answer_count; i++) {
            const struct evd_answer_value *value = &element->answers[i].revision->value;
            if (measure_of(form, element->answers[i].question) == EVD_NONE_OF_measure) continue;
            most += value->kind == EVD_ANSWER_POINTS ? value->points.count : 1;
        }
    search.results = EVD_NEW_ARRAY(arena, struct evd_found_result, most);
    for (const struct evd_element *element = elements->items + 1; element < end; element++)
        if (asks(form, element, ASKS_RESULT)) add_element(&search, element);
    assert(search.count <= most);
    *ret_results = search.results;
    return search.count;
}
