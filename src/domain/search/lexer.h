/* Splits a query into tokens. */
#ifndef EVIDENCED_DOMAIN_SEARCH_LEXER_H
#define EVIDENCED_DOMAIN_SEARCH_LEXER_H

#include "domain/search/tree.h"

enum { PMID_DIGITS = 6 }; /* a shorter number is a PMID only under that field */

enum evd_search_token_kind {
    TOKEN_END,
    TOKEN_WORD,
    TOKEN_QUOTED,
    TOKEN_OPEN,
    TOKEN_CLOSE,
    TOKEN_AND,
    TOKEN_OR,
    TOKEN_NOT,
    TOKEN_FIELD, /* before its operand: title: */
    TOKEN_TAG    /* after its operand: [tiab] or .ti,ab. */
};

struct evd_search_token {
    enum evd_search_token_kind kind;
    struct evd_text text; /* in the source, without quotation marks */
    unsigned fields;      /* of a FIELD or TAG */
};

struct evd_search_source {
    struct evd_text text;      /* UTF-8, terminated, with ASCII for typographic quotation marks, dashes and spaces */
    const uint16_t *positions; /* for each byte of `text` and its end, the typed character that it is from, from 1 */
    struct evd_arena *arena;
    struct evd_search_error error; /* position 0: none */
};

/** Set `source->text` from what the user typed, and return its tokens, the last being END. May set the error. */
const struct evd_search_token *evd_search_tokenize(struct evd_search_source *source, struct evd_text typed);

/** Record an error at a place in `source->text`, unless there is one. The message quotes `culprit` if it is not empty.
 */
void evd_search_fail(struct evd_search_source *source, struct evd_text culprit, const char *message);

#endif
