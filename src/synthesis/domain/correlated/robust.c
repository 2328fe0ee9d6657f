/*
 * The design X is standardised, so that the coefficients' covariance under the model is the identity. A study with the
 * covariance S = CC' and the residuals e then has
 *
 *     B = C'(S - XX')C,    G = C B^(-1/2) C^(-1) X.
 *
 * The robust covariance is the sum of G'ee'G. Its own variance, and so its degrees of freedom, follow from G'(S - XX')G
 * within a study, and from the products of X'G between two.
 */
#include "synthesis/domain/correlated/robust.h"

#include "evidenced/synthesis/domain/analysis/meta.h"
#include "synthesis/domain/correlated/matrix.h"
#include "synthesis/domain/correlated/solve.h"
#include "synthesis/domain/results/quantile.h"

#include <assert.h>
#include <math.h>

/* Shares of a variance under the model, below which there are only rounding errors. */
static const double LEAST_EXPECTED = 1e-9, LEAST_OBSERVED = 1e-12;

struct study {
    double *score;            /* G'e */
    struct evd_matrix own;    /* G'(S - XX')G */
    struct evd_matrix shared; /* X'G */
};

struct evd_robust {
    const struct evd_mixed_fit *fit;
    struct study *studies;
    size_t study_count;
    struct evd_arena *arena;
};

/* One study. */

/* By row, the columns of C^(-1)X, then those of C'X, then C'e. */
static struct evd_matrix block_of(const struct evd_robust *robust, const struct evd_mixed_data *data, size_t first,
                                  struct evd_matrix factor) {
    const size_t size = factor.rows, columns = data->column_count;
    const struct evd_matrix block = evd_matrix_new(size, 2 * columns + 1, robust->arena),
                            design = evd_matrix_new(size, columns, robust->arena);
    for (size_t i = 0; i < size; i++) {
        const double *row = data->design + (first + i) * columns;
        const double residual =
            data->effects[first + i].estimate - evd_dot_product(row, robust->fit->coefficients, columns);
        evd_mixed_standardise(robust->fit, row, evd_matrix_row(design, i));
        for (size_t k = 0; k <= i; k++) {
            double *products = evd_matrix_row(block, k) + columns;
            for (size_t j = 0; j < columns; j++)
                products[j] += evd_matrix_row(factor, i)[k] * evd_matrix_row(design, i)[j];
            products[columns] += evd_matrix_row(factor, i)[k] * residual;
        }
    }
    evd_matrix_divide(factor, design);
    for (size_t i = 0; i < size; i++)
        memcpy(evd_matrix_row(block, i), evd_matrix_row(design, i), columns * sizeof(double));
    return block;
}

/* B, which is the square of C'C less C'XX'C. */
static struct evd_matrix residual_covariance(struct evd_matrix factor, struct evd_matrix block,
                                             struct evd_arena *arena) {
    const size_t size = factor.rows, columns = block.columns / 2;
    const struct evd_matrix product = evd_matrix_new(size, size, arena), result = evd_matrix_new(size, size, arena);
    for (size_t i = 0; i < size; i++)
        for (size_t k = i; k < size; k++)
            evd_vector_add(evd_matrix_row(product, i), evd_matrix_row(factor, k)[i], evd_matrix_row(factor, k), k + 1);
    for (size_t i = 0; i < size; i++) {
        double *row = evd_matrix_row(result, i);
        evd_matrix_multiply(product.cells, size, i + 1, size, evd_matrix_row(product, i), row);
        for (size_t j = 0; j <= i; j++) {
            row[j] -= evd_dot_product(evd_matrix_row(block, i) + columns, evd_matrix_row(block, j) + columns, columns);
            evd_matrix_row(result, j)[i] = row[j];
        }
    }
    return result;
}

/*
 * B has an eigenvalue of 0 for each contrast that this study alone determines, where its leverage is 1. Counting those
 * does not depend on the outcome's unit, as a threshold on B's eigenvalues would.
 */
