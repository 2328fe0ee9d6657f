/* What imports and study batches record for the PRISMA flow. */
#ifndef EVIDENCED_WORKFLOW_SOURCE_H
#define EVIDENCED_WORKFLOW_SOURCE_H

#include "evidenced/runtime/call.h"

extern const struct evd_parameter evd_parameter_source_type;

/** The digest of the call's body, and of the sheet that is read from it. */
evd_uuid evd_source_file_digest(const struct evd_call *call, struct evd_text sheet);

/* What a project has imported of one file. */
struct evd_file_history {
    evd_uuid digest;
    const struct evd_imported_file *latest; /* NULL: nothing */
    const struct evd_operation *counted;    /* the latest import that the flow counts, or NULL */
};

/** Completes `history` from its `digest` and from `latest`, which the caller has fetched. Fetches if there is one. */
void evd_file_history_read(struct evd_call *call, struct evd_file_history *history);

/** In derive: store the source type and the file of the import that the call begins, and report a repetition. */
void evd_source_record_import(struct evd_call *call, const struct evd_file_history *history,
                              struct evd_import_report *report);

/** In derive: store how many rows a batch skipped, if any. */
void evd_source_record_batch(struct evd_call *call, int64_t skipped);

#endif
