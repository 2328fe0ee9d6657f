#include "evidenced/domain/references/other_fields.h"

#include "evidenced/base/arena.h"

#include <assert.h>

struct evd_other_fields evd_other_fields_of(const struct evd_citation *citation, bool with_decisions,
                                            struct evd_arena *arena) {
    struct evd_other_fields shown = {0};
    if (citation == NULL) return shown;
    shown.items = EVD_NEW_ARRAY(arena, struct evd_other_field, citation->other_fields.count);
    for (size_t i = 0; i < citation->other_fields.count; i++) {
        const struct evd_other_field *field = &citation->other_fields.items[i];
        bool may_decide = field->kind.size_bytes == 0 || evd_text_equal(field->kind, EVD_TEXT(EVD_OTHER_NOTE));
        if (with_decisions || !may_decide) shown.items[shown.count++] = *field;
    }
    return shown;
}

static size_t total_bytes(struct evd_other_fields fields, size_t each_bytes) {
    size_t total = 0;
    for (size_t i = 0; i < fields.count; i++)
        total += fields.items[i].value.size_bytes < each_bytes ? fields.items[i].value.size_bytes : each_bytes;
    return total;
}

void evd_other_fields_fit(struct evd_other_fields fields, size_t limit_bytes) {
    if (total_bytes(fields, SIZE_MAX) <= limit_bytes) return;
    size_t fits = 0, exceeds = limit_bytes + 1;
    while (exceeds - fits > 1) {
        size_t middle = (fits + exceeds) / 2;
        if (total_bytes(fields, middle) <= limit_bytes)
            fits = middle;
        else
            exceeds = middle;
    }
    for (size_t i = 0; i < fields.count; i++) {
        fields.items[i].is_shortened |= fields.items[i].value.size_bytes > fits;
        fields.items[i].value = evd_text_cut(fields.items[i].value, fits);
    }
    assert(total_bytes(fields, SIZE_MAX) <= limit_bytes);
}
