#include "domain/search/lexer.h"

#include "evidenced/base/arena.h"
#include "evidenced/base/array.h"
#include "evidenced/domain/references/study_identity.h"

#include <assert.h>
#include <string.h>
#include <utf8proc.h>

enum { CULPRIT_BYTES = 40, CJK_LEAD_BYTE = 0xE3, SOFT_HYPHEN = 0xAD };

void evd_search_fail(struct evd_search_source *source, struct evd_text culprit, const char *message) {
    if (source->error.position > 0) return;
    size_t offset = (size_t)(culprit.bytes - source->text.bytes);
    assert(offset <= source->text.size_bytes);
    struct evd_text shown = evd_text_cut(culprit, CULPRIT_BYTES);
    source->error.length = source->positions[offset + culprit.size_bytes] - source->positions[offset];
    if (shown.size_bytes > 0) shown = evd_text_print(source->arena, "“" EVD_TEXT_FMT "” ", EVD_TEXT_ARG(shown));
    source->error.position = source->positions[offset];
    source->error.message = evd_text_print(source->arena, "At character %zu: " EVD_TEXT_FMT "%s",
                                           source->error.position, EVD_TEXT_ARG(shown), message);
}

/* What word processors and East Asian keyboards make of the syntax. */
static int32_t plain_point(int32_t point) {
    utf8proc_category_t category = utf8proc_category(point);
    if (point >= 0xFF01 && point <= 0xFF5E) return point - 0xFF01 + '!';
    if ((point >= 0x201C && point <= 0x201F) || point == 0xAB || point == 0xBB || point == 0x300C || point == 0x300D)
        return '"';
    if (point == 0x2033 || point == 0x300E || point == 0x300F || (point >= 0x301D && point <= 0x301F)) return '"';
    if ((point >= 0x2018 && point <= 0x201B) || point == 0x2032 || point == '`') return '\'';
    if (point == 0x3001) return ',';
    if (point == 0x2217 || point == 0x204E) return '*';
    if (category == UTF8PROC_CATEGORY_PD || point == 0x2212) return '-';
    return category >= UTF8PROC_CATEGORY_ZS && category <= UTF8PROC_CATEGORY_CC ? ' ' : point;
}

/* Invisible characters are dropped, except a soft hyphen that may end a line: the parser refuses that. */
static bool is_dropped(int32_t point, struct evd_text rest) {
    if (point == SOFT_HYPHEN && rest.size_bytes > 0 && strchr(" \t\r\n", rest.bytes[0]) != NULL) return false;
    return utf8proc_category(point) == UTF8PROC_CATEGORY_CF;
}

static void set_text(struct evd_search_source *source, struct evd_text typed) {
    char *bytes = evd_arena_alloc(source->arena, EVD_SEARCH_QUERY_BYTES + 1);
    uint16_t *positions = EVD_NEW_ARRAY(source->arena, uint16_t, EVD_SEARCH_QUERY_BYTES + 1), position = 1;
    size_t at = 0, size_bytes = 0;
    for (; at < typed.size_bytes; position++) {
        int32_t point;
        utf8proc_ssize_t size =
            utf8proc_iterate((const uint8_t *)typed.bytes + at, (utf8proc_ssize_t)(typed.size_bytes - at), &point);
        if (size <= 0 || at + (size_t)size > EVD_SEARCH_QUERY_BYTES) break;
        at += (size_t)size;
        if (is_dropped(point, (struct evd_text){typed.bytes + at, typed.size_bytes - at})) continue;
        for (size = utf8proc_encode_char(plain_point(point), (uint8_t *)bytes + size_bytes); size > 0; size--)
            positions[size_bytes++] = position;
    }
    positions[size_bytes] = position;
    source->positions = positions;
    source->text = (struct evd_text){bytes, size_bytes};
    if (at < typed.size_bytes)
        evd_search_fail(source, (struct evd_text){bytes + size_bytes, 0}, "a query is at most 4,000 bytes of UTF-8.");
}

static bool ends_word(char c) {
    return c == '\0' || strchr(" ()[]\"", c) != NULL;
}

static bool is_ovid_code(const char *at) {
    struct evd_text code = {at, strspn(at, LETTERS)};
    return code.size_bytes == 2 && (evd_search_scope_named(code, OVID).fields != 0 || evd_search_is_among(code, "fs"));
}

/* Typesetting puts spaces into a suffix: `. ti, ab.` Their size after this dot, colon or comma, or 0 in prose. */
static size_t gap_bytes(const char *at) {
    size_t size = strspn(at + 1, " ");
    const char *code = at + 1 + size;
    return strspn(code, LOWER) == 2 && is_ovid_code(code) && (*at == ',' || code[2] == '.' || code[2] == ',') ? size
                                                                                                              : 0;
}

