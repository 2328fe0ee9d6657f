/* Where one study is in the PRISMA flow. */
#include "evidenced/domain/flow/flow.h"
#include "evidenced/domain/screening/screening.h"
#include "evidenced/domain/stages/screening_sequence.h"
#include "evidenced/domain/studies/origin.h"

static evd_uuid id_of(const struct evd_profile *profile) {
    return profile == NULL ? evd_uuid_nil() : profile->base.id;
}

static const struct evd_profile *head_in_stages(const struct evd_workflow *workflow, evd_uuid id) {
    for (size_t i = 0; i < workflow->count; i++)
        if (evd_uuid_equal(id_of(workflow->stages[i].profile), id)) return workflow->stages[i].profile;
    return NULL;
}

bool evd_flow_rules_init(struct evd_flow_rules *rules, const struct evd_workflow *workflow,
                         const struct evd_profile *screening, const struct evd_profile *eligibility) {
    struct evd_screening_sequence order;
    const bool has_order = evd_screening_sequence_init(&order, workflow, id_of(screening), id_of(eligibility));
    *rules = (struct evd_flow_rules){.workflow = workflow, .screens = order.screens};
    for (size_t i = 0; i < order.count; i++) {
        const struct evd_profile *head = head_in_stages(workflow, order.profiles[i]);
        if (evd_uuid_equal(order.profiles[i], id_of(screening))) head = screening;
        if (evd_uuid_equal(order.profiles[i], id_of(eligibility))) head = eligibility;
        if (head == NULL) return false; /* the store lacks a stage's profile */
        rules->profiles[rules->count++].head = head;
    }
    return has_order;
}

static bool has_votes(const struct evd_flow_profile *profile, const struct evd_study *study) {
    return evd_screening_has_begun(evd_screening_find(study, profile->head->base.id));
}

static struct evd_position_facts facts_if_present(const struct evd_workflow *workflow, const struct evd_study *study,
                                                  struct evd_arena *arena) {
    if (study->removed == NULL) return evd_position_facts_of(workflow, study, arena);
    struct evd_study present = *study;
    present.removed = NULL;
    return evd_position_facts_of(workflow, &present, arena);
}

static struct evd_screening_stop stop_of(const struct evd_flow_rules *rules, const struct evd_study *study,
                                         const struct evd_position_facts *facts, struct evd_arena *arena) {
    evd_uuid voted[EVD_LIMIT_SUMMARY_FORMS], included[EVD_LIMIT_SUMMARY_FORMS], excluded[EVD_LIMIT_SUMMARY_FORMS];
    struct evd_position_facts results = {
        .voted_under.items = voted, .included_by.items = included, .excluded_by.items = excluded};
    struct evd_screening_sequence order = {.count = rules->count, .screens = rules->screens};
    for (size_t i = 0; i < rules->count; i++) {
        const struct evd_profile *head = rules->profiles[i].head;
        const evd_uuid id = order.profiles[i] = head->base.id;
        if (!has_votes(&rules->profiles[i], study)) continue;
        const enum evd_screening_result result = evd_screening_final(evd_screening_find(study, id), head);
        voted[results.voted_under.count++] = id;
        if (result == EVD_SCREENING_INCLUDED) included[results.included_by.count++] = id;
        if (result == EVD_SCREENING_EXCLUDED) excluded[results.excluded_by.count++] = id;
    }
    return evd_screening_sequence_follow(&order, rules->workflow, facts, &results, arena);
}

/* Where the study would be if nobody had removed it. */
static struct evd_flow_result follow(const struct evd_flow_rules *rules, const struct evd_study *study,
                                     const struct evd_position_facts *facts, struct evd_arena *arena) {
    if (rules->count == 0) return (struct evd_flow_result){.key = EVD_FLOW_UNSCREENED};
    const struct evd_screening_stop stop = stop_of(rules, study, facts, arena);
    const bool is_full_text = stop.step > 0 || !rules->screens;
    const bool awaits_report = study->retrieval.value == EVD_RETRIEVAL_SOUGHT && !is_full_text;
    struct evd_flow_result result = {.key = EVD_FLOW_NOT_RETRIEVED};
    if (stop.position == EVD_POSITION_OPEN) result.key = awaits_report ? EVD_FLOW_UNASSESSED : EVD_FLOW_INCLUDED;
    if (stop.position == EVD_POSITION_WAITING) result.key = is_full_text ? EVD_FLOW_UNASSESSED : EVD_FLOW_UNSCREENED;
    if (stop.position == EVD_POSITION_EXCLUDED) result.key = is_full_text ? EVD_FLOW_EXCLUDED : EVD_FLOW_SCREENED_OUT;
    if (stop.position == EVD_POSITION_EXCLUDED && stop.is_by_votes)
        result.reason =
            evd_study_exclusion_reason(study, rules->profiles[stop.step].head, rules->profiles[stop.step].versions);
    if (stop.position == EVD_POSITION_SET_ASIDE) /* at a later step, the record already counts as screened */
        result = (struct evd_flow_result){.key = is_full_text ? EVD_FLOW_EXCLUDED : EVD_FLOW_AUTOMATION,
                                          .reason = EVD_TEXT(EVD_SET_ASIDE_LABEL),
                                          .is_set_aside = true};
    return result;
}

static bool is_in_results(const struct evd_workflow *workflow, const struct evd_position_facts *facts,
                          struct evd_arena *arena) {
    for (const struct evd_stage_rules *rules = workflow->stages; rules < workflow->stages + workflow->count; rules++)
        if (!evd_uuid_is_nil(rules->settings->form) &&
            evd_position_counts(evd_position_in_results(workflow, rules->settings->form, facts, arena)))
            return true;
    return false;
}

struct evd_flow_result evd_flow_classify(const struct evd_flow_rules *rules, const struct evd_study *study,
                                         struct evd_arena *arena) {
    const struct evd_position_facts facts = facts_if_present(rules->workflow, study, arena);
    struct evd_flow_result result = follow(rules, study, &facts, arena);
    bool is_dropped =
        result.key != EVD_FLOW_INCLUDED && result.key != EVD_FLOW_UNSCREENED && result.key != EVD_FLOW_UNASSESSED;
    result.is_still_extracted = is_dropped && study->removed == NULL && is_in_results(rules->workflow, &facts, arena);
    if (study->removed == NULL) return result;
    bool was_screened = false;
    for (size_t i = 0; i < rules->count; i++)
        was_screened |= has_votes(&rules->profiles[i], study);
    if (!was_screened) return (struct evd_flow_result){.key = EVD_FLOW_REMOVED, .reason = study->removed->reason};
    if (result.key == EVD_FLOW_UNSCREENED)
        return (struct evd_flow_result){.key = EVD_FLOW_SCREENED_OUT, .reason = study->removed->reason};
    if (result.key == EVD_FLOW_UNASSESSED || result.key == EVD_FLOW_INCLUDED)
        return (struct evd_flow_result){.key = EVD_FLOW_EXCLUDED, .reason = study->removed->reason};
    return result;
}

struct evd_text evd_flow_drop_reason(struct evd_flow_result result) {
    if (result.key == EVD_FLOW_UNSCREENED || result.key == EVD_FLOW_UNASSESSED)
        return EVD_TEXT("Awaiting a new decision");
    return result.key == EVD_FLOW_NOT_RETRIEVED ? EVD_TEXT("Not retrieved") : evd_flow_label(result.reason);
}
