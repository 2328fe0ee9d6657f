#include "synthesis/formats/figures/svg_text.h"

#include "evidenced/base/printable.h"

#include <utf8proc.h>

enum { EM = 100, HANGING_INDENT = 8 };

/* An estimate on the wide side for Arial and its usual fallbacks, in hundredths of an em. */
static int width_of(int32_t code) {
    utf8proc_category_t category = utf8proc_category(code);
    if (code < 0x80) {
        if (strchr(" !',./:;I[]fijlt|", code) != NULL) return 28;
        if (strchr("()-r", code) != NULL) return 34;
        if (strchr("%@MWm", code) != NULL) return 95;
        return category == UTF8PROC_CATEGORY_LU || code == 'w' || code == '&' ? 75 : 56;
    }
    if (utf8proc_charwidth(code) == 0 && category != UTF8PROC_CATEGORY_MC) return 0;
    if (category == UTF8PROC_CATEGORY_SO) return 125;
    if (code >= 0x900) return EM;
    return category == UTF8PROC_CATEGORY_LU ? 85 : 65;
}

/* The end of the line that starts at `start`. Subtracts its width from *room if it is the last line. */
static size_t line_end(struct evd_text text, size_t start, int *room) {
    size_t last_break = start;
    for (size_t at = start; at < text.size_bytes;) {
        struct evd_character next = evd_character_at(text, at);
        if (utf8proc_charwidth(next.code) == 2 && utf8proc_category(next.code) == UTF8PROC_CATEGORY_LO) last_break = at;
        if (next.code == ' ') last_break = at + next.size_bytes;
        *room -= width_of(next.code);
        if (*room < 0 && at > start) return last_break > start ? last_break : at;
        at += next.size_bytes;
    }
    return text.size_bytes;
}

static bool is_right_to_left(int32_t code) {
    int direction = utf8proc_get_property(code)->bidi_class;
    return direction == UTF8PROC_BIDI_CLASS_R || direction == UTF8PROC_BIDI_CLASS_AL;
}

void evd_svg_add_with_marks(struct evd_text markup, struct evd_buffer *out) {
    bool follows_name = false;
    size_t start = 0;
    for (size_t at = 0; at < markup.size_bytes;) {
        if (!follows_name && (uint8_t)markup.bytes[at] < 0x80) { /* nearly all of a figure */
            at++;
            continue;
        }
        struct evd_character next = evd_character_at(markup, at);
        if (follows_name && next.code >= '0' && next.code <= '9') {
            evd_buffer_add(out, markup.bytes + start, at - start);
            evd_buffer_add_text(out, EVD_TEXT("&#x200E;"));
            start = at;
        }
        if (next.code != ' ' && utf8proc_category(next.code) != UTF8PROC_CATEGORY_MN)
            follows_name = is_right_to_left(next.code);
        at += next.size_bytes;
    }
    evd_buffer_add(out, markup.bytes + start, markup.size_bytes - start);
}

void evd_svg_escape(struct evd_text text, struct evd_buffer *out) {
    text = evd_printable_line(text, out->arena);
    bool needs_mark = false;
    for (size_t at = 0; at < text.size_bytes;) {
        struct evd_character next = evd_character_at(text, at);
        needs_mark |= is_right_to_left(next.code);
        if (next.code == '<' || next.code == '>' || next.code == '&')
            evd_buffer_print(out, "&%s;", next.code == '<' ? "lt" : next.code == '>' ? "gt" : "amp");
        else
            evd_buffer_add(out, text.bytes + at, next.size_bytes);
        at += next.size_bytes;
    }
    if (needs_mark) evd_buffer_add_text(out, EVD_TEXT("&#x200E;"));
}

void evd_svg_paragraph(struct evd_svg_block *block, int indent, struct evd_text text, const char *suffix) {
    text = evd_printable_line(text, block->markup.arena);
    int suffix_width = 0;
    for (const char *at = suffix; *at != '\0'; at++)
        suffix_width += width_of(*at);
    for (size_t start = 0;;) {
        int x = indent + (start > 0 && indent > 0 ? HANGING_INDENT : 0),
            room = (block->width - x) * EM / EVD_SVG_FONT_SIZE;
        size_t end = line_end(text, start, &room);
        bool is_last = end == text.size_bytes && (suffix_width <= room || end == start);
        evd_buffer_print(&block->markup, "<text x=\"%d\" y=\"%d\">", x, block->height + EVD_SVG_FONT_SIZE);
        evd_svg_escape((struct evd_text){text.bytes + start, end - start}, &block->markup);
        evd_buffer_print(&block->markup, "%s</text>\n", is_last ? suffix : "");
        block->height += EVD_SVG_LINE_HEIGHT;
        if (is_last) return;
        start = end;
    }
}

int evd_svg_text_width(struct evd_text text) {
    int width = 0;
    for (size_t at = 0; at < text.size_bytes;) {
        struct evd_character next = evd_character_at(text, at);
        width += width_of(evd_character_is_printable(next.code) ? next.code : ' ');
        at += next.size_bytes;
    }
    return (width * EVD_SVG_FONT_SIZE + EM - 1) / EM;
}

void evd_svg_begin(int width, int height, struct evd_text title, struct evd_text description, struct evd_buffer *out) {
    evd_svg_begin_with("", width, height, title, description, out);
}

void evd_svg_begin_with(const char *attributes, int width, int height, struct evd_text title,
                        struct evd_text description, struct evd_buffer *out) {
    evd_buffer_print(out,
                     "<svg xmlns=\"http://www.w3.org/2000/svg\" width=\"%d\" height=\"%d\" viewBox=\"0 0 %d %d\" "
                     "font-family=\"Arial, Helvetica, sans-serif\" font-size=\"%d\"%s>\n<title>",
                     width, height, width, height, EVD_SVG_FONT_SIZE, attributes);
    evd_svg_escape(title, out);
    evd_buffer_add_text(out, EVD_TEXT("</title>\n"));
    if (description.size_bytes > 0) {
        evd_buffer_add_text(out, EVD_TEXT("<desc>"));
        evd_svg_escape(description, out);
        evd_buffer_add_text(out, EVD_TEXT("</desc>\n"));
    }
    evd_buffer_add_text(out, EVD_TEXT("<rect width=\"100%\" height=\"100%\" fill=\"#fff\"/>\n"));
}
