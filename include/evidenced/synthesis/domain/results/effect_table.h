/*
 * The effect table of one study: each arm's results, paired with those of its control, and the results that need none.
 * Pure.
 *
 * Two results are paired when their arms have the same parent, and their outcome, time and subgroup are the same,
 * ignoring case, outer spaces and the zeros of a number. The subgroup is the names of the enclosing elements that
 * measure nothing. Whatever is missing, ambiguous or impossible is omitted with a reason; nothing is estimated.
 */
#ifndef EVIDENCED_SYNTHESIS_DOMAIN_RESULTS_EFFECT_TABLE_H
#define EVIDENCED_SYNTHESIS_DOMAIN_RESULTS_EFFECT_TABLE_H

#include "evidenced/base/uuid_map.h"
#include "evidenced/domain/forms/elements.h"
#include "evidenced/synthesis/domain/results/result.h"

/* What a form's newest version asks. An answer has the measure of the newest version that has its question. */
struct evd_effect_form {
    const struct evd_definition *definition;
    uint64_t *asked_in;      /* by question number, then for the study itself: what is asked directly in its elements */
    bool *describes_results; /* by question number: see evd_question_describes_results */
    bool has_descriptions;   /* some question does that, or numbers the effects */
    bool has_results;        /* does any question give a result? */
};

struct evd_effect_form evd_effect_form_of(const struct evd_definition *newest, struct evd_arena *arena);

struct evd_effect {
    const struct evd_result *treatment;
    const struct evd_result *control; /* NULL for a type that needs none */
    bool may_overlap;                 /* with another subgroup's row, and no row has the whole sample */
};

/* A result whose numbers are complete and possible. */
struct evd_usable_result {
    const struct evd_result *result;
    size_t group; /* equal for the results that could be paired, which are neighbours */
    bool has_row;
};

struct evd_effect_table {
    struct evd_effect *effects;
    struct evd_omission *omissions;
    size_t effect_count, omission_count; /* not both 0 */
    struct evd_usable_result *usable;
    size_t usable_count;
};

/** Borrows from the elements, and lives in the arena. */
struct evd_effect_table evd_effect_table_of(const struct evd_effect_form *form, const struct evd_elements *elements,
                                            struct evd_arena *arena);

/* The first spelling of each outcome, time and subgroup in a file. Starts zeroed. */
struct evd_spellings {
    struct evd_uuid_map by_key;
};

/**
 * The subject, with the names that would be paired spelt as they were first, so that selecting rows by name finds all
 * of them. New names are copied to `arena`, whose cap bounds them.
 */
struct evd_result_subject evd_spellings_apply(struct evd_spellings *spellings, struct evd_result_subject subject,
                                              struct evd_arena *arena, struct evd_arena *scratch);

#endif
