/* Whether a study that enters a completed stage brings work with it. Pure. */
#ifndef EVIDENCED_DOMAIN_ARRIVAL_H
#define EVIDENCED_DOMAIN_ARRIVAL_H

#include "evidenced/domain/stages/admission.h"

/** Is the study in the stage and in need of reviewers, an adjudication or a reconciliation? */
bool evd_arrival_brings_work(const struct evd_stage_rules *rules, const struct evd_study *study,
                             struct evd_arena *arena);

#endif
