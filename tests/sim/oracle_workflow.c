/*
 * The invariants of the workflow scenario, recomputed from sessions and decisions without the product's rules.
 * The scenario has one form and one profile.
 */
#include "oracle.h"

static const struct evd_canonical_summary *summary_of(const struct evd_study *study) {
    static const struct evd_canonical_summary empty;
    return study->summary == NULL ? &empty : study->summary;
}

const struct evd_profile_summary *sim_screening_of(const struct evd_study *study) {
    return summary_of(study)->profiles.count == 0 ? NULL : summary_of(study)->profiles.items;
}

/* Walks back from the newest policy, as far as one that overrides the earlier ones. */
static bool still_counts(int64_t seq, const struct evd_version_policy *policies, size_t count) {
    while (count-- > 0 && policies[count].seq > seq) {
        if (policies[count].completed.value != EVD_KEEP_COUNTED) return false;
        if (policies[count].overrides_earlier) break;
    }
    return true;
}

static bool is_asked_for_additions(int64_t seq, const struct evd_version_policy *policies, size_t count) {
    while (count-- > 0 && policies[count].seq > seq) {
        if (policies[count].asks_additions) return true;
        if (policies[count].overrides_earlier) break;
    }
    return false;
}

struct sessions {
    int64_t incomplete, completed, qualifying, asked;
};

static struct sessions count_sessions(struct sim *sim, uint64_t instant, evd_uuid study) {
    const struct evd_form *form = sim_at(sim, instant, EVD_IN_FORM, sim->forms[0]);
    struct sessions counts = {0};
    size_t count;
    const void **all = sim_all(sim, instant, EVD_IN_FORM_SESSION, &count);
    for (size_t i = 0; i < count; i++) {
        const struct evd_form_session *session = all[i];
        if (!evd_uuid_equal(session->study, study)) continue;
        counts.incomplete += session->state.value == EVD_SESSION_SAVED_INCOMPLETE;
        if (session->state.value != EVD_SESSION_COMPLETED) continue;
        counts.completed++;
        if (!still_counts(session->pinned_form_version, form->policies.items, form->policies.count)) continue;
        counts.qualifying++;
        counts.asked +=
            is_asked_for_additions(session->pinned_form_version, form->policies.items, form->policies.count);
    }
    return counts;
}

struct votes {
    size_t voters, counted, includes;
    evd_uuid ids[SIM_REVIEWERS]; /* of the counted ones */
    int result;
};

static const struct evd_decision *newest_by(const void **all, size_t count, evd_uuid study, evd_uuid author) {
    const struct evd_decision *newest = NULL;
    for (size_t i = 0; i < count; i++) {
        const struct evd_decision *decision = all[i];
        if (!evd_uuid_equal(decision->study, study) || !evd_uuid_equal(decision->author, author)) continue;
        if (newest == NULL || decision->base.stamp > newest->base.stamp) newest = decision;
    }
    return newest;
}

static int result_of(int mode, const struct votes *votes, const struct evd_decision *adjudication) {
    size_t excludes = votes->counted - votes->includes, settled = 0;
    for (size_t i = 0; adjudication != NULL && i < votes->counted; i++)
        for (size_t k = 0; k < adjudication->inputs.count; k++)
            settled += evd_uuid_equal(votes->ids[i], adjudication->inputs.items[k]);
    if (adjudication != NULL && settled == votes->counted && settled == adjudication->inputs.count)
        return adjudication->verdict.value == EVD_VERDICT_INCLUDE ? EVD_SCREENING_INCLUDED : EVD_SCREENING_EXCLUDED;
    if (votes->counted < (mode == EVD_AGREEMENT_SINGLE ? 1U : 2U)) return EVD_SCREENING_PENDING;
    if (excludes > 0 && votes->includes > 0 && (mode != EVD_AGREEMENT_TIE_BREAK || excludes == votes->includes))
        return EVD_SCREENING_CONFLICT;
    return votes->includes > excludes ? EVD_SCREENING_INCLUDED : EVD_SCREENING_EXCLUDED;
}

