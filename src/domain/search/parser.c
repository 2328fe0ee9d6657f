/*
 * Recursive descent over the tokens:
 *
 *   query   = factor {OR factor} | factor {[AND] factor}
 *   factor  = [NOT] operand
 *   operand = FIELD (WORD | QUOTED | group) | (WORD {WORD} | QUOTED | group) [TAG]
 *   group   = OPEN query CLOSE
 *
 * OR does not mix with AND, because PubMed reads from left to right, Ovid takes AND first and Scopus OR.
 * `fields` is 0 where the query names none. After an error, results are NULL or incomplete.
 */
#include "domain/search/lexer.h"
#include "evidenced/base/arena.h"
#include "evidenced/base/array.h"
#include "evidenced/base/ascii.h"
#include "evidenced/domain/references/study_identity.h"
#include "evidenced/domain/references/subjects.h"

#include <assert.h>
#include <string.h>

enum { LAST_YEAR = 9999, DOI_PREFIX_BYTES = 7 };

struct parser {
    struct evd_search_source source;
    const struct evd_search_token *token;
    size_t depth, words;
    struct evd_search_scope scope; /* of the enclosing field or tag */
    const char *comparison;        /* of the latest field */
    unsigned dialects;             /* a bit for each that has named a field so far */
};

static struct evd_search_query *parse_query(struct parser *parser, unsigned fields);

static struct evd_search_query *fail(struct parser *parser, struct evd_text culprit, const char *message) {
    evd_search_fail(&parser->source, culprit, message);
    return NULL;
}

/* Are adjacent words a phrase? In Scopus and Web of Science they are not, except in a name. */
static bool joins_words(struct evd_search_scope scope) {
    if (scope.dialect != SCOPUS && scope.dialect != WEB_OF_SCIENCE) return scope.dialect != OURS;
    return scope.fields == IN_AUTHORS || scope.fields == IN_TYPES ||
           (scope.fields == IN_JOURNAL && scope.dialect == WEB_OF_SCIENCE);
}

static bool take(struct evd_text *text, const char *prefix) {
    if (!evd_text_starts_with(*text, evd_text_from(prefix))) return false;
    *text = (struct evd_text){text->bytes + strlen(prefix), text->size_bytes - strlen(prefix)};
    return true;
}

static int take_year(struct evd_text *text) {
    int year = evd_search_year_of(evd_text_cut(*text, YEAR_DIGITS));
    if (year > 0) *text = (struct evd_text){text->bytes + YEAR_DIGITS, text->size_bytes - YEAR_DIGITS};
    return year;
}

static struct evd_search_query *years_of(struct parser *parser, struct evd_text text) {
    struct evd_text rest = text;
    if (parser->comparison != NULL)
        rest = evd_text_print(parser->source.arena, "%s" EVD_TEXT_FMT, parser->comparison, EVD_TEXT_ARG(text));
    bool is_after = take(&rest, ">"), is_before = !is_after && take(&rest, "<");
    int gap = (is_after || is_before) && !take(&rest, "=");
    int first = take_year(&rest), last = 0, from = first, to = first;
    if (is_after || is_before) {
        from = is_after ? first + gap : 1;
        to = is_after ? LAST_YEAR : first - gap;
    } else if (take(&rest, "-") || take(&rest, "..") || take(&rest, ":")) {
        last = take_year(&rest);
        from = first > 0 ? first : 1;
        to = last > 0 ? last : LAST_YEAR;
    }
    const struct evd_search_token *next = parser->token;
    bool is_split =
        next->kind == TOKEN_WORD && (strchr("-:.", next->text.bytes[0]) != NULL || evd_search_year_of(next->text) > 0 ||
                                     evd_text_equal_ignoring_case(next->text, EVD_TEXT("to")));
    if (rest.size_bytes > 0 || first + last == 0 || from > to || is_split)
        return fail(parser, text, "is not a whole year or range. Write 2020, 2015-2020 or >=2015, without spaces.");
    return evd_search_years_new(from, to, parser->source.arena);
}

