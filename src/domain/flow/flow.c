/* Counts each record under its source and where it ended. flow_previous.c follows the previous version. */
#include "evidenced/domain/flow/flow.h"

#include "domain/flow/flow_tally.h"
#include "evidenced/base/array.h"
#include "evidenced/base/sha256.h"
#include "evidenced/domain/flow/repeated_files.h"
#include "evidenced/domain/overview/checklist.h"
#include "evidenced/domain/stages/position.h"
#include "evidenced/domain/studies/link.h"
#include "evidenced/domain/studies/origin.h"
#include "evidenced/domain/studies/study_label.h"
#include "evidenced/records/json.h"

#include <assert.h>
#include <string.h>

enum { MAX_PARTS = 200, MAX_REPEAT_WARNINGS = 8, EXPECTED_SOURCES = 64 };

const char *const evd_flow_keys[] = {
#define EVD_FLOW_COUNT(name, total, key, label) key,
#include "evidenced/domain/flow/flow.def"
#undef EVD_FLOW_COUNT
    NULL};

static const struct {
    enum evd_flow_key total;
    const char *label;
} definitions[] = {
#define EVD_FLOW_COUNT(name, total, key, label) {EVD_FLOW_##total, label},
#include "evidenced/domain/flow/flow.def"
#undef EVD_FLOW_COUNT
};

static const enum evd_flow_key of_other_methods[EVD_FLOW_NONE] = {
    [EVD_FLOW_DUPLICATES] = EVD_FLOW_OTHER_DUPLICATES,     [EVD_FLOW_AUTOMATION] = EVD_FLOW_OTHER_REMOVED,
    [EVD_FLOW_REMOVED] = EVD_FLOW_OTHER_REMOVED,           [EVD_FLOW_UNSCREENED] = EVD_FLOW_OTHER_UNSCREENED,
    [EVD_FLOW_SCREENED_OUT] = EVD_FLOW_OTHER_SCREENED_OUT, [EVD_FLOW_NOT_RETRIEVED] = EVD_FLOW_OTHER_NOT_RETRIEVED,
    [EVD_FLOW_UNASSESSED] = EVD_FLOW_OTHER_UNASSESSED,     [EVD_FLOW_EXCLUDED] = EVD_FLOW_OTHER_EXCLUDED,
    [EVD_FLOW_INCLUDED] = EVD_FLOW_OTHER_INCLUDED};

static const struct evd_text no_label = EVD_TEXT_INIT(EVD_FLOW_NO_LABEL), overflow_label = EVD_TEXT_INIT("Other");
static const struct evd_flow_result duplicate = {.key = EVD_FLOW_DUPLICATES, .reason = {NULL, 0}},
                                    unusable = {.key = EVD_FLOW_REMOVED,
                                                .reason = EVD_TEXT_INIT("Incomplete or unreadable")};

struct evd_flow_tally *evd_flow_tally_new(struct evd_arena *arena) {
    struct evd_flow_tally *tally = EVD_NEW(arena, struct evd_flow_tally);
    tally->arena = arena;
    evd_buffer_init(&tally->entries, arena, EVD_KIB);
    evd_uuid_map_init(&tally->sources, arena, EXPECTED_SOURCES);
    evd_uuid_map_init(&tally->searched_files, arena, EXPECTED_SOURCES);
    evd_uuid_map_init(&tally->files, arena, EXPECTED_SOURCES);
    evd_uuid_map_init(&tally->studies_by_id, arena, EXPECTED_STUDIES);
    for (size_t i = 0; i < EVD_FLOW_NONE; i++) {
        tally->counts[i].key = evd_text_from(evd_flow_keys[i]);
        tally->counts[i].label = evd_text_from(definitions[i].label);
    }
    return tally;
}

struct evd_flow_entry evd_flow_entry_of(evd_uuid study, enum evd_flow_key key, struct evd_text label) {
    struct evd_flow_entry entry = {.study = study, .key = (uint8_t)key};
    struct evd_sha256 hash = evd_sha256_of(label.bytes, label.size_bytes);
    memcpy(entry.label_hash, hash.bytes, sizeof entry.label_hash);
    return entry;
}

bool evd_flow_adds_to(enum evd_flow_key key, enum evd_flow_key total) {
    while (key < EVD_FLOW_NONE && key != total)
        key = definitions[key].total;
    return key == total;
}

bool evd_flow_lists_under(enum evd_flow_key key, enum evd_flow_key count) {
    return evd_flow_adds_to(key, count) || (key == EVD_FLOW_DROPPED_STUDIES && count == EVD_FLOW_PREVIOUS_STUDIES) ||
           (key == EVD_FLOW_DROPPED_REPORTS && count == EVD_FLOW_PREVIOUS_REPORTS);
}

