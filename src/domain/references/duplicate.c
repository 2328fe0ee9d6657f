#include "evidenced/domain/references/duplicate.h"

#include "evidenced/base/bits.h"
#include "evidenced/domain/references/author_list.h"
#include "evidenced/domain/references/reference_location.h"
#include "evidenced/domain/references/title.h"
#include "evidenced/records/keys.h"

/* What two records can agree or differ in. The fields come first; docs/api/duplicates.md has the same terms. */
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
    ABSTRACT = 0x200,
    FIELDS = 0x3FF,
    CLOSE_TITLE = 0x400,    /* the same but for a heading, a subtitle or a misprint */
    SIMILAR_TITLE = 0x800,  /* close, or nearly all of the wording */
    RELATED_TITLE = 0x1000, /* similar, or half of the wording */
    LONG_TITLE = 0x2000,
    OWN_TITLE = 0x4000, /* no heading, such as "Editorial" */
    ANY_AUTHOR = 0x8000,
    IDENTIFIER = 0x10000, /* the DOI or the PMID */
    SOURCE = 0x20000,     /* two of journal, volume and year */
    ARTICLE = 0x40000,    /* pages that hold one article */
    PERIOD = 0x80000,     /* at most a year apart */
    KIND = 0x100000,      /* paper, erratum, reply or numbered part */
    FORMAT = 0x200000,    /* conference abstract or paper */
    LOCATION = VOLUME | ISSUE | PAGES,
    CONFLICTS = DOI | PMID | AUTHORS | LOCATION | PERIOD | KIND /* a difference here rules out a merge */
};

struct rule {
    unsigned agree, never_differ;
};

static const struct rule merge_rules[] = {
    {.agree = TITLE | IDENTIFIER},
    {.agree = TITLE | AUTHORS | SOURCE | PAGES},
    {.agree = TITLE | LONG_TITLE | SOURCE | PAGES},
    {.agree = TITLE | LONG_TITLE | AUTHORS | SOURCE, .never_differ = FORMAT | JOURNAL},
    {.agree = TITLE | OWN_TITLE | AUTHORS | SOURCE | ISSUE},
    {.agree = CLOSE_TITLE | AUTHORS | SOURCE | ARTICLE},
};

static const struct rule queue_rules[] = {
    {.agree = PMID},
    {.agree = DOI | SIMILAR_TITLE},
    {.agree = DOI | ANY_AUTHOR, .never_differ = PAGES},
    {.agree = TITLE | OWN_TITLE | AUTHORS},
    {.agree = TITLE, .never_differ = DOI | PMID | LOCATION | PERIOD | ANY_AUTHOR},
    {.agree = SIMILAR_TITLE | LONG_TITLE, .never_differ = ANY_AUTHOR | PERIOD},
    {.agree = SIMILAR_TITLE | LONG_TITLE | SOURCE},
    {.agree = SIMILAR_TITLE | PAGES, .never_differ = VOLUME | ISSUE | PERIOD},
    {.agree = RELATED_TITLE | AUTHORS, .never_differ = DOI | PMID | LOCATION | YEAR | JOURNAL},
    {.agree = OWN_TITLE | ANY_AUTHOR | SOURCE | PAGES, .never_differ = DOI | PMID},
};

enum {
    LONG_TITLE_BYTES = 30, /* shorter titles recur */
    CONTAINED_BYTES = 15,
    ARTICLE_PAGES = 3, /* shorter items, such as letters and abstracts, share their pages */
    SUPPLEMENT_PAPER_PAGES = 5,
    SESSION_PAGES = 12, /* a longer range in a supplement may be a whole session of abstracts */
    RELATED_PERCENT = 50,
    SIMILAR_PERCENT = 85
};

struct pair {
    const struct evd_reference_features *a, *b;
    unsigned agree, differ; /* what a record lacks is in neither */
    int title_similarity;
};

static void note(struct pair *pair, unsigned fact, bool is_known, bool is_equal) {
    if (is_known) *(is_equal ? &pair->agree : &pair->differ) |= fact;
}

static int dice_percent(const struct evd_sketch *a, const struct evd_sketch *b) {
    return a->count == 0 || b->count == 0 ? 0 : 200 * evd_sketch_common(a, b) / (a->count + b->count);
}

static bool contains_title(struct evd_text whole, struct evd_text part) {
    return part.size_bytes >= CONTAINED_BYTES && 2 * part.size_bytes >= whole.size_bytes &&
           memmem(whole.bytes, whole.size_bytes, part.bytes, part.size_bytes) != NULL;
}

