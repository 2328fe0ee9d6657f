/*
 * Blinding of saved versions. Pure.
 *
 * A version's manuscript is written from what its author could see, and its bytes never change. So it is hidden whole
 * from a reader while it may reveal a vote that is hidden from her. Neither rule looks at a verdict or a session,
 * because the refusal would then reveal the vote.
 */
#ifndef EVIDENCED_SYNTHESIS_DOMAIN_VERSIONS_BLINDING_H
#define EVIDENCED_SYNTHESIS_DOMAIN_VERSIONS_BLINDING_H

#include "evidenced/domain/screening/blinding.h"

/** Could blinding hide a version that `author` saved from the viewer, who may be NULL? */
bool evd_version_may_be_hidden(const struct evd_membership *viewer, evd_uuid author);

/**
 * Is a study with this outcome (NULL: no vote) Pending, and may a manuscript still depend on its verdicts?
 *
 *   the manuscript's     depends on them if
 *   agreement            several people had voted. A vote that is outdated or undone can still be rated
 *   amendments           a stage has had both the profile and a form, whose first Save follows an Include. Below
 *                        level 10, that Save made later changes amendments
 *   priority screening   a stage of the profile has been ordered by priority, or closed
 *
 * `settings` are all versions of all stages' settings up to the manuscript, because work outlasts a setting.
 */
bool evd_manuscript_reveals_votes(const struct evd_settings_version *const *settings, size_t count, evd_uuid profile,
                                  const struct evd_screening_outcome *outcome, size_t voter_count);

/** Refused, with the reason of evd_blinded. */
struct evd_outcome evd_version_blinded(void);

#endif
