/*
 * The part of a stage's totals that says what waits, and for whom. Pure.
 *
 * A study is a stage's own if the stage has opened it. One that no stage has opened is so only while work on it is
 * unsettled. Roles, claims, skips and the stage's own completion are left to the reader.
 */
#ifndef EVIDENCED_DOMAIN_WAITING_H
#define EVIDENCED_DOMAIN_WAITING_H

#include "evidenced/domain/stages/position.h"

/* One study in a stage's screening, or in its form. */
struct evd_slot_standing {
    const struct evd_progress_fact *fact; /* NULL: the study does not count there */
    bool is_opened;
    bool is_frozen; /* by another stage */
};

struct evd_waiting_study {
    const struct evd_stage_rules *rules;
    const struct evd_progress_entry *entry;
    struct evd_slot_standing screening, form;
    int64_t sessions, incomplete_sessions;
    bool awaits_additions;
    bool asks_additions; /* it awaits them, and the flow has not dropped it */
};

/**
 * Do the stage's totals leave out additions to studies that the flow has dropped? They then depend on all screening.
 * Not until a stage has `omits_excluded_since`, because the previous release may share the totals before that.
 */
bool evd_waiting_spares_dropped(const struct evd_stage_rules *rules);

/** The entry's fact about a reviewer, or NULL. With a nil reviewer, that about the study, which always has one. */
const struct evd_progress_fact *evd_progress_fact_find(const struct evd_progress_entry *entry, evd_uuid scope,
                                                       evd_uuid reviewer);

/** Borrows the rules and the entry. `facts` are the entry's. */
struct evd_waiting_study evd_waiting_study_of(const struct evd_stage_rules *rules,
                                              const struct evd_progress_entry *entry,
                                              const struct evd_position_facts *facts, struct evd_arena *arena);

/** Count the study into the totals' steps and full texts. `sign` is 1 or -1. */
void evd_waiting_count(const struct evd_waiting_study *study, int64_t sign, struct evd_stage_totals *totals);

/** What the person could do on the study, each 0 or 1. Nil: anybody whom the entry does not name. */
struct evd_own_totals evd_waiting_for(const struct evd_waiting_study *study, evd_uuid person);

void evd_own_totals_add(struct evd_own_totals *sum, const struct evd_own_totals *term, int64_t sign);

#endif
