#include "evidenced/workflow/glossary.h"

#include "evidenced/records/keys.h"
#include "evidenced/records/list.h"
#include "evidenced/runtime/reader.h"

enum { BATCH_VERSIONS = 10 };

struct evd_uuids evd_forms_in_stages(const struct evd_workflow *workflow, struct evd_arena *arena) {
    struct evd_uuids ids = {.items = EVD_NEW_ARRAY(arena, evd_uuid, workflow->count)};
    for (size_t i = 0; i < workflow->count; i++) {
        evd_uuid id = workflow->stages[i].settings->form;
        if (!evd_uuid_is_nil(id) && !evd_uuids_contain(ids, id)) ids.items[ids.count++] = id;
    }
    evd_uuids_sort(ids);
    return ids;
}

struct evd_uuids evd_glossary_forms(const struct evd_workflow *workflow, struct evd_uuids more,
                                    struct evd_arena *arena) {
    struct evd_uuids forms = evd_forms_in_stages(workflow, arena);
    for (size_t i = 0; i < more.count; i++)
        if (!evd_uuids_contain(forms, more.items[i])) EVD_LIST_PUT(arena, forms, NULL, &more.items[i]);
    return forms;
}

/* The ids of at most `most` versions of each form, the newest last. */
static struct evd_uuids version_ids(struct evd_call *call, struct evd_uuids forms, int64_t most) {
    struct evd_arena *arena = evd_call_arena(call);
    const struct evd_form **heads = EVD_NEW_ARRAY(arena, const struct evd_form *, forms.count);
    const struct evd_deleted_definition **deleted =
        EVD_NEW_ARRAY(arena, const struct evd_deleted_definition *, forms.count);
    for (size_t i = 0; i < forms.count; i++) {
        EVD_WANT(call, FORM, forms.items[i], &heads[i]);
        EVD_WANT(call, DELETED_DEFINITION, forms.items[i], &deleted[i]);
    }
    evd_reader_fetch(call);
    struct evd_uuids ids = {0};
    for (size_t i = 0; i < forms.count; i++) {
        const int64_t last = heads[i] != NULL ? heads[i]->published_seq : deleted[i] != NULL ? deleted[i]->form_seq : 0;
        for (int64_t seq = last > most ? last - most + 1 : 1; seq <= last; seq++)
            *EVD_LIST_APPEND(arena, ids) = evd_form_version_id(call->ids.project, forms.items[i], seq);
    }
    return ids;
}

static bool add_versions(struct evd_call *call, struct evd_uuids ids, evd_stamp cut, struct evd_glossary *glossary) {
    struct evd_arena *arena = evd_call_arena(call);
    const struct evd_form_version **versions = EVD_NEW_ARRAY(arena, const struct evd_form_version *, ids.count);
    for (size_t i = 0; i < ids.count; i++)
        EVD_WANT(call, FORM_VERSION, ids.items[i], &versions[i]);
    evd_reader_fetch(call);
    for (size_t i = 0; i < ids.count; i++) {
        if (versions[i] == NULL) return false;
        if (versions[i]->base.stamp <= cut) evd_glossary_add(glossary, versions[i], arena);
    }
    return true;
}

const struct evd_glossary *evd_glossary_read(struct evd_call *call, struct evd_uuids forms, evd_stamp cut,
                                             struct evd_arena *arena) {
    if (arena == NULL) { /* a child arena, so that the glossary survives the reader scopes below */
        arena = EVD_NEW(evd_call_arena(call), struct evd_arena);
        evd_arena_init_child(arena, evd_call_arena(call), EVD_LIMIT_CALL_ARENA_BYTES);
    }
    struct evd_glossary *glossary = evd_glossary_new(arena);
    const struct evd_uuids ids = version_ids(call, forms, INT64_MAX);
    bool is_whole = true;
    for (size_t first = 0; is_whole && first < ids.count; first += BATCH_VERSIONS) {
        const size_t count = ids.count - first < BATCH_VERSIONS ? ids.count - first : BATCH_VERSIONS;
        const struct evd_reader_scope scope = evd_reader_scope_inherit(call);
        is_whole = add_versions(call, (struct evd_uuids){ids.items + first, count}, cut, glossary);
        evd_reader_scope_end(call, &scope);
    }
    evd_glossary_finish(glossary, evd_call_arena(call));
    return is_whole ? glossary : NULL;
}

struct evd_glossary *evd_glossary_read_recent(struct evd_call *call, struct evd_uuids forms, int64_t most) {
    struct evd_glossary *glossary = evd_glossary_new(evd_call_arena(call));
    return add_versions(call, version_ids(call, forms, most), UINT64_MAX, glossary) ? glossary : NULL;
}
