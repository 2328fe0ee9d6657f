/* Takes apart the composed names of old records. Needed for releases up to 0.9.0. */
#include "evidenced/synthesis/migrations/readers/composed.h"

#include "domain/identity/name_history.h"
#include "evidenced/synthesis/domain/analysis/views.h"
#include "evidenced/synthesis/domain/grade/views.h"
#include "evidenced/synthesis/domain/wording/names.h"
#include "synthesis/domain/identity/typed_titles.h"

#include <string.h>

enum { MOST_OUTER_GROUPS = 16 };

struct evd_group evd_old_group_of(struct evd_term term, struct evd_arena *arena, struct evd_arena *scratch) {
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

bool evd_old_rest_ends_judged_outcome(struct evd_text rest) {
    return evd_title_name_may_end(rest) && evd_judged_rest_is_time(rest);
}

static bool begins_part(struct evd_text rest) {
    return evd_text_starts_with(rest, EVD_TEXT(", "));
}

/* A unit may be one or several of the parts after the outcome. */
struct evd_text evd_old_result_with_corrected_unit(const struct evd_composed_name *result,
                                                   const struct evd_glossary_entry *outcome, int64_t written_ms,
                                                   int64_t read_ms, struct evd_arena *arena) {
    const struct evd_text label = result->name;
    if (outcome->first_unit == outcome->last_unit) return label;
    for (size_t start = result->outcome.size_bytes; start < label.size_bytes; start++)
        for (size_t end = label.size_bytes; begins_part(evd_text_after(label, start)) && end > start + 2; end--) {
            const struct evd_text part = {label.bytes + start + 2, end - start - 2}, rest = evd_text_after(label, end);
            if (rest.size_bytes > 0 && !begins_part(rest)) continue;
            const struct evd_text unit = evd_entry_corrected_unit(outcome, part, written_ms, read_ms, arena);
            if (unit.bytes == part.bytes) continue;
            return evd_names_join(evd_names_join((struct evd_text){label.bytes, start}, ", ", unit, arena), "", rest,
                                  arena);
        }
    return label;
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

bool evd_answer_may_be_joined(struct evd_text answer) {
    for (size_t i = 0; i + 1 < answer.size_bytes; i++)
        if (answer.bytes[i] == ';' && answer.bytes[i + 1] == ' ') return true;
    return false;
}
