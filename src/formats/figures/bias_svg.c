#include "evidenced/domain/manuscript/results/figure_notes.h"
#include "evidenced/formats/figures/bias_write.h"

#include "evidenced/base/arena.h"
#include "formats/figures/bias_svg.h"
#include "formats/figures/strip.h"
#include "formats/figures/svg_text.h"

enum {
    MARGIN = 16,
    GAP = 12,
    NAME_WIDTH = 290,
    NAME_BYTES = 300,
    RADIUS = 10,
    ROW_PADDING = 5,
    COLUMN_WIDTH = 34,
    OVERALL_WIDTH = 64,
    BAR_WIDTH = 500,
    BAR_HEIGHT = 26,
    LEGEND_WIDTH = 130,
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
                            .end = figure->form->count};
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

static void place(struct drawing *drawing, const struct evd_svg_block *block, int x, int y, bool is_bold) {
    evd_buffer_print(drawing->out, "<g transform=\"translate(%d %d)\"%s>", x, y,
                     is_bold ? " font-weight=\"bold\"" : "");
    evd_buffer_add_text(drawing->out, evd_buffer_text(&block->markup));
    evd_buffer_add_text(drawing->out, EVD_TEXT("</g>\n"));
}

static void draw_paragraph(struct drawing *drawing, struct evd_text text) {
    struct evd_svg_block block = wrap(drawing, text, drawing->width - 2 * MARGIN);
    evd_strip_break(drawing->strip, drawing->y);
    place(drawing, &block, MARGIN, drawing->y, false);
    drawing->y += block.height;
}

static void draw_symbol(struct evd_buffer *out, enum evd_judgement judgement, int x, int y) {
    evd_buffer_print(out,
                     "<path d=\"M%d %d%s\" fill=\"none\" stroke=\"%s\" stroke-width=\"2\" stroke-linecap=\"round\"/>\n",
                     x, y, looks[judgement].symbol, looks[judgement].ink);
}

void evd_bias_draw_light(struct evd_buffer *out, enum evd_judgement judgement, int x, int y) {
    evd_buffer_print(out, "<circle cx=\"%d\" cy=\"%d\" r=\"%d\" fill=\"%s\" stroke=\"#333\"><title>%s</title></circle>",
                     x, y, RADIUS, looks[judgement].fill, evd_judgement_name(judgement));
    draw_symbol(out, judgement, x, y);
}

/* The form's whole scale, whether or not a judgement was used. */
static void draw_legend(struct drawing *drawing) {
    const struct evd_bias_form *form = drawing->figure->form;
    bool is_offered[EVD_JUDGEMENTS] = {false};
    for (size_t i = 0; i < form->count; i++)
        for (size_t at = 0; at < form->columns[i]->options.count; at++)
            is_offered[evd_judgement_of(&form->columns[i]->options.items[at])] = true;
    int x = MARGIN;
    drawing->y += GAP;
    for (enum evd_judgement judgement = EVD_JUDGEMENT_LOW; (int)judgement < EVD_JUDGEMENTS; judgement++) {
        if (!is_offered[judgement]) continue;
        if (x + LEGEND_WIDTH > drawing->width - MARGIN) {
            x = MARGIN;
            drawing->y += 2 * RADIUS + ROW_PADDING;
        }
        const char *name = evd_judgement_name(judgement);
        evd_bias_draw_light(drawing->out, judgement, x + RADIUS, drawing->y + RADIUS);
        evd_buffer_print(drawing->out, "<text x=\"%d\" y=\"%d\">%s</text>\n", x + 2 * RADIUS + ROW_PADDING,
                         drawing->y + RADIUS + ROW_PADDING, name);
        x += 2 * RADIUS + 2 * GAP + (int)strlen(name) * (DIGIT_WIDTH - 1);
    }
    drawing->y += 2 * RADIUS + GAP;
}

static bool is_overall(const struct evd_bias_form *form, size_t column) {
    return form->has_overall && column == form->count - 1;
}

static int centre_of(const struct drawing *drawing, size_t column) {
    return MARGIN + NAME_WIDTH + GAP + (int)(column - drawing->first) * COLUMN_WIDTH +
           (is_overall(drawing->figure->form, column) ? OVERALL_WIDTH : COLUMN_WIDTH) / 2;
}