static struct votes count_votes(struct sim *sim, uint64_t instant, evd_uuid study) {
    const struct evd_profile *profile = sim_at(sim, instant, EVD_IN_PROFILE, sim->profile);
    struct votes votes = {0};
    size_t count;
    const void **all = sim_all(sim, instant, EVD_IN_DECISION, &count);
    for (unsigned i = 0; i < SIM_REVIEWERS; i++) {
        const struct evd_decision *vote = newest_by(all, count, study, sim_person(i));
        if (vote != NULL && vote->withdrawn) continue;
        votes.voters += vote != NULL;
        if (vote == NULL || !still_counts(vote->profile_seq, profile->policies.items, profile->policies.count))
            continue;
        votes.ids[votes.counted++] = vote->base.id;
        votes.includes += vote->verdict.value == EVD_VERDICT_INCLUDE;
    }
    votes.result = result_of(profile->agreement->mode.value, &votes, newest_by(all, count, study, sim->admin_id));
    return votes;
}

/* The study as stored now must agree with its sessions and decisions. `current`: under today's definitions too. */
static void check_study(struct sim *sim, const struct evd_study *study, bool current) {
    static const struct evd_form_summary untouched;
    const struct evd_canonical_summary *summary = summary_of(study);
    const struct evd_form_summary *entry = summary->forms.count == 0 ? &untouched : summary->forms.items;
    const struct evd_form *form = sim_at(sim, SIM_NOW, EVD_IN_FORM, sim->forms[0]);
    const struct evd_profile_summary *screening = sim_screening_of(study);
    struct sessions sessions = count_sessions(sim, SIM_NOW, study->base.id);
    struct votes votes = count_votes(sim, SIM_NOW, study->base.id);
    if (entry->completed != sessions.completed || entry->saved_incomplete != sessions.incomplete)
        sim_fail(sim, "a summary lost a session's commit");
    if ((screening == NULL ? 0 : screening->votes.count) != votes.voters) sim_fail(sim, "a vote is lost or doubled");
    for (size_t i = 0; i < summary->claims.count; i++)
        for (size_t k = 0; k < i; k++)
            if (evd_uuid_equal(summary->claims.items[i].scope, summary->claims.items[k].scope) &&
                evd_uuid_equal(summary->claims.items[i].reviewer, summary->claims.items[k].reviewer))
                sim_fail(sim, "a reviewer has two claims on one slot");
    if (!current) return;
    if (entry->qualifying != sessions.qualifying || entry->ready != (sessions.qualifying >= form->capacity->target))
        sim_fail(sim, "a summary does not follow the current policy and target");
    for (size_t i = 0; i < entry->members.count; i++)
        sessions.asked -= entry->members.items[i].lacks_seq > 0;
    if (sessions.asked != 0) sim_fail(sim, "a summary asks other sessions for additions than the policies do");
    if (screening != NULL && screening->outcome->final.value != votes.result)
        sim_fail(sim, "an outcome does not follow the current decisions");
}

/* Boundaries. */

struct definition {
    int64_t generation;
    bool fenced, completed;
};

static struct definition definition_at(struct sim *sim, uint64_t instant, evd_uuid id) {
    const struct evd_form *form = sim_at(sim, instant, EVD_IN_FORM, id);
    if (form != NULL) return (struct definition){form->policy_generation, form->fence != NULL, false};
    const struct evd_profile *profile = sim_at(sim, instant, EVD_IN_PROFILE, id);
    if (profile != NULL) return (struct definition){profile->policy_generation, profile->fence != NULL, false};
    const struct evd_stage *stage = sim_at(sim, instant, EVD_IN_STAGE, id);
    return (struct definition){stage->settings_seq, stage->fence != NULL,
                               stage->status.value == EVD_STAGE_STATUS_COMPLETED};
}

