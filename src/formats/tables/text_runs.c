/* A cell's text as a person reads it: `10` with a raised 5 is not 105, and what is struck out was corrected. */
#include "formats/input/superscript.h"
#include "formats/tables/table_private.h"

static const char RUNS[] = {EVD_RUN_INHERITED,     EVD_RUN_PLAIN,   EVD_RUN_STRUCK,         EVD_RUN_RAISED,
                            EVD_RUN_STRUCK_RAISED, EVD_RUN_LOWERED, EVD_RUN_STRUCK_LOWERED, '\0'};

struct run {
    struct evd_text text;
    bool is_struck, is_raised, is_lowered;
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
                        .is_struck = kind == EVD_RUN_INHERITED ? is_cell_struck : (kind & EVD_RUN_STRUCK_BIT) != 0,
                        .is_raised = (kind & ~EVD_RUN_STRUCK_BIT) == EVD_RUN_RAISED,
                        .is_lowered = (kind & ~EVD_RUN_STRUCK_BIT) == EVD_RUN_LOWERED};
}

/* `start` is where the cell begins in `out`. NUL if it has no text yet. */
static char last_byte(const struct evd_buffer *out, size_t start) {
    const struct evd_text text = tail(evd_buffer_text(out), start);
    return char_at(text, text.size_bytes - 1);
}

/* `CO2` and `FEV1` are typed both ways, and mean the same. Only digits that would lengthen a number stay lowered. */
static void add_unraised(struct run run, size_t start, struct evd_buffer *out) {
    static const char *const subscripts[] = {"₀", "₁", "₂", "₃", "₄", "₅", "₆", "₇", "₈", "₉"};
    const size_t lowered = run.is_lowered && is_digit(last_byte(out, start)) ? span_digits(run.text) : 0;
    for (size_t i = 0; i < lowered; i++)
        evd_buffer_add_text(out, evd_text_from(subscripts[run.text.bytes[i] - '0']));
    evd_buffer_add_text(out, tail(run.text, lowered));
}

/* Raised runs that touch are one part, as when a minus sign has another font than its digit. */
static void add_raised(struct evd_text text, size_t start, struct evd_buffer *out) {
    if (last_byte(out, start) == EVD_RAISED_END[0])
        out->size_bytes--;
    else
        evd_buffer_add_text(out, EVD_TEXT(EVD_RAISED_START));
    evd_buffer_add_text(out, text);
    evd_buffer_add_text(out, EVD_TEXT(EVD_RAISED_END));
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
        const bool has_text = strip(run.text).size_bytes > 0;
        has_struck_text |= run.is_struck && has_text;
        if (run.is_struck && has_text && !formatting.is_struck)
            formatting.had_struck_part = true;
        else if (run.is_raised && has_text)
            add_raised(run.text, start, out);
        else
            add_unraised(run, start, out);
    }
    formatting.is_struck &= has_struck_text;
    return formatting;
}

/* Does this run have a digit, or the next one if it is raised too? */
static bool raises_digit(struct run run, struct evd_text rest) {
    if (find_any(run.text, "0123456789") < run.text.size_bytes) return true;
    const struct run next = rest.size_bytes > 0 ? take_run(&rest, false) : (struct run){0};
    return next.is_raised && is_digit(char_at(next.text, 0));
}

void evd_text_runs_flatten(struct evd_text runs, struct evd_buffer *out) {
    const size_t start = out->size_bytes;
    bool keeps_raised = false;
    for (struct evd_text rest = runs; rest.size_bytes > 0;) {
        const struct run run = take_run(&rest, false);
        const struct evd_text text = strip(run.text);
        keeps_raised = run.is_raised && (keeps_raised || (is_digit(last_byte(out, start)) && raises_digit(run, rest)));
        if (!keeps_raised || text.size_bytes == 0) {
            add_unraised(run, start, out);
            continue;
        }
        evd_superscript_add(text, out);
        evd_buffer_add_text(out, tail(run.text, (size_t)(text.bytes - run.text.bytes) + text.size_bytes));
    }
}
