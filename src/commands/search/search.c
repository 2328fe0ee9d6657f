/* Study search: matches by identifier, then matches by words, each in id order. */
#include "commands/search/search.h"
#include "commands/support.h"
#include "evidenced/domain/references/retraction.h"
#include "evidenced/domain/references/study_fields.h"
#include "evidenced/domain/references/study_identity.h"
#include "evidenced/domain/search/query.h"
#include "evidenced/records/list.h"
#include "evidenced/workflow/secondary_identities.h"

enum { QUERY_BYTES = 1000 };
enum { BY_IDENTIFIER, BY_WORDS }; /* the cursor's value */

static const struct evd_parameter words_parameter = {.name = "q", .kind = EVD_PARAMETER_TEXT, .max = QUERY_BYTES};
static const struct evd_page_order order = {.count = 1, .kinds = {EVD_VALUE_I64}};

struct search {
    struct evd_study_finder finder;
    struct evd_found_studies found;
    const struct evd_study *studies[EVD_LIMIT_PAGE];
};

static void add_holder(struct evd_uuids *holders, evd_uuid study) {
    if (!evd_uuids_contain(*holders, study)) holders->items[holders->count++] = study;
}

struct evd_uuids evd_search_identifiers_read(struct evd_call *call, struct evd_text text) {
    enum { MOST = 1 + EVD_STUDY_IDENTIFIERS * (EVD_LIMIT_IDENTITY_HOLDERS + EVD_LIMIT_SECONDARY_HOLDERS + 1) };
    struct evd_uuids holders = {.items = EVD_NEW_ARRAY(evd_call_arena(call), evd_uuid, MOST)};
    const struct evd_study_identity *identities[EVD_STUDY_IDENTIFIERS] = {NULL};
    struct evd_secondary_identities secondary;
    evd_uuid id, keys[EVD_STUDY_IDENTIFIERS] = {0};
    evd_secondary_identities_init(&secondary, call, EVD_STUDY_IDENTIFIERS);
    for (size_t i = 0; i < EVD_STUDY_IDENTIFIERS; i++) {
        struct evd_text value = evd_study_identity_normalise(evd_study_field_kind(i), text, evd_call_arena(call));
        if (value.bytes != NULL) keys[i] = evd_study_identity_id(call->ids.project, evd_study_field_kind(i), value);
        EVD_WANT(call, STUDY_IDENTITY, keys[i], &identities[i]);
        evd_secondary_identities_want(&secondary, keys[i]);
    }
    evd_reader_fetch(call);
    evd_secondary_identities_read_holders(&secondary);
    if (evd_uuid_parse(evd_text_trim(text), &id)) add_holder(&holders, id);
    for (size_t i = 0; i < EVD_STUDY_IDENTIFIERS; i++) {
        if (evd_uuid_is_nil(keys[i])) continue;
        const struct evd_secondary_identity *other = evd_secondary_identities_get(&secondary, keys[i]);
        for (size_t at = 0; at < other->holders.count; at++)
            add_holder(&holders, other->holders.items[at].study);
        if (identities[i] == NULL) continue;
        add_holder(&holders, identities[i]->study);
        for (size_t at = 0; at < identities[i]->holders.count; at++)
            add_holder(&holders, identities[i]->holders.items[at].study);
    }
    evd_uuids_sort(holders);
    return holders;
}

static struct evd_outcome search_parse(struct evd_call *call) {
    return evd_page_check(call, &order);
}

static void end_page(struct evd_call *call, struct evd_found_studies *found) {
    if (found->ids.count <= call->page.limit) return;
    found->ids.count = call->page.limit;
    const struct evd_record last = {.id = found->ids.items[found->ids.count - 1]}, *records = &last;
    const struct evd_page_scan end = {.order = &order, .records = &records, .count = 1, .more = true};
    const struct evd_value part = {.kind = EVD_VALUE_I64,
                                   .i64 = found->ids.count <= found->by_identifier ? BY_IDENTIFIER : BY_WORDS};
    found->next = evd_page_next(call, &end, &part);
}

static struct evd_found_studies find_page(struct evd_call *call, struct evd_study_finder *finder) {
    struct evd_arena *arena = evd_call_arena(call);
    struct evd_argument text = evd_call_argument(call, &words_parameter);
    struct evd_found_studies found = {0};
    struct evd_page_position start = {0};
    if (text.count == 0) return found;
    bool is_in_words = evd_page_position(call, &order, &start) && start.values[0].i64 == BY_WORDS;
    struct evd_uuids holders = evd_search_identifiers_read(call, text.texts[0]);
    struct evd_index_query query = {.limit = call->page.limit + 1 + holders.count};
    found.ids.items = EVD_NEW_ARRAY(arena, evd_uuid, holders.count + query.limit);
    for (size_t i = 0; i < holders.count && !is_in_words; i++)
        if (evd_uuid_compare(holders.items[i], start.id) > 0) found.ids.items[found.ids.count++] = holders.items[i];
    found.by_identifier = found.ids.count;
    const struct evd_search_query *words = evd_search_query_of_words(text.texts[0], arena);
    if (words != NULL) {
        query.match = evd_search_query_fts5(words, arena);
        query.sort = EVD_SORT_ID;
        if (is_in_words) query.after.id = start.id;
        struct evd_index_result result = evd_study_finder_find(finder, call, &query);
        for (size_t i = 0; i < result.count; i++)
            if (!evd_uuids_contain(holders, result.hits[i].id)) found.ids.items[found.ids.count++] = result.hits[i].id;
    }
    end_page(call, &found);
    return found;
}

static void search_read(struct evd_call *call) {
    struct search *search = EVD_CALL_STATE(call, search);
    search->found = find_page(call, &search->finder);
    for (size_t i = 0; i < search->found.ids.count; i++)
        EVD_WANT(call, STUDY, search->found.ids.items[i], &search->studies[i]);
}

static void search_derive(struct evd_call *call) {
    const struct search *search = call->state;
    struct evd_search_page page = {.next = search->found.next, .indexing = search->finder.indexing};
    page.items.items = EVD_NEW_ARRAY(evd_call_arena(call), struct evd_search_hit, search->found.ids.count);
    for (size_t i = 0; i < search->found.ids.count; i++) {
        const struct evd_study *study = search->studies[i];
        if (study == NULL) continue;
        const struct evd_study_removal *removed = study->removed; /* without an event: its import was undone */
        if (removed != NULL && (i >= search->found.by_identifier || evd_uuid_is_nil(removed->event))) continue;
        const struct evd_study_row fields = evd_study_row_of(study);
        page.items.items[page.items.count++] =
            (struct evd_search_hit){.id = study->base.id,
                                    .title = study->title,
                                    .authors = study->authors,
                                    .year = study->year,
                                    .journal = study->journal,
                                    .custom_id = study->custom_id,
                                    .doi = study->doi,
                                    .pmid = study->pmid,
                                    .retracted = evd_reference_is_retracted(&fields),
                                    .removed = removed != NULL,
                                    .merged_into = removed == NULL ? evd_uuid_nil() : removed->merged_into};
    }
    evd_call_receipt(call, &evd_type_search_page, &page);
}

const struct evd_command evd_command_search_studies = {
    EVD_VIEW("SearchStudies", "/v1/projects/{project}/search", EVD_CAN_READ),
    .operator_may = true,
    .answer = &evd_type_search_page,
    .query = EVD_QUERY(&words_parameter, EVD_PAGE_PARAMETERS),
    .parse = search_parse,
    .read = search_read,
    .derive = search_derive,
};