struct evd_uuids evd_flow_studies_of(struct evd_text entries, enum evd_flow_key total, struct evd_arena *arena) {
    struct evd_buffer ids;
    struct evd_flow_entry entry;
    evd_uuid last = evd_uuid_nil();
    evd_buffer_init(&ids, arena, EVD_KIB);
    for (size_t at = 0; at + sizeof entry <= entries.size_bytes; at += sizeof entry) {
        memcpy(&entry, entries.bytes + at, sizeof entry);
        if (!evd_flow_adds_to(entry.key, total) || evd_uuid_equal(entry.study, last)) continue;
        evd_buffer_add(&ids, &entry.study, sizeof entry.study);
        last = entry.study;
    }
    return (struct evd_uuids){.items = (evd_uuid *)ids.bytes, .count = ids.size_bytes / sizeof last};
}

bool evd_flow_entry_has_label(struct evd_flow_entry entry, struct evd_text label) {
    return memcmp(entry.label_hash, evd_flow_entry_of(entry.study, entry.key, label).label_hash,
                  sizeof entry.label_hash) == 0;
}

struct evd_text evd_flow_entry_label(const struct evd_flow *flow, struct evd_flow_entry entry) {
    assert(entry.key < flow->counts.count);
    const struct evd_flow_count *count = &flow->counts.items[entry.key];
    for (size_t i = 0; i < count->parts.count; i++)
        if (evd_flow_entry_has_label(entry, count->parts.items[i].label)) return count->parts.items[i].label;
    return no_label;
}

static struct evd_flow_part *part_of(struct evd_flow_count *count, struct evd_text label, struct evd_arena *arena) {
    if (count->parts.items == NULL) count->parts.items = EVD_NEW_ARRAY(arena, struct evd_flow_part, MAX_PARTS + 1);
    for (size_t i = 0; i < count->parts.count; i++)
        if (evd_text_equal(count->parts.items[i].label, label)) return &count->parts.items[i];
    if (count->parts.count >= MAX_PARTS && !evd_text_equal(label, overflow_label))
        return part_of(count, overflow_label, arena);
    count->parts.items[count->parts.count].label = evd_text_copy(arena, label);
    return &count->parts.items[count->parts.count++];
}

struct evd_text evd_flow_label(struct evd_text text) {
    text = evd_text_cut(evd_text_trim(text), EVD_LIMIT_NAME_BYTES);
    return text.size_bytes == 0 ? no_label : text;
}

/* A nil study: the records are counted but cannot be listed. */
void evd_tally_add(struct evd_flow_tally *tally, enum evd_flow_key key, struct evd_text label, evd_uuid study,
                   int64_t n) {
    if (n == 0) return;
    struct evd_flow_part *part = part_of(&tally->counts[key], evd_flow_label(label), tally->arena);
    struct evd_flow_entry entry = evd_flow_entry_of(study, key, part->label);
    int64_t listed = evd_uuid_is_nil(study) ? 0 : n;
    part->n += n;
    for (int64_t i = 0; i < listed; i++)
        evd_buffer_add(&tally->entries, &entry, sizeof entry);
    for (; key != EVD_FLOW_NONE; key = definitions[key].total) {
        tally->counts[key].n += n;
        tally->counts[key].unlisted += n - listed;
    }
}

enum evd_flow_key evd_flow_key_of_other_methods(enum evd_flow_key key) {
    return of_other_methods[key];
}

static void add_result(struct evd_flow_tally *tally, enum column column, struct evd_flow_result result, evd_uuid study,
                       int64_t n) {
    evd_tally_add(tally, column == DATABASES ? result.key : of_other_methods[result.key], result.reason, study, n);
}

static enum column column_of(const struct source *source) {
    return source->key == EVD_FLOW_DATABASES || source->key == EVD_FLOW_REGISTERS ? DATABASES : OTHER_METHODS;
}

static void add_unlisted(struct evd_flow_tally *tally, const struct source *source, struct evd_flow_result result,
                         int64_t n) {
    if (source->is_ignored) return;
    evd_tally_add(tally, source->key, source->name, evd_uuid_nil(), n);
    add_result(tally, column_of(source), result, evd_uuid_nil(), n);
}

static enum evd_flow_key key_of_source(struct evd_name type) {
    static const enum evd_flow_key keys[EVD_END_OF_source_type] = {[EVD_NONE_OF_source_type] = EVD_FLOW_DATABASES,
                                                                   [EVD_FROM_DATABASE] = EVD_FLOW_DATABASES,
                                                                   [EVD_FROM_REGISTER] = EVD_FLOW_REGISTERS,
                                                                   [EVD_FROM_WEBSITE] = EVD_FLOW_WEBSITES,
                                                                   [EVD_FROM_ORGANISATION] = EVD_FLOW_ORGANISATIONS,
                                                                   [EVD_FROM_CITATIONS] = EVD_FLOW_CITATIONS,
                                                                   [EVD_FROM_UPDATE] = EVD_FLOW_DATABASES};
    return keys[type.value];
}

