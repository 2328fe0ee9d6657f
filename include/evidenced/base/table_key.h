/*
 * Keys for maps and caches in memory. They are 128 bits of SipHash, which is cheaper than the SHA-256 of ids.
 * Their values may change with any release, so never store one, show one, or order a result by one. Pure.
 */
#ifndef EVIDENCED_BASE_TABLE_KEY_H
#define EVIDENCED_BASE_TABLE_KEY_H

#include "evidenced/base/uuid.h"

enum { EVD_TABLE_KEY_PARTS = 8 };

/** The key of at most EVD_TABLE_KEY_PARTS parts. Where one part ends and the next begins counts too. */
evd_uuid evd_table_key(const struct evd_text *parts, size_t count);

evd_uuid evd_table_key_of_pair(evd_uuid first, evd_uuid second);

#endif
