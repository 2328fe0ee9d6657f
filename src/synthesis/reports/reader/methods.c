/* What the draft of the methods counts: imports, votes and gold. */
#include "evidenced/base/table_key.h"
#include "evidenced/domain/reconciliation/equality.h"
#include "evidenced/domain/screening/independence.h"
#include "evidenced/domain/screening/screening.h"
#include "evidenced/domain/sessions/exposure.h"
#include "evidenced/domain/sessions/pins.h"
#include "evidenced/domain/stages/screening_sequence.h"
#include "evidenced/domain/studies/external.h"
#include "evidenced/domain/studies/origin.h"
#include "evidenced/domain/studies/study.h"
#include "evidenced/migrations/readers/workflow/untracked_exposure.h"
#include "evidenced/records/keys.h"
#include "evidenced/records/list.h"
#include "evidenced/workflow/decision_copy.h"
#include "evidenced/workflow/gold_standing.h"
#include "evidenced/workflow/history.h"
#include "evidenced/workflow/import_rows.h"
#include "evidenced/workflow/independence.h"
#include "evidenced/workflow/merge.h"
#include "evidenced/workflow/ranking_rows.h"
#include "evidenced/workflow/revisions.h"
#include "evidenced/workflow/screening_history.h"
#include "evidenced/workflow/study_sources.h"
#include "evidenced/workflow/tasks.h"
#include "synthesis/reports/reader/parts.h"
#include "synthesis/reports/reader/readings.h"

#include <assert.h>

/* The state of gold may depend on its answers, so a batch has a limit on those too. */
enum { EXPECTED_COUNTERS = 256, BATCH_STUDIES = 100, BATCH_ANSWERS = 20000 };

struct evd_report_methods {
    struct evd_report *report;
    struct evd_decision_copy **decisions; /* by profile */
    struct evd_run_results runs;
    struct evd_uuid_map counters;
    struct evd_uuids *extracted;   /* by form: the ids of its studies that have gold */
    struct evd_uuid_map contacted; /* the studies with a logged contact */
    struct evd_uuid_map merged;    /* pairs of a study and a form on which one of its duplicates at the cut has work */
    struct evd_uuid_map exposed;   /* from evd_first_exposures_read */
};

/* The stage whose order and closure are described for a profile: a closed one if there is any. NULL without a stage. */
static const struct evd_stage_rules *stage_of(const struct evd_workflow *workflow, const struct evd_profile *profile) {
    const struct evd_stage_rules *found = NULL;
    for (const struct evd_stage_rules *rules = workflow->stages; rules < workflow->stages + workflow->count; rules++)
        if (evd_uuid_equal(rules->settings->profile, profile->base.id) &&
            (found == NULL || rules->settings->closure != NULL))
            found = rules;
    return found;
}

static struct evd_text reasons_of(const struct evd_profile_definition *definition, struct evd_arena *arena) {
    struct evd_buffer labels;
    evd_buffer_init(&labels, arena, EVD_KIB);
    for (size_t i = 0; i < definition->reasons.count; i++)
        evd_buffer_print(&labels, "%s" EVD_TEXT_FMT, i > 0 ? "; " : "",
                         EVD_TEXT_ARG(definition->reasons.items[i].label));
    return evd_buffer_text(&labels);
}