static struct source *source_of(struct evd_flow_tally *tally, evd_uuid import) {
    struct source *source = evd_uuid_map_get(&tally->sources, import);
    if (source != NULL) return source;
    source = EVD_NEW(tally->arena, struct source);
    source->key = EVD_FLOW_DATABASES;
    evd_uuid_map_put(&tally->sources, import, source);
    return source;
}

void evd_flow_add_source(struct evd_flow_tally *tally, const struct evd_import_source *source) {
    struct source *counted = source_of(tally, source->base.id);
    *counted = (struct source){.key = key_of_source(source->type),
                               .name = evd_text_copy(tally->arena, source->name),
                               .type = evd_name_of(source->type.value),
                               .counts_once = source->counts_once_since != 0,
                               .is_ignored = !evd_flow_counts_source(source)};
    if (!is_previous(tally, source->at)) add_unlisted(tally, counted, unusable, source->skipped);
}

bool evd_flow_counts_import(const struct evd_operation *import) {
    return !import->dry_run && import->status.value != EVD_OPERATION_REFUSED && evd_uuid_is_nil(import->undone_by);
}

bool evd_flow_counts_source(const struct evd_import_source *source) {
    return source == NULL || source->type.value != EVD_FROM_UPDATE;
}

bool evd_flow_is_other_method(const struct evd_import_source *source) {
    return source != NULL && column_of(&(struct source){.key = key_of_source(source->type)}) == OTHER_METHODS;
}

void evd_tally_warn(struct evd_flow_tally *tally, struct evd_flow_concern concern, struct evd_text sentence) {
    assert(tally->warning_count < MAX_WARNINGS);
    const struct evd_text parts[] = {evd_uuid_part(&concern.subject),
                                     evd_text_print(tally->arena, "%lld %lld %lld %lld", (long long)concern.numbers[0],
                                                    (long long)concern.numbers[1], (long long)concern.numbers[2],
                                                    (long long)concern.numbers[3])};
    tally->warning_keys[tally->warning_count] =
        (struct evd_flow_warning_key){.kind = concern.kind,
                                      .cause = concern.cause,
                                      .subjects = evd_uuid_derive("flowWarning", parts, EVD_COUNT_OF(parts))};
    struct evd_flow_warning_key *key = &tally->warning_keys[tally->warning_count];
    const struct evd_text old = evd_text_cut(concern.old_sentence, sizeof key->old_sentence - 1);
    if (old.size_bytes > 0) memcpy(key->old_sentence, old.bytes, old.size_bytes);
    tally->warnings[tally->warning_count++] = sentence;
}

static void add_file(struct evd_flow_tally *tally, struct source *source, const struct evd_operation *import) {
    if (source->is_ignored || import->report == NULL || evd_uuid_is_nil(import->report->file_digest)) return;
    if (evd_uuid_map_get(&tally->files, import->report->file_digest) == NULL) {
        evd_uuid_map_put(&tally->files, import->report->file_digest, source);
    } else if (tally->warning_count < MAX_REPEAT_WARNINGS) {
        struct evd_text name = source->name.size_bytes == 0 ? no_label : source->name;
        const char *const advice = "repeats an earlier file, so its records are counted twice. Undo it, or give it the "
                                   "source type \"update\".";
        char id[EVD_UUID_TEXT_BYTES + 1];
        evd_uuid_format(import->base.id, id);
        const struct evd_flow_concern concern = {
            .cause = "repeatedFile",
            .subject = import->base.id,
            .old_sentence =
                evd_text_print(tally->arena, "Import %s (" EVD_TEXT_FMT ") %s", id, EVD_TEXT_ARG(name), advice)};
        evd_tally_warn(tally, concern,
                       evd_text_print(tally->arena, "The import “" EVD_TEXT_FMT "” %s", EVD_TEXT_ARG(name), advice));
    }
}

static bool is_repeat(struct evd_flow_tally *tally, const struct source *source, const struct evd_operation *import) {
    if (source->is_ignored || import->report == NULL) return false;
    const struct evd_searched_file file = {.import = import->base.id,
                                           .digest = import->report->file_digest,
                                           .source = source->name,
                                           .type = source->type,
                                           .counts_once = source->counts_once || import->counts_file_once};
    return !evd_uuid_is_nil(evd_searched_file_add(&tally->searched_files, file));
}

