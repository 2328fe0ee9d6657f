#include "evidenced/domain/studies/finder.h"

#include "evidenced/base/bits.h"
#include "evidenced/domain/references/author_list.h"
#include "evidenced/domain/references/digits.h"
#include "evidenced/domain/references/identity_holder.h"
#include "evidenced/domain/references/reference_features.h"
#include "evidenced/domain/studies/external.h"
#include "evidenced/domain/studies/study.h"

#include <assert.h>

enum { EXPECTED_STUDIES = 32768, MAX_COMPARED = 1000, AUTHOR_WORDS = 4, AUTHOR_BYTES = 40, YEAR_DIGITS = 4 };
enum { SHORTEST_STEM = 4, LONGEST_STEM = 5, INDEXED_STEMS = 6, STEM_SET_WORDS = 8, COMMON_STEM_TITLES = 250 };

/* Those up to NAME are indexed. */
enum value {
    DOI,
    PMID,
    OPEN_ALEX,
    CUSTOM_ID,
    EXTERNAL_ID,
    TITLE,
    NAME,
    COVIDENCE,
    AUTHORS,
    YEAR,
    VOLUME,
    PAGE,
    ISSUE,
    JOURNAL,
    ABSTRACT,
    URL,
    VALUES,
    STEM /* only a key */
};
#define BIT(value)  (1U << (value))
#define IDENTIFIERS (BIT(DOI) | BIT(PMID) | BIT(COVIDENCE))

struct entry {
    struct evd_identity_holder holder;
    uint64_t values[VALUES];        /* hashes; 0: none */
    struct evd_text first_author;   /* as a title key */
    uint64_t stems[STEM_SET_WORDS]; /* of the title, hashed into a bitmap */
    int stem_count;
    bool is_row, is_removed;
    bool has_year_letter; /* "Lund 2020b" is one of several */
};

struct link {
    const struct entry *entry;
    const struct link *next;
    size_t count; /* from here on */
};

/* In ascending order. */
enum fit { FIT_NONE, FIT_DOUBTFUL, FIT_AUTHOR_YEAR, FIT_TITLE, FIT_ALL_FIELDS, FIT_LOCAL_ID, FIT_IDENTIFIER };

static bool is_digit(char c) {
    return c >= '0' && c <= '9';
}

/* Separators count only between digits: "follow-up" is "followup", but "1.5" is not "15". */
static uint64_t letters_hash(struct evd_text key) {
    uint64_t hash = 0;
    while (key.size_bytes > 0) {
        struct evd_text word = evd_key_take_word(&key);
        hash = evd_key_hash(hash, word);
        if (word.size_bytes > 0 && key.size_bytes > 0 && is_digit(word.bytes[word.size_bytes - 1]) &&
            is_digit(key.bytes[0]))
            hash = evd_key_hash(hash, EVD_TEXT("."));
    }
    return hash;
}

/* Covidence writes "#12" in its lists and "12" in its extractions, and a spreadsheet may make that "12.0". */
static struct evd_text plain_id(struct evd_text id, char buffer[EVD_DIGITS_BYTES]) {
    if (evd_text_starts_with(id, EVD_TEXT("#"))) id = (struct evd_text){id.bytes + 1, id.size_bytes - 1};
    return evd_digits_normalise(id, buffer);
}

static uint64_t id_hash(struct evd_text id) {
    char buffer[EVD_DIGITS_BYTES];
    return evd_key_hash(0, plain_id(id, buffer));
}

/* 0 for "n/a" and the like. */
static uint64_t number_hash(struct evd_text id) {
    char buffer[EVD_DIGITS_BYTES];
    id = plain_id(id, buffer);
    return id.size_bytes > 0 && is_digit(id.bytes[0]) ? evd_key_hash(0, id) : 0;
}

