/*
 * CSV and TSV by libcsv, a line at a time: a row is taken when its line has been given to the parser and the parser
 * says that the row ended.
 *
 * libcsv allocates for one thing only, the cell it is reading. That buffer is given to it once, from the arena, as
 * large as a cell may be, and it is told that there is no more: so nothing has to be released when an arena ends the
 * attempt, and a cell that does not end stops the parser instead of filling the memory.
 *
 * Where tabs separate columns, some programs quote cells and some write them as they are, quotation marks and all:
 * there a mark that begins a cell opens a quotation only when another one ends that cell.
 */
#include "evidenced/base/arena.h"
#include "formats/private.h"

#include <assert.h>

enum {
    PIECE_BYTES = 64 * 1024, /* given to the parser at once: it cannot be stopped within */
    BESIDES_CELL_BYTES = 3,  /* a closing quotation mark, the terminator, and room to look at the byte behind */
    /* libcsv's states, which its header does not name: */
    CELL_NOT_BEGUN = 1,  /* and below: a row not begun */
    MIGHT_HAVE_ENDED = 3 /* behind a quotation mark in a quoted cell */
};

static const unsigned char no_quote = 0xFF; /* in no text */

static void *no_more(void *cell, size_t size_bytes) {
    (void)cell;
    (void)size_bytes;
    return NULL;
}

static void take_memory(struct evd_references *references) {
    struct evd_table *table = &references->table;
    size_t most = references->options.limits.cell_bytes;
    size_t left = references->lines.content.size_bytes - references->begin;
    table->cell_bytes = (left < most ? left : most) + BESIDES_CELL_BYTES;
    table->cell = evd_arena_alloc(references->arena, table->cell_bytes);
    table->columns.items = EVD_NEW_ARRAY(references->arena, struct evd_column, references->options.limits.columns);
}

void evd_table_init(struct evd_references *references, char delimiter) {
    struct evd_table *table = &references->table;
    if (table->cell == NULL) take_memory(references);
    *table = (struct evd_table){.delimiter = delimiter,
                                .cell = table->cell,
                                .cell_bytes = table->cell_bytes,
                                .columns = {.items = table->columns.items}};
    memset(table->columns.items, 0, references->options.limits.columns * sizeof *table->columns.items);
    unsigned char strict = delimiter == '\t' ? 0 : CSV_STRICT;
    (void)csv_init(&table->parser, strict | CSV_STRICT_FINI | CSV_APPEND_NULL | CSV_REPALL_NL);
    csv_set_delim(&table->parser, (unsigned char)delimiter);
    csv_set_realloc_func(&table->parser, no_more);
    table->parser.entry_buf = table->cell;
    table->parser.entry_size = table->cell_bytes;
    evd_lines_init(&references->lines, references->lines.content, references->begin);
}

/* The cell that is being read, or was just read: of the row after the last that ended. */
static struct evd_table_place place_of(const struct evd_table *table, size_t column) {
    struct evd_table_place place = {.row = table->row + 1, .column = column + 1};
    if (!table->in_header && column < table->columns.count) place.name = table->columns.items[column].name;
    return place;
}

static void keep(struct evd_references *references, struct evd_given *given, struct evd_text cell, size_t most_bytes,
                 size_t column) {
    given->name = references->table.columns.items[column].name;
    given->column = column + 1;
    given->too_long = cell.size_bytes > most_bytes;
    if (!given->too_long) given->text = evd_text_copy(references->rows, cell);
}

static void keep_cell(struct evd_references *references, struct evd_text cell, size_t column) {
    const struct evd_column *as = &references->table.columns.items[column];
    struct evd_given_row *given = &references->given;
    if (as->has_field && (!as->guessed || evd_reference_guess(as->field, cell, references->rows)))
        keep(references, &given->fields[as->field], cell, evd_reference_field_bytes(as->field), column);
    if (as->is_custom_id)
        keep(references, &given->fields[EVD_REFERENCE_CUSTOM_ID], cell,
             evd_reference_field_bytes(EVD_REFERENCE_CUSTOM_ID), column);
    if (as->label != 0) keep(references, &given->labels[as->label - 1], cell, EVD_LIMIT_NAME_BYTES, column);
}