struct evd_report_methods *evd_report_methods_new(struct evd_call *call, struct evd_report *report,
                                                  const struct evd_copy_walk *studies) {
    assert(report->rules != NULL);
    const struct evd_flow_rules *rules = report->rules;
    struct evd_arena *arena = report->totals;
    struct evd_report_methods *draft = EVD_NEW(arena, struct evd_report_methods);
    struct evd_methods *methods = &report->methods;
    draft->report = report;
    draft->decisions = EVD_NEW_ARRAY(arena, struct evd_decision_copy *, rules->count);
    evd_uuid_map_init(&draft->counters, arena, EXPECTED_COUNTERS);
    evd_uuid_map_init(&draft->contacted, arena, 1);
    evd_uuid_map_init(&draft->merged, arena, 1);
    evd_contacted_studies_read(call, &draft->contacted);
    draft->runs = evd_report_runs_read(call, report->workflow, report->request.stamp, arena);
    methods->screening_count = rules->count;
    methods->screenings = EVD_NEW_ARRAY(arena, struct evd_methods_screening, rules->count);
    for (size_t i = 0; i < rules->count; i++) {
        const struct evd_profile *profile = rules->profiles[i].head;
        struct evd_methods_screening *screening = &methods->screenings[i];
        draft->decisions[i] = evd_decision_copy_new(call, evd_copy_walk_id(studies), profile->base.id, arena);
        screening->is_full_text = i > 0 || !rules->screens;
        screening->maybes_conflict = profile->agreement->unsure_is_conflict;
        const struct evd_stage_rules *stage = stage_of(rules->workflow, profile);
        if (stage != NULL) evd_stopping_report_init(&screening->priority, stage, arena);
        screening->ratings = (struct evd_rating_table){.id = profile->base.id, .counters = &draft->counters};
        if (profile->published_seq > 0 && rules->profiles[i].versions[0] != NULL) {
            screening->criteria = evd_text_copy(arena, rules->profiles[i].versions[0]->definition->criteria);
            screening->reasons = reasons_of(rules->profiles[i].versions[0]->definition, arena);
        }
        if (screening->is_full_text && rules->count - rules->screens > 1)
            screening->name = evd_text_copy(arena, profile->name);
    }
    methods->form_count = report->form_count;
    methods->forms = EVD_NEW_ARRAY(arena, struct evd_methods_form, report->form_count);
    draft->extracted = EVD_NEW_ARRAY(arena, struct evd_uuids, report->form_count);
    for (size_t i = 0; i < report->form_count; i++) {
        const struct evd_result_form *results = &report->forms[i].results;
        const int64_t newest_seq = evd_definition_version(results->definition)->seq;
        methods->forms[i] = (struct evd_methods_form){.results = results, .newest_seq = newest_seq};
        methods->forms[i].late_items = EVD_NEW_ARRAY(arena, struct evd_late_items, (size_t)newest_seq + 1);
    }
    return draft;
}

/* Screening. */

static struct evd_methods_votes read_votes(struct evd_call *call, const struct evd_profile *profile,
                                           const struct evd_study *study) {
    struct evd_methods_votes votes = {.entry = evd_screening_find(study, profile->base.id),
                                      .is_removed = study->removed != NULL};
    const struct evd_uuids rated = evd_screening_rated_decisions(votes.entry, evd_call_arena(call));
    const size_t count = rated.count;
    votes.is_hidden = evd_blinding_is_strict(call->membership) && votes.entry->outcome != NULL && count > 0 &&
                      evd_screening_blinds(call->membership, study, profile->base.id);
    const struct evd_decision **decisions = EVD_NEW_ARRAY(evd_call_arena(call), const struct evd_decision *, count);
    const struct evd_decision *adjudication = NULL;
    struct evd_rating *ratings;
    if (votes.entry->adjudication != NULL) EVD_WANT(call, DECISION, votes.entry->adjudication->decision, &adjudication);
    for (size_t i = 0; i < count; i++)
        EVD_WANT(call, DECISION, rated.items[i], &decisions[i]);
    evd_reader_fetch(call);
    for (size_t i = 0; i < votes.entry->votes.count && decisions[i] != NULL; i++) {
        votes.is_adopted |= !evd_uuid_is_nil(decisions[i]->adopted_by);
        votes.is_merged |= !evd_uuid_equal(decisions[i]->study, decisions[0]->study);
    }
    votes.has_token_adjudication = adjudication != NULL && adjudication->with_token;
    votes.is_imported = study->origin != NULL && adjudication != NULL && !evd_uuid_is_nil(adjudication->adopted_by);
    struct evd_vote_doubts doubts;
    votes.rating_count = evd_vote_ratings_read(call, profile, decisions, count, &ratings, &doubts);
    votes.is_unknown = doubts.is_unknown;
    votes.is_informed = doubts.is_informed;
    votes.has_token_vote = doubts.with_token;
    votes.ratings = ratings;
    return votes;
}

