/* Reading and editing the protocol. Each edit appends an entry for one subject, and names it in the project's head. */
#include "evidenced/synthesis/reports/stored/protocol.h"

#include "commands/support.h"
#include "evidenced/base/array.h"
#include "evidenced/domain/as_of.h"
#include "evidenced/domain/protocol/protocol.h"
#include "evidenced/records/keys.h"
#include "evidenced/records/level.h"
#include "evidenced/synthesis/commands/bodies.h"
#include "evidenced/workflow/definition.h"
#include "evidenced/workflow/protocol_write.h"
#include "synthesis/commands/omitted.h"

enum { MOST_CORRECTIONS = 100 };

struct edit {
    const char *base; /* its name in StaleBase */
    int64_t base_version;
    struct evd_protocol_entry entry; /* without its key and author */
    struct evd_outcome refusal;      /* of the subject */
    const struct evd_protocol_head *head;
    const struct evd_protocol_statements *replaced; /* NULL unless the edit replaces statements */
};

static struct edit *edit_begin(struct evd_call *call, const char *base, int64_t base_version) {
    struct edit *edit = EVD_CALL_STATE(call, edit);
    *edit = (struct edit){.base = base, .base_version = base_version, .entry.at = call->now_ms};
    edit->entry.seq = base_version < INT64_MAX ? base_version + 1 : base_version; /* which is stale */
    EVD_WANT(call, PROTOCOL_HEAD, call->ids.project, &edit->head);
    return edit;
}

static struct evd_outcome refuse_size(struct evd_call *call, const struct edit *edit) {
    const struct evd_protocol_head head = evd_protocol_head_with(call, edit->head, &edit->entry);
    int64_t size_bytes = 0;
    for (size_t i = 0; i < head.subjects.count; i++)
        size_bytes += head.subjects.items[i].size_bytes;
    if (head.subjects.count > EVD_LIMIT_PROTOCOL_SUBJECTS)
        return evd_size_exceeded(evd_call_arena(call), EVD_LIMIT_PROTOCOL_SUBJECTS,
                                 "described searches and reasons in a protocol");
    if (size_bytes > (int64_t)EVD_LIMIT_PROTOCOL_BYTES)
        return evd_size_exceeded(evd_call_arena(call), EVD_LIMIT_PROTOCOL_BYTES, "bytes for all texts of a protocol");
    return evd_ok();
}

static bool states_scope(const struct evd_protocol_statements *statements) {
    return statements->kind.value != 0 || statements->subjects.value != 0;
}

static void check_statements(struct evd_call *call, const struct edit *edit, struct evd_errors *errors) {
    const struct evd_set_protocol_request *request = call->request;
    const struct evd_sent_settings sent = {
        .key = "statements", .type = &evd_type_protocol_statements, .clear = request->clear};
    evd_sent_settings_check(call, sent, edit->replaced, errors);
    if (edit->replaced == NULL) return;
    /* An entry without both is read with those of the entry before it. */
    if (errors->total == 0 && states_scope(edit->replaced) && !states_scope(edit->entry.statements))
        evd_errors_add(errors, EVD_TEXT("/statements/kind"), evd_error_code_name(EVD_ERROR_OMITTED_SETTING),
                       EVD_TEXT("The kind of question and the subjects can be changed, but not both be cleared."));
}

static struct evd_outcome edit_refuse(struct evd_call *call) {
    const struct edit *edit = call->state;
    const struct evd_protocol_subject *stored = evd_protocol_subject_find(edit->head, edit->entry.subject);
    const int64_t version = stored == NULL ? 0 : stored->seq;
    struct evd_errors *errors = EVD_NEW(evd_call_arena(call), struct evd_errors);
    if (edit->refusal.code != EVD_OK) return edit->refusal;
    if (edit->base_version != version) return evd_stale_number(call, edit->base, edit->base_version, version);
    const struct evd_outcome size = refuse_size(call, edit);
    if (size.code != EVD_OK) return size;
    evd_errors_init(errors, evd_call_arena(call));
    if (edit->entry.statements != NULL) check_statements(call, edit, errors);
    evd_protocol_entry_check(&edit->entry, errors);
    return evd_errors_outcome(errors);
}