void evd_flow_add_operation(struct evd_flow_tally *tally, const struct evd_operation *operation) {
    if (operation->kind.value != EVD_OPERATION_IMPORT || operation->dry_run) return;
    struct source *source = source_of(tally, operation->base.id);
    if (source->name.size_bytes == 0) source->name = evd_text_copy(tally->arena, operation->source);
    source->is_undone = !evd_flow_counts_import(operation);
    source->is_ignored |= source->is_undone;
    source->is_ignored |= is_repeat(tally, source, operation);
    tally->is_importing |= operation->status.value == EVD_OPERATION_RUNNING;
    if (is_previous(tally, operation->requested_at)) return;
    add_file(tally, source, operation);
    if (operation->skip_refused) add_unlisted(tally, source, unusable, operation->refused);
    /* The first release stored no citations for matched rows. */
    if (operation->report == NULL) add_unlisted(tally, source, duplicate, operation->matched);
    if (source->is_ignored || !operation->is_partly_undone) return;
    source->imported = operation->added + (operation->report == NULL ? 0 : operation->matched);
    source->import = operation->base.id;
    source->next_stopped = tally->stopped;
    tally->stopped = source;
}

void evd_tally_add_record(struct evd_flow_tally *tally, struct counted_study *study, struct source *source) {
    evd_tally_add(tally, source->key, source->name, study->id, 1);
    source->records++;
    study->records[column_of(source)]++;
    study->representative[column_of(source)] = study;
}

void evd_flow_add_study(struct evd_flow_tally *tally, const struct evd_study *study, struct evd_flow_result result) {
    struct counted_study *counted = EVD_NEW(tally->arena, struct counted_study);
    if (result.reason.size_bytes > 0) result.reason = evd_text_copy(tally->arena, result.reason);
    *counted = (struct counted_study){.id = study->base.id,
                                      .main_report = evd_link_main(study),
                                      .past = evd_tally_past_of(tally, study),
                                      .result = result,
                                      .source = source_of(tally, study->imported_by),
                                      .next = tally->studies};
    if (study->removed != NULL) counted->merged_into = study->removed->merged_into;
    if (study->origin != NULL) counted->origin = study->origin->status.value;
    if ((counted->past & WAS_INCLUDED) != 0 || (counted->past != 0 && result.key == EVD_FLOW_INCLUDED))
        counted->name = tally->previous.labels != NULL
                            ? evd_study_printed_label(tally->previous.labels, study, tally->arena)
                            : evd_study_label(study, tally->arena);
    counted->is_as_imported = evd_study_is_as_imported(study);
    tally->has_imported |= study->origin != NULL;
    tally->is_from_review |= study->origin != NULL && study->origin->has_analyses;
    tally->studies = counted;
    tally->study_count++;
    tally->still_extracted += result.is_still_extracted;
    evd_uuid_map_put(&tally->studies_by_id, counted->id, counted);
    if (!counted->source->is_ignored && counted->past == 0) evd_tally_add_record(tally, counted, counted->source);
}

void evd_flow_add_citation(struct evd_flow_tally *tally, const struct evd_citation *citation) {
    if (evd_uuid_equal(citation->base.id, citation->study)) return; /* counted with the study it added */
    struct counted_study *study = evd_uuid_map_get(&tally->studies_by_id, citation->study);
    struct source *source = source_of(tally, citation->import);
    if (study != NULL && !source->is_ignored && !is_previous(tally, citation->added_at))
        evd_tally_add_record(tally, study, source);
}

void evd_flow_add_step(struct evd_flow_tally *tally, const struct evd_external_step *step, int64_t begun_ms) {
    static const struct {
        enum evd_flow_key key;
        bool has_source;
    } kinds[EVD_END_OF_external_step_kind] = {
        [EVD_EXTERNAL_DUPLICATES] = {EVD_FLOW_DUPLICATES, true},
        [EVD_EXTERNAL_AUTOMATION] = {EVD_FLOW_AUTOMATION, true},
        [EVD_EXTERNAL_REMOVED] = {EVD_FLOW_REMOVED, true},
        [EVD_EXTERNAL_SCREENED_OUT] = {EVD_FLOW_SCREENED_OUT, true},
        [EVD_EXTERNAL_NOT_RETRIEVED] = {EVD_FLOW_NOT_RETRIEVED, true},
        [EVD_EXTERNAL_EXCLUDED] = {EVD_FLOW_EXCLUDED, true},
        [EVD_EXTERNAL_ADDITIONAL_REPORTS] = {EVD_FLOW_ADDITIONAL_REPORTS, false},
        [EVD_EXTERNAL_PREVIOUS_STUDIES] = {EVD_FLOW_PREVIOUS_STUDIES, false},
        [EVD_EXTERNAL_PREVIOUS_REPORTS] = {EVD_FLOW_PREVIOUS_REPORTS, false},
        [EVD_EXTERNAL_POOLED_STUDIES] = {EVD_FLOW_POOLED_STUDIES, false},
        [EVD_EXTERNAL_POOLED_REPORTS] = {EVD_FLOW_POOLED_REPORTS, false},
    };
    struct source source = {.key = key_of_source(step->source_type), .name = step->source};
    struct evd_flow_result result = {.key = kinds[step->kind.value].key, .reason = step->reason};
    /* The meta-analysis covers the whole review, so a correction of it belongs to the update. */
    bool is_pooled = result.key == EVD_FLOW_POOLED_STUDIES || result.key == EVD_FLOW_POOLED_REPORTS;
    if (is_previous(tally, is_pooled ? step->at : begun_ms)) return;
    if (kinds[step->kind.value].has_source)
        add_unlisted(tally, &source, result, step->count);
    else if (step->kind.value != EVD_NONE_OF_external_step_kind)
        evd_tally_add(tally, result.key, no_label, evd_uuid_nil(), step->count);
}

