#include "synthesis/reports/scripts/files.h"

#include "evidenced/base/array.h"
#include "evidenced/records/list.h"
#include "evidenced/synthesis/domain/scripts/definition.h"
#include "evidenced/synthesis/formats/script/folder_files.h"
#include "evidenced/synthesis/reports/scripts/run.h"
#include "evidenced/synthesis/reports/stored/synthesis_set.h"
#include "synthesis/reports/counts_themes_outside/syntheses.h"

/* folder.zip */

struct folder {
    struct evd_call *call;
    const struct evd_script_result *script;
    struct evd_zip *zip;
    struct evd_texts paths; /* so far */
};

/* A run may have stored an earlier evidenced.R among its scripts, which today's replaces. False if the path is taken.
 */
static bool add_file(struct folder *folder, struct evd_text path, struct evd_text content) {
    struct evd_arena *arena = evd_call_arena(folder->call);
    for (size_t i = 0; i < folder->paths.count; i++)
        if (evd_text_equal_ignoring_case(folder->paths.items[i], path)) return false;
    *EVD_LIST_APPEND(arena, folder->paths) = path;
    evd_zip_begin(folder->zip, evd_text_copy(arena, path).bytes);
    evd_zip_add(folder->zip, content);
    return true;
}

static struct evd_outcome add_inputs(struct folder *folder) {
    struct evd_arena *arena = evd_call_arena(folder->call);
    for (size_t i = 0; i < folder->script->definition->inputs.count; i++) {
        const struct evd_input_state *input = &folder->script->inputs.items[i];
        if (input->problem.size_bytes > 0)
            return (struct evd_outcome){
                .code = EVD_NOT_FOUND,
                .detail = evd_text_print(arena, "The input “" EVD_TEXT_FMT "” has no data. " EVD_TEXT_FMT,
                                         EVD_TEXT_ARG(input->name), EVD_TEXT_ARG(input->problem))};
        (void)add_file(folder, evd_text_print(arena, "data/" EVD_TEXT_FMT ".csv", EVD_TEXT_ARG(input->name)),
                       input->csv);
    }
    return evd_ok();
}

static struct evd_outcome add_scripts(struct folder *folder, size_t *ret_count) {
    const struct evd_script_run *run = folder->script->definition->run;
    size_t count = 0;
    for (size_t i = 0; run != NULL && i < run->files.count; i++) {
        const struct evd_run_path path = evd_run_path_of(run->files.items[i].path);
        if (path.part != EVD_RUN_SCRIPT) continue;
        const struct evd_text *bytes = evd_upload_read(folder->call, run->files.items[i].id);
        if (bytes == NULL) return evd_outcome_of(EVD_STORE_IS_CORRUPT);
        count += add_file(folder, path.name, *bytes);
    }
    *ret_count = count;
    return evd_ok();
}

/* The chosen starter, or without a choice any, for the first input that suits it. Otherwise the blank one. */
static void add_starter(struct folder *folder) {
    static const struct {
        int name, export;
        enum evd_starter starter;
        struct evd_text column; /* that it needs */
    } starters[] = {{EVD_BEGINS_PAIRWISE, EVD_OUTSIDE_ROWS, EVD_STARTER_PAIRWISE, EVD_TEXT_INIT("study")},
                    {EVD_BEGINS_NETWORK, EVD_OUTSIDE_NETWORK, EVD_STARTER_NETWORK, EVD_TEXT_INIT("study")},
                    {EVD_BEGINS_DIAGNOSTIC, EVD_OUTSIDE_RESULTS, EVD_STARTER_DIAGNOSTIC, EVD_TEXT_INIT("tp")},
                    {EVD_BEGINS_SPLINE, EVD_OUTSIDE_ROWS, EVD_STARTER_SPLINE, EVD_TEXT_INIT("study")},
                    {EVD_BEGINS_PYTHON, EVD_OUTSIDE_ROWS, EVD_STARTER_PYTHON, EVD_TEXT_INIT("study")}};
    const struct evd_script_definition *definition = folder->script->definition;
    struct evd_arena *arena = evd_call_arena(folder->call);
    for (size_t i = 0; i < definition->inputs.count; i++)
        for (size_t at = 0; at < EVD_COUNT_OF(starters); at++) {
            const struct evd_script_input *input = &definition->inputs.items[i];
            if ((definition->starter.value != 0 && definition->starter.value != starters[at].name) ||
                input->export.value != starters[at].export ||
                !evd_texts_contain(folder->script->inputs.items[i].columns, starters[at].column))
                continue;
            const struct evd_folder_file file = evd_folder_starter(starters[at].starter, input->name, arena);
            (void)add_file(folder, evd_text_from(file.path), file.content);
            return;
        }
    const struct evd_folder_file blank = evd_folder_starter(EVD_STARTER_BLANK, definition->inputs.items[0].name, arena);
    (void)add_file(folder, evd_text_from(blank.path), blank.content);
}

