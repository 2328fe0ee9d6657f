#include "evidenced/domain/stages/waiting.h"
#include "evidenced/domain/stages/admission.h"
#include "evidenced/domain/stages/screening_sequence.h"

#include "evidenced/records/list.h"

#include <assert.h>

const struct evd_progress_fact *evd_progress_fact_find(const struct evd_progress_entry *entry, evd_uuid scope,
                                                       evd_uuid reviewer) {
    static const struct evd_progress_fact untouched = {.state.value = EVD_COUNTED_UNTOUCHED, .needs_vote = true};
    for (size_t i = 0; i < entry->facts.count; i++) {
        const struct evd_progress_fact *fact = &entry->facts.items[i];
        if (evd_uuid_equal(fact->scope, scope) && evd_uuid_equal(fact->reviewer, reviewer)) return fact;
    }
    return evd_uuid_is_nil(reviewer) ? &untouched : NULL;
}

static evd_uuid scope_of(const struct evd_stage_rules *rules, enum evd_slot_kind kind) {
    return kind == EVD_SLOT_FORM ? rules->settings->form : rules->settings->profile;
}

static struct evd_slot_standing standing_of(struct evd_slot slot, const struct evd_progress_entry *entry,
                                            const struct evd_position_facts *facts, struct evd_arena *arena) {
    const struct evd_workflow *workflow = slot.rules->workflow;
    const evd_uuid scope = scope_of(slot.rules, slot.kind);
    const struct evd_slot_standing none = {0};
    bool is_form = slot.kind == EVD_SLOT_FORM;
    if (evd_uuid_is_nil(scope)) return none;
    enum evd_position position = is_form ? evd_position_in_stage_form(workflow, slot.rules, facts, arena)
                                         : evd_position_in_stage(workflow, slot.rules, facts, arena);
    if (!evd_position_counts(position)) return none;
    if (position == EVD_POSITION_NOT_OPENED) {
        enum evd_position best = is_form ? evd_position_for_form(workflow, scope, facts, arena)
                                         : evd_position_for_profile(workflow, scope, facts, arena);
        if (best == EVD_POSITION_OPEN) return none;
    }
    struct evd_slot_standing standing = {.fact = evd_progress_fact_find(entry, scope, evd_uuid_nil()),
                                         .is_opened = position == EVD_POSITION_OPEN};
    for (const struct evd_stage_rules *other = workflow->stages; other < workflow->stages + workflow->count; other++)
        standing.is_frozen |= other != slot.rules && evd_uuid_equal(scope_of(other, slot.kind), scope) &&
                              other->stage->status.value == EVD_STAGE_STATUS_COMPLETED &&
                              evd_position_in_stage(workflow, other, facts, arena) == EVD_POSITION_OPEN;
    return standing;
}

static bool is_in(const struct evd_progress_fact *fact, enum evd_progress_state state) {
    return fact != NULL && fact->state.value == (int)state;
}

bool evd_waiting_spares_dropped(const struct evd_stage_rules *rules) {
    if (rules->form == NULL || rules->form->published_seq < 2) return false;
    for (size_t i = 0; i < rules->workflow->count; i++)
        if (rules->workflow->stages[i].stage->omits_excluded_since != 0)
            return evd_workflow_bypasses_screening(rules->workflow);
    return false;
}

