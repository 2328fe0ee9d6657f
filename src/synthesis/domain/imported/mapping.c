#include "synthesis/domain/imported/mapping.h"

#include "domain/forms/answer_bound.h"
#include "evidenced/domain/forms/elements.h"
#include "evidenced/records/list.h"
#include "evidenced/synthesis/domain/analysis/plan.h"
#include "evidenced/synthesis/domain/imported/domains.h"
#include "evidenced/synthesis/domain/imported/spelling.h"
#include "evidenced/synthesis/domain/wording/names.h"
#include "synthesis/domain/results/descriptions.h"

#include <assert.h>

enum { EXPECTED_OPTIONS = 4096 };

static evd_uuid option_key(const struct evd_question *question, struct evd_text name, struct evd_arena *scratch) {
    const struct evd_term term = evd_term_of(name, scratch);
    return evd_uuid_derive("option", (struct evd_text[]){question->id, evd_uuid_part(&term.key)}, 2);
}

static evd_uuid plain_key(const struct evd_question *question, struct evd_text name, struct evd_arena *scratch) {
    const evd_uuid key = option_key(question, evd_imported_spelling_plain(name, scratch), scratch);
    return evd_uuid_derive("plainOption", (struct evd_text[]){evd_uuid_part(&key)}, 1);
}

/* A label wins over another option's id. A listed outcome has only its name, since its id means nothing. */
static void index_options(struct evd_imported_mapping *mapping, const struct evd_question *question,
                          struct evd_arena *arena) {
    struct evd_question_option *first = question->options.items;
    for (size_t i = 0; i < question->options.count; i++)
        if (first[i].outcome == NULL)
            evd_uuid_map_put(&mapping->options, option_key(question, first[i].id, arena), &first[i]);
    for (size_t i = 0; i < question->options.count; i++)
        evd_uuid_map_put(&mapping->options, option_key(question, first[i].label, arena), &first[i]);
    for (size_t i = question->options.count; i-- > 0;)
        evd_uuid_map_put(&mapping->options, plain_key(question, first[i].label, arena), &first[i]);
}

bool evd_imported_is_named(const struct evd_question *question, struct evd_text name) {
    name = evd_text_trim(name);
    return evd_text_equal_ignoring_case(evd_text_trim(question->label), name) ||
           evd_text_equal_ignoring_case(question->id, name);
}

static bool is_taken(const struct evd_question *const *taken, size_t count, const struct evd_question *question) {
    for (size_t i = 0; i < count; i++)
        if (taken[i] == question) return true;
    return false;
}

static bool asks_description(const struct evd_question *question, struct evd_text label, struct evd_arena *scratch) {
    return evd_question_measure(question) == EVD_NONE_OF_measure && !evd_question_makes_elements(question) &&
           (evd_imported_is_named(question, label) ||
            evd_imported_spelling_equal(evd_text_trim(question->label), label, scratch));
}

static bool is_about(const struct evd_effect_form *form, const struct evd_question *question,
                     enum evd_described described) {
    const struct evd_question *within = evd_question_within(form->definition, question);
    if (described == EVD_DESCRIBES_RESULT) return evd_question_describes_results(form, question);
    if (described == EVD_DESCRIBES_STUDY || within == NULL) return described == EVD_DESCRIBES_STUDY && within == NULL;
    return evd_question_measure(within) == EVD_MEASURE_ARM && within->kind.value == EVD_QUESTION_UNIT &&
           evd_question_within(form->definition, within) == NULL;
}

bool evd_imported_form_describes(const struct evd_definition *definition, struct evd_text label,
                                 struct evd_arena *scratch, enum evd_described *ret_described) {
    const struct evd_form_version *version = evd_definition_version(definition);
    const struct evd_arena_mark mark = evd_arena_mark(scratch);
    const struct evd_effect_form form = evd_effect_form_of(definition, scratch);
    unsigned asked = 0; /* a bit for each evd_described */
    for (size_t i = 0; i < version->questions.count; i++) {
        if (!asks_description(&version->questions.items[i], evd_text_trim(label), scratch)) continue;
        for (enum evd_described each = EVD_DESCRIBES_STUDY; each <= EVD_DESCRIBES_RESULT; each++)
            asked |= (unsigned)is_about(&form, &version->questions.items[i], each) << each;
    }
    evd_arena_rewind(scratch, mark);
    for (enum evd_described each = EVD_DESCRIBES_RESULT + 1; each-- > EVD_DESCRIBES_STUDY;)
        if ((asked & 1U << each) != 0) *ret_described = each;
    return asked != 0;
}

