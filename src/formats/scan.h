/*
 * Small text helpers shared by the parsers. All results borrow from their arguments. Case means ASCII case.
 */
#ifndef FORMATS_SCAN_H
#define FORMATS_SCAN_H

#include "evidenced/base/array.h"
#include "evidenced/base/digits.h"
#include "evidenced/base/text.h"

#include <string.h>

#define NO_BREAK_SPACE "\xC2\xA0"
#define UTF8_BOM       "\xEF\xBB\xBF"

static inline bool is_digit(char c) {
    return c >= '0' && c <= '9';
}

static inline bool is_upper(char c) {
    return c >= 'A' && c <= 'Z';
}

static inline bool is_letter(char c) {
    return is_upper(c) || (c >= 'a' && c <= 'z');
}

static inline bool is_among(char c, const char *set) {
    return c != '\0' && strchr(set, c) != NULL;
}

static inline int hex_value(char c) {
    if (is_digit(c)) return c - '0';
    return is_among(c, "abcdefABCDEF") ? (c | 0x20) - 'a' + 10 : -1;
}

/** A caller's limit, where 0 means the maximum. */
static inline size_t limit_or(size_t wanted, size_t maximum) {
    return wanted == 0 || wanted > maximum ? maximum : wanted;
}

/** NUL outside the text. */
static inline char char_at(struct evd_text text, size_t at) {
    if (at >= text.size_bytes) return '\0';
    return text.bytes[at];
}

static inline struct evd_text head(struct evd_text text, size_t size) {
    return (struct evd_text){text.bytes, size < text.size_bytes ? size : text.size_bytes};
}

static inline struct evd_text tail(struct evd_text text, size_t from) {
    if (from > text.size_bytes) from = text.size_bytes;
    return from == 0 ? text : (struct evd_text){text.bytes + from, text.size_bytes - from};
}

/** Length of the prefix made of characters in `set`. */
static inline size_t span(struct evd_text text, const char *set) {
    size_t at = 0;
    while (is_among(char_at(text, at), set))
        at++;
    return at;
}

static inline size_t span_digits(struct evd_text text) {
    return evd_digits_at(text, 0);
}

static inline size_t span_letters(struct evd_text text) {
    size_t at = 0;
    while (is_letter(char_at(text, at)))
        at++;
    return at;
}

/** Position of the first character in `set`, or the size. Searches block by block, so an absent one costs little. */
static inline size_t find_any(struct evd_text text, const char *set) {
    enum { BLOCK_BYTES = 256 };
    for (size_t from = 0; from < text.size_bytes; from += BLOCK_BYTES) {
        struct evd_text block = head(tail(text, from), BLOCK_BYTES);
        for (const char *c = set; *c != '\0'; c++) {
            const char *found = memchr(block.bytes, *c, block.size_bytes);
            if (found != NULL) block.size_bytes = (size_t)(found - block.bytes);
        }
        if (block.size_bytes < BLOCK_BYTES) return from + block.size_bytes;
    }
    return text.size_bytes;
}

static inline struct evd_text until(struct evd_text text, const char *set) {
    return head(text, find_any(text, set));
}

static inline size_t count_char(struct evd_text text, char c) {
    size_t count = 0;
    for (size_t i = 0; i < text.size_bytes; i++)
        count += text.bytes[i] == c;
    return count;
}

static inline bool has_nul(struct evd_text text) {
    return text.size_bytes > 0 && memchr(text.bytes, '\0', text.size_bytes) != NULL;
}

/* The comparisons below ignore case. */

static inline bool equals(struct evd_text text, const char *word) {
    return evd_text_equal_ignoring_case(text, (struct evd_text){word, strlen(word)});
}

static inline bool begins(struct evd_text text, const char *prefix) {
    return equals(head(text, strlen(prefix)), prefix);
}

static inline bool ends(struct evd_text text, const char *suffix) {
    return equals(tail(text, text.size_bytes - strlen(suffix)), suffix);
}

/** Remove the prefix if it is there. */
static inline bool consume(struct evd_text *text, const char *prefix) {
    if (!begins(*text, prefix)) return false;
    *text = tail(*text, strlen(prefix));
    return true;
}

/** Position of `word`, or the size. */
static inline size_t find(struct evd_text text, const char *word) {
    size_t at = 0;
    while (at < text.size_bytes && ((text.bytes[at] | 0x20) != (word[0] | 0x20) || !begins(tail(text, at), word)))
        at++;
    return at;
}

static inline bool contains(struct evd_text text, const char *word) {
    return find(text, word) < text.size_bytes;
}

/** Is the text one of the `|`-separated words? */
static inline bool is_listed(struct evd_text text, const char *words) {
    for (;;) {
        const char *bar = strchr(words, '|');
        size_t size = bar == NULL ? strlen(words) : (size_t)(bar - words);
        if (size == text.size_bytes && evd_text_equal_ignoring_case(text, (struct evd_text){words, size})) return true;
        if (bar == NULL) return false;
        words = bar + 1;
    }
}

/** Remove and return the first line. Lines end in LF, CR or CR LF. */
static inline struct evd_text take_line(struct evd_text *rest) {
    struct evd_text line = until(*rest, "\n\r");
    *rest = tail(*rest, line.size_bytes);
    if (!consume(rest, "\r\n")) *rest = tail(*rest, 1);
    return line;
}

/** Trim white space, including no-break spaces, zero-width spaces and byte order marks. */
static inline struct evd_text strip(struct evd_text text) {
    static const char *const spaces[] = {NO_BREAK_SPACE, "\xE2\x80\x8B", UTF8_BOM};
    for (size_t before = 0; before != text.size_bytes;) {
        text = evd_text_trim(text);
        before = text.size_bytes;
        if (((char_at(text, 0) | char_at(text, before - 1)) & 0x80) == 0) break;
        for (size_t i = 0; i < EVD_COUNT_OF(spaces); i++) {
            (void)consume(&text, spaces[i]);
            size_t last = text.size_bytes - strlen(spaces[i]);
            if (equals(tail(text, last), spaces[i])) text.size_bytes = last;
        }
    }
    return text;
}

/** Remove and return the first item of a list that is joined by semicolons. */
static inline struct evd_text take_listed(struct evd_text *list) {
    const struct evd_text item = until(*list, ";");
    *list = tail(*list, item.size_bytes + 1);
    return strip(item);
}

#endif
