#include "evidenced/domain/studies/study_label.h"

#include "evidenced/base/arena.h"
#include "evidenced/base/ascii.h"
#include "evidenced/domain/forms/cell.h"
#include "evidenced/domain/studies/finder.h"

#include <assert.h>
#include <utf8proc.h>

enum { NAME_BYTES = 60, MOST_INITIALS = 3, TITLE_WORDS = 3, MOST_NAMES = 5, YEAR_DIGITS = 4 };

static struct evd_text before_any(struct evd_text text, const char *separators) {
    size_t end = 0;
    while (end < text.size_bytes && strchr(separators, text.bytes[end]) == NULL)
        end++;
    return (struct evd_text){text.bytes, end};
}

static struct evd_text take_word(struct evd_text *rest) {
    struct evd_text word = before_any(*rest, " \t\r\n");
    if (word.size_bytes > 0)
        *rest = evd_text_trim((struct evd_text){rest->bytes + word.size_bytes, rest->size_bytes - word.size_bytes});
    else
        rest->size_bytes = 0;
    return word;
}

/* At the start of a name, "WHO" and "LI" are not initials, but "J" and "J.A." are. */
static bool is_initials(struct evd_text word, bool is_first) {
    size_t letters = 0, dots = 0;
    for (size_t at = 0; at < word.size_bytes;) {
        int32_t code;
        utf8proc_ssize_t size =
            utf8proc_iterate((const uint8_t *)word.bytes + at, (utf8proc_ssize_t)(word.size_bytes - at), &code);
        if (size < 1) return false;
        bool is_letter = utf8proc_category(code) == UTF8PROC_CATEGORY_LU;
        if (!is_letter && code != '.' && code != '-') return false;
        letters += is_letter;
        dots += code == '.';
        at += (size_t)size;
    }
    return letters > 0 && letters <= MOST_INITIALS && (!is_first || letters == 1 || dots > 0);
}

static bool is_any(struct evd_text word, const char *const *words) {
    while (*words != NULL && !evd_text_equal(word, evd_text_from(*words)))
        words++;
    return *words != NULL;
}

static struct evd_text after(struct evd_text text, size_t size_bytes) {
    assert(size_bytes <= text.size_bytes);
    return size_bytes == 0 ? text : (struct evd_text){text.bytes + size_bytes, text.size_bytes - size_bytes};
}

/* The first item of `['Berg C', 'Ek D']` or `c("Berg C", "Ek D")`, which earlier releases stored as it was written. */
static struct evd_text without_list_syntax(struct evd_text authors) {
    size_t start = evd_text_starts_with(authors, EVD_TEXT("c(")) ? 2 : evd_text_starts_with(authors, EVD_TEXT("["));
    if (start == 0 || start == authors.size_bytes || strchr("'\"", authors.bytes[start]) == NULL) return authors;
    return before_any(after(authors, start + 1), (const char[]){authors.bytes[start], '\0'});
}

static bool is_particle(struct evd_text word) {
    return evd_cell_is(word, "al;da;de;del;della;den;der;di;dos;du;el;la;le;ten;ter;van;von");
}

bool evd_author_is_group(struct evd_text name) {
    while (name.size_bytes > 0)
        if (evd_cell_is(take_word(&name),
                        "of;for;the;on;academy;administration;agency;association;board;center;centre;collaboration;"
                        "collaborative;collaborators;college;commission;committee;consortium;council;department;"
                        "foundation;group;health;hospital;inc;institute;investigators;ltd;ministry;national;network;"
                        "organisation;organization;pharma;pharmaceuticals;project;research;society;study;team;trial;"
                        "trialists;university"))
            return true;
    return false;
}

/* East Asian names are written in either order. */
static bool is_asian_surname(struct evd_text word) {
    return evd_cell_is(word,
                       "Cao;Chen;Cheng;Choi;Deng;Feng;Gao;Guo;He;Hu;Huang;Jiang;Kim;Li;Liang;Lin;Liu;Luo;Ma;Nguyen;"
                       "Park;Song;Sun;Tang;Wang;Wu;Xie;Xu;Yang;Zhang;Zhao;Zheng;Zhou;Zhu");
}

