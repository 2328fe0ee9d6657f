#include "evidenced/workflow/session_version.h"

#include "evidenced/domain/sessions/session.h"
#include "evidenced/records/keys.h"
#include "evidenced/runtime/writes.h"

int64_t evd_session_rebase_draft(struct evd_call *call, const struct evd_form_session *session,
                                 const struct evd_session_draft *stored, bool keeps_answers) {
    struct evd_session_draft draft = {0};
    if (stored != NULL) draft = *stored;
    draft.base.id = draft.session = session->base.id;
    draft.base_version = session->current_version;
    if (!keeps_answers) draft.content = NULL;
    draft.etag++;
    EVD_PUT_RECORD(call, session_draft, &draft);
    return draft.etag;
}

int64_t evd_session_append_version(struct evd_call *call, struct evd_form_session *session,
                                   struct evd_form_session_version version, struct evd_version_content content) {
    version.session = session->base.id;
    version.seq = session->version_seq + 1;
    version.base.id = evd_session_version_id(version.session, version.seq, version.command_id);
    version.base_version = session->current_version;
    version.study = session->study;
    version.form = session->form;
    version.author = session->author;
    version.route_stage = session->route_stage;
    version.repeats = session->repeats;
    version.after_seq = session->after_seq;
    version.form_version = evd_form_version_id(call->ids.project, version.form, version.form_version_seq);
    version.pin_count = (int64_t)content.pins.count;
    version.saved_at = call->now_ms;
    version.with_token |= content.base != NULL && content.base->with_token;
    version.has_arm_sizes |= content.base != NULL && content.base->has_arm_sizes;

    session->current_version = version.base.id;
    session->version_seq = version.seq;
    session->state = evd_name_of(evd_session_state_after((enum evd_version_kind)version.kind.value));
    session->pinned_form_version = version.form_version_seq;
    session->sought_seq = version.sought_seq;

    struct evd_pin_map map =
        evd_pin_map_of(content.pins, content.base_map, content.packs, content.pack_count, evd_call_arena(call));
    map.base.id = version.base.id;
    EVD_PUT_RECORD(call, form_session, session);
    EVD_INSERT_RECORD(call, form_session_version, &version);
    EVD_INSERT_RECORD(call, pin_map, &map);
    return evd_session_rebase_draft(call, session, content.draft, content.keeps_draft);
}
