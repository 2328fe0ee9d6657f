/*
 * Study search: matches by identifier, then matches by words, each in id order.
 *
 * The index lists a term's entries in id order, and an entry holds all terms of its study. A scan of any one query term
 * therefore finds every match in the id range it covers, and the search continues with the term that advances fastest.
 * Studies that still wait for the indexer are matched directly.
 */
#include "evidenced/domain/studies/search.h"
#include "commands/search/search.h"
#include "commands/support.h"
#include "evidenced/base/uuid_map.h"
#include "evidenced/domain/references/study_fields.h"
#include "evidenced/domain/references/study_identity.h"
#include "evidenced/records/list.h"
#include "evidenced/workflow/secondary_identities.h"

enum { QUERY_BYTES = 1000, SCANS = 24, SCAN_ENTRIES = 100, BACKLOG_RECORDS = 50, BACKLOG_STUDIES = 500 };
enum { BY_IDENTIFIER, BY_WORDS }; /* the cursor's value */

const struct evd_parameter evd_parameter_search = {.name = "q", .kind = EVD_PARAMETER_TEXT, .max = QUERY_BYTES};
static const struct evd_page_order order = {.index = EVD_INDEX_search_terms, .count = 1, .kinds = {EVD_VALUE_I64}};

struct search {
    struct evd_texts terms;
    struct evd_page_position position; /* where the page begins; after `read`, where it ends */
    struct evd_uuid_map seen;
    struct evd_uuids matches;
    size_t by_identifier; /* how many of the first matches */
    const struct evd_study *studies[EVD_LIMIT_PAGE];
    bool more, indexing;
};

static bool see_once(struct search *search, evd_uuid study) {
    if (evd_uuid_map_get(&search->seen, study) != NULL) return false;
    evd_uuid_map_put(&search->seen, study, search);
    return true;
}

static void add_match(struct search *search, int kind, evd_uuid study) {
    if (search->position.values[0].i64 == kind && evd_uuid_compare(study, search->position.id) > 0)
        search->matches.items[search->matches.count++] = study;
}

static void add_holder(struct search *search, evd_uuid study) {
    if (see_once(search, study)) add_match(search, BY_IDENTIFIER, study);
}

static void match_identifiers(struct evd_call *call, struct search *search, struct evd_text query) {
    const struct evd_study_identity *identities[EVD_STUDY_IDENTIFIERS] = {NULL};
    struct evd_secondary_identities secondary;
    evd_uuid id, keys[EVD_STUDY_IDENTIFIERS] = {0};
    evd_secondary_identities_init(&secondary, call, EVD_STUDY_IDENTIFIERS);
    for (size_t i = 0; i < EVD_STUDY_IDENTIFIERS; i++) {
        struct evd_text value = evd_study_identity_normalise(evd_study_field_kind(i), query, evd_call_arena(call));
        if (value.bytes != NULL) keys[i] = evd_study_identity_id(call->ids.project, evd_study_field_kind(i), value);
        EVD_WANT(call, STUDY_IDENTITY, keys[i], &identities[i]);
        evd_secondary_identities_want(&secondary, keys[i]);
    }
    evd_reader_fetch(call);
    evd_secondary_identities_read_holders(&secondary);
    if (evd_uuid_parse(evd_text_trim(query), &id)) add_holder(search, id);
    for (size_t i = 0; i < EVD_STUDY_IDENTIFIERS; i++) {
        if (evd_uuid_is_nil(keys[i])) continue;
        const struct evd_secondary_identity *other = evd_secondary_identities_get(&secondary, keys[i]);
        for (size_t at = 0; at < other->holders.count; at++)
            add_holder(search, other->holders.items[at].study);
        if (identities[i] == NULL) continue;
        add_holder(search, identities[i]->study);
        for (size_t at = 0; at < identities[i]->holders.count; at++)
            add_holder(search, identities[i]->holders.items[at].study);
    }
    evd_uuids_sort(search->matches);
}

