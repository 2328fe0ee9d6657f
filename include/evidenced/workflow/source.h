/* What imports and study batches record for the PRISMA flow. */
#ifndef EVIDENCED_WORKFLOW_SOURCE_H
#define EVIDENCED_WORKFLOW_SOURCE_H

#include "evidenced/runtime/call.h"

extern const struct evd_parameter evd_parameter_source_type;

/**
 * Identifies an imported file: a digest of the request's body and, if it is not empty, the name of the chosen sheet.
 */
evd_uuid evd_source_file_digest(const struct evd_call *call, struct evd_text sheet);

/* The earlier imports of one file into a project, by which its report says whether it is a repeat. */
struct evd_file_history {
    evd_uuid digest;
    const struct evd_imported_file *latest; /* NULL if the file was never imported */
    /* An import that is a search, or NULL: the oldest with this request's source, or else the latest. */
    const struct evd_operation *counted;
    bool has_same_source;
};

/** Set history->counted. The caller has set `digest` and fetched `latest`. Fetches, unless `latest` is NULL. */
void evd_file_history_read(struct evd_call *call, struct evd_file_history *history);

/**
 * For a derive hook: store the source type and file digest of the import that this call begins. If the file was
 * imported before, say so in its report.
 */
void evd_source_record_import(struct evd_call *call, const struct evd_file_history *history,
                              struct evd_operation *import);

/** For a derive hook: store how many rows a batch skipped, if any. */
void evd_source_record_batch(struct evd_call *call, int64_t skipped);

#endif
