/* A name as plots and sentences show it, and what a name or title that a person typed already says. Pure. */
#ifndef EVIDENCED_SYNTHESIS_DOMAIN_WORDING_NAMES_H
#define EVIDENCED_SYNTHESIS_DOMAIN_WORDING_NAMES_H

#include "evidenced/base/arena.h"
#include "evidenced/base/text.h"

/** A user's text on one line, shortened if it is very long. `fallback` if it is empty. */
const char *evd_meta_name(struct evd_text text, const char *fallback, struct evd_arena *arena);

/** "Care type" for a question that is labelled "Care_type", like a sheet's column. Ends with a NUL, in the arena. */
struct evd_text evd_label_in_paper(struct evd_text label, struct evd_arena *arena);

/** Does the title have the name as whole words, in any ASCII case? An empty name is in every title. Only the files that
 * tools/arch-check lists may call it. */
bool evd_title_has_name(const char *title, const char *name);

/** Does it name these sides, as evd_comparison_name does? */
bool evd_title_states_comparison(struct evd_text title, struct evd_text intervention, struct evd_text comparator,
                                 struct evd_arena *arena);

/** "Adverse events: Nausea" for "Nausea". */
bool evd_title_ends_with_part(struct evd_text title, struct evd_text part, struct evd_arena *arena);

/** "Pain: adults" extends "Pain", and "Blinding: support" extends "Blinding". */
bool evd_title_extends(struct evd_text title, struct evd_text other);

/** "Death" and "Death at 5 years" for the event "death". */
bool evd_title_is_event(struct evd_text title, struct evd_text event);

/** As evd_title_is_event, but "Death from stroke" also matches the event "death". */
bool evd_title_is_kind_of(struct evd_text title, struct evd_text event, struct evd_arena *arena);

/** "Pain at discharge" does. */
bool evd_title_may_state_time(struct evd_text title, struct evd_arena *arena);

/** What joins the title to a subtitle: a colon, or a dash if it has several parts already. */
const char *evd_title_separator(const char *title);

/** The title of a review in quotes. The Cochrane Library ends that of a data file with a note, of which only the
 * citation is kept. */
const char *evd_title_quoted(struct evd_text title, struct evd_arena *arena);

/** "Early (≤ 1984)", unless the name has the range already. */
struct evd_text evd_name_with_range(const char *name, const char *range, struct evd_arena *arena);

/** Is the title that name, with or without its extension? */
bool evd_title_is_file_name(struct evd_text title, struct evd_text file_name);

/** Is its last character one of these ASCII marks? */
bool evd_has_final_mark(struct evd_text text, const char *marks);

/** The size of the bullet with which a typed line begins, or 0. */
size_t evd_line_bullet_bytes(struct evd_text line);

/** "sleep and mood" is. */
bool evd_name_is_pair(const char *name);

/** Is it empty, or a label that RevMan proposes, such as "Experimental" or "Treatment (comparison 2)"? */
bool evd_name_is_default_intervention(struct evd_text name);

/**
 * A proposal for the name inside a sentence: "usual care" for "Usual care", but "HbA1c" as it is. In the arena. Empty
 * unless the name is a plain phrase, which has at most four words and no punctuation between them.
 */
struct evd_text evd_name_as_phrase(struct evd_text name, struct evd_arena *arena);

/** For a review's scope; NULL if it is empty. The space in "E. coli isolates" becomes a no-break one. */
const char *evd_name_as_noun(const char *name, struct evd_arena *arena);

/** Does the time read well after "at"? Only a duration does, such as "8 weeks" or "8 to 12 weeks". */
bool evd_time_follows_at(struct evd_text time);

/** "Pain at 8 weeks", or "Pain (End of treatment)". The name alone without a time. Borrows, or is in the arena. */
struct evd_text evd_name_with_time(struct evd_text name, struct evd_text time, struct evd_arena *arena);

/** A name that begins in lower case was written for a sentence. Any other stands only in a heading, a list or brackets.
 */
bool evd_name_fits_sentence(struct evd_text name);

/** Are these the placeholders that an estimate without arms gets? */
bool evd_arm_is_unnamed(struct evd_text name);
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

/** A file may list several answers in one cell, as in "Adults; Children". Is `part` the first or the last? */
bool evd_name_lists(struct evd_text name, struct evd_text part, struct evd_arena *arena);

#endif
