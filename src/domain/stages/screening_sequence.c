#include "evidenced/domain/stages/screening_sequence.h"

#include "evidenced/base/arena.h"
#include "evidenced/records/list.h"

#include <assert.h>

/* The order. */

/* Appends the profile whose stages require `previous` (nil: nothing), if any. False when there are several. */
static bool choose_next(struct evd_screening_sequence *order, const struct evd_workflow *workflow, evd_uuid previous,
                        evd_uuid except) {
    evd_uuid next = evd_uuid_nil();
    for (size_t i = 0; i < workflow->count; i++) {
        const struct evd_settings_version *settings = workflow->stages[i].settings;
        if (evd_uuid_is_nil(settings->profile) || !evd_uuid_equal(settings->requires_include, previous) ||
            evd_uuid_equal(settings->profile, except) ||
            evd_uuids_contain((struct evd_uuids){order->profiles, order->count}, settings->profile))
            continue;
        if (!evd_uuid_is_nil(next) && !evd_uuid_equal(next, settings->profile)) return false;
        next = settings->profile;
    }
    if (!evd_uuid_is_nil(next) && order->count < EVD_LIMIT_SUMMARY_FORMS) order->profiles[order->count++] = next;
    return true;
}

bool evd_screening_sequence_init(struct evd_screening_sequence *order, const struct evd_workflow *workflow,
                                 evd_uuid screening, evd_uuid eligibility) {
    *order = (struct evd_screening_sequence){.profiles = {screening}, .count = evd_uuid_is_nil(screening) ? 0 : 1};
    if (order->count == 0 && !choose_next(order, workflow, evd_uuid_nil(), eligibility)) return false;
    order->screens = order->count > 0;
    // NOLINTNEXTLINE(clang-analyzer-security.ArrayBound): the sequence has at most one profile so far
    if (!evd_uuid_is_nil(eligibility)) order->profiles[order->count++] = eligibility;
    for (size_t i = 0; evd_uuid_is_nil(eligibility) && i < order->count; i++)
        if (!choose_next(order, workflow, order->profiles[i], evd_uuid_nil())) return false;
    return true;
}

evd_uuid evd_screening_sequence_last(const struct evd_screening_sequence *order) {
    return order->count == 0 ? evd_uuid_nil() : order->profiles[order->count - 1];
}

bool evd_workflow_uses_profile(const struct evd_workflow *workflow, evd_uuid profile) {
    for (size_t i = 0; i < workflow->count && !evd_uuid_is_nil(profile); i++)
        if (evd_uuid_equal(workflow->stages[i].settings->profile, profile)) return true;
    return false;
}

static bool precedes_screening(const struct evd_workflow *workflow, evd_uuid profile) {
    for (size_t i = 0; i < workflow->count; i++)
        if (evd_uuid_equal(workflow->stages[i].settings->requires_include, profile) &&
            !evd_uuid_is_nil(workflow->stages[i].settings->profile))
            return true;
    return false;
}

/* What all stages of a profile require. False if they differ. */
static bool find_shared_requirement(const struct evd_workflow *workflow, evd_uuid profile, evd_uuid *ret_required) {
    const evd_uuid *shared = NULL;
    for (size_t i = 0; i < workflow->count; i++) {
        const struct evd_settings_version *settings = workflow->stages[i].settings;
        if (!evd_uuid_equal(settings->profile, profile)) continue;
        if (shared != NULL && !evd_uuid_equal(*shared, settings->requires_include)) return false;
        shared = &settings->requires_include;
    }
    assert(shared != NULL);
    *ret_required = *shared;
    return true;
}

bool evd_new_stage_requirement(const struct evd_workflow *workflow, evd_uuid profile, evd_uuid *ret_required) {
    if (evd_workflow_uses_profile(workflow, profile)) return find_shared_requirement(workflow, profile, ret_required);
    struct evd_screening_sequence order = {0};
    const bool is_new_step = evd_uuid_is_nil(profile) || !precedes_screening(workflow, profile);
    if (is_new_step && !evd_screening_sequence_init(&order, workflow, evd_uuid_nil(), evd_uuid_nil())) return false;
    *ret_required = evd_screening_sequence_last(&order);
    return true;
}

/* One study. */

struct passage {
    const struct evd_screening_sequence *order;
    const struct evd_workflow *workflow;
    const struct evd_position_facts *facts, *results;
    struct evd_arena *arena;
};

static enum evd_position position_at(const struct passage *passage, size_t step) {
    return evd_position_for_profile(passage->workflow, passage->order->profiles[step], passage->facts, passage->arena);
}

/* Did a later profile that requires this one get the study through another stage, which does not? */
static bool is_skipped(const struct passage *passage, size_t step) {
    const struct evd_workflow *workflow = passage->workflow;
    const evd_uuid *profiles = passage->order->profiles;
    for (size_t later = step + 1; later < passage->order->count; later++) {
        if (!evd_uuids_contain(passage->results->voted_under, profiles[later]) ||
            !evd_position_counts(position_at(passage, later)))
            continue;
        for (size_t i = 0; i < workflow->count; i++)
            if (evd_uuid_equal(workflow->stages[i].settings->profile, profiles[later]) &&
                evd_chain_contains(workflow, workflow->stages[i].settings, profiles[step], passage->arena))
                return true;
    }
    return false;
}

