/*
 * Studies: bibliographic fields, and for each form the counts and the caller's own entry. What other reviewers did is
 * shown only to who may see it.
 */
#include "commands/study/gold_states.h"
#include "commands/study/hits.h"
#include "commands/study/selection.h"
#include "commands/study/show.h"
#include "commands/support.h"
#include "commands/tag/show.h"
#include "evidenced/domain/reconciliation/task.h"
#include "evidenced/domain/references/retraction.h"
#include "evidenced/domain/references/subjects.h"
#include "evidenced/domain/screening/screening.h"
#include "evidenced/domain/sessions/draft.h"
#include "evidenced/domain/sessions/standing.h"
#include "evidenced/domain/stages/position.h"
#include "evidenced/domain/stages/summary.h"
#include "evidenced/domain/studies/origin.h"
#include "evidenced/domain/studies/study.h"
#include "evidenced/records/keys.h"
#include "evidenced/workflow/listing.h"
#include "evidenced/workflow/review.h"
#include "evidenced/workflow/study_update.h"
#include "evidenced/workflow/version.h"

#include <assert.h>

static const struct evd_parameter details_parameter = {.name = "details", .kind = EVD_PARAMETER_FLAG};

/* The definitions of a study's summary entries, in the same order. */
struct definitions {
    const struct evd_form **forms;
    const struct evd_profile **profiles;
    const struct evd_update_change *update; /* NULL: the project updates no version */
    const struct evd_workflow *blinding;    /* see evd_blinding_read */
    const struct evd_tags *tags;            /* not NULL: details are wanted, and `blinding` is the workflow */
    enum evd_gold_state *gold_states;       /* with details, by stage; none where the caller sees no gold */
    const struct evd_uuid_map *criteria;    /* with details, see criteria_want */
};

static bool wants_details(const struct evd_call *call) {
    return evd_call_argument(call, &details_parameter).number == 1;
}

static struct definitions definitions_want(struct evd_call *call, const struct evd_study *study) {
    const struct evd_canonical_summary *summary = evd_summary_of(study);
    const struct evd_form **forms = EVD_NEW_ARRAY(evd_call_arena(call), const struct evd_form *, summary->forms.count);
    for (size_t i = 0; i < summary->forms.count; i++)
        EVD_WANT(call, FORM, summary->forms.items[i].form, &forms[i]);
    return (struct definitions){.forms = forms, .profiles = evd_screening_profiles_want(call, study)};
}

static bool is_excluded(const struct evd_screening_outcome *outcome) {
    return outcome != NULL && outcome->final.value == EVD_SCREENING_EXCLUDED;
}

/* By its id, all versions of each profile under which the caller sees an exclusion. They word the reasons. */
static void criteria_want(struct evd_call *call, const struct evd_study *const *studies, size_t count,
                          struct definitions *definitions) {
    struct evd_arena *arena = evd_call_arena(call);
    struct evd_uuid_map *criteria = EVD_NEW(arena, struct evd_uuid_map);
    evd_uuid_map_init(criteria, arena, 4);
    evd_reader_fetch(call);
    for (size_t i = 0; i < count; i++) {
        const struct evd_screening_entry_view *entries =
            evd_screening_entries_of(call, studies[i], definitions[i].profiles);
        definitions[i].criteria = criteria;
        for (size_t at = 0; at < evd_summary_of(studies[i])->profiles.count; at++)
            if (is_excluded(entries[at].outcome) && evd_uuid_map_get(criteria, entries[at].profile) == NULL)
                evd_uuid_map_put(criteria, entries[at].profile,
                                 evd_profile_versions_want(call, definitions[i].profiles[at]));
    }
}

static void show_reasons(const struct evd_study *study, struct definitions definitions, struct evd_study_view *view) {
    for (size_t i = 0; i < view->screening.count; i++) {
        struct evd_screening_entry_view *entry = &view->screening.items[i];
        if (!is_excluded(entry->outcome)) continue;
        const struct evd_profile_version *const *versions = evd_uuid_map_get(definitions.criteria, entry->profile);
        assert(versions != NULL); /* criteria_want saw the same outcome */
        const struct evd_text reason = evd_study_exclusion_reason(study, definitions.profiles[i], versions);
        if (reason.size_bytes == 0) continue;
        entry->reason = reason;
        entry->reasons_differ =
            evd_screening_reasons_differ(&study->summary->profiles.items[i], definitions.profiles[i]);
    }
}

