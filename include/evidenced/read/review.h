/* Views of a study's claims and screening, for other views and for receipts. All live in the attempt's arena. */
#ifndef EVIDENCED_READ_REVIEW_H
#define EVIDENCED_READ_REVIEW_H

#include "evidenced/read/views.h"
#include "evidenced/runtime/call.h"

/** NULL for a NULL claim. */
struct evd_claim_view *evd_claim_view_of(struct evd_call *call, const struct evd_study *study,
                                         const struct evd_claim *claim);

/** NULL when nobody holds an unexpired claim. */
struct evd_presence_view *evd_presence_of(struct evd_call *call, const struct evd_study *study);

/** One for each profile in the study's summary, blinded for the caller; NULL when there is none. */
struct evd_screening_entry_view *evd_screening_entries_of(struct evd_call *call, const struct evd_study *study);

#endif
