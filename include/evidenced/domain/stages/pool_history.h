/* When a study entered and left a stage's pool: its position, replayed over append-only records. Pure. */
#ifndef EVIDENCED_DOMAIN_POOL_HISTORY_H
#define EVIDENCED_DOMAIN_POOL_HISTORY_H

#include "evidenced/records/dictionary.h"

/* All versions and events that bear on one stage and one study. Versions are in ascending order. */
struct evd_pool_records {
    const struct evd_study *study;
    evd_uuid stage;
    const struct evd_settings_version **settings; /* of every stage, which may all be on its chain */
    const struct evd_outcome_version *const *outcomes;
    const struct evd_study_event *const *events;
    const struct evd_pool_event *const *ledger;
    size_t settings_count, outcome_count, event_count, ledger_count;
};

struct evd_pool_transition {
    int64_t at_ms;
    evd_stamp stamp; /* 0: the study's addition, which has only a time */
    const char *cause;
    evd_uuid source; /* the import, decision, other study or grantee; may be nil */
    bool is_in_pool;
};

/** Every entry and exit, and every change of form or profile while in the pool. Oldest first, in the arena. */
struct evd_pool_transition *evd_pool_history(const struct evd_pool_records *records, struct evd_arena *arena,
                                             size_t *ret_count);

/** Did the study last enter the pool after this stamp? */
bool evd_pool_entered_after(const struct evd_pool_records *records, evd_stamp stamp, struct evd_arena *arena);

#endif
