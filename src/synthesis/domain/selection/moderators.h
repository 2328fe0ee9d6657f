/* What an analysis can divide, restrict or regress by: the form's questions, the year, and appraisals' totals. Pure. */
#ifndef SYNTHESIS_DOMAIN_SELECTION_MODERATORS_H
#define SYNTHESIS_DOMAIN_SELECTION_MODERATORS_H

#include "evidenced/synthesis/domain/analysis/form_data.h"

struct evd_analysis_rules;

struct evd_moderators {
    const struct evd_moderator_question *items; /* the form's, then the year and the totals if the analysis names any */
    size_t count, asked_count;
    struct evd_uuid_map unasked; /* by study: its values of those that follow the form's */
};

static inline bool evd_moderator_is_of_arm(const struct evd_moderator_question *question) {
    return !question->is_of_study && !question->is_of_result;
}

extern const struct evd_moderator_question evd_year_moderator;

enum { EVD_TOTALS_OF_TOOL = 2 };

/** A tool's points for `at` 0, and their percentage for 1. */
struct evd_moderator_question evd_appraisal_total_of(struct evd_text tool_id, struct evd_text tool_name, size_t at,
                                                     struct evd_arena *arena);

/** Both, for each tool of the form that has points. */
struct evd_moderator_question *evd_appraisal_totals_of(const struct evd_form_data *form, struct evd_arena *arena,
                                                       size_t *ret_count);

/** Without values. Borrows the forms, of which the second may be NULL. */
struct evd_moderators evd_moderators_of(const struct evd_analysis_definition *definition,
                                        const struct evd_form_data *form, const struct evd_form_data *bias_form,
                                        struct evd_arena *arena);

/** The rules must know the analysis's outcomes and times, which decide what an appraisal applies to. */
void evd_moderators_add_values(struct evd_moderators *moderators, const struct evd_analysis_rules *rules,
                               const struct evd_form_data *bias_form);

/**
 * The study's value of a moderator that describes whole studies. It is empty, and not 0, if the year or a complete
 * appraisal is missing.
 */
struct evd_trait evd_study_trait(const struct evd_moderators *moderators, const struct evd_study_data *study,
                                 size_t at);

/** Do the decimals hold this one? Each end is included, and may be empty. */
bool evd_range_holds(struct evd_text from, struct evd_text to, struct evd_text number);

/** "5 to 10", "at least 5". It must have an end. */
struct evd_text evd_range_words(struct evd_text from, struct evd_text to, struct evd_arena *arena);

#endif
