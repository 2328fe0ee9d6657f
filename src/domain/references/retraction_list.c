#include "evidenced/domain/references/retraction_list.h"

#include "evidenced/base/clock.h"
#include "evidenced/base/uuid_map.h"
#include "evidenced/domain/references/study_identity.h"
#include "evidenced/domain/references/title.h"
#include "evidenced/domain/stages/summary.h"

#include <assert.h>
#include <string.h>

#define MARK_PREFIX "Retraction Watch: "

enum { EXPECTED_ROWS = 65536, FEWEST_TITLE_WORDS = 4, SHORT_NAME_BYTES = 100 };

evd_uuid evd_listed_paper(enum evd_identity_kind kind, struct evd_text normal) {
    return normal.size_bytes == 0 ? evd_uuid_nil() : evd_study_identity_id(evd_uuid_nil(), kind, normal);
}

evd_uuid evd_listed_title(struct evd_text title, struct evd_arena *scratch) {
    const struct evd_text key = evd_title_unretracted(evd_title_key(title, scratch));
    char *letters = EVD_NEW_ARRAY(scratch, char, key.size_bytes + 1);
    size_t size_bytes = 0;
    for (size_t at = 0; at < key.size_bytes; at++)
        if (key.bytes[at] != ' ' && key.bytes[at] != ':') letters[size_bytes++] = key.bytes[at];
    if (key.size_bytes - size_bytes + 1 < FEWEST_TITLE_WORDS) return evd_uuid_nil();
    return evd_uuid_derive("listedTitle", &(struct evd_text){letters, size_bytes}, 1);
}

size_t evd_retraction_shard_of(evd_uuid paper) {
    return ((size_t)paper.bytes[0] << 8U | paper.bytes[1]) % EVD_RETRACTION_SHARDS;
}

static evd_uuid id_of_number(const char *kind, uint64_t number) {
    char bytes[sizeof number];
    for (size_t i = 0; i < sizeof bytes; i++)
        bytes[i] = (char)(number >> 8 * i);
    return evd_uuid_derive(kind, &(struct evd_text){bytes, sizeof bytes}, 1);
}

evd_uuid evd_retraction_shard_id(size_t shard) {
    assert(shard < EVD_RETRACTION_SHARDS);
    return id_of_number("retractionShard", shard);
}

evd_uuid evd_retraction_list_id(void) {
    return evd_uuid_derive("retractionList", NULL, 0);
}

static evd_uuid record_key(const struct evd_listed_notice *notice) {
    return id_of_number("retractionRecord", (uint64_t)notice->record);
}

void evd_retraction_file_init(struct evd_retraction_file *file, struct evd_arena *arena) {
    memset(file, 0, sizeof *file);
    file->records = EVD_NEW(arena, struct evd_uuid_map);
    evd_uuid_map_init(file->records, arena, EXPECTED_ROWS);
}

static struct evd_text kept(struct evd_text text, size_t most_bytes, struct evd_arena *arena) {
    return text.size_bytes == 0 ? ((struct evd_text){0}) : evd_text_copy(arena, evd_text_cut(text, most_bytes));
}

static void add_entry(struct evd_retraction_file *file, evd_uuid key, struct evd_file_notice entry,
                      struct evd_arena *arena) {
    if (evd_uuid_is_nil(key)) return;
    struct evd_file_notice **first = &file->shards[evd_retraction_shard_of(key)];
    entry.notice.paper = key;
    entry.next = *first;
    *first = evd_arena_copy(arena, &entry, sizeof entry);
}

static void add_title(struct evd_retraction_file *file, struct evd_listed_notice notice,
                      const struct evd_study_row *paper, struct evd_arena *arena, struct evd_arena *scratch) {
    if (notice.nature.value != EVD_NATURE_RETRACTION && notice.nature.value != EVD_NATURE_REINSTATEMENT) return;
    const evd_uuid key = evd_listed_title(paper->title, scratch);
    if (evd_uuid_is_nil(key)) return;
    notice.journal = kept(paper->journal, SHORT_NAME_BYTES, arena);
    notice.first_author = kept(paper->authors, SHORT_NAME_BYTES, arena);
    notice.year = paper->year;
    add_entry(file, key, (struct evd_file_notice){.notice = notice, .is_of_title = true}, arena);
    file->has_titles = true;
}

