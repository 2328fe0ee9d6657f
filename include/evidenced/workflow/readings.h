/* Reads the runs of language models, and their readings. */
#ifndef EVIDENCED_WORKFLOW_READINGS_H
#define EVIDENCED_WORKFLOW_READINGS_H

#include "evidenced/domain/screening/reading.h"
#include "evidenced/runtime/reader.h"

/** All of the project's, oldest first, so that a run keeps its number. Returns their count. */
size_t evd_model_runs_read(struct evd_call *call, const struct evd_model_run *const **ret_runs);

/* A reading that is not hidden. It is freed after the visit, with what the visit allocated in the attempt's arena. */
struct evd_shown_reading {
    const struct evd_reading *reading;
    const struct evd_study *study;
    enum evd_screening_result result; /* the study's, at the walk's stamp */
    enum evd_second_look look;
};

struct evd_reading_walk {
    const struct evd_model_run *run;
    const struct evd_workflow *workflow;
    evd_stamp stamp; /* 0: the present */
    void (*visit)(void *self, struct evd_shown_reading shown);
    void *self;
};

/** Visit and count every reading of the run that is not hidden. Only for a long read. */
struct evd_reading_tally evd_readings_walk(struct evd_call *call, struct evd_reading_walk walk);

#endif
