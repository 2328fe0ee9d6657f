/*
 * Keeps a result that lacks a number from being both a `leftOut` finding and an analysis's. Pure.
 *
 * Only pooling shows whether an analysis reports a result: it may read another time, exclude the study or estimate the
 * number. The analyses are checked after the forms, so a form's case is held until then. Each analysis adds the results
 * that it reports to `reported_results`, and a held case is dropped only if all of its results are among them.
 */
#ifndef EVIDENCED_SYNTHESIS_DOMAIN_CHECKS_LEFT_OUT_H
#define EVIDENCED_SYNTHESIS_DOMAIN_CHECKS_LEFT_OUT_H

#include "evidenced/synthesis/domain/checks/checks.h"

struct evd_held_case {
    struct evd_checklist_case observed; /* its only text is the detail */
    struct evd_uuids results;           /* at least one evd_omitted_result_id */
};

/** Copies the case. */
void evd_left_out_hold(struct evd_checks *checks, struct evd_held_case held);

/** After the checks of the analyses. Adds the held cases that no analysis has reported. */
void evd_left_out_finish(struct evd_checks *checks);

#endif
