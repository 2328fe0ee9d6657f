/* The PRISMA 2020 flow diagram, as a grid of boxes. Each row is as tall as its text needs. Lengths are in pixels. */
#include "evidenced/formats/flow_write.h"
#include "formats/svg_text.h"

#include <inttypes.h>

enum { BOX_WIDTH = 300, PADDING = 10, GAP = 32, MARGIN = 12, BAND = 28, INDENT = 12, ARROW = 8, INCLUDED_HEIGHT = 72 };
enum column { PREVIOUS, MAIN, MAIN_SIDE, OTHER, OTHER_SIDE, COLUMNS };
enum row { IDENTIFIED, SCREENED, SOUGHT, ASSESSED, INCLUDED, TOTAL, POOLED, ROWS };

static const char yellow[] = "#ffc000", grey[] = "#dcdcdc", blue[] = "#a9c9ec";

struct diagram {
    const struct evd_flow_count *counts;
    struct evd_buffer *out;
    int text_width;
    struct evd_svg_block boxes[ROWS][COLUMNS]; /* one without text is not drawn */
    int left[COLUMNS], top[ROWS + 1];
    bool has_previous, has_other;
};

/* Contents. */

static void add_number(struct evd_svg_block *box, int indent, struct evd_text label, int64_t n) {
    struct evd_text digits = evd_text_print(box->markup.arena, "%" PRId64, n);
    struct evd_buffer grouped;
    evd_buffer_init(&grouped, box->markup.arena, 40);
    evd_buffer_add_text(&grouped, EVD_TEXT(" (n = "));
    for (size_t i = 0; i < digits.size_bytes; i++)
        evd_buffer_print(&grouped, "%s%c", i > 0 && (digits.size_bytes - i) % 3 == 0 ? "," : "", digits.bytes[i]);
    evd_buffer_add(&grouped, ")", sizeof ")");
    evd_svg_paragraph(box, indent, label, evd_buffer_text(&grouped).bytes);
}

static void fill(struct diagram *diagram) {
    static const struct line {
        enum row row;
        enum column column;
        enum evd_flow_key key;
        enum { PLAIN, INDENTED, UNLESS_ZERO } style;
    } lines[] = {
        {IDENTIFIED, PREVIOUS, EVD_FLOW_PREVIOUS_STUDIES, PLAIN},
        {IDENTIFIED, PREVIOUS, EVD_FLOW_PREVIOUS_REPORTS, PLAIN},
        {IDENTIFIED, MAIN, EVD_FLOW_DATABASES, INDENTED},
        {IDENTIFIED, MAIN, EVD_FLOW_REGISTERS, INDENTED},
        {IDENTIFIED, MAIN_SIDE, EVD_FLOW_DUPLICATES, INDENTED},
        {IDENTIFIED, MAIN_SIDE, EVD_FLOW_AUTOMATION, INDENTED},
        {IDENTIFIED, MAIN_SIDE, EVD_FLOW_REMOVED, INDENTED},
        {IDENTIFIED, MAIN_SIDE, EVD_FLOW_UNSCREENED, UNLESS_ZERO},
        {IDENTIFIED, OTHER, EVD_FLOW_WEBSITES, INDENTED},
        {IDENTIFIED, OTHER, EVD_FLOW_ORGANISATIONS, INDENTED},
        {IDENTIFIED, OTHER, EVD_FLOW_CITATIONS, INDENTED},
        {IDENTIFIED, OTHER_SIDE, EVD_FLOW_OTHER_DUPLICATES, UNLESS_ZERO},
        {IDENTIFIED, OTHER_SIDE, EVD_FLOW_OTHER_REMOVED, UNLESS_ZERO},
        {IDENTIFIED, OTHER_SIDE, EVD_FLOW_OTHER_SCREENED_OUT, UNLESS_ZERO},
        {IDENTIFIED, OTHER_SIDE, EVD_FLOW_OTHER_UNSCREENED, UNLESS_ZERO},
        {SCREENED, MAIN, EVD_FLOW_SCREENED, PLAIN},
        {SCREENED, MAIN_SIDE, EVD_FLOW_SCREENED_OUT, PLAIN},
        {SOUGHT, MAIN, EVD_FLOW_SOUGHT, PLAIN},
        {SOUGHT, MAIN_SIDE, EVD_FLOW_NOT_RETRIEVED, PLAIN},
        {SOUGHT, MAIN_SIDE, EVD_FLOW_UNASSESSED, UNLESS_ZERO},
        {SOUGHT, OTHER, EVD_FLOW_OTHER_SOUGHT, PLAIN},
        {SOUGHT, OTHER_SIDE, EVD_FLOW_OTHER_NOT_RETRIEVED, PLAIN},
        {SOUGHT, OTHER_SIDE, EVD_FLOW_OTHER_UNASSESSED, UNLESS_ZERO},
        {ASSESSED, MAIN, EVD_FLOW_ASSESSED, PLAIN},
        {ASSESSED, MAIN_SIDE, EVD_FLOW_EXCLUDED, PLAIN},
        {ASSESSED, OTHER, EVD_FLOW_OTHER_ASSESSED, PLAIN},
        {ASSESSED, OTHER_SIDE, EVD_FLOW_OTHER_EXCLUDED, PLAIN},
        {INCLUDED, MAIN, EVD_FLOW_NEW_STUDIES, PLAIN},
        {INCLUDED, MAIN, EVD_FLOW_NEW_REPORTS, PLAIN},
        {TOTAL, MAIN, EVD_FLOW_TOTAL_STUDIES, PLAIN},
        {TOTAL, MAIN, EVD_FLOW_TOTAL_REPORTS, PLAIN},
        {POOLED, MAIN, EVD_FLOW_POOLED_STUDIES, UNLESS_ZERO},
        {POOLED, MAIN, EVD_FLOW_POOLED_REPORTS, UNLESS_ZERO},
    };
    for (const struct line *line = lines; line < lines + sizeof lines / sizeof *lines; line++) {
        struct evd_flow_count count = diagram->counts[line->key];
        struct evd_svg_block *box = &diagram->boxes[line->row][line->column];
        int indent = line->style == INDENTED ? INDENT : 0;
        if (line->style == UNLESS_ZERO && count.n == 0) continue;
        if (!diagram->has_other && line->column >= OTHER) continue;
        if (!diagram->has_previous && (line->column == PREVIOUS || line->row == TOTAL)) continue;
        if (!diagram->has_previous && line->row == INCLUDED)
            count.label = evd_text_from(line->key == EVD_FLOW_NEW_STUDIES ? "Studies included in review"
                                                                          : "Reports of included studies");
        if (box->height == 0) {
            const char *heading =
                line->column == MAIN_SIDE ? "Records removed before screening" : "Records identified from";
            box->width = diagram->text_width;
            evd_buffer_init(&box->markup, diagram->out->arena, EVD_KIB);
            if (indent > 0) evd_svg_paragraph(box, 0, evd_text_from(heading), ":");
        }
        add_number(box, indent, count.label, count.n);
        for (size_t i = 0; i < count.parts.count; i++)
            add_number(box, indent + INDENT, count.parts.items[i].label, count.parts.items[i].n);
    }
}

