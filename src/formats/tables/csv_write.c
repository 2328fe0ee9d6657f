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

/* What a character demands of its cell. ENDS_A_CELL: in a spreadsheet that parts columns by semicolons, whatever is
 * quoted. */
enum { NEEDS_QUOTES = 1, ENDS_A_CELL = 2 };

static const uint8_t traits[UINT8_MAX + 1] = {[','] = NEEDS_QUOTES,
                                              ['"'] = NEEDS_QUOTES,
                                              ['\r'] = NEEDS_QUOTES | ENDS_A_CELL,
                                              ['\n'] = NEEDS_QUOTES | ENDS_A_CELL,
                                              [';'] = ENDS_A_CELL};

static unsigned traits_of(struct evd_text cell) {
    unsigned all = evd_text_trim(cell).size_bytes == cell.size_bytes ? 0 : NEEDS_QUOTES;
    for (size_t i = 0; i < cell.size_bytes; i++)
        all |= traits[(uint8_t)cell.bytes[i]];
    return all;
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

/* Up to where a spreadsheet that parts columns by semicolons would begin a cell. */
static struct evd_text cut_part(struct evd_text *rest) {
    size_t size_bytes = 0;
    while (size_bytes < rest->size_bytes && (traits[(uint8_t)rest->bytes[size_bytes]] & ENDS_A_CELL) == 0)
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

void evd_csv_write_cell(struct evd_csv_writer *writer, struct evd_text cell) {
    struct evd_buffer *out = writer->buffer;
    if (writer->is_printable) cell = evd_printable_text(cell, out->arena);
    if (writer->cells > 0) evd_buffer_add_byte(out, ',');
    writer->only_empty = writer->cells++ == 0 && cell.size_bytes == 0;
    if (cell.size_bytes == 0) return;
    const unsigned all = traits_of(cell);
    /* Most cells need neither quotes nor escapes. No formula begins with a letter or a digit. */
    if (all == 0 && (is_letter(cell.bytes[0]) || is_digit(cell.bytes[0]))) {
        evd_buffer_add_text(out, cell);
        return;
    }
    const bool is_quoted = (all & NEEDS_QUOTES) != 0;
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