static void match_backlog(struct evd_call *call, struct search *search) {
    const struct evd_scan scan = {.index = EVD_INDEX_search_backlog, .descending = true, .limit = BACKLOG_RECORDS};
    const struct evd_search_backlog *const *backlog;
    const struct evd_search_backfill *backfill;
    const struct evd_study *studies[BACKLOG_STUDIES];
    size_t records, taken = 0, count = 0;
    evd_reader_scan(call, &scan, &backlog, &records);
    for (; taken < records && count + backlog[taken]->studies.count <= BACKLOG_STUDIES; taken++)
        for (size_t i = 0; i < backlog[taken]->studies.count; i++)
            if (see_once(search, backlog[taken]->studies.items[i]))
                EVD_WANT(call, STUDY, backlog[taken]->studies.items[i], &studies[count++]);
    EVD_WANT(call, SEARCH_BACKFILL, call->ids.project, &backfill);
    evd_reader_fetch(call);
    search->indexing = taken < records || records == BACKLOG_RECORDS || !evd_search_is_backfilled(backfill);
    for (size_t i = 0; i < count; i++) {
        struct evd_arena_mark mark = evd_arena_mark(evd_call_arena(call));
        if (evd_search_matches(evd_search_terms_of(studies[i], evd_call_arena(call)), search->terms))
            add_match(search, BY_WORDS, studies[i]->base.id);
        evd_arena_rewind(evd_call_arena(call), mark);
    }
}

/* Ids are hashes, so the distance that a full scan covers shows how rare its term is. */
static uint64_t leading_bits(evd_uuid id) {
    uint64_t bits = 0;
    for (size_t i = 0; i < sizeof bits; i++)
        bits = bits << 8U | id.bytes[i];
    return bits;
}

/* Advances the position. `more` stays set unless a term's entries ran out. */
static void match_index(struct evd_call *call, struct search *search) {
    size_t enough = search->matches.count + call->page.limit, rarest = 0;
    uint64_t longest = 0;
    search->more = true;
    for (size_t round = 0; round < SCANS && search->more && search->matches.count <= enough; round++) {
        size_t term = round < search->terms.count ? round : rarest, count;
        const struct evd_value value = {.kind = EVD_VALUE_TEXT, .text = search->terms.items[term]};
        const struct evd_scan scan = {.index = EVD_INDEX_search_terms,
                                      .equal = &value,
                                      .equal_count = 1,
                                      .after = &value,
                                      .after_id = search->position.id,
                                      .limit = SCAN_ENTRIES};
        const struct evd_search_entry *const *entries;
        evd_reader_scan(call, &scan, &entries, &count);
        for (size_t i = 0; i < count; i++) {
            if (evd_search_matches(entries[i]->terms, search->terms) && see_once(search, entries[i]->base.id))
                add_match(search, BY_WORDS, entries[i]->base.id);
            search->position.id = entries[i]->base.id;
        }
        search->more = count == SCAN_ENTRIES;
        uint64_t distance = leading_bits(search->position.id) - leading_bits(scan.after_id);
        if (distance <= longest) continue;
        longest = distance;
        rarest = term;
    }
}

static void match_words(struct evd_call *call, struct search *search) {
    struct evd_uuids *matches = &search->matches;
    size_t first = matches->count;
    if (search->position.values[0].i64 != BY_WORDS) search->position.id = evd_uuid_nil();
    search->position.values[0].i64 = BY_WORDS;
    match_backlog(call, search);
    match_index(call, search);
    evd_uuids_sort((struct evd_uuids){matches->items + first, matches->count - first});
    /* Backlog matches beyond the scanned range belong to a later page. */
    while (search->more && matches->count > first &&
           evd_uuid_compare(matches->items[matches->count - 1], search->position.id) > 0)
        matches->count--;
}