/* Layout. */

/* 0 for a box that is not drawn. The included box leaves room for the label beside it. */
static int height_of(const struct diagram *diagram, enum row row, enum column column) {
    int text = diagram->boxes[row][column].height, least = row == INCLUDED ? INCLUDED_HEIGHT : 0;
    if (text == 0) return 0;
    return text + 2 * PADDING > least ? text + 2 * PADDING : least;
}

static void lay_out(struct diagram *diagram) {
    for (int column = 0; column < COLUMNS; column++)
        diagram->left[column] = 2 * MARGIN + BAND + (column - (diagram->has_previous ? 0 : 1)) * (BOX_WIDTH + GAP);
    diagram->top[0] = 2 * MARGIN + BAND;
    for (enum row row = IDENTIFIED; row < ROWS; row++) {
        int tallest = 0;
        for (enum column column = PREVIOUS; column < COLUMNS; column++)
            if (height_of(diagram, row, column) > tallest) tallest = height_of(diagram, row, column);
        diagram->top[row + 1] = diagram->top[row] + (tallest == 0 ? 0 : tallest + GAP);
    }
}

/* Drawing. */

/* Down, then sideways. The head is a shape, because not every editor imports markers. */
static void draw_arrow(struct evd_buffer *out, int from_x, int from_y, int x, int y) {
    int dx = ARROW * ((x > from_x) - (x < from_x)), dy = dx == 0 ? ARROW : 0;
    evd_buffer_print(out, "<path d=\"M%d %dV%dH%d\" fill=\"none\" stroke=\"#000\"/><path d=\"M%d %dl%d %dl%d %dz\"/>\n",
                     from_x, from_y, y - dy, x - dx, x, y, -dx - dy / 2, -dy - dx / 2, dy, dx);
}

static void draw_arrows(const struct diagram *diagram, enum row row, enum column column) {
    int x = diagram->left[column], y = diagram->top[row], height = height_of(diagram, row, column);
    int centre = x + BOX_WIDTH / 2;
    if (column == MAIN_SIDE || column == OTHER_SIDE) {
        int beside = height_of(diagram, row, column - 1), middle = y + (beside < height ? beside : height) / 2;
        draw_arrow(diagram->out, x - GAP, middle, x, middle);
        return;
    }
    enum row below = row + 1, joins = column == PREVIOUS ? TOTAL : INCLUDED;
    while (below < ROWS && height_of(diagram, below, column) == 0)
        below++;
    if (below < ROWS)
        draw_arrow(diagram->out, centre, y + height, centre, diagram->top[below]);
    else if (column != MAIN)
        draw_arrow(diagram->out, centre, y + height, diagram->left[MAIN] + (column == OTHER ? BOX_WIDTH : 0),
                   diagram->top[joins] + height_of(diagram, joins, MAIN) / 2);
}

