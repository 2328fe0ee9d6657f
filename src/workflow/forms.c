#include "evidenced/workflow/forms.h"

#include "evidenced/records/keys.h"
#include "evidenced/runtime/reader.h"

static const struct evd_form *const *read_heads(struct evd_call *call, size_t *ret_count) {
    enum { FIRST_LIMIT = 64 };
    const struct evd_form *const *heads;
    struct evd_scan scan = {.index = EVD_INDEX_forms, .limit = FIRST_LIMIT};
    evd_reader_fetch(call);
    for (;; scan.limit *= 4) {
        evd_reader_scan(call, &scan, &heads, ret_count);
        if (*ret_count < scan.limit) return heads;
    }
}

struct evd_published_forms evd_published_forms_read(struct evd_call *call) {
    struct evd_arena *arena = evd_call_arena(call);
    size_t count;
    const struct evd_form *const *heads = read_heads(call, &count);
    const struct evd_form_version **versions = EVD_NEW_ARRAY(arena, const struct evd_form_version *, count);
    for (size_t i = 0; i < count; i++) {
        evd_uuid id = evd_form_version_id(call->ids.project, heads[i]->base.id, heads[i]->published_seq);
        if (heads[i]->published_seq > 0) EVD_WANT(call, FORM_VERSION, id, &versions[i]);
        if (i + 1 == count || (i + 1) % EVD_LIMIT_PAGE == 0) evd_reader_fetch(call);
    }
    struct evd_published_forms forms = {.items = EVD_NEW_ARRAY(arena, const struct evd_definition *, count)};
    for (size_t i = 0; i < count; i++)
        if (versions[i] != NULL) forms.items[forms.count++] = evd_definition_compile(versions[i], arena);
    return forms;
}
