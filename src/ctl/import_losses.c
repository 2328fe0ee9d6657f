#include "import_losses.h"

#include "say.h"

#include <string.h>

static bool has(const json_t *operation, const char *member, const char *value) {
    return strcmp(evd_ctl_member(operation, member), value) == 0;
}

static json_int_t count_of(const json_t *operation, const char *member) {
    return json_integer_value(json_object_get(json_object_get(operation, "counts"), member));
}

static bool is_attempt(const json_t *operation) {
    return json_is_true(json_object_get(operation, "dryRun")) || has(operation, "status", "refused");
}

/* A file without usable records is replaced by another of its source. */
static bool is_same_file(const json_t *attempt, const json_t *other) {
    const char *digest = evd_ctl_member(json_object_get(attempt, "report"), "fileDigest");
    if (digest[0] == '\0' || count_of(attempt, "added") + count_of(attempt, "matched") == 0)
        return has(other, "source", evd_ctl_member(attempt, "source"));
    return has(json_object_get(other, "report"), "fileDigest", digest);
}

/* The list is newest first. A later attempt is reported in this one's place. */
static bool is_superseded(const json_t *operations, size_t at) {
    for (size_t i = 0; i < at; i++) {
        const json_t *later = json_array_get(operations, i);
        if (has(later, "kind", "import") && is_same_file(json_array_get(operations, at), later)) return true;
    }
    return false;
}

static bool is_set(const json_t *member) {
    return member != NULL && !json_is_null(member);
}

bool evd_ctl_report_import_losses(struct evd_ctl *ctl, const json_t *operations) {
    json_int_t skipped = 0;
    bool lacks_file = false;
    for (size_t i = 0; i < json_array_size(operations); i++) {
        const json_t *operation = json_array_get(operations, i);
        if (!has(operation, "kind", "import")) continue;
        if (!is_attempt(operation)) {
            if (has(operation, "status", "succeeded") && !is_set(json_object_get(operation, "undoneBy")))
                skipped += count_of(operation, "refused");
            continue;
        }
        if (is_set(json_object_get(json_object_get(operation, "report"), "repeats")) || is_superseded(operations, i))
            continue;
        const char *source = evd_ctl_member(operation, "source");
        evd_ctl_complain(ctl, "Not imported: %s.", source[0] == '\0' ? "a file" : source);
        lacks_file = true;
    }
    if (skipped > 0) evd_ctl_complain(ctl, "Unusable records that the imports skipped: %lld.", (long long)skipped);
    return lacks_file || skipped > 0;
}
