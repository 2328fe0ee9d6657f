#include "synthesis/domain/results/descriptions.h"

#include "evidenced/base/array.h"
#include "evidenced/base/buffer.h"
#include "evidenced/domain/forms/result_name.h"
#include "evidenced/synthesis/domain/analysis/plan.h"
#include "evidenced/synthesis/domain/results/unstated_option.h"

#define RESULTS (EVD_ARM_RESULTS | EVD_STUDY_RESULTS | EVD_MEASURES(SD) | EVD_MEASURES(SE))

enum { MOST_LABEL_BYTES = 60 };

/* Questions. */

bool evd_unit_holds_arms(const struct evd_definition *definition, const struct evd_question *unit) {
    const struct evd_form_version *version = evd_definition_version(definition);
    for (size_t i = 0; i < version->questions.count; i++) {
        const struct evd_question *each = &version->questions.items[i];
        if (each->kind.value != EVD_QUESTION_UNIT || evd_question_measure(each) != EVD_MEASURE_ARM) continue;
        for (; each != NULL; each = evd_question_within(definition, each))
            if (each == unit) return true;
    }
    return false;
}

static bool is_plain(const struct evd_question *question) {
    const int kind = question->kind.value;
    return evd_question_measure(question) == EVD_NONE_OF_measure && question->tool_id.size_bytes == 0 &&
           (kind == EVD_QUESTION_TEXT || kind == EVD_QUESTION_INTEGER || kind == EVD_QUESTION_DECIMAL ||
            kind == EVD_QUESTION_CHOICE || kind == EVD_QUESTION_BOOLEAN);
}

/* By question number: the units in which results are asked, and those around them up to the arms. */
static bool *units_of_results(const struct evd_effect_form *form, struct evd_arena *arena) {
    const struct evd_form_version *version = evd_definition_version(form->definition);
    bool *has_results = EVD_NEW_ARRAY(arena, bool, version->questions.count);
    for (size_t i = 0; i < version->questions.count; i++) {
        const struct evd_question *unit = (form->asked_in[i] & RESULTS) != 0 ? &version->questions.items[i] : NULL;
        for (; unit != NULL && !evd_unit_holds_arms(form->definition, unit);
             unit = evd_question_within(form->definition, unit))
            has_results[unit - version->questions.items] = true;
    }
    return has_results;
}

void evd_effect_form_find_descriptions(struct evd_effect_form *form, struct evd_arena *arena) {
    const struct evd_question *questions = evd_definition_version(form->definition)->questions.items;
    const size_t count = evd_definition_version(form->definition)->questions.count;
    const bool *has_results = units_of_results(form, arena);
    bool *describes = form->describes_results = EVD_NEW_ARRAY(arena, bool, count);
    for (size_t i = 0; i < count; i++) {
        const struct evd_question *within = evd_question_within(form->definition, &questions[i]);
        const bool is_support =
            i > 0 && questions[i].kind.value == EVD_QUESTION_TEXT && evd_question_judges_bias(&questions[i - 1]);
        describes[i] = within != NULL && has_results[within - questions] && is_plain(&questions[i]) && !is_support;
    }
    /* A question such as "SD or SE?" only chooses which numbers are asked. */
    for (size_t i = 0; i < count; i++) {
        if (questions[i].parent == NULL || !evd_measure_is_in(evd_question_measure(&questions[i]), RESULTS)) continue;
        const struct evd_question *parent = evd_definition_question(form->definition, questions[i].parent->question);
        if (parent != NULL) describes[parent - questions] = false;
    }
    for (size_t i = 0; i < count; i++)
        form->has_descriptions |= describes[i] || evd_question_measure(&questions[i]) == EVD_MEASURE_EFFECT;
}

bool evd_question_describes_results(const struct evd_effect_form *form, const struct evd_question *question) {
    return form->describes_results[question - evd_definition_version(form->definition)->questions.items];
}

/* Rows. */

struct value {
    struct evd_text text; /* empty: not answered */
    evd_uuid key;
};

