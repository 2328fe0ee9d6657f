/* A study's risk of bias: a domain that its design needs and its tool lacks, and an overall that is too mild. Pure. */
#ifndef SYNTHESIS_DOMAIN_CHECKS_APPRAISALS_H
#define SYNTHESIS_DOMAIN_CHECKS_APPRAISALS_H

#include "evidenced/synthesis/domain/checks/checks.h"
#include "evidenced/synthesis/domain/results/form_study.h"

void evd_check_variants(struct evd_checks *checks, const struct evd_result_form *form,
                        const struct evd_result_study *study);

void evd_check_overall_bias(struct evd_checks *checks, const struct evd_result_form *form,
                            const struct evd_result_study *study);

#endif
