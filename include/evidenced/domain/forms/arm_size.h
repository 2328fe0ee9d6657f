/*
 * An arm's n: the answer to the question inside the arm that measures `armSize`. Pure.
 *
 * A result that has no n of its own takes its arm's. It may also store a copy, marked `fromArm`, so that its row is
 * whole in tables and exports. In final answers, every copy has the value of its arm's n.
 */
#ifndef EVIDENCED_DOMAIN_FORMS_ARM_SIZE_H
#define EVIDENCED_DOMAIN_FORMS_ARM_SIZE_H

#include "evidenced/base/uuid_map.h"
#include "evidenced/domain/forms/answer.h"

/** Nobody owes such a question, so a form that gains it has no addition. */
static inline bool evd_question_is_optional_arm_size(const struct evd_question *question) {
    return question->measures.value == EVD_MEASURE_ARM_SIZE && !question->required;
}

bool evd_questions_ask_arm_size(const struct evd_question *questions, size_t count);

/** False for NULL. */
bool evd_definition_asks_arm_size(const struct evd_definition *definition);

/** The question for the n of this unit's arms, or NULL. */
const struct evd_question *evd_arm_size_question(const struct evd_definition *definition, struct evd_text unit);

/**
 * The questions, with one for the n after each list of arms that has none, if results ask for a whole number of
 * participants. Its id is the list's with ".n" appended. Returns `questions` itself if nothing is added.
 *
 * count    updated; it stays within EVD_LIMIT_QUESTIONS
 */
struct evd_question *evd_questions_add_arm_sizes(struct evd_question *questions, size_t *count,
                                                 struct evd_arena *arena);

/* Finds the arm that an answer belongs to. */
struct evd_arm_index {
    struct evd_uuid_map arms, links, sizes; /* answers, by the id of the instance that they are or lie directly in */
};

/** Borrows what the answers point to. */
struct evd_arm_index evd_arm_index_of(const struct evd_definition *definition, const struct evd_answer *answers,
                                      size_t count, struct evd_arena *arena);

/** The answer that names the nearest arm that `answer` lies in, or that its row refers to. NULL if there is none. */
const struct evd_answer *evd_arm_index_find(const struct evd_arm_index *index, const struct evd_answer *answer);

/** The n of that arm, or NULL. */
const struct evd_answer *evd_arm_index_find_size(const struct evd_arm_index *index, const struct evd_answer *answer);

#endif
