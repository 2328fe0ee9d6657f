/* Preparing a call, before its first attempt: parsing its body into the typed request, and computing its digest. */
#include "evidenced/base/array.h"
#include "evidenced/base/buffer.h"
#include "evidenced/base/thread.h"
#include "evidenced/records/bson.h"
#include "evidenced/records/json.h"
#include "evidenced/records/keys.h"
#include "evidenced/runtime/body.h"
#include "evidenced/runtime/pacing.h"
#include "runtime/private.h"

#include <assert.h>
#include <endian.h>
#include <sys/mman.h>

static struct evd_outcome malformed(struct evd_call *call, const struct evd_json_fault *fault) {
    struct evd_buffer *members = EVD_NEW(call->arena, struct evd_buffer);
    evd_buffer_init(members, call->arena, 128);
    evd_buffer_add_text(members, EVD_TEXT("\"pointer\":"));
    evd_json_write_string(fault->pointer, members);
    return (struct evd_outcome){.code = EVD_MALFORMED,
                                .cause = fault->is_misuse ? EVD_CAUSE_API_MISUSE : EVD_NO_CAUSE,
                                .detail = fault->message,
                                .members = evd_buffer_text(members)};
}

#define ID_NAME(id) #id,
static const char *const id_names[] = {EVD_PATH_IDS(ID_NAME)};
enum { IDS = EVD_COUNT_OF(id_names), DIGEST_PARTS = 2 + 2 * IDS + 2 };

/* Adds the name and value of each id that is not nil. So a new kind of id changes no stored digest. */
static size_t add_ids(const struct evd_ids *ids, struct evd_text *parts, size_t count) {
    const evd_uuid *each = (const evd_uuid *)ids;
    for (size_t i = 0; i < IDS; i++) {
        if (evd_uuid_is_nil(each[i])) continue;
        parts[count++] = evd_text_from(id_names[i]);
        parts[count++] = evd_uuid_part(&each[i]);
    }
    return count;
}

/* The query in a canonical form. Empty for a JSON command without options, as stored digests require. */
static struct evd_text options_of(struct evd_call *call) {
    const struct evd_options *options = &call->options;
    struct evd_buffer *out = EVD_NEW(&call->attempt_arena, struct evd_buffer);
    evd_buffer_init(out, &call->attempt_arena, 128);
    if (call->command->references || options->dry_run || options->skip_refused || options->delimiter != 0)
        evd_buffer_print(out, "media=%d dryRun=%d skipRefused=%d delimiter=%d", (int)call->media, options->dry_run,
                         options->skip_refused, options->delimiter);
    for (size_t i = 0; i < options->label_count; i++) {
        evd_buffer_print(out, " label=%zu:", options->labels[i].size_bytes);
        evd_buffer_add_text(out, options->labels[i]);
    }
    if (options->source.bytes != NULL) {
        evd_buffer_print(out, " source=%zu:", options->source.size_bytes);
        evd_buffer_add_text(out, options->source);
    }
    for (size_t i = 0; call->arguments != NULL && call->command->query[i] != NULL; i++) {
        const struct evd_parameter *parameter = call->command->query[i];
        for (size_t at = 0; parameter->store == NULL && at < call->arguments[i].count; at++) {
            evd_buffer_print(out, " %s=%zu:", parameter->name, call->arguments[i].texts[at].size_bytes);
            evd_buffer_add_text(out, call->arguments[i].texts[at]);
        }
    }
    return evd_buffer_text(out);
}

void evd_call_evict_body(const struct evd_call *call) {
    if (call->body_is_mapped) (void)madvise((void *)(uintptr_t)call->body.bytes, call->body.size_bytes, MADV_DONTNEED);
}

/* Left alone, the kernel writes a spooled body to disk in one burst, and every commit waits for all of it. */
static void write_back_body(const struct evd_call *call) {
    enum { STEP_BYTES = 512 << 10 };
    if (!call->body_is_mapped) return;
    for (size_t at = 0; at < call->body.size_bytes && evd_call_is_paced(call); at += STEP_BYTES) {
        size_t left_bytes = call->body.size_bytes - at;
        (void)msync((void *)(uintptr_t)(call->body.bytes + at), left_bytes < STEP_BYTES ? left_bytes : STEP_BYTES,
                    MS_SYNC);
    }
}

/* Hashes without making a spooled body resident. */
static void hash_in_steps(const struct evd_call *call, struct evd_text text, struct evd_sha256_running *running) {
    enum { STEP_BYTES = 4 << 20 };
    evd_thread_give_way(text.size_bytes > STEP_BYTES);
    for (size_t at = 0; at < text.size_bytes; at += STEP_BYTES) {
        size_t left_bytes = text.size_bytes - at;
        evd_sha256_add(running, text.bytes + at, left_bytes < STEP_BYTES ? left_bytes : STEP_BYTES);
        evd_call_evict_body(call);
    }
    evd_thread_give_way(false);
}

struct evd_sha256 evd_call_body_sha256(const struct evd_call *call) {
    struct evd_sha256_running running;
    evd_sha256_begin(&running);
    hash_in_steps(call, evd_call_file(call), &running);
    return evd_sha256_so_far(&running);
}

/* Equals evd_sha256_of_parts. */
static struct evd_sha256 digest_in_steps(const struct evd_call *call, const struct evd_text *parts, size_t count) {
    struct evd_sha256_running running;
    evd_sha256_begin(&running);
    for (size_t i = 0; i < count; i++) {
        uint64_t length = htobe64(parts[i].size_bytes);
        evd_sha256_add(&running, &length, sizeof length);
        hash_in_steps(call, parts[i], &running);
    }
    return evd_sha256_so_far(&running);
}

