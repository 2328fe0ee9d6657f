#include "evidenced/domain/forms/result_name.h"

#include "domain/forms/answer_bound.h"
#include "evidenced/base/arena.h"
#include "evidenced/domain/fold.h"

#include <assert.h>
#include <string.h>

/* The decimal without the zeros that do not change its value. */
static struct evd_text canonical_decimal(struct evd_text text, struct evd_arena *arena) {
    assert(text.size_bytes > 0);
    bool is_negative = text.bytes[0] == '-';
    size_t start = is_negative, end = text.size_bytes;
    if (memchr(text.bytes, '.', end) != NULL) {
        while (text.bytes[end - 1] == '0')
            end--;
        end -= text.bytes[end - 1] == '.';
    }
    while (start < end && text.bytes[start] == '0')
        start++;
    return evd_text_print(arena, "%s%.*s", is_negative && start < end ? "-" : "", (int)(end - start),
                          text.bytes + start);
}

struct evd_text evd_result_name_key(enum evd_measure measure, struct evd_text name, struct evd_arena *arena) {
    bool is_number = measure == EVD_MEASURE_TIME && evd_decimal_is_valid(name);
    return is_number ? canonical_decimal(name, arena) : evd_fold(name, EVD_FOLD_CASE, arena);
}

evd_uuid evd_result_name_id(enum evd_measure measure, struct evd_text name, struct evd_arena *scratch) {
    name = name.size_bytes == 0 ? EVD_TEXT("") : evd_text_trim(name);
    const struct evd_text parts[] = {evd_text_print(scratch, "%d", (int)measure),
                                     evd_result_name_key(measure, name, scratch)};
    return evd_uuid_derive("spelling", parts, 2);
}
