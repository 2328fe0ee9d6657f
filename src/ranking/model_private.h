/* What the vectors and the classifier share. */
#ifndef EVIDENCED_SRC_RANKING_MODEL_PRIVATE_H
#define EVIDENCED_SRC_RANKING_MODEL_PRIVATE_H

#include "evidenced/ranking/model.h"

/* A posting is a term's number above its count in the document. */
enum { EVD_COUNT_BITS = 8, EVD_MOST_COUNT = (1U << EVD_COUNT_BITS) - 1, EVD_FIT_POSTINGS = 3000000 };

struct evd_document {
    uint32_t *postings; /* NULL: there is no such document */
    uint32_t count;
    float inverse_norm;
};

struct evd_model {
    /* By term number. Terms are numbered as they appear, which keeps the frequent ones together in the cache. */
    uint32_t *hashes, *frequencies;
    union evd_term_weight {
        float weight;    /* the scorer's coefficient times the idf */
        uint32_t column; /* during a fit; 0: in no example */
    } * weights;
    size_t term_count, term_capacity;
    uint32_t *slots; /* open addressing, from hash to term number + 1 */
    size_t slot_count;
    struct evd_document *documents;
    size_t document_count, document_capacity, posting_count;
    bool has_norms;
    float tf[EVD_MOST_COUNT + 1];
};

/** realloc that aborts without memory. */
void *evd_model_resize(void *items, size_t count, size_t item_bytes);

float evd_model_idf(const struct evd_model *model, uint32_t term);

/** Brings the norms up to date and zeroes the weights. */
void evd_model_begin_fit(struct evd_model *model);

#endif
