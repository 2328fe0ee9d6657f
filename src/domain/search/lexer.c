#include "domain/search/lexer.h"

#include "evidenced/base/arena.h"
#include "evidenced/domain/references/study_identity.h"

#include <assert.h>
#include <string.h>
#include <utf8proc.h>

#define LOWER   "abcdefghijklmnopqrstuvwxyz"
#define LETTERS LOWER "ABCDEFGHIJKLMNOPQRSTUVWXYZ"
#define DIGITS  "0123456789"

#define SUBHEADINGS                                                                                                    \
    "aa|ab|ad|ae|ag|ah|ai|an|bi|bl|bs|cf|ch|ci|cl|cn|co|cy|de|df|dg|dh|di|dt|ec|ed|eh|em|en|ep|es|et|gd|ge|hi|im|in|"  \
    "ip|ir|lj|me|mi|mj|mo|mt|nu|og|pa|pc|pd|ph|pk|po|pp|ps|px|py|re|rh|rt|sc|sd|sn|st|su|td|th|tm|to|tr|tu|ul|ur|ve|"  \
    "vi"

enum { CULPRIT_BYTES = 40, CJK_LEAD_BYTE = 0xE3, SOFT_HYPHEN = 0xAD };

void evd_search_fail(struct evd_search_source *source, struct evd_text culprit, const char *message) {
    if (source->error.position > 0) return;
    size_t offset = (size_t)(culprit.bytes - source->text.bytes);
    assert(offset <= source->text.size_bytes);
    struct evd_text shown = evd_text_cut(culprit, CULPRIT_BYTES);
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

/* `names` are separated by bars. */
static bool is_among(struct evd_text name, const char *names) {
    while (*names != '\0') {
        size_t size = strcspn(names, "|");
        if (evd_text_equal_ignoring_case(name, (struct evd_text){names, size})) return true;
        names += size + (names[size] == '|');
    }
    return false;
}

enum dialect { OURS, PUBMED, OVID, DIALECTS };

/* 0 for an unknown name. */
static unsigned fields_named(struct evd_text name, enum dialect dialect) {
    static const struct {
        unsigned fields;
        const char *names[DIALECTS];
    } table[] = {
        {IN_TITLE, {"title", "ti|title", "ti"}},
        {IN_ABSTRACT, {"abstract", "ab|abstract", "ab"}},
        {IN_AUTHORS, {"author|authors", "au|author", "au"}},
        {IN_KEYWORDS, {"keyword|keywords", "ot|other term", "kw|kf"}},
        {IN_JOURNAL, {"journal", "ta|journal", "jn|jw"}},
        {IN_TITLE | IN_ABSTRACT, {"", "", "tw"}},
        {IN_TEXT, {"", "tiab|title/abstract|tw|text word", "mp"}},
        {IN_DEFAULT | IN_JOURNAL, {"", "all|all fields", "af"}},
        {IN_YEAR, {"year", "dp|pdat", "yr"}},
        {IN_DOI, {"doi", "doi", ""}},
        {IN_PMID, {"pmid", "pmid|uid", ""}},
    };
    for (size_t i = 0; i < sizeof table / sizeof *table; i++)
        if (is_among(name, table[i].names[dialect])) return table[i].fields;
    return 0;
}

static bool ends_word(char c) {
    return c == '\0' || strchr(" ()[]\"", c) != NULL;
}

static bool is_ovid_code(const char *at) {
    struct evd_text code = {at, strspn(at, LETTERS)};
    return code.size_bytes == 2 && (fields_named(code, OVID) != 0 || is_among(code, "pt|sh|fs|hw"));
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
    } while (at[size] == ',');
    if (at[size] == '.') return ends_word(at[size + 1]) ? size + 1 : 0;
    bool is_tag = *at == ':' || size > 3 || is_ovid_code(at + 1);
    return is_tag && ends_word(at[size]) ? size : 0;
}

