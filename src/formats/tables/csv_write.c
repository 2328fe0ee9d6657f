#include "evidenced/formats/csv_write.h"

#include "evidenced/base/array.h"
#include "evidenced/base/buffer.h"
#include "evidenced/base/printable.h"
#include "formats/scan.h"

void evd_csv_writer_init(struct evd_csv_writer *writer, struct evd_buffer *buffer, bool as_shown) {
    *writer = (struct evd_csv_writer){.buffer = buffer, .as_shown = as_shown};
}

/* Digits, at most one point among them, a sign in front or none. */
static bool is_plain_number(struct evd_text cell) {
    size_t at = cell.bytes[0] == '-' || cell.bytes[0] == '+', digits = 0, points = 0;
    for (; at < cell.size_bytes; at++) {
        if (!is_digit(cell.bytes[at]) && cell.bytes[at] != '.') return false;
        digits += is_digit(cell.bytes[at]);
        points += cell.bytes[at] == '.';
    }
    return digits > 0 && points <= 1;
}

static bool begins_with_any(struct evd_text text, const struct evd_text *signs, size_t count) {
    for (size_t i = 0; i < count; i++)
        if (evd_text_starts_with(text, signs[i])) return true;
    return false;
}

static bool begins_with_sign(struct evd_text text) {
    static const struct evd_text signs[] = {
        EVD_TEXT_INIT("="),
        EVD_TEXT_INIT("+"),
        EVD_TEXT_INIT("-"),
        EVD_TEXT_INIT("@"),
        EVD_TEXT_INIT("\xEF\xBC\x9D"), /* full-width = + - @ */
        EVD_TEXT_INIT("\xEF\xBC\x8B"),
        EVD_TEXT_INIT("\xEF\xBC\x8D"),
        EVD_TEXT_INIT("\xEF\xBC\xA0"),
    };
    return begins_with_any(text, signs, EVD_COUNT_OF(signs));
}

/* Would a spreadsheet take the cell for a formula? */
static bool begins_a_formula(struct evd_text cell) {
    static const struct evd_text spaces[] = {EVD_TEXT_INIT("\t"), EVD_TEXT_INIT("\r"), EVD_TEXT_INIT("\n")};
    bool starts = begins_with_sign(cell) || begins_with_any(cell, spaces, EVD_COUNT_OF(spaces));
    return starts && !is_plain_number(cell);
}

/* The same of what one would find there that parts columns by semicolons. It would join the next cell to this one, so a
 * number is none, and a quotation that opens and shuts is nothing. */
static bool hides_a_formula(struct evd_text part) {
    while (part.size_bytes > 0 && part.bytes[0] == '"')
        part = (struct evd_text){part.bytes + 1, part.size_bytes - 1};
    return begins_with_sign(part);
}

static bool is_special(char c) {
    return c == ',' || c == '"' || c == '\r' || c == '\n';
}

static bool needs_quotes(struct evd_text cell) {
    if (evd_text_trim(cell).size_bytes != cell.size_bytes) return true;
    for (size_t i = 0; i < cell.size_bytes; i++)
        if (is_special(cell.bytes[i])) return true;
    return false;
}

/* With each quotation mark doubled, run by run. */
static void add_doubled(struct evd_buffer *out, struct evd_text cell) {
    while (cell.size_bytes > 0) {
        const char *quote = memchr(cell.bytes, '"', cell.size_bytes);
        size_t run = quote == NULL ? cell.size_bytes : (size_t)(quote - cell.bytes) + 1;
        evd_buffer_add(out, cell.bytes, run);
        if (quote != NULL) evd_buffer_add_byte(out, '"');
        cell = (struct evd_text){cell.bytes + run, cell.size_bytes - run};
    }
}

/* In a spreadsheet that parts columns by semicolons, whatever is quoted. */
static bool ends_a_cell(char c) {
    return c == ';' || c == '\r' || c == '\n';
}

/* Up to where such a spreadsheet would begin a cell. */
static struct evd_text cut_part(struct evd_text *rest) {
    size_t size_bytes = 0;
    while (size_bytes < rest->size_bytes && !ends_a_cell(rest->bytes[size_bytes]))
        size_bytes++;
    if (size_bytes < rest->size_bytes) size_bytes++;
    struct evd_text part = {rest->bytes, size_bytes};
    *rest = (struct evd_text){rest->bytes + size_bytes, rest->size_bytes - size_bytes};
    return part;
}

/* `rest` runs from the start of a part to the end of the cell. */
static bool needs_escape(struct evd_text rest, bool is_first, bool is_reversible) {
    if (is_reversible) rest = tail(rest, span(rest, "'"));
    return is_first ? begins_a_formula(rest) : hides_a_formula(rest);
}

static void add_guarded(struct evd_buffer *out, struct evd_text cell, bool is_reversible) {
    for (bool is_first = true; cell.size_bytes > 0; is_first = false) {
        if (needs_escape(cell, is_first, is_reversible)) evd_buffer_add_byte(out, '\'');
        add_doubled(out, cut_part(&cell));
    }
}

struct evd_text evd_csv_unescape(struct evd_text cell, struct evd_buffer *storage) {
    size_t start = storage->size_bytes;
    if (find_any(cell, "'") == cell.size_bytes) return cell;
    for (bool is_first = true; cell.size_bytes > 0; is_first = false) {
        if (needs_escape(cell, is_first, true)) (void)consume(&cell, "'");
        evd_buffer_add_text(storage, cut_part(&cell));
    }
    return tail(evd_buffer_text(storage), start);
}

static bool is_alphanumeric(char c) {
    return is_letter(c) || is_digit(c);
}

/* Most cells need neither quotes nor escapes, which one pass can tell. */
static bool is_plain(struct evd_text cell) {
    static const bool needs_care[UINT8_MAX + 1] = {
        [','] = true, ['"'] = true, [';'] = true, ['\r'] = true, ['\n'] = true};
    if (!is_alphanumeric(cell.bytes[0]) || !is_alphanumeric(cell.bytes[cell.size_bytes - 1])) return false;
    bool has_any = false;
    for (size_t i = 0; i < cell.size_bytes; i++)
        has_any |= needs_care[(uint8_t)cell.bytes[i]];
    return !has_any;
}

void evd_csv_write_cell(struct evd_csv_writer *writer, struct evd_text cell) {
    struct evd_buffer *out = writer->buffer;
    if (writer->is_printable) cell = evd_printable_text(cell, out->arena);
    if (writer->cells > 0) evd_buffer_add_byte(out, ',');
    writer->only_empty = writer->cells++ == 0 && cell.size_bytes == 0;
    if (cell.size_bytes == 0) return;
    if (is_plain(cell)) {
        evd_buffer_add_text(out, cell);
        return;
    }
    bool is_quoted = needs_quotes(cell);
    if (is_quoted) evd_buffer_add_byte(out, '"');
    if (writer->as_shown)
        add_guarded(out, cell, writer->is_reversible);
    else
        add_doubled(out, cell);
    if (is_quoted) evd_buffer_add_byte(out, '"');
}

void evd_csv_write_end(struct evd_csv_writer *writer) {
    if (writer->only_empty) evd_buffer_add_text(writer->buffer, EVD_TEXT("\"\""));
    evd_buffer_add_text(writer->buffer, EVD_TEXT("\r\n"));
    writer->cells = 0;
    writer->only_empty = false;
}
