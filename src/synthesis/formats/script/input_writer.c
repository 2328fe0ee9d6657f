#include "synthesis/formats/script/input_writer.h"

#include "evidenced/base/printable.h"
#include "evidenced/formats/tables/csv_read.h"
#include "evidenced/records/list.h"
#include "evidenced/synthesis/domain/scripts/outdated.h"

#include <assert.h>
#include <utf8proc.h>

enum { MOST_NAME_BYTES = 60, MOST_ROWS_BYTES = 12 * EVD_MIB, NEEDED_COLUMNS = 2 };

static size_t *uses_of(struct evd_input_writer *writer, struct evd_text name) {
    return EVD_UUID_MAP_ENSURE(&writer->names, evd_uuid_derive("inputColumn", &name, 1), size_t);
}

static struct evd_input_writer *without_columns(struct evd_arena *arena) {
    struct evd_input_writer *writer = EVD_NEW(arena, struct evd_input_writer);
    *writer = (struct evd_input_writer){.arena = arena, .rows = evd_buffer_of(arena, 8 * EVD_KIB)};
    evd_csv_writer_init(&writer->csv, &writer->rows, true);
    writer->csv.is_reversible = true;
    return writer;
}

struct evd_input_writer *evd_input_writer_new(struct evd_arena *arena) {
    struct evd_input_writer *writer = without_columns(arena);
    writer->names = evd_uuid_map_of(arena, 256);
    *uses_of(writer, EVD_TEXT(EVD_ALL_COLUMNS)) = 1;
    evd_input_add_column(writer, EVD_TEXT("study_id"));
    evd_input_add_column(writer, EVD_TEXT("study"));
    evd_input_add_column(writer, EVD_TEXT("year"));
    return writer;
}

static bool is_digit(int32_t code) {
    return code >= '0' && code <= '9';
}

static bool is_letter(int32_t code) {
    const utf8proc_category_t category = code < 0 ? UTF8PROC_CATEGORY_CN : utf8proc_category(code);
    return category >= UTF8PROC_CATEGORY_LU && category <= UTF8PROC_CATEGORY_MC;
}

/* R and Python take it without quotation marks. */
static struct evd_text name_of(struct evd_text label, struct evd_arena *arena) {
    struct evd_buffer name = evd_buffer_of(arena, MOST_NAME_BYTES);
    bool follows_sign = false;
    for (size_t at = 0; at < label.size_bytes && name.size_bytes < MOST_NAME_BYTES;) {
        const struct evd_character character = evd_character_at(label, at);
        const bool is_kept = is_letter(character.code) || is_digit(character.code);
        if (name.size_bytes == 0 && is_digit(character.code))
            evd_buffer_add_byte(&name, 'X');
        else if (is_kept && follows_sign && name.size_bytes > 0)
            evd_buffer_add_byte(&name, '_');
        if (is_kept) evd_buffer_add(&name, label.bytes + at, character.size_bytes);
        follows_sign = !is_kept;
        at += character.size_bytes;
    }
    return name.size_bytes == 0 ? EVD_TEXT("X") : evd_buffer_text(&name);
}

void evd_input_add_column(struct evd_input_writer *writer, struct evd_text label) {
    assert(writer->row_count == 0);
    const struct evd_text wanted = name_of(label, writer->arena);
    size_t *number = uses_of(writer, wanted);
    struct evd_text name = wanted;
    while (*uses_of(writer, name) > 0)
        name = evd_text_print(writer->arena, EVD_TEXT_FMT "_%zu", EVD_TEXT_ARG(wanted), ++*number);
    *uses_of(writer, name) = 1;
    const bool is_needed = writer->column_count < NEEDED_COLUMNS;
    *EVD_ARRAY_APPEND(writer->arena, writer->columns, writer->column_count) =
        (struct evd_input_column){name, is_needed};
}

void evd_input_begin_row(struct evd_input_writer *writer, evd_uuid study, struct evd_text label, int64_t year,
                         struct evd_arena *scratch) {
    evd_input_add_cell(writer, evd_uuid_text(study, scratch), true, scratch);
    evd_input_add_cell(writer, label, false, scratch);
    evd_input_add_cell(writer, year == 0 ? EVD_TEXT("") : evd_text_print(scratch, "%lld", (long long)year), true,
                       scratch);
}

