/* The training of one priority stage, in bounded steps. For the ranker's thread only. */
#ifndef EVIDENCED_SRC_DAEMON_TRAINING_H
#define EVIDENCED_SRC_DAEMON_TRAINING_H

#include "daemon_private.h"

#include "evidenced/ranking/order.h"

struct evd_training {
    evd_uuid project, stage;
    struct evd_order *order; /* owned; NULL: not loaded */
    int64_t version;         /* of the ranking record that the order belongs to */
    evd_uuid fingerprint;    /* of the definitions under which the studies were read */
    bool is_scanning, needs_ranking;
    int64_t after_key;
    evd_uuid after_study;
    int64_t scanned_ms, ranked_ms, worked_ms, polled_ms, due_ms; /* monotonic */
    struct evd_training *next;
};

enum evd_training_step {
    EVD_TRAINING_IDLE,    /* the stored ranking is current, or not needed */
    EVD_TRAINING_WAITING, /* for a fence, another daemon or the store */
    EVD_TRAINING_WORKED
};

/** Reads one page of studies or changes, and ranks when it has caught up. trainer: this process's id. */
enum evd_training_step evd_training_step(struct evd_training *training, const struct evd_daemon *daemon,
                                         evd_uuid trainer);

/** Frees the order. The next step that finds work reads all studies again. */
void evd_training_unload(struct evd_training *training);

#endif
