#include "evidenced/workflow/history.h"

#include "evidenced/domain/forms/late_items.h"
#include "evidenced/domain/reconciliation/task.h"
#include "evidenced/domain/screening/screening.h"
#include "evidenced/domain/sessions/session.h"
#include "evidenced/domain/stages/summary.h"
#include "evidenced/domain/studies/link.h"
#include "evidenced/domain/studies/study.h"
#include "evidenced/records/keys.h"
#include "evidenced/records/list.h"
#include "evidenced/workflow/merge.h"

enum { USUAL_DELETIONS = 16, USUAL_LATER_VERSIONS = 8 };

const void *evd_latest_at(struct evd_call *call, struct evd_scan scan, size_t seq_offset, evd_stamp stamp) {
    struct evd_value seq = {.kind = EVD_VALUE_I64};
    scan.descending = true;
    for (scan.limit = 4;; scan.limit = EVD_LIMIT_PAGE_DEFAULT) {
        const struct evd_record *const *records;
        size_t count;
        evd_reader_scan(call, &scan, &records, &count);
        for (size_t i = 0; i < count; i++)
            if (records[i]->stamp <= stamp) return records[i];
        if (count < scan.limit) return NULL;
        memcpy(&seq.i64, (const char *)records[count - 1] + seq_offset, sizeof seq.i64);
        scan.after = &seq;
        scan.after_id = records[count - 1]->id;
    }
}

struct evd_form_history evd_form_history_read(struct evd_call *call, const struct evd_form *form) {
    struct evd_form_history history = {0};
    if (form == NULL || form->published_seq <= 1) return history;
    const struct evd_scan scan = {.index = EVD_INDEX_definition_events, .limit = EVD_LIMIT_PAGE_DEFAULT};
    evd_reader_fetch(call);
    size_t all = evd_reader_scan_all(call, scan, &history.events);
    for (size_t i = 0; i < all; i++)
        if (evd_uuid_equal(history.events[i]->scope, form->base.id) && history.events[i]->policy != NULL)
            history.events[history.count++] = history.events[i];
    return evd_form_history_with_excuses(history, form, evd_call_arena(call));
}

struct evd_session_at evd_session_at(struct evd_call *call, const struct evd_form_session *head, evd_stamp stamp) {
    if (head->base.stamp <= stamp)
        return (struct evd_session_at){.version = head->current_version,
                                       .candidate = evd_candidate_version(head->current_version, head->repeats),
                                       .form_version_seq = head->pinned_form_version,
                                       .sought_seq = evd_session_sought_seq(head),
                                       .is_completed = head->state.value == EVD_SESSION_COMPLETED,
                                       .is_unfinished =
                                           head->version_seq > 0 && head->state.value == EVD_SESSION_SAVED_INCOMPLETE};
    const struct evd_value id = {.kind = EVD_VALUE_UUID, .uuid = head->base.id};
    const struct evd_scan scan = {.index = EVD_INDEX_versions_of_session, .equal = &id, .equal_count = 1};
    const struct evd_form_session_version *version =
        evd_latest_at(call, scan, offsetof(struct evd_form_session_version, seq), stamp);
    if (version == NULL) return (struct evd_session_at){0};
    enum evd_session_state state = evd_session_state_after((enum evd_version_kind)version->kind.value);
    return (struct evd_session_at){.version = version->base.id,
                                   .candidate = evd_candidate_version(version->base.id, version->repeats),
                                   .form_version_seq = version->form_version_seq,
                                   .sought_seq = evd_sought_seq(version),
                                   .is_completed = state == EVD_SESSION_COMPLETED,
                                   .is_unfinished = state == EVD_SESSION_SAVED_INCOMPLETE};
}

