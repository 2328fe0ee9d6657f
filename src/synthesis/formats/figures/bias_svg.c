#include "evidenced/synthesis/domain/manuscript/results/figure_notes.h"
#include "evidenced/synthesis/formats/figures/bias_write.h"

#include "evidenced/base/arena.h"
#include "synthesis/formats/figures/bias_svg.h"
#include "synthesis/formats/figures/plot.h"
#include "synthesis/formats/figures/strip.h"

#include <assert.h>

enum {
    MARGIN = 16,
    GAP = 12,
    NAME_WIDTH = 290,
    NAME_BYTES = 300,
    RADIUS = 10,
    ROW_PADDING = 5,
    COLUMN_WIDTH = 34,
    OVERALL_WIDTH = 64,
    POINTS_WIDTH = 2 * COLUMN_WIDTH,
    BAR_WIDTH = 500,
    BAR_HEIGHT = 26,
    LEGEND_WIDTH = 130,
    LEGEND_BYTES = 48,
    DIGIT_WIDTH = 8,
    PAGE_COLUMNS = (EVD_STRIP_MAX_WIDTH - 2 * MARGIN - NAME_WIDTH - GAP - OVERALL_WIDTH) / COLUMN_WIDTH + 1,
    LINE = EVD_SVG_LINE_HEIGHT
};

/* Symbols are strokes, so that they need no font. The fill gets darker as the risk rises. */
static const struct look {
    const char *fill, *ink, *symbol;
} looks[EVD_JUDGEMENTS] = {
#define PLUS     "m-5 0h10m-5-5v10"
#define MINUS    "m-5 0h10"
#define CROSS    "m-4-4l8 8m0-8l-8 8"
#define QUESTION "m-3-3a3 3 0 1 1 4.5 2.6q-1.5 .9-1.5 2.2m0 3.6v.1"
    [EVD_JUDGEMENT_LOW] = {"#b4e6be", "#000", PLUS},
    [EVD_JUDGEMENT_SOME_CONCERNS] = {"#e0a010", "#000", MINUS},
    [EVD_JUDGEMENT_UNCLEAR] = {"#e0a010", "#000", QUESTION},
    [EVD_JUDGEMENT_MODERATE] = {"#e0a010", "#000", "m-5 1q2.5-5 5-1t5-1"},
    [EVD_JUDGEMENT_HIGH] = {"#c0302a", "#fff", CROSS},
    [EVD_JUDGEMENT_SERIOUS] = {"#c0302a", "#fff", "m0-5l5 9h-10z"},
    [EVD_JUDGEMENT_CRITICAL] = {"#40000a", "#fff", "m0-5v6m0 4v.1"},
    [EVD_JUDGEMENT_NO_INFORMATION] = {"#fff", "#000", "m-4.5 0v.1m4.5-.1v.1m4.5-.1v.1"},
    [EVD_JUDGEMENT_NOT_APPLICABLE] = {"#ddd", "#555", "m-4 4l8-8"},
};

struct drawing {
    const struct evd_bias_figure *figure;
    struct evd_strip *strip;
    struct evd_buffer *out; /* the strip's markup */
    int width, y;
    size_t first, end; /* the columns of the traffic lights */
};

static struct drawing begin(const struct evd_bias_figure *figure, int width, bool is_paged, struct evd_arena *arena) {
    struct evd_strip *strip = evd_strip_new(arena, is_paged);
    return (struct drawing){.figure = figure,
                            .strip = strip,
                            .out = &strip->markup,
                            .width = width,
                            .y = is_paged ? 0 : MARGIN,
                            .end = figure->tool->count};
}

static const struct evd_strip *finish(const struct drawing *drawing) {
    drawing->strip->height = drawing->y;
    return drawing->strip;
}

static struct evd_svg_block wrap(const struct drawing *drawing, struct evd_text text, int width) {
    struct evd_svg_block block = {.width = width * 7 / 8}; /* a fallback font can be wider than Arial */
    struct evd_text start = evd_text_cut(text, NAME_BYTES);
    evd_buffer_init(&block.markup, drawing->out->arena, 128);
    evd_svg_paragraph(&block, 0, start, start.size_bytes < text.size_bytes ? "..." : "");
    return block;
}

