#include "formats/input/source.h"

#include "evidenced/base/array.h"

#include <errno.h>
#include <stdarg.h>
#include <utf8proc.h>

enum { MESSAGE_BYTES = 480, CHARACTER_BYTES = 16 };

bool evd_source_fail(struct evd_source *source, enum evd_error_code code, struct evd_table_place place, size_t limit) {
    if (!source->failed) source->error = evd_table_refuse(code, place, limit, source->arena);
    source->failed = true;
    return false;
}

bool evd_source_failf(struct evd_source *source, enum evd_error_code code, const char *format, ...) {
    char message[2 * MESSAGE_BYTES];
    va_list arguments;
    if (source->failed) return false;
    va_start(arguments, format);
    (void)vsnprintf(message, sizeof message, format, arguments);
    va_end(arguments);
    source->failed = true;
    source->error = (struct evd_table_refusal){
        .code = code, .message = evd_text_copy(source->arena, evd_text_cut(evd_text_from(message), MESSAGE_BYTES))};
    return false;
}

bool evd_source_fail_recipe(struct evd_source *source, struct evd_text path, struct evd_text fault) {
    if (source->failed) return false;
    (void)evd_source_failf(source, EVD_ERROR_UNUSABLE_COLUMN, EVD_TEXT_FMT ": " EVD_TEXT_FMT, EVD_TEXT_ARG(path),
                           EVD_TEXT_ARG(fault));
    source->error.path = evd_text_copy(source->arena, path);
    source->error.fault = evd_text_copy(source->arena, fault);
    return false;
}

/* Size of the UTF-8 character at the start, or 0 if it is invalid. */
static size_t character_bytes(struct evd_text text) {
    utf8proc_int32_t point;
    utf8proc_ssize_t size = utf8proc_iterate((const uint8_t *)text.bytes, (utf8proc_ssize_t)text.size_bytes, &point);
    return size < 0 ? 0 : (size_t)size;
}

static bool is_utf8(struct evd_text text, struct evd_page_eviction eviction) {
    while (text.size_bytes > 0) {
        struct evd_text piece = evd_text_cut(text, EVD_TABLE_RECORD_BYTES);
        if (piece.size_bytes == 0 || !evd_text_is_utf8(piece)) return false;
        if (eviction.evict != NULL) eviction.evict(eviction.context);
        text = tail(text, piece.size_bytes);
    }
    return true;
}

/* Western text has isolated accents. Long runs of high bytes, or symbols inside words, mean another code page. */
static void assume_windows_1252(struct evd_source *source, struct evd_page_eviction eviction) {
    struct evd_text text = source->content;
    size_t valid = 0, invalid = 0, unlikely = 0, run = 0, first = 0;
    for (size_t at = 0; at < text.size_bytes; at++) {
        char c = text.bytes[at];
        if (at % EVD_TABLE_RECORD_BYTES == 0 && eviction.evict != NULL) eviction.evict(eviction.context);
        run = (c & 0x80) == 0 ? 0 : run + 1;
        if (run == 0) continue;
        size_t size = character_bytes(tail(text, at));
        if (size > 0) {
            valid++;
            at += size - 1;
            continue;
        }
        if (invalid++ == 0) first = at;
        unlikely += (run > 3 && c != text.bytes[at - 1]) || is_among(c, "\x81\x8D\x8F\x90\x9D") ||
                    (is_letter(char_at(text, at - 1)) && is_among(c, "\x82\x84\x87\x88\x8A\x8E\x9F"));
    }
    source->is_mixed = valid > invalid / 50;
    source->encoding = "Windows-1252";
    if (unlikely * 4 > invalid && valid <= invalid)
        evd_source_failf(source, EVD_ERROR_INVALID_UTF8,
                         "Line %zu: The file is not in UTF-8, UTF-16 or Windows-1252. Save it as UTF-8, or give its "
                         "encoding (such as macintosh, windows-1251 or GBK).",
                         count_char(head(text, first), '\n') + 1);
}

static const char *wide_encoding(struct evd_text text) {
    if (evd_text_starts_with(text, EVD_TEXT("\xFF\xFE\0\0"))) return "UTF-32LE";
    if (begins(text, "\xFF\xFE")) return "UTF-16LE";
    if (begins(text, "\xFE\xFF")) return "UTF-16BE";
    if (text.size_bytes < 4 || count_char(head(text, 4), '\0') != 2) return NULL;
    if (text.bytes[1] == '\0' && text.bytes[3] == '\0') return "UTF-16LE";
    return text.bytes[0] == '\0' && text.bytes[2] == '\0' ? "UTF-16BE" : NULL;
}

static bool check_signature(struct evd_source *source) {
    static const struct {
        const char *signature, *advice;
    } unsupported[] = {
        {"\xD0\xCF\x11\xE0",
         "an old Excel (.xls) or password-protected Office file. Save it as XLSX without a password, or as CSV"},
        {"\x1F\x8B", "compressed with gzip. Unpack it first"},
        {"%PDF-", "a PDF. Export the records as RIS or CSV"},
        {"{\\rtf", "rich text (RTF). Save it as plain text"},
        {"SQLite format", "a reference manager's database. Export the records as RIS or XML"},
    };
    for (size_t i = 0; i < EVD_COUNT_OF(unsupported); i++)
        if (begins(source->content, unsupported[i].signature))
            return evd_source_failf(source, EVD_ERROR_UNREADABLE_FILE, "The file is %s.", unsupported[i].advice);
    return true;
}