static struct evd_outcome add_files(struct folder *folder) {
    size_t script_count = 0;
    struct evd_outcome outcome = add_inputs(folder);
    for (size_t i = 0; i < EVD_FOLDER_HELPER_COUNT; i++)
        (void)add_file(folder, evd_text_from(evd_folder_helpers()[i].path), evd_folder_helpers()[i].content);
    if (outcome.code == EVD_OK) outcome = add_scripts(folder, &script_count);
    if (outcome.code == EVD_OK && script_count == 0) add_starter(folder);
    return outcome;
}

static void folder_read(struct evd_call *call, const struct evd_export_stream *stream) {
    struct evd_whole_file *file = EVD_CALL_STATE(call, evd_whole_file);
    const struct evd_synthesis_result *result = evd_synthesis_result_read(call, file);
    (void)stream;
    if (result == NULL) return;
    if (result->script == NULL) {
        file->outcome = evd_not_found("This synthesis is not a script, so it has no folder.");
        return;
    }
    struct folder folder = {
        .call = call, .script = result->script, .zip = evd_zip_new(evd_call_arena(call), EVD_ZIP_BELOW_4_GIB)};
    file->outcome = add_files(&folder);
    evd_zip_finish(folder.zip);
    file->content = evd_zip_take(folder.zip, evd_call_arena(call));
}

const struct evd_export_source evd_source_script_folder = EVD_WHOLE_FILE_SOURCE(folder_read);

/* The files of a run. */

static void run_file_read(struct evd_call *call, const struct evd_export_stream *stream) {
    struct evd_whole_file *file = EVD_CALL_STATE(call, evd_whole_file);
    const struct evd_argument path = evd_call_argument(call, &evd_parameter_run_path);
    const struct evd_synthesis_set *set = evd_synthesis_set_read(call, call->cut.stamp);
    const struct evd_synthesis *synthesis = set == NULL ? NULL : evd_synthesis_find(set, call->ids.synthesis);
    const struct evd_script_definition *script = synthesis == NULL ? NULL : synthesis->definition->script;
    const struct evd_run_file *found = script == NULL || script->run == NULL || path.count == 0
                                           ? NULL
                                           : EVD_LIST_FIND(script->run->files, path, path.texts[0]);
    const struct evd_text *bytes = found == NULL ? NULL : evd_upload_read(call, found->id);
    (void)stream;
    if (bytes != NULL)
        file->content = *bytes;
    else if (set == NULL || found != NULL)
        file->outcome = evd_outcome_of(EVD_STORE_IS_CORRUPT);
    else
        file->outcome = evd_not_found("This synthesis has no run with a file of that `path`.");
}

const struct evd_export_source evd_source_run_file = EVD_WHOLE_FILE_SOURCE(run_file_read);

void evd_paper_add_run(struct evd_paper *paper, const struct evd_script_run *run) {
    static const char *const abouts[] = {[EVD_RUN_UNKNOWN] = "",
                                         [EVD_RUN_COPY] = "The data that the script read.",
                                         [EVD_RUN_VALUES] = "The estimates that it computed.",
                                         [EVD_RUN_TABLE] = "A table that it made.",
                                         [EVD_RUN_FIGURE] = "A figure that it drew.",
                                         [EVD_RUN_SCRIPT] = "A script of this analysis."};
    for (size_t i = 0; run != NULL && paper->outcome.code == EVD_OK && i < run->files.count; i++) {
        const struct evd_text path = run->files.items[i].path;
        const struct evd_reader_scope scope = evd_reader_scope_begin(paper->call);
        const struct evd_text *bytes = evd_upload_read(paper->call, run->files.items[i].id);
        const struct evd_paper_file file = {.name = evd_text_copy(evd_call_arena(paper->call), path).bytes,
                                            .about = abouts[evd_run_path_of(path).part],
                                            .has_own_path = true};
        if (bytes == NULL)
            paper->outcome = evd_outcome_of(EVD_STORE_IS_CORRUPT);
        else
            evd_paper_add(paper, file, *bytes);
        evd_reader_scope_end(paper->call, &scope);
    }
}
