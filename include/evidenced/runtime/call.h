/*
 * A call: one request on its way through the runtime.
 *
 * The code that submits a call owns it, and must keep it until `done` is called. That happens exactly once, on any
 * thread. A call has two arenas. `arena` holds the request, and lives as long as the call. `attempt_arena` is emptied
 * before each attempt, and holds the response after the last one (runtime/memory.h).
 */
#ifndef EVIDENCED_RUNTIME_CALL_H
#define EVIDENCED_RUNTIME_CALL_H

#include "evidenced/base/arena.h"
#include "evidenced/base/sha256.h"
#include "evidenced/runtime/command.h"
#include "evidenced/runtime/task.h"

struct evd_host;
struct evd_link_mail;
struct evd_sign_in_service;
struct evd_runtime;
struct evd_reads;
struct evd_txn;
struct evd_writes;

/* The ids a path may name, as `{project}`. Append new ones: the order is part of the idempotency digest. */
/* clang-format off */
#define EVD_PATH_IDS(X) \
    X(project) X(study) X(form) X(stage) X(version) X(investigator) X(session) X(copy) X(operation) X(profile) X(change) \
    X(concern) X(invitation) X(pair) X(file) X(token) X(analysis) X(table) X(synthesis) X(run)
/* clang-format on */

struct evd_ids {
#define EVD_PATH_ID(name) evd_uuid name;
    EVD_PATH_IDS(EVD_PATH_ID)
#undef EVD_PATH_ID
};

/* The page of a list that the request asks for. The API layer decodes it from the query. */
struct evd_page {
    size_t limit;
    struct evd_text cursor; /* opaque; bytes NULL: the beginning */
    evd_uuid stage;         /* filters, for the lists that take them; nil and bytes NULL: none */
    struct evd_text state, result;
};

/* Query options that only some commands take. The API layer decodes them. */
struct evd_options {
    bool dry_run, skip_refused;
    char delimiter; /* 0: not given; else ',', ';' or '\t' */
    bool spreadsheet_raw;
    const struct evd_text *labels;
    size_t label_count;
    struct evd_text source; /* bytes NULL: not given */
};

/*
 * The If-Match and If-None-Match headers of a conditional command, trimmed of white space. Each is UTF-8 of at most
 * EVD_LIMIT_CONDITION_BYTES. Its bytes are NULL if the header is absent.
 */
struct evd_conditions {
    struct evd_text if_match, if_none_match;
};

/*
 * A view whose response is streamed in pieces. The view runs repeatedly until it leaves `more` false. Each run has a
 * new snapshot and checks the membership again. Its receipt is the next piece, which may be empty. If a run refuses
 * after a piece was sent, the response can only be cut off.
 *
 * The view keeps its position in `carried`. That is NULL in the first run, which allocates it in the call's arena. It
 * must not grow afterwards.
 */
struct evd_stream {
    void *carried;
    bool more; /* set by derive: run again */
};

struct evd_file_limits {
    int64_t file_bytes, project_bytes;
};

/* The response of a view that `sends_file`. Texts are in the call's arena. */
struct evd_download {
    struct evd_text range, if_range; /* the request's headers; the rest is set by the first run */
    struct evd_text name, etag;
    const char *content_type;
    int64_t size_bytes;        /* of the whole file */
    int64_t first, sent_bytes; /* the part that is sent */
    bool is_partial;
};

/* A cut: the stamp as of which a view shows the project, and whether it is sealed (runtime/watermark.h). */
struct evd_call_cut {
    evd_stamp stamp; /* 0: none */
    bool is_requested, is_sealed;
    bool withholds_votes, withholds_answers; /* the export omits some, because the caller is blinded to them */
};

/* A command that commits in several transactions: see evd_call_continue. */
enum { EVD_PART_ARENAS = 4 };
struct evd_parts {
    void *state;                              /* what the command keeps between parts, in the call's arena */
    struct evd_arena arenas[EVD_PART_ARENAS]; /* kept between attempts, released before the response */
    uint64_t committed;
    int64_t timeout_ms; /* of each part */
    /* Set by derive with `more`: takes the call after this part has committed, and leads to evd_call_resume. */
    void (*pause)(struct evd_call *call);
    bool more;
};

/* See evd_reader_begin_long. */
struct evd_long_read {
    bool is_needed;      /* attempts begin on a long snapshot */
    bool is_open;        /* this attempt is still on it, and not registered as in flight */
    evd_stamp watermark; /* the runtime's watermark when the long snapshot was opened */
    bool may_stamp;      /* evd_watermark_allows was true at that moment */
};