static void draw_paragraph(struct drawing *drawing, struct evd_text text) {
    struct evd_svg_block block = wrap(drawing, text, drawing->width - 2 * MARGIN);
    evd_strip_break(drawing->strip, drawing->y);
    evd_plot_place(drawing->out, &block, MARGIN, drawing->y, "");
    drawing->y += block.height;
}

static void draw_symbol(struct evd_buffer *out, enum evd_judgement judgement, int x, int y) {
    evd_buffer_print(out,
                     "<path d=\"M%d %d%s\" fill=\"none\" stroke=\"%s\" stroke-width=\"2\" stroke-linecap=\"round\"/>\n",
                     x, y, looks[judgement].symbol, looks[judgement].ink);
}

static void draw_named_light(struct evd_buffer *out, enum evd_judgement judgement, struct evd_text name, int x, int y) {
    evd_buffer_print(out, "<circle cx=\"%d\" cy=\"%d\" r=\"%d\" fill=\"%s\" stroke=\"#333\"><title>", x, y, RADIUS,
                     looks[judgement].fill);
    evd_svg_escape(name, out);
    evd_buffer_add_text(out, EVD_TEXT("</title></circle>"));
    draw_symbol(out, judgement, x, y);
}

void evd_bias_draw_light(struct evd_buffer *out, enum evd_judgement judgement, int x, int y) {
    draw_named_light(out, judgement, evd_text_from(evd_judgement_name(judgement)), x, y);
}

static void draw_tool_name(struct drawing *drawing) {
    if (!drawing->figure->is_named) return;
    struct evd_svg_block name = wrap(drawing, evd_bias_tool_name(drawing->figure->tool), drawing->width - 2 * MARGIN);
    evd_plot_place(drawing->out, &name, MARGIN, drawing->y + GAP, EVD_PLOT_BOLD);
    drawing->y += GAP + name.height + ROW_PADDING;
}

static bool is_overall(const struct evd_bias_tool *tool, size_t column) {
    return tool->has_overall && column == tool->count - 1;
}

/* The names of each symbol, such as "Yes", or "Yes / Partly" where two options share it. Empty: it is not offered. */
struct legend {
    struct evd_text names[EVD_JUDGEMENTS];
};

static bool has_name(struct evd_text names, struct evd_text name) {
    for (size_t at = 0; at + name.size_bytes <= names.size_bytes; at++) {
        const size_t end = at + name.size_bytes;
        if ((at == 0 || (at > 1 && names.bytes[at - 2] == '/')) &&
            memcmp(names.bytes + at, name.bytes, name.size_bytes) == 0 &&
            (end == names.size_bytes || (end + 1 < names.size_bytes && names.bytes[end + 1] == '/')))
            return true;
    }
    return false;
}

static void add_name(struct legend *legend, enum evd_judgement judgement, struct evd_text name,
                     struct evd_arena *arena) {
    struct evd_text *names = &legend->names[judgement];
    if (names->size_bytes == 0)
        *names = name;
    else if (names->size_bytes <= LEGEND_BYTES && !has_name(*names, name))
        *names = evd_text_print(arena, EVD_TEXT_FMT " / " EVD_TEXT_FMT, EVD_TEXT_ARG(*names), EVD_TEXT_ARG(name));
}

/* The whole scale of these columns, whether or not a judgement was used. */
static struct legend legend_of(const struct drawing *drawing, size_t first, size_t end) {
    const struct evd_bias_figure *figure = drawing->figure;
    struct legend legend = {0};
    for (size_t i = first; i < end; i++) {
        const struct evd_question *question = figure->tool->columns[i];
        for (size_t at = 0; at < question->options.count; at++)
            add_name(&legend, evd_judgement_of(&question->options.items[at]),
                     evd_bias_option_text(&question->options.items[at]), drawing->out->arena);
        for (size_t at = 0; at < figure->count; at++)
            if (figure->rows[at].judgements[i] == EVD_JUDGEMENT_NOT_APPLICABLE)
                add_name(&legend, EVD_JUDGEMENT_NOT_APPLICABLE, evd_bias_cell(&figure->rows[at], i),
                         drawing->out->arena);
    }
    return legend;
}

