/* The internal commands with which the driver finds a job's projects. They write nothing but the job's checkpoint. */
#ifndef EVIDENCED_RUNTIME_JOB_SEARCH_H
#define EVIDENCED_RUNTIME_JOB_SEARCH_H

#include "evidenced/runtime/job.h"

enum evd_job_source {
    EVD_JOB_SOURCE_GIVEN,   /* the projects in `given` */
    EVD_JOB_SOURCE_DUE,     /* those that meet one of the job's `due` conditions */
    EVD_JOB_SOURCE_CHANGED, /* those changed at or after `since_ms` */
    EVD_JOB_SOURCE_ALL,
};

struct evd_job_search {
    const struct evd_job *job;
    enum evd_job_source source;
    struct evd_project_ids given; /* in any order */
    int64_t since_ms;
    evd_uuid after;
};

struct evd_job_projects {
    struct evd_project_ids candidates; /* the next search continues after the last of these */
    bool exists[EVD_PROJECT_PAGE];     /* for each candidate; false: it is being loaded, or was deleted */
};

/** Takes an evd_job_search. The call's `state` is then an evd_job_projects. */
extern const struct evd_command evd_find_job_projects;

/* A job has handled every change before `since_ms`, under that generation of its input. */
struct evd_job_progress {
    evd_uuid generation;
    int64_t since_ms; /* wall clock; 0: none */
};

struct evd_job_history {
    const struct evd_job *job;
    struct evd_job_progress known; /* the progress that this daemon has in memory */
};

struct evd_catch_up_plan {
    bool is_needed;               /* false: the job has no input */
    int64_t since_ms;             /* for the search; 0: all projects */
    struct evd_job_progress next; /* the job's progress once it has handled all that the search finds */
};

/** Takes an evd_job_history. The call's `state` is then an evd_catch_up_plan. */
extern const struct evd_command evd_plan_catch_up;

/** Stores the progress in an evd_job_history. */
extern const struct evd_command evd_store_job_checkpoint;

#endif
