#include "synthesis/formats/figures/strip.h"

#include "evidenced/synthesis/domain/manuscript/meta_text.h"
#include "synthesis/formats/figures/plot.h"
#include "synthesis/formats/figures/svg_text.h"

#include <assert.h>

enum { MARGIN = 16, EDGE = 4, PART_GAP = 20, CONTINUED_HEIGHT = EVD_SVG_LINE_HEIGHT + EDGE };

static_assert(EVD_SVG_FONT_SIZE * 190 * 720 >= 8 * 254 * EVD_FIGURE_WIDTH, "text has 8 points at 190 mm");
static_assert(EVD_STRIP_MAX_PIECE + 2 * EDGE + CONTINUED_HEIGHT <= EVD_FIGURE_HEIGHT, "the largest piece fits");

struct position {
    size_t offset;
    int y;
    const char *heading;
};

struct evd_strip *evd_strip_new(struct evd_arena *arena, bool is_paged) {
    struct evd_strip *strip = EVD_NEW(arena, struct evd_strip);
    *strip = (struct evd_strip){.is_paged = is_paged};
    evd_buffer_init(&strip->markup, arena, 4096);
    evd_buffer_init(&strip->breaks, arena, 8 * sizeof(struct position));
    return strip;
}

void evd_strip_break(struct evd_strip *strip, int y) {
    const struct position position = {.offset = strip->markup.size_bytes, .y = y, .heading = strip->heading};
    if (strip->is_paged && !strip->keeps_next && position.offset > 0)
        evd_buffer_add(&strip->breaks, &position, sizeof position);
    strip->keeps_next = false;
}

int evd_strip_paragraph(struct evd_strip *strip, int x, int y, int width, const char *attributes, const char *text) {
    if (!strip->is_paged) return evd_plot_paragraph(&strip->markup, x, y, width, attributes, text);
    struct evd_svg_block block = {.width = evd_plot_text_room(width)};
    evd_buffer_init(&block.markup, strip->markup.arena, 256);
    evd_svg_paragraph(&block, 0, evd_text_from(text), "");
    struct evd_text lines = evd_buffer_text(&block.markup);
    for (int top = y; lines.size_bytes > 0; top += EVD_SVG_LINE_HEIGHT) {
        const char *end = memchr(lines.bytes, '\n', lines.size_bytes);
        assert(end != NULL); /* each line of a block ends so */
        size_t size_bytes = (size_t)(end - lines.bytes) + 1;
        evd_strip_break(strip, top);
        evd_buffer_print(&strip->markup, "<g transform=\"translate(%d %d)\"%s>%.*s</g>", x, y, attributes,
                         (int)size_bytes, lines.bytes);
        lines = (struct evd_text){end + 1, lines.size_bytes - size_bytes};
    }
    return block.height;
}

void evd_strip_rule_draw(const struct evd_strip_rule *rule, int top, int bottom, struct evd_buffer *out) {
    evd_buffer_print(out, "<path d=\"M%.1f %dV%d\" %s/>", rule->x, top, bottom, rule->attributes);
}

void evd_figure_write(const struct evd_figure *figure, const struct evd_strip *strip, struct evd_buffer *out) {
    evd_svg_begin(figure->width, strip->height + MARGIN, figure->title, figure->description, out);
    evd_buffer_add_text(out, evd_buffer_text(&strip->markup));
    evd_buffer_add_text(out, EVD_TEXT("</svg>\n"));
}

/* The breaks cut a strip into pieces. */
static size_t piece_count(const struct evd_strip *strip) {
    return strip->markup.size_bytes == 0 ? 0 : strip->breaks.size_bytes / sizeof(struct position) + 1;
}

/* Where a piece starts. The index after the last piece gives the strip's end. */
static struct position start_of(const struct evd_strip *strip, size_t piece) {
    struct position position = {0};
    assert(piece <= piece_count(strip));
    if (piece == piece_count(strip)) return (struct position){.offset = strip->markup.size_bytes, .y = strip->height};
    if (piece > 0) memcpy(&position, strip->breaks.bytes + (piece - 1) * sizeof position, sizeof position);
    return position;
}

struct page {
    struct evd_buffer markup;
    int y;
};

static void add_pieces(struct page *page, const struct evd_strip *strip, size_t first, size_t end) {
    const struct position from = start_of(strip, first), to = start_of(strip, end);
    evd_buffer_print(&page->markup, "<g transform=\"translate(0 %d)\">", page->y - from.y);
    evd_buffer_add(&page->markup, strip->markup.bytes + from.offset, to.offset - from.offset);
    evd_buffer_add_text(&page->markup, EVD_TEXT("</g>\n"));
    page->y += to.y - from.y;
}

static void add_whole(struct page *page, const struct evd_strip *strip) {
    if (strip != NULL) add_pieces(page, strip, 0, piece_count(strip));
}

