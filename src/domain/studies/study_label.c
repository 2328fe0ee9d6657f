#include "evidenced/domain/studies/study_label.h"

#include "evidenced/base/arena.h"
#include "evidenced/base/ascii.h"
#include "evidenced/domain/fold.h"
#include "evidenced/domain/forms/cell.h"
#include "evidenced/domain/studies/finder.h"

#include <assert.h>
#include <utf8proc.h>

enum { NAME_BYTES = 60, MOST_INITIALS = 3, TITLE_WORDS = 3, LETTERS = 26, MOST_NAMES = 5, YEAR_DIGITS = 4 };
enum { MOST_LETTERS = 5 }; /* enough for 12 million namesakes */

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

static int lower(char c) {
    return (uint8_t)evd_ascii_lower(c);
}

/* The next letter, in lower case and without its accent; -1 at the end. */
static int32_t take_letter(struct evd_text *rest) {
    int32_t letters[EVD_FOLDED_POINTS];
    while (rest->size_bytes > 0)
        if (evd_fold_take(rest, EVD_FOLD_ACCENTS, letters) > 0) return letters[0];
    return -1;
}

static int compare_letters(struct evd_text a, struct evd_text b) {
    for (;;) {
        int32_t left = take_letter(&a), right = take_letter(&b);
        if (left != right || left < 0) return left - right;
    }
}

static int compare_studies(const void *left, const void *right) {
    const struct evd_labelled_study *a = left, *b = right;
    int order = compare_letters(a->label, b->label);
    if (order != 0) return order;
    for (size_t i = 0; i < a->label.size_bytes && i < b->label.size_bytes; i++)
        if (lower(a->label.bytes[i]) != lower(b->label.bytes[i]))
            return lower(a->label.bytes[i]) - lower(b->label.bytes[i]);
    if (a->label.size_bytes != b->label.size_bytes) return a->label.size_bytes < b->label.size_bytes ? -1 : 1;
    if (a->order != b->order) return a->order < b->order ? -1 : 1;
    return a->is_lettered - b->is_lettered;
}

/* Where a label's letters stand, or would stand. */
struct letters {
    size_t start, count;
};

static bool is_digit_at(struct evd_text label, size_t at) {
    return at < label.size_bytes && label.bytes[at] >= '0' && label.bytes[at] <= '9';
}

static bool is_letter_at(struct evd_text label, size_t at) {
    return at < label.size_bytes && lower(label.bytes[at]) >= 'a' && lower(label.bytes[at]) <= 'z';
}

static bool ends_year_at(struct evd_text label, size_t end) {
    enum { FIRST_YEAR = 1800, LAST_YEAR = 2100 };
    int64_t year;
    assert(end > YEAR_DIGITS);
    return is_digit_at(label, end - 1) && !is_digit_at(label, end - YEAR_DIGITS - 1) &&
           evd_text_to_i64((struct evd_text){label.bytes + end - YEAR_DIGITS, YEAR_DIGITS}, &year) &&
           year >= FIRST_YEAR && year <= LAST_YEAR;
}

/* After the last year that at most `most` letters follow, as in "Lund 2020b left". Without one, none at the end. */
static struct letters letters_after_year(struct evd_text label, size_t most) {
    for (size_t start = label.size_bytes; start > YEAR_DIGITS; start--) {
        if (!ends_year_at(label, start)) continue;
        size_t end = start;
        while (is_letter_at(label, end))
            end++;
        if (end - start <= most && !is_digit_at(label, end)) return (struct letters){start, end - start};
    }
    return (struct letters){label.size_bytes, 0};
}

static struct evd_text with_letters(struct evd_text label, struct letters old, const char *letters,
                                    struct evd_arena *arena) {
    return evd_text_print(arena, "%.*s%s" EVD_TEXT_FMT, (int)old.start, label.bytes, letters,
                          EVD_TEXT_ARG(after(label, old.start + old.count)));
}

/* 0 if the label has none. */
static char own_letter_of(struct evd_text label) {
    const struct letters own = letters_after_year(label, 1);
    return (char)(own.count == 0 ? 0 : label.bytes[own.start]);
}

/* What namesakes have in common. */
static struct evd_text without_own_letter(struct evd_text label, struct evd_arena *arena) {
    const struct letters own = letters_after_year(label, 1);
    return own.count == 0 ? label : with_letters(label, own, "", arena);
}

/* One way to read a label that a study has: "Lund 2020b" is number 1 of "Lund 2020", and number 0 of "Lund 2020b". */
struct evd_taken_letter {
    evd_uuid name, study;
    uint32_t number;
    bool is_lettered;
    bool is_at_end; /* up to release 0.7.0, a version printed "Lund 2020 leftb" */
};

