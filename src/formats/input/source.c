#include "formats/input/source.h"

#include "evidenced/base/array.h"
#include "formats/input/encodings.h"

#include <errno.h>
#include <stdarg.h>
#include <utf8proc.h>

enum { MESSAGE_BYTES = 480, CHARACTER_BYTES = 16, DECLARATION_BYTES = 200, NAME_BYTES = 40 };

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

bool evd_source_fail_in_part(struct evd_source *source, struct evd_text part, const struct evd_table_refusal *refusal) {
    if (source->failed) return false;
    (void)evd_source_failf(source, refusal->code, EVD_TEXT_FMT ": " EVD_TEXT_FMT, EVD_TEXT_ARG(evd_table_shown(part)),
                           EVD_TEXT_ARG(refusal->message));
    source->error.encodings = refusal->encodings;
    source->error.encoding_count = refusal->encoding_count;
    return false;
}

/* Size of the UTF-8 character at the start, or 0 if it is invalid. */
static size_t character_bytes(struct evd_text text) {
    utf8proc_int32_t point;
    utf8proc_ssize_t size = utf8proc_iterate((const uint8_t *)text.bytes, (utf8proc_ssize_t)text.size_bytes, &point);
    return size < 0 ? 0 : (size_t)size;
}

static void evict(const struct evd_source *source) {
    if (source->eviction.evict != NULL) source->eviction.evict(source->eviction.context);
}

struct utf8_counts {
    size_t characters; /* valid ones beyond ASCII */
    size_t bad_bytes, first_bad;
};

static struct utf8_counts count_utf8(const struct evd_source *source) {
    const struct evd_text content = source->content;
    struct utf8_counts counts = {0};
    for (size_t at = 0; at < content.size_bytes; evict(source)) {
        const size_t end = at + head(tail(content, at), EVD_TABLE_RECORD_BYTES).size_bytes;
        while (at < end) {
            const size_t size = (uint8_t)content.bytes[at] < 0x80 ? 1 : character_bytes(tail(content, at));
            if (size == 0 && counts.bad_bytes++ == 0) counts.first_bad = at;
            counts.characters += size > 1;
            at += size == 0 ? 1 : size;
        }
    }
    return counts;
}

static bool is_latin_1(struct evd_text name) {
    static const char *const spellings[] = {"ISO-8859-1", "ISO8859-1", "ISO8859_1", "ISO_8859-1",
                                            "ISO88591",   "latin1",    "latin-1",   "L1"};
    for (size_t i = 0; i < EVD_COUNT_OF(spellings); i++)
        if (evd_text_equal_ignoring_case(name, evd_text_from(spellings[i]))) return true;
    return false;
}

/* As in a browser, a declared Latin-1 means Windows-1252, which only adds characters. It lacks five control codes. */
static const char *latin_1_of(const struct evd_source *source) {
    for (struct evd_text rest = source->content; rest.size_bytes > 0; evict(source)) {
        const struct evd_text piece = head(rest, EVD_TABLE_RECORD_BYTES);
        if (find_any(piece, "\x81\x8D\x8F\x90\x9D") < piece.size_bytes) return "ISO-8859-1";
        rest = tail(rest, piece.size_bytes);
    }
    return "Windows-1252";
}

/* The name in an XML declaration, or in the comment that JabRef writes. Empty if there is none. */
static struct evd_text declared_name(struct evd_text content) {
    struct evd_text start = head(content, DECLARATION_BYTES);
    const bool is_xml = begins(start, "<?xml");
    const char *key = is_xml ? "encoding" : "% Encoding:";
    if (is_xml) start = until(start, ">");
    if (!is_xml && !begins(start, "%")) return EVD_TEXT("");
    start = tail(start, find(start, key) + strlen(key));
    return head(until(tail(start, span(start, " ='\"")), " '\"\r\n"), NAME_BYTES);
}

static bool is_known(const char *encoding) {
    iconv_t converter = strchr(encoding, '/') == NULL ? iconv_open("UTF-8", encoding) : (iconv_t)-1;
    return converter != (iconv_t)-1 && iconv_close(converter) == 0;
}

/* For content that is not UTF-8. NULL if it declares no encoding that it can be in. */
static const char *declared_encoding(const struct evd_source *source) {
    const struct evd_text name = declared_name(source->content);
    if (name.size_bytes == 0 || has_nul(name) || evd_text_equal_ignoring_case(head(name, 3), EVD_TEXT("UTF")))
        return NULL;
    if (is_latin_1(name)) return latin_1_of(source);
    const char *encoding = evd_text_copy(source->arena, name).bytes;
    return is_known(encoding) ? encoding : NULL;
}

/* By the byte order mark, or else by the zero bytes that no other text has. */
static const char *wide_encoding(struct evd_text text) {
    if (evd_text_starts_with(text, EVD_TEXT("\xFF\xFE\0\0"))) return "UTF-32LE";
    if (begins(text, "\xFF\xFE")) return "UTF-16LE";
    if (begins(text, "\xFE\xFF")) return "UTF-16BE";
    if (text.size_bytes < 4 || count_char(head(text, 4), '\0') != 2) return NULL;
    if (text.bytes[1] == '\0' && text.bytes[3] == '\0') return "UTF-16LE";
    return text.bytes[0] == '\0' && text.bytes[2] == '\0' ? "UTF-16BE" : NULL;
}

