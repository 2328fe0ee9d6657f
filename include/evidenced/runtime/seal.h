/* Sealing a stamp from a call that is not streamed. The essay in src/runtime/watermark.c explains seals. */
#ifndef EVIDENCED_RUNTIME_SEAL_H
#define EVIDENCED_RUNTIME_SEAL_H

#include "evidenced/runtime/call.h"

/**
 * For a read hook that has checked the caller's role. The first call does not return: the runtime seals the stamp, and
 * starts the attempt again. Then it returns StoreUnavailable if the stamp could not be sealed.
 */
struct evd_outcome evd_reader_seal(struct evd_call *call, evd_stamp stamp);

/**
 * Seals trust this daemon's clock: an old stamp counts as final. Returns StoreUnavailable while the fleet finds that
 * clock wrong, or has no recent heartbeat to tell.
 */
struct evd_outcome evd_seal_check_clock(const struct evd_call *call);

/**
 * The stamp of the oldest seal at or above `least` that a view has begun for this project on this daemon, or 0. Sealing
 * that stamp continues the earlier wait, whereas a later stamp would start a new one.
 */
evd_stamp evd_seal_begun(const struct evd_call *call, evd_stamp least);

/**
 * For a long read: a stamp up to which its snapshot has every commit that the project will ever get, or 0. It comes
 * from the seals that have finished anyway, so it waits for nothing, and may be well behind the present. Fetches.
 */
evd_stamp evd_reader_final_stamp(struct evd_call *call);

/** The outcome of a request whose stamp could not be sealed. */
struct evd_outcome evd_seal_failure(void);

#endif
