/* The hints about a form's results, as findings. Pure. */
#ifndef EVIDENCED_SYNTHESIS_DOMAIN_CHECKS_SLIPS_H
#define EVIDENCED_SYNTHESIS_DOMAIN_CHECKS_SLIPS_H

#include "evidenced/synthesis/domain/checks/analysed.h"
#include "evidenced/synthesis/domain/results/form_study.h"

/* The state of one form's checks for slips. Starts zeroed. */
struct evd_slip_checks {
    struct evd_slip_row *last;
    size_t count, unchecked_count;
};

/** Add the study's rows of the effect table, and the results that only a stored analysis compares. Copies what it
 * keeps. */
void evd_slip_checks_add(struct evd_slip_checks *slips, struct evd_checks *checks, const struct evd_analysed *analysed,
                         evd_uuid form, const struct evd_result_study *study);

/** Copies the rows of one study that were added to checks of their own. */
void evd_slip_checks_append(struct evd_slip_checks *slips, struct evd_checks *checks,
                            const struct evd_slip_checks *of_study);

/** A finding rests on its row's own numbers, so an acceptance outlasts changes to other studies. */
void evd_slip_checks_finish(const struct evd_slip_checks *slips, struct evd_checks *checks, evd_uuid form);

#endif
