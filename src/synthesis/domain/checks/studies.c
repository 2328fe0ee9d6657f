#include "evidenced/synthesis/domain/checks/studies.h"

#include "evidenced/domain/people/authority.h"
#include "evidenced/domain/reconciliation/task.h"
#include "evidenced/domain/screening/blinding.h"
#include "evidenced/domain/screening/screening.h"
#include "evidenced/domain/sessions/additions.h"
#include "evidenced/domain/sessions/standing.h"
#include "evidenced/domain/stages/screening_sequence.h"
#include "evidenced/domain/stages/summary.h"
#include "evidenced/domain/studies/origin.h"
#include "evidenced/records/list.h"
#include "evidenced/synthesis/domain/checks/registrations.h"

#include <assert.h>

enum { EXPECTED_STUDIES = 8192 };

void evd_study_checks_init(struct evd_study_checks *studies) {
    assert(studies->checks != NULL && studies->workflow != NULL);
    evd_uuid_map_init(&studies->paired, studies->checks->arena, EXPECTED_STUDIES);
    evd_retraction_checks_init(&studies->retractions, studies->checks, studies->retraction_list);
}

static void note(const struct evd_study_checks *studies, struct evd_checklist_case observed) {
    evd_checklist_add(studies->checks->checklist, observed);
}

static void add_partner(struct evd_uuid_map *paired, evd_uuid study, evd_uuid partner) {
    evd_uuid *partners = evd_uuid_map_get(paired, study);
    if (partners == NULL) partners = EVD_NEW(paired->arena, evd_uuid);
    evd_checklist_add_fact(partners, evd_uuid_part(&partner));
    evd_uuid_map_put(paired, study, partners);
}

void evd_study_checks_add_pair(struct evd_study_checks *studies, evd_uuid first, evd_uuid second) {
    add_partner(&studies->paired, first, second);
    add_partner(&studies->paired, second, first);
}

static void check_names(const struct evd_study_checks *studies, evd_uuid study, struct evd_uuids people,
                        const char *cause, const char *work) {
    for (size_t i = 0; i < people.count; i++)
        for (size_t k = 0; k < people.count; k++) {
            /* In a fixed order, so that two spellings of the name give one finding. */
            const evd_uuid pair[] = {people.items[i], people.items[k]};
            if (evd_uuid_compare(pair[0], pair[1]) >= 0) continue;
            struct evd_person_name name = evd_checks_name(studies->checks, pair[0]);
            if (evd_uuid_is_nil(name.key) || !evd_uuid_equal(name.key, evd_checks_name(studies->checks, pair[1]).key))
                continue;
            struct evd_checklist_case observed = {
                .kind = EVD_CHECKLIST_SAME_NAME,
                .cause = cause,
                .likeness = name.key,
                .study = study,
                .detail = evd_text_print(studies->checks->scratch, "Two members named “" EVD_TEXT_FMT "” both %s.",
                                         EVD_TEXT_ARG(name.text), work)};
            evd_checklist_add_fact(&observed.facts, (struct evd_text){(const char *)pair, sizeof pair});
            note(studies, observed);
        }
}

static void check_voters(const struct evd_study_checks *studies, const struct evd_stage_rules *rules,
                         const struct evd_study *study, bool is_adjudicated) {
    const struct evd_profile_summary *entry = evd_screening_find(study, rules->profile->base.id);
    struct evd_uuids people = {EVD_NEW_ARRAY(studies->checks->scratch, evd_uuid, entry->votes.count + 1), 0};
    for (size_t i = 0; i < entry->votes.count; i++)
        if (evd_vote_counts(&entry->votes.items[i], rules->profile))
            people.items[people.count++] = entry->votes.items[i].reviewer;
    if (is_adjudicated && !evd_uuids_contain(people, entry->adjudication->reviewer))
        people.items[people.count++] = entry->adjudication->reviewer;
    check_names(studies, study->base.id, people, "votes", "voted");
}

/* For administrators only: a reconciler must not learn who the candidates are. */
static void check_extractors(const struct evd_study_checks *studies, const struct evd_study *study) {
    const struct evd_canonical_summary *summary = evd_summary_of(study);
    if (!evd_authority_has(studies->checks->viewer, EVD_CAN_ADMINISTER)) return;
    for (size_t i = 0; i < summary->forms.count; i++) {
        const struct evd_form_summary *entry = &summary->forms.items[i];
        struct evd_uuids people = {0};
        for (size_t at = 0; at < entry->members.count; at++)
            if (entry->members.items[at].state.value == EVD_SESSION_COMPLETED)
                EVD_LIST_PUT(studies->checks->scratch, people, NULL, &entry->members.items[at].reviewer);
        check_names(studies, study->base.id, people, "forms", "completed a form");
    }
}