static size_t count_sole_contrasts(struct evd_matrix block, struct evd_arena *arena) {
    const size_t columns = block.columns / 2;
    double trace = 0;
    for (size_t k = 0; k < block.rows; k++)
        trace += evd_dot_product(evd_matrix_row(block, k), evd_matrix_row(block, k), columns);
    if (trace < 1 - LEAST_EXPECTED) return 0;
    const struct evd_matrix leverage = evd_matrix_new(columns, columns, arena);
    for (size_t k = 0; k < block.rows; k++)
        for (size_t i = 0; i < columns; i++)
            for (size_t j = 0; j < columns; j++)
                evd_matrix_row(leverage, i)[j] += evd_matrix_row(block, k)[i] * evd_matrix_row(block, k)[j];
    const double *values = evd_matrix_diagonalise(leverage, evd_matrix_new(columns, 1, arena), arena);
    size_t count = 0;
    for (size_t i = 0; values != NULL && i < columns; i++)
        count += values[i] >= 1 - LEAST_EXPECTED;
    return count;
}

/* Sets to NaN the eigenvalue of which the fit leaves the smallest share. */
static void drop_eigenvalue(double *values, struct evd_matrix block) {
    const size_t columns = block.columns / 2;
    size_t found = 0;
    double least = INFINITY;
    for (size_t k = 0; k < block.rows; k++) {
        const double *fitted = evd_matrix_row(block, k) + columns;
        const double share = fabs(values[k]) / (fabs(values[k]) + evd_dot_product(fitted, fitted, columns));
        if (isnan(values[k]) || !(share < least)) continue;
        least = share;
        found = k;
    }
    values[found] = NAN;
}

static void add_eigenvector(struct study *study, double value, const double *products) {
    const size_t columns = study->own.columns;
    const double root = sqrt(value);
    for (size_t i = 0; i < columns; i++) {
        study->score[i] += products[i] * products[2 * columns] / root;
        for (size_t j = 0; j < columns; j++) {
            evd_matrix_row(study->own, i)[j] += products[i] * products[j];
            evd_matrix_row(study->shared, i)[j] += products[columns + i] * products[j] / root;
        }
    }
}

static bool adjust(const struct evd_robust *robust, const struct evd_mixed_data *data,
                   struct evd_mixed_variances variances, size_t first, struct study *study) {
    const size_t size = evd_correlated_study_end(data, first) - first;
    assert(size <= EVD_META_MOST_CORRELATED_ROWS);
    const struct evd_matrix factor = evd_matrix_new(size, size, robust->arena);
    for (size_t i = 0; i < size; i++)
        for (size_t j = 0; j <= i; j++)
            evd_matrix_row(factor, i)[j] = evd_correlated_covariance(data, variances, first + i, first + j);
    if (!evd_matrix_factorise(factor, 0)) return false;
    const struct evd_matrix block = block_of(robust, data, first, factor);
    const size_t sole_count = count_sole_contrasts(block, robust->arena);
    double *values = evd_matrix_diagonalise(residual_covariance(factor, block, robust->arena), block, robust->arena);
    if (values == NULL) return false;
    for (size_t i = 0; i < sole_count; i++)
        drop_eigenvalue(values, block);
    for (size_t k = 0; k < size; k++)
        if (values[k] > 0) add_eigenvector(study, values[k], evd_matrix_row(block, k));
    return true;
}

static bool adjust_all(const struct evd_robust *robust, const struct evd_mixed_data *data,
                       struct evd_mixed_variances variances) {
    bool is_adjusted = true;
    for (size_t at = 0, first = 0; is_adjusted && at < robust->study_count; at++) {
        const struct evd_arena_mark mark = evd_arena_mark(robust->arena);
        is_adjusted = adjust(robust, data, variances, first, &robust->studies[at]);
        evd_arena_rewind(robust->arena, mark);
        first = evd_correlated_study_end(data, first);
    }
    return is_adjusted;
}

