#include "synthesis/formats/sheets/raised_text.h"

#include "formats/input/superscript.h"
#include "formats/tables/table_private.h"
#include "synthesis/formats/sheets/cell.h"
#include "synthesis/formats/sheets/propose/heading.h"

enum { LONGEST_MARK_BYTES = 12, LONGEST_SYMBOL_LETTERS = 2, CONTEXT_BYTES = 32 };

/* A raised part, and the end of the text before it. Both are trimmed. */
struct part {
    struct evd_text before, raised;
    char next;
};

typedef bool mark_test(struct part part);

static char last_of(struct evd_text text) {
    return char_at(text, text.size_bytes - 1);
}

static bool is_ordinal(struct part part) {
    return is_digit(last_of(part.before)) && is_listed(part.raised, "st|nd|rd|th");
}

static bool ends_with_times(struct evd_text text) {
    return ends(text, "×") || ends(text, "*") || ends(text, "·") || ends(text, "⋅") ||
           (ends(text, "x") && !is_letter(char_at(text, text.size_bytes - strlen("x") - 1)));
}

/* The 10 of `110` and of `2.10` is no number of its own. A lone 10¹ is 10 on either reading, so it counts as marked. */
static bool is_power_of_ten(struct part part) {
    const size_t size = part.before.size_bytes;
    const char outer = char_at(part.before, size - strlen("10") - 1);
    const bool is_fraction = is_among(outer, ".,") && is_digit(char_at(part.before, size - strlen(".10") - 1));
    if (!ends(part.before, "10") || is_digit(outer) || is_fraction || !is_digit(part.raised.bytes[0])) return false;
    return !equals(part.raised, "1") || ends_with_times(strip(head(part.before, size - strlen("10"))));
}

/* As in m², χ² and SEM². "et al" and the headings N, SD and SE are as short, and often have a footnote. */
static bool is_power_of_symbol(struct part part) {
    if (!is_listed(part.raised, "2|3")) return false;
    if (equals(part.raised, "2") && evd_heading_squared_role(part.before) != 0) return true;
    size_t letters = 0;
    while (is_letter(char_at(part.before, part.before.size_bytes - 1 - letters)))
        letters++;
    if (letters == 0) return (last_of(part.before) & 0x80) != 0;
    return letters <= LONGEST_SYMBOL_LETTERS &&
           !is_listed(tail(part.before, part.before.size_bytes - letters), "al|n|sd|se|ci");
}

static bool is_mark_of_number(struct part part) {
    const bool continues_number =
        is_among(part.raised.bytes[0], "+-.") || begins(part.raised, "−") || begins(part.raised, "–");
    return part.before.size_bytes > 0 && part.raised.size_bytes <= LONGEST_MARK_BYTES && !continues_number &&
           !is_digit(part.next) && !is_ordinal(part) && !is_power_of_ten(part);
}

static bool consume_sign(struct evd_text *text) {
    for (struct evd_text signs = EVD_TEXT(EVD_RAISED_SIGNS); signs.size_bytes > 0;) {
        const struct evd_text sign = until(signs, "|");
        signs = tail(signs, sign.size_bytes + 1);
        if (!evd_text_starts_with(*text, sign)) continue;
        *text = tail(*text, sign.size_bytes);
        return true;
    }
    return false;
}

/* `ab` names two notes. `hi` is part of a name, and a raised o is a degree sign. */
static bool consume_reference(struct evd_text *text) {
    const size_t letters = span_letters(*text), size = letters > 0 ? letters : span_digits(*text);
    if (size == 0) return consume_sign(text);
    if (letters > 0 && (letters == 1 ? text->bytes[0] == 'o' : span(*text, "abcde") < letters)) return false;
    *text = tail(*text, size);
    return true;
}

/* Is the raised text a list of footnote marks, such as `a`, `**`, `[12]` or `3–5,b`? The charge in `Ca2+` is not. */
static bool lists_references(struct evd_text text) {
    text = tail(text, span(text, "(["));
    while (consume_reference(&text)) {
        if (span(text, ")].,") == text.size_bytes) return true;
        text = tail(text, span(text, ",; -"));
        (void)consume(&text, "–");
    }
    return false;
}

static bool is_mark_of_word(struct part part) {
    return is_mark_of_number(part) && !is_letter(part.next) && !is_power_of_symbol(part) &&
           lists_references(part.raised);
}

/* Without `is_mark`, nothing is left out. */
static void write_text(struct evd_text text, mark_test *is_mark, struct evd_buffer *out) {
    out->size_bytes = 0;
    while (text.size_bytes > 0) {
        const struct evd_text plain = until(text, EVD_RAISED_START),
                              spaced = until(tail(text, plain.size_bytes + 1), EVD_RAISED_END), raised = strip(spaced);
        evd_buffer_add_text(out, plain);
        text = tail(text, plain.size_bytes + 1 + spaced.size_bytes + 1);
        if (raised.size_bytes == 0) continue;
        const struct evd_text after = tail(spaced, (size_t)(raised.bytes - spaced.bytes) + raised.size_bytes);
        const size_t context = out->size_bytes > CONTEXT_BYTES ? out->size_bytes - CONTEXT_BYTES : 0;
        const struct part part = {.before = strip(tail(evd_buffer_text(out), context)),
                                  .raised = raised,
                                  .next = char_at(after.size_bytes > 0 ? after : text, 0)};
        if (is_ordinal(part))
            evd_buffer_add_text(out, raised);
        else if (is_mark == NULL || !is_mark(part))
            evd_superscript_add(raised, out);
        evd_buffer_add_text(out, after);
    }
}

void evd_raised_text_read(struct evd_text text, struct evd_buffer *whole, struct evd_buffer *bare) {
    write_text(text, NULL, whole);
    write_text(text, is_mark_of_number, bare);
    if (evd_sheet_cell_parse(strip(evd_buffer_text(bare))).shape == EVD_SHAPE_TEXT)
        write_text(text, is_mark_of_word, bare);
}
