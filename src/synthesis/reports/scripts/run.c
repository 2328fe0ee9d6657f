#include "evidenced/synthesis/reports/scripts/run.h"

#include "evidenced/records/list.h"
#include "evidenced/runtime/reader.h"
#include "evidenced/synthesis/formats/script/run_files.h"

#include <stdio.h>

enum { FAULT_BYTES = 600 };

const struct evd_parameter evd_parameter_run_path = {
    .name = "path", .kind = EVD_PARAMETER_TEXT, .max = EVD_LIMIT_RUN_PATH_BYTES};

const struct evd_text *evd_upload_read(struct evd_call *call, evd_uuid id) {
    const struct evd_outside_figure *file;
    EVD_WANT(call, OUTSIDE_FIGURE, id, &file);
    evd_reader_fetch(call);
    return file == NULL ? NULL : &file->bytes;
}

/* An error in an uploaded file. It holds its own text, so that it outlives the file. */
struct fault {
    char sentence[FAULT_BYTES]; /* empty: none */
    size_t line;
};

/* A figure was decoded when it was uploaded. */
static struct fault fault_of(struct evd_call *call, const struct evd_run_file *file,
                             const struct evd_script_definition *definition) {
    const struct evd_run_path path = evd_run_path_of(file->path);
    if (path.part == EVD_RUN_COPY && EVD_LIST_FIND(definition->inputs, name, path.name) == NULL)
        return (struct fault){.sentence = "This analysis has no input of that name. Is the output of another script?"};
    struct fault fault = {.sentence = "The project has no file of this id. Upload it first."};
    const struct evd_reader_scope scope = evd_reader_scope_begin(call);
    const struct evd_text *bytes = evd_upload_read(call, file->id);
    if (bytes != NULL) {
        const struct evd_run_content content =
            evd_run_file_read(path.part, *bytes, evd_call_arena(call), evd_call_arena(call));
        (void)snprintf(fault.sentence, sizeof fault.sentence, "%s", content.fault == NULL ? "" : content.fault);
        fault.line = content.line;
    }
    evd_reader_scope_end(call, &scope);
    return fault;
}

void evd_run_files_check(struct evd_call *call, const struct evd_script_run *run,
                         const struct evd_script_definition *definition, const char *pointer,
                         struct evd_errors *errors) {
    for (size_t i = 0; i < run->files.count; i++) {
        const struct fault fault = fault_of(call, &run->files.items[i], definition);
        if (fault.sentence[0] != '\0')
            evd_run_error(errors, evd_text_print(errors->arena, "%s/%zu", pointer, i), run->files.items[i].path,
                          fault.line, fault.sentence);
    }
}

static struct evd_run_summary summary_of(struct evd_call *call, const struct evd_script_run *run) {
    if (run == NULL) return (struct evd_run_summary){0};
    const struct evd_run_file *file = evd_run_file_find(run, EVD_RUN_VALUES, EVD_TEXT(""));
    const struct evd_text *bytes = file == NULL ? NULL : evd_upload_read(call, file->id);
    struct evd_run_values values = {0};
    if (bytes != NULL)
        values = evd_run_file_read(EVD_RUN_VALUES, *bytes, evd_call_arena(call), evd_call_arena(call)).values;
    return (struct evd_run_summary){.values = {values.items, values.count},
                                    .files = {run->files.items, run->files.count}};
}

struct evd_run_comparison evd_stored_runs_compare(struct evd_call *call, const struct evd_script_run *before,
                                                  const struct evd_script_run *after, struct evd_review_scope scope) {
    const struct evd_run_summary earlier = summary_of(call, before), later = summary_of(call, after);
    return evd_runs_compare(&earlier, &later, scope, evd_call_arena(call));
}
