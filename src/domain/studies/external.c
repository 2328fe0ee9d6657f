#include "evidenced/domain/studies/external.h"

#include "evidenced/records/bson.h"
#include "evidenced/records/list.h"

#include <stdlib.h>

#define MARKER_PREFIX "stage:"

void evd_decision_counts_add(struct evd_decision_count **items, size_t *count,
                             const struct evd_external_decision *decision, struct evd_arena *arena) {
    size_t at = 0;
    while (at < *count && !evd_uuid_equal((*items)[at].reviewer, decision->reviewer))
        at++;
    if (decision->verdict.value == 0 || at == EVD_LIMIT_PAGE) return;
    if (at == *count)
        *items = evd_list_put(arena, *items, count, sizeof **items, NULL,
                              &(struct evd_decision_count){.reviewer = decision->reviewer});
    (*items)[at].includes += decision->verdict.value == EVD_VERDICT_INCLUDE;
    (*items)[at].maybes += decision->unsure;
    (*items)[at].excludes += decision->verdict.value == EVD_VERDICT_EXCLUDE;
}

bool evd_external_is_id(const struct evd_external_value *value) {
    return evd_uuid_is_nil(value->reviewer) && !evd_text_equal(value->question, EVD_TEXT(EVD_EXTERNAL_LABEL));
}

struct evd_texts evd_external_labels(const struct evd_study *study, evd_uuid stage, struct evd_arena *arena) {
    struct evd_texts labels = {.items = EVD_NEW_ARRAY(arena, struct evd_text, study->external_values.count)};
    for (size_t i = 0; i < study->external_values.count; i++) {
        const struct evd_external_value *value = &study->external_values.items[i];
        if (evd_uuid_equal(value->stage, stage) && evd_uuid_is_nil(value->reviewer) && !evd_external_is_id(value))
            labels.items[labels.count++] = value->value.text;
    }
    return labels;
}

evd_uuid evd_external_digest(const struct evd_answer_value *value) {
    struct evd_sha256 digest = evd_answer_digest(value, (struct evd_text){0});
    return evd_uuid_derive("externalValue", &(struct evd_text){(const char *)digest.bytes, sizeof digest.bytes}, 1);
}

struct evd_external_value evd_external_value_of(evd_uuid stage, evd_uuid reviewer, const struct evd_answer *answer,
                                                struct evd_arena *arena) {
    struct evd_external_value value = {.stage = stage,
                                       .reviewer = reviewer,
                                       .context =
                                           evd_answer_context(answer->question, answer->path, answer->path_count),
                                       .question = evd_text_copy(arena, answer->question),
                                       .value = *answer->value,
                                       .removes = answer->value->kind == EVD_ANSWER_NONE};
    if (!value.removes) value.digest = evd_external_digest(answer->value);
    if (answer->path_count == 0) return value;
    value.path.items = EVD_NEW_ARRAY(arena, struct evd_text, 2 * answer->path_count);
    for (size_t i = 0; i < answer->path_count; i++) {
        value.path.items[value.path.count++] = evd_text_copy(arena, answer->path[i].question);
        value.path.items[value.path.count++] = evd_text_copy(arena, answer->path[i].element);
    }
    return value;
}

struct evd_answer evd_external_answer(const struct evd_external_value *value, struct evd_arena *arena) {
    size_t count = value->path.count / 2;
    if (count == 0) return (struct evd_answer){.question = value->question, .value = &value->value};
    struct evd_path_step *path = EVD_NEW_ARRAY(arena, struct evd_path_step, count);
    for (size_t i = 0; i < count; i++)
        path[i] = (struct evd_path_step){.question = value->path.items[2 * i], .element = value->path.items[2 * i + 1]};
    return (struct evd_answer){.question = value->question, .path = path, .path_count = count, .value = &value->value};
}

static bool is_same_outcome(const struct evd_untaken_outcome *a, const struct evd_untaken_outcome *b) {
    return evd_uuid_equal(a->form, b->form) && evd_text_equal(a->option, b->option) && evd_text_equal(a->name, b->name);
}

/* The union, in the arena. Returns its size. */
static size_t unite(struct evd_untaken_outcome **items, size_t count, const struct evd_untaken_outcome *added,
                    size_t added_count, struct evd_arena *arena) {
    if (added_count == 0) return count;
    struct evd_untaken_outcome *all = EVD_NEW_ARRAY(arena, struct evd_untaken_outcome, count + added_count);
    for (size_t i = 0; i < count; i++)
        all[i] = (*items)[i];
    for (size_t i = 0; i < added_count && count < EVD_UNTAKEN_OUTCOMES; i++) {
        size_t at = 0;
        while (at < count && !is_same_outcome(&all[at], &added[i]))
            at++;
        if (at == count) all[count++] = added[i];
    }
    *items = all;
    return count;
}

void evd_external_value_add_untaken(struct evd_external_value *value, const struct evd_untaken_outcome *outcomes,
                                    size_t count, struct evd_arena *arena) {
    value->untaken.count = unite(&value->untaken.items, value->untaken.count, outcomes, count, arena);
}

