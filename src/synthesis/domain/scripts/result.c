#include "evidenced/synthesis/domain/scripts/result.h"

#include "evidenced/base/printable.h"
#include "evidenced/records/list.h"
#include "evidenced/synthesis/domain/scripts/definition.h"

#include <assert.h>

enum { MOST_LISTED_CHANGES = 200 };

static void add_group(struct evd_synthesis_summary *summary, struct evd_text key, struct evd_text name,
                      struct evd_text text, struct evd_arena *arena) {
    if (!evd_text_is_blank(text))
        *EVD_LIST_APPEND(arena, summary->groups) = (struct evd_synthesis_group){.key = key, .name = name, .text = text};
}

static void list_file(struct evd_synthesis_result *result, const struct evd_run_file *file, struct evd_arena *arena) {
    struct evd_script_result *script = result->script;
    const struct evd_run_path path = evd_run_path_of(file->path);
    if (path.part == EVD_RUN_SCRIPT) script->is_typed = false;
    if (path.part != EVD_RUN_TABLE && path.part != EVD_RUN_FIGURE) return;
    const struct evd_script_item item = evd_script_item_of(
        script->definition, path.part == EVD_RUN_TABLE ? EVD_SCRIPT_TABLE : EVD_SCRIPT_FIGURE, path.name);
    if (path.part == EVD_RUN_TABLE)
        *EVD_LIST_APPEND(arena, script->tables) =
            (struct evd_run_table){.name = path.name, .place = item.place, .caption = item.caption, .file = file->id};
    else
        *EVD_LIST_APPEND(arena, script->figures) =
            (struct evd_run_figure){.name = path.name, .place = item.place, .caption = item.caption, .file = file->id};
    add_group(result->summary, evd_uuid_text(evd_checklist_fact(file->path), arena),
              evd_text_print(arena, "Caption of " EVD_TEXT_FMT, EVD_TEXT_ARG(file->path)), item.caption, arena);
}

void evd_script_result_begin(struct evd_synthesis_result *result, struct evd_arena *arena) {
    const struct evd_script_definition *definition = result->synthesis->definition->script;
    const struct evd_script_run *run = definition->run;
    struct evd_synthesis_summary *summary = result->summary;
    result->script = EVD_NEW(arena, struct evd_script_result);
    *result->script =
        (struct evd_script_result){.definition = definition, .has_run = run != NULL, .is_typed = run != NULL};
    if (!evd_text_is_blank(definition->text)) summary->text = evd_text_trim(definition->text);
    add_group(summary, EVD_TEXT("method"), EVD_TEXT("Method"), definition->method, arena);
    if (run == NULL) return;
    summary->run = EVD_NEW(arena, struct evd_run_summary);
    summary->run->files.items = run->files.items;
    summary->run->files.count = run->files.count;
    for (size_t i = 0; i < run->files.count; i++)
        list_file(result, &run->files.items[i], arena);
}

/* Inputs. */

static struct evd_text shown(struct evd_text text, struct evd_arena *arena) {
    return evd_text_copy(arena, evd_printable_line(text, arena));
}

static struct evd_texts all_shown(const struct evd_text *texts, size_t count, struct evd_arena *arena) {
    const struct evd_texts copies = {EVD_NEW_ARRAY(arena, struct evd_text, count), count};
    for (size_t i = 0; i < count; i++)
        copies.items[i] = evd_text_copy(arena, evd_printable_text(texts[i], arena));
    return copies;
}

/* A study that is in several copies is listed once. */
static void add_studies(struct evd_run_summary *summary, struct evd_run_studies studies, struct evd_arena *arena,
                        struct evd_arena *scratch) {
    struct evd_uuid_map known = evd_uuid_map_of(scratch, summary->studies.count + 1);
    summary->studies.items = EVD_ARRAY_COPY(arena, summary->studies.items, summary->studies.count, studies.count);
    for (size_t i = 0; i < summary->studies.count; i++)
        evd_uuid_map_put(&known, summary->studies.items[i].id, &summary->studies.items[i]);
    for (size_t i = 0; i < studies.count; i++) {
        struct evd_run_study *study = evd_uuid_map_get(&known, studies.items[i].id);
        if (study == NULL) {
            study = &summary->studies.items[summary->studies.count++];
            *study = (struct evd_run_study){.id = studies.items[i].id, .label = shown(studies.items[i].label, arena)};
        }
        evd_checklist_add_id(&study->data, studies.items[i].data);
    }
}

