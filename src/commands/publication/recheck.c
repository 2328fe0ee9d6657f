/* Rechecks of screening decisions when a profile is published: which are allowed, and how many studies each reopens. */
#include "evidenced/domain/screening/recheck.h"

#include "commands/publication/publication.h"
#include "evidenced/domain/screening/screening.h"

const struct evd_profile_version *evd_published_criteria_read(struct evd_call *call, const struct evd_head *head) {
    const struct evd_profile_version *version;
    if (head == NULL || head->profile == NULL || head->profile->published_seq == 0) return NULL;
    EVD_WANT(call, PROFILE_VERSION, evd_profile_version_id(head->profile, head->profile->published_seq), &version);
    evd_reader_fetch(call);
    return version;
}

struct evd_outcome evd_recheck_refuse(struct evd_call *call, const struct evd_profile_version *published,
                                      const struct evd_publication_policy *policy) {
    if (policy == NULL || policy->recheck == NULL) return evd_ok();
    if (published == NULL || policy->completed.value != EVD_KEEP_COUNTED)
        return evd_invalid(call, "/policy/recheck", EVD_ERROR_RECHECK_NOT_ALLOWED);
    size_t count;
    const struct evd_recheck_count *offered = evd_rechecks_offered(published->definition, evd_call_arena(call), &count);
    for (size_t i = 0; i < count; i++)
        if (evd_rechecks_equal(offered[i].recheck, policy->recheck)) return evd_ok();
    bool of_inclusions = policy->recheck->verdict.value == EVD_VERDICT_INCLUDE;
    return evd_invalid(call, "/policy/recheck/reason",
                       of_inclusions ? EVD_ERROR_REASON_NOT_ALLOWED : EVD_ERROR_UNKNOWN_REASON);
}

void evd_rechecks_count(struct evd_call *call, struct evd_phase_step *step) {
    const struct evd_definition_change *change = step->state;
    struct evd_operation_result *result = step->operation->result;
    if (result->rechecks.count == 0) return;
    result->rechecks.items = evd_arena_copy(evd_call_arena(call), result->rechecks.items,
                                            result->rechecks.count * sizeof *result->rechecks.items);
    for (size_t i = 0; i < step->count; i++) {
        const struct evd_profile_summary *entry = evd_screening_find(step->records[i], change->head);
        for (size_t at = 0; entry->outcome != NULL && at < result->rechecks.count; at++) {
            struct evd_recheck_count *count = &result->rechecks.items[at];
            count->studies += evd_recheck_reopens(count->recheck, entry, entry->outcome);
        }
    }
}