/* A study's wish for the label that it came with. Of those that wish for the same, the first of the best rank wins. */
struct evd_label_claim {
    struct evd_label_claim *next;
    struct evd_taken_letter wanted;
    enum evd_label_rank rank;
    bool is_lost;
    uint32_t order; /* once it is lost */
};

struct evd_namesakes {
    uint32_t counts[EVD_LABEL_GONE + 1];  /* by rank, without those that keep a label */
    const struct evd_taken_letter *taken; /* by number */
    size_t taken_count;
    struct evd_label_claim *claims; /* those that hold */
};

static evd_uuid key_of(struct evd_text label, struct evd_arena *scratch) {
    const struct evd_arena_mark mark = evd_arena_mark(scratch);
    char *lowered = evd_arena_alloc(scratch, label.size_bytes);
    for (size_t i = 0; i < label.size_bytes; i++)
        lowered[i] = evd_ascii_lower(label.bytes[i]);
    const evd_uuid key = evd_uuid_derive("label", &(struct evd_text){lowered, label.size_bytes}, 1);
    evd_arena_rewind(scratch, mark);
    return key;
}

static size_t letters_at_end(struct evd_text label) {
    size_t count = 0;
    while (count < MOST_LETTERS && count + 1 < label.size_bytes && is_letter_at(label, label.size_bytes - 1 - count))
        count++;
    return count;
}

/* 0 for "a" or none, 26 for "aa". */
static uint32_t number_of(struct evd_text letters) {
    uint32_t number = 0;
    for (size_t i = 0; i < letters.size_bytes; i++)
        number = number * LETTERS + (uint32_t)(lower(letters.bytes[i]) - 'a') + 1;
    return number == 0 ? 0 : number - 1;
}

static int compare_taken(const void *left, const void *right) {
    const struct evd_taken_letter *a = left, *b = right;
    int order = evd_uuid_compare(a->name, b->name);
    if (order == 0) order = (a->number > b->number) - (a->number < b->number);
    return order != 0 ? order : a->is_lettered - b->is_lettered;
}

static void add_reading(struct evd_label_register *labels, const struct evd_printed_label *printed,
                        struct letters letters, struct evd_arena *arena) {
    const struct evd_text label = printed->label;
    const struct evd_arena_mark mark = evd_arena_mark(arena);
    labels->taken[labels->taken_count++] =
        (struct evd_taken_letter){.name = key_of(with_letters(label, letters, "", arena), arena),
                                  .study = printed->study,
                                  .number = number_of((struct evd_text){label.bytes + letters.start, letters.count}),
                                  .is_lettered = letters.count > 0,
                                  .is_at_end = letters.start + letters.count == label.size_bytes};
    evd_arena_rewind(arena, mark);
}

void evd_label_register_init(struct evd_label_register *labels, const struct evd_printed_labels *printed,
                             size_t expected_count, struct evd_arena *arena) {
    size_t capacity = 0;
    for (size_t i = 0; i < printed->labels.count; i++)
        capacity += 2 + letters_at_end(printed->labels.items[i].label);
    *labels = (struct evd_label_register){.taken = EVD_NEW_ARRAY(arena, struct evd_taken_letter, capacity)};
    evd_uuid_map_init(&labels->namesakes, arena, expected_count);
    for (size_t i = 0; i < printed->labels.count; i++) {
        const struct evd_printed_label *each = &printed->labels.items[i];
        const size_t size_bytes = each->label.size_bytes;
        const struct letters inner = letters_after_year(each->label, MOST_LETTERS);
        if (inner.count > 0 && inner.start + inner.count < size_bytes) add_reading(labels, each, inner, arena);
        for (size_t count = 0; count <= letters_at_end(each->label); count++)
            add_reading(labels, each, (struct letters){size_bytes - count, count}, arena);
    }
    if (labels->taken_count > 1) qsort(labels->taken, labels->taken_count, sizeof *labels->taken, compare_taken);
}

static struct evd_namesakes *namesakes_of(struct evd_label_register *labels, evd_uuid name) {
    struct evd_namesakes *namesakes = evd_uuid_map_get(&labels->namesakes, name);
    if (namesakes != NULL) return namesakes;
    size_t first = 0;
    for (size_t end = labels->taken_count; first < end;) {
        const size_t middle = first + (end - first) / 2;
        if (evd_uuid_compare(labels->taken[middle].name, name) < 0)
            first = middle + 1;
        else
            end = middle;
    }
    namesakes = EVD_NEW(labels->namesakes.arena, struct evd_namesakes);
    for (size_t at = first; at < labels->taken_count && evd_uuid_equal(labels->taken[at].name, name); at++) {
        namesakes->taken = &labels->taken[first];
        namesakes->taken_count++;
    }
    evd_uuid_map_put(&labels->namesakes, name, namesakes);
    return namesakes;
}

