/* SyRF's columns, and the rows below them. */
#include "synthesis/formats/syrf/syrf.h"

#include "formats/tables/table_private.h"

#include <assert.h>

static const struct {
    const char *headings;
    bool is_required;
} fields[] = {
#define EVD_SYRF_FIELD(name, headings, is_required) {headings, is_required},
#include "synthesis/formats/syrf/fields.def"
#undef EVD_SYRF_FIELD
};

/* EVD_SYRF_FIELDS for any other heading. */
static size_t field_of(struct evd_text heading) {
    size_t field = 0;
    while (field < EVD_SYRF_FIELDS && !is_listed(heading, fields[field].headings))
        field++;
    return field;
}

/*
 * Does this heading identify the header? It accepts only headings that no answer would equal, because a row with
 * several is taken for another header.
 */
static bool is_telling(const void *context, struct evd_text heading) {
    (void)context;
    const size_t field = field_of(heading);
    return field == EVD_SYRF_COHORT || field == EVD_SYRF_GREATER_IS_WORSE || field == EVD_SYRF_AVERAGE;
}

static struct evd_table *open_table(struct evd_source *source) {
    const struct evd_table_options options = {.is_known = is_telling,
                                              .max_inflated_bytes = EVD_IMPORTED_INFLATED_BYTES};
    return evd_table_from_source(source, &options, NULL);
}

/*
 * Is this SyRF's export with at most two columns missing? Such a file is refused with their names. One that lacks more
 * may be a sheet of comparisons that a script made from an export.
 */
static bool is_nearly_complete(const struct evd_table_header *header) {
    enum { MOST_LACKING = 2 };
    bool has_field[EVD_SYRF_FIELDS + 1] = {false};
    size_t lacking = 0;
    for (size_t i = 0; i < header->count; i++)
        has_field[field_of(header->names[i])] = true;
    for (size_t field = 0; field < EVD_SYRF_FIELDS; field++)
        lacking += fields[field].is_required && !has_field[field];
    return has_field[EVD_SYRF_COHORT] && has_field[EVD_SYRF_GREATER_IS_WORSE] && lacking <= MOST_LACKING;
}

bool evd_syrf_detect(const struct evd_review_file *file, struct evd_arena *arena) {
    if (file->recipes != NULL || file->content.size_bytes > EVD_IMPORTED_FILE_BYTES) return false;
    struct evd_arena *scratch = EVD_NEW(arena, struct evd_arena);
    evd_arena_init_child(scratch, arena, EVD_TABLE_READER_BYTES);
    const struct evd_table *table =
        open_table(evd_source_open(file->content, file->encoding, (struct evd_page_eviction){0}, scratch));
    const bool is_export = table != NULL && is_nearly_complete(&table->header);
    evd_arena_reset(scratch);
    return is_export;
}

/* A team's question may have the heading of a field. It then follows the citation, and precedes the results. */
static void find_columns(struct evd_syrf *syrf) {
    const struct evd_table_header *header = syrf->header;
    for (size_t field = 0; field < EVD_SYRF_FIELDS; field++)
        syrf->columns[field] = EVD_IMPORTED_NONE;
    for (size_t i = 0; i < header->count; i++) {
        const size_t field = field_of(header->names[i]);
        if (field == EVD_SYRF_FIELDS) continue;
        if (field < EVD_SYRF_ENTERED && syrf->columns[field] != EVD_IMPORTED_NONE) continue;
        syrf->columns[field] = i;
    }
    if (syrf->columns[EVD_SYRF_TITLE] == EVD_IMPORTED_NONE && syrf->columns[EVD_SYRF_AUTHORS] == EVD_IMPORTED_NONE)
        syrf->columns[EVD_SYRF_YEAR] = EVD_IMPORTED_NONE;
    for (size_t i = 0; i < header->count; i++) {
        const size_t field = field_of(header->names[i]);
        /* R writes its row numbers without a heading. */
        if (header->names[i].size_bytes > 0 && (field == EVD_SYRF_FIELDS || syrf->columns[field] != i))
            *EVD_SHEET_APPEND(&syrf->reader, syrf->questions, syrf->question_count) = i;
    }
    for (size_t field = 0; field < EVD_SYRF_FIELDS; field++)
        if (fields[field].is_required && syrf->columns[field] == EVD_IMPORTED_NONE)
            evd_source_failf(syrf->reader.source, EVD_ERROR_UNKNOWN_COLUMN,
                             "This export from SyRF lacks the column " EVD_TEXT_FMT
                             ". Export the quantitative data again, and leave its columns as they are.",
                             EVD_TEXT_ARG(until(evd_text_from(fields[field].headings), "|")));
}

