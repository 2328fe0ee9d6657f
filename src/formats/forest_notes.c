#include "formats/forest.h"

#include "evidenced/base/arena.h"
#include "formats/bias_svg.h"

/* Keeps what follows a right-to-left name on its right. */
#define LEFT_TO_RIGHT_MARK "\xE2\x80\x8E"

static const struct {
    const char *symbol, *text;
} footnotes[EVD_META_MARKS] = {
    [EVD_META_MARK_ARMS] = {"*", "Arms of the same intervention are combined."},
    [EVD_META_MARK_EXPERIMENTS] = {"†", "Independent experiments are combined. The counts are their sums."},
    [EVD_META_MARK_REVERSED] = {"‡", "The scale runs the other way, so the sign of the effect is reversed."},
    [EVD_META_MARK_CLUSTER] = {"§", "Cluster trial, adjusted by its design effect."},
    [EVD_META_MARK_CORRECTED] = {"¶", "A cell is zero, so 0.5 is added to each cell for this study's effect."},
    [EVD_META_MARK_REPORTED] = {"#", "From the estimate that the study reports."},
    [EVD_META_MARK_FIGURE] = {"^", "Numbers were read from a figure."},
};

struct notes {
    struct evd_buffer *out;
    int y, width;
};

const char *evd_forest_marks(const struct evd_meta_result *result, size_t row, struct evd_arena *arena) {
    const char *marks = "";
    for (enum evd_meta_mark mark = 0; mark < EVD_META_MARKS; mark++)
        if (evd_meta_row_has_mark(result, row, mark))
            marks = EVD_META_PRINT(arena, "%s%s", marks[0] == '\0' ? " " : marks, footnotes[mark].symbol);
    return marks;
}

static void draw_note(struct notes *notes, const char *attributes, const char *text) {
    notes->y += evd_plot_paragraph(notes->out, FOREST_MARGIN, notes->y, notes->width, attributes, text);
}

static void draw_model(struct notes *notes, const struct evd_meta_report *report) {
    const struct evd_meta_result *result = report->result;
    struct evd_arena *arena = notes->out->arena;
    if (result->overall.row_count < 2) return;
    draw_note(notes, "",
              EVD_META_PRINT(arena, "Weights and totals are from a %s, with %s intervals.",
                             evd_meta_model_name(result->settings.model),
                             result->overall.is_hartung_knapp ? "Hartung-Knapp" : "Wald"));
    if (result->settings.model == EVD_META_MANTEL_HAENSZEL && result->overall.status == EVD_META_FITTED &&
        result->overall.heterogeneity.df + 1 != result->overall.row_count)
        draw_note(notes, "",
                  "Q and I² count each experiment, except those in which nobody or everybody had the event.");
    if (result->is_model_replaced)
        draw_note(notes, "", "Mantel-Haenszel was not used, because it needs both arms' counts from every study.");
    if (result->subgroup_count > 0 && report->subgroup_by.size_bytes > 0)
        draw_note(notes, "", EVD_META_PRINT(arena, "Subgroups: %s", evd_meta_name(report->subgroup_by, "", arena)));
}

static void draw_bias_key(struct notes *notes, const struct evd_meta_report *report) {
    struct evd_arena *arena = notes->out->arena;
    struct evd_buffer key;
    bool is_used[EVD_JUDGEMENTS] = {false};
    evd_buffer_init(&key, arena, 256);
    for (size_t column = 0; column < report->bias_column_count; column++) {
        evd_buffer_print(&key, "%s", column == 0 ? "Risk of bias: " : LEFT_TO_RIGHT_MARK "; ");
        if (report->bias_column_count > 1) evd_buffer_print(&key, "(%zu) ", column + 1);
        evd_buffer_print(&key, "%s", evd_meta_name(report->bias_columns[column], "", arena));
        for (size_t i = 0; i < report->result->row_count; i++)
            if (report->result->rows[i].judgements != NULL) is_used[report->result->rows[i].judgements[column]] = true;
    }
    notes->y += FOREST_GAP;
    draw_note(notes, "", evd_text_copy(arena, evd_buffer_text(&key)).bytes);
    int x = FOREST_MARGIN, y = notes->y + FOREST_ROW_PADDING;
    for (enum evd_judgement judgement = EVD_JUDGEMENT_LOW; (int)judgement < EVD_JUDGEMENTS; judgement++) {
        if (!is_used[judgement]) continue;
        evd_bias_draw_light(notes->out, judgement, x + FOREST_BIAS_WIDTH / 2, y + FOREST_ROW_HEIGHT / 2);
        x += FOREST_BIAS_WIDTH + FOREST_ROW_PADDING;
        evd_plot_text(notes->out, x, y + FOREST_ROW_PADDING, "", evd_judgement_name(judgement));
        x += evd_plot_paragraph_width(evd_judgement_name(judgement)) + FOREST_GAP;
    }
    notes->y = y + FOREST_ROW_HEIGHT;
}

