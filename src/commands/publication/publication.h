/*
 * What publishing a form and publishing a screening profile share. publication.c explains the mechanism.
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
    struct evd_head *head; /* the form or profile; NULL if not found */
    int64_t seq;           /* the number of the next version */
    const struct evd_operation_scope *running;
    const struct evd_workflow *workflow;
    evd_uuid preview_digest;
    const struct evd_preview_usage *usage; /* NULL without a finished preview */
    bool preview_is_stale;
    bool hides_votes;                           /* the impact would reveal votes hidden from the caller */
    struct evd_uuids excused;                   /* who cannot be asked for additions; set by evd_policy_read */
    const struct evd_profile_version *criteria; /* the published version; read only for a recheck */
};

/**
 * Read what publishing the form or profile in the call's path needs. The cost does not depend on the number of
 * sessions.
 *
 * preview_digest   of the preview that the request relies on, or nil
 */
struct evd_publication *evd_publication_read(struct evd_call *call, evd_uuid preview_digest);

/** The refusals that do not depend on the definition's content. */
struct evd_outcome evd_publication_refuse(struct evd_call *call, const struct evd_publication *publication,
                                          int64_t base_version);

/**
 * Write the head, whose published_seq the caller has set. For any version but the first, also record the policy, set
 * the fence and begin the operation. Returns the operation's id, or nil for a first version.
 *
 * policy   NULL for the default
 * change   holds the option mappings, if there are any; its other members are set here
 */
evd_uuid evd_publication_commit(struct evd_call *call, const struct evd_publication *publication,
                                const struct evd_publication_policy *policy, struct evd_definition_change change);

/**
 * The policy for a form's version `after`, with the suggestion for what the request omits. `given` may be NULL.
 */
struct evd_publication_policy *evd_policy_with_defaults(struct evd_call *call,
                                                        const struct evd_publication_policy *given,
                                                        const struct evd_definition *before,
                                                        const struct evd_definition *after);

/** Read what setting a form's policy (may be NULL) needs: the members whom it cannot ask for additions. */
void evd_policy_read(struct evd_call *call, struct evd_publication *publication,
                     const struct evd_publication_policy *policy);

/** Refuse a policy that asks for additions if it is a profile's, or stops counting earlier sessions. It may be NULL. */
struct evd_outcome evd_policy_refuse_additions(struct evd_call *call, const struct evd_publication *publication,
                                               const struct evd_publication_policy *policy);

/** Put the policy for version `seq` on the head, replacing an earlier one. Returns it with its defaults filled in. */
struct evd_version_policy *evd_policy_set(struct evd_call *call, const struct evd_publication *publication, int64_t seq,
                                          const struct evd_publication_policy *policy);

/**
 * Is the preview with this digest out of date? It is if the head has changed since, a vote was cast, or a session
 * changed its state or form version.
 */
bool evd_preview_is_stale(struct evd_call *call, const struct evd_head *head, evd_uuid digest);

/* The version that a form's draft would become. */
struct evd_next_version {
    struct evd_form_version version;
    const struct evd_definition *next, *previous; /* previous: NULL before the first publication */
    struct evd_shared_question *shared;
    size_t shared_count;
};

/** Compile the form's draft as its next version. Fetches. Returns NULL if the draft record is missing. */
struct evd_next_version *evd_next_version_read(struct evd_call *call, const struct evd_form *form);

/** Insert a profile's next version, and put its number and agreement on the head, which the caller writes. */
void evd_profile_version_write(struct evd_call *call, struct evd_profile *profile,
                               struct evd_profile_definition *definition);

/* Rechecks: a profile's publication can reopen the studies that were decided with one verdict or reason. */

/** The published version of a profile. Fetches. Returns NULL for a form, and before the first publication. */
const struct evd_profile_version *evd_published_criteria_read(struct evd_call *call, const struct evd_head *head);

/** Refuse a policy's recheck unless the published criteria offer it. Either argument may be NULL. */
struct evd_outcome evd_recheck_refuse(struct evd_call *call, const struct evd_profile_version *published,
                                      const struct evd_publication_policy *policy);

/** For a preview: count the studies of this batch that each recheck would reopen, in the result's `rechecks`. */
void evd_rechecks_count(struct evd_call *call, struct evd_phase_step *step);

/* The hooks of two phases: counting the work on earlier versions, and mapping removed options. */
void evd_impact_read(struct evd_call *call, struct evd_phase_step *step);
bool evd_impact_count(struct evd_call *call, struct evd_phase_step *step);
void evd_mapping_read(struct evd_call *call, struct evd_phase_step *step);
bool evd_mapping_apply(struct evd_call *call, struct evd_phase_step *step);

/** The phase that reopens the tasks whose gold has a mapped option. */
void evd_mapped_gold_read(struct evd_call *call, struct evd_phase_step *step);
bool evd_mapped_gold_reopen(struct evd_call *call, struct evd_phase_step *step);

#endif
