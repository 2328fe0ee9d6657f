#include "evidenced/domain/studies/finder.h"

#include "evidenced/domain/references/digits.h"
#include "evidenced/domain/references/duplicate.h"
#include "evidenced/domain/references/title.h"
#include "evidenced/domain/studies/external.h"
#include "evidenced/domain/studies/study.h"
#include "evidenced/records/list.h"

#include <assert.h>

enum { EXPECTED_STUDIES = 32768, MAX_COMPARED = 1000, AUTHOR_WORDS = 5, YEAR_DIGITS = 4 };
enum { SHORTEST_STEM = 4, LONGEST_STEM = 5, INDEXED_STEMS = 6, COMMON_STEM_TITLES = 250, REWORDED_PERCENT = 55 };

/* The values by which a row finds its study. Those from DOI to NAME are indexed. */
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

struct entry {
    struct evd_reference_features features;
    evd_uuid study, merged_into;
    uint64_t values[VALUES]; /* hashes of the values as they were written; 0: none */
    enum evd_finder_standing standing;
    bool is_row, is_removed;
    bool is_weak;         /* a row that found its study weakly */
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

static struct evd_text label_of(const struct evd_study *study, const char *name) {
    for (size_t i = 0; i < study->labels.count; i++)
        if (evd_text_equal(study->labels.items[i].name, evd_text_from(name))) return study->labels.items[i].value;
    return EVD_TEXT("");
}

struct evd_text evd_study_given_name(const struct evd_study *study) {
    const struct evd_text name = label_of(study, EVD_LABEL_STUDY_NAME);
    return name.size_bytes == 0 && study->origin != NULL ? study->origin->label : name;
}

static struct evd_text authors_in(struct evd_text name) {
    size_t size = 0;
    while (name.size_bytes > 0 && strchr("0123456789[]()#. ", name.bytes[0]) != NULL) /* a citation's number */
        name = (struct evd_text){name.bytes + 1, name.size_bytes - 1};
    while (size < name.size_bytes && !is_digit(name.bytes[size]))
        size++;
    while (size > 0 && strchr(" ([,_-", name.bytes[size - 1]) != NULL)
        size--;
    const char *others = memmem(name.bytes, size, " et al", strlen(" et al"));
    return (struct evd_text){name.bytes, others == NULL ? size : (size_t)(others - name.bytes)};
}

/* A letter may follow the year, and then a citation's numbers, as in "Lund 2020a [11, 12]". */
static bool may_follow_year(struct evd_text name, size_t from) {
    for (size_t at = from + 2; at < name.size_bytes; at++)
        if (!is_digit(name.bytes[at]) && name.bytes[at] != ' ') return false;
    return true;
}

bool evd_finder_read_name(struct evd_study *study, struct evd_arena *scratch) {
    const struct evd_text label = evd_study_given_name(study), name = evd_title_key(label, scratch);
    enum { FIRST_YEAR = 1800, LAST_YEAR = 2100 };
    for (size_t at = 2; at + YEAR_DIGITS <= name.size_bytes; at++) {
        int64_t year;
        if (!evd_text_to_i64((struct evd_text){name.bytes + at, YEAR_DIGITS}, &year)) continue;
        if (year < FIRST_YEAR || year > LAST_YEAR || !may_follow_year(name, at + YEAR_DIGITS)) return false;
        if (study->authors.size_bytes == 0) study->authors = authors_in(label);
        if (study->year == 0) study->year = year;
        return at + YEAR_DIGITS < name.size_bytes;
    }
    return false;
}

void evd_finder_join_name_and_year(struct evd_study *row, struct evd_arena *scratch) {
    struct evd_study named = {.labels = row->labels};
    (void)evd_finder_read_name(&named, scratch);
    if (named.year == 0 && row->year != 0 && row->authors.size_bytes == 0 && row->title.size_bytes == 0)
        row->authors = evd_study_given_name(row);
}

struct evd_text evd_finder_describe_row(const struct evd_study *row, struct evd_arena *arena) {
    const struct evd_text name = evd_study_given_name(row);
    if (row->title.size_bytes > 0) return row->title;
    if ((name.size_bytes > 0 && !evd_text_equal(name, row->authors)) || row->year == 0) return name;
    return evd_text_print(arena, EVD_TEXT_FMT " %lld", EVD_TEXT_ARG(row->authors), (long long)row->year);
}

static struct entry entry_of(const struct evd_study *given, struct evd_arena *scratch) {
    struct evd_study study = *given;
    struct evd_text name = evd_title_key(evd_study_given_name(given), scratch);
    bool has_year_letter = evd_finder_read_name(&study, scratch);
    const struct evd_reference_features features = evd_reference_features_of(&study, scratch);
    uint64_t covidence = number_hash(label_of(given, EVD_LABEL_COVIDENCE));
    return (struct entry){
        .features = features,
        .study = study.base.id,
        .merged_into = study.removed == NULL ? evd_uuid_nil() : study.removed->merged_into,
        .is_removed = study.removed != NULL && !evd_study_is_merged(given),
        .has_year_letter = has_year_letter,
        .values = {[DOI] = features.doi,
                   [PMID] = features.pmid,
                   [OPEN_ALEX] = evd_key_hash(0, study.open_alex_id),
                   [CUSTOM_ID] = evd_key_hash(0, study.custom_id),
                   [EXTERNAL_ID] = covidence != 0 ? covidence : id_hash(label_of(given, EVD_LABEL_EXTERNAL_ID)),
                   [TITLE] = letters_hash(evd_title_key(study.title, scratch)),
                   [NAME] = letters_hash(name),
                   [COVIDENCE] = covidence,
                   [AUTHORS] = letters_hash(features.authors.first_words),
                   [YEAR] = (uint64_t)study.year,
                   [VOLUME] = id_hash(study.volume),
                   [PAGE] = (uint64_t)features.first_page,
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

/* Hashes of the year and each word of the first author's name, of which any may be the surname; 0: none. */
static void author_keys(const struct entry *entry, uint64_t ret_keys[AUTHOR_WORDS]) {
    struct evd_text words = entry->features.authors.first_words;
    const struct evd_text surname = evd_author_list_surname(&entry->features.authors); /* Mueller as Müller */
    for (size_t i = 0; i < AUTHOR_WORDS; i++) {
        const struct evd_text word = i == 0 ? surname : evd_key_take_word(&words);
        bool is_key = word.size_bytes > 1 && entry->values[YEAR] != 0 && (i == 0 || !evd_text_equal(word, surname));
        ret_keys[i] = is_key ? evd_key_hash(entry->values[YEAR], word) : 0;
    }
}

void evd_finder_init(struct evd_finder *finder, struct evd_arena *arena) {
    evd_uuid_map_init(&finder->by_id, arena, EXPECTED_STUDIES);
    evd_uuid_map_init(&finder->by_key, arena, (size_t)EXPECTED_STUDIES * 4);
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
    *entry = entry_of(study, scratch);
    evd_reference_features_keep(&entry->features, finder->by_id.arena);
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

void evd_finder_add_match(struct evd_finder *finder, const struct evd_study *row, const struct evd_found *found,
                          struct evd_arena *scratch) {
    uint64_t number = number_hash(label_of(row, EVD_LABEL_COVIDENCE));
    if (number == 0 || evd_uuid_map_get(&finder->by_key, key_of(EXTERNAL_ID, number)) != NULL) return;
    struct entry *entry = new_entry(finder, row, scratch);
    assert(found->is_certain);
    entry->study = found->studies[0];
    entry->is_weak = found->is_weak;
    entry->is_row = true;
    add_key(finder, EXTERNAL_ID, number, entry);
}

void evd_finder_add_external_id(struct evd_finder *finder, evd_uuid study, struct evd_text id) {
    const struct entry *entry = evd_uuid_map_get(&finder->by_id, study);
    if (entry != NULL) add_key(finder, EXTERNAL_ID, id_hash(id), entry);
}

void evd_finder_set_standing(struct evd_finder *finder, evd_uuid study, enum evd_finder_standing standing) {
    struct entry *entry = evd_uuid_map_get(&finder->by_id, study);
    if (entry != NULL) entry->standing = standing;
}

void evd_finder_add_study(struct evd_finder *finder, const struct evd_study *study, struct evd_arena *scratch) {
    if (!evd_study_exists(study)) return;
    const struct entry *entry = add_entry(finder, study, scratch);
    uint64_t authors[AUTHOR_WORDS];
    author_keys(entry, authors);
    struct evd_text title = entry->features.title;
    for (size_t i = 0; i < INDEXED_STEMS; i++)
        add_key(finder, STEM, take_stem(&title), entry);
    add_key(finder, TITLE, letters_hash(study->former_title_key), entry);
    for (size_t i = 0; i < AUTHOR_WORDS; i++)
        add_key(finder, AUTHORS, authors[i], entry);
    for (size_t i = 0; i < study->external_values.count; i++)
        if (evd_external_is_id(&study->external_values.items[i]))
            add_key(finder, EXTERNAL_ID, id_hash(study->external_values.items[i].value.text), entry);
}

static bool differ(const struct entry *a, const struct entry *b, enum value kind) {
    return a->values[kind] != 0 && b->values[kind] != 0 && a->values[kind] != b->values[kind];
}

/* A database's record has these, and a row that somebody typed seldom does. */
static bool has_details(const struct entry *row) {
    for (enum value kind = VOLUME; kind < VALUES; kind++)
        if (row->values[kind] != 0) return true;
    return false;
}

/* Within a file, an arm's row repeats the study's details or leaves them all out. Other rows are search results. */
static bool is_other_record(const struct entry *row, const struct entry *earlier) {
    for (enum value kind = DOI; kind < VALUES; kind++)
        if (differ(row, earlier, kind) ||
            (kind >= VOLUME && has_details(row) && row->values[kind] != earlier->values[kind]))
            return true;
    return false;
}

/* Within one review's topic, other authors' titles often share much wording. A misspelt name keeps its first letter. */
static bool may_be_reworded(const struct evd_reference_features *a, const struct evd_reference_features *b) {
    const struct evd_text first = evd_author_list_surname(&a->authors), second = evd_author_list_surname(&b->authors);
    return (first.size_bytes == 0 || second.size_bytes == 0 || first.bytes[0] == second.bytes[0]) &&
           evd_references_may_match(a, b);
}

static bool share(const struct entry *a, const struct entry *b, enum value kind) {
    return a->values[kind] != 0 && a->values[kind] == b->values[kind];
}

static bool has_all_fields(const struct entry *row, const struct entry *study) {
    for (enum value kind = AUTHORS; kind < VALUES; kind++)
        if (row->values[kind] != 0 && !share(row, study, kind)) return false;
    return !differ(row, study, NAME);
}

static struct evd_facts known_facts(const struct entry *row, const struct entry *study, enum value kind) {
    static const unsigned of_key[STEM + 1] = {[OPEN_ALEX] = EVD_FACT_PMID,
                                              [CUSTOM_ID] = EVD_FACT_LOCAL_ID,
                                              [EXTERNAL_ID] = EVD_FACT_LOCAL_ID,
                                              [TITLE] = EVD_FACT_TITLE};
    struct evd_facts known = {.agree = of_key[kind]};
    if (share(row, study, NAME)) known.agree |= EVD_FACT_NAME;
    if (differ(row, study, NAME) && row->has_year_letter && study->has_year_letter) known.differ |= EVD_FACT_NAME;
    if (differ(row, study, COVIDENCE)) known.differ |= EVD_FACT_LOCAL_ID; /* other ids often restart in each file */
    return known;
}

/* "Lund & Strand 2020" is not the paper of Lund and Moe. */
static bool has_other_coauthor(const struct entry *row, const struct entry *study) {
    const struct evd_author_list *cited = &row->features.authors, *authors = &study->features.authors;
    return cited->count > 1 && authors->count > 1 && evd_author_lists_compare(cited, authors) == EVD_AUTHORS_OVERLAP;
}

/*
 * How strongly a match by this kind of value ties the row to the study. Among several studies, the strongest match
 * wins.
 */
static enum fit rank_of(const struct entry *row, const struct entry *study, enum value kind, bool is_untitled) {
    if (kind <= OPEN_ALEX) return FIT_IDENTIFIER;
    if (kind <= EXTERNAL_ID) return FIT_LOCAL_ID;
    if (kind == TITLE) return has_all_fields(row, study) ? FIT_ALL_FIELDS : FIT_TITLE;
    if (kind == NAME) return row->values[TITLE] == 0 && row->has_year_letter ? FIT_TITLE : FIT_AUTHOR_YEAR;
    bool has_unconfirmed_key =
        row->has_year_letter || row->values[DOI] != 0 || row->values[PMID] != 0 || has_other_coauthor(row, study);
    return kind == STEM || (is_untitled && has_unconfirmed_key) ? FIT_DOUBTFUL : FIT_AUTHOR_YEAR;
}

/* How well a study fits a row with which it shares a key of this kind. */
static enum fit fit_of(const struct entry *row, const struct entry *study, enum value kind) {
    /* A large project has hundreds of Wang 2020. */
    if (kind == AUTHORS && (differ(row, study, DOI) || (differ(row, study, VOLUME) && differ(row, study, PAGE))))
        return FIT_NONE;
    if (kind == STEM && !may_be_reworded(&row->features, &study->features)) return FIT_NONE;
    const struct evd_reference_pair pair =
        evd_references_compare(&row->features, &study->features, known_facts(row, study, kind));
    if (kind == STEM && pair.title_similarity < REWORDED_PERCENT) return FIT_NONE;
    enum evd_duplicate_verdict verdict = evd_duplicate_verdict_of(pair, EVD_MATCH_ROW);
    bool is_other = study->is_row && kind > OPEN_ALEX && kind != EXTERNAL_ID && is_other_record(row, study);
    if (verdict == EVD_DUPLICATE_CERTAIN && !is_other) return rank_of(row, study, kind, pair.agree & EVD_FACT_UNTITLED);
    if (share(row, study, COVIDENCE)) return FIT_DOUBTFUL;
    if (study->is_row && (kind == TITLE || has_details(row) || differ(row, study, COVIDENCE)))
        return FIT_NONE; /* left to the duplicate search */
    bool has_own_id = pair.agree & EVD_FACT_LOCAL_ID && (row->values[COVIDENCE] != 0 || study->is_row);
    return verdict != EVD_DUPLICATE_NO || (has_own_id && !(pair.differ & EVD_FACTS_CITATION)) ? FIT_DOUBTFUL : FIT_NONE;
}

/* Whether a match by this key would hold for another "Wang 2020" or "Editorial" too. */
static bool is_weak_match(const struct entry *row, const struct entry *study, enum value kind) {
    if (kind < TITLE) return study->is_weak;
    unsigned agree = evd_references_compare(&row->features, &study->features, known_facts(row, study, kind)).agree;
    if (agree & (EVD_FACT_LONG_TITLE | EVD_FACT_PAGES | EVD_FACT_ABSTRACT)) return false;
    bool has_own_title = agree & EVD_FACT_OWN_TITLE && !(agree & EVD_FACT_UNTITLED);
    return !(has_own_title && agree & (EVD_FACT_FIRST_AUTHOR | EVD_FACT_NAME | EVD_FACT_SOURCE));
}

/* Whether importing the row would give this very study. */
static bool is_copy(const struct entry *row, const struct entry *study) {
    return !study->is_weak && memcmp(row->values, study->values, sizeof row->values) == 0;
}

struct search {
    const struct evd_finder *finder;
    struct entry row;
    enum fit fit;
    enum evd_finder_standing standing;
    bool is_new, is_removed, is_incomplete, is_weak;
    bool has_rival; /* an equal fit was passed over that may yet enter the stage */
    struct evd_found found;
};

static const struct entry *primary_of(const struct evd_finder *finder, const struct entry *entry) {
    for (size_t depth = 0; depth < EVD_LIMIT_STUDY_ALIASES; depth++) {
        const struct entry *primary = evd_uuid_map_get(&finder->by_id, entry->merged_into);
        if (primary == NULL) break;
        entry = primary;
    }
    return entry;
}

/*
 * Keeps the study if it fits best so far. Among equal fits, a removed study comes last, and one in the stage first.
 * Doubtful fits are all listed.
 */
static void consider(struct search *search, const struct entry *study, enum fit fit, bool is_weak) {
    struct evd_found *found = &search->found;
    int order = fit != search->fit ? (int)fit - (int)search->fit : search->is_removed - study->is_removed;
    if (order > 0) search->has_rival = false;
    if (order == 0 && fit > FIT_DOUBTFUL) {
        order = (int)search->standing - (int)study->standing;
        search->has_rival |= order != 0 && (order > 0 ? search->standing : study->standing) == EVD_FINDER_OUTSIDE;
    }
    if (order < 0) return;
    if (order > 0) found->count = 0;
    if (order > 0 || study->standing < search->standing) search->standing = study->standing;
    search->is_weak = is_weak && (order > 0 || search->is_weak);
    search->fit = fit;
    search->is_removed = study->is_removed;
    for (size_t i = 0; i < found->count; i++)
        if (evd_uuid_equal(found->studies[i], study->study)) return;
    if (found->count < EVD_FINDER_CANDIDATES) found->studies[found->count++] = study->study;
}

static void search_key(struct search *search, enum value kind, uint64_t hash) {
    const struct link *link = evd_uuid_map_get(&search->finder->by_key, key_of(kind, hash));
    /* In a large project, common words would cost each new row thousands of comparisons. */
    if (kind == STEM && link != NULL && link->count > COMMON_STEM_TITLES) return;
    for (size_t i = 0; link != NULL && i < MAX_COMPARED; link = link->next, i++) {
        enum fit fit = fit_of(&search->row, link->entry, kind);
        if (fit == FIT_NONE) continue;
        bool is_weak = fit > FIT_DOUBTFUL && is_weak_match(&search->row, link->entry, kind);
        if (search->is_new && fit > FIT_DOUBTFUL) {
            bool is_own = is_copy(&search->row, link->entry);
            search->found.has_copy |= is_own;
            if (is_weak && !is_own) fit = FIT_DOUBTFUL;
        }
        consider(search, primary_of(search->finder, link->entry), fit, is_weak);
    }
    search->is_incomplete |= link != NULL;
}

struct evd_found evd_finder_find(const struct evd_finder *finder, const struct evd_study *row, bool is_new,
                                 struct evd_arena *scratch) {
    struct search search = {.finder = finder, .row = entry_of(row, scratch), .is_new = is_new};
    uint64_t authors[AUTHOR_WORDS];
    author_keys(&search.row, authors);
    struct evd_text title = search.row.features.title;
    for (enum value kind = DOI; kind <= NAME && (kind < TITLE || search.fit < FIT_LOCAL_ID); kind++)
        search_key(&search, kind, search.row.values[kind]);
    for (size_t i = 0; i < AUTHOR_WORDS && search.fit <= FIT_AUTHOR_YEAR; i++)
        search_key(&search, AUTHORS, authors[i]);
    for (uint64_t stem; search.fit <= FIT_DOUBTFUL && !has_details(&search.row) && (stem = take_stem(&title)) != 0;)
        search_key(&search, STEM, stem);
    search.found.is_excluded = search.standing == EVD_FINDER_EXCLUDED;
    search.found.is_certain = search.found.count == 1 && search.fit > FIT_DOUBTFUL && !search.is_incomplete &&
                              !(search.is_weak && search.found.is_excluded);
    search.found.is_only_similar = search.fit == FIT_DOUBTFUL;
    search.found.is_weak = search.found.is_certain && search.is_weak;
    search.found.is_only_name_in_stage = search.found.is_weak && search.standing == EVD_FINDER_IN_STAGE &&
                                         !search.has_rival && search.row.values[TITLE] == 0;
    return search.found;
}

struct evd_found evd_finder_find_near_year(const struct evd_finder *finder, const struct evd_study *row,
                                           struct evd_arena *scratch) {
    struct evd_study named = *row;
    struct evd_found near = {.is_only_similar = true};
    (void)evd_finder_read_name(&named, scratch);
    for (int64_t year = named.year - 1; named.year != 0 && year <= named.year + 1; year += 2) {
        const struct evd_found found =
            evd_finder_find(finder, &(struct evd_study){.authors = named.authors, .year = year}, false, scratch);
        for (size_t i = 0; !found.is_excluded && i < found.count && near.count < EVD_FINDER_CANDIDATES; i++)
            if (!evd_uuids_contain((struct evd_uuids){.items = near.studies, .count = near.count}, found.studies[i]))
                near.studies[near.count++] = found.studies[i];
    }
    return near;
}