/* The size of Ovid's `.ti,ab.` or Embase's `:ti,ab` here, or 0. Without its last dot, `.uk` is part of a word. */
static size_t suffix_bytes(const char *at) {
    size_t size = 0;
    if (*at != '.' && *at != ':') return 0;
    do {
        size += gap_bytes(at + size);
        if (strspn(at + size + 1, LETTERS) != 2) return 0;
        size += 3;
    } while (at[size] == ',' || (at[size] == '.' && is_ovid_code(at + size + 1)));
    if (at[size] == '.') return ends_word(at[size + 1]) ? size + 1 : 0;
    bool is_tag = *at == ':' || size > 3 || is_ovid_code(at + 1);
    return is_tag && ends_word(at[size]) ? size : 0;
}

/* The code for years combines with no other. */
static struct evd_search_scope suffix_scope(struct evd_text suffix) {
    struct evd_search_scope all = {.dialect = suffix.bytes[0] == '.' ? OVID : COCHRANE};
    for (size_t at = 1; at + 2 <= suffix.size_bytes; at += 3) {
        at += strspn(suffix.bytes + at, " ");
        struct evd_search_scope one = evd_search_scope_named((struct evd_text){suffix.bytes + at, 2}, all.dialect);
        if (one.fields == 0 || (all.fields | one.fields) > IN_YEAR) return (struct evd_search_scope){0};
        all.fields |= one.fields;
        all.whole_fields |= one.whole_fields;
    }
    return all;
}

/* The size of a DOI or a link here, or 0. These hold colons and parentheses. */
static size_t identifier_bytes(const char *at, struct evd_arena *arena) {
    size_t size = 0, depth = 0;
    bool is_link = strncmp(at, "http://", strlen("http://")) == 0 || strncmp(at, "https://", strlen("https://")) == 0;
    if (!is_link && strncmp(at, "10.", strlen("10.")) != 0) return 0;
    for (; !ends_word(at[size]) || at[size] == '(' || (at[size] == ')' && depth > 0); size++) {
        if (at[size] == '(') depth++;
        if (at[size] == ')') depth--;
    }
    return is_link || evd_study_identity_normalise(EVD_IDENTITY_DOI, (struct evd_text){at, size}, arena).bytes != NULL
               ? size
               : 0;
}

bool evd_search_ends_term(enum evd_search_token_kind kind) {
    return kind == TOKEN_WORD || kind == TOKEN_QUOTED || kind == TOKEN_CLOSE || kind == TOKEN_TAG;
}

/* Adds the comparison after PUBYEAR to its token. */
static bool take_comparison(struct evd_search_token *token, const char *at) {
    static const char *const comparisons[][2] = {
        {">|aft", ">"}, {"<|bef", "<"}, {"=|is", ""}, {">=", ">="}, {"<=", "<="}};
    const struct evd_text sign = {at, strspn(at, "<=>" LETTERS)};
    for (size_t i = 0; i < EVD_COUNT_OF(comparisons); i++)
        if (evd_search_is_among(sign, comparisons[i][0])) token->comparison = comparisons[i][1];
    token->text.size_bytes = (size_t)(at - token->text.bytes) + sign.size_bytes;
    return token->comparison != NULL;
}

/*
 * Reads a field's name. The token's scope has no fields unless the name is supported and cannot be prose, as it is in
 * "blood type: a" or "in ALL (a)".
 */
static struct evd_search_token read_field(const char *at, enum evd_search_token_kind previous) {
    const struct evd_text name = {at, strspn(at, LETTERS "-")};
    const char *end = at + name.size_bytes, *sign = end + strspn(end, " ");
    struct evd_search_token token = {.kind = TOKEN_FIELD, .text = {at, (size_t)(sign - at) + 1}};
    if (*end == ':') {
        token.scope = evd_search_scope_named(name, OURS);
        if (evd_text_equal(name, EVD_TEXT("TOPIC"))) token.scope = evd_search_scope_named(name, WEB_OF_SCIENCE);
        if (previous == TOKEN_WORD && end[1] == ' ' && evd_search_is_among(name, "type|language|heading|headings"))
            token.scope.fields = 0;
    } else if (*sign == '(') {
        token.text = name;
        bool is_code = sign == end || strspn(at, UPPER) == name.size_bytes || strspn(at, LETTERS) < name.size_bytes;
        if (is_code && previous != TOKEN_WORD) token.scope = evd_search_scope_named(name, SCOPUS);
    } else if (evd_search_is_among(name, "pubyear")) {
        if (take_comparison(&token, sign)) token.scope = evd_search_scope_named(name, SCOPUS);
    } else if (*sign == '=') {
        token.scope = evd_search_scope_named(name, WEB_OF_SCIENCE);
    }
    return token;
}

/* Ovid's Stroke/ */
static bool is_heading_slash(const char *at) {
    return at[0] == '/' && ends_word(at[1]);
}

/* A comma joins 1,000 and 2,4-D. It separates PMIDs, and Chinese words, which have no space after it. */
static bool ends_list_item(const char *word, size_t size) {
    return size > 0 && strchr(",;", word[size - 1]) != NULL &&
           ((unsigned char)word[size] >= CJK_LEAD_BYTE || strspn(word, DIGITS) >= PMID_DIGITS);
}

