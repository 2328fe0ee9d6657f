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

/* Where a plain text cites which works, in the order of the text. */
struct evd_work_marks {
    struct evd_work_mark {
        size_t at_bytes;
        uint64_t works;
    } * items;
    size_t count;
};

/**
 * Cite a set of works at the end of what `text` holds now, before its full stop if it has one. `marks` grows in the
 * buffer's arena. It is NULL for a text that has no list of references.
 */
void evd_work_marks_add(struct evd_work_marks *marks, uint64_t works, const struct evd_buffer *text);

/** Write `part`, which lies within `text`, with its citations. A work that the manuscript has cited already is skipped.
 */
void evd_work_marks_write(struct evd_work_marks marks, struct evd_text text, struct evd_text part,
                          struct evd_builder *builder);

#endif
