#include "evidenced/domain/references/author_list.h"

#include "evidenced/base/array.h"
#include "evidenced/base/limits.h"
#include "evidenced/domain/references/reference_features.h"
#include "evidenced/domain/references/title.h"

#include <assert.h>
#include <utf8proc.h>

enum { MAX_INITIALS = 4, PART_BYTES = 40, LIST_BYTES = 600, LONG_SURNAME_BYTES = 5 };

static_assert((2 * PART_BYTES + 2) * EVD_COMPARED_AUTHORS <= EVD_LIMIT_NAME_BYTES, "an identity holder stores the key");

static struct evd_text skip(struct evd_text text, size_t size_bytes) {
    assert(size_bytes <= text.size_bytes);
    return size_bytes == 0 ? text : (struct evd_text){text.bytes + size_bytes, text.size_bytes - size_bytes};
}

/* Takes the text before the first separator, and that separator. */
static struct evd_text take_before(struct evd_text *text, const char *const *separators) {
    const struct evd_text whole = *text;
    for (size_t at = 0; at < whole.size_bytes; at++)
        for (const char *const *mark = separators; *mark != NULL; mark++) {
            if (whole.bytes[at] != **mark || !evd_text_starts_with(skip(whole, at), evd_text_from(*mark))) continue;
            *text = skip(whole, at + strlen(*mark));
            return (struct evd_text){whole.bytes, at};
        }
    *text = skip(whole, whole.size_bytes);
    return whole;
}

#define TAKE(text, ...) take_before((text), (const char *const[]){__VA_ARGS__, NULL})

static bool contains(struct evd_text text, char c) {
    return text.size_bytes > 0 && memchr(text.bytes, c, text.size_bytes) != NULL;
}

static bool share_word(struct evd_text a, struct evd_text b) {
    while (a.size_bytes > 0) {
        const struct evd_text word = evd_key_take_word(&a);
        if (word.size_bytes > 0 && b.size_bytes > 0 &&
            memmem(b.bytes, b.size_bytes, word.bytes, word.size_bytes) == NULL)
            continue; /* the usual case, and cheaper than splitting `b` */
        for (struct evd_text rest = b; rest.size_bytes > 0;)
            if (evd_text_equal(word, evd_key_take_word(&rest))) return true;
    }
    return false;
}

static struct evd_text first_letter(struct evd_text word) {
    size_t size = word.size_bytes > 0;
    while (size < word.size_bytes && ((uint8_t)word.bytes[size] & 0xC0U) == 0x80U)
        size++;
    return (struct evd_text){word.bytes, size};
}

/* Reading. */

struct words {
    char bytes[PART_BYTES];
    size_t size_bytes, count;
};

static struct evd_text text_of(const struct words *words) {
    return (struct evd_text){words->bytes, words->size_bytes};
}

static void add_word(struct words *words, struct evd_text word) {
    if (words->count == 0) word = evd_text_cut(word, PART_BYTES - 1);
    if (word.size_bytes == 0 || words->size_bytes + word.size_bytes >= PART_BYTES) return;
    if (words->count++ > 0) words->bytes[words->size_bytes++] = ' ';
    memcpy(words->bytes + words->size_bytes, word.bytes, word.size_bytes);
    words->size_bytes += word.size_bytes;
}

/* Mueller equals Müller, and Sorensen Sørensen. Xue stays apart from Xu. */
static struct evd_text transcribed(struct evd_text key, char buffer[EVD_LIMIT_NAME_BYTES]) {
    static const char *const letters[][2] = {{"ø", "o"}, {"æ", "a"}, {"ł", "l"}, {"đ", "d"}, {"ı", "i"}};
    size_t size = 0;
    assert(key.size_bytes <= EVD_LIMIT_NAME_BYTES);
    for (size_t at = 0; at < key.size_bytes; at++) {
        char c = key.bytes[at];
        for (size_t i = 0; i < EVD_COUNT_OF(letters) && (uint8_t)c > '~'; i++)
            if (evd_text_starts_with(skip(key, at), evd_text_from(letters[i][0]))) c = letters[i][1][0];
        at += c != key.bytes[at];
        bool is_inside = size > 0 && at + 1 < key.size_bytes && key.bytes[at + 1] >= 'a';
        if (c != 'e' || !is_inside || strchr("aou", buffer[size - 1]) == NULL) buffer[size++] = c;
    }
    return (struct evd_text){buffer, size};
}

