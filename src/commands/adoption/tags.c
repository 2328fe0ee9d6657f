/*
 * Another tool's labels become shared tags. A label names no author, so its tag belongs to the member who adopts.
 *
 * Nothing after the commit can be refused, so a label that exceeds a limit is left out and named in the report.
 */
#include "commands/adoption/adoption.h"
#include "evidenced/domain/studies/tag.h"

#include <assert.h>

struct evd_adopted_tags {
    const struct evd_study *const *studies;
    const struct evd_study_tags **records; /* parallel to `studies` */
    size_t count;
    const struct evd_tag_names *names;
};

static struct evd_texts labels_of(const struct evd_adoption *adoption, const struct evd_study *study) {
    return evd_external_labels(study, adoption->state->stage, evd_call_arena(adoption->call));
}

const struct evd_adopted_tags *evd_adopted_tags_read(const struct evd_adoption *adoption,
                                                     const struct evd_study *const *studies, size_t count) {
    struct evd_call *call = adoption->call;
    struct evd_adopted_tags *tags = EVD_NEW(evd_call_arena(call), struct evd_adopted_tags);
    tags->studies = studies;
    tags->records = EVD_NEW_ARRAY(evd_call_arena(call), const struct evd_study_tags *, count);
    for (size_t i = 0; i < count; i++) {
        if (labels_of(adoption, studies[i]).count == 0) continue;
        EVD_WANT(call, STUDY_TAGS, studies[i]->base.id, &tags->records[i]);
        tags->count = i + 1;
    }
    if (tags->count > 0) EVD_WANT(call, TAG_NAMES, adoption->operation->requested_by, &tags->names);
    return tags;
}

static bool has_name(struct evd_texts names, struct evd_text name) {
    for (size_t i = 0; i < names.count; i++)
        if (evd_text_equal_ignoring_case(names.items[i], name)) return true;
    return false;
}

static void add_name(struct evd_texts *names, struct evd_text name, struct evd_arena *arena) {
    if (!has_name(*names, name) && names->count < EVD_TAG_NAMES_OF_MEMBER) EVD_LIST_PUT(arena, *names, NULL, &name);
}

void evd_adopted_tags_convert(const struct evd_adoption *adoption, const struct evd_adopted_tags *tags, bool writes) {
    struct evd_adoption_report *report = adoption->operation->result->adoption;
    struct evd_arena *arena = evd_call_arena(adoption->call);
    if (tags->count == 0) return;
    assert(!writes || !adoption->operation->dry_run);
    /* The names that the report has promised keep their room, whatever the order of the studies. */
    struct evd_tag_names names =
        evd_tag_names_reserve(tags->names, adoption->operation->requested_by, report->tags, arena);
    for (size_t i = 0; i < tags->count; i++) {
        struct evd_texts labels = labels_of(adoption, tags->studies[i]);
        if (labels.count == 0) continue;
        struct evd_study_tags record = {.base.id = tags->studies[i]->base.id};
        if (tags->records[i] != NULL) record = *tags->records[i];
        evd_tags_share(&record, &names, labels, arena);
        for (size_t at = 0; at < labels.count; at++) {
            bool is_taken = evd_tag_find(&record, names.base.id, labels.items[at]) != NULL;
            add_name(is_taken ? &report->tags : &report->skipped_labels, labels.items[at], arena);
        }
        if (writes) EVD_PUT_RECORD(adoption->call, study_tags, &record);
    }
    evd_tag_names_drop_unused(&names);
    if (writes) EVD_PUT_RECORD(adoption->call, tag_names, &names);
}
