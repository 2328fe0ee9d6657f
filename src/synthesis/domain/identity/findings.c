#include "evidenced/synthesis/domain/identity/findings.h"

#include "evidenced/synthesis/domain/wording/names.h"
#include "synthesis/domain/identity/definition.h"

/* The row's title without its subgroup, which may end it, as in "Adverse events: Nausea". */
static struct evd_text title_start(const struct evd_grade_row *row, struct evd_arena *arena) {
    const struct evd_text title = row->outcome;
    const size_t ending_bytes = strlen(": ") + row->subgroup.size_bytes;
    if (row->subgroup.size_bytes == 0 || title.size_bytes <= ending_bytes ||
        !evd_title_ends_with_part(title, row->subgroup, arena))
        return title;
    return (struct evd_text){title.bytes, title.size_bytes - ending_bytes};
}

static void retitle(struct evd_grade_row *row, struct evd_text start, struct evd_text subgroup,
                    struct evd_arena *arena) {
    if (title_start(row, arena).size_bytes < row->outcome.size_bytes)
        start = evd_names_join(start, ": ", subgroup, arena);
    row->outcome = evd_text_cut(start, EVD_LIMIT_NAME_BYTES);
    row->subgroup = subgroup;
}

const struct evd_grade_row *evd_row_with_subgroup(const struct evd_grade_row *row, struct evd_text subgroup,
                                                  struct evd_arena *arena) {
    struct evd_grade_row *copy = evd_arena_copy(arena, row, sizeof *row);
    retitle(copy, title_start(row, arena), subgroup, arena);
    return copy;
}

static void label_row(struct evd_grade_row *row, const struct evd_analysis_definition *analysis,
                      struct evd_words *words) {
    const evd_uuid scope = evd_subgroups_scope(analysis, words->glossary);
    const bool is_text = row->subgroup.size_bytes == 0 || evd_uuid_is_nil(scope);
    const struct evd_text subgroup =
                              is_text ? row->subgroup : evd_words_relabel(words, analysis->form, scope, row->subgroup),
                          start = title_start(row, words->arena);
    retitle(row, evd_words_relabel_title(words, analysis, start, EVD_COMPOSED_TITLE).text, subgroup, words->arena);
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