struct evd_waiting_study evd_waiting_study_of(const struct evd_stage_rules *rules,
                                              const struct evd_progress_entry *entry,
                                              const struct evd_position_facts *facts, struct evd_arena *arena) {
    struct evd_waiting_study study = {
        .rules = rules,
        .entry = entry,
        .screening = standing_of((struct evd_slot){rules, EVD_SLOT_PROFILE}, entry, facts, arena),
        .form = standing_of((struct evd_slot){rules, EVD_SLOT_FORM}, entry, facts, arena)};
    for (size_t i = 0; i < entry->facts.count; i++) {
        const struct evd_progress_fact *fact = &entry->facts.items[i];
        if (!evd_uuid_equal(fact->scope, rules->settings->form) || evd_uuid_is_nil(fact->reviewer)) continue;
        study.sessions += !is_in(fact, EVD_COUNTED_UNTOUCHED);
        study.incomplete_sessions += is_in(fact, EVD_COUNTED_STARTED);
        study.awaits_additions |= fact->owes_additions;
    }
    study.asks_additions =
        study.awaits_additions && !(evd_waiting_spares_dropped(rules) &&
                                    evd_form_holds_dropped(rules->workflow, rules->settings->form, facts, arena));
    return study;
}

/* The team. */

enum part { OUTSIDE, UNOPENED, NOT_DUE, OPEN, UNSETTLED, DONE };

static bool has_verdict(const struct evd_progress_fact *fact) {
    return is_in(fact, EVD_COUNTED_INCLUDED) || is_in(fact, EVD_COUNTED_EXCLUDED);
}

static enum part part_by_batch(const struct evd_slot_standing *standing, bool is_done) {
    if (standing->is_opened) return is_done ? DONE : OPEN;
    return is_done ? OUTSIDE : UNOPENED;
}

static enum part screening_part(const struct evd_waiting_study *study) {
    const struct evd_progress_fact *fact = study->screening.fact;
    if (fact == NULL) return OUTSIDE;
    return is_in(fact, EVD_COUNTED_CONFLICT) ? UNSETTLED : part_by_batch(&study->screening, has_verdict(fact));
}

static enum part form_part(const struct evd_waiting_study *study) {
    const struct evd_progress_fact *fact = study->form.fact;
    if (fact == NULL) return OUTSIDE;
    if (study->incomplete_sessions > 0 || !evd_uuid_is_nil(fact->requested)) return UNSETTLED;
    if (study->asks_additions && is_in(fact, EVD_COUNTED_DONE)) return NOT_DUE;
    return part_by_batch(&study->form, is_in(fact, EVD_COUNTED_DONE));
}

static enum part task_part(const struct evd_waiting_study *study) {
    const struct evd_progress_fact *fact = study->form.fact;
    if (fact == NULL) return OUTSIDE;
    if (is_in(fact, EVD_COUNTED_DONE) && !fact->is_reconciled && !study->awaits_additions) return OPEN;
    if (fact->is_queried) return UNSETTLED;
    if (fact->needs_check) return OPEN;
    if (!study->form.is_opened) return OUTSIDE;
    return fact->is_reconciled ? DONE : NOT_DUE;
}

static bool waits(enum part part) {
    return part == OPEN || part == UNSETTLED;
}

/* A conflict may have a free slot too, which `next` offers. */
static bool takes_vote(const struct evd_waiting_study *study) {
    return waits(screening_part(study)) && study->screening.is_opened && !study->screening.is_frozen &&
           study->screening.fact->needs_vote;
}

static void count_step(struct evd_step_totals *step, enum part part, bool is_frozen, int64_t sign) {
    step->total += sign * (part > UNOPENED);
    step->done += sign * (part == DONE);
    step->open += sign * (part == OPEN && !is_frozen);
    step->unsettled += sign * (part == UNSETTLED && !is_frozen);
    step->frozen += sign * (waits(part) && is_frozen);
    step->unopened += sign * (part == UNOPENED);
}

void evd_waiting_count(const struct evd_waiting_study *study, int64_t sign, struct evd_stage_totals *totals) {
    assert(sign == 1 || sign == -1);
    enum part screening = screening_part(study), form = form_part(study);
    count_step(totals->votes, screening, study->screening.is_frozen, sign);
    totals->votes->open += sign * (screening == UNSETTLED && takes_vote(study));
    count_step(totals->forms, form, study->form.is_frozen, sign);
    totals->forms->additions += sign * (form != OUTSIDE && study->asks_additions && !study->form.is_frozen);
    count_step(totals->tasks, task_part(study), study->form.is_frozen, sign);
    totals->retrieved += sign * study->entry->is_retrieved;
    totals->need_text += sign * (!study->entry->is_retrieved && (waits(screening) || waits(form)));
}