/* Inside quotes, a question mark that ends a word and a dollar sign that begins one are punctuation. */
static void check_wildcards(struct parser *parser, struct evd_text text, size_t prefixes) {
    bool is_quoted = text.bytes > parser->source.text.bytes && text.bytes[-1] == '"';
    size_t truncations = 0;
    for (size_t at = 0; at < text.size_bytes; at++) {
        char c = text.bytes[at];
        bool begins = at == 0 || text.bytes[at - 1] == ' ';
        bool ends = at + 1 == text.size_bytes || strchr(" :.]", text.bytes[at + 1]) != NULL;
        truncations += c == '*' || (c == '$' && !begins);
        if ((c == '?' && !(is_quoted && ends)) || (c == '#' && !begins) ||
            (c == '$' && parser->scope.dialect == WEB_OF_SCIENCE))
            fail(parser, (struct evd_text){text.bytes + at, 1},
                 "is not supported as a wildcard. Remove it, use * at the end of a word, or join the spellings with "
                 "OR.");
    }
    if (joins_words(parser->scope) && !is_quoted && text.bytes[text.size_bytes - 1] == ':')
        fail(parser, text, "ends in Ovid's truncating colon. Write * instead.");
    if (truncations > prefixes)
        fail(parser, text, "can be truncated only at the end of a word of two or more letters, as in random*.");
}

/* "randomi- zed" is one word and "cost- effective" two, so neither is guessed at. "pre- and post-" is whole. */
static void check_line_break(struct parser *parser, struct evd_text text, const struct evd_search_word *word) {
    static const char *const conjunctions[] = {"and ", "or ", "not ", "to ", "versus ", "vs"};
    struct evd_text source = parser->source.text, found = {text.bytes + word->start, word->end - word->start};
    const char *end = found.bytes + found.size_bytes;
    struct evd_text rest = {end, (size_t)(source.bytes + source.size_bytes - end)};
    bool is_soft = found.size_bytes > 2 && memcmp(end - 2, "\u00AD", 2) == 0;
    if (!(is_soft ? take(&rest, " ") : end[-1] >= 'a' && end[-1] <= 'z' && take(&rest, "- "))) return;
    rest = evd_text_trim(rest);
    if (rest.size_bytes == 0 || rest.bytes[0] < 'a' || rest.bytes[0] > 'z') return;
    for (size_t i = 0; i < EVD_COUNT_OF(conjunctions); i++)
        if (take(&rest, conjunctions[i])) return;
    fail(parser, found, "ends in a hyphen, as at a line break. Join the word, or delete the hyphen or the space.");
}

/* NULL when the text has no word. */
static struct evd_search_term *terms_of(struct parser *parser, struct evd_text text) {
    struct evd_search_term *first = NULL, **link = &first;
    size_t prefixes = 0, after_prefix = SIZE_MAX;
    for (struct evd_search_word word = {0}; evd_search_word_next(&word, text); link = &(*link)->next) {
        if (word.start == after_prefix) prefixes--; /* the sign is inside a word */
        bool is_long_enough = link != &first || word.size_bytes > 1;
        *link = evd_search_term_new((struct evd_text){word.bytes, word.size_bytes}, parser->source.arena);
        if (++parser->words > EVD_SEARCH_QUERY_WORDS) fail(parser, text, "exceeds the limit of 500 words.");
        check_line_break(parser, text, &word);
        if (!is_long_enough || word.end == text.size_bytes || strchr("*$", text.bytes[word.end]) == NULL) continue;
        (*link)->is_prefix = true;
        prefixes++;
        after_prefix = word.end + 1;
    }
    check_wildcards(parser, text, prefixes);
    return first;
}

/* Without a field, 10.5/100 is no DOI and 250 no PMID. NULL when the text is neither. */
static struct evd_search_query *identifier_of(struct evd_text text, unsigned fields, struct evd_arena *arena) {
    struct evd_text doi = evd_study_identity_normalise(EVD_IDENTITY_DOI, text, arena);
    struct evd_text pmid = evd_study_identity_normalise(EVD_IDENTITY_PMID, text, arena);
    if (memchr(text.bytes, '*', text.size_bytes) != NULL) return NULL;
    if (doi.bytes != NULL &&
        (fields == IN_DOI ||
         (fields == 0 && memchr(doi.bytes, '/', evd_text_cut(doi, DOI_PREFIX_BYTES).size_bytes) == NULL)))
        return evd_search_phrase_new(evd_search_term_new(evd_search_doi_word(doi, arena), arena), IN_CODES, arena);
    if (pmid.bytes != NULL &&
        (fields == IN_PMID || (fields == 0 && pmid.size_bytes >= PMID_DIGITS && text.bytes[0] != '0')))
        return evd_search_phrase_new(evd_search_term_new(pmid, arena), fields == 0 ? IN_DEFAULT | IN_CODES : IN_CODES,
                                     arena);
    return NULL;
}

