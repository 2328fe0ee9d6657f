#include "evidenced/workflow/forms.h"

#include "evidenced/records/keys.h"
#include "evidenced/runtime/reader.h"

enum { USUAL_FORMS = 64 };

struct evd_published_forms evd_published_forms_read(struct evd_call *call) {
    struct evd_arena *arena = evd_call_arena(call);
    const struct evd_form *const *heads;
    evd_reader_fetch(call);
    size_t count = evd_reader_scan_all(call, (struct evd_scan){.index = EVD_INDEX_forms, .limit = USUAL_FORMS}, &heads);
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