static struct evd_namesakes *namesakes_under(struct evd_label_register *labels, struct evd_text label,
                                             struct evd_arena *scratch) {
    return namesakes_of(labels, key_of(without_own_letter(label, scratch), scratch));
}

static const struct evd_taken_letter *printed_letter(const struct evd_namesakes *namesakes, evd_uuid study) {
    for (size_t i = 0; i < namesakes->taken_count; i++)
        if (!evd_uuid_is_nil(study) && evd_uuid_equal(namesakes->taken[i].study, study)) return &namesakes->taken[i];
    return NULL;
}

/* False if it is taken. The list is copied, because studies point into it. */
static bool reserve(struct evd_namesakes *namesakes, const struct evd_taken_letter *wanted, struct evd_arena *arena) {
    size_t at = 0;
    for (; at < namesakes->taken_count && namesakes->taken[at].number <= wanted->number; at++)
        if (namesakes->taken[at].number == wanted->number && namesakes->taken[at].is_lettered == wanted->is_lettered)
            return false;
    struct evd_taken_letter *taken = EVD_NEW_ARRAY(arena, struct evd_taken_letter, namesakes->taken_count + 1);
    for (size_t i = 0; i < namesakes->taken_count; i++)
        taken[i < at ? i : i + 1] = namesakes->taken[i];
    taken[at] = *wanted;
    namesakes->taken = taken;
    namesakes->taken_count++;
    return true;
}

/* NULL if a version printed that label for another study, or a study of at least this rank has claimed it. */
static const struct evd_label_claim *claim_label(struct evd_namesakes *namesakes,
                                                 const struct evd_labelled_study *study, struct evd_arena *arena) {
    const bool is_lettered = study->own_letter != 0;
    const struct evd_taken_letter wanted = {.number = number_of((struct evd_text){&study->own_letter, is_lettered}),
                                            .is_lettered = is_lettered};
    struct evd_label_claim **link = &namesakes->claims;
    while (*link != NULL && compare_taken(&(*link)->wanted, &wanted) != 0)
        link = &(*link)->next;
    struct evd_label_claim *rival = *link;
    if (rival != NULL ? rival->rank <= study->rank : !reserve(namesakes, &wanted, arena)) return NULL;
    *link = EVD_NEW(arena, struct evd_label_claim);
    **link =
        (struct evd_label_claim){.next = rival == NULL ? NULL : rival->next, .wanted = wanted, .rank = study->rank};
    if (rival != NULL) {
        rival->is_lost = true;
        rival->order = namesakes->counts[rival->rank]++;
    }
    return *link;
}

void evd_study_label_count(struct evd_label_register *labels, struct evd_labelled_study *study,
                           struct evd_arena *scratch) {
    struct evd_namesakes *namesakes = namesakes_under(labels, study->label, scratch);
    study->own_letter = own_letter_of(study->label);
    study->namesakes = namesakes;
    study->printed = printed_letter(namesakes, study->id);
    const bool claims = study->is_imported || (study->own_letter != 0 && study->rank != EVD_LABEL_GONE);
    study->claim = study->printed == NULL && claims ? claim_label(namesakes, study, labels->namesakes.arena) : NULL;
    study->order = study->printed == NULL && study->claim == NULL ? namesakes->counts[study->rank]++ : 0;
}

/* Release 0.6.0 labelled "Lund 2020 left" with a second year, which stays where a version has printed it. */
static struct evd_text registered_label(struct evd_label_register *labels, const struct evd_study *study,
                                        struct evd_arena *arena) {
    if (!keeps_given_name(study)) return evd_study_label(study, arena);
    const struct evd_text former = name_and_year(study, arena);
    const bool is_printed = printed_letter(namesakes_under(labels, former, arena), study->base.id) != NULL;
    return is_printed ? former : evd_study_label(study, arena);
}

struct evd_labelled_study evd_label_register_add(struct evd_label_register *labels, const struct evd_study *study,
                                                 enum evd_label_rank rank, struct evd_arena *arena) {
    struct evd_labelled_study labelled = {.id = study->base.id,
                                          .label = registered_label(labels, study, arena),
                                          .rank = rank,
                                          .is_imported = study->origin != NULL};
    evd_study_label_count(labels, &labelled, arena);
    return labelled;
}

