#include "evidenced/domain/references/reference_features.h"

#include "evidenced/base/bits.h"
#include "evidenced/domain/references/study_identity.h"
#include "evidenced/domain/references/title.h"

enum { GRAM_BYTES = 4, MIN_TITLE_BYTES = 8, MIN_ABSTRACT_BYTES = 200 };
enum { HEADING_BYTES = 60, MAX_PAGES = 500, COCHRANE_ISSUES = 12 };
enum { ERRATUM = 1, RETRACTION = 2, REPLY = 4, COMMENT = 8 };

#define WORDS(...) ((const char *const[]){__VA_ARGS__, NULL})

uint64_t evd_key_hash(uint64_t seed, struct evd_text text) {
    if (seed == 0 && text.size_bytes > 0) seed = 0xCBF29CE484222325U;
    for (size_t i = 0; i < text.size_bytes; i++)
        seed = (seed ^ (uint8_t)text.bytes[i]) * 0x100000001B3U;
    return seed;
}

static struct evd_text after(struct evd_text text, size_t at) {
    return at >= text.size_bytes ? EVD_TEXT("") : (struct evd_text){text.bytes + at, text.size_bytes - at};
}

static struct evd_text take_until(struct evd_text *text, const char *separators) {
    struct evd_text taken = {text->bytes, 0};
    while (taken.size_bytes < text->size_bytes && strchr(separators, text->bytes[taken.size_bytes]) == NULL)
        taken.size_bytes++;
    *text = after(*text, taken.size_bytes + 1);
    return taken;
}

struct evd_text evd_key_take_word(struct evd_text *key) {
    struct evd_text word = {key->bytes, 0};
    while (word.size_bytes < key->size_bytes && key->bytes[word.size_bytes] != ' ' &&
           key->bytes[word.size_bytes] != ':')
        word.size_bytes++;
    *key = after(*key, word.size_bytes + 1);
    return word;
}

struct evd_text evd_key_letters(struct evd_text key, char buffer[EVD_LIMIT_NAME_BYTES]) {
    size_t size = 0;
    for (size_t i = 0; i < key.size_bytes; i++)
        if (key.bytes[i] != ' ' && key.bytes[i] != ':') buffer[size++] = key.bytes[i];
    return (struct evd_text){buffer, size};
}

/* The word's position in the list, from 1; 0 when it is absent. */
static int position_in(struct evd_text word, const char *const *list) {
    for (int i = 0; list[i] != NULL && word.size_bytes > 0; i++)
        if (word.bytes[0] == list[i][0] && evd_text_equal(word, evd_text_from(list[i]))) return i + 1;
    return 0;
}

/* The offset of the first of these phrases, ignoring case; the text's size when there is none. */
static size_t find_any(struct evd_text text, const char *const *phrases) {
    size_t first = text.size_bytes;
    for (; *phrases != NULL; phrases++) {
        const struct evd_text phrase = evd_text_from(*phrases);
        for (size_t at = 0; at < first && at + phrase.size_bytes <= text.size_bytes; at++)
            if ((text.bytes[at] | ' ') == (phrase.bytes[0] | ' ') &&
                evd_text_equal_ignoring_case((struct evd_text){text.bytes + at, phrase.size_bytes}, phrase))
                first = at;
    }
    return first;
}

static bool contains_any(struct evd_text text, const char *const *phrases) {
    return find_any(text, phrases) < text.size_bytes;
}

static struct evd_sketch sketch_of(struct evd_text key) {
    char buffer[EVD_LIMIT_NAME_BYTES];
    const struct evd_text letters = evd_key_letters(key, buffer);
    struct evd_sketch sketch = {.count = 0};
    for (size_t at = 0; at + GRAM_BYTES <= letters.size_bytes; at++) {
        uint64_t hash = evd_key_hash(0, (struct evd_text){buffer + at, GRAM_BYTES});
        hash ^= hash >> 32U;
        sketch.bits[hash / 64 % EVD_SKETCH_WORDS] |= UINT64_C(1) << hash % 64;
    }
    sketch.count = evd_sketch_common(&sketch, &sketch);
    return sketch;
}

int evd_sketch_common(const struct evd_sketch *a, const struct evd_sketch *b) {
    int count = 0;
    for (size_t i = 0; i < EVD_SKETCH_WORDS; i++)
        count += evd_bits_count(a->bits[i] & b->bits[i]);
    return count;
}

