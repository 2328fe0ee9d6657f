#include "evidenced/synthesis/domain/wording/names.h"

#include "evidenced/base/ascii.h"
#include "evidenced/base/printable.h"

#include <string.h>

enum { NAME_BYTES = 300, LONGEST_ABBREVIATION = 3 };

const char *evd_meta_name(struct evd_text text, const char *fallback, struct evd_arena *arena) {
    text = evd_printable_line(text, arena);
    if (text.size_bytes == 0) return fallback;
    struct evd_text start = evd_text_cut(text, NAME_BYTES);
    char *name = evd_arena_alloc(arena, start.size_bytes + sizeof "…");
    memcpy(name, start.bytes, start.size_bytes);
    if (start.size_bytes < text.size_bytes) memcpy(name + start.size_bytes, "…", sizeof "…");
    return name;
}

/* Does the time read well after "at"? Only a duration does, such as "8 weeks" or "8 to 12 weeks". */
static bool follows_at(struct evd_text time) {
    for (size_t i = 0; i < time.size_bytes; i++)
        if (evd_ascii_lower(time.bytes[i]) != time.bytes[i] || time.bytes[i] == '(') return false;
    return time.size_bytes > 0 && time.bytes[0] >= '0' && time.bytes[0] <= '9';
}

struct evd_text evd_name_with_time(struct evd_text name, struct evd_text time, struct evd_arena *arena) {
    if (time.size_bytes == 0 || name.size_bytes == 0) return name.size_bytes == 0 ? time : name;
    if (follows_at(time))
        return evd_text_print(arena, EVD_TEXT_FMT " at " EVD_TEXT_FMT, EVD_TEXT_ARG(name), EVD_TEXT_ARG(time));
    return evd_text_print(arena, EVD_TEXT_FMT " (" EVD_TEXT_FMT ")", EVD_TEXT_ARG(name), EVD_TEXT_ARG(time));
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

bool evd_title_has_name(const char *title, const char *name) {
    const struct evd_text whole = evd_text_from(title), part = evd_text_from(name);
    for (size_t at = 0; at + part.size_bytes <= whole.size_bytes; at++)
        if (evd_text_equal_ignoring_case((struct evd_text){title + at, part.size_bytes}, part)) return true;
    return false;
}
