/*
 * Revisions: whether a project has changed, known without reading it.
 *
 * A stored counter would make all commands of a project conflict, so each process counts its own commits in memory.
 * That covers every change only while no other daemon uses the store. Otherwise a project has no revision.
 */
#ifndef EVIDENCED_SRC_RUNTIME_REVISION_H
#define EVIDENCED_SRC_RUNTIME_REVISION_H

#include "evidenced/runtime/call.h"

enum { EVD_REVISION_BUCKETS = 1024 };

struct evd_commit_counter {
    _Atomic uint64_t begun, ended;
    _Atomic int64_t unknown_until_ms; /* monotonic: a commit with an unknown outcome may take effect until then */
};

/* Starts zeroed. */
struct evd_revisions {
    struct evd_commit_counter projects[EVD_REVISION_BUCKETS]; /* by a hash of the project */
    struct evd_commit_counter shared;                         /* commits that may affect any project */
    _Atomic int64_t epoch;                                    /* the fleet's, which rises when a daemon joins */
};

/** If two calls return the same number, the project did not change between them. 0: it may be changing now. */
uint64_t evd_revision_get(const struct evd_runtime *runtime, evd_uuid project);

/** Before an attempt commits its writes. */
void evd_revision_begin_commit(struct evd_call *call);

/** When any attempt has its outcome, even after a jump. */
void evd_revision_end_attempt(struct evd_call *call);

#endif
