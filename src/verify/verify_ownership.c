/* The registry, the stages and the markers agree, and an adopted stage has no external data. */
#include "evidenced/domain/studies/external.h"
#include "verify/verify.h"

struct registry {
    const struct evd_project *project;
    const struct evd_ownership *const *entries;
    const struct evd_stage **stages; /* parallel to the entries */
    size_t count;
};

static void ownership_read(struct evd_call *call, struct evd_verify_page *page) {
    struct registry *registry = page->extra = EVD_NEW(evd_call_arena(call), struct registry);
    const struct evd_scan scan = {.index = EVD_INDEX_ownership, .limit = EVD_LIMIT_PAGE_DEFAULT};
    registry->count = evd_reader_scan_all(call, scan, &registry->entries);
    registry->stages = EVD_NEW_ARRAY(evd_call_arena(call), const struct evd_stage *, registry->count);
    EVD_WANT(call, PROJECT, call->ids.project, &registry->project);
    for (size_t i = 0; i < registry->count; i++)
        EVD_WANT(call, STAGE, registry->entries[i]->base.id, &registry->stages[i]);
    evd_reader_fetch(call);
}

static void note(struct evd_call *call, evd_collection in, evd_uuid id, const char *expected, evd_uuid stage,
                 const char *found) {
    evd_verify_note(call, EVD_CHECK_OWNERSHIP, in, id, evd_verify_id_text(call, expected, stage), evd_text_from(found));
}

static void check_markers(struct evd_call *call, const struct registry *registry, evd_collection in, evd_uuid id,
                          struct evd_texts markers) {
    for (size_t i = 0; i < markers.count; i++) {
        evd_uuid stage = evd_marker_stage(markers.items[i]);
        size_t at = 0;
        while (at < registry->count && !evd_uuid_equal(registry->entries[at]->base.id, stage))
            at++;
        if (at == registry->count) note(call, in, id, "a registry entry for stage", stage, "only a marker");
    }
}

static void check_registry(struct evd_call *call, const struct registry *registry) {
    struct evd_texts markers = registry->project->canonical_scopes;
    check_markers(call, registry, EVD_IN_PROJECT, call->ids.project, markers);
    for (size_t i = 0; i < registry->count; i++) {
        evd_uuid stage = registry->entries[i]->base.id;
        if (!evd_markers_contain(markers, stage))
            note(call, EVD_IN_PROJECT, call->ids.project, "a marker for stage", stage, "only a registry entry");
        if (registry->stages[i] == NULL || registry->stages[i]->source.value == EVD_SOURCE_EXTERNAL)
            note(call, EVD_IN_OWNERSHIP, stage, "canonical stage", stage, "an external or missing stage");
    }
}

static void check_study(struct evd_call *call, const struct registry *registry, const struct evd_study *study) {
    check_markers(call, registry, EVD_IN_STUDY, study->base.id, study->canonical_scopes);
    for (size_t i = 0; i < registry->count; i++) {
        evd_uuid stage = registry->entries[i]->base.id;
        bool is_marked = evd_markers_contain(study->canonical_scopes, stage);
        if (evd_external_count(study, stage) > 0 && (is_marked || study->bulk_lock == NULL))
            note(call, EVD_IN_STUDY, study->base.id, "no external data in stage", stage,
                 is_marked ? "data written after the marker" : "data that was not adopted");
    }
}

static void ownership_check(struct evd_call *call, const struct evd_verify_page *page) {
    const struct registry *registry = page->extra;
    if (page->ends && registry->project != NULL) check_registry(call, registry);
    for (size_t i = 0; i < page->count; i++)
        check_study(call, registry, page->records[i]);
}

const struct evd_verify_study_check evd_verify_ownership = {.read = ownership_read, .judge = ownership_check};
