#include "evidenced/synthesis/domain/counts_themes_outside/counts.h"
#include "evidenced/synthesis/domain/manuscript/results/counts.h"
#include "evidenced/synthesis/domain/wording/counts.h"
#include "evidenced/synthesis/formats/figures/count_figures.h"
#include "synthesis/formats/figures/plot.h"
#include "synthesis/formats/figures/strip.h"
#include "synthesis/formats/figures/svg_text.h"

#include <math.h>
#include <string.h>

enum {
    MARGIN = 16,
    GAP = 10,
    LINE = EVD_SVG_LINE_HEIGHT,
    PADDING = 5,
    LEAST_NAME_WIDTH = 110,
    MOST_NAME_WIDTH = 270,
    NAME_LINES = 3,
    BAR_WIDTH = 440,
    BAR_HEIGHT = 18,
    SHARE_WIDTH = 120,
    TOTAL_WIDTH = 52,
    LEAST_COLUMN_WIDTH = 42, /* two lines of an upright heading */
    MOST_COLUMN_WIDTH = 130,
    UPRIGHT_LENGTH = 230,
    LEAST_RADIUS = 14,
    MOST_RADIUS = 26,
    ROWS_HEIGHT = 700, /* bubbles shrink, so that more rows fit in this */
    DIGIT_WIDTH = 8
};

#define ANSWER_FILL  "#a9c8e8"
#define MISSING_FILL "#d9d9d9"
#define OUTLINE      " stroke=\"#44617f\""

static int clamp(int value, int least, int most) {
    return value < least ? least : value > most ? most : value;
}

/* Labels. */

static struct evd_svg_block wrap_all(struct evd_text text, int width, struct evd_arena *arena) {
    struct evd_svg_block block = {.width = evd_plot_text_room(width)};
    evd_buffer_init(&block.markup, arena, 128);
    evd_svg_paragraph(&block, 0, text, "");
    return block;
}

/* About `kept` bytes from the two ends, cut at spaces where there are any. */
static struct evd_text shortened(struct evd_text text, size_t kept, struct evd_arena *arena) {
    size_t head = evd_text_cut(text, kept * 2 / 3).size_bytes,
           tail = evd_text_cut(text, text.size_bytes - kept / 3).size_bytes;
    const char *before = memrchr(text.bytes, ' ', head),
               *after = memchr(text.bytes + tail, ' ', text.size_bytes - tail);
    if (before != NULL) head = (size_t)(before - text.bytes) + 1;
    if (after != NULL) tail = (size_t)(after - text.bytes);
    return evd_text_print(arena, "%.*s…%.*s", (int)head, text.bytes, (int)(text.size_bytes - tail), text.bytes + tail);
}

/* A text that needs more lines loses its middle, because long names often differ only at their end. */
static struct evd_svg_block wrap(struct evd_text text, int width, int most_lines, struct evd_arena *arena) {
    struct evd_svg_block block = wrap_all(text, width, arena);
    for (size_t kept = text.size_bytes * 9 / 10; block.height > most_lines * LINE && kept > 0; kept = kept * 9 / 10) {
        block = wrap_all(shortened(text, kept, arena), width, arena);
    }
    return block;
}

static int line_width(struct evd_text text) {
    return evd_svg_text_width(text) * 10 / 9 + 4;
}

static int widest_name(const struct evd_count_dimension *dimension) {
    int width = 0;
    for (size_t i = 0; i < dimension->categories.count; i++)
        width = clamp(line_width(dimension->categories.items[i].label), width, INT32_MAX);
    return width;
}

static int names_width(const struct evd_count_dimension *rows) {
    return clamp(widest_name(rows), clamp(line_width(rows->label), LEAST_NAME_WIDTH, MOST_NAME_WIDTH), MOST_NAME_WIDTH);
}

static const char *style_of(const struct evd_count_category *category) {
    return category->is_missing ? EVD_PLOT_ITALIC : "";
}

/* Opens the group of a cell. Its title has the whole names. */
static void begin_cell(const struct evd_synthesis_result *whole, size_t at, struct evd_buffer *out) {
    const struct evd_synthesis_group *group = &whole->summary->groups.items[at];
    evd_buffer_print(out, "<g data-row=\"%zu\"><title>", at);
    evd_svg_escape(group->name, out);
    evd_buffer_print(out, ": %s</title>", evd_count_studies(group->studies.count, out->arena));
}

static int64_t largest_cell(const struct evd_count_result *result) {
    int64_t largest = 1;
    for (size_t i = 0; i < result->cells.count; i++)
        if (result->cells.items[i].study_count > largest) largest = result->cells.items[i].study_count;
    return largest;
}

