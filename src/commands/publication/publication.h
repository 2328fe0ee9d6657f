/*
 * What publishing a form and publishing a screening profile share.
 */
#ifndef EVIDENCED_SRC_COMMANDS_PUBLICATION_H
#define EVIDENCED_SRC_COMMANDS_PUBLICATION_H

#include "commands/support.h"
#include "evidenced/domain/forms/sharing.h"
#include "evidenced/workflow/definition.h"

#define EVD_PUBLICATION_OUTCOMES                                                                                       \
    EVD_OUTCOMES(EVD_STALE_BASE, EVD_FENCED, EVD_VALIDATION_FAILED, EVD_PUBLICATION_IN_PROGRESS, EVD_STAGE_COMPLETED,  \
                 EVD_PREVIEW_DIGEST_CHANGED, EVD_SIZE_LIMIT_EXCEEDED)

struct evd_publication {
    struct evd_head *head; /* NULL: not found */
    int64_t seq;           /* of the next version */
    const struct evd_operation_scope *running;
    const struct evd_workflow *workflow;
    evd_uuid preview_digest;
    const struct evd_preview_usage *usage; /* NULL without a finished preview */
    bool preview_is_stale;
    bool hides_votes;                           /* which the impact on the form's sessions would give away */
    struct evd_uuids excused;                   /* set by evd_policy_read */
    const struct evd_profile_version *criteria; /* the published ones; only read for a recheck */
};

/** For the form or profile of the call's path; its cost does not depend on the sessions. preview_digest: nil for none.
 */
struct evd_publication *evd_publication_read(struct evd_call *call, evd_uuid preview_digest);

/** The refusals that do not depend on the definition's content. */
struct evd_outcome evd_publication_refuse(struct evd_call *call, const struct evd_publication *publication,
                                          int64_t base_version);

/**
 * Write the head, whose published_seq the caller has set. After the first version this also records the policy (NULL:
 * the default), raises the fence and begins the operation. Returns its id, or nil. change: with the mappings, if any.
 */
evd_uuid evd_publication_commit(struct evd_call *call, const struct evd_publication *publication,
                                const struct evd_publication_policy *policy, struct evd_definition_change change);

/** Read what setting a form's policy (may be NULL) needs: the members whom it cannot ask for additions. */
void evd_policy_read(struct evd_call *call, struct evd_publication *publication,
                     const struct evd_publication_policy *policy);

/** Refuses additions (policy may be NULL) for a profile, for sessions that stop counting, and before the activation. */
struct evd_outcome evd_policy_refuse_additions(struct evd_call *call, const struct evd_publication *publication,
                                               const struct evd_publication_policy *policy);

/** Put the policy for version `seq` on the head, replacing an earlier one. Returns it with its defaults filled in. */
struct evd_version_policy *evd_policy_set(struct evd_call *call, const struct evd_publication *publication, int64_t seq,
                                          const struct evd_publication_policy *policy);

/** Has the head changed since the preview with this digest, or has work on it changed its state or version? */
bool evd_preview_is_stale(struct evd_call *call, const struct evd_head *head, evd_uuid digest);

/* The version that a form's draft would become. */
struct evd_next_version {
    struct evd_form_version version;
    const struct evd_definition *next, *previous; /* previous: NULL before the first publication */
    struct evd_shared_question *shared;
    size_t shared_count;
};

/** Fetches. NULL when the form's draft record is missing. */
struct evd_next_version *evd_next_version_read(struct evd_call *call, const struct evd_form *form);

/* Rechecks. */

/** Fetches. NULL for a form, and before the first publication. */
const struct evd_profile_version *evd_published_criteria_read(struct evd_call *call, const struct evd_head *head);

/** Refuses a publication's recheck unless `published` offers it. Either may be NULL. */
struct evd_outcome evd_recheck_refuse(struct evd_call *call, const struct evd_profile_version *published,
                                      const struct evd_publication_policy *policy);

/** For a preview's step over studies: add them to the result's `rechecks`. */
void evd_rechecks_count(struct evd_call *call, struct evd_phase_step *step);

/* Phases. */
void evd_impact_read(struct evd_call *call, struct evd_phase_step *step);
bool evd_impact_count(struct evd_call *call, struct evd_phase_step *step);
void evd_mapping_read(struct evd_call *call, struct evd_phase_step *step);
bool evd_mapping_apply(struct evd_call *call, struct evd_phase_step *step);

/** The phase that reopens the tasks whose gold has a mapped option. */
void evd_mapped_gold_read(struct evd_call *call, struct evd_phase_step *step);
bool evd_mapped_gold_reopen(struct evd_call *call, struct evd_phase_step *step);

#endif