static void refuse_large(struct evd_references *references, size_t column) {
    evd_references_refuse(references, EVD_ERROR_CELL_TOO_LARGE, place_of(&references->table, column),
                          references->options.limits.cell_bytes);
}

static void on_cell(void *bytes, size_t size_bytes, void *context) {
    struct evd_references *references = context;
    struct evd_table *table = &references->table;
    struct evd_text cell = {bytes, size_bytes};
    size_t column = table->cells++;
    if (size_bytes == 0 || references->is_refused) return;
    if (size_bytes > references->options.limits.cell_bytes) refuse_large(references, column);
    if (!evd_references_is_text(references, cell, place_of(table, column))) return;
    cell = evd_text_trim(cell);
    if (cell.size_bytes == 0) return;
    table->has_text = true;
    table->filled = column + 1;
    if (!table->in_header) {
        if (column < table->columns.count) keep_cell(references, cell, column);
    } else if (column < references->options.limits.columns) {
        table->columns.items[column].name = evd_text_copy(references->arena, evd_table_cut(cell, EVD_LIMIT_NAME_BYTES));
    }
}

/* Also called for the LF of a CR LF, whose CR has ended the row: both are given to the parser together. */
static void on_row(int ended_by, void *context) {
    struct evd_table *table = &((struct evd_references *)context)->table;
    (void)ended_by;
    if (table->row_ended) return;
    table->row_ended = true;
    table->row++;
}

/* Is the quoted cell that is being read never closed? Its end is a run of an odd number of quotation marks. */
static bool is_never_closed(const struct evd_references *references, size_t from) {
    struct evd_text content = references->lines.content;
    bool is_odd = references->table.parser.pstate == MIGHT_HAVE_ENDED;
    for (size_t at = from; at < content.size_bytes; at++) {
        if (content.bytes[at] == '"')
            is_odd = !is_odd;
        else if (is_odd)
            return false;
    }
    return !is_odd;
}

/* The parser stopped before the byte at `at`. */
static void refuse_syntax(struct evd_references *references, size_t at) {
    struct evd_table *table = &references->table;
    struct evd_table_place place = place_of(table, table->cells);
    if (csv_error(&table->parser) == CSV_EPARSE)
        evd_references_refuse(references, EVD_ERROR_STRAY_QUOTE, place, 0);
    else if (table->parser.quoted && is_never_closed(references, at))
        evd_references_refuse(references, EVD_ERROR_UNTERMINATED_QUOTE, place, 0);
    else
        refuse_large(references, table->cells);
}

/* The last row may lack its end; the last cell must not. */
static void finish(struct evd_references *references) {
    struct evd_table *table = &references->table;
    if (table->at_end) return;
    table->at_end = true;
    if (csv_fini(&table->parser, on_cell, on_row, references) != 0)
        evd_references_refuse(references, EVD_ERROR_UNTERMINATED_QUOTE, place_of(table, table->cells), 0);
}

static size_t parse(struct evd_references *references, struct evd_text piece) {
    return csv_parse(&references->table.parser, piece.bytes, piece.size_bytes, on_cell, on_row, references);
}

/* The quotation mark there begins a cell. Does another one end it? Marks within are doubled, so it is the next odd run;
 * what is looked through here holds no other mark that would be looked from again. */
static bool is_quotation(struct evd_text content, size_t at) {
    const char *end = content.bytes + content.size_bytes, *mark = content.bytes + at + 1;
    for (size_t run = 0; run % 2 == 0; mark += run) {
        mark = memchr(mark, '"', (size_t)(end - mark));
        if (mark == NULL) return false;
        for (run = 0; mark + run < end && mark[run] == '"';)
            run++;
    }
    while (mark < end && *mark == ' ')
        mark++;
    return mark == end || *mark == '\t' || *mark == '\r' || *mark == '\n';
}

