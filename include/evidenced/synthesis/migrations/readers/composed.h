/*
 * Takes apart the composed names, such as "Pain, 6 weeks, mm", that old records hold in place of a structure. So the
 * separators here are a stored format. Pure. Needed for releases up to 0.9.0.
 */
#ifndef EVIDENCED_SYNTHESIS_MIGRATIONS_READERS_COMPOSED_H
#define EVIDENCED_SYNTHESIS_MIGRATIONS_READERS_COMPOSED_H

#include "evidenced/synthesis/domain/identity/gold.h"

/** A group of gold without `wholeNames`, in whose name every comma begins an inner group. Borrows the term's name. */
struct evd_group evd_old_group_of(struct evd_term term, struct evd_arena *arena, struct evd_arena *scratch);

/** May the outcome of a judged result end before `rest`, in an analysis whose composed names are not complete? */
bool evd_old_rest_ends_judged_outcome(struct evd_text rest);

/**
 * The label of a chosen result of such an analysis, with the first part corrected that was the outcome's unit when it
 * was written. `result->outcome` begins the label.
 */
struct evd_text evd_old_result_with_corrected_unit(const struct evd_composed_name *result,
                                                   const struct evd_glossary_entry *outcome, int64_t written_ms,
                                                   int64_t read_ms, struct evd_arena *arena);

/** The title that an outcome had in the imported file, or else its first name. `entry` is NULL for a typed outcome. */
struct evd_text evd_imported_title_of(const struct evd_glossary_entry *entry, struct evd_text name);

/** "12 weeks" for an import's "12 weeks, effect 2", and nothing for "Effect 2". Any other time stays as it is. */
struct evd_text evd_time_without_effect(struct evd_text time);

/** Up to 0.8.0 an import joined the cells in which a study's rows differ, as in "Adults; Children". */
bool evd_answer_may_be_joined(struct evd_text answer);

struct evd_analysis_source;
struct evd_grade_conclusion;

/**
 * A source's `shown_as`, and a conclusion's `last_time`. A version of 0.8.0 or earlier has these only within a longer
 * text.
 */
struct evd_text evd_source_name(const struct evd_analysis_source *source, struct evd_arena *arena);
struct evd_text evd_conclusion_last_time(const struct evd_grade_conclusion *conclusion, struct evd_arena *arena);

#endif
