/* The section that lists what the authors must settle before they submit. Pure. */
#ifndef EVIDENCED_SYNTHESIS_DOMAIN_MANUSCRIPT_OPEN_FINDINGS_H
#define EVIDENCED_SYNTHESIS_DOMAIN_MANUSCRIPT_OPEN_FINDINGS_H

#include "evidenced/synthesis/domain/manuscript/builder.h"

/* The open findings of one kind of check, without their details, which may name members. */
struct evd_open_finding_kind {
    struct evd_text title, effect;
    int64_t count;
    int64_t waiting_studies; /* of a kind that stands for open work, which every page counts in studies */
};

/** Nothing if no finding is open and the cut is sealed, which means that no work was still being saved. */
void evd_open_findings_write(const struct evd_open_finding_kind *kinds, size_t kind_count, bool is_sealed,
                             bool lacks_title, struct evd_builder *builder);

#endif
