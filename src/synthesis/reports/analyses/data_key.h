/*
 * Caches what is computed by pooling, under a digest of the pooled data. A vote changes the project's revision, but
 * seldom these data. So the next report finds the same key, and pools nothing.
 */
#ifndef SYNTHESIS_REPORTS_ANALYSES_DATA_KEY_H
#define SYNTHESIS_REPORTS_ANALYSES_DATA_KEY_H

#include "evidenced/runtime/result_cache.h"
#include "synthesis/reports/reader/report.h"

/*
 * These two are for a report whose forms have all been visited. They cover the plan, the forms and the data, including
 * the caller's marks of disputes, but not the sources of numbers. Nil if the cache does not serve the call, or the data
 * are incomplete.
 */

evd_uuid evd_report_data_key(struct evd_call *call, const struct evd_report *report);

/** Only of the data that this analysis reads, so that a corrected number changes few keys. */
evd_uuid evd_report_analysis_key(struct evd_call *call, const struct evd_report *report,
                                 const struct evd_analysis *analysis);

/* With a nil key, these do nothing and miss. */

/** The key with a further input. */
evd_uuid evd_data_key_with(evd_uuid key, const char *name, struct evd_text input);

/** Likewise, with a struct as it would be stored. `record` may be NULL. */
evd_uuid evd_data_key_with_record(evd_uuid key, const struct evd_type *type, const void *record,
                                  struct evd_arena *scratch);

/** A copy in `arena`, without the members that are not stored. NULL after a miss. */
void *evd_cached_view_get(struct evd_call *call, evd_uuid key, const struct evd_type *type, struct evd_arena *arena);
void evd_cached_view_put(struct evd_call *call, evd_uuid key, const struct evd_type *type, const void *view);

#endif