struct evd_session_versions evd_session_versions_read(struct evd_call *call, evd_uuid session, evd_stamp after,
                                                      evd_stamp until) {
    const struct evd_value id = {.kind = EVD_VALUE_UUID, .uuid = session};
    struct evd_scan scan = {.index = EVD_INDEX_versions_of_session, .equal = &id, .equal_count = 1, .descending = true};
    const struct evd_form_session_version *const *newest_first;
    size_t count;
    for (scan.limit = USUAL_LATER_VERSIONS;; scan.limit *= 8) {
        if (scan.limit > EVD_LIMIT_PAGE) {
            scan.limit = EVD_LIMIT_PAGE;
            count = evd_reader_scan_all(call, scan, &newest_first);
            break;
        }
        evd_reader_scan(call, &scan, &newest_first, &count);
        if (count < scan.limit || newest_first[count - 1]->base.stamp <= after) break;
    }
    struct evd_session_versions found = {
        .items = EVD_NEW_ARRAY(evd_call_arena(call), const struct evd_form_session_version *, count)};
    while (count-- > 0)
        if (after < newest_first[count]->base.stamp && newest_first[count]->base.stamp <= until)
            found.items[found.count++] = newest_first[count];
    return found;
}

const struct evd_outcome_version *evd_outcome_version_at(struct evd_call *call, const struct evd_study *study,
                                                         evd_uuid profile, evd_stamp stamp) {
    const struct evd_value key[] = {{.kind = EVD_VALUE_UUID, .uuid = study->base.id},
                                    {.kind = EVD_VALUE_UUID, .uuid = profile}};
    const struct evd_scan scan = {.index = EVD_INDEX_outcome_versions, .equal = key, .equal_count = 2};
    return evd_latest_at(call, scan, offsetof(struct evd_outcome_version, seq), stamp);
}

const struct evd_screening_outcome *evd_outcome_at(struct evd_call *call, const struct evd_study *study,
                                                   evd_uuid profile, evd_stamp stamp) {
    const struct evd_screening_outcome *current = evd_screening_find(study, profile)->outcome;
    if (current == NULL || study->base.stamp <= stamp) return current;
    const struct evd_outcome_version *version = evd_outcome_version_at(call, study, profile, stamp);
    return version == NULL ? NULL : version->outcome;
}

size_t evd_deleted_since(struct evd_call *call, evd_stamp stamp, const struct evd_deleted_definition ***ret_deleted) {
    const struct evd_scan scan = {.index = EVD_INDEX_deleted_definitions, .limit = USUAL_DELETIONS};
    size_t all = evd_reader_scan_all(call, scan, ret_deleted), count = 0;
    for (size_t i = 0; i < all; i++)
        if ((*ret_deleted)[i]->base.stamp > stamp) (*ret_deleted)[count++] = (*ret_deleted)[i];
    return count;
}

static void want_settings(struct evd_call *call, struct evd_stage_rules *rules, evd_uuid stage, int64_t seq) {
    EVD_WANT(call, SETTINGS_VERSION, evd_settings_version_id(call->ids.project, stage, seq), &rules->settings);
}

/* A stamp after all records stands for the present, which omits them even before a stage has recorded that. */
static bool kept_excluded(const struct evd_stage *const *stages, size_t count, evd_stamp stamp) {
    if (stamp >= (evd_stamp)INT64_MAX - 1) return false;
    for (size_t i = 0; i < count; i++)
        if (stages[i]->omits_excluded_since != 0 && stages[i]->omits_excluded_since <= evd_stamp_ms(stamp))
            return false;
    return true;
}

