/* Reads the runs of language models, and their readings. */
#ifndef EVIDENCED_WORKFLOW_READINGS_H
#define EVIDENCED_WORKFLOW_READINGS_H

#include "evidenced/base/uuid_map.h"
#include "evidenced/domain/screening/reading.h"
#include "evidenced/runtime/reader.h"

/** All of the project's, oldest first, so that a run keeps its number. Returns their count. */
size_t evd_model_runs_read(struct evd_call *call, const struct evd_model_run *const **ret_runs);

/* The studies' results under one profile, which its runs' readings are compared with. */
struct evd_profile_results {
    size_t first_run;
    struct evd_uuid_map by_study; /* enum evd_screening_result; a pending study has none */
    int64_t decided, excluded;
};

/* Some runs, while a long read walks the studies. */
struct evd_run_results {
    const struct evd_model_run *const *runs;
    struct evd_profile_results **of_run; /* the runs of one profile share theirs */
    size_t count;
    const struct evd_workflow *workflow;
    struct evd_arena *arena;
};

/** Borrows the runs and the workflow. The arena must outlast the walks, and must not be rewound. */
struct evd_run_results evd_run_results_of(const struct evd_model_run *const *runs, size_t count,
                                          const struct evd_workflow *workflow, struct evd_arena *arena);

/** Call it for every study, as it was at the time of the workflow. */
void evd_run_results_add(const struct evd_run_results *results, const struct evd_study *study,
                         struct evd_arena *scratch);

/* A reading that is not hidden. It is freed after the visit, with what the visit allocated in the attempt's arena. */
struct evd_shown_reading {
    const struct evd_reading *reading; /* it may lack its reason, its sentence and its note */
    enum evd_screening_result result;  /* the study's */
    enum evd_second_look look;
};

struct evd_reading_walk {
    const struct evd_run_results *results; /* with all studies added */
    size_t run;
    evd_stamp stamp; /* 0: the present */
    void (*visit)(void *self, struct evd_shown_reading shown);
    void *self;
};

/** Visit and count every reading of the run that is not hidden. Only for a long read. */
struct evd_reading_tally evd_readings_walk(struct evd_call *call, struct evd_reading_walk walk);

#endif