static void check_boundary(struct sim *sim, const struct simulated_commit *commit, evd_uuid head) {
    const struct evd_command *command = ((const struct sim_attempt *)commit->tag)->command;
    struct definition then = definition_at(sim, commit->snapshot, head), now = definition_at(sim, SIM_NOW, head);
    if (then.fenced) sim_fail(sim, "%s passed a fence", command->name);
    if (now.completed && command != &evd_command_approve_change)
        sim_fail(sim, "%s changed a completed stage", command->name);
    /* A fence that was released by hand or expired promises nothing. */
    if (then.generation != now.generation && !now.fenced && sim->oracle->fence_broken_at <= commit->snapshot)
        sim_fail(sim, "%s committed under an old definition after its fence was released", command->name);
}

static int64_t form_slots(const struct evd_study *study) {
    const struct evd_canonical_summary *summary = summary_of(study);
    int64_t slots = summary->forms.count == 0 ? 0 : summary->forms.items->places;
    for (size_t i = 0; i < summary->claims.count; i++)
        slots += summary->claims.items[i].kind.value == EVD_SLOT_FORM && !summary->claims.items[i].is_ahead;
    return slots;
}

static void check_admission(struct sim *sim, const struct simulated_commit *commit,
                            const struct evd_form_session_version *version) {
    const struct evd_form *form = sim_at(sim, commit->snapshot, EVD_IN_FORM, version->form);
    struct sessions before = count_sessions(sim, commit->snapshot, version->study),
                    after = count_sessions(sim, SIM_NOW, version->study);
    if (after.completed + after.incomplete <= before.completed + before.incomplete) return;
    if (after.completed + after.incomplete > form->capacity->target)
        sim_fail(sim, "a reviewer was admitted beyond the cap");
    if (evd_uuid_equal(version->route_stage, sim->stages[SIM_DEPENDENT]) &&
        count_votes(sim, commit->snapshot, version->study).result != EVD_SCREENING_INCLUDED)
        sim_fail(sim, "a reviewer was admitted to a study that is not included");
}

/*
 * An excluded study blocks no completion. The completion fences only its own stage, so the study may come back after
 * it was looked at, as it may a moment after the completion.
 */
static bool was_excluded_during(struct sim *sim, const struct evd_definition_event *completion, evd_uuid study) {
    size_t count;
    const struct evd_operation *operation = sim_at(sim, SIM_NOW, EVD_IN_OPERATION, completion->operation);
    const void **versions = sim_all(sim, SIM_NOW, EVD_IN_OUTCOME_VERSION, &count);
    int64_t seq_at_start = 0, last_excluded_seq = -1;
    for (size_t i = 0; i < count; i++) {
        const struct evd_outcome_version *version = versions[i];
        if (!evd_uuid_equal(version->study, study)) continue;
        if (version->recorded_at < operation->requested_at && version->seq > seq_at_start) seq_at_start = version->seq;
        if (version->outcome->final.value == EVD_SCREENING_EXCLUDED && version->seq > last_excluded_seq)
            last_excluded_seq = version->seq;
    }
    return last_excluded_seq >= seq_at_start || count_votes(sim, SIM_NOW, study).result == EVD_SCREENING_EXCLUDED;
}

static void check_event(struct sim *sim, const struct evd_definition_event *event) {
    if (event->kind.value == EVD_EVENT_FENCE_RELEASED || event->kind.value == EVD_EVENT_FENCE_EXPIRED)
        sim->oracle->fence_broken_at = simulated_store_now(sim->store);
    for (unsigned i = 0; event->kind.value == EVD_EVENT_COMPLETED && i < SIM_STUDIES; i++) {
        if (evd_uuid_equal(event->scope, sim->stages[SIM_EXTRACTION]) &&
            count_sessions(sim, SIM_NOW, sim->studies[i]).incomplete > 0 &&
            !was_excluded_during(sim, event, sim->studies[i]))
            sim_fail(sim, "a stage was completed with an incomplete session");
        if (evd_uuid_equal(event->scope, sim->stages[SIM_SCREENING]) &&
            count_votes(sim, SIM_NOW, sim->studies[i]).result == EVD_SCREENING_CONFLICT)
            sim_fail(sim, "a stage was completed with a conflict");
    }
}

