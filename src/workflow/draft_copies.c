#include "evidenced/workflow/draft_copies.h"

#include "evidenced/domain/sessions/draft.h"
#include "evidenced/workflow/answers.h"

enum { BATCH = 16 }; /* each copy may be as large as a draft */

static struct evd_scan scan_of_kept(struct evd_value equal[static 2], evd_uuid session, size_t limit) {
    equal[0] = (struct evd_value){.kind = EVD_VALUE_UUID, .uuid = session};
    equal[1] = (struct evd_value){.kind = EVD_VALUE_TEXT,
                                  .text = evd_name_text(&evd_names_copy_state, evd_name_of(EVD_COPY_KEPT))};
    return (struct evd_scan){.index = EVD_INDEX_draft_copies, .equal = equal, .equal_count = 2, .limit = limit};
}

size_t evd_draft_copies_read(struct evd_call *call, evd_uuid session, const struct evd_draft_copy *const **ret_copies) {
    struct evd_value equal[2];
    return evd_reader_scan_all(call, scan_of_kept(equal, session, BATCH), ret_copies);
}

bool evd_draft_copies_are_full(struct evd_call *call, evd_uuid session) {
    struct evd_value equal[2];
    const struct evd_scan scan = scan_of_kept(equal, session, EVD_LIMIT_DRAFT_COPIES);
    const struct evd_draft_copy *const *copies;
    size_t count;
    evd_reader_scan(call, &scan, &copies, &count);
    return count == EVD_LIMIT_DRAFT_COPIES;
}

static bool has_differing_copy(struct evd_call *call, const struct evd_form_session *session) {
    const struct evd_reader_scope scope = evd_reader_scope_inherit(call);
    const struct evd_draft_copy *const *copies;
    struct evd_answers saved = {0};
    EVD_WANT(call, PIN_MAP, session->current_version, &saved.map);
    evd_reader_fetch(call);
    evd_answers_read(call, &saved);
    const size_t count = evd_draft_copies_read(call, session->base.id, &copies);
    const size_t saved_count = evd_answers_are_whole(&saved) ? saved.pins.count : 0;
    bool differs = false;
    for (size_t i = 0; i < count && !differs; i++)
        differs = evd_draft_changes_values(copies[i]->content, saved.revisions, saved_count, evd_call_arena(call));
    evd_reader_scope_end(call, &scope);
    return differs;
}

/* The lowest id greater than `after` among the completed sessions, or nil. */
static evd_uuid next_completed(const struct evd_form_session *const *sessions, size_t count, evd_uuid after) {
    evd_uuid next = evd_uuid_nil();
    for (size_t i = 0; i < count; i++) {
        const evd_uuid id = sessions[i]->base.id;
        if (sessions[i]->state.value == EVD_SESSION_COMPLETED && evd_uuid_compare(id, after) > 0 &&
            (evd_uuid_is_nil(next) || evd_uuid_compare(id, next) < 0))
            next = id;
    }
    return next;
}

/*
 * Scans one batch of conflict copies, starting at the session `from`, and marks the sessions that may have a kept copy.
 * Returns the session of the batch's last copy, or nil at the end of the index.
 */
static evd_uuid mark_batch(struct evd_call *call, evd_uuid from, const struct evd_form_session *const *sessions,
                           size_t count, bool *marks) {
    const struct evd_value after[] = {{.kind = EVD_VALUE_UUID, .uuid = from},
                                      {.kind = EVD_VALUE_TEXT, .text = EVD_TEXT("")}};
    const struct evd_reader_scope scope = evd_reader_scope_inherit(call);
    const struct evd_draft_copy *const *copies;
    size_t found;
    evd_reader_scan(call, &(struct evd_scan){.index = EVD_INDEX_draft_copies, .after = after, .limit = BATCH}, &copies,
                    &found);
    const evd_uuid last = found == BATCH ? copies[found - 1]->session : evd_uuid_nil();
    for (size_t at = 0; at < found; at++) {
        /* The last session may have kept copies beyond the batch. */
        if (copies[at]->state.value != EVD_COPY_KEPT && !evd_uuid_equal(copies[at]->session, last)) continue;
        for (size_t i = 0; i < count; i++)
            marks[i] |= evd_uuid_equal(sessions[i]->base.id, copies[at]->session);
    }
    evd_reader_scope_end(call, &scope);
    return last;
}

/*
 * The index of copies is ordered by session. Each scan starts at the next completed session in `sessions`, so there are
 * never more scans than sessions.
 */
const bool *evd_sessions_have_open_copies(struct evd_call *call, const struct evd_form_session *const *sessions,
                                          size_t count) {
    bool *marks = EVD_NEW_ARRAY(evd_call_arena(call), bool, count);
    evd_uuid from = next_completed(sessions, count, evd_uuid_nil());
    while (!evd_uuid_is_nil(from)) {
        const evd_uuid last = mark_batch(call, from, sessions, count, marks);
        if (evd_uuid_is_nil(last)) break;
        from = next_completed(sessions, count, last);
    }
    for (size_t i = 0; i < count; i++)
        marks[i] =
            marks[i] && sessions[i]->state.value == EVD_SESSION_COMPLETED && has_differing_copy(call, sessions[i]);
    return marks;
}
