/*
 * Finds the dismissals of findings.
 *
 * A dismissal is stored under the finding's key. Earlier releases stored it under the old id. Some added a record under
 * the key that leads there; without one, the dismissal holds while the old id stays the same. Release 0.9.0 had
 * the old key in place of the key.
 */
#ifndef EVIDENCED_MIGRATIONS_READERS_WORKFLOW_DISMISSALS_H
#define EVIDENCED_MIGRATIONS_READERS_WORKFLOW_DISMISSALS_H

#include "evidenced/domain/overview/checklist.h"

struct evd_call;

struct evd_dismissal {
    const struct evd_finding_acceptance *acceptance; /* NULL: the finding is open */
    const struct evd_finding_acceptance *at_key;     /* the same, or one that leads to an old id, or NULL */
    evd_uuid id;                                     /* that the acceptance is stored under */
};

/** For a read hook. Returns one for each finding, in the call's arena. */
const struct evd_dismissal *evd_dismissals_read(struct evd_call *call, const struct evd_finding_ids *findings,
                                                size_t count);

/** Until the activation, the old key stands for the key, so that 0.9.0 finds what is dismissed meanwhile. */
struct evd_finding_ids evd_finding_ids_at_level(struct evd_call *call, struct evd_finding_ids ids);

#endif