static struct evd_search_token read_word(struct evd_search_source *source, const char *at,
                                         enum evd_search_token_kind previous) {
    struct evd_search_token token = {.kind = TOKEN_WORD, .text = {at, identifier_bytes(at, source->arena)}};
    token.is_identifier = token.text.size_bytes > 0;
    if (token.is_identifier) return token;
    const struct evd_search_token field = read_field(at, previous);
    if (field.scope.fields != 0) return field;
    size_t size = 1;
    while (!ends_word(at[size]) && suffix_bytes(at + size) == 0 && !is_heading_slash(at + size) &&
           !ends_list_item(at, size))
        size++;
    token.text.size_bytes = size;
    if (evd_search_is_among(token.text, "and")) token.kind = TOKEN_AND;
    if (evd_search_is_among(token.text, "or")) token.kind = TOKEN_OR;
    if (evd_search_is_among(token.text, "not")) token.kind = TOKEN_NOT;
    /* "do not resuscitate" would otherwise lose exactly the studies that were sought. */
    if (token.kind == TOKEN_NOT && at[1] == 'o' && (previous == TOKEN_WORD || previous == TOKEN_END))
        evd_search_fail(source, token.text,
                        "could be a word or an operator. Write NOT to exclude, or put the phrase in quotes.");
    return token;
}

static struct evd_search_token read_token(struct evd_search_source *source, const char *at,
                                          enum evd_search_token_kind previous) {
    struct evd_search_token token = {.kind = TOKEN_TAG, .text = {at, 1}};
    if (*at == '(' || *at == ')') {
        token.kind = *at == '(' ? TOKEN_OPEN : TOKEN_CLOSE;
    } else if (*at == ']') {
        evd_search_fail(source, token.text, "was never opened.");
    } else if (*at == '"' || *at == '[') {
        struct evd_text inside = {at + 1, strcspn(at + 1, *at == '"' ? "\"" : "]")};
        if (inside.bytes[inside.size_bytes] == '\0') evd_search_fail(source, token.text, "is never closed.");
        if (*at == '"') return (struct evd_search_token){.kind = TOKEN_QUOTED, .text = inside};
        token.text.size_bytes = inside.size_bytes + 2;
        token.scope = evd_search_scope_named(evd_text_trim(inside), PUBMED);
    } else if (is_heading_slash(at) && evd_search_ends_term(previous) && at[-1] != ' ') {
        token.scope = evd_search_scope_named(EVD_TEXT("sh"), OVID);
    } else {
        token.text.size_bytes = suffix_bytes(at);
        if (token.text.size_bytes == 0) return read_word(source, at, previous);
        token.scope = suffix_scope(token.text);
    }
    if (evd_text_starts_with(token.text, EVD_TEXT("[mp=")))
        evd_search_fail(source, token.text, "is a note that Ovid adds. Delete it.");
    if (token.kind != TOKEN_TAG || token.scope.fields != 0) return token;
    const char *name = at + 1 + strspn(at + 1, " ");
    bool is_heading =
        evd_search_is_among((struct evd_text){name, strspn(name, LETTERS)}, "mh|mesh|majr|sh|subheading|fs|mj");
    evd_search_fail(source, token.text,
                    is_heading ? NEEDS_THESAURUS : "is not a supported field tag. Use quotes for plain text.");
    return token;
}

const struct evd_search_token *evd_search_tokenize(struct evd_search_source *source, struct evd_text typed) {
    set_text(source, typed);
    struct evd_search_token *tokens =
        EVD_NEW_ARRAY(source->arena, struct evd_search_token, source->text.size_bytes + 2);
    size_t count = 1;
    const char *at = source->text.bytes;
    tokens[0] = (struct evd_search_token){.kind = TOKEN_END, .text = {at, 0}};
    for (at += strspn(at, " "); *at != '\0'; at += strspn(at, " ")) {
        struct evd_search_token token = read_token(source, at, tokens[count - 1].kind);
        if (source->error.position > 0) break;
        at = token.text.bytes + token.text.size_bytes + (token.kind == TOKEN_QUOTED);
        bool is_punctuation = token.kind == TOKEN_WORD && strspn(token.text.bytes, ".,;&") >= token.text.size_bytes;
        if (!is_punctuation) tokens[count++] = token;
    }
    tokens[count] = (struct evd_search_token){.kind = TOKEN_END, .text = {at, 0}};
    return tokens + 1;
}

const struct evd_search_token *evd_search_operand_end(const struct evd_search_token *token, bool is_one_word) {
    if (token->kind == TOKEN_WORD && !is_one_word) {
        while (token->kind == TOKEN_WORD)
            token++;
        return token;
    }
    for (size_t depth = 0; token->kind != TOKEN_END; token++) {
        if (token->kind == TOKEN_OPEN) depth++;
        if (token->kind == TOKEN_CLOSE) depth--;
        if (depth == 0) return token + 1;
    }
    return token;
}