static void add_to_forms(struct evd_report_methods *draft, evd_uuid study, const struct evd_position_facts *facts,
                         struct evd_arena *scratch) {
    struct evd_report *report = draft->report;
    for (size_t i = 0; i < report->form_count; i++) {
        struct evd_methods_form *form = &report->methods.forms[i];
        if (!evd_position_counts(evd_position_in_results(report->workflow, form->results->id, facts, scratch)))
            continue;
        if (evd_uuid_map_get(&report->forms[i].gold, study) == NULL)
            form->unfinished++;
        else
            *EVD_LIST_APPEND(report->totals, draft->extracted[i]) = study;
    }
}

static void add_duplicate(struct evd_report_methods *draft, const struct evd_cut_study *duplicate) {
    const evd_uuid primary = duplicate->screened->removed->merged_into;
    for (size_t i = 0; i < draft->report->form_count; i++) {
        const evd_uuid form = draft->report->methods.forms[i].results->id;
        if (evd_step_was_begun_at(duplicate->stored, form, draft->report->request.stamp))
            (void)evd_uuid_map_add(&draft->merged, evd_table_key_of_pair(primary, form));
    }
}

static void add_study(struct evd_call *call, struct evd_report_methods *draft, const struct evd_cut_study *study) {
    struct evd_report *report = draft->report;
    struct evd_arena *arena = evd_call_arena(call);
    struct evd_study screened = *study->screened;
    /* The study was removed after its first vote, so the flow still counts its screening. */
    bool is_removed =
        screened.removed != NULL && !evd_study_is_merged(&screened) && study->flow.key != EVD_FLOW_REMOVED;
    if (is_removed) screened.removed = NULL;
    const struct evd_position_facts facts = evd_position_facts_of(report->workflow, &screened, arena);
    if (!is_removed) add_to_forms(draft, screened.base.id, &facts, arena);
    evd_report_contacts_add(call, report, &draft->contacted, &screened);
    if (evd_report_is_previous(report, screened.base.id)) return;
    report->methods.removed += is_removed;
    report->methods.imported_records += screened.origin != NULL;
    report->methods.imported += evd_study_is_as_imported(study->screened) &&
                                (study->flow.key == EVD_FLOW_INCLUDED || study->flow.key == EVD_FLOW_EXCLUDED);
    for (size_t i = 0; i < report->rules->count; i++) {
        const struct evd_profile *profile = report->rules->profiles[i].head;
        if (!evd_position_counts(evd_position_for_profile(report->workflow, profile->base.id, &facts, arena))) continue;
        const struct evd_methods_votes votes = read_votes(call, profile, study->screened);
        evd_methods_add_votes(&report->methods.screenings[i], profile, &votes, arena);
    }
}

static void add_priority(struct evd_call *call, struct evd_report *report, size_t profile,
                         struct evd_cut_studies studies) {
    const struct evd_stage_rules *stage = stage_of(report->workflow, report->rules->profiles[profile].head);
    if (stage == NULL) return;
    const struct evd_study **population = EVD_NEW_ARRAY(evd_call_arena(call), const struct evd_study *, studies.count);
    for (size_t i = 0; i < studies.count; i++) /* an undone import was in the population */
        population[i] = evd_study_exists(studies.items[i].stored) ? studies.items[i].screened : studies.items[i].stored;
    /* Only the test of a closure needs the times at which the studies entered and left. */
    const struct evd_ranking_row *timed =
        stage->settings->closure == NULL
            ? NULL
            : evd_ranking_rows_read(call, stage, population, studies.count, report->request.stamp);
    for (size_t i = 0; i < studies.count; i++) {
        const struct evd_study *study = population[i];
        const struct evd_ranking_row row =
            timed != NULL ? timed[i] : evd_ranking_row_of(stage, study, evd_call_arena(call));
        bool is_previous =
            study->added_at <= report->counted.previous_end_ms && evd_report_is_previous(report, study->base.id);
        evd_stopping_report_add(&report->methods.screenings[profile].priority, &row, is_previous);
    }
}

