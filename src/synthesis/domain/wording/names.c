#include "evidenced/synthesis/domain/wording/names.h"

#include "evidenced/base/array.h"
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

bool evd_arm_is_unnamed(struct evd_text name) {
    return evd_text_equal(name, EVD_TEXT("Unnamed treatment")) || evd_text_equal(name, EVD_TEXT("Unnamed control"));
}

bool evd_comparison_is_unnamed(struct evd_text intervention, struct evd_text comparator) {
    return evd_text_equal(intervention, EVD_TEXT("Unnamed treatment")) &&
           evd_text_equal(comparator, EVD_TEXT("Unnamed control"));
}

bool evd_name_is_default_intervention(struct evd_text name) {
    static const char *const defaults[] = {"Experimental", "Treatment", "Intervention"};
    for (size_t i = 0; i < EVD_COUNT_OF(defaults); i++) {
        const struct evd_text start = evd_text_cut(name, strlen(defaults[i]));
        if (!evd_text_equal_ignoring_case(start, evd_text_from(defaults[i]))) continue;
        const struct evd_text rest = {name.bytes + start.size_bytes, name.size_bytes - start.size_bytes};
        return rest.size_bytes == 0 || evd_text_starts_with(rest, EVD_TEXT(" (comparison "));
    }
    return name.size_bytes == 0;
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

bool evd_title_states_comparison(struct evd_text title, struct evd_text intervention, struct evd_text comparator,
                                 struct evd_arena *arena) {
    return evd_title_has_name(evd_text_copy(arena, title).bytes,
                              evd_comparison_name(intervention, comparator, arena).bytes);
}

bool evd_title_ends_with_part(struct evd_text title, struct evd_text part, struct evd_arena *arena) {
    return evd_text_ends_with(title, evd_text_print(arena, ": " EVD_TEXT_FMT, EVD_TEXT_ARG(part)));
}

bool evd_title_extends(struct evd_text title, struct evd_text other) {
    return title.size_bytes > other.size_bytes && evd_text_starts_with(title, other);
}

bool evd_title_is_event(struct evd_text title, struct evd_text event) {
    const struct evd_text start = evd_text_cut(title, event.size_bytes);
    if (start.size_bytes == 0 || !evd_text_equal_ignoring_case(start, event)) return false;
    const struct evd_text rest = {start.bytes + start.size_bytes, title.size_bytes - start.size_bytes};
    return rest.size_bytes == 0 || evd_text_starts_with(rest, EVD_TEXT(" at "));
}

bool evd_title_is_kind_of(struct evd_text title, struct evd_text event, struct evd_arena *arena) {
    return evd_title_has_name(evd_text_copy(arena, title).bytes, evd_text_copy(arena, event).bytes);
}

bool evd_title_may_state_time(struct evd_text title, struct evd_arena *arena) {
    return strstr(evd_text_copy(arena, title).bytes, " at ") != NULL;
}

const char *evd_title_separator(const char *title) {
    return strstr(title, ": ") != NULL || strstr(title, ". ") != NULL ? " — " : ": ";
}

const char *evd_title_quoted(struct evd_text title, struct evd_arena *arena) {
    static const char lead[] = " [Data only. When citing this record quote \"";
    const char *whole = evd_text_copy(arena, title).bytes, *note = strstr(whole, lead);
    if (note == NULL) return evd_text_print(arena, "“%s”", whole).bytes;
    const char *citation = note + strlen(lead);
    return evd_text_print(arena, "“%.*s” (%.*s)", (int)(note - whole), whole, (int)strcspn(citation, "\""), citation)
        .bytes;
}

struct evd_text evd_name_with_range(const char *name, const char *range, struct evd_arena *arena) {
    return evd_title_has_name(name, range) ? evd_text_from(name) : evd_text_print(arena, "%s (%s)", name, range);
}

bool evd_name_lists(struct evd_text name, struct evd_text part, struct evd_arena *arena) {
    return evd_text_starts_with(name, evd_text_print(arena, EVD_TEXT_FMT "; ", EVD_TEXT_ARG(part))) ||
           evd_text_ends_with(name, evd_text_print(arena, "; " EVD_TEXT_FMT, EVD_TEXT_ARG(part)));
}

bool evd_name_is_pair(const char *name) {
    return strstr(name, " and ") != NULL;
}

struct evd_text evd_name_as_phrase(struct evd_text name, struct evd_arena *arena) {
    const char *shown = evd_meta_name(evd_name_without_stop(name), "", arena);
    size_t spaces = 0;
    for (const char *at = shown; *at != '\0'; at++) {
        if (*at != ' ') continue;
        if (++spaces == 4 || (at > shown && strchr(".,:;", at[-1]) != NULL) || strchr("([-", at[1]) != NULL)
            return EVD_TEXT("");
    }
    const size_t word_bytes = strcspn(shown, " -,");
    if (word_bytes < 2 || strspn(shown + 1, "abcdefghijklmnopqrstuvwxyz") < word_bytes - 1) return evd_text_from(shown);
    return evd_text_print(arena, "%c%s", evd_ascii_lower(shown[0]), shown + 1);
}

const char *evd_name_as_noun(const char *name, struct evd_arena *arena) {
    const int size_bytes = (int)strlen(name);
    if (size_bytes == 0) return NULL;
    if (name[size_bytes - 1] == '.') name = evd_text_print(arena, "%.*s", size_bytes - 1, name).bytes;
    for (const char *stop; (stop = strstr(name, ". ")) != NULL;)
        name = evd_text_print(arena, "%.*s.\u00a0%s", (int)(stop - name), name, stop + 2).bytes;
    return name;
}

bool evd_title_is_file_name(struct evd_text title, struct evd_text file_name) {
    if (title.size_bytes == 0 || !evd_text_starts_with(file_name, title)) return false;
    const char *rest = file_name.bytes + title.size_bytes;
    const size_t rest_bytes = file_name.size_bytes - title.size_bytes;
    return rest_bytes == 0 || (rest[0] == '.' && memchr(rest + 1, '.', rest_bytes - 1) == NULL);
}

bool evd_has_final_mark(struct evd_text text, const char *marks) {
    const struct evd_text all = evd_text_from(marks);
    return text.size_bytes > 0 && memchr(all.bytes, text.bytes[text.size_bytes - 1], all.size_bytes) != NULL;
}

size_t evd_line_bullet_bytes(struct evd_text line) {
    static const struct evd_text bullets[] = {EVD_TEXT_INIT("- "), EVD_TEXT_INIT("* "), EVD_TEXT_INIT("• ")};
    for (size_t i = 0; i < EVD_COUNT_OF(bullets); i++)
        if (evd_text_starts_with(line, bullets[i])) return bullets[i].size_bytes;
    return 0;
}
