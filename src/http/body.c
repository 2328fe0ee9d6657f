#include "body.h"

#include <sys/mman.h>

enum { STEP_BYTES = EVD_HTTP_SPOOL_ABOVE_BYTES };

static struct evd_guard_refusal grow_on_heap(struct evd_http_body *body, size_t capacity_bytes) {
    const size_t added_bytes = capacity_bytes - body->capacity_bytes;
    if (!evd_budget_take(body->account, added_bytes)) return (struct evd_guard_refusal){429, EVD_BUDGET_BUSY_DETAIL};
    char *bytes = realloc(body->bytes, capacity_bytes);
    if (bytes == NULL) {
        evd_budget_release(body->account, added_bytes);
        return EVD_GUARD_NO_MEMORY;
    }
    body->bytes = bytes;
    body->bytes[body->size_bytes] = '\0';
    return EVD_GUARD_PASS;
}

/* False, with the body unchanged, if the memory budget has no room for it. */
static bool move_to_heap(struct evd_http_body *body, size_t capacity_bytes) {
    if (body->spooled.bytes == NULL) return grow_on_heap(body, capacity_bytes).status == 0;
    struct evd_http_body moved = {.account = body->account};
    if (grow_on_heap(&moved, capacity_bytes).status != 0) return false;
    memcpy(moved.bytes, body->bytes, body->size_bytes + 1);
    evd_spool_give_back(body->spool, &body->spooled);
    body->bytes = moved.bytes;
    return true;
}

static struct evd_guard_refusal grow_in_spool(struct evd_http_body *body, size_t capacity_bytes) {
    char *heap = body->spooled.bytes == NULL ? body->bytes : NULL;
    switch (evd_spool_take(body->spool, capacity_bytes, &body->spooled)) {
    case EVD_SPOOL_OK: break;
    case EVD_SPOOL_BUSY:
        return (struct evd_guard_refusal){429, "Too many large transfers are in progress; please try again shortly."};
    case EVD_SPOOL_FULL:
        if (body->may_replace_disk && move_to_heap(body, capacity_bytes)) return EVD_GUARD_PASS;
        return (struct evd_guard_refusal){507, "The server has too little disk space for the body."};
    }
    body->bytes = body->spooled.bytes;
    if (heap == NULL) return EVD_GUARD_PASS;
    memcpy(body->bytes, heap, body->size_bytes);
    free(heap);
    evd_budget_release(body->account, body->capacity_bytes);
    return EVD_GUARD_PASS;
}

/* Grows the body on the heap or in the spool. It prefers the spool while memory is scarce: no per-caller limit applies
 * to a body that is still arriving, so such bodies could fill the memory budget. */
static struct evd_guard_refusal grow(struct evd_http_body *body, size_t capacity_bytes) {
    const size_t size_bytes = capacity_bytes - 1;
    if (body->spool == NULL) return grow_on_heap(body, capacity_bytes);
    if (size_bytes > EVD_HTTP_SPOOL_ABOVE_BYTES || body->spooled.bytes != NULL)
        return grow_in_spool(body, capacity_bytes);
    bool prefers_heap = size_bytes <= EVD_BUDGET_GRANTED_BYTES || evd_budget_is_ample(body->account);
    if (!prefers_heap && grow_in_spool(body, capacity_bytes).status == 0) return EVD_GUARD_PASS;
    const struct evd_guard_refusal refusal = grow_on_heap(body, capacity_bytes);
    /* Try the spool before refusing: the body may belong to a Save, whose priority is not known yet. */
    if (refusal.status != 0 && prefers_heap && grow_in_spool(body, capacity_bytes).status == 0) return EVD_GUARD_PASS;
    return refusal;
}

struct evd_guard_refusal evd_http_body_reserve(struct evd_http_body *body, size_t size_bytes) {
    if (size_bytes < body->capacity_bytes) return EVD_GUARD_PASS;
    struct evd_guard_refusal refusal = grow(body, size_bytes + 1);
    if (refusal.status == 0) body->capacity_bytes = size_bytes + 1;
    return refusal;
}

/* The mapping is shared, so the file keeps the contents of evicted pages. */
static void evict_after_each_step(const struct evd_http_body *body, size_t offset, size_t size_bytes) {
    if (body->spooled.bytes != NULL && offset / STEP_BYTES != (offset + size_bytes) / STEP_BYTES)
        (void)madvise(body->spooled.bytes, body->spooled.size_bytes, MADV_DONTNEED);
}

static size_t rounded_up(size_t size_bytes) {
    size_t rounded = 4096;
    while (rounded < size_bytes)
        rounded += rounded < STEP_BYTES ? rounded : STEP_BYTES;
    return rounded;
}

bool evd_http_body_outgrows_spool(const struct evd_http_body *body, size_t added_bytes) {
    const size_t total_bytes = body->size_bytes + added_bytes;
    return body->spool != NULL && total_bytes > EVD_HTTP_SPOOL_ABOVE_BYTES &&
           rounded_up(total_bytes) >= evd_spool_most_bytes(body->spool);
}

struct evd_guard_refusal evd_http_body_append(struct evd_http_body *body, struct evd_text data) {
    size_t total_bytes = body->size_bytes + data.size_bytes;
    if (data.size_bytes == 0) return EVD_GUARD_PASS;
    if (total_bytes >= body->capacity_bytes) {
        struct evd_guard_refusal refusal = evd_http_body_reserve(body, rounded_up(total_bytes));
        if (refusal.status != 0) return refusal;
    }
    memcpy(body->bytes + body->size_bytes, data.bytes, data.size_bytes);
    body->bytes[total_bytes] = '\0';
    evict_after_each_step(body, body->size_bytes, data.size_bytes);
    body->size_bytes = total_bytes;
    return EVD_GUARD_PASS;
}

size_t evd_http_body_read(const struct evd_http_body *body, size_t offset, char *buffer, size_t max_bytes) {
    size_t left_bytes = body->size_bytes - offset, size_bytes = left_bytes < max_bytes ? left_bytes : max_bytes;
    memcpy(buffer, body->bytes + offset, size_bytes);
    evict_after_each_step(body, offset, size_bytes);
    return size_bytes;
}

void evd_http_body_done(struct evd_http_body *body) {
    if (body->spooled.bytes == NULL) {
        free(body->bytes);
        evd_budget_release(body->account, body->capacity_bytes);
    }
    evd_spool_give_back(body->spool, &body->spooled);
    *body = (struct evd_http_body){.spool = body->spool, .account = body->account};
}
