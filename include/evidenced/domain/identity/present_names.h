/*
 * What the outcomes in stored answers are called today. Pure.
 *
 * A rename changes no answer, so an answer may hold a former name. Views give the present one beside it.
 */
#ifndef EVIDENCED_DOMAIN_IDENTITY_PRESENT_NAMES_H
#define EVIDENCED_DOMAIN_IDENTITY_PRESENT_NAMES_H

#include "evidenced/domain/identity/glossary.h"

/* One person's answers to a form, or its final answers. */
struct evd_named_answers {
    const struct evd_annotation_revision *const *revisions;
    size_t count;
    int64_t seen_seq;              /* the version of the form that they are on */
    const struct evd_pin_map *map; /* of final answers, whose instances say what a typed name means; or NULL */
};

/** Can an answer to this version name or pick an outcome? */
bool evd_form_version_asks_outcomes(const struct evd_form_version *version);

/**
 * By answer: the present name of the renamed outcome that it picks or names, or else the empty text. A name that a
 * study has for a picked outcome, such as "OS", is none of the outcome's names, and stays.
 *
 * `published` is the newest version of the form, and the finished `glossary` has it. The names borrow from that.
 */
struct evd_text *evd_present_names_of(struct evd_named_answers answers, const struct evd_form_version *published,
                                      const struct evd_glossary *glossary, struct evd_arena *arena);

#endif
