#include "evidenced/domain/stages/position.h"

#include "evidenced/domain/screening/screening.h"
#include "evidenced/domain/stages/summary.h"
#include "evidenced/domain/studies/study.h"
#include "evidenced/records/list.h"

#include <assert.h>

static const struct evd_profile *profile_of(const struct evd_workflow *workflow, evd_uuid id) {
    for (size_t i = 0; i < workflow->count; i++) {
        const struct evd_stage_rules *rules = &workflow->stages[i];
        if (evd_uuid_equal(rules->settings->profile, id)) return rules->profile;
        if (evd_uuid_equal(rules->settings->requires_include, id)) return rules->required;
    }
    return NULL;
}

struct evd_position_facts evd_position_facts_of(const struct evd_workflow *workflow, const struct evd_study *study,
                                                struct evd_arena *arena) {
    if (!evd_study_is_there(study)) return (struct evd_position_facts){.is_gone = true};
    const struct evd_canonical_summary *summary = evd_summary_of(study);
    struct evd_position_facts facts = {.is_not_retrieved = study->retrieval.value == EVD_RETRIEVAL_NOT_RETRIEVED,
                                       .is_linked = evd_link_exists(study),
                                       .opened_in = study->open_in,
                                       .added_at = study->added_at};
    if (summary->profiles.count > 0) facts.voted_under.items = EVD_NEW_ARRAY(arena, evd_uuid, summary->profiles.count);
    for (size_t i = 0; i < summary->grants.count; i++)
        if (!evd_uuids_contain(facts.opened_in, summary->grants.items[i].stage))
            EVD_LIST_PUT(arena, facts.opened_in, NULL, &summary->grants.items[i].stage);
    for (size_t i = 0; i < summary->profiles.count; i++) {
        const struct evd_profile_summary *entry = &summary->profiles.items[i];
        const struct evd_profile *profile = profile_of(workflow, entry->profile);
        if (profile == NULL) continue;
        facts.voted_under.items[facts.voted_under.count++] = entry->profile;
        const enum evd_screening_result result = evd_screening_final(entry, profile);
        if (result == EVD_SCREENING_INCLUDED) EVD_LIST_PUT(arena, facts.included_by, NULL, &entry->profile);
        if (result == EVD_SCREENING_EXCLUDED) EVD_LIST_PUT(arena, facts.excluded_by, NULL, &entry->profile);
    }
    return facts;
}

enum evd_position evd_position_by_result(const struct evd_position_facts *facts, evd_uuid profile) {
    if (evd_uuid_is_nil(profile) || evd_uuids_contain(facts->included_by, profile)) return EVD_POSITION_OPEN;
    return evd_uuids_contain(facts->excluded_by, profile) ? EVD_POSITION_EXCLUDED : EVD_POSITION_WAITING;
}

enum { USUAL_STAGES = 256 };
enum visit { UNVISITED, ON_PATH, FAILED };

struct search {
    const struct evd_workflow *workflow;
    const struct evd_position_facts *facts;
    enum evd_position least;
    unsigned char *visits; /* an enum visit for each stage, so that each is searched once */
};

/* Is there a chain from this profile upwards on which every result is at least `search->least`? */
static bool has_chain(struct search *search, evd_uuid profile) {
    if (evd_uuid_is_nil(profile)) return true;
    if (evd_position_by_result(search->facts, profile) < search->least) return false;
    bool is_used = false;
    for (size_t i = 0; i < search->workflow->count; i++) {
        const struct evd_settings_version *settings = search->workflow->stages[i].settings;
        if (!evd_uuid_equal(settings->profile, profile)) continue;
        is_used = true;
        if (search->visits[i] == FAILED) continue;
        if (search->visits[i] == ON_PATH) return true;
        search->visits[i] = ON_PATH;
        if (has_chain(search, settings->requires_include)) return true;
        search->visits[i] = FAILED;
    }
    return !is_used;
}