static bool has_uncounted_session(const struct evd_form_summary *entry) {
    for (size_t i = 0; entry != NULL && i < entry->members.count; i++) {
        const struct evd_summary_member *member = &entry->members.items[i];
        if (member->state.value == EVD_SESSION_COMPLETED &&
            !evd_standing_qualifies((enum evd_standing)member->standing.value))
            return true;
    }
    return false;
}

static bool lacks_additions(const struct evd_study *study, const struct evd_form_summary *entry) {
    return entry != NULL && (evd_task_awaits_additions(study, entry->form) ||
                             (evd_task_left_to_reconciler(study, entry->form) > 0 &&
                              evd_task_state_of(study, entry->form) != EVD_TASK_RECONCILED));
}

static void check_standings(const struct evd_study_checks *studies, const struct evd_study *study,
                            const struct evd_position_facts *facts) {
    const struct evd_membership *viewer = studies->checks->viewer;
    for (size_t i = 0; i < studies->forms.count; i++) {
        const evd_uuid form = studies->forms.items[i];
        const struct evd_form_summary *entry = evd_summary_find(evd_summary_of(study), form);
        const bool is_uncounted = has_uncounted_session(entry), lacks = lacks_additions(study, entry);
        if (!(is_uncounted || lacks) ||
            !evd_position_counts(evd_position_in_results(studies->workflow, form, facts, studies->checks->scratch)) ||
            !evd_form_work_is_visible(viewer, studies->workflow, study, form))
            continue;
        if (is_uncounted)
            note(studies, (struct evd_checklist_case){
                              .kind = EVD_CHECKLIST_UNCOUNTED_SESSIONS, .form = form, .study = study->base.id});
        if (lacks)
            note(studies,
                 (struct evd_checklist_case){.kind = EVD_CHECKLIST_ADDITIONS, .form = form, .study = study->base.id});
    }
}

/* Does no further screening follow an inclusion by this profile? */
static bool is_last(const struct evd_study_checks *studies, evd_uuid profile) {
    if (studies->flow != NULL)
        return studies->flow->count > 0 &&
               evd_uuid_equal(studies->flow->profiles[studies->flow->count - 1].head->base.id, profile);
    for (size_t i = 0; i < studies->workflow->count; i++)
        if (studies->workflow->stages[i].profile != NULL &&
            evd_uuid_equal(studies->workflow->stages[i].settings->requires_include, profile))
            return false;
    return true;
}

/* Returns whether the stage has yet to decide on the study. */
static bool check_votes(const struct evd_study_checks *studies, const struct evd_stage_rules *rules,
                        const struct evd_study *study) {
    const struct evd_profile_summary *entry = evd_screening_find(study, rules->profile->base.id);
    const struct evd_screening_outcome *outcome =
        evd_screening_has_begun(entry) ? evd_screening_evaluate(entry, rules->profile, studies->checks->scratch) : NULL;
    int result = outcome == NULL ? EVD_SCREENING_PENDING : outcome->final.value;
    struct evd_checklist_case observed = {.stage = rules->settings->stage, .study = study->base.id};
    if (outcome != NULL && evd_screening_is_visible(studies->checks->viewer, study, entry->profile, outcome))
        check_voters(studies, rules, study, !evd_uuid_is_nil(outcome->adjudication));
    if (result == EVD_SCREENING_PENDING || result == EVD_SCREENING_CONFLICT) {
        /* The votes are no part of these facts: the id would give them away. */
        observed.kind = result == EVD_SCREENING_PENDING ? EVD_CHECKLIST_UNDECIDED : EVD_CHECKLIST_CONFLICT;
        note(studies, observed);
        return true;
    }
    if (result == EVD_SCREENING_INCLUDED && evd_uuid_is_nil(outcome->adjudication) &&
        is_last(studies, entry->profile) && study->retrieval.value != EVD_RETRIEVAL_NOT_RETRIEVED &&
        evd_screening_is_unsure(entry, rules->profile)) {
        observed.kind = EVD_CHECKLIST_ONLY_MAYBES;
        for (size_t i = 0; i < outcome->inputs.count; i++)
            evd_checklist_add_fact(&observed.facts, evd_uuid_part(&outcome->inputs.items[i]));
        note(studies, observed);
    }
    return false;
}

