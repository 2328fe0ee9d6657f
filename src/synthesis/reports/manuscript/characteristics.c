/* The table of study characteristics: a row for each study, a column for each question about it or its arms. */
#include "evidenced/synthesis/domain/results/characteristics.h"
#include "synthesis/reports/manuscript/manuscript.h"
#include "synthesis/reports/results/results.h"

static void header(struct evd_results_page *page) {
    const struct evd_result_columns *columns = &page->results->columns;
    evd_sheet_header(&page->writer, "Study");
    for (size_t i = 0; i < columns->count; i++)
        if (evd_characteristic_is_of_study(page->form, &columns->items[i]))
            evd_sheet_text(&page->writer, columns->items[i].question->label);
    evd_sheet_header(&page->writer, "To check,Study id");
    for (size_t i = 0; i < columns->count; i++) {
        const struct evd_question *arms = evd_characteristic_arms(page->form, &columns->items[i]);
        if (arms == NULL) continue;
        evd_sheet_text(&page->writer,
                       evd_text_print(page->arena, EVD_TEXT_FMT ": " EVD_TEXT_FMT, EVD_TEXT_ARG(arms->label),
                                      EVD_TEXT_ARG(columns->items[i].question->label)));
    }
    for (size_t i = 0; i < columns->count; i++)
        if (evd_characteristic_is_of_results(page->form, &columns->items[i]))
            evd_sheet_text(&page->writer, columns->items[i].question->label);
}

static void row(struct evd_results_page *page, const struct evd_result_study *study) {
    const struct evd_result_columns *columns = &page->results->columns;
    if (study->reason == EVD_OMITTED_NOT_INCLUDED || study->reason == EVD_OMITTED_UNDECIDED ||
        study->reason == EVD_OMITTED_LINKED || study->reason == EVD_OMITTED_LINKED_SOLE_GOLD)
        return;
    if (!evd_results_next_row(page)) return;
    evd_sheet_text(&page->writer, study->labelled->label);
    for (size_t i = 0; i < columns->count; i++) {
        if (!evd_characteristic_is_of_study(page->form, &columns->items[i])) continue;
        struct evd_result_cell cell = evd_characteristic_cell(study, &columns->items[i], page->arena);
        if (evd_characteristic_is_made_up(
                study, evd_definition_question(page->form->definition, columns->items[i].question->id)))
            cell.text = EVD_TEXT("");
        (cell.is_number ? evd_sheet_number : evd_sheet_text)(&page->writer, cell.text);
    }
    evd_sheet_text(&page->writer,
                   evd_text_from(evd_omission_sentence(study->reason, page->results->scope, page->arena)));
    evd_sheet_id(&page->writer, study->labelled->id);
    for (size_t i = 0; i < columns->count; i++) {
        const struct evd_question *arms = evd_characteristic_arms(page->form, &columns->items[i]);
        if (arms != NULL)
            evd_sheet_text(&page->writer, evd_arm_answers_text(evd_characteristic_arm_answers(
                                                                   study, arms, &columns->items[i], page->arena),
                                                               page->arena));
    }
    for (size_t i = 0; i < columns->count; i++)
        if (evd_characteristic_is_of_results(page->form, &columns->items[i]))
            evd_sheet_text(&page->writer, evd_characteristic_result_answers(study, &columns->items[i], page->arena));
    evd_sheet_end_row(&page->writer);
}

EVD_RESULT_SOURCE(characteristics, .names_others = true, .needs_columns = true, .header = header, .study = row);
