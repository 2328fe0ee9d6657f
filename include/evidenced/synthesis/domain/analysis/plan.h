/* The rules of stored analyses, and of the sorting of arms into interventions. Pure. */
#ifndef EVIDENCED_SYNTHESIS_DOMAIN_ANALYSIS_PLAN_H
#define EVIDENCED_SYNTHESIS_DOMAIN_ANALYSIS_PLAN_H

#include "evidenced/base/uuid_map.h"
#include "evidenced/domain/outcome.h"
#include "evidenced/domain/results/moderator_id.h"
#include "evidenced/records/dictionary.h"

evd_uuid evd_analysis_plan_id(evd_uuid project, int64_t seq);

/** These return NULL if there is none. */
const struct evd_analysis *evd_analysis_find(const struct evd_analysis_plan *plan, evd_uuid id);
const struct evd_intervention *evd_intervention_find(const struct evd_arm_sorting *sorting, struct evd_text id);

/** The stated role. Without one, an analysis is main, unless it leaves out the studies at high risk of bias. */
enum evd_analysis_role evd_analysis_role_of(const struct evd_analysis_definition *definition);

/**
 * The analysis to which a subgroup or sensitivity analysis belongs: the one that it names, or else the main analysis of
 * its comparison, outcomes and times. Nil if there is none. The plan is labelled.
 */
evd_uuid evd_analysis_main_of(const struct evd_analysis_plan *plan, const struct evd_analysis_definition *definition);

/** Do its subgroups, its regression or its restrictions use such a moderator? */
bool evd_analysis_names_moderator(const struct evd_analysis_definition *definition, enum evd_moderator_source source);
bool evd_analysis_uses_appraisal_total(const struct evd_analysis_definition *definition);

static inline bool evd_listed_subgroup_has_range(const struct evd_listed_subgroup *subgroup) {
    return subgroup->from.size_bytes > 0 || subgroup->to.size_bytes > 0;
}

/** Has some listed subgroup one? */
bool evd_analysis_has_ranges(const struct evd_analysis_definition *definition);

/** The lowest level of a store (records/level.h) at which every daemon gives this definition the same rows. */
int evd_analysis_level(const struct evd_analysis_definition *definition);

/** Removes from a proposed or imported definition what a store of this level cannot hold. */
void evd_analysis_definition_keep_usable(struct evd_analysis_definition *definition, int level);

/** Never NULL: a plan that has none gives an empty one. */
const struct evd_outcome_sorting *evd_outcome_sorting_of(const struct evd_analysis_plan *plan);

/* A name and its key: an outcome's id, or a digest that ignores case and outer spaces. The empty name has the nil key.
 */
struct evd_term {
    struct evd_text name;
    evd_uuid key;
};

/** Borrows the name, trimmed and cut to EVD_LIMIT_RESULT_NAME_BYTES. The keys of times also ignore a number's zeros. */
struct evd_term evd_term_of(struct evd_text name, struct evd_arena *scratch);
struct evd_term evd_term_of_time(struct evd_text name, struct evd_arena *scratch);

/** An outcome, whose key is its id. Without one it is a typed text. */
struct evd_term evd_outcome_term(evd_uuid id, struct evd_text label, struct evd_arena *scratch);

/* The `ids` of a record. */
struct evd_named_ids {
    const struct evd_named_id *items;
    size_t count;
};

#define EVD_NAMED_IDS(record) ((struct evd_named_ids){(record)->ids.items, (record)->ids.count})

/** The outcome of the form that a labelled record (identity/plan.h) calls by this name. */
struct evd_term evd_named_outcome(struct evd_named_ids ids, evd_uuid form, struct evd_text name,
                                  struct evd_arena *scratch);

/** Is a result under this name of a subgroup, such as "Overall", the one for all participants? */
bool evd_subgroup_means_everybody(struct evd_text name);

static inline bool evd_terms_equal(struct evd_term a, struct evd_term b) {
    return evd_uuid_equal(a.key, b.key);
}

static inline bool evd_term_is_empty(struct evd_term term) {
    return term.name.size_bytes == 0;
}

/** Both texts with the separator between them, or the one that is not empty. Cut to EVD_LIMIT_RESULT_NAME_BYTES. */
struct evd_text evd_names_join(struct evd_text first, const char *separator, struct evd_text second,
                               struct evd_arena *arena);

/** The key of a sorting's rule for the name, or of the study's exception unless that is nil. */
evd_uuid evd_assignment_key(evd_uuid study, struct evd_term name);

/** The assignment's key. That of an exception may be made from its arm's key. */
evd_uuid evd_arm_assignment_key(const struct evd_arm_assignment *assignment, struct evd_arena *scratch);

/** The assignments by their keys. Borrows the sorting. */
struct evd_uuid_map evd_arm_sorting_index(const struct evd_arm_sorting *sorting, struct evd_arena *arena);

/** The study's exception, or else the rule for the name. NULL: nobody has sorted this arm. */
const struct evd_arm_assignment *evd_arm_assignment_find(const struct evd_uuid_map *index, evd_uuid study,
                                                         struct evd_term arm);

/**
 * What a new analysis stores of the sorting that was sent with it. A name that `stored` lacks is sorted only into one
 * of the analysis's two sides, or as not analysed. Other new names stay unsorted, so their studies wait for a person.
 * Changes to stored entries are kept, and so are exceptions that name a stored intervention.
 */
struct evd_arm_sorting *evd_arm_sorting_of_sides(const struct evd_arm_sorting *sent,
                                                 const struct evd_arm_sorting *stored,
                                                 const struct evd_analysis_definition *definition,
                                                 struct evd_arena *arena);

/** Notes under `/sorting` what is wrong with the plan's sorting, such as the lack of an intervention in use. */
void evd_arm_sorting_check(const struct evd_analysis_plan *plan, struct evd_errors *errors);

/** Notes under `/outcomeSorting` what is wrong with it. */
void evd_outcome_sorting_check(const struct evd_outcome_sorting *sorting, struct evd_errors *errors);

/** Is it neither a subgroup nor a sensitivity analysis? */
bool evd_analysis_stands_alone(const struct evd_analysis_definition *definition);

/** Check the main analysis that `next` names, unless `stored` did too. That may be NULL. */
void evd_analysis_main_check(const struct evd_analysis_definition *next, const struct evd_analysis_definition *stored,
                             const struct evd_analysis_plan *plan, struct evd_errors *errors);

/** Notes under `/definition` what is wrong with it. */
void evd_analysis_definition_check(const struct evd_analysis_definition *definition,
                                   const struct evd_arm_sorting *sorting, struct evd_errors *errors);

#endif
