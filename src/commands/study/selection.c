/*
 * A sorted page merges two sources: the index of the filter's first facet, and the studies that changed too recently
 * to be in it. The index only proposes; each study is checked as it is now.
 */
#include "commands/study/selection.h"

#include "evidenced/base/uuid_map.h"
#include "evidenced/workflow/listing.h"
#include "evidenced/workflow/page.h"

#include <stdlib.h>

/* Limits for one page. */
enum { RECENT_PER_FEED = 500, MOST_EXAMINED = 1000, LEAST_PER_SCAN = 50 };

static const char *const sorts[] = {[EVD_SORT_TITLE] = "title",
                                    [EVD_SORT_AUTHOR] = "author",
                                    [EVD_SORT_YEAR] = "year",
                                    [EVD_SORT_ADDED] = "added",
                                    NULL};
static const enum evd_index_number indexes[] = {[EVD_SORT_TITLE] = EVD_INDEX_listing_by_title,
                                                [EVD_SORT_AUTHOR] = EVD_INDEX_listing_by_author,
                                                [EVD_SORT_YEAR] = EVD_INDEX_listing_by_year,
                                                [EVD_SORT_ADDED] = EVD_INDEX_listing_by_added};
static const struct evd_page_order order = {.index = EVD_INDEX_listing_by_title, .count = 1, .kinds = {EVD_VALUE_TEXT}};

const struct evd_parameter evd_parameter_sort = {.name = "sort", .kind = EVD_PARAMETER_CHOICE, .values = sorts};
const struct evd_parameter evd_parameter_descending = {.name = "descending", .kind = EVD_PARAMETER_FLAG};

/* A place in the order. It holds its key, so that it outlives a reader's scope. */
struct place {
    evd_uuid id;
    size_t key_bytes;
    char key[EVD_SORT_KEY_BYTES];
    int direction; /* 1, or -1 for descending */
};

struct walk {
    const struct evd_study_filter *filter;
    enum evd_study_sort sort;
    int direction;
    struct place reached; /* by the scan of the index; with a nil id, it is at the start */
    struct evd_uuid_map recent;
    struct place *matches;
    size_t count;
    bool indexing;
};

bool evd_selection_is_wanted(const struct evd_call *call) {
    static const struct evd_parameter *const parameters[] = {EVD_SELECTION_PARAMETERS};
    for (size_t i = 0; i < sizeof parameters / sizeof(const struct evd_parameter *); i++) {
        struct evd_argument argument = evd_call_argument(call, parameters[i]);
        if (parameters[i]->kind == EVD_PARAMETER_FLAG ? argument.number == 1 : argument.count > 0) return true;
    }
    return !evd_uuid_is_nil(call->page.stage) && call->page.state.bytes == NULL;
}

static bool is_search(const struct evd_call *call) {
    return evd_call_argument(call, &evd_parameter_search).count > 0;
}

struct evd_outcome evd_selection_check(struct evd_call *call) {
    if (call->page.state.bytes != NULL)
        return evd_bad_parameter(call, "state", "cannot be used with other filters or a sort");
    if (is_search(call) && (evd_call_argument(call, &evd_parameter_sort).count > 0 ||
                            evd_call_argument(call, &evd_parameter_descending).number == 1))
        return evd_bad_parameter(call, "q", "cannot be used with `sort` or `descending`");
    struct evd_outcome outcome = evd_study_filter_check(call);
    if (outcome.code != EVD_OK) return outcome;
    return is_search(call) ? evd_search_check(call) : evd_page_check(call, &order);
}

static struct place place_of(const struct walk *walk, evd_uuid id, struct evd_text key) {
    struct place place = {.id = id, .direction = walk->direction};
    place.key_bytes = key.size_bytes < sizeof place.key ? key.size_bytes : sizeof place.key;
    if (place.key_bytes > 0) memcpy(place.key, key.bytes, place.key_bytes);
    return place;
}

static struct evd_value value_of(const struct place *place) {
    return (struct evd_value){.kind = EVD_VALUE_TEXT, .text = {place->key, place->key_bytes}};
}

static int compare_places(const void *left, const void *right) {
    const struct place *a = left, *b = right;
    int by_key = evd_text_compare(value_of(a).text, value_of(b).text);
    return a->direction * (by_key != 0 ? by_key : evd_uuid_compare(a->id, b->id));
}

static void match_recent(struct evd_call *call, struct walk *walk) {
    struct evd_arena *arena = evd_call_arena(call);
    const struct evd_listing_progress *progress = evd_listing_progress_read(call, walk->filter->workflow);
    const bool matters[EVD_FEEDS] = {[EVD_FEED_STUDIES] = true,
                                     [EVD_FEED_TAGS] = walk->filter->by_tag,
                                     [EVD_FEED_CITATIONS] = walk->filter->by_import};
    struct evd_uuids ids = {EVD_NEW_ARRAY(arena, evd_uuid, (size_t)EVD_FEEDS * RECENT_PER_FEED), 0};
    for (enum evd_feed feed = EVD_FEED_STUDIES; feed <= EVD_FEED_CITATIONS; feed++) {
        if (!matters[feed]) continue;
        struct evd_feed_page page =
            evd_feed_read(call, feed, evd_feed_cursor(progress, EVD_PASS_FIRST, feed), RECENT_PER_FEED + 1);
        walk->indexing |= page.count > RECENT_PER_FEED;
        for (size_t i = 0; i < page.count && i < RECENT_PER_FEED; i++) {
            evd_uuid study = evd_feed_study(feed, page.records[i]);
            if (evd_uuid_map_get(&walk->recent, study) != NULL) continue;
            evd_uuid_map_put(&walk->recent, study, walk);
            ids.items[ids.count++] = study;
        }
    }
    const struct evd_study **studies = evd_study_filter_read(call, walk->filter, ids);
    for (size_t i = 0; i < ids.count; i++) {
        if (studies[i] == NULL) continue;
        struct place place = place_of(walk, ids.items[i], evd_sort_key_of(studies[i], walk->sort, arena));
        if (evd_uuid_is_nil(walk->reached.id) || compare_places(&place, &walk->reached) > 0)
            walk->matches[walk->count++] = place;
    }
}

