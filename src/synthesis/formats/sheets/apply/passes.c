/* Gives recipes the columns and rows of their table. */
#include "evidenced/records/list.h"
#include "synthesis/formats/sheets/apply/apply.h"

static bool are_same_parts(const struct evd_recipe_part *a, const struct evd_recipe_part *b) {
    bool is_same = a->kind == b->kind && a->column == b->column && evd_text_equal(a->text, b->text) &&
                   a->map_count == b->map_count && a->marks == b->marks;
    for (size_t i = 0; i < a->map_count && is_same; i++)
        is_same =
            evd_text_equal(a->map[i].value, b->map[i].value) && evd_text_equal(a->map[i].meaning, b->map[i].meaning);
    return is_same;
}

static size_t next_part(struct evd_recipe_source source, size_t at, bool skips_texts) {
    while (at < source.count && skips_texts && source.parts[at].kind == EVD_PART_TEXT)
        at++;
    return at;
}

static bool are_same_sources(struct evd_recipe_source a, struct evd_recipe_source b, bool skips_texts) {
    for (size_t i = 0, at = 0;; i++, at++) {
        i = next_part(a, i, skips_texts);
        at = next_part(b, at, skips_texts);
        if (i == a.count || at == b.count) return i == a.count && at == b.count;
        if (!are_same_parts(&a.parts[i], &b.parts[at])) return false;
    }
}

static bool take_same_rows(const struct evd_recipe *a, const struct evd_recipe *b) {
    bool is_same = a->first_row == b->first_row && a->last_row == b->last_row && a->filter_count == b->filter_count &&
                   a->skipped_count == b->skipped_count && evd_text_equal(a->repeats, b->repeats);
    for (size_t i = 0; i < a->skipped_count && is_same; i++)
        is_same = a->skipped[i] == b->skipped[i];
    for (size_t i = 0; i < a->filter_count && is_same; i++) {
        const struct evd_recipe_filter *own = &a->filters[i], *other = &b->filters[i];
        is_same = own->column == other->column && own->is_negated == other->is_negated &&
                  evd_texts_equal(own->values, other->values);
    }
    return is_same;
}

/* Each recipe reads these for itself. */
static bool is_of_block(int role) {
    return role == EVD_HOLDS_SCORE || role == EVD_HOLDS_SPREAD_KIND ||
           (role >= EVD_HOLDS_MEASURE && role <= EVD_HOLDS_ADJUSTED_FOR);
}

static bool share_pass(const struct evd_sheet_block *a, const struct evd_sheet_block *b) {
    bool is_same = take_same_rows(a->recipe, b->recipe);
    for (int role = 0; role <= EVD_HOLDS_ARM && is_same; role++)
        is_same = is_of_block(role) ||
                  are_same_sources(a->slots[0]->of[role], b->slots[0]->of[role], role == EVD_HOLDS_OUTCOME);
    return is_same;
}

/* The control is the last arm, unless the recipe says which is. */
static struct evd_sheet_group group_of(const struct evd_sheet_reader *reader, const struct evd_recipe *recipe,
                                       size_t at) {
    bool is_stated = false;
    for (size_t i = 0; i < recipe->arm_count; i++)
        is_stated |= recipe->arms[i].of[EVD_HOLDS_IS_CONTROL].count > 0;
    const struct evd_recipe_source *of = recipe->arms[at].of, control = of[EVD_HOLDS_IS_CONTROL];
    const struct evd_text said = control.count > 0 ? control.parts->text : EVD_TEXT("no");
    const bool is_control = is_stated ? equals(said, "yes") : at > 0 && at + 1 == recipe->arm_count;
    struct evd_sheet_group group = {.name = evd_sheet_whole_name(reader, of[EVD_HOLDS_ARM], EVD_TEXT("")),
                                    .side = is_control                ? EVD_SIDE_CONTROL
                                            : equals(said, "unknown") ? EVD_SIDE_NONE
                                                                      : EVD_SIDE_TREATMENT};
    if (group.name.size_bytes > 0) return group;
    if (group.side == EVD_SIDE_NONE)
        group.name = evd_text_print(reader->arena, "Group %zu", at + 1);
    else if (recipe->arm_count > 2 && !is_control)
        group.name = evd_text_print(reader->arena, "Intervention %zu", at + 1);
    else
        group.name = evd_text_from(is_control ? "Control" : "Intervention");
    return group;
}