static void edit_derive(struct evd_call *call) {
    const struct edit *edit = call->state;
    evd_protocol_entry_write(call, edit->head, edit->entry);
    evd_receipt_of_record(call, &(struct evd_record){.id = edit->entry.subject, .version = edit->entry.seq});
}

static struct evd_text trimmed(struct evd_text text) {
    return evd_text_is_blank(text) ? ((struct evd_text){0}) : evd_text_trim(text);
}

/* A copy of a struct of the request, in which a blank text is absent. */
static void *trimmed_copy(struct evd_call *call, const struct evd_type *type, const void *value) {
    char *copy = evd_arena_copy(evd_call_arena(call), value, type->size_bytes);
    for (size_t i = 0; i < type->field_count; i++) {
        if (type->fields[i].kind != EVD_KIND_STRING) continue;
        struct evd_text *text = (struct evd_text *)(copy + type->fields[i].offset);
        *text = trimmed(*text);
    }
    return copy;
}

/* The statements. */

static void set_protocol_read(struct evd_call *call) {
    const struct evd_set_protocol_request *request = call->request;
    struct edit *edit = edit_begin(call, "protocol", request->base_version);
    const struct evd_protocol_entry *base = NULL;
    if (request->base_version > 0)
        EVD_WANT(call, PROTOCOL_ENTRY,
                 evd_protocol_entry_id(call->ids.project, call->ids.project, request->base_version), &base);
    evd_reader_fetch(call);
    edit->entry.subject = call->ids.project;
    edit->entry.statements = trimmed_copy(call, &evd_type_protocol_statements, request->statements);
    if (base != NULL && base->statements != NULL)
        edit->replaced = evd_protocol_entry_read_scope(call, base)->statements;
}

/* A search. */

/* The details of a corrected step stay with the first one. */
static evd_uuid first_step(struct evd_call *call, const struct evd_external_step *step) {
    evd_uuid id = step->base.id;
    for (size_t i = 0; i < MOST_CORRECTIONS && step != NULL && !evd_uuid_is_nil(step->supersedes); i++) {
        id = step->supersedes;
        EVD_WANT(call, EXTERNAL_STEP, id, &step);
        evd_reader_fetch(call);
    }
    return id;
}

/* Sets the entry's source from the request. A request without details removes the search's description. */
static struct evd_outcome state_source(struct evd_call *call, struct evd_protocol_entry *entry) {
    const struct evd_describe_search_request *request = call->request;
    if (request->details == NULL && !evd_uuid_is_nil(request->search)) return evd_ok();
    if (evd_text_is_blank(request->source)) return evd_invalid(call, "/source", EVD_ERROR_SEARCH_WITHOUT_SOURCE);
    if (request->source_type.value == EVD_FROM_UPDATE) return evd_invalid(call, "/sourceType", EVD_ERROR_NOT_A_SEARCH);
    entry->source = trimmed(request->source);
    entry->source_type = request->source_type;
    return evd_ok();
}

static void describe_search_read(struct evd_call *call) {
    const struct evd_describe_search_request *request = call->request;
    struct edit *edit = edit_begin(call, "search", request->base_version);
    const struct evd_operation *import;
    const struct evd_external_step *step;
    const struct evd_protocol_entry *first;
    EVD_WANT(call, OPERATION, request->search, &import);
    EVD_WANT(call, EXTERNAL_STEP, request->search, &step);
    EVD_WANT(call, PROTOCOL_ENTRY, evd_protocol_entry_id(call->ids.project, request->search, 1), &first);
    evd_reader_fetch(call);
    bool is_new = evd_uuid_is_nil(request->search);
    bool is_import = import != NULL && import->kind.value == EVD_OPERATION_IMPORT && !import->dry_run;
    edit->entry.subject = is_new ? evd_made_id("search", call->ids.project, call->command_id, 0) : request->search;
    if (step != NULL) edit->entry.subject = first_step(call, step);
    if (request->details != NULL) edit->entry.search = trimmed_copy(call, &evd_type_search_details, request->details);

    if (is_new || (first != NULL && first->source.size_bytes > 0))
        edit->refusal = state_source(call, &edit->entry);
    else if (!is_import && step == NULL)
        edit->refusal = evd_not_found("This project has no such import, external step or search.");
    else if (step != NULL && !evd_step_has_search(step))
        edit->refusal = evd_invalid(call, "/searchId", EVD_ERROR_NOT_A_SEARCH);
    else if (request->source.size_bytes > 0 || request->source_type.value != 0)
        edit->refusal = evd_invalid(call, "/source", EVD_ERROR_SOURCE_IS_RECORDED);
}

