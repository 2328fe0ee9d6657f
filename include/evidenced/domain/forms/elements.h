/* One study's answers as a tree of elements, in which references can be followed. Pure. */
#ifndef EVIDENCED_DOMAIN_ELEMENTS_H
#define EVIDENCED_DOMAIN_ELEMENTS_H

#include "evidenced/domain/forms/definition.h"
#include "evidenced/domain/results/dataset.h"

/* The study itself, a unit instance, or a split option under which something is answered. */
struct evd_element {
    const struct evd_element *parent;            /* NULL: the study */
    const struct evd_dataset_question *question; /* NULL: the study */
    struct evd_text id, name;
    struct evd_dataset_answer *answers;
    size_t answer_count, depth;
    bool has_children;
    const struct evd_element_identity *identity; /* NULL until gold is identified */
};

struct evd_elements {
    const struct evd_dataset *dataset;
    struct evd_element *items; /* the study first; each before its children */
    size_t count;
    const struct evd_element **by_id; /* without the study */
    int64_t form_seq;                 /* the version that was answered, where the caller sets it */
};

/** Borrows the dataset and the session that was arranged by it. Lives in the arena. */
struct evd_elements evd_elements_of(const struct evd_dataset *dataset, const struct evd_dataset_session *session,
                                    struct evd_arena *arena);

/** The instance of that id, or NULL. */
const struct evd_element *evd_elements_find(const struct evd_elements *elements, struct evd_text id);

/** An answer for people: options by their labels and instances by their names, joined by `; `. */
struct evd_text evd_elements_answer_text(const struct evd_elements *elements, const struct evd_dataset_answer *answer,
                                         struct evd_arena *arena);

/** The innermost question of the frame, or NULL for a question that is asked once. */
const struct evd_question *evd_question_within(const struct evd_definition *definition,
                                               const struct evd_question *question);

/** Is it that judgement or its reason? Without a `toolId`, the templates give a reason the item's id and a suffix. */
bool evd_question_is_of_item(const struct evd_question *question, const struct evd_question *item);

#endif
