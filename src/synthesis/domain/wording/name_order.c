#include "evidenced/synthesis/domain/wording/name_order.h"

#include "evidenced/base/digits.h"

int evd_name_order(struct evd_text a, struct evd_text b) {
    size_t at = 0;
    while (at < a.size_bytes && at < b.size_bytes && a.bytes[at] == b.bytes[at])
        at++;
    while (at > 0 && a.bytes[at - 1] >= '0' && a.bytes[at - 1] <= '9')
        at--;
    const size_t left = evd_digits_at(a, at), right = evd_digits_at(b, at);
    if (left > 0 && right > 0 && left != right) return left < right ? -1 : 1;
    return evd_text_compare(a, b);
}
