/* A priority stage in memory: a row for each study, and the model. One thread at a time; aborts without memory. */
#ifndef EVIDENCED_RANKING_ORDER_H
#define EVIDENCED_RANKING_ORDER_H

#include "evidenced/domain/screening/ranking.h"

struct evd_order;

struct evd_order *evd_order_new(void);
void evd_order_free(struct evd_order *order);

/** Adds or updates a study. Keeps no pointer to it. */
void evd_order_put(struct evd_order *order, const struct evd_ranking_row *row, const struct evd_study *study);

/** Empties every row, before all studies are put again. Unchanged texts keep their vectors. */
void evd_order_clear(struct evd_order *order);

/** Frees the model for good. Labels are still counted, and new studies are left to the random walk. */
void evd_order_drop_model(struct evd_order *order);

bool evd_order_has_model(const struct evd_order *order);
size_t evd_order_size_bytes(const struct evd_order *order);

struct evd_order_result {
    enum evd_ranking_state state;
    int64_t trained_on;
    struct evd_ranking_tally *tally;
    struct evd_text candidates;
};

/**
 * Trains and ranks. Until both labels exist, the order is by similarity to the project's name and criteria.
 * The result is valid until the next call on the order.
 */
struct evd_order_result evd_order_rank(struct evd_order *order, const struct evd_stage_rules *rules,
                                       struct evd_text project_name, struct evd_text criteria);

#endif
