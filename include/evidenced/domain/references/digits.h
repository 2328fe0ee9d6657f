/* Years and serial numbers, as keyboards and spreadsheets respell them. Pure. */
#ifndef EVIDENCED_DOMAIN_DIGITS_H
#define EVIDENCED_DOMAIN_DIGITS_H

#include "evidenced/base/text.h"

enum { EVD_DIGITS_BYTES = 64 };

/**
 * The text with ASCII digits and spaces, trimmed, and without invisible characters. If all of it is a whole number,
 * such as `2,019`, `2019.0` or `2.019E+03`, only its digits. `2.02E+03` has lost one, and stays.
 *
 * In `buffer`. A text that is too long for it, or not UTF-8, is returned unchanged.
 */
struct evd_text evd_digits_normalise(struct evd_text text, char buffer[EVD_DIGITS_BYTES]);

#endif
