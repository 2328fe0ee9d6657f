/*
 * Reads the names that people type or send, and that begin with an outcome, such as "Pain at 6 weeks". Pure.
 *
 * A request names a chosen or judged result by such a text. It is taken apart once, and its analysis stores the parts
 * as a composed_name. Only this folder and the readers of old records may include this header.
 *
 * A `rest` is what follows a part, such as the outcome's name.
 */
#ifndef SYNTHESIS_DOMAIN_IDENTITY_TYPED_TITLES_H
#define SYNTHESIS_DOMAIN_IDENTITY_TYPED_TITLES_H

#include "evidenced/records/dictionary.h"

static inline struct evd_text evd_text_after(struct evd_text text, size_t skipped_bytes) {
    return (struct evd_text){text.bytes + skipped_bytes, text.size_bytes - skipped_bytes};
}

/** Is what follows an outcome in the name of a judgement about a time? In "Death, cardiac" it is part of a name. */
bool evd_judged_rest_is_time(struct evd_text rest);

enum evd_composed_kind {
    EVD_COMPOSED_TITLE,    /* of an analysis or a row of findings: one of its own outcomes, and perhaps a time */
    EVD_COMPOSED_RESULT,   /* the label of a chosen result */
    EVD_COMPOSED_JUDGEMENT /* one of an analysis's `biasResults` */
};

/** May a part of such a name end here? `times` are those of the analysis. */
bool evd_rest_ends_part(struct evd_text rest, enum evd_composed_kind kind, struct evd_texts times);

/** Is the next part of a result's label one of these times? `rest` begins with a separator. */
bool evd_result_rest_begins_with_time(struct evd_text rest, struct evd_texts times);

/** Sets the unit of a chosen result, and what follows it, if its label has this unit. They borrow from the label. */
void evd_composed_name_find_unit(struct evd_composed_name *result, struct evd_text unit, struct evd_arena *scratch);

#endif
