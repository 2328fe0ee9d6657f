/*
 * Each project's latest finished seal, for a daemon without a fleet. A fleet stores it in the project's record instead.
 * The watermark alone does not tell, because it is raised before the wait for earlier attempts.
 */
#ifndef EVIDENCED_SRC_RUNTIME_FINISHED_SEALS_H
#define EVIDENCED_SRC_RUNTIME_FINISHED_SEALS_H

#include "evidenced/runtime/call.h"

#include <pthread.h>

enum { EVD_FINISHED_SEAL_SLOTS = 1024 };

struct evd_finished_seals {
    pthread_mutex_t mutex;
    evd_stamp at_start; /* the stored watermark: no attempt of an earlier process can still commit */
    struct evd_finished_seal {
        evd_uuid project;
        evd_stamp stamp;
    } slots[EVD_FINISHED_SEAL_SLOTS]; /* by a hash, so a project may push another out */
};

/** Notes the call's cut, whose wait has ended. */
void evd_finished_seals_note(struct evd_call *call);

/** When the clock was set back: commits may then get stamps below any earlier seal. */
void evd_finished_seals_forget(struct evd_finished_seals *seals);

/** The stamp up to which a snapshot of the call's project is final, if it is opened after this call; or 0. */
evd_stamp evd_finished_seals_get(const struct evd_call *call);

#endif
