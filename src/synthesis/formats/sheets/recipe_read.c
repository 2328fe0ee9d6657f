/* Recipes from JSON. Their sources are unions, which the codec of records does not have. */
#include "synthesis/formats/sheets/recipe.h"

#include "evidenced/base/arena.h"
#include "formats/input/normal_text.h"
#include "formats/scan.h"

#include <jansson.h>
#include <stdlib.h>

enum { LETTERS = 26, MOST_LETTERS = 3, MOST_FILTERS = 50, MOST_SKIPPED = 10000, MOST_CELLS = 100, MOST_NAMES = 18 };
enum { SHOWN_BYTES = 40, TEXT_BYTES = 1000 };

struct reading {
    const struct evd_review_file *file;
    struct evd_arena *arena;
    struct evd_text path, fault;
};

/* A value, and where it is: "recipes[0].slots.study". */
struct member {
    json_t *json;
    struct evd_text path;
};

static bool fail(struct reading *reading, struct member member, const char *fault) {
    reading->path = member.path;
    reading->fault = evd_text_print(reading->arena, "%s.", fault);
    return false;
}

/* `json` is NULL if it is absent or null. */
static struct member member_of(const struct reading *reading, struct member object, const char *name) {
    json_t *json = json_object_get(object.json, name);
    const struct evd_text shown = evd_text_cut(evd_text_from(name), SHOWN_BYTES);
    if (json == NULL) return (struct member){.path = object.path};
    return (struct member){
        json_is_null(json) ? NULL : json,
        evd_text_print(reading->arena, EVD_TEXT_FMT "." EVD_TEXT_FMT, EVD_TEXT_ARG(object.path), EVD_TEXT_ARG(shown))};
}

static struct member item_of(const struct reading *reading, struct member list, size_t at) {
    return (struct member){json_array_get(list.json, at),
                           evd_text_print(reading->arena, EVD_TEXT_FMT "[%zu]", EVD_TEXT_ARG(list.path), at)};
}

#define EACH_MEMBER(at, object)                                                                                        \
    for (void *at = json_object_iter((object).json); (at) != NULL; (at) = json_object_iter_next((object).json, (at)))

/* `known` is NULL where the keys are data. */
static bool is_object(struct reading *reading, struct member member, const char *known, size_t most) {
    if (!json_is_object(member.json)) return fail(reading, member, "it must be an object");
    if (json_object_size(member.json) > most && known == NULL)
        return fail(reading, member, evd_text_print(reading->arena, "it can have %zu members", most).bytes);
    EACH_MEMBER(entry, member) {
        const char *key = json_object_iter_key(entry);
        const char *found = known == NULL ? key : strstr(known, evd_text_print(reading->arena, " %s ", key).bytes);
        if (found == NULL || (known != NULL && strchr(key, ' ') != NULL))
            return fail(reading, member_of(reading, member, key), "there is no such member");
    }
    return true;
}

/* An absent one is empty. */
static bool is_list(struct reading *reading, struct member member, size_t most) {
    return member.json == NULL || (json_is_array(member.json) && json_array_size(member.json) <= most) ||
           fail(reading, member, evd_text_print(reading->arena, "it must be a list of at most %zu", most).bytes);
}

/* Normalises a recipe's text as a cell's text is normalised, so that the two can be compared. */
static struct evd_text cell_text(const struct reading *reading, const char *bytes) {
    struct evd_buffer normal = {.arena = reading->arena};
    return evd_text_copy(reading->arena, strip(evd_text_normalise(evd_text_from(bytes), &normal)));
}

/* A number or a boolean stands for the cell that shows it. */
static bool read_text(struct reading *reading, struct member member, struct evd_text *ret_text) {
    if (json_is_number(member.json))
        *ret_text = evd_text_print(reading->arena, "%.15g", json_number_value(member.json));
    else if (json_is_boolean(member.json))
        *ret_text = evd_text_from(json_is_true(member.json) ? "true" : "false");
    else if (json_is_string(member.json) && json_string_length(member.json) <= TEXT_BYTES)
        *ret_text = cell_text(reading, json_string_value(member.json));
    else
        return fail(reading, member, "it must be a text of at most 1000 bytes");
    return true;
}

