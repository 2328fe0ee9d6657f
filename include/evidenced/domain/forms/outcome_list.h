/*
 * A change to the review's outcomes that leaves the rest of a form as it is. Pure.
 */
#ifndef EVIDENCED_DOMAIN_OUTCOME_LIST_H
#define EVIDENCED_DOMAIN_OUTCOME_LIST_H

#include "evidenced/domain/forms/definition.h"

struct evd_outcome_list_change {
    const struct evd_question *published;       /* measures `listedOutcome` */
    const struct evd_question_option *outcomes; /* its new list; each has `outcome` */
    size_t count;
};

/**
 * A copy of `questions`, in the arena, with the change applied. They are the published questions, or a draft.
 *
 * A draft keeps the outcomes that it added, and each member that it edited unless the change edits that member too.
 * An outcome that it removed comes back only if the change edits it.
 * Options that are no outcomes come last. If no question is that list any more, the copy is unchanged.
 * The list can have more than EVD_LIMIT_OPTIONS options afterwards.
 */
struct evd_question *evd_outcome_list_apply(struct evd_outcome_list_change change, const struct evd_question *questions,
                                            size_t count, struct evd_arena *arena);

/** The first of `questions` that is asked only for an outcome which the list `list_id` lacks. NULL if there is none. */
const struct evd_question *evd_outcome_list_find_orphan(struct evd_text list_id, const struct evd_question *questions,
                                                        size_t count);

#endif