static int lights_width(const struct evd_bias_form *form, size_t first, size_t end) {
    return 2 * MARGIN + NAME_WIDTH + GAP + (int)(end - first) * COLUMN_WIDTH +
           (is_overall(form, end - 1) ? OVERALL_WIDTH - COLUMN_WIDTH : 0);
}

static void draw_column_names(struct drawing *drawing) {
    const struct evd_bias_form *form = drawing->figure->form;
    for (size_t i = drawing->first; i < drawing->end; i++) {
        struct evd_text name = evd_text_print(drawing->out->arena, "D%zu", i + 1);
        evd_buffer_print(
            drawing->out, "<text x=\"%d\" y=\"%d\" text-anchor=\"middle\" font-weight=\"bold\">%s</text>\n",
            centre_of(drawing, i), drawing->y + EVD_SVG_FONT_SIZE, is_overall(form, i) ? "Overall" : name.bytes);
    }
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
        place(drawing, &name, MARGIN + ROW_PADDING, drawing->y + ROW_PADDING, false);
        for (size_t i = drawing->first; i < drawing->end; i++)
            evd_bias_draw_light(drawing->out, figure->rows[at].judgements[i], centre_of(drawing, i),
                                drawing->y + height / 2);
        drawing->y += height;
    }
    if (figure->count == 0) draw_paragraph(drawing, EVD_TEXT(EVD_NOTE_NO_JUDGEMENTS));
}

static void draw_domain_names(struct drawing *drawing) {
    const struct evd_bias_form *form = drawing->figure->form;
    for (size_t i = drawing->first; i < drawing->end && !is_overall(form, i); i++)
        draw_paragraph(drawing, evd_text_print(drawing->out->arena, "D%zu: " EVD_TEXT_FMT, i + 1,
                                               EVD_TEXT_ARG(form->columns[i]->label)));
}

#define LIGHTS_TITLE "Risk of bias in each study"

void evd_bias_write_traffic_light(const struct evd_bias_figure *figure, struct evd_buffer *out) {
    struct drawing drawing = begin(figure, lights_width(figure->form, 0, figure->form->count), false, out->arena);
    draw_column_names(&drawing);
    draw_lights(&drawing);
    draw_legend(&drawing);
    draw_domain_names(&drawing);
    evd_figure_write(&(struct evd_figure){.title = EVD_TEXT(LIGHTS_TITLE), .width = drawing.width}, finish(&drawing),
                     out);
}

static struct evd_text describe(const struct evd_bias_figure *figure, struct evd_arena *arena) {
    const struct evd_bias_form *form = figure->form;
    size_t counts[EVD_JUDGEMENTS] = {0};
    const char *separator = " Overall: ";
    struct evd_buffer text;
    evd_buffer_init(&text, arena, 128);
    evd_buffer_add_text(&text, evd_bias_lights_note(figure->count, form->within != NULL, arena));
    for (size_t i = 0; form->has_overall && i < figure->count; i++)
        counts[figure->rows[i].judgements[form->count - 1]]++;
    for (enum evd_judgement judgement = EVD_JUDGEMENT_LOW; (int)judgement < EVD_JUDGEMENTS; judgement++) {
        if (counts[judgement] == 0) continue;
        evd_buffer_print(&text, "%s%s (%zu)", separator, evd_judgement_name(judgement), counts[judgement]);
        separator = ", ";
    }
    if (separator[0] == ',') evd_buffer_add_byte(&text, '.');
    return evd_buffer_text(&text);
}

/* Domains that do not fit beside each other follow as another table. Each page has its key. */
struct evd_figure_pages evd_bias_traffic_light_pages(const struct evd_bias_figure *figure, struct evd_arena *arena) {
    const struct evd_bias_form *form = figure->form;
    size_t count = (form->count + PAGE_COLUMNS - 1) / PAGE_COLUMNS;
    struct evd_figure_part *parts = EVD_NEW_ARRAY(arena, struct evd_figure_part, count);
    struct evd_figure whole = {
        .title = EVD_TEXT(LIGHTS_TITLE), .description = describe(figure, arena), .width = NAME_WIDTH};
    for (size_t i = 0; i < count; i++) {
        size_t first = i * PAGE_COLUMNS, end = i + 1 < count ? first + PAGE_COLUMNS : form->count;
        int width = lights_width(form, first, end);
        struct drawing head = begin(figure, width, true, arena), body = begin(figure, width, true, arena),
                       foot = begin(figure, width, true, arena);
        head.first = body.first = foot.first = first;
        head.end = body.end = foot.end = end;
        if (width > whole.width) whole.width = width;
        foot.width = whole.width;
        draw_column_names(&head);
        draw_lights(&body);
        draw_legend(&foot);
        draw_domain_names(&foot);
        parts[i] = (struct evd_figure_part){.head = finish(&head), .body = finish(&body), .foot = finish(&foot)};
    }
    return evd_figure_paginate(&whole, parts, count, arena);
}

