/*
 * A study's data from another tool, its capture log and its ownership markers. Pure.
 *
 * External values are a set, sorted by stage, reviewer, context and digest. Two with the same first three conflict.
 */
#ifndef EVIDENCED_DOMAIN_EXTERNAL_H
#define EVIDENCED_DOMAIN_EXTERNAL_H

#include "evidenced/domain/forms/answer.h"

enum {
    EVD_EXTERNAL_VALUES = 2000, /* of one study */
    EVD_EXTERNAL_BYTES = EVD_MIB,
    EVD_UNTAKEN_OUTCOMES = 2000, /* of one value or study */
    EVD_CAPTURE_ENTRIES = 32,
    EVD_CAPTURE_BYTES = 48 * EVD_KIB,
    EVD_ADOPTED_STAGES = 256 /* of one project */
};

/* A value without a reviewer is a label if it has this question, and otherwise the study's id. */
#define EVD_EXTERNAL_LABEL "tag"

bool evd_external_is_id(const struct evd_external_value *value);

/** The study's labels in the stage. Borrows the texts. */
struct evd_texts evd_external_labels(const struct evd_study *study, evd_uuid stage, struct evd_arena *arena);

evd_uuid evd_external_digest(const struct evd_answer_value *value);

/** An answer as an external value. One without a value removes all values at its path. */
struct evd_external_value evd_external_value_of(evd_uuid stage, evd_uuid reviewer, const struct evd_answer *answer,
                                                struct evd_arena *arena);

/** The inverse. Borrows. */
struct evd_answer evd_external_answer(const struct evd_external_value *value, struct evd_arena *arena);

/** Into the order in which a study keeps them. */
void evd_external_values_sort(struct evd_external_value *values, size_t count);

/**
 * Note on a value the outcomes whose results its row could not load. They are no values of their own, because those
 * are ids or answers. Borrows the texts.
 */
void evd_external_value_add_untaken(struct evd_external_value *value, const struct evd_untaken_outcome *outcomes,
                                    size_t count, struct evd_arena *arena);

/** Keep those of a value in a mutable copy of its study, when the value becomes an answer to the form. */
void evd_study_adopt_untaken(struct evd_study *study, const struct evd_external_value *value, evd_uuid form,
                             int64_t now_ms, struct evd_arena *arena);

/** Apply the patch's additions and removals, in order, to a mutable copy of a study. */
void evd_external_values_patch(struct evd_study *study, const struct evd_study_patch *patch, struct evd_arena *arena);

/** Set the patch's additions and removals to those that lead from one study to the other. */
void evd_external_values_diff(const struct evd_study *from, const struct evd_study *to, struct evd_study_patch *patch,
                              struct evd_arena *arena);

bool evd_external_values_fit(const struct evd_study *study, struct evd_arena *arena);

/** How many of an operation's changes to read at once: `limit`, or fewer when they are large. NULL is fine. */
size_t evd_external_batch_limit(const struct evd_operation *operation, size_t limit);

/** The number of decisions and values that the study has in this stage. */
size_t evd_external_count(const struct evd_study *study, evd_uuid stage);

/** Count an include or exclude for its reviewer, in a mutable list. Reviewers past EVD_LIMIT_PAGE are not listed. */
void evd_decision_counts_add(struct evd_decision_count **items, size_t *count,
                             const struct evd_external_decision *decision, struct evd_arena *arena);

/** The entry of `canonicalScopes` for an adopted stage. */
struct evd_text evd_marker_of(evd_uuid stage, struct evd_arena *arena);

/** The stage of a marker; nil for a malformed one. */
evd_uuid evd_marker_stage(struct evd_text marker);

bool evd_markers_contain(struct evd_texts markers, evd_uuid stage);

/** Refused (ownership) if the write adds external data to a stage whose marker the stored study has. */
struct evd_outcome evd_ownership_refuse(const struct evd_study *stored, const struct evd_study *written);

/** Append to the log of a mutable copy of a study. An entry that does not fit is only counted. */
void evd_capture_append(struct evd_study *study, const struct evd_capture_entry *entry, struct evd_arena *arena);

/** Revert the latest append, which this operation made. */
void evd_capture_revert(struct evd_study *study, evd_uuid operation, struct evd_arena *arena);

/** Remove from a mutable copy of a session the conflicts at the paths that a Save answers or withdraws. */
void evd_conflicts_resolve(struct evd_form_session *session, struct evd_pins changes, struct evd_arena *arena);

/** For a Complete: ConflictedLegacyAnswer if its changes leave a conflict in the session, which may be NULL. */
struct evd_outcome evd_conflicts_refuse(const struct evd_form_session *session, struct evd_pins changes,
                                        struct evd_arena *arena);

#endif