static void gold_states_read(struct evd_call *call, const struct evd_workflow *workflow,
                             const struct evd_study *const *studies, size_t count, struct definitions *definitions) {
    assert(workflow != NULL);
    struct evd_arena *arena = evd_call_arena(call);
    const struct evd_study **visible = EVD_NEW_ARRAY(arena, const struct evd_study *, count);
    for (size_t i = 0; i < count; i++)
        definitions[i].gold_states = EVD_NEW_ARRAY(arena, enum evd_gold_state, workflow->count);
    /* The runtime checks the membership only after the read hook. */
    if (!evd_authority_has(call->membership, call->command->needs)) return;
    for (size_t stage = 0; stage < workflow->count; stage++) {
        evd_uuid form = workflow->stages[stage].settings->form;
        for (size_t i = 0; i < count; i++) {
            bool sees_gold = !evd_uuid_is_nil(evd_task_find(studies[i], form)->gold) &&
                             evd_gold_is_visible(studies[i], form, call->membership) &&
                             evd_view_sees_form_work(call, workflow, studies[i], form);
            visible[i] = sees_gold ? studies[i] : NULL;
        }
        const enum evd_gold_state *states = evd_study_gold_states_read(call, form, visible, count);
        for (size_t i = 0; i < count; i++)
            definitions[i].gold_states[stage] = states[i];
    }
}

static struct evd_member_entry_view entry_of(const struct evd_summary_member *member) {
    return (struct evd_member_entry_view){.reviewer = member->reviewer,
                                          .state = member->state,
                                          .standing = member->standing,
                                          .version_seq = member->version_seq,
                                          .admitted_under = member->admitted_under};
}

static void show_members(struct evd_call *call, const struct evd_form_summary *entry,
                         struct evd_form_entry_view *view) {
    bool all = evd_view_sees_others(call);
    struct evd_member_entry_view *entries =
        EVD_NEW_ARRAY(evd_call_arena(call), struct evd_member_entry_view, entry->members.count);
    for (size_t i = 0; i < entry->members.count; i++) {
        entries[i] = entry_of(&entry->members.items[i]);
        if (evd_uuid_equal(entries[i].reviewer, call->caller)) view->own = &entries[i];
    }
    if (!all) return;
    view->members.items = entries;
    view->members.count = entry->members.count;
}

static struct evd_form_entry_view form_view_of(struct evd_call *call, const struct evd_form_summary *entry,
                                               const struct evd_form *form) {
    struct evd_form_entry_view view = {.form = entry->form,
                                       .evaluated_under = entry->evaluated_under,
                                       .places = entry->places,
                                       .saved_incomplete = entry->saved_incomplete,
                                       .completed = entry->completed,
                                       .qualifying = entry->qualifying,
                                       .updating = form != NULL && !evd_summary_is_current(entry, form),
                                       .ready = entry->ready};
    show_members(call, entry, &view);
    return view;
}

/* The entry as if the caller were its only member; NULL when they are none. */
static const struct evd_form_summary *own_part_of(struct evd_call *call, const struct evd_form_summary *entry) {
    for (size_t i = 0; i < entry->members.count; i++) {
        struct evd_summary_member *member = &entry->members.items[i];
        if (!evd_uuid_equal(member->reviewer, call->caller)) continue;
        struct evd_form_summary own = {.form = entry->form,
                                       .evaluated_under = entry->evaluated_under,
                                       .places = member->state.value != EVD_SESSION_WITHDRAWN,
                                       .saved_incomplete = member->state.value == EVD_SESSION_SAVED_INCOMPLETE,
                                       .completed = member->state.value == EVD_SESSION_COMPLETED,
                                       .qualifying = evd_standing_qualifies((enum evd_standing)member->standing.value),
                                       .members = {member, 1}};
        return evd_arena_copy(evd_call_arena(call), &own, sizeof own);
    }
    return NULL;
}

