/* The table of study characteristics: a row for each study, a column for each question about it or its arms. */
#include "export/manuscript.h"
#include "export/results.h"

static bool is_shown(const struct evd_results_page *page, const struct evd_result_column *column) {
    const struct evd_question *question = evd_definition_question(page->form->definition, column->question->id);
    return column->option == NULL && column->reference == NULL && question != NULL &&
           evd_question_within(page->form->definition, question) == NULL;
}

/* The list of arms that the column describes, or NULL. A form without outcome tables does not mark its arms. */
static const struct evd_question *arms_of(const struct evd_results_page *page, const struct evd_result_column *column) {
    const uint64_t descriptive =
        EVD_MEASURE_BIT(EVD_NONE_OF_measure) | EVD_MEASURES(CONTROL) | EVD_MEASURES(PARTICIPANTS);
    const struct evd_definition *definition = page->form->definition;
    const struct evd_question *question = evd_definition_question(definition, column->question->id);
    if (column->option != NULL || column->reference != NULL || question == NULL) return NULL;
    if (column->question->kind == EVD_QUESTION_UNIT || column->question->kind == EVD_QUESTION_SERIES) return NULL;
    const struct evd_question *list = evd_question_within(definition, question);
    if (list == NULL || !evd_measure_is_in(column->question->measure, descriptive)) return NULL;
    bool may_be_arms = page->form->dataset.measures <= EVD_MEASURE_BIT(EVD_NONE_OF_measure) &&
                       evd_question_within(definition, list) == NULL;
    return evd_question_measure(list) == EVD_MEASURE_ARM || may_be_arms ? list : NULL;
}

static void header(struct evd_results_page *page) {
    const struct evd_result_columns *columns = &page->results->columns;
    evd_sheet_header(&page->writer, "Study");
    for (size_t i = 0; i < columns->count; i++)
        if (is_shown(page, &columns->items[i])) evd_sheet_text(&page->writer, columns->items[i].question->label);
    evd_sheet_header(&page->writer, "To check");
    if (page->results->is_earlier_format) return;
    evd_sheet_header(&page->writer, "Study id");
    for (size_t i = 0; i < columns->count; i++) {
        const struct evd_question *arms = arms_of(page, &columns->items[i]);
        if (arms == NULL) continue;
        evd_sheet_text(&page->writer,
                       evd_text_print(page->arena, EVD_TEXT_FMT ": " EVD_TEXT_FMT, EVD_TEXT_ARG(arms->label),
                                      EVD_TEXT_ARG(columns->items[i].question->label)));
    }
}

static struct evd_text instance_names(const struct evd_elements *elements, const struct evd_dataset_question *unit,
                                      struct evd_arena *arena) {
    struct evd_buffer names;
    evd_buffer_init(&names, arena, 64);
    for (const struct evd_element *each = elements->items; each < elements->items + elements->count; each++)
        if (each->question == unit)
            evd_buffer_print(&names, "%s" EVD_TEXT_FMT, names.size_bytes == 0 ? "" : "; ", EVD_TEXT_ARG(each->name));
    return evd_buffer_text(&names);
}

static struct evd_result_cell cell_of(const struct evd_result_study *study, const struct evd_element *element,
                                      const struct evd_result_column *column, struct evd_arena *arena) {
    struct evd_result_cell cell = {.text = EVD_TEXT("")};
    if (study->gold == NULL || study->elements.count == 0) return cell;
    if (column->question->kind == EVD_QUESTION_UNIT)
        cell.text = instance_names(&study->elements, column->question, arena);
    else
        cell = evd_result_cell(&study->elements, element, column, arena);
    if (column->question->kind == EVD_QUESTION_BOOLEAN && cell.text.size_bytes > 0)
        cell.text = evd_text_from(evd_text_equal(cell.text, EVD_TEXT("true")) ? "Yes" : "No");
    return cell;
}

/* "Aspirin: 40; Placebo: 41" */
static struct evd_text arms_cell(const struct evd_result_study *study, const struct evd_question *arms,
                                 const struct evd_result_column *column, struct evd_arena *arena) {
    struct evd_buffer cell;
    evd_buffer_init(&cell, arena, 64);
    for (size_t i = 1; i < study->elements.count; i++) {
        const struct evd_element *arm = &study->elements.items[i];
        if (!evd_text_equal(arm->question->id, arms->id)) continue;
        const struct evd_text answer = cell_of(study, arm, column, arena).text;
        if (answer.size_bytes == 0) continue;
        if (cell.size_bytes > 0) evd_buffer_print(&cell, "; ");
        if (arm->parent->parent != NULL) evd_buffer_print(&cell, EVD_TEXT_FMT ", ", EVD_TEXT_ARG(arm->parent->name));
        evd_buffer_print(&cell, EVD_TEXT_FMT ": " EVD_TEXT_FMT, EVD_TEXT_ARG(arm->name), EVD_TEXT_ARG(answer));
    }
    return evd_buffer_text(&cell);
}

static void row(struct evd_results_page *page, const struct evd_result_study *study) {
    const struct evd_result_columns *columns = &page->results->columns;
    if (study->reason == EVD_OMITTED_NOT_INCLUDED || study->reason == EVD_OMITTED_LINKED) return;
    if (!evd_results_next_row(page)) return;
    evd_sheet_text(&page->writer, study->labelled->label);
    for (size_t i = 0; i < columns->count; i++) {
        if (!is_shown(page, &columns->items[i])) continue;
        struct evd_result_cell cell = cell_of(study, study->elements.items, &columns->items[i], page->arena);
        (cell.is_number ? evd_sheet_number : evd_sheet_text)(&page->writer, cell.text);
    }
    evd_sheet_text(&page->writer,
                   evd_text_from(study->reason == EVD_NOT_OMITTED ? "" : evd_omission_sentence(study->reason)));
    if (!page->results->is_earlier_format) evd_sheet_id(&page->writer, study->labelled->id);
    for (size_t i = 0; !page->results->is_earlier_format && i < columns->count; i++) {
        const struct evd_question *arms = arms_of(page, &columns->items[i]);
        if (arms != NULL) evd_sheet_text(&page->writer, arms_cell(study, arms, &columns->items[i], page->arena));
    }
    evd_sheet_end_row(&page->writer);
}

EVD_RESULT_SOURCE(characteristics, .names_others = true, .needs_columns = true, .header = header, .study = row);
