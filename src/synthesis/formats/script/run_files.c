#include "evidenced/synthesis/formats/script/run_files.h"

#include "evidenced/base/array.h"
#include "evidenced/base/printable.h"
#include "evidenced/formats/tables/csv_read.h"
#include "evidenced/records/list.h"
#include "evidenced/synthesis/formats/figures/picture.h"

#include <assert.h>
#include <math.h>
#include <stdlib.h>

enum { MOST_COLUMNS = 2000, MOST_TABLE_CELL_BYTES = 2000, MOST_QUOTED_BYTES = 80, MOST_NUMBER_BYTES = 400 };

#define PRINT(arena, ...) evd_text_print((arena), __VA_ARGS__).bytes
#define QUOTED            "“" EVD_TEXT_FMT "”"
#define QUOTED_ARG(text)  EVD_TEXT_ARG(evd_text_cut((text), MOST_QUOTED_BYTES))

static struct evd_run_content refused(size_t line, const char *fault) {
    return (struct evd_run_content){.fault = fault, .line = line};
}

/* Text. */

static struct evd_run_content read_text(struct evd_text bytes) {
    size_t line = 1;
    for (size_t at = 0; at < bytes.size_bytes;) {
        const struct evd_character character = evd_character_at(bytes, at);
        if (character.code <= 0) return refused(line, "This is not UTF-8 text. Save the file as UTF-8.");
        line += character.code == '\n';
        at += character.size_bytes;
    }
    return (struct evd_run_content){0};
}

/* CSV. */

struct reader {
    struct evd_text rest;
    size_t line;
    struct evd_buffer cell;
    struct evd_csv_limits limits;
    struct evd_arena *arena;
};

static size_t count_of(char byte, struct evd_text text) {
    size_t count = 0;
    for (size_t i = 0; i < text.size_bytes; i++)
        count += text.bytes[i] == byte;
    return count;
}

/* False at the end of the file. */
static bool skip_empty_lines(struct reader *reader) {
    for (; reader->rest.size_bytes > 0 && (*reader->rest.bytes == '\r' || *reader->rest.bytes == '\n');
         reader->rest = (struct evd_text){reader->rest.bytes + 1, reader->rest.size_bytes - 1})
        reader->line += *reader->rest.bytes == '\n';
    return reader->rest.size_bytes > 0;
}

/* Most cells stand in the file as they are, and need no memory. */
static struct evd_text kept_cell(const struct reader *reader, struct evd_text written) {
    const struct evd_text cell = evd_buffer_text(&reader->cell);
    const size_t skipped = evd_text_starts_with(written, EVD_TEXT("\""));
    const struct evd_text inner = {written.bytes + skipped, written.size_bytes - skipped};
    if (cell.size_bytes == 0) return EVD_TEXT("");
    return evd_text_starts_with(inner, cell) ? ((struct evd_text){inner.bytes, cell.size_bytes})
                                             : evd_text_copy(reader->arena, cell);
}

/* `cells` is NULL to only count them. Returns the fault, or NULL. */
static const char *read_row(struct reader *reader, struct evd_text *cells, size_t *ret_count) {
    size_t count = 0;
    for (bool has_more = true; has_more; count++) {
        const struct evd_text start = reader->rest;
        has_more = evd_csv_read_cell(&reader->rest, &reader->cell);
        const struct evd_text written = {start.bytes, start.size_bytes - reader->rest.size_bytes};
        if (evd_text_starts_with(written, EVD_TEXT("\"")) && count_of('"', written) % 2 != 0)
            return "A quotation mark is not closed.";
        if (reader->cell.size_bytes > reader->limits.cell_bytes)
            return PRINT(reader->arena, "A cell has at most %zu bytes.", reader->limits.cell_bytes);
        reader->line += count_of('\n', written);
        if (cells != NULL) cells[count] = kept_cell(reader, written);
    }
    *ret_count = count;
    return NULL;
}

static const char *size_fault(const struct reader *reader, size_t row_count, size_t width) {
    const struct evd_csv_limits limits = reader->limits;
    if (width > limits.columns) return PRINT(reader->arena, "This file may have at most %zu columns.", limits.columns);
    if (row_count > limits.rows)
        return PRINT(reader->arena, "This file may have at most %zu rows below its headings.", limits.rows);
    return row_count * width <= limits.cells
               ? NULL
               : PRINT(reader->arena, "This file may have at most %zu cells.", limits.cells);
}

/* Is the file delimited by semicolons or tabs? It would otherwise pass as a CSV table of one column. */
static bool has_other_delimiter(struct evd_text heading) {
    return count_of(';', heading) + count_of('\t', heading) > 0;
}

