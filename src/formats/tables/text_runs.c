/* A cell's text as a person reads it: `200` with a raised 1 is not 2001, and what is struck out was corrected. */
#include "formats/tables/table_private.h"

enum { LONGEST_MARK_BYTES = 12, LONGEST_UNIT_LETTERS = 2 };

static const char RUNS[] = {EVD_RUN_INHERITED, EVD_RUN_PLAIN, EVD_RUN_STRUCK, EVD_RUN_RAISED, '\0'};

struct run {
    struct evd_text text;
    bool is_struck, is_raised;
};

static struct run take_run(struct evd_text *rest, bool is_cell_struck) {
    int kind = EVD_RUN_INHERITED;
    if (is_among(rest->bytes[0], RUNS)) {
        kind = (uint8_t)rest->bytes[0];
        *rest = tail(*rest, 1);
    }
    const struct evd_text text = until(*rest, RUNS);
    *rest = tail(*rest, text.size_bytes);
    return (struct run){.text = text,
                        .is_struck = kind == EVD_RUN_STRUCK || (kind == EVD_RUN_INHERITED && is_cell_struck),
                        .is_raised = kind == EVD_RUN_RAISED};
}

/* The raised parts of `kg/m2`, `2nd` and `18F` belong to the text. */
static bool is_footnote_mark(struct evd_text before, struct evd_text raised) {
    size_t letters = 0;
    while (letters <= LONGEST_UNIT_LETTERS && is_letter(char_at(before, before.size_bytes - 1 - letters)))
        letters++;
    const bool is_power = letters > 0 && letters <= LONGEST_UNIT_LETTERS && is_listed(raised, "2|3|-1|-2|−1|−2");
    return strip(before).size_bytes > 0 && raised.size_bytes <= LONGEST_MARK_BYTES && !is_power &&
           !is_listed(raised, "|st|nd|rd|th|+|2+");
}

struct evd_cell_formatting evd_text_runs_join(struct evd_text runs, bool is_struck, struct evd_buffer *out) {
    struct evd_cell_formatting formatting = {.is_struck = true};
    const size_t start = out->size_bytes;
    for (struct evd_text rest = runs; rest.size_bytes > 0;) {
        const struct run run = take_run(&rest, is_struck);
        if (!run.is_struck && !run.is_raised && strip(run.text).size_bytes > 0) formatting.is_struck = false;
    }
    bool has_struck_text = false;
    for (struct evd_text rest = runs; rest.size_bytes > 0;) {
        const struct run run = take_run(&rest, is_struck);
        const bool is_struck_text = run.is_struck && strip(run.text).size_bytes > 0;
        has_struck_text |= is_struck_text;
        if (is_struck_text && !formatting.is_struck)
            formatting.had_struck_part = true;
        else if (run.is_raised && is_footnote_mark(tail(evd_buffer_text(out), start), strip(run.text)))
            formatting.had_raised_mark = true;
        else
            evd_buffer_add_text(out, run.text);
    }
    formatting.is_struck &= has_struck_text;
    return formatting;
}
