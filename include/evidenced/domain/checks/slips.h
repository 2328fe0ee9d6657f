/* The hints about a form's results, as findings. Pure. */
#ifndef EVIDENCED_DOMAIN_CHECKS_SLIPS_H
#define EVIDENCED_DOMAIN_CHECKS_SLIPS_H

#include "evidenced/domain/checks/checks.h"
#include "evidenced/domain/results/form_study.h"

/* Of one form. Starts zeroed. */
struct evd_slip_checks {
    struct evd_slip_row *last;
    size_t count, unchecked_count;
};

/** A study's rows must be added one after another. Copies what it keeps. */
void evd_slip_checks_add(struct evd_slip_checks *slips, struct evd_checks *checks,
                         const struct evd_labelled_study *study, const struct evd_effect *effect);

/** A finding rests on its row's own numbers, so an acceptance outlasts changes to other studies. */
void evd_slip_checks_finish(const struct evd_slip_checks *slips, struct evd_checks *checks, evd_uuid form);

#endif
