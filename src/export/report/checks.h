/* What the report reader holds for the checks. Work in progress has no history, so it is checked as it is now. */
#ifndef EXPORT_REPORT_CHECKS_H
#define EXPORT_REPORT_CHECKS_H

#include "evidenced/domain/checks/studies.h"
#include "evidenced/domain/references/unsearched.h"
#include "export/report/parts.h"

struct evd_report_checks {
    struct evd_checks checks;
    struct evd_study_checks studies;
    struct evd_unsearched unsearched;
    struct evd_study_labels labels;              /* of all studies, because any may be named later */
    const struct evd_workflow *workflow;         /* the current one */
    const struct evd_membership *const *members; /* former ones too */
    size_t member_count;
    const struct evd_change_request **requests; /* the oldest EVD_LIMIT_PAGE open ones of each stage */
    size_t request_count;
    struct evd_uuid_map copied; /* has a value for each session with a kept conflict copy */
};

/* The checks of one form. */
struct evd_gold_checks {
    struct evd_report_checks *reading;
    const struct evd_report_form *form;
    struct evd_comparison comparison; /* without candidates */
    struct evd_form_checks results;
};

/** In the attempt's arena. Both fetch. */
struct evd_gold_checks *evd_gold_checks_new(struct evd_call *call, struct evd_report_checks *reading,
                                            const struct evd_report_form *form);
void evd_gold_checks_add(struct evd_call *call, struct evd_gold_checks *checks, const struct evd_gold_batch *batch);

#endif