/* Excluded, waiting or open, by this profile and the chain above it. */
static enum evd_position chain_of(const struct evd_workflow *workflow, const struct evd_position_facts *facts,
                                  evd_uuid profile, struct evd_arena *arena) {
    if (evd_uuid_is_nil(profile)) return EVD_POSITION_OPEN;
    unsigned char usual[USUAL_STAGES]; /* counting a project allocates nothing for each study */
    struct search search = {.workflow = workflow, .facts = facts, .visits = usual};
    if (workflow->count > USUAL_STAGES) search.visits = EVD_NEW_ARRAY(arena, unsigned char, workflow->count);
    /* No chain is better than the profile's own result. */
    for (search.least = evd_position_by_result(facts, profile); search.least != EVD_POSITION_EXCLUDED;
         search.least = search.least == EVD_POSITION_OPEN ? EVD_POSITION_WAITING : EVD_POSITION_EXCLUDED) {
        memset(search.visits, UNVISITED, workflow->count);
        if (has_chain(&search, profile)) break;
    }
    return search.least;
}

static bool is_set_aside(const struct evd_settings_version *settings, const struct evd_position_facts *facts) {
    return settings->closure != NULL && facts->added_at <= settings->closure->added_until &&
           !evd_uuids_contain(facts->voted_under, settings->profile);
}

/* own: a profile that must include the study besides the stage's chain, or nil. */
static enum evd_position position_of(const struct evd_workflow *workflow, const struct evd_stage_rules *rules,
                                     evd_uuid own, const struct evd_position_facts *facts, struct evd_arena *arena) {
    assert(rules->settings != NULL);
    if (facts->is_gone) return EVD_POSITION_GONE;
    evd_uuid required = rules->settings->requires_include;
    enum evd_position above = chain_of(workflow, facts, required, arena), here = evd_position_by_result(facts, own);
    if (above != EVD_POSITION_OPEN || here != EVD_POSITION_OPEN) return above < here ? above : here;
    if (facts->is_not_retrieved && !(evd_uuid_is_nil(required) && evd_uuid_is_nil(own)))
        return EVD_POSITION_NOT_RETRIEVED;
    if (is_set_aside(rules->settings, facts)) return EVD_POSITION_SET_ASIDE;
    bool is_for_form = !evd_uuid_is_nil(rules->settings->form) && evd_uuid_equal(own, rules->settings->profile);
    if (facts->is_linked && is_for_form) return EVD_POSITION_LINKED;
    bool is_opened = !evd_stage_is_batched(rules) || evd_uuids_contain(facts->opened_in, rules->settings->stage);
    return is_opened ? EVD_POSITION_OPEN : EVD_POSITION_NOT_OPENED;
}

enum evd_position evd_position_in_stage(const struct evd_workflow *workflow, const struct evd_stage_rules *rules,
                                        const struct evd_position_facts *facts, struct evd_arena *arena) {
    return position_of(workflow, rules, evd_uuid_nil(), facts, arena);
}

enum evd_position evd_position_in_stage_form(const struct evd_workflow *workflow, const struct evd_stage_rules *rules,
                                             const struct evd_position_facts *facts, struct evd_arena *arena) {
    return position_of(workflow, rules, rules->settings->profile, facts, arena);
}

static enum evd_position best_position(const struct evd_workflow *workflow, enum evd_slot_kind kind, evd_uuid scope,
                                       const struct evd_position_facts *facts, struct evd_arena *arena) {
    if (facts->is_gone) return EVD_POSITION_GONE;
    enum evd_position best = EVD_POSITION_GONE;
    for (size_t i = 0; i < workflow->count && best != EVD_POSITION_OPEN; i++) {
        const struct evd_stage_rules *rules = &workflow->stages[i];
        if (!evd_uuid_equal(kind == EVD_SLOT_FORM ? rules->settings->form : rules->settings->profile, scope)) continue;
        enum evd_position position = kind == EVD_SLOT_FORM ? evd_position_in_stage_form(workflow, rules, facts, arena)
                                                           : evd_position_in_stage(workflow, rules, facts, arena);
        if (position > best) best = position;
    }
    return best == EVD_POSITION_GONE ? EVD_POSITION_OPEN : best;
}

