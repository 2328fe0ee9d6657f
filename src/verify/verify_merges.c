/* Each study agrees with its latest lifecycle event, its primary, its aliases and the sessions it links to. */
#include "evidenced/domain/reconciliation/task.h"
#include "evidenced/workflow/merge.h"
#include "verify/verify.h"

enum { EVENTS = 50 };

struct related {
    const struct evd_study *study, *primary, **aliases;
    const struct evd_study_event *latest;
    const struct evd_form_session **sessions;
};

static void want_related(struct evd_call *call, const struct evd_study_event *event, struct related *found) {
    const struct evd_study *study = found->study;
    evd_uuid latest = evd_study_event_id(study, study->event_count);
    EVD_WANT(call, STUDY_EVENT, latest, &found->latest);
    if (!evd_uuid_equal(latest, event->base.id)) return;
    if (study->removed != NULL) EVD_WANT(call, STUDY, study->removed->merged_into, &found->primary);
    found->aliases = EVD_NEW_ARRAY(evd_call_arena(call), const struct evd_study *, study->aliases.count);
    found->sessions = EVD_NEW_ARRAY(evd_call_arena(call), const struct evd_form_session *, study->session_links.count);
    for (size_t i = 0; i < study->aliases.count; i++)
        EVD_WANT(call, STUDY, study->aliases.items[i], &found->aliases[i]);
    for (size_t i = 0; i < study->session_links.count; i++) {
        const struct evd_session_link *link = &study->session_links.items[i];
        EVD_WANT(call, FORM_SESSION, evd_study_session_id(study, link->form, link->reviewer), &found->sessions[i]);
    }
}

static void merges_read(struct evd_call *call, struct evd_verification *verification) {
    struct evd_verify_page *page = evd_verify_scan(call, verification, EVD_INDEX_study_events, EVENTS);
    struct related *found = page->extra = EVD_NEW_ARRAY(evd_call_arena(call), struct related, page->count);
    for (size_t i = 0; i < page->count; i++)
        EVD_WANT(call, STUDY, ((const struct evd_study_event *)page->records[i])->study, &found[i].study);
    evd_reader_fetch(call);
    for (size_t i = 0; i < page->count; i++)
        if (found[i].study != NULL) want_related(call, page->records[i], &found[i]);
}

/* What was expected and not found; NULL when all is consistent. */
static const char *violation_of(const struct evd_study_event *event, const struct related *found,
                                struct evd_arena *arena) {
    const struct evd_study *study = found->study;
    if (found->latest == NULL || found->latest->base.stamp < event->base.stamp)
        return "a study that counts all its events";
    if (!evd_uuid_equal(found->latest->base.id, event->base.id) || !evd_study_exists(study)) return NULL;
    const struct evd_study_removal *removal = evd_study_removal_of(event, arena);
    if (removal == NULL ? study->removed != NULL
                        : study->removed == NULL || !evd_uuid_equal(removal->merged_into, study->removed->merged_into))
        return "the state after its latest event";
    if (evd_study_is_merged(study) && (found->primary == NULL || !evd_study_covers(found->primary, study->base.id)))
        return "a primary that lists it as an alias";
    for (size_t i = 0; i < study->aliases.count; i++)
        if (!evd_study_is_merged(found->aliases[i]) ||
            !evd_study_covers(study, found->aliases[i]->removed->merged_into))
            return "aliases that are merged into it";
    if (study->session_links.count != event->session_links.count) return "the session links of its latest event";
    for (size_t i = 0; i < study->session_links.count && study->removed == NULL; i++) {
        const struct evd_form_session *head = found->sessions[i];
        if (head == NULL || head->is_set_aside || !evd_study_covers(study, head->study) ||
            evd_task_reviewer(study, head->form, head->author)->version_seq != head->version_seq)
            return "linked sessions that match its summary";
    }
    return NULL;
}

static void merges_check(struct evd_call *call, struct evd_verification *verification) {
    const struct evd_verify_page *page = call->state;
    for (size_t i = 0; i < page->count; i++) {
        const struct evd_study_event *event = page->records[i];
        const char *expected = violation_of(event, (const struct related *)page->extra + i, evd_call_arena(call));
        if (expected != NULL)
            evd_verify_note(call, EVD_CHECK_MERGE, EVD_IN_STUDY, event->study, evd_text_from(expected),
                            EVD_TEXT("a mismatch"));
    }
    evd_verify_page_done(verification, page);
}

const struct evd_verify_part evd_verify_merges = {merges_read, merges_check};