const struct evd_workflow *evd_workflow_at(struct evd_call *call, evd_stamp stamp) {
    struct evd_workflow *workflow = EVD_NEW(evd_call_arena(call), struct evd_workflow);
    const struct evd_stage *const *stages;
    const struct evd_deleted_definition **deleted;
    evd_reader_fetch(call);
    size_t live = evd_reader_scan_all(
        call, (struct evd_scan){.index = EVD_INDEX_stages, .limit = EVD_LIMIT_PAGE_DEFAULT}, &stages);
    size_t count = live + evd_deleted_since(call, stamp, &deleted);
    workflow->keeps_excluded = kept_excluded(stages, live, stamp);
    workflow->stages = EVD_NEW_ARRAY(evd_call_arena(call), struct evd_stage_rules, count);
    for (size_t i = 0; i < count; i++) {
        if (i < live)
            want_settings(call, &workflow->stages[i], stages[i]->base.id, stages[i]->settings_seq);
        else if (deleted[i - live]->settings_seq > 0)
            want_settings(call, &workflow->stages[i], deleted[i - live]->base.id, deleted[i - live]->settings_seq);
        if (i % EVD_LIMIT_PAGE == EVD_LIMIT_PAGE - 1) evd_reader_fetch(call);
    }
    evd_reader_fetch(call);
    for (size_t i = 0; i < count; i++) {
        struct evd_stage_rules *rules = &workflow->stages[i];
        while (rules->settings != NULL && rules->settings->base.stamp > stamp) {
            want_settings(call, rules, rules->settings->stage, rules->settings->seq - 1);
            evd_reader_fetch(call);
        }
        if (rules->settings != NULL) workflow->stages[workflow->count++] = *rules;
    }
    return workflow;
}

static bool is_not_retrieved_at(struct evd_call *call, const struct evd_study *study, evd_stamp stamp) {
    if (study->event_count == 0 || study->base.stamp <= stamp)
        return study->retrieval.value == EVD_RETRIEVAL_NOT_RETRIEVED;
    const struct evd_value id = {.kind = EVD_VALUE_UUID, .uuid = study->base.id};
    const struct evd_scan scan = {
        .index = EVD_INDEX_events_of_study, .equal = &id, .equal_count = 1, .limit = EVD_LIMIT_PAGE_DEFAULT};
    const struct evd_study_event *const *events;
    size_t count = evd_reader_scan_all(call, scan, &events);
    bool is_marked = false;
    for (size_t i = 0; i < count && events[i]->base.stamp <= stamp; i++)
        is_marked = evd_study_event_leaves_unretrieved(events[i], is_marked);
    return is_marked;
}

static bool is_in_workflow(const struct evd_workflow *workflow, evd_uuid profile) {
    for (size_t i = 0; i < workflow->count; i++)
        if (evd_uuid_equal(workflow->stages[i].settings->profile, profile) ||
            evd_uuid_equal(workflow->stages[i].settings->requires_include, profile))
            return true;
    return false;
}

struct evd_position_facts evd_position_facts_at(struct evd_call *call, const struct evd_workflow *workflow,
                                                const struct evd_study *study, evd_stamp stamp) {
    if (!evd_study_exists(study) || !evd_study_is_listed_at(call, study, stamp))
        return (struct evd_position_facts){.is_gone = true};
    return evd_position_facts_if_listed_at(call, workflow, study, stamp);
}

struct evd_position_facts evd_position_facts_if_listed_at(struct evd_call *call, const struct evd_workflow *workflow,
                                                          const struct evd_study *study, evd_stamp stamp) {
    const struct evd_canonical_summary *summary = evd_summary_of(study);
    struct evd_position_facts facts = {.is_not_retrieved = is_not_retrieved_at(call, study, stamp),
                                       .is_linked = !evd_uuid_is_nil(evd_link_main_at(study, stamp)),
                                       .added_at = study->added_at};
    for (size_t i = 0; i < summary->profiles.count; i++) {
        evd_uuid profile = summary->profiles.items[i].profile;
        const struct evd_screening_outcome *outcome =
            is_in_workflow(workflow, profile) ? evd_outcome_at(call, study, profile, stamp) : NULL;
        if (outcome != NULL) EVD_LIST_PUT(evd_call_arena(call), facts.voted_under, NULL, &profile);
        int result = outcome == NULL ? EVD_SCREENING_PENDING : outcome->final.value;
        if (result == EVD_SCREENING_INCLUDED) EVD_LIST_PUT(evd_call_arena(call), facts.included_by, NULL, &profile);
        if (result == EVD_SCREENING_EXCLUDED) EVD_LIST_PUT(evd_call_arena(call), facts.excluded_by, NULL, &profile);
    }
    return facts;
}
