#include "evidenced/workflow/listing.h"

#include "evidenced/domain/studies/study.h"
#include "evidenced/records/list.h"

enum { CURSORS = EVD_PASSES * EVD_FEEDS, USUAL_CITATIONS = 8, KEYS_PER_FETCH = 2000 };

struct evd_feed_cursor *evd_feed_cursor(const struct evd_listing_progress *progress, enum evd_feed_pass pass,
                                        enum evd_feed feed) {
    return &progress->cursors.items[pass * EVD_FEEDS + feed];
}

struct evd_listing_progress *evd_listing_progress_read(struct evd_call *call, const struct evd_workflow *workflow) {
    const struct evd_listing_progress *stored;
    struct evd_listing_progress *progress = EVD_NEW(evd_call_arena(call), struct evd_listing_progress);
    EVD_WANT(call, LISTING_PROGRESS, call->ids.project, &stored);
    evd_reader_fetch(call);
    if (stored != NULL) progress->base = stored->base;
    progress->base.id = call->ids.project;
    progress->fingerprint = evd_listing_fingerprint(workflow);
    progress->cursors.items = EVD_NEW_ARRAY(evd_call_arena(call), struct evd_feed_cursor, CURSORS);
    progress->cursors.count = CURSORS;
    for (size_t i = 0; stored != NULL && i < stored->cursors.count; i++)
        if (i % EVD_FEEDS != EVD_FEED_STUDIES || evd_uuid_equal(stored->fingerprint, progress->fingerprint))
            progress->cursors.items[i] = stored->cursors.items[i];
    return progress;
}

struct evd_feed_page evd_feed_read(struct evd_call *call, enum evd_feed feed, const struct evd_feed_cursor *cursor,
                                   size_t limit) {
    static const enum evd_index_number indexes[EVD_FEEDS] = {[EVD_FEED_STUDIES] = EVD_INDEX_changed_studies,
                                                             [EVD_FEED_TAGS] = EVD_INDEX_changed_tags,
                                                             [EVD_FEED_CITATIONS] = EVD_INDEX_changed_citations};
    const struct evd_value after = {.kind = EVD_VALUE_I64, .i64 = cursor->stamp};
    const struct evd_scan scan = {.index = indexes[feed], .after = &after, .after_id = cursor->id, .limit = limit};
    struct evd_feed_page page;
    evd_reader_scan(call, &scan, &page.records, &page.count);
    return page;
}

evd_uuid evd_feed_study(enum evd_feed feed, const struct evd_record *record) {
    return feed == EVD_FEED_CITATIONS ? ((const struct evd_citation *)record)->study : record->id;
}

/* The study itself, then its aliases. */
static size_t covered_count(const struct evd_study *study) {
    return study == NULL ? 0 : 1 + study->aliases.count;
}

static evd_uuid covered_at(const struct evd_study *study, size_t at) {
    return at == 0 ? study->base.id : study->aliases.items[at - 1];
}

static struct evd_tags joined(const struct evd_study_tags *const *records, size_t count, struct evd_arena *arena) {
    struct evd_tags tags = {0};
    size_t total = 0;
    for (size_t i = 0; i < count; i++)
        total += records[i] == NULL ? 0 : records[i]->tags.count;
    tags.items = EVD_NEW_ARRAY(arena, struct evd_tag, total);
    for (size_t i = 0; i < count; i++) {
        if (records[i] == NULL) continue;
        if (records[i]->base.stamp > tags.newest) tags.newest = records[i]->base.stamp;
        for (size_t at = 0; at < records[i]->tags.count; at++)
            tags.items[tags.count++] = records[i]->tags.items[at];
    }
    return tags;
}

struct evd_tags *evd_tags_read(struct evd_call *call, const struct evd_study *const *studies, size_t count) {
    struct evd_arena *arena = evd_call_arena(call);
    const struct evd_study_tags ***records = EVD_NEW_ARRAY(arena, const struct evd_study_tags **, count);
    struct evd_tags *tags = EVD_NEW_ARRAY(arena, struct evd_tags, count);
    for (size_t i = 0, keys = 0; i < count; i++) {
        records[i] = EVD_NEW_ARRAY(arena, const struct evd_study_tags *, covered_count(studies[i]));
        for (size_t at = 0; at < covered_count(studies[i]); at++) {
            EVD_WANT(call, STUDY_TAGS, covered_at(studies[i], at), &records[i][at]);
            if (++keys % KEYS_PER_FETCH == 0) evd_reader_fetch(call);
        }
    }
    evd_reader_fetch(call);
    for (size_t i = 0; i < count; i++)
        tags[i] = joined(records[i], covered_count(studies[i]), arena);
    return tags;
}

struct evd_study_imports evd_study_imports_read(struct evd_call *call, const struct evd_study *study) {
    struct evd_study_imports imports = {0};
    if (!evd_study_exists(study) || evd_study_is_merged(study)) return imports;
    for (size_t i = 0; i < covered_count(study); i++) {
        const struct evd_value id = {.kind = EVD_VALUE_UUID, .uuid = covered_at(study, i)};
        const struct evd_scan scan = {
            .index = EVD_INDEX_citations_of_study, .equal = &id, .equal_count = 1, .limit = USUAL_CITATIONS};
        const struct evd_citation *const *citations;
        size_t count = evd_reader_scan_all(call, scan, &citations);
        for (size_t at = 0; at < count; at++) {
            if (citations[at]->base.stamp > imports.newest) imports.newest = citations[at]->base.stamp;
            if (!evd_uuid_is_nil(citations[at]->import) && !evd_uuids_contain(imports.ids, citations[at]->import))
                EVD_LIST_PUT(evd_call_arena(call), imports.ids, NULL, &citations[at]->import);
        }
    }
    return imports;
}
