#include "ranking/model_private.h"

#include <assert.h>
#include <math.h>

enum { FIRST_CAPACITY = 1024, MOST_TERMS = 1U << (32U - EVD_COUNT_BITS), MOST_FREQUENT_PERCENT = 95 };
enum { FIT_BYTES_PER_POSTING = 20, MALLOC_OVERHEAD_BYTES = 16 };

void *evd_model_resize(void *items, size_t count, size_t item_bytes) {
    void *resized = reallocarray(items, count + 1, item_bytes);
    if (resized == NULL) abort();
    return resized;
}

static uint32_t *slot_of(const struct evd_model *model, uint32_t hash) {
    size_t at = hash & (model->slot_count - 1);
    while (model->slots[at] != 0 && model->hashes[model->slots[at] - 1] != hash)
        at = (at + 1) & (model->slot_count - 1);
    return &model->slots[at];
}

static void grow_vocabulary(struct evd_model *model) {
    model->slot_count = model->slot_count == 0 ? FIRST_CAPACITY : model->slot_count * 2;
    model->term_capacity = model->slot_count / 4 * 3;
    model->hashes = evd_model_resize(model->hashes, model->term_capacity, sizeof *model->hashes);
    model->frequencies = evd_model_resize(model->frequencies, model->term_capacity, sizeof *model->frequencies);
    model->weights = evd_model_resize(model->weights, model->term_capacity, sizeof *model->weights);
    free(model->slots);
    model->slots = calloc(model->slot_count, sizeof *model->slots);
    if (model->slots == NULL) abort();
    for (uint32_t term = 0; term < model->term_count; term++)
        *slot_of(model, model->hashes[term]) = term + 1;
}

struct evd_model *evd_model_new(void) {
    struct evd_model *model = calloc(1, sizeof *model);
    if (model == NULL) abort();
    for (size_t count = 1; count <= EVD_MOST_COUNT; count++)
        model->tf[count] = 1 + logf((float)count);
    grow_vocabulary(model);
    return model;
}

void evd_model_free(struct evd_model *model) {
    if (model == NULL) return;
    for (size_t i = 0; i < model->document_capacity; i++)
        free(model->documents[i].postings);
    free(model->documents);
    free(model->slots);
    free(model->weights);
    free(model->frequencies);
    free(model->hashes);
    free(model);
}

void evd_model_remove(struct evd_model *model, size_t document) {
    if (document >= model->document_capacity || model->documents[document].postings == NULL) return;
    struct evd_document *old = &model->documents[document];
    for (size_t i = 0; i < old->count; i++)
        model->frequencies[old->postings[i] >> EVD_COUNT_BITS]--;
    model->posting_count -= old->count;
    model->document_count--;
    model->has_norms = false;
    free(old->postings);
    *old = (struct evd_document){0};
}

static uint32_t count_term(struct evd_model *model, uint32_t hash) {
    if (model->term_count == model->term_capacity) grow_vocabulary(model);
    uint32_t *slot = slot_of(model, hash);
    if (*slot == 0) {
        model->hashes[model->term_count] = hash;
        model->frequencies[model->term_count] = 0;
        *slot = (uint32_t)++model->term_count;
    }
    model->frequencies[*slot - 1]++;
    return *slot - 1;
}

static uint32_t capped(uint32_t count) {
    return count < EVD_MOST_COUNT ? count : EVD_MOST_COUNT;
}

bool evd_model_put(struct evd_model *model, size_t document, struct evd_terms terms) {
    if (model->term_count + terms.count > MOST_TERMS) return false;
    if (document >= model->document_capacity) {
        size_t old = model->document_capacity;
        model->document_capacity = document + FIRST_CAPACITY;
        model->documents = evd_model_resize(model->documents, model->document_capacity, sizeof *model->documents);
        memset(model->documents + old, 0, (model->document_capacity - old) * sizeof *model->documents);
    }
    evd_model_remove(model, document);
    uint32_t *postings = evd_model_resize(NULL, terms.count, sizeof *postings);
    for (size_t i = 0; i < terms.count; i++)
        postings[i] = count_term(model, terms.items[i].hash) << EVD_COUNT_BITS | capped(terms.items[i].count);
    model->documents[document] = (struct evd_document){.postings = postings, .count = (uint32_t)terms.count};
    model->posting_count += terms.count;
    model->document_count++;
    model->has_norms = false;
    return true;
}

/* The unused capacity of the term arrays is never touched, so it is not resident. */
size_t evd_model_size_bytes(const struct evd_model *model) {
    size_t fitted = model->posting_count < EVD_FIT_POSTINGS ? model->posting_count : EVD_FIT_POSTINGS;
    return (3 * model->term_count + model->slot_count + model->posting_count) * sizeof(uint32_t) +
           model->document_capacity * (sizeof *model->documents + MALLOC_OVERHEAD_BYTES) +
           fitted * FIT_BYTES_PER_POSTING;
}

float evd_model_idf(const struct evd_model *model, uint32_t term) {
    size_t frequency = model->frequencies[term];
    if (frequency * 100 > model->document_count * MOST_FREQUENT_PERCENT) return 0;
    return 1 + logf((float)(1 + model->document_count) / (float)(1 + frequency));
}

static float weighted(const struct evd_model *model, uint32_t posting) {
    return model->tf[posting & EVD_MOST_COUNT] * model->weights[posting >> EVD_COUNT_BITS].weight;
}

static void compute_norms(struct evd_model *model) {
    for (uint32_t term = 0; term < model->term_count; term++)
        model->weights[term].weight = evd_model_idf(model, term);
    for (size_t at = 0; at < model->document_capacity; at++) {
        struct evd_document *document = &model->documents[at];
        float squares = 0;
        for (size_t i = 0; i < document->count; i++) {
            float value = weighted(model, document->postings[i]);
            squares += value * value;
        }
        document->inverse_norm = squares > 0 ? 1 / sqrtf(squares) : 0;
    }
    model->has_norms = true;
}

void evd_model_begin_fit(struct evd_model *model) {
    if (!model->has_norms) compute_norms(model);
    memset(model->weights, 0, model->term_count * sizeof *model->weights);
}

void evd_model_fit_query(struct evd_model *model, struct evd_terms query) {
    evd_model_begin_fit(model);
    for (size_t i = 0; i < query.count; i++) {
        uint32_t slot = *slot_of(model, query.items[i].hash);
        if (slot == 0) continue;
        float idf = evd_model_idf(model, slot - 1);
        model->weights[slot - 1].weight = model->tf[capped(query.items[i].count)] * idf * idf;
    }
}

float evd_model_score(const struct evd_model *model, size_t document) {
    assert(model->has_norms && document < model->document_capacity);
    const struct evd_document *vector = &model->documents[document];
    float sum = 0;
    for (size_t i = 0; i < vector->count; i++)
        sum += weighted(model, vector->postings[i]);
    return sum * vector->inverse_norm;
}
