#include "evidenced/workflow/doubtful_merges.h"

#include "evidenced/base/array.h"
#include "evidenced/base/table_key.h"
#include "evidenced/domain/references/identity_holder.h"
#include "evidenced/domain/references/merge.h"
#include "evidenced/records/list.h"
#include "evidenced/runtime/result_cache.h"
#include "evidenced/workflow/merge.h"

#include <assert.h>

enum { PAGE_RECORDS = 100 };

static void add_doubt(struct evd_call *call, struct evd_doubtful_merges *page, const struct evd_study *holder,
                      struct evd_doubtful_merge doubt) {
    const struct evd_merge_approval *approval;
    EVD_WANT(call, MERGE_APPROVAL, doubt.id, &approval);
    evd_reader_fetch(call);
    const struct evd_study *study = evd_study_primary_read(call, holder);
    if (approval != NULL || !evd_study_is_there(study)) return;
    const struct evd_study own = evd_study_without_merge_fill(holder);
    doubt.study = study->base.id;
    doubt.kept = evd_study_row_of(&own);
    EVD_LIST_PUT(evd_call_arena(call), *page, NULL, &doubt);
}

/*
 * Would the current rules merge `alias` into the primary as it was then? Aliases are listed in the order of their
 * merges, so the primary then had only those before this one.
 */
static bool would_merge_again(struct evd_call *call, const struct evd_study *alias, const struct evd_study *primary) {
    struct evd_study before = *primary;
    for (size_t i = 0; i < primary->aliases.count; i++)
        if (evd_uuid_equal(primary->aliases.items[i], alias->base.id)) before.aliases.count = i;
    struct evd_reader_scope scope = evd_reader_scope_inherit(call);
    bool is_certain = evd_studies_are_certain_duplicates(call, &before, alias);
    evd_reader_scope_end(call, &scope);
    return is_certain;
}

static void read_aliases(struct evd_call *call, struct evd_doubtful_merges *page) {
    const struct evd_value after = {.kind = EVD_VALUE_UUID, .uuid = page->next.after_event};
    const struct evd_scan scan = {.index = EVD_INDEX_removed_studies,
                                  .after = evd_uuid_is_nil(page->next.after_id) ? NULL : &after,
                                  .after_id = page->next.after_id,
                                  .limit = PAGE_RECORDS};
    const struct evd_study *const *studies;
    const struct evd_study *primaries[PAGE_RECORDS];
    const struct evd_study_event *events[PAGE_RECORDS];
    size_t count;
    evd_reader_scan(call, &scan, &studies, &count);
    for (size_t i = 0; i < count; i++) {
        assert(studies[i]->removed != NULL);
        EVD_WANT(call, STUDY_EVENT, studies[i]->removed->event, &events[i]);
        EVD_WANT(call, STUDY, studies[i]->removed->merged_into, &primaries[i]);
        page->next =
            (struct evd_merge_walk){.after_event = studies[i]->removed->event, .after_id = studies[i]->base.id};
    }
    evd_reader_fetch(call);
    for (size_t i = 0; i < count; i++)
        if (primaries[i] != NULL && events[i] != NULL && events[i]->automatic &&
            !would_merge_again(call, studies[i], primaries[i]))
            add_doubt(call, page, primaries[i],
                      (struct evd_doubtful_merge){.id = events[i]->base.id,
                                                  .alias = studies[i]->base.id,
                                                  .hidden = evd_study_row_of(studies[i])});
    if (count < PAGE_RECORDS) page->next = (struct evd_merge_walk){.is_at_citations = true};
}

static bool is_match(const struct evd_citation *citation) {
    return !evd_uuid_equal(citation->base.id, citation->study);
}