/* A mark that is part of the text: given to the parser as any other character. */
static size_t parse_mark(struct evd_references *references, struct evd_text mark) {
    csv_set_quote(&references->table.parser, no_quote);
    size_t taken = parse(references, mark);
    csv_set_quote(&references->table.parser, CSV_QUOTE);
    return taken;
}

static size_t through_tab(struct evd_text rest) {
    const char *tab = memchr(rest.bytes, '\t', rest.size_bytes);
    return tab == NULL ? rest.size_bytes : (size_t)(tab - rest.bytes) + 1;
}

/* A cell at a time. The piece lies in the content, up to where its lines were taken. */
static size_t parse_tabs(struct evd_references *references, struct evd_text piece) {
    struct evd_text content = references->lines.content;
    size_t done = 0, taken = 0, wanted = 0;
    for (; done < piece.size_bytes && taken == wanted; done += taken) {
        struct evd_text rest = {piece.bytes + done, piece.size_bytes - done};
        bool begins = references->table.parser.pstate <= CELL_NOT_BEGUN;
        bool is_text = begins && rest.bytes[0] == '"' && !is_quotation(content, (size_t)(rest.bytes - content.bytes));
        if (is_text || (begins && rest.bytes[0] == ' ')) /* a mark may follow */
            rest.size_bytes = 1;
        else
            rest.size_bytes = through_tab(rest);
        wanted = rest.size_bytes;
        taken = is_text ? parse_mark(references, rest) : parse(references, rest);
    }
    return done;
}

/* Read until a row has ended: false at the end and when the file is refused. */
bool evd_table_take_row(struct evd_references *references) {
    struct evd_table *table = &references->table;
    struct evd_text piece;
    table->row_ended = table->has_text = false;
    table->cells = table->filled = 0;
    while (!table->row_ended && !references->is_refused && !table->at_end) {
        if (!evd_lines_take(&references->lines, PIECE_BYTES, &piece)) {
            finish(references);
            break;
        }
        size_t taken = table->delimiter == '\t' ? parse_tabs(references, piece) : parse(references, piece);
        if (taken != piece.size_bytes) refuse_syntax(references, references->lines.at - piece.size_bytes + taken);
    }
    return table->row_ended && !references->is_refused;
}

/* The next row with text, those without it noted. */
static bool take_text(struct evd_references *references) {
    struct evd_table *table = &references->table;
    for (;;) {
        evd_references_begin_row(references);
        if (!evd_table_take_row(references)) return false;
        if (table->has_text) return true;
        if (table->first_empty == 0) table->first_empty = table->row;
    }
}

static void tell_empty(struct evd_references *references, struct evd_reference_row *ret_row) {
    struct evd_table *table = &references->table;
    *ret_row = (struct evd_reference_row){
        .result = EVD_REFERENCE_EMPTY, .number = table->first_empty, .last_number = table->row - 1};
    table->first_empty = 0;
    table->is_held = true;
}

enum evd_references_next evd_table_next(struct evd_references *references, struct evd_reference_row *ret_row) {
    struct evd_table *table = &references->table;
    if (!table->is_held && !take_text(references))
        return references->is_refused ? EVD_REFERENCES_REFUSED : EVD_REFERENCES_END;
    if (table->first_empty != 0) {
        tell_empty(references, ret_row);
        return EVD_REFERENCES_ROW;
    }
    table->is_held = false;
    if (!evd_references_count_row(references, table->row)) return EVD_REFERENCES_REFUSED;
    /* A comma too many moves what stands behind it; a tab at the end of each row is how some programs write. */
    size_t cells = table->delimiter == '\t' ? table->filled : table->cells;
    references->given.too_many_cells = cells > table->columns.count;
    *ret_row =
        (struct evd_reference_row){.number = table->row, .last_number = table->row, .labels = references->labels};
    evd_given_judge(&references->given, &references->options, false, references->rows, ret_row);
    return EVD_REFERENCES_ROW;
}