static void fail_at_byte(struct evd_source *source, size_t offset) {
    /* Text with zero bytes is in a wide encoding, so the usual ones are no choice for it. */
    if (has_nul(head(source->content, DECLARATION_BYTES)) || wide_encoding(source->content) != NULL) {
        (void)evd_source_failf(source, EVD_ERROR_INVALID_UTF8,
                               "Byte %zu is not valid %s. The file is damaged, or is no text.", offset + 1,
                               source->encoding);
        return;
    }
    source->error = evd_encoding_refusal(source->content, source->encoding, offset, source->eviction, source->arena);
    source->failed = true;
}

static bool check_signature(struct evd_source *source) {
    static const struct {
        const char *signature, *advice;
    } unsupported[] = {
        {"\xD0\xCF\x11\xE0",
         "an old Excel (.xls) or password-protected Office file. Save it as XLSX without a password, or as CSV"},
        {"\x1F\x8B", "compressed with gzip. Unpack it first"},
        {"EVDDUMP\n", "a complete copy of a project. A server administrator can load it on the Server page"},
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

/* A name can hold any bytes, and messages must be UTF-8. */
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
}

/*
 * NULL for UTF-8, and after a failure. A script gives one encoding for all its files, and an editor saves as UTF-8 and
 * leaves the declaration. So neither counts for text that is UTF-8, or that is but for a few bytes.
 */
static const char *narrow_encoding(struct evd_source *source, struct evd_text given) {
    if (ends(source->content, "\x1A")) source->content.size_bytes--; /* DOS end of file */
    const bool has_mark = consume(&source->content, UTF8_BOM);
    const struct utf8_counts counts = count_utf8(source);
    if (counts.bad_bytes == 0 && (has_mark || counts.characters > 0 || given.size_bytes == 0)) return NULL;
    if (counts.characters > (has_mark ? 0 : counts.bad_bytes)) {
        source->error = evd_damaged_utf8_refusal(source->content, counts.first_bad, source->eviction, source->arena);
        source->failed = true;
        return NULL;
    }
    if (given.size_bytes > 0) return evd_text_copy(source->arena, given).bytes;
    const char *declared = has_mark ? NULL : declared_encoding(source);
    if (declared == NULL) fail_at_byte(source, counts.first_bad);
    return declared;
}

struct evd_source *evd_source_open(struct evd_text content, struct evd_text encoding, struct evd_page_eviction eviction,
                                   struct evd_arena *arena) {
    struct evd_source *source = EVD_NEW(arena, struct evd_source);
    *source = (struct evd_source){.arena = arena,
                                  .content = content,
                                  .eviction = eviction,
                                  .encoding = "UTF-8",
                                  .is_zip = begins(content, "PK\x03\x04")};
    if (source->is_zip || !check_signature(source)) return source;
    const char *wide = wide_encoding(content), *other = wide != NULL ? wide : narrow_encoding(source, encoding);
    if (other != NULL) {
        source->encoding = other;
        open_converter(source);
    }
    evd_source_rewind(source);
    return source;
}

/* False at bytes that the encoding does not define. */
static bool convert(struct evd_source *source) {
    char *in = (char *)(uintptr_t)source->raw.bytes, *start = source->window + source->text.size_bytes, *out = start;
    size_t in_left = source->raw.size_bytes, out_left = source->window_bytes - source->text.size_bytes;
    bool ok = iconv(source->converter, &in, &in_left, &out, &out_left) != (size_t)-1 || errno == E2BIG;
    source->raw = tail(source->raw, source->raw.size_bytes - in_left);
    /* Windows-1255 and 1258 hold a letter back, in case a combining mark follows. */
    out_left += CHARACTER_BYTES;
    if (source->raw.size_bytes == 0) ok &= iconv(source->converter, NULL, NULL, &out, &out_left) != (size_t)-1;
    source->text.size_bytes += (size_t)(out - start);
    return ok && evd_text_is_utf8((struct evd_text){start, (size_t)(out - start)});
}

struct evd_text evd_source_peek(struct evd_source *source) {
    if (source->window != NULL && !source->failed && source->raw.size_bytes > 0 &&
        source->text.size_bytes <= EVD_TABLE_RECORD_BYTES) {
        source->text.bytes = memmove(source->window, source->text.bytes, source->text.size_bytes);
        if (!convert(source)) fail_at_byte(source, evd_source_offset(source));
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

bool evd_text_decode(struct evd_text content, struct evd_text encoding, struct evd_arena *arena,
                     struct evd_text *ret_text, struct evd_table_refusal *ret_refusal) {
    struct evd_source *source = evd_source_open(content, encoding, (struct evd_page_eviction){0}, arena);
    struct evd_buffer out = evd_buffer_of(arena, content.size_bytes);
    if (source->is_zip) (void)evd_source_failf(source, EVD_ERROR_UNREADABLE_FILE, "The file is not plain text.");
    for (struct evd_text piece; (piece = evd_source_peek(source)).size_bytes > 0;
         evd_source_skip(source, piece.size_bytes))
        evd_buffer_add_text(&out, piece);
    if (source->failed)
        *ret_refusal = source->error;
    else
        *ret_text = evd_text_copy(arena, evd_buffer_text(&out));
    return !source->failed;
}