void evd_study_adopt_untaken(struct evd_study *study, const struct evd_external_value *value, evd_uuid form,
                             int64_t now_ms, struct evd_arena *arena) {
    if (value->untaken.count == 0) return;
    struct evd_untaken_outcome *adopted = EVD_NEW_ARRAY(arena, struct evd_untaken_outcome, value->untaken.count);
    for (size_t i = 0; i < value->untaken.count; i++) {
        adopted[i] = value->untaken.items[i];
        adopted[i].form = form;
        adopted[i].adopted_at = now_ms;
    }
    study->untaken.count = unite(&study->untaken.items, study->untaken.count, adopted, value->untaken.count, arena);
}

static bool have_same_untaken(const struct evd_external_value *a, const struct evd_external_value *b) {
    for (size_t i = 0; i < a->untaken.count && i < b->untaken.count; i++)
        if (!is_same_outcome(&a->untaken.items[i], &b->untaken.items[i])) return false;
    return a->untaken.count == b->untaken.count;
}

static int compare_paths(const struct evd_external_value *a, const struct evd_external_value *b) {
    int order = evd_uuid_compare(a->stage, b->stage);
    if (order == 0) order = evd_uuid_compare(a->reviewer, b->reviewer);
    return order != 0 ? order : evd_uuid_compare(a->context, b->context);
}

static int compare_values(const struct evd_external_value *a, const struct evd_external_value *b) {
    int order = compare_paths(a, b);
    return order != 0 ? order : evd_uuid_compare(a->digest, b->digest);
}

static int compare_items(const void *a, const void *b) {
    return compare_values(a, b);
}

void evd_external_values_sort(struct evd_external_value *values, size_t count) {
    qsort(values, count, sizeof *values, compare_items);
}

/* The position of the first value that does not sort before `key`. */
static size_t lower_bound(const struct evd_external_value *values, size_t count, const struct evd_external_value *key) {
    size_t low = 0;
    while (low < count) {
        size_t middle = low + (count - low) / 2;
        if (compare_values(&values[middle], key) < 0)
            low = middle + 1;
        else
            count = middle;
    }
    return low;
}

void evd_external_values_patch(struct evd_study *study, const struct evd_study_patch *patch, struct evd_arena *arena) {
    size_t count = study->external_values.count;
    if (patch->external.count == 0) return;
    struct evd_external_value *all = EVD_NEW_ARRAY(arena, struct evd_external_value, count + patch->external.count);
    if (count > 0) memcpy(all, study->external_values.items, count * sizeof *all);
    for (size_t i = 0; i < patch->external.count; i++) {
        const struct evd_external_value *edit = &patch->external.items[i];
        size_t start = lower_bound(all, count, edit), end = start, added = edit->removes ? 0 : 1;
        while (end < count && (evd_uuid_is_nil(edit->digest) ? compare_paths : compare_values)(&all[end], edit) == 0)
            end++;
        if (added > 0 && end > start) {
            evd_external_value_add_untaken(&all[start], edit->untaken.items, edit->untaken.count, arena);
            continue;
        }
        memmove(all + start + added, all + end, (count - end) * sizeof *all);
        count = count + added - (end - start);
        if (added > 0) all[start] = *edit;
    }
    study->external_values.items = count == 0 ? NULL : all;
    study->external_values.count = count;
}

void evd_external_values_diff(const struct evd_study *from, const struct evd_study *to, struct evd_study_patch *patch,
                              struct evd_arena *arena) {
    const struct evd_external_value *old = from->external_values.items, *wanted = to->external_values.items;
    size_t old_count = from->external_values.count, wanted_count = to->external_values.count;
    if (old == wanted && old_count == wanted_count) return;
    patch->external.items = EVD_NEW_ARRAY(arena, struct evd_external_value, old_count + wanted_count);
    for (size_t i = 0, j = 0; i < old_count || j < wanted_count;) {
        int order = i == old_count ? 1 : -1;
        if (i < old_count && j < wanted_count) order = compare_values(&old[i], &wanted[j]);
        const bool is_replaced = order == 0 && !have_same_untaken(&old[i], &wanted[j]);
        if (order < 0 || is_replaced) {
            patch->external.items[patch->external.count] = old[i];
            patch->external.items[patch->external.count++].removes = true;
        }
        if (order > 0 || is_replaced) patch->external.items[patch->external.count++] = wanted[j];
        i += order <= 0;
        j += order >= 0;
    }
}

bool evd_external_values_fit(const struct evd_study *study, struct evd_arena *arena) {
    const struct evd_study_patch all = {.external = {study->external_values.items, study->external_values.count}};
    return all.external.count <= EVD_EXTERNAL_VALUES &&
           evd_bson_encode(&evd_type_study_patch, &all, arena).size_bytes <= EVD_EXTERNAL_BYTES;
}

