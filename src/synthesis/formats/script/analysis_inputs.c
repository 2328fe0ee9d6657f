/* An analysis's network and rows as inputs. Their cells are read from the exports, so the two cannot disagree. */
#include "evidenced/base/array.h"
#include "evidenced/synthesis/formats/script/run_files.h"
#include "evidenced/synthesis/formats/tables/meta_csv.h"
#include "evidenced/synthesis/formats/tables/network_csv.h"
#include "synthesis/formats/script/input_writer.h"

#include <assert.h>

/* The names of the scales, as the script's function ev_natural takes them. */
static const char *const scales[] = {[EVD_META_LINEAR] = "linear",
                                     [EVD_META_LOG] = "log",
                                     [EVD_META_LOGIT] = "logit",
                                     [EVD_META_FISHER_Z] = "fisherZ",
                                     [EVD_META_DOUBLE_ARCSINE] = "doubleArcsine"};

struct source {
    struct evd_cell_table export;
    bool *is_kept; /* by its column */
    const struct evd_form_data *form;
    struct evd_input_writer *writer;
    struct evd_arena *arena;
};

static struct evd_text cell_of(const struct source *source, size_t row, const char *column) {
    return evd_cell_table_at(&source->export, row, evd_cell_table_column(&source->export, evd_text_from(column)));
}

/* The writer has the columns of the export, without those whose names begin with one of `dropped`. */
static struct source source_of(const struct evd_buffer *export, const char *const *dropped, size_t dropped_count,
                               const struct evd_form_data *form) {
    const struct evd_csv_limits none = {
        .rows = SIZE_MAX, .columns = SIZE_MAX, .cells = SIZE_MAX, .cell_bytes = SIZE_MAX};
    const struct evd_run_content content = evd_run_csv_read(evd_buffer_text(export), none, export->arena);
    assert(content.fault == NULL); /* the exports write only printable text */
    const struct evd_texts columns = content.table.columns;
    const struct source source = {.export = content.table,
                                  .is_kept = EVD_NEW_ARRAY(export->arena, bool, columns.count),
                                  .form = form,
                                  .writer = evd_input_writer_new(export->arena),
                                  .arena = export->arena};
    for (size_t i = 0; i < columns.count; i++) {
        source.is_kept[i] = true;
        for (size_t at = 0; at < dropped_count; at++)
            source.is_kept[i] &= !evd_text_starts_with(columns.items[i], evd_text_from(dropped[at]));
        if (source.is_kept[i]) evd_input_add_column(source.writer, columns.items[i]);
    }
    return source;
}

static size_t description_count(const struct source *source) {
    return source->form == NULL ? 0 : source->form->moderator_count;
}

static void add_description_columns(const struct source *source) {
    for (size_t i = 0; i < description_count(source); i++)
        evd_input_add_column(source->writer, source->form->moderators[i].label);
}

static const struct evd_study_data *begin_row(const struct source *source, size_t row, evd_uuid id,
                                              struct evd_text label) {
    assert(source->form != NULL);
    const struct evd_study_data *study = evd_uuid_map_get(&source->form->by_study, id);
    assert(study != NULL);
    evd_input_begin_row(source->writer, id, label, study->year, source->arena);
    for (size_t i = 0; i < source->export.columns.count; i++)
        if (source->is_kept[i])
            evd_input_add_cell(source->writer, evd_cell_table_at(&source->export, row, i), true, source->arena);
    return study;
}