/* Labels come first, because a column may be called like the id of another question. */
static void map_characteristic(struct evd_imported_mapping *mapping, const struct evd_effect_form *form, size_t at,
                               struct evd_arena *scratch) {
    const struct evd_form_version *version = evd_definition_version(mapping->definition);
    const struct evd_text label = evd_text_trim(mapping->review->characteristics[at].label);
    for (size_t i = 0; i < version->questions.count; i++) {
        const struct evd_question *each = &version->questions.items[i];
        if (!asks_description(each, label, scratch) ||
            !is_about(form, each, mapping->review->characteristics[at].describes) ||
            is_taken(mapping->characteristics, at, each))
            continue;
        mapping->characteristics[at] = each;
        if (evd_text_equal_ignoring_case(evd_text_trim(each->label), label)) return;
    }
}

/* The text question that follows a judgement, as in the templates. */
static const struct evd_question *support_question(const struct evd_definition *definition,
                                                   const struct evd_question *domain) {
    const struct evd_form_version *version = evd_definition_version(definition);
    if (domain == NULL || domain + 1 == version->questions.items + version->questions.count) return NULL;
    const struct evd_question *next = domain + 1;
    bool belongs = next->kind.value == EVD_QUESTION_TEXT &&
                   (evd_text_equal(next->label, domain->label) || evd_title_extends(next->label, domain->label)) &&
                   evd_question_within(definition, next) == evd_question_within(definition, domain);
    return belongs ? next : NULL;
}

static void map_measures(struct evd_imported_mapping *mapping, const struct evd_question *question) {
    const enum evd_measure measure = evd_question_measure(question);
    const struct evd_question *within = evd_question_within(mapping->definition, question);
    if (measure == EVD_MEASURE_ARM && question->kind.value == EVD_QUESTION_UNIT && within == NULL &&
        mapping->arms == NULL)
        mapping->arms = question;
    if (measure == EVD_NONE_OF_measure || evd_question_makes_elements(question) || evd_question_judges_bias(question))
        return;
    mapping->measuring[mapping->measuring_count++] = (struct evd_mapped_question){question, within};
    if (mapping->first[measure] == NULL) mapping->first[measure] = question;
}

const struct evd_imported_mapping *evd_imported_mapping_new(const struct evd_imported_review *review,
                                                            const struct evd_definition *definition,
                                                            struct evd_arena *arena) {
    const struct evd_form_version *version = evd_definition_version(definition);
    struct evd_imported_mapping *mapping = EVD_NEW(arena, struct evd_imported_mapping);
    *mapping = (struct evd_imported_mapping){
        .review = review,
        .definition = definition,
        .bias = evd_bias_form_of(definition, arena),
        .measuring = EVD_NEW_ARRAY(arena, struct evd_mapped_question, version->questions.count),
        .characteristics = EVD_NEW_ARRAY(arena, const struct evd_question *, review->characteristic_count),
        .supports = EVD_NEW_ARRAY(arena, const struct evd_question *, review->bias_domain_count)};
    evd_uuid_map_init(&mapping->options, arena, EXPECTED_OPTIONS);
    for (size_t i = 0; i < version->questions.count; i++) {
        index_options(mapping, &version->questions.items[i], arena);
        map_measures(mapping, &version->questions.items[i]);
    }
    const struct evd_effect_form form = evd_effect_form_of(definition, arena);
    for (size_t i = 0; i < review->characteristic_count; i++)
        map_characteristic(mapping, &form, i, arena);
    mapping->domains = evd_imported_domains_match(review, &mapping->bias, arena);
    for (size_t i = 0; i < review->bias_domain_count; i++)
        mapping->supports[i] = support_question(definition, mapping->domains[i]);
    return mapping;
}

/* Values. */

enum evd_judgement evd_imported_judgement_named(struct evd_text name) {
    if (evd_text_equal_ignoring_case(name, evd_text_from(evd_judgement_name(EVD_JUDGEMENT_NOT_APPLICABLE))))
        return EVD_JUDGEMENT_NOT_APPLICABLE;
    return evd_judgement_of(&(struct evd_question_option){.label = name});
}

struct evd_text evd_imported_outcome_name(const struct evd_imported_mapping *mapping, struct evd_text name,
                                          struct evd_arena *scratch) {
    const struct evd_question *list = mapping->first[EVD_MEASURE_LISTED_OUTCOME];
    if (list == NULL) return name;
    const struct evd_arena_mark mark = evd_arena_mark(scratch);
    const struct evd_question_option *listed = NULL;
    if (evd_uuid_map_get(&mapping->options, option_key(list, name, scratch)) == NULL)
        listed = evd_uuid_map_get(&mapping->options, plain_key(list, name, scratch));
    evd_arena_rewind(scratch, mark);
    return listed != NULL ? listed->label : name;
}

