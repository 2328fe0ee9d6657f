/*
 * The only module of synthesis that takes apart a name which the product composed. Pure.
 *
 * Released records and requests hold some references only as such a name: an analysis's chosen results,
 * subgroups and `biasResults`, the titles of analyses and rows of findings, the labels and times in a saved version,
 * and the outcomes and answers that an import stored. Their bytes cannot change, so the separators here are a stored
 * format. Give a new reference a structure instead.
 *
 * A `rest` is what follows an outcome's name.
 */
#ifndef EVIDENCED_SYNTHESIS_DOMAIN_IDENTITY_COMPOSED_H
#define EVIDENCED_SYNTHESIS_DOMAIN_IDENTITY_COMPOSED_H

#include "evidenced/records/dictionary.h"

/** For a title that people wrote: is the rest nothing, or a time? `definition` is an evd_analysis_definition. */
bool evd_title_rest_is_time(struct evd_text rest, const void *definition);

/** Is what follows an outcome in the name of a judgement about a time? In "Death, cardiac" it is part of a name. */
bool evd_judged_rest_is_time(struct evd_text rest);

/** May an outcome's name end here, in an analysis's `biasResults`? */
bool evd_rest_ends_judged_outcome(struct evd_text rest, const void *unused);

/** The size of the " at " or "," with which the rest of a typed name leads to a time, or 0. */
size_t evd_time_lead_bytes(struct evd_text rest);

/** Does a part of a result's label end here? "Pain, 6 weeks, mm" has three. */
bool evd_rest_ends_label_part(struct evd_text rest, const void *unused);

/** "Pain" for "Pain, Not specified", where an imported file gives no time. */
struct evd_text evd_label_without_unstated_time(struct evd_text label, struct evd_arena *arena);

/** "12 weeks" for that, and for the "8 to 12 weeks" of a saved conclusion. */
struct evd_text evd_times_end_of(struct evd_text times, struct evd_arena *arena);

/** Nested names are joined by commas: "Experiment 1" holds "Experiment 1, men". */
bool evd_name_holds(struct evd_text whole, struct evd_text part);

/** "men" for "Experiment 1, men" after "Experiment 1". A name that begins otherwise stays as it is. */
struct evd_text evd_name_after(struct evd_text name, struct evd_text start);

/** An import joins the differing cells of a study's rows, as in "Adults; Children". Is `part` the first or the last? */
bool evd_name_joins(struct evd_text name, struct evd_text part, struct evd_arena *arena);

/** Without the brackets by which an import told namesakes apart, such as "(Analysis 1.2)". */
struct evd_text evd_name_without_additions(struct evd_text name);

#endif