static unsigned suffix_fields(struct evd_text suffix) {
    unsigned all = 0;
    for (size_t at = 1; at + 2 <= suffix.size_bytes; at += 3) {
        at += strspn(suffix.bytes + at, " ");
        unsigned fields = fields_named((struct evd_text){suffix.bytes + at, 2}, OVID);
        if (fields == 0) return 0;
        all |= fields;
    }
    return all > IN_YEAR ? 0 : all;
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

/* adj, adj3, NEAR/3, W/3, NEXT. N2 and W3 are also ordinary words, so they count only between two terms. */
static bool is_proximity(struct evd_text word, bool follows_term) {
    struct evd_text name = {word.bytes, strspn(word.bytes, LETTERS)};
    size_t slash = word.bytes[name.size_bytes] == '/', digits = strspn(word.bytes + name.size_bytes + slash, DIGITS);
    if (name.size_bytes + slash + digits != word.size_bytes) return false;
    if (is_among(name, "adj")) return true;
    if (digits == 0)
        return follows_term && is_among(name, "near|next|same|xor") && strcspn(word.bytes, LOWER) >= name.size_bytes;
    const char *after = word.bytes + word.size_bytes;
    after += strspn(after, " ");
    return is_among(name, "near|next|pre|n|w") &&
           (slash > 0 || (follows_term && digits == 1 && *after != '\0' && *after != ')'));
}

static bool is_heading(struct evd_text word) {
    size_t slash = strcspn(word.bytes, "/");
    if (slash == 0 || slash >= word.size_bytes) return false;
    struct evd_text code = {word.bytes + slash + 1, strspn(word.bytes + slash + 1, LETTERS)};
    if (slash + 1 + code.size_bytes < word.size_bytes && code.bytes[code.size_bytes] != ',') return false;
    /* PK/PD and Ag/Ab are no headings. */
    return code.size_bytes == 0 ? slash + 1 == word.size_bytes : slash > 2 && is_among(code, "exp|" SUBHEADINGS);
}

/* Why an unquoted word cannot be searched for as it is, or NULL. */
static const char *word_problem(struct evd_text word, enum evd_search_token_kind previous) {
    bool follows_term =
        previous == TOKEN_WORD || previous == TOKEN_QUOTED || previous == TOKEN_CLOSE || previous == TOKEN_TAG;
    size_t letters = strspn(word.bytes, LETTERS);
    struct evd_text name = {word.bytes, letters};
    char first = word.bytes[0], after_name = word.bytes[letters], after = word.bytes[word.size_bytes];
    if (is_proximity(word, follows_term))
        return "is a proximity operator, which is not supported. Use AND or a phrase, or put the word in quotes.";
    if (first == '#' || (after_name == '/' && is_among(name, "or|and") && strspn(word.bytes + letters + 1, DIGITS) > 0))
        return "refers to lines of a search history. Write out their terms.";
    if (is_heading(word) || (first == '/' && previous == TOKEN_QUOTED))
        return "marks a subject heading, and there is no thesaurus here. Use keyword:, or quotes for plain text.";
    if ((letters > 1 && (after_name == '=' ||
                         (after_name == ':' && (letters + 1 < word.size_bytes || after == '(' || after == '"')))) ||
        (after == '(' && is_among(word, "title|abs|key|title-abs|title-abs-key|ti|ab|tiab|noft|mainsubject")) ||
        (!follows_term && after == ' ' && strspn(word.bytes, "ABHIMTUX") == 2 && is_among(word, "ti|ab|mh|au|tx")))
        return "names no known field. Use title:, abstract:, author:, journal:, keyword: or year:, or put it in "
               "quotes.";
    if (first == '\'' || first == '{') return "begins a phrase. Use double quotes.";
    if (first == '!' ||
        (first == '-' && previous != TOKEN_FIELD && previous != TOKEN_CLOSE && (word.size_bytes > 1 || after != ' ')))
        return "does not exclude anything. Use NOT, or put it in quotes.";
    if (letters > 1 && letters + 1 == word.size_bytes && (after_name == '!' || after_name == '%'))
        return "ends in another database's wildcard. Write * instead, or delete the sign.";
    if (strcspn(word.bytes, "|~^") < word.size_bytes || is_among(word, "andnot|butnot"))
        return "has an operator that is not supported. Use AND, OR or NOT.";
    return NULL;
}

/* A comma joins 1,000 and 2,4-D. It separates PMIDs, and Chinese words, which have no space after it. */
static bool ends_list_item(const char *word, size_t size) {
    return size > 0 && strchr(",;", word[size - 1]) != NULL &&
           ((unsigned char)word[size] >= CJK_LEAD_BYTE || strspn(word, DIGITS) >= PMID_DIGITS);
}

static struct evd_search_token read_word(struct evd_search_source *source, const char *at,
                                         enum evd_search_token_kind previous) {
    struct evd_search_token token = {.kind = TOKEN_WORD, .text = {at, identifier_bytes(at, source->arena)}};
    if (token.text.size_bytes > 0) return token;
    size_t size = strspn(at, LETTERS);
    unsigned fields = at[size] == ':' ? fields_named((struct evd_text){at, size}, OURS) : 0;
    if (fields != 0) return (struct evd_search_token){.kind = TOKEN_FIELD, .text = {at, size + 1}, .fields = fields};
    while (!ends_word(at[size]) && suffix_bytes(at + size) == 0 && !ends_list_item(at, size))
        size++;
    assert(size > 0);
    token.text.size_bytes = size;
    if (is_among(token.text, "and")) token.kind = TOKEN_AND;
    if (is_among(token.text, "or")) token.kind = TOKEN_OR;
    if (is_among(token.text, "not")) token.kind = TOKEN_NOT;
    const char *problem = word_problem(token.text, previous);
    /* "do not resuscitate" would otherwise lose exactly the studies that were sought. */
    if (token.kind == TOKEN_NOT && at[1] == 'o' && (previous == TOKEN_WORD || previous == TOKEN_END))
        problem = "could be a word or an operator. Write NOT to exclude, or put the phrase in quotes.";
    if (problem != NULL) evd_search_fail(source, token.text, problem);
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
        token.fields = fields_named(evd_text_trim(inside), PUBMED);
    } else {
        token.text.size_bytes = suffix_bytes(at);
        if (token.text.size_bytes == 0) return read_word(source, at, previous);
        token.fields = suffix_fields(token.text);
    }
    if (evd_text_starts_with(token.text, EVD_TEXT("[mp=")))
        evd_search_fail(source, token.text, "is a note that Ovid adds. Delete it.");
    if (token.kind == TOKEN_TAG && token.fields == 0)
        evd_search_fail(source, token.text,
                        "is not a supported field tag. Use keyword: for subject headings, or quotes for plain text.");
    return token;
}

const struct evd_search_token *evd_search_tokenize(struct evd_search_source *source, struct evd_text typed) {
    set_text(source, typed);
    struct evd_search_token *tokens =
        EVD_NEW_ARRAY(source->arena, struct evd_search_token, source->text.size_bytes + 1);
    size_t count = 0;
    const char *at = source->text.bytes;
    for (at += strspn(at, " "); *at != '\0'; at += strspn(at, " ")) {
        struct evd_search_token token = read_token(source, at, count == 0 ? TOKEN_END : tokens[count - 1].kind);
        if (source->error.position > 0) break;
        at = token.text.bytes + token.text.size_bytes + (token.kind == TOKEN_QUOTED);
        bool is_punctuation = token.kind == TOKEN_WORD && strspn(token.text.bytes, ".,;&") >= token.text.size_bytes;
        if (!is_punctuation) tokens[count++] = token;
    }
    tokens[count] = (struct evd_search_token){.kind = TOKEN_END, .text = {at, 0}};
    return tokens;
}
