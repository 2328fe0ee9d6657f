#include "formats/figures/forest.h"

#include "evidenced/base/arena.h"
#include "evidenced/domain/manuscript/meta_sentences.h"
#include "formats/figures/bias_svg.h"

/* Keeps what follows a right-to-left name on its right. */
#define LEFT_TO_RIGHT_MARK "\xE2\x80\x8E"

static const struct {
    const char *symbol, *text;
} footnotes[EVD_META_MARKS] = {
    [EVD_META_MARK_ARMS] = {"*", "Arms of the same intervention are combined."},
    [EVD_META_MARK_EXPERIMENTS] = {"†",
                                   "Independent experiments or subgroups are combined. The counts are their sums."},
    [EVD_META_MARK_REVERSED] = {"‡", "The scale runs the other way, so the sign of the effect is reversed."},
    [EVD_META_MARK_CLUSTER] = {"§", "Cluster trial, adjusted by its design effect."},
    [EVD_META_MARK_CORRECTED] = {"¶", "A cell is zero, so 0.5 is added to each cell for this study's effect."},
    [EVD_META_MARK_REPORTED] = {"#", "From the estimate that the study reports."},
    [EVD_META_MARK_FIGURE] = {"^", "Numbers were read from a figure."},
    [EVD_META_MARK_CHANGE] = {"Δ", "Changes from baseline."},
    [EVD_META_MARK_NEGATED] =
        {"~", "The changes are given in the opposite direction, so the sign of the effect is reversed."},
    [EVD_META_MARK_DIVIDED] = {"÷", "The control group is divided between the study's rows."},
    [EVD_META_MARK_SHARED] = {"◊", "The same control group is in several of the study's rows."},
};

#define NEW_SYMBOL "+"

struct notes {
    struct evd_strip *strip;
    struct evd_buffer *out; /* the strip's markup */
    int y, width;
};

static bool is_new(const struct evd_meta_report *report, size_t row) {
    return report->details != NULL && report->details[row].is_new;
}

const char *evd_forest_marks(const struct evd_meta_report *report, size_t row, struct evd_arena *arena) {
    const char *marks = is_new(report, row) ? " " NEW_SYMBOL : "";
    for (enum evd_meta_mark mark = 0; mark < EVD_META_MARKS; mark++)
        if (evd_meta_row_has_mark(report, row, mark))
            marks = EVD_META_PRINT(arena, "%s%s", marks[0] == '\0' ? " " : marks, footnotes[mark].symbol);
    return marks;
}

static void draw_note(struct notes *notes, const char *attributes, const char *text) {
    notes->y += evd_strip_paragraph(notes->strip, FOREST_MARGIN, notes->y, notes->width, attributes, text);
}

static void draw_if(struct notes *notes, bool condition, const char *text) {
    if (condition) draw_note(notes, "", text);
}

static void draw_cautions(struct notes *notes, const struct evd_meta_report *report) {
    struct evd_buffer text;
    evd_buffer_init(&text, notes->out->arena, 256);
    evd_meta_write_cautions(report, &text);
    if (text.size_bytes == 0) return;
    draw_note(notes, EVD_PLOT_BOLD,
              EVD_META_PRINT(text.arena, "Caution: " EVD_TEXT_FMT, EVD_TEXT_ARG(evd_buffer_text(&text))));
    notes->y += FOREST_GAP / 2;
}

/* Several times are in the title and beside the rows. One that all rows share may be in neither. */
static void draw_time(struct notes *notes, const struct evd_meta_report *report) {
    struct evd_arena *arena = notes->out->arena;
    const char *time = evd_meta_pooled_times(report, arena);
    bool is_in_title =
        time[0] == '\0' || (!notes->strip->is_paged && strstr(evd_meta_title(report, arena), time) != NULL);
    draw_if(notes, !evd_meta_times_differ(report, false) && !is_in_title,
            EVD_META_PRINT(arena, "All results are at %s.", time));
}

static void draw_model(struct notes *notes, const struct evd_meta_report *report) {
    const struct evd_meta_result *result = report->result;
    const struct evd_meta_survey survey = evd_meta_survey_of(result);
    struct evd_arena *arena = notes->out->arena;
    if (!survey.has_total && !survey.has_subtotal) return;
    if (survey.has_wald || survey.has_hartung_knapp)
        draw_note(notes, "",
                  EVD_META_PRINT(arena, "Weights and %s are from a %s, with %s intervals.%s",
                                 survey.has_total ? "totals" : "subtotals",
                                 evd_meta_model_name(result->settings.model, result->settings.measure),
                                 survey.has_hartung_knapp ? "Hartung-Knapp" : "Wald",
                                 result->is_within_subgroups ? " The weights are those within each subgroup." : ""));
    draw_if(notes,
            evd_meta_model_is_mantel_haenszel(result->settings.model) && survey.has_total &&
                result->overall.heterogeneity.df + 1 != result->overall.row_count,
            "Q and I² count each experiment, except those in which nobody or everybody had the event.");
}

