#include "synthesis/domain/identity/typed_titles.h"

#include "domain/identity/name_history.h"
#include "evidenced/synthesis/domain/analysis/follow_up.h"
#include "evidenced/synthesis/domain/identity/gold.h"

static bool title_rest_is_time(struct evd_text rest, struct evd_texts times) {
    const bool is_bracketed = evd_text_starts_with(rest, EVD_TEXT(" (")) && evd_text_ends_with(rest, EVD_TEXT(")"));
    size_t skipped = is_bracketed || evd_text_starts_with(rest, EVD_TEXT(", ")) ? 2 : 0;
    if (evd_text_starts_with(rest, EVD_TEXT(" at "))) skipped = 4;
    rest.size_bytes -= is_bracketed;
    if (skipped == 0) return rest.size_bytes == 0;
    for (size_t i = 0; i < times.count; i++)
        if (evd_text_equal_ignoring_case(times.items[i], evd_text_after(rest, skipped))) return true;
    return evd_follow_up_of(evd_text_after(rest, skipped)).kind != EVD_FOLLOW_UP_UNKNOWN;
}

bool evd_judged_rest_is_time(struct evd_text rest) {
    if (rest.size_bytes == 0 || rest.bytes[0] != ',') return true;
    const struct evd_text time = evd_text_trim(evd_text_after(rest, 1));
    return evd_follow_up_of(time).kind != EVD_FOLLOW_UP_UNKNOWN;
}

bool evd_rest_ends_part(struct evd_text rest, enum evd_composed_kind kind, struct evd_texts times) {
    if (kind == EVD_COMPOSED_TITLE) return title_rest_is_time(rest, times);
    if (kind == EVD_COMPOSED_RESULT) return evd_text_starts_with(rest, EVD_TEXT(", "));
    return evd_title_name_may_end(rest);
}

bool evd_result_rest_begins_with_time(struct evd_text rest, struct evd_texts times) {
    for (size_t i = 0; i < times.count; i++) {
        const size_t end = strlen(", ") + times.items[i].size_bytes;
        if (end < rest.size_bytes && evd_text_starts_with(evd_text_after(rest, end), EVD_TEXT(", ")) &&
            evd_text_equal_ignoring_case(evd_text_after((struct evd_text){rest.bytes, end}, strlen(", ")),
                                         times.items[i]))
            return true;
    }
    return false;
}

void evd_composed_name_find_unit(struct evd_composed_name *result, struct evd_text unit, struct evd_arena *scratch) {
    const struct evd_text label = result->name;
    const size_t lead_bytes = strlen(", ") + unit.size_bytes;
    /* From the end, because a time or a subgroup comes before the unit, and may be named like it. */
    for (size_t end = label.size_bytes; unit.size_bytes > 0 && end >= result->outcome.size_bytes + lead_bytes; end--) {
        const struct evd_text part = {label.bytes + end - unit.size_bytes, unit.size_bytes},
                              rest = evd_text_after(label, end);
        if (!evd_text_starts_with(evd_text_after(label, end - lead_bytes), EVD_TEXT(", ")) ||
            (rest.size_bytes > 0 && !evd_text_starts_with(rest, EVD_TEXT(", "))) ||
            !evd_uuid_equal(evd_name_key(part, scratch), evd_name_key(unit, scratch)))
            continue;
        result->unit = part;
        result->after_unit = rest;
        return;
    }
}

struct evd_judged_subjects evd_judged_subjects_of(struct evd_text name, struct evd_arena *arena,
                                                  struct evd_arena *scratch) {
    struct evd_judged_subjects subjects = {EVD_NEW_ARRAY(scratch, struct evd_judged_subject, name.size_bytes), 0};
    for (size_t end = 1; end <= name.size_bytes; end++) {
        const struct evd_text rest = evd_text_after(name, end);
        const size_t lead =
            evd_text_starts_with(rest, EVD_TEXT(" at ")) ? 4 : evd_text_starts_with(rest, EVD_TEXT(","));
        if (lead == 0 && rest.size_bytes > 0) continue;
        subjects.items[subjects.count++] =
            (struct evd_judged_subject){.outcome.name = {name.bytes, end},
                                        .time = evd_term_of_time(evd_text_after(rest, lead), scratch),
                                        .has_time = lead > 0};
    }
    if (subjects.count > 0)
        subjects.items = evd_arena_copy(arena, subjects.items, subjects.count * sizeof *subjects.items);
    return subjects;
}
