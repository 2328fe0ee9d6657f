/* The index proposes a page, and each of its studies is checked as it is in the snapshot, for this caller. */
#include "commands/study/selection.h"

#include "evidenced/base/array.h"
#include "evidenced/domain/studies/study.h"
#include "evidenced/records/list.h"
#include "evidenced/workflow/page.h"

/* Studies that are read at once, that a request reads without a long read, and that a count takes from the index. */
enum { PER_READ = 100, MOST_EXAMINED = 1000, PER_COUNT = 5000 };

static const char *const sorts[] = {[EVD_SORT_TITLE] = "title",
                                    [EVD_SORT_AUTHOR] = "author",
                                    [EVD_SORT_YEAR] = "year",
                                    [EVD_SORT_ADDED] = "added",
                                    NULL};
static const struct evd_page_order order = {.count = 1, .kinds = {EVD_VALUE_TEXT}};

const struct evd_parameter evd_parameter_sort = {.name = "sort", .kind = EVD_PARAMETER_CHOICE, .values = sorts};
const struct evd_parameter evd_parameter_descending = {.name = "descending", .kind = EVD_PARAMETER_FLAG};
const struct evd_parameter evd_parameter_query = {.name = "query", .kind = EVD_PARAMETER_TEXT}; /* may be empty */

struct selecting {
    struct evd_call *call;
    struct evd_study_filter filter;
    struct evd_study_finder finder;
    struct evd_index_query query;
    struct evd_selection result;
    struct evd_search_caveat caveats[EVD_SEARCH_CAVEATS];
    size_t caveat_count;
};

bool evd_selection_is_wanted(const struct evd_call *call) {
    static const struct evd_parameter *const parameters[] = {EVD_SELECTION_PARAMETERS};
    for (size_t i = 0; i < EVD_COUNT_OF(parameters); i++) {
        struct evd_argument argument = evd_call_argument(call, parameters[i]);
        if (parameters[i]->kind == EVD_PARAMETER_FLAG ? argument.number == 1 : argument.count > 0) return true;
    }
    return !evd_uuid_is_nil(call->page.stage) && call->page.state.bytes == NULL;
}

struct evd_outcome evd_selection_check(struct evd_call *call) {
    if (call->page.state.bytes != NULL)
        return evd_bad_parameter(call, "state", "cannot be used with other filters or a sort");
    struct evd_outcome outcome = evd_study_filter_check(call);
    if (outcome.code != EVD_OK) return outcome;
    return evd_page_check(call, &order);
}

/* The studies with this identifier. A merged one is replaced by its primary. */
static struct evd_uuids identified_read(struct evd_call *call, struct evd_text text) {
    struct evd_uuids ids = evd_search_identifiers_read(call, text);
    const struct evd_study **studies = EVD_NEW_ARRAY(evd_call_arena(call), const struct evd_study *, ids.count);
    bool has_moved = true;
    for (size_t depth = 0; has_moved && depth < EVD_LIMIT_STUDY_ALIASES; depth++) {
        for (size_t i = 0; i < ids.count; i++)
            EVD_WANT(call, STUDY, ids.items[i], &studies[i]);
        evd_reader_fetch(call);
        has_moved = false;
        for (size_t i = 0; i < ids.count; i++) {
            if (studies[i] == NULL || !evd_study_is_merged(studies[i])) continue;
            ids.items[i] = studies[i]->removed->merged_into;
            has_moved = true;
        }
    }
    return ids;
}

