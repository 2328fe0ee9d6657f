/* Inter-rater agreement on nominal categories, accumulated one item at a time. Pure. */
#ifndef EVIDENCED_DOMAIN_KAPPA_H
#define EVIDENCED_DOMAIN_KAPPA_H

#include "evidenced/base/stamp.h"
#include "evidenced/base/text.h"
#include "evidenced/base/uuid_map.h"

/* A vote or a completed form. */
struct evd_submission {
    evd_uuid rater;
    evd_stamp stamp;
    const void *record;
};

/**
 * Move the independent submissions on one study to the front, and return how many there are: each rater's latest at
 * the moment when `needed` raters (at least 2) had submitted. Later ones may have been made to settle a disagreement.
 * Returns 0 before that moment.
 */
size_t evd_submissions_select(struct evd_submission *submissions, size_t count, int64_t needed);

struct evd_rating {
    evd_uuid rater, category;
    struct evd_text name; /* of the category; without one, it gets no cell */
    bool with_token;      /* a vote that was sent with a personal token */
};

/* A cell of two raters' contingency table. */
struct evd_rating_cell {
    struct evd_text first, second;
    int64_t n;
    struct evd_rating_cell *next;
};

struct evd_rater_pair {
    evd_uuid first, second; /* ascending */
    int64_t items, agreed;
    int64_t margin_products; /* summed over the categories */
    struct evd_rating_cell *cells;
    size_t cell_count;
    struct evd_rater_pair *next;
};

/* Starts zeroed except for the first two members. Tables with different ids may share a map. */
struct evd_rating_table {
    evd_uuid id;
    struct evd_uuid_map *counters;
    int64_t items, unanimous, ratings;
    int64_t squared_totals; /* summed over the categories */
    double agreement;       /* the share of agreeing pairs, summed over the items */
    struct evd_rater_pair *pairs;
    size_t pair_count;
};

/** Add one item's ratings, each by another rater. Fewer than two are ignored. Copies names to the map's arena. */
void evd_rating_table_add(struct evd_rating_table *table, const struct evd_rating *ratings, size_t count);

/** NaN when undefined: there is no item, or all ratings are in one category. */
double evd_cohen_kappa(const struct evd_rater_pair *pair);
double evd_fleiss_kappa(const struct evd_rating_table *table);

#endif
