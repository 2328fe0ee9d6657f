/*
 * A study's position: whether it is in a stage, and if not, why. Every reader asks here. Pure.
 *
 * A stage's chain is the profile it requires, the profiles that the stages of that profile require, and so on. Where
 * several stages use one profile, passing the chain of one of them is enough. In a stored cycle, each profile counts
 * once.
 *
 * Work on a study that is not in a stage is dormant: it is kept, counts for nothing, blocks nothing, and returns if the
 * study does.
 */
#ifndef EVIDENCED_DOMAIN_POSITION_H
#define EVIDENCED_DOMAIN_POSITION_H

#include "evidenced/domain/stages/stage_rules.h"

/* The first that applies. Later ones are nearer to the stage, so positions compare. */
enum evd_position {
    EVD_POSITION_GONE,          /* removed, or merged into another study */
    EVD_POSITION_EXCLUDED,      /* by any profile on the chain */
    EVD_POSITION_WAITING,       /* a profile on the chain is pending or in conflict */
    EVD_POSITION_NOT_RETRIEVED, /* marked so, where an inclusion is required */
    EVD_POSITION_SET_ASIDE,     /* screening is closed, and the study was there but never had a vote */
    EVD_POSITION_LINKED,        /* for a form only: its main report is extracted instead */
    EVD_POSITION_NOT_OPENED,    /* the stage uses batches, and no batch or grant names the study */
    EVD_POSITION_OPEN
};

#define EVD_SET_ASIDE_LABEL "Set aside by automation"

enum { EVD_POSITIONS = EVD_POSITION_OPEN + 1 };

/*
 * All that a position depends on in a study. A reader of history fills this in from the records of its time. Of the
 * workflow, the functions that take facts read only each stage's `settings` and `pool` (NULL: no batches).
 */
struct evd_position_facts {
    bool is_gone, is_not_retrieved, is_linked;
    struct evd_uuids included_by, excluded_by; /* profiles, by final result */
    struct evd_uuids opened_in;                /* stages, by batch or grant */
    struct evd_uuids voted_under;              /* profiles; also if the votes were withdrawn or count no longer */
    int64_t added_at;
};

/** The facts of a stored study (NULL: gone). Its votes are evaluated under the workflow's profiles as they are now. */
struct evd_position_facts evd_position_facts_of(const struct evd_workflow *workflow, const struct evd_study *study,
                                                struct evd_arena *arena);

/** What one profile alone makes of the study: open, excluded or waiting. A nil profile requires nothing. */
enum evd_position evd_position_by_result(const struct evd_position_facts *facts, evd_uuid profile);

/** The position for one stage of the workflow. */
enum evd_position evd_position_in_stage(const struct evd_workflow *workflow, const struct evd_stage_rules *rules,
                                        const struct evd_position_facts *facts, struct evd_arena *arena);

/** The same for the stage's form: the stage's own profile, if it has one, is then on the chain too. */
enum evd_position evd_position_in_stage_form(const struct evd_workflow *workflow, const struct evd_stage_rules *rules,
                                             const struct evd_position_facts *facts, struct evd_arena *arena);

/** The best position over the stages that use the form, or the profile. Gone or open when no stage does. */
enum evd_position evd_position_for_form(const struct evd_workflow *workflow, evd_uuid form,
                                        const struct evd_position_facts *facts, struct evd_arena *arena);
enum evd_position evd_position_for_profile(const struct evd_workflow *workflow, evd_uuid profile,
                                           const struct evd_position_facts *facts, struct evd_arena *arena);

/** evd_position_in_stage, evd_position_for_form and evd_position_for_profile of a stored study (NULL: gone). */
enum evd_position evd_study_stage_position(const struct evd_stage_rules *rules, const struct evd_study *study,
                                           struct evd_arena *arena);
enum evd_position evd_study_form_position(const struct evd_workflow *workflow, evd_uuid form,
                                          const struct evd_study *study, struct evd_arena *arena);
enum evd_position evd_study_profile_position(const struct evd_workflow *workflow, evd_uuid profile,
                                             const struct evd_study *study, struct evd_arena *arena);

/** Does work in this position count? `notOpened` only stops new work. */
static inline bool evd_position_counts(enum evd_position position) {
    return position >= EVD_POSITION_NOT_OPENED;
}

/** `gone`, `excluded`, `waiting`, `notRetrieved`, `setAside`, `linked`, `notOpened` or `open`. */
const char *evd_position_name(enum evd_position position);

/**
 * Is `profile` on any branch of the chain of a stage with these settings? They replace the stage's own in the
 * workflow. With the stage's own profile, this finds a cycle.
 */
bool evd_chain_contains(const struct evd_workflow *workflow, const struct evd_settings_version *settings,
                        evd_uuid profile, struct evd_arena *arena);

/**
 * A stage that would require a profile which no stage uses any more, if `stage` got the settings `after` (NULL: if it
 * were deleted). It would lose the chain above that profile. NULL when there is none.
 */
const struct evd_stage_rules *evd_chain_dependent(const struct evd_workflow *workflow, evd_uuid stage,
                                                  const struct evd_settings_version *after);

#endif