/* Examines the next `limit` entries of the index. False when it has no more. */
static bool match_indexed(struct evd_call *call, struct walk *walk, size_t limit) {
    struct evd_reader_scope scope = evd_reader_scope_begin(call);
    const struct evd_value facet = {.kind = EVD_VALUE_UUID, .uuid = walk->filter->required.items[0]};
    const struct evd_value after = value_of(&walk->reached);
    const struct evd_scan scan = {.index = indexes[walk->sort],
                                  .equal = &facet,
                                  .equal_count = 1,
                                  .after = evd_uuid_is_nil(walk->reached.id) ? NULL : &after,
                                  .after_id = walk->reached.id,
                                  .descending = walk->direction < 0,
                                  .limit = limit};
    const struct evd_study_listing *const *listings;
    struct evd_uuids ids = {EVD_NEW_ARRAY(evd_call_arena(call), evd_uuid, limit), 0};
    evd_reader_scan(call, &scan, &listings, &ids.count);
    for (size_t i = 0; i < ids.count; i++)
        ids.items[i] = listings[i]->base.id;
    const struct evd_study **studies = evd_study_filter_read(call, walk->filter, ids);
    for (size_t i = 0; i < ids.count; i++) {
        walk->reached = place_of(walk, ids.items[i], evd_listing_key(listings[i], walk->sort));
        if (studies[i] != NULL && evd_uuid_map_get(&walk->recent, ids.items[i]) == NULL)
            walk->matches[walk->count++] = walk->reached;
    }
    evd_reader_scope_end(call, &scope);
    return ids.count == limit;
}

static struct evd_found_studies find_sorted(struct evd_call *call, const struct evd_study_filter *filter) {
    struct evd_arena *arena = evd_call_arena(call);
    size_t limit = call->page.limit, per_scan = limit < LEAST_PER_SCAN ? LEAST_PER_SCAN : limit + 1;
    struct walk walk = {.filter = filter,
                        .sort = (enum evd_study_sort)evd_call_argument(call, &evd_parameter_sort).number,
                        .direction = evd_call_argument(call, &evd_parameter_descending).number == 1 ? -1 : 1,
                        .matches =
                            EVD_NEW_ARRAY(arena, struct place, (size_t)EVD_FEEDS * RECENT_PER_FEED + limit + per_scan)};
    struct evd_page_position start;
    if (evd_page_position(call, &order, &start)) walk.reached = place_of(&walk, start.id, start.values[0].text);
    evd_uuid_map_init(&walk.recent, arena, RECENT_PER_FEED);
    match_recent(call, &walk);
    /* A cursor names a study, so a scan of a tag must not stop at one whose tag the caller cannot see. */
    size_t enough = walk.count + limit + 1, examined = 0;
    bool more = true;
    for (; more && walk.count < enough && (filter->by_tag || examined < MOST_EXAMINED); examined += per_scan) {
        if (examined >= MOST_EXAMINED) evd_reader_begin_long(call);
        more = match_indexed(call, &walk, per_scan);
    }
    qsort(walk.matches, walk.count, sizeof *walk.matches, compare_places);
    while (more && walk.count > 0 && compare_places(&walk.matches[walk.count - 1], &walk.reached) > 0)
        walk.count--; /* recent studies beyond the scan belong to a later page */
    if (walk.count > limit) {
        more = true;
        walk.count = limit;
        walk.reached = walk.matches[limit - 1];
    }
    const struct evd_record last = {.id = walk.reached.id}, *records = &last;
    const struct evd_page_scan end = {.order = &order, .records = &records, .count = 1, .more = more};
    const struct evd_value key = value_of(&walk.reached);
    struct evd_found_studies found = {.ids = {EVD_NEW_ARRAY(arena, evd_uuid, walk.count), walk.count},
                                      .next = evd_page_next(call, &end, &key),
                                      .indexing = walk.indexing};
    for (size_t i = 0; i < walk.count; i++)
        found.ids.items[i] = walk.matches[i].id;
    return found;
}

struct evd_selection evd_selection_read(struct evd_call *call, const struct evd_workflow *workflow) {
    struct evd_study_filter filter;
    struct evd_selection selection = {.refusal = evd_study_filter_of(call, workflow, &filter)};
    if (selection.refusal.code != EVD_OK) return selection;
    struct evd_found_studies found = is_search(call) ? evd_search_read(call) : find_sorted(call, &filter);
    selection.next = found.next;
    selection.indexing = found.indexing;
    if (is_search(call)) {
        selection.studies = evd_study_filter_read(call, &filter, found.ids);
    } else {
        selection.studies = EVD_NEW_ARRAY(evd_call_arena(call), const struct evd_study *, found.ids.count);
        for (size_t i = 0; i < found.ids.count; i++)
            EVD_WANT(call, STUDY, found.ids.items[i], &selection.studies[i]);
        evd_reader_fetch(call);
    }
    for (size_t i = 0; i < found.ids.count; i++)
        if (selection.studies[i] != NULL) selection.studies[selection.count++] = selection.studies[i];
    return selection;
}
