/* The text that a number format writes around a cell's value, or in its place. */
#include "evidenced/formats/number_format.h"

#include "formats/scan.h"

#include <assert.h>

enum { NEGATIVE_SECTION = 1, ZERO_SECTION = 2, TEXT_SECTION = 3 };

struct literals {
    char bytes[EVD_NUMBER_FORMAT_BYTES];
    size_t count, value_at; /* the value stands before this byte */
    bool has_value, has_text_value, has_condition;
    bool splits_value; /* as `00-00` does */
};

static size_t character_bytes(struct evd_text text) {
    size_t size = 1;
    while ((char_at(text, size) & 0xC0) == 0x80)
        size++;
    return size;
}

static void add_literal(struct literals *literals, struct evd_text text) {
    assert(literals->count + text.size_bytes <= sizeof literals->bytes); /* they are parts of a code that fits */
    for (size_t i = 0; i < text.size_bytes; i++)
        literals->bytes[literals->count++] = (char)((uint8_t)text.bytes[i] < ' ' ? ' ' : text.bytes[i]);
}

static void add_placeholder(struct literals *literals) {
    if (literals->has_value) {
        const struct evd_text between = tail((struct evd_text){literals->bytes, literals->count}, literals->value_at);
        literals->splits_value |= strip(between).size_bytes > 0;
        literals->count = literals->value_at;
    }
    literals->value_at = literals->count;
    literals->has_value = true;
}

/* The size of the placeholder that the code begins with, or 0. Letters count in either case. */
static size_t placeholder_bytes(struct evd_text code) {
    if (evd_number_format_begins_general(code)) return strlen("General");
    if (begins(code, "E+") || begins(code, "E-")) return strlen("E+");
    return is_among(code.bytes[0], "0#?@") ? 1 : 0;
}

/* Consumes the code's next section with its semicolon. */
static struct literals take_section(struct evd_text *code) {
    struct literals literals = {.count = 0};
    while (code->size_bytes > 0 && !consume(code, ";")) {
        const char c = code->bytes[0];
        const struct evd_text rest = tail(*code, 1);
        size_t size = 1;
        if (is_among(c, "\"[")) {
            const struct evd_text content = until(rest, c == '[' ? "]" : "\"");
            if (c == '"') add_literal(&literals, content);
            literals.has_condition |= c == '[' && span(content, "<=>") > 0;
            size += content.size_bytes + 1;
        } else if (is_among(c, "\\_*")) {
            if (c == '\\') add_literal(&literals, head(rest, character_bytes(rest)));
            size += character_bytes(rest);
        } else if (placeholder_bytes(*code) > 0) {
            add_placeholder(&literals);
            literals.has_text_value |= c == '@';
            size = placeholder_bytes(*code);
        } else if (!is_among(c, ".,%")) {
            add_literal(&literals, head(*code, 1));
        }
        *code = tail(*code, size);
    }
    return literals;
}

/* A sign or a currency says nothing that would change how the number is used. */
static struct evd_text unless_plain(struct evd_text literal) {
    struct evd_text rest = literal;
    do
        rest = strip(tail(rest, span(rest, "+-$ ")));
    while (consume(&rest, "€") || consume(&rest, "£") || consume(&rest, "¥") || span(rest, "+-$") > 0);
    return rest.size_bytes == 0 ? rest : literal;
}

static void surround(const struct literals *literals, size_t start, struct evd_buffer *out) {
    const struct evd_text all = {literals->bytes, literals->count},
                          before = unless_plain(head(all, literals->value_at)),
                          after = unless_plain(tail(all, literals->value_at));
    if (!literals->has_value || literals->splits_value) return;
    const size_t value_bytes = out->size_bytes - start;
    evd_buffer_add_text(out, before);
    memmove(out->bytes + start + before.size_bytes, out->bytes + start, value_bytes);
    memcpy(out->bytes + start, literals->bytes, before.size_bytes);
    evd_buffer_add_text(out, after);
}

/* Accountants show a zero as a dash, so only a word such as NR stands for the value. */
static bool replace(const struct literals *literals, size_t start, struct evd_buffer *out) {
    bool has_letter = false;
    for (size_t i = 0; i < literals->count; i++)
        has_letter |= is_letter(literals->bytes[i]);
    if (literals->has_value || !has_letter) return false;
    out->size_bytes = start;
    evd_buffer_add(out, literals->bytes, literals->count);
    return true;
}

void evd_number_format_add_literals(struct evd_text code, const double *number, size_t start, struct evd_buffer *out) {
    assert(code.size_bytes <= EVD_NUMBER_FORMAT_BYTES && start < out->size_bytes);
    const struct literals first = take_section(&code);
    struct literals own = first;
    const size_t own_section = number == NULL ? TEXT_SECTION
                               : *number < 0  ? NEGATIVE_SECTION
                               : *number == 0 ? ZERO_SECTION
                                              : 0;
    size_t section = 0;
    for (; section < own_section && code.size_bytes > 0; section++)
        own = take_section(&code);
    if (number == NULL) {
        if (own.has_text_value) surround(&own, start, out);
        return;
    }
    if (section == own_section && !first.has_condition && !own.has_condition && replace(&own, start, out)) return;
    /* The section for negative numbers adds only their sign or brackets, and the value has its sign already. */
    surround(&first, start, out);
}