/* Adds the studies whose title or reference the text is. */
static void pasted_read(struct evd_call *call, struct evd_text text, struct evd_text_filter *filter) {
    struct evd_arena *arena = evd_call_arena(call);
    const struct evd_search_query *candidates = evd_search_pasted_candidates(text, filter->tree != NULL, arena);
    if (candidates == NULL) return;
    filter->text = text;
    filter->candidates = candidates;
    const struct evd_index_query query = {.match = evd_search_query_fts5(candidates, arena),
                                          .is_removed = evd_call_argument(call, &evd_parameter_removed).number == 1,
                                          .sort = EVD_SORT_ID,
                                          .limit = PER_READ};
    const struct evd_study **studies = EVD_NEW_ARRAY(arena, const struct evd_study *, PER_READ);
    struct evd_study_finder finder = {0};
    struct evd_index_result found = evd_study_finder_find(&finder, call, &query);
    filter->has_unread_candidates = found.count == query.limit;
    for (size_t i = 0; i < found.count; i++)
        EVD_WANT(call, STUDY, found.hits[i].id, &studies[i]);
    evd_reader_fetch(call);
    for (size_t i = 0; i < found.count; i++) {
        if (studies[i] == NULL || !evd_search_pasted_names(text, studies[i], arena)) continue;
        if (filter->tree != NULL && evd_search_query_matches(filter->tree, studies[i], arena)) continue;
        EVD_LIST_PUT(arena, filter->identified, NULL, &found.hits[i].id);
        filter->is_pasted = true;
    }
}

struct evd_outcome evd_text_filter_read(struct evd_call *call, struct evd_text_filter *ret_filter) {
    struct evd_argument text = evd_call_argument(call, &evd_parameter_query);
    struct evd_text_filter filter = {.is_given = text.count > 0 && evd_text_trim(text.texts[0]).size_bytes > 0};
    struct evd_search_error error = {0};
    if (filter.is_given) {
        filter.tree = evd_search_query_parse(text.texts[0], evd_call_arena(call), &error);
        filter.identified = identified_read(call, text.texts[0]);
        if (filter.identified.count == 0) pasted_read(call, text.texts[0], &filter);
    }
    if (error.position > 0 && filter.identified.count == 0)
        return (struct evd_outcome){.code = EVD_MALFORMED,
                                    .detail = error.message,
                                    .members = evd_text_print(call->arena,
                                                              "\"parameter\":\"query\",\"position\":%zu,\"length\":%zu",
                                                              error.position, error.length)};
    *ret_filter = filter;
    return evd_ok();
}

bool evd_text_filter_matches(const struct evd_text_filter *filter, const struct evd_study *study,
                             struct evd_arena *scratch) {
    if (!filter->is_given || evd_uuids_contain(filter->identified, study->base.id)) return true;
    struct evd_arena_mark mark = evd_arena_mark(scratch);
    bool matches = filter->tree != NULL && evd_search_query_matches(filter->tree, study, scratch);
    if (!matches && filter->candidates != NULL)
        matches = evd_search_query_matches(filter->candidates, study, scratch) &&
                  evd_search_pasted_names(filter->text, study, scratch);
    evd_arena_rewind(scratch, mark);
    return matches;
}

static void warn(struct selecting *state, struct evd_text warning) {
    EVD_LIST_PUT(evd_call_arena(state->call), state->result.warnings, NULL, &warning);
}

/* Counts in the whole project, because the index alone cannot apply a blinded filter. */
static void add_caveats(struct selecting *state) {
    struct evd_arena *arena = evd_call_arena(state->call);
    const struct evd_search_caveat *caveats = state->caveats;
    for (size_t i = 0; i < state->caveat_count; i++) {
        const struct evd_index_query query = {.match = evd_search_query_fts5(caveats[i].studies, arena),
                                              .conditions = {{.facet = evd_facet_duplicated()}},
                                              .condition_count = caveats[i].needs_duplicate ? 1 : 0,
                                              .is_removed = state->query.is_removed,
                                              .sort = EVD_SORT_ID,
                                              .counts = true,
                                              .limit = 1};
        long long total = evd_study_finder_find(&state->finder, state->call, &query).total;
        if (total > 0)
            warn(state, evd_text_print(arena, "In this project, %lld %s %s", total,
                                       total == 1 ? "study has" : "studies have", caveats[i].text));
    }
}

