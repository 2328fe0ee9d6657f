#include "synthesis/domain/amendments/change_text.h"

#include "evidenced/base/uuid_map.h"
#include "evidenced/synthesis/domain/analysis/plan.h"

#include <assert.h>

enum { SHOWN_BYTES = 2000, LONGEST_CHARACTER_BYTES = 4 };

struct evd_lines evd_lines_new(struct evd_arena *arena) {
    struct evd_lines lines;
    evd_buffer_init(&lines.text, arena, 0);
    evd_buffer_init(&lines.starts, arena, 0);
    return lines;
}

struct evd_change_text evd_change_text_new(struct evd_arena *arena) {
    struct evd_change_text wording = {.before = evd_lines_new(arena), .after = evd_lines_new(arena)};
    evd_buffer_init(&wording.summary, arena, 0);
    return wording;
}

void evd_lines_separate(struct evd_buffer *out, const char *separator) {
    if (out->size_bytes > 0) evd_buffer_add_text(out, evd_text_from(separator));
}

void evd_lines_add(struct evd_lines *out, const char *label, struct evd_text text) {
    if (text.size_bytes == 0) return;
    evd_lines_separate(&out->text, "\n");
    evd_buffer_add(&out->starts, &out->text.size_bytes, sizeof(size_t));
    evd_buffer_print(&out->text, "%s" EVD_TEXT_FMT, label, EVD_TEXT_ARG(text));
}

struct evd_texts evd_lines_items(const struct evd_lines *lines) {
    const size_t *starts = (const size_t *)lines->starts.bytes, count = lines->starts.size_bytes / sizeof *starts;
    const struct evd_text whole = evd_buffer_text(&lines->text);
    const struct evd_texts items = {EVD_NEW_ARRAY(lines->text.arena, struct evd_text, count), count};
    for (size_t i = 0; i < count; i++) {
        const size_t end = i + 1 < count ? starts[i + 1] : whole.size_bytes;
        items.items[i] = evd_text_trim((struct evd_text){whole.bytes + starts[i], end - starts[i]});
    }
    return items;
}

struct evd_texts evd_typed_lines(struct evd_text text, struct evd_arena *arena) {
    struct evd_lines lines = evd_lines_new(arena);
    for (size_t start = 0, end = 0; start < text.size_bytes; start = ++end) {
        while (end < text.size_bytes && text.bytes[end] != '\n')
            end++;
        evd_lines_add(&lines, "", evd_text_trim((struct evd_text){text.bytes + start, end - start}));
    }
    return evd_lines_items(&lines);
}

static struct evd_text shortened(const struct evd_buffer *buffer) {
    const struct evd_text whole = evd_buffer_text(buffer), part = evd_text_cut(whole, SHOWN_BYTES);
    if (whole.size_bytes == 0) return (struct evd_text){0};
    return part.size_bytes == whole.size_bytes ? whole
                                               : evd_text_print(buffer->arena, EVD_TEXT_FMT "…", EVD_TEXT_ARG(part));
}

/* The first lines, cut to just over SHOWN_BYTES. The excess makes shortened() still cut the joined text. */
static struct evd_texts shown_lines(const struct evd_lines *lines) {
    struct evd_texts items = evd_lines_items(lines);
    size_t count = 0;
    for (size_t size_bytes = 0; count < items.count && size_bytes <= SHOWN_BYTES + 1; count++) {
        items.items[count] = evd_text_cut(items.items[count], SHOWN_BYTES + LONGEST_CHARACTER_BYTES);
        size_bytes += items.items[count].size_bytes + 1;
    }
    items.count = count;
    return items;
}

struct evd_protocol_change evd_change_of(enum evd_amendment_kind kind, const struct evd_record *record,
                                         evd_uuid subject, const struct evd_change_text *wording) {
    return (struct evd_protocol_change){.amendment = {.id = record->id,
                                                      .kind = evd_name_of(kind),
                                                      .subject = subject,
                                                      .at = evd_stamp_ms(record->stamp),
                                                      .stamp = record->stamp,
                                                      .summary = shortened(&wording->summary),
                                                      .before = shortened(&wording->before.text),
                                                      .after = shortened(&wording->after.text)},
                                        .before = shown_lines(&wording->before),
                                        .after = shown_lines(&wording->after),
                                        .settings = wording->settings,
                                        .filled = wording->filled};
}

/* Adds the lines that `other` lacks. */
static void add_own_lines(struct evd_lines *out, struct evd_texts lines, struct evd_texts other) {
    struct evd_uuid_map known;
    evd_uuid_map_init(&known, out->text.arena, other.count + 1);
    for (size_t i = 0; i < other.count; i++)
        evd_uuid_map_put(&known, evd_uuid_derive("line", &other.items[i], 1), out);
    for (size_t i = 0; i < lines.count; i++)
        if (evd_uuid_map_get(&known, evd_uuid_derive("line", &lines.items[i], 1)) == NULL)
            evd_lines_add(out, "", lines.items[i]);
}

bool evd_change_text_compare(struct evd_change_text *wording, struct evd_texts before, struct evd_texts after) {
    const size_t size_bytes = wording->before.text.size_bytes + wording->after.text.size_bytes;
    add_own_lines(&wording->before, before, after);
    add_own_lines(&wording->after, after, before);
    return wording->before.text.size_bytes + wording->after.text.size_bytes > size_bytes;
}

static void join_lines(struct evd_lines *out, struct evd_texts lines) {
    if (out->text.size_bytes <= SHOWN_BYTES) add_own_lines(out, lines, evd_lines_items(out));
}

struct evd_amendment evd_changes_join(const struct evd_protocol_change *changes, size_t count,
                                      struct evd_arena *arena) {
    assert(count > 0);
    struct evd_amendment joined = changes[0].amendment;
    if (count == 1) return joined;
    struct evd_lines before = evd_lines_new(arena), after = evd_lines_new(arena);
    for (size_t i = 0; i < count; i++) {
        if (i > 0) joined.summary = evd_names_join(joined.summary, " ", changes[i].amendment.summary, arena);
        join_lines(&before, changes[i].before);
        join_lines(&after, changes[i].after);
    }
    joined.before = shortened(&before.text);
    joined.after = shortened(&after.text);
    return joined;
}
