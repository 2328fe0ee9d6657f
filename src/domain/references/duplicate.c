#include "evidenced/domain/references/duplicate.h"

#include "evidenced/domain/references/reference_location.h"
#include "evidenced/domain/references/title.h"
#include "evidenced/records/keys.h"

enum {
    TITLE = 0x1,
    AUTHORS = 0x2,
    YEAR = 0x4,
    JOURNAL = 0x8,
    VOLUME = 0x10,
    ISSUE = 0x20,
    PAGES = 0x40,
    DOI = 0x80,
    PMID = 0x100,
    ABSTRACT = 0x200
};

enum {
    DISTINCTIVE_BYTES = 30, /* shorter titles, such as "Editorial", recur */
    CONTAINED_BYTES = 15,
    SPELLING_BYTES = 4, /* the most that spelling and articles change a title's length */
    ARTICLE_PAGES = 3,  /* shorter items, such as letters and abstracts, share their pages */
    LONG_PAGES = 5,
    SECTION_PAGES = 12, /* a longer range in a supplement may be a whole session of abstracts */
    RELATED_PERCENT = 50,
    SIMILAR_PERCENT = 65,
    NEAR_PERCENT = 88
};

enum title_match { UNRELATED, ABSENT, RELATED, EXTENDED, SAME };
enum journal_match { OTHER_JOURNAL, SHORTENED_JOURNAL, SAME_JOURNAL };

struct pair {
    const struct evd_reference_features *a, *b;
    struct evd_duplicate_evidence evidence;
    enum title_match title;
    enum journal_match journal;
    bool is_distinctive;
    bool has_other_letter; /* a misprint, or nitrate and nitrite */
};

/* Fields. */

static int dice_percent(const struct evd_sketch *a, const struct evd_sketch *b) {
    return a->count == 0 || b->count == 0 ? 0 : 200 * evd_sketch_common(a, b) / (a->count + b->count);
}

static enum title_match compare_titles(const struct pair *pair) {
    char first[EVD_LIMIT_NAME_BYTES], second[EVD_LIMIT_NAME_BYTES];
    const struct evd_text a = evd_key_letters(pair->a->title, first), b = evd_key_letters(pair->b->title, second);
    const struct evd_text longer = a.size_bytes > b.size_bytes ? a : b, shorter = a.size_bytes > b.size_bytes ? b : a;
    if (shorter.size_bytes == 0) return ABSENT;
    if (evd_title_signs_conflict(pair->a->signs, pair->b->signs))
        return pair->evidence.title_similarity >= RELATED_PERCENT ? RELATED : UNRELATED;
    if (evd_text_equal(a, b)) return SAME;
    bool is_similar = evd_title_compare(pair->a->title, pair->b->title) >= EVD_TITLE_SIMILAR;
    if (is_similar && longer.size_bytes - shorter.size_bytes <= SPELLING_BYTES &&
        pair->a->numerals == pair->b->numerals)
        return SAME;
    if (is_similar || (shorter.size_bytes >= CONTAINED_BYTES &&
                       memmem(longer.bytes, longer.size_bytes, shorter.bytes, shorter.size_bytes) != NULL))
        return EXTENDED;
    return pair->evidence.title_similarity >= RELATED_PERCENT ? RELATED : UNRELATED;
}

/* How many of a's first `a_count` names are among b's first `b_count`. */
static size_t common_names(const struct evd_reference_features *a, size_t a_count,
                           const struct evd_reference_features *b, size_t b_count) {
    size_t common = 0;
    for (size_t i = 0; i < a_count; i++) {
        bool found = false;
        for (size_t at = 0; at < b_count; at++)
            found |= a->names[i] == b->names[at];
        common += found;
    }
    return common;
}