static size_t count_letters(struct evd_text text, utf8proc_category_t category) {
    size_t count = 0;
    for (; text.size_bytes > 0; text = skip(text, first_letter(text).size_bytes)) {
        int32_t point;
        if (utf8proc_iterate((const uint8_t *)text.bytes, (utf8proc_ssize_t)text.size_bytes, &point) > 0)
            count += utf8proc_category(point) == category;
    }
    return count;
}

/* What stands between two commas. */
struct name_part {
    struct words all, names, initials;
    bool ends_in_initial;
};

/* Capitals are initials after a name: "WU Y", "Wu YL". Before one, they are so only beside lower case: "YL Wu". */
static bool are_initials(struct evd_text word, bool follows_name, bool is_mixed_case) {
    size_t capitals = count_letters(word, UTF8PROC_CATEGORY_LU), small = count_letters(word, UTF8PROC_CATEGORY_LL);
    if (capitals + small == 1) return true;
    return small == 0 && capitals > 0 && (follows_name || is_mixed_case) &&
           capitals < MAX_INITIALS + (size_t)(follows_name && is_mixed_case);
}

static struct name_part read_part(struct evd_text text, bool follows_name, struct evd_arena *arena) {
    struct name_part part = {.ends_in_initial = false};
    bool is_mixed_case = count_letters(text, UTF8PROC_CATEGORY_LL) > 0;
    while (text.size_bytes > 0) {
        char letters[EVD_LIMIT_NAME_BYTES], spelling[EVD_LIMIT_NAME_BYTES];
        const struct evd_text word = TAKE(&text, " ", ".", "-", "\u2010", "\u00A0");
        if (word.size_bytes == 0 || strchr("(0123456789", word.bytes[0]) != NULL) continue; /* Scopus' ids; 3rd */
        struct evd_text key = evd_key_letters(evd_title_key(word, arena), letters);
        if (are_initials(word, follows_name || part.names.count > 0, is_mixed_case)) {
            for (; key.size_bytes > 0; key = skip(key, first_letter(key).size_bytes)) {
                add_word(&part.initials, transcribed(first_letter(key), spelling));
                add_word(&part.all, transcribed(first_letter(key), spelling));
            }
            part.ends_in_initial = true;
        } else if (key.size_bytes > 0 && !share_word(key, EVD_TEXT("jr sr others null"))) {
            add_word(&part.names, transcribed(key, spelling));
            add_word(&part.all, transcribed(key, spelling));
            part.ends_in_initial = false;
        }
    }
    return part;
}

static bool starts_with_particle(struct evd_text name) {
    return share_word(evd_key_take_word(&name), EVD_TEXT("al da de del di dos du el la le ten ter van von"));
}

/* Takes one person off a text in which commas may separate people, or a surname from given names. */
static struct evd_text take_person(struct evd_text *text, bool is_listed, struct evd_arena *arena) {
    const struct name_part part = read_part(TAKE(text, ",", "，"), false, arena);
    struct evd_text rest = *text;
    if (part.names.count == 0) return EVD_TEXT("");
    if (part.ends_in_initial)
        return evd_text_print(arena, EVD_TEXT_FMT "," EVD_TEXT_FMT ";", EVD_TEXT_ARG(text_of(&part.names)),
                              EVD_TEXT_ARG(text_of(&part.initials)));
    const struct name_part next = read_part(TAKE(&rest, ","), true, arena);
    bool is_full_name = next.all.count > 1 && !next.ends_in_initial;
    bool has_given = next.all.count > 0 && count_letters(text_of(&part.all), UTF8PROC_CATEGORY_LO) < 2 &&
                     (part.all.count == 1 || !is_full_name || starts_with_particle(text_of(&part.all)) ||
                      (is_listed && rest.size_bytes == 0));
    if (!has_given) return evd_text_print(arena, EVD_TEXT_FMT ";", EVD_TEXT_ARG(text_of(&part.all)));
    *text = rest;
    return evd_text_print(arena, EVD_TEXT_FMT "," EVD_TEXT_FMT ";", EVD_TEXT_ARG(text_of(&part.names)),
                          EVD_TEXT_ARG(text_of(&next.all)));
}

static bool names_group(struct evd_text key) {
    return share_word(key, EVD_TEXT("group investigators collaborators collaboration collaborative consortium "
                                    "committee trialists network team society association organization"));
}

static bool names_nobody(struct evd_text key) {
    return share_word(key, EVD_TEXT("anon anonymous unknown author authors authorship"));
}