/* Bounded, in case damaged aliases form a cycle. */
struct counted_study *evd_tally_primary_of(const struct evd_flow_tally *tally, struct counted_study *study) {
    for (size_t depth = 0; depth < tally->study_count; depth++) {
        struct counted_study *next = evd_uuid_map_get(&tally->studies_by_id, study->merged_into);
        if (next == NULL) break;
        study = next;
    }
    return study;
}

/* Other methods are there to find what the searches and their screening missed. */
static bool is_found_again(const struct counted_study *study) {
    return study->result.is_set_aside && study->representative[OTHER_METHODS] != NULL &&
           (study->representative[DATABASES] != NULL || study->past != 0);
}

/* A digest of the studies that are kept under a source's name. Unlike the name, it outlasts a rename. */
static evd_uuid *kept_studies(struct evd_flow_tally *tally, struct evd_text label) {
    const evd_uuid key = evd_uuid_derive("source", &label, 1);
    if (tally->kept_studies.arena == NULL) evd_uuid_map_init(&tally->kept_studies, tally->arena, MAX_WARNINGS);
    if (evd_uuid_map_get(&tally->kept_studies, key) == NULL)
        evd_uuid_map_put(&tally->kept_studies, key, EVD_NEW(tally->arena, evd_uuid));
    return evd_uuid_map_get(&tally->kept_studies, key);
}

/*
 * Counts one record of a study and its aliases as screened, from a database or register if possible. The rest are
 * duplicates.
 */
static void add_primary(struct evd_flow_tally *tally, struct counted_study *study) {
    if (is_found_again(study)) {
        study->result.reason = EVD_TEXT(FOUND_AGAIN_LABEL);
        tally->found_again++;
    }
    if (study->representative[DATABASES] == NULL && study->representative[OTHER_METHODS] == NULL) {
        evd_tally_add_record(tally, study, study->source);
        if (study->source->is_undone && study->past == 0) {
            const struct evd_text label = evd_flow_label(study->source->name);
            part_of(&tally->kept, label, tally->arena)->n++;
            evd_checklist_add_id(kept_studies(tally, label), study->id);
        }
        tally->previous.reopened += study->past != 0;
        if (study->past != 0 && study->result.key == EVD_FLOW_INCLUDED)
            evd_tally_add_name(&tally->previous.reincluded, study, tally->arena);
    }
    enum column column = study->representative[DATABASES] != NULL ? DATABASES : OTHER_METHODS;
    study->representative[column]->records[column]--;
    add_result(tally, column, study->result, study->id, 1);
}

/* A study is counted with the first of its included reports. */
static void add_included(struct evd_flow_tally *tally, struct counted_study *report) {
    struct counted_study *main = main_of(tally, report);
    bool is_old = report->is_previous_report;
    evd_tally_add(tally, is_old ? EVD_FLOW_PREVIOUS_REPORTS : EVD_FLOW_NEW_REPORTS, no_label, report->id, 1);
    if (!main->is_counted) {
        evd_tally_add(tally, main->is_previous_study ? EVD_FLOW_PREVIOUS_STUDIES : EVD_FLOW_NEW_STUDIES, no_label,
                      report->id, 1);
        tally->unextracted += main->result.key != EVD_FLOW_INCLUDED;
    } else if (!is_old) {
        evd_tally_add(tally, EVD_FLOW_ADDITIONAL_REPORTS, no_label, report->id, 1);
    }
    main->is_counted = true;
}

/* Previous reports come before new ones, and main reports before linked ones. */
static int rank_of(const struct counted_study *report) {
    return 2 * !report->is_previous_report + !evd_uuid_is_nil(report->main_report);
}

static int by_rank(const void *a, const void *b) {
    const struct counted_study *left = *(struct counted_study *const *)a, *right = *(struct counted_study *const *)b;
    return rank_of(left) != rank_of(right) ? rank_of(left) - rank_of(right) : evd_uuid_compare(left->id, right->id);
}

static void add_all_included(struct evd_flow_tally *tally) {
    struct counted_study **reports = EVD_NEW_ARRAY(tally->arena, struct counted_study *, tally->study_count + 1);
    size_t count = 0;
    for (struct counted_study *study = tally->studies; study != NULL; study = study->next)
        if (is_included(study)) reports[count++] = study;
    qsort(reports, count, sizeof(void *), by_rank);
    for (size_t i = 0; i < count; i++)
        add_included(tally, reports[i]);
}