static void check_write(struct sim *sim, const struct simulated_commit *commit, const struct evd_write *write) {
    if (write->key.in == EVD_IN_FORM_SESSION_VERSION) {
        const struct evd_form_session_version *version = sim_after(sim, write);
        check_boundary(sim, commit, version->form);
        check_boundary(sim, commit, sim->stages[SIM_EXTRACTION]); /* it always binds the form and holds every study */
        if (evd_uuid_is_nil(version->actor)) check_boundary(sim, commit, version->route_stage);
        check_admission(sim, commit, version);
    } else if (write->key.in == EVD_IN_GOLD_SNAPSHOT) {
        const struct evd_gold_snapshot *gold = sim_after(sim, write);
        check_boundary(sim, commit, gold->form);
        check_boundary(sim, commit, sim->stages[SIM_EXTRACTION]);
        sim_oracle_gold(sim, commit, gold, count_sessions(sim, commit->snapshot, gold->study).qualifying);
    } else if (write->key.in == EVD_IN_DECISION) {
        check_boundary(sim, commit, sim->profile);
        check_boundary(sim, commit, sim->stages[SIM_SCREENING]);
        check_boundary(sim, commit, sim->stages[SIM_COMBINED]);
    } else if (write->key.in == EVD_IN_STUDY && write->kind == EVD_REPLACE) {
        const struct evd_form *form = sim_at(sim, commit->snapshot, EVD_IN_FORM, sim->forms[0]);
        const struct evd_study *study = sim_after(sim, write);
        if (form_slots(study) > form_slots(sim_before(sim, write)) && form_slots(study) > form->capacity->target)
            sim_fail(sim, "claims and sessions grew beyond the cap");
        check_study(sim, study, false);
    } else if (write->key.in == EVD_IN_DEFINITION_EVENT) {
        check_event(sim, sim_after(sim, write));
    } else if (write->key.in == EVD_IN_CHANGE_REQUEST) {
        const struct evd_change_request *before = sim_before(sim, write);
        if (before != NULL && before->state.value != EVD_CHANGE_OPEN)
            sim_fail(sim, "a change request was decided twice");
        sim->last_change = write->key.id;
    } else if (write->key.in == EVD_IN_OPERATION && write->kind == EVD_INSERT) {
        sim->last_operation = write->key.id;
    }
}

void sim_oracle_workflow_commit(struct sim *sim, const struct simulated_commit *commit) {
    if (sim->step > 0) sim->commands_committed |= sim_workflow_bits(((const struct sim_attempt *)commit->tag)->command);
    for (size_t i = 0; i < commit->count && !sim->failed; i++)
        check_write(sim, commit, &commit->writes[i]);
}

void sim_oracle_workflow(struct sim *sim) {
    unsigned running = 0, publishing = 0;
    sim_oracle_effects(sim);
    SIM_EACH(sim, OPERATION, operation, operation) {
        if (operation->status.value != EVD_OPERATION_RUNNING) continue;
        running++;
        publishing +=
            operation->kind.value == EVD_OPERATION_PUBLICATION && evd_uuid_equal(operation->scope, sim->forms[0]);
    }
    if (publishing > 1) sim_fail(sim, "a form has two active publications");
    if (running > 0) return;
    const struct evd_form *form = sim_find(sim, EVD_IN_FORM, sim->forms[0]);
    bool closed = form->fence != NULL || form->paused_until != 0 || definition_at(sim, SIM_NOW, sim->profile).fenced;
    SIM_EACH(sim, STAGE, stage, stage) {
        closed |= stage->fence != NULL || stage->status.value == EVD_STAGE_STATUS_COMPLETING;
    }
    if (closed) sim_fail(sim, "a fence or pause outlived its operation");
    SIM_EACH(sim, STUDY, study, study) {
        check_study(sim, study, true);
    }
}