static bool read_texts(struct reading *reading, struct member member, size_t most, struct evd_texts *ret_texts) {
    if (!is_list(reading, member, most)) return false;
    ret_texts->count = json_array_size(member.json);
    ret_texts->items = EVD_NEW_ARRAY(reading->arena, struct evd_text, ret_texts->count);
    for (size_t i = 0; i < ret_texts->count; i++)
        if (!read_text(reading, (struct member){json_array_get(member.json, i), member.path}, &ret_texts->items[i]))
            return false;
    return true;
}

static bool read_letter(struct reading *reading, struct member member, const char *letters, size_t *ret_column) {
    const struct evd_text text = evd_text_from(letters == NULL ? "" : letters);
    size_t number = 0, at = 0;
    for (; at < MOST_LETTERS && is_upper(char_at(text, at)); at++)
        number = number * LETTERS + (size_t)(text.bytes[at] - 'A' + 1);
    if (number == 0 || at < text.size_bytes) return fail(reading, member, "a column is given by its letter, such as C");
    *ret_column = number - 1;
    return true;
}

static bool read_map(struct reading *reading, struct member map, struct evd_recipe_part *part) {
    if (!is_object(reading, map, NULL, EVD_RECIPE_VALUES)) return false;
    part->map = EVD_NEW_ARRAY(reading->arena, struct evd_recipe_pair, json_object_size(map.json));
    EACH_MEMBER(entry, map) {
        const char *key = json_object_iter_key(entry);
        struct evd_recipe_pair *pair = &part->map[part->map_count++];
        pair->value = cell_text(reading, key);
        if (!read_text(reading, member_of(reading, map, key), &pair->meaning)) return false;
    }
    if (part->map_count > 0) qsort(part->map, part->map_count, sizeof *part->map, evd_recipe_compare_values);
    return true;
}

static bool read_part(struct reading *reading, struct member member, struct evd_recipe_part *part) {
    const char *letters = json_string_value(member.json);
    if (letters != NULL && strcmp(letters, "title") == 0) {
        part->kind = EVD_PART_TITLE;
        return true;
    }
    if (!json_is_object(member.json)) return read_letter(reading, member, letters, &part->column);
    const struct member text = member_of(reading, member, "text"), column = member_of(reading, member, "column"),
                        map = member_of(reading, member, "map");
    const char *known = text.json != NULL ? " text fallback maybeOfMeans "
                                          : " column map fallback lenient maybeSquared maybeLog ofLog ";
    if (!is_object(reading, member, known, 0)) return false;
    for (size_t i = 0; i < EVD_PART_MARKS; i++) {
        const struct member mark = member_of(reading, member, evd_part_mark_names[i]);
        if (mark.json != NULL && !json_is_boolean(mark.json)) return fail(reading, mark, "it must be true or false");
        part->marks |= (unsigned)json_is_true(mark.json) << i;
    }
    if (text.json != NULL) {
        part->kind = EVD_PART_TEXT;
        return read_text(reading, text, &part->text);
    }
    return read_letter(reading, column, json_string_value(column.json), &part->column) &&
           (map.json == NULL || read_map(reading, map, part));
}

static bool read_source(struct reading *reading, struct member member, struct evd_recipe_source *source) {
    const bool is_one = !json_is_array(member.json);
    if (!is_one && !is_list(reading, member, EVD_RECIPE_PARTS)) return false;
    source->count = is_one ? member.json != NULL : json_array_size(member.json);
    source->parts = EVD_NEW_ARRAY(reading->arena, struct evd_recipe_part, source->count);
    for (size_t i = 0; i < source->count; i++)
        if (!read_part(reading, is_one ? member : item_of(reading, member, i), &source->parts[i])) return false;
    return true;
}

