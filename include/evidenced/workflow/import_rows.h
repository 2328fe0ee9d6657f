/*
 * Reads the stored rows of an import. An undo deletes citations but keeps these rows, so an export as of an earlier
 * time can reconstruct the deleted citations from them.
 */
#ifndef EVIDENCED_WORKFLOW_IMPORT_ROWS_H
#define EVIDENCED_WORKFLOW_IMPORT_ROWS_H

#include "evidenced/domain/flow/sources.h"
#include "evidenced/runtime/reader.h"

/** The id of the citation that a row becomes. If the row adds a new study, the study has the same id. */
evd_uuid evd_import_row_id(const struct evd_call *call, const struct evd_import_batch *batch,
                           const struct evd_import_row *row);

/** Read every undo operation of the import, whatever its status, in one scan. Returns their number. */
size_t evd_import_undos_read(struct evd_call *call, evd_uuid import, const struct evd_operation ***ret_undos);

/**
 * How far the import had been undone at `end_ms`. `named` is the operation in import->undone_by, or NULL. Costs one
 * scan if an undo of the import was stopped partway.
 */
struct evd_undo_state evd_undo_state_read(struct evd_call *call, const struct evd_operation *import,
                                          const struct evd_operation *named, int64_t end_ms);

/**
 * Call `visit` for each citation that the import had at `end_ms` and that an undo or its rollback has since deleted.
 * Only the citation's ids and `added_at` are set. Begins a long read.
 */
void evd_deleted_citations_visit(struct evd_call *call, evd_uuid import, int64_t end_ms,
                                 void (*visit)(void *context, const struct evd_citation *citation), void *context);

#endif
