#include "evidenced/domain/forms/date.h"

#include "evidenced/domain/forms/cell.h"

#include <string.h>

enum { MONTHS = 12, PARTS = 3, YEAR_DIGITS = 4, SHORTEST_NAME = 3 };

struct part {
    int64_t number;
    size_t digits; /* 0: a month's name */
};

static struct evd_text take(struct evd_text *rest, const char *set) {
    struct evd_text taken = {rest->bytes, 0};
    while (taken.size_bytes < rest->size_bytes && strchr(set, rest->bytes[taken.size_bytes]) != NULL)
        taken.size_bytes++;
    *rest = (struct evd_text){rest->bytes + taken.size_bytes, rest->size_bytes - taken.size_bytes};
    return taken;
}

/* From 1; 0 if the word starts no month's name. */
static int month_named(struct evd_text word) {
    static const char *const names[MONTHS] = {"january", "february", "march",     "april",   "may",      "june",
                                              "july",    "august",   "september", "october", "november", "december"};
    for (int i = 0; i < MONTHS && word.size_bytes >= SHORTEST_NAME; i++)
        if (evd_text_equal_ignoring_case(word, evd_text_cut(evd_text_from(names[i]), word.size_bytes))) return i + 1;
    return 0;
}

static bool take_part(struct evd_text *rest, struct part *part) {
    struct evd_text word;
    do {
        (void)take(rest, " ,./-\u00a0");
        struct evd_text digits = take(rest, "0123456789");
        if (digits.size_bytes > YEAR_DIGITS) return false;
        for (; part->digits < digits.size_bytes; part->digits++)
            part->number = part->number * 10 + (digits.bytes[part->digits] - '0');
        if (part->digits > 0) return true;
        word = take(rest, "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ");
    } while (evd_cell_is(word, "st;nd;rd;th;of;monday;tuesday;wednesday;thursday;friday;saturday;sunday"));
    part->number = month_named(word);
    return part->number != 0;
}

static bool is_time(struct evd_text text) {
    if (take(&text, " T").size_bytes == 0 || take(&text, "0123456789").size_bytes == 0 ||
        take(&text, ":").size_bytes == 0)
        return false;
    (void)take(&text, "0123456789:.+Z APMapm");
    return text.size_bytes == 0;
}

struct evd_text evd_date_read(struct evd_text text, struct evd_arena *arena) {
    struct part parts[PARTS] = {{0}};
    struct evd_text rest = text;
    if (text.size_bytes == 0) return text;
    for (size_t i = 0; i < PARTS; i++)
        if (!take_part(&rest, &parts[i])) return text;
    if (rest.size_bytes > 0 && !is_time(rest)) return text;
    struct part day = parts[0], month = parts[1], year = parts[2];
    if (day.digits == YEAR_DIGITS) {
        year = parts[0];
        day = parts[2];
    } else if (day.digits == 0 || month.number > MONTHS) {
        month = parts[0];
        day = parts[1];
    } else if (month.digits > 0 && day.number <= MONTHS && day.number != month.number &&
               text.bytes[day.digits] != '.') {
        return text;
    }
    if (year.digits != YEAR_DIGITS || day.digits == 0 || day.digits > 2 || month.digits > 2) return text;
    return evd_text_print(arena, "%04d-%02d-%02d", (int)year.number, (int)month.number, (int)day.number);
}