static void draw_legend_line(struct drawing *drawing, const struct legend *legend, const char *start) {
    int x = MARGIN;
    if (start != NULL) {
        evd_buffer_print(drawing->out, "<text x=\"%d\" y=\"%d\">%s</text>\n", x, drawing->y + RADIUS + ROW_PADDING,
                         start);
        x += OVERALL_WIDTH;
    }
    for (enum evd_judgement judgement = EVD_JUDGEMENT_LOW; (int)judgement < EVD_JUDGEMENTS; judgement++) {
        const struct evd_text whole = legend->names[judgement], name = evd_text_cut(whole, LEGEND_BYTES);
        if (name.size_bytes == 0) continue;
        const int width = 2 * RADIUS + 2 * GAP + evd_svg_text_width(name);
        if (x > MARGIN && x + (width > LEGEND_WIDTH ? width : LEGEND_WIDTH) > drawing->width - MARGIN) {
            x = MARGIN;
            drawing->y += 2 * RADIUS + ROW_PADDING;
        }
        draw_named_light(drawing->out, judgement, name, x + RADIUS, drawing->y + RADIUS);
        evd_buffer_print(drawing->out, "<text x=\"%d\" y=\"%d\">", x + 2 * RADIUS + ROW_PADDING,
                         drawing->y + RADIUS + ROW_PADDING);
        evd_svg_escape(name, drawing->out);
        evd_buffer_print(drawing->out, "%s</text>\n", name.size_bytes < whole.size_bytes ? "..." : "");
        x += width;
    }
    drawing->y += 2 * RADIUS + ROW_PADDING;
}

/* An overall rating in other words than the items', such as "Good" after "Yes", gets a line of its own. */
static void draw_legend(struct drawing *drawing) {
    const struct evd_bias_tool *tool = drawing->figure->tool;
    const size_t item_count = evd_bias_item_count(tool);
    const struct legend items = legend_of(drawing, 0, item_count),
                        overall = legend_of(drawing, item_count, tool->count);
    bool is_apart = false;
    for (size_t i = 0; i < EVD_JUDGEMENTS; i++)
        is_apart |= items.names[i].size_bytes > 0 && overall.names[i].size_bytes > 0 &&
                    !evd_text_equal(items.names[i], overall.names[i]);
    const struct legend first = is_apart ? items : legend_of(drawing, 0, tool->count);
    drawing->y += GAP;
    draw_legend_line(drawing, &first, NULL);
    if (is_apart && drawing->end == tool->count) draw_legend_line(drawing, &overall, "Overall:");
    drawing->y += GAP - ROW_PADDING;
}

/* The points stand before the overall rating that they give, or else last. */
static bool shows_points(const struct evd_bias_tool *tool, size_t end) {
    return tool->has_points && end == tool->count;
}

static int points_centre(const struct drawing *drawing) {
    const size_t items = evd_bias_item_count(drawing->figure->tool) - drawing->first;
    return MARGIN + NAME_WIDTH + GAP + (int)items * COLUMN_WIDTH + POINTS_WIDTH / 2;
}

static int centre_of(const struct drawing *drawing, size_t column) {
    const struct evd_bias_tool *tool = drawing->figure->tool;
    return MARGIN + NAME_WIDTH + GAP + (int)(column - drawing->first) * COLUMN_WIDTH +
           (is_overall(tool, column) ? OVERALL_WIDTH / 2 + (tool->has_points ? POINTS_WIDTH : 0) : COLUMN_WIDTH / 2);
}

static int lights_width(const struct evd_bias_tool *tool, size_t first, size_t end) {
    return 2 * MARGIN + NAME_WIDTH + GAP + (int)(end - first) * COLUMN_WIDTH +
           (is_overall(tool, end - 1) ? OVERALL_WIDTH - COLUMN_WIDTH : 0) +
           (shows_points(tool, end) ? POINTS_WIDTH : 0);
}

static void draw_column_name(struct drawing *drawing, int x, struct evd_text name) {
    evd_buffer_print(drawing->out, "<text x=\"%d\" y=\"%d\" text-anchor=\"middle\" font-weight=\"bold\">", x,
                     drawing->y + EVD_SVG_FONT_SIZE);
    evd_svg_escape(name, drawing->out);
    evd_buffer_add_text(drawing->out, EVD_TEXT("</text>\n"));
}

static void draw_column_names(struct drawing *drawing) {
    const struct evd_bias_tool *tool = drawing->figure->tool;
    draw_tool_name(drawing);
    for (size_t i = drawing->first; i < drawing->end; i++)
        draw_column_name(drawing, centre_of(drawing, i),
                         is_overall(tool, i) ? EVD_TEXT("Overall") : evd_bias_item_code(tool, i, drawing->out->arena));
    if (shows_points(tool, drawing->end)) draw_column_name(drawing, points_centre(drawing), EVD_TEXT("Points"));
    drawing->y += LINE + ROW_PADDING;
}

