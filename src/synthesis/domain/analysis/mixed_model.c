/*
 * A study's covariance matrix is diagonal plus a constant. Its rows therefore split into their weighted mean and their
 * deviations from it, which are independent, and no matrix is larger than the number of columns.
 */
#include "synthesis/domain/analysis/mixed_model.h"

#include "evidenced/base/array.h"
#include "evidenced/base/sha256.h"
#include "synthesis/domain/correlated/solve.h"

#include <assert.h>
#include <math.h>

/* GCC's analyzer forgets `column_count` between the loop that fills a vector and one that reads it. */
#ifndef __clang__
#pragma GCC diagnostic ignored "-Wanalyzer-use-of-uninitialized-value"
#endif

/* What must remain of a column's sum of squares once the earlier columns are taken out. */
static const double INDEPENDENT = 1e-10, SOLVABLE = 1e-15;

struct study {
    size_t first, end;
    double row_weights;                               /* the sum of 1 / (variance + within) */
    double weight;                                    /* of its mean: 1 / (1 / row_weights + between) */
    double effect, design[EVD_META_MAX_COEFFICIENTS]; /* weighted means */
};

static const double *design_row(const struct evd_mixed_data *data, size_t row) {
    return data->design + row * data->column_count;
}

static_assert(sizeof(struct evd_mixed_data) == 8 * sizeof(void *) + sizeof(double), "add a new member to the key");

evd_uuid evd_mixed_memo_key(const char *step, const struct evd_mixed_data *data, const void *arguments,
                            size_t arguments_bytes) {
    struct evd_sha256_running running;
    evd_sha256_begin(&running);
    for (size_t row = 0; row < data->row_count; row++) /* member by member, because an effect has padding */
        evd_sha256_add(&running, (double[]){data->effects[row].estimate, data->effects[row].variance},
                       2 * sizeof(double));
    const struct evd_sha256 effects = evd_sha256_so_far(&running);
    const struct evd_text parts[] = {
        {(const char *)effects.bytes, sizeof effects.bytes},
        {(const char *)data->studies, data->row_count * sizeof *data->studies},
        {(const char *)data->design, data->row_count * data->column_count * sizeof *data->design},
        {(const char *)data->samples, data->samples == NULL ? 0 : data->row_count * sizeof *data->samples},
        {(const char *)&data->correlation, sizeof data->correlation},
        {arguments, arguments_bytes}};
    return evd_uuid_derive(step, parts, EVD_COUNT_OF(parts));
}

static void read_study(const struct evd_mixed_data *data, struct evd_mixed_variances variances, size_t first,
                       struct study *study) {
    size_t columns = data->column_count, row = first;
    double total = 0, effect = 0;
    for (size_t j = 0; j < columns; j++)
        study->design[j] = 0;
    for (; row < data->row_count && data->studies[row] == data->studies[first]; row++) {
        double weight = 1 / (data->effects[row].variance + variances.within);
        total += weight;
        effect += weight * data->effects[row].estimate;
        for (size_t j = 0; j < columns; j++)
            study->design[j] += weight * design_row(data, row)[j];
    }
    for (size_t j = 0; j < columns; j++)
        study->design[j] /= total;
    study->first = first;
    study->end = row;
    study->row_weights = total;
    study->weight = total / (1 + total * variances.between);
    study->effect = effect / total;
}

void evd_mixed_clear(struct evd_mixed_fit *fit, size_t columns) {
    assert(columns >= 1 && columns <= EVD_META_MAX_COEFFICIENTS);
    fit->column_count = columns;
    for (size_t i = 0; i < columns; i++) {
        fit->coefficients[i] = 0;
        memset(fit->factor[i], 0, columns * sizeof(double));
    }
    fit->q = fit->deviance = 0;
    fit->traces = fit->squares = (struct evd_mixed_variances){0};
}

