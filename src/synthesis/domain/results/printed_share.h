/* The percentage that a paper prints beside a count, compared with the count's n. Pure. */
#ifndef SYNTHESIS_DOMAIN_RESULTS_PRINTED_SHARE_H
#define SYNTHESIS_DOMAIN_RESULTS_PRINTED_SHARE_H

#include "evidenced/base/text.h"

/* In rising order of weight: one percentage that fits outweighs the others. */
enum evd_share_fit { EVD_SHARE_NOT_PRINTED, EVD_SHARE_DIFFERS, EVD_SHARE_FITS };

/**
 * Looks in a quote for `count` with its percentage: "5 (20%)", "20% (5)", or "5 (20)" as the whole text.
 *
 * The percentage may be rounded or truncated. The 20 of "5 (20)" also fits if it is `size` itself.
 */
enum evd_share_fit evd_printed_share_fit(struct evd_text text, double count, double size);

/** Likewise for a percentage that is stored as a decimal. It may be empty. */
enum evd_share_fit evd_percent_fit(struct evd_text percent, double count, double size);

#endif