static void show_forms(struct evd_call *call, const struct evd_study *study, struct definitions definitions,
                       struct evd_study_view *view) {
    view->forms.items = EVD_NEW_ARRAY(evd_call_arena(call), struct evd_form_entry_view, study->summary->forms.count);
    for (size_t i = 0; i < study->summary->forms.count; i++) {
        const struct evd_form_summary *entry = &study->summary->forms.items[i];
        bool sees_work = evd_view_sees_form_work(call, definitions.blinding, study, entry->form);
        if (!sees_work) entry = own_part_of(call, entry);
        if (entry == NULL) continue;
        struct evd_form_entry_view *shown = &view->forms.items[view->forms.count++];
        *shown = form_view_of(call, entry, definitions.forms[i]);
        shown->is_hidden =
            sees_work && evd_view_could_ask(call) && evd_form_blinds(call->membership, study, entry->form);
    }
    /* These count the hidden work too. */
    if (!evd_study_version_is_visible(call->membership, study) ||
        (!evd_all_form_work_is_visible(call->membership, definitions.blinding, study) &&
         !evd_authority_has(call->membership, EVD_CAN_ADMINISTER))) {
        view->version = evd_study_blinded_version(study);
        view->stamp = (evd_stamp)study->added_at << EVD_STAMP_COUNTER_BITS;
    }
}

/* Why a study is not in a stage reveals a verdict, so a blinded caller gets only the stages that it is in. */
static void show_details(struct evd_call *call, const struct evd_study *study, struct definitions definitions,
                         struct evd_study_view *view) {
    struct evd_arena *arena = evd_call_arena(call);
    const struct evd_workflow *workflow = definitions.blinding;
    struct evd_position_facts facts = evd_position_facts_of(workflow, study, arena);
    view->stages.items = EVD_NEW_ARRAY(arena, struct evd_study_stage_view, workflow->count);
    for (size_t i = 0; i < workflow->count; i++) {
        const struct evd_settings_version *settings = workflow->stages[i].settings;
        enum evd_position position = evd_position_in_stage(workflow, &workflow->stages[i], &facts, arena);
        if (!evd_position_counts(position) && !evd_outcomes_are_visible(call->membership)) continue;
        view->stages.items[view->stages.count++] =
            (struct evd_study_stage_view){.stage = settings->stage,
                                          .position = evd_text_from(evd_position_name(position)),
                                          .has_gold = definitions.gold_states[i] != EVD_NONE_OF_gold_state,
                                          .gold_state = evd_name_of(definitions.gold_states[i])};
    }
    struct evd_tag_list tags = evd_tags_show(call, workflow, study, *definitions.tags);
    view->tags.items = tags.tags.items;
    view->tags.count = tags.tags.count;
}

