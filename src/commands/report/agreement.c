#include "commands/report/agreement.h"

#include <math.h>

enum { EXPECTED_TABLES = 256, EXPECTED_COUNTERS = 65536 };

size_t evd_agreement_page(struct evd_call *call, const struct evd_study *const **ret_studies) {
    struct evd_agreement_walk *walk = call->parts.state;
    size_t count = 0;
    if (walk == NULL) {
        struct evd_arena *arena = &call->parts.arenas[0];
        arena->cap_bytes = EVD_LIMIT_IMPORT_ARENA_BYTES;
        walk = call->parts.state = EVD_NEW(arena, struct evd_agreement_walk);
        evd_uuid_map_init(&walk->tables, arena, EXPECTED_TABLES);
        evd_uuid_map_init(&walk->counters, arena, EXPECTED_COUNTERS);
    }
    struct evd_value after = {.kind = EVD_VALUE_I64, .i64 = walk->after_key};
    struct evd_scan scan = {
        .index = EVD_INDEX_studies, .after = &after, .after_id = walk->after_id, .limit = EVD_AGREEMENT_PAGE};
    if (evd_authority_has(call->membership, call->command->needs)) evd_reader_scan(call, &scan, ret_studies, &count);
    walk->more = count > 0;
    return count;
}

void evd_agreement_pass(struct evd_call *call, const struct evd_study *study) {
    struct evd_agreement_walk *walk = call->parts.state;
    walk->after_key = study->random_key;
    walk->after_id = study->base.id;
}

bool evd_agreement_continues(struct evd_call *call) {
    const struct evd_agreement_walk *walk = call->parts.state;
    if (walk->more) evd_call_continue(call);
    return walk->more;
}

struct evd_agreement_table *evd_agreement_table(struct evd_call *call, struct evd_text name) {
    struct evd_agreement_walk *walk = call->parts.state;
    evd_uuid id = evd_uuid_derive("ratingTable", &name, 1);
    struct evd_agreement_table *table = evd_uuid_map_get(&walk->tables, id);
    if (table != NULL) return table;
    table = EVD_NEW(walk->tables.arena, struct evd_agreement_table);
    table->ratings = (struct evd_rating_table){.id = id, .counters = &walk->counters};
    evd_uuid_map_put(&walk->tables, id, table);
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

struct evd_agreement_view evd_agreement_show(struct evd_call *call, struct evd_text name) {
    struct evd_arena *arena = evd_call_arena(call);
    const struct evd_rating_table *table = &evd_agreement_table(call, name)->ratings;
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
