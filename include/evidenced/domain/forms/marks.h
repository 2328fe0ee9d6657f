/*
 * An answer's marks: what programs need to know about it besides its value. Its note is only for people. Pure.
 *
 * NULL stands for no marks everywhere.
 */
#ifndef EVIDENCED_DOMAIN_FORMS_MARKS_H
#define EVIDENCED_DOMAIN_FORMS_MARKS_H

#include "evidenced/base/sha256.h"
#include "evidenced/records/dictionary.h"

/* How marks are spelt in a text, each on a line of its own. */
#define EVD_MARK_LINE_COPY    "The arm’s n"
#define EVD_MARK_LINE_DOUBT   "To check: "
#define EVD_MARK_LINE_PERCENT "Printed as "

bool evd_marks_are_empty(const struct evd_answer_marks *marks);

static inline bool evd_marks_say_copy(const struct evd_answer_marks *marks) {
    return marks != NULL && marks->is_from_arm;
}

/** Extend a digest by the marks. Empty ones leave it unchanged. */
struct evd_sha256 evd_marks_digest(struct evd_sha256 digest, const struct evd_answer_marks *marks);

bool evd_marks_equal(const struct evd_answer_marks *a, const struct evd_answer_marks *b);

/** The bytes of their texts. */
size_t evd_marks_size_bytes(const struct evd_answer_marks *marks);

/**
 * The marks of an answer that `count` reviewers agree on: their distinct doubts as far as they fit, and the first
 * percentage. It is a copy only if all of them are. NULL if all are NULL.
 */
struct evd_answer_marks *evd_marks_merge(const struct evd_answer_marks *const *each, size_t count,
                                         struct evd_arena *arena);

/** The note, followed by a line for each mark. Borrows `notes` if there is none. */
struct evd_text evd_marks_print(struct evd_text notes, const struct evd_answer_marks *marks,
                                const struct evd_answer_value *value, struct evd_arena *arena);

#endif
