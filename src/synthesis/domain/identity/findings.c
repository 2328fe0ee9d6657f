#include "evidenced/synthesis/domain/identity/findings.h"
#include "evidenced/synthesis/domain/identity/composed.h"

#include "synthesis/domain/identity/definition.h"

/* Also where it ends the row's title, as in "Adverse events: Nausea". Returns the title without that ending. */
static struct evd_text label_subgroup(struct evd_grade_row *row, const struct evd_analysis_definition *analysis,
                                      struct evd_words *words) {
    const evd_uuid scope = evd_subgroups_scope(analysis, words->glossary);
    const struct evd_text old = row->subgroup, title = row->outcome;
    if (old.size_bytes == 0) return title;
    if (!evd_uuid_is_nil(scope)) row->subgroup = evd_words_relabel(words, analysis->form, scope, old);
    const struct evd_text ending = evd_text_print(words->arena, ": " EVD_TEXT_FMT, EVD_TEXT_ARG(old));
    if (title.size_bytes <= ending.size_bytes) return title;
    const struct evd_text start = {title.bytes, title.size_bytes - ending.size_bytes};
    return evd_text_equal((struct evd_text){start.bytes + start.size_bytes, ending.size_bytes}, ending) ? start : title;
}

static bool is_analysed(const struct evd_analysis_definition *analysis, const struct evd_glossary_entry *outcome) {
    for (size_t i = 0; i < analysis->ids.count; i++)
        if (evd_uuid_equal(analysis->ids.items[i].id, outcome->id)) return true;
    return false;
}

/* The title follows only one of the analysis's own outcomes. */
static void label_row(struct evd_grade_row *row, const struct evd_analysis_definition *analysis,
                      struct evd_words *words) {
    const struct evd_text start = label_subgroup(row, analysis, words);
    const size_t ids_bytes = words->out.size_bytes;
    const struct evd_glossary_entry *outcome = NULL;
    struct evd_text title =
        evd_words_relabel_title(words, analysis->form, start, evd_title_rest_is_time, analysis, &outcome);
    if (outcome != NULL && !is_analysed(analysis, outcome)) {
        title = start;
        words->out.size_bytes = ids_bytes;
    }
    if (start.size_bytes < row->outcome.size_bytes) title = evd_names_join(title, ": ", row->subgroup, words->arena);
    row->outcome = evd_text_cut(title, EVD_LIMIT_NAME_BYTES);
    /* A title in a person's own words refers to the analysis. Without any id, the row would be read as an old one. */
    const struct evd_named_id own = {.name = row->outcome, .id = row->analysis};
    if (words->out.size_bytes == 0 && own.name.size_bytes > 0) evd_buffer_add(&words->out, &own, sizeof own);
    EVD_WORDS_FINISH(words, row);
}

static struct evd_grade_definition *labelled(const struct evd_grade_definition *from,
                                             const struct evd_analysis_plan *plan, const struct evd_glossary *glossary,
                                             int64_t at_ms, struct evd_arena *arena) {
    struct evd_grade_definition *to = evd_arena_copy(arena, from, sizeof *from);
    EVD_COPY_LIST(arena, to->rows);
    for (struct evd_grade_row *row = to->rows.items; row < to->rows.items + to->rows.count; row++) {
        const struct evd_analysis *analysis = evd_analysis_find(plan, row->analysis);
        if (analysis == NULL) continue;
        struct evd_uuid_map kept;
        evd_uuid_map_init(&kept, arena, analysis->definition->ids.count + 1);
        evd_typed_names_add(&kept, EVD_NAMED_IDS(analysis->definition));
        struct evd_words words = evd_words_of(glossary, EVD_NAMED_IDS(row), at_ms, &kept, arena);
        label_row(row, analysis->definition, &words);
    }
    return to;
}

const struct evd_grade_table *evd_grade_table_labelled(const struct evd_grade_table *stored,
                                                       const struct evd_analysis_plan *plan,
                                                       const struct evd_glossary *glossary, struct evd_arena *arena) {
    if (glossary == NULL) return stored;
    struct evd_grade_table *table = evd_arena_copy(arena, stored, sizeof *stored);
    table->definition = labelled(stored->definition, plan, glossary, stored->at, arena);
    return table;
}

struct evd_grade_table *evd_grade_tables_shown(const struct evd_grade_set *set, const struct evd_analysis_plan *plan,
                                               const struct evd_glossary *glossary, bool with_ids,
                                               struct evd_arena *arena) {
    struct evd_grade_table *tables = EVD_NEW_ARRAY(arena, struct evd_grade_table, set->tables.count);
    for (size_t i = 0; i < set->tables.count; i++) {
        tables[i] = *evd_grade_table_labelled(&set->tables.items[i], plan, glossary, arena);
        if (!with_ids) tables[i].definition = evd_grade_definition_without_ids(tables[i].definition, arena);
    }
    return tables;
}

struct evd_grade_definition *evd_grade_definition_identify(const struct evd_grade_definition *request,
                                                           struct evd_request_naming naming) {
    return labelled(request, naming.plan, naming.glossary, EVD_REQUESTED, naming.arena);
}

struct evd_grade_definition *evd_grade_definition_without_ids(const struct evd_grade_definition *definition,
                                                              struct evd_arena *arena) {
    struct evd_grade_definition *copy = evd_arena_copy(arena, definition, sizeof *definition);
    EVD_COPY_LIST(arena, copy->rows);
    for (size_t i = 0; i < copy->rows.count; i++)
        memset(&copy->rows.items[i].ids, 0, sizeof copy->rows.items[i].ids);
    return copy;
}
