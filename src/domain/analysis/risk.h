/* The risk of bias of the result that a study gives to an analysis. Pure. */
#ifndef DOMAIN_ANALYSIS_RISK_H
#define DOMAIN_ANALYSIS_RISK_H

#include "domain/analysis/candidate.h"

struct evd_risk {
    const enum evd_judgement *judgements; /* NULL: not judged */
    enum evd_judgement overall;
};

/**
 * The worst of the assessments that apply to the `pooled` results or, if there are none, to any time of the analysis.
 * A tool without an overall judgement gives its worst domain.
 */
struct evd_risk evd_risk_of(const struct evd_analysis_rules *rules, const struct evd_form_data *bias_form,
                            evd_uuid study, struct evd_candidates pooled);

/** The first, unless the second is worse. */
struct evd_risk evd_risk_worse(struct evd_risk a, struct evd_risk b);

/** High, serious or critical. */
bool evd_risk_is_high(struct evd_risk risk);

#endif
