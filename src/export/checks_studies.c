/* Checks of each study's screening and its place in the flow. This pass also labels the studies that findings name. */
#include "evidenced/domain/people/password.h"
#include "evidenced/domain/references/retraction.h"
#include "evidenced/domain/references/study_fields.h"
#include "evidenced/domain/screening/blinding.h"
#include "evidenced/domain/screening/screening.h"
#include "evidenced/domain/sessions/standing.h"
#include "evidenced/domain/stages/summary.h"
#include "evidenced/domain/studies/link.h"
#include "evidenced/records/list.h"
#include "evidenced/workflow/review.h"
#include "evidenced/workflow/screening_history.h"
#include "export/checks.h"
#include "export/manuscript.h"

#include <assert.h>

enum { USUAL_CITATIONS = 16, USUAL_VOTERS = 32 };

struct study_page {
    struct evd_checks *checks;
    const struct evd_workflow *workflow;
    struct evd_flow_rules rules;
    bool has_flow; /* false: the stages leave its order open */
    struct evd_label_page labels;
    struct evd_uuid_map names; /* of the voters so far */
};

struct name {
    struct evd_text text;
    evd_uuid key; /* nil: the person has no name */
};

static struct name name_of(struct evd_call *call, struct study_page *page, evd_uuid id) {
    struct name *name = evd_uuid_map_get(&page->names, id);
    if (name != NULL) return *name;
    const struct evd_person *person;
    EVD_WANT(call, PERSON, id, &person);
    evd_reader_fetch(call);
    name = EVD_NEW(evd_call_arena(call), struct name);
    if (person != NULL && person->name.size_bytes > 0)
        *name = (struct name){evd_text_trim(person->name), evd_person_name_key(person->name, evd_call_arena(call))};
    evd_uuid_map_put(&page->names, id, name);
    return *name;
}

static void check_names(struct evd_call *call, struct study_page *page, evd_uuid study, struct evd_uuids people,
                        const char *work) {
    for (size_t i = 0; i < people.count; i++)
        for (size_t k = 0; k < people.count; k++) {
            /* In a fixed order, so that two spellings of the name give one finding. */
            const evd_uuid pair[] = {people.items[i], people.items[k]};
            if (evd_uuid_compare(pair[0], pair[1]) >= 0) continue;
            struct name name = name_of(call, page, pair[0]);
            if (evd_uuid_is_nil(name.key) || !evd_uuid_equal(name.key, name_of(call, page, pair[1]).key)) continue;
            struct evd_checklist_case observed = {
                .kind = EVD_CHECKLIST_SAME_NAME,
                .study = study,
                .detail = evd_text_print(evd_call_arena(call), "Two members named “" EVD_TEXT_FMT "” both %s.",
                                         EVD_TEXT_ARG(name.text), work)};
            evd_checklist_add_fact(&observed.facts, (struct evd_text){(const char *)pair, sizeof pair});
            evd_checks_note(page->checks, observed);
        }
}

static void check_voters(struct evd_call *call, struct study_page *page, const struct evd_stage_rules *rules,
                         const struct evd_study *study, bool is_adjudicated) {
    const struct evd_profile_summary *entry = evd_screening_find(study, rules->profile->base.id);
    struct evd_uuids people = {EVD_NEW_ARRAY(evd_call_arena(call), evd_uuid, entry->votes.count + 1), 0};
    for (size_t i = 0; i < entry->votes.count; i++)
        if (evd_vote_counts(&entry->votes.items[i], rules->profile))
            people.items[people.count++] = entry->votes.items[i].reviewer;
    if (is_adjudicated && !evd_uuids_contain(people, entry->adjudication->reviewer))
        people.items[people.count++] = entry->adjudication->reviewer;
    check_names(call, page, study->base.id, people, "voted");
}

