/* What the driver's files share. */
#ifndef EVIDENCED_SRC_OPERATION_PRIVATE_H
#define EVIDENCED_SRC_OPERATION_PRIVATE_H

#include "evidenced/operation/driver.h"
#include "evidenced/runtime/job_search.h"
#include "evidenced/runtime/memory.h"

#include <pthread.h>

/** Internal commands on one operation. Their request is a struct evd_step, in which they set `after`. */
extern const struct evd_command evd_command_look_at_operation;
extern const struct evd_command evd_command_take_over_operation; /* raises a running one's generation */

enum { EVD_OPEN_PAGE = 500 };

/* The request and result of evd_command_list_open_operations: the page of open operations after `after`. */
struct evd_open_page {
    evd_uuid after; /* nil: from the beginning */
    size_t count;
    struct evd_open_entry {
        evd_uuid project, operation;
        bool lease_expired;
    } entries[EVD_OPEN_PAGE];
};

extern const struct evd_command evd_command_list_open_operations;

/* Holds one call of the driver at a time. Each operation and each job has a slot, and so has the listing. */
struct evd_call_slot {
    struct evd_driver *driver;
    struct evd_call call;
    struct evd_arena arena;
    struct evd_budget_account account; /* also charged for what an operation keeps between its steps */
    struct evd_task task;
    bool uses_worker;   /* `task` starts the call */
    bool busy;          /* the call is running or parked, or its result is not handled yet */
    bool is_done;       /* the call has its outcome, which the driver's thread must handle */
    bool is_background; /* see struct evd_call */
    uint64_t turn;      /* the driver's `turn` when its last call began */
    unsigned pauses;
    int64_t due_ms; /* monotonic: the next call begins no earlier */
};

enum evd_running_need { EVD_RUNNING_NEEDS_TAKE_OVER, EVD_RUNNING_NEEDS_READ, EVD_RUNNING_NEEDS_STEP };

/* One operation in the driver's list. */
struct evd_running {
    struct evd_call_slot slot;
    struct evd_driven driven;
    enum evd_running_need need;
    unsigned memory_pauses; /* waits for memory; unlike slot.pauses, a successful step does not reset it */
    bool lacks_memory;      /* its step would not fit the memory budget even alone */
    bool is_known;          /* its record has been read, so `driven.stand` is valid */
    bool was_taken_over, is_stuck, is_stalled;
    bool is_quarantined;
    bool may_be_missing; /* `is_expected` when the current call began; for the driver's thread only */
    bool is_expected;    /* its first commit has an unknown outcome, and lands by expected_until_ms or never */
    int64_t expected_until_ms;
    bool is_inherited; /* listed again after a daemon went, so take it back if another driver has it */
    struct evd_step step;
    uint64_t last_turn; /* the last turn of any operation of its project */
    struct evd_running *next;
};

/* A job's work on one project. */
struct evd_job_visit {
    evd_uuid project;
    struct evd_job_run run;
    unsigned failures;   /* consecutive failed runs */
    unsigned rests;      /* how often in a row the job has given up on it for a while */
    bool has_begun;      /* the job has run on the project since this visit was queued or restarted */
    bool was_tried;      /* like has_begun, but stays set when the visit is restarted */
    bool is_awaited;     /* a search is waiting for it, so it goes first */
    bool is_of_catch_up; /* the checkpoint waits for it */
    int64_t due_ms;
};

struct evd_backlog {
    struct evd_job_visit *items; /* owned; at most one for each project */
    size_t count, capacity;
};

/** Copies the visit. */
void evd_backlog_add(struct evd_backlog *backlog, const struct evd_job_visit *visit);

/** NULL if the project has none. Valid until the backlog changes. */
struct evd_job_visit *evd_backlog_find(const struct evd_backlog *backlog, evd_uuid project);

/** The due time of any visit that is due, or else of the earliest. INT64_MAX if the backlog is empty. */
int64_t evd_backlog_due_ms(const struct evd_backlog *backlog, int64_t now_ms);

/** Removes the due visit that is awaited, or else has waited longest. There must be one. */
struct evd_job_visit evd_backlog_take(struct evd_backlog *backlog, int64_t now_ms);

