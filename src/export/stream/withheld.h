/*
 * What blinding withholds from an export. The response's headers say so, and they are sent before the first row.
 * So for a blinded caller, the tables of votes and answers are first written and discarded, up to the first omission.
 */
#ifndef EXPORT_STREAM_WITHHELD_H
#define EXPORT_STREAM_WITHHELD_H

#include "export/stream/stream.h"

/** Read hook, once the cut is chosen. Begins a rehearsal, by replacing the stream's part, if the export needs one. */
void evd_rehearsal_begin(struct evd_call *call, struct evd_export_stream *stream);

/** After a page of the rehearsal was written. Notes omissions in the call's cut, and in the end restores the part. */
void evd_rehearsal_advance(struct evd_call *call, struct evd_export_stream *stream, bool has_more);

#endif
