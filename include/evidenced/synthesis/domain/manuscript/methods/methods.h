/*
 * The sentences of the manuscript's methods. They state only what the records show.
 * Each function continues the current paragraph, and may begin others. Pure.
 */
#ifndef EVIDENCED_SYNTHESIS_DOMAIN_MANUSCRIPT_METHODS_METHODS_H
#define EVIDENCED_SYNTHESIS_DOMAIN_MANUSCRIPT_METHODS_METHODS_H

#include "evidenced/synthesis/domain/manuscript/builder.h"
#include "evidenced/synthesis/domain/results/methods.h"

/** The manuscript's sections from the review question to the data items, at level 2. */
void evd_methods_write_question(const struct evd_methods *methods, struct evd_builder *builder);
void evd_methods_write_sources(const struct evd_methods *methods, struct evd_builder *builder);
void evd_methods_write_selection(const struct evd_methods *methods, struct evd_builder *builder);
void evd_methods_write_collection(const struct evd_methods *methods, struct evd_builder *builder);

/** The section on how bias was judged. Nothing unless a form judges it. */
void evd_methods_write_bias(const struct evd_methods *methods, struct evd_builder *builder);

/** In the declaration on AI: the runs of language models, their gaps, and their prompts for the supplement. */
void evd_methods_add_model_declaration(const struct evd_methods *methods, struct evd_builder *builder);

/** The section that names the software. */
void evd_methods_write_software(const char *version, bool has_analyses, struct evd_builder *builder);

/** The appendix with each search's strategy, at level 1. */
void evd_methods_write_strategies(const struct evd_methods *methods, struct evd_builder *builder);

/** methods.txt: the manuscript's methods and search strategies as plain text, with headings and without citations. */
void evd_methods_write_text(const struct evd_manuscript *manuscript, struct evd_buffer *out);

#endif
