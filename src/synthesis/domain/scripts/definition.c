#include "evidenced/synthesis/domain/scripts/definition.h"

#include "evidenced/base/array.h"
#include "evidenced/base/printable.h"
#include "evidenced/records/list.h"

#include <assert.h>

#define SCRIPT "/definition/script"

evd_uuid evd_upload_id(evd_uuid project, struct evd_text bytes) {
    const struct evd_text parts[] = {evd_uuid_part(&project), bytes};
    return evd_uuid_derive("outsideFigure", parts, EVD_COUNT_OF(parts));
}

/* Names of files. */

static struct evd_text before(struct evd_text text, char end) {
    const char *found = text.size_bytes == 0 ? NULL : memchr(text.bytes, end, text.size_bytes);
    return found == NULL ? text : (struct evd_text){text.bytes, (size_t)(found - text.bytes)};
}

static struct evd_text from(struct evd_text text, size_t at) {
    assert(at <= text.size_bytes);
    return (struct evd_text){text.bytes + at, text.size_bytes - at};
}

/* Windows keeps these names for devices, whatever their extension. */
static bool is_device(struct evd_text name) {
    static const char *const plain[] = {"con", "prn", "aux", "nul"}, *const numbered[] = {"com", "lpt"};
    const struct evd_text stem = before(name, '.');
    for (size_t i = 0; i < EVD_COUNT_OF(plain); i++)
        if (evd_text_equal_ignoring_case(stem, evd_text_from(plain[i]))) return true;
    for (size_t i = 0; stem.size_bytes == 4 && i < EVD_COUNT_OF(numbered); i++)
        if (evd_text_equal_ignoring_case((struct evd_text){stem.bytes, 3}, evd_text_from(numbered[i])))
            return stem.bytes[3] >= '1' && stem.bytes[3] <= '9';
    return false;
}

/* A colleague unpacks these files. A leading dot would allow `..`, and .Rprofile, which R runs unasked. */
static bool is_file_name(struct evd_text name) {
    if (name.size_bytes == 0 || name.bytes[0] == '.' || is_device(name)) return false;
    for (size_t at = 0; at < name.size_bytes;) {
        const struct evd_character character = evd_character_at(name, at);
        if (!evd_character_is_printable(character.code) || strchr("\\/:*?\"<>|", name.bytes[at]) != NULL) return false;
        at += character.size_bytes;
    }
    return strchr(". ", name.bytes[name.size_bytes - 1]) == NULL;
}

static bool is_relative_path(struct evd_text path) {
    struct evd_text first = before(path, '/');
    for (; first.size_bytes < path.size_bytes && is_file_name(first); first = before(path, '/'))
        path = from(path, first.size_bytes + 1);
    return is_file_name(first);
}

static bool is_input_name(struct evd_text name) {
    for (size_t i = 0; i < name.size_bytes; i++) {
        const char byte = name.bytes[i];
        const bool is_letter = (byte >= 'a' && byte <= 'z') || (byte >= 'A' && byte <= 'Z');
        if (!is_letter && (i == 0 || (byte != '_' && (byte < '0' || byte > '9')))) return false;
    }
    return is_file_name(name);
}

const char evd_run_path_rule[] =
    "A run has only values.csv, CSV files in read/ and tables/, PNG and JPEG files in figures/, and scripts/. A name "
    "cannot begin with a dot, or be one that Windows refuses.";

struct evd_run_path evd_run_path_of(struct evd_text path) {
    static const struct {
        struct evd_text folder, extension;
        enum evd_run_part part;
    } parts[] = {{EVD_TEXT_INIT("read"), EVD_TEXT_INIT(".csv"), EVD_RUN_COPY},
                 {EVD_TEXT_INIT("tables"), EVD_TEXT_INIT(".csv"), EVD_RUN_TABLE},
                 {EVD_TEXT_INIT("figures"), EVD_TEXT_INIT(".png"), EVD_RUN_FIGURE},
                 {EVD_TEXT_INIT("figures"), EVD_TEXT_INIT(".jpg"), EVD_RUN_FIGURE},
                 {EVD_TEXT_INIT("figures"), EVD_TEXT_INIT(".jpeg"), EVD_RUN_FIGURE},
                 {EVD_TEXT_INIT("scripts"), EVD_TEXT_INIT(""), EVD_RUN_SCRIPT}};
    if (evd_text_equal(path, EVD_TEXT(EVD_RUN_VALUES_PATH))) return (struct evd_run_path){EVD_RUN_VALUES, EVD_TEXT("")};
    const struct evd_text folder = before(path, '/');
    for (size_t i = 0; folder.size_bytes < path.size_bytes && i < EVD_COUNT_OF(parts); i++) {
        if (!evd_text_equal(folder, parts[i].folder)) continue;
        const struct evd_text file = from(path, folder.size_bytes + 1);
        const bool is_safe = parts[i].part == EVD_RUN_SCRIPT ? is_relative_path(file) : is_file_name(file);
        if (!is_safe || file.size_bytes <= parts[i].extension.size_bytes) continue;
        const struct evd_text name = {file.bytes, file.size_bytes - parts[i].extension.size_bytes};
        if (evd_text_equal_ignoring_case(from(file, name.size_bytes), parts[i].extension))
            return (struct evd_run_path){parts[i].part, name};
    }
    return (struct evd_run_path){EVD_RUN_UNKNOWN, path};
}

/* Runs. */

void evd_run_error(struct evd_errors *errors, struct evd_text pointer, struct evd_text path, size_t line,
                   const char *what) {
    const char *place = line == 0 ? "" : evd_text_print(errors->arena, ", line %zu", line).bytes;
    const struct evd_text message =
        evd_text_print(errors->arena, EVD_TEXT_FMT "%s: %s", EVD_TEXT_ARG(path), place, what);
    evd_errors_add(errors, pointer, evd_error_code_name(EVD_ERROR_INVALID_RUN),
                   evd_printable_line(message, errors->arena));
}