/* Titles. */

static bool names_language(struct evd_text note) {
    return contains_any(note, WORDS("article in", "[in ", "arabic", "bulgarian", "chinese", "croatian", "czech",
                                    "danish", "dutch", "english", "finnish", "french", "german", "greek", "hebrew",
                                    "hungarian", "italian", "japanese", "korean", "norwegian", "persian", "polish",
                                    "portuguese", "romanian", "russian", "serbian", "slovak", "spanish", "swedish",
                                    "turkish", "ukrainian"));
}

/* A long one is the title in another language. Others, such as "[protocol]", tell publications apart. */
static bool is_database_note(struct evd_text note) {
    enum { TRANSLATION_BYTES = 40 };
    return note.size_bytes >= TRANSLATION_BYTES || !contains_any(note, WORDS("a", "e", "i", "o", "u")) ||
           contains_any(note, WORDS("[review]", " refs]", "abstract", "letter", "comment", "editorial", "errat",
                                    "correct", "retract", "isrctn")) ||
           names_language(note);
}

/* Drops trailing notes such as "[Review] [16 refs] [French]". A translated title is itself in brackets. */
static struct evd_text without_notes(struct evd_text title) {
    int depth = 0;
    for (size_t at = title.size_bytes; at-- > MIN_TITLE_BYTES;) {
        char c = title.bytes[at];
        if (depth == 0 && c != ']' && c != ' ' && c != '.' && c != '"') break;
        depth += (c == ']') - (c == '[');
        if (c != '[' || depth != 0) continue;
        if (!is_database_note(after(title, at))) break;
        title.size_bytes = at;
    }
    return title;
}

static unsigned notices_of(struct evd_text key) {
    unsigned notices = 0;
    while (key.size_bytes > 0) {
        struct evd_text clause = take_until(&key, ":");
        if (position_in(clause, WORDS("correction", "corrections", "author correction", "publisher correction")) ||
            evd_text_starts_with(clause, EVD_TEXT("correction to")))
            notices |= ERRATUM;
        if (position_in(clause, WORDS("response", "in response", "authors response"))) notices |= REPLY;
        if (position_in(clause, WORDS("re", "discussion"))) notices |= COMMENT;
        while (clause.size_bytes > 0) {
            const struct evd_text word = evd_key_take_word(&clause);
            if (position_in(word, WORDS("erratum", "errata", "corrigendum", "addendum"))) notices |= ERRATUM;
            if (position_in(word, WORDS("retraction"))) notices |= RETRACTION;
            if (position_in(word, WORDS("reply", "replies", "rejoinder"))) notices |= REPLY;
            if (position_in(word, WORDS("comment", "comments", "commentary"))) notices |= COMMENT;
        }
    }
    return notices;
}

/* Continues the hash with the word's digits, or with its value if it is a Roman numeral. */
static uint64_t hash_numeral(uint64_t hash, struct evd_text word) {
    int value = position_in(word, WORDS("i", "ii", "iii", "iv", "v", "vi", "vii", "viii", "ix"));
    if (value == 0) value = position_in(word, WORDS("one", "two", "three", "four", "five", "six"));
    const char digit = (char)('0' + value);
    if (value > 0) return evd_key_hash(hash, (struct evd_text){&digit, 1});
    for (size_t i = 0; i < word.size_bytes; i++)
        if (word.bytes[i] >= '0' && word.bytes[i] <= '9')
            hash = evd_key_hash(hash, (struct evd_text){word.bytes + i, 1});
    return hash;
}

static uint64_t part_of(struct evd_text key) {
    while (key.size_bytes > 0) {
        if (!position_in(evd_key_take_word(&key), WORDS("part", "pt", "teil", "partie", "parte"))) continue;
        const struct evd_text word = evd_key_take_word(&key);
        uint64_t part = hash_numeral(0, word);
        if (part != 0) return part;
        if (word.size_bytes == 1) return evd_key_hash(0, word);
    }
    return 0;
}

static uint64_t numbers_of(struct evd_text key) {
    uint64_t sum = 0;
    while (key.size_bytes > 0)
        sum += hash_numeral(0, evd_key_take_word(&key));
    return sum;
}