/* The hash of the start of the next long word; 0 at the end. */
static uint64_t take_stem(struct evd_text *key) {
    while (key->size_bytes > 0) {
        const struct evd_text word = evd_key_take_word(key);
        if (word.size_bytes >= SHORTEST_STEM) return evd_key_hash(0, evd_text_cut(word, LONGEST_STEM));
    }
    return 0;
}

static int shared_stems(const struct entry *a, const struct entry *b) {
    int count = 0;
    for (size_t i = 0; i < STEM_SET_WORDS; i++)
        count += evd_bits_count(a->stems[i] & b->stems[i]);
    return count;
}

static void set_stems(struct entry *entry) {
    struct evd_text title = entry->holder.title_key;
    for (uint64_t stem; (stem = take_stem(&title)) != 0;)
        entry->stems[stem / 64 % STEM_SET_WORDS] |= UINT64_C(1) << stem % 64;
    entry->stem_count = shared_stems(entry, entry);
}

static struct evd_text label_of(const struct evd_study *study, const char *name) {
    for (size_t i = 0; i < study->labels.count; i++)
        if (evd_text_equal(study->labels.items[i].name, evd_text_from(name))) return study->labels.items[i].value;
    return EVD_TEXT("");
}

static struct evd_text before(struct evd_text text, const char *word) {
    const char *at = text.size_bytes == 0 ? NULL : memmem(text.bytes, text.size_bytes, word, strlen(word));
    if (at != NULL) text.size_bytes = (size_t)(at - text.bytes);
    return text;
}

static struct evd_text authors_in(struct evd_text name) {
    size_t size = 0;
    while (size < name.size_bytes && !is_digit(name.bytes[size]))
        size++;
    while (size > 0 && strchr(" (,_-", name.bytes[size - 1]) != NULL)
        size--;
    return before((struct evd_text){name.bytes, size}, " et al");
}

bool evd_finder_read_name(struct evd_study *study, struct evd_arena *scratch) {
    const struct evd_text label = label_of(study, EVD_LABEL_STUDY_NAME), name = evd_title_key(label, scratch);
    enum { FIRST_YEAR = 1800, LAST_YEAR = 2100 };
    for (size_t at = 2; at + YEAR_DIGITS <= name.size_bytes; at++) {
        int64_t year;
        if (!evd_text_to_i64((struct evd_text){name.bytes + at, YEAR_DIGITS}, &year)) continue;
        if (year < FIRST_YEAR || year > LAST_YEAR || name.size_bytes > at + YEAR_DIGITS + 2) return false;
        if (study->authors.size_bytes == 0) study->authors = authors_in(label);
        if (study->year == 0) study->year = year;
        return at + YEAR_DIGITS < name.size_bytes;
    }
    return false;
}

static struct entry entry_of(const struct evd_study *given, struct evd_arena *scratch) {
    struct evd_study study = *given;
    struct evd_text name = evd_title_key(label_of(given, EVD_LABEL_STUDY_NAME), scratch);
    bool has_year_letter = evd_finder_read_name(&study, scratch);
    study.authors = before(before(before(before(study.authors, ";"), " et al"), " and "), " & ");
    struct evd_identity_holder holder = evd_identity_holder_of(&study, scratch);
    struct evd_text first_author = evd_title_key(evd_text_cut(study.authors, AUTHOR_BYTES), scratch);
    uint64_t covidence = number_hash(label_of(given, EVD_LABEL_COVIDENCE));
    struct entry entry = {
        .holder = holder,
        .first_author = first_author,
        .is_removed = study.removed != NULL && !evd_study_is_merged(given),
        .has_year_letter = has_year_letter,
        .values = {[DOI] = evd_key_hash(0, study.doi),
                   [PMID] = evd_key_hash(0, study.pmid),
                   [OPEN_ALEX] = evd_key_hash(0, study.open_alex_id),
                   [CUSTOM_ID] = evd_key_hash(0, study.custom_id),
                   [EXTERNAL_ID] = covidence != 0 ? covidence : id_hash(label_of(given, EVD_LABEL_EXTERNAL_ID)),
                   [TITLE] = letters_hash(holder.title_key),
                   [NAME] = letters_hash(name),
                   [COVIDENCE] = covidence,
                   [AUTHORS] = letters_hash(first_author),
                   [YEAR] = (uint64_t)study.year,
                   [VOLUME] = id_hash(study.volume),
                   [PAGE] = (uint64_t)holder.first_page,
                   [ISSUE] = evd_key_hash(0, study.issue),
                   [JOURNAL] = evd_key_hash(0, study.journal),
                   [ABSTRACT] = evd_key_hash(0, study.abstract),
                   [URL] = evd_key_hash(0, study.url)}};
    set_stems(&entry);
    return entry;
}