static void draw_lights(struct drawing *drawing) {
    const struct evd_bias_figure *figure = drawing->figure;
    for (size_t at = 0; at < figure->count; at++) {
        struct evd_svg_block name = wrap(drawing, figure->rows[at].name, NAME_WIDTH - ROW_PADDING);
        int height = name.height + 2 * ROW_PADDING;
        evd_strip_break(drawing->strip, drawing->y);
        if (at % 2 == 0)
            evd_buffer_print(drawing->out, "<rect x=\"%d\" y=\"%d\" width=\"%d\" height=\"%d\" fill=\"#f3f3f3\"/>\n",
                             MARGIN, drawing->y, drawing->width - 2 * MARGIN, height);
        evd_plot_place(drawing->out, &name, MARGIN + ROW_PADDING, drawing->y + ROW_PADDING, "");
        for (size_t i = drawing->first; i < drawing->end; i++)
            draw_named_light(drawing->out, figure->rows[at].judgements[i], evd_bias_cell(&figure->rows[at], i),
                             centre_of(drawing, i), drawing->y + height / 2);
        if (shows_points(figure->tool, drawing->end))
            evd_buffer_print(drawing->out, "<text x=\"%d\" y=\"%d\" text-anchor=\"middle\">%lld/%lld</text>\n",
                             points_centre(drawing), drawing->y + height / 2 + ROW_PADDING,
                             (long long)figure->rows[at].points, (long long)figure->rows[at].most_points);
        drawing->y += height;
    }
    if (figure->count == 0) draw_paragraph(drawing, EVD_TEXT(EVD_NOTE_NO_JUDGEMENTS));
}

static void draw_domain_names(struct drawing *drawing) {
    const struct evd_bias_tool *tool = drawing->figure->tool;
    for (size_t i = drawing->first; i < drawing->end && !is_overall(tool, i); i++)
        draw_paragraph(drawing, evd_text_print(drawing->out->arena, "%s: " EVD_TEXT_FMT,
                                               evd_bias_item_code(tool, i, drawing->out->arena).bytes,
                                               EVD_TEXT_ARG(tool->columns[i]->label)));
}

static bool has_one_topic(const struct evd_bias_figure *figure) {
    for (const struct evd_bias_figure *each = figure->next; each != NULL; each = each->next)
        if (evd_bias_aspect(each->tool) != evd_bias_aspect(figure->tool)) return false;
    return true;
}

static struct evd_text lights_title(const struct evd_bias_figure *figure, struct evd_arena *arena) {
    if (!has_one_topic(figure)) return EVD_TEXT("Appraisal of each study");
    return evd_text_print(arena, "%s in each study", evd_bias_heading(figure->tool));
}

static void continue_with(struct drawing *drawing, const struct evd_bias_figure *figure) {
    drawing->figure = figure;
    drawing->end = figure->tool->count;
}

void evd_bias_write_traffic_light(const struct evd_bias_figure *figure, struct evd_buffer *out) {
    struct drawing drawing = begin(figure, 0, false, out->arena);
    for (const struct evd_bias_figure *each = figure; each != NULL; each = each->next) {
        const int width = lights_width(each->tool, 0, each->tool->count);
        if (width > drawing.width) drawing.width = width;
    }
    for (const struct evd_bias_figure *each = figure; each != NULL; each = each->next) {
        continue_with(&drawing, each);
        draw_column_names(&drawing);
        draw_lights(&drawing);
        draw_legend(&drawing);
        draw_domain_names(&drawing);
    }
    evd_figure_write(&(struct evd_figure){.title = lights_title(figure, out->arena), .width = drawing.width},
                     finish(&drawing), out);
}

static void describe_tool(const struct evd_bias_figure *figure, struct evd_buffer *text) {
    const struct evd_bias_tool *tool = figure->tool;
    const struct evd_bias_tally tally = evd_bias_tally_overall(tool, figure->rows, figure->count, text->arena);
    if (figure->is_named) evd_buffer_print(text, EVD_TEXT_FMT ". ", EVD_TEXT_ARG(evd_bias_tool_name(tool)));
    evd_buffer_add_text(text,
                        evd_bias_lights_note(evd_bias_topic(tool), figure->count, tool->within != NULL, text->arena));
    for (size_t i = 0; i < tally.count; i++)
        evd_buffer_print(text, "%s" EVD_TEXT_FMT " (%zu)", i == 0 ? " Overall: " : ", ",
                         EVD_TEXT_ARG(tally.items[i].name), tally.items[i].count);
    if (tally.count > 0) evd_buffer_add_byte(text, '.');
    if (figure->next != NULL) evd_buffer_add_byte(text, ' ');
}

