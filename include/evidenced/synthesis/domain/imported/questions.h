/* What a project keeps of the questions about its file: the doubts, and the answers by which it was read. Pure. */
#ifndef EVIDENCED_SYNTHESIS_DOMAIN_IMPORTED_QUESTIONS_H
#define EVIDENCED_SYNTHESIS_DOMAIN_IMPORTED_QUESTIONS_H

#include "evidenced/synthesis/domain/imported/review.h"

enum { EVD_IMPORTED_LISTED_READINGS = 500 };

/** Must it be answered before anything is stored? */
static inline bool evd_imported_question_stops(const struct evd_imported_question *question) {
    return question->is_open || (question->is_doubt && !question->changes_no_number);
}

/** Is it unanswered, although the file could be read by an assumed answer? */
static inline bool evd_imported_question_is_doubt(const struct evd_imported_question *question) {
    return question->is_doubt && !question->is_open;
}

/** A doubt in words, without its id, form and time. Borrows from the review. */
struct evd_import_doubt evd_imported_doubt_of(const struct evd_imported_review *review,
                                              const struct evd_imported_question *question, struct evd_arena *arena);

/**
 * Sets the plan's doubts, without their time. A doubt that names none of the review's outcomes concerns all of them.
 * If there are more than EVD_LIMIT_ANALYSES, the last one stands for the rest.
 */
void evd_imported_doubts_plan(const struct evd_imported_review *review, evd_uuid form, struct evd_arena *arena,
                              struct evd_analysis_plan *plan);

/** Sets the readings of the details: first those that `choices` gave, then the doubts, then what the file says. */
void evd_imported_readings_list(const struct evd_imported_review *review, const struct evd_imported_choice *choices,
                                size_t choice_count, struct evd_arena *arena, struct evd_import_details *details);

/** `choices` are those that the review was read with. One that is not used may have a mistyped id. */
bool evd_imported_choice_is_used(const struct evd_imported_review *review, const struct evd_imported_choice *choices,
                                 size_t at);

#endif
