#include "evidenced/formats/bias_write.h"

#include "evidenced/base/arena.h"
#include "formats/bias_svg.h"
#include "formats/svg_text.h"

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
    struct evd_buffer body;
    int width, y;
};

static struct drawing begin(const struct evd_bias_figure *figure, int width, struct evd_arena *arena) {
    struct drawing drawing = {.figure = figure, .width = width, .y = MARGIN};
    evd_buffer_init(&drawing.body, arena, 4096);
    return drawing;
}

static struct evd_svg_block wrap(const struct drawing *drawing, struct evd_text text, int width) {
    struct evd_svg_block block = {.width = width * 7 / 8}; /* a fallback font can be wider than Arial */
    struct evd_text start = evd_text_cut(text, NAME_BYTES);
    evd_buffer_init(&block.markup, drawing->body.arena, 128);
    evd_svg_paragraph(&block, 0, start, start.size_bytes < text.size_bytes ? "..." : "");
    return block;
}

static void place(struct drawing *drawing, const struct evd_svg_block *block, int x, int y, bool is_bold) {
    evd_buffer_print(&drawing->body, "<g transform=\"translate(%d %d)\"%s>", x, y,
                     is_bold ? " font-weight=\"bold\"" : "");
    evd_buffer_add_text(&drawing->body, evd_buffer_text(&block->markup));
    evd_buffer_add_text(&drawing->body, EVD_TEXT("</g>\n"));
}

static void draw_paragraph(struct drawing *drawing, struct evd_text text) {
    struct evd_svg_block block = wrap(drawing, text, drawing->width - 2 * MARGIN);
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
        evd_bias_draw_light(&drawing->body, judgement, x + RADIUS, drawing->y + RADIUS);
        evd_buffer_print(&drawing->body, "<text x=\"%d\" y=\"%d\">%s</text>\n", x + 2 * RADIUS + ROW_PADDING,
                         drawing->y + RADIUS + ROW_PADDING, name);
        x += 2 * RADIUS + 2 * GAP + (int)strlen(name) * (DIGIT_WIDTH - 1);
    }
    drawing->y += 2 * RADIUS + GAP;
}

static void finish(const struct drawing *drawing, const char *title, struct evd_buffer *out) {
    evd_svg_begin(drawing->width, drawing->y + MARGIN, evd_text_from(title), EVD_TEXT(""), out);
    evd_buffer_add_text(out, evd_buffer_text(&drawing->body));
    evd_buffer_add_text(out, EVD_TEXT("</svg>\n"));
}

static bool is_overall(const struct evd_bias_form *form, size_t column) {
    return form->has_overall && column == form->count - 1;
}

static int centre_of(const struct evd_bias_form *form, size_t column) {
    return MARGIN + NAME_WIDTH + GAP + (int)column * COLUMN_WIDTH +
           (is_overall(form, column) ? OVERALL_WIDTH : COLUMN_WIDTH) / 2;
}

static void draw_column_names(struct drawing *drawing) {
    const struct evd_bias_form *form = drawing->figure->form;
    for (size_t i = 0; i < form->count; i++) {
        struct evd_text name = evd_text_print(drawing->body.arena, "D%zu", i + 1);
        evd_buffer_print(
            &drawing->body, "<text x=\"%d\" y=\"%d\" text-anchor=\"middle\" font-weight=\"bold\">%s</text>\n",
            centre_of(form, i), drawing->y + EVD_SVG_FONT_SIZE, is_overall(form, i) ? "Overall" : name.bytes);
    }
    drawing->y += LINE + ROW_PADDING;
}

