/* The steps of evd_imported_project_plan. */
#ifndef SYNTHESIS_DOMAIN_IMPORTED_PARTS_H
#define SYNTHESIS_DOMAIN_IMPORTED_PARTS_H

#include "evidenced/base/buffer.h"
#include "evidenced/synthesis/domain/analysis/form_data.h"
#include "evidenced/synthesis/domain/analysis/pooling.h"
#include "evidenced/synthesis/domain/analysis/proposals.h"
#include "evidenced/synthesis/domain/imported/project.h"

/* Assumed between two results of the same participants, until the team states another. */
#define EVD_IMPORTED_CORRELATION "0.5"

/** The form: the characteristics of the included studies, the outcome tables, and the domains that are judged. */
struct evd_form_version evd_imported_form(const struct evd_imported_review *review, const struct evd_question *tables,
                                          size_t table_count, struct evd_arena *arena);

/** NULL unless the outcome says whether its event is wanted. */
struct evd_outcome_event *evd_imported_event_of(const struct evd_imported_outcome *outcome, struct evd_arena *arena);

/* What the roles of a file's analyses depend on. `results` is in an arena that outlasts them all. */
struct evd_imported_roles {
    struct evd_uuid_map results;
    bool has_main;
};

/**
 * Sets the role of the pooled analysis. Call it in the file's order. One that repeats an earlier one, or
 * whose title says so, is a subgroup or sensitivity analysis. Of the others, those in the file's summary of findings
 * are main.
 */
void evd_imported_role_propose(struct evd_imported_roles *roles, const struct evd_imported_review *review,
                               const struct evd_imported_analysis *given, const struct evd_pooling *pooling,
                               struct evd_arena *scratch);

/** If the summary of findings showed no analysis, all that it could have shown are main. */
void evd_imported_roles_finish(const struct evd_imported_roles *roles, struct evd_analysis_plan *plan);

/** Where counts are to be pooled as SMDs, their proposal joins that of the same comparison's means, or becomes one. */
void evd_imported_convert_counts(const struct evd_imported_review *review, struct evd_analysis_proposals *proposals,
                                 struct evd_arena *arena);

/** The proposals under the project's plan: only those of the review's `comparisons`, if it has any. */
struct evd_analysis_proposals evd_imported_propose(struct evd_imported_project *project,
                                                   const struct evd_review_data *data, struct evd_arena *arena);

/** Puts the proposals in the order of the review's `comparisons`, and names them. The first that has any is main. */
void evd_imported_order_comparisons(const struct evd_imported_review *review, struct evd_analysis_proposals *proposals,
                                    struct evd_arena *arena);

/** Makes it an analysis of calculated changes, if a person chose that for its outcome. */
void evd_imported_convert_changes(const struct evd_imported_review *review, struct evd_analysis_definition *definition,
                                  struct evd_arena *arena);

/* What the proposed analyses leave out. It is listed after the last, which may pool what an earlier one could not. */
struct evd_imported_losses {
    struct evd_buffer items;
    struct evd_uuid_map pooled; /* by outcome and study */
    struct evd_arena *arena;
};

void evd_imported_losses_init(struct evd_imported_losses *losses, struct evd_arena *arena);

/** Borrows the definition, and copies what it needs of the pooling. */
void evd_imported_losses_add(struct evd_imported_losses *losses, const struct evd_analysis_definition *definition,
                             const struct evd_pooling *pooling);

/** One omission for each analysis and reason. A study is not missed where it only has another plot's measure. */
void evd_imported_losses_list(const struct evd_imported_losses *losses, struct evd_imported_project *project);

/** Sets the plan and the totals: of the file's analyses, or else of those that the data suggest. */
void evd_imported_analyses_plan(struct evd_imported_project *project, const struct evd_review_data *data,
                                struct evd_arena *arena, struct evd_arena *scratch);

/** Copies the texts to the arena. */
void evd_imported_project_omit(struct evd_imported_project *project, struct evd_imported_omission omission,
                               struct evd_arena *arena);

#endif
