#include "evidenced/domain/references/author_list.h"

#include "evidenced/base/limits.h"
#include "evidenced/domain/references/reference_features.h"
#include "evidenced/domain/references/title.h"

#include <assert.h>
#include <utf8proc.h>

enum { MAX_PEOPLE = 4, MAX_INITIALS = 4, PART_BYTES = 40, LIST_BYTES = 600 };

_Static_assert((2 * PART_BYTES + 2) * MAX_PEOPLE <= EVD_LIMIT_NAME_BYTES, "an identity holder stores the key");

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
        for (size_t i = 0; i < sizeof letters / sizeof *letters && (uint8_t)c > '~'; i++)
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
    while (rest.size_bytes > 0 && count < MAX_PEOPLE) {
        struct evd_text entry = TAKE(&rest, ";", "；", "、", "\n", "|", "//", " and ", " AND ", " & ", " et al");
        while (entry.size_bytes > 0 && count < MAX_PEOPLE) {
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

/* Comparing. */

struct person {
    struct evd_text surname, given;
};

static struct evd_text last_word(struct evd_text words) {
    struct evd_text word = words;
    while (words.size_bytes > 0)
        word = evd_key_take_word(&words);
    return word;
}

/* The alternative reading is for "Wang Xiaoming", and for Ovid's "Lopez, Rubio M.". */
static struct person person_of(struct evd_text name, bool is_alternative) {
    if (contains(name, ',') || is_alternative) {
        bool has_comma = contains(name, ',');
        const struct evd_text surname = TAKE(&name, has_comma ? "," : " ");
        struct evd_text initials = name;
        const struct evd_text second = evd_key_take_word(&initials);
        if (has_comma && is_alternative && second.size_bytes > 2 && last_word(initials).size_bytes == 1)
            return (struct person){second, initials};
        return (struct person){surname, name};
    }
    const struct evd_text last = last_word(name);
    return (struct person){last, {name.bytes, name.size_bytes - last.size_bytes}};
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

/* Databases shorten compound surnames, and drop particles. */
static bool surnames_agree(struct evd_text a, struct evd_text b) {
    return has_same_letters(a, b) || has_all_words(a, b) || has_all_words(b, a);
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

/* A set. "Thomas Berg" is "Thomas B" only IF_REORDERED, as "Wang Xiaoming" is "Wang X". */
enum { SAME_PERSON = 1, IF_REORDERED = 2 };

/* The alternative reading is certain when the other name spells out both parts, or the comma follows a particle. */
static unsigned compare_alternative(struct evd_text name, struct evd_text surname, struct person other) {
    const struct person alternative = person_of(name, true);
    if (!readings_agree(alternative, other)) return 0;
    bool is_certain = contains(name, ',')
                          ? surnames_agree(surname, other.surname) || starts_with_particle(last_word(surname))
                          : has_same_letters(alternative.given, other.given);
    return is_certain ? SAME_PERSON : IF_REORDERED;
}

static unsigned compare_people(struct evd_text a, struct evd_text b) {
    const struct person first = person_of(a, false), second = person_of(b, false);
    if (readings_agree(first, second)) return SAME_PERSON;
    return compare_alternative(a, first.surname, second) | compare_alternative(b, second.surname, first);
}

static unsigned find_person(struct evd_text list, struct evd_text name) {
    unsigned found = 0;
    while (list.size_bytes > 0 && !(found & SAME_PERSON))
        found |= compare_people(TAKE(&list, ";"), name);
    return found;
}

/* How far `b` confirms the people of `a`. A second reordered name shows that the whole list is written that way. */
static enum evd_author_match confirm_people(struct evd_text a, struct evd_text b) {
    struct evd_text others = b;
    const struct evd_text first = TAKE(&a, ";"), other_first = TAKE(&others, ";");
    bool needs_second = a.size_bytes > 0 && others.size_bytes > 0;
    unsigned of_first = find_person(b, first), of_rest = 0;
    while (a.size_bytes > 0 && (of_rest == 0 || of_first == IF_REORDERED))
        of_rest |= find_person(b, TAKE(&a, ";"));
    if (of_first & SAME_PERSON && (of_rest != 0 || !needs_second)) return EVD_AUTHORS_SAME;
    if (of_first & of_rest & IF_REORDERED) return EVD_AUTHORS_SAME;
    bool overlaps =
        (of_first | of_rest) != 0 || share_word(person_of(first, false).surname, person_of(other_first, false).surname);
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

static enum evd_author_match compare_with_old_key(struct evd_text old, struct evd_text key) {
    if (names_group(old) || names_nobody(old) || key.bytes[0] == '*') return EVD_AUTHORS_UNKNOWN;
    const struct evd_text first = TAKE(&key, ";");
    bool has_first = old_key_has(old, person_of(first, false)) || old_key_has(old, person_of(first, true));
    return has_first ? EVD_AUTHORS_SAME : EVD_AUTHORS_DIFFERENT;
}

enum evd_author_match evd_author_lists_compare(struct evd_text a, struct evd_text b) {
    if (a.size_bytes == 0 || b.size_bytes == 0) return EVD_AUTHORS_UNKNOWN;
    if (evd_text_equal(a, b)) return EVD_AUTHORS_SAME;
    if (!contains(a, ';')) return compare_with_old_key(a, b);
    if (!contains(b, ';')) return compare_with_old_key(b, a);
    if ((a.bytes[0] == '*') != (b.bytes[0] == '*')) return EVD_AUTHORS_UNKNOWN;
    if (a.bytes[0] == '*') return has_same_letters(a, b) ? EVD_AUTHORS_SAME : EVD_AUTHORS_DIFFERENT;
    enum evd_author_match forward = confirm_people(a, b), backward = confirm_people(b, a);
    return forward == backward ? forward : EVD_AUTHORS_OVERLAP;
}

struct evd_text evd_author_list_surname(struct evd_text key) {
    return last_word(person_of(TAKE(&key, ";"), false).surname);
}
