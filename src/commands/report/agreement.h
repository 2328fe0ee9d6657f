/* What the agreement views share. Each is a long read of all studies, whose ratings never depend on another study. */
#ifndef EVIDENCED_SRC_COMMANDS_REPORT_AGREEMENT_H
#define EVIDENCED_SRC_COMMANDS_REPORT_AGREEMENT_H

#include "commands/support.h"
#include "evidenced/domain/screening/kappa.h"
#include "evidenced/workflow/record_copy.h"

struct evd_agreement_count {
    struct evd_arena *arena; /* outlasts the batches */
    struct evd_uuid_map tables, counters;
    struct evd_copy_walk *studies;
};

/** Begins the long read, with empty tables. Uses call->parts.arenas[0]. NULL for a caller who is about to be refused.
 */
struct evd_agreement_count *evd_agreement_begin(struct evd_call *call);

/** The table with that id, created on first use. */
struct evd_rating_table *evd_agreement_table(struct evd_agreement_count *agreement, evd_uuid id);

struct evd_agreement_view evd_agreement_show(const struct evd_rating_table *table, struct evd_arena *arena);

#endif
