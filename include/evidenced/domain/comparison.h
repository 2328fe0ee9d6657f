/*
 * The blinded comparison of reviewers' answers, and the gold answers that follow from it. Pure.
 *
 * Candidates are ordered by a hash of their answers. A unit instance's id is replaced by one derived from its parent
 * and its name, ignoring ASCII case and outer spaces. That hides the reviewer's ids and lines up equally named
 * instances.
 */
#ifndef EVIDENCED_DOMAIN_COMPARISON_H
#define EVIDENCED_DOMAIN_COMPARISON_H

#include "evidenced/domain/answer.h"

struct evd_candidate {
    evd_uuid author;
    const struct evd_annotation_revision **revisions;
    size_t count;
    evd_uuid order;        /* set by evd_compare */
    struct evd_text label; /* set by evd_compare: A to Z, then AA */
};

/* One question at one path. */
struct evd_compared {
    evd_uuid context;
    const struct evd_question *question;
    const struct evd_answer *first;
    const struct evd_answer **answers; /* by candidate; NULL: not answered */
    bool agreed;                       /* all gave the same value; notes may differ */
};

struct evd_comparison {
    evd_uuid task; /* salts the derived ids and the order */
    const struct evd_definition *definition;
    struct evd_candidate *candidates;
    size_t candidate_count;
    /* Set by evd_compare. */
    struct evd_compared *rows; /* by path, then in the form's order */
    size_t row_count;
};

/**
 * Sort and label the candidates, and fill in the rows. Answers to questions that the definition lacks are left out.
 * Invalid pairs of `resolution` (may be NULL) are noted in `errors`, and then none is applied. Uses the errors' arena.
 */
void evd_compare(struct evd_comparison *comparison, const struct evd_resolution *resolution, struct evd_errors *errors);

/* Parallel arrays. */
struct evd_gold_answers {
    struct evd_answer *answers;
    enum evd_gold_origin *origins;
    size_t count;
};

/**
 * The agreed answers with the resolution (may be NULL) laid over them, validated as for a reviewer's Save or Complete.
 * To complete, every difference must be answered, withdrawn, or below a withdrawn element.
 */
struct evd_gold_answers evd_resolve(const struct evd_comparison *comparison, const struct evd_resolution *resolution,
                                    bool completes, struct evd_errors *errors);

/** The answers and withdrawals as a draft's content. Borrows. */
struct evd_draft_content evd_resolution_content(const struct evd_resolution *resolution);

#endif
