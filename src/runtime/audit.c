/*
 * The audit log is the ledger records of administrative commands, with the time and the request added. Which commands
 * those are follows from the command table, so none can be forgotten.
 */
#include "evidenced/base/array.h"
#include "evidenced/base/buffer.h"
#include "evidenced/domain/people/member.h"
#include "evidenced/records/bson.h"
#include "evidenced/records/json.h"
#include "evidenced/records/keys.h"
#include "runtime/private.h"

enum { MEMBER_BYTES = 8192, LIST_ITEMS = 20 };

/* The file that the call deletes, if somebody else uploaded it. */
static const struct evd_study_file *colleagues_file(const struct evd_call *call) {
    if (call->command->scope != EVD_WRITES_FILES || call->command->method != EVD_COMMAND_DELETE) return NULL;
    const struct evd_key key = {.project = call->ids.project, .id = call->ids.file, .in = EVD_IN_STUDY_FILE};
    const struct evd_study_file *file = evd_reads_find(call->reads, key)->record;
    return evd_uuid_equal(file->uploaded_by, call->caller) ? NULL : file;
}

static bool stores_in(const struct evd_call *call, evd_collection in) {
    for (size_t i = 0; i < call->writes->count; i++)
        if (call->writes->items[i].key.in == in && call->writes->items[i].kind != EVD_DELETE) return true;
    return false;
}

static bool is_audited(const struct evd_call *call) {
    const struct evd_command *command = call->command;
    if (command->path == NULL || evd_uuid_is_nil(call->ids.project)) return false;
    if (command->needs == EVD_CAN_ADMINISTER || call->effects.is_audited) return true;
    if (command->scope != EVD_WRITES_DEFINITIONS) return colleagues_file(call) != NULL;
    for (size_t i = 0; i < call->writes->count; i++)
        if (call->writes->items[i].key.in == EVD_IN_MEMBERSHIP) return true;
    if (stores_in(call, EVD_IN_PENDING_LINK)) return true;
    return evd_command_is_ledgered(command); /* the others change a person's own inbox or preferences */
}

static struct evd_text path_of(struct evd_call *call) {
#define PLACEHOLDER(name) {"{" #name "}", call->ids.name},
    const struct {
        const char *placeholder;
        evd_uuid id;
    } ids[] = {EVD_PATH_IDS(PLACEHOLDER)};
    const char *rest = call->command->path;
    struct evd_buffer path;
    evd_buffer_init(&path, evd_call_arena(call), EVD_KIB);
    for (const char *open; (open = strchr(rest, '{')) != NULL; rest = strchr(open, '}') + 1) {
        char id[EVD_UUID_TEXT_BYTES + 1] = "";
        for (size_t i = 0; i < EVD_COUNT_OF(ids); i++)
            if (strncmp(open, ids[i].placeholder, strlen(ids[i].placeholder)) == 0) evd_uuid_format(ids[i].id, id);
        evd_buffer_print(&path, "%.*s%s", (int)(open - rest), rest, id);
    }
    evd_buffer_add_text(&path, evd_text_from(rest));
    return evd_buffer_text(&path);
}

/* Appends the member and a comma, unless it is absent. False: it is secret, personal or too long. */
static bool add_member(const struct evd_field *field, const void *request, struct evd_buffer *to) {
    const void *value = (const uint8_t *)request + field->offset;
    size_t start = to->size_bytes;
    if (strcmp(field->key, "secret") == 0 || strcmp(field->key, "device") == 0) return false;
    if (strcmp(field->key, "address") == 0) return ((const struct evd_text *)value)->size_bytes == 0;
    if (field->kind == EVD_KIND_LIST && ((const struct evd_list *)value)->count > LIST_ITEMS) return false;
    evd_json_write_members(&(struct evd_type){.fields = field, .field_count = 1}, request, to);
    bool fits = to->size_bytes - start <= MEMBER_BYTES;
    if (!fits) to->size_bytes = start;
    if (to->size_bytes > start) evd_buffer_add_byte(to, ',');
    return fits;
}

static void add_omitted(struct evd_buffer *omitted, const char *name) {
    evd_buffer_print(omitted, "%s\"%s\"", omitted->size_bytes > 0 ? "," : "", name);
}

/* These parameters pair reviewers' names with their ids. They are left out, because erasure cannot change the log. */
static bool is_personal(const char *parameter) {
    return strcmp(parameter, "member") == 0 || strcmp(parameter, "column") == 0;
}

static void add_query(const struct evd_call *call, struct evd_buffer *to, struct evd_buffer *omitted) {
    for (size_t i = 0; call->arguments != NULL && call->command->query[i] != NULL; i++) {
        const struct evd_argument *argument = &call->arguments[i];
        bool is_list = call->command->query[i]->max_count > 1;
        if (argument->count == 0) continue;
        if (is_personal(call->command->query[i]->name)) {
            add_omitted(omitted, call->command->query[i]->name);
            continue;
        }
        evd_buffer_print(to, "\"%s\":%s", call->command->query[i]->name, is_list ? "[" : "");
        for (size_t at = 0; at < argument->count; at++) {
            evd_json_write_string(argument->texts[at], to);
            evd_buffer_print(to, "%s,", is_list && at + 1 == argument->count ? "]" : "");
        }
    }
}