/* What the methods paragraph says too. */
static void draw_pooling(struct notes *notes, const struct evd_meta_report *report) {
    struct evd_arena *arena = notes->out->arena;
    struct evd_buffer text;
    evd_buffer_init(&text, arena, 256);
    evd_meta_add_exceptions(report, &text);
    evd_meta_add_subgroup_rules(report, &text);
    draw_if(notes, text.size_bytes > 0, evd_text_copy(arena, evd_buffer_text(&text)).bytes);
    draw_if(notes, report->result->subgroup_count > 0 && report->subgroup_by.size_bytes > 0,
            EVD_META_PRINT(arena, "Subgroups: %s", evd_meta_name(report->subgroup_by, "", arena)));
}

static const char *footnote_text(enum evd_meta_mark mark, enum evd_meta_measure measure) {
    if (mark != EVD_META_MARK_CORRECTED) return footnotes[mark].text;
    if (measure == EVD_META_RD) return "A cell is zero, so 0.5 is added to each cell for this study's variance.";
    if (measure == EVD_META_PROPORTION)
        return "Nobody or everybody had the event, so 0.5 is added to both counts for pooling.";
    if (measure == EVD_META_RATE) return "There were no events, so 0.5 is added to their count for pooling.";
    return footnotes[mark].text;
}

static void draw_new(struct notes *notes, const struct evd_meta_report *report) {
    struct evd_arena *arena = notes->out->arena;
    bool has_new = false;
    for (size_t i = 0; i < report->result->row_count; i++)
        has_new |= is_new(report, i);
    draw_if(notes, has_new,
            EVD_META_PRINT(arena, NEW_SYMBOL " New since %s.",
                           evd_meta_name(report->new_since, "the previous version", arena)));
}

static void draw_regression(struct notes *notes, const struct evd_meta_report *report) {
    const struct evd_meta_lines lines = evd_meta_regression_lines(report, notes->out->arena);
    notes->y += FOREST_GAP;
    for (size_t i = 0; i < lines.count; i++)
        draw_note(notes, i == 0 ? EVD_PLOT_BOLD : "", lines.items[i]);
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
        int width = FOREST_BIAS_WIDTH + evd_plot_paragraph_width(evd_judgement_name(judgement));
        if (notes->strip->is_paged && x + width > notes->width) {
            x = FOREST_MARGIN;
            y += FOREST_ROW_HEIGHT;
        }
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
    notes->strip->keeps_next = true;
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
    draw_list(notes, "Not estimable", items, count);
    const struct evd_meta_left_out *left_out = &result->overall.left_out;
    if (count == 0 || !evd_meta_fit_pools(&result->overall) || left_out->row_count == 0) return;
    struct evd_arena *arena = notes->out->arena;
    const char *people = EVD_META_PRINT(arena, " with %s participants", evd_meta_number(left_out->participants, arena));
    bool is_counted = result->settings.conventions == EVD_META_REVMAN_5;
    draw_note(notes, "",
              EVD_META_PRINT(arena, "The %s leaves out %s%s.%s", is_counted ? "pooled estimate" : "total",
                             evd_meta_count(left_out->row_count, left_out->study_count, arena),
                             left_out->participants > 0 ? people : "",
                             is_counted ? " The sums in the line of the total include them." : ""));
}

void evd_forest_draw_notes(const struct evd_meta_report *report, int width, struct evd_strip *strip) {
    struct evd_buffer *out = &strip->markup;
    struct notes notes = {.strip = strip, .out = out, .y = strip->height, .width = width};
    draw_cautions(&notes, report);
    draw_time(&notes, report);
    draw_model(&notes, report);
    draw_pooling(&notes, report);
    draw_new(&notes, report);
    for (enum evd_meta_mark mark = 0; mark < EVD_META_MARKS; mark++)
        draw_if(&notes, evd_meta_has_mark(report, mark),
                EVD_META_PRINT(out->arena, "%s %s", footnotes[mark].symbol,
                               footnote_text(mark, report->result->settings.measure)));
    if (report->bias_column_count > 0) draw_bias_key(&notes, report);
    if (report->result->regression != NULL) draw_regression(&notes, report);
    draw_list(&notes, "Notes", report->notes, report->note_count);
    draw_not_estimable(&notes, report->result);
    draw_list(&notes, "Included studies that are not in the plot", report->omissions, report->omission_count);
    strip->height = notes.y;
}
