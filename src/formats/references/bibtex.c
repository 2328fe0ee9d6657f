/*
 * BibTeX and BibLaTeX entries. A malformed entry is refused alone; reading resumes at the next one.
 */
#include "formats/references/references_private.h"

enum { MAX_MACROS = 4096, VALUE_BYTES = 256 * 1024, TYPE_BYTES = 40 };

struct macro {
    struct evd_text name, value;
};

struct bibtex_parser {
    int64_t line, last_number;
    struct evd_text rest; /* of the entry being read */
    struct evd_buffer raw, decoded;
    struct macro macros[MAX_MACROS];
    size_t macro_count;
};

static const char spaces[] = " \t\r\n";

bool evd_bibtex_detect(struct evd_text text) {
    if (!consume(&text, "@") || span_letters(text) == 0) return false;
    size_t at = 0;
    while (at < TYPE_BYTES && (is_letter(char_at(text, at)) || is_among(char_at(text, at), " \t-_")))
        at++;
    return char_at(text, at + span(tail(text, at), spaces)) == '{' ||
           (char_at(text, at) == '(' && at <= span_letters(text) + 1);
}

/* Skip the given characters, white space and comments. */
static void skip(struct evd_text *rest, const char *also) {
    for (size_t before = 0; before != rest->size_bytes;) {
        before = rest->size_bytes;
        *rest = tail(*rest, span(*rest, spaces));
        *rest = tail(*rest, span(*rest, also));
        (void)consume(rest, NO_BREAK_SPACE);
        if (begins(*rest, "%")) (void)take_line(rest);
    }
}

/* Read `{…}` or `"…"`. An unbalanced brace stops at the next entry instead of swallowing it. */
static bool read_delimited(struct evd_text *rest, struct evd_text *ret_value) {
    struct evd_text body = tail(*rest, 1);
    bool is_quoted = begins(*rest, "\"");
    size_t depth = 0, at = 0;
    for (; at < body.size_bytes; at++) {
        char c = body.bytes[at];
        if (c == '@' && is_among(char_at(body, at - 1), "\r\n") && evd_bibtex_detect(tail(body, at))) break;
        if (depth == 0 && c == (is_quoted ? '"' : '}')) {
            *rest = tail(body, at + 1);
            *ret_value = head(body, at);
            /* Publishers leave quotes inside quoted values unescaped. */
            if (!is_quoted || is_among(char_at(*rest, span(*rest, spaces)), ",#})")) return true;
        }
        if (c == '\\') at++;
        if (c == '{') depth++;
        if (c == '}' && depth > 0) depth--;
    }
    *rest = tail(body, at);
    return false;
}

static struct evd_text expand(const struct bibtex_parser *parser, struct evd_text name) {
    for (size_t i = parser->macro_count; i > 0; i--)
        if (evd_text_equal_ignoring_case(parser->macros[i - 1].name, name)) return parser->macros[i - 1].value;
    return name;
}

/* Parts joined by `#`, into parser->raw. */
static bool read_value(struct bibtex_parser *parser) {
    parser->raw.size_bytes = 0;
    do {
        struct evd_text part;
        skip(&parser->rest, "");
        if (is_among(char_at(parser->rest, 0), "{\"")) {
            if (!read_delimited(&parser->rest, &part)) return false;
        } else {
            part = until(parser->rest, ",#})\r\n");
            parser->rest = tail(parser->rest, part.size_bytes);
            if (contains(part, "{")) return false;
            part = expand(parser, strip(part));
        }
        if (parser->raw.size_bytes < VALUE_BYTES) evd_buffer_add_text(&parser->raw, evd_text_cut(part, VALUE_BYTES));
        skip(&parser->rest, "");
    } while (consume(&parser->rest, "#"));
    return true;
}

/* Size of the first name in a list: up to an `and` outside braces. */
static size_t first_author(struct evd_text names) {
    int depth = 0;
    for (size_t at = 0; at < names.size_bytes; at++) {
        depth += (names.bytes[at] == '{') - (names.bytes[at] == '}');
        if (depth == 0 && is_among(char_at(names, at - 1), " \t\r\n\xA0") && begins(tail(names, at), "and") &&
            (is_among(char_at(names, at + 3), spaces) || begins(tail(names, at + 3), NO_BREAK_SPACE)))
            return at;
    }
    return names.size_bytes;
}

