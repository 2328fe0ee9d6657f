#include "evidenced/runtime/parameter.h"

#include "evidenced/runtime/call.h"

const char *const *evd_parameter_values(const struct evd_parameter *parameter) {
    static const char *const flag[] = {"false", "true", NULL};
    return parameter->kind == EVD_PARAMETER_FLAG ? flag : parameter->values;
}

struct evd_argument evd_call_argument(const struct evd_call *call, const struct evd_parameter *parameter) {
    for (size_t i = 0; call->arguments != NULL && call->command->query[i] != NULL; i++)
        if (call->command->query[i] == parameter) return call->arguments[i];
    return (struct evd_argument){0};
}

#define SHARED(id, assignment, ...)                                                                                    \
    static void store_##id(struct evd_call *call, const struct evd_argument *given) {                                  \
        assignment;                                                                                                    \
    }                                                                                                                  \
    const struct evd_parameter evd_parameter_##id = {__VA_ARGS__, .store = store_##id}

SHARED(limit, call->page.limit = given->number, .name = "limit", .kind = EVD_PARAMETER_NUMBER, .max = EVD_LIMIT_PAGE);
SHARED(cursor, call->page.cursor = given->texts[0], .name = "cursor");
SHARED(stage, call->page.stage = given->id, .name = "stage", .kind = EVD_PARAMETER_UUID);
SHARED(state, call->page.state = given->texts[0], .name = "state");
SHARED(result, call->page.result = given->texts[0], .name = "result");
SHARED(dry_run, call->options.dry_run = given->number == 1, .name = "dryRun", .kind = EVD_PARAMETER_FLAG);
SHARED(skip_refused, call->options.skip_refused = given->number == 1, .name = "skipRefused",
       .kind = EVD_PARAMETER_FLAG);
SHARED(delimiter, call->options.delimiter = ",;\t"[given->number], .name = "delimiter", .kind = EVD_PARAMETER_CHOICE,
       .values = (const char *const[]){"comma", "semicolon", "tab", NULL});
SHARED(label, (call->options.labels = given->texts, call->options.label_count = given->count), .name = "label",
       .max = EVD_LIMIT_NAME_BYTES, .max_count = EVD_LIMIT_STUDY_LABELS);
SHARED(source, call->options.source = given->texts[0], .name = "source", .max = EVD_LIMIT_NAME_BYTES);
SHARED(spreadsheet, call->options.spreadsheet_raw = given->number == 1, .name = "spreadsheet",
       .kind = EVD_PARAMETER_CHOICE, .values = (const char *const[]){"safe", "raw", NULL});