struct row {
    struct evd_found_result *found;
    struct value *values; /* parallel to the search's questions; NULL until they are needed */
    struct rivals *rivals;
    struct row *next; /* among those */
};

/* One arm's rows of one outcome and time. */
struct rivals {
    struct row *first;
    size_t count;
};

/* The rows that could be paired, where some arm has several. */
struct pairing {
    bool *pairs_by;   /* by question: do some arm's rows differ in it? */
    struct row *lone; /* the only row of some arm */
    bool lone_rows_differ, control_has_several;
};

struct search {
    const struct evd_elements *elements;
    const struct evd_question **questions; /* that describe results; the choices first, since they label best */
    size_t question_count;
    struct evd_uuid_map rivals;
    struct evd_uuid_map pairings; /* by pairing_of */
    struct evd_arena *arena;
};

static struct evd_text number_of(const struct row *row) {
    return row->found->result.reported->values[EVD_MEASURE_EFFECT];
}

static void list_questions(struct search *search, const struct evd_effect_form *form) {
    static const int kinds[] = {EVD_QUESTION_CHOICE, EVD_QUESTION_TEXT, EVD_QUESTION_BOOLEAN, EVD_QUESTION_INTEGER,
                                EVD_QUESTION_DECIMAL};
    const struct evd_form_version *version = evd_definition_version(form->definition);
    search->questions = EVD_NEW_ARRAY(search->arena, const struct evd_question *, version->questions.count);
    for (size_t at = 0; at < EVD_COUNT_OF(kinds); at++)
        for (size_t i = 0; i < version->questions.count; i++)
            if (form->describes_results[i] && version->questions.items[i].kind.value == kinds[at])
                search->questions[search->question_count++] = &version->questions.items[i];
}

static struct value value_of(const struct search *search, const struct evd_dataset_answer *answer) {
    const struct evd_answer_value *value = &answer->revision->value;
    if (value->kind == EVD_ANSWER_TEXT && evd_option_id_is_unstated(value->text)) return (struct value){0};
    const struct evd_term term = evd_term_of(value->kind == EVD_ANSWER_BOOLEAN
                                                 ? evd_text_from(value->boolean ? "yes" : "no")
                                                 : evd_elements_answer_text(search->elements, answer, search->arena),
                                             search->arena);
    return (struct value){.text = term.name, .key = term.key};
}

static const struct value *values_of(const struct search *search, struct row *row) {
    if (row->values != NULL) return row->values;
    row->values = EVD_NEW_ARRAY(search->arena, struct value, search->question_count);
    for (const struct evd_element *each = row->found->element; each->parent != NULL; each = each->parent)
        for (const struct evd_dataset_answer *answer = each->answers; answer < each->answers + each->answer_count;
             answer++)
            for (size_t i = 0; answer->question->measure == EVD_NONE_OF_measure && i < search->question_count; i++)
                if (evd_text_equal(search->questions[i]->id, answer->question->id))
                    row->values[i] = value_of(search, answer);
    return row->values;
}

static bool differ_in(const struct search *search, struct row *a, struct row *b, size_t question) {
    return !evd_uuid_equal(values_of(search, a)[question].key, values_of(search, b)[question].key);
}

/* Equal for the results that could be paired. */
static evd_uuid pairing_of(const struct evd_found_result *found) {
    const char type = (char)found->result.type;
    const struct evd_text time = found->result.point_time,
                          parts[] = {found->key, {&type, 1}, time.size_bytes > 0 ? time : EVD_TEXT("")};
    return evd_uuid_derive("pairing", parts, EVD_COUNT_OF(parts));
}

