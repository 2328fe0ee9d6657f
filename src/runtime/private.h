/* Declarations that the runtime's files share. */
#ifndef EVIDENCED_SRC_RUNTIME_PRIVATE_H
#define EVIDENCED_SRC_RUNTIME_PRIVATE_H

#include "evidenced/base/pacer.h"
#include "evidenced/runtime/activity.h"
#include "evidenced/runtime/level.h"
#include "evidenced/runtime/reader.h"
#include "evidenced/runtime/result_cache.h"
#include "evidenced/runtime/runtime.h"
#include "evidenced/runtime/watermark.h"
#include "evidenced/runtime/writes.h"
#include "evidenced/store/store.h"
#include "runtime/definition_cache.h"
#include "runtime/delay.h"
#include "runtime/finished_seals.h"
#include "runtime/inflight.h"
#include "runtime/lanes.h"
#include "runtime/locking_hooks.h"
#include "runtime/member.h"
#include "runtime/queue.h"
#include "runtime/revision.h"
#include "runtime/share.h"

#include <pthread.h>

struct evd_runtime {
    struct evd_runtime_options options;
    struct evd_lanes *lanes;
    struct evd_locks *locks;
    struct evd_inflight *in_flight;
    struct evd_definition_cache *definitions;
    struct evd_result_cache *results;
    struct evd_study_index *study_index;
    struct evd_revisions revisions;
    struct evd_member_hints hints;
    struct evd_share long_reads, read_steps;
    _Atomic bool is_gate_lifted, may_hold_access, stops_long_reads;
    _Atomic evd_stamp watermark;
    struct evd_set_back {            /* the last set-back of the clock that this process recorded */
        pthread_mutex_t mutex;       /* held while recording */
        _Atomic evd_stamp watermark; /* 0: the clock has caught up with it */
        _Atomic int64_t to_ms;
    } set_back;
    struct evd_finished_seals finished_seals;
    struct evd_activity *activity;
    _Atomic int level;
    _Atomic uint64_t file_bytes_stored, file_bytes_freed, cache_hits;
    struct evd_overdue {
        pthread_mutex_t mutex;
        struct evd_call *committing;
    } overdue;

    pthread_mutex_t mutex; /* guards all below */
    pthread_cond_t work, timer;
    struct evd_queue queue;
    size_t running;
    struct evd_call *waiting; /* calls parked until their due_ms, soonest first; linked by next_waiting */
    struct evd_pacing {
        struct evd_pacer pacer;
        const struct evd_call *running; /* the paced attempt that began last, until it ends */
        struct evd_call *first, *last;  /* parked since their due_ms; linked by next_waiting */
    } pacing;
    struct evd_delays delays;
    pthread_t *workers, timer_thread;
    bool closing;
};

/* The values with which longjmp ends an attempt: an arena is exhausted, or evd_attempt_settle was called. */
enum evd_jump { EVD_JUMP_EXHAUSTED = 1, EVD_JUMP_SETTLED };

/* One record that the attempt has named or scanned. */
struct evd_read_entry {
    struct evd_key key;
    void *record; /* NULL: there is none */
    struct evd_image image;
};

enum { EVD_READ_DEFINITIONS = 4 + EVD_LIMIT_SUMMARY_FORMS }; /* a Save may name every form of its study */

/* What an attempt has read; in the attempt arena. */
struct evd_reads {
    const struct evd_reads *inherited; /* see evd_reader_scope_inherit */
    struct evd_txn *txn;
    jmp_buf *escape;
    struct evd_read_entry *entries;
    size_t count, capacity, fetched;
    uint32_t *buckets; /* entry number + 1; size a power of two */
    size_t bucket_count;
    struct evd_read_slot {
        void *slot;
        size_t entry;
    } * slots;
    size_t slot_count, slot_capacity;
    struct evd_read_definition {
        struct evd_cached_definition *held;
        const struct evd_definition **slot;
        size_t entry;
    } definitions[EVD_READ_DEFINITIONS];
    size_t definition_count;
    struct evd_wanted_person *people;
    const struct evd_service *service;     /* see evd_blinding_want_level */
    uint64_t revision;                     /* of the project before the snapshot; 0 unless the call is a view */
    struct evd_commit_counter *committing; /* the counter that this attempt has begun a commit in, or NULL */
    uint64_t stored_revision;              /* 0 until it is read */
    bool may_read_revision;                /* in the read hook of a view, beside other daemons */
    evd_stamp final;                       /* of a long read without a fleet; see finished_seals.h */
    struct evd_kept_images *kept_images;   /* NULL outside a long read */
    evd_stamp largest;
    bool tolerates_future; /* see evd_reader_tolerate_future */
    bool met_unknown_name, admitted;
    const struct evd_membership *membership;
    const struct evd_command_ledger *ledger;
    const struct evd_project *project;
    const struct evd_project_check *check;
    const struct evd_access_check *access; /* NULL unless access may be held */
    const struct evd_account *account;     /* of call->account */
    evd_uuid ledger_id;
    bool *optional_failure; /* see evd_call_mark_optional; NULL: the attempt is not optional */
};

