/* The report reader's state for the checks. Work in progress has no history, so it is checked as it is now. */
#ifndef SYNTHESIS_REPORTS_READER_CHECKS_H
#define SYNTHESIS_REPORTS_READER_CHECKS_H

#include "evidenced/domain/references/unsearched.h"
#include "evidenced/synthesis/domain/checks/studies.h"
#include "evidenced/synthesis/domain/versions/size.h"
#include "evidenced/synthesis/reports/reader/open_findings.h"
#include "evidenced/workflow/readings.h"
#include "synthesis/reports/reader/parts.h"

struct evd_report_checks {
    struct evd_checks checks;
    struct evd_study_checks studies;
    struct evd_unsearched unsearched;
    struct evd_run_results runs;
    struct evd_study_labels labels;              /* of all studies, because any may be named later */
    const struct evd_workflow *workflow;         /* the current one */
    const struct evd_membership *const *members; /* former ones too */
    size_t member_count;
    const struct evd_change_request **requests; /* the oldest EVD_LIMIT_PAGE open ones of each stage */
    size_t request_count;
    struct evd_uuid_map copied; /* has a value for each session with a kept conflict copy */
};

/**
 * The open ones among the findings of a report, which it also caches for the Overview. So the report must be that of
 * evd_open_findings_read: of the call's revision, and with the project's own flow. Fetches.
 */
struct evd_open_findings evd_open_findings_keep(struct evd_call *call, const struct evd_report *report,
                                                struct evd_review_checks checks);

/** After every form was visited: adds the findings of the analyses, and returns their rows and listings. */
struct evd_review_size evd_report_check_analyses(struct evd_call *call, const struct evd_report *report);

/* The checks of one form. */
struct evd_gold_checks {
    struct evd_report_checks *reading;
    const struct evd_report_form *form;
    struct evd_comparison comparison; /* without candidates */
    struct evd_form_checks results;
    evd_uuid head_digest;                  /* of the form as it is now, with its history */
    struct evd_arena *of_batch;            /* holds cached parts */
    struct evd_contradiction_cases *known; /* by study of the batch */
};

/** In the attempt's arena. Adds the summariser of the form's results. All three fetch. */
struct evd_gold_checks *evd_gold_checks_new(struct evd_call *call, const struct evd_report *report,
                                            struct evd_summarisers *summarisers);
void evd_gold_checks_begin_batch(struct evd_call *call, struct evd_gold_checks *checks,
                                 const struct evd_gold_batch *batch);

/** The work on a study of that batch, as far as the caller may see it. It needs a reader scope of its own. `disputes`
 * may be NULL. */
void evd_gold_checks_add_work(struct evd_call *call, const struct evd_gold_checks *checks,
                              const struct evd_gold_batch *batch, size_t at,
                              const struct evd_dispute_summary *disputes);

/** After the last batch: the quoted files, against those that the studies have now or had. */
void evd_gold_checks_add_files(struct evd_call *call, const struct evd_gold_checks *checks);

#endif
