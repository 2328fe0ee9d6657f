/* Does a record keep to the bounds that its declaration states? Both checks look at every depth. */
#ifndef EVIDENCED_RECORDS_BOUNDS_H
#define EVIDENCED_RECORDS_BOUNDS_H

#include "evidenced/records/schema.h"

/** The first list that has more elements than its bound, and so would not decode. NULL if none has. */
const struct evd_field *evd_overlong_list(const struct evd_type *type, const void *record);

/**
 * The first negative count or required struct that is absent. NULL if there is none. Readers index by such numbers and
 * follow such pointers, and the decoder accepts both, so a record from outside the store is checked with this.
 * A number above its limit is sound: a race can store one, and no reader trusts a limit.
 */
const struct evd_field *evd_unsound_field(const struct evd_type *type, const void *record);

#endif
