#include "evidenced/synthesis/domain/analysis/time_words.h"

#include "evidenced/base/ascii.h"
#include "evidenced/synthesis/domain/analysis/follow_up.h"
#include "evidenced/synthesis/domain/analysis/pooling.h"
#include "evidenced/synthesis/domain/wording/lists.h"
#include "evidenced/synthesis/domain/wording/names.h"

#include <math.h>

#define PRINT(arena, ...) (evd_text_print((arena), __VA_ARGS__).bytes)

static void add_time(struct evd_time_set *set, const struct evd_meta_time *time) {
    if (time->has_days) {
        set->has_third_length |=
            set->earliest != set->latest && time->days != set->earliest->days && time->days != set->latest->days;
        if (set->earliest == NULL || time->days < set->earliest->days) set->earliest = time;
        if (set->latest == NULL || time->days > set->latest->days) set->latest = time;
        return;
    }
    for (size_t i = 0; i < set->named_count; i++)
        if (evd_text_equal_ignoring_case(set->named[i]->name, time->name)) return;
    if (set->named_count < EVD_MOST_NAMED_TIMES)
        set->named[set->named_count++] = time;
    else
        set->has_more_names = true;
}

void evd_time_set_add(struct evd_time_set *set, const struct evd_meta_time *times, size_t count) {
    set->has_unstated |= count == 0;
    for (size_t i = 0; i < count; i++)
        add_time(set, &times[i]);
}

/* A series of measurements has times without a unit, and "at 7" alone would not read as a time. */
static const char *name_of(const struct evd_meta_time *time, struct evd_arena *arena) {
    const char *name = evd_meta_name(time->name, "", arena);
    return name[strspn(name, "0123456789.-")] == '\0' ? PRINT(arena, "time %s", name) : name;
}

/* "8 to 12 weeks", "36 weeks to 3 years", or "12 weeks or 3 months" for two that differ by under a tenth. */
static const char *range_of(const struct evd_time_set *set, struct evd_arena *arena) {
    const char *first = name_of(set->earliest, arena), *last = name_of(set->latest, arena);
    if (set->earliest == set->latest) return first;
    size_t digits = strspn(first, "0123456789.");
    bool shares_unit =
        digits > 0 && first[digits] == ' ' && strcmp(first + digits, last + strspn(last, "0123456789.")) == 0;
    if (shares_unit) return PRINT(arena, "%.*s to %s", (int)digits, first, last);
    bool is_close = !set->has_third_length && set->latest->days < 1.1 * set->earliest->days;
    return PRINT(arena, "%s %s %s", first, is_close ? "or" : "to", last);
}

static bool is_baseline(const struct evd_meta_time *time) {
    return evd_follow_up_of(time->name).kind == EVD_FOLLOW_UP_BASELINE;
}

const char *evd_time_set_words(const struct evd_time_set *set, struct evd_arena *arena) {
    const char *parts[EVD_MOST_NAMED_TIMES + 3], *text = "";
    size_t count = 0;
    for (size_t i = 0; i < set->named_count; i++)
        if (is_baseline(set->named[i])) parts[count++] = name_of(set->named[i], arena);
    if (set->earliest != NULL) parts[count++] = range_of(set, arena);
    for (size_t i = 0; i < set->named_count; i++)
        if (!is_baseline(set->named[i])) parts[count++] = name_of(set->named[i], arena);
    if (set->has_more_names) parts[count++] = "other times";
    if (set->has_unstated && count > 0) parts[count++] = "an unstated time";
    for (size_t i = 0; i < count; i++)
        text = PRINT(arena, "%s%s%s", text, evd_list_separator_or(i, count), parts[i]);
    return text;
}

struct evd_text evd_title_find_time(const char *title, struct evd_text time) {
    static const struct evd_text at = EVD_TEXT_INIT(" at "), bracket = EVD_TEXT_INIT(" (");
    for (const char *space = strchr(title, ' '); space != NULL && time.size_bytes > 0; space = strchr(space + 1, ' ')) {
        const struct evd_text rest = evd_text_from(space);
        const bool is_bracketed = evd_text_starts_with(rest, bracket);
        if (!is_bracketed && !evd_text_starts_with(rest, at)) continue;
        const char *start = space + (is_bracketed ? bracket : at).size_bytes;
        if (strlen(start) < time.size_bytes) continue;
        const char *end = start + time.size_bytes;
        const bool is_whole =
            is_bracketed ? *end == ')' : *end == '\0' || strchr(",;:)", *end) != NULL || strncmp(end, " (", 2) == 0;
        const struct evd_text found = {start, time.size_bytes};
        if (is_whole && evd_text_equal_ignoring_case(found, time)) return found;
    }
    return EVD_TEXT("");
}

