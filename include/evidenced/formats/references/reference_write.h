/*
 * Writes a study as a table row or a RIS record that the reference reader restores field for field.
 */
#ifndef EVIDENCED_FORMATS_REFERENCES_REFERENCE_WRITE_H
#define EVIDENCED_FORMATS_REFERENCES_REFERENCE_WRITE_H

#include "evidenced/base/buffer.h"
#include "evidenced/domain/references/other_fields.h"
#include "evidenced/records/manuscript.h"

enum {
    EVD_REFERENCE_CORE_COLUMNS = 17, /* studyId, the fields of study_row up to keywords, labels */
    EVD_REFERENCE_COLUMNS = 23,      /* then the other fields */
};

const char *evd_reference_column_name(size_t column);

/** The study's value in that column; empty if it has none. Borrows from the study or is in the arena. */
struct evd_text evd_reference_cell(const struct evd_study *study, size_t column, struct evd_arena *arena);

/** Of `others`, it writes ISSNs, accession numbers and notes. `label`, unless it is empty, goes in LB. */
void evd_reference_write_ris(const struct evd_study *study, struct evd_other_fields others, struct evd_text label,
                             struct evd_buffer *out);

/** A manuscript's reference as one RIS record. Its ID is its number, and a note has the reference as it is printed. */
void evd_cited_work_write_ris(const struct evd_manuscript_reference *reference, struct evd_buffer *out);

#endif