static void compare_titles(struct pair *pair) {
    const struct evd_reference_features *a = pair->a, *b = pair->b;
    bool is_known = a->title.size_bytes > 0 && b->title.size_bytes > 0, is_own = !a->is_heading && !b->is_heading;
    pair->title_similarity = dice_percent(&a->title_sketch, &b->title_sketch);
    bool is_same = evd_title_is_same(a->title, b->title) && evd_text_equal(a->signs, b->signs);
    bool is_close = is_same || evd_title_compare(a->title, b->title) >= EVD_TITLE_SIMILAR ||
                    contains_title(a->title, b->title) || contains_title(b->title, a->title);
    bool is_similar = is_close || pair->title_similarity >= SIMILAR_PERCENT;
    note(pair, TITLE, is_known, is_same);
    note(pair, CLOSE_TITLE, is_known, is_close && !evd_title_signs_conflict(a->signs, b->signs));
    note(pair, SIMILAR_TITLE, is_known, is_similar);
    note(pair, RELATED_TITLE, is_known, is_similar || pair->title_similarity >= RELATED_PERCENT);
    note(pair, OWN_TITLE, true, is_own);
    note(pair, LONG_TITLE, is_own, a->title.size_bytes >= LONG_TITLE_BYTES && b->title.size_bytes >= LONG_TITLE_BYTES);
    note(pair, KIND, true, a->notices == b->notices && a->part == b->part);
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

static void compare_sources(struct pair *pair) {
    const struct evd_reference_features *a = pair->a, *b = pair->b;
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
    note(pair, FORMAT, !(pair->agree & ISSUE) && (is_marked_abstract(a) || is_marked_abstract(b)),
         may_be_abstract(a) && may_be_abstract(b));
}

static void compare_fields(struct pair *pair) {
    const struct evd_reference_features *a = pair->a, *b = pair->b;
    enum evd_author_match authors = evd_author_lists_compare(a->authors, b->authors);
    compare_titles(pair);
    compare_sources(pair);
    note(pair, AUTHORS, authors != EVD_AUTHORS_UNKNOWN, authors == EVD_AUTHORS_SAME);
    note(pair, ANY_AUTHOR, authors != EVD_AUTHORS_UNKNOWN, authors != EVD_AUTHORS_DIFFERENT);
    note(pair, DOI, a->doi && b->doi, a->doi == b->doi);
    note(pair, PMID, a->pmid && b->pmid, a->pmid == b->pmid);
    note(pair, IDENTIFIER, true, pair->agree & (DOI | PMID));
    note(pair, ABSTRACT, a->abstract_sketch.count && b->abstract_sketch.count,
         dice_percent(&a->abstract_sketch, &b->abstract_sketch) >= SIMILAR_PERCENT);
}

static bool meets_any(const struct pair *pair, const struct rule *rules, size_t count) {
    for (size_t i = 0; i < count; i++)
        if ((pair->agree & rules[i].agree) == rules[i].agree && !(pair->differ & rules[i].never_differ)) return true;
    return false;
}

static bool both_differ(uint64_t a, uint64_t b) {
    return a != 0 && b != 0 && a != b;
}

static enum evd_duplicate_verdict verdict_of(const struct pair *pair) {
    if (both_differ(pair->a->registry_number, pair->b->registry_number) || both_differ(pair->a->part, pair->b->part))
        return EVD_DUPLICATE_NO;
    if (!(pair->differ & CONFLICTS) && meets_any(pair, merge_rules, sizeof merge_rules / sizeof *merge_rules))
        return EVD_DUPLICATE_CERTAIN;
    return meets_any(pair, queue_rules, sizeof queue_rules / sizeof *queue_rules) ? EVD_DUPLICATE_PROBABLE
                                                                                  : EVD_DUPLICATE_NO;
}

struct evd_duplicate_evidence evd_duplicate_compare(const struct evd_reference_features *a,
                                                    const struct evd_reference_features *b) {
    struct evd_reference_features first = *a, second = *b;
    struct pair pair = {.a = &first, .b = &second};
    evd_locations_align(&first, &second);
    compare_fields(&pair);
    return (struct evd_duplicate_evidence){.verdict = verdict_of(&pair),
                                           .agree = pair.agree & FIELDS,
                                           .differ = pair.differ & FIELDS,
                                           .title_similarity = pair.title_similarity,
                                           .conflicts = (pair.differ & (CONFLICTS | CLOSE_TITLE)) != 0};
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
            if (evidence.conflicts) return false;
            has_certain |= evidence.verdict == EVD_DUPLICATE_CERTAIN;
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