void evd_report_methods_add(struct evd_call *call, struct evd_report_methods *draft, struct evd_cut_studies studies) {
    const struct evd_study **screened = EVD_NEW_ARRAY(evd_call_arena(call), const struct evd_study *, studies.count);
    for (size_t i = 0; i < studies.count; i++) {
        screened[i] = studies.items[i].screened;
        if (evd_study_is_merged(screened[i])) add_duplicate(draft, &studies.items[i]);
        evd_run_results_add(&draft->runs, screened[i], evd_call_arena(call));
    }
    for (size_t i = 0; i < draft->report->rules->count; i++) {
        evd_decision_copy_prefetch(draft->decisions[i], screened, studies.count);
        add_priority(call, draft->report, i, studies);
    }
    for (size_t i = 0; i < studies.count; i++)
        if (evd_study_exists(studies.items[i].stored)) add_study(call, draft, &studies.items[i]);
}

/* Extraction. */

static enum evd_exposure_class read_class(struct evd_call *call, const struct evd_report_methods *draft,
                                          const struct evd_form_session_version *version) {
    enum evd_exposure_class class =
        evd_counted_complete_class(version, evd_first_exposure_of(&draft->exposed, version->session));
    bool is_in_doubt =
        class == EVD_EXPOSURE_INDEPENDENT && version->base.stamp > evd_untracked_access_read(call, version);
    return is_in_doubt ? EVD_EXPOSURE_UNKNOWN : class;
}

/* The version from a file that this one is, or corrects; or NULL. */
static const struct evd_form_session_version *
read_loaded(struct evd_call *call, const struct evd_form_session_version *version, bool skips_additions) {
    while (version != NULL && (evd_uuid_is_nil(version->adopted_by) || (skips_additions && version->seq > 1))) {
        EVD_WANT(call, FORM_SESSION_VERSION, version->base_version, &version);
        evd_reader_fetch(call);
    }
    return version;
}

/* A correction of imported answers is no second extraction. */
static const struct evd_form_session_version *read_import(struct evd_call *call, const struct evd_study *study,
                                                          const struct evd_form_session_version *version) {
    return study->origin == NULL || !study->origin->has_answers ? NULL : read_loaded(call, version, true);
}

/* Reads earlier versions only if an adopted stage with this form has marked the study. */
static bool read_is_moved_in(struct evd_call *call, const struct evd_workflow *workflow, const struct evd_study *study,
                             const struct evd_form_session_version *version) {
    for (size_t i = 0; i < workflow->count; i++) {
        const struct evd_settings_version *settings = workflow->stages[i].settings;
        if (evd_uuid_equal(settings->form, version->form) &&
            evd_markers_contain(study->canonical_scopes, settings->stage))
            return read_loaded(call, version, false) != NULL;
    }
    return !evd_uuid_is_nil(version->adopted_by);
}

/* With the same form and the same extractions, a further answer is no late addition: it fills a gap in the data. */
static bool fills_gap(const struct evd_gold_snapshot *gold, const struct evd_gold_snapshot *previous) {
    return gold->pin_count > previous->pin_count && gold->form_version == previous->form_version &&
           evd_uuids_match(gold->inputs, previous->inputs);
}

/* A revision may only have a new note, quote or origin, as when a successor repeats the arms, or rename an arm. */
static bool changes_data(struct evd_call *call, const struct evd_gold_snapshot *gold, evd_uuid old_revision,
                         evd_uuid new_revision) {
    if (evd_uuid_equal(old_revision, new_revision)) return false;
    struct evd_reader_scope scope = evd_reader_scope_inherit(call);
    const struct evd_annotation_revision *before, *after;
    const struct evd_form_version *form;
    EVD_WANT(call, FORM_VERSION, evd_form_version_id(call->ids.project, gold->form, gold->form_version), &form);
    evd_revision_want_unpacked(call, old_revision, &before);
    evd_revision_want_unpacked(call, new_revision, &after);
    evd_reader_fetch(call);
    const struct evd_question *asked =
        form == NULL || before == NULL || after == NULL ? NULL : EVD_LIST_FIND(form->questions, id, after->question);
    const bool is_changed =
        asked == NULL || ((asked->measures.value != EVD_MEASURE_ARM || asked->kind.value != EVD_QUESTION_UNIT) &&
                          !evd_values_agree(NULL, &before->value, &after->value, evd_call_arena(call)));
    evd_reader_scope_end(call, &scope);
    return is_changed;
}

