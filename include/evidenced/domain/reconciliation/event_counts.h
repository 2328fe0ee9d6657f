/* Final answers must not count more events than participants, because such a result drops out of every plot. Pure. */
#ifndef EVIDENCED_DOMAIN_RECONCILIATION_EVENT_COUNTS_H
#define EVIDENCED_DOMAIN_RECONCILIATION_EVENT_COUNTS_H

#include "evidenced/domain/forms/answer.h"

/**
 * Notes `tooManyEvents` at each number of events or cases that exceeds its participants: the nearest on the way up to
 * its arm, or else those of the arm that it refers to. Cases beside a person-time are a rate, and may exceed them.
 */
void evd_event_counts_check(const struct evd_definition *definition, const struct evd_answer *answers, size_t count,
                            struct evd_errors *errors);

#endif
