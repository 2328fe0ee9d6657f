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

#endif
