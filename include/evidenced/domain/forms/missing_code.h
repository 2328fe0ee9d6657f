/* Numbers such as -99 and 9999, which a spreadsheet may use for a missing value. Pure. */
#ifndef EVIDENCED_DOMAIN_MISSING_CODE_H
#define EVIDENCED_DOMAIN_MISSING_CODE_H

#include "evidenced/base/arena.h"
#include "evidenced/base/text.h"

#include <stdint.h>

/** The number in a trimmed cell if it is 999, -9, -77, 8888 or the like, also with decimal zeros. Otherwise 0. */
int64_t evd_missing_code_in(struct evd_text cell);

/* The least and the greatest of a column's other numbers; NaN if it has none. */
struct evd_number_extent {
    double least, greatest;
};

/** Is the code so unlike the column's other numbers that a person must say what it is? */
bool evd_missing_code_is_doubtful(int64_t code, struct evd_number_extent others);

/**
 * Is the code seldom a real number, so that an answer about it holds in every column? A mean can be -9 and a trial can
 * have 999 participants, in a file that also uses these as codes.
 */
static inline bool evd_missing_code_is_rare(int64_t code) {
    return code < -10;
}

/** Does the answer that the code is missing apply to a column? Elsewhere the code is a number. */
static inline bool evd_missing_code_takes_answer(int64_t code, struct evd_number_extent others) {
    return evd_missing_code_is_rare(code) || evd_missing_code_is_doubtful(code, others);
}

/* The ids by which a request answers whether a code is a missing value. */
struct evd_missing_code_ids {
    struct evd_text own;     /* of the question: "code:999:Sheet:4", or `general` for a rare code */
    struct evd_text general; /* "code:999", which answers for every column without an answer of its own */
};

/** `sheet` may be empty, and `column` counts from 0. In the arena. */
struct evd_missing_code_ids evd_missing_code_ids_of(int64_t code, struct evd_text sheet, size_t column,
                                                    struct evd_arena *arena);

#endif
