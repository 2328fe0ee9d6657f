#include "evidenced/locks/lock.h"

enum { PARTS = 4, DIGITS = 12 };
static const char hex[] = "0123456789abcdef";

int evd_lock_token_compare(struct evd_lock_token a, struct evd_lock_token b) {
    if (a.generation != b.generation) return a.generation < b.generation ? -1 : 1;
    if (a.incarnation != b.incarnation) return a.incarnation < b.incarnation ? -1 : 1;
    if (a.delegation != b.delegation) return a.delegation < b.delegation ? -1 : 1;
    return (a.sequence > b.sequence) - (a.sequence < b.sequence);
}

void evd_lock_token_format(struct evd_lock_token token, char ret_text[EVD_LOCK_TOKEN_BYTES + 1]) {
    const int64_t parts[PARTS] = {token.generation, token.incarnation, token.delegation, token.sequence};
    for (int part = 0; part < PARTS; part++) {
        for (int digit = DIGITS - 1; digit >= 0; digit--)
            *ret_text++ = hex[(parts[part] >> (4 * digit)) & 15];
        *ret_text++ = part == PARTS - 1 ? '\0' : '-';
    }
}

bool evd_lock_token_parse(struct evd_text text, struct evd_lock_token *ret_token) {
    int64_t parts[PARTS] = {0};
    if (text.size_bytes != EVD_LOCK_TOKEN_BYTES) return false;
    for (int i = 0, part = 0; i < EVD_LOCK_TOKEN_BYTES; i++) {
        if (i % (DIGITS + 1) == DIGITS) {
            if (text.bytes[i] != '-') return false;
            part++;
            continue;
        }
        const char *digit = memchr(hex, text.bytes[i], sizeof hex - 1);
        if (digit == NULL) return false;
        parts[part] = parts[part] * 16 + (digit - hex);
    }
    *ret_token = (struct evd_lock_token){parts[0], parts[1], parts[2], parts[3]};
    return true;
}