static void draw_box(const struct diagram *diagram, enum row row, enum column column) {
    const struct evd_svg_block *box = &diagram->boxes[row][column];
    int height = height_of(diagram, row, column), inset = (height - box->height) / 2;
    if (height == 0) return;
    evd_buffer_print(diagram->out,
                     "<g transform=\"translate(%d %d)\">"
                     "<rect x=\"%d\" y=\"%d\" width=\"%d\" height=\"%d\" fill=\"#fff\" stroke=\"#000\"/>\n",
                     diagram->left[column] + PADDING, diagram->top[row] + inset, -PADDING, -inset, BOX_WIDTH, height);
    evd_buffer_add_text(diagram->out, evd_buffer_text(&box->markup));
    evd_buffer_add_text(diagram->out, EVD_TEXT("</g>\n"));
    draw_arrows(diagram, row, column);
}

/* Closes the group that positions it. */
static void draw_band(struct evd_buffer *out, int length, const char *colour, const char *label) {
    evd_buffer_print(out,
                     "<rect width=\"%d\" height=\"%d\" rx=\"8\" fill=\"%s\"/>"
                     "<text x=\"%d\" y=\"%d\" text-anchor=\"middle\" font-weight=\"bold\">%s</text></g>\n",
                     length, BAND, colour, length / 2, BAND / 2 + EVD_SVG_FONT_SIZE / 3, label);
}

static void draw_heading(const struct diagram *diagram, enum column column, const char *methods) {
    const char *label = "Previous studies";
    if (column != PREVIOUS)
        label = evd_text_print(diagram->out->arena, "Identification of %sstudies via %s",
                               diagram->has_previous ? "new " : "", methods)
                    .bytes;
    evd_buffer_print(diagram->out, "<g transform=\"translate(%d %d)\">", diagram->left[column], MARGIN);
    draw_band(diagram->out, column == PREVIOUS ? BOX_WIDTH : 2 * BOX_WIDTH + GAP, column == MAIN ? yellow : grey,
              label);
}

static void draw_phase(const struct diagram *diagram, enum row first, enum row last, const char *label) {
    int bottom = diagram->top[last + 1] - GAP;
    evd_buffer_print(diagram->out, "<g transform=\"translate(%d %d) rotate(-90)\">", MARGIN, bottom);
    draw_band(diagram->out, bottom - diagram->top[first], blue, label);
}

static void write_diagram(const struct evd_flow *flow, int text_width, struct evd_buffer *out) {
    const struct evd_flow_count *counts = flow->counts.items;
    struct diagram diagram = {
        .counts = counts,
        .out = out,
        .text_width = text_width,
        .has_previous = !evd_uuid_is_nil(flow->previous) ||
                        counts[EVD_FLOW_PREVIOUS_STUDIES].n + counts[EVD_FLOW_PREVIOUS_REPORTS].n > 0,
        .has_other = counts[EVD_FLOW_WEBSITES].n + counts[EVD_FLOW_ORGANISATIONS].n + counts[EVD_FLOW_CITATIONS].n > 0};
    fill(&diagram);
    lay_out(&diagram);
    int width = diagram.left[diagram.has_other ? OTHER_SIDE : MAIN_SIDE] + BOX_WIDTH + MARGIN;
    int height = diagram.top[ROWS] + (flow->complete ? MARGIN - GAP : 0);
    evd_buffer_print(
        out,
        "<svg xmlns=\"http://www.w3.org/2000/svg\" width=\"%d\" height=\"%d\" viewBox=\"0 0 %d %d\" "
        "font-family=\"Arial, Helvetica, sans-serif\" font-size=\"%d\">\n"
        "<title>PRISMA 2020 flow diagram</title>\n<rect width=\"100%%\" height=\"100%%\" fill=\"#fff\"/>\n",
        width, height, width, height, EVD_SVG_FONT_SIZE);
    if (diagram.has_previous) draw_heading(&diagram, PREVIOUS, "");
    draw_heading(&diagram, MAIN, "databases and registers");
    if (diagram.has_other) draw_heading(&diagram, OTHER, "other methods");
    draw_phase(&diagram, IDENTIFIED, IDENTIFIED, "Identification");
    draw_phase(&diagram, SCREENED, ASSESSED, "Screening");
    draw_phase(&diagram, INCLUDED, POOLED, "Included");
    for (enum row row = IDENTIFIED; row < ROWS; row++)
        for (enum column column = PREVIOUS; column < COLUMNS; column++)
            draw_box(&diagram, row, column);
    if (!flow->complete)
        evd_buffer_print(
            out,
            "<text x=\"%d\" y=\"%d\" font-style=\"italic\">Review in progress: the numbers are not final.</text>\n",
            diagram.left[MAIN], height - MARGIN);
    evd_buffer_add_text(out, EVD_TEXT("</svg>\n"));
}

/* Lines are measured in Arial. DejaVu Sans, its widest usual fallback, takes up to a fifth more. */
void evd_flow_write_svg(const struct evd_flow *flow, struct evd_buffer *out) {
    write_diagram(flow, (BOX_WIDTH - 2 * PADDING) * 5 / 6, out);
}

void evd_flow_write_svg_for_arial(const struct evd_flow *flow, struct evd_buffer *out) {
    write_diagram(flow, BOX_WIDTH - 2 * PADDING, out);
}
