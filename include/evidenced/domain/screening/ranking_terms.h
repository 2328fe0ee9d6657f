/* The features that priority screening reads in a text. Pure. */
#ifndef EVIDENCED_DOMAIN_RANKING_TERMS_H
#define EVIDENCED_DOMAIN_RANKING_TERMS_H

#include "evidenced/base/arena.h"
#include "evidenced/base/text.h"

struct evd_terms {
    struct evd_term {
        uint32_t hash, count;
    } * items; /* distinct */
    size_t count;
};

/**
 * The words and word pairs of two texts, read as one. A word is two or more letters or digits, in lower case. In
 * scripts that do not separate words by spaces, each character is a word.
 */
struct evd_terms evd_ranking_terms(struct evd_text title, struct evd_text abstract, struct evd_arena *arena);

#endif
