/* A name as plots and sentences show it. Pure. */
#ifndef EVIDENCED_SYNTHESIS_DOMAIN_WORDING_NAMES_H
#define EVIDENCED_SYNTHESIS_DOMAIN_WORDING_NAMES_H

#include "evidenced/base/arena.h"
#include "evidenced/base/text.h"

/** A user's text on one line, shortened if it is very long. `fallback` if it is empty. */
const char *evd_meta_name(struct evd_text text, const char *fallback, struct evd_arena *arena);

/** "Care type" for a question that is labelled "Care_type", like a sheet's column. Ends with a NUL, in the arena. */
struct evd_text evd_label_in_paper(struct evd_text label, struct evd_arena *arena);

/** Does the title have the name as whole words, in any ASCII case? An empty name is in every title. */
bool evd_title_has_name(const char *title, const char *name);

/** Does the time read well after "at"? Only a duration does, such as "8 weeks" or "8 to 12 weeks". */
bool evd_time_follows_at(struct evd_text time);

/** "Pain at 8 weeks", or "Pain (End of treatment)". The name alone without a time. Borrows, or is in the arena. */
struct evd_text evd_name_with_time(struct evd_text name, struct evd_text time, struct evd_arena *arena);

/** A name that begins in lower case was written for a sentence. Any other stands only in a heading, a list or brackets.
 */
bool evd_name_fits_sentence(struct evd_text name);

/** Are these the placeholders that an estimate without arms gets? */
bool evd_comparison_is_unnamed(struct evd_text intervention, struct evd_text comparator);

/** "No diabetes" for "Diabetes", which a sentence about diabetes need not name. */
bool evd_name_is_absence_of(struct evd_text comparator, struct evd_text intervention);

/** "Aspirin versus Warfarin", or the name of a single group. Empty for the placeholders. Constant, or in the arena. */
struct evd_text evd_comparison_name(struct evd_text intervention, struct evd_text comparator, struct evd_arena *arena);

/**
 * May one be a misspelling of the other? They then differ in one letter, or in the order of two, within a long word.
 * "Type I" and "Type II" do not, and neither do two doses.
 */
bool evd_names_differ_by_slip(struct evd_text a, struct evd_text b);

/** "blinded studies" for "blinded studies.". An abbreviation keeps its full stop. */
struct evd_text evd_name_without_stop(struct evd_text name);

#endif