/* Where an erratum's title cites the paper: "(vol 12, pg 34, 2005)" or "(Journal (2005) 12 (34-40))". Else its size. */
static size_t find_corrected_citation(struct evd_text title) {
    bool is_erratum = find_any(title, WORDS("erratum: ")) == 0;
    size_t start = 0, depth = 0, nested = 0;
    for (size_t at = 0; at < title.size_bytes; at++) {
        if (title.bytes[at] == ')' && depth > 0) depth--;
        if (title.bytes[at] != '(') continue;
        if (depth == 0) start = at;
        nested = depth++ == 0 ? 0 : nested + 1;
    }
    bool has_year_and_pages = nested >= 2 && contains_any(after(title, start), WORDS(" (19", " (20"));
    if (start > 0 && (has_year_and_pages || (is_erratum && depth + nested > 0))) return start;
    return find_any(title, WORDS("(vol "));
}

static void read_title(struct evd_reference_features *features, struct evd_text title, struct evd_arena *arena) {
    /* These notes are appended to the original article's title. */
    title.size_bytes =
        find_any(title, WORDS("[erratum appears", "[erratum in", "[published erratum", "[published correction",
                              "[corrected]", "[see comment", "[comment in", "[retraction in", "[reprint in",
                              "(retracted article", "<original>", " [abstract", " (abstract)"));
    size_t citation = find_corrected_citation(title), comment = find_any(title, WORDS("... "));
    /* CINAHL appends the citation of the paper that a letter is about. */
    if (comment > citation || !contains_any(after(title, comment), WORDS("):"))) comment = citation;
    const struct evd_text whole = evd_title_key(title, arena);
    struct evd_text kept = without_notes((struct evd_text){title.bytes, comment});
    if (find_any(kept, WORDS("erratum: ")) == 0) kept = after(kept, strlen("erratum: "));
    features->notices = notices_of(whole) | (citation < title.size_bytes ? ERRATUM : 0);
    features->part = part_of(whole);
    features->title = evd_title_unretracted(kept.size_bytes == title.size_bytes ? whole : evd_title_key(kept, arena));
    features->signs = evd_title_signs(kept, arena);
    features->numbers = numbers_of(features->title);
    features->is_translated =
        evd_text_starts_with(title, EVD_TEXT("[")) && find_any(title, WORDS("]")) > kept.size_bytes / 2;
    features->is_heading =
        whole.size_bytes < HEADING_BYTES &&
        contains_any(whole, WORDS("editor", "preface", "foreword", "book review", "this issue", "special issue",
                                  "special section", "from the president", "in brief"));
    features->is_heading |= position_in(whole, WORDS("letter", "letters", "correspondence", "introduction", "news",
                                                     "review", "reviews")) > 0 ||
                            (features->notices != 0 && whole.size_bytes < HEADING_BYTES / 2);
    features->title_sketch = sketch_of(features->title);
}

/* The source. */

static struct evd_text journal_words(struct evd_text journal, struct evd_arena *arena) {
    size_t end = find_any(journal, WORDS(".conference", ". conference", ":", " (", " [", " = ", " / ")), size = 0;
    struct evd_text key = evd_title_key((struct evd_text){journal.bytes, end}, arena);
    char *words = evd_arena_alloc(arena, key.size_bytes + 1);
    while (key.size_bytes > 0) {
        const struct evd_text word = evd_key_take_word(&key);
        if (position_in(
                word, WORDS("the", "of", "and", "in", "for", "on", "de", "la", "et", "fur", "und", "der", "des", "du")))
            continue;
        memcpy(words + size, word.bytes, word.size_bytes);
        size += word.size_bytes;
        words[size++] = ' ';
    }
    return (struct evd_text){words, size};
}

static int32_t first_number(struct evd_text text) {
    int32_t number = 0;
    for (size_t i = 0; i < text.size_bytes && number < INT32_MAX / 10; i++) {
        if (text.bytes[i] >= '0' && text.bytes[i] <= '9')
            number = number * 10 + (text.bytes[i] - '0');
        else if (number > 0)
            break;
    }
    return number;
}

/* A spreadsheet turns "3-9" into "03-Sep", "2019-03-09" or "3/9/2019". */
static bool is_date(struct evd_text text) {
    size_t slashes = 0;
    for (size_t i = 0; i < text.size_bytes; i++)
        slashes += text.bytes[i] == '/';
    return contains_any(text,
                        WORDS("jan", "feb", "mar", "apr", "may", "jun", "jul", "aug", "sep", "oct", "nov", "dec")) ||
           slashes == 2 || (text.size_bytes >= strlen("2019-03-09") && text.bytes[4] == '-' && text.bytes[7] == '-');
}

