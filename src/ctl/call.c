/* Calls any operation of the API by its name, so that a route needs no verb of its own. */
#include "ask.h"
#include "file.h"
#include "operation.h"
#include "say.h"

#include "evidenced/base/buffer.h"

#include <unistd.h>

enum { SILENT_SECONDS = 900 }; /* an export is spooled before its first byte is sent */

/* An operand NAME=VALUE. */
struct argument {
    struct evd_text name, value;
    bool is_used;
};

struct arguments {
    struct argument items[EVD_CTL_OPERANDS];
    size_t count;
    const char *body; /* the file that @FILE names, or NULL */
};

static void list_operations(void) {
    for (const struct evd_ctl_path_row *route = evd_ctl_paths; route < evd_ctl_paths + EVD_CTL_PATH_COUNT; route++)
        if (route->name != NULL) printf("%-32s %-6s %s\n", route->name, route->method, route->path);
}

/* Ignores case, because the API reference writes getProject, and the audit log GetProject. */
static const struct evd_ctl_path_row *route_named(const char *name) {
    for (const struct evd_ctl_path_row *route = evd_ctl_paths; route < evd_ctl_paths + EVD_CTL_PATH_COUNT; route++)
        if (route->name != NULL && strcasecmp(route->name, name) == 0) return route;
    return NULL;
}

static enum evd_ctl_exit read_arguments(struct evd_ctl *ctl, struct arguments *ret_arguments) {
    for (size_t i = 1; i < ctl->operand_count; i++) {
        const char *operand = ctl->operands[i], *equals = strchr(operand, '=');
        if (operand[0] == '@' && ret_arguments->body == NULL)
            ret_arguments->body = operand + 1;
        else if (operand[0] == '@' || equals == NULL || equals == operand)
            return evd_ctl_misuse(ctl, "After the operation come NAME=VALUE, and at most one @FILE.");
        else
            ret_arguments->items[ret_arguments->count++] =
                (struct argument){.name = {operand, (size_t)(equals - operand)}, .value = evd_text_from(equals + 1)};
    }
    return EVD_CTL_DONE;
}

/* The value of the first argument with this name, which is marked as used. NULL bytes if there is none. */
static struct evd_text take(struct arguments *arguments, struct evd_text name) {
    for (struct argument *argument = arguments->items; argument < arguments->items + arguments->count; argument++) {
        if (argument->is_used || !evd_text_equal(argument->name, name)) continue;
        argument->is_used = true;
        return argument->value;
    }
    return (struct evd_text){0};
}

static enum evd_ctl_exit fill_path(struct evd_ctl *ctl, const char *pattern, struct arguments *arguments,
                                   struct evd_buffer *target) {
    for (const char *open; (open = strchr(pattern, '{')) != NULL; pattern = strchr(open, '}') + 1) {
        const struct evd_text name = {open + 1, strcspn(open + 1, "}")};
        const bool is_project = evd_text_equal(name, EVD_TEXT("project"));
        if (is_project && take(arguments, name).bytes != NULL)
            return evd_ctl_misuse(ctl, "Give the project as --project.");
        const char *id = is_project ? evd_ctl_id(ctl, EVD_CTL_OPTION_PROJECT) : take(arguments, name).bytes;
        if (id == NULL || id[0] == '\0')
            return is_project ? evd_ctl_misuse(ctl, "This operation needs --project.")
                              : evd_ctl_misuse(ctl, "This operation needs " EVD_TEXT_FMT "=VALUE.", EVD_TEXT_ARG(name));
        evd_buffer_add(target, pattern, (size_t)(open - pattern));
        evd_ctl_escape(target, evd_text_from(id));
    }
    evd_buffer_add_text(target, evd_text_from(pattern));
    return EVD_CTL_DONE;
}

static enum evd_ctl_exit fill_header(struct evd_ctl *ctl, struct arguments *arguments, const char *name,
                                     const char **ret_line) {
    const struct evd_text value = take(arguments, evd_text_from(name));
    for (size_t i = 0; i < value.size_bytes; i++)
        if (value.bytes[i] < ' ' || value.bytes[i] > '~')
            return evd_ctl_misuse(ctl, "%s must be printable ASCII.", name);
    if (value.bytes != NULL) *ret_line = evd_text_print(&ctl->arena, "%s: %s", name, value.bytes).bytes;
    return EVD_CTL_DONE;
}

/* An argument that fills no part of the path and is no header goes into the query. */
static enum evd_ctl_exit address(struct evd_ctl *ctl, const struct evd_ctl_path_row *route, struct arguments *arguments,
                                 struct evd_ctl_call *call) {
    struct evd_buffer target;
    evd_buffer_init(&target, &ctl->arena, 0);
    enum evd_ctl_exit status = fill_path(ctl, route->path, arguments, &target);
    if (status == EVD_CTL_DONE) status = fill_header(ctl, arguments, "If-Match", &call->headers[0]);
    if (status == EVD_CTL_DONE) status = fill_header(ctl, arguments, "Lock-Token", &call->headers[1]);
    for (const struct argument *argument = arguments->items; argument < arguments->items + arguments->count; argument++)
        if (!argument->is_used)
            evd_ctl_query(&target, evd_text_copy(&ctl->arena, argument->name).bytes, argument->value);
    const char *encoding = evd_ctl_value(ctl, EVD_CTL_OPTION_ENCODING); /* which a refusal advises */
    if (encoding != NULL) evd_ctl_query(&target, "encoding", evd_text_from(encoding));
    call->path = evd_text_copy(&ctl->arena, evd_buffer_text(&target)).bytes;
    return status;
}

