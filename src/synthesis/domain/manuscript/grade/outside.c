#include "synthesis/domain/manuscript/grade/outside.h"

#include "evidenced/base/array.h"
#include "evidenced/domain/overview/checklist.h"
#include "evidenced/records/list.h"
#include "evidenced/synthesis/domain/grade/certainty.h"
#include "evidenced/synthesis/domain/scripts/definition.h"
#include "evidenced/synthesis/migrations/readers/outside_results.h"

static const struct evd_synthesis_result *find(struct evd_synthesis_results all, evd_uuid id) {
    for (size_t i = 0; i < all.count; i++)
        // cppcheck-suppress returnDanglingLifetime ; items points outside the struct
        if (evd_uuid_equal(all.items[i].synthesis->id, id)) return &all.items[i];
    return NULL;
}

/*
 * The digest that a rating of a run's value stores. Its inputs must never change, or stored ratings would no longer
 * match.
 */
static evd_uuid digest_of(const struct evd_rated_value *rated, const struct evd_grade_row *row, struct evd_text term,
                          bool is_outdated, struct evd_arena *arena) {
    const struct evd_text parts[] = {
        evd_text_trim(row->narrative), term, rated->text,
        evd_text_print(arena, "%lld %lld %d", (long long)rated->studies, (long long)rated->participants, is_outdated)};
    return evd_uuid_derive("runValue", parts, EVD_COUNT_OF(parts));
}

/* With no printed numbers to compare, a rating rests on the run's data, tables and figures. */
static void add_files(evd_uuid *digest, const struct evd_script_run *run) {
    for (size_t i = 0; i < run->files.count; i++)
        if (evd_run_path_of(run->files.items[i].path).part != EVD_RUN_SCRIPT)
            evd_checklist_add_id(digest, run->files.items[i].id);
}

/* A row without a term shows the only value of a typed result, or else a run that has no values. */
static struct evd_rated_value value_of_run(const struct evd_script_result *script, const struct evd_grade_row *row,
                                           struct evd_arena *arena) {
    const bool takes_only = row->term.size_bytes == 0 && script->is_typed && script->values.count == 1;
    const struct evd_run_value *value =
        takes_only ? script->values.items : EVD_LIST_FIND(script->values, term, row->term);
    struct evd_rated_value rated = {.text = EVD_TEXT("")};
    if (!script->has_run) return (struct evd_rated_value){.problem = "Its script has no run yet."};
    if (value == NULL && row->term.size_bytes > 0)
        return (struct evd_rated_value){.problem = EVD_META_PRINT(arena, "The run of its script has no value “%s”.",
                                                                  evd_meta_name(row->term, "", arena))};
    if (value == NULL && script->values.count > 0)
        return (struct evd_rated_value){.problem = "Choose which value of its script this row shows."};
    if (value != NULL)
        rated = (struct evd_rated_value){
            .text = value->text, .studies = value->studies, .participants = value->participants};
    rated.digest = digest_of(&rated, row, value == NULL ? EVD_TEXT("") : value->term, script->is_outdated, arena);
    if (value == NULL) add_files(&rated.digest, script->definition->run);
    return rated;
}

static struct evd_rated_value rated_value_of(const struct evd_synthesis_result *found, const struct evd_grade_row *row,
                                             struct evd_arena *arena) {
    if (found == NULL) return (struct evd_rated_value){.problem = "The outside result of this outcome was deleted."};
    if (found->script == NULL) return (struct evd_rated_value){.problem = "Its outside result cannot be computed."};
    return found->outside != NULL ? evd_outside_rated_value(found, row, arena)
                                  : value_of_run(found->script, row, arena);
}

struct evd_grade_result *evd_grade_outside_result(struct evd_synthesis_results all, const struct evd_grade_row *row,
                                                  struct evd_arena *arena) {
    const struct evd_synthesis_result *found = find(all, row->outside);
    const struct evd_rated_value rated = rated_value_of(found, row, arena);
    if (rated.problem != NULL) return NULL;
    const struct evd_text narrative = evd_text_trim(row->narrative);
    const bool is_outdated = found->script->is_outdated;
    const char *caution = is_outdated ? ", computed from data that have since changed" : "";
    if (found->retractions != NULL)
        caution = EVD_META_PRINT(arena, "%s, including %zu with a retracted report", caution,
                                 found->retractions->studies.count);
    struct evd_grade_result result = {
        .id = rated.digest,
        .text = evd_text_print(arena, EVD_TEXT_FMT "%s“" EVD_TEXT_FMT "”%s%s%s", EVD_TEXT_ARG(rated.text),
                               rated.text.size_bytes > 0 ? ", " : "", EVD_TEXT_ARG(narrative),
                               rated.studies > 0 ? ", from " : "",
                               rated.studies > 0 ? evd_count_studies((size_t)rated.studies, arena) : "", caution),
        .is_of_outdated_run = is_outdated && found->outside == NULL};
    for (size_t i = 0; found->retractions != NULL && i < found->retractions->studies.count; i++)
        evd_checklist_add_id(&result.id, found->retractions->studies.items[i].id);
    return evd_arena_copy(arena, &result, sizeof result);
}

void evd_grade_show_outside(struct evd_grade_cells *cells, struct evd_synthesis_results all,
                            const struct evd_grade_row *stored) {
    const struct evd_synthesis_result *found = find(all, stored->outside);
    const struct evd_rated_value rated = rated_value_of(found, stored, cells->arena);
    const char *problem = rated.problem;
    struct evd_grade_row_view *row = cells->row;
    if (problem != NULL) {
        row->problem = evd_text_from(problem);
        evd_grade_line(cells, EVD_GRADE_COLUMN_STATEMENT, problem);
        return;
    }
    row->result = evd_grade_outside_result(all, stored, cells->arena);
    row->study_count = rated.studies;
    row->participants = rated.participants;
    evd_grade_line(cells, EVD_GRADE_COLUMN_STATEMENT, evd_grade_sentence(stored->narrative, cells->arena).bytes);
    evd_grade_line(cells, EVD_GRADE_COLUMN_RELATIVE,
                   rated.text.size_bytes > 0 ? evd_text_copy(cells->arena, rated.text).bytes : "No single estimate");
    evd_grade_footnote(
        cells, EVD_GRADE_COLUMN_RELATIVE,
        EVD_META_PRINT(
            cells->arena, "Another program computed this result%s. Analysis: %s",
            found->script->is_outdated ? " from data that have since changed" : "",
            evd_grade_sentence(evd_text_from(evd_meta_name(found->summary->name, "", cells->arena)), cells->arena)
                .bytes));
    if (found->retractions != NULL)
        evd_grade_footnote(cells, EVD_GRADE_COLUMN_RELATIVE,
                           evd_text_copy(cells->arena, found->retractions->text).bytes);
}