/* One person. */

static bool may_begin(const struct evd_waiting_study *study, evd_uuid person) {
    const struct evd_progress_entry *entry = study->entry;
    const evd_uuid stage = study->rules->settings->stage;
    for (size_t i = 0; i < entry->grants.count; i++)
        if (evd_uuid_equal(entry->grants.items[i].stage, stage) &&
            evd_uuid_equal(entry->grants.items[i].reviewer, person))
            return true;
    return !evd_stage_is_batched(study->rules) || evd_uuids_contain(entry->open_in, stage);
}

static const struct evd_progress_fact *own_fact(const struct evd_waiting_study *study, evd_uuid scope,
                                                evd_uuid person) {
    return evd_uuid_is_nil(person) ? NULL : evd_progress_fact_find(study->entry, scope, person);
}

/* A tie that needs a third vote is left for neither of its voters, so they learn nothing from the count. */
static void add_screening(const struct evd_waiting_study *study, evd_uuid person, struct evd_own_totals *own) {
    const struct evd_profile *profile = study->rules->profile;
    const struct evd_progress_fact *vote = own_fact(study, study->rules->settings->profile, person);
    own->screened = study->screening.is_opened && has_verdict(vote);
    if (profile == NULL || profile->agreement == NULL || study->screening.is_frozen) return;
    enum part part = screening_part(study);
    own->votes = takes_vote(study) && (vote == NULL || !vote->needs_vote) && may_begin(study, person);
    own->conflicts = part == UNSETTLED && (vote == NULL || vote->is_adjudicator || profile->agreement->consensus);
}

static void add_form(const struct evd_waiting_study *study, evd_uuid person, struct evd_own_totals *own) {
    const struct evd_form *form = study->rules->form;
    const struct evd_progress_fact *fact = study->form.fact;
    if (form == NULL || fact == NULL || study->form.is_frozen) return;
    const struct evd_progress_fact *session = own_fact(study, form->base.id, person);
    bool is_requested = !evd_uuid_is_nil(person) && evd_uuid_equal(fact->requested, person);
    bool is_below_target = study->form.is_opened && !is_in(fact, EVD_COUNTED_DONE);
    bool has_slot = study->sessions < (form->capacity->cap == 0 ? form->capacity->target : form->capacity->cap);
    own->unfinished = is_requested || is_in(session, EVD_COUNTED_STARTED) ||
                      (is_below_target && is_in(session, EVD_COUNTED_OUTDATED));
    own->additions = study->asks_additions && session != NULL && session->owes_additions && !own->unfinished;
    own->forms = is_below_target && has_slot && session == NULL && !is_requested && may_begin(study, person);
    own->comparisons = task_part(study) == OPEN &&
                       (evd_uuid_is_nil(fact->assignee) || evd_uuid_equal(fact->assignee, person)) &&
                       (session == NULL || (form->consensus && study->incomplete_sessions == 0 && !fact->needs_check));
}

struct evd_own_totals evd_waiting_for(const struct evd_waiting_study *study, evd_uuid person) {
    struct evd_own_totals own = {0};
    add_screening(study, person, &own);
    add_form(study, person, &own);
    return own;
}

void evd_own_totals_add(struct evd_own_totals *sum, const struct evd_own_totals *term, int64_t sign) {
    sum->votes += sign * term->votes;
    sum->conflicts += sign * term->conflicts;
    sum->forms += sign * term->forms;
    sum->unfinished += sign * term->unfinished;
    sum->additions += sign * term->additions;
    sum->comparisons += sign * term->comparisons;
    sum->screened += sign * term->screened;
}