const char *evd_title_replace_time(const char *title, struct evd_text stated, const char *times,
                                   struct evd_arena *arena) {
    const bool is_bracketed = stated.bytes[-1] == '(',
               is_same = evd_text_equal_ignoring_case(stated, evd_text_from(times));
    /* The authors may have written "at discharge". "at Discharge" is from a proposal of an earlier release. */
    if (is_same && (is_bracketed || evd_ascii_lower(stated.bytes[0]) == stated.bytes[0])) return title;
    const struct evd_text start = {title, (size_t)(stated.bytes - title) - strlen(is_bracketed ? " (" : " at ")};
    return PRINT(arena, EVD_TEXT_FMT "%s", EVD_TEXT_ARG(evd_name_with_time(start, evd_text_from(times), arena)),
                 stated.bytes + stated.size_bytes + is_bracketed);
}

/* Findings. */

static struct evd_time_set times_of_finding(const struct evd_pooling *pooling, struct evd_text subgroup,
                                            struct evd_arena *arena) {
    struct evd_time_set set = {0};
    for (size_t i = 0; pooling->details != NULL && i < pooling->meta.row_count; i++) {
        const struct evd_texts names = pooling->details[i].times;
        if (subgroup.size_bytes > 0 && !evd_text_equal(pooling->meta.rows[i].subgroup, subgroup)) continue;
        if (pooling->meta.row_results[i].effect.estimability != EVD_META_ESTIMABLE) continue;
        struct evd_meta_time *times = EVD_NEW_ARRAY(arena, struct evd_meta_time, names.count);
        for (size_t at = 0; at < names.count; at++)
            times[at] = evd_meta_time_of(names.items[at]);
        evd_time_set_add(&set, times, names.count);
    }
    return set;
}

struct evd_meta_time evd_meta_time_of(struct evd_text name) {
    const struct evd_follow_up follow_up = evd_follow_up_of(name);
    return (struct evd_meta_time){
        .name = name, .has_days = follow_up.kind == EVD_FOLLOW_UP_DAYS, .days = follow_up.length};
}

/* One of the listed times, or a duration or a baseline after " at ". Empty if there are none. */
static struct evd_text stated_time(const char *name, struct evd_texts listed) {
    for (size_t i = 0; i < listed.count; i++) {
        const struct evd_text found = evd_title_find_time(name, listed.items[i]);
        if (found.size_bytes > 0) return found;
    }
    for (const char *at = strstr(name, " at "); at != NULL; at = strstr(at + 1, " at ")) {
        const char *start = at + strlen(" at ");
        const struct evd_text words = evd_text_trim((struct evd_text){start, strcspn(start, ",;:()")});
        enum evd_follow_up_kind kind = evd_follow_up_of(words).kind;
        if (kind == EVD_FOLLOW_UP_DAYS || kind == EVD_FOLLOW_UP_BASELINE) return words;
    }
    return EVD_TEXT("");
}

static bool covers(struct evd_meta_time stated, const struct evd_time_set *set) {
    return stated.has_days && set->earliest != NULL && set->named_count == 0 && !set->has_unstated &&
           fmax(stated.days - set->earliest->days, set->latest->days - stated.days) <= stated.days / 10;
}

struct evd_timed_name evd_finding_timed(struct evd_text name, const struct evd_pooling *pooling,
                                        struct evd_text subgroup, struct evd_arena *arena) {
    struct evd_time_set set = times_of_finding(pooling, subgroup, arena);
    const char *whole = evd_text_copy(arena, evd_text_trim(name)).bytes, *times = evd_time_set_words(&set, arena);
    const struct evd_text stated = stated_time(whole, pooling->view.analysis->definition->times);
    struct evd_timed_name timed = {.name = name, .times = evd_text_from(times)};
    if (set.latest != NULL) timed.last_time = set.latest->name;
    timed.states_times = stated.size_bytes > 0 || evd_title_find_time(whole, timed.times).size_bytes > 0;
    if (stated.size_bytes == 0 || times[0] == '\0') return timed;
    /* An outcome such as "Pain at one week" gives the time of its results that state none. */
    if (evd_title_find_time(evd_text_copy(arena, pooling->outcome).bytes, stated).size_bytes > 0)
        set.has_unstated = false;
    const char *replaced = evd_title_replace_time(whole, stated, times, arena);
    const struct evd_text ending = evd_text_print(arena, ": %s", times);
    /* A proposed name ends in its subgroup, which may be that very time. */
    const bool repeats_times = evd_text_ends_with(evd_text_from(whole), ending);
    if (!repeats_times && covers(evd_meta_time_of(stated), &set)) return timed;
    timed.name = evd_text_from(replaced);
    if (repeats_times)
        timed.name = evd_text_copy(arena, (struct evd_text){replaced, strlen(replaced) - ending.size_bytes});
    return timed;
}

struct evd_text evd_title_restricted(struct evd_text title, struct evd_text restricted_to, struct evd_arena *arena) {
    if (restricted_to.size_bytes == 0) return title;
    return evd_text_print(arena, EVD_TEXT_FMT " (" EVD_TEXT_FMT ")", EVD_TEXT_ARG(title), EVD_TEXT_ARG(restricted_to));
}

struct evd_text evd_finding_name(struct evd_text name, const struct evd_pooling *pooling, struct evd_text subgroup,
                                 struct evd_arena *arena) {
    return evd_title_restricted(evd_finding_timed(name, pooling, subgroup, arena).name, pooling->restricted_to, arena);
}
