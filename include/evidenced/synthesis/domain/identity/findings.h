/* A summary of findings with its ids and present labels, as in identity/plan.h. Pure. */
#ifndef EVIDENCED_SYNTHESIS_DOMAIN_IDENTITY_FINDINGS_H
#define EVIDENCED_SYNTHESIS_DOMAIN_IDENTITY_FINDINGS_H

#include "evidenced/synthesis/domain/identity/plan.h"

/** A copy in the arena. `plan` is labelled. */
const struct evd_grade_table *evd_grade_table_labelled(const struct evd_grade_table *stored,
                                                       const struct evd_analysis_plan *plan,
                                                       const struct evd_glossary *glossary, struct evd_arena *arena);

/** The same for all tables of the set. */
struct evd_grade_table *evd_grade_tables_shown(const struct evd_grade_set *set, const struct evd_analysis_plan *plan,
                                               const struct evd_glossary *glossary, bool with_ids,
                                               struct evd_arena *arena);

/** A copy with another name for its subgroup, also in its title. */
const struct evd_grade_row *evd_row_with_subgroup(const struct evd_grade_row *row, struct evd_text subgroup,
                                                  struct evd_arena *arena);

struct evd_grade_definition *evd_grade_definition_identify(const struct evd_grade_definition *request,
                                                           struct evd_request_naming naming);

struct evd_grade_definition *evd_grade_definition_without_ids(const struct evd_grade_definition *definition,
                                                              struct evd_arena *arena);

#endif
