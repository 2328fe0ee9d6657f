#include "synthesis/formats/figures/forest.h"

#include "evidenced/base/arena.h"
#include "evidenced/synthesis/domain/manuscript/meta_correlated.h"
#include "evidenced/synthesis/domain/manuscript/meta_sentences.h"
#include "evidenced/synthesis/domain/manuscript/meta_size.h"
#include "evidenced/synthesis/domain/manuscript/results/plot_notes.h"
#include "evidenced/synthesis/domain/wording/counts.h"
#include "synthesis/formats/figures/bias_svg.h"

/* Keeps what follows a right-to-left name on its right. */
#define LEFT_TO_RIGHT_MARK "\xE2\x80\x8E"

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
            marks = EVD_META_PRINT(arena, "%s%s", marks[0] == '\0' ? " " : marks, evd_meta_mark_symbol(mark));
    return marks;
}

static void draw_note(struct notes *notes, const char *attributes, const char *text) {
    notes->y += evd_strip_paragraph(notes->strip, FOREST_MARGIN, notes->y, notes->width, attributes, text);
}

static void draw_if(struct notes *notes, bool condition, const char *text) {
    if (condition) draw_note(notes, "", text);
}

static void draw_any(struct notes *notes, const char *text) {
    draw_if(notes, text[0] != '\0', text);
}

static void draw_cautions(struct notes *notes, const struct evd_meta_report *report) {
    struct evd_buffer text;
    evd_buffer_init(&text, notes->out->arena, 256);
    evd_meta_write_cautions(report, &text);
    /* The console and the checks say this beside the plot, but a file travels alone. */
    if (report->opposed_controls.count > 0)
        evd_buffer_print(&text, "%sStudies whose control is grouped opposite those of the others: %s.",
                         text.size_bytes > 0 ? " " : "", evd_name_list_text(&report->opposed_controls, text.arena));
    if (text.size_bytes == 0) return;
    draw_note(notes, EVD_PLOT_BOLD,
              EVD_META_PRINT(text.arena, "Caution: " EVD_TEXT_FMT, EVD_TEXT_ARG(evd_buffer_text(&text))));
    notes->y += FOREST_GAP / 2;
}

/* What the methods paragraph says too. */
static void draw_pooling(struct notes *notes, const struct evd_meta_report *report) {
    struct evd_arena *arena = notes->out->arena;
    struct evd_sentences text = {.arena = arena};
    evd_meta_add_exceptions(report, &text);
    evd_correlated_add_other_results(report->result, &text);
    evd_correlated_add_weight_note(report->result, &text);
    evd_meta_add_subgroup_rules(report, &text);
    draw_any(notes, evd_sentences_text(text).bytes);
    draw_if(notes, report->result->subgroup_count > 0 && report->subgroup_by.size_bytes > 0,
            EVD_META_PRINT(arena, "Subgroups: %s", evd_meta_name(report->subgroup_by, "", arena)));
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

static void draw_bias_key(struct notes *notes, const struct evd_meta_report *report) {
    struct evd_arena *arena = notes->out->arena;
    struct evd_buffer key;
    bool is_used[EVD_JUDGEMENTS] = {false};
    evd_buffer_init(&key, arena, 256);
    for (size_t column = 0; column < report->bias_column_count; column++) {
        evd_buffer_print(&key, "%s", column == 0 ? "Risk of bias: " : LEFT_TO_RIGHT_MARK "; ");
        if (report->bias_column_count > 1) evd_buffer_print(&key, "(%zu) ", column + 1);
        evd_buffer_print(&key, "%s", evd_meta_name(report->bias_columns[column], "", arena));
        for (size_t i = 0; i < report->result->row_count; i++) {
            const enum evd_judgement *judgements = report->result->rows[i].judgements;
            is_used[judgements == NULL ? EVD_JUDGEMENT_NONE : judgements[column]] = true;
        }
    }
    if (is_used[EVD_JUDGEMENT_NONE]) evd_buffer_print(&key, LEFT_TO_RIGHT_MARK ". A dot (·) means no judgement.");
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
    size_t unsought = 0;
    for (size_t i = 0; i < count; i++) {
        unsought += sorted[i]->is_unsought;
        if (sorted[i]->is_unsought) continue;
        evd_buffer_print(&labels, "%s%s" LEFT_TO_RIGHT_MARK, labels.size_bytes > 0 ? "; " : "",
                         evd_meta_name(sorted[i]->label, "", arena));
        if (i + 1 < count && evd_text_equal(sorted[i + 1]->reason, sorted[i]->reason)) continue;
        draw_note(notes, "",
                  EVD_META_PRINT(arena, EVD_TEXT_FMT " — %s", EVD_TEXT_ARG(evd_buffer_text(&labels)),
                                 evd_meta_name(sorted[i]->reason, "no reason given", arena)));
        labels.size_bytes = 0;
    }
    draw_if(notes, unsought > 0,
            EVD_META_PRINT(arena, "It is not recorded whether %s reported this outcome.",
                           evd_count_studies(unsought, arena)));
}

static void draw_not_estimable(struct notes *notes, const struct evd_meta_report *report) {
    const struct evd_meta_result *result = report->result;
    struct evd_meta_omission *items = EVD_NEW_ARRAY(notes->out->arena, struct evd_meta_omission, result->row_count);
    size_t count = 0;
    for (size_t i = 0; i < result->row_count; i++) {
        struct evd_text reason = evd_text_from(
            evd_meta_not_estimable_note(report, result->row_results[i].effect.estimability, notes->out->arena));
        if (reason.size_bytes > 0)
            items[count++] = (struct evd_meta_omission){.label = result->rows[i].label, .reason = reason};
    }
    draw_list(notes, "Not estimable", items, count);
    if (count > 0) draw_any(notes, evd_meta_left_out_note(report, notes->out->arena));
}

void evd_forest_draw_notes(const struct evd_meta_report *report, int width, struct evd_strip *strip) {
    struct evd_buffer *out = &strip->markup;
    struct notes notes = {.strip = strip, .out = out, .y = strip->height, .width = width};
    if (!report->omits_cautions) draw_cautions(&notes, report);
    draw_any(&notes, evd_meta_direction_note(report));
    draw_any(&notes, evd_meta_stated_size_note(report, out->arena));
    draw_any(&notes, evd_meta_time_note(report, !strip->is_paged, out->arena));
    draw_any(&notes, evd_meta_model_note(report->result, out->arena));
    draw_any(&notes, evd_meta_heterogeneity_note(report, out->arena));
    if (evd_meta_fit_predicts(&report->result->overall))
        draw_any(&notes, evd_meta_prediction_note(&report->result->overall));
    draw_pooling(&notes, report);
    draw_new(&notes, report);
    for (enum evd_meta_mark mark = 0; mark < EVD_META_MARKS; mark++)
        draw_if(&notes, evd_meta_has_mark(report, mark),
                EVD_META_PRINT(out->arena, "%s %s", evd_meta_mark_symbol(mark),
                               evd_meta_mark_note(report, mark, out->arena)));
    if (report->bias_column_count > 0) draw_bias_key(&notes, report);
    draw_list(&notes, "Notes", report->notes, report->note_count);
    draw_not_estimable(&notes, report);
    draw_list(&notes, "Included studies that are not in the plot", report->omissions, report->omission_count);
    strip->height = notes.y;
}
