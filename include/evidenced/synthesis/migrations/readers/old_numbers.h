/* Plans that lack the numbers of their analyses, and do not say which exclusions an import made. Pure. */
#ifndef EVIDENCED_SYNTHESIS_MIGRATIONS_READERS_OLD_NUMBERS_H
#define EVIDENCED_SYNTHESIS_MIGRATIONS_READERS_OLD_NUMBERS_H

#include "evidenced/records/dictionary.h"

/** Did a release up to 0.9.0 write the plan, with a name or a reason that may stand for one of the two? */
bool evd_plan_lacks_numbers(const struct evd_analysis_plan *plan);

/** A copy with both, as 0.9.0 read them from names and reasons. `origin` is the project's, and may be NULL. */
const struct evd_analysis_plan *evd_plan_with_numbers(const struct evd_analysis_plan *plan,
                                                      const struct evd_project_origin *origin, struct evd_arena *arena);

#endif
