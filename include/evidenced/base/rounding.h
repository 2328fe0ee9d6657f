/* Rounding for people to read. web/src/rules/rounding.ts has the same rule. */
#ifndef EVIDENCED_BASE_ROUNDING_H
#define EVIDENCED_BASE_ROUNDING_H

/**
 * Round to the 10 significant digits that the API sends, and those to `decimals` places with halves away from zero:
 * 0.625 gives 0.63, and 1.005 gives 1.01, where printf alone gives 0.62 and 1.00. Never returns a negative zero.
 */
double evd_round(double number, int decimals);

/** The same, to a number of significant digits. */
double evd_round_significant(double number, int digits);

#endif
