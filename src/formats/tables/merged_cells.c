/* A workbook stores the value of a merged range only in its top left cell, but shows it in all of them. */
#include "formats/tables/table_private.h"

#include <assert.h>

enum { MAX_RANGES = 500000, MAX_VALUE_BYTES = 60000, COLUMN_LETTERS = 3 };

struct position {
    int64_t row;
    size_t column; /* from 0 */
};

struct range {
    struct position first, last;
};

/* The latest range that starts in a column. */
struct open_range {
    struct position last;
    struct evd_table_cell cell;
    struct evd_buffer text;
};

struct evd_merged_cells {
    struct evd_buffer ranges;
    size_t next, copied_bytes;
    bool is_sorted;
    struct open_range columns[EVD_LIMIT_IMPORT_COLUMNS];
};

static void fail(struct evd_table *table, size_t limit, const char *what) {
    evd_source_failf(table->source, EVD_ERROR_TOO_MANY_BYTES,
                     "The sheet exceeds the limit of %zu %s. Unmerge its cells.", limit, what);
}

static bool parse_position(struct evd_text text, struct position *position) {
    size_t letters = 0, column = 0;
    for (; letters < COLUMN_LETTERS && is_upper(char_at(text, letters)); letters++)
        column = column * 26 + (size_t)(text.bytes[letters] - 'A' + 1);
    if (letters == 0) return false;
    position->column = column - 1;
    return evd_text_to_i64(tail(text, letters), &position->row);
}

void evd_merged_cells_add(struct evd_table *table, struct evd_text reference) {
    struct range range;
    size_t colon = find_any(reference, ":");
    if (!parse_position(head(reference, colon), &range.first) ||
        !parse_position(tail(reference, colon + 1), &range.last))
        return;
    if (table->merged == NULL) {
        table->merged = EVD_NEW(table->source->arena, struct evd_merged_cells);
        evd_buffer_init(&table->merged->ranges, table->source->arena, 0);
    }
    assert(!table->merged->is_sorted);
    if (table->merged->ranges.size_bytes / sizeof range == MAX_RANGES)
        fail(table, MAX_RANGES, "merged ranges");
    else
        evd_buffer_add(&table->merged->ranges, &range, sizeof range);
}

static int by_first_row(const void *left, const void *right) {
    const struct range *a = left, *b = right;
    return (a->first.row > b->first.row) - (a->first.row < b->first.row);
}

/* Ranges that start in the header or in a skipped row are never opened. */
static void open_ranges(struct evd_table *table) {
    struct evd_merged_cells *merged = table->merged;
    void *bytes = merged->ranges.bytes;
    struct range *ranges = bytes;
    size_t count = merged->ranges.size_bytes / sizeof *ranges;
    if (!merged->is_sorted) qsort(ranges, count, sizeof *ranges, by_first_row);
    merged->is_sorted = true;
    for (; merged->next < count && ranges[merged->next].first.row <= table->row; merged->next++) {
        const struct range *range = &ranges[merged->next];
        if (range->first.row < table->row || range->first.column >= table->header.count) continue;
        struct open_range *open = &merged->columns[range->first.column];
        const struct evd_table_cell *cell = &table->cells[range->first.column];
        if (cell->text.size_bytes > MAX_VALUE_BYTES) fail(table, MAX_VALUE_BYTES, "bytes in a merged cell");
        if (cell->text.size_bytes == 0 || open->last.row >= table->row || table->source->failed) continue;
        if (open->text.bytes == NULL) evd_buffer_init(&open->text, table->source->arena, cell->text.size_bytes);
        open->text.size_bytes = 0;
        evd_buffer_add_text(&open->text, cell->text);
        open->last = range->last;
        open->cell = *cell;
        open->cell.text = evd_buffer_text(&open->text);
    }
}

void evd_merged_cells_fill(struct evd_table *table) {
    assert(table->count >= table->header.count);
    open_ranges(table);
    for (size_t at = 0; at < table->header.count; at++) {
        const struct open_range *open = &table->merged->columns[at];
        if (open->last.row < table->row) continue;
        bool is_banner = at == 0 && table->filled == 1;
        table->cells[at] = open->cell;
        table->merged->copied_bytes += open->cell.text.size_bytes;
        while (!is_banner && at < open->last.column && at + 1 < table->header.count)
            table->cells[++at] = (struct evd_table_cell){.text = EVD_TEXT(""), .display = EVD_DISPLAY_MERGED};
    }
    if (table->merged->copied_bytes > EVD_LIMIT_IMPORT_BODY_BYTES)
        fail(table, EVD_LIMIT_IMPORT_BODY_BYTES, "bytes in merged cells");
}
