/* One study's independent answers to a form, aligned as for reconciliation and reduced to the ratings of agreement. */
#ifndef EVIDENCED_SRC_COMMANDS_REPORT_RATED_ANSWERS_H
#define EVIDENCED_SRC_COMMANDS_REPORT_RATED_ANSWERS_H

#include "evidenced/domain/forms/form_history.h"
#include "evidenced/domain/screening/kappa.h"
#include "evidenced/runtime/reader.h"

struct evd_rated_form {
    const struct evd_form *head;
    struct evd_form_history history;
    struct evd_uuid_map exposures; /* from evd_first_exposures_read */
};

/* One question at one path, which at least two reviewers answered. */
struct evd_rated_item {
    evd_uuid question; /* from evd_rated_question_id */
    struct evd_rating *ratings;
    size_t count;
};

struct evd_rated_answers {
    enum evd_outcome_code failure; /* as of evd_candidates_read */
    struct evd_rated_item *items;
    size_t count;
};

evd_uuid evd_rated_question_id(struct evd_text question);

/**
 * The ratings of the versions that the caller may see, wholly in `arena`, which must not be the attempt's. The study
 * has a summary for the form. Fetches.
 */
const struct evd_rated_answers *evd_rated_answers_read(struct evd_call *call, const struct evd_rated_form *form,
                                                       const struct evd_study *study, struct evd_arena *arena);

#endif