static struct evd_study_view view_of(struct evd_call *call, const struct evd_study *study,
                                     struct definitions definitions) {
    struct evd_study_view view = {.id = study->base.id,
                                  .version = study->base.version,
                                  .stamp = study->base.stamp,
                                  .title = study->title,
                                  .abstract = study->abstract,
                                  .authors = study->authors,
                                  .year = study->year,
                                  .journal = study->journal,
                                  .custom_id = study->custom_id,
                                  .doi = study->doi,
                                  .pmid = study->pmid,
                                  .open_alex_id = study->open_alex_id,
                                  .url = study->url,
                                  .pdf_relative_path = study->pdf_relative_path,
                                  .retrieval = study->retrieval,
                                  .volume = study->volume,
                                  .issue = study->issue,
                                  .pages = study->pages,
                                  .keywords = study->keywords,
                                  .reference_type = study->reference_type,
                                  .publisher = study->publisher,
                                  .editors = study->editors,
                                  .article_number = study->article_number,
                                  .retraction = evd_note_without_votes(study->retraction),
                                  .supplement_paths = study->supplement_paths,
                                  .publication_types = study->publication_types,
                                  .language = study->language,
                                  .headings = study->headings,
                                  .concern = study->concern,
                                  .is_retracted = evd_study_is_retracted(study),
                                  .is_new = definitions.update != NULL && study->added_at > definitions.update->as_of,
                                  .metadata_version = study->metadata_seq};
    if (study->headings.size_bytes > 0) view.author_keywords = evd_author_keywords(study, evd_call_arena(call));
    view.aliases = study->aliases;
    if (study->removed != NULL) {
        const struct evd_removal_view removal = {
            .at = study->removed->at, .merged_into = study->removed->merged_into, .reason = study->removed->reason};
        view.removed = evd_arena_copy(evd_call_arena(call), &removal, sizeof removal);
    }
    view.labels.items = study->labels.items;
    view.labels.count = study->labels.count;
    view.bulk_lock = study->bulk_lock;
    if (evd_outcomes_are_visible(call->membership)) {
        view.external_decisions.items = study->external_decisions.items;
        view.external_decisions.count = study->external_decisions.count;
    }
    if (definitions.tags != NULL) show_details(call, study, definitions, &view);
    if (study->summary == NULL) return view;
    view.presence = evd_presence_of(call, definitions.blinding, study);
    view.screening.items = evd_screening_entries_of(call, study, definitions.profiles);
    view.screening.count = study->summary->profiles.count;
    if (definitions.criteria != NULL) show_reasons(study, definitions, &view);
    show_forms(call, study, definitions, &view);
    return view;
}

struct evd_shown_study {
    const struct evd_study *study;
    struct definitions definitions;
};

static void shown_read(struct evd_call *call, evd_uuid study, bool with_details, struct evd_shown_study *state) {
    const struct evd_update_history *updates;
    EVD_WANT(call, UPDATE_HISTORY, call->ids.project, &updates);
    EVD_WANT(call, STUDY, study, &state->study);
    evd_reader_fetch(call);
    if (!evd_study_exists(state->study)) state->study = NULL;
    if (state->study == NULL) return;
    state->definitions = definitions_want(call, state->study);
    state->definitions.update = evd_update_at(updates, UINT64_MAX);
    state->definitions.blinding = with_details ? evd_workflow_read(call) : evd_blinding_read(call, state->study);
    if (!with_details) return;
    state->definitions.tags = evd_tags_read(call, &state->study, 1);
    gold_states_read(call, state->definitions.blinding, &state->study, 1, &state->definitions);
    criteria_want(call, &state->study, 1, &state->definitions);
}

const struct evd_shown_study *evd_shown_study_read(struct evd_call *call, evd_uuid study) {
    struct evd_shown_study *shown = EVD_NEW(evd_call_arena(call), struct evd_shown_study);
    shown_read(call, study, true, shown);
    evd_reader_fetch(call);
    return shown;
}

struct evd_study_view evd_shown_study_view(struct evd_call *call, const struct evd_shown_study *shown) {
    assert(shown->study != NULL);
    return view_of(call, shown->study, shown->definitions);
}

static void get_read(struct evd_call *call) {
    shown_read(call, call->ids.study, wants_details(call), EVD_CALL_STATE(call, evd_shown_study));
}

static void get_derive(struct evd_call *call) {
    struct evd_study_view view = evd_shown_study_view(call, call->state);
    evd_call_receipt(call, &evd_type_study_view, &view);
}

const struct evd_command evd_command_get_study = {
    EVD_VIEW("GetStudy", "/v1/projects/{project}/studies/{study}", EVD_CAN_READ),
    .consistency = "projection",
    .answer = &evd_type_study_view,
    .query = EVD_QUERY(&details_parameter),
    .read = get_read,
    .refuse = evd_view_refuse_missing,
    .derive = get_derive,
};

/*
 * Studies, by their random key, which never changes; with `stage` and `state`, those of that state in the stage's pool.
 * Any other filter, or a sort, makes it a selection (selection.h). A filtered page examines a bounded number of
 * studies, so it may hold fewer than `limit` and still have a next.
 */