/* Without its columns. */
static struct evd_sheet_block block_of(const struct evd_sheet_reader *reader, struct evd_recipe *recipe) {
    struct evd_sheet_block block = {.recipe = recipe, .slots = {&recipe->slots}};
    if (evd_recipe_has_arm_rows(recipe)) {
        struct evd_recipe_slots *slots = evd_arena_copy(reader->arena, &recipe->slots, sizeof *slots);
        for (int role = 0; role < EVD_COLUMN_ROLES; role++)
            if (recipe->arms->of[role].count > 0) slots->of[role] = recipe->arms->of[role];
        block.slots[0] = slots;
        return block;
    }
    for (; block.group_count < recipe->arm_count; block.group_count++) {
        block.groups[block.group_count + 1] = group_of(reader, recipe, block.group_count);
        block.slots[block.group_count + 1] = &recipe->arms[block.group_count];
    }
    return block;
}

static enum evd_column_role pair_of(int role) {
    if (role == EVD_HOLDS_LOWER || role == EVD_HOLDS_UPPER) return EVD_HOLDS_INTERVAL;
    if (role == EVD_HOLDS_Q1 || role == EVD_HOLDS_Q3) return EVD_HOLDS_QUARTILES;
    return role == EVD_HOLDS_MINIMUM || role == EVD_HOLDS_MAXIMUM ? EVD_HOLDS_RANGE : (enum evd_column_role)role;
}

/* A column in the slots of a mean and of its SD has both in one cell, which is read once. */
static void join_shared_cells(const struct evd_sheet_column **columns, struct evd_compound *cells) {
    for (int first = EVD_HOLDS_EVENTS; first < EVD_COLUMN_ROLES; first++)
        for (int role = first + 1; role < EVD_COLUMN_ROLES && columns[first] != NULL; role++) {
            if (columns[role] != columns[first]) continue;
            cells[first].named |= EVD_COLUMN_BIT(first) | EVD_COLUMN_BIT(pair_of(role));
            columns[role] = NULL;
            if (pair_of(first) != pair_of(role)) continue;
            columns[pair_of(role)] = columns[first];
            columns[first] = NULL;
        }
}

static void take_columns(struct evd_result_sheet *pass, struct evd_sheet_block *block) {
    const struct evd_recipe *recipe = block->recipe;
    for (size_t group = 0; group <= block->group_count; group++) {
        for (int role = 0; role < EVD_COLUMN_ROLES; role++) {
            const struct evd_recipe_part *part = evd_recipe_part_of(block->slots[group]->of[role], EVD_PART_COLUMN);
            if (part == NULL) continue;
            block->columns[group][role] = &pass->columns[part->column];
            for (size_t i = 0; i < recipe->cell_count; i++)
                if (recipe->cells[i].column == part->column)
                    (void)evd_compound_of(recipe->cells[i].names, &block->cells[group][role]);
            pass->columns[part->column].has_percent_first |= block->cells[group][role].has_percent_first;
        }
        join_shared_cells(block->columns[group], block->cells[group]);
    }
}

unsigned evd_sheet_marks(const struct evd_sheet_block *block, size_t group, enum evd_column_role role) {
    const struct evd_recipe_source source = block->slots[group]->of[role];
    return source.count > 0 ? source.parts->marks : 0;
}

static bool has_value(const struct evd_sheet_column *const *columns) {
    for (int role = EVD_HOLDS_EVENTS; role <= EVD_HOLDS_TRUE_POSITIVES; role++)
        if (columns[role] != NULL) return true;
    return false;
}

static bool has_numbers(const struct evd_sheet_block *block) {
    for (size_t group = 0; group <= block->group_count; group++)
        if (has_value(block->columns[group])) return true;
    return false;
}

static void find_sizes_of_estimates(struct evd_result_sheet *pass) {
    const struct evd_sheet_block *end = pass->blocks + pass->block_count;
    size_t arms = 0;
    for (const struct evd_sheet_block *block = pass->blocks; block < end; block++)
        for (size_t group = 1; group <= block->group_count; group++)
            arms += has_value(block->columns[group]);
    for (const struct evd_sheet_block *block = pass->blocks; block < end && arms < 2; block++)
        for (size_t group = 1; group <= block->group_count && block->columns[0][EVD_HOLDS_ESTIMATE] != NULL; group++) {
            const struct evd_sheet_column *size = block->columns[group][EVD_HOLDS_PARTICIPANTS];
            if (size != NULL) pass->columns[size->index].is_beside_estimate = true;
        }
}

/* `slotted` has the roles in all of the table's recipes. What only another pass takes is not read in this one. */
static void take_roles(const struct evd_sheet_reader *reader, struct evd_result_sheet *pass,
                       const enum evd_column_role *slotted) {
    enum evd_column_role *own = EVD_NEW_ARRAY(reader->arena, enum evd_column_role, pass->column_count);
    for (size_t at = pass->block_count; at-- > 0;)
        evd_recipe_mark_columns(pass->blocks[at].recipe, own);
    EACH_COLUMN(column, pass) {
        if (slotted[column->index] == 0) continue;
        column->role = own[column->index] != 0 ? own[column->index] : EVD_HOLDS_IGNORE;
        column->is_chosen |= column->role == EVD_HOLDS_IGNORE;
    }
    for (int role = 0; role < EVD_COLUMN_ROLES; role++) {
        pass->by_role[role] = NULL;
        for (size_t at = pass->block_count; at-- > 0;)
            if (pass->blocks[at].columns[0][role] != NULL) pass->by_role[role] = pass->blocks[at].columns[0][role];
    }
}

