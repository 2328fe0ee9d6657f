#include "synthesis/domain/amendments/change_text.h"

#include "evidenced/base/uuid_map.h"
#include "evidenced/synthesis/domain/analysis/plan.h"

#include <assert.h>

enum { SHOWN_BYTES = 2000, EXPECTED_LINES = 64 };

struct evd_change_text evd_change_text_new(struct evd_arena *arena) {
    struct evd_change_text wording = {0};
    evd_buffer_init(&wording.summary, arena, 0);
    evd_buffer_init(&wording.before, arena, 0);
    evd_buffer_init(&wording.after, arena, 0);
    return wording;
}

void evd_lines_separate(struct evd_buffer *out, const char *separator) {
    if (out->size_bytes > 0) evd_buffer_add_text(out, evd_text_from(separator));
}

void evd_lines_add(struct evd_buffer *out, const char *label, struct evd_text text) {
    if (text.size_bytes == 0) return;
    evd_lines_separate(out, "\n");
    evd_buffer_print(out, "%s" EVD_TEXT_FMT, label, EVD_TEXT_ARG(text));
}

static struct evd_text shortened(const struct evd_buffer *buffer) {
    const struct evd_text whole = evd_buffer_text(buffer), part = evd_text_cut(whole, SHOWN_BYTES);
    if (whole.size_bytes == 0) return (struct evd_text){0};
    return part.size_bytes == whole.size_bytes ? whole
                                               : evd_text_print(buffer->arena, EVD_TEXT_FMT "…", EVD_TEXT_ARG(part));
}

struct evd_protocol_change evd_change_of(enum evd_amendment_kind kind, const struct evd_record *record,
                                         evd_uuid subject, const struct evd_change_text *wording) {
    return (struct evd_protocol_change){.amendment = {.id = record->id,
                                                      .kind = evd_name_of(kind),
                                                      .subject = subject,
                                                      .at = evd_stamp_ms(record->stamp),
                                                      .stamp = record->stamp,
                                                      .summary = shortened(&wording->summary),
                                                      .before = shortened(&wording->before),
                                                      .after = shortened(&wording->after)},
                                        .settings = wording->settings,
                                        .scope = kind == EVD_AMENDED_QUESTION ? evd_uuid_nil() : subject};
}

/* Lines. */

/* Takes the first line off the text, and returns it trimmed. */
static struct evd_text take_line(struct evd_text *text) {
    assert(text->size_bytes > 0);
    const char *end = memchr(text->bytes, '\n', text->size_bytes);
    const struct evd_text line = {text->bytes, end == NULL ? text->size_bytes : (size_t)(end - text->bytes) + 1};
    *text = (struct evd_text){text->bytes + line.size_bytes, text->size_bytes - line.size_bytes};
    return evd_text_trim(line);
}

/* Adds the lines of `text` that `other` lacks. */
static void add_own_lines(struct evd_buffer *out, struct evd_text text, struct evd_text other) {
    struct evd_uuid_map known;
    evd_uuid_map_init(&known, out->arena, EXPECTED_LINES);
    while (other.size_bytes > 0) {
        const struct evd_text line = take_line(&other);
        evd_uuid_map_put(&known, evd_uuid_derive("line", &line, 1), out);
    }
    while (text.size_bytes > 0) {
        const struct evd_text line = take_line(&text);
        if (evd_uuid_map_get(&known, evd_uuid_derive("line", &line, 1)) == NULL) evd_lines_add(out, "", line);
    }
}

bool evd_change_text_compare(struct evd_change_text *wording, struct evd_text before, struct evd_text after) {
    size_t size_bytes = wording->before.size_bytes + wording->after.size_bytes;
    add_own_lines(&wording->before, before, after);
    add_own_lines(&wording->after, after, before);
    return wording->before.size_bytes + wording->after.size_bytes > size_bytes;
}

static struct evd_text joined(struct evd_text first, struct evd_text second, struct evd_arena *arena) {
    struct evd_buffer out;
    if (first.size_bytes > SHOWN_BYTES) return first;
    evd_buffer_init(&out, arena, 0);
    evd_buffer_add_text(&out, first);
    add_own_lines(&out, second, first);
    return shortened(&out);
}

void evd_amendment_join(struct evd_amendment *amendment, const struct evd_amendment *other, struct evd_arena *arena) {
    amendment->summary = evd_names_join(amendment->summary, " ", other->summary, arena);
    amendment->before = joined(amendment->before, other->before, arena);
    amendment->after = joined(amendment->after, other->after, arena);
}