struct list_studies {
    struct evd_page_scan page;
    struct evd_selection selection;
    const struct evd_stage_rules *rules;
    const struct evd_session_draft **drafts; /* the caller's on the stage's form, by study */
    struct definitions *definitions;         /* by study */
};

static const struct evd_list_view by_random_key = {.index = EVD_INDEX_studies, .answer = &evd_type_study_page};

static struct evd_outcome list_parse(struct evd_call *call) {
    if (evd_selection_is_wanted(call)) return evd_selection_check(call);
    bool by_stage = !evd_uuid_is_nil(call->page.stage), by_state = call->page.state.bytes != NULL;
    if (by_stage != by_state) return evd_bad_parameter(call, "state", "must be used together with `stage`");
    if (by_state && evd_names_find(&evd_names_pool_state, call->page.state) == 0)
        return evd_bad_parameter(call, "state", "must be untouched, inProgress or ready");
    return evd_list_check(call, &by_random_key);
}

static void list_read(struct evd_call *call) {
    struct list_studies *state = EVD_CALL_STATE(call, list_studies);
    bool filtered = call->page.state.bytes != NULL, is_selection = evd_selection_is_wanted(call);
    const struct evd_update_history *updates;
    EVD_WANT(call, UPDATE_HISTORY, call->ids.project, &updates);
    evd_reader_fetch(call);
    const struct evd_workflow *workflow = is_selection || wants_details(call) ? evd_workflow_read(call) : NULL;
    if (is_selection) {
        state->selection = evd_selection_read(call, workflow);
        state->page.records = (const struct evd_record *const *)state->selection.studies;
        state->page.count = state->selection.count;
    } else {
        evd_list_read(call, &by_random_key, NULL, filtered ? EVD_LIMIT_PAGE : 0, &state->page);
    }
    const struct evd_study *const *studies = (const struct evd_study *const *)state->page.records;
    const struct evd_tags *tags = wants_details(call) ? evd_tags_read(call, studies, state->page.count) : NULL;
    state->definitions = EVD_NEW_ARRAY(evd_call_arena(call), struct definitions, state->page.count);
    for (size_t i = 0; i < state->page.count; i++)
        state->definitions[i] = definitions_want(call, studies[i]);
    if (filtered && workflow == NULL) workflow = evd_workflow_read(call);
    for (size_t i = 0; i < state->page.count; i++) {
        if (workflow == NULL) workflow = evd_blinding_read(call, studies[i]);
        state->definitions[i].blinding = workflow;
        state->definitions[i].update = evd_update_at(updates, UINT64_MAX);
        state->definitions[i].tags = tags == NULL ? NULL : &tags[i];
    }
    if (wants_details(call)) gold_states_read(call, workflow, studies, state->page.count, state->definitions);
    if (wants_details(call)) criteria_want(call, studies, state->page.count, state->definitions);
    if (filtered) state->rules = evd_workflow_stage(workflow, call->page.stage);
    if (state->rules == NULL) return;
    state->drafts = EVD_NEW_ARRAY(evd_call_arena(call), const struct evd_session_draft *, state->page.count);
    for (size_t i = 0; state->rules->form != NULL && i < state->page.count; i++) {
        evd_uuid study = state->page.records[i]->id, form = state->rules->form->base.id;
        EVD_WANT(call, SESSION_DRAFT, evd_form_session_id(call->ids.project, study, form, call->caller),
                 &state->drafts[i]);
    }
}

static struct evd_outcome list_refuse(struct evd_call *call) {
    const struct list_studies *state = call->state;
    if (call->page.state.bytes != NULL && state->rules == NULL) return evd_outcome_of(EVD_NOT_FOUND);
    return state->selection.refusal;
}

static const struct evd_study *study_at(const struct evd_page_scan *page, size_t at) {
    return (const struct evd_study *)page->records[at];
}