/* Describes a deleted file, because its id alone would identify nothing afterwards. */
static void add_file(const struct evd_study_file *file, struct evd_buffer *to) {
    char study[EVD_UUID_TEXT_BYTES + 1];
    if (file == NULL) return;
    evd_uuid_format(file->study, study);
    evd_buffer_print(to, "\"studyId\":\"%s\",\"name\":", study);
    evd_json_write_string(file->name, to);
    evd_buffer_add_byte(to, ',');
}

/* The links that the call makes or ends, by member. An invitation's request names neither side. */
static void add_links(struct evd_call *call, struct evd_buffer *to) {
    size_t start = to->size_bytes;
    for (size_t i = 0; i < call->writes->count; i++) {
        const struct evd_write *write = &call->writes->items[i];
        struct evd_membership member = {0};
        char id[EVD_UUID_TEXT_BYTES + 1], account[EVD_UUID_TEXT_BYTES + 1] = "none";
        if (write->key.in != EVD_IN_MEMBERSHIP || write->kind == EVD_DELETE) continue;
        if (evd_bson_decode(&evd_type_membership, write->after.bson, write->after.size_bytes, evd_call_arena(call),
                            &member) != EVD_DECODED ||
            member.linked_at != call->now_ms)
            continue;
        evd_uuid_format(member.investigator, id);
        if (!member.is_unlinked) evd_uuid_format(evd_member_account(&member), account);
        evd_buffer_print(to, "%s\"%s\":\"%s\"", to->size_bytes == start ? "\"links\":{" : ",", id, account);
    }
    if (to->size_bytes > start) evd_buffer_add_text(to, EVD_TEXT("},"));
}

/* The member whose link request the call makes or ends. */
static void add_requested_member(struct evd_call *call, struct evd_buffer *to) {
    for (size_t i = 0; i < call->writes->count; i++) {
        const struct evd_write *write = &call->writes->items[i];
        struct evd_invitation invitation = {0};
        char id[EVD_UUID_TEXT_BYTES + 1];
        if (write->key.in != EVD_IN_INVITATION || write->kind == EVD_DELETE) continue;
        if (evd_bson_decode(&evd_type_invitation, write->after.bson, write->after.size_bytes, evd_call_arena(call),
                            &invitation) != EVD_DECODED ||
            evd_uuid_is_nil(invitation.requested_by))
            continue;
        evd_uuid_format(invitation.member, id);
        evd_buffer_print(to, "\"memberId\":\"%s\",", id);
        return;
    }
}

static struct evd_text request_of(struct evd_call *call) {
    const struct evd_type *type = call->command->references ? NULL : call->command->request;
    struct evd_buffer json, omitted;
    evd_buffer_init(&json, evd_call_arena(call), EVD_KIB);
    evd_buffer_init(&omitted, evd_call_arena(call), EVD_KIB);
    evd_buffer_add_byte(&json, '{');
    /* A request without a token consists of credentials and personal data. */
    for (size_t i = 0; type != NULL && i < type->field_count; i++)
        if (call->command->anonymous || !add_member(&type->fields[i], call->request, &json))
            add_omitted(&omitted, type->fields[i].key);
    add_query(call, &json, &omitted);
    add_links(call, &json);
    add_requested_member(call, &json);
    if (stores_in(call, EVD_IN_PENDING_LINK)) evd_buffer_add_text(&json, EVD_TEXT("\"awaitsConfirmation\":true,"));
    add_file(colleagues_file(call), &json);
    struct evd_text names = evd_buffer_text(&omitted);
    if (names.size_bytes > 0) evd_buffer_print(&json, "\"omitted\":[" EVD_TEXT_FMT "],", EVD_TEXT_ARG(names));
    if (json.size_bytes > 1) json.size_bytes--; /* the last comma */
    evd_buffer_add_byte(&json, '}');
    return evd_buffer_text(&json);
}

void evd_audit_describe(struct evd_call *call, struct evd_command_ledger *ledger) {
    if (!is_audited(call)) return;
    ledger->audited_at = call->now_ms;
    ledger->by_operator = call->is_operator;
    ledger->path = path_of(call);
    ledger->request = request_of(call);
}

void evd_audit_unledgered(struct evd_call *call) {
    if (!is_audited(call) || call->writes->count == 0) return;
    struct evd_command_ledger entry = {
        .base.id = evd_made_id(call->command->name, call->caller, call->writes->items[0].key.id, call->stamp),
        .command = evd_text_from(call->command->name),
        .caller = call->caller};
    evd_audit_describe(call, &entry);
    EVD_INSERT_RECORD(call, command_ledger, &entry);
}
