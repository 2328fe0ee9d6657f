/*
 * The checkpoint: a backup that opening makes before it raises an old store to the floor's format. The old release
 * cannot open the store afterwards, so the checkpoint is the way back.
 *
 * It is made from the closed store, under the suffix `.tmp`, and renamed when it is complete. Tables and full texts are
 * hard links. A deletion begins with the opposite rename. So after a crash the checkpoint is whole or absent, and the
 * next start deletes the `.tmp`. While the store has its old format, the old release may have used it since, so such a
 * start replaces the checkpoint. Any later start keeps it.
 *
 * It holds everybody's data, so it is deleted after seven days, when the operator asks for a purge, and by the purge of
 * an erasure. Only erasures from before the store had markers of garbage spare it, because their purge follows the
 * upgrade at once.
 */
#ifndef EVIDENCED_STORE_EMBEDDED_CHECKPOINT_H
#define EVIDENCED_STORE_EMBEDDED_CHECKPOINT_H

#include "internal.h"

/** Deletes what a crash left, and finds an earlier start's checkpoint. Never fails. */
void evd_checkpoint_find(struct evd_embedded *store);

/** Makes the checkpoint of the closed store, in place of any earlier one. On false, there is no new one. */
bool evd_checkpoint_make(struct evd_embedded *store, char ret_error[EVD_EMBEDDED_ERROR_BYTES]);

/** Tells the store's owner about the checkpoint, if there is one. */
void evd_checkpoint_announce(const struct evd_embedded *store);

/** The time until the checkpoint must be deleted. INT64_MAX if there is none. Any thread may call. */
int64_t evd_checkpoint_left_ms(const struct evd_embedded *store);

/** On false, some of it remains, and is due again later. Only the reclaim thread may call, once that runs. */
bool evd_checkpoint_delete(struct evd_embedded *store);

#endif
