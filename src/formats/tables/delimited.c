/*
 * Rows of CSV and TSV: RFC 4180, plus the quoting errors that databases' exports contain.
 *
 * Whether a quote opens a cell depends on what follows it and on the header's width. A CSV library's single-pass state
 * machine cannot decide that: it either refuses such files or merges their rows.
 */
#include "formats/tables/table_private.h"

struct row_parser {
    struct evd_table *table;
    struct evd_text row, rest; /* from the start of the row; from the current position */
    char ends[4];              /* the delimiter, LF and CR */
    bool is_repaired;
};

/* Position of the first quote that is not doubled, or the size. */
static size_t closing_quote(struct evd_text body) {
    size_t at = find_any(body, "\"");
    while (char_at(body, at + 1) == '"')
        at += 2 + find_any(tail(body, at + 2), "\"");
    return at;
}

static bool closes_cell(const struct row_parser *parser, struct evd_text body, size_t quote) {
    struct evd_text after = tail(body, quote + 1);
    after = tail(after, span(after, " "));
    return char_at(body, quote) == '"' && (after.size_bytes == 0 || is_among(after.bytes[0], parser->ends));
}

/* In a TSV without quoting, two stray quotes can look like one quoted cell that swallows its neighbours. */
static bool swallows_cells(const struct row_parser *parser, struct evd_text quoted) {
    size_t columns = parser->table->header.count, tabs = count_char(quoted, '\t');
    if (tabs == 0 || columns < 2 || parser->table->count >= columns || contains(quoted, "\"\"")) return false;
    struct evd_text first = until(quoted, "\n\r");
    struct evd_text line = until(parser->row, "\n\r");
    size_t line_cells = count_char(line, '\t') + 1;
    if (first.size_bytes == quoted.size_bytes) return line_cells == columns && count_char(line, '"') % 2 == 0;
    return line_cells >= columns && (contains(first, "\t") || tabs + 1 >= columns);
}

/* For `"the "B" trial",`: the quote on this line that ends the cell, or the size. */
static size_t undoubled_end(const struct row_parser *parser, struct evd_text body, size_t from) {
    size_t line_bytes = find_any(body, "\n\r");
    for (size_t at = from; at < line_bytes; at++)
        if (body.bytes[at] == '"' && closes_cell(parser, body, at) && char_at(body, at + 2) != ' ') return at;
    return body.size_bytes;
}

static struct evd_text unquote(struct row_parser *parser, struct evd_text text) {
    struct evd_buffer *out = &parser->table->storage;
    size_t start = out->size_bytes;
    if (find_any(text, "\"") == text.size_bytes) return text;
    for (size_t at = 0; at < text.size_bytes; at++) {
        bool escapes = text.bytes[at] == '"' || (parser->is_repaired && text.bytes[at] == '\\');
        if (escapes && char_at(text, at + 1) == '"') at++;
        evd_buffer_add_byte(out, (uint8_t)text.bytes[at]);
    }
    return tail(evd_buffer_text(out), start);
}

static bool add_plain(struct row_parser *parser) {
    struct evd_text text = until(parser->rest, parser->ends);
    parser->rest = tail(parser->rest, text.size_bytes);
    return evd_table_add_cell(parser->table, (struct evd_table_cell){.text = text});
}

static bool add_quoted(struct row_parser *parser, struct evd_text body, size_t end) {
    struct evd_text text = unquote(parser, head(body, end));
    /* ="007" may itself be quoted. */
    if (begins(text, "=\"") && text.size_bytes > 3 &&
        equals(tail(text, 2 + find_any(tail(text, 2), "\",;\t\r\n")), "\"") && !parser->table->header.is_export)
        text = head(tail(text, 2), text.size_bytes - 3);
    parser->rest = tail(body, end + 1 + span(tail(body, end + 1), " "));
    return evd_table_add_cell(parser->table, (struct evd_table_cell){.text = text});
}

static bool read_cell(struct row_parser *parser) {
    struct evd_text body = tail(parser->rest, span(parser->rest, " "));
    bool is_formula = consume(&body, "=");
    if (!consume(&body, "\"")) return add_plain(parser);
    size_t end = closing_quote(body);
    bool is_tsv = parser->ends[0] == '\t';
    if (closes_cell(parser, body, end) && !(is_tsv && swallows_cells(parser, head(body, end))))
        return add_quoted(parser, body, end);
    if (is_tsv || is_formula) return add_plain(parser);
    if (end == body.size_bytes) return evd_table_fail(parser->table, EVD_ERROR_UNTERMINATED_QUOTE, 0);
    if (parser->table->count >= parser->table->options.max_columns)
        return evd_table_fail(parser->table, EVD_ERROR_STRAY_QUOTE, 0);
    parser->is_repaired = true;
    struct evd_text plain = until(body, parser->ends);
    bool starts_with_phrase =
        end > 0 && char_at(plain, plain.size_bytes - 1) != '"' && is_among(char_at(plain, end + 1), " :.?-");
    if (starts_with_phrase) return add_plain(parser);
    end = undoubled_end(parser, body, end);
    return end < body.size_bytes ? add_quoted(parser, body, end)
                                 : evd_table_fail(parser->table, EVD_ERROR_STRAY_QUOTE, 0);
}

/* People leave out a row's empty last cells, and a file's last line break. Only a regular file shows a cut. */
static void note_width(struct evd_row_widths *widths, size_t count, bool has_line_break) {
    enum { REGULAR_ROWS = 3 }; /* a header and two rows */
    if (count > widths->widest) *widths = (struct evd_row_widths){.widest = count};
    const bool is_short = count < widths->widest;
    widths->is_cut = is_short && !has_line_break && !widths->is_ragged && widths->widest_rows >= REGULAR_ROWS;
    widths->is_ragged |= is_short;
    widths->widest_rows += !is_short;
}

bool evd_delimited_read_row(struct evd_table *table) {
    struct evd_text text = head(evd_source_peek(table->source), EVD_TABLE_RECORD_BYTES + 1);
    struct row_parser parser = {
        .table = table, .row = text, .rest = text, .ends = {table->header.delimiter, '\n', '\r'}};
    const char delimiter[] = {table->header.delimiter, '\0'};
    if (text.size_bytes == 0) return false;
    struct evd_table_place place = {.row = ++table->row};
    (void)consume(&parser.rest, UTF8_BOM); /* concatenated files */
    do {
        if (!read_cell(&parser)) return false;
    } while (consume(&parser.rest, delimiter));
    if (table->filled > 0) note_width(&table->widths, table->count, parser.rest.size_bytes > 0);
    (void)take_line(&parser.rest);
    size_t size_bytes = text.size_bytes - parser.rest.size_bytes;
    if (size_bytes > EVD_TABLE_RECORD_BYTES)
        return evd_source_fail(table->source, EVD_ERROR_RECORD_TOO_LARGE, place, EVD_TABLE_RECORD_BYTES);
    /* A repair is trusted only if it gives the row the header's width. */
    if (parser.is_repaired && table->header.count > 0 && !table->header.is_vertical &&
        table->count != table->header.count)
        return evd_source_fail(table->source, EVD_ERROR_STRAY_QUOTE, place, 0);
    evd_source_skip(table->source, size_bytes);
    return true;
}
