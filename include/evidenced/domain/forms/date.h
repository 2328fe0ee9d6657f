/* Reads a date as people write it. Pure. */
#ifndef EVIDENCED_DOMAIN_DATE_H
#define EVIDENCED_DOMAIN_DATE_H

#include "evidenced/base/text.h"

/**
 * The date as YYYY-MM-DD, in the arena, without any time of day. The day may not exist in that month.
 *
 * It needs a day, a month and a year of four digits. Months may have English names, and numbers between points start
 * with the day. Other text, and a date with two readings such as 1/3/2026, is returned unchanged.
 */
struct evd_text evd_date_read(struct evd_text text, struct evd_arena *arena);

#endif
