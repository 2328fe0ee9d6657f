#include "evidenced/synthesis/domain/manuscript/open_findings.h"

#include "evidenced/synthesis/domain/manuscript/prose.h"

#include <assert.h>

void evd_open_findings_write(const struct evd_open_finding_kind *kinds, size_t kind_count, bool is_sealed,
                             bool lacks_title, struct evd_builder *builder) {
    if (is_sealed && !lacks_title && kind_count == 0) return;
    evd_prose_section(builder, 1, "open-findings", "To fix before submission");
    if (!is_sealed)
        evd_builder_gap(builder, EVD_PLACE_AUTHORS,
                        "Work that was still being saved may be missing. Download the manuscript again.");
    if (lacks_title) {
        evd_builder_list_item(builder);
        evd_builder_gap(builder, EVD_PLACE_AUTHORS,
                        "The title is the name of the imported file. Give the project the title of the review.");
    }
    for (size_t i = 0; i < kind_count; i++) {
        assert(kinds[i].count > 0);
        evd_builder_list_item(builder);
        evd_builder_gap(builder, EVD_PLACE_CHECKS, EVD_TEXT_FMT " (%s). " EVD_TEXT_FMT, EVD_TEXT_ARG(kinds[i].title),
                        kinds[i].waiting_studies > 0
                            ? evd_prose_count(builder, kinds[i].waiting_studies, "study", "studies")
                            : evd_prose_count(builder, kinds[i].count, "open problem", "open problems"),
                        EVD_TEXT_ARG(kinds[i].effect));
    }
}