struct evd_outcome evd_search_check(struct evd_call *call) {
    return evd_page_check(call, &order);
}

static void find(struct evd_call *call, struct search *search) {
    enum {
        MAX_MATCHES = 1 + EVD_STUDY_IDENTIFIERS * (EVD_LIMIT_IDENTITY_HOLDERS + EVD_LIMIT_SECONDARY_HOLDERS + 1) +
                      BACKLOG_STUDIES + SCANS * SCAN_ENTRIES
    };
    struct evd_argument query = evd_call_argument(call, &evd_parameter_search);
    if (query.count == 0) return;
    search->terms = evd_search_terms(query.texts[0], evd_call_arena(call));
    search->matches.items = EVD_NEW_ARRAY(evd_call_arena(call), evd_uuid, MAX_MATCHES);
    evd_uuid_map_init(&search->seen, evd_call_arena(call), BACKLOG_STUDIES);
    if (!evd_page_position(call, &order, &search->position)) search->position.values[0].kind = EVD_VALUE_I64;
    match_identifiers(call, search, query.texts[0]);
    search->by_identifier = search->matches.count;
    if (search->terms.count > 0) match_words(call, search);
    if (search->matches.count > call->page.limit) {
        search->more = true;
        search->matches.count = call->page.limit;
        search->position.id = search->matches.items[call->page.limit - 1];
        search->position.values[0].i64 = call->page.limit <= search->by_identifier ? BY_IDENTIFIER : BY_WORDS;
    }
}

static struct evd_text next_of(struct evd_call *call, const struct search *search) {
    const struct evd_record last = {.id = search->position.id}, *records = &last;
    const struct evd_page_scan end = {.order = &order, .records = &records, .count = 1, .more = search->more};
    return evd_page_next(call, &end, search->position.values);
}

struct evd_found_studies evd_search_read(struct evd_call *call) {
    struct search *search = EVD_NEW(evd_call_arena(call), struct search);
    find(call, search);
    return (struct evd_found_studies){
        .ids = search->matches, .next = next_of(call, search), .indexing = search->indexing};
}

static void search_read(struct evd_call *call) {
    struct search *search = EVD_CALL_STATE(call, search);
    find(call, search);
    for (size_t i = 0; i < search->matches.count; i++)
        EVD_WANT(call, STUDY, search->matches.items[i], &search->studies[i]);
}

static void search_derive(struct evd_call *call) {
    const struct search *search = call->state;
    struct evd_search_page page = {.next = next_of(call, search), .indexing = search->indexing};
    page.items.items = EVD_NEW_ARRAY(evd_call_arena(call), struct evd_search_hit, search->matches.count);
    for (size_t i = 0; i < search->matches.count; i++) {
        const struct evd_study *study = search->studies[i];
        if (study == NULL) continue;
        const struct evd_study_removal *removed = study->removed; /* without an event: its import was undone */
        if (removed != NULL && (i >= search->by_identifier || evd_uuid_is_nil(removed->event))) continue;
        page.items.items[page.items.count++] =
            (struct evd_search_hit){.id = study->base.id,
                                    .title = study->title,
                                    .authors = study->authors,
                                    .year = study->year,
                                    .journal = study->journal,
                                    .custom_id = study->custom_id,
                                    .doi = study->doi,
                                    .pmid = study->pmid,
                                    .removed = removed != NULL,
                                    .merged_into = removed == NULL ? evd_uuid_nil() : removed->merged_into};
    }
    evd_call_receipt(call, &evd_type_search_page, &page);
}

const struct evd_command evd_command_search_studies = {
    EVD_VIEW("SearchStudies", "/v1/projects/{project}/search", EVD_CAN_READ),
    .operator_may = true,
    .answer = &evd_type_search_page,
    .query = EVD_QUERY(&evd_parameter_search, EVD_PAGE_PARAMETERS),
    .parse = evd_search_check,
    .read = search_read,
    .derive = search_derive,
};
