/* Citations of methods papers. works.def lists them. Pure. */
#ifndef EVIDENCED_SYNTHESIS_DOMAIN_MANUSCRIPT_WORKS_H
#define EVIDENCED_SYNTHESIS_DOMAIN_MANUSCRIPT_WORKS_H

#include "evidenced/base/buffer.h"
#include "evidenced/synthesis/domain/manuscript/builder.h"

enum evd_work {
#define EVD_WORK(name, ...) EVD_WORK_##name,
#include "evidenced/synthesis/domain/manuscript/works.def"
#undef EVD_WORK
    EVD_WORKS
};

/** In the Vancouver style. The authors are separated by semicolons. Borrows the texts; the rest is in the arena. */
struct evd_manuscript_reference evd_reference_of_work(struct evd_reference_fields fields, struct evd_text doi,
                                                      struct evd_arena *arena);

/** The same for one of works.def. */
struct evd_manuscript_reference evd_work_reference(enum evd_work work, struct evd_arena *arena);

/** " [N]" at this place. */
void evd_work_cite(enum evd_work work, struct evd_builder *builder);

/* One work in a set of them. */
#define EVD_WORK_BIT(name) (UINT64_C(1) << EVD_WORK_##name)

/** The same for each of a set, unless the manuscript has cited it already. */
void evd_works_cite_new(uint64_t cited, struct evd_builder *builder);

#endif