struct evd_text evd_author_list_key(struct evd_text authors, struct evd_arena *arena) {
    char people[EVD_LIMIT_NAME_BYTES];
    struct evd_text rest = evd_text_cut(authors, LIST_BYTES), group = EVD_TEXT("");
    size_t size = 0, count = 0;
    while (rest.size_bytes > 0 && count < EVD_COMPARED_AUTHORS) {
        struct evd_text entry = TAKE(&rest, ";", "；", "、", "\n", "|", "//", " and ", " AND ", " & ", " et al");
        while (entry.size_bytes > 0 && count < EVD_COMPARED_AUTHORS) {
            struct evd_text after = entry;
            const struct evd_text key = evd_title_key(TAKE(&after, ","), arena);
            if (names_group(key) || names_nobody(key)) {
                if (group.size_bytes == 0 && names_group(key)) group = evd_text_cut(key, (size_t)2 * PART_BYTES);
                entry = after;
                continue;
            }
            const struct evd_text person = take_person(&entry, contains(authors, ';'), arena);
            assert(size + person.size_bytes <= sizeof people);
            memcpy(people + size, person.bytes, person.size_bytes);
            size += person.size_bytes;
            count += person.size_bytes > 0;
        }
    }
    if (count > 0) return evd_text_copy(arena, (struct evd_text){people, size});
    if (evd_text_starts_with(group, EVD_TEXT("the "))) group = skip(group, strlen("the "));
    return group.size_bytes == 0 ? group : evd_text_print(arena, "*" EVD_TEXT_FMT ";", EVD_TEXT_ARG(group));
}

struct evd_author_list evd_author_list_of_key(struct evd_text key) {
    struct evd_author_list list = {.key = key, .is_group = evd_text_starts_with(key, EVD_TEXT("*"))};
    assert(key.size_bytes <= EVD_LIMIT_NAME_BYTES);
    for (size_t at = 0, start = 0, comma = 0; at < key.size_bytes && list.count < EVD_COMPARED_AUTHORS; at++) {
        if (key.bytes[at] == ',') comma = at;
        if (key.bytes[at] != ';') continue;
        list.people[list.count++] = (struct evd_author){
            .start = (uint16_t)start, .comma = (uint16_t)(comma > start ? comma : at), .end = (uint16_t)at};
        start = at + 1;
    }
    return list;
}

struct evd_author_list evd_author_list_of(struct evd_text authors, struct evd_arena *arena) {
    struct evd_author_list list = evd_author_list_of_key(evd_author_list_key(authors, arena));
    authors = evd_text_cut(authors, PART_BYTES);
    list.first_words = evd_title_key(TAKE(&authors, ";", " et al", " and ", " & "), arena);
    return list;
}

/* Comparing. */

struct person {
    struct evd_text surname, given;
    bool is_ordered; /* otherwise the last word is taken for the surname */
};

static struct evd_text last_word(struct evd_text words) {
    struct evd_text word = words;
    while (words.size_bytes > 0)
        word = evd_key_take_word(&words);
    return word;
}

static struct person person_at(const struct evd_author_list *list, size_t index) {
    assert(index < list->count);
    const struct evd_author at = list->people[index];
    const struct evd_text name = skip((struct evd_text){list->key.bytes, at.comma}, at.start);
    if (at.comma == at.end)
        return (struct person){.surname = last_word(name),
                               .given = {name.bytes, name.size_bytes - last_word(name).size_bytes}};
    struct evd_text given = skip((struct evd_text){list->key.bytes, at.end}, at.comma + 1U);
    if (evd_text_starts_with(given, EVD_TEXT("i i i "))) given = skip(given, strlen("i i i ")); /* Dahl III E.D. */
    return (struct person){.surname = name, .given = given, .is_ordered = true};
}

/* The reading for "Wang Xiaoming", and for Ovid's "Lopez, Rubio M.". */
static struct person alternative_of(struct person person) {
    struct evd_text rest = person.given;
    if (!person.is_ordered) rest.size_bytes += person.surname.size_bytes;
    const struct evd_text word = evd_key_take_word(&rest);
    if (person.is_ordered && (word.size_bytes <= 2 || last_word(rest).size_bytes != 1)) return person;
    return (struct person){.surname = word, .given = rest};
}

static bool has_same_letters(struct evd_text a, struct evd_text b) {
    char first[EVD_LIMIT_NAME_BYTES], second[EVD_LIMIT_NAME_BYTES];
    return evd_text_equal(evd_key_letters(a, first), evd_key_letters(b, second));
}

static bool has_all_words(struct evd_text whole, struct evd_text part) {
    while (part.size_bytes > 0)
        if (!share_word(evd_key_take_word(&part), whole)) return false;
    return true;
}

