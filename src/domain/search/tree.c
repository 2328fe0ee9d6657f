#include "domain/search/tree.h"

#include "evidenced/base/arena.h"

#include <assert.h>

struct evd_search_term *evd_search_term_new(struct evd_text word, struct evd_arena *arena) {
    assert(word.size_bytes > 0);
    struct evd_search_term *term = EVD_NEW(arena, struct evd_search_term);
    term->word = evd_text_copy(arena, word);
    return term;
}

struct evd_search_term *evd_search_terms_new(struct evd_text text, struct evd_arena *arena) {
    struct evd_search_term *first = NULL, **link = &first;
    for (struct evd_search_word word = {0}; evd_search_word_next(&word, text); link = &(*link)->next)
        *link = evd_search_term_new((struct evd_text){word.bytes, word.size_bytes}, arena);
    return first;
}

struct evd_search_query *evd_search_phrase_new(struct evd_search_term *terms, unsigned fields,
                                               struct evd_arena *arena) {
    assert(terms != NULL && fields != 0 && fields < IN_YEAR);
    const struct evd_search_query phrase = {.kind = EVD_SEARCH_PHRASE, .fields = fields, .terms = terms};
    return evd_arena_copy(arena, &phrase, sizeof phrase);
}

struct evd_search_query *evd_search_years_new(int from, int to, struct evd_arena *arena) {
    assert(from > 0 && from <= to);
    const struct evd_search_query years = {.kind = EVD_SEARCH_YEARS, .from_year = from, .to_year = to};
    return evd_arena_copy(arena, &years, sizeof years);
}

struct evd_search_query *evd_search_join(enum evd_search_kind kind, struct evd_search_query *left,
                                         struct evd_search_query *right, struct evd_arena *arena) {
    assert(kind == EVD_SEARCH_AND || kind == EVD_SEARCH_OR);
    if (left == NULL || right == NULL) return left == NULL ? right : left;
    const struct evd_search_query parent = {.kind = kind, .first = left};
    struct evd_search_query *joined = left->kind == kind ? left : evd_arena_copy(arena, &parent, sizeof parent);
    struct evd_search_query *last = joined->first;
    while (last->next != NULL)
        last = last->next;
    last->next = right->kind == kind ? right->first : right;
    return joined;
}

int evd_search_year_of(struct evd_text text) {
    uint64_t year;
    return text.size_bytes == 4 && evd_text_to_u64(text, &year) ? (int)year : 0;
}

static bool next_word_is(struct evd_search_word *word, struct evd_text text, struct evd_text expected) {
    return evd_search_word_next(word, text) &&
           evd_text_equal((struct evd_text){word->bytes, word->size_bytes}, expected);
}

size_t evd_search_et_al_end(struct evd_text text, size_t offset) {
    struct evd_search_word word = {.end = offset};
    return next_word_is(&word, text, EVD_TEXT("et")) && next_word_is(&word, text, EVD_TEXT("al")) ? word.end : 0;
}