static struct evd_outcome read_text(struct selecting *state) {
    struct evd_text_filter text = {0};
    struct evd_outcome outcome = evd_text_filter_read(state->call, &text);
    if (!text.is_given) return outcome;
    state->result.query = text.tree;
    state->query.match =
        text.tree == NULL ? evd_text_from("") : evd_search_query_fts5(text.tree, evd_call_arena(state->call));
    state->query.also = text.identified;
    if (text.is_pasted) warn(state, EVD_TEXT("This was read as the title or reference of a study."));
    if (text.is_pasted && text.has_unread_candidates)
        warn(state, EVD_TEXT("Many titles have these words, so the list may lack some. Its export has all."));
    if (text.tree == NULL) return outcome;
    struct evd_arena *arena = evd_call_arena(state->call);
    struct evd_texts doubts =
        evd_search_query_doubts(evd_call_argument(state->call, &evd_parameter_query).texts[0], arena);
    for (size_t i = 0; !text.is_pasted && i < doubts.count; i++)
        warn(state, doubts.items[i]);
    state->caveat_count = evd_search_query_caveats(text.tree, arena, state->caveats);
    return outcome;
}

static struct evd_uuids ids_of(struct evd_call *call, const struct evd_index_hit *hits, size_t count) {
    struct evd_uuids ids = {EVD_NEW_ARRAY(evd_call_arena(call), evd_uuid, count), count};
    for (size_t i = 0; i < count; i++)
        ids.items[i] = hits[i].id;
    return ids;
}

/* Moves the first `most` hits that pass the filter to the front, and returns their number. */
static size_t keep_matches(const struct selecting *state, struct evd_index_result found, size_t most) {
    size_t kept = 0;
    for (size_t first = 0; first < found.count && kept < most; first += PER_READ) {
        struct evd_reader_scope scope = evd_reader_scope_begin(state->call);
        size_t count = found.count - first < PER_READ ? found.count - first : PER_READ;
        const struct evd_study **studies =
            evd_study_filter_read(state->call, &state->filter, ids_of(state->call, found.hits + first, count));
        for (size_t i = 0; i < count && kept < most; i++)
            if (studies[i] != NULL) found.hits[kept++] = found.hits[first + i];
        evd_reader_scope_end(state->call, &scope);
    }
    return kept;
}

static int64_t count_by_reading(struct selecting *state, struct evd_index_query query) {
    query.sort = EVD_SORT_ID;
    query.limit = PER_COUNT;
    for (int64_t total = 0;;) {
        struct evd_index_result found = evd_study_finder_find(&state->finder, state->call, &query);
        if (found.count > MOST_EXAMINED) evd_reader_begin_long(state->call);
        if (found.count > 0) query.after = found.hits[found.count - 1];
        total += (int64_t)keep_matches(state, found, found.count);
        if (found.count < query.limit) return total;
    }
}

/* How many of the query's hits the index has only from a record that was split off since. */
static int64_t count_split_off(struct selecting *state, struct evd_index_query query) {
    if (state->filter.imports == NULL) return 0;
    query.conditions[query.condition_count++] = (struct evd_facet_condition){.facet = evd_facet_split()};
    struct evd_index_query all = query;
    all.counts = true;
    all.limit = 1;
    const int64_t total = evd_study_finder_find(&state->finder, state->call, &all).total;
    return total == 0 ? 0 : total - count_by_reading(state, query);
}

/* For a filter that the index cannot decide. The caller's own tags are never blinded, so it can count those. */
static int64_t count_checked(struct selecting *state) {
    struct evd_index_query own = state->query;
    if (state->filter.needs_records) return count_by_reading(state, own);
    own.conditions[own.condition_count++] = (struct evd_facet_condition){.facet = state->filter.own_tag};
    struct evd_index_query shared = own;
    shared.conditions[shared.condition_count - 1].is_negated = true;
    const int64_t split_off = count_split_off(state, own);
    own.counts = true;
    own.limit = 1;
    int64_t total = evd_study_finder_find(&state->finder, state->call, &own).total;
    return total - split_off + count_by_reading(state, shared);
}

/* As many hits as the query's limit that pass the filter. A cursor names a study, so it must be one of these. */
static struct evd_index_result find_checked(struct selecting *state) {
    struct evd_index_query query = state->query;
    struct evd_index_result page = {.hits =
                                        EVD_NEW_ARRAY(evd_call_arena(state->call), struct evd_index_hit, query.limit)};
    for (query.limit = MOST_EXAMINED;; evd_reader_begin_long(state->call)) {
        struct evd_index_result found = evd_study_finder_find(&state->finder, state->call, &query);
        if (found.count > 0) query.after = found.hits[found.count - 1];
        size_t kept = keep_matches(state, found, state->query.limit - page.count);
        memcpy(page.hits + page.count, found.hits, kept * sizeof *page.hits);
        page.count += kept;
        if (found.count < query.limit || page.count == state->query.limit) return page;
    }
}