/* The size of the initials that end "Lund S" or "Lund AB.", or 0. */
static size_t initials_bytes(struct evd_text name) {
    enum { MOST_INITIALS = 3 };
    size_t start = name.size_bytes, capitals = 0;
    for (; start > 0 && name.bytes[start - 1] != ' '; start--) {
        char c = name.bytes[start - 1];
        if (c != '.' && (c < 'A' || c > 'Z')) return 0;
        capitals += c != '.';
    }
    return start > 0 && capitals > 0 && capitals <= MOST_INITIALS && name.bytes[start] != '.' ? name.size_bytes - start
                                                                                              : 0;
}

/* The same for "lund aj", as PubMed and Ovid print it. */
static size_t lower_initials_bytes(struct evd_text name) {
    for (size_t size = 1; size <= 2 && size < name.size_bytes; size++) {
        const char *start = name.bytes + name.size_bytes - size;
        if (start[-1] == ' ' && strspn(start, LOWER) >= size) return size;
    }
    return 0;
}

/* Records spell given names out or not, before or after the surname. NULL unless the text ends in initials. */
static struct evd_search_query *person_of(struct parser *parser, struct evd_text text) {
    struct evd_arena *arena = parser->source.arena;
    size_t initials = initials_bytes(text);
    if (initials == 0 && parser->scope.dialect != OURS) initials = lower_initials_bytes(text);
    const struct evd_text surname = {text.bytes, text.size_bytes - initials};
    struct evd_search_term *words = surname.size_bytes < text.size_bytes ? terms_of(parser, surname) : NULL,
                           *last = words;
    struct evd_search_query *any = NULL;
    if (words == NULL) return NULL;
    while (last->next != NULL)
        last = last->next;
    for (size_t at = surname.size_bytes; at < text.size_bytes; at++) {
        const char letter = evd_ascii_lower(text.bytes[at]);
        if (letter == '.') continue;
        struct evd_search_term *initial = evd_search_term_new((struct evd_text){&letter, 1}, arena);
        initial->is_prefix = true;
        if (last->next == NULL) last->next = evd_arena_copy(arena, initial, sizeof *initial);
        initial->next = terms_of(parser, surname);
        any = evd_search_join(EVD_SEARCH_OR, any, evd_search_phrase_new(initial, IN_AUTHORS, arena), arena);
    }
    return evd_search_join(EVD_SEARCH_OR, any, evd_search_phrase_new(words, IN_AUTHORS, arena), arena);
}

/* "Anne Lund" is usually stored as "Lund, Anne". NULL unless the text has several words. */
static struct evd_search_query *surname_first(struct parser *parser, struct evd_text text) {
    struct evd_search_term *first = terms_of(parser, text), **last = &first;
    if (first == NULL || first->next == NULL) return NULL;
    while ((*last)->next != NULL)
        last = &(*last)->next;
    struct evd_search_term *surname = *last;
    *last = NULL;
    surname->next = first;
    return evd_search_phrase_new(surname, IN_AUTHORS, parser->source.arena);
}

/* The words of a language or type, which may be given as a code. */
static struct evd_search_term *decoded_terms_of(struct parser *parser, struct evd_text text, unsigned fields) {
    struct evd_text name = text;
    if (fields == IN_LANGUAGE) name = evd_language_name(text);
    if (fields == IN_TYPES && parser->scope.dialect == SCOPUS) name = evd_search_scopus_type(text);
    struct evd_search_term *terms = terms_of(parser, text);
    if (name.bytes != text.bytes) return evd_search_terms_new(name, parser->source.arena);
    if (terms != NULL && !terms->is_prefix && text.size_bytes == 2 && (fields == IN_LANGUAGE || fields == IN_TYPES))
        fail(parser, text, "is not a known code. Write out the name.");
    return terms;
}