/* By reason, then in the order given. */
static int compare_omissions(const void *left, const void *right) {
    const struct evd_meta_omission *const *a = left, *const *b = right;
    int order = evd_text_compare((*a)->reason, (*b)->reason);
    return order != 0 ? order : (*a > *b) - (*a < *b);
}

static void draw_list(struct notes *notes, const char *heading, const struct evd_meta_omission *items, size_t count) {
    if (count == 0) return;
    struct evd_arena *arena = notes->out->arena;
    const struct evd_meta_omission **sorted = EVD_NEW_ARRAY(arena, const struct evd_meta_omission *, count);
    for (size_t i = 0; i < count; i++)
        sorted[i] = &items[i];
    qsort(sorted, count, sizeof(const struct evd_meta_omission *), compare_omissions);
    notes->y += FOREST_GAP;
    draw_note(notes, EVD_PLOT_BOLD, EVD_META_PRINT(arena, "%s (%zu)", heading, count));
    struct evd_buffer labels;
    evd_buffer_init(&labels, arena, 256);
    for (size_t i = 0; i < count; i++) {
        evd_buffer_print(&labels, "%s%s" LEFT_TO_RIGHT_MARK, labels.size_bytes > 0 ? "; " : "",
                         evd_meta_name(sorted[i]->label, "", arena));
        if (i + 1 < count && evd_text_equal(sorted[i + 1]->reason, sorted[i]->reason)) continue;
        draw_note(notes, "",
                  EVD_META_PRINT(arena, EVD_TEXT_FMT " — %s", EVD_TEXT_ARG(evd_buffer_text(&labels)),
                                 evd_meta_name(sorted[i]->reason, "no reason given", arena)));
        labels.size_bytes = 0;
    }
}

static void draw_not_estimable(struct notes *notes, const struct evd_meta_result *result) {
    struct evd_meta_omission *items = EVD_NEW_ARRAY(notes->out->arena, struct evd_meta_omission, result->row_count);
    size_t count = 0;
    for (size_t i = 0; i < result->row_count; i++) {
        struct evd_text reason =
            evd_text_from(evd_meta_estimability_reason(result->row_results[i].effect.estimability));
        if (reason.size_bytes > 0)
            items[count++] = (struct evd_meta_omission){.label = result->rows[i].label, .reason = reason};
    }
    draw_list(notes, "Not estimable, and not in the totals", items, count);
}

int evd_forest_draw_notes(const struct evd_meta_report *report, int y, int width, struct evd_buffer *out) {
    struct notes notes = {.out = out, .y = y, .width = width};
    draw_model(&notes, report);
    for (enum evd_meta_mark mark = 0; mark < EVD_META_MARKS; mark++)
        if (evd_meta_has_mark(report->result, mark))
            draw_note(&notes, "", EVD_META_PRINT(out->arena, "%s %s", footnotes[mark].symbol, footnotes[mark].text));
    if (report->bias_column_count > 0) draw_bias_key(&notes, report);
    draw_list(&notes, "Notes", report->notes, report->note_count);
    draw_not_estimable(&notes, report->result);
    draw_list(&notes, "Included studies that are not in the plot", report->omissions, report->omission_count);
    return notes.y;
}