struct evd_writes {
    struct evd_write *items;
    size_t count, capacity;
    bool copies; /* records of a dump, which may refer to those of a later block */
    bool erases; /* a deleted project, append-only records included */
    bool raises_revision;
    bool wakes_jobs_everywhere;
};

/** Starts the workers and the timer, unless the runtime has no workers. `stop` first lets them empty the queue. */
void evd_threads_start(struct evd_runtime *runtime);
void evd_threads_stop(struct evd_runtime *runtime);

/** The body of the timer's thread. `self` is the runtime. Returns once the runtime is closing. */
void *evd_timer_main(void *self);

/** Parks the call until its `due_ms`. It keeps its lanes. */
void evd_timer_schedule(struct evd_runtime *runtime, struct evd_call *call);

/** For the timer: resume a call that was parked until its `due_ms`, by pacing, or by evd_delay_await_writing. */
void evd_call_end_backoff_locked(struct evd_call *call);
void evd_call_end_pacing(struct evd_call *call);
void evd_call_end_write_wait(struct evd_call *call, int64_t now);

/** Ends a call whose time or attempts are used up, with evd_delay_outcome. */
void evd_call_expire(struct evd_call *call);

/** Responds to the calls that the in-flight registry has released. They are linked by next_waiting. */
void evd_runtime_end_drains(struct evd_call *waiting);

struct evd_activity *evd_activity_new(void);
void evd_activity_free(struct evd_activity *activity);

/** Marks the call's project as active. Call it after a commit, whatever the outcome. */
void evd_activity_note_commit(struct evd_call *call);

/** No commit that the call's snapshot lacks has a stamp at or below this one. 0 if the clock is not trusted. */
evd_stamp evd_watermark_final_by_age(const struct evd_call *call);

/** Before each attempt: records in the store that the clock was set back behind the watermark, if that is new. */
void evd_watermark_record_set_back(const struct evd_call *call);

/** May a stamp be made at this time? False if it would ignore the watermark, and the store has no record of that. */
bool evd_watermark_allows(const struct evd_runtime *runtime, int64_t now_ms);

/** Sets up call->reads on `txn`. A read that ends the attempt jumps to `escape`. */
void evd_reads_begin(struct evd_call *call, struct evd_txn *txn, jmp_buf *escape);

/** Releases the cached definitions that call->reads holds. Does nothing if that is NULL. */
void evd_reads_end(struct evd_call *call);

const struct evd_read_entry *evd_reads_find(const struct evd_reads *reads, struct evd_key key);

/** Names the records that admission needs. They come with the next fetch. */
void evd_attempt_want_admission(struct evd_call *call);

/** After a long read: moves the attempt to an ordinary transaction, and admits the caller again. */
void evd_long_read_end(struct evd_call *call);

/** Before each page of a read: ends the attempt if it is a long read and the process is stopping. */
void evd_long_read_check(struct evd_call *call);

/** After the first fetch: ends the attempt if the caller has no access, or if the ledger already has the command. */
void evd_attempt_admit(struct evd_call *call);

/** Ends the attempt if the account is disabled, or its token is no longer valid or does not cover the call. */
void evd_attempt_admit_token(struct evd_call *call);

/** End the attempt with this outcome. */
_Noreturn void evd_attempt_settle(struct evd_call *call, struct evd_outcome outcome);
_Noreturn void evd_attempt_settle_size(struct evd_call *call, size_t limit, const char *what);
_Noreturn void evd_attempt_settle_store(struct evd_call *call, enum evd_store_status status);

/** Counts a stamp that this host's clock is too far behind to make, and returns ClockDrift. */
struct evd_outcome evd_attempt_drift(const struct evd_call *call);

