/* Counts of studies, as a kind of synthesis. */
#include "evidenced/synthesis/domain/counts_themes_outside/counts.h"

#include "evidenced/records/digest.h"
#include "evidenced/synthesis/domain/manuscript/results/counts.h"
#include "evidenced/synthesis/formats/figures/count_figures.h"
#include "synthesis/reports/counts_themes_outside/kind.h"

static bool is_of(const struct evd_synthesis_definition *definition) {
    return definition->counts != NULL;
}

static void check(const struct evd_synthesis_definition *definition, struct evd_errors *errors) {
    evd_counts_check(definition->counts, errors);
}

static void check_references(struct evd_call *call, const struct evd_synthesis_definition *definition,
                             const struct evd_synthesis_definition *stored, struct evd_errors *errors) {
    const struct evd_form_version *newest = evd_synthesis_form_read(call, definition->counts->form);
    if (newest == NULL)
        evd_errors_note(errors, EVD_TEXT("/definition/counts/formId"), EVD_ERROR_UNKNOWN_FORM);
    else
        evd_counts_check_questions(definition->counts, stored == NULL ? NULL : stored->counts, newest, errors);
}

static bool reads(const struct evd_synthesis_definition *definition, evd_uuid form) {
    return evd_uuid_equal(definition->counts->form, form);
}

static struct evd_study_tally *tally_of(struct evd_synthesis_reading *reading) {
    const struct evd_count_definition *counts = reading->synthesis->definition->counts;
    const struct evd_result_form *form = NULL;
    if (reading->state != NULL) return reading->state;
    for (size_t i = 0; i < reading->report->form_count; i++)
        if (evd_uuid_equal(reading->report->forms[i].results.id, counts->form))
            form = &reading->report->forms[i].results;
    return reading->state = evd_study_tally_new(counts, form, reading->arena);
}

static evd_uuid digest(struct evd_synthesis_reading *reading, struct evd_arena *scratch) {
    return evd_digest_with(evd_uuid_nil(), &evd_type_count_definition, reading->synthesis->definition->counts, scratch);
}

static const void *summarise(struct evd_synthesis_reading *reading, const struct evd_result_form *form,
                             const struct evd_result_study *study, struct evd_arena *arena, struct evd_arena *scratch) {
    (void)form;
    return evd_counted_study_of(tally_of(reading), study, arena, scratch);
}

static void add_study(struct evd_synthesis_reading *reading, const struct evd_result_form *form,
                      const struct evd_labelled_study *study, const void *summary, struct evd_arena *scratch) {
    (void)form;
    evd_study_tally_add(tally_of(reading), study, summary, scratch);
}

static struct evd_outcome finish(struct evd_synthesis_reading *reading, struct evd_synthesis_result *result) {
    result->counts = evd_study_tally_finish(tally_of(reading), result->summary);
    if (result->summary->name.size_bytes == 0) result->summary->name = evd_study_tally_name(tally_of(reading));
    evd_count_describe(reading->synthesis->definition->counts, result->counts, reading->arena);
    return evd_ok();
}

static void write_results(struct evd_synthesis_results results, struct evd_builder *builder,
                          struct evd_arena *scratch) {
    evd_counts_write_section(results, evd_count_pages, builder, scratch);
}

/* `group` is NULL for a cell without a study. */
static void write_cell(const struct evd_count_result *result, size_t row, size_t column,
                       const struct evd_synthesis_group *group, struct evd_sheet_writer *writer) {
    const size_t count = group == NULL ? 0 : group->studies.count;
    struct evd_buffer labels;
    evd_buffer_init(&labels, writer->csv.buffer->arena, 64);
    for (size_t i = 0; i < count; i++)
        evd_buffer_print(&labels, "%s" EVD_TEXT_FMT, i > 0 ? "; " : "", EVD_TEXT_ARG(group->studies.items[i].label));
    evd_sheet_text(writer, result->rows->categories.items[row].label);
    evd_sheet_text(writer, result->columns == NULL ? EVD_TEXT("") : result->columns->categories.items[column].label);
    evd_sheet_integer(writer, (int64_t)count);
    evd_sheet_integer(writer, result->study_count);
    evd_sheet_text(writer, evd_buffer_text(&labels));
    evd_sheet_end_row(writer);
}

static void write_csv(const struct evd_synthesis_result *whole, struct evd_sheet_writer *writer) {
    const struct evd_count_result *result = whole->counts;
    size_t next = 0;
    evd_sheet_header(writer, "row,column,studies,studies_counted,study_labels");
    evd_sheet_end_row(writer);
    for (size_t row = 0; result->rows != NULL && row < result->rows->categories.count; row++)
        for (size_t column = 0; column < evd_count_column_count(result); column++) {
            const bool has_studies = next < result->cells.count && result->cells.items[next].row == (int64_t)row &&
                                     result->cells.items[next].column == (int64_t)column;
            write_cell(result, row, column, has_studies ? &whole->summary->groups.items[next++] : NULL, writer);
        }
}

const struct evd_synthesis_kind evd_synthesis_counts = {.is_of = is_of,
                                                        .has_default_name = true,
                                                        .check = check,
                                                        .check_references = check_references,
                                                        .reads = reads,
                                                        .digest = digest,
                                                        .summarise = summarise,
                                                        .add_study = add_study,
                                                        .finish = finish,
                                                        .write_methods = evd_counts_write_methods,
                                                        .write_results = write_results,
                                                        .write_csv = write_csv,
                                                        .figure = evd_count_pages};
