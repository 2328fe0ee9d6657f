#include "evidenced/synthesis/domain/results/bias_table.h"

#include "domain/forms/condition.h"
#include "evidenced/base/arena.h"
#include "evidenced/synthesis/domain/identity/gold.h"
#include "synthesis/domain/results/reported.h"

#include <assert.h>

static const struct evd_answer_value *answer_in(const struct evd_element *element, struct evd_text question) {
    for (size_t i = 0; i < element->answer_count; i++)
        if (evd_text_equal(element->answers[i].revision->question, question))
            return &element->answers[i].revision->value;
    return NULL;
}

/* An unanswered condition rules nothing out: nobody knows yet whether the judgement is needed. */
static bool breaks_condition(const struct evd_question_parent *condition, const struct evd_element *element) {
    const struct evd_answer_value *value = NULL;
    for (; element != NULL && value == NULL; element = element->parent)
        value = answer_in(element, condition->question);
    return value != NULL && !evd_condition_is_met(condition, value);
}

static bool is_ruled_out(const struct evd_definition *definition, const struct evd_question *question,
                         const struct evd_element *element) {
    for (size_t depth = 0; question->parent != NULL && depth < EVD_LIMIT_QUESTION_DEPTH; depth++) {
        const struct evd_question *parent = evd_definition_question(definition, question->parent->question);
        if (parent == NULL) return false;
        if (!evd_question_makes_elements(parent) && breaks_condition(question->parent, element)) return true;
        question = parent;
    }
    return false;
}

static bool applies(const struct evd_bias_form *form, const struct evd_bias_tool *tool,
                    const struct evd_element *element) {
    if (tool->about == NULL && form->count == 1) return true;
    for (size_t i = 0; i < tool->count - tool->has_cut_offs; i++)
        if (!is_ruled_out(form->definition, tool->columns[i], element)) return true;
    return false;
}

static void apply_cut_offs(const struct evd_bias_tool *tool, struct evd_bias_row *row) {
    const struct evd_appraisal_tool *about = tool->about;
    const size_t last = tool->count - 1;
    size_t at = 0;
    while (at + 1 < about->cut_offs.count &&
           (about->is_percent ? row->points * 100 < about->cut_offs.items[at].at_least * row->most_points
                              : row->points < about->cut_offs.items[at].at_least))
        at++;
    row->options[last] = row->most_points == 0 ? NULL : &tool->columns[last]->options.items[at];
    row->judgements[last] = row->most_points == 0 ? EVD_JUDGEMENT_NOT_APPLICABLE : evd_judgement_of(row->options[last]);
}

static enum evd_judgement risk_of(const struct evd_bias_tool *tool, const struct evd_bias_row *row) {
    enum evd_judgement worst = EVD_JUDGEMENT_NONE;
    if (evd_bias_aspect(tool) != EVD_RATES_BIAS && evd_bias_aspect(tool) != EVD_RATES_QUALITY) return worst;
    if (tool->has_overall && evd_judgement_severity(row->judgements[tool->count - 1]) > 0)
        return row->judgements[tool->count - 1];
    for (size_t i = 0; evd_bias_has_domains(tool) && i < tool->count; i++)
        if (evd_judgement_severity(row->judgements[i]) > evd_judgement_severity(worst)) worst = row->judgements[i];
    return worst;
}

static void judge(const struct evd_bias_form *form, const struct evd_element *element, struct evd_bias_row *row) {
    const struct evd_bias_tool *tool = &form->tools[row->tool];
    bool is_asked = false;
    row->is_complete = true;
    for (size_t i = 0; i < tool->count - tool->has_cut_offs; i++) {
        const struct evd_question *question = tool->columns[i];
        const struct evd_answer_value *value = answer_in(element, question->id);
        const struct evd_question_option *option = row->options[i] =
            value != NULL && value->kind == EVD_ANSWER_TEXT ? evd_question_find_option(question, value->text) : NULL;
        if (option == NULL && is_ruled_out(form->definition, question, element)) {
            row->judgements[i] = EVD_JUDGEMENT_NOT_APPLICABLE;
            continue;
        }
        is_asked = true;
        row->judgements[i] = option == NULL ? EVD_JUDGEMENT_NONE : evd_judgement_of(option);
        row->is_complete &= row->judgements[i] != EVD_JUDGEMENT_NONE;
        if (i >= evd_bias_item_count(tool) || row->judgements[i] == EVD_JUDGEMENT_NOT_APPLICABLE) continue;
        row->points += option == NULL || option->rating == NULL ? 0 : option->rating->points;
        row->most_points += evd_question_most_points(question);
    }
    if (!is_asked) memset(row->judgements, 0, tool->count * sizeof *row->judgements);
    row->is_complete &= is_asked;
    if (row->is_complete && tool->has_cut_offs) apply_cut_offs(tool, row);
    if (row->is_complete) row->risk = risk_of(tool, row);
}

/*
 * The element's name as the effect table has it, so that an analysis finds the judgements of an outcome that was
 * renamed or assigned later.
 */
