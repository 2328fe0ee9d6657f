/* The words that follow from a review's kind of question, and from who was studied. Pure. */
#ifndef EVIDENCED_DOMAIN_WORDING_REVIEW_WORDS_H
#define EVIDENCED_DOMAIN_WORDING_REVIEW_WORDS_H

#include <stdbool.h>

struct evd_review_scope {
    int kind, subjects; /* a question_type and a review_subjects; 0: not stated */
};

/* In lower case. Static. */
struct evd_review_words {
    const char *subject, *subjects;  /* "participant", "animals" */
    const char *treated, *untreated; /* "intervention" and "comparator", or "exposure" and "reference" */
    bool is_causal;                  /* a sentence may say "reduces" */
    bool is_association;             /* it says "is associated with" */
};

/** What the scope leaves open gets neutral words. */
struct evd_review_words evd_review_words_of(struct evd_review_scope scope);

#endif