enum { BAR_LEFT = MARGIN + NAME_WIDTH + GAP, SUMMARY_WIDTH = BAR_LEFT + BAR_WIDTH + MARGIN + GAP };

/* A segment shows its symbol and count, or as much of them as fits. */
static void draw_segment(struct drawing *drawing, enum evd_judgement judgement, size_t count, double x, int y) {
    double width = (double)BAR_WIDTH * (double)count / (double)drawing->figure->count;
    struct evd_text number = evd_text_print(drawing->out->arena, "(%zu)", count); /* "+3" would read as a sign */
    int number_width = ((int)number.size_bytes - 1) * DIGIT_WIDTH + 2, middle = (int)(x + width / 2);
    bool has_symbol = width >= 2 * RADIUS + number_width;
    evd_buffer_print(drawing->out,
                     "<rect x=\"%.2f\" y=\"%d\" width=\"%.2f\" height=\"%d\" fill=\"%s\" stroke=\"#333\">"
                     "<title>%s: %zu</title></rect>\n",
                     x, y, width, BAR_HEIGHT, looks[judgement].fill, evd_judgement_name(judgement), count);
    if (has_symbol) draw_symbol(drawing->out, judgement, middle - number_width / 2 - 2, y + BAR_HEIGHT / 2);
    if (width >= number_width + 2)
        evd_buffer_print(drawing->out, "<text x=\"%d\" y=\"%d\" text-anchor=\"middle\" fill=\"%s\">%s</text>\n",
                         middle + (has_symbol ? DIGIT_WIDTH : 0), y + BAR_HEIGHT / 2 + ROW_PADDING,
                         looks[judgement].ink, number.bytes);
}

static void draw_bar(struct drawing *drawing, size_t column) {
    const struct evd_bias_figure *figure = drawing->figure;
    struct evd_svg_block name = wrap(drawing, figure->form->columns[column]->label, NAME_WIDTH);
    int height = name.height > BAR_HEIGHT ? name.height : BAR_HEIGHT;
    size_t counts[EVD_JUDGEMENTS] = {0}, before = 0;
    for (size_t i = 0; i < figure->count; i++)
        counts[figure->rows[i].judgements[column]]++;
    evd_strip_break(drawing->strip, drawing->y);
    place(drawing, &name, MARGIN, drawing->y + (height - name.height) / 2, is_overall(figure->form, column));
    for (enum evd_judgement judgement = EVD_JUDGEMENT_LOW; (int)judgement < EVD_JUDGEMENTS; judgement++) {
        if (counts[judgement] == 0) continue;
        draw_segment(drawing, judgement, counts[judgement],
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
    draw_paragraph(drawing, evd_bias_summary_note(figure->count, figure->form->within != NULL, drawing->out->arena));
}

#define SUMMARY_TITLE "Summary of the risk of bias"

void evd_bias_write_summary(const struct evd_bias_figure *figure, struct evd_buffer *out) {
    struct drawing drawing = begin(figure, SUMMARY_WIDTH, false, out->arena);
    for (size_t i = 0; i < figure->form->count; i++)
        draw_bar(&drawing, i);
    draw_scale(&drawing);
    evd_figure_write(&(struct evd_figure){.title = EVD_TEXT(SUMMARY_TITLE), .width = SUMMARY_WIDTH}, finish(&drawing),
                     out);
}

struct evd_figure_pages evd_bias_summary_pages(const struct evd_bias_figure *figure, struct evd_arena *arena) {
    const struct evd_figure whole = {
        .title = EVD_TEXT(SUMMARY_TITLE), .description = describe(figure, arena), .width = SUMMARY_WIDTH};
    struct drawing body = begin(figure, SUMMARY_WIDTH, true, arena), foot = begin(figure, SUMMARY_WIDTH, true, arena);
    for (size_t i = 0; i < figure->form->count; i++)
        draw_bar(&body, i);
    draw_scale(&foot);
    return evd_figure_paginate(&whole, &(struct evd_figure_part){.body = finish(&body), .foot = finish(&foot)}, 1,
                               arena);
}
