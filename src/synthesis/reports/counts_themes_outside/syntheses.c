/* Computes the syntheses while a report is read, and writes their part of the manuscript. */
#include "synthesis/reports/counts_themes_outside/syntheses.h"

#include "evidenced/records/bson.h"
#include "evidenced/records/keys.h"
#include "evidenced/records/list.h"
#include "evidenced/synthesis/domain/counts_themes_outside/retractions.h"
#include "evidenced/synthesis/domain/counts_themes_outside/themes.h"
#include "evidenced/synthesis/domain/versions/totals.h"
#include "evidenced/synthesis/reports/counts_themes_outside/check.h"
#include "evidenced/synthesis/reports/stored/synthesis_set.h"
#include "synthesis/reports/counts_themes_outside/kind.h"

#include <assert.h>

/* What all syntheses of a report keep of its studies. Beyond it, the largest is left out. */
enum { MOST_HELD_BYTES = 64 * EVD_MIB };

static_assert(2 * (size_t)EVD_MOST_STATEMENTS_BYTES <= MOST_HELD_BYTES, "the largest synthesis of themes fits");
static_assert(MOST_HELD_BYTES + EVD_LIMIT_PICTURE_PAGES_BYTES <= EVD_LIMIT_IMPORT_ARENA_BYTES,
              "they take no more than a report's totals may");

struct entry {
    struct evd_arena arena; /* its own, so that leaving it out frees its memory */
    const struct evd_synthesis_kind *kind;
    struct evd_synthesis_reading reading;
    bool is_finished;
    struct evd_outcome outcome; /* of finishing it */
};

struct evd_report_syntheses {
    struct entry *entries;
    struct evd_synthesis_result *results; /* parallel */
    size_t count;
    struct evd_report_figures figures;
    bool has_left_out;
};

struct evd_outcome evd_report_syntheses_read(struct evd_call *call, struct evd_report *report) {
    const struct evd_synthesis_set *set = evd_synthesis_set_read(call, report->request.stamp);
    if (set == NULL) return evd_outcome_of(EVD_STORE_IS_CORRUPT);
    const bool is_one = !evd_uuid_is_nil(call->ids.synthesis);
    const struct evd_synthesis *items = is_one ? evd_synthesis_find(set, call->ids.synthesis) : set->syntheses.items;
    if (is_one && items == NULL) return evd_not_found("This project has no such synthesis, or had none at that time.");
    struct evd_report_syntheses *all = report->syntheses = EVD_NEW(report->totals, struct evd_report_syntheses);
    struct evd_errors errors;
    evd_errors_init(&errors, evd_call_arena(call));
    all->count = is_one ? 1 : set->syntheses.count;
    evd_uuid_map_init(&all->figures.inspected, report->totals, all->count + 1);
    all->entries = EVD_NEW_ARRAY(report->totals, struct entry, all->count);
    all->results = EVD_NEW_ARRAY(report->totals, struct evd_synthesis_result, all->count);
    for (size_t i = 0; i < all->count; i++) {
        evd_synthesis_check(items[i].definition, &errors);
        struct entry *entry = &all->entries[i];
        entry->kind = evd_synthesis_kind_of(items[i].definition);
        evd_arena_init_child(&entry->arena, report->totals, EVD_LIMIT_IMPORT_ARENA_BYTES);
        entry->reading = (struct evd_synthesis_reading){
            .call = call, .report = report, .synthesis = &items[i], .arena = &entry->arena, .figures = &all->figures};
        all->results[i].synthesis = evd_arena_copy(report->totals, &items[i], sizeof *items);
    }
    return evd_outcome_of(errors.total == 0 ? EVD_OK : EVD_STORE_IS_CORRUPT);
}

static bool reads(const struct entry *entry, evd_uuid form) {
    return entry->kind->reads != NULL && entry->kind->reads(entry->reading.synthesis->definition, form);
}

bool evd_report_syntheses_need(const struct evd_report *report, evd_uuid form) {
    for (size_t i = 0; report->syntheses != NULL && i < report->syntheses->count; i++)
        if (reads(&report->syntheses->entries[i], form)) return true;
    return false;
}

void evd_synthesis_note_retracted(struct evd_synthesis_reading *reading, evd_uuid study, struct evd_text label) {
    const struct evd_synthesis_study named = {
        .id = study, .label = evd_text_copy(reading->arena, evd_text_cut(label, EVD_LIMIT_RESULT_NAME_BYTES))};
    *EVD_ARRAY_APPEND(reading->arena, reading->retracted, reading->retracted_count) = named;
}

/* The summary then has only a name and the reason. */
static void leave_out(struct evd_report_syntheses *all, size_t at, struct evd_outcome refusal) {
    struct entry *entry = &all->entries[at];
    const struct evd_synthesis *synthesis = all->results[at].synthesis;
    const struct evd_synthesis_summary summary = {.id = synthesis->id,
                                                  .name = synthesis->definition->name.size_bytes > 0
                                                              ? synthesis->definition->name
                                                              : EVD_TEXT("Counts of studies"),
                                                  .left_out = refusal.detail};
    evd_arena_reset(&entry->arena);
    entry->is_finished = all->has_left_out = true;
    entry->outcome = refusal;
    all->results[at] = (struct evd_synthesis_result){
        .synthesis = all->results[at].synthesis, .summary = evd_arena_copy(&entry->arena, &summary, sizeof summary)};
}

