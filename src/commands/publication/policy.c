/*
 * Publication policies, which say whether work on earlier versions counts, and their revision. A running sweep reads
 * the head in every step, so it applies a revised policy at once. The revision begins a sweep of its own for the
 * studies that were already passed.
 */
#include "commands/publication/publication.h"
#include "evidenced/domain/forms/suggested_policy.h"
#include "evidenced/domain/people/authority.h"
#include "evidenced/domain/screening/recheck.h"
#include "evidenced/domain/sessions/standing.h"
#include "evidenced/records/keys.h"
#include "evidenced/records/list.h"
#include "evidenced/runtime/bulk_lock.h"
#include "evidenced/workflow/memberships.h"

struct evd_publication_policy *evd_policy_with_defaults(struct evd_call *call,
                                                        const struct evd_publication_policy *given,
                                                        const struct evd_definition *before,
                                                        const struct evd_definition *after) {
    struct evd_publication_policy *policy = EVD_NEW(evd_call_arena(call), struct evd_publication_policy);
    if (given != NULL)
        *policy = *given;
    else
        policy->completed = evd_name_of(evd_form_suggested_policy(before, after));
    if (policy->asks_additions_presence != EVD_GIVEN)
        policy->asks_additions = policy->completed.value == EVD_KEEP_COUNTED && evd_form_has_additions(before, after);
    return policy;
}

void evd_policy_read(struct evd_call *call, struct evd_publication *publication,
                     const struct evd_publication_policy *policy) {
    if (policy == NULL || !policy->asks_additions) return;
    const struct evd_membership *const *members;
    const size_t count = evd_memberships_read(call, call->ids.project, &members);
    struct evd_uuids excused = {.items = EVD_NEW_ARRAY(evd_call_arena(call), evd_uuid, count)};
    for (size_t i = 0; i < count; i++)
        if (!evd_authority_has(members[i], EVD_CAN_EXTRACT) || members[i]->is_unlinked)
            excused.items[excused.count++] = members[i]->investigator;
    if (excused.count > 0) publication->excused = excused;
}

struct evd_outcome evd_policy_refuse_additions(struct evd_call *call, const struct evd_publication *publication,
                                               const struct evd_publication_policy *policy) {
    if (policy == NULL || !policy->asks_additions) return evd_ok();
    if (publication->head->form == NULL || policy->completed.value != EVD_KEEP_COUNTED)
        return evd_invalid(call, "/policy/askAdditions", EVD_ERROR_ADDITIONS_NOT_ASKABLE);
    return evd_ok();
}

struct evd_version_policy *evd_policy_set(struct evd_call *call, const struct evd_publication *publication, int64_t seq,
                                          const struct evd_publication_policy *policy) {
    struct evd_head *head = publication->head;
    struct evd_arena *arena = evd_call_arena(call);
    struct evd_version_policy *set = EVD_NEW(arena, struct evd_version_policy);
    *set = (struct evd_version_policy){
        .seq = seq, .completed = evd_name_of(EVD_KEEP_COUNTED), .incomplete = evd_name_of(EVD_INCOMPLETE_KEEP)};
    if (policy != NULL) {
        set->completed = policy->completed;
        set->overrides_earlier = policy->overrides_earlier;
        set->asks_additions = policy->asks_additions;
        set->excused = publication->excused;
        if (policy->incomplete.value != 0) set->incomplete = policy->incomplete;
        set->recheck = policy->recheck;
    }
    if (head->form != NULL) {
        struct evd_form *form = head->form;
        EVD_LIST_PUT(arena, form->policies, evd_version_policy_find(form->policies.items, form->policies.count, seq),
                     set);
        form->policy_generation++;
    } else {
        struct evd_profile *profile = head->profile;
        EVD_LIST_PUT(arena, profile->policies,
                     evd_version_policy_find(profile->policies.items, profile->policies.count, seq), set);
        profile->policy_generation++;
        profile->counted_from_seq = evd_oldest_counted_seq(profile->policies.items, profile->policies.count);
    }
    return set;
}

static int64_t generation_of(const struct evd_head *head) {
    return head->form != NULL ? head->form->policy_generation : head->profile->policy_generation;
}

/* A recheck selects its votes at publication, so a revision can only keep or end it. */
static bool adds_no_recheck(const struct evd_profile *profile, const struct evd_revise_policy_request *request) {
    if (request->policy->recheck == NULL) return true;
    if (profile == NULL || request->policy->completed.value != EVD_KEEP_COUNTED) return false;
    const struct evd_version_policy *stored =
        evd_version_policy_find(profile->policies.items, profile->policies.count, request->seq);
    return stored != NULL && evd_rechecks_equal(stored->recheck, request->policy->recheck);
}

