/* ASCII digits, whatever the locale. */
#ifndef EVIDENCED_BASE_DIGITS_H
#define EVIDENCED_BASE_DIGITS_H

#include "evidenced/base/text.h"

/** The length of the run of digits that begins at `first`. 0 at or past the text's end. */
static inline size_t evd_digits_at(struct evd_text text, size_t first) {
    size_t end = first;
    while (end < text.size_bytes && text.bytes[end] >= '0' && text.bytes[end] <= '9')
        end++;
    return end - first;
}

#endif
