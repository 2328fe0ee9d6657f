/* Risk-of-bias judgements as a table: a row for each study, or for each result that is judged. Pure. */
#ifndef EVIDENCED_DOMAIN_BIAS_TABLE_H
#define EVIDENCED_DOMAIN_BIAS_TABLE_H

#include "evidenced/domain/forms/elements.h"
#include "evidenced/domain/results/measure.h"

struct evd_bias_form {
    const struct evd_question **columns; /* the domains in the form's order, then the overall judgement if any */
    size_t count;
    const struct evd_question *within; /* NULL: the study as a whole is judged */
    bool has_overall;
};

/** Borrows from the definition. */
struct evd_bias_form evd_bias_form_of(const struct evd_definition *newest, struct evd_arena *arena);

/** What the form judges: "study", "outcome" or "result". Static. */
const char *evd_bias_subject(const struct evd_bias_form *form);

struct evd_bias_row {
    struct evd_text name;           /* of the result, unique in the study; empty for the study as a whole */
    struct evd_text own_name;       /* what the study calls a result that is listed under another name, or empty */
    enum evd_judgement *judgements; /* by column */
    size_t number_bytes;            /* of the " #2" that ends a repeated name */
    bool is_complete;
};

/** One study's rows, in the arena. Returns their number; a study without judgements has one incomplete row. */
size_t evd_bias_rows(const struct evd_bias_form *form, const struct evd_elements *elements, struct evd_arena *arena,
                     struct evd_bias_row **ret_rows);

#endif
