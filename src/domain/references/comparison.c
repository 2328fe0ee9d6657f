#include "evidenced/domain/references/comparison.h"

#include "domain/references/facts.h"
#include "evidenced/base/bits.h"
#include "evidenced/domain/references/reference_location.h"
#include "evidenced/domain/references/title.h"

enum {
    LONG_TITLE_BYTES = 30, /* shorter titles recur */
    CONTAINED_BYTES = 15,
    ARTICLE_PAGES = 3, /* shorter items, such as letters and abstracts, share their pages */
    SUPPLEMENT_PAPER_PAGES = 5,
    SESSION_PAGES = 12, /* a longer range may be a whole session of abstracts */
    LOW_PAGES = 50,
    RELATED_PERCENT = 50,
    SIMILAR_PERCENT = 85
};

static void note(struct evd_reference_pair *pair, unsigned fact, bool is_known, bool is_equal) {
    if (is_known) *(is_equal ? &pair->agree : &pair->differ) |= fact;
}

static int dice_percent(const struct evd_sketch *a, const struct evd_sketch *b) {
    return a->count == 0 || b->count == 0 ? 0 : 200 * evd_sketch_common(a, b) / (a->count + b->count);
}

static bool contains_title(struct evd_text whole, struct evd_text part) {
    return part.size_bytes >= CONTAINED_BYTES && 2 * part.size_bytes >= whole.size_bytes &&
           memmem(whole.bytes, whole.size_bytes, part.bytes, part.size_bytes) != NULL;
}

static enum evd_titles title_level(const struct evd_reference_features *a, const struct evd_reference_features *b,
                                   int similarity) {
    if (evd_title_is_same(a->title, b->title) && evd_text_equal(a->signs, b->signs)) return EVD_TITLES_SAME;
    if (evd_title_compare(a->title, b->title) >= EVD_TITLE_SIMILAR)
        return evd_title_has_other_letter(a->title, b->title) ? EVD_TITLES_CLOSE : EVD_TITLES_MAIN;
    if (contains_title(a->title, b->title) || contains_title(b->title, a->title)) return EVD_TITLES_CONTAINED;
    if (similarity >= SIMILAR_PERCENT) return EVD_TITLES_SIMILAR;
    return similarity >= RELATED_PERCENT ? EVD_TITLES_RELATED : EVD_TITLES_ANY;
}

static void compare_titles(struct evd_reference_pair *pair, const struct evd_reference_features *a,
                           const struct evd_reference_features *b) {
    bool is_known = a->title.size_bytes > 0 && b->title.size_bytes > 0, is_own = !a->is_heading && !b->is_heading;
    bool signs_conflict = evd_title_signs_conflict(a->signs, b->signs), is_given = pair->agree & TITLE;
    pair->title_similarity = dice_percent(&a->title_sketch, &b->title_sketch);
    if (is_known) pair->titles = is_given ? EVD_TITLES_SAME : title_level(a, b, pair->title_similarity);
    if (signs_conflict && pair->titles > EVD_TITLES_SIMILAR) pair->titles = EVD_TITLES_SIMILAR;
    note(pair, TITLE, is_known, pair->titles == EVD_TITLES_SAME);
    note(pair, UNTITLED, true, !is_known);
    note(pair, OWN_TITLE, true, is_own);
    note(pair, LONG_TITLE, is_own, a->title.size_bytes >= LONG_TITLE_BYTES && b->title.size_bytes >= LONG_TITLE_BYTES);
    note(pair, TRANSLATED, true, a->is_translated != b->is_translated);
    note(pair, NUMBERS, a->numbers && b->numbers, a->numbers == b->numbers && !signs_conflict);
    note(pair, KIND, !is_given, a->notices == b->notices && a->part == b->part);
}

/* "natl" abbreviates "national". */
static bool abbreviates(struct evd_text part, struct evd_text word) {
    size_t matched = 0;
    for (size_t i = 0; i < word.size_bytes && matched < part.size_bytes && part.bytes[0] == word.bytes[0]; i++)
        matched += part.bytes[matched] == word.bytes[i];
    return matched == part.size_bytes;
}

static bool is_acronym(struct evd_text acronym, struct evd_text name) {
    const struct evd_text letters = evd_key_take_word(&acronym);
    for (size_t i = 0; i < letters.size_bytes; i++)
        if (name.size_bytes == 0 || evd_key_take_word(&name).bytes[0] != letters.bytes[i]) return false;
    return letters.size_bytes >= 3;
}

/* A shortened name may be another journal's, as in Lancet and Lancet Oncology, so it needs the same volume. */
static bool journals_agree(struct evd_text a, struct evd_text b, bool has_same_volume) {
    if (has_same_volume && (is_acronym(a, b) || is_acronym(b, a))) return true;
    while (a.size_bytes > 0 && b.size_bytes > 0) {
        const struct evd_text left = evd_key_take_word(&a), right = evd_key_take_word(&b);
        if (!abbreviates(left, right) && !abbreviates(right, left)) return false;
    }
    return has_same_volume || a.size_bytes == b.size_bytes;
}

/* Not every database marks conference abstracts, but they take one page. */
static bool may_be_abstract(const struct evd_reference_features *record) {
    return record->is_supplement || record->is_one_page;
}

/* Supplements carry full papers too. */
static bool is_marked_abstract(const struct evd_reference_features *record) {
    return record->is_supplement && evd_page_count(record) < SUPPLEMENT_PAPER_PAGES;
}

