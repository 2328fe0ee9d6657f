/*
 * Shows a few of a file's lines in each of the usual encodings.
 *
 * The first accented lines are not enough: "Müller" is the same in Western and Central European, and "Dvořák" may come
 * thousands of lines later. So there is an excerpt for the first use of each byte above ASCII. An encoding that cannot
 * read one of them is not offered. The first excerpts are shown, and a later one only if it tells two encodings apart.
 */
#include "formats/input/encodings.h"

#include "evidenced/base/arena.h"
#include "evidenced/base/array.h"
#include "evidenced/base/buffer.h"
#include "formats/scan.h"

#include <assert.h>
#include <errno.h>
#include <iconv.h>

enum { HIGH_BYTES = 128, CONTEXT_BYTES = 24, MOST_BEFORE_BYTES = 120, FIRST_SHOWN = 2, CHARACTER_BYTES = 4 };

static const struct {
    const char *name, *label;
} usual[] = {
    {"Windows-1252", "Western European"},
    {"Windows-1250", "Central European"},
    {"macintosh", "Western European (Mac)"},
    {"IBM850", "Western European (DOS)"},
    {"Windows-1254", "Turkish"},
    {"Windows-1257", "Baltic"},
    {"Windows-1251", "Cyrillic"},
    {"Windows-1253", "Greek"},
    {"Windows-1255", "Hebrew"},
    {"Windows-1256", "Arabic"},
    {"GB18030", "Chinese (simplified)"},
    {"Big5", "Chinese (traditional)"},
    {"Windows-31J", "Japanese"},
    {"CP949", "Korean"},
};
enum { ENCODINGS = EVD_COUNT_OF(usual) };

struct excerpt {
    struct evd_text bytes;
    bool is_cut_before, is_cut_after; /* its line goes on */
    bool is_utf8;
    struct evd_text readings[ENCODINGS];
};

struct sampling {
    struct evd_text content;
    struct excerpt items[1 + HIGH_BYTES]; /* the first holds the bad byte */
    size_t count;
    bool can_read[ENCODINGS];
};

static bool is_line_end(char c) {
    return c == '\n' || c == '\r' || c == '\0';
}

/* No usual encoding has such a byte within a character, so a character begins after it. */
static bool is_separator(char c) {
    return (uint8_t)c < '0';
}

/* Where the word begins that is a little before `at`. False if there is no separator nearby. */
static bool find_start(struct evd_text content, size_t at, size_t *ret_start) {
    for (size_t start = at; at - start <= MOST_BEFORE_BYTES; start--) {
        if (start > 0 && !is_line_end(content.bytes[start - 1]) &&
            (at - start < CONTEXT_BYTES || !is_separator(content.bytes[start - 1])))
            continue;
        *ret_start = start;
        return true;
    }
    return false;
}

static void add_excerpt(struct sampling *sampling, size_t start, size_t at) {
    const struct evd_text content = sampling->content;
    size_t end = at;
    while (end < content.size_bytes && !is_line_end(content.bytes[end]) && end - at < 2 * CONTEXT_BYTES &&
           (end - at < CONTEXT_BYTES || !is_separator(content.bytes[end])))
        end++;
    const struct evd_text characters = evd_text_cut(tail(content, start), end - start);
    assert(sampling->count < EVD_COUNT_OF(sampling->items));
    sampling->items[sampling->count++] =
        (struct excerpt){.bytes = head(tail(content, start), end - start),
                         .is_cut_before = start > 0 && !is_line_end(content.bytes[start - 1]),
                         .is_cut_after = !is_line_end(char_at(content, end)),
                         .is_utf8 = characters.size_bytes > at - start && evd_text_is_utf8(characters)};
}

static bool is_in_excerpt(const struct sampling *sampling, const char *byte) {
    for (const struct excerpt *each = sampling->items; each < sampling->items + sampling->count; each++)
        if (byte >= each->bytes.bytes && byte < each->bytes.bytes + each->bytes.size_bytes) return true;
    return false;
}

static void find_excerpts(struct sampling *sampling, size_t bad_at, struct evd_page_eviction eviction) {
    const struct evd_text content = sampling->content;
    bool is_seen[HIGH_BYTES] = {0};
    size_t start = bad_at;
    (void)find_start(content, bad_at, &start);
    add_excerpt(sampling, start, bad_at);
    for (size_t at = 0; at < content.size_bytes; at++) {
        const uint8_t byte = (uint8_t)content.bytes[at];
        if (at % EVD_TABLE_RECORD_BYTES == 0 && eviction.evict != NULL) eviction.evict(eviction.context);
        if (byte < HIGH_BYTES || is_seen[byte - HIGH_BYTES]) continue;
        is_seen[byte - HIGH_BYTES] = true;
        if (!is_in_excerpt(sampling, content.bytes + at) && find_start(content, at, &start))
            add_excerpt(sampling, start, at);
    }
}

/* The excerpt may end within a character, if its line goes on. */
static bool convert(iconv_t converter, const struct excerpt *excerpt, char *out, struct evd_text *ret_reading) {
    char *in = (char *)(uintptr_t)excerpt->bytes.bytes, *end = out;
    size_t in_left = excerpt->bytes.size_bytes, out_left = CHARACTER_BYTES * (in_left + 1);
    if (iconv(converter, &in, &in_left, &end, &out_left) == (size_t)-1 && !(errno == EINVAL && excerpt->is_cut_after))
        return false;
    (void)iconv(converter, NULL, NULL, &end, &out_left);
    for (char *c = out; c < end; c++)
        if ((uint8_t)*c < ' ') *c = ' ';
    *ret_reading = (struct evd_text){out, (size_t)(end - out)};
    return true;
}

