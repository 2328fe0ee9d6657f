#include "evidenced/domain/protocol/protocol.h"

#include "evidenced/base/clock.h"
#include "evidenced/domain/error_codes.h"
#include "evidenced/records/keys.h"
#include "evidenced/records/list.h"

#include <assert.h>

enum { DAY_MS = 24 * 60 * 60 * 1000, DATE_BYTES = 10 };

evd_uuid evd_protocol_entry_id(evd_uuid project, evd_uuid subject, int64_t seq) {
    return evd_made_id("protocolEntry", project, subject, (uint64_t)seq);
}

evd_uuid evd_protocol_mark_subject(void) {
    return evd_uuid_derive("protocolMark", NULL, 0);
}

const struct evd_protocol_subject *evd_protocol_subject_find(const struct evd_protocol_head *head, evd_uuid subject) {
    for (size_t i = 0; head != NULL && i < head->subjects.count; i++)
        if (evd_uuid_equal(head->subjects.items[i].id, subject)) return &head->subjects.items[i];
    return NULL;
}

static size_t texts_size(const struct evd_type *type, const void *value) {
    size_t size_bytes = 0;
    for (size_t i = 0; value != NULL && i < type->field_count; i++)
        if (type->fields[i].kind == EVD_KIND_STRING)
            size_bytes += ((const struct evd_text *)((const char *)value + type->fields[i].offset))->size_bytes;
    return size_bytes;
}

int64_t evd_protocol_entry_size(const struct evd_protocol_entry *entry) {
    return (int64_t)(texts_size(&evd_type_protocol_entry, entry) +
                     texts_size(&evd_type_protocol_statements, entry->statements) +
                     texts_size(&evd_type_search_details, entry->search));
}

static bool is_given(struct evd_text text) {
    return evd_text_trim(text).size_bytes > 0;
}

static void check_date(struct evd_text date, int64_t now_ms, struct evd_errors *errors) {
    const struct evd_text pointer = EVD_TEXT("/details/searchedOn");
    char tomorrow[EVD_TIME_TEXT_BYTES + 1]; /* in UTC; it is today somewhere */
    evd_time_format(now_ms + DAY_MS, tomorrow);
    if (!evd_date_is_valid(date))
        evd_errors_note(errors, pointer, EVD_ERROR_NOT_A_DATE);
    else if (evd_text_compare(date, (struct evd_text){tomorrow, DATE_BYTES}) > 0)
        evd_errors_note(errors, pointer, EVD_ERROR_SEARCH_IN_FUTURE);
}

void evd_protocol_entry_check(const struct evd_protocol_entry *entry, struct evd_errors *errors) {
    const struct evd_protocol_statements *stated = entry->statements;
    if (stated != NULL && stated->is_unregistered &&
        (is_given(stated->registry) || is_given(stated->registration_number)))
        evd_errors_note(errors, EVD_TEXT("/statements/notRegistered"), EVD_ERROR_REGISTERED_AND_NOT);
    if (stated != NULL && stated->has_no_protocol && is_given(stated->location))
        evd_errors_note(errors, EVD_TEXT("/statements/noProtocol"), EVD_ERROR_PROTOCOL_AND_NONE);
    if (entry->search != NULL && entry->search->date.size_bytes > 0) check_date(entry->search->date, entry->at, errors);
    /* A later entry repeats the date, perhaps on a daemon whose clock is behind. */
    if (entry->mark != NULL && entry->mark->action.value == EVD_PROTOCOL_MARKED &&
        entry->mark->registered_at > entry->at)
        evd_errors_note(errors, EVD_TEXT("/registeredAt"), EVD_ERROR_MARK_IN_FUTURE);
}

bool evd_protocol_entry_fits_mark(const struct evd_protocol_entry *entry) {
    const struct evd_protocol_mark *mark = entry->mark;
    if (!evd_uuid_equal(entry->subject, evd_protocol_mark_subject())) return mark == NULL;
    if (mark == NULL) return false;
    if (mark->action.value == EVD_PROTOCOL_CONFIRMED) return true;
    return mark->confirmed == 0 && (mark->registered_at != 0) == (mark->action.value == EVD_PROTOCOL_MARKED);
}

/* Searches. */

bool evd_step_has_search(const struct evd_external_step *step) {
    int kind = step->kind.value;
    bool counts_records = kind == EVD_EXTERNAL_DUPLICATES || kind == EVD_EXTERNAL_AUTOMATION ||
                          kind == EVD_EXTERNAL_REMOVED || kind == EVD_EXTERNAL_SCREENED_OUT ||
                          kind == EVD_EXTERNAL_NOT_RETRIEVED || kind == EVD_EXTERNAL_EXCLUDED;
    return counts_records && step->count > 0 && step->source_type.value != EVD_FROM_UPDATE && is_given(step->source);
}

