#include "evidenced/domain/studies/study_patch.h"

#include "evidenced/base/sha256.h"
#include "evidenced/domain/studies/external.h"
#include "evidenced/records/bson.h"

struct evd_text evd_study_content_hash(const struct evd_study *study, struct evd_arena *arena) {
    struct evd_study content = *study;
    content.base.version = content.fold_sequence = content.maintenance_sequence = 0;
    content.base.stamp = 0;
    content.bulk_lock = NULL;
    content.capture_log = NULL;
    content.lock_token = (struct evd_text){0};
    struct evd_image image = evd_bson_encode(&evd_type_study, &content, arena);
    struct evd_sha256 hash = evd_sha256_of(image.bson, image.size_bytes);
    return evd_text_copy(arena, (struct evd_text){(const char *)hash.bytes, sizeof hash.bytes});
}

struct evd_text evd_study_data_hash(const struct evd_study *study, struct evd_arena *arena) {
    struct evd_study data = {.base = study->base,
                             .external_decisions = study->external_decisions,
                             .external_values = study->external_values};
    struct evd_study_row row = evd_study_row_of(study);
    evd_study_set_fields(&data, &row, EVD_FIELDS_ALL);
    return evd_study_content_hash(&data, arena);
}

static int compare_keys(const void *left, const void *right) {
    const struct evd_external_decision *a = left, *b = right;
    int order = evd_uuid_compare(a->stage, b->stage);
    return order != 0 ? order : evd_uuid_compare(a->reviewer, b->reviewer);
}

static void sort_decisions(struct evd_external_decision *decisions, size_t count) {
    if (count > 1) qsort(decisions, count, sizeof *decisions, compare_keys);
}

static const struct evd_external_decision *find_decision(const struct evd_study *study,
                                                         const struct evd_external_decision *key) {
    for (size_t i = 0; i < study->external_decisions.count; i++)
        if (compare_keys(&study->external_decisions.items[i], key) == 0) return &study->external_decisions.items[i];
    return NULL;
}

static bool decisions_agree(const struct evd_external_decision *a, const struct evd_external_decision *b) {
    return a->verdict.value == b->verdict.value && a->unsure == b->unsure && evd_text_equal(a->reason, b->reason) &&
           evd_text_equal(a->notes, b->notes);
}

/* Decisions stay sorted, so that the inverse patch restores the same bytes. */
struct evd_study *evd_study_patched(const struct evd_study *study, const struct evd_study_patch *patch,
                                    struct evd_arena *arena) {
    struct evd_study *patched = evd_arena_copy(arena, study, sizeof *study);
    evd_study_set_fields(patched, patch->values, (unsigned)patch->fields);
    if (patch->fields & EVD_FIELDS_TITLE) patched->former_title_key = patch->former_title_key;
    evd_external_values_patch(patched, patch, arena);
    if (patch->decisions.count == 0) return patched;
    const struct evd_study edits = {.external_decisions = {patch->decisions.items, patch->decisions.count}};
    struct evd_external_decision *all =
        EVD_NEW_ARRAY(arena, struct evd_external_decision, study->external_decisions.count + patch->decisions.count);
    size_t count = 0;
    for (size_t i = 0; i < study->external_decisions.count; i++)
        if (find_decision(&edits, &study->external_decisions.items[i]) == NULL)
            all[count++] = study->external_decisions.items[i];
    for (size_t i = 0; i < patch->decisions.count; i++)
        if (patch->decisions.items[i].verdict.value != 0) all[count++] = patch->decisions.items[i];
    sort_decisions(all, count);
    patched->external_decisions.items = count == 0 ? NULL : all;
    patched->external_decisions.count = count;
    return patched;
}

static void diff_decisions(const struct evd_study *from, const struct evd_study *to, struct evd_study_patch *patch,
                           struct evd_arena *arena) {
    size_t capacity = from->external_decisions.count + to->external_decisions.count;
    if (capacity == 0) return;
    struct evd_external_decision *edits = EVD_NEW_ARRAY(arena, struct evd_external_decision, capacity);
    for (size_t i = 0; i < to->external_decisions.count; i++) {
        const struct evd_external_decision *decision = &to->external_decisions.items[i],
                                           *old = find_decision(from, decision);
        if (old == NULL || !decisions_agree(old, decision)) edits[patch->decisions.count++] = *decision;
    }
    for (size_t i = 0; i < from->external_decisions.count; i++) {
        const struct evd_external_decision *old = &from->external_decisions.items[i];
        if (find_decision(to, old) == NULL)
            edits[patch->decisions.count++] =
                (struct evd_external_decision){.stage = old->stage, .reviewer = old->reviewer};
    }
    sort_decisions(edits, patch->decisions.count);
    patch->decisions.items = edits;
}

