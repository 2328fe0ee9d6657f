/*
 * Shared questions: which forms store a reviewer's answer to a question under the same key.
 *
 * Two forms share a question when it has the same id and the same answer namespace in both. The namespace is chosen at
 * the question's first publication in a form and never changes, so editing a label does not detach answers. It is nil
 * unless the id collided with a different question of another form. Pure.
 */
#ifndef EVIDENCED_DOMAIN_SHARING_H
#define EVIDENCED_DOMAIN_SHARING_H

#include "evidenced/domain/forms/definition.h"

/* The latest published version of each form of a project. */
struct evd_published_forms {
    const struct evd_definition **items;
    size_t count;
};

/** The namespace of a question, also of one that an earlier version had. Nil for a NULL definition. */
evd_uuid evd_question_namespace(const struct evd_definition *definition, struct evd_text question);

/** The context under which an answer's head is stored. Pins always use the plain context. */
evd_uuid evd_head_context(evd_uuid answer_namespace, evd_uuid context);

/** Same kind and option ids, and either the same labels or `shared` on one of the two. Question ids are not compared.
 */
bool evd_question_matches(const struct evd_question *a, const struct evd_question *b);

/** The entry of this form, or NULL before its first publication. */
const struct evd_definition *evd_published_form(struct evd_published_forms forms, evd_uuid form);

/** Set the namespaces of a new version, whose form and questions are set. Returns it compiled, in the arena. */
const struct evd_definition *evd_namespaces_assign(struct evd_form_version *version, struct evd_published_forms forms,
                                                   struct evd_arena *arena);

/** The question of `other` that shares its answer with this one of `own`. NULL when none does, or they are one form. */
const struct evd_question *evd_question_shared_in(const struct evd_definition *own, struct evd_text question,
                                                  const struct evd_definition *other);

/** Do they share any question? */
bool evd_definitions_share(const struct evd_definition *own, const struct evd_definition *other);

/** The questions that `own` shares, each with the first other form that has it. */
struct evd_shared_question *evd_shared_questions(const struct evd_definition *own, struct evd_published_forms forms,
                                                 struct evd_arena *arena, size_t *ret_count);

#endif