static bool read_slots(struct reading *reading, struct member object, bool is_of_arm, struct evd_recipe_slots *slots) {
    if (!is_object(reading, object, NULL, EVD_COLUMN_ROLES)) return false;
    EACH_MEMBER(entry, object) {
        const char *key = json_object_iter_key(entry);
        const struct member member = member_of(reading, object, key);
        const int found = evd_role_named(evd_text_from(key));
        const enum evd_column_role role = found < EVD_COLUMN_ROLES ? (enum evd_column_role)found : EVD_HOLDS_IGNORE;
        if (!evd_role_is_slot(role)) return fail(reading, member, "there is no such slot");
        if (!read_source(reading, member, &slots->of[role])) return false;
        const char *fault = evd_recipe_source_fault(role, slots->of[role], is_of_arm, reading->file);
        if (fault != NULL) return fail(reading, member, fault);
    }
    return true;
}

static bool read_arms(struct reading *reading, struct member list, struct evd_recipe *recipe) {
    if (!is_list(reading, list, EVD_SHEET_GROUPS)) return false;
    recipe->arm_count = json_array_size(list.json);
    recipe->arms = EVD_NEW_ARRAY(reading->arena, struct evd_recipe_slots, recipe->arm_count);
    for (size_t i = 0; i < recipe->arm_count; i++)
        if (!read_slots(reading, item_of(reading, list, i), true, &recipe->arms[i])) return false;
    return true;
}

static bool read_filters(struct reading *reading, struct member list, struct evd_recipe *recipe) {
    if (!is_list(reading, list, MOST_FILTERS)) return false;
    recipe->filter_count = json_array_size(list.json);
    recipe->filters = EVD_NEW_ARRAY(reading->arena, struct evd_recipe_filter, recipe->filter_count);
    for (size_t i = 0; i < recipe->filter_count; i++) {
        struct evd_recipe_filter *filter = &recipe->filters[i];
        const struct member item = item_of(reading, list, i);
        if (!is_object(reading, item, " column is not ", 0)) return false;
        const struct member column = member_of(reading, item, "column"), is = member_of(reading, item, "is"),
                            is_not = member_of(reading, item, "not");
        if ((is.json == NULL) == (is_not.json == NULL)) return fail(reading, item, "it needs either `is` or `not`");
        filter->is_negated = is.json == NULL;
        if (!read_letter(reading, column, json_string_value(column.json), &filter->column) ||
            !read_texts(reading, filter->is_negated ? is_not : is, EVD_RECIPE_VALUES, &filter->values))
            return false;
        if (filter->values.count > 0)
            qsort(filter->values.items, filter->values.count, sizeof *filter->values.items, evd_recipe_compare_values);
    }
    return true;
}

static bool read_row_numbers(struct reading *reading, struct member list, size_t most, int64_t **ret_numbers) {
    if (!is_list(reading, list, most)) return false;
    *ret_numbers = EVD_NEW_ARRAY(reading->arena, int64_t, json_array_size(list.json));
    for (size_t i = 0; i < json_array_size(list.json); i++) {
        const json_t *item = json_array_get(list.json, i);
        const double number = json_is_integer(item) ? json_number_value(item) : 0;
        if (number < 1) return fail(reading, item_of(reading, list, i), "rows are numbered from 1");
        (*ret_numbers)[i] = number < INT32_MAX ? (int64_t)number : INT32_MAX; /* beyond any sheet */
    }
    return true;
}

static int compare_numbers(const void *left, const void *right) {
    const int64_t a = *(const int64_t *)left, b = *(const int64_t *)right;
    return (a > b) - (a < b);
}

static bool read_rows(struct reading *reading, struct member object, struct evd_recipe *recipe) {
    const struct member rows = member_of(reading, object, "rows"), skip = member_of(reading, object, "skip");
    int64_t *range;
    if (!read_row_numbers(reading, rows, 2, &range) || !read_row_numbers(reading, skip, MOST_SKIPPED, &recipe->skipped))
        return false;
    recipe->first_row = json_array_size(rows.json) > 0 ? range[0] : EVD_RECIPE_FIRST_ROW;
    recipe->last_row = json_array_size(rows.json) > 1 ? range[1] : 0;
    recipe->skipped_count = json_array_size(skip.json);
    if (recipe->skipped_count > 0) qsort(recipe->skipped, recipe->skipped_count, sizeof(int64_t), compare_numbers);
    return recipe->last_row == 0 || recipe->last_row >= recipe->first_row ||
           fail(reading, rows, "the last row is above the first");
}