struct revision {
    struct evd_publication *publication;
    const struct evd_publication_policy *policy; /* with its defaults */
};

/* A revision that does not mention additions keeps the earlier choice, if the earlier policy had one to make. */
static const struct evd_publication_policy *revised_form_policy(struct evd_call *call, const struct evd_form *form) {
    const struct evd_revise_policy_request *request = call->request;
    const struct evd_version_policy *stored =
        evd_version_policy_find(form->policies.items, form->policies.count, request->seq);
    const struct evd_definition *before, *after;
    if (stored == NULL || request->policy->asks_additions_presence == EVD_GIVEN) return request->policy;
    evd_reader_want_definition(call, evd_form_version_id(call->ids.project, form->base.id, request->seq - 1), &before);
    evd_reader_want_definition(call, evd_form_version_id(call->ids.project, form->base.id, request->seq), &after);
    evd_reader_fetch(call);
    if (before == NULL || after == NULL) return NULL;
    struct evd_publication_policy *policy = evd_policy_with_defaults(call, request->policy, before, after);
    if (stored->completed.value == EVD_KEEP_COUNTED && policy->completed.value == EVD_KEEP_COUNTED)
        policy->asks_additions = stored->asks_additions;
    return policy;
}

static void revise_read(struct evd_call *call) {
    const struct evd_revise_policy_request *request = call->request;
    struct revision *state = EVD_CALL_STATE(call, revision);
    state->publication = evd_publication_read(call, evd_uuid_nil());
    const struct evd_head *head = state->publication->head;
    state->policy = head != NULL && head->form != NULL ? revised_form_policy(call, head->form) : request->policy;
    evd_policy_read(call, state->publication, state->policy);
}

static struct evd_outcome revise_refuse(struct evd_call *call) {
    const struct evd_revise_policy_request *request = call->request;
    const struct revision *state = call->state;
    const struct evd_publication *publication = state->publication;
    const struct evd_head *head = publication->head;
    if (head == NULL) return evd_outcome_of(EVD_NOT_FOUND);
    if (*head->fence != NULL) return evd_outcome_of(EVD_FENCED);
    if (request->seq >= publication->seq) return evd_invalid(call, "/publishedVersion", EVD_ERROR_UNKNOWN_FORM_VERSION);
    if (request->base_generation != generation_of(head))
        return evd_stale_number(call, "policy", request->base_generation, generation_of(head));
    if (state->policy == NULL) return evd_outcome_of(EVD_STORE_IS_CORRUPT);
    struct evd_outcome additions = evd_policy_refuse_additions(call, publication, state->policy);
    if (additions.code != EVD_OK) return additions;
    if (!adds_no_recheck(head->profile, request))
        return evd_invalid(call, "/policy/recheck", EVD_ERROR_RECHECK_NOT_ALLOWED);
    struct evd_outcome locked = evd_bulk_lock_refuse_project(call);
    return locked.code != EVD_OK ? locked : evd_bound_stages_refuse(call, publication->workflow, head->record->id);
}

static void revise_derive(struct evd_call *call) {
    const struct evd_revise_policy_request *request = call->request;
    const struct revision *state = call->state;
    const struct evd_publication *publication = state->publication;
    struct evd_head *head = publication->head;
    const struct evd_operation *operation = evd_reevaluation_begin(call, head->record->id);
    struct evd_definition_event event = {.operation = operation->base.id,
                                         .seq = request->seq,
                                         .policy = evd_policy_set(call, publication, request->seq, state->policy)};
    *head->fence = evd_fence_new(call, operation);
    evd_head_write(call, head);
    evd_definition_event_write(call, head->record, EVD_EVENT_POLICY_REVISED, event);
    evd_receipt_of_operation(call, operation);
}

#define REVISE(name, path)                                                                                             \
    EVD_DEFINITION_COMMAND(name, path "/policy", revise_policy_request, operation_view),                               \
        .commit = EVD_COMMIT_OPERATION,                                                                                \
        .outcomes = EVD_OUTCOMES(EVD_STALE_BASE, EVD_FENCED, EVD_VALIDATION_FAILED, EVD_STAGE_COMPLETED),              \
        .read = revise_read, .refuse = revise_refuse, .derive = revise_derive

const struct evd_command evd_command_revise_form_policy = {REVISE("ReviseFormPolicy", "/forms/{form}")};
const struct evd_command evd_command_revise_profile_policy = {REVISE("ReviseProfilePolicy", "/profiles/{profile}")};