static struct evd_screening_stop pass(const struct passage *passage, size_t step) {
    const evd_uuid profile = passage->order->profiles[step];
    struct evd_screening_stop stop = {.position = position_at(passage, step), .step = step};
    stop.is_by_votes = evd_position_counts(stop.position);
    if (stop.is_by_votes) stop.position = evd_position_by_result(passage->results, profile);
    if (stop.position != EVD_POSITION_OPEN && is_skipped(passage, step)) stop.position = EVD_POSITION_OPEN;
    return stop;
}

struct evd_screening_stop evd_screening_sequence_follow(const struct evd_screening_sequence *order,
                                                        const struct evd_workflow *workflow,
                                                        const struct evd_position_facts *facts,
                                                        const struct evd_position_facts *results,
                                                        struct evd_arena *arena) {
    const struct passage passage = {order, workflow, facts, results, arena};
    struct evd_screening_stop stop = {.position = EVD_POSITION_OPEN};
    size_t step = 0;
    if (order->screens) stop = pass(&passage, step++);
    if (stop.position == EVD_POSITION_OPEN && order->count > 0 && facts->is_not_retrieved)
        stop.position = EVD_POSITION_NOT_RETRIEVED;
    while (step < order->count && stop.position == EVD_POSITION_OPEN)
        stop = pass(&passage, step++);
    return stop;
}

/* Results. */

static bool takes_every_study(const struct evd_settings_version *settings) {
    return evd_uuid_is_nil(settings->profile) && evd_uuid_is_nil(settings->requires_include);
}

static bool has_open_stage(const struct evd_workflow *workflow, evd_uuid form) {
    for (size_t i = 0; i < workflow->count; i++)
        if (evd_uuid_equal(workflow->stages[i].settings->form, form) && takes_every_study(workflow->stages[i].settings))
            return true;
    return false;
}

static bool is_excluded_anywhere(const struct evd_workflow *workflow, const struct evd_position_facts *facts,
                                 struct evd_arena *arena) {
    for (size_t i = 0; i < facts->excluded_by.count; i++)
        if (evd_position_counts(evd_position_for_profile(workflow, facts->excluded_by.items[i], facts, arena)))
            return true;
    return false;
}

enum evd_position evd_position_in_results(const struct evd_workflow *workflow, evd_uuid form,
                                          const struct evd_position_facts *facts, struct evd_arena *arena) {
    const enum evd_position held = evd_position_for_form(workflow, form, facts, arena);
    struct evd_screening_sequence order;
    if (held < EVD_POSITION_LINKED || workflow->keeps_excluded) return held;
    if (!evd_screening_sequence_init(&order, workflow, evd_uuid_nil(), evd_uuid_nil()))
        return has_open_stage(workflow, form) && is_excluded_anywhere(workflow, facts, arena) ? EVD_POSITION_EXCLUDED
                                                                                              : held;
    const enum evd_position stop = evd_screening_sequence_follow(&order, workflow, facts, facts, arena).position;
    if (stop == EVD_POSITION_EXCLUDED || stop == EVD_POSITION_SET_ASIDE) return EVD_POSITION_EXCLUDED;
    return stop == EVD_POSITION_NOT_RETRIEVED ? stop : held;
}

bool evd_form_holds_dropped(const struct evd_workflow *workflow, evd_uuid form, const struct evd_position_facts *facts,
                            struct evd_arena *arena) {
    return !evd_uuid_is_nil(form) && evd_position_counts(evd_position_for_form(workflow, form, facts, arena)) &&
           !evd_position_counts(evd_position_in_results(workflow, form, facts, arena));
}

bool evd_study_is_held_dropped(const struct evd_workflow *workflow, evd_uuid form, const struct evd_study *study,
                               struct evd_arena *arena) {
    const struct evd_position_facts facts = evd_position_facts_of(workflow, study, arena);
    return evd_form_holds_dropped(workflow, form, &facts, arena);
}

bool evd_workflow_bypasses_screening(const struct evd_workflow *workflow) {
    struct evd_screening_sequence order;
    const bool has_order = evd_screening_sequence_init(&order, workflow, evd_uuid_nil(), evd_uuid_nil());
    const evd_uuid last = evd_screening_sequence_last(&order);
    if (has_order && order.count == 0) return false;
    for (size_t i = 0; i < workflow->count; i++) {
        const struct evd_settings_version *settings = workflow->stages[i].settings;
        const bool is_behind =
            has_order ? evd_uuid_equal(settings->requires_include, last) || evd_uuid_equal(settings->profile, last)
                      : !takes_every_study(settings);
        if (!evd_uuid_is_nil(settings->form) && !is_behind) return true;
    }
    return false;
}

const struct evd_workflow *evd_workflow_omitting_excluded(const struct evd_workflow *workflow,
                                                          struct evd_arena *arena) {
    struct evd_workflow *copy = evd_arena_copy(arena, workflow, sizeof *workflow);
    copy->keeps_excluded = false;
    return copy;
}
