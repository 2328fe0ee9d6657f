/*
 * Memoisation for pure functions that are slow. The caller supplies the storage, so a rule that uses it does no I/O of
 * its own. A key is a digest of everything that the function reads, so nothing is ever invalidated.
 */
#ifndef EVIDENCED_BASE_MEMO_H
#define EVIDENCED_BASE_MEMO_H

#include "evidenced/base/uuid.h"

/* Values are plain bytes without pointers. Any lookup may miss. */
struct evd_memo {
    void *self;
    /** Copies the value of `key` to `ret_value`. False unless there is one of exactly that size. */
    bool (*get)(void *self, evd_uuid key, size_t size_bytes, void *ret_value);
    /** Copies the value. */
    void (*put)(void *self, evd_uuid key, const void *value, size_t size_bytes);
};

#endif
