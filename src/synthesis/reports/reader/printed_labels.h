/* The study labels that saved versions have printed, which later reports must not give to other studies. */
#ifndef SYNTHESIS_REPORTS_READER_PRINTED_LABELS_H
#define SYNTHESIS_REPORTS_READER_PRINTED_LABELS_H

#include "synthesis/reports/reader/report.h"

/** The file that a version of this report stores: the earlier labels and the report's. Fetches. StoreCorrupt. */
struct evd_outcome evd_printed_labels_file(struct evd_call *call, const struct evd_report *report,
                                           struct evd_text *ret_file);

#endif
