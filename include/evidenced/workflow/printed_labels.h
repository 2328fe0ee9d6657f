/* Reading the study labels that saved versions have printed. */
#ifndef EVIDENCED_WORKFLOW_PRINTED_LABELS_H
#define EVIDENCED_WORKFLOW_PRINTED_LABELS_H

#include "evidenced/domain/studies/study_label.h"
#include "evidenced/workflow/version.h"

/** Those of the versions that had been saved at the stamp, in the attempt's arena. Fetches. StoreCorrupt. */
struct evd_outcome evd_printed_labels_read(struct evd_call *call, evd_stamp stamp,
                                           struct evd_printed_labels *ret_printed);

/** A register that begins with them, in an arena other than the attempt's. Fetches. StoreCorrupt. */
struct evd_outcome evd_label_register_read(struct evd_call *call, evd_stamp stamp, size_t expected_count,
                                           struct evd_arena *arena, struct evd_label_register *ret_labels);

#endif
