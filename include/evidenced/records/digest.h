/* Digests of records, for the keys of caches. They are table keys (base/table_key.h), so never store or show one. Pure.
 */
#ifndef EVIDENCED_RECORDS_DIGEST_H
#define EVIDENCED_RECORDS_DIGEST_H

#include "evidenced/records/schema.h"

/** A digest of `earlier` and of the struct as it would be stored. It leaves nothing in `scratch`. */
evd_uuid evd_digest_with(evd_uuid earlier, const struct evd_type *type, const void *record, struct evd_arena *scratch);

#endif
