/*
 * Where a composed name, such as "Pain, 6 weeks, mm", can be taken apart. Pure.
 *
 * Requests, typed answers and the records of 0.8.0 or earlier hold some references only as such a name. composed.c
 * takes them apart where they are read, and fills in the structure that the rules use: a composed_name, an evd_group
 * or an evd_judged_subject. So its separators are a stored format. Only this folder may include this header.
 *
 * A `rest` is what follows a part, such as the outcome's name.
 */
#ifndef EVIDENCED_SYNTHESIS_DOMAIN_IDENTITY_COMPOSED_H
#define EVIDENCED_SYNTHESIS_DOMAIN_IDENTITY_COMPOSED_H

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

#endif
