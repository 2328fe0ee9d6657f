/* What the fleet's files share. */
#ifndef EVIDENCED_SRC_FLEET_PRIVATE_H
#define EVIDENCED_SRC_FLEET_PRIVATE_H

#include "evidenced/fleet/fleet.h"
#include "evidenced/runtime/runtime.h"
#include "roster.h"

#include <pthread.h>
#include <stdatomic.h>

enum {
    EVD_FLEET_BEAT_MS = 1000,                /* from the start of one round to that of the next */
    EVD_FLEET_SOON_MS = 100,                 /* when somebody waits, or the store failed */
    EVD_FLEET_CALL_MS = EVD_FLEET_LICENCE_MS /* what one deed may take: a slower beat grants nothing */
};

enum { EVD_FLEET_PAST_WAITS = 64 };

/* What an instance does, in the order of a round. */
enum evd_fleet_deed {
    EVD_FLEET_LOOK,     /* at the others, until it has joined */
    EVD_FLEET_JOIN,     /* until it has a place */
    EVD_FLEET_BEAT,     /* once it has joined; it looks too */
    EVD_FLEET_BURY,     /* one that was silent for its whole lease; whoever looks may, also one without a place */
    EVD_FLEET_GIVE_OUT, /* an epoch, and the floor if it can be raised */
    EVD_FLEET_LEAVE,
    EVD_FLEET_DEEDS
};

/* Request and result of the fleet's commands, which read and write nothing but the fleet's records. */
struct evd_fleet_asked {
    struct evd_instance own; /* as it is to be written */
    int64_t floor;           /* of this version */
    struct evd_rostered silent;
    struct evd_roster seen; /* LOOK, BEAT, as is the next */
    evd_stamp watermark;
    int64_t epoch; /* JOIN, GIVE_OUT: the one given out */
};

extern const struct evd_command *const evd_fleet_commands[EVD_FLEET_DEEDS];

struct evd_fleet {
    struct evd_fleet_options options;
    struct evd_runtime_fleet hooks;
    struct evd_runtime *runtime;
    struct evd_store *store;

    /* What attempts ask. */
    atomic_llong place;            /* the epoch it was given out with; 0: none yet, or none any more */
    atomic_llong licence_ms;       /* this instance may write until then; monotonic */
    atomic_llong renewed_until_ms; /* a lease's length after the last one was granted */
    atomic_bool has_ended;         /* it is too old, or is leaving */
    atomic_bool holds_floor;       /* no instance below this version's floor can be there */
    atomic_size_t other_count;     /* as last looked */
    atomic_bool is_skewed;

    pthread_mutex_t mutex; /* of this paragraph */
    pthread_cond_t changed;
    enum evd_fleet_state state;
    struct evd_call *waiting; /* linked by next_waiting */
    struct evd_past_wait {
        evd_uuid project, command_id;
        evd_stamp committed, sealed;    /* a project that is loaded from a dump can take a key a second time */
        int64_t epoch;                  /* as a call's: see waiting.c below */
    } past_waits[EVD_FLEET_PAST_WAITS]; /* a ring, filled as waits begin */
    size_t past_wait_count;
    bool answered, news, leaving, closing;

    /* The rest belongs to whoever steps. */
    pthread_t thread, expiry_thread;
    struct evd_roster roster;
    struct evd_fleet_asked asked;
    struct evd_call call;
    struct evd_arena arena;
    enum evd_fleet_deed deed; /* in hand, if is_busy */
    bool is_busy, is_joined;
    unsigned done;                   /* deeds of this round, as bits; 0: it has not begun */
    int64_t looked_ms;               /* when the round began; monotonic, as are the next three */
    int64_t due_ms;                  /* the next one, unless something is urgent */
    int64_t pause_ms;                /* not before, however urgent */
    int64_t joined_ms;               /* it had its place by then */
    int64_t joined_epoch;            /* given out with it */
    int64_t told_seen, told_settled; /* as its record says */
};

static inline void evd_fleet_lock(struct evd_fleet *fleet) {
    (void)pthread_mutex_lock(&fleet->mutex);
}

static inline void evd_fleet_unlock(struct evd_fleet *fleet) {
    (void)pthread_mutex_unlock(&fleet->mutex);
}

/* rounds.c */

/** How long the thread may sleep when there was nothing to do. */
int64_t evd_fleet_rests_ms(const struct evd_fleet *fleet);

/* waiting.c: calls that await what is under way elsewhere. A call's epoch: the one given out behind its commit; 0: none
 * yet; EVD_FLEET_EPOCH_COMING: it is being given out. */

enum { EVD_FLEET_EPOCH_COMING = -1 };

/** Wake the thread, and who waits for a state. The mutex is held. */
void evd_fleet_tell(struct evd_fleet *fleet);

void evd_fleet_await_others(void *fleet, struct evd_call *call);

evd_stamp evd_fleet_begun_seal(void *fleet, evd_uuid project, evd_stamp least);

bool evd_fleet_is_awaited(struct evd_fleet *fleet);

/** Is there a call or a past wait without an epoch? */
bool evd_fleet_wants_epoch(struct evd_fleet *fleet);

/** One is being given out, for all that have none. */
void evd_fleet_begin_epoch(struct evd_fleet *fleet);

/** It was given out; 0: it was not. */
void evd_fleet_end_epoch(struct evd_fleet *fleet, int64_t epoch);

/** Answer the calls that need not wait any more, and those that cannot. False: there were none. */
bool evd_fleet_answer(struct evd_fleet *fleet);

/** Only those whose deadline has passed. From any thread. */
void evd_fleet_expire(struct evd_fleet *fleet);

#endif
