/* Parses a request's headers and query into the call. An invalid one gets a 400 that names it. */
#include "edge_private.h"

#include "evidenced/base/buffer.h"
#include "evidenced/base/limits.h"
#include "evidenced/records/json.h"

#include <inttypes.h>

/* The Idempotency-Key header. Version 8 UUIDs are refused, because the service derives its own ids in that version. */

static bool parse_key(struct evd_text header, evd_uuid *ret_key) {
    bool quoted = header.size_bytes >= 2 && header.bytes[0] == '"' && header.bytes[header.size_bytes - 1] == '"';
    if (quoted) header = (struct evd_text){header.bytes + 1, header.size_bytes - 2};
    return evd_uuid_parse(header, ret_key);
}

static struct evd_edge_reply *take_key(struct evd_edge_request *request) {
    static const struct evd_text member = EVD_TEXT_INIT("\"header\":\"Idempotency-Key\"");
    if (!evd_command_is_ledgered(request->call.command)) return NULL;
    struct evd_text header = evd_http_exchange_header(request->exchange, "Idempotency-Key");
    evd_uuid key;
    if (header.bytes == NULL)
        return evd_edge_malformed(request,
                                  EVD_TEXT("The header Idempotency-Key is missing. Send a new UUID for each command, "
                                           "and the same one when you retry it."),
                                  member);
    if (!parse_key(evd_text_trim(header), &key) || evd_uuid_is_nil(key))
        return evd_edge_malformed(
            request, EVD_TEXT("The header Idempotency-Key must hold a UUID, bare or in double quotes."), member);
    if (evd_uuid_version(key) == 8)
        return evd_edge_malformed(request, EVD_TEXT("The header Idempotency-Key must not hold a UUID of version 8."),
                                  member);
    request->call.command_id = key;
    return NULL;
}

/* The conditional headers, If-Match and If-None-Match. */

static struct evd_edge_reply *refuse_condition(struct evd_edge_request *request, const char *name, const char *why) {
    struct evd_arena *arena = &request->exchange->arena;
    return evd_edge_malformed(request, evd_text_print(arena, "The header %s %s.", name, why),
                              evd_text_print(arena, "\"header\":\"%s\"", name));
}

static struct evd_edge_reply *take_condition(struct evd_edge_request *request, const char *name,
                                             struct evd_text *ret_condition) {
    struct evd_text header = evd_http_exchange_header(request->exchange, name);
    if (header.bytes == NULL) return NULL;
    if (evd_http_exchange_header_count(request->exchange, name) > 1)
        return refuse_condition(request, name, "is given more than once");
    if (header.size_bytes > EVD_LIMIT_CONDITION_BYTES)
        return refuse_condition(
            request, name,
            evd_text_print(&request->exchange->arena, "exceeds the limit of %d bytes", (int)EVD_LIMIT_CONDITION_BYTES)
                .bytes);
    if (!evd_text_is_utf8(header)) return refuse_condition(request, name, "is not UTF-8");
    *ret_condition = evd_text_trim(header);
    return NULL;
}

/* A compressing proxy turns "1" into W/"1". Our tags number versions, not bytes, so both name the same version. */
static struct evd_text strong_etag(struct evd_text tag) {
    bool is_weak = evd_text_starts_with(tag, EVD_TEXT("W/\"")) && memchr(tag.bytes, ',', tag.size_bytes) == NULL;
    return is_weak ? (struct evd_text){tag.bytes + 2, tag.size_bytes - 2} : tag;
}

static struct evd_edge_reply *take_conditions(struct evd_edge_request *request) {
    struct evd_conditions *conditions = &request->call.conditions;
    if (!request->call.command->conditional) return NULL;
    struct evd_edge_reply *refusal = take_condition(request, "If-Match", &conditions->if_match);
    conditions->if_match = strong_etag(conditions->if_match);
    return refusal != NULL ? refusal : take_condition(request, "If-None-Match", &conditions->if_none_match);
}

/* Query parameters. */

static struct evd_edge_reply *refuse_parameter(struct evd_edge_request *request, struct evd_text name,
                                               struct evd_text detail) {
    struct evd_buffer members;
    evd_buffer_init(&members, &request->exchange->arena, 128);
    evd_buffer_add_text(&members, EVD_TEXT("\"parameter\":"));
    evd_json_write_string(name, &members);
    return evd_edge_malformed(request, detail, evd_buffer_text(&members));
}

static bool parse_value(const struct evd_parameter *parameter, struct evd_text text, struct evd_argument *argument) {
    const char *const *values = evd_parameter_values(parameter);
    switch (parameter->kind) {
    case EVD_PARAMETER_TEXT: return parameter->max == 0 || (text.size_bytes > 0 && text.size_bytes <= parameter->max);
    case EVD_PARAMETER_UUID: return evd_uuid_parse(text, &argument->id);
    case EVD_PARAMETER_NUMBER:
        return evd_text_to_u64(text, &argument->number) && argument->number >= 1 && argument->number <= parameter->max;
    case EVD_PARAMETER_FLAG:
    case EVD_PARAMETER_CHOICE:
        for (; values[argument->number] != NULL; argument->number++)
            if (evd_text_equal(text, evd_text_from(values[argument->number]))) return true;
    }
    return false;
}