static bool is_empty(struct evd_text text) {
    return evd_text_equal(text, EVD_TEXT("NA")) || span(text, "; ") == text.size_bytes;
}

/* R writes NA for the label of something that a cohort lacks. Beside an id, it is the label. */
static bool is_label_of_id(const struct evd_syrf *syrf, const struct evd_table_row *row, size_t column) {
    static const struct {
        enum evd_syrf_field label, id;
    } labelled[] = {{EVD_SYRF_EXPERIMENT_LABEL, EVD_SYRF_EXPERIMENT},
                    {EVD_SYRF_COHORT_LABEL, EVD_SYRF_COHORT},
                    {EVD_SYRF_MODEL_LABELS, EVD_SYRF_MODELS},
                    {EVD_SYRF_TREATMENT_LABELS, EVD_SYRF_TREATMENTS},
                    {EVD_SYRF_OUTCOME_LABEL, EVD_SYRF_OUTCOME}};
    for (size_t i = 0; i < EVD_COUNT_OF(labelled); i++)
        if (syrf->columns[labelled[i].label] == column)
            return !is_empty(strip(row->cells[syrf->columns[labelled[i].id]].text));
    return false;
}

/* Every row repeats its study's abstract and answers, so a cell shares the text of the one above it. */
static void add_row(struct evd_syrf *syrf, const struct evd_table_row *given, size_t *text_bytes) {
    struct evd_sheet_reader *reader = &syrf->reader;
    const struct evd_syrf_row *above = syrf->rows.count == 0 ? NULL : syrf->rows.items[syrf->rows.count - 1];
    struct evd_syrf_row *row = EVD_NEW(reader->arena, struct evd_syrf_row);
    *row = (struct evd_syrf_row){.number = given->number,
                                 .cells = EVD_NEW_ARRAY(reader->arena, struct evd_text, syrf->header->count)};
    for (size_t i = 0; i < syrf->header->count; i++) {
        struct evd_text text = strip(given->cells[i].text);
        if (is_empty(text) && !(equals(text, "NA") && is_label_of_id(syrf, given, i))) text = EVD_TEXT("");
        const bool is_repeated = above != NULL && evd_text_equal(text, above->cells[i]);
        *text_bytes += is_repeated ? 0 : text.size_bytes;
        if (!evd_sheet_has_room(reader, *text_bytes, EVD_IMPORTED_FILE_BYTES, "bytes of text")) return;
        row->cells[i] = is_repeated ? above->cells[i] : evd_text_copy(reader->arena, text);
    }
    reader->mark |= evd_decimal_mark_shown(evd_syrf_cell(syrf, row, EVD_SYRF_AVERAGE)) |
                    evd_decimal_mark_shown(evd_syrf_cell(syrf, row, EVD_SYRF_ERROR));
    *EVD_SHEET_APPEND(reader, syrf->rows.items, syrf->rows.count) = row;
}

/* The rest of a damaged export may hold a study's control, or its reconciled extraction. */
static bool is_whole(struct evd_table *table, const struct evd_table_row *row) {
    if (row->too_many_cells)
        return evd_source_fail(table->source, EVD_ERROR_TOO_MANY_CELLS, (struct evd_table_place){.row = row->number},
                               0);
    return !table->widths.is_cut ||
           evd_source_failf(table->source, EVD_ERROR_UNREADABLE_FILE,
                            "The file ends in the middle of row %lld, so it is cut off. Export it from SyRF again.",
                            (long long)row->number);
}

