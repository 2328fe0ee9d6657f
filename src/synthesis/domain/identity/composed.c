#include "evidenced/synthesis/domain/identity/composed.h"

#include "evidenced/synthesis/domain/analysis/follow_up.h"
#include "evidenced/synthesis/domain/analysis/views.h"
#include "evidenced/synthesis/domain/grade/views.h"
#include "evidenced/synthesis/domain/identity/gold.h"
#include "evidenced/synthesis/domain/identity/printed.h"
#include "evidenced/synthesis/domain/wording/names.h"

#include <string.h>

enum { MOST_OUTER_GROUPS = 16 };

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
    return rest.size_bytes == 0 || rest.bytes[0] == ':' || evd_text_starts_with(rest, EVD_TEXT(" at ")) ||
           (rest.bytes[0] == ',' && evd_judged_rest_is_time(rest));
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

struct evd_group evd_group_of(struct evd_term term, struct evd_arena *arena, struct evd_arena *scratch) {
    struct evd_group group = {0};
    for (size_t end = 1, depth = 0; end < term.name.size_bytes && depth < MOST_OUTER_GROUPS; end++) {
        if (term.name.bytes[end] != ',') continue;
        depth++;
        group.term = evd_term_of((struct evd_text){term.name.bytes, end}, scratch);
        group.inner = evd_text_after(term.name, end + 1);
        group.outer = evd_arena_copy(arena, &group, sizeof group);
    }
    return (struct evd_group){.term = term, .outer = group.outer};
}

struct evd_text evd_source_name(const struct evd_analysis_source *source, struct evd_arena *arena) {
    static const char placeholder[] = ", Not specified";
    if (source->shown_as.size_bytes > 0) return source->shown_as;
    const char *whole = evd_text_copy(arena, source->result).bytes, *found = strstr(whole, placeholder);
    return found == NULL ? source->result
                         : evd_text_print(arena, "%.*s%s", (int)(found - whole), whole, found + strlen(placeholder));
}

/* A row's own follow-up is typed, and may be a range too. */
struct evd_text evd_conclusion_last_time(const struct evd_grade_conclusion *conclusion, struct evd_arena *arena) {
    if (conclusion->last_time.size_bytes > 0) return conclusion->last_time;
    const char *to = strstr(evd_text_copy(arena, conclusion->time).bytes, " to ");
    return to == NULL ? conclusion->time : evd_text_from(to + strlen(" to "));
}

struct evd_text evd_imported_title_of(const struct evd_glossary_entry *entry, struct evd_text name) {
    if (entry != NULL && entry->imported_title.size_bytes > 0) return entry->imported_title;
    if (entry != NULL) name = entry->first_label;
    while (evd_has_final_mark(name, ")")) {
        size_t at = name.size_bytes - 1;
        while (at > 0 && name.bytes[at] != '(')
            at--;
        const struct evd_text bracket = evd_text_after(name, at);
        const bool is_added = evd_text_starts_with(bracket, EVD_TEXT("(Analysis ")) ||
                              evd_text_equal(bracket, EVD_TEXT("(total)")) ||
                              evd_text_equal(bracket, EVD_TEXT("(non-event)"));
        if (at == 0 || !is_added) break;
        name = evd_text_trim((struct evd_text){name.bytes, at});
    }
    return name;
}

/* What precedes `lead` and a number at the end, or else the whole name. */
static struct evd_text without_numbered(struct evd_text name, struct evd_text lead) {
    struct evd_text start = name;
    while (start.size_bytes > 0 && start.bytes[start.size_bytes - 1] >= '0' && start.bytes[start.size_bytes - 1] <= '9')
        start.size_bytes--;
    const bool is_numbered = start.size_bytes < name.size_bytes && evd_text_ends_with(start, lead);
    return is_numbered ? ((struct evd_text){name.bytes, start.size_bytes - lead.size_bytes}) : name;
}

static struct evd_text or_whole(struct evd_text start, struct evd_text name) {
    return start.size_bytes > 0 ? start : name;
}

struct evd_text evd_time_without_effect(struct evd_text time) {
    if (time.size_bytes > 0 && without_numbered(time, EVD_TEXT("Effect ")).size_bytes == 0) return EVD_TEXT("");
    return or_whole(without_numbered(time, EVD_TEXT(", effect ")), time);
}

struct evd_text evd_arm_name_of_copy(struct evd_text name) {
    return or_whole(without_numbered(name, EVD_TEXT(" #")), name);
}

struct evd_text evd_arm_name_without_number(struct evd_text name, uint64_t most) {
    while (evd_has_final_mark(name, ")")) {
        size_t start = name.size_bytes - 1;
        uint64_t number;
        while (start > 0 && name.bytes[start - 1] >= '0' && name.bytes[start - 1] <= '9')
            start--;
        if (start <= 2 || memcmp(name.bytes + start - 2, " (", 2) != 0 ||
            !evd_text_to_u64((struct evd_text){name.bytes + start, name.size_bytes - 1 - start}, &number) ||
            number > most)
            break;
        name.size_bytes = start - 2;
    }
    return name;
}

bool evd_answer_may_be_joined(struct evd_text answer) {
    for (size_t i = 0; i + 1 < answer.size_bytes; i++)
        if (answer.bytes[i] == ';' && answer.bytes[i + 1] == ' ') return true;
    return false;
}