/* The progress of the operation that a view shows. While it is under way, the response says when to poll again. */
enum evd_progress { EVD_PROGRESS_NONE, EVD_PROGRESS_UNDER_WAY, EVD_PROGRESS_SETTLED };

/* Where a call may create temporary files, and how much disk space it must leave free. */
struct evd_temporary_space {
    const char *directory; /* borrowed; NULL: the system's */
    uint64_t free_bytes_floor;
};

/* What an attempt has collected for notices and statistics. */
struct evd_call_effects {
    struct evd_uuid_map *written;
    struct evd_progress_batch *progress;
    struct evd_link_mail *mail;                  /* sent if the call succeeds */
    bool is_audited;                             /* although the command is not an administrative one */
    void (*flush)(struct evd_call *call);        /* called after derive; may be NULL */
    unsigned answered_readings, failed_readings; /* of a model, for the metrics */
};

/* Built-in sign-in, for a command that `uses_sign_in`. */
struct evd_call_sign_in {
    const struct evd_sign_in_service *service;
    const struct evd_host *host;
    evd_uuid link_for;          /* set by derive, for the log: whose link it made */
    struct evd_text cookie;     /* of an anonymous command; empty: none */
    evd_uuid session;           /* the token's, which must be live; nil: none, or the command needs none */
    struct evd_text new_cookie; /* set by derive; sent if the call succeeds */
    evd_uuid client;            /* the network address of an anonymous command */
};

/* What has used up a call's time, which decides its outcome at the deadline. */
enum evd_delay_cause { EVD_DELAY_NONE, EVD_DELAY_STORE, EVD_DELAY_CONTENTION };

struct evd_call {
    /* The request. Set these before the call is submitted. */
    const struct evd_command *command;
    struct evd_arena *arena; /* borrowed */
    struct evd_ids ids;
    evd_uuid caller, command_id;
    int64_t token_expires_ms; /* when the bearer token expires, on the wall clock; 0: no token */
    evd_uuid personal_token;  /* the personal token's digest, checked in every attempt; nil: none was used */
    bool may_create_projects;
    bool is_operator;              /* it came through the control socket; see `operator_may` */
    bool is_background;            /* a job or a hidden operation: passes no crash points */
    bool approved;                 /* runs as an approved change request, so a Completed stage does not refuse it */
    bool was_requested_with_token; /* that change request was sent with a personal token */
    bool mails_invitations;        /* there is a mail server, and the console's URL is known */
    bool sends_mail;               /* this and the next two: only for a command that `uses_profile` */
    struct evd_text email;         /* from the token; empty: it has no usable address */
    struct evd_text name;          /* from the token */
    struct evd_text body;
    bool body_is_mapped;  /* from the spool: see evd_call_evict_body */
    enum evd_media media; /* of the body */
    struct evd_page page;
    struct evd_options options;
    const struct evd_argument *arguments; /* one per entry of command->query; NULL: none given */
    struct evd_conditions conditions;
    struct evd_call_locking locking;
    struct evd_call_sign_in sign_in;
    struct evd_temporary_space temporary;
    struct evd_file_limits file_limits;
    int64_t precheck_bytes;        /* above 0: a body of this size is yet to come, and the call ends before `derive` */
    struct evd_download *download; /* of a view that `sends_file` */
    int64_t deadline_ms;           /* monotonic */
    void (*done)(struct evd_call *call);
    /* NULL, or called once, on another thread, if the last commit outlasts the deadline. It must not block, change the
     * call or use its arenas. `done` still follows, and the call reads no request header in between. */
    void (*overdue)(struct evd_call *call);
    void *owner;

    /* Who signed in; nil for the operator, and for anonymous and internal calls. Inside a project the runtime makes
     * `caller` the member that this account is linked to, and changes it back before `done`. */
    evd_uuid account;

    /* Derived from the request, before the first attempt. */
    void *request; /* of command->request's type */
    struct evd_sha256 digest;
    size_t file_offset; /* in the body: see evd_call_file */
    evd_uuid made;      /* the id of the operation that the call begins, also on a replay; nil: none */

    /* The current attempt, for the command's hooks. */
    struct evd_arena attempt_arena;
    void *state;                             /* the command's own, in the attempt arena */
    int64_t now_ms;                          /* wall clock when the attempt began */
    evd_stamp stamp;                         /* of every record that the attempt writes; set before derive */
    const struct evd_membership *membership; /* NULL for the operator and for commands without a project */
    struct evd_reads *reads;
    struct evd_writes *writes;
    struct evd_text receipt;    /* JSON, unless the command says otherwise; set by derive */
    int64_t etag;               /* of a conditional command's response, set by derive; 0: none */
    enum evd_progress progress; /* of a view of an operation, set by derive */
    struct evd_stream stream;
    struct evd_call_cut cut;
    struct evd_parts parts;
    struct evd_call_effects effects;

