/*
 * How a manuscript names a part that it leaves out: in a gap of its own, which says what is missing and why. Pure.
 *
 * Unlike other gaps, these are also shown on the reader's page, and listed in the README of paper.zip.
 */
#ifndef EVIDENCED_SYNTHESIS_DOMAIN_MANUSCRIPT_LEFT_OUT_H
#define EVIDENCED_SYNTHESIS_DOMAIN_MANUSCRIPT_LEFT_OUT_H

#include "evidenced/base/buffer.h"
#include "evidenced/records/manuscript.h"

/** The gap "[Left out: WHAT. WHY]", for the authors to settle. `why` is a sentence. */
struct evd_manuscript_run evd_left_out_gap(struct evd_text what, struct evd_text why, struct evd_arena *arena);

/** "the table “CAPTION”", or likewise for a figure. */
struct evd_text evd_left_out_name(const struct evd_manuscript_block *block, struct evd_arena *arena);

/** Replaces a table of a finished manuscript with such a gap, and numbers the other tables again. */
void evd_manuscript_leave_out_table(struct evd_manuscript *manuscript, struct evd_manuscript_block *block,
                                    struct evd_text why, struct evd_arena *arena);

/** A line for each part that is left out, after `lead`. */
void evd_manuscript_list_left_out(const struct evd_manuscript *manuscript, const char *lead, struct evd_buffer *out);

#endif