/* The same first author, or mostly the same names: databases split compound surnames differently. */
static bool authors_agree(const struct evd_reference_features *a, const struct evd_reference_features *b) {
    size_t common = common_names(a, a->name_count, b, b->name_count);
    return common_names(a, a->first_author_names, b, b->first_author_names) > 0 ||
           (common >= 2 && common * 3 >= a->name_count * 2);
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

static enum journal_match compare_journals(struct evd_text a, struct evd_text b) {
    if (is_acronym(a, b) || is_acronym(b, a)) return SHORTENED_JOURNAL;
    while (a.size_bytes > 0 && b.size_bytes > 0) {
        const struct evd_text left = evd_key_take_word(&a), right = evd_key_take_word(&b);
        if (!abbreviates(left, right) && !abbreviates(right, left)) return OTHER_JOURNAL;
    }
    return a.size_bytes == b.size_bytes ? SAME_JOURNAL : SHORTENED_JOURNAL;
}

/* Two articles that end on the same page have a misprint in the first. */
static bool pages_agree(const struct evd_reference_features *a, const struct evd_reference_features *b) {
    return a->first_page == b->first_page ||
           (a->last_page == b->last_page && evd_page_count(a) >= ARTICLE_PAGES && evd_page_count(b) >= ARTICLE_PAGES);
}

static void note(struct pair *pair, unsigned field, bool is_known, bool is_equal) {
    if (is_known) *(is_equal ? &pair->evidence.agree : &pair->evidence.differ) |= field;
}

static void compare_fields(struct pair *pair) {
    const struct evd_reference_features *a = pair->a, *b = pair->b;
    pair->evidence.title_similarity = dice_percent(&a->title_sketch, &b->title_sketch);
    pair->title = compare_titles(pair);
    pair->journal = compare_journals(a->journal, b->journal);
    pair->is_distinctive = a->title.size_bytes >= DISTINCTIVE_BYTES && b->title.size_bytes >= DISTINCTIVE_BYTES &&
                           !a->is_heading && !b->is_heading;
    pair->has_other_letter = pair->title == SAME && evd_title_has_other_letter(a->title, b->title);
    note(pair, TITLE, pair->title != ABSENT, pair->title == SAME);
    note(pair, AUTHORS, a->name_count && b->name_count, authors_agree(a, b) || authors_agree(b, a));
    note(pair, YEAR, a->year && b->year, a->year == b->year);
    note(pair, JOURNAL, a->journal.size_bytes && b->journal.size_bytes, pair->journal != OTHER_JOURNAL);
    note(pair, VOLUME, a->volume && b->volume, a->volume == b->volume);
    note(pair, ISSUE, a->issue && b->issue, a->issue == b->issue);
    note(pair, PAGES, a->first_page && b->first_page, pages_agree(a, b));
    note(pair, DOI, a->doi && b->doi, a->doi == b->doi);
    note(pair, PMID, a->pmid && b->pmid, a->pmid == b->pmid);
    note(pair, ABSTRACT, a->abstract_sketch.count && b->abstract_sketch.count,
         dice_percent(&a->abstract_sketch, &b->abstract_sketch) >= NEAR_PERCENT);
}

/* Rules. */

static bool all_agree(const struct pair *pair, unsigned fields) {
    return (pair->evidence.agree & fields) == fields;
}

static bool any_agrees(const struct pair *pair, unsigned fields) {
    return (pair->evidence.agree & fields) != 0;
}

static bool any_differs(const struct pair *pair, unsigned fields) {
    return (pair->evidence.differ & fields) != 0;
}

static bool years_are_apart(const struct pair *pair) {
    return any_differs(pair, YEAR) && abs(pair->a->year - pair->b->year) > 1;
}

/* The length of the page range that both records give; 0 when they end differently. */
static int32_t shared_pages(const struct pair *pair) {
    return all_agree(pair, PAGES) && pair->a->last_page == pair->b->last_page ? evd_page_count(pair->a) : 0;
}

/* Not every database marks conference abstracts, but they take one page. */
static bool may_be_abstract(const struct evd_reference_features *record) {
    return record->is_supplement || record->is_one_page;
}

/* Supplements carry full papers too. */
static bool is_marked_abstract(const struct evd_reference_features *record) {
    return record->is_supplement && evd_page_count(record) < LONG_PAGES;
}

/* Does the first page that they share belong to one article? One of them may give no last page. */
static bool is_article(const struct pair *pair) {
    const struct evd_reference_features *a = pair->a, *b = pair->b;
    if (shared_pages(pair) >= ARTICLE_PAGES) return true;
    return all_agree(pair, PAGES) && !may_be_abstract(a) && !may_be_abstract(b) &&
           (evd_page_count(a) > ARTICLE_PAGES || evd_page_count(b) > ARTICLE_PAGES);
}

/* A journal's name may be translated. It is then enough that everything else agrees. */
static bool is_same_location(const struct pair *pair) {
    if (!all_agree(pair, PAGES)) return false;
    if (any_differs(pair, JOURNAL))
        return all_agree(pair, VOLUME | YEAR) &&
               (!any_differs(pair, ISSUE) || (pair->title == SAME && is_article(pair) && pair->a->first_page >= 10));
    /* Page numbers may start again in each issue. */
    if (any_differs(pair, ISSUE) &&
        (pair->a->is_heading || pair->b->is_heading || !all_agree(pair, AUTHORS | VOLUME) || pair->a->first_page < 10 ||
         pair->a->volume == pair->a->year ||
         (shared_pages(pair) < LONG_PAGES && (!pair->is_distinctive || pair->title != SAME))))
        return false;
    return all_agree(pair, VOLUME) || (all_agree(pair, YEAR) && (all_agree(pair, JOURNAL) || shared_pages(pair) > 1));
}

/* The less the titles and authors agree, the longer the shared page range must be. */
static bool is_certain_at_location(const struct pair *pair) {
    const struct evd_reference_features *a = pair->a, *b = pair->b;
    bool is_supplement = a->is_supplement || b->is_supplement;
    if (!all_agree(pair, AUTHORS))
        return pair->title == SAME &&
               (any_differs(pair, AUTHORS) ? pair->is_distinctive && shared_pages(pair) >= LONG_PAGES
                                           : pair->is_distinctive || all_agree(pair, JOURNAL | VOLUME | ISSUE) ||
                                                 shared_pages(pair) >= LONG_PAGES);
    if (pair->title == SAME) return true;
    if (pair->title == EXTENDED)
        return is_article(pair) || a->notices != 0 ||
               (!is_supplement && evd_page_count(a) > 1 && evd_page_count(b) > 1);
    /* Online journals number every article from page 1. */
    if (!is_article(pair) || a->first_page != b->first_page || a->first_page == 1 || !all_agree(pair, VOLUME) ||
        (is_supplement && (evd_page_count(a) < LONG_PAGES || evd_page_count(a) > SECTION_PAGES)))
        return false;
    if (pair->title == RELATED && a->numerals == b->numerals) return true;
    /* A translation, or a title whose symbols were lost. */
    if (pair->title == ABSENT || is_supplement || shared_pages(pair) < LONG_PAGES || !all_agree(pair, JOURNAL | YEAR))
        return false;
    return all_agree(pair, ABSTRACT) || (!any_differs(pair, ABSTRACT) &&
                                         (pair->evidence.title_similarity >= NEAR_PERCENT || all_agree(pair, ISSUE)));
}

/* For example a record that was indexed ahead of print. */
static bool is_certain_without_pages(const struct pair *pair) {
    const struct evd_reference_features *a = pair->a, *b = pair->b;
    if (pair->title != SAME || any_differs(pair, AUTHORS | ISSUE)) return false;
    /* Letters and book reviews recur within an issue. */
    if (all_agree(pair, AUTHORS | JOURNAL | VOLUME | ISSUE))
        return pair->is_distinctive ||
               (memmem(a->title.bytes, a->title.size_bytes, "review", strlen("review")) == NULL &&
                memmem(a->title.bytes, a->title.size_bytes, "letter", strlen("letter")) == NULL && a->notices == 0);
    if (!pair->is_distinctive) return false;
    if ((is_marked_abstract(a) && !may_be_abstract(b)) || (is_marked_abstract(b) && !may_be_abstract(a))) return false;
    /* One database may translate the journal's name, or name the conference in its place. */
    if (all_agree(pair, AUTHORS | VOLUME | YEAR) && (a->volume != a->year || (a->is_supplement && b->is_supplement)))
        return true;
    if (all_agree(pair, JOURNAL | VOLUME | ISSUE | YEAR) || all_agree(pair, AUTHORS | JOURNAL | VOLUME)) return true;
    if (pair->journal != SAME_JOURNAL) return false;
    if (any_differs(pair, YEAR)) {
        const struct evd_reference_features *online = a->year < b->year ? a : b, *printed = a->year < b->year ? b : a;
        return all_agree(pair, AUTHORS | JOURNAL) && online->volume == 0 && online->issue == 0 &&
               online->first_page == 0 && printed->volume != 0 && evd_page_count(printed) >= ARTICLE_PAGES &&
               !a->is_supplement && !b->is_supplement;
    }
    return all_agree(pair, AUTHORS | JOURNAL | YEAR) || all_agree(pair, ABSTRACT | AUTHORS) ||
           all_agree(pair, ABSTRACT | JOURNAL | YEAR);
}

/* One field of an article's citation is wrong, or its title is garbled, and all else agrees. */
static bool is_certain_despite_error(const struct pair *pair) {
    const struct evd_reference_features *a = pair->a, *b = pair->b;
    if (!pair->is_distinctive || may_be_abstract(a) || may_be_abstract(b) || !all_agree(pair, AUTHORS)) return false;
    if (any_differs(pair, VOLUME))
        return pair->title == SAME && all_agree(pair, JOURNAL | YEAR) && shared_pages(pair) >= LONG_PAGES &&
               a->first_page >= 10;
    bool is_confirmed =
        all_agree(pair, ABSTRACT) && (any_agrees(pair, DOI | PMID) || all_agree(pair, JOURNAL | VOLUME | ISSUE));
    /* Abstracts that are not marked as such share a DOI, an issue and their first sentences, but take at most two
     * pages. */
    bool is_long = evd_page_count(a) >= ARTICLE_PAGES || evd_page_count(b) >= ARTICLE_PAGES;
    if (any_differs(pair, PAGES))
        return pair->title == SAME && !pair->has_other_letter && is_long &&
               (is_confirmed || any_agrees(pair, DOI | PMID));
    return (pair->title >= EXTENDED || pair->evidence.title_similarity >= NEAR_PERCENT) &&
           (any_agrees(pair, PMID) || (is_long && (is_confirmed || all_agree(pair, DOI | PAGES))));
}

static bool is_certain(const struct pair *pair) {
    const struct evd_reference_features *a = pair->a, *b = pair->b;
    if (any_differs(pair, DOI | PMID) || years_are_apart(pair) || evd_title_signs_conflict(a->signs, b->signs))
        return false;
    if (is_certain_despite_error(pair)) return true;
    if (any_differs(pair, VOLUME | PAGES)) return false;
    if (pair->has_other_letter && !any_agrees(pair, PMID) && evd_page_count(a) < ARTICLE_PAGES &&
        evd_page_count(b) < ARTICLE_PAGES)
        return false;
    if (any_agrees(pair, DOI | PMID) && pair->title == SAME && !any_differs(pair, AUTHORS)) return true;
    return is_same_location(pair) ? is_certain_at_location(pair) : is_certain_without_pages(pair);
}

static bool is_short(const struct evd_reference_features *record) {
    return evd_page_count(record) < ARTICLE_PAGES;
}

/* Another location in the same year may be a citation error. In another year it is a later publication. */
static bool is_probable_elsewhere(const struct pair *pair) {
    const struct evd_reference_features *a = pair->a, *b = pair->b;
    if (pair->title != SAME || !all_agree(pair, AUTHORS) || a->is_heading || b->is_heading) return false;
    if (any_differs(pair, DOI) && (any_differs(pair, VOLUME | ISSUE | PAGES) || !pair->is_distinctive)) return false;
    if (any_differs(pair, ISSUE) && (!pair->is_distinctive || (!is_short(a) && !is_short(b)))) return false;
    if (any_differs(pair, JOURNAL) && any_differs(pair, VOLUME) && !(is_short(a) && is_short(b))) return false;
    return !any_differs(pair, YEAR) || all_agree(pair, JOURNAL | VOLUME) ||
           (all_agree(pair, JOURNAL) && (a->volume == 0 || b->volume == 0));
}

static bool is_probable(const struct pair *pair) {
    int similarity = pair->evidence.title_similarity;
    bool is_near = pair->title >= EXTENDED || similarity >= NEAR_PERCENT;
    if (any_agrees(pair, PMID) ||
        (any_agrees(pair, DOI) && (is_near || (all_agree(pair, AUTHORS) && !any_differs(pair, PAGES)))))
        return true;
    /* A recurring title in another issue is another item, even on the same page. */
    if (!pair->is_distinctive && pair->title != ABSENT &&
        (any_differs(pair, VOLUME) || (any_differs(pair, ISSUE) && shared_pages(pair) < LONG_PAGES)))
        return false;
    if (all_agree(pair, PAGES) && any_agrees(pair, VOLUME | YEAR))
        return is_near || (all_agree(pair, AUTHORS) && !any_differs(pair, DOI) &&
                           (pair->title != UNRELATED || shared_pages(pair) >= ARTICLE_PAGES));
    if (any_differs(pair, AUTHORS | PMID) || years_are_apart(pair)) return false;
    if (any_differs(pair, DOI | VOLUME | PAGES)) return is_probable_elsewhere(pair);
    if (is_near)
        return pair->is_distinctive ||
               (all_agree(pair, AUTHORS) && (pair->title == SAME || !any_differs(pair, JOURNAL))) ||
               (pair->title == SAME && !any_differs(pair, YEAR | JOURNAL | ISSUE));
    return all_agree(pair, AUTHORS) && !any_differs(pair, YEAR | JOURNAL | ISSUE) && similarity >= SIMILAR_PERCENT;
}

static bool is_same_kind(const struct evd_reference_features *a, const struct evd_reference_features *b) {
    return a->notices == b->notices && a->part == b->part;
}

static enum evd_duplicate_verdict verdict_of(const struct pair *pair) {
    const struct evd_reference_features *a = pair->a, *b = pair->b;
    if (a->registry_number != 0 && b->registry_number != 0 && a->registry_number != b->registry_number)
        return EVD_DUPLICATE_NO;
    if (is_same_kind(a, b) && is_certain(pair)) return EVD_DUPLICATE_CERTAIN;
    /* One database may omit the subtitle that says "Part 1" or "reply"; the pages then agree. */
    if (!is_same_kind(a, b) && (!all_agree(pair, PAGES) || (a->part != 0 && b->part != 0))) return EVD_DUPLICATE_NO;
    return is_probable(pair) ? EVD_DUPLICATE_PROBABLE : EVD_DUPLICATE_NO;
}

struct evd_duplicate_evidence evd_duplicate_compare(const struct evd_reference_features *a,
                                                    const struct evd_reference_features *b) {
    struct evd_reference_features first = *a, second = *b;
    struct pair pair = {.a = &first, .b = &second};
    evd_locations_align(&first, &second);
    compare_fields(&pair);
    pair.evidence.verdict = verdict_of(&pair);
    return pair.evidence;
}

bool evd_duplicate_is_possible(const struct evd_reference_features *a, const struct evd_reference_features *b) {
    int smaller = a->title_sketch.count < b->title_sketch.count ? a->title_sketch.count : b->title_sketch.count;
    return (a->doi != 0 && a->doi == b->doi) || (a->pmid != 0 && a->pmid == b->pmid) ||
           (a->first_page != 0 && a->first_page == b->first_page) ||
           100 * evd_sketch_common(&a->title_sketch, &b->title_sketch) >= RELATED_PERCENT * smaller;
}

bool evd_duplicate_groups_match(const struct evd_reference_features *a, size_t a_count,
                                const struct evd_reference_features *b, size_t b_count) {
    bool has_certain = false;
    for (size_t i = 0; i < a_count; i++)
        for (size_t at = 0; at < b_count; at++) {
            const struct evd_duplicate_evidence evidence = evd_duplicate_compare(&a[i], &b[at]);
            unsigned conflicts = evidence.differ & (DOI | PMID | VOLUME | PAGES | AUTHORS | ISSUE | TITLE);
            if (evidence.agree & PAGES && evd_page_count(&a[i]) >= ARTICLE_PAGES &&
                evd_page_count(&b[at]) >= ARTICLE_PAGES)
                conflicts &= ~(unsigned)TITLE;
            if (evidence.verdict == EVD_DUPLICATE_CERTAIN)
                has_certain = true;
            else if (conflicts != 0)
                return false;
        }
    return has_certain;
}

struct evd_texts evd_duplicate_field_names(unsigned fields, struct evd_arena *arena) {
    static const char *const names[] = {"title", "authors", "year", "journal", "volume",
                                        "issue", "pages",   "doi",  "pmid",    "abstract"};
    struct evd_texts texts = {EVD_NEW_ARRAY(arena, struct evd_text, sizeof names / sizeof *names), 0};
    for (size_t i = 0; i < sizeof names / sizeof *names; i++)
        if (fields & 1U << i) texts.items[texts.count++] = evd_text_from(names[i]);
    return texts;
}

evd_uuid evd_pair_id(evd_uuid a, evd_uuid b) {
    bool is_sorted = evd_uuid_compare(a, b) < 0;
    return evd_made_id("duplicatePair", is_sorted ? a : b, is_sorted ? b : a, 0);
}
