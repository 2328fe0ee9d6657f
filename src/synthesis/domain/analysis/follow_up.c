#include "evidenced/synthesis/domain/analysis/follow_up.h"

#include "evidenced/base/arena.h"
#include "evidenced/base/array.h"
#include "evidenced/synthesis/domain/identity/gold.h"
#include "evidenced/synthesis/migrations/readers/composed.h"
#include "synthesis/domain/results/vocabulary.h"
#include "vocabulary.inc"

#include <stdlib.h>
#include <string.h>

enum { MOST_DIGITS = 12 };

struct reading {
    size_t number_count, unit_count;
    double number, unit_days;
    bool names_baseline, names_randomisation, names_later, has_baseline_word, has_other_word;
    bool has_baseline_remark; /* as in "Visit 1 (baseline)" */
};

static bool is_digit(char byte) {
    return byte >= '0' && byte <= '9';
}

static bool is_separator(char byte) {
    return byte != '\0' && strchr(" -,._:", byte) != NULL;
}

static void read_word(struct reading *reading, struct evd_text word) {
    static const struct {
        const char *words;
        double days;
    } units[] = {{EVD_MINUTE_WORDS, 1.0 / 1440},
                 {EVD_HOUR_WORDS, 1.0 / 24},
                 {EVD_DAY_WORDS, 1},
                 {EVD_WEEK_WORDS, 7},
                 {EVD_MONTH_WORDS, EVD_DAYS_PER_YEAR / 12},
                 {EVD_YEAR_WORDS, EVD_DAYS_PER_YEAR}};
    size_t number = evd_vocabulary_find(EVD_NUMBER_WORDS, word);
    for (size_t i = 0; i < EVD_COUNT_OF(units); i++) {
        if (evd_vocabulary_find(units[i].words, word) == 0) continue;
        reading->unit_days = units[i].days;
        reading->unit_count++;
        return;
    }
    if (number > 0) {
        reading->number = (double)number;
        reading->number_count++;
    } else if (evd_vocabulary_find(EVD_BASELINE_WORDS, word) > 0) {
        reading->names_baseline = true;
    } else if (evd_vocabulary_find(EVD_BASELINE_COMPANIONS, word) > 0) {
        reading->has_baseline_word = true;
    } else if (evd_vocabulary_find(EVD_RANDOMISATION_WORDS, word) > 0) {
        reading->names_randomisation = true;
    } else if (evd_vocabulary_find(EVD_LATER_WORDS, word) > 0) {
        reading->names_later = true;
    } else if (evd_vocabulary_find(EVD_TIME_FILLERS, word) == 0) {
        reading->has_other_word = true;
    }
}

/* Returns the end of the number. A hyphen is a minus sign in "Day -1", but not in "Week-12". */
static size_t read_number(struct reading *reading, struct evd_text name, size_t start) {
    char digits[MOST_DIGITS + 1] = {0};
    size_t end = start;
    for (bool has_point = false; end < name.size_bytes; end++) {
        bool is_point = !has_point && name.bytes[end] == '.';
        if (!is_point && !is_digit(name.bytes[end])) break;
        has_point |= is_point;
    }
    memcpy(digits, name.bytes + start, end - start < MOST_DIGITS ? end - start : MOST_DIGITS);
    bool is_negative = start > 0 && name.bytes[start - 1] == '-' && (start == 1 || name.bytes[start - 2] == ' ');
    reading->number = is_negative ? -strtod(digits, NULL) : strtod(digits, NULL);
    reading->number_count++;
    reading->has_other_word |= end - start > MOST_DIGITS || (start > 0 && name.bytes[start - 1] == '.');
    return end;
}

static struct reading read_name(struct evd_text name) {
    struct reading reading = {0};
    for (size_t at = 0, end = 0; at < name.size_bytes; at = end) {
        end = at + 1;
        if (name.bytes[at] == '(') {
            while (end < name.size_bytes && name.bytes[end - 1] != ')')
                end++;
            reading.has_baseline_remark |=
                evd_vocabulary_find("(baseline)", (struct evd_text){name.bytes + at, end - at}) > 0;
        } else if (is_digit(name.bytes[at])) {
            end = read_number(&reading, name, at);
        } else if (!is_separator(name.bytes[at])) {
            while (end < name.size_bytes && !is_separator(name.bytes[end]) && !is_digit(name.bytes[end]) &&
                   name.bytes[end] != '(')
                end++;
            read_word(&reading, (struct evd_text){name.bytes + at, end - at});
        }
    }
    return reading;
}

struct evd_follow_up evd_follow_up_of(struct evd_text name) {
    const struct reading reading = read_name(name);
    const struct evd_follow_up unknown = {.kind = EVD_FOLLOW_UP_UNKNOWN};
    if (reading.has_other_word || reading.number_count > 1 || reading.unit_count > 1) return unknown;
    bool is_start = (reading.names_baseline || reading.names_randomisation) && !reading.names_later;
    if (reading.number_count == 0 ? is_start : reading.number <= 0)
        return (struct evd_follow_up){.kind = EVD_FOLLOW_UP_BASELINE};
    if (reading.number_count == 0 || reading.names_baseline || reading.has_baseline_word) return unknown;
    if (reading.unit_count == 1)
        return (struct evd_follow_up){
            .kind = EVD_FOLLOW_UP_DAYS, .length = reading.number * reading.unit_days, .unit_days = reading.unit_days};
    if (reading.has_baseline_remark) return (struct evd_follow_up){.kind = EVD_FOLLOW_UP_BASELINE};
    /* "Visit 2" is no length of time. */
    bool is_bare = is_digit(name.bytes[0]) && is_digit(name.bytes[name.size_bytes - 1]);
    return is_bare ? (struct evd_follow_up){.kind = EVD_FOLLOW_UP_NUMBER, .length = reading.number} : unknown;
}

bool evd_name_has_time_unit(struct evd_text name) {
    return read_name(name).unit_count > 0;
}

bool evd_time_is_unstated(struct evd_text name) {
    return name.size_bytes == 0 || evd_text_equal_ignoring_case(name, EVD_TEXT("Not specified"));
}

struct evd_text evd_time_with_effect(struct evd_text time, size_t number, struct evd_arena *arena) {
    return time.size_bytes == 0 ? evd_text_print(arena, "Effect %zu", number)
                                : evd_text_print(arena, EVD_TEXT_FMT ", effect %zu", EVD_TEXT_ARG(time), number);
}

struct evd_text evd_baseline_for(struct evd_text time, struct evd_arena *arena) {
    if (evd_time_is_unstated(time)) return EVD_TEXT("Baseline (for its effect)");
    char *remark = evd_arena_alloc(arena, time.size_bytes + 1);
    for (size_t i = 0; i < time.size_bytes; i++)
        remark[i] = (char)(time.bytes[i] == '(' ? '[' : time.bytes[i] == ')' ? ']' : time.bytes[i]);
    return evd_text_print(arena, "Baseline (for %s)", remark);
}

bool evd_time_is_baseline(struct evd_text time) {
    return evd_follow_up_of(evd_time_without_effect(time)).kind == EVD_FOLLOW_UP_BASELINE;
}

bool evd_time_may_be_day_of_outcome(struct evd_text time) {
    return time.size_bytes > 0 && memchr(time.bytes, '0', time.size_bytes) != NULL &&
           evd_follow_up_of(time).kind == EVD_FOLLOW_UP_BASELINE;
}