static void limit_memory(struct evd_report_syntheses *all) {
    size_t held_bytes = 0, largest = SIZE_MAX;
    for (size_t i = 0; i < all->count; i++) {
        const struct entry *entry = &all->entries[i];
        if (entry->is_finished) continue;
        held_bytes += entry->arena.held_bytes;
        if (largest == SIZE_MAX || entry->arena.held_bytes > all->entries[largest].arena.held_bytes) largest = i;
    }
    if (held_bytes <= MOST_HELD_BYTES) return;
    leave_out(all, largest,
              evd_size_exceeded(all->entries[largest].reading.call->arena, MOST_HELD_BYTES,
                                "bytes for the results of all syntheses"));
}

/* A study's summary is an array, with each entry's own summary or NULL. */

static bool takes_studies(const struct entry *entry, evd_uuid form) {
    return !entry->is_finished && reads(entry, form);
}

static const void *make_summary(void *self, const struct evd_result_form *form, const struct evd_result_study *study,
                                struct evd_arena *arena, struct evd_arena *scratch) {
    const struct evd_report_syntheses *all = self;
    if (!study->is_included) return NULL;
    const void **summaries = EVD_NEW_ARRAY(arena, const void *, all->count);
    for (size_t i = 0; study->gold != NULL && i < all->count; i++) {
        struct entry *entry = &all->entries[i];
        if (takes_studies(entry, form->id))
            summaries[i] = entry->kind->summarise(&entry->reading, form, study, arena, scratch);
    }
    return (const void *)summaries;
}

static void append_summary(void *self, const struct evd_result_form *form, const struct evd_result_study *study,
                           const void *summary) {
    struct evd_report_syntheses *all = self;
    const void *const *summaries = summary;
    for (size_t i = 0; i < all->count; i++) {
        struct entry *entry = &all->entries[i];
        if (!takes_studies(entry, form->id)) continue;
        entry->kind->add_study(&entry->reading, form, study->labelled, summaries[i],
                               evd_call_arena(entry->reading.call));
        if (study->is_retracted && study->gold != NULL)
            evd_synthesis_note_retracted(&entry->reading, study->labelled->id, study->labelled->label);
        limit_memory(all);
    }
}

struct evd_summariser evd_report_syntheses_summariser(const struct evd_report *report, evd_uuid form) {
    struct evd_report_syntheses *all = report->syntheses;
    evd_uuid context = evd_uuid_derive("syntheses", NULL, 0);
    for (size_t i = 0; i < all->count; i++) {
        struct entry *entry = &all->entries[i];
        const evd_uuid own = takes_studies(entry, form)
                                 ? entry->kind->digest(&entry->reading, evd_call_arena(entry->reading.call))
                                 : evd_uuid_nil();
        context = evd_made_id("synthesis", context, own, 0);
    }
    return (struct evd_summariser){.make = make_summary,
                                   .append = append_summary,
                                   .self = all,
                                   .context = context,
                                   .is_partial = &all->has_left_out};
}

/* Computes it once. */
static struct evd_outcome finish(struct evd_report_syntheses *all, size_t at) {
    struct entry *entry = &all->entries[at];
    struct evd_synthesis_reading *reading = &entry->reading;
    struct evd_synthesis_result *result = &all->results[at];
    if (entry->is_finished) return entry->outcome;
    const struct evd_synthesis_summary summary = {.id = reading->synthesis->id,
                                                  .name = reading->synthesis->definition->name};
    result->summary = evd_arena_copy(reading->arena, &summary, sizeof summary);
    entry->is_finished = true;
    entry->outcome = entry->kind->finish(reading, result);
    if (entry->outcome.code == EVD_SIZE_LIMIT_EXCEEDED) leave_out(all, at, entry->outcome);
    if (entry->outcome.code == EVD_OK)
        result->retractions =
            evd_synthesis_retractions_of(result, reading->retracted, reading->retracted_count, reading->arena);
    return entry->outcome;
}

/* `only` is NULL for all kinds. */
static struct evd_outcome finish_kind(const struct evd_report *report, const struct evd_synthesis_kind *only,
                                      struct evd_synthesis_results *ret_results) {
    struct evd_report_syntheses *all = report->syntheses;
    assert(all != NULL);
    for (size_t i = 0; i < all->count; i++) {
        const struct evd_outcome outcome = only == NULL || all->entries[i].kind == only ? finish(all, i) : evd_ok();
        if (outcome.code != EVD_OK && outcome.code != EVD_SIZE_LIMIT_EXCEEDED) return outcome;
    }
    *ret_results = (struct evd_synthesis_results){all->results, all->count};
    return evd_ok();
}