static struct evd_text name_of(const struct evd_element *element) {
    const struct evd_dataset_option *listed = evd_element_listed_outcome(element);
    if (element->identity != NULL && element->identity->title.size_bytes > 0) return element->identity->title;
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

/* Rows of one name stay in the order of their elements. */
static int compare_rows(const void *left, const void *right) {
    const struct evd_bias_row *a = left, *b = right;
    if (a->tool != b->tool) return a->tool < b->tool ? -1 : 1;
    int order = evd_text_compare(a->name, b->name);
    return order != 0 ? order : (a->element > b->element) - (a->element < b->element);
}

static void sort_rows(struct evd_bias_row *rows, size_t count, struct evd_arena *arena) {
    qsort(rows, count, sizeof *rows, compare_rows);
    for (size_t first = 0, i = 0; i < count; i++) {
        if (rows[i].tool != rows[first].tool || !evd_text_equal(rows[i].name, rows[first].name))
            first = i;
        else if (i > first)
            rows[i].name = evd_text_print(arena, EVD_TEXT_FMT " #%zu", EVD_TEXT_ARG(rows[i].name), i - first + 1);
        rows[i].number_bytes = rows[i].name.size_bytes - rows[first].name.size_bytes;
    }
}

static bool is_judged(const struct evd_bias_tool *tool, const struct evd_element *element) {
    if (tool->within == NULL || element->question == NULL) return tool->within == NULL && element->question == NULL;
    return evd_text_equal(element->question->id, tool->within->id);
}

static struct evd_bias_row empty_row(const struct evd_bias_form *form, size_t tool, struct evd_arena *arena) {
    const size_t count = form->tools[tool].count;
    return (struct evd_bias_row){.tool = tool,
                                 .judgements = EVD_NEW_ARRAY(arena, enum evd_judgement, count),
                                 .options = EVD_NEW_ARRAY(arena, const struct evd_question_option *, count)};
}

/* A study without any result to judge gets one empty row. */
static size_t add_rows(const struct evd_bias_form *form, size_t at, const struct evd_elements *elements,
                       struct evd_arena *arena, struct evd_bias_row *rows) {
    const struct evd_bias_tool *tool = &form->tools[at];
    size_t count = 0;
    bool has_results = false;
    for (const struct evd_element *element = elements->items; element < elements->items + elements->count; element++) {
        if (!is_judged(tool, element)) continue;
        has_results = true;
        if (!applies(form, tool, element)) continue;
        struct evd_bias_row *row = &rows[count++];
        *row = empty_row(form, at, arena);
        row->element = (size_t)(element - elements->items);
        row->name = full_name(element, arena);
        if (element->parent != NULL && evd_element_listed_outcome(element) != NULL &&
            !evd_text_equal(name_of(element), element->name))
            row->own_name = element->name;
        judge(form, element, row);
    }
    if (!has_results && applies(form, tool, elements->items)) rows[count++] = empty_row(form, at, arena);
    sort_rows(rows, count, arena);
    return count;
}

size_t evd_bias_rows(const struct evd_bias_form *form, const struct evd_elements *elements, struct evd_arena *arena,
                     struct evd_bias_row **ret_rows) {
    assert(form->count > 0 && elements->count > 0);
    size_t most = form->count, count = 0;
    for (size_t at = 0; at < form->count; at++)
        for (size_t i = 0; i < elements->count; i++)
            most += is_judged(&form->tools[at], &elements->items[i]);
    struct evd_bias_row *rows = *ret_rows = EVD_NEW_ARRAY(arena, struct evd_bias_row, most);
    for (size_t at = 0; at < form->count; at++)
        count += add_rows(form, at, elements, arena, rows + count);
    if (count == 0) rows[count++] = empty_row(form, 0, arena); /* no tool serves its design */
    return count;
}

struct evd_bias_row evd_bias_row_copy(const struct evd_bias_tool *tool, const struct evd_bias_row *row,
                                      struct evd_text name, struct evd_arena *arena) {
    struct evd_bias_row copy = *row;
    copy.name = name;
    copy.own_name = (struct evd_text){0};
    copy.judgements = evd_arena_copy(arena, row->judgements, tool->count * sizeof *row->judgements);
    copy.options = evd_arena_copy(arena, row->options, tool->count * sizeof(const struct evd_question_option *));
    return copy;
}

struct evd_text evd_bias_option_text(const struct evd_question_option *option) {
    return option->rating != NULL ? option->label : evd_text_from(evd_judgement_name(evd_judgement_of(option)));
}

struct evd_text evd_bias_cell(const struct evd_bias_row *row, size_t column) {
    return row->options[column] != NULL ? evd_bias_option_text(row->options[column])
                                        : evd_text_from(evd_judgement_name(row->judgements[column]));
}

struct evd_bias_tally evd_bias_tally_overall(const struct evd_bias_tool *tool, const struct evd_bias_row *rows,
                                             size_t count, struct evd_arena *arena) {
    struct evd_bias_tally tally = {0};
    if (!tool->has_overall) return tally;
    const size_t last = tool->count - 1;
    tally.items = EVD_NEW_ARRAY(arena, struct evd_bias_share, tool->columns[last]->options.count + EVD_JUDGEMENTS);
    for (enum evd_judgement judgement = EVD_JUDGEMENT_LOW; (int)judgement < EVD_JUDGEMENTS; judgement++)
        for (size_t i = 0, first = tally.count; i < count; i++) {
            if (rows[i].judgements[last] != judgement) continue;
            const struct evd_text name = evd_bias_cell(&rows[i], last);
            size_t at = first;
            while (at < tally.count && !evd_text_equal(tally.items[at].name, name))
                at++;
            if (at == tally.count) tally.items[tally.count++].name = name;
            tally.items[at].count++;
        }
    return tally;
}