/* Takes the terms, and matches them as a whole heading or type. After a truncation, any words may follow. */
static struct evd_search_query *whole_of(struct evd_search_term *terms, unsigned fields, struct evd_arena *arena) {
    struct evd_search_term *first = evd_search_term_new(EVD_TEXT(EVD_SEARCH_BOUNDARY), arena), *last = terms;
    first->next = terms;
    while (last->next != NULL)
        last = last->next;
    if (!last->is_prefix) last->next = evd_search_term_new(first->word, arena);
    return evd_search_phrase_new(first, fields, arena);
}

/* NULL without an error when the text has no word. */
static struct evd_search_query *leaf_of(struct parser *parser, struct evd_text text, unsigned fields) {
    struct evd_arena *arena = parser->source.arena;
    if (fields == IN_YEAR) return years_of(parser, text);
    struct evd_search_query *identifier = identifier_of(text, fields, arena);
    if (identifier != NULL) return identifier;
    if (fields > IN_YEAR) return fail(parser, text, fields == IN_DOI ? "is not a whole DOI." : "is not a PMID.");
    struct evd_search_query *person = fields == IN_AUTHORS ? person_of(parser, text) : NULL;
    if (person != NULL) return person;
    if (fields == IN_HEADINGS && text.size_bytes > 0 &&
        (text.bytes[0] == '*' || text.bytes[text.size_bytes - 1] == '+' ||
         memchr(text.bytes, '/', text.size_bytes) != NULL))
        return fail(parser, text, NEEDS_THESAURUS);
    struct evd_search_term *terms = decoded_terms_of(parser, text, fields);
    if (terms == NULL) return NULL;
    unsigned whole = parser->scope.whole_fields, others = fields & ~whole;
    if (whole != 0)
        return evd_search_join(EVD_SEARCH_OR, whole_of(terms, whole, arena),
                               others == 0 ? NULL : evd_search_phrase_new(terms_of(parser, text), others, arena),
                               arena);
    struct evd_search_query *phrase = evd_search_phrase_new(terms, fields == 0 ? IN_DEFAULT : fields, arena);
    if (fields == IN_AUTHORS && memchr(text.bytes, ' ', text.size_bytes) != NULL &&
        memchr(text.bytes, ',', text.size_bytes) == NULL)
        return evd_search_join(EVD_SEARCH_OR, phrase, surname_first(parser, text), arena);
    int year = fields == 0 && terms->next == NULL && !terms->is_prefix ? evd_search_year_of(terms->word) : 0;
    return year == 0 ? phrase : evd_search_join(EVD_SEARCH_OR, phrase, evd_search_years_new(year, year, arena), arena);
}

static struct evd_text text_between(const struct evd_search_token *first, const struct evd_search_token *last) {
    return (struct evd_text){first->text.bytes, (size_t)(last->text.bytes - first->text.bytes) + last->text.size_bytes};
}

static bool is_et_al(const struct evd_search_token *word) {
    return word[0].kind == TOKEN_WORD && word[1].kind == TOKEN_WORD && word[1].text.size_bytes <= strlen("al.,") &&
           evd_search_et_al_end(text_between(word, word + 1), 0) > 0;
}

/* The letter in "Lund et al. 2020a" is the citing paper's. */
static struct evd_text without_year_letter(struct evd_text word) {
    struct evd_text rest = word;
    bool has_letter = take_year(&rest) > 0 && rest.size_bytes == 1 && rest.bytes[0] >= 'a' && rest.bytes[0] <= 'z';
    return has_letter ? evd_text_cut(word, YEAR_DIGITS) : word;
}