/* A comparison without an effect stays if it has counts, because some models can use two arms without events. */
struct evd_input_table evd_network_input(const struct evd_network *network, const struct evd_form_data *form,
                                         struct evd_arena *arena) {
    static const char *const dropped[] = {"studlab", "study_id", "note"};
    if (network->problem != NULL) return (struct evd_input_table){.problem = network->problem};
    struct evd_buffer export = evd_buffer_of(arena, 16 * EVD_KIB);
    evd_network_write_csv(network, &export);
    const struct source source = source_of(&export, dropped, EVD_COUNT_OF(dropped), form);
    const struct evd_text scale = evd_text_from(scales[evd_meta_measure_info(network->measure)->scale]);
    evd_input_add_column(source.writer, EVD_TEXT("scale"));
    add_description_columns(&source);
    for (size_t at = 0, row = 0; at < network->count; at++)
        for (const size_t end = row + network->studies[at].count; row < end; row++) {
            if (cell_of(&source, row, "TE").size_bytes + cell_of(&source, row, "event1").size_bytes == 0) continue;
            const struct evd_study_data *study =
                begin_row(&source, row, network->studies[at].id, network->studies[at].label);
            evd_input_add_cell(source.writer, scale, true, arena);
            for (size_t i = 0; i < description_count(&source); i++)
                evd_input_add_cell(source.writer,
                                   form->moderators[i].is_of_study ? evd_trait_at(study->traits, i).name : EVD_TEXT(""),
                                   false, arena);
            evd_input_end_row(source.writer);
        }
    return evd_input_writer_table(source.writer, arena);
}

/* The export numbers samples through all studies, so one new study would renumber the others. */
static struct evd_text sample_of(const struct evd_meta_row *row, struct evd_uuid_map *numbers,
                                 struct evd_arena *arena) {
    const struct evd_text parts[] = {evd_uuid_part(&row->study_id), evd_text_print(arena, "%zu", (size_t)row->sample)};
    size_t *number = EVD_UUID_MAP_ENSURE(numbers, evd_uuid_derive("sample", parts, EVD_COUNT_OF(parts)), size_t);
    if (*number == 0) *number = ++*EVD_UUID_MAP_ENSURE(numbers, row->study_id, size_t);
    return evd_text_print(arena, "%s/%zu", evd_uuid_text(row->study_id, arena).bytes, *number);
}

struct evd_input_table evd_rows_input(const struct evd_meta_report *report, const struct evd_form_data *form,
                                      struct evd_arena *arena) {
    /* The last stays, as 0, where the rows may share participants and no total combines them. */
    static const char *const dropped[] = {"type",        "study",       "estimate",       "ci_lower",
                                          "ci_upper",    "without_",    "weight_percent", "reason",
                                          "moderator: ", "from_figure", "sample",         "in_total"};
    const struct evd_meta_result *result = report->result;
    const struct evd_meta_measure_info *measure = evd_meta_measure_info(result->settings.measure);
    const bool is_of_total = result->total_row_results != result->row_results && result->total_row_count > 0;
    const bool is_correlated = evd_meta_model_of(&result->settings)->is_correlated;
    struct evd_uuid_map samples = evd_uuid_map_of(arena, 2 * result->row_count + 1);
    const struct evd_meta_row *next = is_of_total ? result->total_rows : result->rows;
    struct evd_buffer export = evd_buffer_of(arena, 16 * EVD_KIB);
    evd_meta_write_csv(report, &export);
    const struct source source = source_of(&export, dropped, EVD_COUNT_OF(dropped) - !is_of_total, form);
    evd_input_add_column(source.writer, EVD_TEXT("sm"));
    evd_input_add_column(source.writer, EVD_TEXT("scale"));
    evd_input_add_column(source.writer, EVD_TEXT("sample"));
    evd_input_add_column(source.writer, EVD_TEXT("study_label"));
    add_description_columns(&source);
    for (size_t line = 0; line < source.export.row_count; line++) {
        if (!evd_text_equal(cell_of(&source, line, "type"), is_of_total ? EVD_TEXT("totalRow") : EVD_TEXT("row")))
            continue;
        const struct evd_meta_row *row = next++;
        const struct evd_study_data *study = begin_row(&source, line, row->study_id, row->label);
        evd_input_add_cell(source.writer, evd_text_from(measure->metafor), true, arena);
        evd_input_add_cell(source.writer, evd_text_from(scales[measure->scale]), true, arena);
        evd_input_add_cell(source.writer, is_correlated ? sample_of(row, &samples, arena) : EVD_TEXT(""), true, arena);
        /* A row's label may name its arm, which does not describe an average of the sample's rows. */
        evd_input_add_cell(source.writer, is_correlated ? study->label : EVD_TEXT(""), false, arena);
        for (size_t i = 0; i < description_count(&source); i++)
            evd_input_add_cell(source.writer, row->descriptions[i].choice, false, arena);
        evd_input_end_row(source.writer);
    }
    return evd_input_writer_table(source.writer, arena);
}
