/* Checks of gold: against its candidates, against its quotes, and what the exports for analysis leave out. Pure. */
#ifndef EVIDENCED_SYNTHESIS_DOMAIN_CHECKS_GOLD_H
#define EVIDENCED_SYNTHESIS_DOMAIN_CHECKS_GOLD_H

#include "evidenced/base/buffer.h"
#include "evidenced/domain/reconciliation/rebase.h"
#include "evidenced/synthesis/domain/checks/checks.h"
#include "evidenced/synthesis/domain/checks/comparisons.h"
#include "evidenced/synthesis/domain/checks/slips.h"
#include "evidenced/synthesis/domain/results/analysis_groups.h"
#include "evidenced/synthesis/domain/results/form_study.h"

/** Outdated gold has its own finding, which covers what the reviewers have changed since it was published. */
void evd_check_contradictions(struct evd_checks *checks, const struct evd_gold_snapshot *gold, bool is_outdated,
                              struct evd_contradictions found);

/* A file that a study's gold quotes, and the page of the first such quote. */
struct evd_quoted_file {
    evd_uuid study, file; /* evd_quoted_file_id */
    int64_t page;
};

evd_uuid evd_quoted_file_id(struct evd_text sha256);

/* The checks of one form's results. All but the first three members and the buffer start zeroed. */
struct evd_form_checks {
    struct evd_checks *checks;
    const struct evd_result_form *form;
    struct evd_analysed analysed;
    struct evd_spellings spellings;
    struct evd_analysis_groups groups;
    struct evd_comparison_checks comparisons;
    struct evd_slip_checks slips;
    struct evd_buffer quoted_files; /* struct evd_quoted_file, for the reader to look for */
};

/** What one study gives the checks, wholly in the arena. Reads `form` and `analysed`, and changes nothing. */
const struct evd_checked_study *evd_checked_study_of(const struct evd_form_checks *results,
                                                     const struct evd_result_study *study, struct evd_arena *arena);

/** Add the form's studies in the order of their labels, then finish. Copies what it keeps. */
void evd_form_checks_add(struct evd_form_checks *results, const struct evd_checked_study *study);
void evd_form_checks_finish(struct evd_form_checks *results, const struct evd_analysis_plan *plan);

/** No report of the study has or had the file. */
void evd_check_unknown_file(const struct evd_form_checks *results, struct evd_quoted_file quoted);

/** The study's disputes as the viewer sees them, and whether a comparison is due. No cached summary has these. */
void evd_check_disputes(const struct evd_form_checks *results, const struct evd_result_study *study);

#endif