size_t evd_external_batch_limit(const struct evd_operation *operation, size_t limit) {
    enum { BATCH_VALUES = 8000 };
    if (operation == NULL || operation->result == NULL || operation->result->bulk == NULL) return limit;
    size_t fitting = 1 + BATCH_VALUES / ((size_t)operation->result->bulk->most_values + 1);
    return fitting < limit ? fitting : limit;
}

size_t evd_external_count(const struct evd_study *study, evd_uuid stage) {
    size_t count = 0;
    for (size_t i = 0; i < study->external_decisions.count; i++)
        count += evd_uuid_equal(study->external_decisions.items[i].stage, stage);
    for (size_t i = 0; i < study->external_values.count; i++)
        count += evd_uuid_equal(study->external_values.items[i].stage, stage);
    return count;
}

struct evd_text evd_marker_of(evd_uuid stage, struct evd_arena *arena) {
    char id[EVD_UUID_TEXT_BYTES + 1];
    evd_uuid_format(stage, id);
    return evd_text_print(arena, MARKER_PREFIX "%s", id);
}

evd_uuid evd_marker_stage(struct evd_text marker) {
    size_t skipped = strlen(MARKER_PREFIX);
    evd_uuid stage = evd_uuid_nil();
    if (evd_text_starts_with(marker, EVD_TEXT(MARKER_PREFIX)))
        (void)evd_uuid_parse((struct evd_text){marker.bytes + skipped, marker.size_bytes - skipped}, &stage);
    return stage;
}

bool evd_markers_contain(struct evd_texts markers, evd_uuid stage) {
    for (size_t i = 0; i < markers.count; i++)
        if (evd_uuid_equal(evd_marker_stage(markers.items[i]), stage)) return true;
    return false;
}

struct evd_outcome evd_ownership_refuse(const struct evd_study *stored, const struct evd_study *written) {
    for (size_t i = 0; i < stored->canonical_scopes.count; i++) {
        evd_uuid stage = evd_marker_stage(stored->canonical_scopes.items[i]);
        if (evd_external_count(written, stage) > evd_external_count(stored, stage))
            return evd_refused(EVD_REASON_OWNERSHIP,
                               EVD_TEXT("This stage was adopted and takes no more external data."));
    }
    return evd_ok();
}

void evd_capture_append(struct evd_study *study, const struct evd_capture_entry *entry, struct evd_arena *arena) {
    struct evd_capture_log *log = EVD_NEW(arena, struct evd_capture_log);
    if (study->capture_log != NULL) *log = *study->capture_log;
    study->capture_log = log;
    EVD_LIST_PUT(arena, log->entries, NULL, entry);
    if (log->entries.count <= EVD_CAPTURE_ENTRIES &&
        evd_bson_encode(&evd_type_capture_log, log, arena).size_bytes <= EVD_CAPTURE_BYTES)
        return;
    log->entries.count--;
    if (log->dropped++ == 0) log->dropped_from = entry->stamp;
}

void evd_capture_revert(struct evd_study *study, evd_uuid operation, struct evd_arena *arena) {
    if (study->capture_log == NULL) return;
    struct evd_capture_log *log = evd_arena_copy(arena, study->capture_log, sizeof *log);
    if (log->entries.count > 0 && evd_uuid_equal(log->entries.items[log->entries.count - 1].operation, operation))
        log->entries.count--;
    else if (log->dropped > 0)
        log->dropped--;
    study->capture_log = log->entries.count == 0 && log->dropped == 0 ? NULL : log;
}

void evd_conflicts_resolve(struct evd_form_session *session, struct evd_pins changes, struct evd_arena *arena) {
    if (session->conflicts.count == 0) return;
    struct evd_conflicting_answer *left = EVD_NEW_ARRAY(arena, struct evd_conflicting_answer, session->conflicts.count);
    size_t count = 0;
    for (size_t i = 0; i < session->conflicts.count; i++) {
        const struct evd_conflicting_answer *answer = &session->conflicts.items[i];
        if (evd_pins_find(changes, evd_answer_context(answer->question, answer->path.items, answer->path.count)) ==
            NULL)
            left[count++] = *answer;
    }
    session->conflicts.items = count == 0 ? NULL : left;
    session->conflicts.count = count;
}

struct evd_outcome evd_conflicts_refuse(const struct evd_form_session *session, struct evd_pins changes,
                                        struct evd_arena *arena) {
    if (session == NULL) return evd_ok();
    struct evd_form_session after = *session;
    evd_conflicts_resolve(&after, changes, arena);
    if (after.conflicts.items == NULL || after.conflicts.count == 0) return evd_ok();
    return (struct evd_outcome){.code = EVD_CONFLICTED_LEGACY_ANSWER,
                                .detail = evd_text_print(arena,
                                                         "Question " EVD_TEXT_FMT
                                                         " was adopted with conflicting values. Answer or withdraw "
                                                         "it first.",
                                                         EVD_TEXT_ARG(after.conflicts.items->question)),
                                .advice = "The session's `conflictingAnswers` lists them."};
}
