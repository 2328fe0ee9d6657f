#include "evidenced/synthesis/domain/scripts/outdated.h"

#include "evidenced/base/buffer.h"
#include "evidenced/domain/overview/checklist.h"
#include "evidenced/records/list.h"

#include <assert.h>

struct row {
    size_t at;
    evd_uuid digest;
    bool has_twin; /* the other table has the same row */
};

struct study {
    struct evd_run_study summary;
    struct row *rows;
    size_t row_count;
};

/* A table as it looks in the columns that count. */
struct side {
    const struct evd_cell_table *table;
    struct evd_texts columns;
    size_t *positions; /* of those in the table */
    struct study **studies;
    size_t study_count;
    struct evd_uuid_map by_id;
};

static struct evd_text cell_of(const struct side *side, const struct row *row, size_t column) {
    return evd_cell_table_at(side->table, row->at, side->positions[column]);
}

static evd_uuid digest_of(const struct side *side, const struct row *row, struct evd_buffer *storage) {
    storage->size_bytes = 0;
    for (size_t i = 0; i < side->columns.count; i++) {
        const struct evd_text cell = cell_of(side, row, i);
        evd_buffer_print(storage, "%zu ", cell.size_bytes);
        evd_buffer_add_text(storage, cell);
    }
    return evd_uuid_derive("inputRow", (struct evd_text[]){evd_buffer_text(storage)}, 1);
}

static struct study *study_of(struct side *side, struct evd_text id_text, struct evd_text label) {
    evd_uuid id = evd_uuid_nil();
    const bool is_id = evd_uuid_parse(id_text, &id);
    assert(is_id); /* a copy is checked whenever it is read */
    struct study *study = EVD_UUID_MAP_ENSURE(&side->by_id, id, struct study);
    if (study->row_count > 0) return study;
    study->summary = (struct evd_run_study){.id = id, .label = evd_text_cut(label, EVD_LIMIT_RESULT_NAME_BYTES)};
    *EVD_ARRAY_APPEND(side->by_id.arena, side->studies, side->study_count) = study;
    return study;
}

static struct side side_of(const struct evd_cell_table *table, struct evd_texts columns, struct evd_arena *arena) {
    const size_t id = evd_cell_table_column(table, EVD_TEXT("study_id")),
                 label = evd_cell_table_column(table, EVD_TEXT("study"));
    assert(id != EVD_NO_COLUMN && label != EVD_NO_COLUMN);
    struct side side = {.table = table,
                        .columns = columns,
                        .positions = EVD_NEW_ARRAY(arena, size_t, columns.count),
                        .by_id = evd_uuid_map_of(arena, table->row_count + 1)};
    struct evd_buffer storage = evd_buffer_of(arena, EVD_KIB);
    for (size_t i = 0; i < columns.count; i++)
        side.positions[i] = columns.items == table->columns.items ? i : evd_cell_table_column(table, columns.items[i]);
    for (size_t at = 0; at < table->row_count; at++) {
        struct study *study = study_of(&side, evd_cell_table_at(table, at, id), evd_cell_table_at(table, at, label));
        struct row *row = EVD_ARRAY_APPEND(arena, study->rows, study->row_count);
        row->at = at;
        row->digest = digest_of(&side, row, &storage);
        evd_checklist_add_id(&study->summary.data, row->digest);
    }
    return side;
}

struct evd_run_studies evd_input_studies(const struct evd_cell_table *table, struct evd_arena *arena) {
    const struct side side = side_of(table, table->columns, arena);
    struct evd_run_studies studies = {EVD_NEW_ARRAY(arena, struct evd_run_study, side.study_count), side.study_count};
    for (size_t i = 0; i < side.study_count; i++)
        studies.items[i] = side.studies[i]->summary;
    return studies;
}

/* Each row of `other` is the twin of at most one row. */
static void mark_twins(const struct study *study, const struct study *other, struct evd_arena *arena) {
    struct evd_uuid_map unpaired = evd_uuid_map_of(arena, other->row_count);
    for (size_t i = 0; i < other->row_count; i++)
        ++*EVD_UUID_MAP_ENSURE(&unpaired, other->rows[i].digest, size_t);
    for (size_t i = 0; i < study->row_count; i++) {
        size_t *count = evd_uuid_map_get(&unpaired, study->rows[i].digest);
        study->rows[i].has_twin = count != NULL && *count > 0;
        if (study->rows[i].has_twin) --*count;
    }
}

/* NULL after the last. */
static const struct row *next_without_twin(const struct study *study, size_t *at) {
    while (*at < study->row_count && study->rows[*at].has_twin)
        ++*at;
    return *at < study->row_count ? &study->rows[(*at)++] : NULL;
}

