/* The rules of stored summary-of-findings tables. Pure. */
#ifndef EVIDENCED_SYNTHESIS_DOMAIN_GRADE_TABLES_H
#define EVIDENCED_SYNTHESIS_DOMAIN_GRADE_TABLES_H

#include "evidenced/synthesis/domain/analysis/plan.h"
#include "evidenced/synthesis/domain/grade/views.h"

evd_uuid evd_grade_set_id(evd_uuid project, int64_t seq);

/** Does the stored set have every member that the rules rely on? */
bool evd_grade_set_is_whole(const struct evd_grade_set *set);

/** These return NULL if there is none. */
const struct evd_grade_table *evd_grade_table_find(const struct evd_grade_set *set, evd_uuid id);
const struct evd_grade_row *evd_grade_row_find(const struct evd_grade_definition *definition, struct evd_text id);
const struct evd_grade_rating *evd_grade_rating_find(const struct evd_grade_table *table, struct evd_text row);

/** Does the analysis make the table's comparison? */
bool evd_grade_compares(const struct evd_grade_definition *table, const struct evd_analysis_definition *analysis);

/** Notes under `/definition` what is wrong with it, whatever the analyses are. */
void evd_grade_definition_check(const struct evd_grade_definition *definition, struct evd_errors *errors);

/**
 * Notes the interventions and analyses that do not exist or do not fit. What `stored` already refers to is accepted, so
 * that a table can be edited after one of its analyses was deleted. `stored` is NULL for a new table.
 */
void evd_grade_references_check(const struct evd_grade_definition *definition,
                                const struct evd_grade_definition *stored, const struct evd_analysis_plan *plan,
                                struct evd_errors *errors);

/** Drops the ratings of rows that the definition lacks. The new list is in the arena. */
void evd_grade_table_prune(struct evd_grade_table *table, struct evd_arena *arena);

/** Does a narrative row claim more studies than it did in `stored`, which may be NULL? */
bool evd_grade_claims_more(const struct evd_grade_definition *definition, const struct evd_grade_definition *stored);

/** Notes each such row that claims more than `included_count`. One that was stored so does not block other edits. */
void evd_grade_claims_check(const struct evd_grade_definition *definition, const struct evd_grade_definition *stored,
                            int64_t included_count, struct evd_errors *errors);

bool evd_grade_has_outside_result(const struct evd_grade_definition *definition);

/** Notes each row that newly names an outside result that the set lacks. `stored` may be NULL. */
void evd_grade_outside_results_check(const struct evd_grade_definition *definition,
                                     const struct evd_grade_definition *stored, const struct evd_synthesis_set *set,
                                     struct evd_errors *errors);

#endif