static struct evd_edge_reply *refuse_value(struct evd_edge_request *request, const struct evd_parameter *parameter) {
    const char *const *values = evd_parameter_values(parameter);
    struct evd_buffer message;
    evd_buffer_init(&message, &request->exchange->arena, 128);
    evd_buffer_print(&message, "The parameter %s must be ", parameter->name);
    switch (parameter->kind) {
    case EVD_PARAMETER_TEXT: evd_buffer_print(&message, "a text of 1 to %" PRIu64 " bytes", parameter->max); break;
    case EVD_PARAMETER_UUID: evd_buffer_print(&message, "a UUID"); break;
    case EVD_PARAMETER_NUMBER: evd_buffer_print(&message, "a number from 1 to %" PRIu64, parameter->max); break;
    case EVD_PARAMETER_FLAG:
    case EVD_PARAMETER_CHOICE:
        evd_buffer_print(&message, "%s", values[0]);
        for (size_t i = 1; values[i] != NULL; i++)
            evd_buffer_print(&message, "%s%s", values[i + 1] == NULL ? " or " : ", ", values[i]);
    }
    if (parameter->max_count > 0) evd_buffer_print(&message, ", and given at most %zu times", parameter->max_count);
    evd_buffer_add_byte(&message, '.');
    return refuse_parameter(request, evd_text_from(parameter->name), evd_buffer_text(&message));
}

static struct evd_edge_reply *take_argument(struct evd_edge_request *request, const struct evd_parameter *parameter,
                                            struct evd_argument *ret_argument) {
    size_t count = evd_http_exchange_queries(request->exchange, parameter->name, NULL, 0);
    if (count == 0) return NULL;
    if (count > 1 && parameter->max_count == 0)
        return refuse_parameter(request, evd_text_from(parameter->name),
                                EVD_TEXT("This parameter is given more than once."));
    if (count > 1 && count > parameter->max_count) return refuse_value(request, parameter);
    struct evd_text *texts = EVD_NEW_ARRAY(&request->exchange->arena, struct evd_text, count);
    (void)evd_http_exchange_queries(request->exchange, parameter->name, texts, count);
    struct evd_argument argument = {.texts = texts, .count = count};
    for (size_t i = 0; i < count; i++)
        if (!parse_value(parameter, texts[i], &argument)) return refuse_value(request, parameter);
    if (parameter->why_not_false != NULL && argument.number == 0)
        return refuse_parameter(request, evd_text_from(parameter->name), evd_text_from(parameter->why_not_false));
    if (parameter->kind == EVD_PARAMETER_FLAG && argument.number == 0) {
        ret_argument->is_false = true;
        return NULL;
    }
    if (parameter->store != NULL) parameter->store(&request->call, &argument);
    *ret_argument = argument;
    return NULL;
}

/* A misspelt parameter is refused: ignoring it would silently return a different list. */
static struct evd_edge_reply *take_query(struct evd_edge_request *request) {
    const struct evd_parameter *const *query = request->call.command->query;
    size_t count = 0;
    while (query != NULL && query[count] != NULL)
        count++;
    const char **names = EVD_NEW_ARRAY(&request->exchange->arena, const char *, count);
    for (size_t i = 0; i < count; i++)
        names[i] = query[i]->name;
    struct evd_text unknown = evd_http_exchange_query_beyond(request->exchange, names, count);
    if (unknown.bytes != NULL)
        return refuse_parameter(request, unknown, EVD_TEXT("This resource does not take that query parameter."));
    request->call.page.limit = EVD_LIMIT_PAGE_DEFAULT;
    if (count == 0) return NULL;
    struct evd_argument *arguments = EVD_NEW_ARRAY(&request->exchange->arena, struct evd_argument, count);
    request->call.arguments = arguments;
    struct evd_edge_reply *refusal = NULL;
    for (size_t i = 0; i < count && refusal == NULL; i++)
        refusal = take_argument(request, query[i], &arguments[i]);
    return refusal;
}

struct evd_edge_reply *evd_edge_take(struct evd_edge_request *request) {
    struct evd_edge_reply *refusal = take_key(request);
    if (refusal == NULL) refusal = take_conditions(request);
    if (refusal == NULL) refusal = evd_edge_take_lock_token(request);
    if (refusal == NULL) refusal = take_query(request);
    evd_edge_take_wait(request);
    if (request->call.command->sends_file) evd_edge_take_download(request);
    return refusal;
}