static evd_uuid key_of(enum value kind, uint64_t hash) {
    const uint64_t halves[] = {hash, hash + kind};
    evd_uuid key;
    memcpy(key.bytes, halves, sizeof halves);
    return key;
}

/* The hash of the year and the next word of an author's name; 0 for an initial. The surname may be any word. */
static uint64_t take_author_year(struct evd_text *author, uint64_t year) {
    struct evd_text word = evd_key_take_word(author);
    return word.size_bytes < 2 || year == 0 ? 0 : evd_key_hash(year, word);
}

void evd_finder_init(struct evd_finder *finder, struct evd_arena *arena) {
    evd_uuid_map_init(&finder->by_id, arena, EXPECTED_STUDIES);
    evd_uuid_map_init(&finder->by_key, arena, (size_t)EXPECTED_STUDIES * AUTHOR_WORDS);
}

static void add_key(struct evd_finder *finder, enum value kind, uint64_t hash, const struct entry *entry) {
    if (hash == 0) return;
    const struct link *next = evd_uuid_map_get(&finder->by_key, key_of(kind, hash));
    const struct link link = {.entry = entry, .next = next, .count = next == NULL ? 1 : next->count + 1};
    evd_uuid_map_put(&finder->by_key, key_of(kind, hash), evd_arena_copy(finder->by_key.arena, &link, sizeof link));
}

static struct entry *new_entry(const struct evd_finder *finder, const struct evd_study *study,
                               struct evd_arena *scratch) {
    struct entry *entry = EVD_NEW(finder->by_id.arena, struct entry);
    struct evd_identity_holder *holder = &entry->holder;
    struct evd_text *texts[] = {&holder->title_key,  &holder->former_title_key, &holder->title_signs,
                                &holder->author_key, &entry->first_author,      NULL};
    *entry = entry_of(study, scratch);
    for (size_t i = 0; texts[i] != NULL; i++)
        *texts[i] = texts[i]->size_bytes == 0 ? EVD_TEXT("") : evd_text_copy(finder->by_id.arena, *texts[i]);
    return entry;
}

static struct entry *add_entry(struct evd_finder *finder, const struct evd_study *study, struct evd_arena *scratch) {
    struct entry *entry = new_entry(finder, study, scratch);
    assert(!evd_uuid_is_nil(study->base.id));
    evd_uuid_map_put(&finder->by_id, study->base.id, entry);
    for (enum value kind = DOI; kind <= NAME; kind++)
        add_key(finder, kind, entry->values[kind], entry);
    return entry;
}

void evd_finder_add_row(struct evd_finder *finder, const struct evd_study *row, struct evd_arena *scratch) {
    add_entry(finder, row, scratch)->is_row = true;
}

void evd_finder_add_match(struct evd_finder *finder, const struct evd_study *row, evd_uuid study,
                          struct evd_arena *scratch) {
    uint64_t number = number_hash(label_of(row, EVD_LABEL_COVIDENCE));
    if (number == 0 || evd_uuid_map_get(&finder->by_key, key_of(EXTERNAL_ID, number)) != NULL) return;
    struct entry *entry = new_entry(finder, row, scratch);
    entry->holder.study = study;
    entry->is_row = true;
    add_key(finder, EXTERNAL_ID, number, entry);
}

