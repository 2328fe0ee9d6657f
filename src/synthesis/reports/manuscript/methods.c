/* methods.txt. */
#include "evidenced/synthesis/domain/manuscript/methods/methods.h"
#include "synthesis/reports/manuscript/manuscript.h"
#include "synthesis/reports/reader/export_read.h"

static void methods_read(struct evd_call *call, const struct evd_export_stream *stream) {
    struct evd_whole_file *file = EVD_CALL_STATE(call, evd_whole_file);
    struct evd_report *report = NULL;
    (void)stream;
    file->outcome = evd_export_report_read(call, EVD_REPORT_METHODS, &report);
    if (file->outcome.code != EVD_OK) return;
    struct evd_buffer out = evd_buffer_of(evd_call_arena(call), 8 * EVD_KIB);
    evd_methods_write_text(&report->methods, &out);
    file->content = evd_buffer_text(&out);
}

const struct evd_export_source evd_source_methods = EVD_WHOLE_FILE_SOURCE(methods_read);