static enum evd_ctl_exit attach_body(struct evd_ctl *ctl, const struct evd_ctl_path_row *route, const char *file,
                                     struct evd_ctl_call *call) {
    if (route->body == EVD_CTL_BODY_NONE)
        return file == NULL ? EVD_CTL_DONE : evd_ctl_misuse(ctl, "%s takes no body.", route->name);
    if (route->body == EVD_CTL_BODY_JSON) {
        call->content_type = "application/json";
        call->body = EVD_TEXT("{}");
        return file == NULL ? EVD_CTL_DONE : evd_ctl_file_read_json(ctl, file, EVD_CTL_ANSWER_BYTES, &call->body);
    }
    if (file == NULL) return evd_ctl_misuse(ctl, "%s needs a file, as @FILE.", route->name);
    call->content_type = "application/octet-stream";
    const enum evd_ctl_exit status = evd_ctl_file_open(ctl, file, &call->file, &call->file_bytes);
    call->is_file = status == EVD_CTL_DONE;
    return status;
}

static enum evd_ctl_exit ask(struct evd_ctl *ctl, const struct evd_ctl_path_row *route, struct evd_ctl_call call) {
    struct evd_ctl_answer answer;
    struct evd_ctl_output output;
    enum evd_ctl_exit status;
    if (route->answer == EVD_CTL_ANSWER_OPERATION) {
        status = evd_ctl_operation_run(ctl, &call, route->name, &answer);
        return status == EVD_CTL_DONE ? evd_ctl_operation_tell(ctl, &answer, false) : status;
    }
    if (route->answer == EVD_CTL_ANSWER_FILE) {
        status = evd_ctl_output_open(ctl, evd_ctl_value(ctl, EVD_CTL_OPTION_OUTPUT), &output);
        if (status != EVD_CTL_DONE) return status;
        call.sink = &output.sink;
    }
    status = evd_ctl_ask(ctl, &call, &answer);
    if (status == EVD_CTL_DONE) {
        (void)evd_ctl_print_json(ctl, &answer);
        evd_ctl_answer_done(&answer);
    }
    return call.sink == NULL ? status : evd_ctl_output_close(&output, status);
}

static enum evd_ctl_exit call_operation(struct evd_ctl *ctl) {
    if (ctl->operand_count == 0) {
        list_operations();
        return EVD_CTL_DONE;
    }
    const struct evd_ctl_path_row *route = route_named(ctl->operands[0]);
    if (route == NULL) return evd_ctl_misuse(ctl, "There is no such operation. `evidencectl call` lists them.");
    if (route->answer != EVD_CTL_ANSWER_FILE && evd_ctl_has(ctl, EVD_CTL_OPTION_OUTPUT))
        return evd_ctl_misuse(ctl, "%s gives JSON on standard output. --output is for downloads.", route->name);
    /* A problem on standard output would pass for the download. */
    if (route->answer != EVD_CTL_ANSWER_FILE && !evd_ctl_has(ctl, EVD_CTL_OPTION_JSON))
        (void)evd_ctl_give_id(ctl, EVD_CTL_OPTION_JSON, "");
    struct arguments arguments = {0};
    struct evd_ctl_call call = {.method = route->method, .silence_s = SILENT_SECONDS};
    if (strcmp(route->method, "GET") != 0) call.key = evd_ctl_key(ctl, NULL);
    enum evd_ctl_exit status = read_arguments(ctl, &arguments);
    if (status == EVD_CTL_DONE) status = address(ctl, route, &arguments, &call);
    if (status == EVD_CTL_DONE) status = attach_body(ctl, route, arguments.body, &call);
    if (status == EVD_CTL_DONE) status = ask(ctl, route, call);
    if (call.is_file) (void)close(call.file);
    return status;
}

const struct evd_ctl_verb evd_ctl_verb_call = {
    .name = "call",
    .operands = "[OPERATION [NAME=VALUE...] [@FILE]]",
    .most = EVD_CTL_OPERANDS,
    .takes = EVD_CTL_CHANGING | EVD_CTL_TAKES(PROJECT) | EVD_CTL_TAKES(OUTPUT) | EVD_CTL_TAKES(ENCODING),
    .summary = "Call any operation of the API reference, and print its response. Without one, list them all.",
    .details = "NAME=VALUE fills a part of the path, the header If-Match or Lock-Token, or else the query. @FILE is "
               "the body, and @- standard input. A long operation is awaited. A list gives one page.",
    .example = "evidencectl call GetProgress stage=$STAGE",
    .run = call_operation,
};