static struct evd_text describe(const struct evd_bias_figure *figure, struct evd_arena *arena) {
    struct evd_buffer text;
    evd_buffer_init(&text, arena, 128);
    for (; figure != NULL; figure = figure->next)
        describe_tool(figure, &text);
    return evd_buffer_text(&text);
}

static size_t page_columns(const struct evd_bias_tool *tool) {
    return PAGE_COLUMNS - (tool->has_points ? POINTS_WIDTH / COLUMN_WIDTH : 0);
}

static struct evd_figure_part lights_part(const struct evd_bias_figure *figure, size_t first, struct evd_figure *whole,
                                          struct evd_arena *arena) {
    const struct evd_bias_tool *tool = figure->tool;
    const size_t end = first + page_columns(tool) < tool->count ? first + page_columns(tool) : tool->count;
    const int width = lights_width(tool, first, end);
    struct drawing head = begin(figure, width, true, arena), body = begin(figure, width, true, arena),
                   foot = begin(figure, width, true, arena);
    head.first = body.first = foot.first = first;
    head.end = body.end = foot.end = end;
    if (width > whole->width) whole->width = width;
    foot.width = whole->width;
    draw_column_names(&head);
    draw_lights(&body);
    draw_legend(&foot);
    draw_domain_names(&foot);
    foot.y += end < tool->count ? GAP : 0;
    return (struct evd_figure_part){.head = finish(&head), .body = finish(&body), .foot = finish(&foot)};
}

/* Items that do not fit beside each other follow as another table. Each page has its key. */
struct evd_figure_pages evd_bias_traffic_light_pages(const struct evd_bias_figure *figure, struct evd_arena *arena) {
    struct evd_figure whole = {
        .title = lights_title(figure, arena), .description = describe(figure, arena), .width = NAME_WIDTH};
    size_t most = 0, count = 0;
    for (const struct evd_bias_figure *each = figure; each != NULL; each = each->next)
        most += each->tool->count / page_columns(each->tool) + 1;
    struct evd_figure_part *parts = EVD_NEW_ARRAY(arena, struct evd_figure_part, most);
    for (const struct evd_bias_figure *each = figure; each != NULL; each = each->next)
        for (size_t first = 0; first < each->tool->count; first += page_columns(each->tool))
            parts[count++] = lights_part(each, first, &whole, arena);
    return evd_figure_paginate(&whole, parts, count, arena);
}

enum { BAR_LEFT = MARGIN + NAME_WIDTH + GAP, SUMMARY_WIDTH = BAR_LEFT + BAR_WIDTH + MARGIN + GAP };

/* A segment shows its symbol and count, or as much of them as fits. */
static void draw_segment(struct drawing *drawing, enum evd_judgement judgement, struct evd_text name, size_t count,
                         double x, int y) {
    double width = (double)BAR_WIDTH * (double)count / (double)drawing->figure->count;
    struct evd_text number = evd_text_print(drawing->out->arena, "(%zu)", count); /* "+3" would read as a sign */
    int number_width = ((int)number.size_bytes - 1) * DIGIT_WIDTH + 2, middle = (int)(x + width / 2);
    bool has_symbol = width >= 2 * RADIUS + number_width;
    evd_buffer_print(drawing->out,
                     "<rect x=\"%.2f\" y=\"%d\" width=\"%.2f\" height=\"%d\" fill=\"%s\" stroke=\"#333\"><title>", x, y,
                     width, BAR_HEIGHT, looks[judgement].fill);
    evd_svg_escape(name, drawing->out);
    evd_buffer_print(drawing->out, ": %zu</title></rect>\n", count);
    if (has_symbol) draw_symbol(drawing->out, judgement, middle - number_width / 2 - 2, y + BAR_HEIGHT / 2);
    if (width >= number_width + 2)
        evd_buffer_print(drawing->out, "<text x=\"%d\" y=\"%d\" text-anchor=\"middle\" fill=\"%s\">%s</text>\n",
                         middle + (has_symbol ? DIGIT_WIDTH : 0), y + BAR_HEIGHT / 2 + ROW_PADDING,
                         looks[judgement].ink, number.bytes);
}

