/* Whether a review fits in a manuscript and in a version, judged from counts before either is built. Pure. */
#ifndef EVIDENCED_SYNTHESIS_DOMAIN_VERSIONS_SIZE_H
#define EVIDENCED_SYNTHESIS_DOMAIN_VERSIONS_SIZE_H

#include "evidenced/base/limits.h"

/* More included reports are refused. More excluded ones are counted, but not listed. */
enum { EVD_MANUSCRIPT_REPORTS = 5000 };

/* Typical sizes, measured on imported means of two arms and rounded up. A row is one of a forest plot. */
enum {
    EVD_TYPICAL_REPORT_BYTES = 800,
    EVD_TYPICAL_MANUSCRIPT_ROW_BYTES = 1300,
    EVD_TYPICAL_VERSION_ROW_BYTES = 5800,
    EVD_TYPICAL_PAGE_ROW_BYTES = 3700
};

struct evd_manuscript;

struct evd_review_size {
    size_t reports;    /* included */
    size_t listings;   /* every analysis lists every included study, with or without a row */
    size_t rows;       /* of all forest plots */
    size_t cells;      /* characteristics and judgements of all included studies */
    size_t cell_bytes; /* of their text */
};

enum evd_review_fit {
    EVD_REVIEW_FITS,
    EVD_REVIEW_EXCEEDS_VERSION,    /* it can still have a manuscript and a reader's page */
    EVD_REVIEW_EXCEEDS_MANUSCRIPT, /* which then leaves out tables or plots */
    EVD_REVIEW_EXCEEDS_REPORTS     /* of a manuscript */
};

/** An estimate from typical sizes. Use it to warn, never to refuse. */
enum evd_review_fit evd_review_fit_estimate(struct evd_review_size size);

/** The warning to show to the authors, or NULL if the review fits. */
const char *evd_review_fit_warning(enum evd_review_fit fit);

/** The size of the manuscript's uploaded figures, which have a limit of their own. */
size_t evd_manuscript_picture_bytes(const struct evd_manuscript *manuscript);

/** Do so many listings exceed a version, even if each is as short as it can be? */
bool evd_listings_exceed_version(size_t listings);

#endif