/* Until they are solved, the normal equations are kept in `factor` and `coefficients`. */
void evd_mixed_add_equation(struct evd_mixed_fit *fit, const double *row, double effect, double weight) {
    for (size_t i = 0; i < fit->column_count; i++) {
        fit->coefficients[i] += weight * row[i] * effect;
        for (size_t j = 0; j <= i; j++)
            fit->factor[i][j] += weight * row[i] * row[j];
    }
}

/* Cholesky, in place. Returns the first column of which less than `least` remains, or the number of columns. */
static size_t factorise(struct evd_mixed_fit *fit, double least) {
    for (size_t i = 0; i < fit->column_count; i++) {
        double *row = fit->factor[i];
        for (size_t j = 0; j < i; j++)
            row[j] = (row[j] - evd_dot_product(row, fit->factor[j], j)) / fit->factor[j][j];
        double rest = row[i] - evd_dot_product(row, row, i);
        if (!(rest > least * row[i])) return i;
        row[i] = sqrt(rest);
    }
    return fit->column_count;
}

void evd_mixed_standardise(const struct evd_mixed_fit *fit, const double *given, double *solved) {
    for (size_t i = 0; i < fit->column_count; i++)
        solved[i] = (given[i] - evd_dot_product(fit->factor[i], solved, i)) / fit->factor[i][i];
}

bool evd_mixed_factorise(struct evd_mixed_fit *fit) {
    return factorise(fit, SOLVABLE) == fit->column_count;
}

void evd_mixed_substitute(const struct evd_mixed_fit *fit, const double *given, double *solved) {
    evd_mixed_standardise(fit, given, solved);
    for (size_t i = fit->column_count; i-- > 0;) {
        for (size_t j = i + 1; j < fit->column_count; j++)
            solved[i] -= fit->factor[j][i] * solved[j];
        solved[i] /= fit->factor[i][i];
    }
}

void evd_mixed_solve_coefficients(struct evd_mixed_fit *fit) {
    evd_mixed_substitute(fit, fit->coefficients, fit->coefficients);
    for (size_t i = fit->column_count; i-- > 0;)
        fit->deviance += 2 * log(fit->factor[i][i]);
}

double evd_mixed_variance_at(const struct evd_mixed_fit *fit, const double *row) {
    double solved[EVD_META_MAX_COEFFICIENTS];
    evd_mixed_standardise(fit, row, solved);
    return evd_dot_product(solved, solved, fit->column_count);
}

double evd_mixed_standardised_coefficient(const struct evd_mixed_fit *fit, size_t column) {
    double standardised = 0;
    for (size_t i = column; i < fit->column_count; i++)
        standardised += fit->factor[i][column] * fit->coefficients[i];
    return standardised;
}

/* Without its first row and column, the factor is that of the other coefficients' inverse covariance. */
double evd_mixed_joint_statistic(const struct evd_mixed_fit *fit) {
    double statistic = 0;
    for (size_t j = 1; j < fit->column_count; j++) {
        const double standardised = evd_mixed_standardised_coefficient(fit, j);
        statistic += standardised * standardised;
    }
    return statistic;
}

static void add_equations(const struct evd_mixed_data *data, const struct study *study, double within,
                          struct evd_mixed_fit *fit) {
    evd_mixed_add_equation(fit, study->design, study->effect, study->weight);
    if (study->end - study->first == 1) return;
    for (size_t row = study->first; row < study->end; row++) {
        double deviation[EVD_META_MAX_COEFFICIENTS];
        for (size_t j = 0; j < fit->column_count; j++)
            deviation[j] = design_row(data, row)[j] - study->design[j];
        evd_mixed_add_equation(fit, deviation, data->effects[row].estimate - study->effect,
                               1 / (data->effects[row].variance + within));
    }
}

