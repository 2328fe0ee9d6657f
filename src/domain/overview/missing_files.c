#include "evidenced/domain/overview/missing_files.h"

#include "evidenced/records/list.h"

#include <assert.h>

struct attempt {
    struct evd_text name;
    evd_uuid digest; /* nil: it had no usable record */
    int64_t at;
};

static const struct evd_named_file *find(const struct evd_named_file *files, size_t count, struct evd_text name) {
    for (size_t i = 0; i < count; i++)
        if (evd_text_equal(files[i].name, name)) return &files[i];
    return NULL;
}

static struct evd_text name_of(const struct evd_operation *import) {
    if (import->report != NULL && import->report->file_name.size_bytes > 0) return import->report->file_name;
    return import->source.size_bytes > 0 ? import->source : EVD_TEXT("a file");
}

static evd_uuid digest_of(const struct evd_operation *import) {
    return import->report == NULL ? evd_uuid_nil() : import->report->file_digest;
}

static bool is_attempt(const struct evd_operation *import) {
    return import->dry_run || import->status.value == EVD_OPERATION_REFUSED;
}

static bool is_same_file(struct attempt attempt, const struct evd_operation *import) {
    return evd_uuid_is_nil(attempt.digest) ? evd_text_equal(attempt.name, name_of(import))
                                           : evd_uuid_equal(attempt.digest, digest_of(import));
}

/* A later attempt at the same file is listed in this one's place. */
static bool is_superseded(struct attempt attempt, const struct evd_operation *const *later, size_t count) {
    for (size_t i = 0; i < count; i++)
        if (later[i]->requested_at >= attempt.at && is_same_file(attempt, later[i])) return true;
    return false;
}

/* Imports of one millisecond are in any order, so a real one counts wherever it stands. */
static bool has_arrived(struct attempt attempt, const struct evd_operation *const *imports, size_t count) {
    for (size_t i = 0; i < count; i++)
        if (!is_attempt(imports[i]) && is_superseded(attempt, &imports[i], 1)) return true;
    return false;
}

static void add_name(struct evd_texts *names, struct evd_text name) {
    for (size_t i = 0; i < names->count; i++)
        if (evd_text_equal(names->items[i], name)) return;
    names->items[names->count++] = name;
}

struct evd_texts evd_missing_files_list(const struct evd_operation *const *imports, size_t count,
                                        const struct evd_missing_files *stored, struct evd_arena *arena) {
    static const struct evd_missing_files none;
    const struct evd_missing_files *files = stored == NULL ? &none : stored;
    assert(count <= EVD_REMEMBERED_FILES);
    struct evd_texts names = {EVD_NEW_ARRAY(arena, struct evd_text, files->reported.count + count), 0};
    /* Whether a file arrived before then is not known. */
    const int64_t known_from = count == EVD_REMEMBERED_FILES ? imports[count - 1]->requested_at : 0;
    for (size_t i = 0; i < files->reported.count; i++) {
        const struct attempt attempt = {.name = files->reported.items[i].name, .at = files->reported.items[i].at};
        if (attempt.at >= known_from && !is_superseded(attempt, imports, count)) add_name(&names, attempt.name);
    }
    for (size_t i = count; i-- > 0;) {
        const struct evd_operation *import = imports[i];
        /* A load's import of its new studies has no digest, and is no search. */
        if (!is_attempt(import) || evd_uuid_is_nil(digest_of(import)) || import->report->repeats != NULL) continue;
        const struct attempt attempt = {.name = name_of(import),
                                        .digest =
                                            import->added + import->matched > 0 ? digest_of(import) : evd_uuid_nil(),
                                        .at = import->requested_at};
        const struct evd_named_file *dismissal = find(files->dismissed.items, files->dismissed.count, attempt.name);
        if (dismissal != NULL && dismissal->at >= attempt.at) continue;
        if (!is_superseded(attempt, imports, i) && !has_arrived(attempt, imports, count))
            add_name(&names, attempt.name);
    }
    return names;
}

/* The entry that a new one for this name replaces. NULL if there is room. */
static const struct evd_named_file *replaced_by(const struct evd_named_file *files, size_t count,
                                                struct evd_text name) {
    const struct evd_named_file *same = find(files, count, name);
    return same == NULL && count == EVD_REMEMBERED_FILES ? files : same;
}

void evd_missing_files_report(struct evd_missing_files *files, struct evd_named_file file, struct evd_arena *arena) {
    const struct evd_named_file *old = replaced_by(files->reported.items, files->reported.count, file.name);
    if (old != NULL) EVD_LIST_PUT(arena, files->reported, old, NULL);
    EVD_LIST_PUT(arena, files->reported, NULL, &file);
}

void evd_missing_files_dismiss(struct evd_missing_files *files, struct evd_named_file file, struct evd_arena *arena) {
    const struct evd_named_file *report = find(files->reported.items, files->reported.count, file.name),
                                *old = replaced_by(files->dismissed.items, files->dismissed.count, file.name);
    if (report != NULL) EVD_LIST_PUT(arena, files->reported, report, NULL);
    if (old != NULL) EVD_LIST_PUT(arena, files->dismissed, old, NULL);
    EVD_LIST_PUT(arena, files->dismissed, NULL, &file);
}
