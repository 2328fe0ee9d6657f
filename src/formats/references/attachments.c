#include "formats/references/attachments.h"

#include "evidenced/domain/studies/file_match.h"
#include "formats/references/references_private.h"

enum { EXTENSION_BYTES = 5, ACCENT_BYTES = 24 };

/* What follows the last of these characters. */
static struct evd_text after_last(struct evd_text text, const char *set) {
    size_t at = text.size_bytes;
    while (at > 0 && !is_among(text.bytes[at - 1], set))
        at--;
    return tail(text, at);
}

static bool has_extension(struct evd_text path) {
    size_t size = 0;
    for (char c; size < EXTENSION_BYTES && (is_letter(c = char_at(path, path.size_bytes - size - 1)) || is_digit(c));)
        size++;
    return char_at(path, path.size_bytes - size - 1) == '.' && is_letter(char_at(path, path.size_bytes - size));
}

/* Is the colon between these escaped, or that of a drive or a scheme? */
static bool is_path_colon(struct evd_text before, struct evd_text after) {
    if (ends(before, "\\") || ends(before, "\\backslash$")) return true;
    if (begins(after, "//")) return is_listed(before, "file|http|https|internal-pdf");
    (void)consume(&before, "file:///");
    return before.size_bytes == 1 && is_among(char_at(after, 0), "/\\");
}

struct entry {
    struct evd_text description, path;
};

/* A semicolon may be part of a name, so it separates only after a whole entry. */
static struct entry take_entry(struct evd_text *list, bool is_bibtex) {
    struct evd_text text = tail(*list, span(*list, "; \t\r\n")), parts[2] = {{0}};
    size_t count = 0, start = 0, at = 0;
    for (; at < text.size_bytes; at++) {
        struct evd_text part = tail(head(text, at), start), rest = tail(text, at);
        char c = text.bytes[at];
        if (c == ';' && (count == 2 || has_extension(part) || begins(part, "http"))) break;
        if (!is_bibtex && at > 0 && (is_among(c, "\r\n") || begins(rest, "internal-pdf://") || begins(rest, "file://")))
            break;
        if (!is_bibtex || c != ':' || count == 2 || is_path_colon(part, tail(rest, 1))) continue;
        parts[count++] = part;
        start = at + 1;
    }
    if (count < 2) parts[count++] = tail(head(text, at), start);
    *list = tail(text, at);
    if (count == 1 || !has_extension(strip(parts[1]))) return (struct entry){.path = strip(parts[0])};
    return (struct entry){.description = parts[0], .path = strip(parts[1])};
}

/* Mendeley writes accents as LaTeX in braces. Any other backslash before a letter separates folders. */
static void add_unescaped(struct evd_text text, struct evd_buffer *out) {
    while (text.size_bytes > 0) {
        size_t size = 1;
        if (consume(&text, "$\\backslash$")) continue;
        if (begins(text, "{\\")) {
            size = find_any(evd_text_cut(text, ACCENT_BYTES), "}");
            size += span(tail(text, size), "}");
            evd_latex_decode(head(text, size), out);
        } else {
            if (begins(text, "\\") && is_among(char_at(text, 1), "\\:;_&%#${}")) text = tail(text, 1);
            evd_buffer_add_text(out, head(text, 1));
        }
        text = tail(text, size);
    }
}

/* In place. Only `file:` links are percent-encoded: EndNote's hold the name as it is. */
static void link_to_path(struct evd_buffer *buffer) {
    struct evd_text link = evd_buffer_text(buffer);
    bool is_encoded = consume(&link, "file://localhost") || consume(&link, "file://") || consume(&link, "file:");
    if (!is_encoded && !consume(&link, "internal-pdf://")) return;
    if (begins(link, "/") && char_at(link, 2) == ':') link = tail(link, 1);
    buffer->size_bytes = 0;
    for (size_t at = 0; at < link.size_bytes; at++) {
        int high = hex_value(char_at(link, at + 1)), low = hex_value(char_at(link, at + 2));
        bool is_escape = is_encoded && link.bytes[at] == '%' && high >= 2 && low >= 0;
        buffer->bytes[buffer->size_bytes++] = (uint8_t)(is_escape ? high * 16 + low : link.bytes[at]);
        if (is_escape) at += 2;
    }
}

struct evd_text evd_attachments_take(struct evd_text *list, bool is_bibtex, struct evd_buffer *storage) {
    struct entry entry = take_entry(list, is_bibtex);
    storage->size_bytes = 0;
    if (is_bibtex)
        add_unescaped(entry.path, storage);
    else
        evd_buffer_add_text(storage, entry.path);
    link_to_path(storage);
    for (size_t i = 0; i < storage->size_bytes; i++)
        if (storage->bytes[i] < ' ') storage->bytes[i] = ' ';
    struct evd_text path = evd_buffer_text(storage);
    if (!has_extension(path) || contains(path, "://") || !evd_text_is_utf8(path)) return EVD_TEXT("");
    evd_buffer_add_byte(storage, '\t');
    evd_buffer_add_text(storage, until(entry.description, "\r\n"));
    return strip(evd_buffer_text(storage));
}

struct evd_text evd_attachments_paper(struct evd_text entries, struct evd_text title) {
    struct evd_text document = EVD_TEXT("");
    while (entries.size_bytes > 0) {
        struct evd_text entry = take_line(&entries), path = until(entry, "\t");
        if (evd_file_name_marks_supplement(after_last(path, "/\\"), title) ||
            evd_file_name_marks_supplement(tail(entry, path.size_bytes), title))
            continue;
        if (ends(path, ".pdf")) return path;
        if (document.size_bytes == 0 && is_listed(after_last(path, "."), "doc|docx|rtf|epub|caj")) document = path;
    }
    return document;
}