/* R changes the line breaks of a cell that it reads, so the copy would differ. */
void evd_input_add_cell(struct evd_input_writer *writer, struct evd_text cell, bool is_safe,
                        struct evd_arena *scratch) {
    writer->is_too_large |= writer->rows.size_bytes + cell.size_bytes > MOST_ROWS_BYTES;
    if (writer->is_too_large) return;
    assert(writer->csv.cells < writer->column_count);
    const struct evd_text line = evd_text_trim(evd_printable_line(cell, scratch));
    writer->columns[writer->csv.cells].is_used |= line.size_bytes > 0;
    writer->csv.as_shown = !is_safe;
    evd_csv_write_cell(&writer->csv, line);
}

void evd_input_end_row(struct evd_input_writer *writer) {
    if (writer->is_too_large) return;
    assert(writer->csv.cells == writer->column_count);
    evd_csv_write_end(&writer->csv);
    writer->row_count++;
}

struct evd_input_writer *evd_input_writer_like(const struct evd_input_writer *writer) {
    struct evd_input_writer *empty = without_columns(writer->arena);
    empty->columns = EVD_NEW_ARRAY(writer->arena, struct evd_input_column, writer->column_count);
    empty->column_count = writer->column_count;
    return empty;
}

struct evd_input_rows {
    struct evd_text csv;
    size_t count, column_count;
    bool is_too_large;
    bool uses_column[];
};

const struct evd_input_rows *evd_input_rows_of(const struct evd_input_writer *writer, struct evd_arena *arena) {
    struct evd_input_rows *rows = evd_arena_alloc(arena, sizeof *rows + writer->column_count * sizeof(bool));
    rows->count = writer->row_count;
    rows->column_count = writer->column_count;
    rows->is_too_large = writer->is_too_large;
    if (!writer->is_too_large) rows->csv = evd_text_copy(arena, evd_buffer_text(&writer->rows));
    for (size_t i = 0; i < writer->column_count; i++)
        rows->uses_column[i] = writer->columns[i].is_used;
    return rows;
}

void evd_input_add_rows(struct evd_input_writer *writer, const struct evd_input_rows *rows) {
    assert(rows->column_count == writer->column_count);
    writer->is_too_large |= rows->is_too_large || writer->rows.size_bytes + rows->csv.size_bytes > MOST_ROWS_BYTES;
    if (writer->is_too_large) return;
    evd_buffer_add_text(&writer->rows, rows->csv);
    writer->row_count += rows->count;
    for (size_t i = 0; i < writer->column_count; i++)
        writer->columns[i].is_used |= rows->uses_column[i];
}

struct evd_input_table evd_input_writer_table(const struct evd_input_writer *writer, struct evd_arena *arena) {
    struct evd_cell_table table = {.row_count = writer->row_count};
    for (size_t i = 0; i < writer->column_count; i++)
        if (writer->columns[i].is_used) *EVD_LIST_APPEND(arena, table.columns) = writer->columns[i].name;
    if (writer->is_too_large || table.row_count * (table.columns.count + 1) > EVD_LIMIT_INPUT_CELLS)
        return (struct evd_input_table){.problem = EVD_INPUT_IS_TOO_LARGE};
    struct evd_text rest = evd_buffer_text(&writer->rows);
    struct evd_buffer cell = evd_buffer_of(arena, 256);
    char *storage = evd_arena_alloc(arena, rest.size_bytes + 1);
    struct evd_text *next = table.cells = EVD_NEW_ARRAY(arena, struct evd_text, table.row_count * table.columns.count);
    for (size_t i = 0; i < table.row_count * writer->column_count; i++) {
        (void)evd_csv_read_cell(&rest, &cell);
        if (!writer->columns[i % writer->column_count].is_used) continue;
        *next++ = (struct evd_text){memcpy(storage, cell.bytes, cell.size_bytes), cell.size_bytes};
        storage += cell.size_bytes;
    }
    return (struct evd_input_table){.table = table};
}

static void write_row(struct evd_csv_writer *writer, const struct evd_text *cells, size_t count, struct evd_text last) {
    for (size_t i = 0; i < count; i++)
        evd_csv_write_cell(writer, cells[i]);
    evd_csv_write_cell(writer, last);
    evd_csv_write_end(writer);
}

struct evd_text evd_input_csv(const struct evd_cell_table *table, struct evd_arena *arena) {
    struct evd_buffer out = evd_buffer_of(arena, 8 * EVD_KIB);
    struct evd_csv_writer writer;
    evd_csv_writer_init(&writer, &out, false);
    write_row(&writer, table->columns.items, table->columns.count, EVD_TEXT(EVD_ALL_COLUMNS));
    for (size_t row = 0; row < table->row_count; row++)
        write_row(&writer, &table->cells[row * table->columns.count], table->columns.count, EVD_TEXT(""));
    return evd_buffer_text(&out);
}
