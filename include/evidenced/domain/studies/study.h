/*
 * A study's lifecycle. A study is never deleted: it is marked as removed when its import is undone, when an
 * administrator removes it, and when it is merged into another study, its primary.
 */
#ifndef EVIDENCED_DOMAIN_STUDY_H
#define EVIDENCED_DOMAIN_STUDY_H

#include "evidenced/domain/outcome.h"
#include "evidenced/records/dictionary.h"

/** Is the study part of the review? NULL is fine, here and in the next two. */
static inline bool evd_study_is_there(const struct evd_study *study) {
    return study != NULL && study->removed == NULL;
}

/** False once its import is undone. Other removed studies stay readable and keep their identifiers. */
static inline bool evd_study_exists(const struct evd_study *study) {
    return study != NULL && (study->removed == NULL || !evd_uuid_is_nil(study->removed->event));
}

/** Had the undo or rollback of its import removed the study at that time? `study` must not be NULL. */
bool evd_study_was_undone(const struct evd_study *study, int64_t at_ms);

static inline bool evd_study_is_merged(const struct evd_study *study) {
    return study != NULL && study->removed != NULL && !evd_uuid_is_nil(study->removed->merged_into);
}

/** The main report that the record was linked to at the stamp (UINT64_MAX: now), or nil. */
evd_uuid evd_link_main_at(const struct evd_study *study, evd_stamp stamp);

/** The study that the record reported at the stamp: its main report, or else itself. */
static inline evd_uuid evd_link_study_at(const struct evd_study *record, evd_stamp stamp) {
    const evd_uuid main = evd_link_main_at(record, stamp);
    return evd_uuid_is_nil(main) ? record->base.id : main;
}

static inline evd_uuid evd_link_main(const struct evd_study *study) {
    return evd_link_main_at(study, UINT64_MAX);
}

static inline bool evd_link_exists(const struct evd_study *study) {
    return !evd_uuid_is_nil(evd_link_main(study));
}

/** The id of the main report of the record's study, which may be its own. */
static inline evd_uuid evd_link_group(const struct evd_study *study) {
    return evd_link_exists(study) ? evd_link_main(study) : study->base.id;
}

/** NotFound, with a detail if the study (NULL is fine) was merged or removed. */
struct evd_outcome evd_study_not_found(const struct evd_study *study, struct evd_arena *arena);

/** The key of a study's event; they are numbered from 1. */
evd_uuid evd_study_event_id(const struct evd_study *study, int64_t number);

/** The study's removal after this event; NULL when it is then part of the review. */
struct evd_study_removal *evd_study_removal_of(const struct evd_study_event *event, struct evd_arena *arena);

/** NULL unless the reviewer's session on the form came from an alias. */
const struct evd_session_link *evd_study_session_link(const struct evd_study *study, evd_uuid form, evd_uuid reviewer);

/** The study under which the reviewer's session is keyed: this one or an alias. */
evd_uuid evd_study_session_source(const struct evd_study *study, evd_uuid form, evd_uuid reviewer);

/** The id of the reviewer's session that counts for this study. */
evd_uuid evd_study_session_id(const struct evd_study *study, evd_uuid form, evd_uuid reviewer);

/** Is this the session that counts for its author on this study? */
bool evd_study_counts_session(const struct evd_study *study, const struct evd_form_session *session);

/** Is `id` this study or one of its aliases? */
bool evd_study_covers(const struct evd_study *study, evd_uuid id);

/**
 * Does the study hold a vote, a file, external data, a lifecycle event or a correction? Sessions are not considered.
 * Fields that an import filled in, batches, skips, claims and a bulk update that was rolled back do not count.
 */
bool evd_study_is_touched(const struct evd_study *study);

/** Is the study marked as not retrieved after this event, given whether it was before? */
bool evd_study_event_leaves_unretrieved(const struct evd_study_event *event, bool was_unretrieved);

#endif