/* Kivelae is Kivelä, but Xue is not Xu. The key has this done inside words only. */
static struct evd_text without_final_e(struct evd_text name) {
    if (name.size_bytes >= LONG_SURNAME_BYTES && name.bytes[name.size_bytes - 1] == 'e' &&
        strchr("aou", name.bytes[name.size_bytes - 2]) != NULL)
        name.size_bytes--;
    return name;
}

/* Databases shorten compound surnames, and drop particles. */
static bool surnames_agree(struct evd_text a, struct evd_text b) {
    return has_same_letters(without_final_e(a), without_final_e(b)) || has_all_words(a, b) || has_all_words(b, a);
}

/* A name may be reduced to its initial, and later names may be missing. */
static bool given_names_agree(struct evd_text a, struct evd_text b) {
    if (has_same_letters(a, b)) return true;
    while (a.size_bytes > 0 && b.size_bytes > 0) {
        const struct evd_text left = evd_key_take_word(&a), right = evd_key_take_word(&b);
        if (!evd_text_equal(left, right) && !evd_text_equal(left, first_letter(right)) &&
            !evd_text_equal(first_letter(left), right))
            return false;
    }
    return true;
}

static bool readings_agree(struct person a, struct person b) {
    return surnames_agree(a.surname, b.surname) && given_names_agree(a.given, b.given);
}

/* In ascending order. */
enum likeness {
    OTHER_PERSON,
    MISSPELT,    /* or inverted; Zhang may as well not be Zheng */
    LETTER_LOST, /* Srby for Sørby */
    REORDERED,   /* "Thomas Berg" is "Thomas B" only as "Wang Xiaoming" is "Wang X" */
    SAME_PERSON
};

/* Compares two spellings of a surname, allowing for one letter that is lost, changed, or garbled into a few others. */
static enum likeness compare_spellings(struct evd_text a, struct evd_text b) {
    size_t shorter = a.size_bytes < b.size_bytes ? a.size_bytes : b.size_bytes, head = 0, tail = 0;
    size_t longer = a.size_bytes + b.size_bytes - shorter;
    while (head < shorter && a.bytes[head] == b.bytes[head])
        head++;
    while (head + tail < shorter && a.bytes[a.size_bytes - 1 - tail] == b.bytes[b.size_bytes - 1 - tail])
        tail++;
    if (longer >= LONG_SURNAME_BYTES && longer == shorter + 1 && head + tail == shorter && head > 0 && tail > 0)
        return LETTER_LOST;
    return head + tail >= 3 && head + tail + 1 >= shorter && longer <= shorter + 2 ? MISSPELT : OTHER_PERSON;
}

/* The alternative reading is certain when the other name spells out both parts, or the comma follows a particle. */
static enum likeness compare_alternative(struct person person, struct person other) {
    const struct person alternative = alternative_of(person),
                        inverted = {.surname = person.given, .given = person.surname};
    if (!readings_agree(alternative, other))
        return person.given.size_bytes > 1 && readings_agree(inverted, other) ? MISSPELT : OTHER_PERSON;
    bool is_certain = person.is_ordered ? surnames_agree(person.surname, other.surname) ||
                                              starts_with_particle(last_word(person.surname))
                                        : has_same_letters(alternative.given, other.given);
    return is_certain ? SAME_PERSON : REORDERED;
}

static enum likeness closer(enum likeness a, enum likeness b) {
    return a > b ? a : b;
}

static enum likeness compare_people(struct person a, struct person b) {
    if (readings_agree(a, b)) return SAME_PERSON;
    return closer(closer(compare_alternative(a, b), compare_alternative(b, a)),
                  given_names_agree(a.given, b.given) ? compare_spellings(a.surname, b.surname) : OTHER_PERSON);
}