/* Each profile once, in the first stage that holds the study. Returns whether any has yet to decide. */
static bool check_screening(const struct evd_study_checks *studies, const struct evd_study *study) {
    struct evd_arena *arena = studies->checks->scratch;
    const struct evd_position_facts facts = evd_position_facts_of(studies->workflow, study, arena);
    struct evd_uuids seen = {0};
    bool is_undecided = false;
    for (size_t i = 0; i < studies->workflow->count; i++) {
        const struct evd_stage_rules *rules = &studies->workflow->stages[i];
        if (rules->profile == NULL || evd_uuids_contain(seen, rules->profile->base.id)) continue;
        if (!evd_position_counts(evd_position_in_stage(studies->workflow, rules, &facts, arena))) continue;
        EVD_LIST_PUT(arena, seen, NULL, &rules->profile->base.id);
        is_undecided |= check_votes(studies, rules, study);
    }
    return is_undecided;
}

/* A linked report is in the results through its main report. */
static void compare_with_forms(const struct evd_study_checks *studies, const struct evd_cut_study *study) {
    bool is_in_flow = study->flow.key == EVD_FLOW_INCLUDED;
    struct evd_position_facts facts = study->facts;
    struct evd_checklist_case observed = {
        .kind = EVD_CHECKLIST_FLOW_MISMATCH,
        .cause = is_in_flow ? "onlyInFlow" : "onlyInForm",
        .study = study->stored->base.id,
        .detail = evd_text_from(is_in_flow ? "Included in PRISMA, but in no stage of this form."
                                           : "In a stage of this form, but not included in PRISMA.")};
    if (facts.is_linked && is_in_flow) {
        facts = study->is_main_gone ? ((struct evd_position_facts){.is_gone = true}) : study->main_facts;
        observed.cause = "mainReport";
        observed.detail = EVD_TEXT("Included in PRISMA, but the main report is in no stage of this form.");
    }
    for (size_t i = 0; i < studies->forms.count; i++) {
        observed.form = studies->forms.items[i];
        enum evd_position position =
            evd_position_in_results(studies->workflow, observed.form, &facts, studies->checks->scratch);
        if (evd_position_counts(position) != is_in_flow) note(studies, observed);
    }
}

/*
 * Does the study keep the state that its file gave it? One that is awaiting classification or ongoing needs no decision
 * here. One that a recheck has reopened does.
 */
static bool stands_as_imported(const struct evd_study *study, bool waits) {
    if (!evd_study_is_as_imported(study)) return false;
    const int status = study->origin->status.value;
    return !waits || (status != EVD_ORIGIN_INCLUDED && status != EVD_ORIGIN_EXCLUDED);
}

bool evd_study_checks_read_texts(const struct evd_study_checks *studies, const struct evd_cut_study *study) {
    bool is_included =
        studies->flow != NULL ? study->flow.key == EVD_FLOW_INCLUDED : study->facts.included_by.count > 0;
    return is_included || study->labelled.rank == EVD_LABEL_IN_FORM;
}

void evd_study_checks_add(struct evd_study_checks *studies, const struct evd_cut_study *study) {
    if (study->facts.is_gone) {
        evd_retraction_checks_add_merged(&studies->retractions, study->stored);
        return;
    }
    const evd_uuid id = study->stored->base.id, *partners = evd_uuid_map_get(&studies->paired, id);
    enum evd_flow_key key = study->flow.key;
    if (partners != NULL)
        note(studies, (struct evd_checklist_case){.kind = EVD_CHECKLIST_DUPLICATES, .study = id, .facts = *partners});
    const bool waits = key == EVD_FLOW_UNSCREENED || key == EVD_FLOW_UNASSESSED;
    if (!stands_as_imported(study->screened, waits) && !check_screening(studies, study->screened) && waits)
        note(studies, (struct evd_checklist_case){
                          .kind = EVD_CHECKLIST_UNDECIDED,
                          .study = id,
                          .detail = EVD_TEXT("No screening stage has them, or their full text is still sought.")});
    check_extractors(studies, study->stored);
    check_standings(studies, study->stored, &study->facts);
    if (studies->flow != NULL) compare_with_forms(studies, study);
    if (!evd_study_checks_read_texts(studies, study)) return;
    evd_check_record_registrations(studies->checks, study->stored);
    evd_retraction_checks_add_included(&studies->retractions, study->stored);
}

void evd_study_checks_add_citation(struct evd_study_checks *studies, const struct evd_citation *citation) {
    evd_retraction_checks_add_citation(&studies->retractions, citation);
}

void evd_study_checks_finish(struct evd_study_checks *studies) {
    evd_retraction_checks_finish(&studies->retractions);
}