void evd_finder_add_external_id(struct evd_finder *finder, evd_uuid study, struct evd_text id) {
    const struct entry *entry = evd_uuid_map_get(&finder->by_id, study);
    if (entry != NULL) add_key(finder, EXTERNAL_ID, id_hash(id), entry);
}

void evd_finder_add_study(struct evd_finder *finder, const struct evd_study *study, struct evd_arena *scratch) {
    if (!evd_study_exists(study)) return;
    const struct entry *entry = add_entry(finder, study, scratch);
    struct evd_text author = entry->first_author, title = entry->holder.title_key;
    for (size_t i = 0; i < INDEXED_STEMS; i++)
        add_key(finder, STEM, take_stem(&title), entry);
    add_key(finder, TITLE, letters_hash(entry->holder.former_title_key), entry);
    for (size_t i = 0; i < AUTHOR_WORDS && author.size_bytes > 0; i++)
        add_key(finder, AUTHORS, take_author_year(&author, entry->values[YEAR]), entry);
    for (size_t i = 0; i < study->external_values.count; i++)
        if (evd_external_is_id(&study->external_values.items[i]))
            add_key(finder, EXTERNAL_ID, id_hash(study->external_values.items[i].value.text), entry);
}

/* The values that both have, and that differ. */
static unsigned differences(const struct entry *a, const struct entry *b) {
    unsigned found = 0;
    for (enum value kind = DOI; kind < VALUES; kind++)
        if (a->values[kind] != 0 && b->values[kind] != 0 && a->values[kind] != b->values[kind]) found |= BIT(kind);
    return found;
}

/* A database's record has these, and a row that somebody typed seldom does. */
static bool has_details(const struct entry *row) {
    for (enum value kind = VOLUME; kind < VALUES; kind++)
        if (row->values[kind] != 0) return true;
    return false;
}

/* Within a file, an arm's row repeats the study's details or leaves them all out. Other rows are search results. */
static bool is_other_record(const struct entry *row, const struct entry *earlier) {
    bool has_same_details = true;
    for (enum value kind = VOLUME; kind < VALUES; kind++)
        has_same_details &= row->values[kind] == earlier->values[kind];
    return differences(row, earlier) != 0 || (has_details(row) && !has_same_details);
}

/* Do adjacent words of the key have the letters with this hash? */
static bool has_words(struct evd_text key, uint64_t letters) {
    for (; key.size_bytes > 0; (void)evd_key_take_word(&key)) {
        uint64_t hash = 0;
        for (struct evd_text rest = key; rest.size_bytes > 0;) {
            hash = evd_key_hash(hash, evd_key_take_word(&rest));
            if (hash == letters) return true;
        }
    }
    return false;
}

/* A misspelt surname keeps its first letter. */
static bool may_share_author(const struct entry *a, const struct entry *b) {
    if (a->holder.author_key.size_bytes == 0 || b->holder.author_key.size_bytes == 0) return true;
    return evd_text_equal(evd_text_cut(evd_author_list_surname(a->holder.author_key), 1),
                          evd_text_cut(evd_author_list_surname(b->holder.author_key), 1));
}

/* Two thirds of the stems of both titles. Within one review's topic, other authors' titles often have as many. */
static bool is_reworded(const struct entry *a, const struct entry *b) {
    int shared = shared_stems(a, b);
    return shared >= 2 && 3 * shared >= a->stem_count + b->stem_count && may_share_author(a, b);
}

/* Two thirds of the stems of either. */
static bool is_shortened(const struct entry *a, const struct entry *b) {
    int shared = shared_stems(a, b);
    return shared > 0 && (3 * shared >= 2 * a->stem_count || 3 * shared >= 2 * b->stem_count);
}

static bool share(const struct entry *a, const struct entry *b, enum value kind) {
    return a->values[kind] != 0 && a->values[kind] == b->values[kind];
}

