/* The embedded store keeps older versions out by its format, which stands for a level of the records. */
#ifndef EVIDENCED_STORE_LEVEL_H
#define EVIDENCED_STORE_LEVEL_H

#include "evidenced/store/store.h"

/** 0: this kind of store has no such format. */
int evd_store_format_level(struct evd_store *store);

/** Durably, unless it is that high already. Call it while a transaction of this thread is open, on a store whose format
 * has a level. After a failure the format may be either. */
EVD_STORE_RESULT evd_store_raise_format(struct evd_store *store, int level);

#endif
