#include "formats/input/superscript.h"

#include "formats/scan.h"

#include <utf8proc.h>

/* C, F, Q and q have superscripts only since Unicode 14, and few fonts show them. S, X, Y and Z have none. */
static const char *const SUPERSCRIPTS[INT8_MAX + 1] = {
    ['0'] = "⁰", ['1'] = "¹", ['2'] = "²", ['3'] = "³", ['4'] = "⁴", ['5'] = "⁵", ['6'] = "⁶", ['7'] = "⁷", ['8'] = "⁸",
    ['9'] = "⁹", ['+'] = "⁺", ['-'] = "⁻", ['='] = "⁼", ['('] = "⁽", [')'] = "⁾", ['a'] = "ᵃ", ['b'] = "ᵇ", ['c'] = "ᶜ",
    ['d'] = "ᵈ", ['e'] = "ᵉ", ['f'] = "ᶠ", ['g'] = "ᵍ", ['h'] = "ʰ", ['i'] = "ⁱ", ['j'] = "ʲ", ['k'] = "ᵏ", ['l'] = "ˡ",
    ['m'] = "ᵐ", ['n'] = "ⁿ", ['o'] = "ᵒ", ['p'] = "ᵖ", ['r'] = "ʳ", ['s'] = "ˢ", ['t'] = "ᵗ", ['u'] = "ᵘ", ['v'] = "ᵛ",
    ['w'] = "ʷ", ['x'] = "ˣ", ['y'] = "ʸ", ['z'] = "ᶻ", ['A'] = "ᴬ", ['B'] = "ᴮ", ['D'] = "ᴰ", ['E'] = "ᴱ", ['G'] = "ᴳ",
    ['H'] = "ᴴ", ['I'] = "ᴵ", ['J'] = "ᴶ", ['K'] = "ᴷ", ['L'] = "ᴸ", ['M'] = "ᴹ", ['N'] = "ᴺ", ['O'] = "ᴼ", ['P'] = "ᴾ",
    ['R'] = "ᴿ", ['T'] = "ᵀ", ['U'] = "ᵁ", ['V'] = "ⱽ", ['W'] = "ᵂ"};

bool evd_superscript_begins(struct evd_text text) {
    int32_t point;
    return (char_at(text, 0) & 0x80) != 0 &&
           utf8proc_iterate((const uint8_t *)text.bytes, (utf8proc_ssize_t)text.size_bytes, &point) > 0 &&
           utf8proc_get_property(point)->decomp_type == UTF8PROC_DECOMP_TYPE_SUPER;
}

/* Takes one character off a non-empty text. Returns its raised form, which is empty if there is none. */
static struct evd_text take_raised(struct evd_text *text) {
    size_t size = 1;
    while ((char_at(*text, size) & 0xC0) == 0x80)
        size++;
    const struct evd_text character = head(*text, size);
    const uint8_t first = is_listed(character, "−|–|‐|‑") ? '-' : (uint8_t)character.bytes[0];
    *text = tail(*text, size);
    if (first <= INT8_MAX && SUPERSCRIPTS[first] != NULL) return evd_text_from(SUPERSCRIPTS[first]);
    return evd_superscript_begins(character) || is_listed(character, EVD_RAISED_SIGNS) ? character : EVD_TEXT("");
}

static void add_after_caret(struct evd_text text, struct evd_buffer *out) {
    const bool is_one_character = evd_text_length(text) == 1;
    evd_buffer_add_text(out, evd_text_from(is_one_character ? "^" : "^("));
    evd_buffer_add_text(out, text);
    if (!is_one_character) evd_buffer_add_byte(out, ')');
}

void evd_superscript_add(struct evd_text text, struct evd_buffer *out) {
    const size_t start = out->size_bytes;
    for (struct evd_text rest = text; rest.size_bytes > 0;) {
        const struct evd_text raised = take_raised(&rest);
        if (raised.size_bytes == 0) {
            out->size_bytes = start;
            add_after_caret(text, out);
            return;
        }
        evd_buffer_add_text(out, raised);
    }
}

static bool consume_exponent_character(struct evd_text *text) {
    if ((char_at(*text, 0) & 0x80) == 0) return false;
    for (const char *c = "0123456789+-"; *c != '\0'; c++)
        if (consume(text, SUPERSCRIPTS[(uint8_t)*c])) return true;
    return false;
}

size_t evd_superscript_span_exponent(struct evd_text text) {
    struct evd_text rest = text;
    while (consume_exponent_character(&rest)) {
    }
    return text.size_bytes - rest.size_bytes;
}

/* Through the bracket that closes the first one, or 0. */
static size_t span_brackets(struct evd_text text) {
    enum { LONGEST_BYTES = 40 };
    size_t depth = 0;
    for (size_t at = 0; at < text.size_bytes && at < LONGEST_BYTES; at++) {
        depth += text.bytes[at] == '(';
        if (text.bytes[at] == ')' && --depth == 0) return at + 1;
    }
    return 0;
}

static size_t span_number(struct evd_text text) {
    const size_t sign = begins(text, "−") ? strlen("−") : begins(text, "-");
    const size_t whole = sign + span_digits(tail(text, sign));
    if (whole == sign) return 0;
    const size_t decimals = char_at(text, whole) == '.' ? span_digits(tail(text, whole + 1)) : 0;
    return decimals > 0 ? whole + 1 + decimals : whole;
}

size_t evd_superscript_span_caret(struct evd_text text) {
    if (!consume(&text, "^")) return 0;
    size_t size = begins(text, "(") ? span_brackets(text) : span_number(text);
    if (span_letters(text) == 1 && SUPERSCRIPTS[(uint8_t)text.bytes[0]] == NULL) size = 1;
    return size > 0 ? 1 + size : 0;
}
