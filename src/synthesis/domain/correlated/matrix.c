/* The eigenvalues come from Householder's reflections, and then implicit QR steps with Wilkinson's shift. */
#include "synthesis/domain/correlated/matrix.h"

#include "synthesis/domain/analysis/mixed_model.h"

#include <assert.h>
#include <float.h>
#include <math.h>

enum { MOST_STEPS_PER_VALUE = 30, LANES = 4 };

/*
 * These loops take most of a large fit's time. They handle several cells in each turn, which lets the compiler use
 * vector instructions and the processor overlap the additions. Each sum keeps its order, and so its rounding.
 */

void evd_vector_add(double *restrict to, double factor, const double *restrict from, size_t count) {
    size_t at = 0;
    for (; at + LANES <= count; at += LANES)
        for (size_t lane = 0; lane < LANES; lane++)
            to[at + lane] += factor * from[at + lane];
    for (; at < count; at++)
        to[at] += factor * from[at];
}

/* Subtracts a * x + b * y. */
static void subtract_both(double *restrict from, double a, const double *restrict x, double b, const double *restrict y,
                          size_t count) {
    size_t at = 0;
    for (; at + LANES <= count; at += LANES)
        for (size_t lane = 0; lane < LANES; lane++)
            from[at + lane] -= a * x[at + lane] + b * y[at + lane];
    for (; at < count; at++)
        from[at] -= a * x[at] + b * y[at];
}

void evd_matrix_multiply(const double *cells, size_t stride, size_t rows, size_t columns, const double *vector,
                         double *ret_product) {
    size_t i = 0;
    for (; i + 4 <= rows; i += 4) {
        const double *row = cells + i * stride;
        double first = 0, second = 0, third = 0, fourth = 0;
        for (size_t j = 0; j < columns; j++) {
            first += row[j] * vector[j];
            second += row[stride + j] * vector[j];
            third += row[2 * stride + j] * vector[j];
            fourth += row[3 * stride + j] * vector[j];
        }
        memcpy(ret_product + i, (double[]){first, second, third, fourth}, 4 * sizeof(double));
    }
    for (; i < rows; i++)
        ret_product[i] = evd_dot_product(cells + i * stride, vector, columns);
}

bool evd_matrix_factorise(struct evd_matrix matrix, double least) {
    assert(matrix.rows == matrix.columns);
    for (size_t i = 0; i < matrix.rows; i++) {
        double *row = evd_matrix_row(matrix, i);
        for (size_t j = 0; j < i; j++)
            row[j] = (row[j] - evd_dot_product(row, evd_matrix_row(matrix, j), j)) / evd_matrix_row(matrix, j)[j];
        const double pivot = row[i] - evd_dot_product(row, row, i);
        if (!(pivot > least)) return false;
        row[i] = sqrt(pivot);
    }
    return true;
}

void evd_matrix_divide(struct evd_matrix factor, struct evd_matrix block) {
    assert(factor.rows == block.rows);
    for (size_t i = 0; i < block.rows; i++) {
        double *row = evd_matrix_row(block, i);
        for (size_t k = 0; k < i; k++)
            for (size_t j = 0; j < block.columns; j++)
                row[j] -= evd_matrix_row(factor, i)[k] * evd_matrix_row(block, k)[j];
        for (size_t j = 0; j < block.columns; j++)
            row[j] /= evd_matrix_row(factor, i)[i];
    }
}