const struct evd_robust *evd_robust_of(const struct evd_mixed_data *data, struct evd_mixed_variances variances,
                                       const struct evd_mixed_fit *fit, struct evd_arena *arena) {
    const size_t columns = data->column_count, square = columns * columns, cells_per_study = columns + 2 * square;
    struct evd_robust *robust = EVD_NEW(arena, struct evd_robust);
    *robust = (struct evd_robust){.fit = fit, .arena = arena};
    for (size_t first = 0; first < data->row_count; first = evd_correlated_study_end(data, first))
        robust->study_count++;
    robust->studies = EVD_NEW_ARRAY(arena, struct study, robust->study_count);
    double *cells = EVD_NEW_ARRAY(arena, double, robust->study_count *cells_per_study); /* one block, for the memo */
    for (size_t at = 0; at < robust->study_count; at++) {
        double *own = cells + at * cells_per_study;
        robust->studies[at] = (struct study){.own = {.cells = own, .rows = columns, .columns = columns},
                                             .shared = {.cells = own + square, .rows = columns, .columns = columns},
                                             .score = own + 2 * square};
    }
    const struct evd_memo *memo = data->memo;
    if (memo == NULL) return adjust_all(robust, data, variances) ? robust : NULL;
    /* `fit` follows from the data and the variances. */
    const evd_uuid key = evd_mixed_memo_key("robust", data, &variances, sizeof variances);
    const size_t size_bytes = robust->study_count * cells_per_study * sizeof *cells;
    if (memo->get(memo->self, key, size_bytes, cells)) return robust;
    if (!adjust_all(robust, data, variances)) return NULL;
    memo->put(memo->self, key, cells, size_bytes);
    return robust;
}

/* Contrasts. Each is a row of a matrix, in the standardised coordinates. */

static void multiply(struct evd_matrix matrix, const double *vector, double *product) {
    evd_matrix_multiply(matrix.cells, matrix.columns, matrix.rows, matrix.columns, vector, product);
}

static double between(const double *left, struct evd_matrix matrix, const double *right) {
    double sum = 0;
    for (size_t i = 0; i < matrix.rows; i++)
        sum += left[i] * evd_dot_product(evd_matrix_row(matrix, i), right, matrix.columns);
    return sum;
}

/* The variance of the robust covariance of two contrasts. Each study is paired with the sum of those before it. */
static double variance_of_covariance(const struct evd_robust *robust, const double *a, const double *b) {
    const size_t columns = robust->fit->column_count;
    const struct evd_arena_mark mark = evd_arena_mark(robust->arena);
    const struct evd_matrix earlier = evd_matrix_new(columns, columns, robust->arena);
    double sum = 0, of_a[EVD_META_MAX_COEFFICIENTS] = {0}, of_b[EVD_META_MAX_COEFFICIENTS] = {0};
    for (const struct study *study = robust->studies; study < robust->studies + robust->study_count; study++) {
        const double own = between(a, study->own, b);
        multiply(study->shared, a, of_a);
        multiply(study->shared, b, of_b);
        sum += own * own + between(a, study->own, a) * between(b, study->own, b) + 2 * between(of_a, earlier, of_b);
        for (size_t i = 0; i < columns; i++)
            for (size_t j = 0; j < columns; j++)
                evd_matrix_row(earlier, i)[j] += of_a[i] * of_b[j] + of_b[i] * of_a[j];
    }
    evd_arena_rewind(robust->arena, mark);
    return sum;
}

