/* The rows of an import's batches. They outlast an undo, so they tell an export of an earlier time what it deleted. */
#ifndef EVIDENCED_WORKFLOW_IMPORT_ROWS_H
#define EVIDENCED_WORKFLOW_IMPORT_ROWS_H

#include "evidenced/domain/flow/sources.h"
#include "evidenced/runtime/reader.h"

/** The key of a row's citation, and of its study if it adds one. */
evd_uuid evd_import_row_id(const struct evd_call *call, const struct evd_import_batch *batch,
                           const struct evd_import_row *row);

/** Every undo of the import, whatever its status. One scan. */
size_t evd_import_undos_read(struct evd_call *call, evd_uuid import, const struct evd_operation ***ret_undos);

/** named: the undo that the import names now, or NULL. One scan if an undo of it was stopped. */
struct evd_undo_state evd_undo_state_read(struct evd_call *call, const struct evd_operation *import,
                                          const struct evd_operation *named, int64_t end_ms);

/**
 * Visits each citation that the import had at `end_ms`, and an undo has deleted. It has only its ids and its time.
 * Begins a long read.
 */
void evd_deleted_citations_visit(struct evd_call *call, evd_uuid import, int64_t end_ms,
                                 void (*visit)(void *context, const struct evd_citation *citation), void *context);

#endif
