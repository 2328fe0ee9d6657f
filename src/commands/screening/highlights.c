/* A project's include and exclude terms. They decide nothing, so they change without a publication. */
#include "commands/support.h"

static void highlights_read(struct evd_call *call) {
    EVD_WANT(call, HIGHLIGHTS, call->ids.project, &call->state);
}

static const struct evd_highlights *stored_of(const struct evd_call *call) {
    static const struct evd_highlights none;
    return call->state == NULL ? &none : call->state;
}

static void get_derive(struct evd_call *call) {
    const struct evd_highlights *stored = stored_of(call);
    struct evd_highlights_view view = {
        .version = stored->base.version, .include = stored->include, .exclude = stored->exclude};
    evd_call_receipt(call, &evd_type_highlights_view, &view);
}

const struct evd_command evd_command_get_highlights = {
    EVD_VIEW("GetHighlights", "/v1/projects/{project}/highlights", EVD_CAN_READ),
    .answer = &evd_type_highlights_view,
    .read = highlights_read,
    .derive = get_derive,
};

static struct evd_outcome refuse_blank(struct evd_call *call, const char *member, struct evd_texts terms) {
    for (size_t i = 0; i < terms.count; i++)
        if (evd_text_is_blank(terms.items[i]))
            return evd_invalid(call, evd_text_print(evd_call_arena(call), "/%s/%zu", member, i).bytes, EVD_ERROR_BLANK);
    return evd_ok();
}

static struct evd_outcome set_refuse(struct evd_call *call) {
    const struct evd_set_highlights_request *request = call->request;
    int64_t version = stored_of(call)->base.version;
    if (request->base_version != version) return evd_stale_number(call, "highlights", request->base_version, version);
    struct evd_outcome outcome = refuse_blank(call, "include", request->include);
    return outcome.code != EVD_OK ? outcome : refuse_blank(call, "exclude", request->exclude);
}

static void set_derive(struct evd_call *call) {
    const struct evd_set_highlights_request *request = call->request;
    struct evd_highlights *highlights = EVD_CHANGE(call, highlights, stored_of(call));
    highlights->base.id = call->ids.project;
    highlights->include = request->include;
    highlights->exclude = request->exclude;
    EVD_PUT_RECORD(call, highlights, highlights);
    evd_receipt_of_record(call, &highlights->base);
}

const struct evd_command evd_command_set_highlights = {
    .name = "SetHighlights",
    .method = EVD_COMMAND_POST,
    .path = "/v1/projects/{project}/highlights",
    .needs = EVD_CAN_ADMINISTER,
    .commit = EVD_COMMIT_TXN,
    .scope = EVD_WRITES_DEFINITIONS,
    .body_limit_bytes = EVD_LIMIT_COMMAND_BODY_BYTES,
    .request = &evd_type_set_highlights_request,
    .answer = &evd_type_record_receipt,
    .outcomes = EVD_OUTCOMES(EVD_STALE_BASE, EVD_VALIDATION_FAILED),
    .read = highlights_read,
    .refuse = set_refuse,
    .derive = set_derive,
};
