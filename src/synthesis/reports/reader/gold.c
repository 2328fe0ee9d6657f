/* A batch of a form's studies with their gold, usually in three store calls. */
#include "evidenced/domain/references/field_history.h"
#include "evidenced/migrations/readers/workflow/old_lineage.h"
#include "evidenced/records/list.h"
#include "evidenced/runtime/result_cache.h"
#include "evidenced/synthesis/domain/results/replaced.h"
#include "evidenced/workflow/gold_standing.h"
#include "evidenced/workflow/history.h"
#include "evidenced/workflow/merge.h"
#include "evidenced/workflow/revisions.h"
#include "export/answers/export.h"
#include "synthesis/reports/reader/parts.h"
#include "synthesis/reports/versions/retractions.h"

#include <assert.h>

/* The size of answers is unknown until they are read, so a batch takes as many as would have filled the one before. */
enum { FEWEST_ANSWERS = 200, MOST_ANSWERS = 6000, BATCH_BYTES = 16 * EVD_MIB };

enum { PREFETCHED_PUBLICATIONS = 8, PREFETCHED_INPUTS = 3 };

struct reading {
    struct evd_call *call;
    const struct evd_summarisers *summarisers;
    const struct evd_report_form *form;
    struct evd_gold_cut cut;
    bool skips_tables, reads_all_answers;
    struct evd_result_study *studies;
    /* By study. */
    struct evd_answers *answers;
    struct evd_study_naming *namings;
    bool *needs_answers;
    struct evd_study_summaries *summaries;
    size_t count;
    int64_t answer_count, read_count; /* of all studies, and of those whose answers were read */
    size_t read_bytes;
};

static void read_heads(struct reading *reading, struct evd_gold_cursor cursor) {
    struct evd_call *call = reading->call;
    const struct evd_study_labels *all = &reading->form->studies;
    int64_t most_answers = cursor.most_answers == 0 ? FEWEST_ANSWERS : cursor.most_answers;
    for (; reading->count < call->page.limit && cursor.next + reading->count < all->count; reading->count++) {
        struct evd_result_study *study = &reading->studies[reading->count];
        study->labelled = &all->items[cursor.next + reading->count];
        study->reason = (enum evd_omission_reason)study->labelled->tag;
        study->is_included = study->reason == EVD_NOT_OMITTED || study->reason == EVD_OMITTED_NO_GOLD;
        if (study->reason == EVD_OMITTED_NO_GOLD &&
            evd_uuid_map_get(&reading->form->gold_on_linked, study->labelled->id) != NULL)
            study->reason = EVD_OMITTED_GOLD_ON_LINKED;
        if (study->reason != EVD_NOT_OMITTED) continue;
        const struct evd_report_gold *gold = evd_uuid_map_get(&reading->form->gold, study->labelled->id);
        assert(gold != NULL);
        if (reading->count > 0 && reading->answer_count + gold->answer_count > most_answers) break;
        reading->answer_count += gold->answer_count;
        EVD_WANT(call, STUDY, study->labelled->id, &study->study);
        EVD_WANT(call, GOLD_SNAPSHOT, gold->snapshot, &study->gold);
        if (reading->reads_all_answers) EVD_WANT(call, PIN_MAP, gold->snapshot, &reading->answers[reading->count].map);
    }
    const struct evd_form *head;
    EVD_WANT(call, FORM, reading->form->results.id, &head);
    evd_reader_fetch(call);
    reading->cut.history = evd_form_history_read(call, head);
}

/* Drops gold that was retracted or split. False if it is damaged. */
static bool validate(const struct reading *reading, struct evd_result_study *study) {
    const struct evd_result_form *form = &reading->form->results;
    const struct evd_gold_snapshot *gold = study->gold;
    if (study->study == NULL || gold == NULL) return false;
    bool is_retracted = gold->retraction.size_bytes > 0;
    if (is_retracted || evd_gold_is_split_at(reading->call, study->study, gold->base.id, reading->cut.stamp)) {
        study->reason = is_retracted ? EVD_OMITTED_RETRACTED : EVD_OMITTED_SPLIT;
        study->gold = NULL;
        return true;
    }
    return gold->form_version > 0 && gold->base.stamp <= reading->cut.stamp && gold->pin_count <= EVD_LIMIT_PINS &&
           evd_uuid_equal(gold->study, study->labelled->id) && evd_uuid_equal(gold->form, form->id);
}

/* Whether gold is split depends on its inputs. */
static void prefetch_inputs(const struct reading *reading) {
    const struct evd_form_session_version *input;
    for (const struct evd_result_study *each = reading->studies; each < reading->studies + reading->count; each++) {
        if (each->gold == NULL || each->study == NULL || each->study->event_count == 0) continue;
        for (size_t i = 0; i < each->gold->inputs.count && i < EVD_PREFETCHED_PEOPLE; i++)
            EVD_WANT(reading->call, FORM_SESSION_VERSION, each->gold->inputs.items[i], &input);
    }
    evd_reader_fetch(reading->call);
}

