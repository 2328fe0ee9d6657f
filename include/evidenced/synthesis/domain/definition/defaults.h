/*
 * What a new analysis gets for the settings that its request omits. Proposals use the same rule. Pure.
 *
 * The values are stored. In a stored definition an absent setting keeps its older meaning, so its numbers never move.
 */
#ifndef EVIDENCED_SYNTHESIS_DOMAIN_DEFINITION_DEFAULTS_H
#define EVIDENCED_SYNTHESIS_DOMAIN_DEFINITION_DEFAULTS_H

#include "evidenced/domain/identity/glossary.h"
#include "evidenced/synthesis/domain/analysis/plan.h"

struct evd_analysis_context {
    const struct evd_review_methods *methods;
    const struct evd_analysis_definition *main_analysis; /* of a subgroup or sensitivity analysis, or NULL */
    const struct evd_glossary *glossary; /* for the listed unit and the form that judges bias; may be NULL */
    struct evd_uuids staged_forms;       /* the glossary may have others, which no report reads */
    int level;                           /* of the store, which gets no default that it cannot hold */
};

/** Of the staged forms that judge bias: `form` itself, or else the only one. Otherwise nil. */
evd_uuid evd_bias_form_choose(evd_uuid form, struct evd_uuids judging);

/** `given` has the keys of the request's members. One that is cleared or false is given too, and gets no default. */
struct evd_analysis_definition evd_definition_with_defaults(const struct evd_analysis_definition *definition,
                                                            struct evd_texts given, struct evd_analysis_context context,
                                                            struct evd_arena *scratch);

/** An update that only removes the correlation keeps a row for each result. `given` names the request's members. */
void evd_definition_keep_rows(struct evd_analysis_definition *next, const struct evd_analysis_definition *stored,
                              struct evd_texts given);

#endif
