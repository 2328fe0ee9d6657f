/* The tags of a study, and the tag names of a project. */
#include "commands/tag/show.h"
#include "evidenced/domain/screening/blinding.h"
#include "evidenced/domain/studies/study.h"
#include "evidenced/records/list.h"
#include "evidenced/workflow/listing.h"
#include "evidenced/workflow/study_update.h"

#include <ctype.h>
#include <stdlib.h>

/* By name; among equal names, the caller's own first. */
static int compare_views(const void *left, const void *right) {
    const struct evd_tag_view *a = left, *b = right;
    for (size_t i = 0; i < a->name.size_bytes && i < b->name.size_bytes; i++) {
        int order = tolower((unsigned char)a->name.bytes[i]) - tolower((unsigned char)b->name.bytes[i]);
        if (order != 0) return order;
    }
    if (a->name.size_bytes != b->name.size_bytes) return a->name.size_bytes < b->name.size_bytes ? -1 : 1;
    if (a->is_own != b->is_own) return b->is_own - a->is_own;
    return a->is_shared != b->is_shared ? b->is_shared - a->is_shared : evd_text_compare(a->name, b->name);
}

static struct evd_tag_list list_of(struct evd_call *call, struct evd_tags tags) {
    struct evd_tag_list list = {0};
    if (tags.count == 0) return list;
    struct evd_tag_view *views = list.tags.items = EVD_NEW_ARRAY(evd_call_arena(call), struct evd_tag_view, tags.count);
    for (size_t i = 0; i < tags.count; i++)
        views[i] = (struct evd_tag_view){.name = tags.items[i].name,
                                         .is_shared = tags.items[i].is_shared,
                                         .is_own = evd_uuid_equal(tags.items[i].author, call->caller)};
    qsort(views, tags.count, sizeof *views, compare_views);
    for (size_t i = 0; i < tags.count; i++)
        if (i == 0 || !evd_text_equal_ignoring_case(views[i].name, views[list.tags.count - 1].name))
            views[list.tags.count++] = views[i];
    return list;
}

struct evd_tag_list evd_tags_show(struct evd_call *call, const struct evd_workflow *workflow,
                                  const struct evd_study *study, struct evd_tags tags) {
    return list_of(call, evd_tags_visible(call->membership, call->caller, workflow, study, tags, evd_call_arena(call)));
}

struct study_tags_read {
    const struct evd_study *study;
    const struct evd_workflow *workflow;
    struct evd_tags tags;
};

static void study_read(struct evd_call *call) {
    struct study_tags_read *state = EVD_CALL_STATE(call, study_tags_read);
    EVD_WANT(call, STUDY, call->ids.study, &state->study);
    evd_reader_fetch(call);
    if (!evd_study_exists(state->study)) state->study = NULL;
    state->tags = *evd_tags_read(call, &state->study, 1);
    if (state->tags.count > 0) state->workflow = evd_workflow_read(call);
}

static void study_derive(struct evd_call *call) {
    const struct study_tags_read *state = call->state;
    struct evd_tag_list list = evd_tags_show(call, state->workflow, state->study, state->tags);
    evd_call_receipt(call, &evd_type_tag_list, &list);
}

const struct evd_command evd_command_get_study_tags = {
    EVD_VIEW("GetStudyTags", "/v1/projects/{project}/studies/{study}/tags", EVD_CAN_READ),
    .answer = &evd_type_tag_list,
    .read = study_read,
    .refuse = evd_view_refuse_missing,
    .derive = study_derive,
};

/* A caller from whom votes may be hidden gets the names that she can see on this many of the last tagged studies. */
enum { LAST_TAGGED_STUDIES = 200 };

/* Replaces each merged study with its primary, which shows its tags. A primary may have been merged in turn. */
static void read_primaries(struct evd_call *call, const struct evd_study **studies, size_t count) {
    for (bool has_merged = true; has_merged;) {
        has_merged = false;
        for (size_t i = 0; i < count; i++) {
            if (!evd_study_is_merged(studies[i])) continue;
            EVD_WANT(call, STUDY, studies[i]->removed->merged_into, &studies[i]);
            has_merged = true;
        }
        evd_reader_fetch(call);
    }
}

static void add_last_tagged(struct evd_call *call, struct evd_tags *tags) {
    struct evd_arena *arena = evd_call_arena(call);
    const struct evd_scan scan = {.index = EVD_INDEX_changed_tags, .descending = true, .limit = LAST_TAGGED_STUDIES};
    const struct evd_study_tags *const *records;
    size_t count, total = 0;
    evd_reader_scan(call, &scan, &records, &count);
    const struct evd_study **studies = EVD_NEW_ARRAY(arena, const struct evd_study *, count);
    for (size_t i = 0; i < count; i++) {
        EVD_WANT(call, STUDY, records[i]->base.id, &studies[i]);
        total += records[i]->tags.count;
    }
    const struct evd_workflow *workflow = evd_workflow_read(call);
    evd_reader_fetch(call);
    read_primaries(call, studies, count);
    tags->items = EVD_ARRAY_COPY(arena, tags->items, tags->count, total);
    for (size_t i = 0; i < count; i++) {
        if (!evd_study_exists(studies[i])) continue;
        const struct evd_tags all = {records[i]->tags.items, records[i]->tags.count},
                              visible =
                                  evd_tags_visible(call->membership, call->caller, workflow, studies[i], all, arena);
        for (size_t at = 0; at < visible.count; at++)
            if (!evd_uuid_equal(visible.items[at].author, call->caller)) tags->items[tags->count++] = visible.items[at];
    }
}

/* A name such as "Exclude: rats" tells a vote, so a colleague's is listed only if some study would show it. */
static void project_read(struct evd_call *call) {
    struct evd_tags *tags = EVD_CALL_STATE(call, evd_tags);
    const struct evd_scan scan = {.index = EVD_INDEX_tag_names, .limit = EVD_LIMIT_PAGE_DEFAULT};
    const struct evd_tag_names *const *members;
    evd_reader_fetch(call);
    const size_t count = evd_reader_scan_all(call, scan, &members);
    const bool sees_all = evd_open_work_is_visible(call->membership, EVD_SLOT_PROFILE, evd_uuid_nil());
    bool has_unlisted = false;
    size_t total = 0;
    for (size_t i = 0; i < count; i++)
        total += members[i]->names.count;
    tags->items = EVD_NEW_ARRAY(evd_call_arena(call), struct evd_tag, total);
    for (size_t i = 0; i < count; i++)
        for (size_t at = 0; at < members[i]->names.count; at++) {
            const struct evd_tag_use *use = &members[i]->names.items[at];
            const struct evd_tag tag = {
                .name = use->name, .author = members[i]->base.id, .is_shared = use->shared_uses > 0};
            if (evd_uuid_equal(tag.author, call->caller) || (tag.is_shared && sees_all))
                tags->items[tags->count++] = tag;
            else
                has_unlisted |= tag.is_shared;
        }
    if (has_unlisted && evd_outcomes_are_visible(call->membership)) add_last_tagged(call, tags);
}

static void project_derive(struct evd_call *call) {
    const struct evd_tags *tags = call->state;
    struct evd_tag_list list = list_of(call, *tags);
    evd_call_receipt(call, &evd_type_tag_list, &list);
}

const struct evd_command evd_command_get_project_tags = {
    EVD_VIEW("GetProjectTags", "/v1/projects/{project}/tags", EVD_CAN_READ),
    .answer = &evd_type_tag_list,
    .read = project_read,
    .derive = project_derive,
};
