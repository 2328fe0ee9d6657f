/*
 * Admission: who may start work on a study in a stage. One rule serves a claim, a first Save and a first decision, and
 * pool entries are derived from the same facts. Pure.
 */
#ifndef EVIDENCED_DOMAIN_ADMISSION_H
#define EVIDENCED_DOMAIN_ADMISSION_H

#include "evidenced/domain/outcome.h"
#include "evidenced/domain/stages/stage_rules.h"

/* The slots of one stage's form, or of its profile. */
struct evd_slot {
    const struct evd_stage_rules *rules;
    enum evd_slot_kind kind;
};

/** The id of the form or profile; nil when the stage has none that is published. */
evd_uuid evd_slot_scope(struct evd_slot slot);

/** Has the reviewer saved a session that is not withdrawn, or cast a vote that counts? */
bool evd_slot_is_filled_by(struct evd_slot slot, const struct evd_study *study, evd_uuid reviewer);

/** Is the study in the stage's pool: is its position `open`? */
bool evd_stage_holds(const struct evd_stage_rules *rules, const struct evd_study *study, struct evd_arena *arena);

/**
 * Is the reviewer's claim or unfinished session in this stage dormant? An exclusion by the stage's own profile counts
 * only if the reviewer did not vote for it, because it would otherwise reveal a colleague's vote.
 */
bool evd_work_is_dormant(const struct evd_stage_rules *rules, const struct evd_study *study, evd_uuid reviewer,
                         struct evd_arena *arena);

/** Is the reviewer's session dormant in every stage that uses the form? True when no stage does. */
bool evd_session_is_dormant(const struct evd_workflow *workflow, evd_uuid form, const struct evd_study *study,
                            evd_uuid reviewer, struct evd_arena *arena);

/** The reviewers who were personally granted the study in that stage. */
struct evd_uuids evd_stage_grantees(const struct evd_study *study, evd_uuid stage, struct evd_arena *arena);

/** Refused (ownership) for an external stage. evd_slot_open checks this first. */
struct evd_outcome evd_stage_refuse_external(const struct evd_stage *stage);

/**
 * Fenced while the scope or a stage bound to it is changing. StageCompleted when the slot's stage is Completed, or
 * another bound stage is that holds `study` (NULL: only the slot's stage counts).
 */
struct evd_outcome evd_slot_open(struct evd_slot slot, const struct evd_workflow *workflow,
                                 const struct evd_study *study, struct evd_arena *arena);

/**
 * May a reviewer who has not filled the slot take it? `study` has a current summary and no lapsed claims.
 *
 * Returns EVD_OK or the first that holds: PublicationInProgress, StepLocked (by position), Refused (notAssigned:
 * outside the open batches; reviewedTheStudy: an adjudicator), EnoughReviewers, AtCapacity.
 */
struct evd_outcome evd_admit(struct evd_slot slot, const struct evd_study *study, evd_uuid reviewer, int64_t now_ms,
                             struct evd_arena *arena);

/**
 * Does an Include in this stage show that the full text was retrieved after all? A study that is only sought changes
 * once it is Included, so that its status does not reveal a single vote.
 */
bool evd_include_retrieves(const struct evd_stage_rules *rules, const struct evd_study *study, struct evd_arena *arena);

evd_uuid evd_pool_entry_id(evd_uuid stage, evd_uuid study);

/** What the study still needs in the stage. A stage with a profile and a form offers the form once it is Included. */
struct evd_pool_entry *evd_pool_entry_of(const struct evd_stage_rules *rules, const struct evd_study *study,
                                         struct evd_arena *arena);

/** Does the study need reviewers in the stage, whether or not a batch has opened it? */
bool evd_stage_needs_work(const struct evd_stage_rules *rules, const struct evd_study *study, struct evd_arena *arena);

/** Does the stored entry (NULL: none) say what the derived one does? */
bool evd_pool_entry_matches(const struct evd_pool_entry *stored, const struct evd_pool_entry *derived);

/** A digest of the definitions that pool entries depend on. */
evd_uuid evd_pool_fingerprint(const struct evd_stage_rules *rules);

static inline bool evd_pool_is_indexed(const struct evd_stage_rules *rules) {
    return rules->pool != NULL && rules->pool->indexed;
}

/** Are the stored entries complete under the current definitions? */
bool evd_pool_is_filled(const struct evd_stage_rules *rules);

#endif
