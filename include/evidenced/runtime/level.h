/*
 * The store's activated level (records/level.h), as this daemon knows it. It never falls.
 *
 * Once it is N, nothing that a version below N wrote can still land. Another daemon of this version may learn of an
 * activation up to a write lease later. So write what a level relies on at every level, and rely on it only from N.
 */
#ifndef EVIDENCED_RUNTIME_LEVEL_H
#define EVIDENCED_RUNTIME_LEVEL_H

#include "evidenced/domain/outcome.h"
#include "evidenced/records/level.h"

struct evd_call;
struct evd_runtime;

/** From any thread. At least EVD_RECORDS_FLOOR. */
int evd_runtime_level(const struct evd_runtime *runtime);

/** The level before the attempt's snapshot, which therefore has all that older versions wrote. Constant within it. */
int evd_call_level(const struct evd_call *call);

/** For a `refuse` hook: EVD_OK from `level` on, else Refused (notActivated). A command that always needs a level
 * declares its `level` instead. */
struct evd_outcome evd_call_require_level(const struct evd_call *call, int level);

/** The store is known to be at `level`. A lower one than before is ignored. */
void evd_runtime_raise_level(struct evd_runtime *runtime, int level);

#endif