static bool revises_first_gold(struct evd_call *call, const struct evd_gold_snapshot *gold) {
    const struct evd_gold_snapshot *first = gold, *previous;
    const struct evd_pin_map *first_map, *map;
    struct evd_pins before, after;
    while (!evd_uuid_is_nil(first->previous)) {
        EVD_WANT(call, GOLD_SNAPSHOT, first->previous, &previous);
        evd_reader_fetch(call);
        if (previous == NULL || previous->seq >= first->seq || fills_gap(first, previous)) return true;
        first = previous;
    }
    if (first == gold) return false;
    EVD_WANT(call, PIN_MAP, first->base.id, &first_map);
    EVD_WANT(call, PIN_MAP, gold->base.id, &map);
    evd_reader_fetch(call);
    if (first_map == NULL || map == NULL || !evd_pins_unpack(first_map->pins, &before) ||
        !evd_pins_unpack(map->pins, &after))
        return true;
    for (size_t i = 0; i < before.count; i++) {
        const struct evd_pin *pin = evd_pins_find(after, before.items[i].context);
        if (pin == NULL || changes_data(call, gold, before.items[i].revision, pin->revision)) return true;
    }
    return false;
}

/* The snapshot before the reviewers' own revisions, which rest on the same versions. NULL if there were none. */
static const struct evd_gold_snapshot *read_settlement(struct evd_call *call, const struct evd_gold_snapshot *gold) {
    const struct evd_gold_snapshot *first = gold, *previous;
    while (first->by_consensus && !evd_uuid_is_nil(first->previous)) {
        EVD_WANT(call, GOLD_SNAPSHOT, first->previous, &previous);
        evd_reader_fetch(call);
        if (previous == NULL || previous->base.stamp >= first->base.stamp ||
            !evd_uuids_match(first->inputs, previous->inputs))
            break;
        first = previous;
    }
    return first == gold ? NULL : first;
}

/* The records do not say how many people made the answers that a file added to a completed form. */
static void read_loaded_additions(struct evd_call *call, const struct evd_form_session_version *version,
                                  struct evd_answered_versions *versions) {
    const struct evd_form_session_version *newest = read_loaded(call, version, false), *base = newest;
    while (base != NULL && !evd_uuid_is_nil(base->adopted_by) && base->seq > 1) {
        EVD_WANT(call, FORM_SESSION_VERSION, base->base_version, &base);
        evd_reader_fetch(call);
    }
    if (base == NULL) return;
    versions->loaded_after = base->form_version_seq;
    versions->loaded = newest->form_version_seq;
}

static void add_author(struct evd_call *call, const struct evd_report_methods *draft, const struct evd_study *study,
                       const struct evd_form_session_version *version, struct evd_methods_authors *authors) {
    authors->with_token |= version->with_token;
    if (version->after_seq > 0) {
        const struct evd_coverage coverage = evd_coverage_of(version);
        EVD_LIST_PUT(evd_call_arena(call), authors->versions.of_successors, NULL, &coverage);
        EVD_LIST_PUT(evd_call_arena(call), authors->successors, NULL, &version->author);
        authors->worst_class = evd_exposure_worse(authors->worst_class, read_class(call, draft, version));
        return;
    }
    const struct evd_form_session_version *import = read_import(call, study, version);
    if (import == NULL && evd_uuids_contain(authors->ids, version->author)) return;
    const int64_t sought_seq = evd_sought_seq(version);
    if (import == NULL || sought_seq > import->form_version_seq)
        EVD_LIST_PUT(evd_call_arena(call), authors->versions.of_reviewers, NULL, &sought_seq);
    if (sought_seq < version->form_version_seq) {
        const struct evd_partial_load load = {.after_seq = sought_seq, .last_seq = version->form_version_seq};
        EVD_LIST_PUT(evd_call_arena(call), authors->versions.partial_loads, NULL, &load);
    }
    if (import != NULL) {
        authors->has_import = true;
        authors->versions.imported = import->form_version_seq;
        if (version->form_version_seq > import->form_version_seq)
            read_loaded_additions(call, version, &authors->versions);
        return;
    }
    EVD_LIST_PUT(evd_call_arena(call), authors->ids, NULL, &version->author);
    authors->has_moved_in |= read_is_moved_in(call, draft->report->workflow, study, version);
    authors->worst_class = evd_exposure_worse(authors->worst_class, read_class(call, draft, version));
}

