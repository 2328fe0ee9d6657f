/*
 * The end mark of a download: a last line with the size of what precedes it, sent to a client that asks for it with
 * `Prefer: end-mark`. It is part of the body because some proxies end a broken response as if it were complete, and
 * browsers do not expose HTTP trailers.
 */
#ifndef EVIDENCED_BASE_END_MARK_H
#define EVIDENCED_BASE_END_MARK_H

#include <inttypes.h>
#include <stdio.h>

#define EVD_END_MARK_PREFERENCE "end-mark"

enum { EVD_END_MARK_BYTES = 32 };

static inline void evd_end_mark_format(uint64_t size_bytes, char ret_mark[EVD_END_MARK_BYTES + 1]) {
    const uint64_t sixteen_digits = UINT64_C(10000000000000000);
    (void)snprintf(ret_mark, EVD_END_MARK_BYTES + 1, "\nevidenced-end %016" PRIu64 "\n", size_bytes % sixteen_digits);
}

#endif