/* A lone text may be the title of the rows below it, so `where` does not judge it. */
static void filter_rows(struct evd_result_sheet *pass) {
    const struct evd_recipe *recipe = pass->recipe;
    const bool uses_title = evd_recipe_uses_title(recipe);
    size_t skipped = 0;
    for (size_t at = pass->first_data_row; at < pass->row_count; at++) {
        struct evd_sheet_row *row = &pass->rows[at];
        const bool is_title = row->filled == 1 && (uses_title || row->number < pass->rows[at - 1].number);
        while (skipped < recipe->skipped_count && recipe->skipped[skipped] < row->number)
            skipped++;
        row->is_filtered = (row->number < recipe->first_row && !is_title) ||
                           (recipe->last_row != 0 && row->number > recipe->last_row) ||
                           (skipped < recipe->skipped_count && recipe->skipped[skipped] == row->number);
        for (size_t i = 0; i < recipe->filter_count && row->filled > 1 && !row->is_filtered; i++) {
            const struct evd_recipe_filter *filter = &recipe->filters[i];
            row->is_filtered = !evd_recipe_filter_holds(filter, evd_sheet_text(row, &pass->columns[filter->column]));
        }
    }
}

static void add_pass(struct evd_sheet_reader *reader, const struct evd_result_sheet *table,
                     struct evd_sheet_block *blocks, size_t count, const enum evd_column_role *slotted,
                     struct evd_sheet_passes *passes) {
    struct evd_result_sheet *pass = EVD_SHEET_APPEND(reader, passes->items, passes->count);
    *pass = *table;
    pass->rows = evd_arena_copy(reader->arena, table->rows, table->row_count * sizeof *table->rows);
    pass->columns = evd_arena_copy(reader->arena, table->columns, table->column_count * sizeof *table->columns);
    pass->recipe = blocks->recipe;
    pass->naming = blocks->slots[0];
    pass->blocks = blocks;
    pass->block_count = count;
    for (size_t at = 0; at < count; at++)
        take_columns(pass, &blocks[at]);
    take_roles(reader, pass, slotted);
    const struct evd_recipe_source designs = pass->naming->of[EVD_HOLDS_DESIGN];
    for (size_t i = 0; i < designs.count; i++)
        if ((designs.parts[i].marks & EVD_PART_LENIENT) != 0)
            pass->columns[designs.parts[i].column].describes_design = true;
    find_sizes_of_estimates(pass);
    if (!has_numbers(blocks)) pass->block_count = 0;
    filter_rows(pass);
    evd_sheet_find_mark(reader, pass);
    evd_sheet_remove_fillers(reader, pass);
}

static size_t cells_a_row(const struct evd_recipe *recipe) {
    size_t count = recipe->filter_count;
    for (size_t at = 0; at <= recipe->arm_count; at++)
        for (int role = 0; role < EVD_COLUMN_ROLES; role++)
            count += evd_recipe_slots_at(recipe, at)->of[role].count;
    return count;
}

void evd_sheet_add_passes(struct evd_sheet_reader *reader, const struct evd_result_sheet *table,
                          struct evd_recipes recipes, struct evd_sheet_passes *passes) {
    struct evd_sheet_block *blocks = EVD_NEW_ARRAY(reader->arena, struct evd_sheet_block, recipes.count);
    enum evd_column_role *slotted = EVD_NEW_ARRAY(reader->arena, enum evd_column_role, table->column_count);
    for (size_t i = 0; i < recipes.count; i++) {
        blocks[i] = block_of(reader, recipes.items[i]);
        evd_recipe_mark_columns(recipes.items[i], slotted);
        reader->recipe_cells += table->row_count * cells_a_row(recipes.items[i]);
    }
    if (!evd_sheet_has_room(reader, reader->recipe_cells - 1, EVD_IMPORTED_CELL_READS,
                            "cells, counted once for each slot and filter that reads them"))
        return;
    for (size_t first = 0, end, count = 0; first < recipes.count; first = end) {
        if (!evd_sheet_has_room(reader, count++, EVD_IMPORTED_ROW_SELECTIONS,
                                "recipes that take or name a table’s rows in their own way"))
            return;
        for (end = first + 1; end < recipes.count && share_pass(&blocks[first], &blocks[end]);)
            end++;
        add_pass(reader, table, blocks + first, end - first, slotted, passes);
    }
}
