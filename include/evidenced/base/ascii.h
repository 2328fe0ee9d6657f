/*
 * ASCII case, whatever the locale.
 */
#ifndef EVIDENCED_BASE_ASCII_H
#define EVIDENCED_BASE_ASCII_H

static inline char evd_ascii_lower(char c) {
    return (char)(c >= 'A' && c <= 'Z' ? c - 'A' + 'a' : c);
}

#endif
