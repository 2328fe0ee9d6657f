/*
 * Analyses, sortings and rows of findings with their ids and present labels. Pure.
 *
 * Such a record is *labelled*: each name is the present label, and `ids` says what it refers to. Rules take only
 * labelled records, and commands store them. An old one without ids gets them here from who had its
 * names then.
 */
#ifndef EVIDENCED_SYNTHESIS_DOMAIN_IDENTITY_PLAN_H
#define EVIDENCED_SYNTHESIS_DOMAIN_IDENTITY_PLAN_H

#include "evidenced/domain/identity/glossary.h"
#include "evidenced/synthesis/domain/analysis/plan.h"

/* A name in an old record that two outcomes or options have had. */
struct evd_doubtful_name {
    evd_uuid analysis; /* nil: it is in the sorting of outcomes */
    struct evd_text name;
    const struct evd_glossary_entry *meant;
};

struct evd_doubtful_names {
    const struct evd_doubtful_name *items;
    size_t count;
};

/** `forms`, and those that the plan refers to. */
struct evd_uuids evd_plan_forms(const struct evd_analysis_plan *plan, struct evd_uuids forms, struct evd_arena *arena);

/**
 * A copy in the arena that borrows from the plan and the glossary.
 *
 * units_ms      corrections of the outcomes' units up to this time apply
 * ret_doubts    may be NULL
 */
struct evd_analysis_plan *evd_plan_labelled(const struct evd_analysis_plan *plan, const struct evd_glossary *glossary,
                                            int64_t units_ms, struct evd_doubtful_names *ret_doubts,
                                            struct evd_arena *arena);

/** The plan's sorting of outcomes with its present labels, without the rest of the plan. Never NULL. */
struct evd_outcome_sorting *evd_sorting_labelled(const struct evd_analysis_plan *plan,
                                                 const struct evd_glossary *glossary, struct evd_arena *arena);

/** When the plan's sorting of outcomes was stored. */
int64_t evd_outcomes_sorted_ms(const struct evd_analysis_plan *plan);

/* What a request is read against. */
struct evd_request_naming {
    const struct evd_glossary *glossary;
    const struct evd_analysis_plan *plan; /* labelled */
    int64_t now_ms;
    struct evd_arena *arena;
};

/** These return the request labelled. `stored` is the labelled one that it replaces, or NULL. */
struct evd_analysis_definition *evd_definition_identify(const struct evd_analysis_definition *request,
                                                        const struct evd_analysis_definition *stored,
                                                        struct evd_request_naming naming);
struct evd_outcome_sorting *evd_sorting_identify(const struct evd_outcome_sorting *request,
                                                 struct evd_request_naming naming);

/** The scope of the options or outcomes that form its subgroups. Nil if they are texts. */
evd_uuid evd_subgroups_scope(const struct evd_analysis_definition *definition, const struct evd_glossary *glossary);

/** Copies without ids, for what people read: amendments and exports. */
struct evd_analysis_definition *evd_definition_without_ids(const struct evd_analysis_definition *definition,
                                                           struct evd_arena *arena);
struct evd_analysis_plan *evd_plan_without_ids(const struct evd_analysis_plan *plan, struct evd_arena *arena);

#endif