/* Any of a pasted list of DOIs and PMIDs, as in PubMed. NULL unless the tokens up to `end` are such a list. */
static struct evd_search_query *parse_identifiers(struct parser *parser, const struct evd_search_token *end,
                                                  unsigned fields) {
    struct evd_search_query *any = NULL;
    for (const struct evd_search_token *word = parser->token; word < end; word++) {
        struct evd_text text = word->text;
        if (word->kind != TOKEN_WORD) return NULL;
        text.size_bytes -= strchr(",;", text.bytes[text.size_bytes - 1]) != NULL;
        struct evd_search_query *identifier = identifier_of(text, fields, parser->source.arena);
        if (identifier == NULL) return NULL;
        any = evd_search_join(EVD_SEARCH_OR, any, identifier, parser->source.arena);
    }
    parser->token = end;
    return any;
}

/* All of the tokens up to `end`, in any order. The name before "et al" is an author. */
static struct evd_search_query *parse_words(struct parser *parser, const struct evd_search_token *end,
                                            unsigned fields) {
    struct evd_search_query *any = parse_identifiers(parser, end, fields), *all = NULL;
    bool has_author = false;
    if (any != NULL) return any;
    while (parser->token < end) {
        const struct evd_search_token *word = parser->token++;
        const struct evd_search_token *last =
            word +
            (word[1].kind == TOKEN_WORD && initials_bytes(text_between(word, word + 1)) > 0 && is_et_al(word + 2));
        bool is_author = (fields == 0 || fields == IN_AUTHORS) && is_et_al(last + 1);
        struct evd_text text = text_between(word, is_author ? last : word);
        if (is_author) parser->token = last + 3;
        if (has_author) text = without_year_letter(text);
        has_author |= is_author;
        all = evd_search_join(EVD_SEARCH_AND, all, leaf_of(parser, text, is_author ? IN_AUTHORS : fields),
                              parser->source.arena);
    }
    return all;
}

/* Do these tokens go on with an operator and words that have no field? */
static bool continues_without_field(const struct evd_search_token *token) {
    const struct evd_search_token *next = token;
    while (next->kind == TOKEN_AND || next->kind == TOKEN_OR || next->kind == TOKEN_NOT || next->kind == TOKEN_OPEN)
        next++;
    return next > token && (next->kind == TOKEN_WORD || next->kind == TOKEN_QUOTED) &&
           evd_search_operand_end(next, false)->kind != TOKEN_TAG;
}

// NOLINTBEGIN(misc-no-recursion): bounded by EVD_SEARCH_QUERY_PARENTHESES
static struct evd_search_query *parse_group(struct parser *parser, unsigned fields) {
    const struct evd_search_token *open = parser->token++;
    if (++parser->depth > EVD_SEARCH_QUERY_PARENTHESES) return fail(parser, open->text, "is nested too deeply.");
    struct evd_search_query *query = parse_query(parser, fields);
    if (parser->token->kind != TOKEN_CLOSE) return fail(parser, open->text, "is never closed.");
    parser->depth--;
    parser->token++;
    return query;
}

static struct evd_search_query *parse_operand(struct parser *parser, unsigned fields, bool is_negated) {
    const struct evd_search_token *field = parser->token->kind == TOKEN_FIELD ? parser->token++ : NULL;
    const struct evd_search_token *first = parser->token;
    if (first->kind != TOKEN_WORD && first->kind != TOKEN_QUOTED && first->kind != TOKEN_OPEN)
        return fail(parser, first->text,
                    first->kind == TOKEN_END ? "a search term is missing." : "needs a search term before it.");
    const struct evd_search_token *end =
        evd_search_operand_end(first, field != NULL && field->scope.dialect != WEB_OF_SCIENCE);
    bool is_tagged = end->kind == TOKEN_TAG;
    const struct evd_search_token *named = is_tagged ? end : field;
    if (named != NULL && (fields != 0 || (is_tagged && field != NULL)))
        return fail(parser, named->text, "is a second field for the same term.");
    if (is_tagged && end->scope.whole_fields == IN_HEADINGS && first->kind == TOKEN_WORD &&
        first[-1].kind == TOKEN_AND && first[-1].text.bytes[0] == 'a' && first[-2].kind == TOKEN_WORD)
        return fail(parser, first[-1].text, "could be part of the heading. Put the heading in quotes, or write AND.");
    if (field != NULL && field->scope.dialect == WEB_OF_SCIENCE && first->kind != TOKEN_OPEN &&
        continues_without_field(end))
        return fail(parser, field->text, "needs parentheses, to show which terms are in that field.");
    /* This may be a database's note, such as "use medall" or "(Word variations have been searched)". Only our own
     * syntax and PubMed's imply AND here. */
    if (named == NULL && fields == 0 && evd_search_ends_term(first[-1].kind) &&
        (parser->dialects & ~(1U << OURS | 1U << PUBMED)) != 0)
        return fail(parser, first->text,
                    "has no field or operator, like a database's note. Delete it, or write AND before it.");
    const struct evd_search_scope outer = parser->scope;
    if (named != NULL) {
        fields = named->scope.fields;
        parser->scope = named->scope;
        parser->comparison = named->comparison;
        parser->dialects |= 1U << named->scope.dialect;
    }
    struct evd_text text = text_between(first, end - 1);
    struct evd_search_query *query;
    if (first->kind == TOKEN_OPEN) {
        query = parse_group(parser, fields);
    } else if (joins_words(parser->scope)) {
        parser->token = end;
        query = leaf_of(parser, text, fields);
    } else if (is_negated && end - first > 1) {
        return fail(parser, text, "needs quotes, parentheses or AND, to show how much NOT excludes.");
    } else {
        query = parse_words(parser, end, fields);
    }
    parser->scope = outer;
    if (query == NULL) return fail(parser, text, "has no letter or digit to search for.");
    if (is_tagged) parser->token = end + 1;
    return query;
}