/* By the import's rule, except that a sheet may give a bare surname of several words, such as "van der Berg". */
static bool authors_differ(const struct entry *row, const struct entry *study) {
    if (has_words(study->first_author, row->values[AUTHORS]) || has_words(row->first_author, study->values[AUTHORS]))
        return false;
    const struct evd_identity_holder a = {.title_key = EVD_TEXT("same"), .author_key = row->holder.author_key},
                                     b = {.title_key = a.title_key, .author_key = study->holder.author_key};
    return evd_identity_holders_compare(&a, &b, EVD_FIELDS_DOI) == EVD_TITLE_DIFFERENT;
}

/* The differences that are more than another spelling. */
static unsigned conflicts_of(const struct entry *row, const struct entry *study) {
    return (differences(row, study) & (IDENTIFIERS | BIT(YEAR) | BIT(VOLUME) | BIT(PAGE))) |
           (authors_differ(row, study) ? BIT(AUTHORS) : 0);
}

static bool has_all_fields(const struct entry *row, const struct entry *study) {
    for (enum value kind = AUTHORS; kind < VALUES; kind++)
        if (row->values[kind] != 0 && !share(row, study, kind)) return false;
    return !(differences(row, study) & BIT(NAME));
}

/* How well a study matches a row with which it shares a key of this kind. */
static enum fit match_of(const struct entry *row, const struct entry *study, enum value kind) {
    unsigned differing = differences(row, study);
    if (differing & (BIT(DOI) | BIT(PMID))) return FIT_NONE;
    if (kind > OPEN_ALEX &&
        (differing & BIT(COVIDENCE) || (study->is_row && kind != EXTERNAL_ID && is_other_record(row, study))))
        return FIT_NONE;
    enum evd_title_match titles =
        evd_identity_holders_compare(&row->holder, &study->holder, kind == PMID ? EVD_FIELDS_PMID : EVD_FIELDS_DOI);
    if (kind <= OPEN_ALEX) return titles == EVD_TITLE_DIFFERENT ? FIT_NONE : FIT_IDENTIFIER;
    if (evd_title_signs_conflict(row->holder.title_signs, study->holder.title_signs)) return FIT_NONE;
    bool agrees = (kind == TITLE || titles != EVD_TITLE_DIFFERENT) && conflicts_of(row, study) == 0;
    if (kind == CUSTOM_ID || kind == EXTERNAL_ID)
        return agrees || titles == EVD_TITLE_EQUAL || share(row, study, NAME) ? FIT_LOCAL_ID : FIT_NONE;
    if (!agrees) return FIT_NONE;
    if (kind == TITLE) return has_all_fields(row, study) ? FIT_ALL_FIELDS : FIT_TITLE;
    if (kind == NAME) return row->values[TITLE] == 0 && row->has_year_letter ? FIT_TITLE : FIT_AUTHOR_YEAR;
    bool has_unconfirmed_key = row->has_year_letter || row->values[DOI] != 0 || row->values[PMID] != 0;
    return titles == EVD_TITLE_MISSING && has_unconfirmed_key ? FIT_DOUBTFUL : FIT_AUTHOR_YEAR;
}

/* May the row mean a study that it does not match? Another title alone rules out nothing: it may be retyped. */
static bool is_doubtful(const struct entry *row, const struct entry *study, enum value kind) {
    if (share(row, study, COVIDENCE)) return true;
    if (study->is_row && (kind == TITLE || has_details(row))) return false; /* left to the duplicate search */
    unsigned differing = differences(row, study), hints = differing & (BIT(JOURNAL) | BIT(ABSTRACT));
    if (kind != TITLE && differing & IDENTIFIERS) return false;
    unsigned conflicts = conflicts_of(row, study);
    /* One conflict may be a slip. With a second, or in another journal, it is another publication. */
    if (kind == TITLE || kind == STEM) return conflicts == 0 || evd_bits_count(conflicts | hints) == 1;
    /* A supplement's abstracts share a DOI. */
    if (kind <= OPEN_ALEX) return kind != DOI || !(conflicts & (BIT(AUTHORS) | BIT(PAGE)));
    if (conflicts != 0) return false;
    /* Other ids often restart in each file. */
    if (kind == CUSTOM_ID || kind == EXTERNAL_ID) return row->values[COVIDENCE] != 0 || study->is_row;
    if (row->has_year_letter && study->has_year_letter) hints |= differing & BIT(NAME);
    return hints == 0 || share(row, study, PAGE) || is_shortened(row, study);
}

