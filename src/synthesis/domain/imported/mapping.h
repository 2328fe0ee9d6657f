/* Which question of a form takes which part of an imported review. */
#ifndef SYNTHESIS_DOMAIN_IMPORTED_MAPPING_H
#define SYNTHESIS_DOMAIN_IMPORTED_MAPPING_H

#include "evidenced/base/uuid_map.h"
#include "evidenced/synthesis/domain/imported/answers.h"
#include "evidenced/synthesis/domain/results/bias_table.h"

struct evd_mapped_question {
    const struct evd_question *question; /* NULL: the form has none */
    const struct evd_question *within;   /* NULL: it is asked once */
};

struct evd_imported_mapping {
    const struct evd_imported_review *review;
    const struct evd_definition *definition;
    struct evd_bias_form bias;
    struct evd_mapped_question *measuring; /* neither units nor judgements, in the form's order */
    size_t measuring_count;
    const struct evd_question *first[EVD_END_OF_measure]; /* of those, by measure */
    const struct evd_question *arms;                      /* the study's own list of arms, or NULL */
    const struct evd_question **characteristics;          /* these three by the review's lists; NULL: none */
    const struct evd_question **domains, **supports;
    struct evd_uuid_map options;
};

/** Is `name` the question's label or id, ignoring case? */
bool evd_imported_is_named(const struct evd_question *question, struct evd_text name);

/** Unlike a form's label without a rating, a file can also name "Not applicable". */
enum evd_judgement evd_imported_judgement_named(struct evd_text name);

/** The form's label for a listed outcome that the file spells otherwise, as `m²` for `m2`. Else the name itself. */
struct evd_text evd_imported_outcome_name(const struct evd_imported_mapping *mapping, struct evd_text name,
                                          struct evd_arena *scratch);

/** The value of a text as an answer to a question. False if it is no valid answer, or is out of range. */
bool evd_imported_value_of(const struct evd_imported_mapping *mapping, const struct evd_question *question,
                           struct evd_text text, struct evd_arena *arena, struct evd_answer_value *ret_value)
    __attribute__((warn_unused_result));

#endif
