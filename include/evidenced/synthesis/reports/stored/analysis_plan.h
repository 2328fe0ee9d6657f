/* Reading a project's stored analyses. */
#ifndef EVIDENCED_SYNTHESIS_REPORTS_STORED_ANALYSIS_PLAN_H
#define EVIDENCED_SYNTHESIS_REPORTS_STORED_ANALYSIS_PLAN_H

#include "evidenced/runtime/reader.h"
#include "evidenced/synthesis/domain/identity/exclusions.h"
#include "evidenced/synthesis/domain/identity/plan.h"

struct evd_workflow;

/**
 * The newest plan whose stamp is at most `cut`, or an empty one with seq 0. NULL if the store has lost it.
 *
 * head    of the call's project; NULL if it has none
 */
const struct evd_analysis_plan *evd_analysis_plan_at(struct evd_call *call, const struct evd_analysis_head *head,
                                                     evd_stamp cut);

/** The same, after fetching the head. */
const struct evd_analysis_plan *evd_analysis_plan_read(struct evd_call *call, evd_stamp cut);

/* The plan as rules and clients take it. */
struct evd_labelled_plan {
    const struct evd_analysis_plan *plan; /* NULL: the store has lost a record */
    const struct evd_glossary *glossary;
};

/** Reads the glossary of the plan's forms, those in stages, and `forms`. See evd_glossary_read. */
const struct evd_glossary *evd_plan_glossary_read(struct evd_call *call, const struct evd_analysis_plan *plan,
                                                  struct evd_uuids forms);

/** The record as it was at `cut`, or else the one that it had been merged into. Fetches. */
const struct evd_study *evd_primary_at(struct evd_call *call, const struct evd_workflow *workflow,
                                       const struct evd_study *record, evd_stamp cut);

/** The plan's exclusions whose reports were part of another study at `cut`. Fetches. */
struct evd_moved_exclusions evd_moved_exclusions_read(struct evd_call *call, const struct evd_analysis_plan *plan,
                                                      evd_stamp cut);

/** The newest plan at `cut`, labelled. */
struct evd_labelled_plan evd_labelled_plan_read(struct evd_call *call, evd_stamp cut);

#endif
