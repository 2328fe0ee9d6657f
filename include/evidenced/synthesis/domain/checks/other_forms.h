/*
 * Results that an analysis lacks because they are in a form that it does not read. Pure.
 *
 * Two forms share no outcome, so an equal name only raises the question.
 */
#ifndef EVIDENCED_SYNTHESIS_DOMAIN_CHECKS_OTHER_FORMS_H
#define EVIDENCED_SYNTHESIS_DOMAIN_CHECKS_OTHER_FORMS_H

#include "evidenced/synthesis/domain/analysis/views.h"
#include "evidenced/synthesis/domain/checks/analysed.h"
#include "evidenced/synthesis/domain/results/form_study.h"

/** Remembers the analyses of other forms that have an outcome and intervention which this form does not analyse. */
void evd_other_forms_add(struct evd_checks *checks, const struct evd_analysed *analysed,
                         const struct evd_result_form *form, const struct evd_result_study *study);

/** Copies what evd_other_forms_add has remembered of one study in other checks. That may be NULL. */
void evd_other_forms_append(struct evd_checks *checks, const struct evd_other_form_study *study);

/** Of all that was remembered. */
evd_uuid evd_other_forms_digest(const struct evd_checks *checks);

/** After all forms: a finding for each such study that the plan's analysis number `at` neither pools nor excludes. */
void evd_other_forms_check(struct evd_checks *checks, size_t at, struct evd_text name,
                           const struct evd_analysis_result *result);

#endif