/* Checks the whole file before anything is allocated for it, and gives the table's size. */
static struct evd_run_content measure(struct reader reader) {
    struct evd_run_content content = {0};
    struct evd_cell_table *table = &content.table;
    if (!skip_empty_lines(&reader)) return refused(0, "It has no headings.");
    do {
        const size_t line = reader.line;
        const bool is_first = table->columns.count == 0;
        size_t count = 0;
        const char *fault = read_row(&reader, NULL, &count);
        if (fault != NULL) return refused(line, fault);
        if (is_first && count == 1 && has_other_delimiter(evd_buffer_text(&reader.cell)))
            return refused(line, "Separate the cells with commas, and not with semicolons or tabs.");
        if (is_first) table->columns.count = count;
        if (count != table->columns.count)
            return refused(line, PRINT(reader.arena, "This row has %zu cell%s, but the headings have %zu.", count,
                                       count == 1 ? "" : "s", table->columns.count));
        table->row_count += !is_first;
        fault = size_fault(&reader, table->row_count, count);
        if (fault != NULL) return refused(line, fault);
    } while (skip_empty_lines(&reader));
    return content;
}

struct evd_run_content evd_run_csv_read(struct evd_text bytes, struct evd_csv_limits limits, struct evd_arena *arena) {
    const struct evd_text mark = EVD_TEXT("\xEF\xBB\xBF");
    struct reader reader = {
        .rest = bytes, .line = 1, .cell = evd_buffer_of(arena, 256), .limits = limits, .arena = arena};
    if (evd_text_starts_with(bytes, mark))
        reader.rest = (struct evd_text){bytes.bytes + mark.size_bytes, bytes.size_bytes - mark.size_bytes};
    struct evd_run_content content = read_text(bytes);
    if (content.fault == NULL) content = measure(reader);
    if (content.fault != NULL) return content;
    struct evd_cell_table *table = &content.table;
    size_t *lines = EVD_NEW_ARRAY(arena, size_t, table->row_count + 1), count = 0;
    table->columns.items = EVD_NEW_ARRAY(arena, struct evd_text, (table->row_count + 1) * table->columns.count);
    for (size_t row = 0; skip_empty_lines(&reader); row++) {
        lines[row] = reader.line;
        const char *fault = read_row(&reader, &table->columns.items[row * table->columns.count], &count);
        assert(fault == NULL && count == table->columns.count);
    }
    table->cells = table->columns.items + table->columns.count;
    table->lines = lines + 1;
    return content;
}

/* Returns the fault of a table whose columns are found by name, or NULL. `needed` ends with NULL. */
static const char *columns_fault(const struct evd_cell_table *table, const char *const *needed,
                                 struct evd_arena *arena) {
    for (; *needed != NULL; needed++)
        if (evd_cell_table_column(table, evd_text_from(*needed)) == EVD_NO_COLUMN)
            return PRINT(arena, "The column “%s” is missing.", *needed);
    for (size_t i = 0; i < table->columns.count; i++)
        if (table->columns.items[i].size_bytes > 0 && evd_cell_table_column(table, table->columns.items[i]) != i)
            return PRINT(arena, "Two columns are called " QUOTED ".", QUOTED_ARG(table->columns.items[i]));
    return NULL;
}

/* A copy of an input. */

static struct evd_run_content read_copy(struct evd_text bytes, struct evd_arena *arena) {
    const struct evd_csv_limits limits = {
        .rows = EVD_LIMIT_INPUT_CELLS, .columns = MOST_COLUMNS, .cells = EVD_LIMIT_INPUT_CELLS, .cell_bytes = SIZE_MAX};
    const struct evd_run_content content = evd_run_csv_read(bytes, limits, arena);
    const struct evd_cell_table *table = &content.table;
    if (content.fault != NULL) return content;
    const char *fault = columns_fault(table, (const char *const[]){"study_id", "study", NULL}, arena);
    if (fault != NULL) return refused(1, fault);
    if (evd_cell_table_column(table, EVD_TEXT("")) != EVD_NO_COLUMN)
        return refused(1, "A column has no name. Write the copy without row names.");
    for (size_t row = 0, column = evd_cell_table_column(table, EVD_TEXT("study_id")); row < table->row_count; row++) {
        evd_uuid id;
        if (!evd_uuid_parse(evd_cell_table_at(table, row, column), &id))
            return refused(table->lines[row], "The study_id is not as it was downloaded.");
    }
    return content;
}

/* values.csv */

static struct evd_text words_at(const struct evd_cell_table *table, size_t row, const char *column,
                                struct evd_arena *arena) {
    const struct evd_text cell = evd_cell_table_at(table, row, evd_cell_table_column(table, evd_text_from(column)));
    return evd_text_trim(evd_printable_line(cell, arena));
}

/* R writes NA for what is missing. */
static struct evd_text optional_at(const struct evd_cell_table *table, size_t row, const char *column,
                                   struct evd_arena *arena) {
    const struct evd_text words = words_at(table, row, column, arena);
    return evd_text_equal(words, EVD_TEXT("NA")) ? EVD_TEXT("") : words;
}

