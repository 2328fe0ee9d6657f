#include "evidenced/synthesis/domain/results/arm_name.h"

#include "evidenced/base/buffer.h"

#include <string.h>

#define SEPARATORS " ,()"

static const char *const fillers[] = {"dose", "arm", "group", NULL};

/* The length of the word of the list that starts here and ends before one of `ends`, or 0. */
static size_t length_of_any(const char *at, const char *ends, const char *const *words) {
    const struct evd_text word = {at, strcspn(at, ends)};
    for (; *words != NULL; words++)
        if (evd_text_equal_ignoring_case(word, evd_text_from(*words))) return word.size_bytes;
    return 0;
}

static size_t dose_length(const char *at);

/* After such a word, "group", "arm" and "dose" belong to the name, as in "Group counselling" and "Arm ergometry". */
static bool starts_name(const char *at) {
    return strcspn(at, SEPARATORS) > 1 && length_of_any(at, SEPARATORS, fillers) == 0 && dose_length(at) == 0;
}

/* The length of the dose that starts here, or 0. "Low" in "Low fat diet" is none. */
static size_t dose_length(const char *at) {
    static const char *const units[] = {"g", "mg", "ng", "ug", "mcg", "\u00b5g", "\u03bcg", "ml", "iu", "%", NULL};
    static const char *const levels[] = {"low", "mid", "medium", "high", NULL};
    size_t digits = strspn(at, "0123456789."), level = length_of_any(at, SEPARATORS "-", levels);
    if (digits > 0) {
        size_t start = digits + (at[digits] == ' ');
        if (length_of_any(at + start, SEPARATORS "/", units) > 0) return start + strcspn(at + start, SEPARATORS);
        return strcspn(at, SEPARATORS) == digits ? digits : 0;
    }
    if (level == 0) {
        const size_t word = length_of_any(at, SEPARATORS, fillers);
        return word > 0 && at[word] == ' ' && starts_name(at + word + 1) ? 0 : word;
    }
    if (at[level + (at[level] == ')')] == '\0') return level;
    size_t filler = at[level] == ' ' || at[level] == '-' ? length_of_any(at + level + 1, SEPARATORS, fillers) : 0;
    return filler == 0 ? 0 : level + 1 + filler;
}

struct evd_text evd_arm_without_dose(struct evd_text name, struct evd_arena *arena) {
    const char *at = evd_text_copy(arena, name).bytes;
    struct evd_buffer kind;
    evd_buffer_init(&kind, arena, name.size_bytes + 1);
    for (at += strspn(at, SEPARATORS); *at != '\0'; at += strspn(at, SEPARATORS)) {
        size_t dose = dose_length(at), word = strcspn(at, SEPARATORS);
        if (dose == 0) evd_buffer_print(&kind, "%s%.*s", kind.size_bytes > 0 ? " " : "", (int)word, at);
        at += dose > 0 ? dose : word;
    }
    return kind.size_bytes > 0 ? evd_buffer_text(&kind) : name;
}