/* Links, identifiers and page ranges are not typeset: only their escapes go. */
static void decode_verbatim(struct evd_text text, bool is_range, struct evd_buffer *out) {
    while (text.size_bytes > 0) {
        if (consume(&text, "\\url")) continue;
        if (is_range &&
            (consume(&text, " -- ") || consume(&text, "--") || consume(&text, " – ") || consume(&text, "–"))) {
            evd_buffer_add_byte(out, '-');
        } else if (consume(&text, "\\textunderscore")) {
            evd_buffer_add_byte(out, '_');
        } else {
            if (!is_among(text.bytes[0], "\\{}")) evd_buffer_add_byte(out, (uint8_t)text.bytes[0]);
            text = tail(text, 1);
        }
    }
}

static void add_editors(struct evd_record_builder *builder, struct bibtex_parser *parser, struct evd_text name) {
    for (struct evd_text rest = evd_buffer_text(&parser->raw); rest.size_bytes > 0;) {
        size_t size = first_author(rest);
        parser->decoded.size_bytes = 0;
        evd_latex_decode(head(rest, size), &parser->decoded);
        evd_builder_add_parsed(builder, EVD_REFERENCE_EDITORS, name, evd_buffer_text(&parser->decoded));
        rest = tail(rest, size + strlen("and"));
    }
}

static void add_field(struct evd_references *references, struct bibtex_parser *parser, struct evd_text name) {
    for (struct evd_text rest = evd_buffer_text(&parser->raw); rest.size_bytes > 0;) {
        struct evd_text part = equals(name, "author") ? head(rest, first_author(rest)) : rest;
        rest = tail(rest, part.size_bytes + strlen("and"));
        parser->decoded.size_bytes = 0;
        if (is_listed(name, "url|doi|ee|howpublished|pages"))
            decode_verbatim(part, equals(name, "pages"), &parser->decoded);
        else
            evd_latex_decode(part, &parser->decoded);
        evd_builder_add_named(&references->builder, name, evd_buffer_text(&parser->decoded));
    }
    if (equals(name, "editor")) add_editors(&references->builder, parser, name);
    if (is_listed(name, "file|pdf|local-url"))
        evd_builder_add_parsed(&references->builder, EVD_REFERENCE_ATTACHMENTS, name, evd_buffer_text(&parser->raw));
}

static void add_macro(struct evd_source *source, struct bibtex_parser *parser, struct evd_text name) {
    enum { MACRO_BYTES = 2000 };
    if (parser->macro_count == MAX_MACROS || name.size_bytes + parser->raw.size_bytes > MACRO_BYTES)
        evd_source_failf(source, EVD_ERROR_UNREADABLE_FILE,
                         "Line %lld: A file may define %d @string macros of up to %d bytes.", (long long)parser->line,
                         MAX_MACROS, MACRO_BYTES);
    else
        parser->macros[parser->macro_count++] = (struct macro){
            evd_text_copy(source->arena, name), evd_text_copy(source->arena, evd_buffer_text(&parser->raw))};
}

/* A field after the closing brace shows that a surplus brace ended the entry early. */
static bool starts_with_field(struct evd_text text) {
    skip(&text, ",");
    text = tail(text, span_letters(text));
    return char_at(text, span(text, " \t")) == '=' && !begins(text, "==");
}