/* A study's label or description is in each of its rows, and is listed once. */
static void add_cell(struct evd_input_change *change, struct evd_cell_change cell, struct evd_arena *arena) {
    if (evd_text_equal(cell.before, cell.after) || change->cells.count == EVD_MOST_CHANGED_CELLS) return;
    cell = (struct evd_cell_change){.column = evd_text_cut(cell.column, EVD_LIMIT_NAME_BYTES),
                                    .before = evd_text_cut(cell.before, EVD_LIMIT_NAME_BYTES),
                                    .after = evd_text_cut(cell.after, EVD_LIMIT_NAME_BYTES)};
    for (size_t i = 0; i < change->cells.count; i++) {
        const struct evd_cell_change *listed = &change->cells.items[i];
        if (evd_text_equal(listed->column, cell.column) && evd_text_equal(listed->before, cell.before) &&
            evd_text_equal(listed->after, cell.after))
            return;
    }
    *EVD_LIST_APPEND(arena, change->cells) = cell;
}

/* The rows without a twin are paired in their order. */
static void add_cells(struct evd_input_change *change, const struct side *copy, const struct side *today,
                      struct evd_arena *arena) {
    const struct study *before = evd_uuid_map_get(&copy->by_id, change->study),
                       *after = evd_uuid_map_get(&today->by_id, change->study);
    mark_twins(before, after, arena);
    mark_twins(after, before, arena);
    for (size_t old_at = 0, new_at = 0; old_at < before->row_count || new_at < after->row_count;) {
        const struct row *old_row = next_without_twin(before, &old_at), *new_row = next_without_twin(after, &new_at);
        change->rows_added += old_row == NULL && new_row != NULL;
        change->rows_removed += old_row != NULL && new_row == NULL;
        for (size_t i = 0; old_row != NULL && new_row != NULL && i < copy->columns.count; i++)
            add_cell(change,
                     (struct evd_cell_change){.column = copy->columns.items[i],
                                              .before = cell_of(copy, old_row, i),
                                              .after = cell_of(today, new_row, i)},
                     arena);
    }
}

static struct evd_input_change *add_change(struct evd_input_changes *changes, const struct evd_run_study *study,
                                           int status, struct evd_arena *arena) {
    struct evd_input_change *change = EVD_LIST_APPEND(arena, *changes);
    *change = (struct evd_input_change){.study = study->id, .label = study->label, .status = evd_name_of(status)};
    evd_checklist_add_id(&changes->digest, status == EVD_ANALYSIS_DELETED ? study->id : study->data);
    return change;
}

struct evd_texts evd_copy_columns(const struct evd_cell_table *copy, const struct evd_cell_table *today,
                                  struct evd_arena *arena) {
    const size_t mark = evd_cell_table_column(copy, EVD_TEXT(EVD_ALL_COLUMNS));
    struct evd_texts columns = {0};
    if (mark == EVD_NO_COLUMN) return copy->columns;
    for (size_t i = 0; i < copy->columns.count; i++)
        if (i != mark) *EVD_LIST_APPEND(arena, columns) = copy->columns.items[i];
    for (size_t i = 0; today != NULL && i < today->columns.count; i++)
        if (evd_cell_table_column(copy, today->columns.items[i]) == EVD_NO_COLUMN)
            *EVD_LIST_APPEND(arena, columns) = today->columns.items[i];
    return columns;
}

struct evd_input_changes evd_copy_compare(const struct evd_cell_table *copy, const struct evd_cell_table *today,
                                          struct evd_arena *arena) {
    const struct evd_texts columns = evd_copy_columns(copy, today, arena);
    const struct side before = side_of(copy, columns, arena), after = side_of(today, columns, arena);
    struct evd_input_changes changes = {0};
    for (size_t i = 0; i < after.study_count; i++) {
        const struct evd_run_study *study = &after.studies[i]->summary;
        const struct study *read = evd_uuid_map_get(&before.by_id, study->id);
        if (read == NULL)
            (void)add_change(&changes, study, EVD_ANALYSIS_ADDED, arena);
        else if (!evd_uuid_equal(read->summary.data, study->data))
            add_cells(add_change(&changes, study, EVD_ANALYSIS_CHANGED, arena), &before, &after, arena);
    }
    for (size_t i = 0; i < before.study_count; i++)
        if (evd_uuid_map_get(&after.by_id, before.studies[i]->summary.id) == NULL)
            (void)add_change(&changes, &before.studies[i]->summary, EVD_ANALYSIS_DELETED, arena);
    return changes;
}
