/*
 * Periodic jobs: internal commands that the driver runs at start-up and then at an interval.
 *
 * Every daemon runs every job, so a job decides from stored records alone and must be safe to run twice at once.
 */
#ifndef EVIDENCED_RUNTIME_JOB_H
#define EVIDENCED_RUNTIME_JOB_H

#include "evidenced/runtime/call.h"

struct evd_job {
    const struct evd_command *command;
    int64_t period_ms; /* between rounds; 0: one round at start-up */
    bool per_project;  /* once for each project; otherwise once, with the nil project */
    unsigned
        idle_rounds;    /* above 0: a project without recent commits by this daemon is visited once in so many rounds */
    bool follows_fleet; /* commits by other daemons count too */
    bool uses_worker;   /* runs beside the driver's other work, instead of on its thread */
};

/* The members that every job's command has. It may write any record of its project. */
#define EVD_JOB_COMMAND(job_name)                                                                                      \
    .name = (job_name), .commit = EVD_COMMIT_SWAP, .scope = EVD_WRITES_DEFINITIONS, .of_service = true

struct evd_job_run {
    bool again;       /* work is left: run again for this project once the others have had their turn */
    bool is_queue;    /* set by a job that takes the first item of a queue after `skipped` */
    size_t skipped;   /* items that failed in this round */
    evd_stamp sealed; /* by an earlier run of this visit (evd_call_seal); 0: nothing is */
};

/** After a successful run: takes over the stamp that it sealed. A seal that failed ends the visit. */
void evd_job_run_settle(struct evd_job_run *run, const struct evd_call_cut *cut);

/** Jobs treat the call's project as active, as they do after a commit. */
void evd_call_wake_jobs(struct evd_call *call);

/** The same for every project. */
void evd_call_wake_jobs_everywhere(struct evd_call *call);

/** After a failed run: true if the queue's next item is to be tried. The failed one stays for the next round. */
bool evd_job_run_skip(struct evd_job_run *run, enum evd_outcome_code failure);

/** For a job's derive. A call that the driver did not make gets a run of its own. */
static inline struct evd_job_run *evd_job_run_of(struct evd_call *call) {
    if (call->request == NULL) call->request = EVD_NEW(call->arena, struct evd_job_run);
    return call->request;
}

enum { EVD_PROJECT_PAGE = 100 };

/* A position in the list of all projects. Zero is its start. */
struct evd_project_cursor {
    evd_uuid id;
    char name[EVD_LIMIT_NAME_BYTES];
    size_t name_bytes;
};

struct evd_listed_projects {
    const struct evd_known_project *const *items; /* valid for the attempt */
    size_t count;                                 /* below EVD_PROJECT_PAGE on the last page */
    struct evd_project_cursor next;
};

/** Reads the projects after the cursor. */
void evd_projects_read(struct evd_call *call, const struct evd_project_cursor *after,
                       struct evd_listed_projects *ret_page);

#endif
