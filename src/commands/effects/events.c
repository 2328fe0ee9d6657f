/*
 * Server-sent events. Each run compares stored state with a digest of what the previous run saw, so a stream works
 * across daemons, queues nothing, and adds no work to any command.
 */
#include "commands/support.h"
#include "evidenced/base/buffer.h"
#include "evidenced/domain/screening/screening.h"
#include "evidenced/domain/stages/summary.h"
#include "evidenced/domain/studies/study.h"
#include "evidenced/records/keys.h"
#include "evidenced/records/list.h"
#include "evidenced/workflow/review.h"

enum { WATCHED_NOTICES = 4, WATCHED_OPERATIONS = 8, USUAL_PIECE_BYTES = 256 };

static const struct evd_parameter study_parameter = {.name = "study", .kind = EVD_PARAMETER_UUID};
static const struct evd_parameter ticket_parameter = {.name = "ticket"}; /* checked by the API layer */

struct seen {
    evd_uuid inbox, session, operations[WATCHED_OPERATIONS];
    int64_t others;
};

struct events {
    const struct evd_study *study;
    const struct evd_workflow *blinding;
    const struct evd_record *const *notices, *const *operations;
    size_t notice_count, operation_count;
};

static void events_read(struct evd_call *call) {
    struct events *state = EVD_CALL_STATE(call, events);
    const struct evd_value caller = {.kind = EVD_VALUE_UUID, .uuid = call->caller};
    const struct evd_scan notices = {
        .index = EVD_INDEX_inbox, .equal = &caller, .equal_count = 1, .descending = true, .limit = WATCHED_NOTICES};
    const struct evd_scan operations = {.index = EVD_INDEX_operations, .descending = true, .limit = WATCHED_OPERATIONS};
    EVD_WANT(call, STUDY, evd_call_argument(call, &study_parameter).id, &state->study);
    evd_reader_fetch(call);
    state->blinding = evd_blinding_read(call, state->study);
    evd_reader_scan(call, &notices, &state->notices, &state->notice_count);
    if (evd_authority_has(call->membership, EVD_CAN_ADMINISTER))
        evd_reader_scan(call, &operations, &state->operations, &state->operation_count);
}

static struct evd_outcome events_refuse(struct evd_call *call) {
    const struct events *state = call->state;
    bool missing = evd_call_argument(call, &study_parameter).count > 0 && !evd_study_is_there(state->study);
    return evd_outcome_of(missing ? EVD_NOT_FOUND : EVD_OK);
}

static void mix(evd_uuid *digest, evd_uuid id, int64_t version) {
    *digest = evd_made_id("hint", *digest, id, (uint64_t)version);
}

/* Only the caller's own work: the timing of another reviewer's Save is not theirs to see. */
static evd_uuid own_work(const struct evd_study *study, evd_uuid caller) {
    const struct evd_canonical_summary *summary = evd_summary_of(study);
    evd_uuid digest = evd_uuid_nil();
    for (size_t i = 0; i < summary->forms.count; i++) {
        const struct evd_form_summary *form = &summary->forms.items[i];
        for (size_t at = 0; at < form->members.count; at++) {
            const struct evd_summary_member *member = &form->members.items[at];
            if (!evd_uuid_equal(member->reviewer, caller)) continue;
            mix(&digest, form->form, member->version_seq);
            mix(&digest, form->form, member->standing.value);
        }
    }
    for (size_t i = 0; i < summary->profiles.count; i++) {
        const struct evd_vote *vote = evd_screening_vote(&summary->profiles.items[i], caller);
        if (vote != NULL) mix(&digest, vote->decision, 0);
    }
    return digest;
}

static struct seen observe(struct evd_call *call, const struct events *state) {
    struct seen seen = {0};
    for (size_t i = 0; i < state->notice_count; i++)
        mix(&seen.inbox, state->notices[i]->id, state->notices[i]->version);
    for (size_t i = 0; i < state->operation_count; i++)
        mix(&seen.operations[i], state->operations[i]->id, state->operations[i]->version);
    if (state->study == NULL) return seen;
    const struct evd_presence_view *presence = evd_presence_of(call, state->blinding, state->study);
    seen.session = own_work(state->study, call->caller);
    seen.others = presence == NULL ? 0 : presence->others;
    return seen;
}

static void write_changes(const struct events *state, struct seen *before, const struct seen *now,
                          struct evd_buffer *out) {
    if (!evd_uuid_equal(before->inbox, now->inbox)) evd_buffer_print(out, "event: inbox\ndata: {}\n\n");
    if (!evd_uuid_equal(before->session, now->session)) evd_buffer_print(out, "event: session\ndata: {}\n\n");
    if (before->others != now->others)
        evd_buffer_print(out, "event: presence\ndata: {\"others\":%lld}\n\n", (long long)now->others);
    for (size_t i = 0; i < state->operation_count; i++) {
        if (evd_uuids_contain((struct evd_uuids){before->operations, WATCHED_OPERATIONS}, now->operations[i])) continue;
        char id[EVD_UUID_TEXT_BYTES + 1];
        evd_uuid_format(state->operations[i]->id, id);
        evd_buffer_print(out, "event: operation\ndata: {\"operationId\":\"%s\"}\n\n", id);
    }
}

static void events_derive(struct evd_call *call) {
    struct seen now = observe(call, call->state);
    struct evd_buffer out;
    evd_buffer_init(&out, evd_call_arena(call), USUAL_PIECE_BYTES);
    if (call->stream.carried == NULL) {
        evd_buffer_print(&out, "event: refetch\ndata: {}\n\n");
        call->stream.carried = EVD_NEW(call->arena, struct seen);
    } else {
        write_changes(call->state, call->stream.carried, &now, &out);
        evd_buffer_print(&out, ":\n\n"); /* the heartbeat */
    }
    *(struct seen *)call->stream.carried = now;
    call->receipt = evd_buffer_text(&out);
    call->stream.more = true;
}

const struct evd_command evd_command_stream_events = {
    EVD_VIEW("StreamEvents", "/v1/projects/{project}/events", EVD_CAN_READ),
    .consistency = "hint",
    .streamed = true,
    .endless = true,
    .content_type = "text/event-stream",
    .query = EVD_QUERY(&study_parameter, &ticket_parameter),
    .read = events_read,
    .refuse = events_refuse,
    .derive = events_derive,
};
