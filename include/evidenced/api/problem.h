/*
 * Error responses as `application/problem+json` (RFC 9457). All functions are pure.
 *
 * The members are type, title, status, detail, instance, outcome, reason (optional), retryable and commandId
 * (optional), followed by the outcome's own. A list of errors adds `errors`, and `errorCount`, which also counts those
 * not listed.
 */
#ifndef EVIDENCED_API_PROBLEM_H
#define EVIDENCED_API_PROBLEM_H

#include "evidenced/base/uuid.h"
#include "evidenced/domain/outcome.h"

#include <stddef.h>

struct evd_buffer;

#define EVD_PROBLEM_CONTENT_TYPE "application/problem+json"

struct evd_problem {
    struct evd_outcome outcome; /* not EVD_OK */
    unsigned status;            /* 0: the outcome's default HTTP status */
    struct evd_text request_id; /* becomes `instance`; empty: none */
    const evd_uuid *command_id; /* NULL: none */
};

/** Appends the problem's JSON to the buffer. */
void evd_problem_render(const struct evd_problem *problem, struct evd_buffer *buffer);

/** The static body of the OutOfMemory problem, which needs no allocation. */
struct evd_text evd_problem_out_of_memory(void);

/** The value of `Retry-After` for an outcome code; 0 if it is not retryable. */
unsigned evd_problem_retry_seconds(enum evd_outcome_code code);

/** Like evd_problem_retry_seconds, but also covers a temporary Refused (`for_now`), as during an upgrade. */
unsigned evd_problem_retry_after(const struct evd_outcome *outcome);

/** The outcome code for a request that the HTTP server itself refused with this status. */
enum evd_outcome_code evd_problem_of_status(unsigned status);

/** The outcome with this kebab-case name; EVD_OK when there is none. */
enum evd_outcome_code evd_problem_find(struct evd_text kebab);

/** The page that explains an outcome, in Markdown. */
void evd_problem_page(enum evd_outcome_code code, struct evd_buffer *buffer);

#endif