/* Windows and macOS ignore the case of a name. */
static bool repeats_name(const struct evd_script_run *run, size_t at) {
    const struct evd_run_path path = evd_run_path_of(run->files.items[at].path);
    for (size_t i = 0; i < at; i++) {
        const struct evd_run_path earlier = evd_run_path_of(run->files.items[i].path);
        if (earlier.part == path.part && evd_text_equal_ignoring_case(earlier.name, path.name)) return true;
    }
    return false;
}

void evd_run_paths_check(const struct evd_script_run *run, const char *pointer, struct evd_errors *errors) {
    bool has_copy = false;
    for (size_t i = 0; i < run->files.count; i++) {
        const struct evd_text path = run->files.items[i].path;
        const enum evd_run_part part = evd_run_path_of(path).part;
        has_copy |= part == EVD_RUN_COPY;
        if (part != EVD_RUN_UNKNOWN && !repeats_name(run, i)) continue;
        evd_run_error(errors, evd_text_print(errors->arena, "%s/%zu/path", pointer, i), path, 0,
                      part == EVD_RUN_UNKNOWN ? evd_run_path_rule : "Another file of the run has the same name.");
    }
    if (!has_copy)
        evd_run_error(errors, evd_text_from(pointer), EVD_TEXT("read/"), 0,
                      "The run has no copy of the data that it read. Read them with ev_data(), and add the whole "
                      "output folder.");
}

const struct evd_run_file *evd_run_file_find(const struct evd_script_run *run, enum evd_run_part part,
                                             struct evd_text name) {
    for (size_t i = 0; run != NULL && i < run->files.count; i++) {
        const struct evd_run_path path = evd_run_path_of(run->files.items[i].path);
        if (path.part == part && evd_text_equal(path.name, name)) return &run->files.items[i];
    }
    return NULL;
}

bool evd_runs_equal(const struct evd_script_run *a, const struct evd_script_run *b) {
    if (a == NULL || b == NULL) return a == b;
    for (size_t i = 0; i < a->files.count; i++) {
        const struct evd_run_file *same = EVD_LIST_FIND(b->files, path, a->files.items[i].path);
        if (same == NULL || !evd_uuid_equal(same->id, a->files.items[i].id)) return false;
    }
    return a->files.count == b->files.count;
}

/* The definition. */

/* The first of that kind and name, or NULL. */
static const struct evd_script_item *find_item(const struct evd_script_definition *definition, int kind,
                                               struct evd_text name) {
    for (size_t i = 0; i < definition->items.count; i++) {
        const struct evd_script_item *item = &definition->items.items[i];
        if (item->kind.value == kind && evd_text_equal(item->name, name)) return item;
    }
    return NULL;
}

struct evd_script_item evd_script_item_of(const struct evd_script_definition *definition, int kind,
                                          struct evd_text name) {
    const struct evd_script_item *stored = find_item(definition, kind, name);
    struct evd_script_item item = {.kind = evd_name_of(kind), .name = name};
    if (stored != NULL) item = *stored;
    if (item.place.value == 0) item.place = evd_name_of(EVD_SHOWN_IN_SUPPLEMENT);
    return item;
}

static void check_input(const struct evd_script_definition *definition, size_t at, struct evd_errors *errors) {
    const struct evd_script_input *input = &definition->inputs.items[at];
    const bool is_of_form = input->export.value == EVD_OUTSIDE_RESULTS;
    bool is_repeated = false;
    for (size_t i = 0; i < at; i++)
        is_repeated |= evd_text_equal_ignoring_case(definition->inputs.items[i].name, input->name);
    const struct evd_input_rule rules[] = {
        {!is_input_name(input->name), "name",
         "Use letters from A to Z, digits and _, and begin with a letter. Windows refuses a few names, such as “aux”."},
        {is_repeated, "name", "Each input needs a name of its own."},
        {input->export.value == 0, "export", "Say which data the script reads."},
        {evd_uuid_is_nil(input->form) == is_of_form, "formId",
         is_of_form ? "Choose the form whose results the script reads." : "This input is not of a form."},
        {evd_uuid_is_nil(input->analysis) != is_of_form, "analysisId",
         is_of_form ? "This input is not of an analysis." : "Choose the analysis whose numbers the script reads."},
        {!is_of_form && input->outcome.size_bytes > 0, "outcome", "An analysis has its own outcomes."},
    };
    evd_errors_add_broken(errors, evd_text_print(errors->arena, SCRIPT "/inputs/%zu", at),
                          evd_error_code_name(EVD_ERROR_INVALID_SYNTHESIS), rules, EVD_COUNT_OF(rules));
}

void evd_script_check(const struct evd_script_definition *definition, struct evd_errors *errors) {
    if (definition->inputs.count == 0)
        evd_synthesis_error(errors, SCRIPT "/inputs", "Choose the data that the script reads.");
    for (size_t i = 0; i < definition->inputs.count; i++)
        check_input(definition, i, errors);
    for (size_t i = 0; i < definition->items.count; i++) {
        const struct evd_script_item *item = &definition->items.items[i];
        if (find_item(definition, item->kind.value, item->name) != item)
            evd_synthesis_error(errors, evd_text_print(errors->arena, SCRIPT "/items/%zu/name", i).bytes,
                                "This value, table or figure is listed twice.");
    }
    if (definition->run != NULL) evd_run_paths_check(definition->run, SCRIPT "/run/files", errors);
}
