/* The results that are in no analysis, for the manuscript, paper.zip and their own routes. */
#ifndef SYNTHESIS_REPORTS_ANALYSES_NOT_POOLED_H
#define SYNTHESIS_REPORTS_ANALYSES_NOT_POOLED_H

#include "synthesis/reports/analyses/analyses.h"

/** Nothing if every result is pooled, or if the analyses are left out. */
void evd_paper_add_not_pooled(struct evd_paper *paper);

extern const struct evd_export_source evd_source_not_pooled, evd_source_not_pooled_table;

#endif
