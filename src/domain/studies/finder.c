#include "evidenced/domain/studies/finder.h"

#include "evidenced/base/bits.h"
#include "evidenced/domain/references/identity_holder.h"
#include "evidenced/domain/references/reference_features.h"
#include "evidenced/domain/studies/study.h"

#include <assert.h>

enum { EXPECTED_STUDIES = 32768, MAX_COMPARED = 1000, AUTHOR_WORDS = 4, AUTHOR_BYTES = 40, YEAR_DIGITS = 4 };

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
    VALUES
};
#define BIT(value) (1U << (value))

struct entry {
    struct evd_identity_holder holder;
    uint64_t values[VALUES];      /* hashes; 0: none */
    struct evd_text first_author; /* as a title key */
    bool is_row, is_removed;
    bool has_year_letter; /* "Lund 2020b" is one of several */
};

struct link {
    const struct entry *entry;
    const struct link *next;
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

/* Covidence writes "#12" in its lists and "12" in its extractions. */
static uint64_t id_hash(struct evd_text id) {
    if (evd_text_starts_with(id, EVD_TEXT("#"))) id = (struct evd_text){id.bytes + 1, id.size_bytes - 1};
    return evd_key_hash(0, id);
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
    uint64_t covidence = id_hash(label_of(given, EVD_LABEL_COVIDENCE));
    return (struct entry){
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
                   [VOLUME] = evd_key_hash(0, study.volume),
                   [PAGE] = (uint64_t)holder.first_page,
                   [ISSUE] = evd_key_hash(0, study.issue),
                   [JOURNAL] = evd_key_hash(0, study.journal),
                   [ABSTRACT] = evd_key_hash(0, study.abstract),
                   [URL] = evd_key_hash(0, study.url)}};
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
    const struct link link = {.entry = entry, .next = evd_uuid_map_get(&finder->by_key, key_of(kind, hash))};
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
    uint64_t number = id_hash(label_of(row, EVD_LABEL_COVIDENCE));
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
    struct evd_text author = entry->first_author;
    add_key(finder, TITLE, letters_hash(entry->holder.former_title_key), entry);
    for (size_t i = 0; i < AUTHOR_WORDS && author.size_bytes > 0; i++)
        add_key(finder, AUTHORS, take_author_year(&author, entry->values[YEAR]), entry);
    for (size_t i = 0; i < study->external_values.count; i++)
        if (evd_uuid_is_nil(study->external_values.items[i].reviewer))
            add_key(finder, EXTERNAL_ID, id_hash(study->external_values.items[i].value.text), entry);
}

/* The values that both have, and that differ. */
static unsigned differences(const struct entry *a, const struct entry *b) {
    unsigned found = 0;
    for (enum value kind = DOI; kind < VALUES; kind++)
        if (a->values[kind] != 0 && b->values[kind] != 0 && a->values[kind] != b->values[kind]) found |= BIT(kind);
    return found;
}

