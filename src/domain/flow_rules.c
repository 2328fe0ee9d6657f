/* Where one study is in the PRISMA flow. */
#include "evidenced/domain/flow.h"
#include "evidenced/domain/screening.h"

static bool is_same(const struct evd_profile *a, const struct evd_profile *b) {
    return a == NULL || b == NULL ? a == b : evd_uuid_equal(a->base.id, b->base.id);
}

static bool is_chosen(const struct evd_flow_rules *rules, const struct evd_profile *profile) {
    for (size_t i = 0; i < rules->count; i++)
        if (is_same(rules->profiles[i].head, profile)) return true;
    return false;
}

/* Append the profile whose stages require `previous` (NULL: nothing), if any. False when there are several. */
static bool choose_next(struct evd_flow_rules *rules, const struct evd_workflow *workflow,
                        const struct evd_profile *previous, const struct evd_profile *except) {
    const struct evd_profile *next = NULL;
    for (size_t i = 0; i < workflow->count; i++) {
        const struct evd_profile *profile = workflow->stages[i].profile;
        if (profile == NULL || !is_same(workflow->stages[i].required, previous) || is_same(profile, except) ||
            is_chosen(rules, profile))
            continue;
        if (next != NULL && !is_same(next, profile)) return false;
        next = profile;
    }
    if (next != NULL && rules->count < EVD_LIMIT_SUMMARY_FORMS) rules->profiles[rules->count++].head = next;
    return true;
}

bool evd_flow_rules_init(struct evd_flow_rules *rules, const struct evd_workflow *workflow,
                         const struct evd_profile *screening, const struct evd_profile *eligibility) {
    *rules = (struct evd_flow_rules){.profiles = {{.head = screening}}, .count = screening == NULL ? 0 : 1};
    if (screening == NULL && !choose_next(rules, workflow, NULL, eligibility)) return false;
    rules->screens = rules->count > 0;
    if (eligibility != NULL) rules->profiles[rules->count++].head = eligibility;
    for (size_t i = 0; eligibility == NULL && i < rules->count; i++)
        if (!choose_next(rules, workflow, rules->profiles[i].head, NULL)) return false;
    return true;
}

static struct evd_flow_result screen(const struct evd_flow_profile *profile, const struct evd_study *study,
                                     bool is_full_text, struct evd_arena *arena) {
    struct evd_flow_result result = {.key = is_full_text ? EVD_FLOW_UNASSESSED : EVD_FLOW_UNSCREENED};
    const struct evd_profile_summary *entry = evd_screening_find(study, profile->head->base.id);
    if (entry->votes.count == 0) return result;
    const struct evd_screening_outcome *outcome = evd_screening_evaluate(entry, profile->head, arena);
    if (outcome->final.value == EVD_SCREENING_INCLUDED) result.key = EVD_FLOW_INCLUDED;
    if (outcome->final.value != EVD_SCREENING_EXCLUDED) return result;
    result.key = is_full_text ? EVD_FLOW_EXCLUDED : EVD_FLOW_SCREENED_OUT;
    result.reason = evd_screening_reason_label(entry, profile->head, profile->versions);
    return result;
}

struct evd_flow_result evd_flow_classify(const struct evd_flow_rules *rules, const struct evd_study *study,
                                         struct evd_arena *arena) {
    if (study->removed != NULL) return (struct evd_flow_result){EVD_FLOW_REMOVED, study->removed->reason};
    struct evd_flow_result result = {.key = rules->count == 0 ? EVD_FLOW_UNSCREENED : EVD_FLOW_INCLUDED};
    size_t at = 0;
    if (rules->screens) result = screen(&rules->profiles[at++], study, false, arena);
    if (result.key != EVD_FLOW_INCLUDED) return result;
    if (study->retrieval.value == EVD_RETRIEVAL_NOT_RETRIEVED) result.key = EVD_FLOW_NOT_RETRIEVED;
    if (study->retrieval.value == EVD_RETRIEVAL_SOUGHT && at == rules->count) result.key = EVD_FLOW_UNASSESSED;
    while (at < rules->count && result.key == EVD_FLOW_INCLUDED)
        result = screen(&rules->profiles[at++], study, true, arena);
    return result;
}