/* How far `b` confirms the people of `a`. A second reordered name shows that the whole list is written that way. */
static enum evd_author_match confirm_people(const struct evd_author_list *a, const struct evd_author_list *b) {
    enum likeness found[EVD_COMPARED_AUTHORS] = {OTHER_PERSON};
    size_t others[SAME_PERSON + 1] = {0}; /* the co-authors, by likeness */
    for (size_t i = 0; i < a->count; i++) {
        for (size_t at = 0; at < b->count && found[i] != SAME_PERSON; at++)
            found[i] = closer(found[i], compare_people(person_at(a, i), person_at(b, at)));
        others[found[i]] += i > 0;
    }
    bool is_alone = a->count == 1 || b->count == 1;
    size_t shared = others[SAME_PERSON] + others[REORDERED], alike = shared + others[LETTER_LOST] + others[MISSPELT];
    if (found[0] == SAME_PERSON && (shared > 0 || is_alone)) return EVD_AUTHORS_SAME;
    if (found[0] == REORDERED && others[REORDERED] > 0) return EVD_AUTHORS_SAME;
    if (found[0] == LETTER_LOST && is_alone) return EVD_AUTHORS_RESPELT;
    /* The less the first authors agree, the more co-authors must. A shared one counts twice. */
    static const size_t needed[] = {
        [OTHER_PERSON] = 6, [MISSPELT] = 2, [LETTER_LOST] = 2, [REORDERED] = 3, [SAME_PERSON] = 1};
    if (alike + shared >= needed[found[0]]) return EVD_AUTHORS_RESPELT;
    bool overlaps = found[0] >= REORDERED || shared > 0 || share_word(person_at(a, 0).surname, person_at(b, 0).surname);
    return overlaps ? EVD_AUTHORS_OVERLAP : EVD_AUTHORS_DIFFERENT;
}

/* An old key does not separate people. It must have the surname, and another word with the first initial. */
static bool old_key_has(struct evd_text old, struct person person) {
    char letters[EVD_LIMIT_NAME_BYTES], spelling[EVD_LIMIT_NAME_BYTES];
    old = transcribed(old, spelling);
    const struct evd_text all = evd_key_letters(old, letters), surname = evd_key_take_word(&person.surname);
    if (memmem(all.bytes, all.size_bytes, surname.bytes, surname.size_bytes) == NULL) return false;
    for (size_t i = 0; i < MAX_INITIALS && old.size_bytes > 0; i++) {
        const struct evd_text word = evd_key_take_word(&old);
        if (!evd_text_equal(word, surname) && evd_text_starts_with(word, first_letter(person.given))) return true;
    }
    return person.given.size_bytes == 0;
}

static enum evd_author_match compare_with_old_key(struct evd_text old, const struct evd_author_list *list) {
    if (names_group(old) || names_nobody(old) || list->is_group) return EVD_AUTHORS_UNKNOWN;
    bool has_first = list->count > 0 &&
                     (old_key_has(old, person_at(list, 0)) || old_key_has(old, alternative_of(person_at(list, 0))));
    return has_first ? EVD_AUTHORS_SAME : EVD_AUTHORS_DIFFERENT;
}

enum evd_author_match evd_author_lists_compare(const struct evd_author_list *a, const struct evd_author_list *b) {
    if (a->key.size_bytes == 0 || b->key.size_bytes == 0) return EVD_AUTHORS_UNKNOWN;
    if (evd_text_equal(a->key, b->key)) return EVD_AUTHORS_SAME;
    if (a->count == 0) return compare_with_old_key(a->key, b);
    if (b->count == 0) return compare_with_old_key(b->key, a);
    if (a->is_group != b->is_group) return EVD_AUTHORS_UNKNOWN;
    if (a->is_group) return has_same_letters(a->key, b->key) ? EVD_AUTHORS_SAME : EVD_AUTHORS_DIFFERENT;
    enum evd_author_match forward = confirm_people(a, b), backward = confirm_people(b, a);
    if (forward == backward) return forward;
    return forward >= EVD_AUTHORS_RESPELT && backward >= EVD_AUTHORS_RESPELT ? EVD_AUTHORS_RESPELT
                                                                             : EVD_AUTHORS_OVERLAP;
}

/* Do adjacent words of the key have the letters of `part`? */
static bool spells(struct evd_text key, struct evd_text part) {
    char buffer[EVD_LIMIT_NAME_BYTES];
    for (uint64_t letters = evd_key_hash(0, evd_key_letters(part, buffer)); key.size_bytes > 0;
         (void)evd_key_take_word(&key)) {
        uint64_t hash = 0;
        for (struct evd_text rest = key; rest.size_bytes > 0;) {
            hash = evd_key_hash(hash, evd_key_take_word(&rest));
            if (hash == letters) return true;
        }
    }
    return false;
}

bool evd_author_lists_share_first(const struct evd_author_list *a, const struct evd_author_list *b) {
    if (spells(a->first_words, b->first_words) || spells(b->first_words, a->first_words)) return true;
    return a->count > 0 && b->count > 0 && !a->is_group && !b->is_group &&
           compare_people(person_at(a, 0), person_at(b, 0)) == SAME_PERSON;
}

struct evd_text evd_author_list_surname(const struct evd_author_list *list) {
    return list->count == 0 ? EVD_TEXT("") : without_final_e(last_word(person_at(list, 0).surname));
}
