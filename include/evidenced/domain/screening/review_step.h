/* Is a step of a study open, and has a person handed in her work on it? Blinding decides from these two facts. Pure. */
#ifndef EVIDENCED_DOMAIN_REVIEW_STEP_H
#define EVIDENCED_DOMAIN_REVIEW_STEP_H

#include "evidenced/domain/screening/blinding.h"

/** The study's screening under this profile, as the viewer (not NULL) finds it. A NULL `outcome` is Pending. */
struct evd_review_step evd_screening_step(const struct evd_membership *viewer, const struct evd_study *study,
                                          evd_uuid profile, const struct evd_screening_outcome *outcome);

/** The study's form, as the viewer (not NULL) finds it when she looks at such answers. */
struct evd_review_step evd_form_step(const struct evd_membership *viewer, const struct evd_study *study, evd_uuid form,
                                     enum evd_held_answers held);

/** Records which forms gained or lost their target of reviews between `before` and `study`, and when a merge was. */
void evd_steps_note_readiness(struct evd_study *study, const struct evd_study *before, evd_stamp now,
                              struct evd_arena *arena);

/** Had the form its target of reviews at the stamp? */
bool evd_step_was_ready_at(const struct evd_study *study, evd_uuid form, evd_stamp stamp);

bool evd_step_was_ever_ready(const struct evd_study *study, evd_uuid form);

#endif
