/*
 * What blinding withholds from an export. Such an export is refused, unless the caller accepts the omission. Then the
 * response's headers name it. Both must be known before the first row is sent. So for a blinded caller, the tables of
 * votes and answers are first written and discarded, up to the first omission.
 */
#ifndef EXPORT_STREAM_WITHHELD_H
#define EXPORT_STREAM_WITHHELD_H

#include "export/stream/stream.h"

extern const struct evd_parameter evd_parameter_omit_hidden;

/** Read hook, once the cut is chosen. Begins a rehearsal, by replacing the stream's part, if the export needs one. */
void evd_rehearsal_begin(struct evd_call *call, struct evd_export_stream *stream);

/** After a page of the rehearsal was written. Notes omissions in the call's cut, and in the end restores the part. */
void evd_rehearsal_advance(struct evd_call *call, struct evd_export_stream *stream, bool has_more);

/**
 * For every run: Refused (blinded) if the export would lack hidden work, and the request does not accept that.
 * It depends only on whether a colleague has hidden work, never on what that work says.
 */
struct evd_outcome evd_withheld_refuse(const struct evd_call *call, const struct evd_export_stream *stream);

#endif