/* A correction keeps the reconciler's additions, although the policy may have stopped asking for them. */
static bool read_took_over_additions(struct evd_call *call, struct evd_form_history history,
                                     const struct evd_gold_snapshot *gold, struct evd_gold_inputs inputs) {
    const struct evd_gold_snapshot *each = gold, *previous;
    while (!evd_gold_took_over_additions(each, inputs, history, evd_call_arena(call))) {
        if (evd_gold_reconciled_seq(gold, inputs) == 0 && evd_gold_left_open_seq(inputs) == 0) return false;
        do {
            EVD_WANT(call, GOLD_SNAPSHOT, each->previous, &previous);
            evd_reader_fetch(call);
            if (previous == NULL || previous->base.stamp >= each->base.stamp) return false;
            each = previous;
        } while (each->retraction.size_bytes > 0);
        if (each->form_version != gold->form_version || !evd_uuids_match(each->inputs, gold->inputs)) return false;
    }
    return true;
}

static struct evd_methods_authors read_authors(struct evd_call *call, const struct evd_report_methods *draft,
                                               struct evd_form_history history,
                                               const struct evd_gold_subject *subject) {
    const struct evd_gold_snapshot *gold = subject->snapshot;
    struct evd_methods_authors authors = {.worst_class = EVD_EXPOSURE_INDEPENDENT,
                                          .settlement = read_settlement(call, gold)};
    const struct evd_gold_inputs inputs = evd_gold_inputs_read(call, gold);
    /* After a split they are two studies, and the answers of one tell nothing about the other. */
    if (evd_step_was_joined_at(subject->study, gold->form, draft->report->request.stamp) &&
        evd_uuid_map_get(&draft->merged, evd_table_key_of_pair(subject->study->base.id, gold->form)) != NULL)
        authors.worst_class = EVD_EXPOSURE_UNKNOWN;
    for (size_t i = 0; i < inputs.count; i++)
        add_author(call, draft, subject->study, inputs.items[i], &authors);
    authors.revises_first_gold = authors.has_import && authors.ids.count == 0 && revises_first_gold(call, gold);
    if (read_took_over_additions(call, history, gold, inputs)) authors.versions.reconciled = gold->form_version;
    return authors;
}

/* Returns how many of the studies it has read, with their gold and its inputs. */
static size_t read_subjects(struct evd_call *call, const struct evd_report_form *form, struct evd_uuids studies,
                            struct evd_gold_subject subjects[BATCH_STUDIES]) {
    const struct evd_form_session_version *input;
    size_t count = 0;
    for (int64_t answers = 0; count < studies.count && count < BATCH_STUDIES && answers < BATCH_ANSWERS; count++) {
        const struct evd_report_gold *gold = evd_uuid_map_get(&form->gold, studies.items[count]);
        EVD_WANT(call, STUDY, studies.items[count], &subjects[count].study);
        EVD_WANT(call, GOLD_SNAPSHOT, gold->snapshot, &subjects[count].snapshot);
        answers += gold->answer_count;
    }
    evd_reader_fetch(call);
    for (size_t i = 0; i < count; i++) {
        const struct evd_gold_snapshot *gold = subjects[i].snapshot;
        for (size_t at = 0; gold != NULL && at < gold->inputs.count && at < EVD_PREFETCHED_PEOPLE; at++)
            EVD_WANT(call, FORM_SESSION_VERSION, gold->inputs.items[at], &input);
        if (subjects[i].study != NULL) (void)evd_shared_sessions_want(call, subjects[i].study);
    }
    evd_reader_fetch(call);
    return count;
}