void evd_syrf_load(struct evd_syrf *syrf) {
    struct evd_sheet_reader *reader = &syrf->reader;
    struct evd_table *table = open_table(reader->source);
    struct evd_table_row row;
    struct evd_table_refusal refusal; /* the source has it too */
    size_t text_bytes = 0;
    if (table == NULL) return;
    syrf->header = &table->header;
    reader->review.format = evd_text_from(table->header.format);
    reader->review.encoding = evd_text_from(table->header.encoding);
    find_columns(syrf);
    while (!reader->source->failed && evd_table_next(table, &row, &refusal) == EVD_TABLE_ROW)
        if (row.skipped == NULL && is_whole(table, &row) &&
            evd_sheet_has_room(reader, syrf->rows.count, EVD_IMPORTED_RESULTS, "rows") &&
            evd_sheet_has_room(reader, syrf->rows.count * table->header.count, EVD_SHEET_CELLS, "cells"))
            add_row(syrf, &row, &text_bytes);
    if (syrf->rows.count == 0)
        evd_source_failf(reader->source, EVD_ERROR_UNREADABLE_FILE,
                         "This export from SyRF has headings, but no results. Export a stage in which outcome data "
                         "were extracted.");
}

struct evd_syrf_groups evd_syrf_group(struct evd_syrf *syrf, struct evd_syrf_rows rows, const enum evd_syrf_field *by,
                                      size_t count) {
    enum { MOST_FIELDS = 4 };
    struct evd_sheet_reader *reader = &syrf->reader;
    struct evd_syrf_groups groups = {0};
    struct evd_sheet_names index = {evd_uuid_map_of(reader->arena, rows.count)};
    assert(count <= MOST_FIELDS);
    for (size_t i = 0; i < rows.count; i++) {
        struct evd_text key[MOST_FIELDS];
        for (size_t at = 0; at < count; at++)
            key[at] = by[at] == EVD_SYRF_TIME ? rows.items[i]->time : evd_syrf_cell(syrf, rows.items[i], by[at]);
        size_t *at = evd_sheet_position(reader, &index, key, count);
        if (*at == EVD_IMPORTED_NONE) {
            *at = groups.count;
            (void)EVD_SHEET_APPEND(reader, groups.items, groups.count);
        }
        assert(groups.items != NULL); /* the first row began a group */
        *EVD_SHEET_APPEND(reader, groups.items[*at].items, groups.items[*at].count) = rows.items[i];
    }
    return groups;
}

struct evd_text evd_syrf_label(const struct evd_syrf *syrf, const struct evd_syrf_row *row, enum evd_syrf_field field) {
    const struct evd_text text = evd_syrf_cell(syrf, row, field);
    return evd_sheet_cell_is_missing(text) && span_letters(text) > 0 ? text : evd_sheet_name(&syrf->reader, text);
}

struct evd_text evd_syrf_number(const struct evd_syrf *syrf, const struct evd_syrf_row *row,
                                enum evd_syrf_field field) {
    struct evd_text text = evd_syrf_cell(syrf, row, field);
    if (evd_syrf_is_coded_missing(syrf, row, syrf->columns[field])) return EVD_TEXT("");
    if (syrf->reader.mark == EVD_MARK_COMMA && evd_decimal_mark_in_doubt(text) == EVD_MARK_POINT)
        text = evd_decimal_mark_resolve(text, false, syrf->reader.arena);
    return evd_sheet_plain_number(&syrf->reader, text);
}

void evd_syrf_omit_row(struct evd_syrf *syrf, const struct evd_syrf_row *row, struct evd_text reason) {
    struct evd_imported_omission *omission = evd_sheet_add_omission(&syrf->reader);
    if (omission != NULL)
        *omission = (struct evd_imported_omission){
            .where = evd_text_print(syrf->reader.arena, "Row %lld", (long long)row->number),
            .reason = reason,
            .row = row->number};
}
