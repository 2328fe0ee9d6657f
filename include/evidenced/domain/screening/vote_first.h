/*
 * Admission to a form under strict blinding. Pure.
 *
 * In a stage with a profile and a form, a colleague's Include takes a reviewer slot of the form, in every stage that
 * uses it. Whether a slot is free would give that vote away, so a reviewer who could still vote does that first.
 */
#ifndef EVIDENCED_DOMAIN_VOTE_FIRST_H
#define EVIDENCED_DOMAIN_VOTE_FIRST_H

#include "evidenced/domain/stages/admission.h"

/**
 * Must the member vote before starting the slot's form? True while a stage with that form has the study Pending, with a
 * colleague's vote that is hidden from the member and none of their own. It does not depend on what that vote is.
 *
 * deciding  the profile under which the member votes in the same command; nil: none
 */
bool evd_form_awaits_vote(const struct evd_membership *member, struct evd_slot slot, const struct evd_study *study,
                          evd_uuid deciding, struct evd_arena *arena);

/** Can that hold for a study that this stage offers for its form? */
bool evd_stage_may_await_votes(const struct evd_membership *member, const struct evd_stage_rules *rules);

/** evd_admit, but StepLocked instead of an outcome that depends on the slots while the form awaits a vote. */
struct evd_outcome evd_admit_member(const struct evd_membership *member, struct evd_slot slot,
                                    const struct evd_study *study, evd_uuid deciding, int64_t now_ms,
                                    struct evd_arena *arena);

#endif
