/* The linear SVM, by liblinear: L2 penalty, squared hinge loss, and classes weighted as in ASReview's default. */
#include "ranking/model_private.h"

#include <assert.h>
#include <linear.h>

enum { EXCLUDED, INCLUDED, CLASSES };
static const double cost = 0.11, tolerance = 0.001, inclusion_ratio = 9.8; /* of the classes' total weights */

struct sample {
    size_t *documents;
    size_t count, postings;
    size_t labels[CLASSES], taken[CLASSES];
};

/* Takes every nth document of a class that has too many postings. Inclusions may use half of the limit. */
static struct sample take_sample(const struct evd_model *model, const struct evd_ranking_row *rows, size_t count) {
    struct sample sample = {.documents = evd_model_resize(NULL, count, sizeof *sample.documents)};
    size_t postings[CLASSES] = {0};
    for (size_t i = 0; i < count; i++)
        if (rows[i].label != EVD_UNLABELLED) postings[rows[i].label == EVD_LABEL_INCLUDED] += model->documents[i].count;
    size_t steps[CLASSES] = {[INCLUDED] = postings[INCLUDED] / (EVD_FIT_POSTINGS / 2) + 1};
    steps[EXCLUDED] = postings[EXCLUDED] / (EVD_FIT_POSTINGS - postings[INCLUDED] / steps[INCLUDED]) + 1;
    for (size_t i = 0; i < count; i++) {
        size_t class = rows[i].label == EVD_LABEL_INCLUDED;
        if (rows[i].label == EVD_UNLABELLED || sample.labels[class]++ % steps[class] != 0) continue;
        sample.documents[sample.count++] = i;
        sample.postings += model->documents[i].count;
        sample.taken[class]++;
    }
    assert(sample.taken[EXCLUDED] > 0 && sample.taken[INCLUDED] > 0);
    return sample;
}

/* The terms of the sample, numbered from 1, so that the solver's vectors are no longer than they must be. */
struct columns {
    struct column {
        uint32_t term;
        float idf;
    } * items;
    uint32_t count;
};

static struct columns number_columns(struct evd_model *model, const struct sample *sample) {
    struct columns columns = {.items = evd_model_resize(NULL, sample->postings + 1, sizeof *columns.items)};
    for (size_t at = 0; at < sample->count; at++) {
        const struct evd_document *document = &model->documents[sample->documents[at]];
        for (size_t i = 0; i < document->count; i++) {
            uint32_t term = document->postings[i] >> EVD_COUNT_BITS;
            if (model->weights[term].column != 0) continue;
            model->weights[term].column = ++columns.count;
            columns.items[columns.count] = (struct column){term, evd_model_idf(model, term)};
        }
    }
    return columns;
}

/* liblinear wants ascending indices. A radix sort, because qsort would take longer than the fit. */
static void sort_nodes(struct feature_node *nodes, size_t count, struct feature_node *spare) {
    enum { DIGIT_BITS = 6, DIGITS = 1U << DIGIT_BITS, INDEX_BITS = 32 - EVD_COUNT_BITS };
    static_assert(INDEX_BITS % (2 * DIGIT_BITS) == 0, "an even number of passes ends in `nodes`");
    for (unsigned shift = 0; shift < INDEX_BITS; shift += DIGIT_BITS) {
        size_t starts[DIGITS + 1] = {0};
        for (size_t i = 0; i < count; i++)
            starts[((unsigned)nodes[i].index >> shift) % DIGITS + 1]++;
        for (size_t digit = 1; digit < DIGITS; digit++)
            starts[digit] += starts[digit - 1];
        for (size_t i = 0; i < count; i++)
            spare[starts[((unsigned)nodes[i].index >> shift) % DIGITS]++] = nodes[i];
        struct feature_node *sorted = spare;
        spare = nodes;
        nodes = sorted;
    }
}

/* Writes the vector, the intercept and the terminator, and returns their end. Uses as much again behind the vector. */
static struct feature_node *write_example(const struct evd_model *model, const struct evd_document *document,
                                          struct columns columns, struct feature_node *nodes) {
    for (size_t i = 0; i < document->count; i++) {
        uint32_t posting = document->postings[i], column = model->weights[posting >> EVD_COUNT_BITS].column;
        nodes[i] = (struct feature_node){(int)column, model->tf[posting & EVD_MOST_COUNT] * columns.items[column].idf *
                                                          document->inverse_norm};
    }
    sort_nodes(nodes, document->count, nodes + document->count);
    nodes[document->count] = (struct feature_node){(int)columns.count + 1, 1};
    nodes[document->count + 1] = (struct feature_node){-1, 0};
    return nodes + document->count + 2;
}

static void print_nothing(const char *message) {
    (void)message;
}

static struct model *solve(const struct problem *problem, const struct sample *sample) {
    double exclusions_total = (double)(sample->labels[EXCLUDED] + sample->labels[INCLUDED]) / (1 + inclusion_ratio);
    int classes[CLASSES] = {EXCLUDED, INCLUDED};
    double weights[CLASSES] = {exclusions_total / (double)sample->taken[EXCLUDED],
                               exclusions_total * inclusion_ratio / (double)sample->taken[INCLUDED]};
    struct parameter parameter = {.solver_type = L2R_L2LOSS_SVC_DUAL,
                                  .eps = tolerance,
                                  .C = cost,
                                  .nr_weight = CLASSES,
                                  .weight_label = classes,
                                  .weight = weights};
#if LIBLINEAR_VERSION >= 240
    parameter.regularize_bias = 1;
#endif
    assert(check_parameter(problem, &parameter) == NULL);
    set_print_string_function(print_nothing);
    return train(problem, &parameter);
}

void evd_model_fit_labels(struct evd_model *model, const struct evd_ranking_row *rows, size_t count) {
    evd_model_begin_fit(model);
    struct sample sample = take_sample(model, rows, count);
    struct columns columns = number_columns(model, &sample);
    struct feature_node *nodes =
        evd_model_resize(NULL, sample.postings + 2 * sample.count + columns.count, sizeof *nodes);
    struct problem problem = {.l = (int)sample.count,
                              .n = (int)columns.count + 1,
                              .y = evd_model_resize(NULL, sample.count, sizeof(double)),
                              .x = (struct feature_node **)evd_model_resize(NULL, sample.count, sizeof(void *)),
                              .bias = 1};
    struct feature_node *next = nodes;
    for (size_t i = 0; i < sample.count; i++) {
        problem.y[i] = rows[sample.documents[i]].label == EVD_LABEL_INCLUDED ? INCLUDED : EXCLUDED;
        problem.x[i] = next;
        next = write_example(model, &model->documents[sample.documents[i]], columns, next);
    }
    struct model *solution = solve(&problem, &sample);
    int classes[CLASSES];
    get_labels(solution, classes);
    for (uint32_t column = 1; column <= columns.count; column++)
        model->weights[columns.items[column].term].weight =
            (float)get_decfun_coef(solution, (int)column, classes[0] == INCLUDED ? 0 : 1) * columns.items[column].idf;
    free_and_destroy_model(&solution);
    free((void *)problem.x);
    free(problem.y);
    free(nodes);
    free(columns.items);
    free(sample.documents);
}