/* The lower halves of the contrasts' robust covariance, and of its expectation. */
static void sum_studies(const struct evd_robust *robust, struct evd_matrix contrasts, struct evd_matrix observed,
                        struct evd_matrix expected) {
    double scores[EVD_META_MAX_COEFFICIENTS] = {0}, own[EVD_META_MAX_COEFFICIENTS] = {0};
    for (const struct study *study = robust->studies; study < robust->studies + robust->study_count; study++) {
        multiply(contrasts, study->score, scores);
        for (size_t s = 0; s < contrasts.rows; s++) {
            multiply(study->own, evd_matrix_row(contrasts, s), own);
            for (size_t t = 0; t <= s; t++) {
                evd_matrix_row(observed, s)[t] += scores[s] * scores[t];
                evd_matrix_row(expected, s)[t] += evd_dot_product(evd_matrix_row(contrasts, t), own, contrasts.columns);
            }
        }
    }
}

/*
 * For orthonormal contrasts, which it overwrites: sets `factor` to that of their robust covariance, and returns the df
 * of the Wishart distribution with the same total variance. For one contrast that is Satterthwaite's. 0 if it is
 * singular, or if the studies do not outnumber the coefficients, which metafor's robust() refuses too.
 */
static double factorise(const struct evd_robust *robust, struct evd_matrix contrasts, struct evd_matrix factor) {
    const size_t count = contrasts.rows;
    if (robust->study_count <= robust->fit->column_count) return 0;
    const struct evd_matrix expected = evd_matrix_new(count, count, robust->arena);
    sum_studies(robust, contrasts, factor, expected);
    if (!evd_matrix_factorise(expected, LEAST_EXPECTED) || !evd_matrix_factorise(factor, LEAST_OBSERVED)) return 0;
    evd_matrix_divide(expected, contrasts);
    double total = 0;
    for (size_t s = 0; s < count; s++)
        for (size_t t = 0; t <= s; t++)
            total += (s == t ? 1 : 2) *
                     variance_of_covariance(robust, evd_matrix_row(contrasts, s), evd_matrix_row(contrasts, t));
    const double df = (double)(count * (count + 1)) / total;
    return isfinite(df) ? df : 0;
}

struct evd_robust_error evd_robust_error_of(const struct evd_robust *robust, const double *weights) {
    const size_t columns = robust->fit->column_count;
    const struct evd_arena_mark mark = evd_arena_mark(robust->arena);
    const struct evd_matrix contrast = evd_matrix_new(1, columns, robust->arena),
                            factor = evd_matrix_new(1, 1, robust->arena);
    evd_mixed_standardise(robust->fit, weights, contrast.cells);
    struct evd_robust_error error = {.se = sqrt(evd_dot_product(contrast.cells, contrast.cells, columns))};
    for (size_t i = 0; i < columns; i++)
        contrast.cells[i] /= error.se;
    error.df = factorise(robust, contrast, factor);
    if (error.df > 0) error.se *= factor.cells[0];
    evd_arena_rewind(robust->arena, mark);
    return error;
}

/* The standardised coefficients after the first are all 0 just when the design's own are. */
struct evd_meta_q_test evd_robust_joint_test(const struct evd_robust *robust) {
    assert(robust->fit->column_count > 1);
    const size_t count = robust->fit->column_count - 1;
    const struct evd_matrix contrasts = evd_matrix_new(count, count + 1, robust->arena),
                            factor = evd_matrix_new(count, count, robust->arena),
                            estimates = evd_matrix_new(count, 1, robust->arena);
    for (size_t s = 0; s < count; s++) {
        evd_matrix_row(contrasts, s)[s + 1] = 1;
        estimates.cells[s] = evd_mixed_standardised_coefficient(robust->fit, s + 1);
    }
    const double wishart_df = factorise(robust, contrasts, factor), df = wishart_df - (double)(count - 1);
    if (!(df > LEAST_EXPECTED)) return (struct evd_meta_q_test){.p = 1};
    evd_matrix_divide(factor, estimates);
    const double f = evd_dot_product(estimates.cells, estimates.cells, count) * df / wishart_df / (double)count;
    return (struct evd_meta_q_test){
        .q = f, .df = count, .robust_df = df, .p = evd_fractional_f_p_value(f, (double)count, df)};
}
