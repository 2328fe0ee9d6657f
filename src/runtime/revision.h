/*
 * Revisions: whether a project has changed, known without reading it.
 *
 * A stored counter would make all commands of a project conflict, so each process counts its own commits in memory.
 * That covers every change only while no other daemon uses the store. Otherwise see stored_revision.c.
 */
#ifndef EVIDENCED_SRC_RUNTIME_REVISION_H
#define EVIDENCED_SRC_RUNTIME_REVISION_H

#include "evidenced/runtime/call.h"

/* Projects share buckets by a hash. One more is for commits that may affect any project. Change markers store these. */
enum { EVD_REVISION_SHARED = 1024, EVD_REVISION_BUCKETS };

struct evd_commit_counter {
    _Atomic uint64_t begun, ended;
    _Atomic int64_t unknown_until_ms; /* monotonic: a commit with an unknown outcome may take effect until then */
};

/* Starts zeroed. */
struct evd_revisions {
    struct evd_commit_counter counters[EVD_REVISION_BUCKETS];
    _Atomic int64_t markers; /* written by this process */
    _Atomic int64_t epoch;   /* the fleet's, which rises when a daemon joins */
};

/** If two calls return the same number, the project did not change between them. 0: it may be changing now. */
uint64_t evd_revision_get(const struct evd_runtime *runtime, evd_uuid project);

/** Before an attempt commits its writes. May add a change marker to them. */
void evd_revision_begin_commit(struct evd_call *call);

/** When any attempt has its outcome, even after a jump. */
void evd_revision_end_attempt(struct evd_call *call);

/* stored_revision.c */

/** Makes sure that the attempt's commit changes the stored revision of its project, which is in `bucket`. */
void evd_stored_revision_raise(struct evd_call *call, size_t bucket);

/** The revision of the call's project in its snapshot, or 0. It never equals a counted one. */
uint64_t evd_stored_revision_read(struct evd_call *call, size_t bucket);

#endif