void evd_bias_write_traffic_light(const struct evd_bias_figure *figure, struct evd_buffer *out) {
    const struct evd_bias_form *form = figure->form;
    size_t domains = form->count - form->has_overall;
    int width = 2 * MARGIN + NAME_WIDTH + GAP + (int)domains * COLUMN_WIDTH + (form->has_overall ? OVERALL_WIDTH : 0);
    struct drawing drawing = begin(figure, width, out->arena);
    draw_column_names(&drawing);
    for (size_t at = 0; at < figure->count; at++) {
        struct evd_svg_block name = wrap(&drawing, figure->rows[at].name, NAME_WIDTH - ROW_PADDING);
        int height = name.height + 2 * ROW_PADDING;
        if (at % 2 == 0)
            evd_buffer_print(&drawing.body, "<rect x=\"%d\" y=\"%d\" width=\"%d\" height=\"%d\" fill=\"#f3f3f3\"/>\n",
                             MARGIN, drawing.y, width - 2 * MARGIN, height);
        place(&drawing, &name, MARGIN + ROW_PADDING, drawing.y + ROW_PADDING, false);
        for (size_t i = 0; i < form->count; i++)
            evd_bias_draw_light(&drawing.body, figure->rows[at].judgements[i], centre_of(form, i),
                                drawing.y + height / 2);
        drawing.y += height;
    }
    if (figure->count == 0) draw_paragraph(&drawing, EVD_TEXT("No study has final judgements yet."));
    draw_legend(&drawing);
    for (size_t i = 0; i < domains; i++)
        draw_paragraph(&drawing,
                       evd_text_print(out->arena, "D%zu: " EVD_TEXT_FMT, i + 1, EVD_TEXT_ARG(form->columns[i]->label)));
    finish(&drawing, "Risk of bias in each study", out);
}

enum { BAR_LEFT = MARGIN + NAME_WIDTH + GAP };

/* A segment shows its symbol and count, or as much of them as fits. */
static void draw_segment(struct drawing *drawing, enum evd_judgement judgement, size_t count, double x, int y) {
    double width = (double)BAR_WIDTH * (double)count / (double)drawing->figure->count;
    struct evd_text number = evd_text_print(drawing->body.arena, "(%zu)", count); /* "+3" would read as a sign */
    int number_width = ((int)number.size_bytes - 1) * DIGIT_WIDTH + 2, middle = (int)(x + width / 2);
    bool has_symbol = width >= 2 * RADIUS + number_width;
    evd_buffer_print(&drawing->body,
                     "<rect x=\"%.2f\" y=\"%d\" width=\"%.2f\" height=\"%d\" fill=\"%s\" stroke=\"#333\">"
                     "<title>%s: %zu</title></rect>\n",
                     x, y, width, BAR_HEIGHT, looks[judgement].fill, evd_judgement_name(judgement), count);
    if (has_symbol) draw_symbol(&drawing->body, judgement, middle - number_width / 2 - 2, y + BAR_HEIGHT / 2);
    if (width >= number_width + 2)
        evd_buffer_print(&drawing->body, "<text x=\"%d\" y=\"%d\" text-anchor=\"middle\" fill=\"%s\">%s</text>\n",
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

void evd_bias_write_summary(const struct evd_bias_figure *figure, struct evd_buffer *out) {
    struct drawing drawing = begin(figure, BAR_LEFT + BAR_WIDTH + MARGIN + GAP, out->arena);
    for (size_t i = 0; i < figure->form->count; i++)
        draw_bar(&drawing, i);
    for (int percent = 0; percent <= 100; percent += 25) {
        int x = BAR_LEFT + BAR_WIDTH * percent / 100;
        evd_buffer_print(
            &drawing.body,
            "<path d=\"M%d %dv%d\" stroke=\"#333\"/><text x=\"%d\" y=\"%d\" text-anchor=\"middle\">%d%%</text>\n", x,
            drawing.y, ROW_PADDING, x, drawing.y + LINE + 2, percent);
    }
    drawing.y += LINE + ROW_PADDING;
    draw_legend(&drawing);
    draw_paragraph(&drawing, evd_text_print(out->arena, "In brackets: the number of %s, unweighted (n = %zu).",
                                            figure->form->within == NULL ? "studies" : "results", figure->count));
    finish(&drawing, "Summary of the risk of bias", out);
}