/* None for a study outside the stage, and for an untouched one that no batch names. */
static enum evd_pool_state pool_state_of(struct evd_call *call, size_t at) {
    const struct list_studies *state = call->state;
    const struct evd_stage_rules *rules = state->rules;
    const struct evd_study *study = study_at(&state->page, at);
    const struct evd_canonical_summary *summary = evd_summary_of(study);
    const struct evd_form_summary *form = evd_summary_find(summary, rules->settings->form);
    const struct evd_screening_outcome *outcome = evd_screening_find(study, rules->settings->profile)->outcome;
    int result = outcome == NULL ? EVD_SCREENING_PENDING : outcome->final.value;
    enum evd_position position = evd_study_stage_position(rules, study, evd_call_arena(call));
    if (!evd_position_counts(position)) return EVD_NONE_OF_pool_state;
    const struct evd_profile_summary *screening = evd_screening_find(study, rules->settings->profile);
    if (evd_screening_blinds(call->membership, study, rules->settings->profile))
        return rules->form == NULL && evd_screening_has_planned_votes(screening, rules->profile) ? EVD_POOL_READY
                                                                                                 : EVD_POOL_IN_PROGRESS;
    if (result == EVD_SCREENING_EXCLUDED || (result == EVD_SCREENING_INCLUDED && rules->form == NULL))
        return EVD_POOL_READY;
    if (evd_blinding_is_strict(call->membership) &&
        !evd_view_sees_form_work(call, rules->workflow, study, rules->settings->form))
        return EVD_POOL_IN_PROGRESS;
    if (form != NULL && form->ready && (rules->profile == NULL || result == EVD_SCREENING_INCLUDED))
        return EVD_POOL_READY;
    bool begun = screening->votes.count > 0 || (form != NULL && form->places > 0) ||
                 (state->drafts[at] != NULL && evd_draft_places(state->drafts[at]->content) > 0);
    for (size_t i = 0; i < summary->claims.count; i++)
        begun |= evd_uuid_equal(summary->claims.items[i].route_stage, call->page.stage);
    if (begun) return EVD_POOL_IN_PROGRESS;
    return position == EVD_POSITION_OPEN ? EVD_POOL_UNTOUCHED : EVD_NONE_OF_pool_state;
}

static void list_derive(struct evd_call *call) {
    struct list_studies *state = call->state;
    struct evd_page_scan *page = &state->page;
    struct evd_study_view *items = EVD_NEW_ARRAY(evd_call_arena(call), struct evd_study_view, page->count);
    int wanted = evd_names_find(&evd_names_pool_state, call->page.state);
    size_t shown = 0, examined = 0;
    while (examined < page->count && shown < call->page.limit) {
        const struct evd_study *study = study_at(page, examined++);
        if (wanted == 0 || pool_state_of(call, examined - 1) == (enum evd_pool_state)wanted)
            items[shown++] = view_of(call, study, state->definitions[examined - 1]);
    }
    for (size_t i = 0; state->selection.query != NULL && wants_details(call) && i < shown; i++)
        evd_study_view_add_hits(&items[i], state->selection.query, evd_call_arena(call));
    page->more |= examined < page->count;
    page->count = examined;
    struct evd_study_page response = {.items = {items, shown},
                                      .next = evd_selection_is_wanted(call) ? state->selection.next
                                                                            : evd_list_next(call, &by_random_key, page),
                                      .warnings = state->selection.warnings,
                                      .indexing = state->selection.indexing};
    if (state->selection.has_total) response.total = state->selection.total;
    if (state->selection.has_total && response.total == 0) response.zero_total = EVD_TEXT("\"total\":0");
    evd_call_receipt(call, &evd_type_study_page, &response);
}

const struct evd_command evd_command_list_studies = {
    EVD_VIEW("ListStudies", "/v1/projects/{project}/studies", EVD_CAN_READ),
    .consistency = "projection",
    .answer = &evd_type_study_page,
    .query = EVD_QUERY(EVD_PAGE_PARAMETERS, &evd_parameter_stage, &evd_parameter_state, EVD_SELECTION_PARAMETERS,
                       &details_parameter),
    .parse = list_parse,
    .read = list_read,
    .refuse = list_refuse,
    .derive = list_derive,
};