static void draw_note(const struct evd_count_result *result, int width, struct evd_strip *foot) {
    const struct evd_svg_block note = wrap(result->note, width - 2 * MARGIN, 2 * NAME_LINES, foot->markup.arena);
    evd_plot_place(&foot->markup, &note, MARGIN, foot->height + GAP, "");
    foot->height += GAP + note.height;
}

static struct evd_figure figure_of(const struct evd_synthesis_result *whole, int width) {
    return (struct evd_figure){.title = whole->summary->name, .description = whole->counts->sentence, .width = width};
}

/* Bars. */

static struct evd_figure_pages draw_bars(const struct evd_synthesis_result *whole, struct evd_arena *arena) {
    const struct evd_count_result *result = whole->counts;
    const int names = names_width(result->rows), left = MARGIN + names + GAP;
    const int width = left + BAR_WIDTH + SHARE_WIDTH + MARGIN;
    const double scale = BAR_WIDTH / (double)largest_cell(result);
    struct evd_strip *head = evd_strip_new(arena, true), *body = evd_strip_new(arena, true),
                     *foot = evd_strip_new(arena, true);
    const struct evd_svg_block title = wrap(result->rows->label, names, NAME_LINES, arena);
    evd_plot_place(&head->markup, &title, left - GAP, 0, EVD_PLOT_BOLD EVD_PLOT_END);
    evd_plot_text(&head->markup, left, title.height - LINE, EVD_PLOT_BOLD, "Studies");
    head->height = title.height + PADDING;
    for (size_t i = 0, cell = 0; i < result->rows->categories.count; i++) {
        const struct evd_count_category *row = &result->rows->categories.items[i];
        const struct evd_svg_block name = wrap(row->label, names, NAME_LINES, arena);
        const int middle = body->height + PADDING + name.height / 2;
        const double length = scale * (double)row->study_count;
        const struct evd_text share =
            evd_text_print(arena, "%s (%s)", evd_count_digits((size_t)row->study_count, arena),
                           evd_count_percent(row->study_count, result->study_count, arena));
        evd_strip_break(body, body->height);
        evd_plot_place(&body->markup, &name, left - GAP, body->height + PADDING,
                       row->is_missing ? EVD_PLOT_END EVD_PLOT_ITALIC : EVD_PLOT_END);
        if (row->study_count > 0) {
            begin_cell(whole, cell++, &body->markup);
            evd_buffer_print(&body->markup,
                             "<rect x=\"%d\" y=\"%d\" width=\"%.2f\" height=\"%d\" fill=\"%s\"" OUTLINE "/>", left,
                             middle - BAR_HEIGHT / 2, length, BAR_HEIGHT, row->is_missing ? MISSING_FILL : ANSWER_FILL);
        }
        evd_plot_text(&body->markup, left + length + PADDING, middle - LINE / 2, "", share.bytes);
        if (row->study_count > 0) evd_buffer_add_text(&body->markup, EVD_TEXT("</g>\n"));
        body->height += name.height + 2 * PADDING;
    }
    draw_note(result, width, foot);
    const struct evd_figure figure = figure_of(whole, width);
    const struct evd_figure_part part = {.head = head,
                                         .body = body,
                                         .foot = foot,
                                         .rules = {{.x = left, .attributes = "stroke=\"#333\""}},
                                         .rule_count = 1};
    return evd_figure_paginate(&figure, &part, 1, arena);
}

/* The map. Columns that do not fit beside each other follow as another map, with all rows again. */

struct map {
    const struct evd_synthesis_result *whole;
    struct evd_arena *arena;
    int names, left, column_width, width;
    bool are_headings_upright;
    double radius, largest; /* of the largest bubble, and its number */
    size_t first, end;      /* the columns of the current part */
};

static int centre_of(const struct map *map, size_t column) {
    return map->left + (int)(column - map->first) * map->column_width + map->column_width / 2;
}

static int right_of(const struct map *map) {
    return map->left + (int)(map->end - map->first) * map->column_width;
}

static int longest_word(struct evd_text text) {
    int width = 0;
    for (size_t start = 0, at = 0; at <= text.size_bytes; at++) {
        if (at < text.size_bytes && text.bytes[at] != ' ') continue;
        width = clamp(line_width((struct evd_text){text.bytes + start, at - start}), width, INT32_MAX);
        start = at + 1;
    }
    return width;
}

static bool fit_level(const struct evd_count_dimension *columns, int width, struct evd_arena *arena) {
    for (size_t i = 0; i < columns->categories.count; i++) {
        const struct evd_text label = columns->categories.items[i].label;
        if (longest_word(label) > width || wrap_all(label, width, arena).height > (NAME_LINES + 1) * LINE) return false;
    }
    return true;
}

