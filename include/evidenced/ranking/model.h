/*
 * The model of priority screening: TF-IDF vectors of numbered documents, and a linear scorer over them.
 *
 * It follows the default model of ASReview (ELAS u4). A term weighs (1 + ln count) * (1 + ln((1 + N) / (1 + df))),
 * terms in over 95% of the documents are dropped, and vectors have length 1. One thread at a time; aborts without
 * memory.
 */
#ifndef EVIDENCED_RANKING_MODEL_H
#define EVIDENCED_RANKING_MODEL_H

#include "evidenced/domain/screening/ranking.h"
#include "evidenced/domain/screening/ranking_terms.h"

struct evd_model;

struct evd_model *evd_model_new(void);
void evd_model_free(struct evd_model *model);

/** Adds or replaces a document; copies the terms. False when the vocabulary is full, at 2^24 terms. */
bool evd_model_put(struct evd_model *model, size_t document, struct evd_terms terms);

/** Does nothing for a document that is not there. */
void evd_model_remove(struct evd_model *model, size_t document);

/** What it holds, plus what a fit may need. */
size_t evd_model_size_bytes(const struct evd_model *model);

/** Scores become the cosine similarity to the query, times a constant. */
void evd_model_fit_query(struct evd_model *model, struct evd_terms query);

/**
 * Scores become those of a linear SVM. Row i labels document i, and both labels must occur. Beyond about 10,000 labels
 * the SVM is fitted on a sample of each class.
 */
void evd_model_fit_labels(struct evd_model *model, const struct evd_ranking_row *rows, size_t count);

/** Higher is more likely to be included. Valid after a fit, until a document changes. */
float evd_model_score(const struct evd_model *model, size_t document);

#endif
