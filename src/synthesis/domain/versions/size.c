#include "evidenced/synthesis/domain/versions/size.h"

#include "evidenced/synthesis/domain/manuscript/builder.h"

enum {
    LEAST_LISTING_BYTES = 100,
    TYPICAL_LISTING_BYTES = 250,
    PLOT_NOTE_BYTES = 20, /* a forest plot names the studies that it leaves out */
    CELL_OVERHEAD_BYTES = 150
};

static_assert(EVD_MANUSCRIPT_BYTES + EVD_MANUSCRIPT_RESERVE_BYTES < EVD_LIMIT_VERSION_BYTES,
              "a version holds its manuscript");

enum evd_review_fit evd_review_fit_estimate(struct evd_review_size size) {
    const size_t text_bytes =
        size.reports * EVD_TYPICAL_REPORT_BYTES + size.cells * CELL_OVERHEAD_BYTES + size.cell_bytes;
    const size_t manuscript_bytes =
        text_bytes + size.rows * EVD_TYPICAL_MANUSCRIPT_ROW_BYTES + size.listings * PLOT_NOTE_BYTES;
    /* A version has the cells a second time, as Markdown. */
    const size_t version_bytes = text_bytes + size.cell_bytes + size.rows * EVD_TYPICAL_VERSION_ROW_BYTES +
                                 size.listings * TYPICAL_LISTING_BYTES;
    if (size.reports > EVD_MANUSCRIPT_REPORTS) return EVD_REVIEW_EXCEEDS_REPORTS;
    if (manuscript_bytes > EVD_MANUSCRIPT_BYTES) return EVD_REVIEW_EXCEEDS_MANUSCRIPT;
    return version_bytes > EVD_LIMIT_VERSION_BYTES ? EVD_REVIEW_EXCEEDS_VERSION : EVD_REVIEW_FITS;
}

static_assert(EVD_LIMIT_VERSION_BYTES / EVD_MIB == 64 && EVD_MANUSCRIPT_BYTES / EVD_MIB == 32 &&
                  EVD_MANUSCRIPT_REPORTS == 5000,
              "the warnings name these limits");

const char *evd_review_fit_warning(enum evd_review_fit fit) {
    switch (fit) {
    case EVD_REVIEW_EXCEEDS_VERSION:
        return "This review is probably too large to be saved as a version, which holds 64 MiB. "
               "Remove the analyses that you do not report before you save one.";
    case EVD_REVIEW_EXCEEDS_MANUSCRIPT:
        return "This review is probably too large for a manuscript, which holds 32 MiB and leaves out the tables and "
               "plots beyond that. It may also be too large for a version. Keep fewer analyses or characteristics.";
    case EVD_REVIEW_EXCEEDS_REPORTS:
        return "This review includes more than 5,000 reports, so it can have no manuscript, version or reader's page.";
    case EVD_REVIEW_FITS: break;
    }
    return NULL;
}

size_t evd_manuscript_picture_bytes(const struct evd_manuscript *manuscript) {
    size_t size_bytes = 0;
    for (size_t i = 0; i < manuscript->sections.count; i++)
        for (size_t at = 0; at < manuscript->sections.items[i].blocks.count; at++) {
            const struct evd_manuscript_figure *figure = manuscript->sections.items[i].blocks.items[at].figure;
            if (figure != NULL && figure->pages.count > 0 && figure->kind.value == EVD_FIGURE_OUTSIDE)
                size_bytes += figure->pages.items[0].svg.size_bytes;
        }
    return size_bytes;
}

bool evd_listings_exceed_version(size_t listings) {
    return listings > EVD_LIMIT_VERSION_BYTES / LEAST_LISTING_BYTES;
}