static struct evd_svg_block heading_of(const struct map *map, size_t column) {
    const struct evd_text label = map->whole->counts->columns->categories.items[column].label;
    return map->are_headings_upright ? wrap(label, UPRIGHT_LENGTH, map->column_width / (LINE + 2), map->arena)
                                     : wrap_all(label, map->column_width, map->arena);
}

static int headings_height(const struct map *map) {
    int height = 0;
    if (map->are_headings_upright) return clamp(widest_name(map->whole->counts->columns), LINE, UPRIGHT_LENGTH);
    for (size_t at = map->first; at < map->end; at++)
        height = clamp(heading_of(map, at).height, height, INT32_MAX);
    return height;
}

static const struct evd_strip *draw_map_head(const struct map *map) {
    const struct evd_count_result *result = map->whole->counts;
    struct evd_strip *head = evd_strip_new(map->arena, true);
    const struct evd_svg_block across = wrap(result->columns->label, right_of(map) - map->left + TOTAL_WIDTH,
                                             NAME_LINES, map->arena),
                               down = wrap(result->rows->label, map->names, NAME_LINES, map->arena);
    const int bottom = clamp(across.height + PADDING + headings_height(map), down.height, INT32_MAX);
    evd_plot_place(&head->markup, &across, (map->left + right_of(map)) / 2, 0, EVD_PLOT_BOLD EVD_PLOT_MIDDLE);
    evd_plot_place(&head->markup, &down, map->left - GAP, bottom - down.height, EVD_PLOT_BOLD EVD_PLOT_END);
    for (size_t at = map->first; at < map->end; at++) {
        const struct evd_svg_block name = heading_of(map, at);
        evd_buffer_print(&head->markup, "<g%s>", style_of(&result->columns->categories.items[at]));
        if (map->are_headings_upright)
            evd_buffer_print(&head->markup, "<g transform=\"translate(%d %d) rotate(-90)\">" EVD_TEXT_FMT "</g>",
                             centre_of(map, at) - name.height / 2, bottom, EVD_TEXT_ARG(evd_buffer_text(&name.markup)));
        else
            evd_plot_place(&head->markup, &name, centre_of(map, at), bottom - name.height, EVD_PLOT_MIDDLE);
        evd_buffer_add_text(&head->markup, EVD_TEXT("</g>\n"));
    }
    evd_plot_text(&head->markup, right_of(map) + TOTAL_WIDTH, bottom - LINE, EVD_PLOT_BOLD EVD_PLOT_END, "All");
    head->height = bottom + PADDING;
    return head;
}

/* A number that does not fit in its bubble stands above it. */
static void draw_bubble(const struct map *map, size_t at, int middle, struct evd_buffer *out) {
    const struct evd_count_result *result = map->whole->counts;
    const struct evd_count_cell *cell = &result->cells.items[at];
    const char *number = evd_count_digits((size_t)cell->study_count, map->arena);
    const double radius = map->radius * sqrt((double)cell->study_count / map->largest);
    const bool is_missing = result->rows->categories.items[cell->row].is_missing ||
                            result->columns->categories.items[cell->column].is_missing;
    const bool holds_number = radius >= DIGIT_WIDTH;
    const int x = centre_of(map, (size_t)cell->column);
    begin_cell(map->whole, at, out);
    evd_buffer_print(out, "<circle cx=\"%d\" cy=\"%d\" r=\"%.2f\" fill=\"%s\"" OUTLINE "/>", x,
                     holds_number ? middle : middle + LINE / 2 - 1, radius, is_missing ? MISSING_FILL : ANSWER_FILL);
    evd_plot_text(out, x, middle - LINE / 2 - (holds_number ? 0 : (int)radius), EVD_PLOT_MIDDLE, number);
    evd_buffer_add_text(out, EVD_TEXT("</g>\n"));
}

static void draw_grid(const struct map *map, int top, int height, struct evd_buffer *out) {
    evd_buffer_print(out, "<path d=\"M%d %dH%dv%dH%d", map->left, top, right_of(map), height, map->left);
    for (int x = map->left; x < right_of(map); x += map->column_width)
        evd_buffer_print(out, "M%d %dv%d", x, top, height);
    evd_buffer_add_text(out, EVD_TEXT("\" fill=\"none\" stroke=\"#d0d0d0\"/>\n"));
}