/* From the opening brace to the closing one. False if the entry is malformed. */
static bool read_entry(struct evd_references *references, struct bibtex_parser *parser, bool is_macro) {
    const char *closing = begins(parser->rest, "(") ? ")" : "}";
    parser->rest = tail(parser->rest, 1);
    /* The key may be missing, or hold spaces, commas and braces. It ends at the last comma before the first field. */
    struct evd_text key = until(parser->rest, "=@");
    while (key.size_bytes > 0 && key.bytes[key.size_bytes - 1] != ',')
        key.size_bytes--;
    if (key.size_bytes > 0)
        evd_builder_add_named(&references->builder, EVD_TEXT("citationKey"), head(key, key.size_bytes - 1));
    parser->rest = tail(parser->rest, key.size_bytes);
    for (;;) {
        skip(&parser->rest, ",");
        if (consume(&parser->rest, closing)) return !starts_with_field(parser->rest);
        struct evd_text name = until(parser->rest, "=@{}");
        parser->rest = tail(parser->rest, name.size_bytes);
        for (struct evd_text lines = strip(name); lines.size_bytes > 0;)
            name = take_line(&lines); /* drop stray text above it */
        if (!consume(&parser->rest, "=") || !read_value(parser)) return false;
        if (is_macro)
            add_macro(references->source, parser, strip(name));
        else
            add_field(references, parser, strip(name));
    }
}

/* Consume `text` up to parser->rest. */
static void advance(struct evd_source *source, struct bibtex_parser *parser, struct evd_text text) {
    struct evd_text used = head(text, text.size_bytes - parser->rest.size_bytes);
    struct evd_table_place place = {.in_lines = true, .row = parser->line};
    if (used.size_bytes > EVD_TABLE_RECORD_BYTES)
        evd_source_fail(source, EVD_ERROR_RECORD_TOO_LARGE, place, EVD_TABLE_RECORD_BYTES);
    if (has_nul(used)) evd_source_fail(source, EVD_ERROR_NUL_BYTE, place, 0);
    for (size_t i = 0; i < used.size_bytes; i++)
        parser->line += used.bytes[i] == '\n' || (used.bytes[i] == '\r' && char_at(text, i + 1) != '\n');
    evd_source_skip(source, used.size_bytes);
}

static bool next_entry(struct evd_references *references, struct evd_reference_row *ret_row) {
    struct bibtex_parser *parser = references->parser;
    for (struct evd_text text; (text = evd_source_peek(references->source)).size_bytes > 0;) {
        int64_t first = parser->line;
        bool is_entry = false, is_whole = false;
        if (evd_bibtex_detect(text)) {
            struct evd_text type = until(text, "{("), ignored;
            parser->rest = tail(text, type.size_bytes);
            type = strip(type);
            is_entry = !is_listed(type, "@comment|@preamble|@string");
            evd_builder_begin(&references->builder);
            evd_builder_add_parsed(&references->builder, EVD_REFERENCE_TYPE, EVD_TEXT(""), type);
            is_whole = is_entry || equals(type, "@string") ? read_entry(references, parser, !is_entry)
                                                           : read_delimited(&parser->rest, &ignored);
        } else {
            parser->rest = tail(text, 1 + find_any(tail(text, 1), begins(text, "%") ? "\r\n" : "@%\r\n"));
            struct evd_text ignored = strip(head(text, text.size_bytes - parser->rest.size_bytes));
            if (evd_tagged_detect(ignored) != NULL || evd_references_starts_table(references, ignored))
                return evd_references_fail_mixed(references, first + is_among(text.bytes[0], "\r\n"));
        }
        advance(references->source, parser, text);
        if (!is_entry) continue;
        /* Row numbers must increase, even where entries share a line. */
        if (first <= parser->last_number) first = parser->last_number + 1;
        parser->last_number = parser->line > first ? parser->line : first;
        *ret_row = evd_builder_finish(&references->builder, first, parser->last_number);
        if (!is_whole) evd_builder_refuse(&references->builder, ret_row, EVD_ERROR_MALFORMED_ENTRY);
        return true;
    }
    return false;
}

void evd_bibtex_open(struct evd_references *references) {
    struct bibtex_parser *parser = references->parser = EVD_NEW(references->source->arena, struct bibtex_parser);
    parser->line = 1;
    evd_buffer_init(&parser->raw, references->source->arena, 0);
    evd_buffer_init(&parser->decoded, references->source->arena, 0);
    references->format = "bibtex";
    references->next = next_entry;
    references->builder.vocabulary = &evd_vocabulary_bibtex;
    references->builder.in_lines = true;
}
