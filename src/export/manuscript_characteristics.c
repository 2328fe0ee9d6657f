/* The table of study characteristics: a row for each study of a form, a column for each question asked once. */
#include "export/manuscript.h"
#include "export/results.h"

static bool is_shown(const struct evd_results_page *page, const struct evd_result_column *column) {
    const struct evd_question *question = evd_definition_question(page->form->definition, column->question->id);
    return column->option == NULL && column->reference == NULL && question != NULL &&
           evd_question_within(page->form->definition, question) == NULL;
}

static void header(struct evd_results_page *page) {
    const struct evd_result_columns *columns = &page->results->columns;
    evd_sheet_header(&page->writer, "Study");
    for (size_t i = 0; i < columns->count; i++)
        if (is_shown(page, &columns->items[i])) evd_sheet_text(&page->writer, columns->items[i].question->label);
    evd_sheet_header(&page->writer, "To check");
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

static struct evd_result_cell cell_of(const struct evd_result_study *study, const struct evd_result_column *column,
                                      struct evd_arena *arena) {
    struct evd_result_cell cell = {.text = EVD_TEXT("")};
    if (study->gold == NULL || study->elements.count == 0) return cell;
    if (column->question->kind == EVD_QUESTION_UNIT)
        cell.text = instance_names(&study->elements, column->question, arena);
    else
        cell = evd_result_cell(&study->elements, study->elements.items, column, arena);
    if (column->question->kind == EVD_QUESTION_BOOLEAN && cell.text.size_bytes > 0)
        cell.text = evd_text_from(evd_text_equal(cell.text, EVD_TEXT("true")) ? "Yes" : "No");
    return cell;
}

static void row(struct evd_results_page *page, const struct evd_result_study *study) {
    const struct evd_result_columns *columns = &page->results->columns;
    if (study->reason == EVD_OMITTED_NOT_INCLUDED || study->reason == EVD_OMITTED_LINKED) return;
    if (!evd_results_next_row(page)) return;
    evd_sheet_text(&page->writer, study->labelled->label);
    for (size_t i = 0; i < columns->count; i++) {
        if (!is_shown(page, &columns->items[i])) continue;
        struct evd_result_cell cell = cell_of(study, &columns->items[i], page->arena);
        (cell.is_number ? evd_sheet_number : evd_sheet_text)(&page->writer, cell.text);
    }
    evd_sheet_text(&page->writer,
                   evd_text_from(study->reason == EVD_NOT_OMITTED ? "" : evd_omission_sentence(study->reason)));
    evd_sheet_end_row(&page->writer);
}

EVD_RESULT_SOURCE(characteristics, .names_others = true, .needs_columns = true, .header = header, .study = row);