/* Within a file, an arm's row repeats the study's details or leaves them all out. Other rows are search results. */
static bool is_other_record(const struct entry *row, const struct entry *earlier) {
    bool has_details = false, has_same_details = true;
    for (enum value kind = VOLUME; kind < VALUES; kind++) {
        has_details |= row->values[kind] != 0;
        has_same_details &= row->values[kind] == earlier->values[kind];
    }
    return differences(row, earlier) != 0 || (has_details && !has_same_details);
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

static bool has_most_words(struct evd_text key, struct evd_text other) {
    size_t count = 0, shared = 0;
    for (; other.size_bytes > 0; count++)
        shared += has_words(key, evd_key_hash(0, evd_key_take_word(&other)));
    return count > 0 && 3 * shared >= 2 * count;
}

/* By the import's rule, except that a sheet may give a bare surname of several words, such as "van der Berg". */
static bool authors_differ(const struct entry *row, const struct entry *study) {
    if (has_words(study->first_author, row->values[AUTHORS]) || has_words(row->first_author, study->values[AUTHORS]))
        return false;
    const struct evd_identity_holder a = {.title_key = EVD_TEXT("same"), .author_key = row->holder.author_key},
                                     b = {.title_key = a.title_key, .author_key = study->holder.author_key};
    return evd_identity_holders_compare(&a, &b, EVD_FIELDS_DOI) == EVD_TITLE_DIFFERENT;
}

/* One conflict may be a slip. With a second, or in another journal, it is another publication. */
static enum fit title_fit(const struct entry *row, const struct entry *study, unsigned differing, unsigned conflicts) {
    bool has_all_fields = !(differing & BIT(NAME));
    for (enum value kind = AUTHORS; kind < VALUES; kind++)
        has_all_fields &= row->values[kind] == 0 || row->values[kind] == study->values[kind];
    if (conflicts == 0) return has_all_fields ? FIT_ALL_FIELDS : FIT_TITLE;
    return evd_bits_count(conflicts | (differing & (BIT(JOURNAL) | BIT(ABSTRACT)))) == 1 ? FIT_DOUBTFUL : FIT_NONE;
}

/* How well a study fits a row with which it shares a key of this kind. */
static enum fit fit_of(const struct entry *row, const struct entry *study, enum value kind) {
    unsigned differing = differences(row, study), conflicts = differing & (BIT(YEAR) | BIT(VOLUME) | BIT(PAGE));
    if (differing & (BIT(DOI) | BIT(PMID))) return FIT_NONE;
    if (kind > OPEN_ALEX &&
        (differing & BIT(COVIDENCE) || (study->is_row && kind != EXTERNAL_ID && is_other_record(row, study))))
        return FIT_NONE;
    enum evd_title_match titles =
        evd_identity_holders_compare(&row->holder, &study->holder, kind == PMID ? EVD_FIELDS_PMID : EVD_FIELDS_DOI);
    if (kind <= OPEN_ALEX) return titles == EVD_TITLE_DIFFERENT ? FIT_NONE : FIT_IDENTIFIER;
    if (evd_title_signs_conflict(row->holder.title_signs, study->holder.title_signs)) return FIT_NONE;
    if (authors_differ(row, study)) conflicts |= BIT(AUTHORS);
    if (kind == TITLE) return title_fit(row, study, differing, conflicts);
    bool agrees = titles != EVD_TITLE_DIFFERENT && conflicts == 0;
    if (kind == CUSTOM_ID || kind == EXTERNAL_ID) {
        bool has_same_name = row->values[NAME] != 0 && row->values[NAME] == study->values[NAME];
        if (agrees || titles == EVD_TITLE_EQUAL || has_same_name) return FIT_LOCAL_ID;
        /* Other ids often restart in each file. */
        return row->values[COVIDENCE] != 0 && study->values[COVIDENCE] != 0 && !study->is_row ? FIT_DOUBTFUL : FIT_NONE;
    }
    if (!agrees) {
        const struct evd_text a = row->holder.title_key, b = study->holder.title_key;
        return conflicts == 0 && !study->is_row && (has_most_words(a, b) || has_most_words(b, a)) ? FIT_DOUBTFUL
                                                                                                  : FIT_NONE;
    }
    if (kind == NAME) return row->values[TITLE] == 0 && row->has_year_letter ? FIT_TITLE : FIT_AUTHOR_YEAR;
    bool has_unconfirmed_key = row->has_year_letter || row->values[DOI] != 0 || row->values[PMID] != 0;
    return titles == EVD_TITLE_MISSING && has_unconfirmed_key ? FIT_DOUBTFUL : FIT_AUTHOR_YEAR;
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
    if (fit == FIT_NONE || order < 0) return;
    if (order > 0) found->count = 0;
    search->fit = fit;
    search->is_removed = study->is_removed;
    for (size_t i = 0; i < found->count; i++)
        if (evd_uuid_equal(found->studies[i], study->holder.study)) return;
    if (found->count < EVD_FINDER_CANDIDATES) found->studies[found->count++] = study->holder.study;
}

static void search_key(struct search *search, enum value kind, uint64_t hash) {
    const struct link *link = evd_uuid_map_get(&search->finder->by_key, key_of(kind, hash));
    for (size_t i = 0; link != NULL && i < MAX_COMPARED; link = link->next, i++)
        consider(search, primary_of(search->finder, link->entry), fit_of(&search->row, link->entry, kind));
    search->is_incomplete |= link != NULL;
}

struct evd_found evd_finder_find(const struct evd_finder *finder, const struct evd_study *row,
                                 struct evd_arena *scratch) {
    struct search search = {.finder = finder, .row = entry_of(row, scratch)};
    struct evd_text author = search.row.first_author;
    for (enum value kind = DOI; kind <= NAME && (kind < TITLE || search.fit < FIT_LOCAL_ID); kind++)
        search_key(&search, kind, search.row.values[kind]);
    for (size_t i = 0; i < AUTHOR_WORDS && author.size_bytes > 0 && search.fit <= FIT_AUTHOR_YEAR; i++)
        search_key(&search, AUTHORS, take_author_year(&author, search.row.values[YEAR]));
    search.found.is_certain = search.found.count == 1 && search.fit > FIT_DOUBTFUL && !search.is_incomplete;
    return search.found;
}