static struct evd_input_change kept(struct evd_input_change change, struct evd_arena *arena) {
    change.label = shown(change.label, arena);
    change.cells.items = EVD_ARRAY_COPY(arena, change.cells.items, change.cells.count, 0);
    for (struct evd_cell_change *cell = change.cells.items; cell < change.cells.items + change.cells.count; cell++)
        *cell = (struct evd_cell_change){.column = shown(cell->column, arena),
                                         .before = shown(cell->before, arena),
                                         .after = shown(cell->after, arena)};
    return change;
}

static void add_cause(struct evd_script_result *script, const char *cause, struct evd_arena *arena) {
    const struct evd_text sentence = evd_text_from(cause);
    if (!evd_texts_contain(script->causes, sentence))
        *EVD_LIST_APPEND(arena, script->causes) = evd_text_copy(arena, sentence);
    script->is_outdated = true;
}

static void add_changes(struct evd_script_result *script, struct evd_input_state *state,
                        struct evd_input_changes changes, struct evd_arena *arena, struct evd_arena *scratch) {
    static const char *const verbs[EVD_END_OF_analysis_change_status][2] = {
        [EVD_ANALYSIS_CHANGED] = {"has changed", "have changed"},
        [EVD_ANALYSIS_ADDED] = {"was added", "were added"},
        [EVD_ANALYSIS_DELETED] = {"was removed", "were removed"}};
    struct evd_texts labels[EVD_END_OF_analysis_change_status] = {0};
    state->change_count = (int64_t)changes.count;
    for (size_t i = 0; i < changes.count; i++) {
        if (i < MOST_LISTED_CHANGES) *EVD_LIST_APPEND(arena, state->changes) = kept(changes.items[i], arena);
        *EVD_LIST_APPEND(scratch, labels[changes.items[i].status.value]) = changes.items[i].label;
    }
    for (int status = EVD_ANALYSIS_CHANGED; status < EVD_END_OF_analysis_change_status; status++) {
        const size_t count = labels[status].count;
        if (count == 0) continue;
        const char *names = evd_run_names_listed(labels[status], count, scratch);
        add_cause(script, evd_text_print(scratch, "%s %s.", names, verbs[status][count > 1]).bytes, arena);
    }
    if (changes.count > 0) evd_checklist_add_id(&script->facts, changes.digest);
}

struct evd_input_state *evd_script_result_add_input(struct evd_synthesis_result *result, struct evd_input_data input,
                                                    struct evd_arena *arena, struct evd_arena *scratch) {
    assert((input.today == NULL) != (input.problem == NULL));
    struct evd_script_result *script = result->script;
    struct evd_input_state *state = EVD_LIST_APPEND(arena, script->inputs);
    state->name = input.name;
    if (input.today != NULL) {
        state->study_count = (int64_t)evd_input_studies(input.today, scratch).count;
        state->columns = all_shown(input.today->columns.items, input.today->columns.count, arena);
    } else {
        state->problem = evd_text_from(input.problem);
    }
    state->is_outdated = result->outside != NULL && result->outside->is_outdated;
    if (input.copy == NULL) return state;
    const struct evd_texts read = evd_copy_columns(input.copy, input.today, scratch);
    state->read_columns = all_shown(read.items, read.count, arena);
    add_studies(result->summary->run, evd_input_studies(input.copy, scratch), arena, scratch);
    if (input.today != NULL) {
        add_changes(script, state, evd_copy_compare(input.copy, input.today, scratch), arena, scratch);
    } else {
        add_cause(script, input.problem, arena);
        evd_checklist_add_fact(&script->facts, input.name);
    }
    state->is_outdated = input.today == NULL || state->change_count > 0;
    script->study_count = (int64_t)result->summary->run->studies.count;
    result->summary->run->is_outdated = script->is_outdated;
    return state;
}

