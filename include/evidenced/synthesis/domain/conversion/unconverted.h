/* An analysis again, without the rows that rest on a chosen conversion. Pure. */
#ifndef EVIDENCED_SYNTHESIS_DOMAIN_CONVERSION_UNCONVERTED_H
#define EVIDENCED_SYNTHESIS_DOMAIN_CONVERSION_UNCONVERTED_H

#include "evidenced/synthesis/domain/analysis/meta.h"

/**
 * Sets `unconverted` of the result, and of each subgroup, that has converted rows and others.
 *
 * asked   the settings before the fit, since converted rows may be what ruled out Mantel-Haenszel
 */
void evd_meta_add_unconverted(struct evd_meta_result *result, struct evd_meta_settings asked, struct evd_arena *arena);

/** Counts the estimable rows of one subgroup that are converted. The index after the last subgroup counts all rows. */
size_t evd_meta_converted_count(const struct evd_meta_result *result, size_t subgroup);

#endif