/* Returns how many of the studies it has counted. */
static size_t add_gold(struct evd_call *call, const struct evd_report_methods *draft, size_t form,
                       struct evd_form_history history, struct evd_uuids studies) {
    struct evd_report *report = draft->report;
    struct evd_methods_form *counts = &report->methods.forms[form];
    struct evd_gold_subject subjects[BATCH_STUDIES] = {{0}};
    evd_stamp stamp = report->request.stamp;
    size_t count = read_subjects(call, &report->forms[form], studies, subjects), whole = 0;
    for (size_t i = 0; i < count; i++)
        if (subjects[i].snapshot != NULL &&
            !evd_gold_is_split_at(call, subjects[i].study, subjects[i].snapshot->base.id, stamp) &&
            !evd_gold_withdrawal_read(call, subjects[i].snapshot, history, stamp))
            subjects[whole++] = subjects[i];
    counts->unfinished += (int64_t)(count - whole);
    for (size_t i = 0; i < whole; i++)
        evd_methods_add_gold(counts, subjects[i].snapshot, read_authors(call, draft, history, &subjects[i]),
                             report->totals);
    return count;
}

static bool amends_outcomes(const struct evd_protocol *protocol, const struct evd_form_version *version) {
    for (size_t i = 0; protocol != NULL && i < protocol->amendments.count; i++) {
        const struct evd_amendment *each = &protocol->amendments.items[i];
        if (each->kind.value == EVD_AMENDED_OUTCOMES && each->stamp == version->base.stamp) return true;
    }
    return false;
}

static void read_late_labels(struct evd_call *call, const struct evd_protocol *protocol, struct evd_methods_form *form,
                             struct evd_arena *arena) {
    for (int64_t seq = 2; seq <= form->newest_seq; seq++) {
        struct evd_late_items *items = &form->late_items[seq];
        struct evd_reader_scope scope = evd_reader_scope_inherit(call);
        const struct evd_form_version *before, *after;
        EVD_WANT(call, FORM_VERSION, evd_form_version_id(call->ids.project, form->results->id, seq - 1), &before);
        EVD_WANT(call, FORM_VERSION, evd_form_version_id(call->ids.project, form->results->id, seq), &after);
        evd_reader_fetch(call);
        if (before != NULL && after != NULL) {
            const struct evd_form_version *newest = evd_definition_version(form->results->definition);
            /* Nobody sought an outcome that was removed before extraction began. */
            if (evd_late_items_study_count(items) > 0 || amends_outcomes(protocol, after))
                items->removed = evd_late_outcomes_removed(before, after, newest, arena);
            if (evd_late_items_study_count(items) > 0) {
                items->labels = evd_late_items_between(before, after, newest, arena);
                items->required = evd_late_items_required(before, after, newest, arena);
            }
        }
        evd_reader_scope_end(call, &scope);
    }
}

static void add_extractions(struct evd_call *call, const struct evd_report_methods *draft, size_t form) {
    struct evd_methods_form *counts = &draft->report->methods.forms[form];
    evd_uuid *studies = draft->extracted[form].items;
    const struct evd_form *head = NULL;
    if (counts->newest_seq > 1) EVD_WANT(call, FORM, counts->results->id, &head);
    evd_reader_fetch(call);
    const struct evd_form_history history = evd_form_history_read(call, head);
    for (size_t done = 0, count = draft->extracted[form].count; done < count;) {
        struct evd_reader_scope scope = evd_reader_scope_inherit(call);
        done +=
            add_gold(call, draft, form, history, (struct evd_uuids){.items = studies + done, .count = count - done});
        evd_reader_scope_end(call, &scope);
    }
    for (size_t i = 0; head != NULL && i < head->policies.count; i++) {
        const struct evd_version_policy *policy = &head->policies.items[i];
        if (policy->seq <= counts->newest_seq) counts->late_items[policy->seq].is_asked = policy->asks_additions;
    }
    read_late_labels(call, draft->report->methods.protocol, counts, draft->report->totals);
}

void evd_report_methods_finish(struct evd_call *call, struct evd_report_methods *draft) {
    struct evd_report *report = draft->report;
    assert(report->counted.flow != NULL);
    for (size_t i = 0; i < report->rules->count; i++)
        evd_decision_copy_finish(draft->decisions[i]);
    report->methods.flow = report->counted.flow;
    report->methods.previous_end_ms = report->counted.previous_end_ms;
    report->methods.model_runs = evd_reported_runs_read(call, &draft->runs, report->request.stamp);
    if (report->form_count > 0) draft->exposed = evd_first_exposures_read(call, report->request.stamp, report->totals);
    for (size_t form = 0; form < report->form_count; form++)
        add_extractions(call, draft, form);
}
