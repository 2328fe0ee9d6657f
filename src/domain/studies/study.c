#include "evidenced/domain/studies/study.h"

#include "evidenced/records/keys.h"
#include "evidenced/records/list.h"

bool evd_study_was_undone(const struct evd_study *study, int64_t at_ms) {
    if (study->absence != NULL && study->absence->from <= at_ms && at_ms < study->absence->until) return true;
    return !evd_study_exists(study) && study->removed->at <= at_ms;
}

evd_uuid evd_link_main_at(const struct evd_study *study, evd_stamp stamp) {
    for (size_t i = study->link_changes.count; i-- > 0;)
        if (study->link_changes.items[i].stamp <= stamp) return study->link_changes.items[i].main;
    return evd_uuid_nil();
}

struct evd_outcome evd_study_not_found(const struct evd_study *study, struct evd_arena *arena) {
    struct evd_outcome outcome = evd_outcome_of(EVD_NOT_FOUND);
    if (evd_study_is_merged(study)) {
        char id[EVD_UUID_TEXT_BYTES + 1];
        evd_uuid_format(study->removed->merged_into, id);
        outcome.detail = evd_text_print(arena, "This study is a duplicate and was merged into study %s.", id);
    } else if (evd_study_exists(study) && study->removed != NULL) {
        outcome.detail = EVD_TEXT("An administrator removed this study from the review.");
    }
    return outcome;
}

evd_uuid evd_study_event_id(const struct evd_study *study, int64_t number) {
    return evd_made_id("studyEvent", study->base.project_id, study->base.id, (uint64_t)number);
}

struct evd_study_removal *evd_study_removal_of(const struct evd_study_event *event, struct evd_arena *arena) {
    if (event->kind.value != EVD_STUDY_MERGED && event->kind.value != EVD_STUDY_REMOVED) return NULL;
    const struct evd_study_removal removal = {.operation = event->operation,
                                              .at = event->at,
                                              .event = event->base.id,
                                              .merged_into = event->other,
                                              .reason = event->reason};
    return evd_arena_copy(arena, &removal, sizeof removal);
}

const struct evd_session_link *evd_study_session_link(const struct evd_study *study, evd_uuid form, evd_uuid reviewer) {
    for (size_t i = 0; i < study->session_links.count; i++) {
        const struct evd_session_link *link = &study->session_links.items[i];
        if (evd_uuid_equal(link->form, form) && evd_uuid_equal(link->reviewer, reviewer)) return link;
    }
    return NULL;
}

evd_uuid evd_study_session_source(const struct evd_study *study, evd_uuid form, evd_uuid reviewer) {
    const struct evd_session_link *link = evd_study_session_link(study, form, reviewer);
    return link == NULL ? study->base.id : link->study;
}

evd_uuid evd_study_session_id(const struct evd_study *study, evd_uuid form, evd_uuid reviewer) {
    return evd_form_session_id(study->base.project_id, evd_study_session_source(study, form, reviewer), form, reviewer);
}

bool evd_study_counts_session(const struct evd_study *study, const struct evd_form_session *session) {
    return evd_uuid_equal(evd_study_session_source(study, session->form, session->author), session->study);
}

bool evd_study_covers(const struct evd_study *study, evd_uuid id) {
    return evd_uuid_equal(study->base.id, id) || evd_uuids_contain(study->aliases, id);
}

bool evd_study_is_touched(const struct evd_study *study) {
    /* In an old study, one fill may have raised the metadata version by several. */
    bool was_only_filled = study->base.version == 1 + study->fill_writes + study->maintenance_sequence;
    bool is_corrected = study->metadata_seq > study->fill_writes && !was_only_filled;
    return is_corrected || study->event_count > 0 || study->aliases.count > 0 || study->file_count > 0 ||
           study->link_changes.count + study->linked_reports.count > 0 ||
           study->external_decisions.count + study->external_values.count > 0 ||
           (study->summary != NULL && study->summary->profiles.count > 0);
}

bool evd_study_event_leaves_unretrieved(const struct evd_study_event *event, bool was_unretrieved) {
    if (event->changes_retrieval) return event->retrieval.value == EVD_RETRIEVAL_NOT_RETRIEVED;
    if (event->kind.value == EVD_STUDY_SOUGHT || event->kind.value == EVD_STUDY_RETRIEVED) return false;
    return was_unretrieved || event->kind.value == EVD_STUDY_NOT_RETRIEVED;
}