/* The surname in "Anna Lund" or "Anna van Dam and Bo Moe". The text itself unless it starts with such a name. */
static struct evd_text without_given_names(struct evd_text name) {
    struct evd_text words[MOST_NAMES], rest = name;
    size_t count = 0;
    while (rest.size_bytes > 0) {
        const struct evd_text word = take_word(&rest);
        if (evd_cell_is(word, "and;&")) break;
        bool is_word = before_any(word, "0123456789(").size_bytes == word.size_bytes && (uint8_t)word.bytes[0] < 0xE0 &&
                       (word.size_bytes < 2 || word.bytes[1] < 'A' || word.bytes[1] > 'Z');
        if (count == MOST_NAMES || !is_word) return name;
        words[count++] = word;
    }
    if (count < 2 || is_particle(words[0]) || evd_author_is_group(name)) return name;
    const struct evd_text last = words[count - 1];
    if (is_asian_surname(words[0]) && !is_asian_surname(last)) return words[0];
    size_t start = 1;
    while (start + 1 < count && !is_particle(words[start]))
        start++;
    return (struct evd_text){words[start].bytes, (size_t)(last.bytes + last.size_bytes - words[start].bytes)};
}

/* In "Garcia Lopez, Maria" the comma ends a surname. In "Anna Lund, B. Moe" it ends a person. */
static bool has_given_names_after_comma(struct evd_text authors) {
    const struct evd_text entry = before_any(authors, ";\r\n");
    size_t comma = before_any(entry, ",").size_bytes;
    if (comma == entry.size_bytes) return false;
    struct evd_text next = evd_text_trim(before_any(after(entry, comma + 1), ",")), word = {0};
    bool has_third = before_any(after(entry, comma + 1), ",").size_bytes < entry.size_bytes - comma - 1;
    size_t count = 0;
    for (struct evd_text rest = next; rest.size_bytes > 0; count++) {
        const struct evd_text taken = take_word(&rest);
        if (evd_cell_is(taken, "and;&;et")) break;
        word = taken;
    }
    if (count == 0) return false;
    return count == 1 || is_initials(word, false) || (!has_third && entry.size_bytes < authors.size_bytes);
}

/* The words after the initials, or else those before them, or else those after the given names. */
static struct evd_text surname_of(struct evd_text authors, bool may_have_given_names) {
    static const char *const ends[] = {"et", "Jr", "Jr.", "Sr", "Sr.", "2nd", "3rd", NULL};
    static const char *const joins[] = {"and", "&", NULL};
    authors = without_list_syntax(evd_text_trim(authors));
    struct evd_text rest = evd_text_trim(before_any(authors, ",;\r\n")), name = {rest.bytes, 0};
    bool has_initials = false, starts_anew = true;
    for (bool is_first = true; rest.size_bytes > 0; is_first = false) {
        struct evd_text word = take_word(&rest);
        if ((!is_first && is_any(word, ends)) || (has_initials && is_any(word, joins))) break;
        if (is_initials(word, is_first)) {
            has_initials = starts_anew = true;
            continue;
        }
        if (starts_anew) name.bytes = word.bytes;
        starts_anew = false;
        name.size_bytes = (size_t)(word.bytes + word.size_bytes - name.bytes);
    }
    return has_initials || !may_have_given_names || has_given_names_after_comma(authors) ? name
                                                                                         : without_given_names(name);
}

static struct evd_text first_words(struct evd_text title) {
    struct evd_text rest = evd_text_trim(title), start = {rest.bytes, 0};
    for (int i = 0; i < TITLE_WORDS && rest.size_bytes > 0; i++) {
        struct evd_text word = take_word(&rest);
        start.size_bytes = (size_t)(word.bytes + word.size_bytes - start.bytes);
    }
    return start;
}

/* Cut between words, where it has any. */
static struct evd_text shortened(struct evd_text name) {
    if (name.size_bytes <= NAME_BYTES) return name;
    size_t end = NAME_BYTES;
    while (end > 0 && name.bytes[end] != ' ')
        end--;
    return evd_text_trim(evd_text_cut(name, end > 0 ? end : NAME_BYTES));
}

/* Authors that were taken from a name such as "Garcia Lopez 2020" are surnames already. */
static bool has_authors_from_name(const struct evd_study *study) {
    return evd_text_starts_with(evd_study_given_name(study), study->authors);
}

struct evd_text evd_study_short_name(const struct evd_study *study) {
    struct evd_text name = surname_of(study->authors, !has_authors_from_name(study));
    if (name.size_bytes == 0) name = evd_text_trim(study->custom_id);
    if (name.size_bytes == 0) name = first_words(study->title);
    return name.size_bytes == 0 ? EVD_TEXT("Anonymous") : shortened(name);
}

