#include "commands/report/agreement.h"

#include <math.h>

enum { EXPECTED_TABLES = 256, EXPECTED_COUNTERS = 65536 };

struct evd_agreement_count *evd_agreement_begin(struct evd_call *call) {
    if (!evd_authority_has(call->membership, call->command->needs)) return NULL;
    evd_reader_begin_long(call);
    struct evd_arena *arena = &call->parts.arenas[0];
    evd_arena_reset(arena);
    arena->cap_bytes = EVD_LIMIT_IMPORT_ARENA_BYTES;
    struct evd_agreement_count *agreement = EVD_NEW(arena, struct evd_agreement_count);
    agreement->arena = arena;
    agreement->tables = evd_uuid_map_of(arena, EXPECTED_TABLES);
    agreement->counters = evd_uuid_map_of(arena, EXPECTED_COUNTERS);
    agreement->studies = evd_copy_walk_new(call, EVD_COPY_OF_STUDIES, arena);
    return agreement;
}

struct evd_rating_table *evd_agreement_table(struct evd_agreement_count *agreement, evd_uuid id) {
    struct evd_rating_table *table = EVD_UUID_MAP_ENSURE(&agreement->tables, id, struct evd_rating_table);
    table->id = id;
    table->counters = &agreement->counters;
    return table;
}

/* Null when undefined, and never a negative zero. */
static struct evd_text kappa_text(double kappa, struct evd_arena *arena) {
    if (isnan(kappa)) return (struct evd_text){0};
    return evd_text_print(arena, "%.6f", kappa < 0 && kappa > -5e-7 ? 0 : kappa);
}

static struct evd_text percent_text(double agreed, int64_t items, struct evd_arena *arena) {
    if (items == 0) return (struct evd_text){0};
    return evd_text_print(arena, "%.2f", 100 * agreed / (double)items);
}

static int by_categories(const void *a, const void *b) {
    const struct evd_agreement_cell *left = a, *right = b;
    int order = evd_text_compare(left->first, right->first);
    return order != 0 ? order : evd_text_compare(left->second, right->second);
}

static int by_raters(const void *a, const void *b) {
    const struct evd_pair_agreement *left = a, *right = b;
    int order = evd_uuid_compare(left->first, right->first);
    return order != 0 ? order : evd_uuid_compare(left->second, right->second);
}

static struct evd_pair_agreement show_pair(const struct evd_rater_pair *pair, struct evd_arena *arena) {
    struct evd_pair_agreement view = {.first = pair->first,
                                      .second = pair->second,
                                      .items = pair->items,
                                      .agreed = pair->agreed,
                                      .percent = percent_text((double)pair->agreed, pair->items, arena),
                                      .kappa = kappa_text(evd_cohen_kappa(pair), arena),
                                      .cells.items = EVD_NEW_ARRAY(arena, struct evd_agreement_cell, pair->cell_count)};
    for (const struct evd_rating_cell *cell = pair->cells; cell != NULL; cell = cell->next)
        view.cells.items[view.cells.count++] =
            (struct evd_agreement_cell){.first = cell->first, .second = cell->second, .n = cell->n};
    qsort(view.cells.items, view.cells.count, sizeof *view.cells.items, by_categories);
    return view;
}

struct evd_agreement_view evd_agreement_show(const struct evd_rating_table *table, struct evd_arena *arena) {
    struct evd_agreement_view view = {.items = table->items,
                                      .unanimous = table->unanimous,
                                      .percent = percent_text(table->agreement, table->items, arena),
                                      .kappa = kappa_text(evd_fleiss_kappa(table), arena),
                                      .pairs.items =
                                          EVD_NEW_ARRAY(arena, struct evd_pair_agreement, table->pair_count)};
    for (const struct evd_rater_pair *pair = table->pairs; pair != NULL; pair = pair->next)
        view.pairs.items[view.pairs.count++] = show_pair(pair, arena);
    qsort(view.pairs.items, view.pairs.count, sizeof *view.pairs.items, by_raters);
    return view;
}