/* Adds as many pieces from `first` as fit, and at least one to an empty page. Returns the piece after them. */
static size_t add_part(struct page *page, const struct evd_figure_part *part, size_t first, int width, bool is_last) {
    struct evd_arena *arena = page->markup.arena;
    const struct page before = *page;
    const struct position from = start_of(part->body, first);
    if (before.markup.size_bytes > 0) page->y += PART_GAP;
    add_whole(page, part->head);
    int top = page->y;
    if (from.heading != NULL)
        page->y += evd_plot_paragraph(&page->markup, MARGIN, top + EDGE, width / 2, EVD_PLOT_BOLD EVD_PLOT_ITALIC,
                                      EVD_META_PRINT(arena, "%s (continued)", from.heading)) +
                   EDGE;
    int room = EVD_FIGURE_HEIGHT - EDGE - CONTINUED_HEIGHT - page->y - (part->foot == NULL ? 0 : part->foot->height);
    size_t end = first + (before.markup.size_bytes == 0);
    while (end < piece_count(part->body) && start_of(part->body, end + 1).y - from.y <= room)
        end++;
    /* The last page needs no room to say that it is continued. */
    if (is_last && part->body->height - from.y <= room + CONTINUED_HEIGHT) end = piece_count(part->body);
    if (end == first) {
        *page = before;
        return first;
    }
    add_pieces(page, part->body, first, end);
    for (const struct evd_strip_rule *rule = part->rules; rule < part->rules + part->rule_count; rule++)
        evd_strip_rule_draw(rule, top, page->y, &page->markup);
    add_whole(page, part->foot);
    return end;
}

static struct page new_page(struct evd_arena *arena) {
    struct page page = {.y = EDGE};
    evd_buffer_init(&page.markup, arena, 16384);
    return page;
}

static struct evd_text write_page(const struct evd_figure *figure, struct page page, size_t number, size_t count,
                                  int *ret_height) {
    struct evd_arena *arena = page.markup.arena;
    struct evd_buffer out;
    evd_buffer_init(&out, arena, page.markup.size_bytes + 2048);
    if (number < count) {
        evd_plot_text(&page.markup, figure->width - MARGIN, page.y + EDGE, EVD_PLOT_END EVD_PLOT_ITALIC,
                      "Continued on the next page");
        page.y += CONTINUED_HEIGHT;
    }
    *ret_height = page.y + EDGE;
    evd_svg_begin_with(EVD_META_PRINT(arena, " data-page=\"%zu\" data-pages=\"%zu\"", number, count),
                       figure->width - 2 * EVD_STRIP_TRIM, *ret_height, figure->title, figure->description, &out);
    evd_buffer_print(&out, "<g transform=\"translate(%d 0)\">\n", -EVD_STRIP_TRIM);
    evd_svg_add_with_marks(evd_buffer_text(&page.markup), &out);
    evd_buffer_add_text(&out, EVD_TEXT("</g></svg>\n"));
    return evd_buffer_text(&out);
}

struct evd_figure_pages evd_figure_paginate(const struct evd_figure *figure, const struct evd_figure_part *parts,
                                            size_t part_count, struct evd_arena *arena) {
    size_t most = 1, count = 1;
    for (size_t i = 0; i < part_count; i++)
        most += piece_count(parts[i].body);
    struct page *pages = EVD_NEW_ARRAY(arena, struct page, most);
    pages[0] = new_page(arena);
    for (const struct evd_figure_part *part = parts; part < parts + part_count; part++)
        for (size_t next = 0; next < piece_count(part->body);) {
            next = add_part(&pages[count - 1], part, next, figure->width, part + 1 == parts + part_count);
            if (next < piece_count(part->body)) pages[count++] = new_page(arena);
        }
    struct evd_text *items = EVD_NEW_ARRAY(arena, struct evd_text, count);
    int *heights = EVD_NEW_ARRAY(arena, int, count);
    for (size_t i = 0; i < count; i++)
        items[i] = write_page(figure, pages[i], i + 1, count, &heights[i]);
    return (struct evd_figure_pages){
        .items = items, .heights = heights, .count = count, .description = figure->description};
}

void evd_figure_pages_write(struct evd_figure_pages pages, struct evd_buffer *out) {
    int y = 0, height = 0;
    if (pages.count == 1) {
        evd_buffer_add_text(out, pages.items[0]);
        return;
    }
    for (size_t i = 0; i < pages.count; i++)
        height += pages.heights[i];
    evd_buffer_print(out,
                     "<svg xmlns=\"http://www.w3.org/2000/svg\" width=\"%d\" height=\"%d\" viewBox=\"0 0 %d %d\">\n",
                     EVD_FIGURE_WIDTH, height, EVD_FIGURE_WIDTH, height);
    for (size_t i = 0; i < pages.count; y += pages.heights[i++]) {
        evd_buffer_print(out, "<g transform=\"translate(0 %d)\">", y);
        evd_buffer_add_text(out, pages.items[i]);
        evd_buffer_add_text(out, EVD_TEXT("</g>\n"));
    }
    evd_buffer_add_text(out, EVD_TEXT("</svg>\n"));
}