void evd_retraction_file_add(struct evd_retraction_file *file, struct evd_listed_notice notice,
                             const struct evd_study_row *paper, struct evd_text today, struct evd_arena *arena,
                             struct evd_arena *scratch) {
    const evd_uuid doi = evd_listed_paper(EVD_IDENTITY_DOI, paper->doi),
                   pmid = evd_listed_paper(EVD_IDENTITY_PMID, paper->pmid);
    notice.date = kept(notice.date, EVD_LIMIT_NAME_BYTES, arena);
    notice.doi = kept(notice.doi, EVD_LIMIT_NAME_BYTES, arena);
    add_entry(file, doi, (struct evd_file_notice){.notice = notice, .is_counted = true}, arena);
    notice.paper_doi = kept(paper->doi, EVD_LIMIT_NAME_BYTES, arena);
    add_entry(file, pmid, (struct evd_file_notice){.notice = notice, .is_counted = evd_uuid_is_nil(doi)}, arena);
    add_title(file, notice, paper, arena, scratch);
    file->rows++;
    file->unidentified += evd_uuid_is_nil(doi) && evd_uuid_is_nil(pmid);
    evd_uuid_map_put(file->records, record_key(&notice), file);
    if (evd_text_compare(notice.date, file->newest_date) > 0 && evd_text_compare(notice.date, today) <= 0)
        file->newest_date = notice.date;
}

enum evd_retraction_fit evd_retraction_file_fit(const struct evd_retraction_file *file,
                                                const struct evd_retraction_list *list) {
    if (list == NULL) return EVD_RETRACTIONS_FIT;
    if (file->rows * 100 < list->rows * 99) return EVD_RETRACTIONS_FEWER;
    return evd_text_compare(file->newest_date, list->newest_date) < 0 ? EVD_RETRACTIONS_OLDER : EVD_RETRACTIONS_FIT;
}

struct evd_text evd_retraction_list_warning(int64_t rows, struct evd_text newest_date, int64_t loaded_at_ms) {
    enum { FEWEST_ROWS = 50000, MOST_QUIET_DAYS = 90, DAY_MS = 86400000 };
    char oldest[EVD_TIME_TEXT_BYTES + 1];
    if (loaded_at_ms == 0) return (struct evd_text){0};
    if (rows < FEWEST_ROWS)
        return EVD_TEXT("The whole database has more than 50,000 notices, so this copy may have been cut short.");
    evd_time_format(loaded_at_ms - (int64_t)MOST_QUIET_DAYS * DAY_MS, oldest);
    if (evd_text_compare(newest_date, evd_text_from(oldest)) >= 0) return (struct evd_text){0};
    return EVD_TEXT(
        "This copy has no notice from the three months before it was loaded, so it may be outdated or cut short.");
}

static size_t find_notice(const struct evd_retraction_shard *shard, const struct evd_listed_notice *notice) {
    size_t at = 0;
    while (at < shard->notices.count && (shard->notices.items[at].record != notice->record ||
                                         !evd_uuid_equal(shard->notices.items[at].paper, notice->paper)))
        at++;
    return at;
}

static bool says_the_same(const struct evd_listed_notice *a, const struct evd_listed_notice *b) {
    return a->nature.value == b->nature.value && evd_text_equal(a->date, b->date) && evd_text_equal(a->doi, b->doi) &&
           a->is_replaced == b->is_replaced && a->is_date_unknown == b->is_date_unknown &&
           evd_text_equal(a->paper_doi, b->paper_doi) && evd_text_equal(a->journal, b->journal) &&
           evd_text_equal(a->first_author, b->first_author) && a->year == b->year;
}

