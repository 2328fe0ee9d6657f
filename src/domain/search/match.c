/* Evaluates a query on a study's own text. */
#include "evidenced/domain/search/query.h"

#include <assert.h>
#include <string.h>

static bool term_matches(const struct evd_search_term *term, struct evd_text text) {
    if (term->word.bytes[0] != text.bytes[0]) return false;
    return term->is_prefix ? evd_text_starts_with(text, term->word) : evd_text_equal(text, term->word);
}

/* The offset at which the phrase ends if it begins with this word, else 0. */
static size_t phrase_end(const struct evd_search_term *terms, const struct evd_search_word *first,
                         struct evd_text text) {
    if (!term_matches(terms, (struct evd_text){first->bytes, first->size_bytes})) return 0;
    struct evd_search_word word = *first;
    for (const struct evd_search_term *term = terms->next; term != NULL; term = term->next)
        if (!evd_search_word_next(&word, text) || !term_matches(term, (struct evd_text){word.bytes, word.size_bytes}))
            return 0;
    return word.end;
}

/* A study's fields are folded once, when a phrase first needs them. */
struct columns {
    const struct evd_study *study;
    struct evd_arena *arena;
    const char *words[EVD_SEARCH_FIELDS];
};

static bool starts_with_phrase(const char *words, const struct evd_search_term *term) {
    for (; term != NULL; term = term->next) {
        struct evd_text word = {words, strcspn(words, " ")};
        if (!term_matches(term, word)) return false;
        words += word.size_bytes + (words[word.size_bytes] == ' ');
    }
    return true;
}

static bool has_phrase(const struct evd_search_query *phrase, struct columns *columns) {
    const char *first = phrase->terms->word.bytes;
    for (unsigned field = 0; field < EVD_SEARCH_FIELDS; field++) {
        if ((phrase->fields & 1U << field) == 0) continue;
        if (columns->words[field] == NULL)
            columns->words[field] =
                evd_text_copy(columns->arena, evd_search_column(columns->study, field, columns->arena)).bytes;
        const char *words = columns->words[field];
        for (const char *at = strstr(words, first); at != NULL; at = strstr(at + 1, first))
            if ((at == words || at[-1] == ' ') && starts_with_phrase(at, phrase->terms)) return true;
    }
    return false;
}

// NOLINTBEGIN(misc-no-recursion): bounded by EVD_SEARCH_QUERY_HEIGHT
static bool matches(const struct evd_search_query *query, struct columns *columns) {
    int64_t year = columns->study->year;
    switch (query->kind) {
    case EVD_SEARCH_PHRASE: return has_phrase(query, columns);
    case EVD_SEARCH_YEARS: return year >= query->from_year && year <= query->to_year;
    case EVD_SEARCH_NOT: return !matches(query->first, columns);
    case EVD_SEARCH_AND:
    case EVD_SEARCH_OR: break;
    }
    bool decisive = query->kind == EVD_SEARCH_OR;
    for (const struct evd_search_query *operand = query->first; operand != NULL; operand = operand->next)
        if (matches(operand, columns) == decisive) return decisive;
    return !decisive;
}

static size_t longest_hit_end(const struct evd_search_query *query, bool is_negated, unsigned field,
                              const struct evd_search_word *word, struct evd_text text) {
    if (query->kind == EVD_SEARCH_PHRASE)
        return !is_negated && (query->fields & 1U << field) != 0 ? phrase_end(query->terms, word, text) : 0;
    size_t longest = 0;
    for (const struct evd_search_query *operand = query->first; operand != NULL; operand = operand->next) {
        size_t end = longest_hit_end(operand, is_negated != (query->kind == EVD_SEARCH_NOT), field, word, text);
        if (end > longest) longest = end;
    }
    return longest;
}
// NOLINTEND(misc-no-recursion)

bool evd_search_query_matches(const struct evd_search_query *query, const struct evd_study *study,
                              struct evd_arena *arena) {
    assert(query != NULL && study != NULL);
    struct columns columns = {.study = study, .arena = arena};
    return matches(query, &columns);
}

size_t evd_search_query_hits(const struct evd_search_query *query, enum evd_search_field field, struct evd_text text,
                             size_t most, struct evd_search_span *ret_spans) {
    assert(query != NULL);
    size_t count = 0;
    for (struct evd_search_word word = {0}; count < most && evd_search_word_next(&word, text);) {
        size_t end = longest_hit_end(query, false, field, &word, text);
        if (end == 0) continue;
        ret_spans[count++] = (struct evd_search_span){.start = word.start, .end = end};
        word.end = end;
    }
    return count;
}