/* The revision itself, unless a later version of the form has mapped one of its options. */
static const struct evd_annotation_revision *mapped(const struct reading *reading, const struct evd_gold_snapshot *gold,
                                                    const struct evd_annotation_revision *revision) {
    struct evd_arena *arena = evd_call_arena(reading->call);
    struct evd_answer_value value = revision->value;
    if (!evd_form_history_map(reading->cut.history, evd_gold_mapped_seq(gold),
                              evd_definition_version(reading->cut.definition)->seq, revision->question, &value, arena))
        return revision;
    struct evd_annotation_revision *copy = evd_arena_copy(arena, revision, sizeof *revision);
    copy->value = value;
    return copy;
}

static bool arrange(const struct reading *reading, const struct evd_answers *answers, struct evd_result_study *study) {
    const struct evd_dataset *dataset = &reading->form->results.dataset;
    struct evd_arena *arena = evd_call_arena(reading->call);
    struct evd_dataset_session *session = EVD_NEW(arena, struct evd_dataset_session);
    const struct evd_annotation_revision **revisions =
        EVD_NEW_ARRAY(arena, const struct evd_annotation_revision *, answers->pins.count);
    for (size_t i = 0; i < answers->pins.count; i++) {
        if (!evd_export_is_intact(answers->revisions[i], &answers->pins.items[i])) return false;
        revisions[i] = mapped(reading, study->gold, answers->revisions[i]);
    }
    size_t count = answers->pins.count;
    if (study->gold->form_version > 1) count = evd_answers_drop_replaced(dataset, revisions, count, arena);
    if (!evd_dataset_arrange(dataset, revisions, count, arena, session)) return false;
    study->elements = evd_elements_of(dataset, session, arena);
    study->elements.form_seq = study->gold->form_version;
    return true;
}

/* Does it matter who typed the names of this old gold, and when? */
static bool needs_reviewers(const struct reading *reading, const struct evd_gold_snapshot *gold) {
    const struct evd_glossary *glossary = reading->form->naming.glossary;
    return !gold->has_instances &&
           (glossary->has_reused_names || (glossary->has_renamed_outcomes && gold->form_version > 1));
}

static void want_sources(struct evd_call *call, const struct evd_gold_snapshot *gold) {
    const struct evd_record **unused = EVD_NEW(evd_call_arena(call), const struct evd_record *);
    EVD_WANT(call, RECONCILIATION_VERSION, gold->saved, unused);
    for (size_t i = 0; i < gold->inputs.count && i < PREFETCHED_INPUTS; i++) {
        EVD_WANT(call, FORM_SESSION_VERSION, gold->inputs.items[i], unused);
        EVD_WANT(call, PIN_MAP, gold->inputs.items[i], unused);
    }
}

/* Gold without ids may need the publications before it. Each round reads one more of every study. */
static void prefetch_earlier(const struct reading *reading, const size_t *read, size_t count) {
    const struct evd_gold_snapshot **earlier =
        EVD_NEW_ARRAY(evd_call_arena(reading->call), const struct evd_gold_snapshot *, count);
    for (size_t i = 0; i < count; i++) {
        earlier[i] = reading->studies[read[i]].gold;
        if (needs_reviewers(reading, earlier[i])) want_sources(reading->call, earlier[i]);
    }
    for (size_t round = 0; round < PREFETCHED_PUBLICATIONS; round++) {
        for (size_t i = 0; i < count; i++)
            if (earlier[i] != NULL && !earlier[i]->has_instances)
                EVD_WANT(reading->call, GOLD_SNAPSHOT, earlier[i]->previous, &earlier[i]);
        evd_reader_fetch(reading->call);
    }
}

static void identify(const struct reading *reading, size_t at) {
    const struct evd_form_naming *form = &reading->form->naming;
    const struct evd_result_study *study = &reading->studies[at];
    const struct evd_pin_map *map = reading->answers[at].map;
    struct evd_study_naming *naming = &reading->namings[at];
    *naming = (struct evd_study_naming){.form = form,
                                        .study = study->labelled->id,
                                        .instances = map->instances.items,
                                        .count = map->instances.count,
                                        .is_old = !study->gold->has_instances,
                                        .has_whole_names = study->gold->has_whole_names};
    if (naming->is_old) {
        struct evd_lineage lineage = evd_old_lineage_read(reading->call, study->gold, &reading->answers[at],
                                                          form->definition, needs_reviewers(reading, study->gold));
        evd_lineage_identify(&lineage, form->form, form->glossary, evd_call_arena(reading->call));
        naming->instances = lineage.instances;
        naming->count = lineage.count;
    }
    evd_elements_identify(&study->elements, naming, evd_call_arena(reading->call));
}

