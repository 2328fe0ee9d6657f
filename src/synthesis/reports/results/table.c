/* results.csv and its codebook. */
#include "synthesis/reports/results/results.h"

#include "evidenced/base/array.h"
#include "evidenced/domain/studies/chart.h"
#include "evidenced/records/list.h"

static struct evd_text extra_column(const struct evd_results_page *page, const char *name) {
    return evd_result_extra_column(&page->results->columns, name, page->arena);
}

static void results_header(struct evd_results_page *page) {
    evd_sheet_header(&page->writer, EVD_RESULT_FIXED_COLUMNS);
    for (size_t i = 0; i < page->results->columns.count; i++)
        evd_sheet_text(&page->writer, page->results->columns.items[i].name);
    if (page->form->has_figures) evd_sheet_text(&page->writer, extra_column(page, "from_figure"));
    if (page->form->retracted.count > 0) evd_sheet_text(&page->writer, extra_column(page, "study_retracted"));
}

static void add_marked_numbers(struct evd_buffer *names, struct evd_quotes quotes,
                               const struct evd_answer_point *point) {
    if (evd_quotes_read_figures(quotes, evd_point_average(point)).is_marked)
        evd_buffer_add_item(names, "; ", EVD_TEXT("series_average"));
    if (evd_quotes_read_figures(quotes, evd_point_error(point)).is_marked)
        evd_buffer_add_item(names, "; ", EVD_TEXT("series_error"));
}

/* `series` and `point` are NULL for the element's own row. */
static void write_row(struct evd_results_page *page, const struct evd_result_study *study,
                      const struct evd_element *element, const struct evd_dataset_answer *series,
                      const struct evd_answer_point *point) {
    static const struct evd_answer_point no_point;
    struct evd_sheet_writer *writer = &page->writer;
    if (!evd_results_next_row(page)) return;
    if (point == NULL) point = &no_point;
    evd_sheet_text(writer, study->labelled->label);
    if (study->study->year == 0)
        evd_sheet_text(writer, EVD_TEXT(""));
    else
        evd_sheet_integer(writer, study->study->year);
    evd_sheet_id(writer, study->labelled->id);
    evd_sheet_text(writer, evd_name_text(&evd_names_gold_state, study->gold_state));
    evd_sheet_text(writer, element->question == NULL ? EVD_TEXT("") : element->question->label);
    evd_sheet_text(writer, series == NULL ? EVD_TEXT("") : series->question->label);
    evd_sheet_number(writer, point->time);
    evd_sheet_number(writer, point->average);
    evd_sheet_number(writer, point->error);
    struct evd_buffer from_figure;
    evd_buffer_init(&from_figure, page->arena, 16);
    if (series != NULL) add_marked_numbers(&from_figure, EVD_QUOTES(series->revision->quotes), point);
    for (size_t i = 0; i < page->results->columns.count; i++) {
        struct evd_result_cell cell =
            evd_result_cell(&study->elements, element, &page->results->columns.items[i], page->arena);
        (cell.is_number ? evd_sheet_number : evd_sheet_text)(writer, cell.text);
        if (cell.is_from_figure) evd_buffer_add_item(&from_figure, "; ", page->results->columns.items[i].name);
    }
    if (page->form->has_figures) evd_sheet_text(writer, evd_buffer_text(&from_figure));
    if (page->form->retracted.count > 0)
        evd_results_write_flag(page, evd_uuids_contain(page->form->retracted, study->labelled->id));
    evd_sheet_end_row(writer);
}

static void results_rows(struct evd_results_page *page, const struct evd_result_study *study) {
    for (size_t at = 0; study->gold != NULL && at < study->elements.count; at++) {
        const struct evd_element *element = &study->elements.items[at];
        size_t before = page->row;
        for (size_t i = 0; i < element->answer_count; i++) {
            const struct evd_answer_value *value = &element->answers[i].revision->value;
            for (size_t k = 0; value->kind == EVD_ANSWER_POINTS && k < value->points.count; k++)
                write_row(page, study, element, &element->answers[i], &value->points.items[k]);
        }
        if (page->row == before && !element->has_children) write_row(page, study, element, NULL, NULL);
    }
}

EVD_RESULT_SOURCE(results, .needs_columns = true, .header = results_header, .study = results_rows);

static void codebook_header(struct evd_results_page *page) {
    evd_sheet_header(&page->writer, "column,label,type,values,measures,question,option,reference");
}