struct evd_shard_change evd_retraction_shard_merge(const struct evd_retraction_shard *stored,
                                                   const struct evd_retraction_file *file, size_t shard,
                                                   struct evd_arena *arena) {
    struct evd_shard_change change = {.shard.base.id = evd_retraction_shard_id(shard)};
    if (stored != NULL) change.shard = *stored;
    size_t stored_count = change.shard.notices.count, most = stored_count;
    for (const struct evd_file_notice *each = file->shards[shard]; each != NULL && most < EVD_LIMIT_SHARD_NOTICES;
         each = each->next)
        most++;
    struct evd_listed_notice *notices = EVD_NEW_ARRAY(arena, struct evd_listed_notice, most);
    bool *is_in_file = EVD_NEW_ARRAY(arena, bool, most);
    if (stored_count > 0) memcpy(notices, change.shard.notices.items, stored_count * sizeof *notices);
    change.shard.notices.items = notices;
    for (const struct evd_file_notice *each = file->shards[shard]; each != NULL; each = each->next) {
        size_t at = find_notice(&change.shard, &each->notice);
        /* A title that very many papers share must not keep the file out. */
        if (each->is_of_title && at == change.shard.notices.count && at >= EVD_LIMIT_SHARD_NOTICES / 2) continue;
        if (at >= most) return (struct evd_shard_change){.is_too_large = true};
        bool is_new = at == change.shard.notices.count, is_repeated = is_in_file[at];
        is_in_file[at] = true;
        if (is_repeated || (!is_new && says_the_same(&notices[at], &each->notice))) continue;
        notices[at] = each->notice;
        change.shard.notices.count += is_new;
        *(is_new ? &change.added : &change.changed) += each->is_counted;
        change.is_changed = true;
    }
    for (size_t i = 0; i < stored_count; i++) {
        if (is_in_file[i] || notices[i].nature.value == EVD_NATURE_MISPLACED ||
            evd_uuid_map_get(file->records, record_key(&notices[i])) == NULL)
            continue;
        notices[i].nature = evd_name_of(EVD_NATURE_MISPLACED);
        change.is_changed = true;
    }
    return change;
}

static const struct evd_listed_notice *latest(const struct evd_retraction_shard *shard, evd_uuid paper,
                                              enum evd_notice_nature nature) {
    const struct evd_listed_notice *found = NULL;
    for (size_t i = 0; i < shard->notices.count; i++) {
        const struct evd_listed_notice *notice = &shard->notices.items[i];
        if (notice->nature.value == (int)nature && evd_uuid_equal(notice->paper, paper) &&
            (found == NULL || evd_text_compare(notice->date, found->date) > 0))
            found = notice;
    }
    return found;
}

static struct evd_text mark_of(const struct evd_listed_notice *notice, const struct evd_listed_notice *reinstatement,
                               const char *what, struct evd_arena *arena) {
    if (notice == NULL || (reinstatement != NULL && evd_text_compare(notice->date, reinstatement->date) <= 0))
        return (struct evd_text){0};
    struct evd_text mark = evd_text_print(arena, MARK_PREFIX "%s", what);
    if (notice->is_date_unknown)
        mark = evd_text_print(arena, "%s on an unknown date", mark.bytes);
    else if (notice->date.size_bytes > 0)
        mark = evd_text_print(arena, "%s on " EVD_TEXT_FMT, mark.bytes, EVD_TEXT_ARG(notice->date));
    if (notice->doi.size_bytes > 0)
        mark = evd_text_print(arena, "%s (doi: " EVD_TEXT_FMT ")", mark.bytes, EVD_TEXT_ARG(notice->doi));
    return evd_text_cut(mark, EVD_LIMIT_NAME_BYTES);
}

static const char *retraction_name(const struct evd_listed_notice *notice) {
    return notice != NULL && notice->is_replaced ? "retracted and replaced" : "retracted";
}

bool evd_listed_marks(const struct evd_retraction_shard *shard, evd_uuid paper, struct evd_arena *arena,
                      struct evd_study_row *ret_marks) {
    bool is_named = false;
    for (size_t i = 0; shard != NULL && i < shard->notices.count; i++)
        is_named |= evd_uuid_equal(shard->notices.items[i].paper, paper);
    if (!is_named) return false;
    const struct evd_listed_notice *reinstatement = latest(shard, paper, EVD_NATURE_REINSTATEMENT),
                                   *retraction = latest(shard, paper, EVD_NATURE_RETRACTION),
                                   *concern = latest(shard, paper, EVD_NATURE_CONCERN),
                                   *naming = retraction != NULL ? retraction : concern;
    *ret_marks =
        (struct evd_study_row){.retraction = mark_of(retraction, reinstatement, retraction_name(retraction), arena),
                               .concern = mark_of(concern, reinstatement, "expression of concern", arena)};
    if (naming != NULL) ret_marks->doi = naming->paper_doi;
    return true;
}