static const struct evd_strip *draw_map_body(const struct map *map) {
    const struct evd_count_result *result = map->whole->counts;
    struct evd_strip *body = evd_strip_new(map->arena, true);
    for (size_t i = 0, cell = 0; i < result->rows->categories.count; i++) {
        const struct evd_count_category *row = &result->rows->categories.items[i];
        const struct evd_svg_block name = wrap(row->label, map->names, NAME_LINES, map->arena);
        const int height = clamp(name.height + PADDING, 2 * (int)map->radius + PADDING, INT32_MAX),
                  middle = body->height + height / 2;
        evd_strip_break(body, body->height);
        draw_grid(map, body->height, height, &body->markup);
        evd_plot_place(&body->markup, &name, map->left - GAP, middle - name.height / 2,
                       row->is_missing ? EVD_PLOT_END EVD_PLOT_ITALIC : EVD_PLOT_END);
        for (; cell < result->cells.count && result->cells.items[cell].row == (int64_t)i; cell++) {
            const size_t column = (size_t)result->cells.items[cell].column;
            if (column >= map->first && column < map->end) draw_bubble(map, cell, middle, &body->markup);
        }
        evd_plot_text(&body->markup, right_of(map) + TOTAL_WIDTH, middle - LINE / 2, EVD_PLOT_END,
                      evd_count_digits((size_t)row->study_count, map->arena));
        body->height += height;
    }
    return body;
}

static const struct evd_strip *draw_map_foot(const struct map *map) {
    const struct evd_count_result *result = map->whole->counts;
    struct evd_strip *foot = evd_strip_new(map->arena, true);
    evd_plot_text(&foot->markup, map->left - GAP, PADDING, EVD_PLOT_BOLD EVD_PLOT_END, "All");
    for (size_t at = map->first; at < map->end; at++)
        evd_plot_text(&foot->markup, centre_of(map, at), PADDING, EVD_PLOT_MIDDLE,
                      evd_count_digits((size_t)result->columns->categories.items[at].study_count, map->arena));
    evd_plot_text(&foot->markup, right_of(map) + TOTAL_WIDTH, PADDING, EVD_PLOT_BOLD EVD_PLOT_END,
                  evd_count_digits((size_t)result->study_count, map->arena));
    foot->height = PADDING + LINE;
    draw_note(result, map->width, foot);
    return foot;
}

static struct evd_figure_pages draw_map(const struct evd_synthesis_result *whole, struct evd_arena *arena) {
    const struct evd_count_result *result = whole->counts;
    struct map map = {
        .whole = whole, .arena = arena, .names = names_width(result->rows), .largest = (double)largest_cell(result)};
    map.left = MARGIN + map.names + GAP;
    const int room = EVD_STRIP_MAX_WIDTH - MARGIN - TOTAL_WIDTH - map.left;
    const size_t count = result->columns->categories.count, most = (size_t)(room / LEAST_COLUMN_WIDTH),
                 part_count = (count + most - 1) / most, widest = (count + part_count - 1) / part_count;
    map.column_width = clamp(room / (int)widest, LEAST_COLUMN_WIDTH, MOST_COLUMN_WIDTH);
    map.width = map.left + (int)widest * map.column_width + TOTAL_WIDTH + MARGIN;
    map.are_headings_upright = !fit_level(result->columns, map.column_width, arena);
    const int cell = clamp(ROWS_HEIGHT / (int)result->rows->categories.count, 0, map.column_width);
    map.radius = clamp((cell - PADDING) / 2, LEAST_RADIUS, MOST_RADIUS);
    struct evd_figure_part *parts = EVD_NEW_ARRAY(arena, struct evd_figure_part, part_count);
    for (size_t i = 0; i < part_count; i++) {
        map.first = i * count / part_count;
        map.end = (i + 1) * count / part_count;
        parts[i] = (struct evd_figure_part){
            .head = draw_map_head(&map), .body = draw_map_body(&map), .foot = draw_map_foot(&map)};
    }
    const struct evd_figure figure = figure_of(whole, map.width);
    return evd_figure_paginate(&figure, parts, part_count, arena);
}

static struct evd_figure_pages draw_nothing(const struct evd_synthesis_result *whole, struct evd_arena *arena) {
    struct evd_strip *body = evd_strip_new(arena, true);
    const struct evd_figure figure = figure_of(whole, BAR_WIDTH);
    evd_plot_text(&body->markup, MARGIN, 0, "", "No study is counted.");
    body->height = LINE;
    return evd_figure_paginate(&figure, &(struct evd_figure_part){.body = body}, 1, arena);
}

struct evd_figure_pages evd_count_pages(const struct evd_synthesis_result *result, struct evd_arena *arena) {
    const int display = result->synthesis->definition->counts->display.value;
    if (display == EVD_COUNT_TABLE) return (struct evd_figure_pages){0};
    if (result->counts->study_count == 0) return draw_nothing(result, arena);
    return display == EVD_COUNT_MAP ? draw_map(result, arena) : draw_bars(result, arena);
}