/* Numbered effects are rivals whatever their kind of numbers. A crude and an adjusted estimate are one effect. */
static evd_uuid rivals_of(const struct search *search, const struct row *row) {
    const struct evd_result *result = &row->found->result;
    const struct evd_text *values = result->reported->values;
    const bool is_numbered = number_of(row).size_bytes > 0;
    const evd_uuid names[] = {is_numbered ? evd_uuid_nil() : pairing_of(row->found),
                              evd_result_name_id(EVD_MEASURE_OUTCOME, result->subject.outcome, search->arena),
                              evd_result_name_id(EVD_MEASURE_TIME, result->subject.time, search->arena),
                              evd_term_of(result->subject.subgroup, search->arena).key,
                              evd_term_of(result->subject.arm, search->arena).key,
                              evd_term_of(values[EVD_MEASURE_SCALE], search->arena).key,
                              is_numbered ? evd_uuid_nil()
                                          : evd_term_of(values[EVD_MEASURE_ADJUSTED_FOR], search->arena).key};
    const uintptr_t arm = (uintptr_t)row->found->arm;
    const struct evd_text parts[] = {{(const char *)names, sizeof names}, {(const char *)&arm, sizeof arm}};
    return evd_uuid_derive("rivals", parts, EVD_COUNT_OF(parts));
}

static void join_rivals(struct search *search, struct row *row) {
    const evd_uuid key = rivals_of(search, row);
    row->rivals = EVD_UUID_MAP_ENSURE(&search->rivals, key, struct rivals);
    row->next = row->rivals->first;
    row->rivals->first = row;
    row->rivals->count++;
    if (row->next == NULL || number_of(row).size_bytes > 0) return;
    struct pairing *pairing = EVD_UUID_MAP_ENSURE(&search->pairings, pairing_of(row->found), struct pairing);
    if (pairing->pairs_by == NULL) pairing->pairs_by = EVD_NEW_ARRAY(search->arena, bool, search->question_count);
    for (size_t i = 0; i < search->question_count; i++)
        pairing->pairs_by[i] |= differ_in(search, row, row->next, i);
    pairing->control_has_several |= row->found->arm != NULL && evd_element_is_control(row->found->arm);
}

static bool is_lone(const struct row *row) {
    return row->found->arm != NULL && row->rivals != NULL && row->rivals->count == 1 && number_of(row).size_bytes == 0;
}

static void compare_lone_row(const struct search *search, struct row *row) {
    struct pairing *pairing = evd_uuid_map_get(&search->pairings, pairing_of(row->found));
    if (pairing == NULL) return;
    if (pairing->lone == NULL) pairing->lone = row;
    for (size_t i = 0; i < search->question_count; i++)
        pairing->lone_rows_differ |= pairing->pairs_by[i] && differ_in(search, row, pairing->lone, i);
}

static evd_uuid variant_of(const struct search *search, struct row *row) {
    const struct evd_text number = number_of(row);
    if (number.size_bytes > 0) return evd_uuid_derive("effect", &number, 1);
    const struct pairing *pairing = evd_uuid_map_get(&search->pairings, pairing_of(row->found));
    evd_uuid variant = evd_uuid_nil();
    if (pairing == NULL || (is_lone(row) && pairing->lone_rows_differ && !pairing->control_has_several)) return variant;
    for (size_t i = 0; i < search->question_count; i++) {
        if (!pairing->pairs_by[i]) continue;
        const struct evd_text parts[] = {evd_uuid_part(&variant), search->questions[i]->id,
                                         evd_uuid_part(&values_of(search, row)[i].key)};
        variant = evd_uuid_derive("variant", parts, EVD_COUNT_OF(parts));
    }
    return variant;
}

/* Ends after a word, and keeps more than `shared_bytes`, with which another row's value begins too. */
static struct evd_text shortened(struct evd_text text, size_t shared_bytes, struct evd_arena *arena) {
    if (text.size_bytes <= MOST_LABEL_BYTES) return text;
    size_t end = MOST_LABEL_BYTES;
    while (end > 0 && text.bytes[end] != ' ')
        end--;
    if (end == 0) end = evd_text_cut(text, MOST_LABEL_BYTES).size_bytes;
    while (end < text.size_bytes && end <= shared_bytes)
        do
            end++;
        while (end < text.size_bytes && text.bytes[end] != ' ');
    return end == text.size_bytes ? text : evd_text_print(arena, "%.*s…", (int)end, text.bytes);
}

