#include "evidenced/domain/results/bias_table.h"

#include "domain/results/reported.h"
#include "evidenced/base/arena.h"

#include <assert.h>

struct evd_bias_form evd_bias_form_of(const struct evd_definition *newest, struct evd_arena *arena) {
    const struct evd_form_version *version = evd_definition_version(newest);
    struct evd_bias_form form = {.columns =
                                     EVD_NEW_ARRAY(arena, const struct evd_question *, version->questions.count)};
    const struct evd_question *overall = NULL;
    for (size_t i = 0; i < version->questions.count; i++) {
        const struct evd_question *question = &version->questions.items[i];
        if (evd_question_measure(question) == EVD_MEASURE_BIAS_DOMAIN) form.columns[form.count++] = question;
        if (evd_question_measure(question) == EVD_MEASURE_BIAS_OVERALL) overall = question;
    }
    form.has_overall = overall != NULL;
    if (form.has_overall) form.columns[form.count++] = overall;
    if (form.count > 0) form.within = evd_question_within(newest, form.columns[0]);
    return form;
}

const char *evd_bias_subject(const struct evd_bias_form *form) {
    if (form->within == NULL) return "study";
    return evd_question_measure(form->within) == EVD_MEASURE_OUTCOME ? "outcome" : "result";
}

static enum evd_judgement judgement_in(const struct evd_element *element, const struct evd_question *question) {
    for (size_t i = 0; i < element->answer_count; i++) {
        const struct evd_annotation_revision *answer = element->answers[i].revision;
        if (answer->value.kind != EVD_ANSWER_TEXT || !evd_text_equal(answer->question, question->id)) continue;
        for (size_t at = 0; at < question->options.count; at++)
            if (evd_text_equal(question->options.items[at].id, answer->value.text))
                return evd_judgement_of(&question->options.items[at]);
    }
    return EVD_JUDGEMENT_NONE;
}

/* As in the effect table, so that an analysis finds the judgements of an outcome that was renamed or assigned later. */
static struct evd_text name_of(const struct evd_element *element) {
    const struct evd_dataset_option *listed = evd_element_listed_outcome(element);
    return listed == NULL ? element->name : listed->label;
}

static struct evd_text full_name(const struct evd_element *element, struct evd_arena *arena) {
    struct evd_text name = element->parent == NULL ? EVD_TEXT("") : name_of(element);
    for (element = element->parent; element != NULL && element->parent != NULL; element = element->parent) {
        const struct evd_text outer = name_of(element);
        name = evd_text_print(arena, EVD_TEXT_FMT ", " EVD_TEXT_FMT, EVD_TEXT_ARG(outer), EVD_TEXT_ARG(name));
    }
    return name;
}

static int compare_rows(const void *left, const void *right) {
    const struct evd_bias_row *a = left, *b = right;
    int order = evd_text_compare(a->name, b->name);
    return order != 0 ? order : (a->judgements > b->judgements) - (a->judgements < b->judgements);
}

static bool is_judged(const struct evd_bias_form *form, const struct evd_element *element) {
    if (form->within == NULL || element->question == NULL) return form->within == NULL && element->question == NULL;
    return evd_text_equal(element->question->id, form->within->id);
}

size_t evd_bias_rows(const struct evd_bias_form *form, const struct evd_elements *elements, struct evd_arena *arena,
                     struct evd_bias_row **ret_rows) {
    assert(form->count > 0);
    size_t count = 0;
    for (size_t i = 0; i < elements->count; i++)
        count += is_judged(form, &elements->items[i]);
    struct evd_bias_row *rows = *ret_rows = EVD_NEW_ARRAY(arena, struct evd_bias_row, count + 1), *row = rows;
    enum evd_judgement *judgements = EVD_NEW_ARRAY(arena, enum evd_judgement, (count + 1) * form->count);
    row->judgements = judgements; /* a study without any result to judge gets one empty row */
    for (const struct evd_element *element = elements->items; element < elements->items + elements->count; element++) {
        if (!is_judged(form, element)) continue;
        *row = (struct evd_bias_row){.name = full_name(element, arena), .judgements = judgements, .is_complete = true};
        if (element->parent != NULL && !evd_text_equal(name_of(element), element->name)) row->own_name = element->name;
        for (size_t i = 0; i < form->count; i++, judgements++) {
            *judgements = judgement_in(element, form->columns[i]);
            row->is_complete &= *judgements != EVD_JUDGEMENT_NONE;
        }
        row++;
    }
    if (count == 0) return 1;
    qsort(rows, count, sizeof *rows, compare_rows);
    for (size_t first = 0, i = 1; i < count; i++) {
        if (!evd_text_equal(rows[i].name, rows[first].name))
            first = i;
        else
            rows[i].name = evd_text_print(arena, EVD_TEXT_FMT " #%zu", EVD_TEXT_ARG(rows[i].name), i - first + 1);
        rows[i].number_bytes = rows[i].name.size_bytes - rows[first].name.size_bytes;
    }
    return count;
}
