/* What stored analyses leave out although nobody chose to. Pure. */
#ifndef EVIDENCED_DOMAIN_CHECKS_ANALYSES_H
#define EVIDENCED_DOMAIN_CHECKS_ANALYSES_H

#include "evidenced/domain/analysis/form_data.h"
#include "evidenced/domain/checks/checks.h"

void evd_check_analyses(struct evd_checks *checks, const struct evd_analysis_plan *plan,
                        const struct evd_review_data *data);

#endif