/* For administrators only: a reconciler must not learn who the candidates are. */
static void check_extractors(struct evd_call *call, struct study_page *page, const struct evd_study *study) {
    const struct evd_canonical_summary *summary = evd_summary_of(study);
    if (!evd_authority_has(call->membership, EVD_CAN_ADMINISTER)) return;
    for (size_t i = 0; i < summary->forms.count; i++) {
        const struct evd_form_summary *entry = &summary->forms.items[i];
        struct evd_uuids people = {0};
        for (size_t at = 0; at < entry->members.count; at++)
            if (entry->members.items[at].state.value == EVD_SESSION_COMPLETED)
                EVD_LIST_PUT(evd_call_arena(call), people, NULL, &entry->members.items[at].reviewer);
        check_names(call, page, study->base.id, people, "completed a form");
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

static void check_standings(struct evd_call *call, const struct study_page *page,
                            const struct evd_label_candidate *candidate) {
    const struct evd_study *study = candidate->study;
    for (size_t i = 0; i < page->checks->forms.count; i++) {
        const evd_uuid form = page->checks->forms.items[i];
        if (has_uncounted_session(evd_summary_find(evd_summary_of(study), form)) &&
            evd_position_counts(evd_position_for_form(page->workflow, form, &candidate->facts, evd_call_arena(call))) &&
            evd_view_sees_form_work(call, page->workflow, study, form))
            evd_checks_note(page->checks, (struct evd_checklist_case){.kind = EVD_CHECKLIST_UNCOUNTED_SESSIONS,
                                                                      .form = form,
                                                                      .study = study->base.id});
    }
}

/* Does no further screening follow an inclusion by this profile? */
static bool is_last(const struct study_page *page, evd_uuid profile) {
    if (page->has_flow)
        return page->rules.count > 0 &&
               evd_uuid_equal(page->rules.profiles[page->rules.count - 1].head->base.id, profile);
    for (size_t i = 0; i < page->workflow->count; i++)
        if (page->workflow->stages[i].profile != NULL &&
            evd_uuid_equal(page->workflow->stages[i].settings->requires_include, profile))
            return false;
    return true;
}

/* Returns whether the stage has yet to decide on the study. */
static bool check_votes(struct evd_call *call, struct study_page *page, const struct evd_stage_rules *rules,
                        const struct evd_study *study) {
    const struct evd_profile_summary *entry = evd_screening_find(study, rules->profile->base.id);
    const struct evd_screening_outcome *outcome =
        entry->votes.count == 0 ? NULL : evd_screening_evaluate(entry, rules->profile, evd_call_arena(call));
    int result = outcome == NULL ? EVD_SCREENING_PENDING : outcome->final.value;
    struct evd_checklist_case observed = {.stage = rules->settings->stage, .study = study->base.id};
    if (outcome != NULL && evd_screening_is_visible(call->membership, outcome))
        check_voters(call, page, rules, study, !evd_uuid_is_nil(outcome->adjudication));
    if (result == EVD_SCREENING_PENDING || result == EVD_SCREENING_CONFLICT) {
        /* The votes are no part of these facts: the id would give them away. */
        observed.kind = result == EVD_SCREENING_PENDING ? EVD_CHECKLIST_UNDECIDED : EVD_CHECKLIST_CONFLICT;
        evd_checks_note(page->checks, observed);
        return true;
    }
    if (result == EVD_SCREENING_INCLUDED && evd_uuid_is_nil(outcome->adjudication) && is_last(page, entry->profile) &&
        study->retrieval.value != EVD_RETRIEVAL_NOT_RETRIEVED && evd_screening_is_unsure(entry, rules->profile)) {
        observed.kind = EVD_CHECKLIST_ONLY_MAYBES;
        for (size_t i = 0; i < outcome->inputs.count; i++)
            evd_checklist_add_fact(&observed.facts, evd_uuid_part(&outcome->inputs.items[i]));
        evd_checks_note(page->checks, observed);
    }
    return false;
}

/* Each profile once, in the first stage that holds the study. Returns whether any has yet to decide. */
static bool check_screening(struct evd_call *call, struct study_page *page, const struct evd_study *study) {
    struct evd_arena *arena = evd_call_arena(call);
    const struct evd_position_facts facts = evd_position_facts_of(page->workflow, study, arena);
    struct evd_uuids seen = {0};
    bool is_undecided = false;
    for (size_t i = 0; i < page->workflow->count; i++) {
        const struct evd_stage_rules *rules = &page->workflow->stages[i];
        if (rules->profile == NULL || evd_uuids_contain(seen, rules->profile->base.id)) continue;
        if (!evd_position_counts(evd_position_in_stage(page->workflow, rules, &facts, arena))) continue;
        EVD_LIST_PUT(arena, seen, NULL, &rules->profile->base.id);
        is_undecided |= check_votes(call, page, rules, study);
    }
    return is_undecided;
}

static bool has_retracted_citation(struct evd_call *call, evd_uuid study) {
    const struct evd_value id = {.kind = EVD_VALUE_UUID, .uuid = study};
    const struct evd_scan scan = {
        .index = EVD_INDEX_citations_of_study, .equal = &id, .equal_count = 1, .limit = USUAL_CITATIONS};
    const struct evd_citation *const *citations;
    struct evd_reader_scope scope = evd_reader_scope_begin(call);
    bool is_retracted = false;
    for (size_t i = 0, count = evd_reader_scan_all(call, scan, &citations); i < count; i++)
        is_retracted |= citations[i]->record != NULL && evd_reference_is_retracted(citations[i]->record);
    evd_reader_scope_end(call, &scope);
    return is_retracted;
}

static void check_retraction(struct evd_call *call, struct evd_checks *checks, const struct evd_study *study) {
    const struct evd_study_row row = evd_study_row_of(study);
    bool is_marked = evd_reference_is_retracted(&row);
    bool is_retracted = is_marked || has_retracted_citation(call, study->base.id);
    for (size_t i = 0; i < study->aliases.count && !is_retracted; i++)
        is_retracted = has_retracted_citation(call, study->aliases.items[i]);
    if (!is_retracted) return;
    evd_checks_note(checks, (struct evd_checklist_case){
                                .kind = EVD_CHECKLIST_RETRACTED,
                                .study = study->base.id,
                                .detail = evd_text_from(is_marked ? "Its record says so."
                                                                  : "One of its imported records says so.")});
}

/* A linked report is in the results through its main report. */
static void compare_with_forms(struct evd_call *call, const struct study_page *page,
                               const struct evd_label_candidate *candidate, bool is_in_flow) {
    struct evd_position_facts facts = candidate->facts;
    struct evd_checklist_case observed = {
        .kind = EVD_CHECKLIST_FLOW_MISMATCH,
        .study = candidate->study->base.id,
        .detail = evd_text_from(is_in_flow ? "Included in PRISMA, but in no stage of this form."
                                           : "In a stage of this form, but not included in PRISMA.")};
    if (facts.is_linked && is_in_flow) {
        const struct evd_study *main;
        EVD_WANT(call, STUDY, evd_link_main_at(candidate->study, call->cut.stamp), &main);
        evd_reader_fetch(call);
        facts = evd_position_facts_at(call, page->workflow, main, call->cut.stamp);
        observed.detail = EVD_TEXT("Included in PRISMA, but the main report is in no stage of this form.");
    }
    for (size_t i = 0; i < page->checks->forms.count; i++) {
        observed.form = page->checks->forms.items[i];
        if (evd_position_counts(evd_position_for_form(page->workflow, observed.form, &facts, evd_call_arena(call))) !=
            is_in_flow)
            evd_checks_note(page->checks, observed);
    }
}

static void check_study(struct evd_call *call, struct study_page *page, const struct evd_label_candidate *candidate) {
    const struct evd_study *study = evd_screened_study_at(call, page->workflow, candidate->study, call->cut.stamp);
    const evd_uuid *partners = evd_uuid_map_get(&page->checks->paired, study->base.id);
    enum evd_flow_key key =
        page->has_flow ? evd_flow_classify(&page->rules, study, evd_call_arena(call)).key : EVD_FLOW_NONE;
    bool is_included = page->has_flow ? key == EVD_FLOW_INCLUDED : candidate->facts.included_by.count > 0;
    if (partners != NULL)
        evd_checks_note(
            page->checks,
            (struct evd_checklist_case){.kind = EVD_CHECKLIST_DUPLICATES, .study = study->base.id, .facts = *partners});
    if (!check_screening(call, page, study) && (key == EVD_FLOW_UNSCREENED || key == EVD_FLOW_UNASSESSED))
        evd_checks_note(page->checks,
                        (struct evd_checklist_case){
                            .kind = EVD_CHECKLIST_UNDECIDED,
                            .study = study->base.id,
                            .detail = EVD_TEXT("No screening stage has them, or their full text is still sought.")});
    check_extractors(call, page, candidate->study);
    check_standings(call, page, candidate);
    if (page->has_flow) compare_with_forms(call, page, candidate, is_included);
    if (is_included || candidate->is_included) check_retraction(call, page->checks, candidate->study);
}

static void studies_read(struct evd_call *call, const struct evd_export_stream *stream) {
    struct study_page *page = EVD_CALL_STATE(call, study_page);
    page->checks = stream->checks;
    page->has_flow = evd_flow_rules_read(call, call->cut.stamp, &page->rules).code == EVD_OK;
    page->workflow = page->has_flow ? page->rules.workflow : evd_screening_workflow_at(call, call->cut.stamp);
    page->labels = evd_study_labels_read(call, &page->checks->labels);
    evd_uuid_map_init(&page->names, evd_call_arena(call), USUAL_VOTERS);
    for (size_t i = 0; i < page->labels.count; i++)
        if (!page->labels.items[i].facts.is_gone) check_study(call, page, &page->labels.items[i]);
}

static struct evd_outcome studies_refuse(struct evd_call *call, struct evd_export_stream *stream) {
    const struct study_page *page = call->state;
    return evd_study_labels_refuse(call, &stream->checks->labels, &page->labels);
}

static void finish(struct evd_checks *checks) {
    const size_t *counts = checks->checklist->counts;
    for (size_t i = 0; i < checks->labels.count; i++) {
        if (checks->labels.items[i].tag == 0) continue;
        struct evd_finding_study *shown = evd_uuid_map_get(&checks->shown, checks->labels.items[i].id);
        assert(shown != NULL);
        shown->label = evd_text_copy(checks->shown.arena, checks->labels.items[i].label);
    }
    if (checks->is_flow_incomplete &&
        counts[EVD_CHECKLIST_UNDECIDED] + counts[EVD_CHECKLIST_CONFLICT] + counts[EVD_CHECKLIST_FLOW_WARNING] == 0)
        evd_checks_note(checks, (struct evd_checklist_case){
                                    .kind = EVD_CHECKLIST_FLOW_WARNING,
                                    .detail = EVD_TEXT("The diagram is not final. An import may still be running.")});
}

static bool studies_write(struct evd_call *call, struct evd_export_stream *stream, struct evd_buffer *out) {
    struct study_page *page = call->state;
    struct evd_checks *checks = stream->checks;
    (void)out;
    evd_checks_flush(checks);
    for (size_t i = 0; i < page->labels.count; i++) {
        const struct evd_study *study = page->labels.items[i].study;
        if (evd_uuid_map_get(&checks->checklist->named, study->base.id) == NULL) continue;
        const struct evd_finding_study shown = {
            .id = study->base.id,
            .title = evd_text_copy(call->arena, evd_text_cut(study->title, EVD_LIMIT_NAME_BYTES))};
        evd_uuid_map_put(&checks->shown, shown.id, evd_arena_copy(call->arena, &shown, sizeof shown));
        page->labels.items[i].tag = 1;
    }
    evd_study_labels_add(&checks->labels, &page->labels, &stream->part_arena);
    if (checks->labels.is_complete) finish(checks);
    return !checks->labels.is_complete;
}

const struct evd_export_source evd_source_check_studies = {
    .read = studies_read, .refuse = studies_refuse, .write = studies_write};