bool evd_listed_is_replaced(const struct evd_retraction_shard *shard, evd_uuid paper) {
    const struct evd_listed_notice *retraction = shard == NULL ? NULL : latest(shard, paper, EVD_NATURE_RETRACTION);
    return retraction != NULL && retraction->is_replaced;
}

/* A paper is often online in the year before that of its issue. */
static bool is_about_year(const struct evd_listed_notice *notice, int64_t year) {
    return notice->year == 0 || year == 0 || (notice->year >= year - 1 && notice->year <= year + 1);
}

/* Several papers may have one title. */
static bool was_reinstated(const struct evd_retraction_shard *shard, const struct evd_listed_notice *retraction) {
    for (size_t i = 0; i < shard->notices.count; i++) {
        const struct evd_listed_notice *other = &shard->notices.items[i];
        if (other->nature.value == EVD_NATURE_REINSTATEMENT && evd_uuid_equal(other->paper, retraction->paper) &&
            evd_text_equal(other->paper_doi, retraction->paper_doi) && other->year == retraction->year &&
            evd_text_compare(retraction->date, other->date) <= 0)
            return true;
    }
    return false;
}

struct evd_retraction_match *evd_listed_match(const struct evd_retraction_shard *shard, evd_uuid title, int64_t year,
                                              struct evd_arena *arena) {
    const struct evd_listed_notice *found = NULL;
    for (size_t i = 0; shard != NULL && i < shard->notices.count; i++) {
        const struct evd_listed_notice *notice = &shard->notices.items[i];
        if (notice->nature.value == EVD_NATURE_RETRACTION && evd_uuid_equal(notice->paper, title) &&
            is_about_year(notice, year) && (found == NULL || (found->year != year && notice->year == year)) &&
            !was_reinstated(shard, notice))
            found = notice;
    }
    if (found == NULL) return NULL;
    const struct evd_text mark =
        evd_text_print(arena, "%s, matched by title", mark_of(found, NULL, retraction_name(found), arena).bytes);
    const struct evd_retraction_match match = {.mark = evd_text_cut(mark, EVD_LIMIT_NAME_BYTES),
                                               .doi = found->paper_doi,
                                               .first_author = found->first_author,
                                               .journal = found->journal,
                                               .year = found->year,
                                               .is_replaced = found->is_replaced};
    return evd_arena_copy(arena, &match, sizeof match);
}

bool evd_mark_is_listed(struct evd_text mark) {
    return evd_text_starts_with(mark, EVD_TEXT(MARK_PREFIX));
}

static bool has_gold(const struct evd_canonical_summary *summary) {
    for (size_t i = 0; i < summary->tasks.count; i++)
        if (!evd_uuid_is_nil(summary->tasks.items[i].gold)) return true;
    return false;
}

static bool has_outcome(const struct evd_canonical_summary *summary, int final) {
    for (size_t i = 0; i < summary->profiles.count; i++) {
        const struct evd_screening_outcome *outcome = summary->profiles.items[i].outcome;
        if (outcome != NULL && outcome->final.value == final) return true;
    }
    return false;
}

bool evd_study_has_left(const struct evd_study *study) {
    return study->removed != NULL || has_outcome(evd_summary_of(study), EVD_SCREENING_EXCLUDED);
}

bool evd_study_is_included_so_far(const struct evd_study *study) {
    const struct evd_canonical_summary *summary = evd_summary_of(study);
    return (has_gold(summary) || has_outcome(summary, EVD_SCREENING_INCLUDED)) && !evd_study_has_left(study);
}

bool evd_retraction_is_news(const struct evd_study *study) {
    if (study->removed != NULL && !evd_uuid_is_nil(study->removed->merged_into)) return false; /* its primary is */
    return has_gold(evd_summary_of(study)) || evd_study_is_included_so_far(study);
}
