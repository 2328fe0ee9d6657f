/* Evaluates a query on a study's own text. */
#include "evidenced/domain/search/query.h"

#include <assert.h>

static bool term_matches(const struct evd_search_term *term, const struct evd_search_word *word) {
    struct evd_text text = {word->bytes, word->size_bytes};
    if (term->word.bytes[0] != word->bytes[0]) return false;
    return term->is_prefix ? evd_text_starts_with(text, term->word) : evd_text_equal(text, term->word);
}

/* The offset at which the phrase ends if it begins with this word, else 0. */
static size_t phrase_end(const struct evd_search_term *terms, const struct evd_search_word *first,
                         struct evd_text text) {
    if (!term_matches(terms, first)) return 0;
    struct evd_search_word word = *first;
    for (const struct evd_search_term *term = terms->next; term != NULL; term = term->next)
        if (!evd_search_word_next(&word, text) || !term_matches(term, &word)) return 0;
    return word.end;
}

static bool has_phrase(const struct evd_search_query *phrase, const struct evd_text *texts) {
    struct evd_search_span span;
    for (unsigned field = 0; field < EVD_SEARCH_FIELDS; field++)
        if ((phrase->fields & 1U << field) != 0 && evd_search_query_hits(phrase, field, texts[field], 1, &span) > 0)
            return true;
    return false;
}

// NOLINTBEGIN(misc-no-recursion): bounded by EVD_SEARCH_QUERY_HEIGHT
static bool matches(const struct evd_search_query *query, const struct evd_text *texts, int64_t year) {
    switch (query->kind) {
    case EVD_SEARCH_PHRASE: return has_phrase(query, texts);
    case EVD_SEARCH_YEARS: return year >= query->from_year && year <= query->to_year;
    case EVD_SEARCH_NOT: return !matches(query->first, texts, year);
    case EVD_SEARCH_AND:
    case EVD_SEARCH_OR: break;
    }
    bool decisive = query->kind == EVD_SEARCH_OR;
    for (const struct evd_search_query *operand = query->first; operand != NULL; operand = operand->next)
        if (matches(operand, texts, year) == decisive) return decisive;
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
    struct evd_text texts[EVD_SEARCH_FIELDS];
    for (unsigned field = 0; field < EVD_SEARCH_FIELDS; field++)
        texts[field] = evd_search_field_text(study, field, arena);
    return matches(query, texts, study->year);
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
