#include "formats/input/markup.h"

#include "formats/scan.h"

enum { TAG_BYTES = 300 };

/* The size of a leading tag, or 0. Only known names count: `a<b and c>d` and `List<T>` are text. */
static size_t tag_bytes(struct evd_text text) {
    struct evd_text inside = until(head(tail(text, 1), TAG_BYTES), "<>");
    size_t size = inside.size_bytes + 2;
    if (char_at(text, size - 1) != '>') return 0;
    (void)consume(&inside, "/");
    struct evd_text name = until(inside, " /"), attributes = tail(inside, name.size_bytes);
    bool is_known = is_listed(name, "i|b|em|strong|italic|bold|sub|sup|inf|sc|scp|span|p|br|h1|h2|h3|h4|h5|h6") ||
                    begins(name, "jats:") || begins(name, "mml:");
    return is_known && (span(attributes, " /") == attributes.size_bytes || contains(attributes, "=\"")) ? size : 0;
}

static bool ends_line(struct evd_text tag) {
    return begins(tag, "<br") || begins(tag, "</h") || is_listed(until(tag, ">"), "</p|</jats:p|</jats:title");
}

void evd_markup_remove(struct evd_text text, struct evd_buffer *out) {
    while (text.size_bytes > 0) {
        struct evd_text plain = until(text, "<");
        evd_buffer_add_text(out, plain);
        text = tail(text, plain.size_bytes);
        size_t size = tag_bytes(text);
        char before = char_at(plain, plain.size_bytes - 1);
        struct evd_text after = tail(text, size == 0 ? 1 : size);
        if (size == 0)
            evd_buffer_add_text(out, head(text, 1));
        else if (begins(text, "<sup>") && is_digit(before) &&
                 find_any(until(after, "<"), "0123456789") < find_any(after, "<"))
            evd_buffer_add_byte(out, '^');
        else if (ends_line(text) && before != ' ' && !begins(after, " "))
            evd_buffer_add_byte(out, ' ');
        text = after;
    }
}