    /* The response. */
    struct evd_outcome outcome;
    bool replayed;           /* the receipt is the one stored when the command took effect */
    bool takes_nothing_away; /* set by derive: it revokes nothing, so awaits_earlier_attempts is skipped */
    unsigned attempts_charged, attempts_free;

    /* Private to the runtime. */
    struct evd_runtime *runtime;
    struct evd_invocation *outer; /* while a nested command runs: see evd_call_exchange */
    bool conflicted;              /* the attempt lost a race and is to be run again */
    struct evd_task task;         /* queues the call for a worker when it resumes */
    struct evd_txn *txn;          /* the current attempt's transaction */
    struct evd_long_read long_read;
    struct evd_call_member {
        evd_uuid id;
        bool is_final, must_restart;
    } member; /* see src/runtime/member.c */
    /*
     * The attempt continues a streamed or multi-part read, so it may use only a limited share of the workers. False for
     * endless streams and file downloads.
     */
    bool is_step;
    int64_t parked_since_ms; /* monotonic: when it began to wait for a share of the workers */
    evd_uuid lane_studies[EVD_COMMAND_LANES];
    size_t lane_count, lanes_held;
    struct evd_call *next_in_lane, *next_waiting;
    int64_t due_ms; /* monotonic: when a retry may begin */
    struct evd_seen_study {
        int64_t version, fold_sequence, maintenance_sequence;
    } seen[EVD_COMMAND_LANES]; /* as the previous attempt read them, to decide whether a retry was free */
    struct evd_inflight_entry {
        struct evd_inflight_entry *previous, *next;
        evd_uuid project;
        uint64_t ticket;
        int64_t epoch;
    } in_flight;
    struct evd_inflight_barrier {
        struct evd_inflight_barrier *next;
        uint64_t before_ticket;
        size_t remaining;
    } barrier;
    struct evd_commit_watch {
        bool is_on;
        int64_t due_ms; /* monotonic */
        struct evd_call *next;
    } commit_watch; /* see src/runtime/overdue.c */
    int64_t place;  /* this daemon's `place` (struct evd_runtime_fleet) when the attempt began */
    int level;      /* see evd_call_level */
    int64_t epoch;  /* the fleet's epoch that the call waits for, while it drains other daemons */
    enum evd_delay_cause delayed_by;
    bool awaits_writing; /* the attempt found no write lease, or a stepped clock, and is run again when that ends */
};

/** Evicts the pages of a spooled body from memory; pointers into it stay valid. Call it every few MiB read. */
void evd_call_evict_body(const struct evd_call *call);

/** The body without the line that EVD_MEDIA_IMPORT puts first. */
static inline struct evd_text evd_call_file(const struct evd_call *call) {
    if (call->file_offset == 0) return call->body;
    return (struct evd_text){call->body.bytes + call->file_offset, call->body.size_bytes - call->file_offset};
}

/** Memory for what the attempt derives. */
static inline struct evd_arena *evd_call_arena(struct evd_call *call) {
    return &call->attempt_arena;
}

/**
 * In derive: commit this attempt without a ledger entry or receipt, then run the command again with a new deadline.
 * What such a part writes must have no visible effect until the last part commits.
 */
static inline void evd_call_continue(struct evd_call *call) {
    call->parts.more = true;
}

/** Starts the next part of a call that `parts.pause` took. From any thread. */
void evd_call_resume(struct evd_call *call);

#define EVD_CALL_STATE(call, type) ((struct type *)((call)->state = EVD_NEW(evd_call_arena(call), struct type)))

/* The members of a call that evd_call_exchange swaps: the command, its request and its caller. */
struct evd_invocation {
    const struct evd_command *command;
    void *request, *state;
    struct evd_ids ids;
    evd_uuid caller;
    const struct evd_membership *membership;
    bool approved, was_requested_with_token;
};

/**
 * Switch to a nested command, to run one of its hooks. Call it again to switch back. `other` must be in the attempt's
 * arena.
 */
void evd_call_exchange(struct evd_call *call, struct evd_invocation *other);

/** Did the caller send this work with a personal token? Of an approved change request, that is its requester. */
bool evd_call_uses_token(const struct evd_call *call);

/**
 * Returns Locked if a bulk update holds the study, which may be NULL. The runtime itself checks the studies of a call's
 * lanes.
 */
struct evd_outcome evd_study_refuse_locked(const struct evd_call *call, const struct evd_study *study);

/** Render `view` of that type as the call's receipt. */
void evd_call_receipt(struct evd_call *call, const struct evd_type *type, const void *view);

#endif
