/*
 * A growing request or response body: on the heap up to EVD_HTTP_SPOOL_ABOVE_BYTES, in the spool beyond that.
 * It goes there earlier while memory is in demand.
 * Appending to and reading a spooled body keep about 1 MiB of it resident.
 */
#ifndef EVIDENCED_HTTP_BODY_H
#define EVIDENCED_HTTP_BODY_H

#include "evidenced/base/budget.h"
#include "evidenced/http/spool.h"
#include "guard.h"

struct evd_http_body {
    struct evd_spool *spool;            /* borrowed; NULL keeps the body on the heap */
    struct evd_budget_account *account; /* borrowed, for the heap; may be NULL. All other members start as zero */
    char *bytes;                        /* NUL-terminated; may move when the body grows */
    size_t size_bytes, capacity_bytes;
    struct evd_spooled spooled;
    bool may_replace_disk; /* use the heap, within the budget, if the disk is full */
};

/** Allocates for a total of size_bytes. Refuses with 429 (spool or memory busy), 503 (out of memory) or 507 (disk
 * full). */
struct evd_guard_refusal evd_http_body_reserve(struct evd_http_body *body, size_t size_bytes);

/** Would the body exceed the spool with that much more, even if it had the spool to itself? */
bool evd_http_body_outgrows_spool(const struct evd_http_body *body, size_t added_bytes);

/** Copies `data` to the end. Refuses as evd_http_body_reserve does. */
struct evd_guard_refusal evd_http_body_append(struct evd_http_body *body, struct evd_text data);

/** Copies up to max_bytes from `offset`, which must be within the body. Returns the number copied. */
size_t evd_http_body_read(const struct evd_http_body *body, size_t offset, char *buffer, size_t max_bytes);

/** Frees the contents and leaves an empty body. */
void evd_http_body_done(struct evd_http_body *body);

#endif
