/*
 * Reading the answers of one saved version of a session. The version's pin map lists one revision for each answer.
 *
 * Forms can share a question, so the author may since have changed an answer through another form. To show that, a
 * caller can also read each answer's head, which points to its current revision.
 */
#ifndef EVIDENCED_WORKFLOW_ANSWERS_H
#define EVIDENCED_WORKFLOW_ANSWERS_H

#include "evidenced/workflow/answer_heads.h"
#include "evidenced/workflow/view.h"

struct evd_answers {
    const struct evd_pin_map *map; /* set by the caller; NULL means no answers */
    struct evd_pins pins;
    const struct evd_annotation_revision **revisions; /* one for each pin, in the same order */
    const struct evd_answer_head **heads;             /* likewise; NULL unless current values were read */
    const struct evd_annotation_revision **current;   /* likewise: the newer revision, or NULL if none */
    bool corrupt;
};

/** Read the revisions that answers->map pins, in one store call. */
void evd_answers_read(struct evd_call *call, struct evd_answers *answers);

/** Like evd_answers_read, and also read each answer's head, and its current revision if that is not the pinned one. */
void evd_answers_read_current(struct evd_call *call, struct evd_answers *answers, evd_uuid study, evd_uuid author);

/** Are all revisions that were read present, and do they match their digests? Check this before showing them. */
bool evd_answers_are_whole(const struct evd_answers *answers);
bool evd_revision_is_whole(const struct evd_annotation_revision *revision);

struct evd_answer_view evd_answer_show(struct evd_call *call, const struct evd_annotation_revision *revision);

/** The answers as the API shows them: an array with one view for each pin. */
struct evd_answer_view *evd_answers_show(struct evd_call *call, const struct evd_answers *answers);

/** One revision's value, notes and quotes, as the API shows them. */
struct evd_answer_revision_view *evd_revision_show(struct evd_call *call,
                                                   const struct evd_annotation_revision *revision);

#endif
