/* The parts of the methods that both of their arrangements use. */
#ifndef SYNTHESIS_DOMAIN_MANUSCRIPT_METHODS_PARTS_H
#define SYNTHESIS_DOMAIN_MANUSCRIPT_METHODS_PARTS_H

#include "evidenced/synthesis/domain/manuscript/methods/methods.h"
#include "evidenced/synthesis/domain/manuscript/prose.h"

#define EVD_METHODS_TOKEN_QUESTION "Say who or what did that work, which is not counted as a reviewer's."

/* methods.txt keeps its released sentences where the manuscript has other ones. */
enum evd_methods_style { EVD_METHODS_MANUSCRIPT, EVD_METHODS_TEXT_FILE };

/** Where the records came from. methods.txt also has the gap that the manuscript has in an appendix. */
void evd_methods_add_sources(const struct evd_methods *methods, enum evd_methods_style style,
                             struct evd_builder *builder);

/** A paragraph for each step of screening. */
void evd_methods_add_screenings(const struct evd_methods *methods, enum evd_methods_style style,
                                struct evd_builder *builder);

/** A paragraph for each run of a language model. */
void evd_methods_add_model_runs(const struct evd_methods *methods, struct evd_builder *builder);

/** What the flow counts, but the steps do not describe. */
void evd_methods_add_selection_gaps(const struct evd_methods *methods, struct evd_builder *builder);

/** Who filled in the form, and what it asked. */
void evd_methods_add_extraction(const struct evd_methods_form *form, enum evd_methods_style style,
                                struct evd_builder *builder);
void evd_methods_add_items(const struct evd_methods_form *form, struct evd_builder *builder);

/** Its additions that fewer people answered than the rest. */
void evd_methods_add_late_items(const struct evd_methods_form *form, struct evd_builder *builder);

void evd_methods_add_team(const char *start, const struct evd_methods_team *team, enum evd_methods_style style,
                          struct evd_builder *builder);

#endif