/* Online journals number every article from page 1. */
static bool spans_article(const struct evd_reference_features *record) {
    return record->first_page > 1 && evd_page_count(record) >= ARTICLE_PAGES && !is_marked_abstract(record) &&
           (!record->is_supplement || evd_page_count(record) <= SESSION_PAGES);
}

/* Two articles that end on the same page have a misprint in the first. */
static bool pages_agree(const struct evd_reference_features *a, const struct evd_reference_features *b) {
    return a->first_page == b->first_page || (a->last_page == b->last_page && spans_article(a) && spans_article(b));
}

/* Do the pages that they share belong to one article? One of them may give no last page. */
static bool is_article(const struct evd_reference_features *a, const struct evd_reference_features *b) {
    if (a->last_page != b->last_page && (may_be_abstract(a) || may_be_abstract(b))) return false;
    return spans_article(a) || spans_article(b);
}

static void compare_sources(struct evd_reference_pair *pair, const struct evd_reference_features *a,
                            const struct evd_reference_features *b) {
    note(pair, YEAR, a->year && b->year, a->year == b->year);
    note(pair, PERIOD, a->year && b->year, abs(a->year - b->year) <= 1);
    note(pair, VOLUME, a->volume && b->volume, a->volume == b->volume);
    note(pair, JOURNAL, a->journal.size_bytes && b->journal.size_bytes,
         journals_agree(a->journal, b->journal, pair->agree & VOLUME));
    if (a->supplement && b->supplement && a->supplement != b->supplement)
        pair->differ |= ISSUE;
    else
        note(pair, ISSUE, a->issue && b->issue, a->issue == b->issue);
    note(pair, PAGES, a->first_page && b->first_page, pages_agree(a, b));
    /* A volume that is the year says nothing more. */
    note(pair, SOURCE, true,
         evd_bits_count(pair->agree &
                        (JOURNAL | YEAR | (a->volume == a->year && b->volume == b->year ? 0U : VOLUME))) >= 2);
    note(pair, ARTICLE, pair->agree & PAGES, is_article(a, b));
    note(pair, RANGE, a->first_page == b->first_page && a->last_page == b->last_page,
         a->first_page > 1 && evd_page_count(a) > 1 && evd_page_count(a) <= SESSION_PAGES);
    note(pair, HIGH_PAGE, a->first_page == b->first_page,
         a->first_page > LOW_PAGES && a->first_page != a->year && b->first_page != b->year);
    note(pair, REGULAR, a->is_supplement == b->is_supplement, !a->is_supplement);
    note(pair, FORMAT, !(pair->agree & ISSUE) && (is_marked_abstract(a) || is_marked_abstract(b)),
         may_be_abstract(a) && may_be_abstract(b));
}

static void compare_fields(struct evd_reference_pair *pair, const struct evd_reference_features *a,
                           const struct evd_reference_features *b) {
    enum evd_author_match authors = evd_author_lists_compare(&a->authors, &b->authors);
    bool has_authors = authors != EVD_AUTHORS_UNKNOWN,
         has_first = evd_author_lists_share_first(&a->authors, &b->authors);
    compare_titles(pair, a, b);
    compare_sources(pair, a, b);
    note(pair, AUTHORS, has_authors, authors == EVD_AUTHORS_SAME);
    note(pair, TEAM, has_authors, authors >= EVD_AUTHORS_RESPELT);
    note(pair, FIRST_AUTHOR, has_authors || has_first, has_first);
    note(pair, ANY_AUTHOR, has_authors || has_first, has_first || authors >= EVD_AUTHORS_OVERLAP);
    note(pair, DOI, a->doi && b->doi, a->doi == b->doi);
    note(pair, PMID, a->pmid && b->pmid, a->pmid == b->pmid);
    note(pair, IDENTIFIER, pair->agree & (DOI | PMID), true);
    note(pair, ABSTRACT, a->abstract_sketch.count && b->abstract_sketch.count,
         dice_percent(&a->abstract_sketch, &b->abstract_sketch) >= SIMILAR_PERCENT);
    note(pair, KEY, true, pair->agree & (LOCAL_ID | NAME) || (has_first && pair->agree & YEAR));
    note(pair, ONE_SLIP, true,
         !(pair->differ & CITATION) || evd_bits_count(pair->differ & (CITATION | JOURNAL | ABSTRACT)) == 1);
}

static bool both_differ(uint64_t a, uint64_t b) {
    return a != 0 && b != 0 && a != b;
}

struct evd_reference_pair evd_references_compare(const struct evd_reference_features *a,
                                                 const struct evd_reference_features *b, struct evd_facts known) {
    struct evd_reference_features first = *a, second = *b;
    struct evd_reference_pair pair = {.agree = known.agree,
                                      .differ = known.differ,
                                      .are_numbered_apart = both_differ(a->registry_number, b->registry_number) ||
                                                            both_differ(a->part, b->part)};
    evd_locations_align(&first, &second);
    compare_fields(&pair, &first, &second);
    return pair;
}

bool evd_references_may_match(const struct evd_reference_features *a, const struct evd_reference_features *b) {
    int smaller = a->title_sketch.count < b->title_sketch.count ? a->title_sketch.count : b->title_sketch.count;
    return (a->doi != 0 && a->doi == b->doi) || (a->pmid != 0 && a->pmid == b->pmid) ||
           (a->first_page != 0 && a->first_page == b->first_page) ||
           100 * evd_sketch_common(&a->title_sketch, &b->title_sketch) >= RELATED_PERCENT * smaller;
}