/* Beside a checklist, "High" may be a high quality or a high risk. There only an option's own name counts. */
static bool takes_risk_names(const struct evd_bias_form *bias, const struct evd_question *question) {
    if (!evd_question_judges_bias(question)) return false;
    const struct evd_bias_tool *tool = EVD_ARRAY_FIND(bias->tools, bias->count, id, question->tool_id);
    return tool != NULL && evd_bias_aspect(tool) != EVD_RATES_QUALITY;
}

static const struct evd_question_option *find_option(const struct evd_imported_mapping *mapping,
                                                     const struct evd_question *question, struct evd_text text,
                                                     struct evd_arena *scratch) {
    const struct evd_question_option *found = evd_uuid_map_get(&mapping->options, option_key(question, text, scratch));
    if (found == NULL) found = evd_uuid_map_get(&mapping->options, plain_key(question, text, scratch));
    enum evd_judgement judgement = evd_imported_judgement_named(text);
    if (judgement != EVD_JUDGEMENT_NOT_APPLICABLE && !takes_risk_names(&mapping->bias, question))
        judgement = EVD_JUDGEMENT_NONE;
    const bool lists_outcomes = evd_question_measure(question) == EVD_MEASURE_LISTED_OUTCOME;
    for (size_t i = 0; found == NULL && i < question->options.count; i++) {
        const struct evd_question_option *each = &question->options.items[i];
        if (lists_outcomes ? each->outcome == NULL
                           : judgement != EVD_JUDGEMENT_NONE && evd_judgement_of(each) == judgement)
            found = each;
    }
    return found;
}

static bool is_in_range(const struct evd_question *question, struct evd_text text) {
    const enum evd_question_kind kind = (enum evd_question_kind)question->kind.value;
    return evd_bound_is_valid(kind, text) &&
           (question->min.size_bytes == 0 || evd_bound_compare(kind, text, question->min) >= 0) &&
           (question->max.size_bytes == 0 || evd_bound_compare(kind, text, question->max) <= 0);
}

static bool is_any(struct evd_text text, const char *first, const char *second) {
    return evd_text_equal_ignoring_case(text, evd_text_from(first)) ||
           evd_text_equal_ignoring_case(text, evd_text_from(second));
}

bool evd_imported_value_of(const struct evd_imported_mapping *mapping, const struct evd_question *question,
                           struct evd_text text, struct evd_arena *arena, struct evd_answer_value *ret_value) {
    struct evd_answer_value value = {.kind = EVD_ANSWER_TEXT, .text = evd_text_trim(text)};
    const struct evd_question_option *option = NULL;
    bool is_valid = false;
    assert(value.text.size_bytes > 0);
    switch ((enum evd_question_kind)question->kind.value) {
    case EVD_QUESTION_TEXT:
    case EVD_QUESTION_UNIT:
        is_valid = evd_text_length(value.text) <=
                   (size_t)(question->max_length > 0 ? question->max_length : EVD_LIMIT_TEXT_BYTES);
        break;
    case EVD_QUESTION_DECIMAL:
    case EVD_QUESTION_DATE: is_valid = is_in_range(question, value.text); break;
    case EVD_QUESTION_INTEGER:
        text = evd_decimal_shortest(value.text, arena);
        value = (struct evd_answer_value){.kind = EVD_ANSWER_INTEGER};
        is_valid = is_in_range(question, text) && evd_text_to_i64(text, &value.integer);
        break;
    case EVD_QUESTION_BOOLEAN:
        is_valid = is_any(value.text, "yes", "true") || is_any(value.text, "no", "false");
        value = (struct evd_answer_value){.kind = EVD_ANSWER_BOOLEAN, .boolean = is_any(value.text, "yes", "true")};
        break;
    case EVD_QUESTION_CHOICE:
    case EVD_QUESTION_MULTICHOICE:
        option = find_option(mapping, question, value.text, arena);
        is_valid = option != NULL && !question->split;
        if (is_valid) value.text = option->id;
        if (is_valid && question->kind.value == EVD_QUESTION_MULTICHOICE)
            value = (struct evd_answer_value){.kind = EVD_ANSWER_TEXTS,
                                              .texts = {evd_arena_copy(arena, &option->id, sizeof option->id), 1}};
        break;
    case EVD_QUESTION_REFERENCE:
    case EVD_QUESTION_SERIES:
    case EVD_NONE_OF_question_kind:
    case EVD_END_OF_question_kind: break;
    }
    if (is_valid) *ret_value = value;
    return is_valid;
}
