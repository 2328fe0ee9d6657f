/* Dense matrices, stored row by row. Pure. */
#ifndef SYNTHESIS_DOMAIN_CORRELATED_MATRIX_H
#define SYNTHESIS_DOMAIN_CORRELATED_MATRIX_H

#include "evidenced/base/arena.h"

struct evd_matrix {
    double *cells;
    size_t rows, columns;
};

/** All zero, in the arena. */
static inline struct evd_matrix evd_matrix_new(size_t rows, size_t columns, struct evd_arena *arena) {
    return (struct evd_matrix){.cells = EVD_NEW_ARRAY(arena, double, rows *columns), .rows = rows, .columns = columns};
}

static inline double *evd_matrix_row(struct evd_matrix matrix, size_t row) {
    return matrix.cells + row * matrix.columns;
}

/** Adds `factor` times `from` to `to`, which does not overlap it. */
void evd_vector_add(double *restrict to, double factor, const double *restrict from, size_t count);

/** Multiplies `vector` by a part of a matrix, which begins at `cells` and whose rows lie `stride` cells apart. */
void evd_matrix_multiply(const double *cells, size_t stride, size_t rows, size_t columns, const double *vector,
                         double *ret_product);

/** Replaces the lower half of a symmetric matrix by its Cholesky factor. False unless each pivot is above `least`. */
bool evd_matrix_factorise(struct evd_matrix matrix, double least);

/** Replaces `block` by the inverse of that factor times it. */
void evd_matrix_divide(struct evd_matrix factor, struct evd_matrix block);

/**
 * The eigenvalues of a symmetric matrix, in the arena and in no order. NULL if the search does not converge.
 *
 * It overwrites the matrix, and replaces `block`, which has as many rows, by the eigenvectors' products with it. That
 * takes a fraction of the time that the eigenvectors themselves would.
 */
double *evd_matrix_diagonalise(struct evd_matrix matrix, struct evd_matrix block, struct evd_arena *arena);

#endif