/* Allocates first, because an arena that is full does not return, and the converter would leak. */
static bool read_excerpts(struct sampling *sampling, size_t encoding, struct evd_arena *arena) {
    char *outputs[EVD_COUNT_OF(sampling->items)];
    for (size_t i = 0; i < sampling->count; i++)
        outputs[i] = evd_arena_alloc(arena, CHARACTER_BYTES * (sampling->items[i].bytes.size_bytes + 1));
    iconv_t converter = iconv_open("UTF-8", usual[encoding].name);
    if (converter == (iconv_t)-1) return false;
    bool can_read = true;
    for (size_t i = 0; can_read && i < sampling->count; i++)
        // NOLINTNEXTLINE(clang-analyzer-core.CallAndMessage): converting does not change the count
        can_read = convert(converter, &sampling->items[i], outputs[i], &sampling->items[i].readings[encoding]);
    (void)iconv_close(converter);
    return can_read;
}

/* Notes the pairs of encodings in which the excerpt differs. Returns whether one of them is new. */
static bool tells_apart(const struct sampling *sampling, const struct excerpt *excerpt,
                        bool differ[ENCODINGS][ENCODINGS]) {
    bool has_new = false;
    for (size_t a = 0; a < ENCODINGS; a++)
        for (size_t b = 0; b < a; b++) {
            if (differ[a][b] || !sampling->can_read[a] || !sampling->can_read[b]) continue;
            differ[a][b] = !evd_text_equal(excerpt->readings[a], excerpt->readings[b]);
            has_new |= differ[a][b];
        }
    return has_new;
}

/* Keeps the excerpts to show. One that is valid UTF-8 shows what an encoding does to a file that mixes both. */
static void select_excerpts(struct sampling *sampling, bool *ret_has_utf8) {
    bool differ[ENCODINGS][ENCODINGS] = {0}, has_utf8 = false;
    size_t kept = 0;
    for (size_t i = 0; i < sampling->count; i++) {
        const struct excerpt excerpt = sampling->items[i];
        const bool is_first_utf8 = excerpt.is_utf8 && !has_utf8;
        has_utf8 |= excerpt.is_utf8;
        if (tells_apart(sampling, &excerpt, differ) || is_first_utf8 || i < FIRST_SHOWN)
            sampling->items[kept++] = excerpt;
    }
    sampling->count = kept;
    *ret_has_utf8 = has_utf8;
}

static struct evd_encoding_sample sample_of(const struct sampling *sampling, size_t encoding, struct evd_arena *arena) {
    struct evd_text *lines = EVD_NEW_ARRAY(arena, struct evd_text, sampling->count);
    for (size_t i = 0; i < sampling->count; i++) {
        const struct excerpt *excerpt = &sampling->items[i];
        lines[i] = evd_text_print(arena, "%s" EVD_TEXT_FMT "%s", excerpt->is_cut_before ? "…" : "",
                                  EVD_TEXT_ARG(excerpt->readings[encoding]), excerpt->is_cut_after ? "…" : "");
    }
    return (struct evd_encoding_sample){
        .name = usual[encoding].name, .label = usual[encoding].label, .lines = lines, .line_count = sampling->count};
}

static long long line_of(struct evd_text content, size_t offset, struct evd_page_eviction eviction) {
    long long line = 1;
    for (size_t at = 0; at < offset; at++) {
        if (at % EVD_TABLE_RECORD_BYTES == 0 && eviction.evict != NULL) eviction.evict(eviction.context);
        line += content.bytes[at] == '\n' || (content.bytes[at] == '\r' && char_at(content, at + 1) != '\n');
    }
    return line;
}

struct evd_table_refusal evd_damaged_utf8_refusal(struct evd_text content, size_t bad_at,
                                                  struct evd_page_eviction eviction, struct evd_arena *arena) {
    return (struct evd_table_refusal){
        .code = EVD_ERROR_INVALID_UTF8,
        .message =
            evd_text_print(arena,
                           "Line %lld is not in UTF-8, although most of the file is. It is damaged or mixes encodings. "
                           "Correct that line, or export the file again.",
                           line_of(content, bad_at, eviction))};
}

struct evd_table_refusal evd_encoding_refusal(struct evd_text content, const char *encoding, size_t bad_at,
                                              struct evd_page_eviction eviction, struct evd_arena *arena) {
    assert(bad_at <= content.size_bytes);
    struct sampling *sampling = EVD_NEW(arena, struct sampling);
    struct evd_encoding_sample *samples = EVD_NEW_ARRAY(arena, struct evd_encoding_sample, ENCODINGS);
    size_t sample_count = 0;
    bool has_utf8 = false;
    sampling->content = content;
    find_excerpts(sampling, bad_at, eviction);
    for (size_t i = 0; i < ENCODINGS; i++)
        sampling->can_read[i] = !evd_text_equal_ignoring_case(evd_text_from(usual[i].name), evd_text_from(encoding)) &&
                                read_excerpts(sampling, i, arena);
    select_excerpts(sampling, &has_utf8);
    for (size_t i = 0; i < ENCODINGS; i++)
        if (sampling->can_read[i]) samples[sample_count++] = sample_of(sampling, i, arena);
    const char *advice = has_utf8 ? "Other text in the file looks like UTF-8, so it may be damaged or mix encodings. "
                                    "Correct that line, or give the file's encoding."
                                  : "Give the file's encoding, or save it as UTF-8.";
    return (struct evd_table_refusal){.code = EVD_ERROR_INVALID_UTF8,
                                      .message = evd_text_print(arena, "Line %lld is not in %s. %s",
                                                                line_of(content, bad_at, eviction), encoding, advice),
                                      .encodings = samples,
                                      .encoding_count = sample_count};
}