static struct evd_text label_of(const struct evd_result_column *column, struct evd_arena *arena) {
    struct evd_text label = column->question->label;
    if (column->reference != NULL)
        label = evd_text_print(arena, EVD_TEXT_FMT ": " EVD_TEXT_FMT, EVD_TEXT_ARG(column->reference->label),
                               EVD_TEXT_ARG(label));
    if (column->option == NULL) return label;
    return evd_text_print(arena, EVD_TEXT_FMT ": " EVD_TEXT_FMT, EVD_TEXT_ARG(label),
                          EVD_TEXT_ARG(column->option->label));
}

static struct evd_text values_of(const struct evd_result_column *column, struct evd_arena *arena) {
    if (column->option != NULL) return EVD_TEXT("1 (chosen); 0 (not chosen)");
    if (column->question->kind == EVD_QUESTION_BOOLEAN) return EVD_TEXT("true; false");
    struct evd_buffer out;
    evd_buffer_init(&out, arena, 64);
    for (size_t i = 0; i < column->question->option_count; i++)
        evd_buffer_print(&out, "%s" EVD_TEXT_FMT, i == 0 ? "" : "; ", EVD_TEXT_ARG(column->question->options[i].label));
    return evd_buffer_text(&out);
}

static void write_column(struct evd_results_page *page, const struct evd_result_column *column) {
    const struct evd_question *newest = evd_definition_question(page->form->definition, column->question->id);
    enum evd_question_kind kind = column->option == NULL ? column->question->kind : EVD_QUESTION_INTEGER;
    struct evd_sheet_writer *writer = &page->writer;
    evd_sheet_text(writer, column->name);
    evd_sheet_text(writer, label_of(column, page->arena));
    evd_sheet_text(writer, evd_name_text(&evd_names_question_kind, evd_name_of(kind)));
    evd_sheet_text(writer, values_of(column, page->arena));
    evd_sheet_text(writer, newest == NULL ? EVD_TEXT("") : evd_name_text(&evd_names_measure, newest->measures));
    evd_sheet_text(writer, column->question->id);
    evd_sheet_text(writer, column->option == NULL ? EVD_TEXT("") : column->option->id);
    evd_sheet_text(writer, column->reference == NULL ? EVD_TEXT("") : column->reference->id);
    evd_sheet_end_row(writer);
}

enum { CODEBOOK_COLUMNS = 8 };

static void write_fixed_column(struct evd_results_page *page, const char *const cells[CODEBOOK_COLUMNS]) {
    if (!evd_results_next_row(page)) return;
    for (size_t at = 0; at < CODEBOOK_COLUMNS; at++)
        evd_sheet_text(&page->writer, evd_text_from(cells[at]));
    evd_sheet_end_row(&page->writer);
}

static void codebook_rows(struct evd_results_page *page) {
    static const char *const fixed[][CODEBOOK_COLUMNS] = {
        {"study", "First author and year", "text"},
        {"year", "Year of publication", "integer"},
        {"study_id", "The id of the study", "text"},
        {"gold_state", "Whether the final answers can be trusted", "choice", "current; outdated; queried"},
        {"level", "The repeating question that the row belongs to", "text"},
        {"series", "The series that the row is a point of", "text"},
        {"series_time", "The point's time", "decimal"},
        {"series_average", "The point's average", "decimal"},
        {"series_error", "The point's error, as entered", "decimal"},
    };
    for (size_t i = 0; i < EVD_COUNT_OF(fixed); i++)
        write_fixed_column(page, fixed[i]);
    for (size_t i = 0; i < page->results->columns.count; i++)
        if (evd_results_next_row(page)) write_column(page, &page->results->columns.items[i]);
    const char *const figures[CODEBOOK_COLUMNS] = {extra_column(page, "from_figure").bytes,
                                                   "The columns of this row that were read from a figure", "text"};
    if (page->form->has_figures) write_fixed_column(page, figures);
    const char *const retracted[CODEBOOK_COLUMNS] = {extra_column(page, "study_retracted").bytes,
                                                     "Whether a report of the study is retracted", "boolean",
                                                     "true; false"};
    if (page->form->retracted.count > 0) write_fixed_column(page, retracted);
}

EVD_RESULT_SOURCE(codebook, .needs_columns = true, .header = codebook_header, .end = codebook_rows);
