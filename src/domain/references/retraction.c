#include "evidenced/domain/references/retraction.h"

static bool starts_with_any(struct evd_text text, const char *const *marks) {
    for (; *marks != NULL; marks++) {
        struct evd_text mark = evd_text_from(*marks);
        if (mark.size_bytes <= text.size_bytes &&
            evd_text_equal_ignoring_case((struct evd_text){text.bytes, mark.size_bytes}, mark))
            return true;
    }
    return false;
}

static bool contains_any(struct evd_text text, const char *const *marks) {
    for (size_t at = 0; at < text.size_bytes; at++)
        if (starts_with_any((struct evd_text){text.bytes + at, text.size_bytes - at}, marks)) return true;
    return false;
}

bool evd_reference_is_retracted(const struct evd_study_row *reference) {
    static const char *const prefixes[] = {
        "retracted:",  "retracted :",     "retracted article:", "retracted chapter:",   "withdrawn:",
        "retraction:", "retraction note", "retraction notice",  "notice of retraction", NULL};
    static const char *const notes[] = {
        "[retracted]",        "(retracted)", "(retracted article", "[retracted in", "[retraction in",
        "(retraction of vol", NULL};
    static const char *const keywords[] = {"retracted publication", "retracted article", NULL};
    return starts_with_any(evd_text_trim(reference->title), prefixes) || contains_any(reference->title, notes) ||
           contains_any(reference->keywords, keywords);
}
