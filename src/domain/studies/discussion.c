#include "evidenced/domain/studies/discussion.h"

#include "evidenced/domain/people/authority.h"
#include "evidenced/domain/reconciliation/task.h"
#include "evidenced/domain/screening/blinding.h"
#include "evidenced/domain/screening/independence.h"
#include "evidenced/domain/screening/review_step.h"
#include "evidenced/domain/screening/screening.h"
#include "evidenced/domain/sessions/additions.h"
#include "evidenced/domain/stages/summary.h"

#include <assert.h>

/* Who reads a message. */

static bool reads_step(const struct evd_membership *viewer, struct evd_review_step step) {
    if (step.is_handed_in) return true;
    const bool could_do_it = step.is_open && evd_authority_has(viewer, EVD_CAN_EXTRACT);
    return evd_step_is_visible(viewer, step) && (!could_do_it || evd_step_is_disclosed(viewer, step.scope, step.study));
}

static bool reads_votes(const struct evd_membership *viewer, const struct evd_study *study, evd_uuid profile) {
    return reads_step(viewer, evd_screening_step(viewer, study, profile, evd_screening_find(study, profile)->outcome));
}

static bool reads_answers(const struct evd_membership *viewer, const struct evd_study *study, evd_uuid form) {
    return reads_step(viewer, evd_form_step(viewer, study, form, EVD_ANY_ANSWERS));
}

static bool is_excluded(const struct evd_profile_summary *entry) {
    return entry->outcome != NULL && entry->outcome->final.value == EVD_SCREENING_EXCLUDED;
}

/* The outcome counts only for those who may see it. Otherwise the messages would give it away. */
static bool has_no_form_to_fill(const struct evd_membership *viewer, const struct evd_study *study, evd_uuid profile) {
    const struct evd_profile_summary *entry = evd_screening_find(study, profile);
    const struct evd_vote *own = evd_screening_vote(entry, viewer->investigator);
    return (own != NULL && own->verdict.value == EVD_VERDICT_EXCLUDE) ||
           (is_excluded(entry) && evd_outcomes_are_visible(viewer));
}

bool evd_message_is_visible(const struct evd_membership *viewer, const struct evd_study *study,
                            const struct evd_study_message *message) {
    assert(study != NULL);
    const struct evd_stage_steps *steps = message->steps;
    if (!evd_authority_is_member(viewer)) return false;
    if (evd_uuid_equal(message->author, viewer->investigator)) return true;
    if (evd_uuid_is_nil(steps->profile)) return reads_answers(viewer, study, steps->form);
    return reads_votes(viewer, study, steps->profile) &&
           (evd_uuid_is_nil(steps->form) || has_no_form_to_fill(viewer, study, steps->profile) ||
            reads_answers(viewer, study, steps->form));
}

/* What that means for later work. */

/* Additions are first answers: messages are hidden while she owes them, and earlier ones cannot be about them. */
static bool had_handed_in(const struct evd_membership *author, const struct evd_study *study, evd_uuid scope,
                          const struct evd_form_session_version *base) {
    if (base == NULL) return evd_screening_took_part(evd_screening_find(study, scope), author->investigator);
    return evd_version_may_have_been_handed_in(base) &&
           !evd_member_owes_additions(evd_task_reviewer(study, scope, author->investigator));
}

/* Until when an earlier role showed her the messages of open steps; 0 if none did. */
static evd_stamp earlier_access(const struct evd_membership *author) {
    const evd_stamp until = evd_access_of(author).open_votes;
    return until == UINT64_MAX ? 0 : until;
}

/* Did her role show her the messages of open steps until the activation made the project strict? */
static bool had_access_by_role(const struct evd_membership *author) {
    const struct evd_past_access access = evd_access_of(author);
    return access.read_votes_by_role && access.open_votes != UINT64_MAX;
}

bool evd_messages_may_inform(const struct evd_membership *author, const struct evd_study *study, evd_uuid scope,
                             const struct evd_form_session_version *base) {
    if (had_handed_in(author, study, scope, base) || earlier_access(author) != 0 || had_access_by_role(author))
        return true;
    if (reads_votes(author, study, scope) || reads_answers(author, study, scope)) return true;
    /* Her Exclude in a stage with this form has shown her its messages. */
    const struct evd_canonical_summary *summary = evd_summary_of(study);
    for (size_t i = 0; i < summary->profiles.count; i++)
        if (has_no_form_to_fill(author, study, summary->profiles.items[i].profile)) return true;
    return false;
}

enum evd_exposure_class evd_messages_class(const struct evd_membership *author, const struct evd_study *study,
                                           evd_uuid scope, const struct evd_form_session_version *base,
                                           struct evd_study_messages messages) {
    assert(!evd_uuid_is_nil(scope));
    enum evd_exposure_class class = EVD_EXPOSURE_INDEPENDENT;
    for (size_t i = 0; i < messages.count; i++) {
        const struct evd_study_message *message = messages.items[i];
        const struct evd_stage_steps *steps = message->steps;
        if (evd_uuid_equal(message->author, author->investigator)) continue;
        if (!evd_uuid_equal(steps->profile, scope) && !evd_uuid_equal(steps->form, scope)) continue;
        if (evd_message_is_visible(author, study, message) || had_handed_in(author, study, scope, base))
            return EVD_EXPOSURE_INFORMED;
        if (message->written <= earlier_access(author) || (had_access_by_role(author) && !message->is_strict))
            class = EVD_EXPOSURE_UNKNOWN;
    }
    return class;
}

/* What a report counts. */

static bool is_settled_at(const struct evd_stage_steps *steps, const struct evd_study *study, evd_stamp stamp) {
    const struct evd_profile_summary *entry = evd_screening_find(study, steps->profile);
    const bool is_pending = entry->outcome == NULL || entry->outcome->final.value == EVD_SCREENING_PENDING;
    if (study->retrieval.value == EVD_RETRIEVAL_NOT_RETRIEVED) return true;
    if (!evd_uuid_is_nil(steps->profile) && is_pending) return false;
    return evd_uuid_is_nil(steps->form) || is_excluded(entry) || evd_step_was_ready_at(study, steps->form, stamp);
}

bool evd_message_counts_at(const struct evd_study_message *message, const struct evd_study *study, evd_stamp stamp) {
    const bool was_removed = evd_message_is_removed(message) && message->base.stamp <= stamp;
    return message->written <= stamp && !was_removed && is_settled_at(message->steps, study, stamp);
}

bool evd_message_affects_reports(const struct evd_study_message *message, const struct evd_study *study) {
    return message->kind.value != EVD_DISCUSSION_MESSAGE && is_settled_at(message->steps, study, UINT64_MAX);
}
