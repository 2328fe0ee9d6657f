#include "evidenced/domain/flow.h"

#include "evidenced/base/buffer.h"
#include "evidenced/base/sha256.h"
#include "evidenced/base/uuid_map.h"
#include "evidenced/records/json.h"

#include <assert.h>

enum { MAX_PARTS = 200, MAX_WARNINGS = 16, MAX_REPEAT_WARNINGS = 10, EXPECTED_SOURCES = 64, EXPECTED_STUDIES = 32768 };
enum column { DATABASES, OTHER_METHODS, COLUMNS };

const char *const evd_flow_keys[] = {
#define EVD_FLOW_COUNT(name, total, key, label) key,
#include "evidenced/domain/flow.def"
#undef EVD_FLOW_COUNT
    NULL};

static const struct {
    enum evd_flow_key total;
    const char *label;
} definitions[] = {
#define EVD_FLOW_COUNT(name, total, key, label) {EVD_FLOW_##total, label},
#include "evidenced/domain/flow.def"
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
                                    unusable = {EVD_FLOW_REMOVED, EVD_TEXT_INIT("Incomplete or unreadable")};

struct source {
    enum evd_flow_key key;
    struct evd_text name;
    bool is_ignored; /* an update or an undone import: counts only for studies without another record */
};

struct counted_study {
    evd_uuid id, merged_into;
    struct evd_flow_result result;
    const struct source *source;
    uint32_t records[COLUMNS];
    struct counted_study *representative[COLUMNS]; /* itself, or else an alias, with a record in that column */
    struct counted_study *next;
};

struct evd_flow_tally {
    struct evd_arena *arena;
    struct evd_flow_count counts[EVD_FLOW_NONE];
    struct evd_buffer entries;
    struct evd_uuid_map sources, files, studies_by_id;
    struct evd_text warnings[MAX_WARNINGS];
    size_t warning_count;
    struct counted_study *studies;
    size_t study_count;
    bool is_importing;
};

struct evd_flow_tally *evd_flow_tally_new(struct evd_arena *arena) {
    struct evd_flow_tally *tally = EVD_NEW(arena, struct evd_flow_tally);
    tally->arena = arena;
    evd_buffer_init(&tally->entries, arena, EVD_KIB);
    evd_uuid_map_init(&tally->sources, arena, EXPECTED_SOURCES);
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
static void add(struct evd_flow_tally *tally, enum evd_flow_key key, struct evd_text label, evd_uuid study, int64_t n) {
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

static void add_result(struct evd_flow_tally *tally, enum column column, struct evd_flow_result result, evd_uuid study,
                       int64_t n) {
    add(tally, column == DATABASES ? result.key : of_other_methods[result.key], result.reason, study, n);
}

static enum column column_of(const struct source *source) {
    return source->key == EVD_FLOW_DATABASES || source->key == EVD_FLOW_REGISTERS ? DATABASES : OTHER_METHODS;
}

static void add_unlisted(struct evd_flow_tally *tally, const struct source *source, struct evd_flow_result result,
                         int64_t n) {
    if (source->is_ignored) return;
    add(tally, source->key, source->name, evd_uuid_nil(), n);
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
    *counted = (struct source){key_of_source(source->type), evd_text_copy(tally->arena, source->name),
                               source->type.value == EVD_FROM_UPDATE};
    add_unlisted(tally, counted, unusable, source->skipped);
}

bool evd_flow_counts_import(const struct evd_operation *import) {
    return !import->dry_run && import->status.value != EVD_OPERATION_REFUSED && evd_uuid_is_nil(import->undone_by);
}

static void warn(struct evd_flow_tally *tally, struct evd_text sentence) {
    assert(tally->warning_count < MAX_WARNINGS);
    tally->warnings[tally->warning_count++] = sentence;
}

static void add_file(struct evd_flow_tally *tally, struct source *source, const struct evd_operation *import) {
    if (source->is_ignored || import->report == NULL || evd_uuid_is_nil(import->report->file_digest)) return;
    if (evd_uuid_map_get(&tally->files, import->report->file_digest) == NULL) {
        evd_uuid_map_put(&tally->files, import->report->file_digest, source);
    } else if (tally->warning_count < MAX_REPEAT_WARNINGS) {
        char id[EVD_UUID_TEXT_BYTES + 1];
        evd_uuid_format(import->base.id, id);
        struct evd_text name = source->name.size_bytes == 0 ? no_label : source->name;
        warn(tally, evd_text_print(tally->arena,
                                   "Import %s (" EVD_TEXT_FMT ") repeats an earlier file, so its records are counted "
                                   "twice. Undo it, or give it the source type \"update\".",
                                   id, EVD_TEXT_ARG(name)));
    }
}

void evd_flow_add_operation(struct evd_flow_tally *tally, const struct evd_operation *operation) {
    if (operation->kind.value != EVD_OPERATION_IMPORT || operation->dry_run) return;
    struct source *source = source_of(tally, operation->base.id);
    if (source->name.size_bytes == 0) source->name = evd_text_copy(tally->arena, operation->source);
    source->is_ignored |= !evd_flow_counts_import(operation);
    add_file(tally, source, operation);
    tally->is_importing |= operation->status.value == EVD_OPERATION_RUNNING;
    if (operation->skip_refused) add_unlisted(tally, source, unusable, operation->refused);
    /* The first release stored no citations for matched rows. */
    if (operation->report == NULL) add_unlisted(tally, source, duplicate, operation->matched);
}

static void add_record(struct evd_flow_tally *tally, struct counted_study *study, const struct source *source) {
    add(tally, source->key, source->name, study->id, 1);
    study->records[column_of(source)]++;
    study->representative[column_of(source)] = study;
}

void evd_flow_add_study(struct evd_flow_tally *tally, const struct evd_study *study, struct evd_flow_result result) {
    struct counted_study *counted = EVD_NEW(tally->arena, struct counted_study);
    if (result.reason.size_bytes > 0) result.reason = evd_text_copy(tally->arena, result.reason);
    *counted = (struct counted_study){
        .id = study->base.id, .result = result, .source = source_of(tally, study->imported_by), .next = tally->studies};
    if (study->removed != NULL) counted->merged_into = study->removed->merged_into;
    tally->studies = counted;
    tally->study_count++;
    evd_uuid_map_put(&tally->studies_by_id, counted->id, counted);
    if (!counted->source->is_ignored) add_record(tally, counted, counted->source);
}

void evd_flow_add_citation(struct evd_flow_tally *tally, const struct evd_citation *citation) {
    if (evd_uuid_equal(citation->base.id, citation->study)) return; /* counted with the study it added */
    struct counted_study *study = evd_uuid_map_get(&tally->studies_by_id, citation->study);
    const struct source *source = source_of(tally, citation->import);
    if (study != NULL && !source->is_ignored) add_record(tally, study, source);
}

void evd_flow_add_step(struct evd_flow_tally *tally, const struct evd_external_step *step) {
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
    struct evd_flow_result result = {kinds[step->kind.value].key, step->reason};
    if (kinds[step->kind.value].has_source)
        add_unlisted(tally, &source, result, step->count);
    else if (step->kind.value != EVD_NONE_OF_external_step_kind)
        add(tally, result.key, no_label, evd_uuid_nil(), step->count);
}

/* Bounded, in case damaged aliases form a cycle. */
static struct counted_study *primary_of(const struct evd_flow_tally *tally, struct counted_study *study) {
    for (size_t depth = 0; depth < tally->study_count; depth++) {
        struct counted_study *next = evd_uuid_map_get(&tally->studies_by_id, study->merged_into);
        if (next == NULL) break;
        study = next;
    }
    return study;
}

/* One record of a study and its aliases goes on, from a database or register if possible. The rest are duplicates. */
static void add_primary(struct evd_flow_tally *tally, struct counted_study *study) {
    if (study->representative[DATABASES] == NULL && study->representative[OTHER_METHODS] == NULL)
        add_record(tally, study, study->source);
    enum column column = study->representative[DATABASES] != NULL ? DATABASES : OTHER_METHODS;
    study->representative[column]->records[column]--;
    add_result(tally, column, study->result, study->id, 1);
    if (study->result.key != EVD_FLOW_INCLUDED) return;
    add(tally, EVD_FLOW_NEW_STUDIES, no_label, study->id, 1);
    add(tally, EVD_FLOW_NEW_REPORTS, no_label, study->id, 1);
}

static void add_results(struct evd_flow_tally *tally) {
    for (struct counted_study *study = tally->studies; study != NULL; study = study->next) {
        struct counted_study *primary = primary_of(tally, study);
        for (enum column column = DATABASES; column < COLUMNS; column++)
            if (primary->representative[column] == NULL)
                primary->representative[column] = study->representative[column];
    }
    for (struct counted_study *study = tally->studies; study != NULL; study = study->next)
        if (evd_uuid_is_nil(study->merged_into)) add_primary(tally, study);
    for (const struct counted_study *study = tally->studies; study != NULL; study = study->next)
        for (enum column column = DATABASES; column < COLUMNS; column++)
            add_result(tally, column, duplicate, study->id, study->records[column]);
}

static int largest_first(const void *a, const void *b) {
    const struct evd_flow_part *left = a, *right = b;
    return left->n != right->n ? (left->n < right->n) - (left->n > right->n)
                               : evd_text_compare(left->label, right->label);
}

static int by_bytes(const void *a, const void *b) {
    return memcmp(a, b, sizeof(struct evd_flow_entry));
}

/* Do the numbers that were entered by hand fit the counted ones? Warns about each that does not. */
static bool check_entered_counts(struct evd_flow_tally *tally) {
    const struct evd_flow_count *counts = tally->counts;
    int64_t pooled_reports = counts[EVD_FLOW_POOLED_REPORTS].n, reports = counts[EVD_FLOW_NEW_REPORTS].n;
    const struct {
        enum evd_flow_key key;
        int64_t most;
    } bounds[] = {
        {EVD_FLOW_ADDITIONAL_REPORTS, reports == 0 ? 0 : reports - 1},
        {EVD_FLOW_POOLED_STUDIES, pooled_reports > 0 && pooled_reports < counts[EVD_FLOW_TOTAL_STUDIES].n
                                      ? pooled_reports
                                      : counts[EVD_FLOW_TOTAL_STUDIES].n},
        /* Earlier studies have a report each, even if nobody entered their number. */
        {EVD_FLOW_POOLED_REPORTS, counts[EVD_FLOW_PREVIOUS_REPORTS].n > 0
                                      ? counts[EVD_FLOW_TOTAL_REPORTS].n
                                      : reports + counts[EVD_FLOW_PREVIOUS_STUDIES].n},
    };
    size_t before = tally->warning_count;
    for (size_t i = 0; i < sizeof bounds / sizeof *bounds; i++)
        if (counts[bounds[i].key].n > bounds[i].most)
            warn(tally, evd_text_print(tally->arena, "%s: %lld were entered, but the other numbers allow at most %lld.",
                                       definitions[bounds[i].key].label, (long long)counts[bounds[i].key].n,
                                       (long long)bounds[i].most));
    return tally->warning_count == before;
}

struct evd_flow *evd_flow_finish(struct evd_flow_tally *tally, const struct evd_flow_rules *rules,
                                 struct evd_text *ret_entries) {
    struct evd_flow_count *counts = tally->counts;
    add_results(tally);
    /* Additional reports may be recorded before they are included. At least one study remains. */
    int64_t additional = counts[EVD_FLOW_ADDITIONAL_REPORTS].n, reports = counts[EVD_FLOW_NEW_REPORTS].n;
    if (additional >= reports) additional = reports == 0 ? 0 : reports - 1;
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
    int64_t unfinished = counts[EVD_FLOW_UNSCREENED].n + counts[EVD_FLOW_UNASSESSED].n +
                         counts[EVD_FLOW_OTHER_UNSCREENED].n + counts[EVD_FLOW_OTHER_UNASSESSED].n;
    bool is_consistent = check_entered_counts(tally);
    struct evd_flow flow = {.complete = unfinished == 0 && !tally->is_importing && is_consistent,
                            .warnings = {tally->warnings, tally->warning_count},
                            .profiles = {EVD_NEW_ARRAY(tally->arena, evd_uuid, rules->count), rules->count},
                            .counts = {counts, EVD_FLOW_NONE},
                            .studies_digest = evd_flow_entries_digest(*ret_entries, tally->arena)};
    for (size_t i = 0; i < rules->count; i++)
        flow.profiles.items[i] = rules->profiles[i].head->base.id;
    return evd_arena_copy(tally->arena, &flow, sizeof flow);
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