enum evd_position evd_position_for_form(const struct evd_workflow *workflow, evd_uuid form,
                                        const struct evd_position_facts *facts, struct evd_arena *arena) {
    return best_position(workflow, EVD_SLOT_FORM, form, facts, arena);
}

enum evd_position evd_position_for_profile(const struct evd_workflow *workflow, evd_uuid profile,
                                           const struct evd_position_facts *facts, struct evd_arena *arena) {
    return best_position(workflow, EVD_SLOT_PROFILE, profile, facts, arena);
}

enum evd_position evd_study_stage_position(const struct evd_stage_rules *rules, const struct evd_study *study,
                                           struct evd_arena *arena) {
    assert(rules->workflow != NULL);
    struct evd_position_facts facts = evd_position_facts_of(rules->workflow, study, arena);
    return evd_position_in_stage(rules->workflow, rules, &facts, arena);
}

enum evd_position evd_study_form_position(const struct evd_workflow *workflow, evd_uuid form,
                                          const struct evd_study *study, struct evd_arena *arena) {
    struct evd_position_facts facts = evd_position_facts_of(workflow, study, arena);
    return evd_position_for_form(workflow, form, &facts, arena);
}

enum evd_position evd_study_profile_position(const struct evd_workflow *workflow, evd_uuid profile,
                                             const struct evd_study *study, struct evd_arena *arena) {
    struct evd_position_facts facts = evd_position_facts_of(workflow, study, arena);
    return evd_position_for_profile(workflow, profile, &facts, arena);
}

const char *evd_position_name(enum evd_position position) {
    static const char *const names[EVD_POSITIONS] = {[EVD_POSITION_GONE] = "gone",
                                                     [EVD_POSITION_EXCLUDED] = "excluded",
                                                     [EVD_POSITION_WAITING] = "waiting",
                                                     [EVD_POSITION_NOT_RETRIEVED] = "notRetrieved",
                                                     [EVD_POSITION_SET_ASIDE] = "setAside",
                                                     [EVD_POSITION_LINKED] = "linked",
                                                     [EVD_POSITION_NOT_OPENED] = "notOpened",
                                                     [EVD_POSITION_OPEN] = "open"};
    assert(position <= EVD_POSITION_OPEN);
    return names[position];
}

bool evd_chain_contains(const struct evd_workflow *workflow, const struct evd_settings_version *settings,
                        evd_uuid profile, struct evd_arena *arena) {
    if (evd_uuid_is_nil(settings->requires_include) || evd_uuid_is_nil(profile)) return false;
    struct evd_uuids chain = {EVD_NEW_ARRAY(arena, evd_uuid, workflow->count + 1), 1};
    chain.items[0] = settings->requires_include;
    for (size_t at = 0; at < chain.count; at++)
        for (size_t i = 0; i < workflow->count; i++) {
            const struct evd_settings_version *above = workflow->stages[i].settings;
            if (evd_uuid_equal(above->profile, chain.items[at]) && !evd_uuid_equal(above->stage, settings->stage) &&
                !evd_uuid_is_nil(above->requires_include) && !evd_uuids_contain(chain, above->requires_include))
                chain.items[chain.count++] = above->requires_include;
        }
    return evd_uuids_contain(chain, profile);
}

const struct evd_stage_rules *evd_chain_dependent(const struct evd_workflow *workflow, evd_uuid stage,
                                                  const struct evd_settings_version *after) {
    const struct evd_stage_rules *own = evd_workflow_stage(workflow, stage), *dependent = NULL;
    if (own == NULL || evd_uuid_is_nil(own->settings->profile)) return NULL;
    for (size_t i = 0; i < workflow->count; i++) {
        const struct evd_stage_rules *rules = &workflow->stages[i];
        const struct evd_settings_version *settings = rules == own ? after : rules->settings;
        if (settings == NULL) continue;
        if (evd_uuid_equal(settings->profile, own->settings->profile)) return NULL;
        if (evd_uuid_equal(settings->requires_include, own->settings->profile)) dependent = rules;
    }
    return dependent;
}