struct evd_outcome evd_report_syntheses(const struct evd_report *report, struct evd_synthesis_results *ret_results) {
    return finish_kind(report, NULL, ret_results);
}

struct evd_outcome evd_report_outside_results(const struct evd_report *report,
                                              struct evd_synthesis_results *ret_results) {
    return finish_kind(report, &evd_synthesis_outside, ret_results);
}

struct evd_outcome evd_report_synthesis_summaries(const struct evd_report *report, struct evd_arena *arena,
                                                  struct evd_synthesis_summary **ret_items, size_t *ret_count) {
    struct evd_synthesis_results results = {0};
    const struct evd_outcome outcome = report->syntheses == NULL ? evd_ok() : evd_report_syntheses(report, &results);
    if (outcome.code != EVD_OK) return outcome;
    struct evd_synthesis_summary *items =
        results.count == 0 ? NULL : EVD_NEW_ARRAY(arena, struct evd_synthesis_summary, results.count);
    for (size_t i = 0; i < results.count; i++)
        items[i] = *(struct evd_synthesis_summary *)evd_bson_copy(&evd_type_synthesis_summary, results.items[i].summary,
                                                                  arena);
    *ret_items = items;
    *ret_count = results.count;
    return outcome;
}

static void note_failure(const struct evd_synthesis_summary *summary, struct evd_outcome outcome,
                         struct evd_checks *checks) {
    const struct evd_text cause =
        outcome.detail.size_bytes > 0 ? outcome.detail : EVD_TEXT("Its stored data are damaged.");
    evd_checklist_add(checks->checklist, (struct evd_checklist_case){.kind = EVD_CHECKLIST_SYNTHESIS_WITHOUT_RESULT,
                                                                     .analysis = summary->id,
                                                                     .cause = evd_outcome_entry_of(outcome.code)->name,
                                                                     .heading = summary->name,
                                                                     .detail = cause});
}

void evd_report_syntheses_check(const struct evd_report *report, struct evd_checks *checks) {
    struct evd_report_syntheses *all = report->syntheses;
    assert(all != NULL);
    for (size_t i = 0; i < all->count; i++) {
        const struct evd_outcome outcome = finish(all, i);
        if (outcome.code != EVD_OK)
            note_failure(all->results[i].summary, outcome, checks);
        else if (all->entries[i].kind->add_findings != NULL)
            all->entries[i].kind->add_findings(&all->results[i], checks);
    }
}

/* The manuscript. */

static struct evd_synthesis_results of_kind(struct evd_synthesis_results all, const struct evd_synthesis_kind *kind,
                                            struct evd_arena *arena) {
    struct evd_synthesis_result *items = EVD_NEW_ARRAY(arena, struct evd_synthesis_result, all.count);
    size_t count = 0;
    for (size_t i = 0; i < all.count; i++)
        if (kind->is_of(all.items[i].synthesis->definition) && all.items[i].summary->left_out.size_bytes == 0)
            items[count++] = all.items[i];
    return (struct evd_synthesis_results){items, count};
}

static bool is_any_left_out(struct evd_synthesis_results results) {
    for (size_t i = 0; i < results.count; i++)
        if (results.items[i].summary->left_out.size_bytes > 0) return true;
    return false;
}

static void name_left_out(struct evd_synthesis_results results, const char *what, struct evd_builder *builder) {
    for (size_t i = 0; i < results.count; i++) {
        const struct evd_synthesis_summary *summary = results.items[i].summary;
        if (summary->left_out.size_bytes == 0) continue;
        evd_builder_left_out(
            builder, summary->id,
            evd_text_print(evd_builder_arena(builder), "%s “" EVD_TEXT_FMT "”", what, EVD_TEXT_ARG(summary->name)),
            summary->left_out);
    }
}

void evd_syntheses_write_methods(struct evd_synthesis_results results, struct evd_builder *builder) {
    for (const struct evd_synthesis_kind *const *kind = evd_synthesis_kinds; *kind != NULL; kind++) {
        const struct evd_synthesis_results own = of_kind(results, *kind, evd_builder_arena(builder));
        if (own.count == 0 || (*kind)->write_methods == NULL) continue;
        evd_builder_paragraph(builder);
        (*kind)->write_methods(own, builder);
    }
    name_left_out(results, "the methods of", builder);
}

void evd_syntheses_write_results(struct evd_synthesis_results results, struct evd_builder *builder,
                                 struct evd_arena *scratch) {
    for (const struct evd_synthesis_kind *const *kind = evd_synthesis_kinds; *kind != NULL; kind++) {
        const struct evd_synthesis_results own = of_kind(results, *kind, evd_builder_arena(builder));
        if (own.count > 0) (*kind)->write_results(own, builder, scratch);
    }
    if (!is_any_left_out(results)) return;
    evd_builder_section(builder, 2, "left-out", EVD_TEXT("Syntheses that are left out"));
    name_left_out(results, "the synthesis", builder);
}
