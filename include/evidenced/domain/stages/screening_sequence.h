/*
 * The order of a review's screening, and how far a study gets in it. The PRISMA flow and the results both follow it,
 * so a study that the flow excludes is in no total, whichever stages hold it. Pure.
 */
#ifndef EVIDENCED_DOMAIN_SCREENING_SEQUENCE_H
#define EVIDENCED_DOMAIN_SCREENING_SEQUENCE_H

#include "evidenced/domain/stages/position.h"

/* The profiles that a study must pass, in order. */
struct evd_screening_sequence {
    evd_uuid profiles[EVD_LIMIT_SUMMARY_FORMS];
    size_t count;
    bool screens; /* the first screens titles and abstracts; all others assess full texts */
};

/**
 * Choose the profiles. Those not given (nil) follow from the stages' requirements. False when the stages leave more
 * than one choice; `order` then has the profiles before that choice.
 */
bool evd_screening_sequence_init(struct evd_screening_sequence *order, const struct evd_workflow *workflow,
                                 evd_uuid screening, evd_uuid eligibility);

/** Nil for a review without screening. */
evd_uuid evd_screening_sequence_last(const struct evd_screening_sequence *order);

/** Does a stage screen under this profile? False for nil. */
bool evd_workflow_uses_profile(const struct evd_workflow *workflow, evd_uuid profile);

/**
 * The profile that a new stage requires if its request does not say. `profile` is its own (nil: none yet). If other
 * stages use that, it requires what they do. Otherwise it requires the last screening; nil if there is none, or if
 * another stage requires `profile`.
 *
 * Returns false if those other stages differ, or if it would follow the last screening, but the screening branches.
 */
bool evd_new_stage_requirement(const struct evd_workflow *workflow, evd_uuid profile, evd_uuid *ret_required);

struct evd_screening_stop {
    enum evd_position position; /* open: the study passed every profile */
    size_t step;                /* else the index of the profile that it did not pass */
    bool is_by_votes;           /* by that profile's own result, and not by its stages' chain */
};

/**
 * Where a study stops. A profile's result counts only if one of its stages holds the study.
 *
 * results   the study's `voted_under`, `included_by` and `excluded_by` for the profiles of the order. They differ from
 *           `facts` if a chosen profile has no stage.
 */
struct evd_screening_stop evd_screening_sequence_follow(const struct evd_screening_sequence *order,
                                                        const struct evd_workflow *workflow,
                                                        const struct evd_position_facts *facts,
                                                        const struct evd_position_facts *results,
                                                        struct evd_arena *arena);

/**
 * A study's position in a form's results and gold exports. That is its position for the form, unless the flow has
 * dropped it: then it is excluded or not retrieved. One that is still undecided stays.
 *
 * If the screening has no single order, a form that requires no inclusion loses what any profile excludes.
 */
enum evd_position evd_position_in_results(const struct evd_workflow *workflow, evd_uuid form,
                                          const struct evd_position_facts *facts, struct evd_arena *arena);

/**
 * Does a stage of the form hold the study although the flow has dropped it? Reviewers may still work on it, but nobody
 * is asked for additions to it, and it blocks no completion.
 */
bool evd_form_holds_dropped(const struct evd_workflow *workflow, evd_uuid form, const struct evd_position_facts *facts,
                            struct evd_arena *arena);

/** The same for a stored study. */
bool evd_study_is_held_dropped(const struct evd_workflow *workflow, evd_uuid form, const struct evd_study *study,
                               struct evd_arena *arena);

/** Can a form's stage hold a study that evd_position_in_results leaves out? */
bool evd_workflow_bypasses_screening(const struct evd_workflow *workflow);

/** The workflow with `keeps_excluded` off, for the present. Borrows its stages. */
const struct evd_workflow *evd_workflow_omitting_excluded(const struct evd_workflow *workflow, struct evd_arena *arena);

#endif
