/* Risk of bias: the table that robvis reads, and two figures. */
#include "evidenced/formats/figures/bias_write.h"
#include "evidenced/formats/figures/figure_pages.h"
#include "export/results/results.h"

const struct evd_parameter evd_parameter_journal = {.name = "journal", .kind = EVD_PARAMETER_FLAG};

/* The study's complete rows, named as they are printed. Returns their number. */
static size_t rows_of(struct evd_results_page *page, const struct evd_result_study *study,
                      struct evd_bias_row **ret_rows) {
    size_t count = 0;
    *ret_rows = EVD_NEW_ARRAY(page->arena, struct evd_bias_row, study->bias_count);
    for (size_t i = 0; i < study->bias_count; i++) {
        struct evd_bias_row row = study->bias_rows[i];
        if (!row.is_complete) continue;
        struct evd_text label = study->labelled->label;
        row.name = row.name.size_bytes == 0 ? label
                                            : evd_text_print(page->arena, EVD_TEXT_FMT " (" EVD_TEXT_FMT ")",
                                                             EVD_TEXT_ARG(label), EVD_TEXT_ARG(row.name));
        (*ret_rows)[count++] = row;
    }
    return count;
}

static void table_header(struct evd_results_page *page) {
    const struct evd_bias_form *form = &page->form->bias;
    evd_sheet_header(&page->writer, "Study");
    for (size_t i = 0; i < form->count - form->has_overall; i++)
        evd_sheet_text(&page->writer, form->columns[i]->label);
    if (form->has_overall) evd_sheet_header(&page->writer, "Overall");
}

static void table_rows(struct evd_results_page *page, const struct evd_result_study *study) {
    struct evd_bias_row *rows = NULL;
    for (size_t i = 0, count = rows_of(page, study, &rows); i < count; i++) {
        if (!evd_results_next_row(page)) continue;
        evd_sheet_text(&page->writer, rows[i].name);
        for (size_t at = 0; at < page->form->bias.count; at++)
            evd_sheet_text(&page->writer, evd_text_from(evd_judgement_name(rows[i].judgements[at])));
        evd_sheet_end_row(&page->writer);
    }
}

EVD_RESULT_SOURCE(bias_table, .needs_judgements = true, .header = table_header, .study = table_rows);

/*
 * robvis 0.3.0 reads by position, and takes the last two columns for the overall judgement and a weight. It has no
 * "No information", and one such cell also blanks other judgements, which R's NA does not.
 */
static void robvis_header(struct evd_results_page *page) {
    table_header(page);
    evd_sheet_header(&page->writer, page->form->bias.has_overall ? "Weight" : "Overall,Weight");
}

static void robvis_rows(struct evd_results_page *page, const struct evd_result_study *study) {
    const struct evd_bias_form *form = &page->form->bias;
    struct evd_bias_row *rows = NULL;
    for (size_t i = 0, count = rows_of(page, study, &rows); i < count; i++) {
        if (!evd_results_next_row(page)) continue;
        evd_sheet_text(&page->writer, rows[i].name);
        for (size_t at = 0; at < form->count + !form->has_overall; at++) {
            bool is_known = at < form->count && rows[i].judgements[at] != EVD_JUDGEMENT_NO_INFORMATION;
            evd_sheet_text(&page->writer, evd_text_from(is_known ? evd_judgement_name(rows[i].judgements[at]) : "NA"));
        }
        evd_sheet_integer(&page->writer, 1);
        evd_sheet_end_row(&page->writer);
    }
}

EVD_RESULT_SOURCE(bias_robvis, .needs_judgements = true, .header = robvis_header, .study = robvis_rows);

/* A figure starts with its size, so its rows are gathered first. */
static void gather_rows(struct evd_results_page *page, const struct evd_result_study *study) {
    struct evd_results *results = page->results;
    struct evd_bias_row *rows = NULL;
    size_t count = rows_of(page, study, &rows);
    if (results->figure_count + count > results->figure_capacity) {
        results->figure_capacity = 2 * (results->figure_count + count);
        struct evd_bias_row *larger =
            EVD_NEW_ARRAY(page->results->arena, struct evd_bias_row, results->figure_capacity);
        if (results->figure_count > 0) memcpy(larger, results->figure_rows, results->figure_count * sizeof *larger);
        results->figure_rows = larger;
    }
    for (size_t i = 0; i < count; i++)
        results->figure_rows[results->figure_count++] = (struct evd_bias_row){
            .name = evd_text_copy(page->results->arena, evd_text_cut(rows[i].name, EVD_LIMIT_NAME_BYTES)),
            .judgements = evd_arena_copy(page->results->arena, rows[i].judgements,
                                         page->form->bias.count * sizeof *rows[i].judgements),
            .is_complete = true};
}

static struct evd_bias_figure figure_of(const struct evd_results_page *page) {
    return (struct evd_bias_figure){
        .form = &page->form->bias, .rows = page->results->figure_rows, .count = page->results->figure_count};
}

static void draw_traffic_light(struct evd_results_page *page) {
    struct evd_bias_figure figure = figure_of(page);
    if (page->results->is_for_journal)
        evd_figure_pages_write(evd_bias_traffic_light_pages(&figure, page->arena), page->writer.csv.buffer);
    else
        evd_bias_write_traffic_light(&figure, page->writer.csv.buffer);
}

static void draw_summary(struct evd_results_page *page) {
    struct evd_bias_figure figure = figure_of(page);
    if (page->results->is_for_journal)
        evd_figure_pages_write(evd_bias_summary_pages(&figure, page->arena), page->writer.csv.buffer);
    else
        evd_bias_write_summary(&figure, page->writer.csv.buffer);
}

EVD_RESULT_SOURCE(traffic_light, .needs_judgements = true, .study = gather_rows, .end = draw_traffic_light);
EVD_RESULT_SOURCE(bias_summary, .needs_judgements = true, .study = gather_rows, .end = draw_summary);