static bool read_cells(struct reading *reading, struct member object, struct evd_recipe *recipe) {
    if (!is_object(reading, object, NULL, MOST_CELLS)) return false;
    recipe->cells = EVD_NEW_ARRAY(reading->arena, struct evd_recipe_cell, json_object_size(object.json));
    EACH_MEMBER(entry, object) {
        const char *key = json_object_iter_key(entry);
        struct evd_recipe_cell *cell = &recipe->cells[recipe->cell_count++];
        const struct member member = member_of(reading, object, key);
        struct evd_compound compound;
        if (!read_letter(reading, member, key, &cell->column) || !read_texts(reading, member, MOST_NAMES, &cell->names))
            return false;
        if (!evd_compound_of(cell->names, &compound))
            return fail(reading, member,
                        "a cell holds a value and then its spread or limits, or events with their participants or "
                        "their percentage. Put other numbers in columns of their own");
    }
    return true;
}

static bool read_made_for(struct reading *reading, struct member object, struct evd_recipe *recipe) {
    struct evd_recipe_part pairs = {0};
    if (object.json != NULL && !read_map(reading, object, &pairs)) return false;
    recipe->made_for = pairs.map;
    recipe->made_for_count = pairs.map_count;
    return true;
}

static bool read_word(struct reading *reading, struct member member, const char *words, struct evd_text *ret_word) {
    if (member.json == NULL) return true;
    if (!read_text(reading, member, ret_word)) return false;
    return is_listed(*ret_word, words) ||
           fail(reading, member, evd_text_print(reading->arena, "it must be one of %s", words).bytes);
}

static bool read_recipe(struct reading *reading, struct member object, struct evd_recipe *recipe) {
    if (!is_object(reading, object, " sheet rows slots arms where skip cells pool repeats madeFor ", 0)) return false;
    const struct member sheet = member_of(reading, object, "sheet"), slots = member_of(reading, object, "slots"),
                        arms = member_of(reading, object, "arms"), cells = member_of(reading, object, "cells");
    if (sheet.json != NULL && !json_is_string(sheet.json)) return fail(reading, sheet, "it must be a sheet's name");
    if (sheet.json != NULL) recipe->sheet = evd_text_copy(reading->arena, evd_text_from(json_string_value(sheet.json)));
    if (!read_rows(reading, object, recipe) ||
        (slots.json != NULL && !read_slots(reading, slots, false, &recipe->slots)) ||
        !read_arms(reading, arms, recipe) || !read_filters(reading, member_of(reading, object, "where"), recipe) ||
        (cells.json != NULL && !read_cells(reading, cells, recipe)) ||
        !read_made_for(reading, member_of(reading, object, "madeFor"), recipe) ||
        !read_word(reading, member_of(reading, object, "pool"), "MD|SMD|ROM|RR|OR|RD", &recipe->pool) ||
        !read_word(reading, member_of(reading, object, "repeats"), "studies|first|arms|experiments|effects",
                   &recipe->repeats))
        return false;
    size_t arm;
    const char *fault = evd_recipe_fault(recipe, &arm);
    return fault == NULL || fail(reading, arm == 0 ? object : item_of(reading, arms, arm - 1), fault);
}

bool evd_recipes_read(const struct evd_review_file *file, struct evd_arena *arena, struct evd_recipes *ret_recipes,
                      struct evd_source *source) {
    struct reading reading = {.file = file, .arena = arena};
    /* jansson's iterators take no const object, but change nothing. */
    const struct member list = {(json_t *)(uintptr_t)file->recipes, EVD_TEXT("recipes")};
    bool is_read = is_list(&reading, list, EVD_IMPORTED_RECIPES);
    struct evd_recipes recipes = {.count = is_read ? json_array_size(list.json) : 0};
    recipes.items = EVD_NEW_ARRAY(arena, struct evd_recipe *, recipes.count);
    for (size_t i = 0; i < recipes.count && is_read; i++) {
        recipes.items[i] = EVD_NEW(arena, struct evd_recipe);
        recipes.items[i]->number = i;
        is_read = read_recipe(&reading, item_of(&reading, list, i), recipes.items[i]);
    }
    if (is_read) *ret_recipes = recipes;
    return is_read || evd_source_fail_recipe(source, reading.path, reading.fault);
}
