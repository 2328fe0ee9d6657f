/* What a form gained after studies were extracted, and for how many studies fewer people answered it. Pure. */
#ifndef EVIDENCED_DOMAIN_FORMS_LATE_ITEMS_H
#define EVIDENCED_DOMAIN_FORMS_LATE_ITEMS_H

#include "evidenced/domain/forms/definition.h"
#include "evidenced/domain/sessions/duty.h"

/* The additions of one version of a form. The counts leave out the studies in which every reviewer answered them. */
struct evd_late_items {
    struct evd_texts labels;
    struct evd_texts required; /* the labels of earlier questions that it made required */
    struct evd_texts removed;  /* the labels of the listed outcomes that it removed for good */
    bool is_asked;             /* of finished studies too, whose answers are then still to come */
    int64_t by_several, by_one, by_one_and_file, by_file, by_file_in_part, by_reconciler, by_nobody;
};

/* A file answered only some of what these versions of the form added. */
struct evd_partial_load {
    int64_t after_seq, last_seq;
};

/* The versions of the form that a study's final answers rest on. */
struct evd_answered_versions {
    struct {
        int64_t *items;
        size_t count;
    } of_reviewers; /* one for each */
    struct {
        struct evd_coverage *items;
        size_t count;
    } of_successors;
    int64_t imported;             /* that of its imported answers, or 0 */
    int64_t loaded_after, loaded; /* a file added the answers of the versions after the first, up to the second */
    struct {
        struct evd_partial_load *items;
        size_t count;
    } partial_loads;
    int64_t reconciled; /* the one whose additions were left to its reconciler, or 0 */
};

/** The newest version of the form whose every outcome and question was sought for these answers. */
int64_t evd_sought_seq(const struct evd_form_session_version *version);

/** Count one study under each later version up to `newest_seq`. by_seq: indexed by the version's number. */
void evd_late_items_count(struct evd_late_items *by_seq, int64_t newest_seq, const struct evd_answered_versions *study);

int64_t evd_late_items_study_count(const struct evd_late_items *items);

/** Can one take over the answers to the other? Compares their kinds, splitting, groups and targets. */
bool evd_questions_share_shape(const struct evd_question *a, const struct evd_question *b);

/** Is it missing in `before`, or of another shape there? */
bool evd_question_is_added(const struct evd_form_version *before, const struct evd_question *question);

/**
 * The labels of the listed outcomes, subgroups and questions that `after` adds or changes in kind, if `newest` still
 * has them. A new group stands for the questions in it. They are copied to the arena.
 */
struct evd_texts evd_late_items_between(const struct evd_form_version *before, const struct evd_form_version *after,
                                        const struct evd_form_version *newest, struct evd_arena *arena);

/** Likewise, those of the other questions that were optional in `before`, and are required in `after` and in `newest`.
 */
struct evd_texts evd_late_items_required(const struct evd_form_version *before, const struct evd_form_version *after,
                                         const struct evd_form_version *newest, struct evd_arena *arena);

/** Likewise, those of the listed outcomes of `before` that neither `after` nor `newest` has. */
struct evd_texts evd_late_outcomes_removed(const struct evd_form_version *before, const struct evd_form_version *after,
                                           const struct evd_form_version *newest, struct evd_arena *arena);

/** The labels of only the listed outcomes and subgroups that `after` adds. They are copied to the arena. */
struct evd_texts evd_late_outcomes_between(const struct evd_form_version *before, const struct evd_form_version *after,
                                           struct evd_arena *arena);

#endif
