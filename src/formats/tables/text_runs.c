/* A cell's text as a person reads it: `10` with a raised 5 is not 105, and what is struck out was corrected. */
#include "formats/input/superscript.h"
#include "formats/tables/table_private.h"

#include <utf8proc.h>

static const char RUNS[] = {EVD_RUN_INHERITED,     EVD_RUN_PLAIN,   EVD_RUN_STRUCK,         EVD_RUN_RAISED,
                            EVD_RUN_STRUCK_RAISED, EVD_RUN_LOWERED, EVD_RUN_STRUCK_LOWERED, '\0'};
static const char *const RUNS_WITH_FONT = RUNS + 1;

struct run {
    struct evd_text text;
    enum evd_text_run position; /* EVD_RUN_PLAIN, EVD_RUN_RAISED or EVD_RUN_LOWERED */
    bool is_struck;             /* never if it is blank */
};

/* The runs of one cell that are still to be read. */
struct cursor {
    struct evd_text rest;
    unsigned font; /* of the runs that have none of their own */
    bool skips_struck;
    bool has_letters;
};

static bool next_run(struct cursor *cursor, struct run *ret_run) {
    while (cursor->rest.size_bytes > 0) {
        const bool has_kind = is_among(cursor->rest.bytes[0], RUNS);
        const unsigned kind =
            is_among(cursor->rest.bytes[0], RUNS_WITH_FONT) ? (uint8_t)cursor->rest.bytes[0] : cursor->font;
        const struct evd_text text = until(tail(cursor->rest, has_kind), RUNS);
        const bool is_struck = (kind & EVD_RUN_STRUCK_BIT) != 0 && strip(text).size_bytes > 0;
        cursor->rest = tail(cursor->rest, has_kind + text.size_bytes);
        if (text.size_bytes == 0 || (is_struck && cursor->skips_struck)) continue;
        *ret_run = (struct run){.text = text, .position = kind & ~EVD_RUN_STRUCK_BIT, .is_struck = is_struck};
        return true;
    }
    return false;
}

static bool has_letter(struct evd_text text) {
    int32_t point;
    utf8proc_ssize_t size;
    while ((size = utf8proc_iterate((const uint8_t *)text.bytes, (utf8proc_ssize_t)text.size_bytes, &point)) > 0) {
        const utf8proc_category_t category = utf8proc_category(point);
        if (category >= UTF8PROC_CATEGORY_LU && category <= UTF8PROC_CATEGORY_LO) return true;
        text = tail(text, (size_t)size);
    }
    return false;
}

/* A cell that has only its own font is raised or lowered against nothing, and so is read as plain text. */
static struct cursor open_runs(struct evd_text runs, enum evd_text_run font,
                               struct evd_cell_formatting *ret_formatting) {
    struct cursor cursor = {.rest = runs, .font = font};
    if (find_any(runs, RUNS_WITH_FONT) == runs.size_bytes) cursor.font = EVD_RUN_PLAIN | (font & EVD_RUN_STRUCK_BIT);
    bool has_struck_text = false;
    struct run run;
    for (struct cursor each = cursor; next_run(&each, &run);) {
        has_struck_text |= run.is_struck;
        cursor.skips_struck |= !run.is_struck && run.position != EVD_RUN_RAISED && strip(run.text).size_bytes > 0;
    }
    for (struct cursor each = cursor; !cursor.has_letters && next_run(&each, &run);)
        cursor.has_letters = has_letter(run.text);
    *ret_formatting = (struct evd_cell_formatting){.is_struck = has_struck_text && !cursor.skips_struck,
                                                   .had_struck_part = has_struck_text && cursor.skips_struck};
    return cursor;
}

/* A raised part counts, because it may be left out as the footnote mark of a number. */
static bool ends_with_number(struct evd_text text) {
    const size_t last = text.size_bytes - 1;
    return is_digit(char_at(text, last - is_among(char_at(text, last), ".,"))) || ends(text, EVD_RAISED_END);
}

static bool begins_with_number(struct evd_text text) {
    return is_digit(char_at(text, is_among(char_at(text, 0), ".,")));
}

/*
 * Would this run, and those after it in the same position, change a number if they were plain? Their digits would if
 * they touch a number, or if the cell has no words. `CO2` and `kg/m2` are typed both ways, and mean the same.
 */
static bool changes_number(struct evd_text before, struct run run, struct cursor after) {
    const enum evd_text_run position = run.position;
    bool has_digit = false, has_run = true;
    if (position == EVD_RUN_PLAIN) return false;
    for (; has_run && run.position == position; has_run = next_run(&after, &run))
        has_digit |= find_any(run.text, "0123456789") < run.text.size_bytes;
    return has_digit && (!after.has_letters || ends_with_number(before) || (has_run && begins_with_number(run.text)));
}

static void add_subscripts(struct evd_text text, struct evd_buffer *out) {
    static const char *const subscripts[] = {"₀", "₁", "₂", "₃", "₄", "₅", "₆", "₇", "₈", "₉"};
    for (size_t i = 0; i < text.size_bytes; i++)
        evd_buffer_add_text(out, is_digit(text.bytes[i]) ? evd_text_from(subscripts[text.bytes[i] - '0'])
                                                         : head(tail(text, i), 1));
}

static void add_superscripts(struct evd_text spaced, struct evd_buffer *out) {
    const struct evd_text text = strip(spaced);
    evd_superscript_add(text, out);
    evd_buffer_add_text(out, tail(spaced, (size_t)(text.bytes - spaced.bytes) + text.size_bytes));
}

/* Raised runs that touch are one part, as when a minus sign has another font than its digit. */
static void add_enclosed(struct evd_text text, bool continues_part, struct evd_buffer *out) {
    if (continues_part)
        out->size_bytes--;
    else
        evd_buffer_add_text(out, EVD_TEXT(EVD_RAISED_START));
    evd_buffer_add_text(out, text);
    evd_buffer_add_text(out, EVD_TEXT(EVD_RAISED_END));
}

struct evd_cell_formatting evd_text_runs_join(struct evd_text runs, enum evd_text_run font, bool encloses_raised,
                                              struct evd_buffer *out) {
    struct evd_cell_formatting formatting = {0};
    if (font == EVD_RUN_PLAIN && find_any(runs, RUNS) == runs.size_bytes) { /* as nearly all cells are */
        evd_buffer_add_text(out, runs);
        return formatting;
    }
    struct cursor cursor = open_runs(runs, font, &formatting);
    const size_t start = out->size_bytes;
    enum evd_text_run position = EVD_RUN_PLAIN;
    bool keeps_position = false;
    for (struct run run; next_run(&cursor, &run); position = run.position) {
        const struct evd_text before = tail(evd_buffer_text(out), start);
        const bool is_raised = run.position == EVD_RUN_RAISED && strip(run.text).size_bytes > 0;
        if (run.position != position) keeps_position = changes_number(before, run, cursor);
        if (is_raised && encloses_raised)
            add_enclosed(run.text, ends(before, EVD_RAISED_END), out);
        else if (is_raised && keeps_position)
            add_superscripts(run.text, out);
        else if (run.position == EVD_RUN_LOWERED && keeps_position)
            add_subscripts(run.text, out);
        else
            evd_buffer_add_text(out, run.text);
    }
    return formatting;
}
