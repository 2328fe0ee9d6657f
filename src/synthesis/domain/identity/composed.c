#include "evidenced/synthesis/domain/identity/composed.h"

#include "evidenced/synthesis/domain/analysis/follow_up.h"
#include "evidenced/synthesis/domain/wording/names.h"

#include <string.h>

static struct evd_text after(struct evd_text text, size_t skipped) {
    return (struct evd_text){text.bytes + skipped, text.size_bytes - skipped};
}

bool evd_title_rest_is_time(struct evd_text rest, const void *definition) {
    const struct evd_texts times = ((const struct evd_analysis_definition *)definition)->times;
    const bool is_bracketed = evd_text_starts_with(rest, EVD_TEXT(" (")) && evd_text_ends_with(rest, EVD_TEXT(")"));
    size_t skipped = is_bracketed || evd_text_starts_with(rest, EVD_TEXT(", ")) ? 2 : 0;
    if (evd_text_starts_with(rest, EVD_TEXT(" at "))) skipped = 4;
    rest.size_bytes -= is_bracketed;
    if (skipped == 0) return rest.size_bytes == 0;
    for (size_t i = 0; i < times.count; i++)
        if (evd_text_equal_ignoring_case(times.items[i], after(rest, skipped))) return true;
    return evd_follow_up_of(after(rest, skipped)).kind != EVD_FOLLOW_UP_UNKNOWN;
}

bool evd_judged_rest_is_time(struct evd_text rest) {
    if (rest.size_bytes == 0 || rest.bytes[0] != ',') return true;
    const struct evd_text time = evd_text_trim((struct evd_text){rest.bytes + 1, rest.size_bytes - 1});
    return evd_follow_up_of(time).kind != EVD_FOLLOW_UP_UNKNOWN;
}

bool evd_rest_ends_judged_outcome(struct evd_text rest, const void *unused) {
    (void)unused;
    return rest.size_bytes == 0 || rest.bytes[0] == ':' || evd_text_starts_with(rest, EVD_TEXT(" at ")) ||
           (rest.bytes[0] == ',' && evd_judged_rest_is_time(rest));
}

size_t evd_time_lead_bytes(struct evd_text rest) {
    return evd_text_starts_with(rest, EVD_TEXT(" at ")) ? strlen(" at ") : evd_text_starts_with(rest, EVD_TEXT(","));
}

bool evd_rest_ends_label_part(struct evd_text rest, const void *unused) {
    (void)unused;
    return evd_text_starts_with(rest, EVD_TEXT(", "));
}

struct evd_text evd_label_without_unstated_time(struct evd_text label, struct evd_arena *arena) {
    static const char placeholder[] = ", Not specified";
    const char *whole = evd_text_copy(arena, label).bytes, *found = strstr(whole, placeholder);
    return found == NULL ? label
                         : evd_text_print(arena, "%.*s%s", (int)(found - whole), whole, found + strlen(placeholder));
}

struct evd_text evd_times_end_of(struct evd_text times, struct evd_arena *arena) {
    const char *to = strstr(evd_text_copy(arena, times).bytes, " to ");
    return to == NULL ? times : evd_text_from(to + strlen(" to "));
}

bool evd_name_holds(struct evd_text whole, struct evd_text part) {
    return part.size_bytes > whole.size_bytes && evd_text_starts_with(part, whole) &&
           part.bytes[whole.size_bytes] == ',';
}

struct evd_text evd_name_after(struct evd_text name, struct evd_text start) {
    if (start.size_bytes == 0 || !evd_text_starts_with(name, start)) return name;
    const size_t skipped = start.size_bytes + (name.size_bytes > start.size_bytes);
    return evd_text_trim((struct evd_text){name.bytes + skipped, name.size_bytes - skipped});
}

bool evd_name_joins(struct evd_text name, struct evd_text part, struct evd_arena *arena) {
    return evd_text_starts_with(name, evd_text_print(arena, EVD_TEXT_FMT "; ", EVD_TEXT_ARG(part))) ||
           evd_text_ends_with(name, evd_text_print(arena, "; " EVD_TEXT_FMT, EVD_TEXT_ARG(part)));
}

static bool is_addition(struct evd_text bracket) {
    return evd_text_starts_with(bracket, EVD_TEXT("(Analysis ")) || evd_text_equal(bracket, EVD_TEXT("(total)")) ||
           evd_text_equal(bracket, EVD_TEXT("(non-event)"));
}

struct evd_text evd_name_without_additions(struct evd_text name) {
    while (evd_has_final_mark(name, ")")) {
        size_t at = name.size_bytes - 1;
        while (at > 0 && name.bytes[at] != '(')
            at--;
        if (at == 0 || !is_addition((struct evd_text){name.bytes + at, name.size_bytes - at})) break;
        name = evd_text_trim((struct evd_text){name.bytes, at});
    }
    return name;
}
