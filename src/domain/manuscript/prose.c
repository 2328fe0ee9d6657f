#include "evidenced/domain/manuscript/prose.h"

#include "evidenced/base/clock.h"

#include <stdlib.h>
#include <string.h>

const char *evd_prose_separator(size_t at, size_t count) {
    if (at == 0) return "";
    return at + 1 == count ? " and " : ", ";
}

const char *evd_prose_number(size_t number, struct evd_arena *arena) {
    const char *groups = "";
    for (; number >= 1000; number /= 1000)
        groups = evd_text_print(arena, ",%03zu%s", number % 1000, groups).bytes;
    return evd_text_print(arena, "%zu%s", number, groups).bytes;
}

const char *evd_prose_count(struct evd_builder *builder, int64_t n, const char *one, const char *many) {
    struct evd_arena *arena = evd_builder_arena(builder);
    return evd_text_print(arena, "%s%s %s", n < 0 ? "−" : "", evd_prose_number((size_t)llabs(n), arena),
                          n == 1 ? one : many)
        .bytes;
}

const char *evd_prose_n(struct evd_builder *builder, int64_t n) {
    const struct evd_counted_unit *unit = evd_builder_unit(builder);
    return unit->one != NULL ? evd_prose_count(builder, n, unit->one, unit->many)
                             : evd_text_print(evd_builder_arena(builder), "n = %lld", (long long)n).bytes;
}

struct evd_text evd_prose_date(struct evd_text iso, struct evd_arena *arena) {
    static const char *const months[] = {"January", "February", "March",     "April",   "May",      "June",
                                         "July",    "August",   "September", "October", "November", "December"};
    uint64_t month = 0, day = 0;
    if (iso.size_bytes < sizeof "2026-03" - 1 || !evd_text_to_u64((struct evd_text){iso.bytes + 5, 2}, &month) ||
        month < 1 || month > 12)
        return iso;
    if (iso.size_bytes < sizeof "2026-03-01" - 1 || !evd_text_to_u64((struct evd_text){iso.bytes + 8, 2}, &day))
        return evd_text_print(arena, "%s %.4s", months[month - 1], iso.bytes);
    return evd_text_print(arena, "%d %s %.4s", (int)day, months[month - 1], iso.bytes);
}

struct evd_text evd_prose_day(int64_t time_ms, struct evd_arena *arena) {
    char iso[EVD_TIME_TEXT_BYTES + 1];
    evd_time_format(time_ms, iso);
    return evd_prose_date(evd_text_copy(arena, evd_text_from(iso)), arena);
}

void evd_prose_shares(struct evd_builder *builder, const char *start, const struct evd_share *shares, size_t count) {
    size_t used = 0;
    for (size_t i = 0; i < count; i++)
        used += shares[i].n > 0;
    if (used == 0) return;
    evd_builder_print(builder, "%s ", start);
    for (size_t i = 0, at = 0; i < count; i++)
        if (shares[i].n > 0)
            evd_builder_print(builder, "%s%s (%s)", evd_prose_separator(at++, used), shares[i].words,
                              evd_prose_n(builder, shares[i].n));
    evd_builder_print(builder, ". ");
}

void evd_prose_counted(struct evd_builder *builder, const char *what, int64_t n, const char *rest) {
    if (n > 0) evd_builder_print(builder, "%s (%s). %s", what, evd_prose_n(builder, n), rest);
}

void evd_prose_counted_gap(struct evd_builder *builder, enum evd_gap_place place, const char *what, int64_t n,
                           const char *request) {
    if (n > 0) evd_builder_gap(builder, place, "%s (n = %lld). %s ", what, (long long)n, request);
}

void evd_prose_sentence(struct evd_builder *builder, struct evd_text words) {
    words = evd_text_trim(words);
    if (words.size_bytes == 0) return;
    evd_builder_text(builder, words);
    evd_builder_print(builder, "%s ", strchr(".?!:;", words.bytes[words.size_bytes - 1]) == NULL ? "." : "");
}

static size_t bullet_bytes(struct evd_text line) {
    static const struct evd_text bullets[] = {EVD_TEXT_INIT("- "), EVD_TEXT_INIT("* "), EVD_TEXT_INIT("• ")};
    for (size_t i = 0; i < sizeof bullets / sizeof *bullets; i++)
        if (evd_text_starts_with(line, bullets[i])) return bullets[i].size_bytes;
    return 0;
}

void evd_prose_lines(struct evd_builder *builder, struct evd_text text) {
    for (size_t start = 0, end = 0; start < text.size_bytes; start = ++end) {
        while (end < text.size_bytes && text.bytes[end] != '\n')
            end++;
        const struct evd_text line = evd_text_trim((struct evd_text){text.bytes + start, end - start});
        size_t skipped = bullet_bytes(line);
        (skipped > 0 ? evd_builder_list_item : evd_builder_paragraph)(builder);
        evd_builder_text(builder, evd_text_trim((struct evd_text){line.bytes + skipped, line.size_bytes - skipped}));
    }
    evd_builder_paragraph(builder);
}

void evd_prose_section(struct evd_builder *builder, int level, const char *id, const char *title) {
    evd_builder_section(builder, level, id, evd_text_from(title));
}
