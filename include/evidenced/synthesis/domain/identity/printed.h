/* Labels in what was printed or digested earlier, which holds no ids. Pure. */
#ifndef EVIDENCED_SYNTHESIS_DOMAIN_IDENTITY_PRINTED_H
#define EVIDENCED_SYNTHESIS_DOMAIN_IDENTITY_PRINTED_H

#include "evidenced/domain/identity/glossary.h"

/** The present label of what had this one at the time. Any other text is returned as it is. */
struct evd_text evd_label_now(const struct evd_glossary *glossary, evd_uuid scope, struct evd_text label,
                              int64_t printed_ms, struct evd_arena *scratch);

/** The reverse. */
struct evd_text evd_label_then(const struct evd_glossary *glossary, evd_uuid scope, struct evd_text label,
                               int64_t printed_ms, struct evd_arena *scratch);

struct evd_analysis_source;
struct evd_grade_conclusion;

/** Their `shown_as` and `last_time`. A version of 0.8.0 or earlier has these only within a longer text. */
struct evd_text evd_source_name(const struct evd_analysis_source *source, struct evd_arena *arena);
struct evd_text evd_conclusion_last_time(const struct evd_grade_conclusion *conclusion, struct evd_arena *arena);

#endif