/* An empty text gives NaN. */
static bool parse_finite(struct evd_text text, struct evd_arena *arena, double *ret_number) {
    if (text.size_bytes > MOST_NUMBER_BYTES) return false;
    const char *digits = evd_text_copy(arena, text).bytes;
    char *end = NULL;
    const double number = strtod(digits, &end);
    if (strspn(digits, "0123456789+-.eE") != text.size_bytes || *end != '\0' || !isfinite(number)) return false;
    *ret_number = text.size_bytes == 0 ? NAN : number;
    return true;
}

/* Returns the fault, or NULL. */
static const char *read_line(const struct evd_cell_table *table, size_t row, struct evd_arena *arena,
                             struct evd_value_line *line) {
    const struct {
        const char *column;
        double *number;
    } numbers[] = {{"estimate", &line->estimate}, {"conf.low", &line->lower},  {"conf.high", &line->upper},
                   {"p.value", &line->p},         {"studies", &line->studies}, {"participants", &line->participants},
                   {"digits", &line->digits}};
    line->term = words_at(table, row, "term", arena);
    line->measure = optional_at(table, row, "measure", arena);
    line->interval = optional_at(table, row, "interval", arena);
    for (size_t i = 0; i < EVD_COUNT_OF(numbers); i++) {
        const struct evd_text cell = optional_at(table, row, numbers[i].column, arena);
        if (!parse_finite(cell, arena, numbers[i].number))
            return PRINT(arena, "Its %s is " QUOTED ", which is not a finite number.", numbers[i].column,
                         QUOTED_ARG(cell));
    }
    return evd_value_line_fault(line);
}

static struct evd_run_content read_values(struct evd_text bytes, struct evd_arena *arena, struct evd_arena *scratch) {
    const struct evd_csv_limits limits = {
        .rows = EVD_LIMIT_RUN_VALUES, .columns = MOST_COLUMNS, .cells = EVD_LIMIT_INPUT_CELLS, .cell_bytes = SIZE_MAX};
    struct evd_run_content content = evd_run_csv_read(bytes, limits, scratch);
    const struct evd_cell_table *table = &content.table;
    if (content.fault != NULL) return content;
    const char *fault = columns_fault(table, (const char *const[]){"term", "estimate", NULL}, scratch);
    if (fault != NULL) return refused(1, fault);
    content.values.items = EVD_NEW_ARRAY(arena, struct evd_run_value, table->row_count);
    for (size_t row = 0; row < table->row_count; row++) {
        struct evd_value_line line = {0};
        fault = read_line(table, row, scratch, &line);
        if (fault != NULL) return refused(table->lines[row], fault);
        const struct evd_run_value *same = EVD_LIST_FIND(content.values, term, line.term);
        if (same != NULL)
            return refused(table->lines[row], PRINT(scratch, "The term " QUOTED " is also on line %zu.",
                                                    QUOTED_ARG(line.term), table->lines[same - content.values.items]));
        content.values.items[content.values.count++] = evd_run_value_of(&line, arena);
    }
    return content;
}

/* Any file. */

static struct evd_run_content read_figure(struct evd_text bytes, struct evd_arena *arena) {
    const struct evd_picture picture = evd_picture_of(bytes);
    if (picture.fault == EVD_PICTURE_SOUND) return (struct evd_run_content){0};
    const struct evd_text fault = evd_picture_fault_sentence(&picture, arena);
    return refused(0, PRINT(arena, EVD_TEXT_FMT " %s", EVD_TEXT_ARG(fault), evd_picture_fault_advice(picture.fault)));
}

struct evd_run_content evd_run_file_read(enum evd_run_part part, struct evd_text bytes, struct evd_arena *arena,
                                         struct evd_arena *scratch) {
    const struct evd_csv_limits table_limits = {.rows = EVD_LIMIT_RUN_TABLE_ROWS,
                                                .columns = EVD_LIMIT_RUN_TABLE_COLUMNS,
                                                .cells = SIZE_MAX,
                                                .cell_bytes = MOST_TABLE_CELL_BYTES};
    if (bytes.size_bytes == 0) return refused(0, "The file is empty.");
    switch (part) {
    case EVD_RUN_COPY: return read_copy(bytes, scratch);
    case EVD_RUN_VALUES: return read_values(bytes, arena, scratch);
    case EVD_RUN_TABLE: return evd_run_csv_read(bytes, table_limits, scratch);
    case EVD_RUN_FIGURE: return read_figure(bytes, scratch);
    case EVD_RUN_SCRIPT: return read_text(bytes);
    case EVD_RUN_UNKNOWN: break;
    }
    return refused(0, evd_run_path_rule);
}