/* A citation's record never changes, and the copy's id changes when one is deleted. */
static evd_uuid suspects_key(evd_uuid copy, const struct evd_citation *const *citations, size_t count,
                             struct evd_arena *arena) {
    evd_uuid *ids = EVD_NEW_ARRAY(arena, evd_uuid, 2 * count);
    for (size_t i = 0; i < count; i++) {
        ids[2 * i] = citations[i]->base.id;
        ids[2 * i + 1] = citations[i]->study;
    }
    const struct evd_text parts[] = {
        EVD_TEXT("suspectMatches"), evd_uuid_part(&copy), {(const char *)ids, 2 * count * sizeof *ids}};
    return evd_table_key(parts, EVD_COUNT_OF(parts));
}

/*
 * By citation: is it a match that shares only a DOI with the study's original fields? Those are in the citation that
 * added the study, which has the study's id.
 */
static const bool *read_suspects(struct evd_call *call, const struct evd_citation *const *citations, size_t count,
                                 evd_uuid copy) {
    struct evd_arena *arena = evd_call_arena(call);
    const evd_uuid key = evd_uuid_is_nil(copy) ? copy : suspects_key(copy, citations, count, arena);
    const struct evd_text known = evd_cached_bytes_get(call, key, arena);
    if (known.size_bytes > 0) return (const bool *)known.bytes;
    const struct evd_citation **firsts = EVD_NEW_ARRAY(arena, const struct evd_citation *, count);
    bool *suspects = EVD_NEW_ARRAY(arena, bool, count);
    for (size_t i = 0; i < count; i++)
        if (is_match(citations[i])) EVD_WANT(call, CITATION, citations[i]->study, &firsts[i]);
    evd_reader_fetch(call);
    bool is_settled = true; /* a migration may still add a missing one */
    for (size_t i = 0; i < count; i++) {
        if (!is_match(citations[i])) continue;
        is_settled &= firsts[i] != NULL;
        suspects[i] = firsts[i] == NULL || evd_records_share_only_doi(citations[i]->record, firsts[i]->record, arena);
    }
    if (is_settled)
        evd_cached_bytes_put(call, key, (struct evd_text){(const char *)suspects, count * sizeof *suspects});
    return suspects;
}

/* A match is doubtful if it differs both from the study's original fields and from its current ones. */
struct evd_doubtful_merges evd_doubtful_matches_read(struct evd_call *call, const struct evd_citation *const *citations,
                                                     size_t count, evd_uuid copy) {
    const struct evd_study **studies = EVD_NEW_ARRAY(evd_call_arena(call), const struct evd_study *, count);
    const bool *suspects = read_suspects(call, citations, count, copy);
    struct evd_doubtful_merges found = {0};
    for (size_t i = 0; i < count; i++)
        if (suspects[i]) EVD_WANT(call, STUDY, citations[i]->study, &studies[i]);
    evd_reader_fetch(call);
    for (size_t i = 0; i < count; i++) {
        if (studies[i] == NULL) continue;
        const struct evd_study_row current = evd_study_row_of(studies[i]);
        if (evd_records_share_only_doi(citations[i]->record, &current, evd_call_arena(call)))
            add_doubt(call, &found, studies[i],
                      (struct evd_doubtful_merge){.id = citations[i]->base.id, .hidden = *citations[i]->record});
    }
    return found;
}

static void read_citations(struct evd_call *call, struct evd_doubtful_merges *page) {
    static const struct evd_value no_values;
    struct evd_merge_walk next = page->next;
    const struct evd_scan scan = {
        .all_of = EVD_IN_CITATION, .after = &no_values, .after_id = next.after_id, .limit = PAGE_RECORDS};
    const struct evd_citation *const *citations;
    size_t count;
    evd_reader_scan(call, &scan, &citations, &count);
    if (count > 0) next.after_id = citations[count - 1]->base.id;
    next.is_done = count < PAGE_RECORDS;
    *page = evd_doubtful_matches_read(call, citations, count, evd_uuid_nil());
    page->next = next;
}

struct evd_doubtful_merges evd_doubtful_merges_read(struct evd_call *call, struct evd_merge_walk walk) {
    struct evd_doubtful_merges page = {.next = walk};
    assert(!walk.is_done);
    if (walk.is_at_citations)
        read_citations(call, &page);
    else
        read_aliases(call, &page);
    return page;
}