static size_t common_bytes(struct evd_text a, struct evd_text b) {
    size_t count = 0;
    while (count < a.size_bytes && count < b.size_bytes && a.bytes[count] == b.bytes[count])
        count++;
    return count;
}

/* A word stands for itself. A number or a yes says nothing without its question. */
static struct evd_text words_of(const struct evd_question *question, struct evd_text value, size_t shared_bytes,
                                struct evd_arena *arena) {
    const struct evd_text label = shortened(evd_text_trim(question->label), 0, arena);
    if (value.size_bytes == 0) return evd_names_join(label, " ", EVD_TEXT("not stated"), arena);
    value = shortened(value, shared_bytes, arena);
    const bool is_word = question->kind.value == EVD_QUESTION_CHOICE || question->kind.value == EVD_QUESTION_TEXT;
    return is_word ? value : evd_names_join(label, " ", value, arena);
}

/* Each description that sets it apart from further rivals, and its number if any are left. `alike` is scratch. */
static struct evd_text description_of(const struct search *search, struct row *row, struct row **alike) {
    struct evd_text words = EVD_TEXT("");
    size_t count = 0;
    for (struct row *each = row->rivals->first; each != NULL; each = each->next)
        if (each != row) alike[count++] = each;
    for (size_t question = 0; count > 0 && question < search->question_count; question++) {
        const size_t before = count;
        const struct evd_text value = values_of(search, row)[question].text;
        size_t shared_bytes = 0;
        count = 0;
        for (size_t i = 0; i < before; i++) {
            if (!differ_in(search, row, alike[i], question)) {
                alike[count++] = alike[i];
                continue;
            }
            const size_t common = common_bytes(value, alike[i]->values[question].text);
            if (common > shared_bytes) shared_bytes = common;
        }
        if (count < before)
            words = evd_names_join(
                words, ", ", words_of(search->questions[question], value, shared_bytes, search->arena), search->arena);
    }
    if (count == 0 || number_of(row).size_bytes == 0) return words;
    return evd_names_join(words, ", ", evd_names_join(EVD_TEXT("Effect"), " ", number_of(row), search->arena),
                          search->arena);
}

void evd_results_tell_apart(const struct evd_effect_form *form, const struct evd_elements *elements,
                            struct evd_found_result *results, size_t count, struct evd_arena *arena) {
    if (!form->has_descriptions || count < 2) return;
    struct search search = {.elements = elements, .arena = arena};
    struct row *rows = EVD_NEW_ARRAY(arena, struct row, count), **alike = EVD_NEW_ARRAY(arena, struct row *, count);
    list_questions(&search, form);
    evd_uuid_map_init(&search.rivals, arena, count);
    evd_uuid_map_init(&search.pairings, arena, count);
    for (size_t i = 0; i < count; i++) {
        rows[i].found = &results[i];
        if (results[i].result.value.size_bytes > 0) join_rivals(&search, &rows[i]);
    }
    for (size_t i = 0; i < count; i++)
        if (is_lone(&rows[i])) compare_lone_row(&search, &rows[i]);
    for (size_t i = 0; i < count; i++) {
        struct evd_result *result = &results[i].result;
        result->variant = variant_of(&search, &rows[i]);
        if (evd_uuid_is_nil(result->variant)) continue;
        if (rows[i].rivals != NULL) result->description = description_of(&search, &rows[i], alike);
        /* The effect table sorts by the key, so numbered effects keep their order. */
        struct evd_buffer key = {.arena = arena};
        evd_buffer_add_text(&key, results[i].key);
        evd_buffer_print(&key, "%20s%s", evd_text_copy(arena, number_of(&rows[i])).bytes,
                         evd_uuid_text(result->variant, arena).bytes);
        results[i].key = evd_buffer_text(&key);
    }
}
