#include "evidenced/domain/screening/kappa.h"

#include "evidenced/base/array.h"
#include "evidenced/base/table_key.h"

#include <math.h>

static int oldest_first(const void *a, const void *b) {
    const struct evd_submission *left = a, *right = b;
    return (left->stamp > right->stamp) - (left->stamp < right->stamp);
}

size_t evd_submissions_select(struct evd_submission *submissions, size_t count, int64_t needed) {
    size_t raters = 0;
    if (count < 2) return 0;
    qsort(submissions, count, sizeof *submissions, oldest_first);
    for (size_t i = 0; i < count; i++) {
        size_t at = 0;
        while (at < raters && !evd_uuid_equal(submissions[at].rater, submissions[i].rater))
            at++;
        submissions[at] = submissions[i];
        raters += at == raters;
        /* Adopted votes share a stamp, and none of them came first. */
        bool is_tied = i + 1 < count && submissions[i + 1].stamp == submissions[i].stamp;
        if (raters >= 2 && (int64_t)raters >= needed && !is_tied) return raters;
    }
    return 0;
}

/* Returns whether they agree. */
static bool add_pair(struct evd_rating_table *table, const struct evd_rating *first, const struct evd_rating *second) {
    struct evd_arena *arena = table->counters->arena;
    const struct evd_text parts[] = {evd_uuid_part(&table->id), evd_uuid_part(&first->rater),
                                     evd_uuid_part(&second->rater)};
    const evd_uuid id = evd_table_key(parts, EVD_COUNT_OF(parts)), row_id = evd_table_key_of_pair(id, first->category);
    struct evd_rater_pair *pair = evd_uuid_map_ensure(table->counters, id, sizeof *pair);
    if (pair->items == 0) {
        *pair = (struct evd_rater_pair){.first = first->rater, .second = second->rater, .next = table->pairs};
        table->pairs = pair;
        table->pair_count++;
    }
    struct margin {
        int64_t first, second;
    };
    struct margin *row = evd_uuid_map_ensure(table->counters, row_id, sizeof *row);
    struct margin *column =
        evd_uuid_map_ensure(table->counters, evd_table_key_of_pair(id, second->category), sizeof *column);
    pair->items++;
    pair->agreed += row == column;
    row->first++;
    pair->margin_products += row->second + column->first;
    column->second++;
    if (first->name.size_bytes > 0 && second->name.size_bytes > 0) {
        struct evd_rating_cell *cell =
            evd_uuid_map_ensure(table->counters, evd_table_key_of_pair(row_id, second->category), sizeof *cell);
        if (cell->n++ == 0) {
            *cell = (struct evd_rating_cell){evd_text_copy(arena, first->name), evd_text_copy(arena, second->name), 1,
                                             pair->cells};
            pair->cells = cell;
            pair->cell_count++;
        }
    }
    return row == column;
}

void evd_rating_table_add(struct evd_rating_table *table, const struct evd_rating *ratings, size_t count) {
    if (count < 2) return;
    size_t pairs = count * (count - 1) / 2, agreeing = 0;
    for (size_t i = 0; i < count; i++) {
        int64_t *total =
            evd_uuid_map_ensure(table->counters, evd_table_key_of_pair(table->id, ratings[i].category), sizeof *total);
        table->squared_totals += 2 * (*total)++ + 1;
        for (size_t other = 0; other < count; other++)
            if (evd_uuid_compare(ratings[i].rater, ratings[other].rater) < 0)
                agreeing += add_pair(table, &ratings[i], &ratings[other]);
    }
    table->items++;
    table->ratings += (int64_t)count;
    table->unanimous += agreeing == pairs;
    table->agreement += (double)agreeing / (double)pairs;
}

double evd_cohen_kappa(const struct evd_rater_pair *pair) {
    int64_t possible = pair->items * pair->items - pair->margin_products;
    return possible == 0 ? (double)NAN
                         : (double)(pair->agreed * pair->items - pair->margin_products) / (double)possible;
}

double evd_fleiss_kappa(const struct evd_rating_table *table) {
    int64_t squared_ratings = table->ratings * table->ratings;
    if (table->squared_totals == squared_ratings) return (double)NAN;
    double chance = (double)table->squared_totals / (double)squared_ratings;
    return (table->agreement / (double)table->items - chance) / (1 - chance);
}
