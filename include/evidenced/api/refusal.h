/*
 * The refusal of an operation as a 409 problem, for a command that awaited it, or a read that prefers that. Pure.
 */
#ifndef EVIDENCED_API_REFUSAL_H
#define EVIDENCED_API_REFUSAL_H

#include "evidenced/domain/outcome.h"

#define EVD_REFUSAL_PREFERENCE "refusal-as-problem"

/** Can evd_refusal_outcome return this outcome? Each of these is a 409 and not retryable. */
bool evd_refusal_may_be(enum evd_outcome_code code);

/**
 * The problem of a refused operation. Its outcome is the operation's `refusal`, and its member `operation` is the view.
 *
 * A refused operation never runs again, and a retry with its key finds the same one. So a refusal that is retryable
 * elsewhere, such as Locked, becomes Cancelled. So does one that is no 409, or that this version does not know.
 *
 * view   the response of GetOperation, as JSON
 *
 * Returns EVD_OK if the operation is running or has succeeded. The texts are in `arena`.
 */
struct evd_outcome evd_refusal_outcome(struct evd_text view, struct evd_arena *arena);

#endif