static bool lacks_answers(const struct reading *reading, size_t at) {
    assert(!reading->needs_answers[at] || reading->studies[at].gold != NULL);
    return reading->needs_answers[at] && reading->answers[at].revisions == NULL;
}

/* Reads and arranges those that are needed, unless it has already. False if they are damaged. */
static bool read_answers(struct reading *reading) {
    struct evd_call *call = reading->call;
    struct evd_arena *arena = evd_call_arena(call);
    struct evd_revision_reads reads = {0};
    for (size_t i = 0; i < reading->count; i++)
        if (lacks_answers(reading, i))
            EVD_WANT(call, PIN_MAP, reading->studies[i].gold->base.id, &reading->answers[i].map);
    evd_reader_fetch(call);
    size_t *read = EVD_NEW_ARRAY(arena, size_t, reading->count), count = 0;
    for (size_t i = 0; i < reading->count; i++) {
        struct evd_answers *each = &reading->answers[i];
        if (!lacks_answers(reading, i)) continue;
        if (each->map == NULL || !evd_pins_unpack(each->map->pins, &each->pins) ||
            (int64_t)each->pins.count != reading->studies[i].gold->pin_count)
            return false;
        read[count++] = i;
    }
    const size_t held_bytes = arena->held_bytes;
    for (size_t i = 0; i < count; i++) {
        struct evd_answers *each = &reading->answers[read[i]];
        each->revisions = EVD_NEW_ARRAY(arena, const struct evd_annotation_revision *, each->pins.count);
        for (size_t at = 0; at < each->pins.count; at++)
            evd_revision_want_pinned(call, &reads, each->map, &each->pins.items[at], &each->revisions[at]);
        reading->read_count += (int64_t)each->pins.count;
    }
    evd_revisions_fetch(call, &reads);
    size_t read_bytes = arena->held_bytes - held_bytes;
    prefetch_earlier(reading, read, count);
    for (size_t i = 0; i < count; i++) {
        if (!arrange(reading, &reading->answers[read[i]], &reading->studies[read[i]])) return false;
        const size_t arranged_bytes = arena->held_bytes;
        identify(reading, read[i]);
        read_bytes += arena->held_bytes - arranged_bytes;
    }
    reading->read_bytes += read_bytes;
    return true;
}

static void apply_standing(const struct reading *reading, size_t at, const struct evd_gold_standing *standing) {
    struct evd_result_study *study = &reading->studies[at];
    if (standing->is_withdrawn) {
        *study = (struct evd_result_study){.labelled = study->labelled,
                                           .is_included = study->is_included,
                                           .reason = EVD_OMITTED_WITHDRAWN,
                                           .study = study->study};
        reading->summaries[at] = (struct evd_study_summaries){0};
        reading->needs_answers[at] = false;
    }
    study->gold_state = evd_name_of(standing->state);
    study->has_lost_reviewer = standing->has_lost_reviewer;
    study->queried = standing->queried;
    study->differing = standing->differing;
    if (study->queried.count + study->differing.count == 0 || reading->skips_tables) return; /* it gets no marks */
    reading->needs_answers[at] |=
        evd_dispute_summary_find(reading->call, reading->summarisers, study, &reading->summaries[at]);
}

static void read_standings(const struct reading *reading) {
    struct evd_gold_subject *subjects =
        EVD_NEW_ARRAY(evd_call_arena(reading->call), struct evd_gold_subject, reading->count);
    size_t count = 0;
    for (size_t i = 0; i < reading->count; i++)
        if (reading->studies[i].gold != NULL)
            subjects[count++] = (struct evd_gold_subject){.study = reading->studies[i].study,
                                                          .snapshot = reading->studies[i].gold,
                                                          .revisions = reading->answers[i].revisions};
    if (count == 0) return;
    const struct evd_gold_standing *standing = evd_gold_standings_read(reading->call, reading->cut, subjects, count);
    for (size_t i = 0; i < reading->count; i++)
        if (reading->studies[i].gold != NULL) apply_standing(reading, i, standing++);
}

static int64_t answers_that_fit(const struct reading *reading) {
    if (reading->read_count == 0 && reading->answer_count > 0) return MOST_ANSWERS;
    int64_t fitting = reading->read_count * BATCH_BYTES / (int64_t)(reading->read_bytes + 1);
    return fitting < FEWEST_ANSWERS ? FEWEST_ANSWERS : fitting > MOST_ANSWERS ? MOST_ANSWERS : fitting;
}

