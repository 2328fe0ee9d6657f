/* What the writers of an analysis's files are given. */
#ifndef EVIDENCED_SRC_EXPORT_ANALYSIS_REPORT_H
#define EVIDENCED_SRC_EXPORT_ANALYSIS_REPORT_H

#include "evidenced/domain/analysis/pooling.h"
#include "evidenced/formats/meta_write.h"

/** In the arena. Borrows the pooling. */
struct evd_meta_report evd_analysis_report(const struct evd_pooling *pooling, struct evd_arena *arena);

#endif