static bool repeats(struct evd_text text, struct evd_text other) {
    return text.size_bytes == 0 || evd_text_equal(text, other);
}

static bool adds_nothing(const struct evd_search_details *details, const struct evd_search_details *other) {
    return repeats(details->platform, other->platform) && repeats(details->date, other->date) &&
           repeats(details->strategy, other->strategy);
}

static bool is_bare_step(const struct evd_protocol_search *item) {
    return item->origin.value == EVD_SEARCH_OF_STEP && adds_nothing(item->details, &(struct evd_search_details){0});
}

static bool is_same_search(const struct evd_protocol_search *earlier, const struct evd_protocol_search *later) {
    const struct evd_search_details *a = earlier->details, *b = later->details;
    assert(earlier->recorded_at <= later->recorded_at);
    if (earlier->source.size_bytes == 0 || !evd_text_equal_ignoring_case(earlier->source, later->source)) return false;
    if (is_bare_step(earlier) || is_bare_step(later)) return true;
    if (earlier->source_type.value != later->source_type.value) return false;
    if (!adds_nothing(a, b) && !adds_nothing(b, a)) return false;
    if (a->date.size_bytes > 0 && b->date.size_bytes > 0) return true;
    return earlier->imports.count > 0 && later->imports.count > 0 &&
           later->recorded_at - earlier->recorded_at <= DAY_MS;
}

void evd_searches_join_two(struct evd_protocol_search *search, const struct evd_protocol_search *item,
                           struct evd_arena *arena) {
    struct evd_protocol_search joined = *search;
    if (is_bare_step(search) || !adds_nothing(item->details, search->details)) joined = *item;
    joined.recorded_at = search->recorded_at;
    joined.imports = search->imports;
    for (size_t i = 0; i < item->imports.count; i++)
        EVD_LIST_PUT(arena, joined.imports, NULL, &item->imports.items[i]);
    *search = joined;
}

size_t evd_searches_join(struct evd_protocol_search *items, size_t count, struct evd_arena *arena) {
    size_t kept = 0;
    for (size_t i = 0; i < count; i++) {
        size_t at = kept;
        while (at > 0 && !is_same_search(&items[at - 1], &items[i]))
            at--;
        if (at > 0)
            evd_searches_join_two(&items[at - 1], &items[i], arena);
        else
            items[kept++] = items[i];
    }
    return kept;
}

/* Dates may lack their day or month. Only what both have is compared. */
static int compare_dates(struct evd_text a, struct evd_text b) {
    return evd_text_compare(evd_text_cut(a, b.size_bytes), evd_text_cut(b, a.size_bytes));
}

static bool repeats_search(const struct evd_protocol_search *search, const struct evd_protocol *protocol,
                           int64_t previous_end_ms) {
    bool repeats = false;
    for (size_t i = 0; i < protocol->searches.count; i++) {
        const struct evd_protocol_search *earlier = &protocol->searches.items[i];
        if (earlier->recorded_at > previous_end_ms || earlier->details->date.size_bytes == 0 ||
            !evd_text_equal_ignoring_case(earlier->source, search->source))
            continue;
        if (compare_dates(search->details->date, earlier->details->date) <= 0) return false;
        repeats = true;
    }
    return repeats;
}

bool evd_search_is_dated_earlier(const struct evd_protocol_search *search, const struct evd_protocol *protocol,
                                 const struct evd_project_origin *origin, int64_t previous_end_ms) {
    const struct evd_text date = search->details->date;
    char saved[EVD_TIME_TEXT_BYTES + 1];
    if (previous_end_ms == 0 || date.size_bytes == 0 || repeats_search(search, protocol, previous_end_ms)) return false;
    bool has_own_search = protocol->searches.count > 0 && protocol->searches.items[0].recorded_at <= previous_end_ms;
    if (origin != NULL && !has_own_search) {
        const struct evd_text last = origin->searched_on.size_bytes > 0 ? origin->searched_on : origin->published_on;
        return last.size_bytes > 0 && compare_dates(date, last) <= 0;
    }
    evd_time_format(previous_end_ms, saved);
    return compare_dates(date, evd_text_from(saved)) < 0;
}

bool evd_search_precedes_update(const struct evd_protocol_search *search, const struct evd_protocol *protocol,
                                const struct evd_project_origin *origin, int64_t previous_end_ms) {
    if (previous_end_ms != 0 && search->recorded_at <= previous_end_ms) return true;
    return search->origin.value == EVD_SEARCH_STATED && search->imports.count == 0 &&
           evd_search_is_dated_earlier(search, protocol, origin, previous_end_ms);
}
