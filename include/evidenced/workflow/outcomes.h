/* Receipts and refusals that several commands share. */
#ifndef EVIDENCED_WORKFLOW_OUTCOMES_H
#define EVIDENCED_WORKFLOW_OUTCOMES_H

#include "evidenced/domain/error_codes.h"
#include "evidenced/runtime/reader.h"
#include "evidenced/runtime/writes.h"
#include "evidenced/workflow/views.h"

/** The receipt of a command that made or changed this record. */
void evd_receipt_of_record(struct evd_call *call, const struct evd_record *record);

/** ValidationFailed with one error. The pointer is a literal or lives in the attempt's arena. */
struct evd_outcome evd_invalid(struct evd_call *call, const char *pointer, enum evd_error_code code);

/** StaleBase for a base that is a number. */
struct evd_outcome evd_stale_number(struct evd_call *call, const char *base, int64_t declared, int64_t current);

/** StaleBase for a base that is an id; nil is shown as null. */
struct evd_outcome evd_stale_id(struct evd_call *call, const char *base, evd_uuid declared, evd_uuid current);

#endif
