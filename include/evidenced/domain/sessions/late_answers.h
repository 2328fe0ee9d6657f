/*
 * Are a reviewer's *late answers* independent: those to items that the form gained after her last Complete? Pure.
 *
 * The problem. Her earlier answers keep their class, whatever she has seen since. A late answer is a first answer,
 * though. Blinding hides a colleague's only while she owes her own, and she may have come to owe it later.
 *
 * The idea. A *source* is a record that may tell such an answer: a colleague's version or message, or final answers.
 * Blinding is asked about each source at every time since at which its decision can have changed. Reads leave no
 * trace, so a source that was ever visible makes her answers unknown.
 *
 * An example. Version 2 adds Funder, and asks nobody for it. Ben answers it all the same. Ada has handed in all that
 * she owes, so she may compare, and sees his answer. A revised policy then asks her for Funder, and hides his answer.
 * Had version 2 asked from the start, it would have been hidden all along.
 */
#ifndef EVIDENCED_DOMAIN_SESSIONS_LATE_ANSWERS_H
#define EVIDENCED_DOMAIN_SESSIONS_LATE_ANSWERS_H

#include "evidenced/domain/forms/sharing.h"
#include "evidenced/domain/reconciliation/extraction.h"

/** Has `later` a question, listed outcome or subgroup that `earlier` lacks, or requires a question that was optional?
 */
bool evd_form_gains_items(const struct evd_form_version *earlier, const struct evd_form_version *later,
                          struct evd_arena *arena);

/** Does `later` bring back an item that `oldest` had and `earlier` lacks? */
bool evd_form_regains_items(const struct evd_form_version *oldest, const struct evd_form_version *earlier,
                            const struct evd_form_version *later, struct evd_arena *arena);

/** Could work on `earlier` already answer what `later` gains? An optional question can be answered, and an outcome
 * typed. */
bool evd_form_gains_answerable_items(const struct evd_form_version *earlier, const struct evd_form_version *later,
                                     struct evd_arena *arena);

/** Does one of the `other` forms share the answer to a question that `later` adds or makes required? */
bool evd_form_gains_shared_question(const struct evd_form_version *earlier, const struct evd_definition *later,
                                    struct evd_published_forms others);

/* What a set of answers covers. */
struct evd_answered_questions {
    struct evd_texts ids;         /* once for each answer */
    struct evd_texts typed_names; /* of its subgroups, and of its outcomes that pick none of the list */
};

/** `form` says what the questions measure. A revision may be NULL. The result borrows from the revisions. */
struct evd_answered_questions evd_answered_questions_of(const struct evd_form_version *form,
                                                        const struct evd_annotation_revision *const *revisions,
                                                        size_t count, struct evd_arena *arena);

/** Has `theirs` more answers than `own` to one of the `questions`? */
bool evd_answers_go_further(struct evd_answered_questions theirs, struct evd_answered_questions own,
                            struct evd_texts questions);

/** Has `theirs` a typed name that `own` lacks? However it is spelled, it may be the one that the form now lists. */
bool evd_answers_name_others(struct evd_answered_questions theirs, struct evd_answered_questions own);

struct evd_stamps {
    evd_stamp *items;
    size_t count;
};

/**
 * `since`, and the later stamps at which the form can have become visible to a reviewer: a policy was set, the study
 * got its target of reviews, or she completed or withdrew her session, whose versions are `own`.
 */
struct evd_stamps evd_visibility_changes(const struct evd_study *study, evd_uuid form, struct evd_form_history history,
                                         struct evd_session_versions own, evd_stamp since, struct evd_arena *arena);

enum evd_source_kind { EVD_SOURCE_IS_VERSION, EVD_SOURCE_IS_MESSAGE };

/* A colleague's source, and the state of the author's step at any time since it was written. */
struct evd_late_source {
    enum evd_source_kind kind;
    evd_stamp written;
    bool is_strict; /* as in its record */
    bool was_handed_in, was_settled;
};

/** The class that this source leaves the author's late answers. Final answers need no rule: she can always read them.
 */
enum evd_exposure_class evd_late_source_class(const struct evd_membership *author, const struct evd_study *study,
                                              evd_uuid form, struct evd_late_source source);

#endif