struct evd_study_patch *evd_study_diff(const struct evd_study *from, const struct evd_study *to,
                                       struct evd_arena *arena) {
    struct evd_study_patch *patch = EVD_NEW(arena, struct evd_study_patch);
    struct evd_study_row old = evd_study_row_of(from), row = evd_study_row_of(to);
    struct evd_study changed = {.year = 0};
    patch->fields = EVD_FIELDS_ALL & ~evd_study_row_equal_fields(&old, &row);
    evd_study_set_fields(&changed, &row, (unsigned)patch->fields);
    patch->values = EVD_NEW(arena, struct evd_study_row);
    *patch->values = evd_study_row_of(&changed);
    if (patch->fields & EVD_FIELDS_TITLE) patch->former_title_key = to->former_title_key;
    diff_decisions(from, to, patch, arena);
    evd_external_values_diff(from, to, patch, arena);
    return patch;
}

bool evd_study_patch_overwrites(const struct evd_study *study, const struct evd_study_patch *patch) {
    for (size_t i = 0; i < patch->decisions.count; i++) {
        const struct evd_external_decision *decision = &patch->decisions.items[i],
                                           *old = find_decision(study, decision);
        if (old != NULL && decision->verdict.value != 0 && !decisions_agree(old, decision)) return true;
    }
    return false;
}

static bool has_note(struct evd_text notes, struct evd_text note) {
    return note.size_bytes == 0 ||
           (notes.size_bytes > 0 && memmem(notes.bytes, notes.size_bytes, note.bytes, note.size_bytes) != NULL);
}

struct evd_text evd_notes_join(struct evd_text first, struct evd_text second, struct evd_arena *arena) {
    if (has_note(first, second)) return first;
    if (has_note(second, first)) return second;
    return evd_text_print(arena, EVD_TEXT_FMT "\n" EVD_TEXT_FMT, EVD_TEXT_ARG(first), EVD_TEXT_ARG(second));
}

bool evd_study_patch_join_decisions(const struct evd_study *study, struct evd_study_patch *patch,
                                    struct evd_arena *arena) {
    if (patch->decisions.count == 0) return true;
    struct evd_external_decision *joined =
        evd_arena_copy(arena, patch->decisions.items, patch->decisions.count * sizeof *joined);
    for (struct evd_external_decision *decision = joined; decision < joined + patch->decisions.count; decision++) {
        const struct evd_external_decision *old = find_decision(study, decision);
        if (old == NULL || decision->verdict.value == 0) continue;
        if (old->verdict.value != decision->verdict.value || old->unsure != decision->unsure) return false;
        if (old->reason.size_bytes > 0) {
            if (decision->reason.size_bytes > 0 && !evd_text_equal_ignoring_case(old->reason, decision->reason))
                return false;
            decision->reason = old->reason;
        }
        decision->notes = evd_notes_join(old->notes, decision->notes, arena);
        if (decision->notes.size_bytes > EVD_LIMIT_LOAD_NOTE_BYTES) return false;
    }
    patch->decisions.items = joined;
    return true;
}

unsigned evd_study_corrected_fields(const struct evd_study *study, const struct evd_study_row *imported) {
    const struct evd_study_row row = evd_study_row_of(study);
    if (study->metadata_seq == 0) return 0;
    return imported == NULL ? evd_study_row_fields(&row) : EVD_FIELDS_ALL & ~evd_study_row_equal_fields(&row, imported);
}

static bool equal_without_returns(struct evd_text a, struct evd_text b) {
    for (size_t i = 0, j = 0;; i++, j++) {
        while (i < a.size_bytes && a.bytes[i] == '\r')
            i++;
        while (j < b.size_bytes && b.bytes[j] == '\r')
            j++;
        if (i == a.size_bytes || j == b.size_bytes) return i == a.size_bytes && j == b.size_bytes;
        if (a.bytes[i] != b.bytes[j]) return false;
    }
}

unsigned evd_study_patch_edited_fields(const struct evd_study *study, const struct evd_study_patch *patch) {
    struct evd_study_row row = evd_study_row_of(study);
    unsigned fields = (unsigned)patch->fields;
    for (size_t i = 0; i < EVD_STUDY_FIELDS; i++)
        if (i != EVD_STUDY_YEAR &&
            equal_without_returns(evd_study_row_text(&row, i), evd_study_row_text(patch->values, i)))
            fields &= ~(1U << i);
    return fields;
}
