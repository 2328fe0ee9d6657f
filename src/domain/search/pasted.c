/* A pasted title or reference. Its punctuation is no syntax, so it is compared with the studies instead of parsed. */
#include "domain/search/fields.h"
#include "evidenced/base/arena.h"

#include <string.h>

/* A shorter text must equal the title sign for sign: 'heart attack' is a query, even if a study has that title. */
enum { DISTINCTIVE_WORDS = 5 };
enum { RARE_WORD_BYTES = 8 }; /* a shorter clause of one word, such as an initial, is in too many titles */

static struct evd_text text_of(const struct evd_search_word *word) {
    return (struct evd_text){word->bytes, word->size_bytes};
}

static size_t count_words(struct evd_text text) {
    size_t count = 0;
    for (struct evd_search_word word = {0}; evd_search_word_next(&word, text);)
        count++;
    return count;
}

static bool may_be_surname(const struct evd_search_word *word) {
    return word->size_bytes > 1 && !evd_search_is_among(text_of(word), "and|et|al|the|of|for");
}

static struct evd_search_query *in_title(struct evd_text text, struct evd_arena *arena) {
    return evd_search_phrase_new(evd_search_terms_new(text, arena), IN_TITLE, arena);
}

/* Every citation style sets the title off by punctuation, so some clause of the text is part of it. */
static struct evd_search_query *any_clause_in_title(struct evd_text text, struct evd_arena *arena) {
    struct evd_search_query *any = NULL;
    for (size_t start = 0, end = 0; end <= text.size_bytes; end++) {
        if (end < text.size_bytes && strchr(".,:?!()[]\"\n", text.bytes[end]) == NULL) continue;
        const struct evd_text clause = {text.bytes + start, end - start};
        if (count_words(clause) > (clause.size_bytes < RARE_WORD_BYTES ? 1U : 0U))
            any = evd_search_join(EVD_SEARCH_OR, any, in_title(clause, arena), arena);
        start = end + 1;
    }
    return any;
}

/* The year that the word states. It may end in a letter, as in "2020a". */
static int year_of(const struct evd_search_word *word) {
    bool has_letter = word->size_bytes == strlen("2020a") && word->bytes[word->size_bytes - 1] >= 'a';
    return evd_search_year_of((struct evd_text){word->bytes, word->size_bytes - has_letter});
}

static bool is_operator(const struct evd_search_word *word, struct evd_text text) {
    return evd_search_is_among(text_of(word), "and|or|not") && text.bytes[word->end - 1] < 'a';
}

/* An operator in capitals after a word in lower case. Some titles are all in capitals. */
static bool is_boolean(struct evd_text text) {
    bool follows_lower_case = false;
    for (struct evd_search_word word = {0}; evd_search_word_next(&word, text);) {
        if (follows_lower_case && is_operator(&word, text)) return true;
        follows_lower_case = text.bytes[word.end - 1] >= 'a';
    }
    return false;
}

const struct evd_search_query *evd_search_pasted_candidates(struct evd_text text, bool is_query,
                                                            struct evd_arena *arena) {
    size_t words = text.size_bytes > EVD_SEARCH_QUERY_BYTES ? 0 : count_words(text);
    if (words < (is_query ? DISTINCTIVE_WORDS : 1) || words > EVD_SEARCH_QUERY_WORDS || (is_query && is_boolean(text)))
        return NULL;
    struct evd_search_query *years = NULL, *authors = NULL, *clauses = any_clause_in_title(text, arena);
    for (struct evd_search_word word = {0}; evd_search_word_next(&word, text);) {
        int year = year_of(&word);
        if (year > 0)
            years = evd_search_join(EVD_SEARCH_OR, years, evd_search_years_new(year, year, arena), arena);
        else if (may_be_surname(&word) && (text.bytes[word.start] < 'a' || text.bytes[word.start] > 'z'))
            authors = evd_search_join(
                EVD_SEARCH_OR, authors,
                evd_search_phrase_new(evd_search_term_new(text_of(&word), arena), IN_AUTHORS, arena), arena);
    }
    if (years == NULL || authors == NULL || clauses == NULL) return in_title(text, arena);
    struct evd_search_query *cited =
        evd_search_join(EVD_SEARCH_AND, evd_search_join(EVD_SEARCH_AND, years, authors, arena), clauses, arena);
    return evd_search_join(EVD_SEARCH_OR, in_title(text, arena), cited, arena);
}

static bool has_word(struct evd_text text, struct evd_text wanted) {
    for (struct evd_search_word word = {0}; evd_search_word_next(&word, text);)
        if (evd_text_equal(text_of(&word), wanted)) return true;
    return false;
}

/* An operator in capitals, or a field or tag that a reference would not have. */
static bool is_syntax(const struct evd_search_word *word, struct evd_text text) {
    if (is_operator(word, text)) return true;
    bool is_marked = (word->start > 0 && text.bytes[word->start - 1] == '[') ||
                     (word->end < text.size_bytes && strchr(":=", text.bytes[word->end]) != NULL);
    return is_marked && evd_search_is_among(text_of(word), "title|author|year|ti|au|dp|py|tiab");
}

static struct evd_text without_full_stop(struct evd_text text) {
    text = evd_text_trim(text);
    if (text.size_bytes > 0 && text.bytes[text.size_bytes - 1] == '.') text.size_bytes--;
    return text;
}

bool evd_search_pasted_names(struct evd_text text, const struct evd_study *study, struct evd_arena *arena) {
    size_t title_words = count_words(study->title), words = count_words(text);
    struct evd_search_span title;
    if (title_words == 0 || title_words > words ||
        evd_search_query_hits(in_title(study->title, arena), EVD_SEARCH_TITLE, text, 1, &title) == 0)
        return false;
    if (words == title_words)
        return words >= DISTINCTIVE_WORDS ||
               evd_text_equal_ignoring_case(without_full_stop(text), without_full_stop(study->title));
    bool has_year = false, has_author = false;
    for (struct evd_search_word word = {0}; evd_search_word_next(&word, text);) {
        if (word.start >= title.start && word.end <= title.end) continue;
        if (is_syntax(&word, text)) return false;
        has_year |= study->year > 0 && year_of(&word) == study->year;
        has_author = has_author || (may_be_surname(&word) && has_word(study->authors, text_of(&word)));
    }
    return has_year && has_author;
}
