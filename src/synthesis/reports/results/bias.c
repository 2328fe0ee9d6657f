/* The appraisal of the studies: its table, the variant that robvis reads, and two figures. */
#include "evidenced/records/list.h"
#include "evidenced/synthesis/formats/figures/bias_write.h"
#include "evidenced/synthesis/formats/figures/figure_pages.h"
#include "synthesis/reports/results/results.h"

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

/* With several tools, each has its own columns, which are empty in the rows of the others. */
static void add_heading(struct evd_results_page *page, const struct evd_bias_tool *tool, struct evd_text heading) {
    if (page->form->bias.count > 1)
        heading = evd_text_print(page->arena, EVD_TEXT_FMT ": " EVD_TEXT_FMT, EVD_TEXT_ARG(evd_bias_tool_name(tool)),
                                 EVD_TEXT_ARG(heading));
    evd_sheet_text(&page->writer, heading);
}

static void add_item_headings(struct evd_results_page *page) {
    const struct evd_bias_form *form = &page->form->bias;
    for (const struct evd_bias_tool *tool = form->tools; tool < form->tools + form->count; tool++)
        for (size_t i = 0; i < evd_bias_item_count(tool); i++)
            add_heading(page, tool, tool->columns[i]->label);
}

static void table_header(struct evd_results_page *page) {
    const struct evd_bias_form *form = &page->form->bias;
    evd_sheet_header(&page->writer, form->count > 1 ? "Study,Tool" : "Study");
    add_item_headings(page);
    if (form->has_points) evd_sheet_header(&page->writer, "Points,Possible points");
    if (form->has_overall) evd_sheet_header(&page->writer, "Overall");
}

static void add_points(struct evd_sheet_writer *writer, const struct evd_bias_tool *tool, int64_t points) {
    if (tool->has_points)
        evd_sheet_integer(writer, points);
    else
        evd_sheet_text(writer, EVD_TEXT(""));
}

static void table_row(struct evd_results_page *page, const struct evd_bias_row *row) {
    const struct evd_bias_form *form = &page->form->bias;
    const struct evd_bias_tool *tool = &form->tools[row->tool];
    evd_sheet_text(&page->writer, row->name);
    if (form->count > 1) evd_sheet_text(&page->writer, evd_bias_tool_name(tool));
    for (size_t at = 0; at < form->count; at++)
        for (size_t i = 0; i < evd_bias_item_count(&form->tools[at]); i++)
            evd_sheet_text(&page->writer, at == row->tool ? evd_bias_cell(row, i) : EVD_TEXT(""));
    if (form->has_points) {
        add_points(&page->writer, tool, row->points);
        add_points(&page->writer, tool, row->most_points);
    }
    if (form->has_overall)
        evd_sheet_text(&page->writer, tool->has_overall ? evd_bias_cell(row, tool->count - 1) : EVD_TEXT(""));
    evd_sheet_end_row(&page->writer);
}

static void table_rows(struct evd_results_page *page, const struct evd_result_study *study) {
    struct evd_bias_row *rows = NULL;
    for (size_t i = 0, count = rows_of(page, study, &rows); i < count; i++)
        if (evd_results_next_row(page)) table_row(page, &rows[i]);
}

EVD_RESULT_SOURCE(bias_table, .needs_judgements = true, .header = table_header, .study = table_rows);

/*
 * robvis 0.3.0 reads by position, and takes the last two columns for the overall judgement and a weight. It has no
 * "No information", and one such cell also blanks other judgements, which R's NA does not.
 */
static void robvis_header(struct evd_results_page *page) {
    evd_sheet_header(&page->writer, "Study");
    add_item_headings(page);
    evd_sheet_header(&page->writer, "Overall,Weight");
}

static void add_judgement(struct evd_sheet_writer *writer, enum evd_judgement judgement) {
    bool is_known = judgement != EVD_JUDGEMENT_NONE && judgement < EVD_JUDGEMENT_NO_INFORMATION;
    evd_sheet_text(writer, evd_text_from(is_known ? evd_judgement_name(judgement) : "NA"));
}

static void robvis_row(struct evd_results_page *page, const struct evd_bias_row *row) {
    const struct evd_bias_form *form = &page->form->bias;
    const struct evd_bias_tool *tool = &form->tools[row->tool];
    evd_sheet_text(&page->writer, row->name);
    for (size_t at = 0; at < form->count; at++)
        for (size_t i = 0; i < evd_bias_item_count(&form->tools[at]); i++)
            add_judgement(&page->writer, at == row->tool ? row->judgements[i] : EVD_JUDGEMENT_NONE);
    add_judgement(&page->writer, tool->has_overall ? row->judgements[tool->count - 1] : EVD_JUDGEMENT_NONE);
    evd_sheet_integer(&page->writer, 1);
    evd_sheet_end_row(&page->writer);
}

static void robvis_rows(struct evd_results_page *page, const struct evd_result_study *study) {
    struct evd_bias_row *rows = NULL;
    for (size_t i = 0, count = rows_of(page, study, &rows); i < count; i++)
        if (evd_results_next_row(page)) robvis_row(page, &rows[i]);
}

EVD_RESULT_SOURCE(bias_robvis, .needs_judgements = true, .header = robvis_header, .study = robvis_rows);

/* A figure starts with its size, so its rows are gathered first. */
static void gather_rows(struct evd_results_page *page, const struct evd_result_study *study) {
    struct evd_results *results = page->results;
    struct evd_bias_row *rows = NULL;
    size_t count = rows_of(page, study, &rows);
    for (size_t i = 0; i < count; i++) {
        const struct evd_bias_tool *tool = &page->form->bias.tools[rows[i].tool];
        const struct evd_text name = evd_text_copy(results->arena, evd_text_cut(rows[i].name, EVD_LIMIT_NAME_BYTES));
        *EVD_ARRAY_APPEND(results->arena, results->figure_rows, results->figure_count) =
            evd_bias_row_copy(tool, &rows[i], name, results->arena);
        results->figure_judgements += tool->count;
    }
}

/* The tools that have rows, or else the first. */
static struct evd_bias_figure figure_of(const struct evd_results_page *page) {
    const struct evd_results *results = page->results;
    const struct evd_bias_form *form = &page->form->bias;
    struct evd_bias_row *rows = EVD_NEW_ARRAY(page->arena, struct evd_bias_row, results->figure_count);
    const struct evd_bias_figure *first = NULL;
    for (size_t left = form->count, used = 0; left > 0; left--) {
        const struct evd_bias_tool *tool = &form->tools[left - 1];
        struct evd_bias_figure figure = {.tool = tool, .is_named = form->count > 1, .next = first};
        for (size_t i = 0; i < results->figure_count; i++)
            if (results->figure_rows[i].tool == left - 1) rows[used + figure.count++] = results->figure_rows[i];
        if (figure.count == 0) continue;
        figure.rows = rows + used;
        used += figure.count;
        first = evd_arena_copy(page->arena, &figure, sizeof figure);
    }
    return first != NULL ? *first : ((struct evd_bias_figure){.tool = form->tools});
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