/* The whole flow. */

static void add_results(struct evd_flow_tally *tally) {
    for (struct counted_study *study = tally->studies; study != NULL; study = study->next) {
        struct counted_study *primary = evd_tally_primary_of(tally, study);
        primary->past |= study->past;
        for (enum column column = DATABASES; column < COLUMNS; column++)
            if (primary->representative[column] == NULL)
                primary->representative[column] = study->representative[column];
    }
    for (struct counted_study *study = tally->studies; study != NULL; study = study->next) {
        if (!evd_uuid_is_nil(study->merged_into) || (evd_tally_is_settled(study) && !is_found_again(study))) continue;
        if (tally->lacks_search && study->origin != 0)
            tally->unreported += is_waiting(study->result.key);
        else
            add_primary(tally, study);
    }
    add_all_included(tally);
    for (const struct counted_study *study = tally->studies; study != NULL; study = study->next)
        for (enum column column = DATABASES; column < COLUMNS; column++)
            add_result(tally, column, duplicate, study->id, study->records[column]);
}

static void mark_unknown(struct evd_flow_tally *tally) {
    for (enum evd_flow_key key = EVD_FLOW_DATABASES; key <= EVD_FLOW_OTHER_INCLUDED; key++)
        tally->counts[key].is_unknown = tally->lacks_search && tally->counts[key].n == 0;
    for (enum evd_flow_key key = EVD_FLOW_POOLED_STUDIES; key <= EVD_FLOW_POOLED_REPORTS; key++)
        tally->counts[key].is_unknown = tally->counts[key].n == 0;
}

static void check_links(struct evd_flow_tally *tally) {
    const struct evd_flow_count *additional = &tally->counts[EVD_FLOW_ADDITIONAL_REPORTS];
    if (tally->unextracted > 0)
        evd_tally_warn(
            tally, (struct evd_flow_concern){.cause = "unextracted", .numbers = {tally->unextracted}},
            evd_text_print(tally->arena,
                           "Included studies that nobody extracts, because their main report is not included: "
                           "%lld. Make an included report the main one.",
                           (long long)tally->unextracted));
    if (additional->unlisted > 0 && additional->n > additional->unlisted)
        evd_tally_warn(tally, (struct evd_flow_concern){.cause = "additionalReportsTwice"},
                       EVD_TEXT("Additional reports are both linked and entered as a step. Withdraw the step if it "
                                "counts the same reports."));
}

static void check_dropped(struct evd_flow_tally *tally) {
    if (tally->still_extracted > 0)
        evd_tally_warn(
            tally, (struct evd_flow_concern){.cause = "stillExtracted", .numbers = {tally->still_extracted}},
            evd_text_print(tally->arena,
                           "Studies that are not included here, but still count in a form and its results: %lld. Make "
                           "the form's stage take only the studies included at the last screening stage.",
                           (long long)tally->still_extracted));
    if (tally->found_again > 0)
        evd_tally_warn(tally, (struct evd_flow_concern){.cause = "foundAgain", .numbers = {tally->found_again}},
                       evd_text_print(tally->arena,
                                      FOUND_AGAIN_LABEL
                                      ": %lld. Reopen screening, screen these records, and close it again.",
                                      (long long)tally->found_again));
}

static int largest_first(const void *a, const void *b) {
    const struct evd_flow_part *left = a, *right = b;
    return left->n != right->n ? (left->n < right->n) - (left->n > right->n)
                               : evd_text_compare(left->label, right->label);
}

/* There can be any number of these warnings, so they come last and take the room that is left. */
static void check_undone(struct evd_flow_tally *tally) {
    struct evd_flow_count *kept = &tally->kept;
    for (const struct source *source = tally->stopped; source != NULL; source = source->next_stopped) {
        if (source->records >= source->imported || tally->warning_count == MAX_WARNINGS) continue;
        const struct evd_text name = evd_flow_label(source->name);
        evd_tally_warn(tally,
                       (struct evd_flow_concern){.cause = "undoStopped",
                                                 .subject = source->import,
                                                 .numbers = {source->records, source->imported}},
                       evd_text_print(tally->arena,
                                      "The undo of an import was stopped, so “" EVD_TEXT_FMT
                                      "” counts only %lld of that import's %lld records. Undo it again. If the "
                                      "search belongs in the review, then import the file again.",
                                      EVD_TEXT_ARG(name), (long long)source->records, (long long)source->imported));
    }
    if (kept->parts.count > 1) qsort(kept->parts.items, kept->parts.count, sizeof *kept->parts.items, largest_first);
    for (size_t i = 0; i < kept->parts.count && tally->warning_count < MAX_WARNINGS; i++)
        evd_tally_warn(
            tally,
            (struct evd_flow_concern){.kind = EVD_WARNS_OF_KEPT_RECORDS,
                                      .cause = "keptRecords",
                                      .subject = *kept_studies(tally, kept->parts.items[i].label),
                                      .numbers = {kept->parts.items[i].n}},
            evd_text_print(tally->arena,
                           "Records that were kept when their import was undone still count under “" EVD_TEXT_FMT
                           "”: %lld. That may not be all that the search found. Import the file "
                           "again, or explain them in the paper.",
                           EVD_TEXT_ARG(kept->parts.items[i].label), (long long)kept->parts.items[i].n));
}

