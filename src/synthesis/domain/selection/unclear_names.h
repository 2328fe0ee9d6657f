/* Where an analysis rests on a word that may mean something else. Each is a finding, and changes no number. Pure. */
#ifndef SYNTHESIS_DOMAIN_SELECTION_UNCLEAR_NAMES_H
#define SYNTHESIS_DOMAIN_SELECTION_UNCLEAR_NAMES_H

#include "evidenced/synthesis/domain/analysis/pooling.h"
#include "synthesis/domain/analysis/rows.h"

/**
 * Sets `opposed_controls` and the view's `unclear_names`. Its studies and rows are final. `exclusions` are from
 * evd_exclusions_by_study.
 */
void evd_unclear_names_find(const struct evd_analysis_rules *rules, const struct evd_review_data *data,
                            const struct evd_uuid_map *exclusions, struct evd_pooling *pooling);

/** Adds the subgroups that may be one, and those of a total that may hold the same participants. */
void evd_unclear_subgroups_find(const struct evd_analysis_rows *rows, bool has_total, struct evd_analysis_result *view);

#endif
