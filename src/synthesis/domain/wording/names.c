#include "evidenced/synthesis/domain/wording/names.h"

#include "evidenced/base/ascii.h"
#include "evidenced/base/printable.h"

#include <string.h>

enum { NAME_BYTES = 300, LONGEST_ABBREVIATION = 3, SHORTEST_MISSPELT_WORD = 6 };

const char *evd_meta_name(struct evd_text text, const char *fallback, struct evd_arena *arena) {
    text = evd_printable_line(text, arena);
    if (text.size_bytes == 0) return fallback;
    struct evd_text start = evd_text_cut(text, NAME_BYTES);
    char *name = evd_arena_alloc(arena, start.size_bytes + sizeof "…");
    memcpy(name, start.bytes, start.size_bytes);
    if (start.size_bytes < text.size_bytes) memcpy(name + start.size_bytes, "…", sizeof "…");
    return name;
}

struct evd_text evd_label_in_paper(struct evd_text label, struct evd_arena *arena) {
    char *spaced = evd_arena_alloc(arena, label.size_bytes + 1);
    for (size_t i = 0; i < label.size_bytes; i++) {
        spaced[i] = label.bytes[i];
        if (spaced[i] == '_' && i > 0 && i + 1 < label.size_bytes) spaced[i] = ' ';
    }
    return (struct evd_text){spaced, label.size_bytes};
}

bool evd_time_follows_at(struct evd_text time) {
    for (size_t i = 0; i < time.size_bytes; i++)
        if (evd_ascii_lower(time.bytes[i]) != time.bytes[i] || time.bytes[i] == '(') return false;
    return time.size_bytes > 0 && time.bytes[0] >= '0' && time.bytes[0] <= '9';
}

struct evd_text evd_name_with_time(struct evd_text name, struct evd_text time, struct evd_arena *arena) {
    if (time.size_bytes == 0 || name.size_bytes == 0) return name.size_bytes == 0 ? time : name;
    if (evd_time_follows_at(time))
        return evd_text_print(arena, EVD_TEXT_FMT " at " EVD_TEXT_FMT, EVD_TEXT_ARG(name), EVD_TEXT_ARG(time));
    return evd_text_print(arena, EVD_TEXT_FMT " (" EVD_TEXT_FMT ")", EVD_TEXT_ARG(name), EVD_TEXT_ARG(time));
}

bool evd_name_fits_sentence(struct evd_text name) {
    return name.size_bytes > 0 && name.bytes[0] >= 'a' && name.bytes[0] <= 'z';
}

bool evd_comparison_is_unnamed(struct evd_text intervention, struct evd_text comparator) {
    return evd_text_equal(intervention, EVD_TEXT("Unnamed treatment")) &&
           evd_text_equal(comparator, EVD_TEXT("Unnamed control"));
}

bool evd_name_is_absence_of(struct evd_text comparator, struct evd_text intervention) {
    const struct evd_text no = EVD_TEXT("no ");
    return comparator.size_bytes > no.size_bytes &&
           evd_text_equal_ignoring_case((struct evd_text){comparator.bytes, no.size_bytes}, no) &&
           evd_text_equal_ignoring_case(
               (struct evd_text){comparator.bytes + no.size_bytes, comparator.size_bytes - no.size_bytes},
               intervention);
}

struct evd_text evd_comparison_name(struct evd_text intervention, struct evd_text comparator, struct evd_arena *arena) {
    const char *first = evd_meta_name(intervention, "", arena), *second = evd_meta_name(comparator, "", arena);
    if (evd_comparison_is_unnamed(intervention, comparator)) return EVD_TEXT("");
    return second[0] == '\0' ? evd_text_from(first) : evd_text_print(arena, "%s versus %s", first, second);
}

static bool has_letter_at(struct evd_text text, size_t at) {
    return at < text.size_bytes && evd_ascii_lower(text.bytes[at]) >= 'a' && evd_ascii_lower(text.bytes[at]) <= 'z';
}

static bool is_in_long_word(struct evd_text text, size_t at) {
    size_t start = at, end = at;
    while (has_letter_at(text, end))
        end++;
    while (start > 0 && has_letter_at(text, start - 1))
        start--;
    return end > at && end - start >= SHORTEST_MISSPELT_WORD;
}

static bool have_same_letter(struct evd_text a, size_t in_a, struct evd_text b, size_t in_b) {
    return evd_ascii_lower(a.bytes[in_a]) == evd_ascii_lower(b.bytes[in_b]);
}

bool evd_names_differ_by_slip(struct evd_text a, struct evd_text b) {
    const struct evd_text longer = a.size_bytes < b.size_bytes ? b : a, shorter = a.size_bytes < b.size_bytes ? a : b;
    size_t start = 0, end = 0; /* the sizes of what they share */
    if (longer.size_bytes > shorter.size_bytes + 1) return false;
    while (start < shorter.size_bytes && have_same_letter(longer, start, shorter, start))
        start++;
    while (start + end < shorter.size_bytes &&
           have_same_letter(longer, longer.size_bytes - end - 1, shorter, shorter.size_bytes - end - 1))
        end++;
    const size_t differing = longer.size_bytes - start - end;
    if (differing == 0 || differing > 2 || !is_in_long_word(longer, start)) return false;
    if (longer.size_bytes > shorter.size_bytes) return differing == 1;
    return has_letter_at(shorter, start) && (differing == 1 || (have_same_letter(longer, start, shorter, start + 1) &&
                                                                have_same_letter(longer, start + 1, shorter, start)));
}

/* Is there a full stop at `at`? That of "vs.", "St." or "i.v." ends no sentence, but that of "day 3." does. */
static bool ends_sentence(struct evd_text name, size_t at) {
    size_t letters = 0;
    if (at == 0 || name.bytes[at] != '.') return false;
    while (letters < at && evd_ascii_lower(name.bytes[at - letters - 1]) >= 'a' &&
           evd_ascii_lower(name.bytes[at - letters - 1]) <= 'z')
        letters++;
    const bool has_several_words = memchr(name.bytes, ' ', at) != NULL;
    return letters > LONGEST_ABBREVIATION || (letters == 0 && has_several_words);
}

struct evd_text evd_name_without_stop(struct evd_text name) {
    if (name.size_bytes > 0 && ends_sentence(name, name.size_bytes - 1)) name.size_bytes--;
    return name;
}

static bool splits_word(struct evd_text text, size_t at) {
    return at > 0 && has_letter_at(text, at - 1) && has_letter_at(text, at);
}

bool evd_title_has_name(const char *title, const char *name) {
    const struct evd_text whole = evd_text_from(title), part = evd_text_from(name);
    for (size_t at = 0; at + part.size_bytes <= whole.size_bytes; at++)
        if (evd_text_equal_ignoring_case((struct evd_text){title + at, part.size_bytes}, part) &&
            !splits_word(whole, at) && !splits_word(whole, at + part.size_bytes))
            return true;
    return false;
}
