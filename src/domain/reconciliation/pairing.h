/* Keeping a reconciler's pairs and unpairings when the candidates change. Pure. */
#ifndef EVIDENCED_SRC_DOMAIN_PAIRING_H
#define EVIDENCED_SRC_DOMAIN_PAIRING_H

#include "domain/reconciliation/alignment.h"

/** The pairs and unpairings of `resolution`, and no choices, for the same instances in `after`. Both get compared. */
struct evd_resolution evd_pairing_carry(struct evd_resolution resolution, struct evd_comparison *before,
                                        struct evd_comparison *after, struct evd_arena *arena);

#endif
