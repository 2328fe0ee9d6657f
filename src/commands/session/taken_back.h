/*
 * Answers a version takes back. Another form of the same author may still show them: their heads say that they were
 * taken back, so that they are outdated there, and so that whoever answers anew need not say what stood there.
 */
#ifndef EVIDENCED_SRC_COMMANDS_TAKEN_BACK_H
#define EVIDENCED_SRC_COMMANDS_TAKEN_BACK_H

#include "evidenced/domain/sessions/pins.h"
#include "evidenced/runtime/reader.h"
#include "evidenced/runtime/writes.h"
#include "evidenced/workflow/answer_heads.h"

struct evd_taken_back {
    struct evd_author_heads *author;
    struct evd_pins base;
    const struct evd_answer_head **heads; /* of each pin of the base that is taken back; NULL: none is */
};

/** Name the heads of those of the base's answers that are at these places. Set `author` and `base` first. */
void evd_taken_back_want(struct evd_call *call, struct evd_taken_back *taken, const struct evd_definition *definition,
                         const struct evd_answer_place *places, size_t count);

/**
 * Then name the heads of what stands below those places.
 *
 * below    of each pin of the base, whether it goes with an element above it; NULL: none does
 * pinned   the revision of each pin of the base; needed with `below`
 */
void evd_taken_back_want_below(struct evd_call *call, struct evd_taken_back *taken, const bool *below,
                               const struct evd_annotation_revision *const *pinned);

/** Put those that are not in `pins` any more, unless another form has changed them since. */
void evd_taken_back_write(struct evd_call *call, const struct evd_taken_back *taken, struct evd_pins pins);

/** The same answer is given again: it is what it was, in every form. */
void evd_taken_back_return(struct evd_call *call, const struct evd_taken_back *taken,
                           const struct evd_answer_head *head);

#endif