static int by_bytes(const void *a, const void *b) {
    return memcmp(a, b, sizeof(struct evd_flow_entry));
}

/* Do the numbers that were entered by hand fit the counted ones? Warns about each that does not. */
static bool check_entered_counts(struct evd_flow_tally *tally, int64_t most_additional) {
    const struct evd_flow_count *counts = tally->counts;
    int64_t pooled_reports = counts[EVD_FLOW_POOLED_REPORTS].n, reports = counts[EVD_FLOW_NEW_REPORTS].n;
    const struct {
        enum evd_flow_key key;
        int64_t most;
    } bounds[] = {
        {EVD_FLOW_ADDITIONAL_REPORTS, most_additional},
        {EVD_FLOW_POOLED_STUDIES, pooled_reports > 0 && pooled_reports < counts[EVD_FLOW_TOTAL_STUDIES].n
                                      ? pooled_reports
                                      : counts[EVD_FLOW_TOTAL_STUDIES].n},
        /* Earlier studies have a report each, even if nobody entered their number. */
        {EVD_FLOW_POOLED_REPORTS, counts[EVD_FLOW_PREVIOUS_REPORTS].n > 0
                                      ? counts[EVD_FLOW_TOTAL_REPORTS].n
                                      : reports + counts[EVD_FLOW_PREVIOUS_STUDIES].n},
    };
    size_t before = tally->warning_count;
    for (size_t i = 0; i < EVD_COUNT_OF(bounds); i++)
        if (counts[bounds[i].key].n > bounds[i].most)
            evd_tally_warn(tally,
                           (struct evd_flow_concern){.cause = "enteredTooMany",
                                                     .numbers = {(int64_t)i, counts[bounds[i].key].n, bounds[i].most}},
                           evd_text_print(tally->arena,
                                          "%s: %lld were entered, but the other numbers allow at most %lld.",
                                          definitions[bounds[i].key].label, (long long)counts[bounds[i].key].n,
                                          (long long)bounds[i].most));
    int64_t old_studies = counts[EVD_FLOW_PREVIOUS_STUDIES].n, old_reports = counts[EVD_FLOW_PREVIOUS_REPORTS].n;
    if ((old_studies == 0) != (old_reports == 0) || old_reports < old_studies)
        evd_tally_warn(
            tally, (struct evd_flow_concern){.cause = "previousCounts", .numbers = {old_studies, old_reports}},
            evd_text_print(tally->arena,
                           "The previous version has %lld studies in %lld reports. Enter both numbers, with at "
                           "least one report for each study.",
                           (long long)old_studies, (long long)old_reports));
    return tally->warning_count == before;
}

/* A flow ends before the counts that it does not need, so that it stays what earlier releases gave. */
static size_t used_count(const struct evd_flow_tally *tally) {
    if (tally->counts[EVD_FLOW_AWAITING_STUDIES].n + tally->counts[EVD_FLOW_ONGOING_STUDIES].n > 0)
        return EVD_FLOW_NONE;
    return has_previous(tally) ? EVD_FLOW_AWAITING_STUDIES : EVD_FLOW_DROPPED_STUDIES;
}