/* A reason. An amendment has the id of the version that made it, so the history need not be read. */

static void explain_amendment_read(struct evd_call *call) {
    static const evd_collection histories[] = {EVD_IN_PROTOCOL_ENTRY, EVD_IN_PROFILE_VERSION, EVD_IN_FORM_VERSION,
                                               EVD_IN_ANALYSIS_PLAN};
    enum { HISTORY_COUNT = EVD_COUNT_OF(histories) };
    const struct evd_explain_amendment_request *request = call->request;
    struct edit *edit = edit_begin(call, "reason", request->base_version);
    const struct evd_record *versions[HISTORY_COUNT];
    for (size_t i = 0; i < HISTORY_COUNT; i++)
        evd_reader_want(call, histories[i], request->amendment, &versions[i]);
    evd_reader_fetch(call);
    edit->entry.subject = request->amendment;
    edit->entry.reason = trimmed(request->reason);
    for (size_t i = 0; i < HISTORY_COUNT; i++)
        if (versions[i] != NULL) return;
    edit->refusal = evd_not_found("This project has no such amendment.");
}

/* The mark. Setting or withdrawing it changes what an amendment is, so either ends a confirmation. */

static struct edit *mark_begin(struct evd_call *call, int64_t base_version, enum evd_mark_action action) {
    struct edit *edit = edit_begin(call, "protocol", base_version);
    edit->entry.subject = evd_protocol_mark_subject();
    edit->entry.mark = EVD_NEW(evd_call_arena(call), struct evd_protocol_mark);
    edit->entry.mark->action = evd_name_of(action);
    return edit;
}

/* NULL if no such version of the mark exists, so that the request is stale unless it is the first. Fetches. */
static const struct evd_protocol_mark *read_mark(struct evd_call *call, int64_t version) {
    const struct evd_protocol_entry *entry;
    EVD_WANT(call, PROTOCOL_ENTRY, evd_protocol_entry_id(call->ids.project, evd_protocol_mark_subject(), version),
             &entry);
    evd_reader_fetch(call);
    return entry == NULL ? NULL : entry->mark;
}

static void mark_protocol_read(struct evd_call *call) {
    const struct evd_mark_protocol_request *request = call->request;
    struct edit *edit = mark_begin(call, request->base_version, EVD_PROTOCOL_MARKED);
    const struct evd_project *project;
    EVD_WANT(call, PROJECT, call->ids.project, &project);
    evd_reader_fetch(call);
    edit->entry.mark->registered_at = request->registered_at != 0 ? request->registered_at : call->now_ms;
    /* A mark before the project began would fix an empty protocol, so no later change would be an amendment. */
    if (request->registered_at != 0 && project != NULL && request->registered_at < project->created_at)
        edit->refusal = evd_invalid(call, "/registeredAt", EVD_ERROR_MARK_BEFORE_PROJECT);
}

static void withdraw_protocol_mark_read(struct evd_call *call) {
    const struct evd_withdraw_protocol_mark_request *request = call->request;
    struct edit *edit = mark_begin(call, request->base_version, EVD_PROTOCOL_UNMARKED);
    const struct evd_protocol_mark *base = read_mark(call, request->base_version);
    const struct evd_protocol_subject *stored = evd_protocol_subject_find(edit->head, edit->entry.subject);
    const bool is_current = request->base_version == (stored == NULL ? 0 : stored->seq);
    if (is_current && (base == NULL || base->registered_at == 0))
        edit->refusal = evd_not_found("The protocol is not marked as registered.");
}