/*
 * The digest covers the command, its caller, its target and the typed request, so the JSON's formatting does not
 * matter. Its inputs are in the attempt's arena, which the first attempt empties.
 */
static struct evd_sha256 digest_of(struct evd_call *call) {
    const struct evd_type *type = call->command->request;
    struct evd_image request = {0};
    if (type != NULL) request = evd_bson_encode(type, call->request, &call->attempt_arena);
    struct evd_text parts[DIGEST_PARTS] = {evd_text_from(call->command->name), evd_uuid_part(&call->caller)};
    size_t count = add_ids(&call->ids, parts, 2);
    struct evd_text options = options_of(call);
    if (options.size_bytes > 0) parts[count++] = options;
    parts[count] =
        call->command->references ? call->body : (struct evd_text){(const char *)request.bson, request.size_bytes};
    return digest_in_steps(call, parts, count + 1);
}

bool evd_command_body_is_optional(const struct evd_command *command) {
    if (command->request == NULL || command->references) return false;
    for (size_t i = 0; i < command->request->field_count; i++)
        if (command->request->fields[i].need != EVD_OPTIONAL) return false;
    return true;
}

/* `body` stays whole: the digest covers the line, and madvise and msync need the address of a page. */
static struct evd_outcome split_import_line(struct evd_call *call) {
    const struct evd_text body = call->body;
    const bool may_overrun = body.size_bytes > EVD_LIMIT_IMPORT_LINE_BYTES;
    const size_t searched_bytes = may_overrun ? EVD_LIMIT_IMPORT_LINE_BYTES + 1 : body.size_bytes;
    const char *end = searched_bytes == 0 ? NULL : memchr(body.bytes, '\n', searched_bytes);
    assert(call->command->takes_import_line); /* the edge checked it */
    if (end == NULL && may_overrun)
        return (struct evd_outcome){.code = EVD_BODY_TOO_LARGE,
                                    .detail = EVD_TEXT("The line of JSON before the file exceeds the limit of 1 MiB.")};
    if (end == NULL)
        return (struct evd_outcome){
            .code = EVD_MALFORMED,
            .detail = EVD_TEXT("The body has no line feed. Send one line of JSON, a line feed, and then the file.")};
    call->file_offset = (size_t)(end - body.bytes) + 1;
    if (evd_call_file(call).size_bytes <= call->command->body_limit_bytes) return evd_ok();
    return (struct evd_outcome){.code = EVD_BODY_TOO_LARGE,
                                .detail = evd_text_print(call->arena, "The file exceeds the limit of %u MiB.",
                                                         (unsigned)(call->command->body_limit_bytes / EVD_MIB))};
}

/* A command without a request type accepts `{}` as well as an empty body. Neither is part of its digest. */
static struct evd_outcome check_empty_object(struct evd_call *call) {
    static const struct evd_type no_members = {.name = "no_members"};
    struct evd_json_fault fault = {0};
    const struct json_t *json = evd_json_parse(call->body, &call->attempt_arena, &fault);
    if (json == NULL || !evd_json_read(&no_members, json, call->arena, NULL, &fault)) return malformed(call, &fault);
    return evd_ok();
}

static struct evd_outcome parse(struct evd_call *call) {
    const struct evd_command *command = call->command;
    struct evd_json_fault fault = {0};
    assert(!command->of_service || command->path == NULL);
    if (command->arena_bytes > 0) call->attempt_arena.cap_bytes = command->arena_bytes;
    if (command->commit == EVD_COMMIT_OPERATION)
        call->made = evd_operation_id(call->ids.project, call->caller, call->command_id);
    if (command->request != NULL && !command->references && command->path != NULL) {
        bool is_default = call->body.size_bytes == 0 && evd_command_body_is_optional(command);
        const struct json_t *json =
            evd_json_parse(is_default ? EVD_TEXT("{}") : call->body, &call->attempt_arena, &fault);
        if (json == NULL) return malformed(call, &fault);
        call->request = evd_arena_alloc(call->arena, command->request->size_bytes);
        if (!evd_json_read(command->request, json, call->arena, call->request, &fault)) return malformed(call, &fault);
        evd_arena_reset(&call->attempt_arena); /* the call may wait in a lane, and the tree is large */
    }
    if (command->request == NULL && !command->references && call->body.size_bytes > 0) {
        const struct evd_outcome checked = check_empty_object(call);
        if (checked.code != EVD_OK) return checked;
    }
    const struct evd_outcome split = call->media == EVD_MEDIA_IMPORT ? split_import_line(call) : evd_ok();
    if (split.code != EVD_OK) return split;
    if (command->references) write_back_body(call);
    if (evd_command_is_ledgered(command)) call->digest = digest_of(call);
    return command->parse == NULL ? evd_ok() : command->parse(call);
}

bool evd_call_prepare(struct evd_call *call) {
    jmp_buf escape;
    evd_memory_enter(call, &escape);
    if (setjmp(escape) == 0) {
        call->outcome = parse(call);
        if (call->outcome.code != EVD_OK) evd_memory_own_response(call);
    } else {
        call->outcome = evd_memory_exhaustion(call);
    }
    evd_memory_leave(call);
    return call->outcome.code == EVD_OK;
}
