/*
 * The files that a reference manager lists for a record.
 */
#ifndef FORMATS_REFERENCES_ATTACHMENTS_H
#define FORMATS_REFERENCES_ATTACHMENTS_H

#include "evidenced/base/buffer.h"

/**
 * Take the first entry off a list of paths, `file:` and `internal-pdf:` links or, in BibTeX, `description:path:type`.
 *
 * Returns `path TAB description`, which replaces the content of `storage`. Empty unless the entry is a local file.
 */
struct evd_text evd_attachments_take(struct evd_text *list, bool is_bibtex, struct evd_buffer *storage);

/** The path of the paper among such entries, one on each line: the first PDF, or else document, that is no appendix. */
struct evd_text evd_attachments_paper(struct evd_text entries, struct evd_text title);

#endif