/* The run's results. */

void evd_script_result_set_values(struct evd_synthesis_result *result, struct evd_run_values values) {
    struct evd_script_result *script = result->script;
    for (size_t i = 0; i < values.count; i++)
        values.items[i].place = evd_script_item_of(script->definition, EVD_SCRIPT_VALUE, values.items[i].term).place;
    script->values.items = result->summary->run->values.items = values.items;
    script->values.count = result->summary->run->values.count = values.count;
}

void evd_run_table_fill(struct evd_run_table *table, const struct evd_cell_table *content, struct evd_arena *arena) {
    const size_t width = content->columns.count;
    table->headings = all_shown(content->columns.items, width, arena);
    table->rows.items = EVD_NEW_ARRAY(arena, struct evd_run_table_row, content->row_count);
    table->rows.count = content->row_count;
    for (size_t i = 0; i < content->row_count; i++)
        table->rows.items[i].cells = all_shown(&content->cells[i * width], width, arena);
}

/* Findings. */

static void add_finding(const struct evd_synthesis_result *result, struct evd_checklist_case observed,
                        struct evd_checks *checks) {
    observed.analysis = result->synthesis->id;
    observed.heading = result->summary->name;
    evd_checklist_add(checks->checklist, observed);
}

static void note_left_out(const struct evd_synthesis_result *result, evd_uuid file, struct evd_text reason,
                          bool lacks_room, struct evd_checks *checks) {
    if (reason.size_bytes == 0) return;
    const char *advice = lacks_room ? "Replace some with smaller files." : "Save the figure again, as PNG.";
    const struct evd_text detail = evd_text_print(checks->scratch, EVD_TEXT_FMT " %s", EVD_TEXT_ARG(reason), advice);
    add_finding(result,
                (struct evd_checklist_case){.kind = EVD_CHECKLIST_FIGURE_LEFT_OUT, .detail = detail, .facts = file},
                checks);
}

static void note_text_to_reread(const struct evd_synthesis_result *result, struct evd_checks *checks) {
    struct evd_checklist_case observed = {.kind = EVD_CHECKLIST_TEXT_TO_REREAD,
                                          .detail = EVD_TEXT("Its results have changed since its text was written.")};
    for (size_t i = 0; i < result->script->values.count; i++)
        evd_checklist_add_fact(&observed.facts, result->script->values.items[i].text);
    for (size_t i = 0; i < result->script->tables.count; i++)
        evd_checklist_add_id(&observed.facts, result->script->tables.items[i].file);
    for (size_t i = 0; i < result->script->figures.count; i++)
        evd_checklist_add_id(&observed.facts, result->script->figures.items[i].file);
    add_finding(result, observed, checks);
}

void evd_script_add_findings(const struct evd_synthesis_result *result, struct evd_checks *checks) {
    const struct evd_script_result *script = result->script;
    if (!script->has_run)
        add_finding(result,
                    (struct evd_checklist_case){.kind = EVD_CHECKLIST_SYNTHESIS_WITHOUT_RESULT,
                                                .cause = "noRun",
                                                .detail = EVD_TEXT("Add a run of its script, or type its result.")},
                    checks);
    for (size_t i = 0; i < script->figures.count; i++) {
        const struct evd_run_figure *figure = &script->figures.items[i];
        note_left_out(result, figure->file, figure->left_out, figure->lacks_room, checks);
    }
    for (size_t i = 0; i < script->tables.count; i++)
        note_left_out(result, script->tables.items[i].file, script->tables.items[i].left_out, true, checks);
    if (script->definition->needs_rereading) note_text_to_reread(result, checks);
    if (script->is_outdated)
        add_finding(result,
                    (struct evd_checklist_case){.kind = EVD_CHECKLIST_OUTDATED_OUTSIDE_RESULT,
                                                .detail = evd_texts_join(script->causes, " ", checks->scratch),
                                                .facts = script->facts,
                                                .old_facts = script->old_facts},
                    checks);
}
