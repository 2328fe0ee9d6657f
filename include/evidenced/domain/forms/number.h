/*
 * Reading a number as papers and spreadsheets print it. Text with two possible meanings is never guessed at. Pure.
 * The console has the same grammar in numbers.ts, and tests/fixtures/numbers.json tests both.
 */
#ifndef EVIDENCED_DOMAIN_NUMBER_H
#define EVIDENCED_DOMAIN_NUMBER_H

#include "evidenced/base/arena.h"
#include "evidenced/base/text.h"

enum evd_number_status {
    EVD_NUMBER_READ,
    EVD_NUMBER_SPACED, /* such as 954 412: one number only if the text is known to be one cell */
    EVD_NUMBER_AMBIGUOUS,
    EVD_NUMBER_INVALID,
};

/** If read or spaced, *ret_number is a valid decimal or integer answer, with the decimal places that were typed. */
enum evd_number_status evd_number_read(struct evd_text typed, bool is_integer, struct evd_arena *arena,
                                       struct evd_text *ret_number);

#endif