static enum fit fit_of(const struct entry *row, const struct entry *study, enum value kind) {
    if (kind == STEM && !is_reworded(row, study)) return FIT_NONE;
    enum fit fit = kind == STEM ? FIT_NONE : match_of(row, study, kind);
    return fit == FIT_NONE && is_doubtful(row, study, kind) ? FIT_DOUBTFUL : fit;
}

struct search {
    const struct evd_finder *finder;
    struct entry row;
    enum fit fit;
    bool is_removed, is_incomplete;
    struct evd_found found;
};

static const struct entry *primary_of(const struct evd_finder *finder, const struct entry *entry) {
    for (size_t depth = 0; depth < EVD_LIMIT_STUDY_ALIASES; depth++) {
        const struct entry *primary = evd_uuid_map_get(&finder->by_id, entry->holder.merged_into);
        if (primary == NULL) break;
        entry = primary;
    }
    return entry;
}

/* Of equal fits, a removed study comes last. */
static void consider(struct search *search, const struct entry *study, enum fit fit) {
    struct evd_found *found = &search->found;
    int order = fit != search->fit ? (int)fit - (int)search->fit : search->is_removed - study->is_removed;
    if (order < 0) return;
    if (order > 0) found->count = 0;
    search->fit = fit;
    search->is_removed = study->is_removed;
    for (size_t i = 0; i < found->count; i++)
        if (evd_uuid_equal(found->studies[i], study->holder.study)) return;
    if (found->count < EVD_FINDER_CANDIDATES) found->studies[found->count++] = study->holder.study;
}

static void search_key(struct search *search, enum value kind, uint64_t hash) {
    const struct link *link = evd_uuid_map_get(&search->finder->by_key, key_of(kind, hash));
    /* In a large project, common words would cost each new row thousands of comparisons. */
    if (kind == STEM && link != NULL && link->count > COMMON_STEM_TITLES) return;
    for (size_t i = 0; link != NULL && i < MAX_COMPARED; link = link->next, i++) {
        enum fit fit = fit_of(&search->row, link->entry, kind);
        if (fit != FIT_NONE) consider(search, primary_of(search->finder, link->entry), fit);
    }
    search->is_incomplete |= link != NULL;
}

struct evd_found evd_finder_find(const struct evd_finder *finder, const struct evd_study *row,
                                 struct evd_arena *scratch) {
    struct search search = {.finder = finder, .row = entry_of(row, scratch)};
    struct evd_text author = search.row.first_author, title = search.row.holder.title_key;
    for (enum value kind = DOI; kind <= NAME && (kind < TITLE || search.fit < FIT_LOCAL_ID); kind++)
        search_key(&search, kind, search.row.values[kind]);
    for (size_t i = 0; i < AUTHOR_WORDS && author.size_bytes > 0 && search.fit <= FIT_AUTHOR_YEAR; i++)
        search_key(&search, AUTHORS, take_author_year(&author, search.row.values[YEAR]));
    for (uint64_t stem; search.fit <= FIT_DOUBTFUL && !has_details(&search.row) && (stem = take_stem(&title)) != 0;)
        search_key(&search, STEM, stem);
    search.found.is_certain = search.found.count == 1 && search.fit > FIT_DOUBTFUL && !search.is_incomplete;
    search.found.is_only_similar = search.fit == FIT_DOUBTFUL;
    return search.found;
}
