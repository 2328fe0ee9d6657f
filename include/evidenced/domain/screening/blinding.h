/*
 * Blinding: what a member may see of other people's screening. Pure.
 *
 * Whatever depends on a verdict is blinded like the vote itself: the outcome, totals by result, and the work on a form
 * that reviewers fill in when they include a study.
 */
#ifndef EVIDENCED_DOMAIN_BLINDING_H
#define EVIDENCED_DOMAIN_BLINDING_H

#include "evidenced/domain/stages/admission.h"

/**
 * May the viewer see this outcome and the votes behind it? Only administrators and reconcilers may, and those who are
 * also reviewers not while it is Pending. NULL stands for totals over studies, and for decisions made in another tool.
 */
bool evd_screening_is_visible(const struct evd_membership *viewer, const struct evd_screening_outcome *outcome);

/** Has the entry as many votes as its mode needs when they agree? Unlike the outcome, that reveals no verdict. */
bool evd_screening_has_planned_votes(const struct evd_profile_summary *entry, const struct evd_profile *profile);

/** Could the viewer, whose id is `id`, have seen somebody else's vote on this entry at any time? */
bool evd_screening_was_visible(const struct evd_membership *viewer, const struct evd_profile_summary *entry,
                               evd_uuid id);

/** Is the viewer a reviewer from whom this entry hides somebody else's vote? */
bool evd_screening_blinds(const struct evd_membership *viewer, const struct evd_profile_summary *entry, evd_uuid id);

/**
 * May the viewer learn that others have claims, sessions or tasks on this study's form? Not while a stage has both the
 * form and a profile that blinds them. True for a NULL workflow.
 */
bool evd_form_work_is_visible(const struct evd_membership *viewer, evd_uuid id, const struct evd_workflow *workflow,
                              const struct evd_study *study, evd_uuid form);

/** The same for all forms at once. */
bool evd_all_form_work_is_visible(const struct evd_membership *viewer, evd_uuid id, const struct evd_workflow *workflow,
                                  const struct evd_study *study);

#endif