/* Clears row and column `k` beyond their next cell, and returns that. `work` has room for a row. */
static double reflect(struct evd_matrix matrix, size_t k, struct evd_matrix block, double *work) {
    const size_t first = k + 1, count = matrix.rows - first;
    double *normal = evd_matrix_row(matrix, k) + first;
    const double rest = evd_dot_product(normal + 1, normal + 1, count - 1);
    if (rest == 0) return normal[0];
    const double next = -copysign(sqrt(normal[0] * normal[0] + rest), normal[0]);
    normal[0] -= next;
    const double scale = 2 / (normal[0] * normal[0] + rest);
    evd_matrix_multiply(evd_matrix_row(matrix, first) + first, matrix.columns, count, count, normal, work);
    for (size_t i = 0; i < count; i++)
        work[i] *= scale;
    const double along = scale * evd_dot_product(work, normal, count) / 2;
    for (size_t i = 0; i < count; i++)
        work[i] -= along * normal[i];
    for (size_t i = 0; i < count; i++)
        subtract_both(evd_matrix_row(matrix, first + i) + first, normal[i], work, work[i], normal, count);
    for (size_t j = 0; j < block.columns; j++) {
        double product = 0;
        for (size_t i = 0; i < count; i++)
            product += normal[i] * evd_matrix_row(block, first + i)[j];
        for (size_t i = 0; i < count; i++)
            evd_matrix_row(block, first + i)[j] -= scale * product * normal[i];
    }
    return next;
}

struct tridiagonal {
    double *diagonal, *beside;
};

static bool splits_after(struct tridiagonal matrix, size_t k) {
    return fabs(matrix.beside[k]) <= DBL_EPSILON * (fabs(matrix.diagonal[k]) + fabs(matrix.diagonal[k + 1]));
}

static void rotate_rows(struct evd_matrix block, size_t k, double c, double s) {
    double *upper = evd_matrix_row(block, k), *lower = evd_matrix_row(block, k + 1);
    for (size_t j = 0; j < block.columns; j++) {
        const double above = upper[j];
        upper[j] = c * above + s * lower[j];
        lower[j] = c * lower[j] - s * above;
    }
}

/* On the rows from `first` to `last`, between which it does not split. */
static void step(struct tridiagonal matrix, size_t first, size_t last, struct evd_matrix block) {
    double *d = matrix.diagonal, *e = matrix.beside;
    const double half = (d[last - 1] - d[last]) / 2;
    const double shift = d[last] - e[last - 1] * e[last - 1] / (half + copysign(hypot(half, e[last - 1]), half));
    double x = d[first] - shift, bulge = e[first];
    for (size_t k = first; k < last; k++) {
        const double length = hypot(x, bulge), c = length > 0 ? x / length : 1, s = length > 0 ? bulge / length : 0;
        const double upper = d[k], lower = d[k + 1], between = e[k];
        if (k > first) e[k - 1] = length;
        d[k] = c * c * upper + 2 * c * s * between + s * s * lower;
        d[k + 1] = s * s * upper - 2 * c * s * between + c * c * lower;
        x = e[k] = c * s * (lower - upper) + (c * c - s * s) * between;
        if (k + 1 < last) {
            bulge = s * e[k + 1];
            e[k + 1] *= c;
        }
        rotate_rows(block, k, c, s);
    }
}

double *evd_matrix_diagonalise(struct evd_matrix matrix, struct evd_matrix block, struct evd_arena *arena) {
    const size_t size = matrix.rows;
    assert(size > 0 && matrix.columns == size && block.rows == size);
    const struct tridiagonal reduced = {.diagonal = EVD_NEW_ARRAY(arena, double, size),
                                        .beside = EVD_NEW_ARRAY(arena, double, size)};
    for (size_t k = 0; k + 1 < size; k++)
        reduced.beside[k] = reflect(matrix, k, block, reduced.diagonal);
    for (size_t k = 0; k < size; k++)
        reduced.diagonal[k] = evd_matrix_row(matrix, k)[k];
    for (size_t last = size - 1, steps = 0; last > 0;) {
        size_t first = last;
        while (first > 0 && !splits_after(reduced, first - 1))
            first--;
        if (first == last)
            last--;
        else if (++steps > MOST_STEPS_PER_VALUE * size)
            return NULL;
        else
            step(reduced, first, last, block);
    }
    return reduced.diagonal;
}
