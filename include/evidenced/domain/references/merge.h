/*
 * Merging a duplicate into a primary study, and splitting it off again.
 *
 * No evidence is copied or re-keyed. The primary's summary takes over the duplicate's votes, and links to its sessions.
 * The duplicate keeps its own votes, links and aliases, from which a split restores it.
 */
#ifndef EVIDENCED_DOMAIN_MERGE_H
#define EVIDENCED_DOMAIN_MERGE_H

#include "evidenced/domain/studies/study.h"

struct evd_merge_session {
    const struct evd_form_session *head;
    const struct evd_session_draft *draft;
    const struct evd_form *form;
};

struct evd_merge {
    struct evd_arena *arena;
    struct evd_study *primary, *duplicate; /* changed in place */
    struct evd_merge_session *sessions;    /* of both studies and their aliases */
    size_t session_count;
    const struct evd_profile **profiles; /* one for each entry of the duplicate's summary */
    struct evd_uuids prefer_duplicate;   /* reviewers whose work on the duplicate counts in any case */
    const struct evd_study **aliases;    /* one for each of the primary's, before the change; NULL where missing */
    size_t alias_count;
    unsigned withheld;                               /* fields that the primary must not take */
    bool is_primary_assessed, is_duplicate_assessed; /* it has work that needs the full text */
    bool carries_withdrawals; /* from EVD_LEVEL_SAFE_DEFAULTS, because an older daemon's split would leave them */
    struct {
        struct evd_merge_resolution *items;
        size_t count;
    } resolutions; /* output */
};

/**
 * Make the duplicate an alias of the primary. A reviewer who worked on both counts once: with the session that is
 * further along and the vote that is still valid, or else with their work on the primary.
 * Her undone vote counts only if she has no vote on either study.
 * Opposite screening outcomes become a conflict.
 * Returns SizeLimitExceeded when the primary cannot hold the result.
 */
struct evd_outcome evd_merge_apply(struct evd_merge *merge);

/** Reverse a merge. Work begun since then stays with the primary; a continued session returns with the duplicate. */
void evd_merge_reverse(struct evd_merge *merge);

/**
 * Give the primary the fields that it lacks and the retrieval status that is furthest along, from its aliases as they
 * are after evd_merge_apply or evd_merge_reverse. What it had taken from a study that is split off goes back, unless it
 * was changed since. Returns whether a field changed.
 */
bool evd_merge_fill(struct evd_merge *merge);

/** A shallow copy without the fields that it took from its aliases, which would confirm their own merge. */
struct evd_study evd_study_without_merge_fill(const struct evd_study *study);

/** Does the study have a vote, a saved session or external data? */
bool evd_study_has_work(const struct evd_study *study);

bool evd_study_has_gold(const struct evd_study *study);
bool evd_study_has_external_data(const struct evd_study *study);

/** Is `a` the better primary? Compares external data, gold, other work, completeness of the record, then age. */
bool evd_study_is_better_primary(const struct evd_study *a, const struct evd_study *b);

#endif
