/* Tags belong to a study that is stored, and each has its name among those of its author. */
#include "evidenced/domain/studies/tag.h"
#include "verify/verify.h"

struct tags {
    const struct evd_study **studies;
    const struct evd_tag_names *const *members;
    size_t member_count;
};

static void tags_read(struct evd_call *call, struct evd_verification *verification) {
    struct evd_verify_page *page = evd_verify_scan(call, verification, EVD_INDEX_changed_tags, call->page.limit);
    if (page->count == 0) return;
    struct tags *tags = page->extra = EVD_NEW(evd_call_arena(call), struct tags);
    const struct evd_scan members = {.index = EVD_INDEX_tag_names, .limit = EVD_LIMIT_PAGE_DEFAULT};
    tags->member_count = evd_reader_scan_all(call, members, &tags->members);
    tags->studies = EVD_NEW_ARRAY(evd_call_arena(call), const struct evd_study *, page->count);
    for (size_t i = 0; i < page->count; i++)
        EVD_WANT(call, STUDY, ((const struct evd_record *)page->records[i])->id, &tags->studies[i]);
}

static bool is_counted(const struct tags *tags, const struct evd_tag *tag) {
    for (size_t i = 0; i < tags->member_count; i++) {
        if (!evd_uuid_equal(tags->members[i]->base.id, tag->author)) continue;
        const struct evd_tag_use *use = evd_tag_use_find(tags->members[i], tag->name);
        return use != NULL && (use->shared_uses > 0 || !tag->is_shared);
    }
    return false;
}

static void tags_check(struct evd_call *call, struct evd_verification *verification) {
    const struct evd_verify_page *page = call->state;
    const struct tags *tags = page->extra;
    for (size_t i = 0; i < page->count; i++) {
        const struct evd_study_tags *record = page->records[i];
        (void)evd_verify_there(call, EVD_CHECK_IDENTITY, EVD_IN_STUDY, record->base.id, tags->studies[i]);
        for (size_t at = 0; at < record->tags.count; at++)
            if (!is_counted(tags, &record->tags.items[at]))
                evd_verify_note(call, EVD_CHECK_IDENTITY, EVD_IN_STUDY_TAGS, record->base.id,
                                EVD_TEXT("a tag among the names of its author"), EVD_TEXT("one that is not"));
    }
    evd_verify_page_done(verification, page);
}

const struct evd_verify_part evd_verify_tags = {tags_read, tags_check};
