/* The words that follow from a review's kind of question, and from who was studied. Pure. */
#ifndef EVIDENCED_SYNTHESIS_DOMAIN_WORDING_REVIEW_WORDS_H
#define EVIDENCED_SYNTHESIS_DOMAIN_WORDING_REVIEW_WORDS_H

#include "evidenced/base/arena.h"

struct evd_review_scope {
    int kind, subjects;          /* a question_type and a review_subjects; 0: not stated */
    const char *subjects_name;   /* of other subjects, as the authors write it; may be NULL */
    const char *proportion_name; /* likewise, such as "prevalence" */
};

/* In lower case. Static, apart from the scope's name of its subjects. */
struct evd_review_words {
    const char *subject, *subjects;  /* "participant", "animals". The first is NULL if only the plural is known */
    const char *treated, *untreated; /* "intervention" and "comparator", or "exposure" and "reference" */
    const char *nobody, *everybody;  /* or "no animal" and "every animal" */
    const char *arm, *arms;          /* or "group" and "groups" */
    const char *control;             /* or "reference", before "group" */
    const char *trial, *trials;      /* or "study" and "studies" */
    const char *effect, *effects;    /* a result: or "estimate" and "estimates" */
    const char *relation;            /* what a test looks for: "effect" or "association" */
    const char *measure;             /* "effect measure" or "summary measure" */
    const char *asymmetry;           /* what a funnel plot may show */
    const char *elements[2];         /* of the question: the statements `intervention` and `comparator` */
    bool counts_by_noun;             /* a size is "338 animals", and not "n = 338" */
    bool may_favour;                 /* a result with a confirmed direction favours one side */
    bool is_causal;                  /* a sentence may say "reduces" */
    bool is_association;             /* it says "is associated with" */
};

struct evd_protocol_statements;

/** The scope that the protocol states, with its names in the arena. */
struct evd_review_scope evd_review_scope_of(const struct evd_protocol_statements *statements, struct evd_arena *arena);

/** What the scope leaves open gets neutral words. */
struct evd_review_words evd_review_words_of(struct evd_review_scope scope);

/**
 * The sentence in the review's words. It names members in braces, with a capital for a capital: "{Arms} of the same
 * {treated}". It must be a constant of ours, without a user's text. In the arena.
 */
const char *evd_review_sentence(struct evd_review_scope scope, const char *sentence, struct evd_arena *arena);

/**
 * The same for a finding or a reason. Unstated subjects are participants there, because an old dismissal of a finding
 * is tied to its words.
 */
const char *evd_review_message(struct evd_review_scope scope, const char *sentence, struct evd_arena *arena);

/** "All animals", as the name of a subgroup. Rows of findings store it, so it ignores the name of the subjects. */
const char *evd_review_everybody(struct evd_review_scope scope, struct evd_arena *arena);

/** One of the words, with a capital. In the arena. */
const char *evd_review_capitalised(const char *word, struct evd_arena *arena);

/** " with 338 animals", or " (n = 338)" if no noun is known to fit. In the arena. */
const char *evd_review_size_text(struct evd_review_scope scope, const char *digits, struct evd_arena *arena);

#endif