/**
 * Run one attempt on this thread. True: it met a conflict, and should be retried. False: the call has its outcome,
 * unless the attempt set `awaits_writing`.
 */
bool evd_attempt_run(struct evd_runtime *runtime, struct evd_call *call);

/** Around the hooks of a command: all the call's arenas jump to `escape`, and are charged to its account. */
void evd_memory_enter(struct evd_call *call, jmp_buf *escape);
void evd_memory_leave(struct evd_call *call);

/** The outcome after an arena has jumped. */
struct evd_outcome evd_memory_exhaustion(const struct evd_call *call);

/** Copies the texts of the outcome and the receipt to the attempt arena, unless the call has them already. May jump. */
void evd_memory_own_response(struct evd_call *call);

void evd_memory_release_parts(struct evd_call *call);

/** Is this a write that a person waits for? Starting background work does not count. */
bool evd_command_is_interactive(const struct evd_command *command);

/** Is the call background work, at a time when interactive commands are arriving? */
bool evd_pacing_applies(const struct evd_call *call);

/** Around each attempt. False: the call is parked, until `take` returns it. */
bool evd_pacing_enter(struct evd_runtime *runtime, struct evd_call *call);
void evd_pacing_leave(struct evd_runtime *runtime, const struct evd_call *call);

/** The time until a parked call may begin (INT64_MAX: none is parked), and that call once it may (else NULL). */
int64_t evd_pacing_wait_ms_locked(const struct evd_runtime *runtime);
struct evd_call *evd_pacing_take_locked(struct evd_runtime *runtime);

/** Has a worker call `run`. If the call's deadline comes first, it ends as RetryableConflict instead. */
void evd_call_post(struct evd_call *call, void (*run)(struct evd_task *));

/** Before a commit, and after its attempt. In between, a tick calls the call's `overdue` once it is late. */
void evd_overdue_watch(struct evd_call *call);
void evd_overdue_unwatch(struct evd_call *call);
void evd_overdue_tick(struct evd_overdue *overdue, int64_t now_ms);

/** Parses the request and computes its digest, before the first attempt. False: that failed, and the outcome is set. */
bool evd_call_prepare(struct evd_call *call);

/** The restore gate: `want` comes before the first fetch, `refuse` before any write. */
void evd_restore_gate_want(struct evd_call *call);
struct evd_outcome evd_restore_gate_refuse(const struct evd_call *call);

/**
 * The hold on access after a restore: `want` comes before the first fetch, and `admit` after it may end the attempt.
 */
void evd_access_hold_want(struct evd_call *call);
void evd_access_hold_admit(struct evd_call *call);

/** For an administrative command: makes its ledger record an audit entry, or writes one if it has no such record. */
void evd_audit_describe(struct evd_call *call, struct evd_command_ledger *ledger);
void evd_audit_unledgered(struct evd_call *call);

/** Aborts if the attempt's writes break one of the rules in conformance.c. */
void evd_conformance_check(struct evd_call *call);

/*
 * A crash point, for tests of what survives a crash during a request. Views, heartbeats and background calls skip it,
 * because the daemon also runs those by itself, and would crash before the request under test.
 */
#define EVD_CALL_CRASH_POINT(call, id)                                                                                 \
    do {                                                                                                               \
        const struct evd_command *passing = (call)->command;                                                           \
        if (passing->commit != EVD_COMMIT_READ && passing->scope != EVD_WRITES_INSTANCES && !(call)->is_background)    \
            EVD_CRASH_POINT(id);                                                                                       \
    } while (0)

/* kept_images.c */

/** Its memory is released by `done`, or with `owner`. */
struct evd_kept_images *evd_kept_images_new(struct evd_arena *owner);
void evd_kept_images_done(struct evd_kept_images *kept);

/** A copy in the attempt's arena, which is empty if the store has no such record. False: ask the store. */
bool evd_kept_image_get(struct evd_call *call, struct evd_key key, struct evd_image *ret_image);

/** Offers what the store returned for the key. */
void evd_kept_image_put(struct evd_call *call, struct evd_key key, struct evd_image image);

/* blinding.c */

/** Makes a project or membership that was just decoded strict, if the store's level says so. */
void evd_blinding_apply_level(struct evd_call *call, evd_collection in, void *record);

/** Before and after the admission's fetch. Repeats the attempt if another daemon has activated that level. */
void evd_blinding_want_level(struct evd_call *call);
void evd_blinding_admit_level(struct evd_call *call);

#endif
