/*
 * Blinding: what a member may see of colleagues' work. Pure.
 *
 * A step is one profile, one form or a form's additions, on one study. evd_step_is_visible is the rule, and the other
 * functions apply it to records. Whatever depends on a verdict is blinded like the vote itself: the outcome, totals by
 * result, and the work on a form that reviewers fill in when they include a study. A NULL viewer has no role.
 */
#ifndef EVIDENCED_DOMAIN_BLINDING_H
#define EVIDENCED_DOMAIN_BLINDING_H

#include "evidenced/domain/stages/admission.h"

/* A step as one viewer finds it. */
struct evd_review_step {
    enum evd_slot_kind kind;
    evd_uuid scope;                /* the profile or form; nil: any */
    const struct evd_study *study; /* NULL: any */
    bool is_open;                  /* the outcome is Pending, or the form awaits reviews or the viewer's */
    bool is_handed_in;             /* the viewer has a vote or a completed session that counts */
};

/**
 * May the viewer see colleagues' work on this step? Only administrators and reconcilers may.
 *
 * With strict blinding, an open step is hidden from those who could still do it, until they hand in their own work or
 * ask to see it. An administrator always could, by taking the reviewer role. In other projects only votes are hidden,
 * and only from those who have that role.
 */
bool evd_step_is_visible(const struct evd_membership *viewer, struct evd_review_step step);

/** Did the viewer ask to see this profile or form (nil: every one) on this study (NULL: on every one)? */
bool evd_step_is_disclosed(const struct evd_membership *viewer, evd_uuid scope, const struct evd_study *study);

/** Has the member already asked for all of this work? */
bool evd_disclosure_is_redundant(const struct evd_membership *member, const struct evd_disclosed_work *work);

bool evd_blinding_is_strict(const struct evd_membership *viewer);

/** Is the viewer shown all work on this profile or form (nil: on every one), whatever its state? */
bool evd_open_work_is_visible(const struct evd_membership *viewer, enum evd_slot_kind kind, evd_uuid scope);

/** The same, but true in a project that is not strict: there, totals and administrative views are not blinded. */
bool evd_totals_are_visible(const struct evd_membership *viewer, enum evd_slot_kind kind, evd_uuid scope);

/** May the viewer see settled outcomes, and totals of them? */
bool evd_outcomes_are_visible(const struct evd_membership *viewer);

/** May the viewer see `outcome`, which is the study's under this profile, and the votes behind it? NULL is Pending. */
bool evd_screening_is_visible(const struct evd_membership *viewer, const struct evd_study *study, evd_uuid profile,
                              const struct evd_screening_outcome *outcome);

/** Has the entry as many votes as its mode needs when they agree? Unlike the outcome, that reveals no verdict. */
bool evd_screening_has_planned_votes(const struct evd_profile_summary *entry, const struct evd_profile *profile);

/** Is a colleague's vote under this profile hidden from the viewer? Without strict blinding, only reviewers count. */
bool evd_screening_blinds(const struct evd_membership *viewer, const struct evd_study *study, evd_uuid profile);

/** The same under any profile. */
bool evd_any_screening_blinds(const struct evd_membership *viewer, const struct evd_study *study);

/**
 * May the viewer learn that others have claims, sessions or tasks on this study's form? Not while a stage has both the
 * form and a profile that blinds them. True for a NULL workflow.
 */
bool evd_form_work_is_visible(const struct evd_membership *viewer, const struct evd_workflow *workflow,
                              const struct evd_study *study, evd_uuid form);

/** The same for all forms at once. */
bool evd_all_form_work_is_visible(const struct evd_membership *viewer, const struct evd_workflow *workflow,
                                  const struct evd_study *study);

/* What a colleague's work on a form holds, for the viewer. */
enum evd_held_answers {
    EVD_EARLIER_ANSWERS, /* nothing that the viewer still owes */
    EVD_ANY_ANSWERS      /* perhaps additions that she owes too */
};

/** Apart from that, may the viewer read such answers of colleagues to this form? */
bool evd_answers_are_visible(const struct evd_membership *viewer, const struct evd_study *study, evd_uuid form,
                             enum evd_held_answers held);

/**
 * Is there a colleague's session on this form that strict blinding hides from the viewer? One that lacks additions
 * itself is taken to hold only earlier answers. That suffices for counts; for values, ask by its form version too.
 */
bool evd_form_blinds(const struct evd_membership *viewer, const struct evd_study *study, evd_uuid form);

/** The same for any form. */
bool evd_any_form_blinds(const struct evd_membership *viewer, const struct evd_study *study);

/** A study's version and stamp count every write, so strict blinding hides them while it hides any work there. */
bool evd_study_version_is_visible(const struct evd_membership *viewer, const struct evd_study *study);

/** What is shown instead. It rises only with corrections. */
static inline int64_t evd_study_blinded_version(const struct evd_study *study) {
    return 1 + study->metadata_seq;
}

/** The version that a receipt names. */
int64_t evd_study_version_for(const struct evd_membership *viewer, const struct evd_study *study);

/** Refused, for work that the viewer could ask to see. */
struct evd_outcome evd_blinded(void);

#endif