static size_t find_dash(struct evd_text pages) {
    return find_any(pages, WORDS("-", "\u2013", "\u2010"));
}

int32_t evd_first_page(struct evd_text pages) {
    pages = take_until(&pages, ";");
    /* A DOI, "12 p." and Ovid's "Suppl-12" and "t-8" give no first page. */
    if (is_date(pages) ||
        contains_any(pages, WORDS("10.1", "10.2", "10.3", "10.4", "10.5", " pages", " p.", " pp", "online", "epub")))
        return 0;
    size_t dash = find_dash(pages);
    if (dash == 1 && strchr("SsEeAaPp", pages.bytes[0]) != NULL) return first_number(pages); /* S-12 */
    return first_number((struct evd_text){pages.bytes, dash});
}

static void read_pages(struct evd_reference_features *features, struct evd_text pages) {
    pages = take_until(&pages, ";");
    int64_t first = evd_first_page(pages), last = first_number(after(pages, find_dash(pages))), unit = 1;
    if (first == 0) return;
    while (unit <= last)
        unit *= 10;
    features->is_one_page = last == first;
    if (last < first) last += first - first % unit; /* 1234-41 */
    features->first_page = (int32_t)first;
    features->last_page = (int32_t)(last > INT32_MAX || llabs(last - first) > MAX_PAGES ? first : last);
}

/* In "3 Suppl" it is 3; "Suppl 1" and "Pt 2" number something else. */
static int32_t issue_of(struct evd_text issue) {
    issue.size_bytes = find_any(issue, WORDS("sup", "pt", "part", "spec"));
    return is_date(issue) ? 0 : first_number(issue);
}

bool evd_study_is_in_supplement(const struct evd_study *study) {
    struct evd_text pages = study->pages;
    pages = take_until(&pages, ";");
    return contains_any(study->journal, WORDS("conference", "congress", "meeting", "suppl")) ||
           contains_any(study->issue, WORDS("sup", "s1", "s2", "s3", "s4", "abstr")) ||
           contains_any(study->reference_type, WORDS("conf", "abst")) ||
           contains_any(study->volume, WORDS("sup", "conference")) ||
           contains_any(study->title, WORDS("abstract]", "[abstract", "(abstract")) ||
           contains_any(pages, WORDS("sup")) || (evd_first_page(pages) > 0 && contains_any(pages, WORDS("s", "a")));
}

struct evd_reference_features evd_reference_features_of(const struct evd_study *study, struct evd_arena *arena) {
    struct evd_reference_features features = {
        .journal = journal_words(study->journal, arena),
        .doi = evd_key_hash(0, evd_doi_repaired(study->doi, arena)),
        .pmid = evd_key_hash(0, study->pmid),
        .year = (int32_t)study->year,
        .volume = is_date(study->volume) ? 0 : first_number(study->volume),
        .issue = issue_of(study->issue),
        .supplement = first_number(after(study->issue, find_any(study->issue, WORDS("sup")))),
        .is_supplement = evd_study_is_in_supplement(study)};
    if (evd_is_registry_number(study->custom_id)) features.registry_number = evd_key_hash(0, study->custom_id);
    /* The versions of a Cochrane review differ only in year and issue, and MEDLINE gives the issue as the volume. */
    if (features.volume > 0 && features.volume <= COCHRANE_ISSUES && contains_any(study->journal, WORDS("cochrane"))) {
        features.issue = features.volume;
        features.volume = 0;
    }
    read_title(&features, study->title, arena);
    features.authors = evd_author_list_of(study->authors, arena);
    read_pages(&features, study->pages);
    if (study->abstract.size_bytes >= MIN_ABSTRACT_BYTES)
        features.abstract_sketch = sketch_of(evd_title_key(evd_text_cut(study->abstract, EVD_LIMIT_NAME_BYTES), arena));
    return features;
}

void evd_reference_features_keep(struct evd_reference_features *features, struct evd_arena *arena) {
    struct evd_text *const texts[] = {&features->title,
                                      &features->signs,
                                      &features->journal,
                                      &features->authors.key,
                                      &features->authors.first_words,
                                      NULL};
    for (size_t i = 0; texts[i] != NULL; i++)
        *texts[i] = texts[i]->size_bytes == 0 ? EVD_TEXT("") : evd_text_copy(arena, *texts[i]);
}