static void confirm_amendments_read(struct evd_call *call) {
    const struct evd_confirm_amendments_request *request = call->request;
    struct edit *edit = mark_begin(call, request->base_version, EVD_PROTOCOL_CONFIRMED);
    const struct evd_protocol_mark *base = read_mark(call, request->base_version);
    const evd_stamp now = evd_as_of_time(call->now_ms); /* nobody has seen a later change */
    edit->entry.mark->registered_at = base == NULL ? 0 : base->registered_at;
    edit->entry.mark->confirmed = request->history_stamp < now ? request->history_stamp : now;
}

#define EDIT(id, command_name, subpath, needed_level, ...)                                                             \
    const struct evd_command evd_command_##id = {                                                                      \
        EVD_DEFINITION_COMMAND(command_name, "/protocol" subpath, id##_request, record_receipt),                       \
        .level = (needed_level),                                                                                       \
        .outcomes = EVD_OUTCOMES(__VA_ARGS__),                                                                         \
        .read = id##_read,                                                                                             \
        .refuse = edit_refuse,                                                                                         \
        .derive = edit_derive}
#define REFUSALS EVD_STALE_BASE, EVD_SIZE_LIMIT_EXCEEDED

EDIT(set_protocol, "SetProtocol", "", 0, REFUSALS, EVD_VALIDATION_FAILED, EVD_REFUSED);
EDIT(describe_search, "DescribeSearch", "/searches", 0, REFUSALS, EVD_VALIDATION_FAILED);
EDIT(explain_amendment, "ExplainAmendment", "/reasons", 0, REFUSALS);
EDIT(mark_protocol, "MarkProtocol", "/mark", EVD_LEVEL_SAFE_DEFAULTS, REFUSALS, EVD_VALIDATION_FAILED);
EDIT(withdraw_protocol_mark, "WithdrawProtocolMark", "/mark/withdraw", EVD_LEVEL_SAFE_DEFAULTS, REFUSALS);
EDIT(confirm_amendments, "ConfirmAmendments", "/confirmation", EVD_LEVEL_SAFE_DEFAULTS, REFUSALS);

/* The views. */

static const struct evd_parameter statements_only = {.name = "statementsOnly", .kind = EVD_PARAMETER_FLAG};

struct view {
    struct evd_outcome outcome;
    struct evd_protocol protocol;
    struct evd_protocol_history history;
};

static void view_read(struct evd_call *call) {
    struct view *view = EVD_CALL_STATE(call, view);
    const struct evd_protocol_head *head;
    EVD_WANT(call, PROTOCOL_HEAD, call->ids.project, &head);
    evd_reader_fetch(call);
    bool has_lists =
        evd_authority_has(call->membership, EVD_CAN_EXPORT) && evd_call_argument(call, &statements_only).number == 0;
    unsigned parts = has_lists ? EVD_PROTOCOL_ALL : EVD_PROTOCOL_STATEMENTS;
    view->outcome = evd_protocol_read(call, UINT64_MAX, parts, &view->protocol);
}

static struct evd_outcome view_refuse(struct evd_call *call) {
    const struct view *view = call->state;
    return view->outcome;
}

static void view_derive(struct evd_call *call) {
    const struct view *view = call->state;
    evd_call_receipt(call, &evd_type_protocol, &view->protocol);
}

const struct evd_command evd_command_get_protocol = {
    EVD_VIEW("GetProtocol", "/v1/projects/{project}/protocol", EVD_CAN_READ),
    .query = EVD_QUERY(&statements_only),
    .answer = &evd_type_protocol,
    .read = view_read,
    .refuse = view_refuse,
    .derive = view_derive,
};

static void history_read(struct evd_call *call) {
    struct view *view = EVD_CALL_STATE(call, view);
    evd_reader_fetch(call);
    /* The runtime checks the role only after this hook. */
    if (evd_authority_has(call->membership, call->command->needs))
        view->outcome = evd_protocol_history_read(call, &view->history);
}

static void history_derive(struct evd_call *call) {
    const struct view *view = call->state;
    evd_call_receipt(call, &evd_type_protocol_history, &view->history);
}

const struct evd_command evd_command_get_protocol_history = {
    EVD_VIEW("GetProtocolHistory", "/v1/projects/{project}/protocol/history", EVD_CAN_EXPORT),
    .answer = &evd_type_protocol_history,
    .read = history_read,
    .refuse = view_refuse,
    .derive = history_derive,
};