static void draw_bar(struct drawing *drawing, size_t column) {
    const struct evd_bias_figure *figure = drawing->figure;
    struct evd_svg_block name = wrap(drawing, figure->tool->columns[column]->label, NAME_WIDTH);
    int height = name.height > BAR_HEIGHT ? name.height : BAR_HEIGHT;
    const struct legend legend = legend_of(drawing, column, column + 1);
    size_t counts[EVD_JUDGEMENTS] = {0}, before = 0;
    for (size_t i = 0; i < figure->count; i++)
        counts[figure->rows[i].judgements[column]]++;
    evd_strip_break(drawing->strip, drawing->y);
    evd_plot_place(drawing->out, &name, MARGIN, drawing->y + (height - name.height) / 2,
                   is_overall(figure->tool, column) ? EVD_PLOT_BOLD : "");
    for (enum evd_judgement judgement = EVD_JUDGEMENT_LOW; (int)judgement < EVD_JUDGEMENTS; judgement++) {
        if (counts[judgement] == 0) continue;
        draw_segment(drawing, judgement, legend.names[judgement], counts[judgement],
                     BAR_LEFT + (double)BAR_WIDTH * (double)before / (double)figure->count,
                     drawing->y + (height - BAR_HEIGHT) / 2);
        before += counts[judgement];
    }
    drawing->y += height + ROW_PADDING;
}

static void draw_scale(struct drawing *drawing) {
    const struct evd_bias_figure *figure = drawing->figure;
    for (int percent = 0; percent <= 100; percent += 25) {
        int x = BAR_LEFT + BAR_WIDTH * percent / 100;
        evd_buffer_print(
            drawing->out,
            "<path d=\"M%d %dv%d\" stroke=\"#333\"/><text x=\"%d\" y=\"%d\" text-anchor=\"middle\">%d%%</text>\n", x,
            drawing->y, ROW_PADDING, x, drawing->y + LINE + 2, percent);
    }
    drawing->y += LINE + ROW_PADDING;
    draw_legend(drawing);
    draw_paragraph(drawing, evd_bias_summary_note(figure->count, figure->tool->within != NULL, drawing->out->arena));
}

static struct evd_text summary_title(const struct evd_bias_figure *figure, struct evd_arena *arena) {
    return evd_text_print(arena, "Summary of the %s",
                          has_one_topic(figure) ? evd_bias_topic(figure->tool) : "appraisal");
}

static void draw_bars(struct drawing *drawing) {
    for (size_t i = 0; i < drawing->figure->tool->count; i++)
        draw_bar(drawing, i);
}

void evd_bias_write_summary(const struct evd_bias_figure *figure, struct evd_buffer *out) {
    struct drawing drawing = begin(figure, SUMMARY_WIDTH, false, out->arena);
    for (const struct evd_bias_figure *each = figure; each != NULL; each = each->next) {
        continue_with(&drawing, each);
        draw_tool_name(&drawing);
        draw_bars(&drawing);
        draw_scale(&drawing);
    }
    evd_figure_write(&(struct evd_figure){.title = summary_title(figure, out->arena), .width = SUMMARY_WIDTH},
                     finish(&drawing), out);
}

struct evd_figure_pages evd_bias_summary_pages(const struct evd_bias_figure *figure, struct evd_arena *arena) {
    const struct evd_figure whole = {
        .title = summary_title(figure, arena), .description = describe(figure, arena), .width = SUMMARY_WIDTH};
    struct evd_figure_part parts[EVD_MOST_TOOLS];
    size_t count = 0;
    for (const struct evd_bias_figure *each = figure; each != NULL; each = each->next) {
        assert(count < EVD_MOST_TOOLS);
        struct drawing head = begin(each, SUMMARY_WIDTH, true, arena), body = begin(each, SUMMARY_WIDTH, true, arena),
                       foot = begin(each, SUMMARY_WIDTH, true, arena);
        draw_tool_name(&head);
        draw_bars(&body);
        draw_scale(&foot);
        parts[count++] = (struct evd_figure_part){
            .head = each->is_named ? finish(&head) : NULL, .body = finish(&body), .foot = finish(&foot)};
    }
    return evd_figure_paginate(&whole, parts, count, arena);
}