static void close_converter(void *context) {
    const struct evd_source *source = context;
    if (source->converter != (iconv_t)-1) (void)iconv_close(source->converter);
}

/* A name from the file itself can hold any bytes, and messages must be UTF-8. */
static const char *shown_encoding(const char *name, struct evd_arena *arena) {
    char *shown = evd_arena_copy(arena, name, strlen(name) + 1);
    for (char *c = shown; *c != '\0'; c++)
        if ((uint8_t)*c < ' ' || (uint8_t)*c > '~') *c = '?';
    return shown;
}

static void open_converter(struct evd_source *source) {
    source->window_bytes = limit_or(4 * source->content.size_bytes + CHARACTER_BYTES, 2 * EVD_TABLE_RECORD_BYTES);
    source->window = evd_arena_alloc(source->arena, source->window_bytes + CHARACTER_BYTES); /* for the flush */
    source->converter = (iconv_t)-1;
    evd_arena_defer(source->arena, close_converter, source);
    if (strchr(source->encoding, '/') == NULL) source->converter = iconv_open("UTF-8", source->encoding);
    source->encoding = shown_encoding(source->encoding, source->arena);
    if (source->converter == (iconv_t)-1)
        evd_source_failf(source, EVD_ERROR_UNREADABLE_FILE, "The encoding \"%s\" is not known.", source->encoding);
    if (source->is_mixed) source->encoding = "UTF-8 and Windows-1252";
}

struct evd_source *evd_source_open(struct evd_text content, struct evd_text encoding, struct evd_page_eviction eviction,
                                   struct evd_arena *arena) {
    struct evd_source *source = EVD_NEW(arena, struct evd_source);
    *source = (struct evd_source){
        .arena = arena, .content = content, .encoding = "UTF-8", .is_zip = begins(content, "PK\x03\x04")};
    if (source->is_zip || !check_signature(source)) return source;
    const char *known = encoding.size_bytes > 0 ? evd_text_copy(arena, encoding).bytes : wide_encoding(content);
    if (known != NULL) {
        source->encoding = known;
        open_converter(source);
    } else {
        if (char_at(content, content.size_bytes - 1) == '\x1A') source->content.size_bytes--; /* DOS end of file */
        if (!is_utf8(content, eviction)) {
            (void)consume(&source->content, UTF8_BOM);
            assume_windows_1252(source, eviction);
            open_converter(source);
        }
    }
    evd_source_rewind(source);
    return source;
}

/* False at bytes that the encoding does not define. */
static bool convert(struct evd_source *source, size_t most_bytes) {
    char *in = (char *)(uintptr_t)source->raw.bytes, *start = source->window + source->text.size_bytes, *out = start;
    size_t in_left = most_bytes, out_left = source->window_bytes - source->text.size_bytes;
    bool ok = iconv(source->converter, &in, &in_left, &out, &out_left) != (size_t)-1 || errno == E2BIG;
    source->raw = tail(source->raw, most_bytes - in_left);
    /* Windows-1255 and 1258 hold a letter back, in case a combining mark follows. */
    out_left += CHARACTER_BYTES;
    if (source->raw.size_bytes == 0) ok &= iconv(source->converter, NULL, NULL, &out, &out_left) != (size_t)-1;
    source->text.size_bytes += (size_t)(out - start);
    return ok && evd_text_is_utf8((struct evd_text){start, (size_t)(out - start)});
}

static void convert_mixed(struct evd_source *source) {
    while (source->raw.size_bytes > 0 && source->text.size_bytes + CHARACTER_BYTES <= source->window_bytes) {
        size_t size = character_bytes(source->raw);
        if (size == 0 && convert(source, 1)) continue;
        struct evd_text character = size == 0 ? EVD_TEXT("\xEF\xBF\xBD") : head(source->raw, size);
        memcpy(source->window + source->text.size_bytes, character.bytes, character.size_bytes);
        source->text.size_bytes += character.size_bytes;
        source->raw = tail(source->raw, size == 0 ? 1 : size);
    }
}

struct evd_text evd_source_peek(struct evd_source *source) {
    if (source->window != NULL && !source->failed && source->raw.size_bytes > 0 &&
        source->text.size_bytes <= EVD_TABLE_RECORD_BYTES) {
        source->text.bytes = memmove(source->window, source->text.bytes, source->text.size_bytes);
        if (source->is_mixed)
            convert_mixed(source);
        else if (!convert(source, source->raw.size_bytes))
            evd_source_failf(source, EVD_ERROR_INVALID_UTF8,
                             "Byte %zu is not valid %s. Save the file as UTF-8, or give its encoding.",
                             source->content.size_bytes - source->raw.size_bytes + 1, source->encoding);
    }
    return source->failed ? EVD_TEXT("") : source->text;
}

void evd_source_skip(struct evd_source *source, size_t size_bytes) {
    source->text = tail(source->text, size_bytes);
}

void evd_source_rewind(struct evd_source *source) {
    if (source->failed) return;
    source->text = source->content;
    if (source->window != NULL) {
        source->raw = source->content;
        source->text = EVD_TEXT("");
        (void)iconv(source->converter, NULL, NULL, NULL, NULL);
    }
    while (begins(evd_source_peek(source), UTF8_BOM))
        evd_source_skip(source, strlen(UTF8_BOM));
}

size_t evd_source_offset(const struct evd_source *source) {
    return source->content.size_bytes - (source->window == NULL ? source->text : source->raw).size_bytes;
}