struct evd_flow *evd_flow_finish(struct evd_flow_tally *tally, const struct evd_flow_rules *rules,
                                 struct evd_text *ret_entries) {
    struct evd_flow_count *counts = tally->counts;
    if (tally->has_imported && tally->previous.report == NULL) evd_tally_place_imported(tally);
    const struct drops drops = evd_tally_follow_previous(tally);
    add_results(tally);
    if (has_previous(tally)) evd_tally_finish_previous(tally, drops);
    evd_tally_add_pending(tally);
    mark_unknown(tally);
    check_links(tally);
    check_dropped(tally);
    /* Additional reports may be recorded before they are included. At least one study remains. */
    int64_t additional = counts[EVD_FLOW_ADDITIONAL_REPORTS].unlisted, most = counts[EVD_FLOW_NEW_STUDIES].n;
    int64_t linked = counts[EVD_FLOW_ADDITIONAL_REPORTS].n - additional;
    if (most > 0 && tally->previous.studies.count == 0) most--;
    if (additional > most) additional = most;
    counts[EVD_FLOW_NEW_STUDIES].n -= additional;
    counts[EVD_FLOW_TOTAL_STUDIES].n -= additional;
    for (struct evd_flow_count *count = counts; count < counts + EVD_FLOW_NONE; count++) {
        if (count->parts.count == 1 && evd_text_equal(count->parts.items[0].label, no_label)) count->parts.count = 0;
        if (count->parts.count > 1)
            qsort(count->parts.items, count->parts.count, sizeof *count->parts.items, largest_first);
    }
    qsort(tally->entries.bytes, tally->entries.size_bytes / sizeof(struct evd_flow_entry),
          sizeof(struct evd_flow_entry), by_bytes);
    *ret_entries = evd_buffer_text(&tally->entries);
    int64_t unfinished = tally->unreported + counts[EVD_FLOW_UNSCREENED].n + counts[EVD_FLOW_UNASSESSED].n +
                         counts[EVD_FLOW_OTHER_UNSCREENED].n + counts[EVD_FLOW_OTHER_UNASSESSED].n;
    bool is_consistent =
        check_entered_counts(tally, linked + most) && tally->unextracted == 0 && tally->found_again == 0;
    check_undone(tally);
    struct evd_flow flow = {.complete = unfinished == 0 && !tally->is_importing && is_consistent,
                            .warnings = {tally->warnings, tally->warning_count},
                            .warning_keys = tally->warning_keys,
                            .profiles = {EVD_NEW_ARRAY(tally->arena, evd_uuid, rules->count), rules->count},
                            .counts = {counts, used_count(tally)},
                            .studies_digest = evd_flow_entries_digest(*ret_entries, tally->arena)};
    if (tally->previous.report != NULL) flow.previous = tally->previous.report->base.id;
    for (size_t i = 0; i < rules->count; i++)
        flow.profiles.items[i] = rules->profiles[i].head->base.id;
    return evd_arena_copy(tally->arena, &flow, sizeof flow);
}

struct evd_flow *evd_flow_with_pooled(const struct evd_flow *flow, struct evd_uuids studies, struct evd_uuids reports,
                                      struct evd_text *entries, struct evd_arena *arena) {
    struct evd_flow *copy = evd_arena_copy(arena, flow, sizeof *flow);
    struct evd_buffer all;
    assert(flow->counts.items[EVD_FLOW_POOLED_STUDIES].is_unknown);
    copy->counts.items = evd_arena_copy(arena, flow->counts.items, flow->counts.count * sizeof *flow->counts.items);
    evd_buffer_init(&all, arena,
                    entries->size_bytes + (studies.count + reports.count + 1) * sizeof(struct evd_flow_entry));
    evd_buffer_add_text(&all, *entries);
    for (enum evd_flow_key key = EVD_FLOW_POOLED_STUDIES; key <= EVD_FLOW_POOLED_REPORTS; key++) {
        const struct evd_uuids ids = key == EVD_FLOW_POOLED_STUDIES ? studies : reports;
        struct evd_flow_count *count = &copy->counts.items[key];
        if (!count->is_unknown) continue;
        count->is_unknown = false;
        count->n = (int64_t)ids.count;
        for (size_t i = 0; i < ids.count; i++) {
            const struct evd_flow_entry entry = evd_flow_entry_of(ids.items[i], key, no_label);
            evd_buffer_add(&all, &entry, sizeof entry);
        }
    }
    qsort(all.bytes, all.size_bytes / sizeof(struct evd_flow_entry), sizeof(struct evd_flow_entry), by_bytes);
    *entries = evd_buffer_text(&all);
    copy->studies_digest = evd_flow_entries_digest(*entries, arena);
    return copy;
}

int64_t evd_flow_reportable_studies(const struct evd_flow *flow) {
    int64_t unscreened = evd_flow_n(flow, EVD_FLOW_UNSCREENED) + evd_flow_n(flow, EVD_FLOW_OTHER_UNSCREENED);
    return evd_flow_n(flow, EVD_FLOW_TOTAL_STUDIES) + (flow->profiles.count == 0 ? unscreened : 0);
}

struct evd_text evd_flow_entries_digest(struct evd_text entries, struct evd_arena *arena) {
    struct evd_sha256 digest = evd_sha256_of(entries.bytes, entries.size_bytes);
    struct evd_buffer hex;
    evd_buffer_init(&hex, arena, 2 * sizeof digest.bytes);
    for (size_t i = 0; i < sizeof digest.bytes; i++)
        evd_buffer_print(&hex, "%02x", digest.bytes[i]);
    return evd_buffer_text(&hex);
}

struct evd_text evd_flow_digest(const struct evd_flow *flow, struct evd_arena *arena) {
    struct evd_buffer json;
    evd_buffer_init(&json, arena, 8 * EVD_KIB);
    evd_json_write(&evd_type_flow, flow, &json);
    return evd_flow_entries_digest(evd_buffer_text(&json), arena);
}
