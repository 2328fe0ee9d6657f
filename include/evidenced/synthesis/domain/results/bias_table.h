/* A form's appraisal as a table: a row for each study or result, and for each tool that applies to it. Pure. */
#ifndef EVIDENCED_SYNTHESIS_DOMAIN_RESULTS_BIAS_TABLE_H
#define EVIDENCED_SYNTHESIS_DOMAIN_RESULTS_BIAS_TABLE_H

#include "evidenced/domain/forms/elements.h"
#include "evidenced/domain/forms/measure.h"

/* The judgements with one `toolId`. Those without any are a tool too, which has no name and rates bias. */
struct evd_bias_tool {
    struct evd_text id;
    const struct evd_appraisal_tool *about; /* NULL without an id */
    const struct evd_question **columns;    /* the items in the form's order, then the overall judgement if any */
    size_t count;
    const struct evd_question *within; /* NULL: the study as a whole is judged */
    bool has_overall, has_points;
    bool has_own_codes; /* each item has a different `itemCode` */
    bool has_cut_offs;  /* then the last column is not in the form, and its options are the cut-offs */
};

struct evd_bias_form {
    const struct evd_definition *definition;
    struct evd_bias_tool *tools; /* in the order of their first items */
    size_t count;
    bool has_points, has_overall; /* one of its tools has */
};

/** Borrows from the definition. */
struct evd_bias_form evd_bias_form_of(const struct evd_definition *newest, struct evd_arena *arena);

/** Does one of its tools rate bias, rather than quality or applicability? */
bool evd_bias_form_rates_bias(const struct evd_bias_form *form);

/** What the tool judges: "study", "outcome" or "result". Static. */
const char *evd_bias_subject(const struct evd_bias_tool *tool);

/** What it rates: "risk of bias", "quality" or "applicability". Static. */
const char *evd_bias_topic(const struct evd_bias_tool *tool);

/** The same at the start of a sentence. */
const char *evd_bias_heading(const struct evd_bias_tool *tool);

/** The tool's name, or "Other domains" if it has none. */
struct evd_text evd_bias_tool_name(const struct evd_bias_tool *tool);

/** The short name of an item in figures and tables: its own code, or else "D1" for a domain of bias and "Q1". */
struct evd_text evd_bias_item_code(const struct evd_bias_tool *tool, size_t column, struct evd_arena *arena);

/** "Good (7 points or more), Fair (4 to 6 points) and Poor (0 to 3 points)". Empty without cut-offs. */
struct evd_text evd_bias_cut_offs_text(const struct evd_bias_tool *tool, struct evd_arena *arena);

static inline enum evd_appraisal_aspect evd_bias_aspect(const struct evd_bias_tool *tool) {
    return tool->about == NULL ? EVD_RATES_BIAS : (enum evd_appraisal_aspect)tool->about->rates.value;
}

static inline size_t evd_bias_item_count(const struct evd_bias_tool *tool) {
    return tool->count - tool->has_overall;
}

/** Are its items risks of bias, so that the worst can stand for all? One "No" on a checklist is no such thing. */
static inline bool evd_bias_has_domains(const struct evd_bias_tool *tool) {
    return evd_bias_aspect(tool) == EVD_RATES_BIAS && !tool->has_points;
}

struct evd_bias_row {
    struct evd_text name;           /* of the result, unique in the study and tool; empty for the study as a whole */
    struct evd_text own_name;       /* what the study calls a result that is listed under another name, or empty */
    size_t tool;                    /* its index in the form */
    enum evd_judgement *judgements; /* by column; "not applicable" where a condition rules the question out */
    const struct evd_question_option **options; /* by column, borrowed from the form; NULL where none was chosen */
    int64_t points, most_points;                /* of the items that apply */
    /* In analyses: the overall judgement or cut-off, or else the worst domain. None for applicability, and for a
     * checklist that has neither. */
    enum evd_judgement risk;
    size_t number_bytes; /* of the " #2" that ends a repeated name */
    size_t element;      /* the index of the one that it judges */
    bool is_complete;
};

/** The row's name without the number that marks a repeat. */
static inline struct evd_text evd_bias_row_title(const struct evd_bias_row *row) {
    return (struct evd_text){row->name.bytes, row->name.size_bytes - row->number_bytes};
}

/**
 * One study's rows by tool and name, in the arena. Returns their number, which is at least one. A tool has no row where
 * the study's answers, such as its design, rule out all of its questions.
 */
size_t evd_bias_rows(const struct evd_bias_form *form, const struct evd_elements *elements, struct evd_arena *arena,
                     struct evd_bias_row **ret_rows);

/** A copy in the arena, with `name` as it is given. */
struct evd_bias_row evd_bias_row_copy(const struct evd_bias_tool *tool, const struct evd_bias_row *row,
                                      struct evd_text name, struct evd_arena *arena);

/** What tables call an option: its label if it has a rating, and otherwise the name of its judgement. */
struct evd_text evd_bias_option_text(const struct evd_question_option *option);

/** The same for a cell. Empty if it is not judged. */
struct evd_text evd_bias_cell(const struct evd_bias_row *row, size_t column);

struct evd_bias_tally {
    struct evd_bias_share {
        struct evd_text name;
        size_t count;
    } * items;
    size_t count;
};

/** How often each overall rating occurs in these complete rows, from the best. Empty if the tool has none. */
struct evd_bias_tally evd_bias_tally_overall(const struct evd_bias_tool *tool, const struct evd_bias_row *rows,
                                             size_t count, struct evd_arena *arena);

/**
 * ROBINS-I says not to synthesise a result at critical risk. A tool has that rule if it has ROBINS-I's scale: it rates
 * bias, with options that count as serious and as critical. ROBINS-E and AMSTAR 2 have none that counts as serious.
 */
bool evd_bias_tool_has_critical_rule(const struct evd_bias_tool *tool);
bool evd_bias_form_has_critical_rule(const struct evd_bias_form *form);

/** Does that rule apply to the row? It need not be complete, because reviewers may stop at a critical domain. */
bool evd_bias_row_is_critical(const struct evd_bias_tool *tool, const struct evd_bias_row *row);

#endif