/* What a study keeps, or else the first letter that is free after those of its namesakes before it. */
static struct evd_taken_letter letter_of(const struct evd_labelled_study *study) {
    const struct evd_namesakes *namesakes = study->namesakes;
    if (study->printed != NULL) return *study->printed;
    if (study->claim != NULL && !study->claim->is_lost) return study->claim->wanted;
    uint32_t number = study->claim != NULL ? study->claim->order : study->order;
    assert(number < namesakes->counts[study->rank]);
    for (size_t rank = 0; rank < study->rank; rank++)
        number += namesakes->counts[rank];
    for (size_t i = 0; i < namesakes->taken_count && namesakes->taken[i].number <= number; i++)
        number += i == 0 || namesakes->taken[i].number != namesakes->taken[i - 1].number;
    return (struct evd_taken_letter){.number = number, .is_lettered = number > 0 || namesakes->counts[study->rank] > 1};
}

/* `name` has no letter. A study's own keeps its case. */
static struct evd_text lettered(struct evd_text name, struct evd_taken_letter letter, char own,
                                struct evd_arena *arena) {
    char letters[16] = "";
    size_t start = sizeof letters - 1;
    if (!letter.is_lettered) return name;
    for (size_t number = (size_t)letter.number + 1; number > 0; number = (number - 1) / LETTERS)
        letters[--start] = (char)('a' + (number - 1) % LETTERS);
    if (letter.number < LETTERS && letters[start] == lower(own)) letters[start] = own;
    const struct letters place = letter.is_at_end ? (struct letters){name.size_bytes, 0} : letters_after_year(name, 0);
    return with_letters(name, place, letters + start, arena);
}

void evd_study_labels_make_unique(struct evd_labelled_study *studies, size_t count, struct evd_arena *arena) {
    for (size_t i = 0; i < count; i++) {
        struct evd_labelled_study *study = &studies[i];
        const struct evd_taken_letter letter = letter_of(study);
        study->label = without_own_letter(study->label, arena);
        study->order = letter.number;
        study->is_lettered = letter.is_lettered;
    }
    if (count > 1) qsort(studies, count, sizeof *studies, compare_studies);
    for (size_t i = 0; i < count; i++) {
        struct evd_labelled_study *study = &studies[i];
        const struct evd_taken_letter letter = {.number = study->order,
                                                .is_lettered = study->is_lettered,
                                                .is_at_end = study->printed != NULL && study->printed->is_at_end};
        study->label = lettered(study->label, letter, study->own_letter, arena);
    }
}

struct evd_text evd_study_printed_label(struct evd_label_register *labels, const struct evd_study *study,
                                        struct evd_arena *arena) {
    const struct evd_text label = registered_label(labels, study, arena);
    const struct evd_taken_letter *printed = printed_letter(namesakes_under(labels, label, arena), study->base.id);
    return printed == NULL ? label : lettered(without_own_letter(label, arena), *printed, own_letter_of(label), arena);
}

void evd_printed_labels_add(struct evd_printed_labels *printed, const struct evd_labelled_study *studies, size_t count,
                            struct evd_arena *arena) {
    struct evd_printed_label *items = EVD_NEW_ARRAY(arena, struct evd_printed_label, printed->labels.count + count);
    struct evd_uuid_map known;
    evd_uuid_map_init(&known, arena, printed->labels.count + count + 1);
    for (size_t i = 0; i < printed->labels.count; i++) {
        items[i] = printed->labels.items[i];
        evd_uuid_map_put(&known, key_of(items[i].label, arena), items);
    }
    for (size_t i = 0; i < count; i++) {
        const evd_uuid key = key_of(studies[i].label, arena);
        if (evd_uuid_map_get(&known, key) != NULL) continue;
        evd_uuid_map_put(&known, key, items);
        items[printed->labels.count++] = (struct evd_printed_label){.study = studies[i].id, .label = studies[i].label};
    }
    printed->labels.items = items;
}

static int compare_reports(const void *left, const void *right) {
    const struct evd_labelled_study *a = left, *b = right;
    if (a->order != b->order) return a->order < b->order ? -1 : 1;
    int order = evd_uuid_is_nil(b->main_report) - evd_uuid_is_nil(a->main_report);
    return order != 0 ? order : memcmp(&a->id, &b->id, sizeof a->id);
}

void evd_study_labels_group(struct evd_labelled_study *studies, size_t count, struct evd_arena *scratch) {
    if (count < 2) return;
    struct evd_uuid_map by_id;
    evd_uuid_map_init(&by_id, scratch, count);
    for (size_t i = 0; i < count; i++) {
        studies[i].order = (uint32_t)i;
        evd_uuid_map_put(&by_id, studies[i].id, &studies[i]);
    }
    for (struct evd_labelled_study *report = studies; report < studies + count; report++) {
        const struct evd_labelled_study *main = evd_uuid_map_get(&by_id, report->main_report);
        if (main == NULL || main->tag != report->tag) continue;
        report->label = main->label;
        report->order = main->order;
    }
    qsort(studies, count, sizeof *studies, compare_reports);
}