static struct evd_search_query *parse_factor(struct parser *parser, unsigned fields) {
    if (parser->token->kind != TOKEN_NOT) return parse_operand(parser, fields, false);
    parser->token++;
    const struct evd_search_query negation = {.kind = EVD_SEARCH_NOT, .first = parse_operand(parser, fields, true)};
    return evd_arena_copy(parser->source.arena, &negation, sizeof negation);
}

static size_t height_of(const struct evd_search_query *query) {
    size_t highest = 0;
    for (const struct evd_search_query *operand = query->first; operand != NULL; operand = operand->next) {
        size_t height = height_of(operand);
        if (height > highest) highest = height;
    }
    return highest + 1;
}

static struct evd_search_query *parse_query(struct parser *parser, unsigned fields) {
    struct evd_text start = parser->token->text;
    struct evd_search_query *query = parse_factor(parser, fields);
    bool is_or = parser->token->kind == TOKEN_OR, follows_not = false;
    while (parser->source.error.position == 0 && parser->token->kind != TOKEN_END &&
           parser->token->kind != TOKEN_CLOSE) {
        if ((parser->token->kind == TOKEN_OR) != is_or)
            return fail(parser, parser->token->text,
                        "mixes OR with AND or NOT. Add parentheses, as in (a OR b) AND c.");
        if (is_or || parser->token->kind == TOKEN_AND) parser->token++;
        if (follows_not && parser->token->kind != TOKEN_NOT && (parser->dialects & 1U << SCOPUS) != 0)
            return fail(parser, parser->token->text,
                        "follows AND NOT, so Scopus may exclude it too. Add parentheses, or move AND NOT to the end.");
        follows_not = parser->token->kind == TOKEN_NOT;
        query = evd_search_join(is_or ? EVD_SEARCH_OR : EVD_SEARCH_AND, query, parse_factor(parser, fields),
                                parser->source.arena);
    }
    if (query != NULL && height_of(query) > EVD_SEARCH_QUERY_HEIGHT)
        return fail(parser, start, "begins a part that is nested too deeply.");
    return query;
}
// NOLINTEND(misc-no-recursion)

const struct evd_search_query *evd_search_query_parse(struct evd_text text, struct evd_arena *arena,
                                                      struct evd_search_error *ret_error) {
    struct parser parser = {.source = {.arena = arena}};
    parser.token = evd_search_tokenize(&parser.source, text);
    evd_search_refuse_unsupported(&parser.source, parser.token);
    const struct evd_search_query *query = parse_query(&parser, 0);
    if (parser.token->kind != TOKEN_END) fail(&parser, parser.token->text, "was never opened.");
    if (parser.source.error.position > 0) {
        *ret_error = parser.source.error;
        return NULL;
    }
    assert(query != NULL);
    return query;
}