/* only_disputed   read the answers of no other study */
static struct evd_gold_batch read_batch(struct evd_call *call, const struct evd_report *report,
                                        const struct evd_summarisers *summarisers, struct evd_gold_cursor cursor,
                                        bool only_disputed, struct evd_study_summaries **ret_summaries) {
    assert(call->page.limit > 0 && cursor.next <= summarisers->form->studies.count);
    const struct evd_gold_batch corrupt = {.outcome = evd_outcome_of(EVD_STORE_IS_CORRUPT)};
    struct evd_arena *arena = evd_call_arena(call);
    struct reading reading = {
        .call = call,
        .summarisers = summarisers,
        .form = summarisers->form,
        .cut = {.definition = summarisers->form->results.definition,
                .stamp = report->request.stamp,
                .is_published = (report->request.parts & EVD_REPORT_PUBLISHED) != 0},
        .skips_tables = (report->request.parts & EVD_REPORT_NO_TABLES) != 0,
        .reads_all_answers =
            !only_disputed && (summarisers->needs_answers || summarisers->count == 0 || !evd_result_cache_serves(call)),
        .studies = EVD_NEW_ARRAY(arena, struct evd_result_study, call->page.limit),
        .answers = EVD_NEW_ARRAY(arena, struct evd_answers, call->page.limit),
        .namings = EVD_NEW_ARRAY(arena, struct evd_study_naming, call->page.limit),
        .needs_answers = EVD_NEW_ARRAY(arena, bool, call->page.limit),
        .summaries = EVD_NEW_ARRAY(arena, struct evd_study_summaries, call->page.limit)};
    read_heads(&reading, cursor);
    prefetch_inputs(&reading);
    for (size_t i = 0; i < reading.count; i++) {
        struct evd_result_study *study = &reading.studies[i];
        study->study = evd_study_with_year_at(study->study, reading.cut.stamp, arena);
        if (study->reason == EVD_NOT_OMITTED && !validate(&reading, study)) return corrupt;
        if (study->gold != NULL && !only_disputed)
            reading.needs_answers[i] = evd_study_summaries_find(call, summarisers, study, &reading.summaries[i]);
    }
    if (!read_answers(&reading)) return corrupt;
    read_standings(&reading);
    if (!read_answers(&reading)) return corrupt;
    for (size_t i = 0; i < reading.count && !reading.skips_tables; i++)
        if (reading.needs_answers[i]) evd_result_study_tabulate(&reading.studies[i], &reading.form->results, arena);
    cursor.next += reading.count;
    cursor.most_answers = answers_that_fit(&reading);
    *ret_summaries = reading.summaries;
    return (struct evd_gold_batch){.studies = reading.studies, .count = reading.count, .after = cursor};
}

struct evd_gold_batch evd_gold_batch_read_for(struct evd_call *call, const struct evd_report *report,
                                              const struct evd_summarisers *summarisers, struct evd_gold_cursor cursor,
                                              struct evd_study_summaries **ret_summaries) {
    return read_batch(call, report, summarisers, cursor, false, ret_summaries);
}

static bool has_disputed_effect(const struct evd_gold_batch *batch) {
    for (const struct evd_result_study *study = batch->studies; study < batch->studies + batch->count; study++)
        for (size_t i = 0; i < study->effects.effect_count; i++)
            if (evd_marks_cover(&study->marks, &study->effects.effects[i].treatment->subject)) return true;
    return false;
}

struct evd_outcome evd_report_find_marks(struct evd_call *call, const struct evd_report *report,
                                         struct evd_report_form *form) {
    struct evd_study_summaries *unused;
    struct evd_gold_batch batch = {0};
    struct evd_former_links former = {0};
    while (batch.outcome.code == EVD_OK && batch.after.next < form->studies.count) {
        const struct evd_reader_scope scope = evd_reader_scope_inherit(call);
        batch = read_batch(call, report, &(struct evd_summarisers){.form = form}, batch.after, true, &unused);
        form->results.has_disputed_effects |= has_disputed_effect(&batch);
        evd_result_studies_mark_retracted(call, report, &former, batch.studies, batch.count);
        for (const struct evd_result_study *study = batch.studies; study < batch.studies + batch.count; study++)
            if (study->is_retracted && study->gold != NULL)
                EVD_LIST_PUT(report->request.arena, form->results.retracted, NULL, &study->labelled->id);
        evd_reader_scope_end(call, &scope);
    }
    return batch.outcome;
}

struct evd_gold_batch evd_gold_batch_read(struct evd_call *call, const struct evd_report *report,
                                          const struct evd_report_form *form, struct evd_gold_cursor cursor) {
    struct evd_study_summaries *unused;
    return evd_gold_batch_read_for(call, report, &(struct evd_summarisers){.form = form}, cursor, &unused);
}
