/* Citations of methods papers. works.def lists them. Pure. */
#ifndef EVIDENCED_DOMAIN_MANUSCRIPT_WORKS_H
#define EVIDENCED_DOMAIN_MANUSCRIPT_WORKS_H

#include "evidenced/domain/manuscript/builder.h"

enum evd_work {
#define EVD_WORK(name, ...) EVD_WORK_##name,
#include "evidenced/domain/manuscript/works.def"
#undef EVD_WORK
    EVD_WORKS
};

/** In the arena. */
struct evd_manuscript_reference evd_work_reference(enum evd_work work, struct evd_arena *arena);

/** " [N]" at this place. */
void evd_work_cite(enum evd_work work, struct evd_builder *builder);

/**
 * Write a text of our own, and cite each work whose phrase it has as whole words, unless the manuscript has cited it
 * already. The citation stands at the end of the phrase's clause. Not for a text that holds a user's words.
 */
void evd_works_write_citing(struct evd_text text, struct evd_builder *builder);

#endif
