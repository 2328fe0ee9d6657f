/* Decodes an uploaded figure within the daemon's memory budget. */
#ifndef EVIDENCED_SYNTHESIS_REPORTS_COUNTS_THEMES_OUTSIDE_DECODED_PICTURE_H
#define EVIDENCED_SYNTHESIS_REPORTS_COUNTS_THEMES_OUTSIDE_DECODED_PICTURE_H

#include "evidenced/synthesis/formats/figures/picture.h"

/** evd_picture_of, then evd_picture_decode. The decoder's memory is charged to the arena's account meanwhile. */
struct evd_picture evd_picture_decoded(struct evd_text bytes, const struct evd_arena *arena);

/** Likewise, but trusts the header if the budget could never hold the decoder: a stored figure must stay readable. */
struct evd_picture evd_stored_picture_decoded(struct evd_text bytes, const struct evd_arena *arena);

#endif
