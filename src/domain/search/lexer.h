/* Splits a query into tokens. */
#ifndef EVIDENCED_DOMAIN_SEARCH_LEXER_H
#define EVIDENCED_DOMAIN_SEARCH_LEXER_H

#include "domain/search/fields.h"

#define LOWER   "abcdefghijklmnopqrstuvwxyz"
#define UPPER   "ABCDEFGHIJKLMNOPQRSTUVWXYZ"
#define LETTERS LOWER UPPER
#define DIGITS  "0123456789"

#define NEEDS_THESAURUS                                                                                                \
    "explodes or narrows a subject heading, which is not supported. Write Stroke/ or stroke[mh:noexp] for the "        \
    "heading alone, or use quotes for plain text."

enum { YEAR_DIGITS = 4 };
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
    TOKEN_FIELD, /* before its operand: title:, TITLE or TI= */
    TOKEN_TAG    /* after its operand: [tiab], .ti,ab. or a heading's slash */
};

struct evd_search_token {
    enum evd_search_token_kind kind;
    struct evd_text text;          /* in the source, without quotation marks */
    struct evd_search_scope scope; /* of a FIELD or TAG */
    const char *comparison;        /* of PUBYEAR, such as ">"; otherwise NULL */
    bool is_identifier;            /* a WORD that is a DOI or a link */
};

struct evd_search_source {
    struct evd_text text;      /* UTF-8, terminated, with ASCII for typographic quotation marks, dashes and spaces */
    const uint16_t *positions; /* for each byte of `text` and its end, the typed character that it is from, from 1 */
    struct evd_arena *arena;
    struct evd_search_error error; /* position 0: none */
};

/** Set `source->text` from what the user typed, and return its tokens, between two ENDs. May set the error. */
const struct evd_search_token *evd_search_tokenize(struct evd_search_source *source, struct evd_text typed);

bool evd_search_ends_term(enum evd_search_token_kind kind);

/** The token after the group, phrase or words that begin here. */
const struct evd_search_token *evd_search_operand_end(const struct evd_search_token *token, bool is_one_word);

/** Set the error if the tokens hold syntax that the grammar would take for words. In unsupported.c. */
void evd_search_refuse_unsupported(struct evd_search_source *source, const struct evd_search_token *tokens);

/** Record an error at a place in `source->text`, unless there is one. The message quotes `culprit` if it is not empty.
 */
void evd_search_fail(struct evd_search_source *source, struct evd_text culprit, const char *message);

#endif