static void add_residuals(const struct evd_mixed_data *data, const struct study *study, double within,
                          struct evd_mixed_fit *fit) {
    size_t columns = fit->column_count;
    double mean = study->effect - evd_dot_product(study->design, fit->coefficients, columns);
    double kept = study->weight / study->row_weights; /* the share of the rows' weight that their mean keeps */
    fit->q += study->weight * mean * mean;
    fit->deviance -= log(kept);
    fit->traces.between += study->weight * (1 - study->weight * evd_mixed_variance_at(fit, study->design));
    fit->squares.between += study->weight * mean * study->weight * mean;
    for (size_t row = study->first; row < study->end; row++) {
        double weight = 1 / (data->effects[row].variance + within), weighted[EVD_META_MAX_COEFFICIENTS];
        double deviation =
            data->effects[row].estimate - evd_dot_product(design_row(data, row), fit->coefficients, columns) - mean;
        double share = weight / study->row_weights, residual = weight * (deviation + kept * mean);
        for (size_t j = 0; j < columns; j++)
            weighted[j] = weight * (design_row(data, row)[j] - study->design[j] + kept * study->design[j]);
        fit->q += weight * deviation * deviation;
        fit->deviance -= log(weight);
        fit->traces.within += weight * (1 - share + kept * share) - evd_mixed_variance_at(fit, weighted);
        fit->squares.within += residual * residual;
    }
}

bool evd_mixed_solve(const struct evd_mixed_data *data, struct evd_mixed_variances variances,
                     struct evd_mixed_fit *fit) {
    assert(data->row_count > data->column_count);
    if (data->samples != NULL) return evd_correlated_solve(data, variances, fit);
    struct study study = {0};
    evd_mixed_clear(fit, data->column_count);
    for (size_t row = 0; row < data->row_count; row = study.end) {
        read_study(data, variances, row, &study);
        add_equations(data, &study, variances.within, fit);
    }
    if (!evd_mixed_factorise(fit)) return false;
    evd_mixed_solve_coefficients(fit);
    for (size_t row = 0; row < data->row_count; row = study.end) {
        read_study(data, variances, row, &study);
        add_residuals(data, &study, variances.within, fit);
    }
    fit->deviance += fit->q;
    return isfinite(fit->deviance);
}

static size_t factorise_unweighted(const struct evd_mixed_data *data, struct evd_mixed_fit *fit) {
    evd_mixed_clear(fit, data->column_count);
    for (size_t row = 0; row < data->row_count; row++)
        evd_mixed_add_equation(fit, design_row(data, row), 0, 1);
    return factorise(fit, INDEPENDENT);
}

size_t evd_mixed_dependent_column(const struct evd_mixed_data *data) {
    struct evd_mixed_fit fit;
    return factorise_unweighted(data, &fit);
}

/*
 * REML sees only the residuals. Among them, the matrix that marks pairs of rows of one study must not be a multiple of
 * the identity. So its eigenvalues must differ, which their sum and their sum of squares show.
 */
bool evd_mixed_has_levels(const struct evd_mixed_data *data) {
    struct evd_mixed_fit fit, products;
    size_t columns = data->column_count;
    if (factorise_unweighted(data, &fit) < columns) return false;
    evd_mixed_clear(&products, columns);
    double sum = 0, squares = 0;
    for (size_t first = 0, row = 0; first < data->row_count; first = row) {
        double projected[EVD_META_MAX_COEFFICIENTS] = {0};
        for (; row < data->row_count && data->studies[row] == data->studies[first]; row++)
            for (size_t j = 0; j < columns; j++)
                projected[j] += design_row(data, row)[j];
        evd_mixed_standardise(&fit, projected, projected);
        evd_mixed_add_equation(&products, projected, 0, 1);
        double size = (double)(row - first), explained = evd_dot_product(projected, projected, columns);
        sum += size - explained;
        squares += size * (size - 2 * explained);
    }
    for (size_t i = 0; i < columns; i++)
        for (size_t j = 0; j <= i; j++)
            squares += (i == j ? 1 : 2) * products.factor[i][j] * products.factor[i][j];
    return squares - sum * sum / (double)(data->row_count - columns) > 1e-6;
}