/* Where "Lund 2020", "Lund (2020)" or "Lund2020b" has that year, or any recent one for 0. 0 if it ends otherwise. */
static size_t year_position(struct evd_text name, int64_t year) {
    enum { FIRST_YEAR = 1900, LAST_YEAR = 2100 };
    size_t end = name.size_bytes;
    if (end > 0 && name.bytes[end - 1] == ')') end--;
    if (end > 0 && name.bytes[end - 1] >= 'a' && name.bytes[end - 1] <= 'z') end--;
    int64_t found;
    if (end <= YEAR_DIGITS || strchr("0123456789", name.bytes[end - YEAR_DIGITS - 1]) != NULL ||
        !evd_text_to_i64((struct evd_text){name.bytes + end - YEAR_DIGITS, YEAR_DIGITS}, &found))
        return 0;
    return (year == 0 ? found >= FIRST_YEAR && found <= LAST_YEAR : found == year) ? end - YEAR_DIGITS : 0;
}

/* As in "Lund 2020 left knee", from which no author is read. */
static bool has_words_after_year(struct evd_text name, int64_t year) {
    for (size_t end = 1; end < name.size_bytes; end++)
        if (strchr(" ,:_-", name.bytes[end]) != NULL && year_position((struct evd_text){name.bytes, end}, year) > 0)
            return true;
    return false;
}

static bool ends_in_year(struct evd_text name, int64_t year) {
    const size_t at = year_position(name, year);
    return at > 0 && at + YEAR_DIGITS == name.size_bytes;
}

/* The letter of a study that was moved in as "Lund 2020b", unless `label` ends in one already. Otherwise 0. */
static char given_letter(const struct evd_study *study, struct evd_text label) {
    struct evd_text name = evd_study_given_name(study);
    size_t end = name.size_bytes;
    while (end > 0 && strchr("0123456789[](),. -", name.bytes[end - 1]) != NULL)
        end--;
    const struct evd_text rest = evd_text_trim(after(name, end));
    if (rest.size_bytes > 0 && strchr("[()", rest.bytes[0]) == NULL) return 0; /* "S1", unlike a citation's "[12]" */
    name.size_bytes = end;
    if (name.size_bytes == 0) return 0;
    const char letter = evd_ascii_lower(name.bytes[--name.size_bytes]);
    if (letter < 'a' || letter > 'z' || !ends_in_year(evd_text_trim(name), study->year) ||
        !ends_in_year(label, study->year))
        return 0;
    return letter;
}

static struct evd_text name_and_year(const struct evd_study *study, struct evd_arena *arena) {
    struct evd_text name = evd_study_short_name(study);
    size_t at = year_position(name, study->year);
    if (at > 0) {
        const struct evd_text year = before_any(after(name, at), ")");
        while (at > 1 && strchr(" (,_-", name.bytes[at - 1]) != NULL)
            at--;
        return evd_text_print(arena, "%.*s " EVD_TEXT_FMT, (int)at, name.bytes, EVD_TEXT_ARG(year));
    }
    if (study->year == 0) return evd_text_print(arena, EVD_TEXT_FMT " n.d.", EVD_TEXT_ARG(name));
    return evd_text_print(arena, EVD_TEXT_FMT " %d", EVD_TEXT_ARG(name), (int)study->year);
}

static bool keeps_given_name(const struct evd_study *study) {
    return study->origin == NULL && study->authors.size_bytes == 0 &&
           has_words_after_year(evd_study_given_name(study), study->year);
}

struct evd_text evd_study_label(const struct evd_study *study, struct evd_arena *arena) {
    if (study->origin != NULL) return evd_text_copy(arena, study->origin->label);
    if (keeps_given_name(study)) return evd_text_copy(arena, shortened(evd_study_given_name(study)));
    const struct evd_text label = name_and_year(study, arena);
    const char letter = given_letter(study, label);
    return letter == 0 ? label : evd_text_print(arena, EVD_TEXT_FMT "%c", EVD_TEXT_ARG(label), letter);
}

struct evd_text evd_study_former_label(const struct evd_study *study, struct evd_arena *arena) {
    return keeps_given_name(study) ? name_and_year(study, arena) : (struct evd_text){0};
}