static struct evd_index_result find(struct selecting *state) {
    if (!state->filter.needs_records && !state->filter.by_tag) {
        state->query.counts = state->result.has_total;
        struct evd_index_result page = evd_study_finder_find(&state->finder, state->call, &state->query);
        if (state->result.has_total) page.total -= count_split_off(state, state->query);
        return page;
    }
    struct evd_index_result page = find_checked(state);
    page.total = (int64_t)page.count;
    if (state->result.has_total && page.count == state->query.limit) page.total = count_checked(state);
    return page;
}

static struct evd_found_studies find_sorted(struct selecting *state) {
    struct evd_call *call = state->call;
    struct evd_index_query *query = &state->query;
    struct evd_page_position start;
    query->sort = (enum evd_study_sort)evd_call_argument(call, &evd_parameter_sort).number;
    query->descending = evd_call_argument(call, &evd_parameter_descending).number == 1;
    query->limit = call->page.limit + 1;
    if (evd_page_position(call, &order, &start)) {
        struct evd_text key = evd_text_cut(start.values[0].text, EVD_SORT_KEY_BYTES);
        query->after = (struct evd_index_hit){.id = start.id, .key_bytes = key.size_bytes};
        memcpy(query->after.key, key.bytes, key.size_bytes);
    }
    struct evd_index_result page = find(state);
    state->result.total = page.total;
    if (page.count < query->limit) return (struct evd_found_studies){.ids = ids_of(call, page.hits, page.count)};
    const struct evd_index_hit *hit = &page.hits[call->page.limit - 1];
    const struct evd_record last = {.id = hit->id}, *records = &last;
    const struct evd_page_scan end = {.order = &order, .records = &records, .count = 1, .more = true};
    const struct evd_value key = {.kind = EVD_VALUE_TEXT, .text = {hit->key, hit->key_bytes}};
    return (struct evd_found_studies){.ids = ids_of(call, page.hits, call->page.limit),
                                      .next = evd_page_next(call, &end, &key)};
}

static void use_filter(struct selecting *state) {
    const struct evd_study_filter *filter = &state->filter;
    state->query.is_removed = filter->is_removed;
    state->finder = (struct evd_study_finder){.workflow = filter->rules == NULL ? NULL : filter->workflow,
                                              .by_tag = filter->by_tag,
                                              .by_import = filter->imports != NULL};
    for (size_t i = 0; i < state->caveat_count; i++)
        state->finder.by_import |= state->caveats[i].needs_duplicate;
    state->query.condition_count = filter->condition_count;
    memcpy(state->query.conditions, filter->conditions, sizeof filter->conditions);
}

struct evd_selection evd_selection_read(struct evd_call *call, const struct evd_workflow *workflow) {
    struct evd_argument text = evd_call_argument(call, &evd_parameter_query);
    struct selecting state = {.call = call};
    struct evd_selection *result = &state.result;
    result->refusal = evd_study_filter_of(call, workflow, &state.filter);
    if (result->refusal.code == EVD_OK) result->refusal = read_text(&state);
    if (result->refusal.code != EVD_OK) return *result;
    use_filter(&state);
    result->has_total = text.count > 0 && call->page.cursor.bytes == NULL;
    struct evd_found_studies found = find_sorted(&state);
    if (result->has_total && result->query != NULL && !state.finder.indexing) add_caveats(&state);
    result->next = found.next;
    result->indexing = state.finder.indexing;
    if (result->indexing) result->has_total = false;
    result->studies = evd_study_filter_read(call, &state.filter, found.ids);
    for (size_t i = 0; i < found.ids.count; i++)
        if (result->studies[i] != NULL) result->studies[result->count++] = result->studies[i];
    return *result;
}