enum evd_job_action {
    EVD_JOB_VISIT,
    EVD_JOB_CHECK_ACTIVE,
    EVD_JOB_FIND_DUE,
    EVD_JOB_PLAN_CATCH_UP,
    EVD_JOB_FIND_CHANGED,
    EVD_JOB_STORE_CHECKPOINT
};

struct evd_job_round {
    int64_t due_ms;
    uint64_t position;                 /* in the feed that the job follows */
    struct evd_active_projects active; /* owned */
    size_t next_active;
    bool is_searching; /* for due work, beyond `after` */
    enum evd_job_source source;
    evd_uuid after;
    int64_t searched_ms;
};

struct evd_catch_up {
    int64_t due_ms;
    bool is_requested; /* under the driver's mutex */
    uint64_t global_changes;
    int level; /* of the store, when last seen: a job's generation may depend on it */
    struct evd_catch_up_plan plan;
    bool is_searching; /* for changed projects, beyond `after` */
    enum evd_job_source source;
    evd_uuid after;
    struct evd_job_history history; /* of the last complete search, whose visits may still be in the backlog */
    bool is_unstored;
};

/* One job in the driver's schedule. */
struct evd_scheduled_job {
    struct evd_call_slot slot;
    const struct evd_job *job;
    enum evd_job_action action; /* this and the next two: of the call in flight */
    struct evd_job_visit visit;
    struct evd_job_search search;
    int64_t search_due_ms; /* after a failure of anything but a visit */
    struct evd_backlog backlog;
    struct evd_job_round round;
    struct evd_catch_up catch_up;
};

struct evd_driver {
    struct evd_driver_options options;
    pthread_t thread;
    pthread_mutex_t mutex; /* guards all below; only the driver's thread handles a busy slot's result */
    pthread_cond_t changed;
    struct evd_running *first, *last; /* in the order in which they were added */
    uint64_t turn;
    struct evd_listing {
        struct evd_call_slot slot;
        struct evd_open_page page;
        bool over, again, inherits;
        bool only_expired; /* a periodic check for operations that nobody drives */
    } listing;             /* lists the open operations: at start-up, after evd_driver_inherit, and periodically */
    struct evd_scheduled_job *jobs;
    size_t job_count;
    size_t busy_slots;
    uint64_t steps, pauses;
    bool news; /* the thread must check for work again before it sleeps */
    bool stopping, closing;
};

/** The `done` callback of a slot's call. Wakes the driver's thread, which handles the result. */
void evd_call_slot_done(struct evd_call *call);

/** Start a call in a slot that is marked busy. The call may be done when this returns. */
void evd_call_slot_run(struct evd_call_slot *slot, const struct evd_command *command, struct evd_ids ids,
                       evd_uuid caller, evd_uuid command_id, void *request);

/** Free the call's memory once its result is handled. Also reports any operation that the call began. */
void evd_call_slot_free(struct evd_call_slot *slot);

/** The delay before a retry that follows `pauses` earlier ones. It doubles with each, up to a limit. */
int64_t evd_backoff_ms(unsigned pauses);

/** Delay the slot's next call, with exponential backoff. */
void evd_call_slot_pause(struct evd_call_slot *slot);

/** `begin` starts the operation's next call, and `settle` handles its result. True: remove it from the list. */
void evd_running_begin(struct evd_running *running);
bool evd_running_settle(struct evd_running *running);

/** Does this idle job have a call to make? Skips a round that has no project to visit. */
bool evd_job_is_due(struct evd_scheduled_job *scheduled, int64_t at_ms);

/** `begin` starts the job's next call, and `settle` handles its result. */
void evd_job_begin(struct evd_scheduled_job *scheduled);
void evd_job_settle(struct evd_scheduled_job *scheduled);

void evd_job_done(struct evd_scheduled_job *scheduled);

/** The `next` of every phased plan. */
void evd_phase_next(struct evd_driven *driven, struct evd_step *ret_step);

/** Extend an operation's lease when half of it is used. Does nothing for NULL or an operation without a lease. */
void evd_lease_renew(struct evd_call *call, const struct evd_open_operation *open);

#endif
